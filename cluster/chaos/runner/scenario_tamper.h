/* scenario_tamper: the steps `drop`, `delay` and `duplicate`, which change Raft's messages that are
 * in flight in a simulation, or set a trap for another (cluster/sim/sim_traps.h). They take no
 * time. OUTCOME_NO, printed: there is no such message. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_TAMPER_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_TAMPER_H

#include "cluster/chaos/runner/scenario_step.h"

MUST_CHECK int scenario_tamper_drop(struct scenario_step_state *st);
MUST_CHECK int scenario_tamper_delay(struct scenario_step_state *st);
MUST_CHECK int scenario_tamper_duplicate(struct scenario_step_state *st);
/* What the `trap` of a step with `of` has caught, as the step's result. */
const char *scenario_tamper_result(const struct scenario_step_state *st, uint32_t trap,
                                   char ret[CLUSTER_STATUS_WHY_LEN]);

#endif
