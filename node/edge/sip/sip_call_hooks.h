/* sip_call_hooks: takes the edge's inputs about calls and trunks, and sends what follows from each.
 *
 * Source: docs/development/protocol/sip-edge.md. */
#ifndef NODE_EDGE_SIP_SIP_CALL_HOOKS_H
#define NODE_EDGE_SIP_SIP_CALL_HOOKS_H

#include "node/edge/sip/sip_edge.h"

struct sip_call_hooks {
    struct sip_edge *edge;
    /* Allocated while the edge runs. */
    struct sip_calls *calls;
    struct sip_preserved *preserved;
    struct sip_trunks *trunks;
};

/* The hooks for the configuration of `edge`, which need not be initialized yet. */
struct sip_hooks sip_call_hooks_init(struct sip_call_hooks *h, struct sip_edge *edge);
/* For an operator: end every call of the phone, with a BYE. Returns how many it had. */
uint32_t sip_call_hooks_hang_up(const struct sip_call_hooks *h, struct instant now,
                                struct device_id phone);
/* Release the memory, also while the edge runs, without any effect on the world. */
void sip_call_hooks_deinit(struct sip_call_hooks *h);

#endif
