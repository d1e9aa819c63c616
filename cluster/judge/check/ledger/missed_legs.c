#include "cluster/judge/check/ledger/missed_legs.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/minmax.h"

static size_t index_of(const struct history *h, const struct event *e)
{
    return e != NULL ? (size_t)(e - h->events) : 0;
}

static bool logs_legs(const struct history *h, const struct event *active)
{
    const size_t place = index_of(h, active);
    const struct event *before = history_last(h, EVENT_LEG_TRACKED, active->proc, place);
    const struct event *after = history_next(h, EVENT_LEG_TRACKED, active->proc, place);

    /* A simulation runs no side of release 1.0. */
    if (h->exact) {
        return true;
    }

    /* A restart may be an upgrade, so only the same incarnation counts. */
    if (before != NULL && incarnation_eq(before->incarnation, active->incarnation)) {
        return true;
    }
    return after != NULL && incarnation_eq(after->incarnation, active->incarnation);
}

/* When the side logged the end of the activation, or started again. */
static int64_t active_until(const struct history *h, const struct event *active)
{
    static const enum event_kind ends[] = {EVENT_PG_STANDBY, EVENT_PROVIDER_DOWN,
                                           EVENT_PROCESS_START};
    int64_t until = h->end_us;

    for (size_t k = 0; k < sizeof ends / sizeof ends[0]; k++) {
        const struct event *e = history_next(h, ends[k], active->proc, index_of(h, active));
        if (e != NULL) {
            until = min(until, e->at.us);
        }
    }
    return until;
}

/* When the side first tracked the leg since its last time as standby; FOREVER if it never did. It
 * tracks legs as it takes its monitors, before it logs that it is active. */
static int64_t tracked_us(const struct history *h, const struct history_leg *leg,
                          const struct event *active)
{
    const size_t place = index_of(h, active);
    const size_t standby = index_of(h, history_last(h, EVENT_PG_STANDBY, active->proc, place));
    const size_t start = index_of(h, history_last(h, EVENT_PROCESS_START, active->proc, place));
    const struct call_id calls[] = {leg->call, leg->moved_from};
    int64_t first = HISTORY_FOREVER;

    for (size_t k = 0; k < sizeof calls / sizeof calls[0] && call_id_some(calls[k]); k++) {
        EVENTS_EACH (e, key_index_from(history_call_events(h, calls[k]), max(standby, start))) {
            if (e->kind == EVENT_LEG_TRACKED && device_id_eq(e->device, leg->device) &&
                proc_id_eq(e->proc, active->proc)) {
                first = min(first, e->at.us);
            }
        }
    }
    return first;
}

/* Whether `e` may show that an open leg has ended, or has moved to another call. Such a leg is
 * only not in the call log yet: its line waits for the wrap-up data. */
static bool may_have_left(const struct history_leg *leg, const struct event *e)
{
    return e->kind == EVENT_CALL_END ||
           (e->kind == EVENT_CALL_STATE && !call_id_eq(e->call, leg->call));
}

/* When the leg ended, or its phone lost its CallManager. */
static int64_t served_until(const struct history *h, const struct history_leg *leg)
{
    const int64_t end = leg->open ? h->end_us : leg->end_us;

    EVENTS_EACH (e,
                 history_during(h, history_device_events(h, leg->device), leg->begin_us, end - 1)) {
        if (e->kind == EVENT_DEVICE_LOST || (leg->open && may_have_left(leg, e))) {
            return e->at.us;
        }
    }
    return end;
}

/* `until`, or the earlier time after which the side lost its events by its death. */
static int64_t logged_until(const struct history *h, const struct event *active, int64_t until)
{
    const struct history_outage *death =
        disturbance_first(h, proc_set_of(active->proc), DISTURBANCE_ENDED, active->at.us, until);
    return death != NULL ? min(until, death->logged) : until;
}

static bool missed_in(const struct history *h, const struct history_leg *leg,
                      const struct event *active)
{
    const int64_t untracked_until = min(active_until(h, active), tracked_us(h, leg, active));
    if (untracked_until < leg->begin_us + TOLERANCE_LEG_NEWS_US || !logs_legs(h, active)) {
        return false;
    }

    const struct proc_id fleet = h->topology->phones[leg->device.v - 1].fleet;
    const int64_t news_us = TOLERANCE_LEG_NEWS_US +
                            2 * history_clock_error_us(h, active->proc, leg->begin_us) +
                            2 * history_clock_error_us(h, fleet, leg->begin_us);
    const int64_t until = min(logged_until(h, active, untracked_until), served_until(h, leg));

    for (int64_t at = max(leg->begin_us, active->at.us + 1); at + news_us < until;
         at += TOLERANCE_LEG_SAMPLE_US) {
        if (connectivity_watched(h, active, leg->device, at, at + news_us)) {
            return true;
        }
    }
    return false;
}

static bool missed_by_side(const struct history *h, const struct history_leg *leg,
                           struct proc_id side)
{
    const size_t end = leg->open ? h->events_n : history_from(h, leg->end_us);

    for (const struct event *active = history_last(h, EVENT_PG_ACTIVE, side, end); active != NULL;
         active = history_last(h, EVENT_PG_ACTIVE, side, index_of(h, active))) {
        if (missed_in(h, leg, active)) {
            return true;
        }
        if (active->at.us < leg->begin_us) {
            break;
        }
    }
    return false;
}

bool missed_legs_by_pair(const struct history *h, const struct history_leg *leg, uint32_t pair)
{
    if (!history_covers_leg(h, leg)) {
        return false;
    }

    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const struct topology_proc *p = topology_proc_of(h->topology, id);
        if (p->kind == PROC_PG && p->pair == pair && missed_by_side(h, leg, id)) {
            return true;
        }
    }
    return false;
}

/* Whether the side that was the last to take control before `at` logs what it tracks. */
static bool pair_logs_legs(const struct history *h, uint32_t pair, int64_t at)
{
    const struct event *last = NULL;

    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const struct event *active = history_last(h, EVENT_PG_ACTIVE, id, history_from(h, at));
        if (topology_proc_of(h->topology, id)->pair == pair &&
            index_of(h, active) > index_of(h, last)) {
            last = active;
        }
    }
    return last != NULL && logs_legs(h, last);
}

bool missed_legs_would_show(const struct history *h, const struct history_leg *leg, uint32_t pair)
{
    return pair_logs_legs(h, pair, leg->begin_us) && pair_logs_legs(h, pair, leg->end_us);
}
