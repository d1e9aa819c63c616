/* replica_era: keeps the members of an earlier era from disturbing this one, and makes the single
 * voter that a recovery leaves safe (node/registry/registry_era.h). For replica_seam only. */
#ifndef NODE_REPLICA_REPLICA_ERA_H
#define NODE_REPLICA_REPLICA_ERA_H

#include "node/replica/replica.h"

/* Whether a leader or a candidate of an earlier era sent the message, which must then be dropped.
 * Its term does not show that: the sender may have heard ours before it got our state. */
bool replica_era_is_over(const struct replica *r, const struct raft_message *message);
/* Call it for each message that libraft is about to get. */
void replica_era_receive(const struct replica *r, struct raft_message *message);
/* Wrap the `load` of the raft_io, so that a single voter begins a new term at each start. */
void replica_era_join(struct replica *r);

#endif
