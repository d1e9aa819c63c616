#include "cluster/judge/check/ledger/truncated.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/sip_history.h"

#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <string.h>

/* A leg that was cut. Its cause must lie between the first event of its call and its record. */
struct cut {
    const struct event *tracked, *written;
    int64_t from, until;
    size_t first, end; /* the same period, as indices of events */
};

static size_t index_of(const struct history *h, const struct event *e)
{
    return (size_t)(e - h->events);
}

static bool is_within(const struct cut *cut, const struct event *e)
{
    return e != NULL && cut->from <= e->at.us && e->at.us <= cut->until;
}

/* ---- Losses of a PG side ---- */

/* A side writes the records of all its legs, and then logs that it has given up control. */
static bool gave_up(const struct history *h, const struct event *written)
{
    const size_t place = index_of(h, written);
    const struct event *standby = history_next(h, EVENT_PG_STANDBY, written->proc, place);
    if (standby == NULL || !incarnation_eq(standby->incarnation, written->incarnation)) {
        return false;
    }

    /* A side that tracked another leg first still had control. */
    const struct event *next = history_next(h, EVENT_LEG_TRACKED, written->proc, place);
    if (next != NULL && next < standby) {
        return false;
    }

    /* A call on its way to an agent is always cut with PROVIDER_LOST. */
    return written->reason == standby->reason || written->reason == REASON_PROVIDER_LOST;
}

static bool lost_peer(const struct history *h, const struct cut *cut)
{
    return is_within(cut, connectivity_last_event(h, EVENT_LINK_DOWN, cut->written->proc,
                                                  cut->tracked->proc, LINK_PRIVATE, cut->end));
}

/* Whether the side had begun the agent's wrap-up. The leg was then over, and nothing can cut it. */
static bool saw_the_end(const struct history *h, const struct cut *cut)
{
    const struct event *tracked = cut->tracked;
    const struct key_index_row events = history_device_events(h, tracked->device);

    EVENTS_EACH (e, key_index_between(events, index_of(h, tracked), index_of(h, cut->written))) {
        if (e->kind != EVENT_AGENT_STATE || !proc_id_eq(e->proc, tracked->proc)) {
            continue;
        }

        const enum agent_state state = event_agent_state_state(e);
        if (state == AGENT_STATE_WORK_READY || state == AGENT_STATE_WORK_NOT_READY) {
            return true;
        }
    }
    return false;
}

/* ---- Losses of the call ---- */

/* Whether the event shows that a failure hit a party. The party may learn that after the PG. */
static bool shows_failure(const struct event *e)
{
    if (e->kind != EVENT_CALL_END && e->kind != EVENT_CALL_RETURNED) {
        return e->kind == EVENT_CALL_PRESERVED;
    }

    switch ((int)e->reason) {
    case REASON_NODE_LOST:
    case REASON_SERVICE_LOST:
    case REASON_OUT_OF_SERVICE:
    case REASON_DROPPED_IN_SETUP:
    case REASON_NO_CALL:
        return true;
    default:
        return false;
    }
}

static bool changes_service(const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_DEVICE_LOST:
    case EVENT_FALLBACK:
    case EVENT_OWNER_CHANGED:
    case EVENT_CLAIMED:
    case EVENT_CLAIM_ENDED:
    case EVENT_TALK_AWAITED:
        return true;
    default:
        return false;
    }
}

static bool lost_device(const struct history *h, const struct cut *cut, struct device_id device)
{
    EVENTS_EACH (e, key_index_between(history_device_events(h, device), cut->first, cut->end)) {
        if (changes_service(e)) {
            return true;
        }
    }
    return false;
}

/* Whether two islands served the device. A CTI Manager drops its calls on hearing of the second. */
static bool was_claimed_twice(const struct history *h, const struct cut *cut,
                              struct device_id device)
{
    if (device.v > h->devices_n) {
        return false;
    }

    const struct history_span span = h->claims_of[device.v];
    uint32_t claims = 0;
    for (uint32_t i = span.first; i < span.first + span.n; i++) {
        claims += h->claims[i].from <= cut->until && cut->from <= h->claims[i].until;
    }
    return claims > 1;
}

static bool installed_snapshot(const struct history *h, const struct cut *cut, struct proc_id node)
{
    for (const struct event *e = history_next(h, EVENT_RAFT_SNAPSHOT, node, cut->first);
         is_within(cut, e); e = history_next(h, EVENT_RAFT_SNAPSHOT, node, index_of(h, e) + 1)) {
        if (strcmp(e->text, "installed") == 0) {
            return true;
        }
    }
    return false;
}

/* Whether one of the call's `nodes` was down, or out of touch with another. */
static bool lost_node(const struct history *h, const struct cut *cut, struct proc_id node,
                      uint64_t nodes)
{
    if (disturbance_in(h, proc_set_of(node), DISTURBANCE_DOWN, cut->from - 1, cut->until)) {
        return true;
    }

    /* The registry may declare a node dead that is only cut off. */
    if (is_within(cut, history_next(h, EVENT_NODE_DOWN, node, cut->first))) {
        return true;
    }

    PROC_SET_EACH (peer, nodes & ~proc_set_of(node)) {
        /* A bad link may deliver the news of a loss from before the call. */
        if (connectivity_hindered(h, node, peer, cut->from, cut->until)) {
            return true;
        }

        /* When a session returns, the nodes end the legs that only one of them has. */
        if (is_within(
                cut, connectivity_last_event(h, EVENT_LINK_DOWN, node, peer, LINK_SDL, cut->end)) ||
            is_within(cut,
                      connectivity_last_event(h, EVENT_LINK_UP, node, peer, LINK_SDL, cut->end))) {
            return true;
        }
    }

    /* A node ends the legs of a fleet that it has lost, before the registry shows that. */
    PROC_SET_EACH (fleet, design_kind(h->topology, PROC_FLEET)) {
        if (is_within(cut, connectivity_last_event(h, EVENT_LINK_DOWN, node, fleet, LINK_STATION,
                                                   cut->end))) {
            return true;
        }
    }

    /* A node logs none of the losses that it learns from a snapshot. */
    return installed_snapshot(h, cut, node);
}

static bool call_had_loss(const struct history *h, const struct cut *cut, struct call_id call)
{
    const struct topology_proc *side = topology_proc_of(h->topology, cut->tracked->proc);
    uint64_t nodes = proc_set_of(call_id_owner(call)) | proc_set_of(side->ctimanager_node);
    bool has_caller = false;

    EVENTS_EACH (e, history_call_events(h, call)) {
        if (!device_id_some(e->device)) {
            continue;
        }

        if (shows_failure(e) || lost_device(h, cut, e->device) ||
            was_claimed_twice(h, cut, e->device)) {
            return true;
        }
        nodes |= proc_set_of(history_owner(h, e->device, cut->from));
        if (e->kind == EVENT_CALL_BEGIN && event_call_begin_how(e) != CALL_RANG) {
            has_caller = true;
        }
    }

    /* The caller never heard of its call, so it had lost touch with its node. */
    if (!has_caller) {
        return true;
    }

    PROC_SET_EACH (node, nodes) {
        if (lost_node(h, cut, node, nodes)) {
            return true;
        }
    }
    return false;
}

/* Whether a simulated phone has no such leg, as when it had left its node before the call. */
static bool missed_the_phone(const struct history *h, const struct event *written)
{
    if (written->device.v > h->topology->phones_n || sip_history_is(h, written->device)) {
        return false;
    }
    return history_leg(h, written->device, written->call, HISTORY_FOREVER) == NULL;
}

/* ---- The rule ---- */

/* Or NULL. A record of a route point may have another leg number than its EVENT_LEG_TRACKED. */
static const struct event *tracked_before(const struct history *h, const struct event *written)
{
    const struct key_index_row events = history_device_events(h, written->device);
    const int64_t call_key = tcd_key_call(event_tcd_written_key(written));

    EVENTS_EACH_BACK (e, key_index_before(events, index_of(h, written))) {
        if (e->kind != EVENT_LEG_TRACKED || history_kind(h, e->proc) != PROC_PG) {
            continue;
        }
        if (tcd_key_call(event_leg_tracked_key(e)) == call_key) {
            return e;
        }
    }
    return NULL;
}

static int64_t call_began_us(const struct history *h, const struct event *of_call)
{
    const struct event *first = key_index_first(history_call_events(h, of_call->call));
    return first != NULL ? first->at.us : of_call->at.us;
}

/* On several machines, the order of two events is known only if they are this far apart. */
static int64_t clocks_differ_us(const struct history *h, int64_t at)
{
    int64_t error_us = 0;
    PROC_SET_EACH (proc, proc_set_all(h->topology)) {
        error_us = max(error_us, history_clock_error_us(h, proc, at));
    }
    return 2 * error_us;
}

static bool may_have_cause(const struct history *h, const struct event *written)
{
    const struct event *tracked = tracked_before(h, written);
    if (tracked == NULL) {
        return true;
    }

    /* A transfer or a conference may have moved the leg to another call. */
    const int64_t began = min(call_began_us(h, tracked), call_began_us(h, written));
    const int64_t clocks_us = clocks_differ_us(h, written->at.us);
    struct cut cut = {.tracked = tracked,
                      .written = written,
                      .from = began - clocks_us,
                      .until = written->at.us + clocks_us};
    cut.first = history_from(h, cut.from);
    cut.end = history_from(h, cut.until + 1);

    /* A trim may have taken the event of the cause. */
    if (history_is_trimmed(h, cut.from)) {
        return true;
    }

    const bool by_standby = !proc_id_eq(written->proc, tracked->proc);
    if (!by_standby && saw_the_end(h, &cut)) {
        return false;
    }

    /* The side may have given up, and died before that was logged. */
    if (outages_unlogged(h, tracked->proc, tracked->at.us, cut.until)) {
        return true;
    }

    /* If the active side gave up instead, its own copy of this record has the cause. */
    if (by_standby) {
        return lost_peer(h, &cut);
    }
    if (gave_up(h, written) || missed_the_phone(h, written)) {
        return true;
    }
    return call_had_loss(h, &cut, tracked->call) || call_had_loss(h, &cut, written->call);
}

bool truncated_without_cause(const struct history *h, const struct history_row *row)
{
    if (!row->partial) {
        return false;
    }

    const struct device_id device = topology_number(h->topology, row->instrument);
    bool logged = false;

    /* Both sides may write the record, and the cause of either is enough. */
    EVENTS_EACH (e, history_record_events(h, row->key)) {
        if (e->kind != EVENT_TCD_WRITTEN) {
            continue;
        }
        if (!device_id_eq(e->device, device) || !event_tcd_written_partial(e)) {
            continue;
        }

        if (may_have_cause(h, e)) {
            return false;
        }
        logged = true;
    }
    return logged;
}
