/* sweep_page: the results of a sweep as one offline page, without scripts. */
#ifndef CLUSTER_CONTROL_SWEEP_SWEEP_PAGE_H
#define CLUSTER_CONTROL_SWEEP_SWEEP_PAGE_H

#include "cluster/control/sweep/sweep.h"

void sweep_page_write(FILE *out, const struct sweep *s);

#endif
