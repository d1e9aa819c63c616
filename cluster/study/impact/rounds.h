/* rounds: simulates the losses of a study, each with as many seeds as stable figures need. A round
 * is one seed: its warm-up, its baseline, and every loss that is due. */
#ifndef CLUSTER_STUDY_IMPACT_ROUNDS_H
#define CLUSTER_STUDY_IMPACT_ROUNDS_H

#include "cluster/study/impact/study.h"

/* These print every error except OUTCOME_INTERRUPTED, and keep partial results. */
MUST_CHECK int rounds_singles(struct study *s, const struct study_work *work);
/* These run one seed, without the repair: rounds_pairs for each pair of servers, and the other two
 * for each single loss. */
MUST_CHECK int rounds_pairs(struct study *s, const struct study_work *work);
MUST_CHECK int rounds_first_look(struct study *s, const struct study_work *work);
MUST_CHECK int rounds_trial(struct study *s, const struct study_work *work);

#endif
