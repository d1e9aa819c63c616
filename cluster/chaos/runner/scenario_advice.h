/* scenario_advice: what a scenario file must change, so that a step of it can succeed. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_ADVICE_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_ADVICE_H

#include "cluster/chaos/runner/scenario_step.h"

/* Before the first step, warn of what the site cannot give the steps. */
void scenario_advice_foresee(const struct scenario_step_state *st);
/* A sentence for a step that has just timed out, or else was impossible; "" if the file has no part
 * in that. The verdict overrules it if the timers were too short (short_timers.h). */
const char *scenario_advice_for(const struct scenario_step_state *st,
                                const struct scenario_step *step, bool timed_out);

#endif
