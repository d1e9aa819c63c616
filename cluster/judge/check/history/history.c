#include "cluster/judge/check/history/history.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/device_history.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/island_claims.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/pg_windows.h"
#include "cluster/judge/check/history/standstill.h"

#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"

#include <stdio.h>
#include <stdlib.h>

enum proc_kind history_kind(const struct history *h, struct proc_id proc)
{
    const struct topology_proc *p = topology_proc_of(h->topology, proc);
    return p != NULL ? p->kind : PROC_NONE;
}

bool history_covers(const struct history *h, int64_t at)
{
    return (h->part.from_us == 0 || at >= h->part.from_us) &&
           (h->part.until_us == 0 || at < h->part.until_us);
}

int64_t history_clock_error_us(const struct history *h, struct proc_id proc, int64_t at)
{
    if (proc.v > PROCS_MAX || h->clock_error_us[proc.v] == 0) {
        return 0;
    }

    const struct margin *margin = &h->margins[proc.v];
    if (margin->n > 0 && at >= margin->from_us) {
        return margin_at(margin, at);
    }

    const int64_t measured_us = h->part.cut_us != 0 ? h->part.began_us : h->begin_us;
    return h->clock_error_us[proc.v] + margin_drift_us(at - measured_us);
}

static bool has_one_clock(const struct history *h)
{
    for (uint32_t v = 0; v <= PROCS_MAX; v++) {
        if (h->clock_error_us[v] != 0) {
            return false;
        }
    }
    return true;
}

int64_t history_clock_margin_us(const struct history *h)
{
    if (has_one_clock(h)) {
        return 0;
    }

    int64_t margin_us = 0;
    for (size_t i = history_from(h, h->begin_us); i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        margin_us = max(margin_us, history_clock_error_us(h, e->proc, e->at.us));
    }
    return margin_us;
}

bool history_is_trimmed(const struct history *h, int64_t at)
{
    return h->part.cut_us != 0 && at < h->part.cut_us;
}

const struct history *history_ending(const struct history *h)
{
    return h->part.outline != NULL ? h->part.outline : h;
}

/* The time of the call's first event, if the history is only a part; else HISTORY_FOREVER. */
static int64_t call_began_us(const struct history *h, struct call_id call)
{
    if (h->part.cut_us == 0 && h->part.next_cut_us == 0) {
        return HISTORY_FOREVER;
    }

    const struct event *first = key_index_first(history_call_events(h, call));
    return first != NULL ? first->at.us : HISTORY_FOREVER;
}

static bool covers_since(const struct history *h, int64_t began_us, int64_t at)
{
    if (history_is_trimmed(h, began_us)) {
        return false;
    }
    return history_covers(h, at) || (began_us < h->part.next_cut_us && at >= h->part.until_us);
}

bool history_covers_call(const struct history *h, struct call_id call, int64_t at)
{
    return covers_since(h, call_began_us(h, call), at);
}

bool history_covers_leg(const struct history *h, const struct history_leg *leg)
{
    const int64_t began_us = min(call_began_us(h, leg->call), call_began_us(h, leg->moved_from));
    return covers_since(h, began_us, leg->begin_us);
}

bool history_is_srst_call(const struct history *h, struct call_id call)
{
    return history_kind(h, call_id_owner(call)) == PROC_FLEET;
}

bool history_hangs(const struct history_outage *outage)
{
    return fault_survived(outage->fault);
}

bool history_silences(const struct history_outage *outage)
{
    return outage->degraded || history_hangs(outage);
}

static void clear_derived(struct history *h)
{
    h->moves = NULL;
    h->moves_of = NULL;
    h->leg_index = NULL;
    h->busy = NULL;
    h->legs_of = NULL;
    h->owned = NULL;
    h->owned_of = NULL;
    h->claims = NULL;
    h->claims_of = NULL;
    h->sessions = NULL;
    h->outages = NULL;
    h->windows = NULL;
    h->standstills = NULL;
    h->ledger = NULL;
    h->index = (struct history_index){0};
}

void history_prepare(struct history *h)
{
    ASSERT(h->topology != NULL);

    h->devices_n = topology_devices(h->topology);
    h->begin_us = 0;
    h->end_us = 0;
    if (h->events_n > 0) {
        h->begin_us = h->events[0].at.us;
        h->end_us = max(h->events[h->events_n - 1].at.us, h->asked_us);
    }
    if (history_is_trimmed(h, h->begin_us)) {
        h->begin_us = min(h->part.cut_us, h->end_us);
    }

    h->outages_n = 0;
    h->windows_n = 0;
    clear_derived(h);

    history_index_make(h);
    device_history_find(h);
    outages_find(h);
    history_index_outages(h);
    island_claims_find(h);
    pg_windows_find(h);
    standstill_find(h);
}

void history_free(struct history *h)
{
    free(h->moves);
    free(h->moves_of);
    free(h->leg_index);
    free(h->busy);
    free(h->legs_of);
    free(h->owned);
    free(h->owned_of);
    free(h->claims);
    free(h->claims_of);
    free(h->sessions);
    free(h->outages);
    free(h->windows);
    free(h->standstills);
    history_index_free(&h->index);

    clear_derived(h);
}

size_t history_from(const struct history *h, int64_t at)
{
    size_t low = 0;
    size_t high = h->events_n;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (h->events[middle].at.us < at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }

    return low;
}

uint32_t history_fault_index(const struct history *h)
{
    return h->index.first_fault;
}

const struct history_outage *history_fault(const struct history *h)
{
    uint32_t first = history_fault_index(h);
    return first < h->outages_all_n ? &h->outages[first] : NULL;
}

static bool is_meddling(const struct event *e)
{
    return e->kind == EVENT_RAFT_TAMPERED || e->kind == EVENT_RAFT_TIMEOUT ||
           (e->kind == EVENT_DEVICE_LOST && e->reason == REASON_ORDERED);
}

bool history_meddled(const struct history *h, int64_t from, int64_t until)
{
    for (size_t i = history_from(h, from); i < h->events_n && h->events[i].at.us <= until; i++) {
        if (is_meddling(&h->events[i])) {
            return true;
        }
    }
    return false;
}

/* When the last effect of an operator's hand on Raft or on a phone was due; begin_us if none. */
static int64_t last_meddling_us(const struct history *h)
{
    int64_t last = h->begin_us;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_RAFT_TAMPERED) {
            last = max(last, e->at.us + event_raft_tampered_due_in(e));
        } else if (is_meddling(e)) {
            last = max(last, e->at.us);
        }
    }
    return last;
}

static int64_t changed_us(const struct history_outage *o)
{
    return o->until != HISTORY_FOREVER ? o->until : o->from;
}

static int64_t last_fault_us(const struct history *h, bool with_private)
{
    int64_t last = last_meddling_us(h);
    for (uint32_t i = 0; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (o->injected && (with_private || o->net != FAULT_NET_PRIVATE)) {
            last = max(last, changed_us(o));
        }
    }

    return max(last, standstill_last_us(h));
}

static int64_t calm_since(const struct history *h, bool with_private)
{
    if (h->part.outline != NULL && last_fault_us(h->part.outline, with_private) > h->end_us) {
        return h->end_us;
    }
    return last_fault_us(h, with_private);
}

int64_t history_calm_since(const struct history *h)
{
    return calm_since(h, true);
}

int64_t history_visible_calm_since(const struct history *h)
{
    return calm_since(h, false);
}

int64_t history_recovers_since(const struct history *h)
{
    const struct history *whole = history_ending(h);
    int64_t since = history_calm_since(h);
    if (history_fault(whole) == NULL || !history_fault(whole)->harmless) {
        return since;
    }

    for (uint32_t i = whole->outages_n; i < whole->outages_all_n; i++) {
        since = max(since, min(changed_us(&whole->outages[i]), h->end_us));
    }
    return since;
}

bool history_up(const struct history *h, struct proc_id proc, enum service service, int64_t at)
{
    for (HISTORY_OUTAGES(i, h, at, at)) {
        const struct history_outage *o = &h->outages[i];
        const bool stops_service =
            !o->degraded && (o->service == SERVICE_NONE || o->service == service);
        if (proc_id_eq(o->proc, proc) && stops_service && o->from <= at && at < o->until) {
            return false;
        }
    }
    return true;
}

bool history_is_about(const struct history_outage *outage, struct proc_id proc)
{
    return proc_id_eq(outage->proc, proc) || (outage->degraded && !proc_id_some(outage->proc));
}

bool history_disturbed(const struct history *h, struct proc_id proc, int64_t from, int64_t until)
{
    return disturbance_in(h, proc_set_of(proc), DISTURBANCE_ANY, from, until);
}

bool history_healthy(const struct history *h, struct proc_id proc, int64_t from, int64_t until)
{
    return !history_disturbed(h, proc, from - h->topology->timers.live_bound.us, until);
}

bool history_lacked_lease(const struct history *h, struct proc_id node, int64_t from, int64_t until)
{
    const struct event *end = &h->events[history_from(h, until + 1)];
    const struct event *lost = history_last(h, EVENT_LEASE_LOST, node, (size_t)(end - h->events));
    if (lost == NULL) {
        return false;
    }

    const struct event *got = history_next(h, EVENT_LEASE_GOT, node, (size_t)(lost - h->events));
    return got == NULL || got >= end || got->at.us >= from;
}

static struct members members_in(const struct event *e)
{
    return (struct members){event_raft_members_voters(e), event_raft_members_standbys(e)};
}

struct members history_members(const struct history *h, int64_t at)
{
    const size_t place = history_from(h, at + 1);
    const struct event *newest = NULL;
    for (struct proc_id node = {1}; node.v <= h->topology->procs_n; node.v++) {
        if (history_kind(h, node) != PROC_NODE) {
            continue;
        }

        const struct event *e = history_last(h, EVENT_RAFT_MEMBERS, node, place);
        if (e != NULL && (newest == NULL || e->epoch > newest->epoch)) {
            newest = e;
        }
    }

    return newest != NULL ? members_in(newest) : members_first(h->topology);
}

/* Release 1.4.0 logged only the loss. It lasts until a lease, and while votes are refused. */
static bool seems_to_abstain(const struct history *h, struct proc_id node, size_t end)
{
    const struct event *start = history_last(h, EVENT_PROCESS_START, node, end);
    while (start != NULL && !wiped_is_start(start)) {
        start = history_last(h, EVENT_PROCESS_START, node, (size_t)(start - h->events));
    }
    if (start == NULL) {
        return false;
    }

    const struct event *lease = history_last(h, EVENT_LEASE_GOT, node, end);
    const struct event *vote = history_last(h, EVENT_RAFT_VOTE, node, end);
    return lease == NULL || lease < start ||
           (vote != NULL && event_raft_vote_ballot(vote) == BALLOT_NOT_VOTING);
}

bool history_abstains(const struct history *h, struct proc_id node, int64_t at)
{
    const size_t end = history_from(h, at + 1);
    const struct event *said = history_last(h, EVENT_ABSTAINS, node, end);
    if (said == NULL) {
        return seems_to_abstain(h, node, end);
    }

    /* A node that was released while it was down starts without a word. */
    const struct event *start = history_last(h, EVENT_PROCESS_START, node, end);
    return event_abstains_begins(said) && (start == NULL || start < said);
}

/* Every configuration in the period needs a majority: during a membership change, both the old and
 * the new voters may be needed. */
bool history_majority(const struct history *h, int64_t from, int64_t until)
{
    const int64_t before = from - h->topology->timers.live_bound.us;
    const size_t place = history_from(h, before);
    uint64_t sound = 0;

    for (struct proc_id node = {1}; node.v <= h->topology->procs_n; node.v++) {
        if (history_kind(h, node) == PROC_NODE && connectivity_node_sound(h, node, from, until) &&
            !history_abstains(h, node, from)) {
            sound |= proc_set_of(node);
        }
    }

    for (struct proc_id node = {1}; sound >> node.v != 0; node.v++) {
        for (const struct event *e = history_next(h, EVENT_RAFT_MEMBERS, node, place);
             e != NULL && e->at.us <= until;
             e = history_next(h, EVENT_RAFT_MEMBERS, node, (size_t)(e - h->events) + 1)) {
            if (!members_majority(members_in(e), sound)) {
                return false;
            }
        }
    }

    return members_majority(history_members(h, before), sound);
}

bool history_quorum(const struct history *h, int64_t at)
{
    uint64_t running = 0;
    for (struct proc_id node = {1}; node.v <= h->topology->procs_n; node.v++) {
        if (history_up(h, node, SERVICE_NONE, at)) {
            running |= proc_set_of(node);
        }
    }

    return members_majority(history_members(h, at), running);
}

struct proc_id history_first_living(const struct history *h, uint32_t group, int64_t at)
{
    const struct topology_group *g = &h->topology->groups[group];
    for (uint32_t i = 0; i < g->members_n; i++) {
        if (history_up(h, g->members[i], SERVICE_CALLMANAGER, at)) {
            return g->members[i];
        }
    }
    return (struct proc_id){0};
}
