/* sim_fault: a fault (node/base/fault.h) as plain data. One that makes no sense when it is made (a
 * dead process cannot hang) does not happen and is not counted. */
#ifndef CLUSTER_SIM_SIM_FAULT_H
#define CLUSTER_SIM_SIM_FAULT_H

#include "node/base/fault.h"
#include "node/base/id.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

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
    /* In microseconds: the delay of a packet or a write, or the offset of a clock. For STARVE_CPU,
     * the time that the process runs in every 100 ms. */
    int64_t amount;
    int64_t jitter_us; /* SLOW */
    int32_t loss_ppm;
    bool private;
};

/* The text of the fault's events, in the same words as for real processes. */
static inline void sim_fault_text(const struct sim_fault *f, char *ret, size_t size)
{
    if (f->kind == FAULT_PRIVATE && f->one_way) {
        snprintf(ret, size, "%s %s %s", fault_row(f->kind)->how, fault_row(FAULT_ONE_WAY)->detail,
                 fault_row(f->kind)->detail);
        return;
    }

    fault_text(f->kind, f->service, ret, size);
    fault_add_entry(f->entry, ret, size);
}

#endif
