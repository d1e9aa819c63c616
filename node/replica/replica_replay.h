/* replica_replay: applies the whole log of a node that does not run, committed or not. */
#ifndef NODE_REPLICA_REPLICA_REPLAY_H
#define NODE_REPLICA_REPLICA_REPLAY_H

#include "node/base/members.h"
#include "node/registry/registry.h"

#include <raft.h>

/* What a raft_io loads. */
struct replica_replay_log {
    raft_term term;
    raft_id voted_for;
    struct raft_snapshot *snapshot; /* may be NULL */
    raft_index first;               /* the index of entries[0] */
    struct raft_entry *entries;
    size_t entries_n;
};

/* The caller zeroes it, and initialises the registry. */
struct replica_replay {
    struct registry registry;
    uint64_t term, index; /* of the last entry; after an error, of the one that failed */
    struct members members;
    struct msg decoded, answer;
};

/* Errors   ERR_UNKNOWN  the log holds no entry and no snapshot
 *          ERR_INVALID  its snapshot does not fit the topology
 *          others       an entry cannot be decoded */
MUST_CHECK enum err replica_replay_run(struct replica_replay *r,
                                       const struct replica_replay_log *log);
/* Free what was loaded. */
void replica_replay_release(struct replica_replay_log *log);

#endif
