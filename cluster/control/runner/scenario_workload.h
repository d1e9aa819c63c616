/* scenario_workload: starts and ends the workload of writes (node/process/workload.h), which the
 * first recorder runs, or the simulation. A scenario without writes is left alone. */
#ifndef CLUSTER_CONTROL_RUNNER_SCENARIO_WORKLOAD_H
#define CLUSTER_CONTROL_RUNNER_SCENARIO_WORKLOAD_H

#include "cluster/control/runner/scenario_step.h"

/* If no recorder obeys, this says so, and the run goes on. */
void scenario_workload_begin(const struct scenario_step_state *st);
/* Stop the writes. The keys are read back and deleted in the background. */
void scenario_workload_end(const struct scenario_step_state *st);
/* The same on real processes, but wait until that is over. */
void scenario_workload_await(const struct scenario_step_state *st);

#endif
