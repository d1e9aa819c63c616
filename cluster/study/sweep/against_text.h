/* against_text: the comparison of two sweeps on the terminal. */
#ifndef CLUSTER_STUDY_SWEEP_AGAINST_TEXT_H
#define CLUSTER_STUDY_SWEEP_AGAINST_TEXT_H

#include "cluster/study/sweep/against.h"

/* On stdout: the notes, and a table for each part and figure. */
void against_text_print(const struct against *c);

#endif
