/* disk_quorum: what the command does if too few voters have kept their disks to elect a leader.
 *
 * It then lets just enough of the others vote, but only when every node has answered that may know
 * of newer members or writes. Any start may bring that answer, so each decides again.
 *
 * Source: docs/development/adr/0042-a-lost-disk.md */
#ifndef CLUSTER_LAB_HOST_DISK_QUORUM_H
#define CLUSTER_LAB_HOST_DISK_QUORUM_H

#include "cluster/judge/recording/cluster_status.h"
#include "cluster/lab/host/disk_loss.h"

struct disk_quorum_plan {
    uint64_t awaited;       /* nodes that must answer first; the rest of the plan is then empty */
    struct proc_id standby; /* it has the last log, and the operator must recover from it */
    struct proc_id aside;   /* the same, for an old log that was set aside */
    uint64_t released;      /* these vote for any candidate: no other node has a longer log */
    uint64_t trusting;      /* these vote only for the `trusted` */
    uint64_t trusted;
};

/* The decision, without any effect. `loss` is that of all nodes. */
struct disk_quorum_plan disk_quorum_plan(const struct topology *t, const struct cluster_status *s,
                                         struct disk_loss loss);

/* Carry the plan out, and say what that loses. Prints any error. */
MUST_CHECK int disk_quorum_regain(const struct cluster *c, const struct cluster_status *s);
/* If a majority runs, but waits for a node that has kept its disk, say so and name the ways out. */
void disk_quorum_explain_wait(const struct cluster *c, const struct cluster_status *s);
/* Fail, and name the way out, if only standbys or old copies have a log. */
int disk_quorum_check(const struct cluster *c, const struct cluster_status *s);

#endif
