/* disk_look: finds the facts about the folders of processes, from which disk_case.h decides. */
#ifndef CLUSTER_LAB_HOST_DISK_LOOK_H
#define CLUSTER_LAB_HOST_DISK_LOOK_H

#include "cluster/lab/host/disk_case.h"
#include "node/runtime/identity.h"

#define DISK_LOOK_LOG    "raft"
#define DISK_LOOK_JOINED "joined"

/* All zero: the machine did not answer, so nothing is wrong, as far as is known. */
struct disk_look {
    struct disk_case_facts facts;
    struct identity own;
    struct identity stamp; /* of the folder; that of its log, if only that is foreign */
    bool only_log_foreign;
    bool log_in_place, log_aside;
    bool aside_superseded; /* it abstains, and the carried state is later than the log aside */
    bool was_old;          /* it abstains because its folder was an old copy */
};

/* The id of the cluster; 0 if no release since 1.5 has brought it up. */
uint64_t disk_look_cluster_id(const struct cluster *c);

/* `ret[v]` is for the process v, as one of the cluster with this id. */
void disk_look_at(const struct cluster *c, uint64_t cluster_id, uint64_t procs,
                  struct disk_look ret[PROCS_MAX + 1]);
/* The same for one process, whose machine must answer. Prints any error. */
MUST_CHECK int disk_look_at_one(const struct cluster *c, struct proc_id id, struct disk_look *ret);

/* What all folders of a stopped cluster say together. */
struct disk_look_whole {
    uint64_t cluster_id; /* with which it must start; 0: any new one */
    bool adopts;         /* that id replaces another, because the nodes are all of that cluster */
    uint64_t restored;   /* the processes whose folders were put back together */
    struct disk_look at[PROCS_MAX + 1];
};

void disk_look_at_all(const struct cluster *c, struct disk_look_whole *ret);

#endif
