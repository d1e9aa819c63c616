/* sweep_kept: the trials of a sweep as they are kept in its folder, for --from.
 *
 * Only the build that wrote the file reads it, so a trial is a list in the order of this build's
 * fields and figures. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_KEPT_H
#define CLUSTER_STUDY_SWEEP_SWEEP_KEPT_H

#include "cluster/study/sweep/sweep.h"

void sweep_kept_write(FILE *out, const struct sweep *s);
/* Fill in the trials that the folders of --from have. Errors as parts_read. */
MUST_CHECK int sweep_kept_take(struct sweep *s);

#endif
