/* stored_logs: finds the state of Raft in the nodes' folders, and changes none. The log of a node
 * that commits entries meanwhile may be unreadable. */
#ifndef CLUSTER_LAB_STATE_STORED_LOGS_H
#define CLUSTER_LAB_STATE_STORED_LOGS_H

#include "cluster/judge/status/cluster_status.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "node/runtime/raft/raft_image.h"

#define STORED_LOGS_WHY_LEN     1024
#define STORED_LOGS_REASONS_LEN (4 * STORED_LOGS_WHY_LEN)

struct stored_logs {
    struct raft_image newest; /* of the most up-to-date log; without a snapshot if none was read */
    uint64_t term;            /* the highest that any node has reached */
    uint64_t generation;      /* likewise */
    struct registry_era carried;  /* how far the carried state has come, whether it counts or not */
    uint64_t ends[PROCS_MAX + 1]; /* by node that was read: the index of its last entry */
    uint64_t terms[PROCS_MAX + 1]; /* and the term of that entry */
    uint64_t read;                 /* the nodes whose log was read */
    uint64_t empty;                /* the nodes that have none, and would start without one */
    uint64_t abstaining;           /* the nodes that have lost a disk, and not got the log since */
    uint64_t current;              /* the nodes that still have all that they have acknowledged */
    uint64_t old;   /* the nodes that abstain, and whose old log was read all the same */
    uint64_t aside; /* those of `old` whose best log is the one that was set aside */
    uint64_t stray; /* the nodes whose old log is not known to be from this cluster's history */
    char why[PROCS_MAX + 1][STORED_LOGS_WHY_LEN]; /* by node: why it is in neither set */

    uint64_t outdated;                       /* the carried state would replace their logs */
    struct raft_stamp stamps[PROCS_MAX + 1]; /* of those logs */

    /* These logs were not read, but may be sound. The rest are damaged or gone. */
    uint64_t unreadable; /* reading failed */
    uint64_t unreached;  /* the machine does not answer */
};

/* Read what each node would start with: its own log, or the carried state if it has not installed
 * that yet. If those are no majority, also read the old logs of the nodes that abstain, which may
 * be the best that are left. A stray log counts only if there is no other: one from an abandoned
 * future would pass for the newest. Fails, and prints the error, only if the carried state cannot
 * be read, or if a copy cannot be written. */
MUST_CHECK int stored_logs_read(const struct cluster *c, struct stored_logs **ret);
/* The same for some of the nodes. One that abstains and has no old log is read only if it is
 * `accepted`. While the cluster runs, the folders of the others are not touched. */
MUST_CHECK int stored_logs_read_some(const struct cluster *c, uint64_t nodes, uint64_t accepted,
                                     struct stored_logs **ret);
void stored_logs_free(struct stored_logs **logs);

/* Whether `newest` is sure to hold every acknowledged write. */
bool stored_logs_hold_all(const struct stored_logs *logs);
/* Whether no log that was not read can hold more than `newest`: a majority of its voters were
 * read, or no other node has a log. */
bool stored_logs_complete(const struct stored_logs *logs, const struct topology *t);
/* The member with the newest of the logs that were read, old or not; none if all are blank. */
struct proc_id stored_logs_best(const struct stored_logs *logs);
/* Why the logs of these nodes were not read: "sub1: its log is gone; sub2: …". */
const char *stored_logs_reasons(const struct stored_logs *logs, const struct topology *t,
                                uint64_t nodes, char ret[STORED_LOGS_REASONS_LEN]);
/* Print an error if the log of one of these nodes was not read, but may be sound. */
MUST_CHECK int stored_logs_refuse(const struct stored_logs *logs, const struct topology *t,
                                  uint64_t nodes);

/* Whether the leader has not heard of the last recovery or restore; if so, print a warning. */
bool stored_logs_warn_of_old_era(const struct cluster *c, const struct cluster_status *s);

#endif
