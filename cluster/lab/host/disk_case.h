/* disk_case: the one decision about the folder of a process: which case it is, and what follows.
 *
 * It has no effects; disk_loss.h finds the facts and carries it out. The table of the cases is also
 * in docs/reference/running.md. */
#ifndef CLUSTER_LAB_HOST_DISK_CASE_H
#define CLUSTER_LAB_HOST_DISK_CASE_H

#include "cluster/lab/host/disk_witness.h"

enum disk_case {
    DISK_CASE_SOUND,
    DISK_CASE_RESTORED, /* together with all others, so nobody remembers what came later */
    DISK_CASE_FOREIGN,
    DISK_CASE_NEW, /* of a controller side that an edit has added */
    DISK_CASE_EMPTY,
    DISK_CASE_OLD,
    DISK_CASE_ABSTAINS, /* an earlier loss is not mended yet */
    DISK_CASE_NO_LOG,   /* only a node's log is gone, or the database of a controller side */
};

struct disk_case_facts {
    enum proc_kind kind;

    /* From the witness. */
    bool has_run, introduced;
    struct disk_witness_place reached;

    /* From the folder. */
    bool foreign, empty, abstains, has_log;
    uint64_t count; /* of its starts; 0: unknown */
    struct disk_witness_place last;

    bool restored_with_all;
};

struct disk_case_effects {
    bool lost;            /* the process counts as having lost its disk */
    const char *abstains; /* why a node or a controller side must from now on; NULL: no change */
    bool sets_all_aside;
    bool sets_log_aside;           /* of a node, unless that log may be the best that is left */
    bool starts_wiped, starts_old; /* what its next start tells the judges */
    bool follows_witness;          /* its count of starts and its events go on from there */
};

enum disk_case disk_case_of(const struct disk_case_facts *f);
struct disk_case_effects disk_case_effects(enum disk_case which);

#endif
