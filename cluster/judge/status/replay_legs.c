#include "cluster/judge/status/replay_legs.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void replay_legs_init(struct replay_legs *l, const struct history *history)
{
    *l = (struct replay_legs){.history = history};
}

void replay_legs_deinit(struct replay_legs *l)
{
    free(l->legs);
    free(l->routes);
    *l = (struct replay_legs){0};
}

void replay_legs_copy(struct replay_legs *to, const struct replay_legs *from)
{
    replay_legs_deinit(to);
    *to = *from;
    to->legs = memory_new(from->legs_cap + 1, sizeof *to->legs);
    to->routes = memory_new(from->routes_cap + 1, sizeof *to->routes);

    for (size_t i = 0; i < from->legs_n; i++) {
        to->legs[i] = from->legs[i];
    }
    for (size_t i = 0; i < from->routes_n; i++) {
        to->routes[i] = from->routes[i];
    }
}

static struct replay_leg *find(struct replay_legs *l, struct device_id device, struct call_id call)
{
    for (size_t i = 0; i < l->legs_n; i++) {
        if (device_id_eq(l->legs[i].device, device) && call_id_eq(l->legs[i].call, call)) {
            return &l->legs[i];
        }
    }
    return NULL;
}

static struct replay_route *route_of(struct replay_legs *l, struct call_id call)
{
    for (size_t i = 0; i < l->routes_n; i++) {
        if (call_id_eq(l->routes[i].call, call)) {
            return &l->routes[i];
        }
    }
    return NULL;
}

static bool rings(const struct replay_legs *l, struct call_id call)
{
    for (size_t i = 0; i < l->legs_n; i++) {
        if (l->legs[i].incoming && call_id_eq(l->legs[i].call, call)) {
            return true;
        }
    }
    return false;
}

/* The state of the caller's leg in a call that is not answered yet. */
static enum leg caller_state(struct replay_legs *l, struct call_id call)
{
    const struct replay_route *r = route_of(l, call);
    if (rings(l, call) || (r != NULL && r->answer == ROUTE_LABEL)) {
        return LEG_RINGBACK;
    }
    return r != NULL ? LEG_QUEUED : LEG_DIALING;
}

static void refresh_callers(struct replay_legs *l, struct call_id call)
{
    enum leg state = caller_state(l, call);
    for (size_t i = 0; i < l->legs_n; i++) {
        struct replay_leg *leg = &l->legs[i];
        bool waits =
            leg->state == LEG_DIALING || leg->state == LEG_QUEUED || leg->state == LEG_RINGBACK;
        if (waits && call_id_eq(leg->call, call)) {
            leg->state = state;
        }
    }
}

static void begin(struct replay_legs *l, const struct event *e, enum leg state)
{
    struct device_info info;
    l->legs = memory_grow(l->legs, l->legs_n, &l->legs_cap, sizeof l->legs[0]);
    if (!topology_device(l->history->topology, e->device, &info)) {
        return;
    }

    struct replay_leg *leg = &l->legs[l->legs_n++];
    *leg = (struct replay_leg){.device = e->device,
                               .holder = e->proc,
                               .call = e->call,
                               .incoming = state == LEG_RINGING,
                               .state = state,
                               .begin_us = e->at.us};

    const struct history_leg *known = history_leg(l->history, e->device, e->call, e->at.us);
    if (known != NULL) {
        leg->begin_us = known->begin_us;
        memcpy(leg->from, known->from, sizeof leg->from);
        memcpy(leg->to, known->to, sizeof leg->to);
    } else {
        char *own = leg->incoming ? leg->to : leg->from;
        char *remote = leg->incoming ? leg->from : leg->to;
        memcpy(own, info.number, sizeof leg->to);
        snprintf(remote, sizeof leg->to, "%.*s", (int)sizeof leg->to - 1, e->text);
    }

    refresh_callers(l, e->call);
}

/* Find the leg that moves into the call of `e`. The event names the call that the leg leaves; in
 * recordings of older versions only the call log does. */
static struct replay_leg *find_moved_leg(struct replay_legs *l, const struct event *e)
{
    const struct history_leg *known = history_leg(l->history, e->device, e->call, e->at.us);
    struct call_id old = event_call_state_left(e);
    if (!call_id_some(old) && known != NULL && call_id_eq(known->call, e->call)) {
        old = known->moved_from;
    }
    if (!call_id_some(old)) {
        return NULL;
    }
    return find(l, e->device, old);
}

static void change(struct replay_legs *l, const struct event *e)
{
    struct replay_leg *leg = find(l, e->device, e->call);
    struct replay_leg *moved = leg == NULL ? find_moved_leg(l, e) : NULL;
    if (moved != NULL) {
        leg = moved;
        leg->call = e->call;
        if (device_id_eq(l->media.device, e->device) && call_id_eq(l->media.call, e->call)) {
            leg->other = l->media.other;
        }
    }

    if (leg == NULL) {
        begin(l, e, event_call_state_leg(e));
        return;
    }
    leg->state = event_call_state_leg(e);
}

static void end(struct replay_legs *l, const struct event *e)
{
    struct replay_leg *leg = find(l, e->device, e->call);
    struct replay_route *route = route_of(l, e->call);
    if (route != NULL && leg != NULL && !leg->incoming) {
        *route = l->routes[--l->routes_n];
    }
    if (leg != NULL) {
        *leg = l->legs[--l->legs_n];
    }
}

static void begin_media(struct replay_legs *l, const struct event *e)
{
    struct replay_leg *leg = find(l, e->device, e->call);
    struct device_id other = event_media_begin_with(e);
    if (leg != NULL) {
        leg->other = other;
    } else {
        l->media = (struct replay_leg){.device = e->device, .call = e->call, .other = other};
    }
}

static void route(struct replay_legs *l, const struct event *e)
{
    struct replay_route *r = route_of(l, e->call);

    if (r == NULL) {
        l->routes = memory_grow(l->routes, l->routes_n, &l->routes_cap, sizeof l->routes[0]);
        r = &l->routes[l->routes_n++];
    }

    *r = (struct replay_route){.call = e->call, .answer = ROUTE_NONE};
    if (e->kind == EVENT_ROUTED) {
        r->answer = event_routed_how(e);
    }
    refresh_callers(l, e->call);
}

/* A node also logs events about the legs of fleets; those are not the device's own word. */
static bool is_of_holder(const struct replay_legs *l, const struct event *e)
{
    struct device_info info;
    return device_id_some(e->device) &&
           (history_kind(l->history, e->proc) == PROC_FLEET ||
            (history_kind(l->history, e->proc) == PROC_NODE &&
             topology_device_place(l->history->topology, e->device, &info) && info.sip));
}

void replay_legs_take(struct replay_legs *l, const struct event *e)
{
    if (e->kind == EVENT_ROUTE_REQUESTED || e->kind == EVENT_ROUTED) {
        route(l, e);
        return;
    }
    if (!is_of_holder(l, e)) {
        return;
    }

    switch ((int)e->kind) {
    case EVENT_CALL_BEGIN:
        begin(l, e, event_call_begin_how(e) == CALL_RANG ? LEG_RINGING : LEG_DIALING);
        return;
    case EVENT_CALL_STATE:
        change(l, e);
        return;
    case EVENT_MEDIA_BEGIN:
        begin_media(l, e);
        return;
    case EVENT_CALL_PRESERVED: {
        struct replay_leg *leg = find(l, e->device, e->call);
        if (leg != NULL) {
            leg->preserved = true;
        }
        return;
    }
    case EVENT_CALL_END:
        end(l, e);
        return;
    default:
        return;
    }
}

void replay_legs_lost(struct replay_legs *l, struct proc_id holder)
{
    size_t kept = 0;
    for (size_t i = 0; i < l->legs_n; i++) {
        if (!proc_id_eq(l->legs[i].holder, holder)) {
            l->legs[kept++] = l->legs[i];
        }
    }
    l->legs_n = kept;
}

/* A routing answer may arrive after the caller has hung up. */
static bool has_caller(const struct replay_legs *l, struct call_id call)
{
    for (size_t i = 0; i < l->legs_n; i++) {
        if (!l->legs[i].incoming && call_id_eq(l->legs[i].call, call)) {
            return true;
        }
    }
    return false;
}

uint32_t replay_legs_queued(const struct replay_legs *l)
{
    uint32_t n = 0;
    for (size_t i = 0; i < l->routes_n; i++) {
        const struct replay_route *r = &l->routes[i];
        n += r->answer == ROUTE_QUEUED && has_caller(l, r->call);
    }
    return n;
}

static int by_device(const void *a, const void *b)
{
    const struct replay_leg *x = a;
    const struct replay_leg *y = b;
    if (x->device.v != y->device.v) {
        return compare(x->device.v, y->device.v);
    }
    return compare(x->begin_us, y->begin_us);
}

const struct replay_leg *replay_legs_sorted(struct replay_legs *l, size_t *ret_n)
{
    if (l->legs_n > 1) {
        qsort(l->legs, l->legs_n, sizeof l->legs[0], by_device);
    }
    *ret_n = l->legs_n;
    return l->legs;
}

static int by_call(const void *a, const void *b)
{
    const struct replay_leg *x = a;
    const struct replay_leg *y = b;
    return compare(x->call.v, y->call.v);
}

void replay_legs_count(struct replay_legs *l, struct proc_id fleet,
                       struct msg_op_fleet_status *ret_status)
{
    if (l->legs_n > 1) {
        qsort(l->legs, l->legs_n, sizeof l->legs[0], by_call);
    }

    for (size_t i = 0; i < l->legs_n;) {
        bool any = false;
        bool preserved = false;
        bool flowing = true;
        size_t k = i;
        for (; k < l->legs_n && call_id_eq(l->legs[k].call, l->legs[i].call); k++) {
            if (proc_id_eq(l->legs[k].holder, fleet)) {
                any = true;
                preserved = preserved || l->legs[k].preserved;
                flowing = flowing && device_id_some(l->legs[k].other);
            }
        }

        if (any) {
            ret_status->calls++;
            ret_status->preserved += preserved;
            ret_status->media_flowing += flowing;
        }
        i = k;
    }
}
