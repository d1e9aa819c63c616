/* scenario_members: the steps `add`, `remove` and `promote`. Each prints why it cannot be done.
 *
 * A simulated exercise gives one leader one order (cluster/sim/sim_orders.h). Elsewhere an operator
 * asks whoever leads until the change is made, as `rehome raft add` does. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_MEMBERS_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_MEMBERS_H

#include "cluster/chaos/runner/scenario_step.h"

/* These only begin the change. */
MUST_CHECK int scenario_members_add(struct scenario_step_state *st);
MUST_CHECK int scenario_members_remove(struct scenario_step_state *st);
MUST_CHECK int scenario_members_promote(struct scenario_step_state *st);
/* Wait until the change that the current step has begun is committed, or has failed. */
MUST_CHECK int scenario_members_await(struct scenario_step_state *st);
/* How far the `order` of a step has come, as the step's result. */
const char *scenario_members_result(const struct scenario_step_state *st, uint32_t order,
                                    char ret[CLUSTER_STATUS_WHY_LEN]);

#endif
