/* sim_merge: merges the events, call legs and database rows of a simulated run into the history
 * that the checkers read. For sim_world.c only. */
#ifndef CLUSTER_SIM_SIM_MERGE_H
#define CLUSTER_SIM_SIM_MERGE_H

#include "cluster/sim/sim_proc.h"

/* Implements sim_world_past. */
size_t sim_merge_past(struct sim_history *r, size_t most);
/* Implements sim_world_history. `procs` is indexed by process id. */
void sim_merge_history(struct sim_shared *shared, struct sim_proc *const *procs,
                       struct history *ret_history, struct history_row **ret_rows);

#endif
