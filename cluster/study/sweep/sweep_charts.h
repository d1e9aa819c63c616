/* sweep_charts: the charts of a sweep, each for one figure of one part. */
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
/* The figure against the rate of writes that was reached, if sweep_charts_is_of_load. */
void sweep_charts_load(const struct sweep_chart *c, struct graph *ret);
/* A cumulative distribution for each value of the first setting, at the nth value of the second. */
void sweep_charts_distribution(const struct sweep_chart *c, uint32_t nth, struct graph *ret);
/* The chance that a read sees a write, over the time since its acknowledgement: the t-visibility of
 * "Probabilistically Bounded Staleness" (Bailis and others, 2012). `nth` is as for the
 * distribution. Returns false, and no graph, if it would show no stale read. */
bool sweep_charts_freshness(const struct sweep_chart *c, uint32_t nth, struct graph *ret);

/* -- What the charts of a comparison share with these. -- */

/* Give the x axis a tick for each value. Numbers stand to scale if they rise and have room, unless
 * the part has `named` them. Returns whether a line may join the values. */
bool sweep_charts_ticks(struct graph *g, const struct setting *axis, bool named);
/* Whether the figure is a writer's wait, and the setting makes the load. */
bool sweep_charts_is_of_load(const char *setting, uint32_t figure);
/* Put the rate on the x axis, and into the title. */
void sweep_charts_frame_load(struct graph *g);
/* Put shares on the y axis. */
void sweep_charts_frame_shares(struct graph *g);
/* Make the last series a cumulative distribution. The shares are of all played trials, so it ends
 * below 100 % if some lack the figure. */
void sweep_charts_steps(struct graph *g, const int64_t *sorted, uint32_t n, uint32_t played,
                        double per_unit);

#endif
