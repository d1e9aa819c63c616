#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/ledger/expect.h"
#include "proto/msg.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

struct granted {
    uint32_t pair;
    int64_t epoch;
    size_t event;
    uint16_t side;
};

static int by_epoch(const void *a, const void *b)
{
    const struct granted *x = a;
    const struct granted *y = b;
    if (x->pair != y->pair) {
        return compare(x->pair, y->pair);
    }
    if (x->epoch != y->epoch) {
        return compare(x->epoch, y->epoch);
    }
    return compare(x->event, y->event);
}

static uint32_t pair_of(const struct history *h, struct proc_id proc)
{
    const struct topology_proc *p = topology_proc_of(h->topology, proc);
    return p != NULL && p->kind == PROC_PG ? p->pair : 0;
}

static bool is_grant(const struct history *h, const struct event *e)
{
    return (e->kind == EVENT_PG_GRANTED && pair_of(h, e->peer) != 0) ||
           (e->kind == EVENT_PG_ACTIVE && pair_of(h, e->proc) != 0);
}

/* Both sources count: the controller's PG_GRANTED, and the side's own PG_ACTIVE. */
void check_pg_1(const struct history *h, struct check_result *ret)
{
    size_t all_n = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        all_n += is_grant(h, &h->events[i]);
    }

    struct granted *all = memory_new(all_n + 1, sizeof all[0]);

    for (size_t i = 0, k = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (is_grant(h, e)) {
            struct proc_id side = e->kind == EVENT_PG_GRANTED ? e->peer : e->proc;
            all[k++] = (struct granted){pair_of(h, side), event_pg_epoch(e), i, side.v};
        }
    }
    qsort(all, all_n, sizeof all[0], by_epoch);

    uint32_t n = 0;
    uint64_t bad = 0;
    for (size_t i = 0, first = 0; i < all_n; i++) {
        bool known = i > 0 && all[i].pair == all[first].pair && all[i].epoch == all[first].epoch;
        if (!known) {
            first = i;
            n += history_covers(h, h->events[all[i].event].at.us);
        }
        bad +=
            check_note_if(&ret->example, all[i].side != all[first].side, &h->events[all[i].event]);
    }
    free(all);

    if (bad > 0) {
        ret->cases.judged = n;
        check_report(ret, VERDICT_FAIL, "%llu %s two sides were active under one epoch",
                     COUNTED(bad, "time", "times"));
        return;
    }
    check_report(ret, check_verdict(ret, n, 0), "%llu %s, one active side each",
                 COUNTED(n, "epoch", "epochs"));
}

static bool is_up(const struct history *h, struct proc_id one, struct proc_id other, enum link link,
                  size_t end)
{
    const struct event *down = connectivity_last_event(h, EVENT_LINK_DOWN, one, other, link, end);
    const struct event *up = connectivity_last_event(h, EVENT_LINK_UP, one, other, link, end);

    /* A process that dies logs no end of its links. */
    if (up != NULL && history_follows(history_last(h, EVENT_PROCESS_START, one, end), up)) {
        return false;
    }
    return down == NULL || (up != NULL && up > down);
}

/* How many ends of the link between two processes knew it to be up at `at`. */
static int ends_up(const struct history *h, struct proc_id one, struct proc_id other,
                   enum link link, int64_t at)
{
    size_t end = history_from(h, at + 1);
    return is_up(h, one, other, link, end) + is_up(h, other, one, link, end);
}

/* Whether a PG side has a link to some controller side that both ends consider up. */
static bool has_path(const struct history *h, struct proc_id side, int64_t at)
{
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        if (h->topology->procs[v - 1].kind == PROC_ICM &&
            ends_up(h, side, (struct proc_id){v}, LINK_CONTROLLER, at) == 2) {
            return true;
        }
    }
    return false;
}

/* The same, for a controller side that serves. */
static bool has_serving_path(const struct history *h, struct proc_id side, int64_t at)
{
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        if (history_kind(h, id) != PROC_ICM || ends_up(h, side, id, LINK_CONTROLLER, at) != 2) {
            continue;
        }

        const struct event *state = history_last(h, EVENT_MDS_STATE, id, history_from(h, at + 1));
        if (state == NULL || event_mds_state_state(state) != MDS_STATE_ISOLATED_DISABLED) {
            return true;
        }
    }
    return false;
}

/* Whether `e` is a restarted controller granting the side a newer epoch, which makes the side stand
 * down. That happens if the controller had stored a grant but crashed before sending it. */
static bool is_regrant(const struct history *h, const struct event *e, struct proc_id side,
                       const struct event *active)
{
    if (e->kind != EVENT_PG_GRANTED || !proc_id_eq(e->peer, side) ||
        event_pg_epoch(e) <= event_pg_epoch(active)) {
        return false;
    }

    const struct event *start =
        history_next(h, EVENT_PROCESS_START, e->proc, history_from(h, active->at.us));
    return start != NULL && start < e;
}

/* Whether a side of the pair had been granted a newer epoch before the event `active`. */
static bool was_outdated(const struct history *h, const struct event *active)
{
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        if (pair_of(h, id) != pair_of(h, active->proc)) {
            continue;
        }

        const struct event *grant =
            history_last(h, EVENT_PG_GRANTED, id, (size_t)(active - h->events));
        while (grant != NULL && event_pg_epoch(grant) <= event_pg_epoch(active)) {
            grant = history_last(h, EVENT_PG_GRANTED, id, (size_t)(grant - h->events));
        }
        if (grant != NULL) {
            return true;
        }
    }
    return false;
}

/* Whether `e` is a controller side ending an outdated epoch of the active side, by a refusal or a
 * new grant. That happens if it was cut off before its earlier grant left it. */
static bool is_overruled(const struct history *h, const struct event *e, const struct event *active)
{
    const bool ends_epoch =
        e->kind == EVENT_PG_REFUSED ||
        (e->kind == EVENT_PG_GRANTED && event_pg_epoch(e) > event_pg_epoch(active));
    return ends_epoch && proc_id_eq(e->peer, active->proc) && was_outdated(h, active);
}

/* Whether the event is the side's standby in a planned switch that an operator had ordered. */
static bool is_handover(const struct history *h, const struct event *e, const struct event *active)
{
    if (e->kind != EVENT_PG_STANDBY || e->reason != REASON_PLANNED ||
        !proc_id_eq(e->proc, active->proc)) {
        return false;
    }

    const struct event *order =
        history_last(h, EVENT_PG_HANDING_OVER, e->proc, (size_t)(e - h->events));
    return order != NULL && order > active && event_pg_handing_over_began(order);
}

/* When the side was first seen to have lost the control that it got at `active`; `until` at the
 * latest. */
static int64_t lost_control_us(const struct history *h, const struct event *active, int64_t until)
{
    static const enum event_kind kinds[] = {EVENT_PG_STANDBY, EVENT_PROCESS_START};

    for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++) {
        const struct event *e =
            history_next(h, kinds[k], active->proc, (size_t)(active - h->events));
        if (e != NULL) {
            until = min(until, e->at.us);
        }
    }
    return until;
}

/* Whether a fault hindered the side on its way to its CTI Manager, its peer or a controller side. A
 * link to the other controller side may be no help, because that side may be disabled. */
static bool was_hindered(const struct history *h, struct proc_id side, int64_t from, int64_t until)
{
    const struct proc_id manager = topology_proc_of(h->topology, side)->ctimanager_node;

    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const bool needed = proc_id_eq(id, manager) || history_kind(h, id) == PROC_ICM ||
                            pair_of(h, id) == pair_of(h, side);
        if (needed && connectivity_hindered(h, side, id, from, until)) {
            return true;
        }
    }
    return connectivity_hindered(h, manager, side, from, until);
}

/* Whether `e` is the side's standby because it reached no device or no desktop, and a fault since
 * `from` explains that. */
static bool is_outweighed(const struct history *h, const struct event *e, int64_t from)
{
    if (e->kind != EVENT_PG_STANDBY || e->reason != REASON_OUTWEIGHED) {
        return false;
    }

    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const bool client =
            history_kind(h, id) == PROC_FLEET || history_kind(h, id) == PROC_DESKTOP;
        if (client && connectivity_hindered(h, id, e->proc, from, e->at.us)) {
            return true;
        }
    }

    const struct proc_id manager = topology_proc_of(h->topology, e->proc)->ctimanager_node;
    return history_lacked_lease(h, manager, from, e->at.us) ||
           !connectivity_node_sound(h, manager, from, e->at.us);
}

/* Whether the side logged that it lacks what an active side needs: a provider or a controller. */
static bool is_unable(const struct history *h, const struct event *e)
{
    if (e->kind == EVENT_PROVIDER_DOWN) {
        return true;
    }

    /* The side's word is not enough: its paths must agree. */
    return e->kind == EVENT_PG_STANDBY && e->reason == REASON_NO_CONTROLLER &&
           !has_serving_path(h, e->proc, e->at.us);
}

/* Whether the side had a cause to lose control between its PG_ACTIVE event and `until`. */
static bool failed_between(const struct history *h, const struct event *active, int64_t until)
{
    struct proc_id side = active->proc;
    int64_t from = active->at.us;
    const struct topology_proc *p = topology_proc_of(h->topology, side);

    /* A fault that the side outlived by this long is no cause any more. */
    const int64_t lost = lost_control_us(h, active, until);
    const int64_t recent =
        max(from, lost - expect_detection_us(h) - h->topology->timers.live_bound.us);
    if (p == NULL || was_hindered(h, side, recent, until)) {
        return true;
    }

    for (size_t i = history_from(h, from); i < h->events_n && h->events[i].at.us <= until; i++) {
        const struct event *e = &h->events[i];
        bool own = proc_id_eq(e->proc, side);
        if (own && (is_unable(h, e) || is_outweighed(h, e, recent))) {
            return true;
        }
        if (is_regrant(h, e, side, active) || is_overruled(h, e, active) ||
            is_handover(h, e, active)) {
            return true;
        }
        if (e->kind != EVENT_PG_GRANTED || proc_id_eq(e->peer, side) ||
            pair_of(h, e->peer) != p->pair) {
            continue;
        }

        /* The grant to the other side is logged once it is on disk, so look at when it was decided.
         * It is justified if the controller could not reach this side, or if the sides had lost
         * their private link and the controller weighed them. */
        int64_t decided = e->at.us - event_pg_granted_took(e);
        if (!has_path(h, side, decided) ||
            (e->reason == REASON_OUTWEIGHED &&
             ends_up(h, side, e->peer, LINK_PRIVATE, decided) == 0)) {
            return true;
        }
    }
    return false;
}

/* Whether, within the live bound, an active side stands down, dies or is granted again. True also
 * if the run ends first. */
static bool stands_down(const struct history *h, const struct event *active)
{
    int64_t until = active->at.us + h->topology->timers.live_bound.us;
    for (size_t i = history_from(h, active->at.us); i < h->events_n && h->events[i].at.us <= until;
         i++) {
        const struct event *e = &h->events[i];
        bool own = proc_id_eq(e->proc, active->proc);
        bool gives_up = own && (e->kind == EVENT_PG_STANDBY || e->kind == EVENT_PROCESS_START);
        bool granted = e->kind == EVENT_PG_GRANTED && proc_id_eq(e->peer, active->proc);
        if (gives_up || granted) {
            return true;
        }
    }

    return until > h->end_us || !history_up(h, active->proc, SERVICE_NONE, until);
}

void check_pg_2(const struct history *h, struct check_result *ret)
{
    /* By the index of the pair's first process: the PG_ACTIVE event of the side in control. */
    const struct event *active[PROCS_MAX + 1] = {NULL};
    int64_t newest[PROCS_MAX + 1] = {0};
    uint64_t switches = 0;
    uint64_t late = 0;
    uint64_t bad = 0;
    uint64_t came_back = 0;

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_PROCESS_START && pair_of(h, e->proc) != 0 && switches > 0) {
            came_back++;
        }
        if (e->kind != EVENT_PG_ACTIVE || pair_of(h, e->proc) == 0) {
            continue;
        }

        uint32_t slot = 0;
        while (slot < h->topology->procs_n &&
               h->topology->procs[slot].pair != pair_of(h, e->proc)) {
            slot++;
        }

        /* A disturbed side may become active under an old epoch because it could not learn that it
         * was replaced; that is no switch if it soon stands down. Any other change of side needs a
         * cause, even under an older epoch: the controller side that granted the newest epoch may
         * be down too. */
        if (event_pg_epoch(e) < newest[slot] && !history_healthy(h, e->proc, e->at.us, e->at.us) &&
            stands_down(h, e)) {
            late += history_covers(h, e->at.us);
            continue;
        }
        newest[slot] = max(newest[slot], event_pg_epoch(e));

        if (active[slot] != NULL && !proc_id_eq(active[slot]->proc, e->proc)) {
            switches += history_covers(h, e->at.us);
            const bool causeless =
                history_covers(h, e->at.us) && !failed_between(h, active[slot], e->at.us);
            bad += check_note_if(&ret->example, causeless, e);
        }
        active[slot] = e;
    }

    cases_excuse(&ret->cases, late, "a side that had a fault acted briefly under an old epoch");
    if (bad > 0) {
        ret->cases.judged = switches;
        check_report(ret, VERDICT_FAIL, "%llu of %llu %s of the active side had no cause",
                     (unsigned long long)bad, COUNTED(switches + late, "change", "changes"));
        return;
    }

    check_report(ret, check_verdict(ret, switches, 0),
                 "%llu %s of the active side, each because it failed or was told to; "
                 "%llu %s of a side afterwards changed nothing",
                 COUNTED(switches, "change", "changes"), COUNTED(came_back, "start", "starts"));
}
