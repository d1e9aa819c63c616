/* sim_fault: a fault (node/base/fault.h) as plain data. One that makes no sense when it is made (a
 * dead process cannot hang) does not happen and is not counted. */
#ifndef CLUSTER_SIM_SIM_FAULT_H
#define CLUSTER_SIM_SIM_FAULT_H

#include "node/base/fault.h"
#include "node/base/id.h"

#include <stddef.h>
#include <stdint.h>

struct sim_fault {
    int64_t until_us; /* DISK_STALL: the true time at which the disk goes on */
    enum fault_kind kind;
    struct proc_id target;
    enum service service; /* SERVICE_* */
    char entry[NAME_LEN]; /* ENTRY: its name; the target is its fleet */
    /* PARTITION, ONE_WAY, PRIVATE, SLOW: the processes on the target's side, as 1 << proc.v. */
    uint64_t group;
    uint64_t others; /* the other side of the cut; 0: all other processes */
    bool reject;     /* PARTITION, PRIVATE: the sender gets an immediate reset */
    bool one_way;    /* PRIVATE: only what the target's side sends is lost */
    bool wipe;       /* CRASH, POWER: the process also loses its disk */
    bool private;    /* SLOW: it is of the private network */
    struct fault_amounts amounts;
};

#endif
