/* sip_call_setup: the first INVITE of a call, in either direction.
 *
 * Source: docs/reference/protocol/sip-calls.md, "A device calls" and "A phone is called". */
#ifndef NODE_EDGE_SIP_SIP_CALL_SETUP_H
#define NODE_EDGE_SIP_SIP_CALL_SETUP_H

#include "node/edge/sip/sip_call.h"

/* A proxy may cancel an INVITE that gets no response for three minutes (RFC 3261, 13.3.1.1). */
#define SIP_CALL_SETUP_RING_AGAIN_MS 60000
/* A caller gets 480 after this long in a queue, while its transaction still exists. */
#define SIP_CALL_SETUP_MS (SIP_RINGING_MS - SIP_TIMEOUT_MS)

/* Dial for the device's INVITE, or refuse it. */
void sip_call_setup_dial(struct sip_calls *all, const struct sip_input *in);
/* Send the caller the response that fits its leg, which has not ended. */
void sip_call_setup_advance(struct sip_calls *all, struct sip_call *c);

/* Send an INVITE for a leg that rings, or decline the leg. */
void sip_call_setup_ring(struct sip_calls *all, const struct msg_station_call *m);
/* The final response to that INVITE. */
void sip_call_setup_response(struct sip_calls *all, struct sip_call *c,
                             const struct sip_message *m);
/* Cancel that INVITE, if it is still open. The call may be freed at once. */
void sip_call_setup_cancel(struct sip_calls *all, const struct sip_call *c);
/* Acknowledge a 2xx to an INVITE of a call that was freed. One that has crossed our CANCEL begins a
 * dialog, which this ends. */
void sip_call_setup_stray(struct sip_calls *all, struct sip_transaction_id invite,
                          struct sip_owner owner, const struct sip_input *in);

#endif
