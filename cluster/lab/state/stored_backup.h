/* stored_backup: takes a backup from the stored state of a cluster, and reads and writes its file.
 * No function replaces a backup by a worse one. Functions print their errors. */
#ifndef CLUSTER_LAB_STATE_STORED_BACKUP_H
#define CLUSTER_LAB_STATE_STORED_BACKUP_H

#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/lab/state/backup.h"
#include "node/runtime/raft/raft_image.h"

/* Fill a backup from an image of this cluster. */
MUST_CHECK int stored_backup_extract(const struct cluster *c, const struct raft_image *image,
                                     struct backup *ret);
MUST_CHECK int stored_backup_load(const char *path, struct backup *ret);

/* Write the file that the user has named, as a whole.
 * Errors  OUTCOME_UNREACHABLE  the backup is incomplete, and the file exists
 *         OUTCOME_EXISTS       the file is a backup that this one is no successor of
 *         OUTCOME_IO           it cannot be read or written */
MUST_CHECK int stored_backup_save(const struct cluster *c, const struct backup *b,
                                  const char *path);
/* Save a registry that is about to be replaced, in the cluster's folder. It gets a name that no
 * other registry has there. */
MUST_CHECK int stored_backup_save_before(const struct cluster *c, const struct backup *b,
                                         char ret_path[WORKDIR_PATH_MAX]);
/* Note that the cluster goes on from this backup, so that its own may replace that one. */
void stored_backup_note_restored(const struct cluster *c, const struct backup *b);
/* Note that a new era has given up the entries between these two, so that no backup of them is
 * replaced. */
void stored_backup_note_given_up(const struct cluster *c, uint64_t from, uint64_t to);

#endif
