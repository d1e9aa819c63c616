#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/judge/check/promise/promise_period.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/minmax.h"

#define MS 1000

static bool is_restart(const struct history_outage *o)
{
    const bool stood_still = o->outside && history_hangs(o);
    return o->injected && !o->degraded && !stood_still && o->service == SERVICE_NONE;
}

static bool restarted(const struct history *h, struct proc_id proc)
{
    for (uint32_t i = history_fault_index(h); i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (is_restart(o) && proc_id_eq(o->proc, proc) && o->until != HISTORY_FOREVER) {
            return true;
        }
    }
    return false;
}

void promise_rolling_all(const struct history *h, struct check_result *ret)
{
    if (incident_fault(h, ret) == NULL) {
        return;
    }

    uint64_t due = 0;
    uint64_t done = 0;
    uint64_t together = 0;
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        enum proc_kind kind = h->topology->procs[v - 1].kind;
        if (kind == PROC_NODE || kind == PROC_PG || kind == PROC_ICM) {
            due++;
            done += restarted(h, (struct proc_id){v});
        }
    }

    for (uint32_t i = history_fault_index(h); i < h->outages_n; i++) {
        for (uint32_t k = history_fault_index(h); k < h->outages_n && is_restart(&h->outages[i]);
             k++) {
            const struct history_outage *a = &h->outages[i];
            const struct history_outage *b = &h->outages[k];
            /* Two that begin at the same instant count once. */
            const bool a_first = a->from < b->from || (a->from == b->from && i < k);
            together += is_restart(b) && a_first && b->from < a->until;
        }
    }

    check_report(ret, check_verdict(ret, done, due - done + together),
                 "%llu of %llu %s restarted, %llu %s two at once", (unsigned long long)done,
                 COUNTED(due, "process", "processes"), COUNTED(together, "time", "times"));
    check_if_failed(ret, "%llu of %llu %s did not restart; %llu %s two processes were down at once",
                    (unsigned long long)(due - done), COUNTED(due, "process", "processes"),
                    COUNTED(together, "time", "times"));
}

/* When the first restart after `at` begins; FOREVER if there is none. */
static int64_t next_restart(const struct history *h, int64_t at)
{
    int64_t next = HISTORY_FOREVER;
    for (uint32_t i = history_fault_index(h); i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (is_restart(o) && o->from > at) {
            next = min(next, o->from);
        }
    }
    return next;
}

void promise_rolling_routed(const struct history *h, struct check_result *ret)
{
    uint64_t with = 0;
    uint64_t without = 0;
    for (uint32_t i = history_fault_index(h); i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (!is_restart(o)) {
            continue;
        }

        int64_t until = history_plus(next_restart(h, o->from), TOLERANCE_ROUTE_LOG_US);
        bool any = promise_period_routed(h, (struct promise_period){o->until, until}) > 0;
        with += any;
        without += !any;
    }

    check_report(ret, check_verdict(ret, with, without), "calls were routed after %llu of %llu %s",
                 (unsigned long long)with, COUNTED(with + without, "restart", "restarts"));
}

void promise_rolling_control(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return;
    }

    int64_t longest = 0;
    int64_t bound = check_at_most(ret, h->topology->timers.live_bound.us);
    uint64_t closed = 0;
    uint64_t late = 0;
    bool any_open = false;
    for (uint32_t i = 0; i < h->windows_n; i++) {
        const struct history_window *w = &h->windows[i];
        if (w->injected && w->from >= fault->from) {
            bool open = w->until == HISTORY_FOREVER;
            int64_t took = (open ? h->end_us : w->until) - w->from;
            bool in_time = !open && took <= bound;

            longest = max(longest, took);
            closed += in_time;
            late += !in_time;
            any_open = any_open || open;
        }
    }

    check_report(ret, check_verdict(ret, closed, late),
                 "%llu %s without an active side, the longest %lld ms",
                 COUNTED(closed + late, "time", "times"), (long long)(longest / MS));
    check_if_failed(ret, "%llu %s too long without an active side, the longest %lld ms; %s",
                    COUNTED(late, "time", "times"), (long long)(longest / MS),
                    any_open ? "no side was active at the end" : "");
}
