/* scenario_request: the steps `write` and `read`, which ask one node about one forward. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_REQUEST_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_REQUEST_H

#include "cluster/chaos/runner/scenario_step.h"

/* Results as scenario_step_run. OUTCOME_TIMEOUT: a read did not give the value of its step. */
MUST_CHECK int scenario_request_write(struct scenario_step_state *st,
                                      const struct scenario_step *step, struct proc_id node);
MUST_CHECK int scenario_request_read(struct scenario_step_state *st,
                                     const struct scenario_step *step, struct proc_id node);
/* Send an order to a node without waiting for its effect. A refusal that comes at once is printed,
 * and returned as an error. */
MUST_CHECK int scenario_request_send(struct scenario_step_state *st, struct proc_id node,
                                     const struct msg *order);

#endif
