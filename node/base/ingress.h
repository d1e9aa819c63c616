/* ingress: the entries through which callers reach a site: gateways, and the CVP servers behind
 * them. An entry is known by its name. A CVP server stands where its gateways stand (ADR 0034).
 *
 * The entries of one gateway form a set of bits: the gateway itself, and each of its servers. */
#ifndef NODE_BASE_INGRESS_H
#define NODE_BASE_INGRESS_H

#include "node/base/topology.h"

#define INGRESS_GATEWAY  1u
#define INGRESS_CVP(nth) (2u << (nth))

/* The bit of the entry `name` at this gateway; 0 if the gateway has no such entry. A real SIP trunk
 * has none, because rehome cannot switch it off. */
uint32_t ingress_bit(const struct topology_gateway *g, const char *name);
/* Whether callers get through the gateway without the entries `lost`. */
bool ingress_is_open(const struct topology_gateway *g, uint32_t lost);
/* The first gateway that has the entry; NULL if there is none. */
const struct topology_gateway *ingress_find(const struct topology *t, const char *name);
bool ingress_is_cvp(const struct topology *t, const char *name);
/* How many gateways take no call without the entry. */
uint32_t ingress_closed_by(const struct topology *t, const char *name);
/* The channels that the traffic keeps busy on average: a caller leaves before the wrap-up. */
uint64_t ingress_channels_needed(const struct topology *t);
bool ingress_has_cvp(const struct topology *t);

#endif
