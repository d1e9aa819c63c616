#include "cluster/judge/check/promise/promise_icm.h"

#include "cluster/judge/check/history/awake.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/standstill.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/timeouts.h"

#define MS 1000

/* The first fault of a side of a duplexed controller, and the other side. If there is none, returns
 * NULL and sets the result to inconclusive. */
static const struct history_outage *lost_side(const struct history *h, struct check_result *ret,
                                              struct proc_id *ret_other)
{
    const struct history_outage *fault =
        incident_first(h, design_kind(h->topology, PROC_ICM), DISTURBANCE_ANY);
    *ret_other = (struct proc_id){0};

    for (uint16_t v = 1; fault != NULL && v <= h->topology->procs_n; v++) {
        if (h->topology->procs[v - 1].kind == PROC_ICM && v != fault->proc.v) {
            ret_other->v = v;
        }
    }

    if (!proc_id_some(*ret_other)) {
        check_report(ret, VERDICT_INCONCLUSIVE, "no side of a duplexed controller failed");
        return NULL;
    }
    return fault;
}

/* How long the other side takes to detect the loss of its partner. Side B yields to a side A that
 * may only be cut off, so it must also miss a silent partner on the visible network. */
static int64_t detection_us(const struct history *h, const struct history_outage *fault,
                            struct proc_id other)
{
    const struct topology_timers *t = &h->topology->timers;
    const int64_t private_us = timeouts_private_us(t);

    if (fault_row(fault->fault)->notice == FAULT_NOTICE_SILENCE &&
        topology_proc_of(h->topology, other)->side == SIDE_B) {
        return max(private_us, timeouts_mesh_us(t));
    }
    return private_us;
}

void promise_icm_alone(const struct history *h, struct check_result *ret)
{
    struct proc_id other;
    const struct history_outage *fault = lost_side(h, ret, &other);
    if (fault == NULL) {
        return;
    }

    int64_t took = -1;
    for (size_t i = 0; i < h->events_n && took < 0; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_MDS_STATE && proc_id_eq(e->proc, other) && e->at.us >= fault->from &&
            event_mds_state_state(e) == MDS_STATE_ISOLATED_ENABLED) {
            took = e->at.us - fault->from;
        }
    }

    if (took < 0) {
        check_report(ret, check_pass_if(ret, false), "%s never served alone",
                     topology_name(h->topology, other));
        return;
    }

    const int64_t usual_us = detection_us(h, fault, other) + TOLERANCE_TAKE_OVER_US;
    const int64_t bound = check_at_most(ret, awake_timeout_us(h, other, fault->from, usual_us));
    check_report(ret, check_pass_if(ret, took <= bound),
                 "%s serves alone %lld ms after the failure (bound %lld ms)",
                 topology_name(h->topology, other), (long long)(took / MS),
                 (long long)(bound / MS));
}

void promise_icm_pg_stays(const struct history *h, struct check_result *ret)
{
    struct proc_id other;
    const struct history_outage *fault = lost_side(h, ret, &other);
    if (fault == NULL) {
        return;
    }

    uint64_t active = 0;
    uint64_t changes = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->at.us < fault->from) {
            active += e->kind == EVENT_PG_ACTIVE;
        } else {
            changes += e->kind == EVENT_PG_ACTIVE || e->kind == EVENT_PG_STANDBY;
        }
    }

    check_report(ret, check_verdict(ret, active, changes),
                 "PG sides became active or gave up %llu %s since the failure",
                 COUNTED(changes, "time", "times"));
}

int64_t promise_icm_answered(const struct history *h, size_t nth, int64_t bound)
{
    const struct event *asked = &h->events[nth];
    EVENTS_EACH (e, key_index_from(history_call_events(h, asked->call), nth)) {
        if (e->at.us > asked->at.us + bound) {
            return -1;
        }
        if ((e->kind == EVENT_ROUTED || e->kind == EVENT_CALL_END)) {
            return e->at.us;
        }
    }
    return -1;
}

bool promise_icm_stored(const struct history *h, int64_t key)
{
    EVENTS_EACH (e, history_record_events(h, key)) {
        if (e->kind == EVENT_TCD_STORED) {
            return true;
        }
    }
    return false;
}

void promise_icm_routed(const struct history *h, struct check_result *ret)
{
    struct proc_id other;
    const struct history_outage *fault = lost_side(h, ret, &other);
    if (fault != NULL) {
        promise_icm_routed_within(h, detection_us(h, fault, other) + TOLERANCE_ASK_AGAIN_US, ret);
    }
}

void promise_icm_routed_within(const struct history *h, int64_t usual, struct check_result *ret)
{
    struct proc_id other;
    const struct history_outage *fault = lost_side(h, ret, &other);
    if (fault == NULL) {
        return;
    }

    int64_t longest = 0;
    int64_t bound = check_at_most(ret, usual);
    uint64_t asked = 0;
    uint64_t late = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind != EVENT_ROUTE_REQUESTED ||
            e->at.us < fault->from - TOLERANCE_ROUTE_PENDING_US) {
            continue;
        }

        int64_t at = promise_icm_answered(h, i, bound);
        if (at < 0 && e->at.us + bound > h->end_us) {
            cases_excuse(&ret->cases, 1, cases_reason(EXCUSE_RUN_ENDED));
            continue;
        }

        asked++;
        if (at < 0) {
            late++;
        } else {
            longest = max(longest, at - e->at.us);
        }
    }

    check_report(ret, check_share(ret, asked - late, late),
                 "%llu %s since the failure, the longest wait %lld ms; "
                 "%llu waited for more than %lld ms",
                 COUNTED(asked, "request", "requests"), (long long)(longest / MS),
                 (unsigned long long)late, (long long)(bound / MS));
    check_if_failed(ret, "%llu %s waited for more than %lld ms, the longest for %lld ms",
                    COUNTED(late, "request", "requests"), (long long)(bound / MS),
                    (long long)(longest / MS));
}

void promise_icm_whole(const struct history *h, struct check_result *ret)
{
    struct proc_id other;
    if (lost_side(h, ret, &other) == NULL) {
        return;
    }

    uint64_t whole = 0;
    uint64_t cut = 0;
    for (size_t i = 0; i < h->rows_n; i++) {
        const struct history_row *row = &h->rows[i];
        bool counts = !row->copy && row->at_us >= h->rehearsed_us;
        whole += counts && !row->partial;
        cut += counts && row->partial;
    }

    check_report(ret, check_verdict(ret, whole, cut),
                 "%llu %s, %llu of them of a call that was cut",
                 COUNTED(whole + cut, "record", "records"), (unsigned long long)cut);
}

/* Whether the machine stood still for most of the silence after which a side gives up its peer. */
static bool parted_by_standstill(const struct history *h, int64_t at)
{
    const struct topology_timers *t = &h->topology->timers;
    const int64_t silence_us = timeouts_private_us(t);
    return standstill_us(h, at - silence_us, at) > silence_us / 2;
}

struct promise_icm_return promise_icm_return_of(const struct history *h, struct proc_id side,
                                                int64_t from, int64_t until)
{
    struct promise_icm_return back = {.rows = -1};
    bool may_lead = false;

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (!proc_id_eq(e->proc, side) || e->at.us < from || e->at.us >= until) {
            continue;
        }

        if (e->kind == EVENT_MDS_STATE) {
            /* A side that has returned is its peer's equal when a stall makes them pair anew. */
            may_lead = may_lead || (back.rows >= 0 && parted_by_standstill(h, e->at.us));
            back.paired = event_mds_state_state(e) == MDS_STATE_PAIRED_DISABLED ||
                          (may_lead && event_mds_state_state(e) == MDS_STATE_PAIRED_ENABLED);
            back.rows = -1;
        } else if (e->kind == EVENT_RECOVERED && back.paired) {
            back.rows = event_recovered_rows(e);
        }
    }
    return back;
}

void promise_icm_returns(const struct history *h, struct check_result *ret)
{
    struct proc_id other;
    const struct history_outage *fault = lost_side(h, ret, &other);
    if (fault == NULL || incident_returned(h, ret) < 0) {
        return;
    }

    const struct promise_icm_return back =
        promise_icm_return_of(h, fault->proc, fault->from, HISTORY_FOREVER);
    const enum verdict verdict = check_pass_if(ret, back.rows >= 0);
    const char *name = topology_name(h->topology, fault->proc);

    if (!back.paired) {
        check_report(ret, verdict, "%s did not rejoin the pair and stay its disabled side", name);
    } else if (back.rows < 0) {
        check_report(ret, verdict, "%s is in the pair, but its logger has not recovered", name);
    } else {
        check_report(ret, verdict, "%s was given the state, and its logger %llu %s", name,
                     COUNTED(back.rows, "row", "rows"));
    }
}
