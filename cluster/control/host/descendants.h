/* descendants: the processes that this one has started, directly or not, found in /proc. A process
 * that changes its group or session is still among them. */
#ifndef CLUSTER_CONTROL_HOST_DESCENDANTS_H
#define CLUSTER_CONTROL_HOST_DESCENDANTS_H

/* From now on orphans among them become children of this process, so none gets away. */
void descendants_adopt(void);
/* Send each of them a signal. One that is born meanwhile may be missed. */
void descendants_signal(int number);

#endif
