/* disk_look: finds the facts about the folders of processes, from which disk_case.h decides. */
#ifndef CLUSTER_LAB_HOST_DISK_DISK_LOOK_H
#define CLUSTER_LAB_HOST_DISK_DISK_LOOK_H

#include "cluster/lab/host/disk/disk_case.h"
#include "node/runtime/identity.h"

#define DISK_LOOK_LOG    "raft"
#define DISK_LOOK_JOINED "joined"

/* All zero: the machine did not answer, so nothing is wrong, as far as is known. */
struct disk_look {
    bool answered;
    struct disk_case_facts facts;
    struct identity own;
    struct identity stamp; /* of the folder; that of its log, if only that is foreign */
    bool only_log_foreign;
    bool log_in_place, log_aside;
    bool log_gone;       /* the node has voted, but has no log, so its daemon refuses to start */
    bool events_evicted; /* by disk_witness_evict, while the folder lay with another process */

    char mark[START_MARK_LEN];
    bool marks_differ;      /* its log has another mark than the folder */
    const char *unreadable; /* the file of a mark that is there, but gives no text; or NULL */
};

/* The id of the cluster; 0 if it has none yet. */
uint64_t disk_look_cluster_id(const struct cluster *c);

/* `ret[v]` is for the process v, as one of the cluster with this id. */
void disk_look_at(const struct cluster *c, uint64_t cluster_id, uint64_t procs,
                  struct disk_look ret[PROCS_MAX + 1]);
/* The same for one process, whose machine must answer. Prints any error. */
MUST_CHECK int disk_look_at_one(const struct cluster *c, struct proc_id id, struct disk_look *ret);

/* Why the process counts as having lost its disk; NULL if it does not. */
const char *disk_look_loss(const struct disk_look *look);

#endif
