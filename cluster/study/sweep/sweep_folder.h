/* sweep_folder: writes the folder of a sweep. sweep_stored reads it. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_FOLDER_H
#define CLUSTER_STUDY_SWEEP_SWEEP_FOLDER_H

#include "cluster/study/sweep/sweep.h"

/* Before the trials: make the folder, remove an earlier sweep's results from it, and write the
 * variants. Prints any error. */
MUST_CHECK int sweep_folder_begin(struct sweep *s);
/* After them: write all results. `*ret_json` is the object of `rehome sweep --json`, which the
 * caller releases; an error may leave it unchanged. Prints any error. */
MUST_CHECK int sweep_folder_end(const struct sweep *s, json_t **ret_json);

#endif
