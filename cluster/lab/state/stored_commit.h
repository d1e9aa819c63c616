/* stored_commit: replaces the topology of a kept cluster, and what depends on it, as one step.
 *
 *     1. changing/ gets the carried state, and then a copy of the old topology.yaml.
 *     2. topology.yaml is replaced. This is the commit.
 *     3. Removed processes lose their keys and folders; those of sides move to removed/. The
 *        carried state moves into place.
 *     4. changing/ is removed.
 *
 * If `up` is killed, the next one compares the two topologies: it discards changing/ if they are
 * the same, and repeats step 3 otherwise. No process starts before step 4. Functions print their
 * errors. */
#ifndef CLUSTER_LAB_STATE_STORED_COMMIT_H
#define CLUSTER_LAB_STATE_STORED_COMMIT_H

#include "cluster/lab/state/stored_edit.h"
#include "node/runtime/raft/raft_image.h"

/* `kept_text` is that of the old topology.yaml. Without an image, Raft's state stays as it is. */
MUST_CHECK int stored_commit_make(const struct stored_edit *edit, const char *kept_text,
                                  const struct raft_image *carried_or_null);
/* Finish or discard a change that was interrupted. */
MUST_CHECK int stored_commit_resume(const struct cluster *last);
void stored_commit_discard(const struct cluster *c);

#endif
