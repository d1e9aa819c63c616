/* scenario_order: the steps that give Raft one order and go on: a timeout, a write, a registration,
 * a snapshot, a change of members, or a change to messages in flight. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_ORDER_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_ORDER_H

#include "cluster/chaos/runner/scenario_step.h"

/* In a simulation this takes no time, unless it waits for an answer or an idle phone. Prints why
 * it cannot be done. */
MUST_CHECK int scenario_order_give(struct scenario_step_state *state,
                                   const struct scenario_step *step);
/* The step `lead`. Outcomes as scenario_step_run. */
MUST_CHECK int scenario_order_lead(struct scenario_step_state *st, const struct scenario_step *step,
                                   int64_t until_us);

#endif
