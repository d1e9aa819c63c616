/* scenario_frame: the steps, the target and the triggers that a file gets if it leaves them out. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_FRAME_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_FRAME_H

#include "cluster/chaos/scenario/scenario.h"

/* Give `s` every part that it lacks. `path` is that of its file, and yields its name. */
void scenario_frame_complete(struct scenario *s, const char *path);

#endif
