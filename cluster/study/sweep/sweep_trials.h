/* sweep_trials: plays and judges the trials of a sweep: the simulated ones on all cores, and then
 * the real ones, one at a time so that they do not disturb each other's times. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_TRIALS_H
#define CLUSTER_STUDY_SWEEP_SWEEP_TRIALS_H

#include "cluster/study/sweep/sweep.h"

/* Whether the real backend, if there is one, can play all rows. Prints any error. */
MUST_CHECK int sweep_trials_check(const struct sweep *s);
/* Make room for the trials of a planned sweep. Release it with sweep_trials_free. */
void sweep_trials_new(struct sweep *s);
/* Play those that are not done. Returns OUTCOME_DONE if all were played, whatever their verdicts.
 * Otherwise it prints why not, and `s->trials` has those that are done. */
MUST_CHECK int sweep_trials_play(struct sweep *s);
void sweep_trials_free(struct sweep *s);

#endif
