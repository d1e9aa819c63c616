/* opc_parts: what the files of the OPC share: tables, agents, calls. Private to the OPC. */
#ifndef NODE_ROLE_PG_OPC_PARTS_H
#define NODE_ROLE_PG_OPC_PARTS_H

#include "node/role/pg/opc.h"

/* opc_table: the slots of calls and legs. NULL: not found, or the table is full. */
struct opc_call *opc_table_call(struct opc *o, struct call_id id);
struct opc_call *opc_table_add_call(struct opc *o, struct call_id id);
struct opc_leg *opc_table_leg(struct opc *o, struct call_id call, struct device_id device);
/* Add a live leg, which inherits the ICRCallKey of its call. */
struct opc_leg *opc_table_add_leg(struct opc *o, struct opc_call *call, struct device_id device);
/* Move a leg to another call; the leg keeps its keys. */
void opc_table_move_leg(struct opc *o, struct opc_leg *leg, struct opc_call *to);
/* End a leg: it no longer counts as live, but keeps its slot. */
void opc_table_end_leg(struct opc *o, struct opc_leg *leg);
/* Free an ended leg's slot, and its call's slot if it was the last leg. */
void opc_table_drop_leg(struct opc *o, struct opc_leg *leg);
/* Free the slot of a call without legs. */
void opc_table_drop_call(struct opc *o, struct opc_call *call);
void opc_table_clear(struct opc *o);
/* The device's newest live leg other than `other`, which may be NULL. */
struct opc_leg *opc_table_youngest(struct opc *o, struct device_id device,
                                   const struct opc_leg *other);
uint32_t opc_table_place(const struct opc *o, const struct opc_leg *leg);

/* opc_agent: the agents' state machine. */
/* Whether an agent in this state is reserved, in a call or in wrap-up. */
bool opc_agent_occupied(enum agent_state state);
void opc_agent_request(struct opc *o, const struct msg_private_input *in);
void opc_agent_wrapup(struct opc *o, const struct msg_private_input *in);
void opc_agent_set(struct opc *o, struct opc_agent *a, enum agent_state state, uint32_t code);
/* A call begins or continues at the agent's phone; a logged-off agent is unaffected. */
void opc_agent_busy(struct opc *o, struct opc_agent *a, enum agent_state state);
/* The agent's last call is gone: wrap up a call that ended earlier, or return to READY or
 * NOT_READY. */
void opc_agent_settle(struct opc *o, struct opc_agent *a);
/* Reserve the agent for a call, or cancel the reservation. */
void opc_agent_reserve(struct opc *o, struct opc_agent *a, struct call_id call);
void opc_agent_release(struct opc *o, struct opc_agent *a);
/* Whether the call has reached the agent that it was routed to, after its leg at a route point
 * began. The agent's events come from another node, so they may overtake the redirection. */
bool opc_agent_was_rung(const struct opc *o, const struct opc_call *call,
                        const struct opc_leg *point);
/* Whether the failure means that the agent's SIP phone refused the call, and its node could
 * not return the caller to the queue. The events of the phone's leg may still be on their way. */
bool opc_agent_has_refused(const struct opc *o, const struct opc_call *call,
                           const struct msg_device_event *failed);
/* Write the row of the leg in wrap-up, if there is one. `keep`: with its wrap-up data. */
void opc_agent_finish(struct opc *o, struct opc_agent *a, bool keep);
/* The phone came into service or went out of it. `epoch` is its device epoch. */
void opc_agent_service(struct opc *o, struct opc_agent *a, bool in_service, uint32_t epoch);
/* A leg on the agent's phone ended. The agent enters wrap-up, becomes NOT_READY after an unanswered
 * routed call, or returns to the earlier state. `returned`: the caller is back in a queue. */
void opc_agent_leg_ended(struct opc *o, struct opc_agent *a, struct opc_leg *leg, bool returned);
struct opc_agent *opc_agent_on(struct opc *o, struct device_id device);
/* Report a logout at a fail-over, and begin a new login. The agent keeps its state (Cisco's
 * reporting guide, "Data Loss and Component Failover"). */
void opc_agent_fail_over(struct opc *o, struct opc_agent *a);
void opc_agent_tick(struct opc *o);

/* opc_call: device events. */
void opc_call_event(struct opc *o, const struct msg_device_event *event);
/* The call is about to get a leg. If it was on its way from a route point, report its arrival. */
void opc_call_arrives(struct opc *o, const struct opc_call *call);
/* Log that the call has left this route point, which then has no row of it. */
void opc_call_passed(struct opc *o, const struct opc_call *call, struct device_id point);
void opc_call_monitored(struct opc *o, const struct msg_private_input *in);
/* Find the call, or add it with a new ICRCallKey; NULL if the table is full. A call first seen in a
 * snapshot began before this activation, so it gets segment 1: its row continues an earlier one. */
struct opc_call *opc_call_find_or_add(struct opc *o, struct call_id id, bool snapshot);
/* Cut all tracked calls, writing each row once with the data known so far. */
void opc_call_cut_all(struct opc *o, enum reason reason);
void opc_call_cut_device(struct opc *o, struct device_id device, enum reason reason);
void opc_call_tick(struct opc *o);

/* opc_route: route requests and their answers. */
void opc_route_ask(struct opc *o, struct opc_call *call);
void opc_route_tick(struct opc *o, struct opc_call *call);
void opc_route_answered(struct opc *o, const struct msg_private_input *in);
void opc_route_failed(struct opc *o, const struct msg_private_input *in);
/* The agent's reservation expired: reroute the call if it still waits at the route point. */
void opc_route_unanswered(struct opc *o, struct call_id id, const struct opc_agent *a);
/* Release the agent that the call was routed to. */
void opc_route_release(struct opc *o, struct opc_call *call);
/* Whether the call was routed to an agent of another pair, which writes its records. */
bool opc_route_goes_elsewhere(const struct opc_call *call);
/* Whether the side has asked the node to send the call to one of its own agents. The node's answer
 * that the call is gone may have released that agent already. */
bool opc_route_goes_here(const struct opc_call *call);
/* The caller hung up at the route point after the call was routed. A node keeps the caller there
 * until the agent's node has answered its offer, so the phone may have rung, or may ring yet. The
 * phone's row is then the only one. Otherwise a later tick writes the row of the queue. */
void opc_route_abandoned(struct opc *o, struct opc_call *call, struct opc_leg *leg);

/* opc_kind: the call type of a leg, and the links between calls. */
/* The call type of a leg that was neither routed nor transferred. */
uint32_t opc_kind_of(const struct opc *o, const struct opc_leg *leg);
/* The leg was dialled while its device had another leg: link the two calls as parent and child. */
void opc_kind_consult(struct opc *o, struct opc_leg *leg);
/* The leg joined the call by a transfer. It inherits the call's RouterCallKey, unless it has one of
 * its own. */
void opc_kind_transferred(struct opc_leg *leg, struct opc_call *to);
/* The leg has transferred its call. `party` is the device that stays in the call. */
void opc_kind_handed_on(struct opc *o, const struct opc_leg *leg, struct device_id party);

/* opc: outputs and deadlines. */
void opc_put(struct opc *o, const struct opc_output *output);
void opc_wake(struct opc *o, int64_t at_us);

#endif
