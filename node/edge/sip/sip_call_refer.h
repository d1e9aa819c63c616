/* sip_call_refer: blind and attended transfer by REFER (RFC 3515, RFC 5589), and the NOTIFYs that
 * report its result.
 *
 * Source: docs/development/protocol/sip-edge.md, "Transfer". */
#ifndef NODE_EDGE_SIP_SIP_CALL_REFER_H
#define NODE_EDGE_SIP_SIP_CALL_REFER_H

#include "node/edge/sip/sip_call.h"

/* A REFER in a call that is TALKING. */
void sip_call_refer_request(struct sip_calls *all, struct sip_call *c, const struct sip_input *in);
/* The CallManager has refused the key. */
void sip_call_refer_refused(struct sip_call *c, enum reason reason);
/* The device ends this call, as many do right after the 202. A transfer in either of its calls that
 * waits for the result of a HOLD must go first, or the other party would be hung up. */
void sip_call_refer_flush(struct sip_calls *all, struct sip_call *c);
/* Press the key, or send the last NOTIFY, when its time has come. Returns true while the transfer
 * still needs the dialog. */
bool sip_call_refer_advance(struct sip_calls *all, struct sip_call *c);

#endif
