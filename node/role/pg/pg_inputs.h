/* pg_inputs: the one order of the OPC's inputs: given here, held while this side is unsure of its
 * role, or taken from the side that acts. */
#ifndef NODE_ROLE_PG_PG_INPUTS_H
#define NODE_ROLE_PG_PG_INPUTS_H

#include "node/role/pg/pg.h"

/* Order an input and apply it, here and at a peer that has our state. While the side is unsure,
 * inputs are held; if too many pile up, the side gives up. */
void pg_inputs_apply(struct pg *pg, struct msg_private_input *in);
/* Write the rows of all calls in view, because this side, or the peer that it replaces, has lost
 * sight of them. Held inputs are dropped; an unsure side knows nothing of the time after it fell
 * asleep. */
void pg_inputs_cut(struct pg *pg, enum reason reason);
/* The controller has answered, either way: apply the held inputs. */
void pg_inputs_release(struct pg *pg);

/* Ask the side that acts for its state. */
void pg_inputs_ask_state(struct pg *pg);
/* Abandon the state transfer and discard the partial state. */
void pg_inputs_no_state(struct pg *pg);
/* Handle INPUT, INPUT_ACK, STATE_REQUEST, AGENT or LEG from the other side. Returns false for any
 * other message. */
bool pg_inputs_private(struct pg *pg, const struct msg *msg);

#endif
