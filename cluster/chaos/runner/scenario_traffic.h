/* scenario_traffic: the steps that wait for calls, or stop them. Outcomes as scenario_step_run. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_TRAFFIC_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_TRAFFIC_H

#include "cluster/chaos/runner/scenario_step.h"

/* The step `traffic`. A simulated `given` also goes on if calls are made, but none is answered. */
MUST_CHECK int scenario_traffic_await(struct scenario_step_state *st);
/* The step `traffic_off`. */
MUST_CHECK int scenario_traffic_stop(struct scenario_step_state *st);
/* Before a fault: wait, at most for the step's time, until a call is being set up. Only the first
 * fault waits, and only if the site has agent calls. */
void scenario_traffic_await_setup(struct scenario_step_state *st);

#endif
