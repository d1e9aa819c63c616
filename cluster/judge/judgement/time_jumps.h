/* time_jumps: what a verdict may say after a machine was suspended, or restored from a snapshot.
 *
 * The processes of such a machine notice nothing, so no event marks the fault, and their events
 * around it have wrong times. A restored machine has also forgotten what it acknowledged, which no
 * protocol of the cluster is meant to survive. A violation then proves no bug. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_TIME_JUMPS_H
#define CLUSTER_JUDGE_JUDGEMENT_TIME_JUMPS_H

#include "cluster/judge/check/check.h"
#include "cluster/judge/reader/run_clock.h"

#define TIME_JUMPS_CHECK    "TIME-JUMP"
#define TIME_JUMPS_TEXT_LEN 192

/* Make the failures that a jump can explain inconclusive. If there was one, or a machine went back
 * in time, add a result that the run needs and that names the cause. */
void time_jumps_judge(const struct topology *topology, const struct run_clocks *clocks,
                      struct check_result results[CHECK_RESULTS_MAX], size_t *n);
/* A sentence without its full stop about the gravest jump; "" if there was none. */
const char *time_jumps_text(const struct topology *topology, const struct run_clocks *clocks,
                            char ret[TIME_JUMPS_TEXT_LEN]);

#endif
