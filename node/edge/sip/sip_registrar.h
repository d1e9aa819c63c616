/* sip_registrar: the requests that need a phone's login: REGISTER, and the INVITE that begins a
 * call. It turns them into flows; sip_binding answers them once the phone has an owner.
 *
 * Source: docs/reference/protocol/sip.md, "Registration". */
#ifndef NODE_EDGE_SIP_SIP_REGISTRAR_H
#define NODE_EDGE_SIP_SIP_REGISTRAR_H

#include "node/base/topology.h"
#include "node/edge/sip/sip_hooks.h"

#define SIP_EXPIRES_MIN_S 10 /* the least that a timer profile grants */

struct sip_edge;

/* The longest Expires that is granted: as long as a fleet's phone may be silent. */
uint32_t sip_registrar_expires_s(const struct topology_timers *timers);

/* `source` is the peer that the request came from, which may not be where its response goes. */
void sip_registrar_register(struct sip_edge *e, const struct sip_input *in, struct endpoint source);
void sip_registrar_invite(struct sip_edge *e, const struct sip_input *in, struct endpoint source);

#endif
