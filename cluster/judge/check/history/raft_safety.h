/* raft_safety: rebuilds the log of each node from the events raft_entry, and tests the properties
 * of Figure 3 of the Raft paper that compare logs. A busy node does not trace every entry; only
 * traced entries are tested.
 *
 * A node counts only after the event that begins its log. check_raft_lost.c compares single
 * committed entries, and needs no such beginning. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_RAFT_SAFETY_H
#define CLUSTER_JUDGE_CHECK_HISTORY_RAFT_SAFETY_H

#include "cluster/judge/check/history/history.h"

#define RAFT_SAFETY_LOSS_LEN 96

struct raft_safety_property {
    uint64_t tested;
    const struct event *broken_by; /* the first violation; NULL: none */
    const struct event *entry;     /* the raft_entry that it replaced, contradicts or lacks */
};

struct raft_safety {
    struct raft_safety_property append_only, matching, completeness;
    uint64_t repeated_commits; /* of an index that had been committed before */
    /* What recoveries did to committed entries, as a clause; "": there was none. */
    char loss[RAFT_SAFETY_LOSS_LEN];
};

/* Nothing is tested in a recording with gaps: a missing event may have replaced an entry. */
struct raft_safety raft_safety_of(const struct history *h);

#endif
