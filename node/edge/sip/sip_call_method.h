/* sip_call_method: answers the requests that neither begin nor end a call, by their method.
 *
 * Source: docs/development/protocol/sip-edge.md, "Dialogs". */
#ifndef NODE_EDGE_SIP_SIP_CALL_METHOD_H
#define NODE_EDGE_SIP_SIP_CALL_METHOD_H

#include "node/edge/sip/sip_call.h"

/* A request that names no dialog; one that names an unknown dialog; one in the call's dialog. */
void sip_call_method_outside(struct sip_calls *all, const struct sip_input *in);
void sip_call_method_unknown(struct sip_calls *all, const struct sip_input *in);
void sip_call_method_within(struct sip_calls *all, struct sip_call *c, const struct sip_input *in);

#endif
