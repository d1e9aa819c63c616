/* bands: a stretch of a run with many faults in one drawing: the faults as bands, a lane for each
 * process, over phones by node, calls, agents, the leader and the active PG side. */
#ifndef CLUSTER_RECORDING_BANDS_H
#define CLUSTER_RECORDING_BANDS_H

#include "cluster/recording/chart.h"

void bands_legend(FILE *f);
/* A band leads to the element `fault-N` of the page. Times count from the first fault. */
void bands_draw(FILE *f, const struct judged *judged, struct plot_span s);

#endif
