/* proc_remote: the daemons of a cluster as processes of other machines: units of systemd, or
 * programs started from a prefix and tracked by their pid files there. */
#ifndef CLUSTER_LAB_HOST_PROC_REMOTE_H
#define CLUSTER_LAB_HOST_PROC_REMOTE_H

#include "cluster/lab/host/machines.h"

extern const struct proc_ops proc_remote;

/* "rehome-node@sub1.service" */
void proc_remote_unit(const struct topology_proc *p, char *ret, size_t size);
/* Invalidate the cached process states; the next query reads them again. */
void proc_remote_changed(void);
/* The set of processes that have not run since systemd last booted their machine. */
uint64_t proc_remote_rebooted(const struct cluster *c);

#endif
