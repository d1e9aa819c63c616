/* firewall: tells a process on another machine that is hung from one that cannot be reached. The
 * kernel still accepts connections for a hung process. */
#ifndef CLUSTER_LAB_HOST_MACHINE_FIREWALL_H
#define CLUSTER_LAB_HOST_MACHINE_FIREWALL_H

#include "cluster/lab/host/workdir/workdir.h"

/* For a process that does not answer: fail with OUTCOME_TIMEOUT and a message if it runs on another
 * machine, and no connection to it can be made. The message names a machine that has taken its
 * address. */
MUST_CHECK int firewall_check(const struct cluster *c, struct proc_id id);

#endif
