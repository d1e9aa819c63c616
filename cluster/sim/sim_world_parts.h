/* sim_world_parts: what sim_world.c and sim_world_faults.c share. */
#ifndef CLUSTER_SIM_SIM_WORLD_PARTS_H
#define CLUSTER_SIM_SIM_WORLD_PARTS_H

#include "cluster/sim/sim_era.h"
#include "cluster/sim/sim_fault_ids.h"
#include "cluster/sim/sim_members.h"
#include "cluster/sim/sim_orders.h"
#include "cluster/sim/sim_probe.h"
#include "cluster/sim/sim_world.h"

#define GUEST     (PROCS_MAX + 1) /* the process id in the operator's events */
#define PAIRS_MAX 16

struct active {
    uint32_t pair;
    struct proc_id side;
};

struct starved {
    int64_t runs_us; /* run time in each period; 0: not starved */
    uint64_t nth;    /* counts changes; turns scheduled before the last one are ignored */
};

struct sim_world {
    struct sim_world_config config;
    struct sim_shared shared;
    struct sim_proc *procs[PROCS_MAX + 1];
    struct sim_phones *phones;
    uint64_t fired[FAULT_COUNT];
    struct sim_fault_ids fault_ids;
    uint64_t guest_seq, orders; /* the operator's last event number and command id */
    struct sim_probe probe;
    struct sim_members members;
    struct sim_orders member_orders;
    struct sim_era era;
    struct proc_id leader;
    struct active active[PAIRS_MAX];
    uint32_t pairs_n;
    struct starved starved[PROCS_MAX + 1];
    int64_t healed_us[PROCS_MAX + 1]; /* when a fault of the process was last healed */
};

/* Stamp an event of the operator, and record it. */
void sim_world_trace_guest(struct sim_world *w, struct event *e);
void sim_world_order_fleets(struct sim_world *w, struct msg_op_command *command);

#endif
