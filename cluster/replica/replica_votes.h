/* replica_votes: requests for votes, and the answers with their reasons, as events.
 *
 * libraft only says yes or no. The reason is read from its state, in the order of its checks. A
 * candidate repeats its pre-votes for as long as it is alone; repeats are not traced. */
#ifndef CLUSTER_REPLICA_REPLICA_VOTES_H
#define CLUSTER_REPLICA_REPLICA_VOTES_H

#include "cluster/replica/replica.h"

/* Call it for every message that goes out. */
void replica_votes_trace(struct replica *r, const struct raft_message *message);

#endif
