/* proc_remote: the daemons of a cluster as processes of other machines: units of systemd, or what
 * was started from a prefix and is known by its pid file there. */
#ifndef CLUSTER_CONTROL_PLACE_PROC_REMOTE_H
#define CLUSTER_CONTROL_PLACE_PROC_REMOTE_H

#include "cluster/control/place/machines.h"

extern const struct proc_ways proc_remote;

/* "rehome-node@sub1.service" */
void proc_remote_unit(const struct topology_proc *p, char *ret, size_t size);
/* What was seen of the processes is old: look again when somebody asks. */
void proc_remote_changed(void);

#endif
