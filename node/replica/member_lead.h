/* member_lead: the leader's half of a member: accepts and answers batches, grants leases, and
 * detects dead nodes. For member.c and member_queue.c only. */
#ifndef NODE_REPLICA_MEMBER_LEAD_H
#define NODE_REPLICA_MEMBER_LEAD_H

#include "node/replica/member.h"

/* Whether this node leads and the other is a spare, which gets no lease and is soon declared
 * dead. */
bool member_lead_ignores(const struct member *m, struct proc_id node);
/* A batch came from a node, ourselves included. */
void member_lead_propose(struct member *m, struct proc_id from, const struct msg *msg);
/* A batch was applied here: answer its origin, if we lead. */
void member_lead_applied(struct member *m, const struct msg_proposed *proposed);
void member_lead_renew(struct member *m, struct instant now, struct proc_id from,
                       const struct msg_lease_renew *renew);

/* This node has started to serve as the leader; has stopped leading. */
void member_lead_begin(struct member *m, struct instant now);
void member_lead_end(struct member *m);
/* Resubmit the batches that did not fit into the previous log entry. */
void member_lead_poll(struct member *m);
/* Declare silent nodes dead. */
void member_lead_tick(struct member *m, struct instant now);
/* Propose NODE_DOWN, unless that is done or under way. A follower does so only for itself. */
void member_lead_declare_down(struct member *m, struct instant now, struct proc_id node);
/* The NODE_DOWN that we proposed for `node` has its result. */
void member_lead_down_done(struct member *m, struct proc_id node);
/* The time until which a leader may trust its leadership, given when a majority of voters last
 * followed it. */
struct instant member_lead_lease(const struct member *m, struct instant now);

#endif
