/* sweep_data: the results of a sweep for programs. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_DATA_H
#define CLUSTER_STUDY_SWEEP_SWEEP_DATA_H

#include "cluster/study/sweep/sweep.h"

/* The object of `rehome sweep --json`, a new reference. The keys of `charts` are file names. */
json_t *sweep_data_json(const struct sweep *s, json_t *charts);
/* A row for each trial that is done. */
void sweep_data_csv(FILE *out, const struct sweep *s);
/* The tables: a row for each of their rows and each shown figure. */
void sweep_data_summary(FILE *out, const struct sweep *s);

#endif
