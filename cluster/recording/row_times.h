/* row_times: dates the call records of a run, which have a PG's wall-clock time, on the clock of
 * its events. */
#ifndef CLUSTER_RECORDING_ROW_TIMES_H
#define CLUSTER_RECORDING_ROW_TIMES_H

#include "cluster/recording/load.h"

/* Convert `at_us` of every row; the events are loaded already. A row that belongs to an earlier
 * life of the cluster, or to another part of a trimmed run, gets LIVES_BEFORE. */
void row_times_convert(struct load *load);

#endif
