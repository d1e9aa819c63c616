/* pg_inputs: keeps the OPC's inputs in one order on both sides. The acting side numbers them, or
 * holds them while it is unsure; the standby applies them as it receives them. */
#ifndef NODE_ROLE_PG_PG_INPUTS_H
#define NODE_ROLE_PG_PG_INPUTS_H

#include "node/role/pg/pg.h"

/* Number an input, apply it, and send it to the peer if that has our state. While the side is
 * unsure, inputs are held; if too many pile up, the side gives up. */
void pg_inputs_apply(struct pg *pg, struct msg_private_input *in);
/* Write the rows of all tracked calls, because this side, or the peer that it replaces, can no
 * longer monitor them. Held inputs are dropped. For an unsure side, the calls end at the time when
 * its pause began. */
void pg_inputs_cut(struct pg *pg, enum reason reason);
/* The controller has confirmed the epoch of an unsure side: apply the held inputs. */
void pg_inputs_release(struct pg *pg);

/* A side that is granted waits for its JTAPI link before it begins. Until then, its OPC still holds
 * the copy of its peer's state. */
bool pg_inputs_has_begun(const struct pg *pg);
/* Send the whole state if the peer has asked for it. A side that has not begun has none to give. */
void pg_inputs_answer_peer(struct pg *pg);
/* The peer neither has our state nor waits for it any more. */
void pg_inputs_forget_peer(struct pg *pg);

/* Request the whole state from the acting side. */
void pg_inputs_ask_state(struct pg *pg);
/* Abandon the state transfer and discard the partial state. */
void pg_inputs_drop_sync(struct pg *pg);
/* Handle INPUT, INPUT_ACK, STATE_REQUEST, AGENT or LEG from the other side. Returns false for any
 * other message. */
bool pg_inputs_private(struct pg *pg, const struct msg *msg);

#endif
