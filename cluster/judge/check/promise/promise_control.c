#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/judge/check/promise/promise_period.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/minmax.h"

#define MS       1000
#define GAPS_MAX 16

/* A period in which neither side of a pair could act, and what ended it. */
struct gap {
    uint32_t pair;
    int64_t from, until;
    bool by_side; /* a PG side returned, rather than a CTI Manager */
};

static bool can_act(const struct history *h, uint16_t v, int64_t at)
{
    const struct topology_proc *p = &h->topology->procs[v - 1];
    return history_up(h, (struct proc_id){v}, SERVICE_NONE, at) &&
           history_up(h, p->ctimanager_node, SERVICE_CTIMANAGER, at) &&
           history_up(h, p->ctimanager_node, SERVICE_CALLMANAGER, at);
}

static bool is_lost(const struct history *h, uint32_t pair, int64_t at)
{
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        const struct topology_proc *p = &h->topology->procs[v - 1];
        if (p->kind == PROC_PG && p->pair == pair && can_act(h, v, at)) {
            return false;
        }
    }
    return true;
}

/* End the gap at the first end of an outage after which a side of the pair can act. */
static void end_gap(const struct history *h, struct gap *g)
{
    g->until = HISTORY_FOREVER;
    for (uint32_t i = 0; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (o->until > g->from && o->until < g->until && !is_lost(h, g->pair, o->until)) {
            g->until = o->until;
            g->by_side = history_kind(h, o->proc) == PROC_PG;
        }
    }
}

/* Find the gaps and return their number. If there are none or too many, returns 0 and sets the
 * result to inconclusive. */
static uint32_t find_gaps(const struct history *h, struct check_result *ret,
                          struct gap gaps[GAPS_MAX])
{
    uint32_t n = 0;
    for (uint32_t i = history_fault_index(h); i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
            const struct topology_proc *p = &h->topology->procs[v - 1];
            bool first = p->kind == PROC_PG && p->side == SIDE_A;
            bool known = n > 0 && gaps[n - 1].pair == p->pair && o->from < gaps[n - 1].until;
            if (!first || !o->injected || known) {
                continue;
            }

            /* A gap begins with the outage that takes control from the pair. */
            if (is_lost(h, p->pair, o->from) && !is_lost(h, p->pair, o->from - 1)) {
                if (n == GAPS_MAX) {
                    check_report(ret, VERDICT_INCONCLUSIVE,
                                 "more than %d times without control: too many to judge", GAPS_MAX);
                    return 0;
                }

                gaps[n] = (struct gap){.pair = p->pair, .from = o->from};
                end_gap(h, &gaps[n++]);
            }
        }
    }

    if (n == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE, "some side was able to take control at all times");
    }
    return n;
}

static bool of_pair(const struct history *h, struct proc_id proc, uint32_t pair)
{
    const struct topology_proc *p = topology_proc_of(h->topology, proc);
    return p != NULL && p->kind == PROC_PG && p->pair == pair;
}

/* Whether the controller may still have taken the side for active when it sent it this route. */
static bool is_unaware(const struct history *h, const struct event *route, const struct gap *g)
{
    const struct event *gave_up =
        history_next(h, EVENT_PG_STANDBY, route->peer, history_from(h, g->from));

    return route->at.us <= g->from + TOLERANCE_CONTROL_NEWS_US &&
           (gave_up == NULL ||
            route->at.us <= gave_up->at.us + incident_delay_us(h, TOLERANCE_CONTROL_NEWS_US));
}

void promise_control_none(const struct history *h, struct check_result *ret)
{
    struct gap gaps[GAPS_MAX];
    uint32_t n = find_gaps(h, ret, gaps);

    uint64_t active = 0;
    uint64_t routed = 0;
    int64_t without = 0;
    for (uint32_t g = 0; g < n; g++) {
        for (size_t i = 0; i < h->events_n; i++) {
            const struct event *e = &h->events[i];
            bool within = e->at.us > gaps[g].from && e->at.us < gaps[g].until;
            active += within && e->kind == EVENT_PG_ACTIVE && of_pair(h, e->proc, gaps[g].pair);
            routed += within && promise_period_is_route(h, e, gaps[g].pair) &&
                      !is_unaware(h, e, &gaps[g]);
        }
        if (gaps[g].until != HISTORY_FOREVER) {
            without += gaps[g].until - gaps[g].from;
        }
    }

    if (n > 0) {
        check_report(ret, check_verdict(ret, n, active + routed),
                     "%llu %s without control, %lld ms; "
                     "meanwhile a side was active %llu %s, and %llu %s routed",
                     COUNTED(n, "time", "times"), (long long)(without / MS),
                     COUNTED(active, "time", "times"), COUNTED(routed, "call was", "calls were"));
        check_if_failed(
            ret, "%llu %s a side was active without control; %llu %s routed without control",
            COUNTED(active, "time", "times"), COUNTED(routed, "call was", "calls were"));
    }
}

/* When a side of the pair first became active after the gap; FOREVER if none did. */
static int64_t active_after(const struct history *h, const struct gap *g)
{
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_PG_ACTIVE && e->at.us >= g->until && of_pair(h, e->proc, g->pair)) {
            return e->at.us;
        }
    }
    return HISTORY_FOREVER;
}

void promise_control_back(const struct history *h, struct check_result *ret)
{
    struct gap gaps[GAPS_MAX];
    uint32_t n = find_gaps(h, ret, gaps);

    uint64_t by_side = 0;
    uint64_t by_cti = 0;
    uint64_t late = 0;
    int64_t slowest = 0;
    int64_t bound = check_at_most(ret, h->topology->timers.live_bound.us);
    for (uint32_t g = 0; g < n; g++) {
        int64_t active = active_after(h, &gaps[g]);
        if (active == HISTORY_FOREVER || active - gaps[g].until > bound) {
            late++;
            continue;
        }

        by_side += gaps[g].by_side;
        by_cti += !gaps[g].by_side;
        slowest = max(slowest, active - gaps[g].until);
    }

    if (n > 0) {
        check_report(ret, check_verdict(ret, by_side > 0 && by_cti > 0, late),
                     "control came back %llu %s with a PG side and %llu %s with a CTI Manager, "
                     "after %lld ms at most; "
                     "%llu %s not in time",
                     COUNTED(by_side, "time", "times"), COUNTED(by_cti, "time", "times"),
                     (long long)(slowest / MS), COUNTED(late, "time", "times"));
        check_if_failed(ret, "%llu %s control did not come back within %lld ms",
                        COUNTED(late, "time", "times"), (long long)(bound / MS));
        ret->cases.judged = n;
    }
}

/* Whether the pair of gap `g` routed a call between that gap and the pair's next one. */
static bool routed_after(const struct history *h, const struct gap *gaps, uint32_t n, uint32_t g)
{
    struct promise_period after = promise_period_since(active_after(h, &gaps[g]));
    for (uint32_t next = g + 1; next < n; next++) {
        if (gaps[next].pair == gaps[g].pair) {
            after.until = gaps[next].from;
            break;
        }
    }

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (promise_period_has(after, e) && promise_period_is_route(h, e, gaps[g].pair)) {
            return true;
        }
    }
    return false;
}

void promise_control_routed(const struct history *h, struct check_result *ret)
{
    struct gap gaps[GAPS_MAX];
    uint32_t n = find_gaps(h, ret, gaps);
    uint32_t routed = 0;
    for (uint32_t g = 0; g < n; g++) {
        routed += routed_after(h, gaps, n, g);
    }

    if (n > 0) {
        check_report(ret, check_verdict(ret, routed, n - routed),
                     "calls were routed after %u of %llu %s without control", routed,
                     COUNTED(n, "time", "times"));
    }
}
