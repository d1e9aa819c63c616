/* sip_call_media: offers and answers (RFC 3264) in a call: hold, and a far end that moves.
 *
 * Each dialog negotiates on its own, so an offer is answered at once, and what it changes reaches
 * the other party through the CallManager.
 *
 * Source: docs/reference/protocol/sip-calls.md, "Media" and "Hold". */
#ifndef NODE_EDGE_SIP_SIP_CALL_MEDIA_H
#define NODE_EDGE_SIP_SIP_CALL_MEDIA_H

#include "node/edge/sip/sip_call.h"

#define SIP_CALL_MEDIA_TRIES 8 /* of a re-INVITE that is told to wait */

/* Take the offer of an INVITE or UPDATE; without one, our 2xx makes the offer. Returns 0, or the
 * status that refuses the request, and then nothing has changed. */
uint32_t sip_call_media_offered(struct sip_call *c, const struct sip_message *m);
/* Take the answer in a 2xx or an ACK. Returns false if it has none that we can use. */
bool sip_call_media_answered(struct sip_call *c, const struct sip_message *m);
/* Send the 200 for that INVITE or UPDATE. */
void sip_call_media_accept(struct sip_calls *all, struct sip_call *c, struct sip_transaction_id id);
/* Refuse it. A 415 names the type that we accept. */
void sip_call_media_refuse(struct sip_calls *all, struct sip_transaction_id id, uint32_t status);
/* Send an INVITE with an offer. `c->ours` stays none if there is no room. */
void sip_call_media_invite(struct sip_calls *all, struct sip_call *c);

/* In a call that is TALKING: a re-INVITE or an UPDATE, and the final response to our re-INVITE. */
void sip_call_media_request(struct sip_calls *all, struct sip_call *c, const struct sip_input *in);
void sip_call_media_response(struct sip_calls *all, struct sip_call *c,
                             const struct sip_message *m);
/* Tell the CallManager and the device what they do not know yet. */
void sip_call_media_advance(struct sip_calls *all, struct sip_call *c);

#endif
