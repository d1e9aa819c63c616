/* rebuild: takes the registry out of a cluster, and begins a new era with one
 * (docs/reference/running.md).
 *
 *     1. rebuild_stop   stops every node that can be reached
 *     2. rebuild_write  replaces the carried state; this is the commit
 *     3. rebuild_start  starts nodes; each installs the carried state (raft_era.h)
 *
 * No log changes before step 3, and the stopped nodes are in the list of faults. So a command that
 * is killed can be repeated, and `rehome heal` starts the nodes with the old state or the new.
 * Functions print their errors. */
#ifndef CLUSTER_LAB_LIFECYCLE_REBUILD_H
#define CLUSTER_LAB_LIFECYCLE_REBUILD_H

#include "cluster/lab/operator/status_poll.h"
#include "cluster/lab/state/stored_backup.h"
#include "cluster/lab/state/stored_logs.h"

struct rebuild {
    const struct cluster *cluster;
    struct operator_client *client; /* NULL: the cluster is down */
    struct cluster_status status;
    uint64_t answering;       /* the nodes that answered the last survey */
    uint64_t stalled;         /* their disks are stalled on purpose, so they are left alone */
    struct registry_era seen; /* the highest index and term that any survey has shown */
    struct registry_era era;  /* set by rebuild_write */
    uint64_t stopped;         /* the nodes that answered until rebuild_stop */
    bool committed;           /* rebuild_write may fail and yet have committed */
    bool locked;
};

/* Lock the cluster, and survey it if it runs. Call rebuild_close also after an error. */
MUST_CHECK int rebuild_open(const struct cluster *c, struct rebuild *ret);
/* Without a commit, this starts the stopped nodes again. */
void rebuild_close(struct rebuild *r);
void rebuild_survey(struct rebuild *r);
/* Ask the user, and fail without a yes. Other commands may work meanwhile, so survey again. */
MUST_CHECK int rebuild_confirm(struct rebuild *r, const char *question);

/* Fill a backup from a new snapshot of a node with a sound disk. It holds every write that was
 * acknowledged before the last survey, and only committed ones. false: no leader has a majority, or
 * no node gave a snapshot soon enough. Prints nothing. */
bool rebuild_extract_live(struct rebuild *r, struct backup *ret);
/* As stored_logs_read_some. A stalled disk counts as a machine that does not answer. */
MUST_CHECK int rebuild_read_logs(const struct rebuild *r, uint64_t nodes, uint64_t accepted,
                                 struct stored_logs **ret);
/* Refuse if the disk of one of these nodes is stalled. */
MUST_CHECK int rebuild_refuse_stalled(const struct rebuild *r, uint64_t nodes);

/* A hung node is killed. One whose machine does not answer, or whose disk is stalled, is left as it
 * is, and gets the new era from the leader. */
MUST_CHECK int rebuild_stop(struct rebuild *r);
/* Take out the forwards and settings that the topology has no place for; returns their number. */
uint32_t rebuild_fit(const struct cluster *c, struct backup *content);
/* Begin an era above all of `logs` and `content`, with these members. */
MUST_CHECK int rebuild_write(struct rebuild *r, const struct stored_logs *logs,
                             struct members members, const struct backup *content);
/* Start these nodes, and fail if those that run are no majority of `members`. With `wait`,
 * return when a leader of the new era holds its lease. */
MUST_CHECK int rebuild_start(struct rebuild *r, struct members members, uint64_t nodes, bool wait);

#endif
