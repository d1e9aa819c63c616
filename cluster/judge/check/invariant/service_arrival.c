/* The second rule of CALL-4 for a call: it arrives where its caller wanted, with the caller's
 * number. */
#include "cluster/judge/check/invariant/service.h"

#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"

#include <stdio.h>
#include <string.h>

#define QUEUE_FULL_MIN 256 /* fewer callers cannot have filled the router's queue */

static bool gave_up(const struct dial *d)
{
    return d->end->reason == REASON_ABANDONED || d->end->reason == REASON_HUNG_UP;
}

static bool may_queue_be_full(const struct history *h, int64_t at)
{
    const int64_t since = at - 2 * h->topology->traffic.patience.us;
    uint32_t callers = sip_history_trunk_calls(h, at);
    for (uint32_t i = 0; i < h->topology->gateways_n; i++) {
        const struct device_id gateway = topology_gateway(h->topology, i);
        callers += history_legs(h, gateway, at) - history_legs(h, gateway, since);
    }
    return callers >= QUEUE_FULL_MIN;
}

/* Why the call that `e` dialled did not have to reach an agent. AGT-3 judges how long it waits. */
static enum excuse queue_excuse(const struct calm *calm, const struct event *e,
                                const struct dial *d, const struct topology_dialled *number)
{
    const enum excuse excuse = calm_excuse_device(calm, e->device, e->at.us, d->waited_until);
    if (excuse != EXCUSE_NONE) {
        return excuse;
    }
    if (!calm_has_pair(calm, calm_during(calm, e->at.us, d->waited_until), number->pair)) {
        return EXCUSE_DOWN;
    }
    if (d->ring != NULL) {
        return EXCUSE_NONE;
    }

    if (d->end == NULL) {
        return EXCUSE_RUN_ENDED;
    }
    if (gave_up(d) || may_queue_be_full(calm->h, d->end->at.us)) {
        return EXCUSE_CROSSED;
    }

    /* A gateway that fails ends its calls at the very moment at which the calm ends. */
    return calm_excuse(calm, e->at.us, d->end->at.us + TOLERANCE_TRANSIT_US);
}

/* Why it did not have to ring at `phone`. */
static enum excuse ring_excuse(const struct calm *calm, const struct event *e, const struct dial *d,
                               struct device_id phone)
{
    if (d->ring != NULL) {
        return EXCUSE_NONE;
    }

    const int64_t due = e->at.us + TOLERANCE_KEY_US;
    const enum excuse excuse = calm_excuse_device(calm, phone, e->at.us, due);
    if (excuse != EXCUSE_NONE) {
        return excuse;
    }

    const bool left = d->end != NULL && d->end->at.us < due && gave_up(d);
    const bool busy = history_had_leg(calm->h, phone, e->at.us - TOLERANCE_KEY_US, due);
    return left || busy ? EXCUSE_CROSSED : EXCUSE_NONE;
}

/* `number` is that of a route point, or NULL if the target is a phone. */
static bool has_arrived(const struct topology *t, const struct dial *d, struct device_id target,
                        const struct topology_dialled *number)
{
    struct agent_info agent;
    if (d->ring == NULL || number == NULL) {
        return d->ring != NULL && device_id_eq(d->ring->device, target);
    }
    return topology_agent_by_device(t, d->ring->device, &agent) && agent.skill == number->skill;
}

static void report(struct service_judge *s, const struct event *e, const struct dial *d,
                   struct device_id target)
{
    char due[CHECK_DEVICE_LEN], found[CHECK_DEVICE_LEN];
    const char *number = topology_device_number(s->h->topology, target);
    const struct topology_dialled *point = dial_route_point(s->h, number);
    if (point != NULL) {
        snprintf(due, sizeof due, "an agent of the skill group %u", point->skill);
    } else {
        snprintf(due, sizeof due, "phone %s", number);
    }

    if (d->ring != NULL) {
        service_fail(s, SERVICE_CALLS, e, "a call to %s should ring at %s, but rang at %s", e->text,
                     due, check_device_text(s->h, d->ring->device, found));
    } else if (d->end != NULL && !gave_up(d)) {
        service_fail(s, SERVICE_CALLS, e, "a call to %s should ring at %s, but ended (%s)", e->text,
                     due, reason_text(d->end->reason));
    } else {
        service_fail(s, SERVICE_CALLS, e, "a call to %s should ring at %s, but did not in time",
                     e->text, due);
    }
}

/* A leg that is not in the fleet's call log yet has no number. */
static void judge_number(struct service_judge *s, const struct event *dialled,
                         const struct event *ring)
{
    const struct history_leg *caller =
        history_leg(s->h, dialled->device, dialled->call, dialled->at.us);
    if (caller != NULL && !caller->incoming && caller->from[0] != '\0' &&
        strcmp(ring->text, caller->from) != 0 &&
        service_call_excuse(&s->calm, dialled->call, ring->at.us) == EXCUSE_NONE) {
        service_fail(s, SERVICE_ACTS, ring,
                     "a ringing phone should show the caller %s, but showed \"%s\"", caller->from,
                     ring->text);
    }
}

void service_arrival_judge(struct service_judge *s, const struct event *e, bool overtaken)
{
    const struct calm *calm = &s->calm;
    const struct topology *t = s->h->topology;
    const int64_t at = e->at.us;
    const struct forwards_target target = forwards_follow(&s->forwards, e->text, at);
    if (service_skip(s, calm_excuse_device(calm, target.device, at, at))) {
        return;
    }

    /* Only the nodes know a forward from an earlier run, or one at the phone of an agent. */
    const struct dial d = dial_follow(s->h, e);
    struct device_info info;
    if (d.hops > target.hops || !topology_device_place(t, target.device, &info)) {
        (void)service_skip(s, EXCUSE_UNLOGGED);
        return;
    }

    const struct topology_dialled *number =
        info.kind == DEVICE_KIND_ROUTE_POINT ? &t->dialled[info.index] : NULL;
    const enum excuse excuse = number != NULL ? queue_excuse(calm, e, &d, number)
                                              : ring_excuse(calm, e, &d, target.device);
    if (excuse != EXCUSE_NONE) {
        (void)service_skip(s, excuse);
    } else if (has_arrived(t, &d, target.device, number)) {
        s->good[SERVICE_CALLS]++;
    } else if (overtaken) {
        (void)service_skip(s, EXCUSE_CROSSED);
    } else {
        report(s, e, &d, target.device);
    }

    if (d.ring != NULL && e->kind == EVENT_CALL_BEGIN) {
        judge_number(s, e, d.ring);
    }
}
