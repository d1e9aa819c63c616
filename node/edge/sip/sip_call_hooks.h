/* sip_call_hooks: takes the edge's inputs about calls and trunks, and sends what follows from each.
 *
 * Source: docs/reference/protocol/sip-calls.md. */
#ifndef NODE_EDGE_SIP_SIP_CALL_HOOKS_H
#define NODE_EDGE_SIP_SIP_CALL_HOOKS_H

#include "node/edge/sip/sip_edge.h"

struct sip_call_hooks {
    struct sip_edge *edge;
    /* Allocated while the edge runs. */
    struct sip_calls *calls;
    struct sip_trunks *trunks;
};

/* The hooks for the configuration of `edge`, which need not be initialized yet. */
struct sip_hooks sip_call_hooks_init(struct sip_call_hooks *h, struct sip_edge *edge);
/* Release the memory, also while the edge runs, without any effect on the world. */
void sip_call_hooks_deinit(struct sip_call_hooks *h);

#endif
