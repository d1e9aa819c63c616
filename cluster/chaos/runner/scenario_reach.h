/* scenario_reach: which Raft servers can talk to which, and who leads, by the last survey and the
 * faults of the steps. Each uint64_t is a proc_set. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_REACH_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_REACH_H

#include "cluster/chaos/runner/scenario_step.h"

/* The members that run. */
uint64_t scenario_reach_running(const struct scenario_step_state *st);
/* Those that get its messages, and itself; none if it does not run. */
uint64_t scenario_reach_listeners(const struct scenario_step_state *st, struct proc_id node);
/* Those with which it can exchange messages, and itself; none if it does not run. */
uint64_t scenario_reach(const struct scenario_step_state *st, struct proc_id node);
/* The voters that reach a majority. */
uint64_t scenario_reach_electable(const struct scenario_step_state *st);
/* Those who believe that they lead. */
uint64_t scenario_reach_leaders(const struct scenario_step_state *st);
/* The leader that has a majority in its term; none if there is none. */
struct proc_id scenario_reach_true_leader(const struct scenario_step_state *st);

#endif
