/* writes: the part of REG-3 that judges the workload's forwards and settings. Each key must behave
 * as one register, and each write must be applied at one index of the log. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_WRITES_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_WRITES_H

#include "cluster/judge/check/history/verdict.h"
#include "cluster/judge/check/invariant/linear.h"

struct writes_findings {
    uint64_t acknowledged;
    uint64_t reads, unjudged;           /* of this part of the run; unjudged: LINEAR_BEYOND */
    const struct event *wrong;          /* the first violation; NULL: there is none */
    char violation[CHECK_OBSERVED_LEN]; /* in words */
};

void writes_judge(const struct history *h, struct linear *search, struct writes_findings *ret);

#endif
