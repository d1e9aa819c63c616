/* bands: one chart of a period with many faults. The faults are bands, in one lane per process,
 * above the phones by node, the calls, the agents, the leader and the active PG side. */
#ifndef CLUSTER_WEB_PAGE_BANDS_H
#define CLUSTER_WEB_PAGE_BANDS_H

#include "cluster/web/page/chart.h"

/* Each band links to the element `fault-N` of the page. Times count from the first fault. */
void bands_draw(FILE *f, const struct judged *judged, struct plot_span s);

#endif
