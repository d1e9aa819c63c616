/* raft_rescue: `rehome raft backup`, `restore` and `recover`. Each works on a cluster that runs or
 * is down, and returns the exit code. */
#ifndef CLUSTER_COMMAND_RAFT_RESCUE_H
#define CLUSTER_COMMAND_RAFT_RESCUE_H

#include "cluster/lab/query/cluster_view.h"

int raft_rescue_backup(const struct options *o, const struct view *s);
int raft_rescue_restore(const struct options *o, const struct view *s);
/* `agreed`: do not ask, even on a terminal. */
int raft_rescue_recover(const struct options *o, const struct view *s, bool agreed);

#endif
