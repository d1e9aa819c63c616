/* controller_wait: tells the user of a controller side that has lost its disk, and waits for its
 * partner (node/role/icm/mds.h). */
#ifndef CLUSTER_LAB_HOST_DISK_CONTROLLER_WAIT_H
#define CLUSTER_LAB_HOST_DISK_CONTROLLER_WAIT_H

#include "cluster/judge/status/cluster_status.h"
#include "cluster/lab/host/workdir/workdir.h"

/* If a side waits, say for whom, and name the ways out. */
void controller_wait_explain(const struct cluster *c, const struct cluster_status *s);

#endif
