/* own_requests: the part of REG-3 that judges the writes and the linearizable reads of an exercise,
 * which its steps or its user have made. The nodes log these, and values may repeat. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_OWN_REQUESTS_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_OWN_REQUESTS_H

#include "cluster/judge/check/invariant/writes.h"

/* Adds to `findings`. */
void own_requests_judge(const struct history *h, struct linear *search,
                        struct writes_findings *findings);

#endif
