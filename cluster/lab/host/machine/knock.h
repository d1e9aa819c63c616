/* knock: opens a TCP connection to processes on other machines, and closes it again. The kernel
 * accepts one for as long as the process exists, even if it is hung, and this needs neither ssh nor
 * keys. */
#ifndef CLUSTER_LAB_HOST_MACHINE_KNOCK_H
#define CLUSTER_LAB_HOST_MACHINE_KNOCK_H

#include "cluster/lab/host/workdir/workdir.h"

/* Connect to this port of the visible address of all `procs` (a proc_set) at once. `ret_errors[v]`
 * becomes 0, or the errno of the connection to process v. */
void knock(const struct cluster *c, uint64_t procs, uint16_t port, uint32_t timeout_ms,
           int ret_errors[PROCS_MAX + 1]);
/* Whether that address is one of this machine's own. */
bool knock_is_here(const struct cluster *c, struct proc_id id);

#endif
