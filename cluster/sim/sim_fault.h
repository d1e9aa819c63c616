/* sim_fault: faults as plain data: a plan is a list of faults (node/base/fault.h) with times, so
 * that a shrinker can take entries away and run the rest again.
 *
 * A fault may aim at a role instead of a process; the role is resolved when the fault is due. A
 * fault that makes no sense then (a dead process cannot hang) does not happen and is not
 * counted. */
#ifndef CLUSTER_SIM_SIM_FAULT_H
#define CLUSTER_SIM_SIM_FAULT_H

#include "node/base/fault.h"
#include "node/base/id.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum sim_aim {
    SIM_AIM_PROC,
    SIM_AIM_LEADER,   /* of Raft */
    SIM_AIM_FOLLOWER, /* some other node */
    SIM_AIM_ACTIVE,   /* PG side of the target's pair */
    SIM_AIM_STANDBY,
};

struct sim_fault {
    int64_t at_us, until_us; /* true time */
    enum fault_kind kind;
    enum sim_aim aim;
    struct proc_id target; /* the target; for other aims, the fallback if no process has the role */
    enum service service;  /* SERVICE_* */
    /* PARTITION, ONE_WAY, PRIVATE, SLOW: the processes on the target's side, as 1 << proc.v. */
    uint64_t group;
    uint64_t others; /* the other side of the cut; 0: all other processes */
    bool reject;     /* PARTITION, PRIVATE: the sender gets an immediate reset */
    /* In microseconds: the delay of a packet or a write, or the offset of a clock. For STARVE_CPU,
     * the time that the process runs in every 100 ms. */
    int64_t amount;
    int64_t jitter_us; /* SLOW */
    int32_t loss_ppm;
    bool private;
};

struct sim_plan {
    const struct sim_fault *faults; /* in the order of at_us */
    size_t n;
};

#endif
