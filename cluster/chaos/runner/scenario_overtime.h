/* scenario_overtime: the extra time of a step that calls have kept waiting beyond its limit. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_OVERTIME_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_OVERTIME_H

#include "cluster/chaos/runner/scenario_step.h"

/* What a step waits for, as far as calls decide how long that takes. */
enum scenario_overtime_calls {
    SCENARIO_OVERTIME_NONE,
    SCENARIO_OVERTIME_ANY_CALL,  /* a call of any kind */
    SCENARIO_OVERTIME_ROUTED,    /* a call that the controller routes */
    SCENARIO_OVERTIME_PRESERVED, /* the end of the preserved calls */
    /* The end of all calls: a preserved one keeps its agent logged out, and any call keeps its
     * gateway from home. */
    SCENARIO_OVERTIME_LAST_CALL
};

/* How much longer the current step may wait, now that its time is up. On real processes this hangs
 * up the calls that were dialled by hand, because they never end by themselves. */
struct duration scenario_overtime_grant(struct scenario_step_state *st,
                                        enum scenario_overtime_calls calls);

#endif
