/* mds_order: the single order of the routers' inputs, set by this side or taken from the other. */
#ifndef NODE_ROLE_ICM_MDS_ORDER_H
#define NODE_ROLE_ICM_MDS_ORDER_H

#include "node/role/icm/mds.h"

/* Open or close a PG side's path to this side, by sending pg_path. */
void mds_order_path(struct mds *m, struct proc_id pg, bool open);
/* Set up `m->inner`, the world through which a duplexed router sends, traces and stores. */
void mds_order_world(struct mds *m);
/* Handle an input that arrived at this side: order it, forward it to the enabled side, or drop it
 * if this side is not serving. `msg` is the message of a MESSAGE, else NULL. */
void mds_order_input(struct mds *m, enum mds_input kind, struct proc_id pg, const struct msg *msg);
/* The other side has applied all inputs up to `ack->seq`, and its disk has the router's writes up
 * to `ack->stored`. */
void mds_order_ack(struct mds *m, const struct msg_mds_ack *ack);
/* This side's store has made more tickets durable. */
void mds_order_stored(struct mds *m, uint64_t ticket);
/* Handle MDS_INPUT or the message that follows it. Returns false for any other message. */
bool mds_order_private(struct mds *m, const struct msg *msg);

/* Start to order inputs, with a router that has no agents or calls. */
void mds_order_begin(struct mds *m);
/* Continue without the peer: apply the unacknowledged inputs, and order the forwarded ones. */
void mds_order_alone(struct mds *m);
/* This side stops serving. */
void mds_order_end(struct mds *m);

/* Send the state of this side, which orders the inputs, to the other side. */
void mds_order_send_state(struct mds *m);
/* Returns ERR_OK with *ret_last set once this side has the whole state. */
MUST_CHECK enum err mds_order_receive_state(struct mds *m, const struct msg *msg, bool *ret_last);

#endif
