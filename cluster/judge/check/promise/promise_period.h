/* promise_period: the questions that promise judges ask about a period of the run.
 *
 * Many promises differ only in their period: a cut, the time after a restart, the rest of the run.
 * Such a judge finds its periods, asks here, and words the answer. */
#ifndef CLUSTER_JUDGE_CHECK_PROMISE_PROMISE_PERIOD_H
#define CLUSTER_JUDGE_CHECK_PROMISE_PROMISE_PERIOD_H

#include "cluster/judge/check/history/verdict.h"

/* `from` is included, `until` is not. A period that begins at HISTORY_FOREVER is empty. */
struct promise_period {
    int64_t from, until;
};

/* The period from `from` to the end of the run. */
struct promise_period promise_period_since(int64_t from);
bool promise_period_has(struct promise_period period, const struct event *e);

/* The first event of a kind that `proc` logged in the period, or NULL. */
const struct event *promise_period_first(const struct history *h, struct promise_period period,
                                         enum event_kind kind, struct proc_id proc);
/* The first LINK_DOWN that `proc` logged in the period for the link of this name, or NULL. */
const struct event *promise_period_link_down(const struct history *h, struct promise_period period,
                                             struct proc_id proc, const char *link);
/* The number of calls that were routed to an agent in the period. */
uint64_t promise_period_routed(const struct history *h, struct promise_period period);
/* Whether the event routes a call to an agent of the PG pair. */
bool promise_period_is_route(const struct history *h, const struct event *e, uint32_t pair);
/* The calls that were routed to agents of the pair of this PG side. */
uint64_t promise_period_routed_at(const struct history *h, struct promise_period period,
                                  struct proc_id side);

/* How a PG side took control. */
struct promise_takeover {
    const struct event *active; /* its PG_ACTIVE; NULL: it did not, and the next two are 0 */
    int64_t took_us;            /* from the start of the period */
    uint64_t monitors_due;      /* by the topology */
    bool as_promised;
};

/* Judge whether `side` became active in the period, within `limit_us` of its start and with all
 * monitors confirmed. */
struct promise_takeover promise_period_takeover(const struct history *h,
                                                struct promise_period period, struct proc_id side,
                                                int64_t limit_us);

#endif
