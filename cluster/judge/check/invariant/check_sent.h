/* check_sent: the part of CLI-1 that compares what each session was sent with what happened.
 *
 * It reads only what the PG sides and the phones traced, and nothing that a client does or fails to
 * do. So it covers foreign clients, and their faults cannot fail it. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_CHECK_SENT_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_CHECK_SENT_H

#include "cluster/judge/check/history/verdict.h"

struct check_sent {
    uint64_t sessions, states, calls, variables; /* how many were judged */
    struct cases cases;
    uint64_t wrong;
    char first[CHECK_OBSERVED_LEN / 2];
};

void check_sent_judge(const struct history *h, struct check_sent *ret);

#endif
