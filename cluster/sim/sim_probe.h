/* sim_probe: a client that looks registrations up, as the recorder does while a real run is judged:
 * without it REG-3 would have no lookups to judge.
 *
 * It is the recorder's own probe; only its transport is simulated: a node that is alive can be
 * asked, at its own machine, and answers when it runs. */
#ifndef CLUSTER_SIM_SIM_PROBE_H
#define CLUSTER_SIM_SIM_PROBE_H

#include "cluster/sim/sim_heap.h"
#include "node/process/probe.h"

struct sim_probe_config {
    const struct topology *topology; /* borrowed, like `heap` */
    struct sim_heap *heap;
    void *context;
    bool (*alive)(void *context, struct proc_id node);
    void (*ask)(void *context, struct proc_id node, const struct msg *msg);
    void (*trace)(void *context, const struct event *event);
};

struct sim_probe {
    struct sim_probe_config config;
    struct world world;
    struct probe probe;
};

/* `l` may not move from then on. Nothing is asked yet. */
void sim_probe_init(struct sim_probe *l, const struct sim_probe_config *config);
/* Start `rate` lookups a second, 1 to PROBE_RATE_MAX. Call only once. */
void sim_probe_begin(struct sim_probe *l, uint32_t rate);
/* Nothing more is asked. */
void sim_probe_end(struct sim_probe *l);
/* A node answered an operator; answers to other clients are ignored. */
void sim_probe_answer(struct sim_probe *l, struct proc_id node, const struct msg *msg);

#endif
