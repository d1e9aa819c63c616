/* disk_case: which case the folder of a process is, and what its next start does about that.
 *
 * It has no effects. disk_look.h finds the facts, disk_plan.h looks at all folders together, and
 * disk_loss.h carries a case out. The table of the cases is also in docs/reference/running.md. */
#ifndef CLUSTER_LAB_HOST_DISK_DISK_CASE_H
#define CLUSTER_LAB_HOST_DISK_DISK_CASE_H

#include "cluster/lab/host/disk/disk_witness.h"
#include "cluster/lab/host/disk/start_mark.h"

enum disk_case {
    DISK_CASE_SOUND,
    DISK_CASE_RESTORED, /* together with all others, so nobody remembers what came later */
    DISK_CASE_FOREIGN,  /* its stamp names another cluster or process */
    DISK_CASE_STRAY,    /* no stamp says so, but it is not from this cluster's history */
    DISK_CASE_NEW,      /* of a controller side that an edit has added */
    DISK_CASE_EMPTY,
    DISK_CASE_OLD,
    DISK_CASE_OLD_LOG,  /* only a node's log is a copy */
    DISK_CASE_ABSTAINS, /* an earlier loss is not mended yet */
    DISK_CASE_NO_LOG,   /* only a node's log is gone, or the database of a controller side */
};

struct disk_case_facts {
    enum proc_kind kind;

    /* From the witness. */
    bool has_run, introduced;
    struct disk_witness_place reached;

    /* From the folder. */
    bool stamped, foreign, empty, abstains, has_log;
    bool log_is_behind; /* it ends before the place that the folder has noted (raft_reached.h) */
    enum start_mark mark, log_mark;
    uint64_t count; /* of its starts; 0: unknown */
    struct disk_witness_place last;

    bool restored_with_all;
};

struct disk_case_effects {
    const char *lost;     /* why the process counts as having lost its disk; NULL: it does not */
    const char *abstains; /* why a node or a controller side must from now on; NULL: no change */
    bool sets_all_aside;
    bool sets_log_aside;           /* of a node, where a recovery still finds it */
    bool starts_wiped, starts_old; /* what its next start tells the judges */
    bool follows_witness;          /* its count of starts and its events go on from there */
};

enum disk_case disk_case_of(const struct disk_case_facts *f);
struct disk_case_effects disk_case_effects(enum disk_case which);
/* Whether the mark shows that the folder or log is not the one that its process last left. */
bool disk_case_is_copy(enum start_mark mark);

#endif
