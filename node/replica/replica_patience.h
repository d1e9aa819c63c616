/* replica_patience: lets an election succeed although its votes take longer than the timeout.
 *
 * A node syncs its term and its vote before it sends them, and does nothing else meanwhile. With
 * plain timers and a slow disk, every candidate gives up before its votes arrive. So:
 *
 * - The time that a node has spent in those syncs does not count towards its timeout, and it
 *   ignores the pre-votes that have piled up meanwhile.
 * - A vote counts for as long as the candidate is in that term, also during its next pre-vote.
 * - Without pre-votes, a candidate leaves its term at each timeout. It waits longer after a slow
 *   sync, and once a vote has come too late.
 *
 * None of this delays an election whose votes come in time. All of it is off if the site has turned
 * fast failover off. For replica_seam.c only. */
#ifndef NODE_REPLICA_REPLICA_PATIENCE_H
#define NODE_REPLICA_REPLICA_PATIENCE_H

#include "node/replica/replica.h"

/* The node begins to sync its term or its vote. */
void replica_patience_sync(struct replica *r);
/* Call before libraft looks at its election timer. */
void replica_patience_tick(struct replica *r);
/* Look at a message that leaves. */
void replica_patience_send(struct replica *r, const struct raft_message *message);
/* Look at a message before libraft does. false: it must be dropped. */
bool replica_patience_admits(struct replica *r, const struct raft_message *message);

#endif
