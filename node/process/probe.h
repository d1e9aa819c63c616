/* probe: a client that makes linearizable lookups of devices, through each reachable node in turn,
 * and traces the requests and their answers for the judge of REG-3.
 *
 * It cycles through the same few ranges of devices, so that a change there is read through all
 * nodes. It has at most one pending lookup per node. */
#ifndef NODE_PROCESS_PROBE_H
#define NODE_PROCESS_PROBE_H

#include "node/base/topology.h"
#include "proto/world.h"

#define PROBE_RATE_MAX    100 /* lookups a second */
#define PROBE_PLACES      8   /* ranges of devices, evenly spread over the list */
#define PROBE_ROWS        16  /* devices per lookup */
#define PROBE_PATIENCE_MS 5000

struct probe_node {
    bool up;
    uint64_t asked; /* id of the pending lookup; 0: none */
    struct instant until;
};

struct probe {
    const struct topology *topology;
    const struct world *world;
    uint32_t rate; /* lookups a second; 0: idle, without links */
    struct instant next;
    uint64_t questions;
    uint64_t answered, refused; /* refused: the node could not answer linearizably */
    uint32_t place;
    uint16_t turn; /* the node that was asked last */
    struct probe_node nodes[PROCS_MAX + 1];
};

/* `topology` and `world` must outlive the probe. */
void probe_init(struct probe *p, const struct topology *topology, const struct world *world);
/* Set the number of lookups a second; 0 stops the probe.
 * Errors   ERR_INVALID  more than PROBE_RATE_MAX: nothing has changed */
MUST_CHECK enum err probe_set(struct probe *p, struct instant now, uint32_t rate);
/* LINK_OPERATOR to a node came up or went down. */
void probe_link(struct probe *p, struct proc_id peer, bool up);
/* Handle a node's answer. Unexpected answers are ignored. */
void probe_answer(struct probe *p, struct proc_id peer, const struct msg_op_devices *m);
struct instant probe_deadline(const struct probe *p);
void probe_tick(struct probe *p, struct instant now);

#endif
