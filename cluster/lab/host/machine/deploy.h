/* deploy: puts the daemons' input files on the machines of a cluster, and removes them again. */
#ifndef CLUSTER_LAB_HOST_MACHINE_DEPLOY_H
#define CLUSTER_LAB_HOST_MACHINE_DEPLOY_H

#include "cluster/lab/host/machine/machines.h"

/* Check each machine (addresses, programs, and that no other cluster has its state there), and give
 * it the topology, the addresses, all public keys and its own secret key; a node also gets any
 * carried state. The machines are handled in parallel; the first error is printed. */
MUST_CHECK int deploy_all(const struct cluster *c);
/* The same for one process, if its machine lacks these files because it was installed anew. */
MUST_CHECK int deploy_if_missing(const struct cluster *c, struct proc_id id);
/* The processes whose machines answer, and have the files of this cluster. */
uint64_t deploy_find_own(const struct cluster *c);
/* Find the processes for which a machine has the state of another cluster. Prints any error. */
MUST_CHECK int deploy_find_foreign(const struct cluster *c, uint64_t *ret_procs);
/* Move that state aside, and remove what was deployed with it. Prints any error. */
MUST_CHECK int deploy_take_over(const struct cluster *c, uint64_t procs);
/* Give a node's machine the carried state, if there is one. Prints any error. */
MUST_CHECK int deploy_carried(const struct cluster *c, struct proc_id node);
/* Release the holds at a set of processes; with `destroy`, remove what was deployed and the
 * state. A machine that cannot be reached is named and left as it is. */
MUST_CHECK int deploy_remove(const struct cluster *c, uint64_t procs, bool destroy);

#endif
