/* state_copy: a scratch copy of some files of a process that is down, wherever its state is. The
 * copy is in the cluster's folder, and there is one at a time. */
#ifndef CLUSTER_LAB_STATE_STATE_COPY_H
#define CLUSTER_LAB_STATE_STATE_COPY_H

#include "cluster/lab/host/workdir/workdir.h"

/* Copy the files that match one of `patterns`: shell patterns relative to the process's state
 * folder, and a NULL. `ret_folder` then holds them under the same names, and exists only if there
 * are some. Prints any error.
 * Errors  OUTCOME_EXISTS  the copy cannot be written, which says nothing about the files
 *         OUTCOME_IO      one of them cannot be read
 *         others          their machine does not answer */
MUST_CHECK int state_copy_take(const struct cluster *c, struct proc_id id,
                               const char *const patterns[], char ret_folder[WORKDIR_PATH_MAX]);
/* Remove the copy, also after an error. */
void state_copy_remove(const struct cluster *c);
/* From now on, make the copies beside this file instead. */
void state_copy_beside(const char *file);

#endif
