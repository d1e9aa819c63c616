/* evict: clears the machines of another cluster, which nobody can take down any more because its
 * own folder is lost. Only processes that have a name of this cluster's topology are found. */
#ifndef CLUSTER_LAB_LIFECYCLE_EVICT_H
#define CLUSTER_LAB_LIFECYCLE_EVICT_H

#include "cluster/lab/host/workdir/workdir.h"

/* Kill its processes, undo their faults, and move their state aside. Prints any error. */
MUST_CHECK int evict_others(const struct cluster *c);

#endif
