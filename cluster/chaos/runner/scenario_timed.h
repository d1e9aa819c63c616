/* scenario_timed: the steps of an exercise that each have a time, `at`.
 *
 * Such a step comes at its time, whatever is under way, and waits for nothing. The election timers
 * run throughout. A step that cannot be done at its time is left out, so that the file can still be
 * played after a change of the code. The search of Raft draws such exercises. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_TIMED_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_TIMED_H

#include "cluster/chaos/runner/scenario_step.h"

/* Let the simulation run until that time, or until it is interrupted. */
void scenario_timed_reach(struct scenario_step_state *st, int64_t at_us);
/* The step `settled`. If the running servers are a healthy majority, they must elect a leader, and
 * all of them must catch up with it; else OUTCOME_TIMEOUT, and `why` says what is missing. */
MUST_CHECK int scenario_timed_settle(struct scenario_step_state *st);

#endif
