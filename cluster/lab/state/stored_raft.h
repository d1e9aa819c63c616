/* stored_raft: the state of Raft after an edit of the topology: its members and its registry. */
#ifndef CLUSTER_LAB_STATE_STORED_RAFT_H
#define CLUSTER_LAB_STATE_STORED_RAFT_H

#include "cluster/lab/state/backup.h"
#include "cluster/lab/state/stored_edit.h"
#include "node/runtime/raft/raft_image.h"

/* Make the image that the nodes must install, or refuse the edit. Changes no file, and prints any
 * error.
 *
 * changes      gets the changes of the members, and the forwards that go
 * ret_carried  unchanged if the stored state fits the new topology as it is
 * ret_before   the stored registry, if there is an image */
MUST_CHECK int stored_raft_carry(const struct stored_edit *edit, json_t *changes,
                                 struct raft_image *ret_carried, struct backup *ret_before);

#endif
