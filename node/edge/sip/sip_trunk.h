/* sip_trunk: watches the SIP trunks of this node's groups with OPTIONS.
 *
 *   down --any response--> up --silent for phone_misses + 1 intervals--> down
 *
 * A trunk that is down may still call, since not every peer answers OPTIONS.
 *
 * Source: docs/development/protocol/sip-edge.md, "Trunks"; ADR 0030. */
#ifndef NODE_EDGE_SIP_SIP_TRUNK_H
#define NODE_EDGE_SIP_SIP_TRUNK_H

#include "node/edge/sip/sip_edge.h"

struct sip_trunk {
    bool watched; /* it is a SIP trunk, and this node is in its group */
    bool up;
    bool asked;      /* an OPTIONS is unanswered; its retransmissions go on probing */
    uint32_t misses; /* rounds since the trunk's last message */
};

struct sip_trunks {
    struct sip_edge *edge;
    struct instant round_at;
    struct sip_trunk trunks[GATEWAYS_MAX]; /* by index into the topology's gateways */
    void *self;
    void (*down)(void *self, struct device_id trunk);
};

/* `down` is called, from sip_trunk_tick, when a trunk that was up has fallen silent. */
void sip_trunk_start(struct sip_trunks *all, struct sip_edge *e, void *self,
                     void (*down)(void *self, struct device_id trunk));
void sip_trunk_tick(struct sip_trunks *all);

/* A request has come from this device, which need not be a trunk. */
void sip_trunk_heard(struct sip_trunks *all, struct device_id device);
/* Whether the transaction is an OPTIONS of this module. */
bool sip_trunk_owns(struct sip_owner owner);
/* Such a transaction has ended, with a final response or without. */
void sip_trunk_probed(struct sip_trunks *all, struct sip_owner owner, bool answered);

#endif
