/* startup: prints the progress of a cluster's start, each line once. */
#ifndef CLUSTER_LAB_LIFECYCLE_STARTUP_H
#define CLUSTER_LAB_LIFECYCLE_STARTUP_H

#include "cluster/judge/status/cluster_status.h"

struct startup {
    int64_t began_us; /* monotonic: what the times count from */
    bool quiet;
    bool nodes, raft, pg, fleet; /* already printed */
};

/* Print the progress not yet printed. */
void startup_print(struct startup *r, const struct topology *t, const struct cluster_status *s);
/* Print the remaining lines, then that the cluster is healthy. */
void startup_end(struct startup *r, const struct topology *t, const struct cluster_status *s);

#endif
