/* scenario_lead: the steps `time_out` and `lead`, which choose who stands. Outcomes as
 * scenario_step_run. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_LEAD_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_LEAD_H

#include "cluster/chaos/runner/scenario_step.h"

MUST_CHECK int scenario_lead_time_out(struct scenario_step_state *st);
/* The leader hands over. In an exercise that has none, the target stands itself. */
MUST_CHECK int scenario_lead_take(struct scenario_step_state *st);

#endif
