/* sip_call_setup: the first INVITE of a call, in either direction.
 *
 * Source: docs/development/protocol/sip-edge.md. */
#ifndef NODE_EDGE_SIP_SIP_CALL_SETUP_H
#define NODE_EDGE_SIP_SIP_CALL_SETUP_H

#include "node/edge/sip/sip_call.h"

/* A proxy may cancel an INVITE that gets no response for three minutes (RFC 3261, 13.3.1.1). */
#define SIP_CALL_SETUP_RING_AGAIN_MS 60000
/* A caller gets 480 after this long in a queue, while its transaction still exists. */
#define SIP_CALL_SETUP_MS (SIP_RINGING_MS - SIP_TIMEOUT_MS)

/* Begin a call for the device's INVITE; advance it next. Returns NULL after a refusal. */
struct sip_call *sip_call_setup_dial(struct sip_calls *all, const struct sip_input *in);
/* Dial, and send the caller the response that fits its leg. The leg may end here. */
void sip_call_setup_advance(struct sip_calls *all, struct sip_call *c);
/* Send the caller the final response, after its leg has ended. */
void sip_call_setup_refuse(struct sip_calls *all, const struct sip_call *c);

/* Send an INVITE for a leg that rings, or decline the leg. */
void sip_call_setup_ring(struct sip_calls *all, const struct msg_station_call *m);
/* A response to that INVITE. */
void sip_call_setup_response(struct sip_calls *all, struct sip_call *c,
                             const struct sip_message *m);
/* Cancel that INVITE, if it is still open. The call may be freed at once. */
void sip_call_setup_cancel(struct sip_calls *all, const struct sip_call *c);
/* Acknowledge a 2xx to an INVITE that no call waits for. One that has crossed our CANCEL, or comes
 * from a second phone behind a proxy, begins a dialog, which this ends. */
void sip_call_setup_stray(struct sip_calls *all, struct sip_transaction_id invite,
                          struct sip_owner owner, const struct sip_input *in);

#endif
