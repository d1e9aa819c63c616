/* descendants: the processes that this one has started, directly or not, found in /proc. A process
 * that changes its group or session is still among them. The daemons of a cluster and their
 * children are not: they belong to the cluster, whoever started them. */
#ifndef CLUSTER_LAB_PROGRAM_DESCENDANTS_H
#define CLUSTER_LAB_PROGRAM_DESCENDANTS_H

#include <stddef.h>

/* From now on orphans among them become children of this process, so none gets away. */
void descendants_adopt(void);
/* Send each of them a signal (0: none), and return their number. One that is born meanwhile may be
 * missed. */
size_t descendants_signal(int number);

#endif
