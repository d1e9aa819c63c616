/* rootless: the life of the user namespace in which an ordinary user's netns cluster runs
 * (cluster/lab/fault/userns.h). For other clusters these functions do nothing.
 *
 * Those that return an int print their errors, and must be called before a thread is started. */
#ifndef CLUSTER_LAB_HOST_BACKEND_ROOTLESS_H
#define CLUSTER_LAB_HOST_BACKEND_ROOTLESS_H

#include "cluster/lab/host/workdir/workdir.h"

/* Move this command into a user namespace, and start the process that keeps it alive. */
MUST_CHECK int rootless_begin(const struct cluster *c);
/* Move this command to where it may use the cluster's networks and disks. Root becomes the
 * owner. */
MUST_CHECK int rootless_join(const struct cluster *c);
/* End what keeps the namespace alive, once the daemons are stopped. */
void rootless_end(const struct cluster *c);

#endif
