/* replica_campaign: why each election or pre-vote of this node began, and how it ended, as events.
 *
 * libraft reports neither. It sends its requests within the tick or the message that begins the
 * election, so the cause is what it is handling at that moment. */
#ifndef NODE_REPLICA_REPLICA_CAMPAIGN_H
#define NODE_REPLICA_REPLICA_CAMPAIGN_H

#include "node/replica/replica.h"

/* Call it for every message that goes out. */
void replica_campaign_send(struct replica *r, const struct raft_message *message);
/* Call it for every message just before libraft gets it. */
void replica_campaign_receive(struct replica *r, const struct raft_message *message);
/* Call it after libraft has handled `r->receiving`, and after every event. */
void replica_campaign_notice(struct replica *r);
/* The node has granted `peer` a vote, and counts no further answer to its own pre-vote. */
void replica_campaign_give_way(struct replica *r, struct proc_id peer);
/* Expire the election timer now, for this cause. Returns whether the node stands. */
bool replica_campaign_begin(struct replica *r, enum raft_cause cause);

#endif
