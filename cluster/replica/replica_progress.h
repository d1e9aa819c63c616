/* replica_progress: what a leader knows of its followers: which of them answer, how far each log
 * agrees with its own, and how each is served. */
#ifndef CLUSTER_REPLICA_REPLICA_PROGRESS_H
#define CLUSTER_REPLICA_REPLICA_PROGRESS_H

#include "cluster/replica/replica.h"

/* The other members; none unless this node leads. */
uint32_t replica_progress_list(const struct replica *r,
                               struct msg_op_follower ret[MAX_op_follower]);
/* This node, and those that answered within an election timeout: bit v for the process v. */
uint64_t replica_progress_heard(const struct replica *r);
/* The other voter that is answering and holds the most of the log; none if there is no such
 * voter. */
struct proc_id replica_progress_best(const struct replica *r);

/* A message arrives; it may be changed. */
void replica_progress_receive(struct replica *r, struct raft_message *message);
/* A batch of `node` was applied at `index`. Its phones wait until it knows of the commit, which
 * libraft would report only with the next heartbeat. */
void replica_progress_awaits(struct replica *r, struct proc_id node, uint64_t index);
/* On a leader, after every event: trace changes and notify waiting followers. */
void replica_progress_poll(struct replica *r);

#endif
