/* scenario_pace: when the steps of an exercise begin, in a cluster that has only Raft.
 *
 * An exercise tells its steps as a textbook does: each has had its effect before the next. So a
 * step waits for the election or the replication that the one before it has begun. Nothing waits
 * beside a step that takes time into its own hands, such as `look_on` or `drop`. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_PACE_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_PACE_H

#include "cluster/chaos/runner/scenario_step.h"

/* Let the time pass that must pass before the step. A lesson or an action sets its own pace. */
void scenario_pace_await(struct scenario_step_state *st, const struct scenario_step *step);
/* Wait only for the leader that the step needs. That is for given logs on a site with phones, where
 * the steps begin before any election too. */
void scenario_pace_await_leader(struct scenario_step_state *st, const struct scenario_step *step);
/* The step `time_out`; `cluster_status` must be fresh. Prints any error. */
MUST_CHECK int scenario_pace_time_out(struct scenario_step_state *st, struct proc_id node);
/* The step `lead`, which holds an election if nobody can hand over. Outcomes as
 * scenario_step_run. */
MUST_CHECK int scenario_pace_lead(struct scenario_step_state *st, const struct scenario_step *step,
                                  int64_t until_us);
/* The step `settled`: until a leader and all that it reaches have committed the same log, or it is
 * clear that none can. It never times out; `detail` says how it ended. */
MUST_CHECK int scenario_pace_settle(struct scenario_step_state *st, int64_t until_us);

#endif
