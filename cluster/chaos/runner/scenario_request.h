/* scenario_request: the steps `write` and `read`, which ask one node about one forward. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_REQUEST_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_REQUEST_H

#include "cluster/chaos/runner/scenario_step.h"

/* Results as scenario_step_run. OUTCOME_TIMEOUT: a read did not give the value of its step. */
MUST_CHECK int scenario_request_write(struct scenario_step_state *st);
MUST_CHECK int scenario_request_read(struct scenario_step_state *st);

#endif
