/* Damage to the PG pair, the controller, and the lives of processes. */
#include "tests/unit/cluster/chaos/random/damage.h"

#include "cluster/judge/check/invariant/judges.h"
#include "cluster/judge/check/ledger/expect.h"

#include <stdio.h>

#define MS INT64_C(1000)

static size_t index_of(const struct history *h, const struct event *e)
{
    return (size_t)(e - h->events);
}

static struct proc_id other_side(const struct history *h, struct proc_id side)
{
    const uint32_t pair = topology_proc_of(h->topology, side)->pair;
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        if (history_kind(h, id) == PROC_PG && topology_proc_of(h->topology, id)->pair == pair &&
            !proc_id_eq(id, side)) {
            return id;
        }
    }
    return (struct proc_id){0};
}

/* -- CTI-1 and CTI-2. -- */

/* From this event on, the side's count of applied events is off by `by`. */
static bool miscount(struct damaged *d, const struct event *applied, int64_t by)
{
    const struct history *h = d->sound;
    for (const struct event *e = applied; e != NULL && e->value2 == applied->value2;
         e = history_next(h, EVENT_CTI_APPLIED, applied->proc, index_of(h, e) + 1)) {
        snprintf(damaged_event(d, e)->text, EVENT_TEXT_LEN, "%lld", (long long)(e->value + by));
    }
    return true;
}

static bool applied_twice(struct damaged *d, const struct event *applied)
{
    return miscount(d, applied, 1);
}

static bool passed_over(struct damaged *d, const struct event *applied)
{
    return miscount(d, applied, -1);
}

static bool applied_out_of_order(struct damaged *d, const struct event *applied)
{
    const struct history *h = d->sound;
    const struct event *next =
        history_next(h, EVENT_CTI_APPLIED, applied->proc, index_of(h, applied) + 1);
    if (next == NULL || next->value2 != applied->value2 || next->at.us == applied->at.us) {
        return false;
    }
    damaged_event(d, applied)->at = next->at;
    damaged_event(d, next)->at = applied->at;
    return true;
}

static bool foreign_manager(struct damaged *d, const struct event *up)
{
    damaged_event(d, up)->peer = damaged_any(d, PROC_NODE, up->peer);
    return true;
}

/* -- PG-1, PG-2, MDS-1 and LIVE-1. -- */

static bool two_active(struct damaged *d, const struct event *active)
{
    const struct proc_id other = other_side(d->sound, active->proc);
    damaged_add(d, EVENT_PG_ACTIVE, other, active->at.us + MS)->value = active->value;
    return true;
}

/* The active side hands over although it, its CTI Manager and the controller are well. */
static bool switches_without_cause(struct damaged *d, const struct event *applied)
{
    const struct history *h = d->sound;
    const struct proc_id side = applied->proc;
    const struct event *active = history_last(h, EVENT_PG_ACTIVE, side, index_of(h, applied));
    const int64_t at = applied->at.us + 1;
    const int64_t from = at - expect_detection_us(h);
    if (active == NULL || !history_healthy(h, side, from, at + MS) ||
        !history_healthy(h, topology_proc_of(h->topology, side)->ctimanager_node, from, at + MS) ||
        history_windows(h, topology_proc_of(h->topology, side)->pair, active->at.us + 1, at + MS)
                .n > 0) {
        return false;
    }

    damaged_add(d, EVENT_PG_STANDBY, side, at);
    damaged_add(d, EVENT_PG_ACTIVE, other_side(h, side), at + MS)->value = active->value + 1;
    d->until_us = at + MS;
    return true;
}

static bool never_active_again(struct damaged *d, const struct event *active)
{
    const struct history *h = d->sound;
    const struct proc_id other = other_side(h, active->proc);
    const struct event *grant =
        history_last(h, EVENT_PG_GRANTED, active->proc, index_of(h, active));
    if (history_fault(h) == NULL || history_fault(h)->from > active->at.us || grant == NULL) {
        return false;
    }

    /* Neither side gets or takes control from that grant on. */
    for (const struct event *e = grant; e < h->events + h->events_n; e++) {
        const struct proc_id side = e->kind == EVENT_PG_GRANTED ? e->peer : e->proc;
        if ((e->kind == EVENT_PG_ACTIVE || e->kind == EVENT_PG_GRANTED) &&
            (proc_id_eq(side, active->proc) || proc_id_eq(side, other))) {
            damaged_drop(d, e);
        }
    }
    return true;
}

/* Whether too few PG sides have a path to the controller side at this event. Half suffice for A. */
static bool lacks_majority(const struct history *h, const struct event *state)
{
    bool paths[PROCS_MAX + 1] = {false};
    const struct event *start =
        history_last(h, EVENT_PROCESS_START, state->proc, index_of(h, state));

    for (const struct event *e = start; e < state; e++) {
        const bool link = e->kind == EVENT_LINK_UP || e->kind == EVENT_LINK_DOWN;
        if (link && proc_id_eq(e->proc, state->proc) && history_kind(h, e->peer) == PROC_PG) {
            paths[e->peer.v] = e->kind == EVENT_LINK_UP;
        }
    }

    const uint32_t bonus = topology_proc_of(h->topology, state->proc)->side == SIDE_A ? 1 : 0;
    return 2 * check_mds_devices(h->topology, paths) + bonus <=
           check_mds_devices(h->topology, NULL);
}

static bool minority_serves(struct damaged *d, const struct event *state)
{
    const struct history *h = d->sound;
    const struct event *next =
        history_next(h, EVENT_MDS_STATE, state->proc, index_of(h, state) + 1);
    if (state->value != MDS_STATE_ISOLATED_DISABLED || !lacks_majority(h, state) || next == NULL ||
        next->at.us < state->at.us + 1500 * MS ||
        !incarnation_eq(next->incarnation, state->incarnation)) {
        return false;
    }

    damaged_event(d, state)->value = MDS_STATE_ISOLATED_ENABLED;
    return true;
}

/* -- PROC-1. -- */

static bool dies_unasked(struct damaged *d, const struct event *fault)
{
    const struct history *h = d->sound;
    const struct event *start =
        history_next(h, EVENT_PROCESS_START, fault->peer, index_of(h, fault));
    if (event_fault(fault) != FAULT_CRASH || start == NULL ||
        history_disturbed(h, fault->peer, fault->at.us - 1, fault->at.us - 1)) {
        return false;
    }

    for (const struct event *e = fault; e < h->events + h->events_n; e++) {
        if (event_is_fault(e) && event_fault_id(e) == event_fault_id(fault)) {
            damaged_drop(d, e);
        }
    }
    d->infer_faults = true;
    return true;
}

const struct damage damage_control[] = {
    {"CTI-1", "a CTI event is applied twice", EVENT_CTI_APPLIED, applied_twice, NULL},
    {"CTI-1", "a CTI event is passed over", EVENT_CTI_APPLIED, passed_over, NULL},
    {"CTI-1", "CTI events are applied in the wrong order", EVENT_CTI_APPLIED, applied_out_of_order,
     NULL},
    {"CTI-2", "a side uses another CTI Manager", EVENT_PROVIDER_UP, foreign_manager, NULL},
    {"PG-1", "both sides are active in one epoch", EVENT_PG_ACTIVE, two_active, NULL},
    {"PG-2", "the pair switches without cause", EVENT_CTI_APPLIED, switches_without_cause, NULL},
    {"MDS-1", "a controller side serves without the majority", EVENT_MDS_STATE, minority_serves,
     NULL},
    {"LIVE-1", "no side becomes active again", EVENT_PG_ACTIVE, never_active_again, NULL},
    {"PROC-1", "a process dies without a fault", EVENT_FAULT, dies_unasked, NULL},
    {0},
};
