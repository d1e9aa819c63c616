/* arrival: whether a call in a calm period arrives where its caller wanted; for CALL-4. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_ARRIVAL_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_ARRIVAL_H

#include "cluster/judge/check/history/calm.h"
#include "cluster/judge/check/history/forwards.h"
#include "cluster/judge/check/history/verdict.h"

/* Whether the call reached the number that `e` dials or transfers to, or that number's forward.
 * Inconclusive if it did not have to, as when the phone was busy. */
enum verdict arrival_judge(const struct calm *calm, const struct forwards *forwards,
                           const struct event *e);

#endif
