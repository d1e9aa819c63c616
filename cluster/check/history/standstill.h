/* standstill: the periods in which the machine was asleep, paused or too busy to run a process that
 * had not been stopped on purpose; and a view of the run on a clock that omits them.
 *
 * A judge measures the cluster's own time, so standstills do not count against its limits: either
 * the judge subtracts them (standstill_us), or check_run judges the run again on that clock. */
#ifndef CLUSTER_CHECK_HISTORY_STANDSTILL_H
#define CLUSTER_CHECK_HISTORY_STANDSTILL_H

#include "cluster/check/history/history.h"

/* Fill h->standstills from the events loop_late. The outages are known already. */
void standstill_find(struct history *h);

/* For how long the machine stood still within from..until. */
int64_t standstill_us(const struct history *h, int64_t from, int64_t until);
/* The end of the last standstill that was long enough for followers to miss their leader; 0 if
 * there was none. */
int64_t standstill_last_us(const struct history *h);
/* The longest single standstill. */
int64_t standstill_longest_us(const struct history *h, int64_t from, int64_t until);

/* The same run on a clock that stood still with the machine. */
struct history *standstill_cut(const struct history *h);
/* NULL is fine. */
void standstill_free(struct history **cut);

#endif
