#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/judge/check/promise/promise_period.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#include <string.h>

#define MS        1000
#define MOVES_MAX 2

/* The cuts between the side that was active at the first fault and its CTI Manager. */
struct flaps {
    struct incident_sides sides;
    uint32_t n, noticed;
    uint32_t down;       /* cuts that went unnoticed because the link was still down */
    uint32_t brief;      /* or that fit between two heartbeats: only a sender gets the reset */
    int64_t from, until; /* the start of the first cut, and the end of the last */
};

/* Whether the side had lost its link to the CTI Manager before `at`, and not made a new one. */
static bool was_down(const struct history *h, struct proc_id side, int64_t at)
{
    for (size_t i = history_from(h, at); i > 0; i--) {
        const struct event *e = &h->events[i - 1];
        const bool link = e->kind == EVENT_LINK_UP || e->kind == EVENT_LINK_DOWN;
        if (link && proc_id_eq(e->proc, side) && strcmp(e->text, "jtapi") == 0) {
            return e->kind == EVENT_LINK_DOWN;
        }
    }
    return false;
}

/* Find the cuts. If there are fewer than two, returns false and sets the result to inconclusive. */
static bool find(const struct history *h, struct check_result *ret, struct flaps *ret_flaps)
{
    *ret_flaps = (struct flaps){.sides = incident_cut_sides(h), .from = HISTORY_FOREVER};

    for (uint32_t i = history_fault_index(h);
         i < h->outages_n && proc_id_some(ret_flaps->sides.before); i++) {
        const struct history_outage *o = &h->outages[i];
        if (!o->degraded || !proc_id_eq(o->proc, ret_flaps->sides.before)) {
            continue;
        }

        struct promise_period cut = {o->from, o->until};
        ret_flaps->n++;
        if (promise_period_link_down(h, cut, o->proc, "jtapi") != NULL) {
            ret_flaps->noticed++;
        } else if (was_down(h, o->proc, o->from)) {
            ret_flaps->down++;
        } else if (o->until <=
                   o->from + h->topology->timers.jtapi_heartbeat.us + TOLERANCE_TRANSIT_US) {
            ret_flaps->brief++;
        }
        ret_flaps->from = min(ret_flaps->from, o->from);
        ret_flaps->until = max(ret_flaps->until, o->until);
    }

    if (ret_flaps->n < 2) {
        check_report(ret, VERDICT_INCONCLUSIVE, "no link of an active PG side came and went");
    }
    return ret_flaps->n >= 2;
}

void promise_flap_noticed(const struct history *h, struct check_result *ret)
{
    struct flaps f;
    if (!find(h, ret, &f)) {
        return;
    }

    /* A side that misses most of the cuts has not seen its link come and go. */
    if (2 * f.noticed >= f.n) {
        cases_excuse(&ret->cases, f.down, "the link was still down from the cut before");
        cases_excuse(&ret->cases, f.brief, "the cut fitted between two heartbeats");
    }

    const uint64_t missed = f.n - f.noticed - cases_excused(&ret->cases);
    check_report(ret, check_verdict(ret, f.noticed, missed), "%s noticed %u of %llu %s",
                 topology_name(h->topology, f.sides.before), f.noticed,
                 COUNTED(f.n, "cut", "cuts"));
}

void promise_flap_moves(const struct history *h, struct check_result *ret)
{
    struct flaps f;
    if (!find(h, ret, &f)) {
        return;
    }

    uint64_t moves = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        bool of_pair = proc_id_eq(e->proc, f.sides.before) || proc_id_eq(e->proc, f.sides.other);
        moves += e->kind == EVENT_PG_ACTIVE && of_pair && e->at.us >= f.from;
    }

    check_report(ret, check_pass_if(ret, moves <= MOVES_MAX),
                 "%llu %s; a side became active %llu %s, %d at most", COUNTED(f.n, "cut", "cuts"),
                 COUNTED(moves, "time", "times"), MOVES_MAX);
}

void promise_flap_taken(const struct history *h, struct check_result *ret)
{
    struct flaps f;
    if (!find(h, ret, &f)) {
        return;
    }

    const char *name = topology_name(h->topology, f.sides.other);
    int64_t limit = check_at_most(ret, h->topology->timers.live_bound.us);
    struct promise_takeover t =
        promise_period_takeover(h, promise_period_since(f.from), f.sides.other, limit);
    if (t.active == NULL) {
        check_report(ret, check_pass_if(ret, t.as_promised), "%s never became active", name);
        return;
    }

    check_report(ret, check_pass_if(ret, t.as_promised),
                 "%s active %lld ms after the first cut, with %lld of %llu %s", name,
                 (long long)(t.took_us / MS), (long long)event_pg_active_monitors(t.active),
                 COUNTED(t.monitors_due, "monitor", "monitors"));
}

void promise_flap_routed(const struct history *h, struct check_result *ret)
{
    struct flaps f;
    if (!find(h, ret, &f)) {
        return;
    }

    uint64_t meanwhile =
        promise_period_routed_at(h, (struct promise_period){f.from, f.until}, f.sides.before);
    uint64_t after = promise_period_routed_at(h, promise_period_since(f.until), f.sides.before);
    check_report(ret, check_pass_if(ret, after > 0),
                 "%llu %s routed while the link came and went, %llu afterwards",
                 COUNTED(meanwhile, "call was", "calls were"), (unsigned long long)after);
    check_if_failed(ret, "no call was routed after the last cut");
}
