/* replica_progress: what a leader knows of its followers: which of them answer, how far each log
 * matches its own, and each one's replication mode. */
#ifndef NODE_REPLICA_REPLICA_PROGRESS_H
#define NODE_REPLICA_REPLICA_PROGRESS_H

#include "node/replica/replica.h"

#define REPLICA_PROGRESS_IN_FLIGHT 2 /* entries that a follower lacks without being behind */

/* The other members; none unless this node leads. */
uint32_t replica_progress_list(const struct replica *r,
                               struct msg_op_follower ret[MAX_op_follower]);
/* The index of the next entry that this leader will send to a follower; 0: unknown. */
uint64_t replica_progress_next(const struct replica *r, struct proc_id follower);
/* This node, and those that answered within an election timeout: bit v for the process v. */
uint64_t replica_progress_heard(const struct replica *r);
/* The other voter that is answering and holds the most of the log; none if there is no such
 * voter. */
struct proc_id replica_progress_best(const struct replica *r);

/* Inspect an incoming message before libraft does. May change its term. */
void replica_progress_receive(struct replica *r, struct raft_message *message);
/* Call it for every message that goes out. */
void replica_progress_send(struct replica *r, const struct raft_message *message);
/* A batch or a read of `node` waits until that node learns that `index` is committed, so notify it
 * without waiting for libraft's next heartbeat. */
void replica_progress_awaits(struct replica *r, struct proc_id node, uint64_t index);
/* On a leader, after every event: trace changes and notify waiting followers. */
void replica_progress_poll(struct replica *r);

#endif
