/* scenario_workload: starts and ends the workload (node/process/workload.h), which the first
 * recorder runs, or the simulation. A scenario without writes and reads is left alone. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_WORKLOAD_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_WORKLOAD_H

#include "cluster/chaos/runner/scenario_step.h"

/* Whether the writes go on after the list of faults, until the end of `then`. */
bool scenario_workload_spans_steps(const struct scenario_step_state *st);
/* Begin the writes, unless they run. If no recorder obeys, this says so, and the run goes on. */
void scenario_workload_begin(struct scenario_step_state *st);
/* For a written scenario, begin them, and wait until their even schedule starts. A random scenario
 * has bursts, which begin with its faults. */
void scenario_workload_lead_in(struct scenario_step_state *st);
/* Stop the writes. The keys are read back and deleted in the background. */
void scenario_workload_end(struct scenario_step_state *st);
/* The same, but wait until that is over. */
void scenario_workload_await(const struct scenario_step_state *st);

#endif
