/* scenario_frame: the steps, the target and the triggers that a file gets if it leaves them out. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_FRAME_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_FRAME_H

#include "cluster/chaos/scenario/scenario.h"

/* Give `s` every part that it lacks. `path` is that of its file, and yields its name. */
void scenario_frame_complete(struct scenario *s, const char *path);

/* These make scenarios that have no file. The caller frees them with scenario_file_free. */

/* That of `rehome chaos` without its faults. */
struct scenario *scenario_frame_chaos(void);
/* That of a seed of `rehome sim`: an exact scenario that waits for nothing. The caller gives it a
 * site, and sets the times of its steps. */
struct scenario *scenario_frame_seed(void);
/* That of `rehome open --sim`: a healthy cluster, and Raft messages that can be seen. */
struct scenario *scenario_frame_classroom(void);
/* The five safety properties of the Raft paper, which every exercise promises. */
const struct promise *scenario_frame_safety(size_t *ret_n);

#endif
