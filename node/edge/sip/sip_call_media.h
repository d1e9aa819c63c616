/* sip_call_media: offers and answers (RFC 3264) in a call: codecs, hold, and a far end that moves.
 *
 * Each dialog negotiates on its own, so an offer is answered at once, and what it changes reaches
 * the other party through the CallManager.
 *
 * Source: docs/development/protocol/sip-edge.md, "Media" and "Codecs". */
#ifndef NODE_EDGE_SIP_SIP_CALL_MEDIA_H
#define NODE_EDGE_SIP_SIP_CALL_MEDIA_H

#include "node/edge/sip/sip_call.h"

#define SIP_CALL_MEDIA_TRIES 8 /* of a re-INVITE that is told to wait */
/* Two devices that change their codecs with every answer must not cause endless re-INVITEs. */
#define SIP_CALL_MEDIA_LESSONS 8

/* Take the offer of an INVITE or UPDATE; without one, our 2xx makes the offer. After a refusal,
 * nothing has changed. */
struct sip_refusal sip_call_media_offered(struct sip_calls *all, struct sip_call *c,
                                          const struct sip_message *m);
/* Take the answer in a response or an ACK. Returns false if it has none that we can use. */
bool sip_call_media_answered(struct sip_calls *all, struct sip_call *c,
                             const struct sip_message *m);
/* Take the answer or the offer in the 2xx to our INVITE, and acknowledge it. Returns as above. */
bool sip_call_media_confirmed(struct sip_calls *all, struct sip_call *c,
                              const struct sip_message *ok);
/* An answer that takes no media, for the offer in a 2xx. It is valid until the next description. */
struct sip_text sip_call_media_idle_answer(struct sip_calls *all, const struct sip_message *ok,
                                           struct sip_sdp_origin origin);
/* Whether the caller's offer cannot be answered, because the far party has none of its codecs. */
bool sip_call_media_is_hopeless(const struct sip_call *c);
/* Send the 200 for an INVITE or UPDATE whose offer was taken. */
void sip_call_media_accept(struct sip_calls *all, struct sip_call *c, struct sip_transaction_id id);
/* Send an INVITE, with an offer unless `asks` is set. `c->ours` stays none if there is no room. */
void sip_call_media_invite(struct sip_calls *all, struct sip_call *c);

/* In a call that is TALKING: a re-INVITE or an UPDATE, and the final response to our re-INVITE. */
void sip_call_media_request(struct sip_calls *all, struct sip_call *c, const struct sip_input *in);
void sip_call_media_response(struct sip_calls *all, struct sip_call *c,
                             const struct sip_message *m);
/* Tell the CallManager and the device what they do not know yet. Ends the leg if the two parties
 * share no codec. */
void sip_call_media_advance(struct sip_calls *all, struct sip_call *c);

#endif
