/* metrics: a board in the text format of Prometheus. Counters begin with `rehome up`. */
#ifndef CLUSTER_LIVE_METRICS_H
#define CLUSTER_LIVE_METRICS_H

#include "cluster/live/board.h"

#include <stdio.h>

void metrics_write(FILE *f, const struct board *b, int64_t at_us);

#endif
