/* against_page: the comparison of two sweeps as one offline page, without scripts. */
#ifndef CLUSTER_STUDY_SWEEP_AGAINST_PAGE_H
#define CLUSTER_STUDY_SWEEP_AGAINST_PAGE_H

#include "cluster/study/sweep/against.h"

void against_page_write(FILE *out, const struct against *c);

#endif
