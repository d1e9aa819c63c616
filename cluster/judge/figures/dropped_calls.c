#include "cluster/judge/figures/dropped_calls.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdlib.h>

/* A leg of a SIP device whose end no node has logged. */
struct dropped_calls_leg {
    struct call_id call;
    struct device_id device;
    struct proc_id node;
    bool answered;
    bool orphaned; /* its CallManager ended after the answer */
};

void dropped_calls_deinit(struct dropped_calls *all)
{
    free(all->open);
    all->open = NULL;
    all->open_n = all->open_room = 0;
}

static bool is_failure(enum reason reason)
{
    return reason == REASON_DROPPED_IN_SETUP || reason == REASON_NODE_LOST ||
           reason == REASON_SERVICE_LOST || reason == REASON_OUT_OF_SERVICE;
}

static void count_end(struct dropped_calls *all, const struct site_device *d, enum reason reason,
                      int64_t at_us)
{
    if (at_us < all->from_us) {
        return;
    }

    if (reason == REASON_DROPPED_IN_SETUP) {
        all->sip_legs += d->sip;
        all->fleet_legs += !d->sip;
    }
    all->callers_ended += d->kind == SITE_GATEWAYS && is_failure(reason);
}

/* -- The legs of SIP devices. -- */

/* The last leg takes its place. */
static void forget(struct dropped_calls *all, struct dropped_calls_leg *leg)
{
    *leg = all->open[--all->open_n];
}

static void drop(struct dropped_calls *all, const struct site_state *s,
                 struct dropped_calls_leg *leg, int64_t at_us)
{
    count_end(all, &s->devices[leg->device.v], REASON_DROPPED_IN_SETUP, at_us);
    forget(all, leg);
}

static void lose_node(struct dropped_calls *all, const struct site_state *s, struct proc_id node,
                      int64_t at_us)
{
    all->witnesses &= ~proc_set_of(node);

    for (size_t i = all->open_n; i > 0; i--) {
        struct dropped_calls_leg *leg = &all->open[i - 1];
        if (!proc_id_eq(leg->node, node)) {
            continue;
        }

        if (leg->orphaned) {
            forget(all, leg);
        } else if (leg->answered) {
            leg->orphaned = true;
        } else {
            drop(all, s, leg, at_us);
        }
    }
}

/* A call with an open consultation may be dropped with a node although it was answered. Only the
 * end of the other party's leg shows that. */
static void drop_orphans(struct dropped_calls *all, const struct site_state *s,
                         const struct event *end)
{
    for (size_t i = all->open_n; i > 0; i--) {
        struct dropped_calls_leg *leg = &all->open[i - 1];
        if (leg->orphaned && call_id_eq(leg->call, end->call)) {
            drop(all, s, leg, end->at.us);
        }
    }
}

static bool is_witnessed_by(const struct dropped_calls_leg *leg, const struct event *e)
{
    return !leg->orphaned && device_id_eq(leg->device, e->device) && proc_id_eq(leg->node, e->proc);
}

static void answer(struct dropped_calls *all, const struct event *e)
{
    const struct call_id left = event_call_state_left(e);

    for (size_t i = 0; i < all->open_n; i++) {
        struct dropped_calls_leg *leg = &all->open[i];
        if (is_witnessed_by(leg, e) &&
            (call_id_eq(leg->call, e->call) || call_id_eq(leg->call, left))) {
            leg->call = e->call;
            leg->answered = true;
        }
    }
}

/* A transfer can move a ringing leg to another call without an event. Such a leg is forgotten when
 * its phone has none left. */
static void end(struct dropped_calls *all, const struct site_device *d, const struct event *e)
{
    const bool is_idle = d->kind == SITE_PHONES && d->legs == 0;
    count_end(all, d, e->reason, e->at.us);

    for (size_t i = all->open_n; i > 0; i--) {
        struct dropped_calls_leg *leg = &all->open[i - 1];
        if (is_witnessed_by(leg, e) && (is_idle || call_id_eq(leg->call, e->call))) {
            forget(all, leg);
        }
    }
}

static void take_sip(struct dropped_calls *all, const struct site_device *d, const struct event *e)
{
    if (e->kind == EVENT_CALL_BEGIN) {
        all->open = memory_grow(all->open, all->open_n, &all->open_room, sizeof *all->open);
        all->open[all->open_n++] =
            (struct dropped_calls_leg){.call = e->call, .device = e->device, .node = e->proc};
        all->witnesses |= proc_set_of(e->proc);
    } else if (e->kind == EVENT_CALL_STATE) {
        answer(all, e);
    } else if (e->kind == EVENT_CALL_END) {
        end(all, d, e);
    }
}

/* -- The whole. -- */

/* A simulated trunk may keep the caller of a failed leg on the line, and dial again. */
static void take_fleet(struct dropped_calls *all, const struct site_device *d,
                       const struct event *e)
{
    if (e->kind == EVENT_CALL_END) {
        count_end(all, d, e->reason, e->at.us);
    } else if (e->kind == EVENT_CALLER_KEPT && e->at.us >= all->from_us) {
        all->callers_kept += d->kind == SITE_GATEWAYS && is_failure(e->reason);
    }
}

void dropped_calls_take(struct dropped_calls *all, const struct site_state *s,
                        const struct event *e)
{
    PROC_SET_EACH (node, all->witnesses) {
        if (!s->procs[node.v].life.callmanager) {
            lose_node(all, s, node, e->at.us);
        }
    }

    if (!device_id_some(e->device) || e->device.v > s->devices_n ||
        topology_proc_of(s->topology, e->proc) == NULL) {
        return;
    }

    /* A node may log a little after the fault that ends it; its legs are counted by then. */
    const struct site_device *d = &s->devices[e->device.v];
    if (d->sip && s->procs[e->proc.v].life.callmanager) {
        take_sip(all, d, e);
    } else if (!d->sip && proc_id_eq(e->proc, d->fleet)) {
        take_fleet(all, d, e);
    }

    if (e->kind == EVENT_CALL_END && e->reason == REASON_DROPPED_IN_SETUP &&
        event_call_end_talked(e) > 0) {
        drop_orphans(all, s, e);
    }
}

uint64_t dropped_calls_callers(const struct dropped_calls *all)
{
    return all->callers_ended - min(all->callers_kept, all->callers_ended);
}
