/* sweep_text: the results of a sweep on the terminal. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_TEXT_H
#define CLUSTER_STUDY_SWEEP_SWEEP_TEXT_H

#include "cluster/study/sweep/sweep.h"

/* On stdout: a table for each part and figure, and the trials that are worth a look. */
void sweep_text_print(const struct sweep *s);

#endif
