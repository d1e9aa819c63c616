/* sip_intake: takes each message from outside, inspects it (RFC 3261, section 8.2), and passes it
 * to its transaction, to the registrar or to a hook.
 *
 * Source: docs/development/protocol/sip-edge.md, "Bad input". */
#ifndef NODE_EDGE_SIP_SIP_INTAKE_H
#define NODE_EDGE_SIP_SIP_INTAKE_H

#include "node/edge/sip/sip_refusal.h"

/* Learn the addresses of the trunks of this node's groups. */
void sip_intake_start(struct sip_edge *e);
/* Handle one message. Returns false if its sender floods, and it was dropped. */
bool sip_intake_message(struct sip_edge *e, const struct wire_path *path, struct sip_text bytes);
/* Refuse the start of a message whose end cannot be found. */
void sip_intake_refuse(struct sip_edge *e, const struct wire_path *path, struct sip_text bytes,
                       struct sip_refusal refusal);

#endif
