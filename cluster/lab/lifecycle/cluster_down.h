/* cluster_down: stop a whole cluster, and remove what it set up on its machines. */
#ifndef CLUSTER_LAB_LIFECYCLE_CLUSTER_DOWN_H
#define CLUSTER_LAB_LIFECYCLE_CLUSTER_DOWN_H

#include "cluster/lab/host/workdir/workdir.h"

/* Stop every process gracefully, and kill any that remains. Clears the faults. Fails if one
 * still runs on a machine that ssh does not reach; the cluster then counts as up. */
MUST_CHECK int cluster_down(const struct cluster *c, bool destroy);
/* Wait for the cluster's lock, for a caller that holds it beyond cluster_down (cluster_lock.h).
 * Prints any error. */
MUST_CHECK int cluster_down_lock(const struct cluster *c);
/* The first step of cluster_down, which changes nothing: fail if the machines that matter are out
 * of reach. */
MUST_CHECK int cluster_down_check(const struct cluster *c, bool destroy);

/* Run a verb of the disk script ("off", "unmount") for all disks. A failure on a remote machine is
 * ignored: an unreachable machine keeps its disks, like everything else on it. */
int cluster_down_disks(const struct cluster *c, const char *verb);
/* Remove the pid files of all processes. */
void cluster_down_forget_pids(const struct cluster *c);
/* Remove the faults and the networks of a cluster whose processes have stopped; with `destroy`,
 * also its files on other machines. Prints any error. */
MUST_CHECK int cluster_down_hosts(const struct cluster *c, bool destroy);

#endif
