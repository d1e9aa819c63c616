/* sweep_labels: the label of each value of a sweep, which is the value as it was understood. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_LABELS_H
#define CLUSTER_STUDY_SWEEP_SWEEP_LABELS_H

#include "cluster/study/sweep/sweep.h"

/* Fill `shown` of a part whose variants were made from `tree`. A value that was understood in a way
 * that may surprise adds a doubt. */
void sweep_labels_make(struct sweep *s, struct sweep_part *part, const json_t *tree);

#endif
