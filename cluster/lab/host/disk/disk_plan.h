/* disk_plan: what the folders of all processes say together, before any of them is moved or
 * started. It changes nothing.
 *
 * One folder alone can mislead. If sub1 has the folder of sub2, that is a spare copy while sub2 has
 * its own, and otherwise it may be the only copy of a write. */
#ifndef CLUSTER_LAB_HOST_DISK_DISK_PLAN_H
#define CLUSTER_LAB_HOST_DISK_DISK_PLAN_H

#include "cluster/lab/host/disk/disk_look.h"

struct disk_plan {
    uint64_t cluster_id; /* with which the cluster must start; 0: any new one */
    bool adopts;         /* that id replaces another, because the folders are all of that cluster */
    uint64_t restored;   /* the processes whose folders were put back together */
    uint64_t lost;       /* those that have lost their disks, as far as their machines answer */
    struct disk_look at[PROCS_MAX + 1];
};

/* Only a `stopped` cluster can go back to a copy of all its folders. The caller frees the plan. */
struct disk_plan *disk_plan_new(const struct cluster *c, bool stopped);

/* Refuse to start `procs` if that would set aside a folder that may hold the only copy of some
 * writes or records. Prints the error, which says where the folder belongs. */
MUST_CHECK int disk_plan_check(const struct cluster *c, const struct disk_plan *plan,
                               uint64_t procs);
/* The same for a plan of its own. */
MUST_CHECK int disk_plan_check_now(const struct cluster *c, uint64_t procs);

#endif
