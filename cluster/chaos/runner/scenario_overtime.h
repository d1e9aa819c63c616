/* scenario_overtime: the extra time of a step that calls have kept waiting beyond its limit. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_OVERTIME_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_OVERTIME_H

#include "cluster/chaos/runner/scenario_step.h"

/* For a step whose time `within` is up; 0 if calls are no excuse. Calls by hand never end, so this
 * hangs them up, says so in `st->detail`, and grants that time again. */
struct duration scenario_overtime_grant(struct scenario_step_state *st,
                                        const struct scenario_step *step, struct duration within);

#endif
