/* sweep_page: the results of a sweep as one offline page, without scripts. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_PAGE_H
#define CLUSTER_STUDY_SWEEP_SWEEP_PAGE_H

#include "cluster/study/sweep/sweep.h"

/* Adds each chart to the object `charts`: the text of an SVG file, under that file's name. */
void sweep_page_write(FILE *out, const struct sweep *s, json_t *charts);

#endif
