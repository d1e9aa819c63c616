/* sip_registrar: turns a REGISTER into flows (RFC 3261, section 10.3). sip_binding answers it once
 * the phone has an owner.
 *
 * Source: docs/development/protocol/sip-edge.md, "Registration". */
#ifndef NODE_EDGE_SIP_SIP_REGISTRAR_H
#define NODE_EDGE_SIP_SIP_REGISTRAR_H

#include "node/base/topology.h"
#include "node/edge/sip/sip_hooks.h"

#define SIP_EXPIRES_MIN_S 10 /* the least that a timer profile suggests */
/* Every profile grants this much, as Unified CM does: some phones refresh no sooner. */
#define SIP_EXPIRES_USUAL_S 120

struct sip_edge;

/* The Expires that suits the timers: as long as a fleet's phone may be silent. A phone that asks
 * for none gets it. */
uint32_t sip_registrar_expires_s(const struct topology_timers *timers);
/* The longest Expires that is granted. */
uint32_t sip_registrar_longest_s(const struct topology_timers *timers);

/* `source` is the peer that the request came from, which may not be where its response goes. */
void sip_registrar_register(struct sip_edge *e, const struct sip_input *in, struct endpoint source);

#endif
