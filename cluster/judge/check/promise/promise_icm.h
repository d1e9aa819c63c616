/* promise_icm: promises about a duplexed central controller that loses a side. */
#ifndef CLUSTER_JUDGE_CHECK_PROMISE_PROMISE_ICM_H
#define CLUSTER_JUDGE_CHECK_PROMISE_PROMISE_ICM_H

#include "cluster/judge/check/history/verdict.h"

/* When the request at index `nth` of the events was answered, or its call ended; -1: not within
 * `bound` us. */
int64_t promise_icm_answered(const struct history *h, size_t nth, int64_t bound);
/* Whether some logger stored the record of this key, as in TCD_WRITTEN. */
bool promise_icm_stored(const struct history *h, int64_t key);
/* Judge whether every route request since the first fault of a controller side was answered within
 * the promise's time limit, by default `usual` us. */
void promise_icm_routed_within(const struct history *h, int64_t usual, struct check_result *ret);

struct promise_icm_return {
    bool paired;  /* the side was given the state, and is in the pair */
    int64_t rows; /* that its logger recovered since it last paired; -1: it has not recovered */
};

/* How far a side has returned by `until`. `from` is the start of its fault, because the side may
 * rejoin before the heal is logged. */
struct promise_icm_return promise_icm_return_of(const struct history *h, struct proc_id side,
                                                int64_t from, int64_t until);

#endif
