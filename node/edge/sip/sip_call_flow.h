/* sip_call_flow: keeps a call with its phone when that changes its port or connection, and finds
 * the calls that a device has forgotten. The caller advances the call afterwards.
 *
 * Source: docs/development/protocol/sip-edge.md, "A phone that moves or restarts". */
#ifndef NODE_EDGE_SIP_SIP_CALL_FLOW_H
#define NODE_EDGE_SIP_SIP_CALL_FLOW_H

#include "node/edge/sip/sip_call.h"

/* The call's phone has registered with a new path, Contact or Call-ID. */
void sip_call_flow_registered(struct sip_calls *all, struct sip_call *c);
/* The call's phone has sent this INVITE for another call. */
void sip_call_flow_dialled(struct sip_calls *all, struct sip_call *c, const struct sip_input *in);
/* The call's phone no longer refreshes its registration here. */
void sip_call_flow_lapsed(struct sip_calls *all, struct sip_call *c);
/* The phone has not answered the request that asked whether it still has the call. */
void sip_call_flow_silent(struct sip_calls *all, struct sip_call *c);
/* The dialog's connection has closed. */
void sip_call_flow_closed(struct sip_calls *all, struct sip_call *c);
/* Send the periodic OPTIONS of an established call, if it is due. */
void sip_call_flow_probe(struct sip_calls *all, struct sip_call *c);
/* Take the final response to an OPTIONS or INFO. Returns false if the device has no such dialog. */
bool sip_call_flow_probed(struct sip_calls *all, struct sip_call *c, struct sip_transaction_id id,
                          const struct sip_message *m);

#endif
