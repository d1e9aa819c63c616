/* replica_votes: requests for votes, and the answers with their reasons, as events.
 *
 * libraft reports only yes or no, so the reason is derived from its state. A candidate without a
 * majority repeats its pre-votes indefinitely; only a cluster of Raft alone traces the repeats. */
#ifndef NODE_REPLICA_REPLICA_VOTES_H
#define NODE_REPLICA_REPLICA_VOTES_H

#include "node/replica/replica.h"

/* Call it for every message that goes out. */
void replica_votes_trace(struct replica *r, const struct raft_message *message);

#endif
