/* kept_logs: finds the state of Raft in the nodes' folders, and changes none. The log of a node
 * that commits entries meanwhile may be unreadable. */
#ifndef CLUSTER_CONTROL_STATE_KEPT_LOGS_H
#define CLUSTER_CONTROL_STATE_KEPT_LOGS_H

#include "cluster/control/host/workdir.h"
#include "node/runtime/raft/raft_image.h"

#define KEPT_LOGS_WHY_LEN 1024

struct kept_logs {
    struct raft_image newest; /* of the most up-to-date log; without a snapshot if none was read */
    uint64_t term;            /* the highest that any node has reached */
    uint64_t generation;      /* likewise */
    struct registry_era carried;  /* how far the carried state has come, whether it counts or not */
    uint64_t ends[PROCS_MAX + 1]; /* by node that was read: the index of its last entry */
    uint64_t read;                /* the nodes whose log was read */
    uint64_t empty;               /* the nodes that have none, and would start without one */
    char why[PROCS_MAX + 1][KEPT_LOGS_WHY_LEN]; /* by node: why it is in neither set */
};

/* Read what each node would start with: its own log, or the carried state if it has not installed
 * that yet. Fails, and prints the error, only if the carried state cannot be read. */
MUST_CHECK int kept_logs_read(const struct cluster *c, struct kept_logs **ret);
/* The same for some of the nodes. */
MUST_CHECK int kept_logs_read_some(const struct cluster *c, uint64_t nodes, struct kept_logs **ret);
void kept_logs_free(struct kept_logs **logs);

/* Whether `newest` holds every committed entry: a majority of its voters were read, or no node has
 * a log that was not. */
bool kept_logs_complete(const struct kept_logs *logs, const struct topology *t);

#endif
