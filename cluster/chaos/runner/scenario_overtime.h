/* scenario_overtime: the extra time of a step that calls have kept waiting beyond its limit. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_OVERTIME_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_OVERTIME_H

#include "cluster/chaos/runner/scenario_step.h"

/* What a step waits for, as far as calls decide how long that takes. */
enum scenario_overtime_calls {
    SCENARIO_OVERTIME_NONE,
    SCENARIO_OVERTIME_ANY_CALL, /* a call of any kind */
    SCENARIO_OVERTIME_ROUTED,   /* a call that the controller routes */
    SCENARIO_OVERTIME_LAST_CALL /* the end of the calls that its condition notes */
};

/* Record that calls keep the current step waiting at this moment. */
void scenario_overtime_note_calls(struct scenario_step_state *st);
/* Raise the `overtime` of the current step, now that its time is up. Returns false if it has had
 * all that it may get. On real processes this hangs up the calls that were dialled by hand, because
 * they never end by themselves. */
bool scenario_overtime_extend(struct scenario_step_state *st, enum scenario_overtime_calls calls);

#endif
