/* sweep_charts: the two kinds of chart of a sweep, each for one figure of one part. */
#ifndef CLUSTER_STUDY_SWEEP_SWEEP_CHARTS_H
#define CLUSTER_STUDY_SWEEP_SWEEP_CHARTS_H

#include "cluster/study/sweep/graph.h"
#include "cluster/study/sweep/sweep.h"

struct sweep_chart {
    const struct sweep *sweep;
    const struct sweep_part *part;
    uint32_t figure;
};

/* The figure against the part's first setting, which must exist. */
void sweep_charts_trend(const struct sweep_chart *c, struct graph *ret);
/* A cumulative distribution for each value of the first setting, at the nth value of the second. */
void sweep_charts_distribution(const struct sweep_chart *c, uint32_t nth, struct graph *ret);
/* The chance that a read sees a write, over the time since its acknowledgement: the t-visibility of
 * "Probabilistically Bounded Staleness" (Bailis and others, 2012). `nth` is as for the
 * distribution. Returns false, and no graph, if it would show no stale read. */
bool sweep_charts_freshness(const struct sweep_chart *c, uint32_t nth, struct graph *ret);

#endif
