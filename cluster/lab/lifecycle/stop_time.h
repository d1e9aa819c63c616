/* stop_time: the moment at which `down` began. A cluster is judged up to then, so that its shutdown
 * does not count as a failure. If `down` fails or is killed, the next one takes the same moment. */
#ifndef CLUSTER_LAB_LIFECYCLE_STOP_TIME_H
#define CLUSTER_LAB_LIFECYCLE_STOP_TIME_H

#include "cluster/lab/host/workdir/workdir.h"

/* That of an earlier `down` that gave no verdict; 0 if there is none, or if the cluster was used
 * since. */
int64_t stop_time_since(const struct cluster *c);
/* Returns false, and prints nothing, if the disk is full: that must not keep a cluster running. */
bool stop_time_note(const struct cluster *c, int64_t at_us);
void stop_time_forget(const struct cluster *c);

#endif
