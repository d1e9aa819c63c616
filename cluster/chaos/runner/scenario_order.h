/* scenario_order: the steps that give one process an order and go on, and what all steps with an
 * order share. In a simulation they take no time, unless they wait for an idle phone. Each function
 * prints why it cannot be done. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_ORDER_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_ORDER_H

#include "cluster/chaos/runner/scenario_step.h"

/* Survey the cluster, and make the node that is the step's target its `subject`. */
MUST_CHECK int scenario_order_aim(struct scenario_step_state *st);
/* Send an order to a node without waiting for its effect. A refusal that comes at once is an
 * error. */
MUST_CHECK int scenario_order_send(struct scenario_step_state *st, struct proc_id node,
                                   const struct msg *order);

MUST_CHECK int scenario_order_register(struct scenario_step_state *st);
MUST_CHECK int scenario_order_snapshot(struct scenario_step_state *st);
MUST_CHECK int scenario_order_recover(struct scenario_step_state *st);

#endif
