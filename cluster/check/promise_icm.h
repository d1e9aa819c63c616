/* promise_icm: what the scenarios promise of a duplexed central controller that loses a side. */
#ifndef CLUSTER_CHECK_PROMISE_ICM_H
#define CLUSTER_CHECK_PROMISE_ICM_H

#include "cluster/check/check.h"

/* When the request at index `nth` of the events was answered, or its call ended; -1: not within
 * `bound` us. */
int64_t promise_icm_answered(const struct history *h, size_t nth, int64_t bound);
/* Whether some logger stored the record of this key, as in TCD_WRITTEN. */
bool promise_icm_stored(const struct history *h, int64_t key);
/* Every request for a route since the first fault of a side is answered within `usual` us, or as
 * the promise says. */
void promise_icm_routed_within(const struct history *h, int64_t usual, struct check_result *ret);

#endif
