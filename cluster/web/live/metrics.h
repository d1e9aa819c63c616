/* metrics: the state of a site in the text format of Prometheus. Counters begin with `rehome
 * up`. */
#ifndef CLUSTER_WEB_LIVE_METRICS_H
#define CLUSTER_WEB_LIVE_METRICS_H

#include "cluster/judge/figures/site_procs.h"

#include <stdio.h>

void metrics_write(FILE *f, const struct site_state *s, int64_t at_us);

#endif
