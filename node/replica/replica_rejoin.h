/* replica_rejoin: how a node that has lost its disk comes back without breaking a promise that it
 * has forgotten.
 *
 *   deaf --a majority has committed a new entry without it--> follows --it has that entry--> votes
 *
 * A deaf node ignores all leaders, so it acknowledges nothing. Until it votes again, it abstains:
 * it refuses every candidate, and does not campaign.
 *
 * Source: docs/development/adr/0042-a-lost-disk.md */
#ifndef NODE_REPLICA_REPLICA_REJOIN_H
#define NODE_REPLICA_REPLICA_REJOIN_H

#include "node/replica/replica.h"

/* Call before the replica starts, at every start until replica_rejoin_abstains has become false. */
void replica_rejoin_begin(struct replica *r, const char *why);
/* For replica.c: the replica starts. Logs that it abstains, if it does. */
void replica_rejoin_start(const struct replica *r);
/* Let the node take part at once. Writes that only its lost disk had may then be lost. */
void replica_rejoin_release(struct replica *r, const char *why);

/* Whether the node still needs the call of replica_rejoin_committed. */
bool replica_rejoin_needs_commit(const struct replica *r);
/* The entry `index` was appended after this node had started, and is committed. */
void replica_rejoin_committed(struct replica *r, uint64_t index);

bool replica_rejoin_abstains(const struct replica *r);

/* For replica_seam.c: look at a leader's message that is not stale. false: it must be dropped. */
bool replica_rejoin_admits(struct replica *r, const struct raft_message *message);

#endif
