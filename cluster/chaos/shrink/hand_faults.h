/* hand_faults: the faults that a run has logged, as a scenario. It is for runs that had none, such
 * as those with `rehome kill` and `rehome partition`. */
#ifndef CLUSTER_CHAOS_SHRINK_HAND_FAULTS_H
#define CLUSTER_CHAOS_SHRINK_HAND_FAULTS_H

#include "cluster/chaos/scenario/scenario.h"
#include "cluster/judge/judgement/judged.h"

/* Each returns a scenario without a topology, which the caller frees with scenario_file_free. */

/* All faults as a list, at their times. One that was never undone lasts until the run's end. */
struct scenario *hand_faults_list(const struct judged *j);
/* A list heals each of its faults, so it cannot repeat a run that failed for lack of a heal. This
 * scenario makes the lasting faults by steps, and ends with them. NULL if there are none. */
struct scenario *hand_faults_unhealed(const struct judged *j);

#endif
