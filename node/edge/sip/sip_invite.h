/* sip_invite: the INVITE with which a phone begins a call. It needs a login, and waits until this
 * node serves the phone.
 *
 * Source: docs/development/protocol/sip-edge.md, "Registration". */
#ifndef NODE_EDGE_SIP_SIP_INVITE_H
#define NODE_EDGE_SIP_SIP_INVITE_H

#include "node/edge/sip/sip_refusal.h"

/* `source` is the peer that the request came from, which may not be where its response goes. */
void sip_invite_take(struct sip_edge *e, const struct sip_input *in, struct endpoint source);
/* End the wait of the phone's INVITE: pass it to its hook, unless `refusal` has a status. */
void sip_invite_settle(struct sip_edge *e, struct device_id phone, struct sip_refusal refusal);
/* Handle a CANCEL. Returns false if it matches no INVITE that waits. */
bool sip_invite_cancel(struct sip_edge *e, const struct sip_input *in);

#endif
