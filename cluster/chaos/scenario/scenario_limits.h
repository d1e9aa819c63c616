/* scenario_limits: where a scenario's simulated faults are known to differ from real ones.
 * tests/bench/twin.py measures that, and accepts no difference that has no note here. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_LIMITS_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_LIMITS_H

#include "cluster/chaos/scenario/scenario.h"

#include <stdio.h>

/* Print one line for each limit that the faults meet. `trigger` may be NULL: the default. */
void scenario_limits_note(const struct scenario *s, const struct scenario_trigger *trigger,
                          FILE *out);

#endif
