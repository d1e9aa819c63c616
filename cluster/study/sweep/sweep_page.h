/* sweep_page: the results of a sweep as one offline page, without scripts. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_PAGE_H
#define CLUSTER_STUDY_SWEEP_SWEEP_PAGE_H

#include "cluster/study/sweep/sweep.h"

void sweep_page_write(FILE *out, const struct sweep *s);

#endif
