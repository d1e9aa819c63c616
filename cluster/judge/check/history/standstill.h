/* standstill: the periods in which the machine was asleep, paused or too busy to run a process that
 * had not been stopped on purpose; and a view of the run on a clock that omits them.
 *
 * A deadline that was missed only by the length of the standstills proves nothing about the
 * cluster. check_run finds that out by judging the run again on that clock. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_STANDSTILL_H
#define CLUSTER_JUDGE_CHECK_HISTORY_STANDSTILL_H

#include "cluster/judge/check/history/verdict.h"

/* In the observation of every result that a standstill made inconclusive. */
#define STANDSTILL_WORDS "; this machine stood still for "

/* Fill h->standstills from the events loop_late. The outages are known already. */
void standstill_find(struct history *h);

/* For how long the machine stood still within from..until. */
int64_t standstill_us(const struct history *h, int64_t from, int64_t until);
/* The end of the last standstill that was long enough for followers to miss their leader; 0 if
 * there was none. */
int64_t standstill_last_us(const struct history *h);
/* The longest single standstill. */
int64_t standstill_longest_us(const struct history *h, int64_t from, int64_t until);

/* Make a failure inconclusive, and add that the machine stood still for so long. */
void standstill_excuse(struct check_result *result, int64_t still_us);

/* The same run on a clock that stood still with the machine. */
struct history *standstill_cut(const struct history *h);
/* NULL is fine. */
void standstill_free(struct history **cut);

#endif
