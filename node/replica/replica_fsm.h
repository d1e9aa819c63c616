/* replica_fsm: the state machine that libraft drives: entries into the registry, snapshots of it.
 * Only replica.c drives it. */
#ifndef NODE_REPLICA_REPLICA_FSM_H
#define NODE_REPLICA_REPLICA_FSM_H

#include "node/replica/replica.h"

#define REPLICA_FSM_HASH_EVERY 8 /* log entries between two traced state hashes */

struct raft_fsm replica_fsm_make(struct replica *r);
/* Encode the next slice of a large snapshot. After the last slice, write the snapshot to disk. */
void replica_fsm_slice(struct replica *r);
/* Whether the last snapshot is so recent that the number of entries causes no other yet. Never true
 * if the topology sets raft.snapshot_every. */
bool replica_fsm_rests(const struct replica *r);

#endif
