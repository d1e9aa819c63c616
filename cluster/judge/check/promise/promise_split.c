#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/invariant/judges.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/judge/check/promise/promise_icm.h"

#include "cluster/judge/check/history/awake.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/timeouts.h"

#include <stdio.h>
#include <string.h>

#define MS       1000
#define CUTS_MAX 8

/* A cut of the private network between the controller sides, with the side that must serve alone
 * and the side that must stop. */
struct split {
    int64_t from, until;
    struct proc_id alone, leaves;
};

static struct proc_id icm_side(const struct history *h, enum side side)
{
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        const struct topology_proc *p = &h->topology->procs[v - 1];
        if (p->kind == PROC_ICM && p->side == side) {
            return (struct proc_id){v};
        }
    }
    return (struct proc_id){0};
}

/* Whether this PG side had a path to that side of the controller. */
static bool reaches(const struct history *h, uint16_t pg, struct proc_id side, int64_t at)
{
    bool up = false;
    for (size_t i = 0; i < h->events_n && h->events[i].at.us < at; i++) {
        const struct event *e = &h->events[i];
        bool link = e->kind == EVENT_LINK_UP || e->kind == EVENT_LINK_DOWN;
        if (link && e->proc.v == pg && proc_id_eq(e->peer, side) &&
            strcmp(e->text, "controller") == 0) {
            up = e->kind == EVENT_LINK_UP;
        }
    }
    return up;
}

/* Side A serves alone if it has a path from at least half of the PG sides (of the pairs, under
 * the policy `pg_counts_once`); otherwise side B does. */
static void decide(const struct history *h, struct split *s)
{
    struct proc_id a = icm_side(h, SIDE_A);
    struct proc_id b = icm_side(h, SIDE_B);
    bool paths[PROCS_MAX + 1] = {false};
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        paths[v] = h->topology->procs[v - 1].kind == PROC_PG && reaches(h, v, a, s->from);
    }

    uint32_t all = check_mds_devices(h->topology, NULL);
    uint32_t reach = check_mds_devices(h->topology, paths);
    s->alone = 2 * reach >= all ? a : b;
    s->leaves = 2 * reach >= all ? b : a;
}

/* Find the cuts and return their number. If there are none or too many, returns 0 and sets the
 * result to inconclusive. */
static uint32_t find(const struct history *h, struct check_result *ret, struct split all[CUTS_MAX])
{
    uint32_t n = 0;
    struct proc_id a = icm_side(h, SIDE_A);
    for (uint32_t i = history_fault_index(h); i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (o->degraded && proc_id_eq(o->proc, a) && o->fault == FAULT_PRIVATE) {
            if (n == CUTS_MAX) {
                check_report(ret, VERDICT_INCONCLUSIVE,
                             "more than %d cuts between the controller sides: too many to judge",
                             CUTS_MAX);
                return 0;
            }

            all[n] = (struct split){.from = o->from, .until = o->until};
            decide(h, &all[n++]);
        }
    }

    if (n == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE,
                     "the private network of a duplexed controller was not cut");
    }
    return n;
}

/* When the side first entered this state during the cut; FOREVER if it never did. */
static int64_t entered_at(const struct history *h, const struct split *s, struct proc_id side,
                          enum mds_state state)
{
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        const bool enters = e->kind == EVENT_MDS_STATE && proc_id_eq(e->proc, side) &&
                            event_mds_state_state(e) == state;
        if (enters && e->at.us >= s->from && e->at.us < s->until) {
            return e->at.us;
        }
    }
    return HISTORY_FOREVER;
}

void promise_split_alone(const struct history *h, struct check_result *ret)
{
    struct split all[CUTS_MAX];
    uint32_t n = find(h, ret, all);
    char names[4 * NAME_LEN] = "";
    uint64_t good = 0;
    uint64_t bad = 0;
    int64_t slowest = 0;
    const struct topology_timers *t = &h->topology->timers;
    const int64_t usual_us = timeouts_private_us(t) + TOLERANCE_TAKE_OVER_US;
    int64_t bound = check_at_most(ret, usual_us);

    for (uint32_t k = 0; k < n; k++) {
        bound = check_at_most(ret, max(awake_timeout_us(h, all[k].alone, all[k].from, usual_us),
                                       awake_timeout_us(h, all[k].leaves, all[k].from, usual_us)));
        int64_t alone = entered_at(h, &all[k], all[k].alone, MDS_STATE_ISOLATED_ENABLED);
        int64_t left = entered_at(h, &all[k], all[k].leaves, MDS_STATE_ISOLATED_DISABLED);
        bool both =
            entered_at(h, &all[k], all[k].leaves, MDS_STATE_ISOLATED_ENABLED) != HISTORY_FOREVER;
        int64_t took = max(alone, left) - all[k].from;
        bool as_due = !both && took <= bound;

        size_t used = strlen(names);
        snprintf(names + used, sizeof names - used, "%s%s%s", k > 0 ? ", " : "",
                 as_due ? "" : "not ", topology_name(h->topology, all[k].alone));

        good += as_due;
        bad += !as_due;
        if (as_due) {
            slowest = max(slowest, took);
        }
    }

    if (n > 0) {
        check_report(ret, check_verdict(ret, good, bad),
                     "%llu %s; "
                     "the expected side served alone: %s, after %lld ms at most (bound %lld ms)",
                     COUNTED(n, "cut", "cuts"), names, (long long)(slowest / MS),
                     (long long)(bound / MS));
    }
}

void promise_split_one(const struct history *h, struct check_result *ret)
{
    struct split all[CUTS_MAX];
    int64_t state[PROCS_MAX + 1] = {0};
    if (find(h, ret, all) == 0) {
        return;
    }

    uint64_t changes = 0;
    uint64_t both = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        uint32_t alone = 0;
        if (e->kind != EVENT_MDS_STATE || e->proc.v > h->topology->procs_n) {
            continue;
        }

        state[e->proc.v] = event_mds_state_state(e);
        for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
            alone += state[v] == MDS_STATE_ISOLATED_ENABLED;
        }
        changes++;
        both += alone > 1;
    }

    check_report(ret, check_verdict(ret, changes - both, both),
                 "%llu %s of a side; after %llu of them both served alone",
                 COUNTED(changes, "change", "changes"), (unsigned long long)both);
    check_if_failed(ret, "after %llu of %llu %s both sides served alone", (unsigned long long)both,
                    COUNTED(changes, "change", "changes"));
}

void promise_split_routed(const struct history *h, struct check_result *ret)
{
    struct split all[CUTS_MAX];
    const struct topology_timers *t = &h->topology->timers;
    if (find(h, ret, all) > 0) {
        promise_icm_routed_within(h, timeouts_mesh_us(t) + TOLERANCE_ASK_AGAIN_US, ret);
    }
}

void promise_split_records(const struct history *h, struct check_result *ret)
{
    struct split all[CUTS_MAX];
    if (find(h, ret, all) == 0) {
        return;
    }

    uint64_t stored = 0;
    uint64_t missing = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind != EVENT_TCD_WRITTEN || e->at.us < history_fault(h)->from) {
            continue;
        }

        if (promise_icm_stored(h, event_tcd_written_key(e))) {
            stored++;
        } else if (ledger_may_be_pending(h, e->at.us, TOLERANCE_RECORD_DELIVERY_US)) {
            cases_excuse(&ret->cases, 1, cases_reason(EXCUSE_RUN_ENDED));
        } else {
            missing++;
        }
    }

    check_report(ret, check_share(ret, stored, missing), "%llu %s written since, %llu not stored",
                 COUNTED(stored + missing, "record", "records"), (unsigned long long)missing);
}

void promise_split_returns(const struct history *h, struct check_result *ret)
{
    struct split all[CUTS_MAX];
    uint32_t n = find(h, ret, all);
    uint64_t back = 0;
    for (uint32_t k = 0; k < n; k++) {
        int64_t until = k + 1 < n ? all[k + 1].from : HISTORY_FOREVER;
        back += promise_icm_return_of(h, all[k].leaves, all[k].from, until).rows >= 0;
    }

    if (n > 0) {
        check_report(ret, check_verdict(ret, back, n - back),
                     "after %llu of %llu %s the side that had left was given the state, and its "
                     "logger the rows",
                     (unsigned long long)back, COUNTED(n, "cut", "cuts"));
    }
}
