/* sim_probe: the clients whose answers REG-3 judges, which the recorder runs in a real run.
 *
 * They are the recorder's own probe and workload with a simulated transport: requests bypass the
 * network and reach any living node, which answers unless it is paused. */
#ifndef CLUSTER_SIM_SIM_PROBE_H
#define CLUSTER_SIM_SIM_PROBE_H

#include "cluster/sim/sim_heap.h"
#include "cluster/sim/sim_proc.h"
#include "node/process/probe.h"
#include "node/process/workload.h"

struct sim_probe_config {
    const struct topology *topology; /* borrowed, like `heap` */
    struct sim_heap *heap;
    struct sim_proc *const *procs; /* borrowed; by proc.v */
    void *context;
    void (*trace)(void *context, const struct event *event);
};

struct sim_probe_answer {
    struct proc_id node;
    struct msg_op_done done;
};

/* The requests of a load for one node, which leave together as on a real link. */
struct sim_probe_frame {
    struct msg_op_command *at;
    size_t n, room;
};

struct sim_probe {
    struct sim_probe_config config;
    struct world world;
    struct probe probe;
    struct workload workload;
    /* Answers wait here, because the next request must not enter a node during its turn. */
    struct sim_probe_answer *answers;
    size_t answers_first, answers_n, answers_room;
    struct sim_probe_frame frames[NODES_MAX + 1]; /* by node.v */
};

/* `l` must be all zero, and not move afterwards. No lookup is sent before sim_probe_begin. */
void sim_probe_init(struct sim_probe *l, const struct sim_probe_config *config);
void sim_probe_deinit(struct sim_probe *l);
/* Start `rate` lookups a second, 1 to PROBE_RATE_MAX. Call only once. */
void sim_probe_begin(struct sim_probe *l, uint32_t rate);
/* Stop sending lookups. */
void sim_probe_end(struct sim_probe *l);
/* Begin the workload. An empty plan ends it. */
void sim_probe_workload(struct sim_probe *l, struct workload_plan plan);
/* A fault was made, and may have closed a connection of the workload. */
void sim_probe_faulted(struct sim_probe *l);
/* A node answered an operator; answers to other clients are ignored. */
void sim_probe_answer(struct sim_probe *l, struct proc_id node, const struct msg *msg);

#endif
