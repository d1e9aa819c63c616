/* redundancy: the part of LIVE-1 that judges the servers. Once no fault has been in place for
 * live_bound, each server is whole again, as whole.h defines it.
 *
 * For example, sub2 is killed, and starts again at 40 s. It rejoins Raft, but its CallManager
 * stays down. No phone notices, because sub1 serves them all, and at 50 s the rule is broken. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_REDUNDANCY_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_REDUNDANCY_H

#include "cluster/judge/check/history/verdict.h"

/* Report the first server that was not whole in time, and return whether there is one. Each time
 * that a server lacked something is a case, and is added to ret->cases. The run must have a
 * fault. */
bool redundancy_report(const struct history *h, struct check_result *ret);

#endif
