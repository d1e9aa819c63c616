/* stored_undo: the commands that take back an edit of a kept cluster's topology, and the files that
 * they need. They are noted before the commit, so they outlast an `up` that fails or is killed. */
#ifndef CLUSTER_LAB_STATE_STORED_UNDO_H
#define CLUSTER_LAB_STATE_STORED_UNDO_H

#include "cluster/lab/state/backup.h"
#include "cluster/lab/state/stored_edit.h"

/* Save the old topology, `kept_text`, and the old registry if the `changes` remove forwards.
 * Prints any error. */
MUST_CHECK int stored_undo_prepare(const struct stored_edit *edit, const char *kept_text,
                                   const json_t *changes, const struct backup *registry);
/* The undo of the edit that made the stored topology; false if it has been forgotten. */
bool stored_undo_find(const struct cluster *c, char ret[ADVICE_MAX]);
/* For an `up` that has succeeded, and has printed the undo. */
void stored_undo_forget(const struct cluster *c);

#endif
