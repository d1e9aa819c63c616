/* scenario_traffic: whether the fleets have the calls that a step wants a fault to meet. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_TRAFFIC_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_TRAFFIC_H

#include "cluster/chaos/runner/scenario_step.h"

/* The condition of the step `traffic`; `why` says what is missing. A small site may never reach the
 * step's number of legs, so one leg is enough once the time is up. */
bool scenario_traffic_is_up(struct scenario_step_state *st, const struct scenario_step *step,
                            bool time_is_up);
/* Whether a simulated run goes on, although its step `traffic` under `given` has waited in vain. On
 * some sites nobody ever answers, for example with `fickle_percent: 100`. A fault meets calls there
 * too, and the checks judge whether those should have been answered. */
bool scenario_traffic_is_unanswered(struct scenario_step_state *st);
/* Whether a call is being set up at this moment. */
bool scenario_traffic_has_setup(struct scenario_step_state *st);

#endif
