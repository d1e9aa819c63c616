/* mds_order: the single order of the routers' inputs, set by this side or taken from the other. */
#ifndef NODE_ROLE_ICM_MDS_ORDER_H
#define NODE_ROLE_ICM_MDS_ORDER_H

#include "node/role/icm/mds.h"

/* Tell a PG side whether it may use its path to here. */
void mds_order_path(struct mds *m, struct proc_id pg, bool open);
/* The inner world of a pair's router. */
void mds_order_world(struct mds *m);
/* Handle an input that arrived at this side: order it, forward it to the enabled side, or drop it
 * if this side is not serving. `msg` is the message of a MESSAGE, else NULL. */
void mds_order_input(struct mds *m, enum mds_input kind, struct proc_id pg, const struct msg *msg);
/* The other side has all inputs up to `seq`, and what they stored up to `stored`. */
void mds_order_ack(struct mds *m, const struct msg_mds_ack *ack);
/* This side's store has made more tickets durable. */
void mds_order_stored(struct mds *m, uint64_t ticket);
/* Handle MDS_INPUT or the message that follows it. Returns false for any other message. */
bool mds_order_private(struct mds *m, const struct msg *msg);

/* This side begins to order, alone, with an empty router. */
void mds_order_begin(struct mds *m);
/* This side leaves the pair and orders alone, taking over the inputs that it holds or forwarded. */
void mds_order_alone(struct mds *m);
/* This side stops serving. */
void mds_order_end(struct mds *m);

/* Send the state of this side, which orders the inputs, to the other side. */
void mds_order_give_state(struct mds *m);
/* Returns ERR_OK with *ret_last set once this side has the whole state. */
MUST_CHECK enum err mds_order_take_state(struct mds *m, const struct msg *msg, bool *ret_last);

#endif
