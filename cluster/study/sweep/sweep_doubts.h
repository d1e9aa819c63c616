/* sweep_doubts: the signs that a sweep has not played what its user meant. They are only warnings,
 * because each may be intended. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_DOUBTS_H
#define CLUSTER_STUDY_SWEEP_SWEEP_DOUBTS_H

#include "cluster/study/sweep/sweep.h"

/* Add a line to `doubts`, unless it is there. */
__attribute__((format(printf, 2, 3))) void sweep_doubts_add(struct sweep *s, const char *format,
                                                            ...);
/* After the trials: values that made no difference, rows whose figures have another bound than
 * they seem to have, and expected failures of unknown checks. */
void sweep_doubts_find(struct sweep *s);

#endif
