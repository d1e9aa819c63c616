/* raft_rescue: `rehome raft restore` and `recover`, which replace the registry. Each works on a
 * cluster that runs or is down, needs a yes, first saves the newest registry that it can read, and
 * returns the exit code. */
#ifndef CLUSTER_COMMAND_RAFT_RESCUE_H
#define CLUSTER_COMMAND_RAFT_RESCUE_H

#include "cluster/lab/query/cluster_view.h"

/* `agreed`: the user has given --yes. */
int raft_rescue_restore(const struct options *o, const struct view *s, bool agreed);
int raft_rescue_recover(const struct options *o, const struct view *s, bool agreed);

#endif
