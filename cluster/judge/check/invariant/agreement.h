/* agreement: the part of REG-1 that follows a registration after its acknowledgement. The registry
 * may drop it only for a cause, and at the end the device, its node and all replicas must agree on
 * it. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_AGREEMENT_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_AGREEMENT_H

#include "cluster/judge/check/history/verdict.h"

struct agreement {
    struct cases cases; /* removals, and at the end devices and replicas */
    uint64_t wrong;
    char first[CHECK_OBSERVED_LEN / 2];
};

void agreement_find(const struct history *h, struct agreement *ret);

#endif
