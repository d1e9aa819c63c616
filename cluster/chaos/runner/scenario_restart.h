/* scenario_restart: the steps that a step `restart` stands for. It breaks and heals one process
 * after the other, and each time waits until all that the site has is back. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_RESTART_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_RESTART_H

#include "cluster/chaos/runner/scenario_step.h"

#define SCENARIO_RESTART_PARTS 7 /* for each process, at most */

/* The compiled steps for one process, as far as they can succeed after the steps so far. Returns
 * how many there are: none for a process that is not restarted. */
uint32_t scenario_restart_parts(const struct scenario_step_state *st,
                                const struct scenario_step *restart, struct proc_id proc,
                                struct scenario_step ret[SCENARIO_RESTART_PARTS]);

#endif
