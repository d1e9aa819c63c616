/* stored_backup: takes a backup from the stored state of a cluster, and writes it. Functions print
 * their errors. */
#ifndef CLUSTER_LAB_STATE_STORED_BACKUP_H
#define CLUSTER_LAB_STATE_STORED_BACKUP_H

#include "cluster/lab/host/workdir.h"
#include "cluster/lab/state/backup.h"
#include "node/runtime/raft/raft_image.h"

/* Fill a backup from an image of this cluster. */
MUST_CHECK int stored_backup_extract(const struct cluster *c, const struct raft_image *image,
                                     struct backup *ret);
MUST_CHECK int stored_backup_save(const struct backup *b, const char *path);
/* Save a registry that is about to be replaced, in the cluster's folder. */
MUST_CHECK int stored_backup_save_before(const struct cluster *c, const struct backup *b,
                                         char ret_path[WORKDIR_PATH_MAX]);

#endif
