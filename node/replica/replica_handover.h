/* replica_handover: a leader hands over to another voter, and logs why, and how that ends. */
#ifndef NODE_REPLICA_REPLICA_HANDOVER_H
#define NODE_REPLICA_REPLICA_HANDOVER_H

#include "node/replica/replica.h"

/* As replica_transfer, which passes RAFT_CAUSE_ORDER. Only an order's refusal is logged: the other
 * causes try again and again. */
MUST_CHECK enum err replica_handover_begin(struct replica *r, struct proc_id to,
                                           enum raft_cause cause);
/* Call it for every message that goes out. */
void replica_handover_send(struct replica *r, const struct raft_message *message);
/* Call it after libraft has handled `r->receiving`, and after every event. */
void replica_handover_notice(struct replica *r);

#endif
