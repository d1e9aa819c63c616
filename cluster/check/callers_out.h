/* callers_out: how long callers tried to reach an agent while the controller routed no calls. */
#ifndef CLUSTER_CHECK_CALLERS_OUT_H
#define CLUSTER_CHECK_CALLERS_OUT_H

#include "cluster/check/history.h"

/* In microseconds. The time before the first fault is the baseline: an agent is not always free. */
struct callers_out {
    int64_t usual, longest;
};

/* Errors ERR_MEMORY. */
MUST_CHECK enum err callers_out_find(const struct history *h, struct callers_out *ret);

#endif
