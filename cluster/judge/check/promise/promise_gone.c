#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/judge/check/promise/promise_icm.h"

#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <string.h>

#define MS 1000

/* The period in which no controller side served. */
struct gap {
    int64_t from, until;
};

static bool is_icm(const struct history *h, struct proc_id proc)
{
    return history_kind(h, proc) == PROC_ICM;
}

static bool serves(const struct event *e)
{
    return event_mds_state_state(e) == MDS_STATE_ISOLATED_ENABLED ||
           event_mds_state_state(e) == MDS_STATE_PAIRED_ENABLED;
}

/* Find the period from the fault that took down the last side until a side serves again. Returns
 * false and sets the result if there is no pair or a side stayed up (inconclusive), or if none
 * served again (fail). */
static bool find(const struct history *h, struct check_result *ret, struct gap *ret_gap)
{
    if (incident_fault(h, ret) == NULL) {
        return false;
    }

    /* Only the sides of a pair log when they serve. */
    const uint64_t sides = design_kind(h->topology, PROC_ICM);
    if (sides == proc_set_of(proc_set_first(sides))) {
        check_report(ret, VERDICT_INCONCLUSIVE, "the site has no duplexed controller");
        return false;
    }

    *ret_gap = (struct gap){incident_injected_us(h), HISTORY_FOREVER};
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        if (is_icm(h, (struct proc_id){v}) &&
            history_up(h, (struct proc_id){v}, SERVICE_NONE, ret_gap->from)) {
            check_report(ret, VERDICT_INCONCLUSIVE, "%s lived", h->topology->procs[v - 1].name);
            return false;
        }
    }

    for (size_t i = 0; i < h->events_n && ret_gap->until == HISTORY_FOREVER; i++) {
        const struct event *e = &h->events[i];
        bool again = e->kind == EVENT_MDS_STATE &&
                     e->at.us > ret_gap->from + incident_delay_us(h, TOLERANCE_STOPPING_US);
        if (again && serves(e)) {
            ret_gap->until = e->at.us;
        }
    }

    if (ret_gap->until == HISTORY_FOREVER) {
        check_report(ret, check_pass_if(ret, false), "no side of the controller served again");
    }
    return ret_gap->until != HISTORY_FOREVER;
}

static bool within(const struct gap *g, int64_t at)
{
    return at > g->from && at < g->until;
}

void promise_gone_none_routed(const struct history *h, struct check_result *ret)
{
    struct gap g;
    if (!find(h, ret, &g)) {
        return;
    }

    uint64_t asked = 0;
    uint64_t routed = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        asked += e->kind == EVENT_ROUTE_REQUESTED && within(&g, e->at.us);
        if (e->kind == EVENT_ROUTED && within(&g, e->at.us)) {
            const bool is_new = e->at.us > g.from + incident_delay_us(h, TOLERANCE_STOPPING_US);
            routed += is_new;
            cases_excuse(&ret->cases, !is_new, INCIDENT_IN_FLIGHT);
        }
    }

    check_report(ret, check_verdict(ret, asked, routed),
                 "%lld ms without a controller; "
                 "%llu %s came to a dialled number, %llu were routed",
                 (long long)((g.until - g.from) / MS), COUNTED(asked, "call", "calls"),
                 (unsigned long long)routed);
    check_if_failed(ret, "%llu %s routed without a controller",
                    COUNTED(routed, "call was", "calls were"));
}

static bool is_dialled(const struct history *h, const struct history_leg *leg)
{
    for (uint32_t i = 0; i < h->topology->dialled_n; i++) {
        if (strcmp(h->topology->dialled[i].number, leg->to) == 0) {
            return true;
        }
    }
    return false;
}

/* Whether the leg is of an outside caller to a dialled number, and ended unanswered within the
 * gap. */
static bool waited(const struct history *h, const struct history_leg *leg, const struct gap *g)
{
    struct device_info info;
    const bool outside_caller = topology_device(h->topology, leg->device, &info) &&
                                info.kind == DEVICE_KIND_GATEWAY && !leg->incoming;
    return outside_caller && leg->answer_us == 0 && is_dialled(h, leg) && within(g, leg->end_us);
}

void promise_gone_wait(const struct history *h, struct check_result *ret)
{
    struct gap g;
    if (!find(h, ret, &g)) {
        return;
    }

    struct forwards forwards;
    forwards_find(h, &forwards);

    uint64_t gave_up = 0;
    uint64_t in_time = 0;
    uint64_t early = 0;
    int64_t due = h->topology->timers.route_timeout.us;
    for (size_t i = 0; i < h->legs_n; i++) {
        const struct history_leg *leg = &h->legs[i];
        if (!waited(h, leg, &g)) {
            continue;
        }

        bool hung_up = leg->reason == REASON_HUNG_UP || leg->reason == REASON_ABANDONED;
        bool timed_out =
            leg->reason == REASON_NO_CONTROLLER &&
            leg->end_us - leg->begin_us >= due - incident_delay_us(h, TOLERANCE_STOPPING_US);

        /* The target of a forward may be busy or unknown, and need not let a caller wait. */
        const bool elsewhere = !hung_up && leg->reason != REASON_NO_CONTROLLER &&
                               dial_was_forwarded(&forwards, leg->call);
        cases_excuse(&ret->cases, elsewhere, "a forward took the caller to another number");

        gave_up += hung_up;
        in_time += timed_out;
        early += !hung_up && !timed_out && !elsewhere;
    }
    forwards_free(&forwards);

    check_report(ret, check_verdict(ret, gave_up + in_time, early),
                 "%llu %s gave up, %llu were told after %lld ms that there is no controller, %llu "
                 "were turned away before",
                 COUNTED(gave_up, "caller", "callers"), (unsigned long long)in_time,
                 (long long)(due / MS), (unsigned long long)early);
    check_if_failed(ret, "%llu %s turned away before %lld ms were over",
                    COUNTED(early, "caller was", "callers were"), (long long)(due / MS));
}

void promise_gone_outbox(const struct history *h, struct check_result *ret)
{
    struct gap g;
    if (!find(h, ret, &g)) {
        return;
    }

    uint64_t delivered = 0;
    uint64_t missing = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_TCD_WRITTEN && within(&g, e->at.us)) {
            bool stored = promise_icm_stored(h, event_tcd_written_key(e));
            delivered += stored;
            missing += !stored;
        }
    }

    check_report(ret, check_share(ret, delivered, missing),
                 "%llu of %llu %s that were written meanwhile are stored",
                 (unsigned long long)delivered, COUNTED(delivered + missing, "record", "records"));
}

void promise_gone_pair(const struct history *h, struct check_result *ret)
{
    struct gap g;
    if (!find(h, ret, &g)) {
        return;
    }

    uint64_t sides = 0;
    uint64_t enabled = 0;
    uint64_t paired = 0;
    uint64_t complete = 0;
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        int64_t state = -1;
        bool recovered = false;
        for (size_t i = 0; i < h->events_n; i++) {
            const struct event *e = &h->events[i];
            if (e->proc.v == v && e->kind == EVENT_MDS_STATE) {
                state = event_mds_state_state(e);
                recovered = false;
            }
            recovered = recovered || (e->proc.v == v && e->kind == EVENT_RECOVERED);
        }

        sides += is_icm(h, (struct proc_id){v});
        enabled += state == MDS_STATE_PAIRED_ENABLED;
        paired += state == MDS_STATE_PAIRED_ENABLED || state == MDS_STATE_PAIRED_DISABLED;
        complete += recovered;
    }

    bool good = enabled == 1 && paired == sides && complete == sides;
    check_report(ret, check_pass_if(ret, good),
                 "%llu of %llu %s paired, %llu of them order, %llu %s asked the other one",
                 (unsigned long long)paired, COUNTED(sides, "side is", "sides are"),
                 (unsigned long long)enabled, COUNTED(complete, "logger", "loggers"));
    check_if_failed(ret, "%llu %s not paired; %llu %s did not ask the other one; %s",
                    COUNTED(sides - paired, "side is", "sides are"),
                    COUNTED(sides - complete, "logger", "loggers"),
                    enabled == 1 ? "" : "not exactly one side orders");
}

void promise_gone_routed(const struct history *h, struct check_result *ret)
{
    struct gap g;
    if (!find(h, ret, &g)) {
        return;
    }

    uint64_t answered = 0;
    uint64_t over = 0;
    uint64_t late = 0;
    int64_t longest = 0;
    int64_t bound = check_at_most(ret, h->topology->timers.live_bound.us);
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind != EVENT_ROUTE_REQUESTED || !within(&g, e->at.us)) {
            continue;
        }

        int64_t at = promise_icm_answered(h, i, g.until + bound - e->at.us);
        over += at >= 0 && at < g.until;
        answered += at >= g.until;
        late += at < 0;
        longest = max(longest, at - g.until);
    }

    check_report(ret, check_share(ret, answered, late),
                 "%llu %s still waited, and were answered or left, the last one %lld ms after a "
                 "side served; "
                 "%llu had gone, %llu were not answered in time",
                 COUNTED(answered, "caller", "callers"), (long long)(longest / MS),
                 (unsigned long long)over, (unsigned long long)late);
    check_if_failed(ret, "%llu %s not answered in time",
                    COUNTED(late, "caller was", "callers were"));
}
