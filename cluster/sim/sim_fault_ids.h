/* sim_fault_ids: numbers the faults of a simulation, so that a heal can name its fault. */
#ifndef CLUSTER_SIM_SIM_FAULT_IDS_H
#define CLUSTER_SIM_SIM_FAULT_IDS_H

#include "cluster/sim/sim_fault.h"

#define SIM_FAULT_IDS_MAX 256 /* active at a time; further ones get no id */

/* All zero at first. */
struct sim_fault_ids {
    struct sim_fault_id {
        uint32_t id;
        struct sim_fault fault;
    } active[SIM_FAULT_IDS_MAX];
    uint32_t n, last;
};

/* The id of a new fault, from 1. */
uint32_t sim_fault_ids_open(struct sim_fault_ids *ids, const struct sim_fault *f);
/* The id of the oldest such fault, which is no longer active then; 0 if there is none. */
uint32_t sim_fault_ids_close(struct sim_fault_ids *ids, const struct sim_fault *f);

#endif
