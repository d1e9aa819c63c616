/* fleet_order: runs an operator's command on one phone or agent, and waits for its effect.
 *
 *   command --> refused locally
 *           \-> sent --> refused by the peer | effect seen | timed out
 *                    \-> noted: an agent in a call becomes (not) ready after the call
 *
 * If the agent's desktop is not open, the request is sent as soon as it is. The answer is an
 * op_done. Reason NONE with the value FLEET_ORDER_NOTED means that the effect is still to come. */
#ifndef NODE_PROCESS_FLEET_ORDER_H
#define NODE_PROCESS_FLEET_ORDER_H

#include "node/process/fleet.h"

#define FLEET_ORDER_NOTED   1 /* op_done.value: it takes effect after the call */
#define FLEET_ORDER_NO_WAIT 1 /* op_command.value: answer once the request is sent */

/* Press a key of a phone (number, key, to). A command with a `text` instead names a call by its id,
 * in decimal. That call stays: simulated users answer it, and then leave it to the operator. A
 * hang-up without a number is for all phones that an operator controls; the answer counts them. */
void fleet_order_phone(struct fleet *f, struct proc_id peer, const struct msg_op_command *c);
/* Let an agent ask the PG for something (agent, request). */
void fleet_order_agent(struct fleet *f, struct proc_id peer, const struct msg_op_command *c);
/* Answer the operators that wait for this notice from a phone, and see that a call stays. */
void fleet_order_notice(struct fleet *f, const struct notice *notice);
/* Called after a desktop message for an agent has been handled. */
void fleet_order_desktop(struct fleet *f, struct agent *a, const struct msg *msg);
/* Drop the pending commands of an operator that disconnected. */
void fleet_order_gone(struct fleet *f, struct proc_id peer);
struct instant fleet_order_deadline(const struct fleet *f);
void fleet_order_tick(struct fleet *f);

#endif
