/* cluster_lock: lets one command at a time start or stop the processes of a cluster, or work on its
 * faults, its marks or its stored logs. The others wait.
 *
 * A command may take the lock again while it holds it, and releases it as often. It holds that of
 * one cluster at a time, and the kernel releases it when the command ends. */
#ifndef CLUSTER_LAB_HOST_WORKDIR_CLUSTER_LOCK_H
#define CLUSTER_LAB_HOST_WORKDIR_CLUSTER_LOCK_H

#include "cluster/lab/host/workdir/workdir.h"

#define CLUSTER_LOCK_FILE "lock"

/* Wait for the lock. Fails if the cluster was started or stopped since `c` was loaded, for the
 * caller has then decided from a state that is over. Prints any error. */
MUST_CHECK int cluster_lock_take(const struct cluster *c);
/* The same without a wait or a message; false: see errno, which is EWOULDBLOCK if another command
 * holds it. */
bool cluster_lock_try(const struct cluster *c);

/* For `up`, which reads the cluster's state only afterwards. It makes the cluster's folder. */
MUST_CHECK int cluster_lock_take_to_start(const struct cluster *c);
/* For `down`, likewise. A cluster whose lock cannot be made, as on a full disk, must still stop, so
 * only another command is an error. */
MUST_CHECK int cluster_lock_take_to_stop(const struct cluster *c);

/* With the lock: remove the cluster's folder if it holds nothing else. */
void cluster_lock_remove_if_alone(const struct cluster *c);
void cluster_lock_release(void);

#endif
