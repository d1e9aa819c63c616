/* chart: the drawings of the report as inline SVG: phones per node, anatomy, processes. */
#ifndef CLUSTER_PAGE_CHART_H
#define CLUSTER_PAGE_CHART_H

#include "cluster/page/plot.h"
#include "cluster/recording/judged.h"

#include <stdio.h>

/* The colour of a node: a CSS variable of page_style. */
const char *chart_colour(struct proc_id node);
/* The legend for the colours of the next two drawings. */
void chart_legend(FILE *f, const struct judged *judged);
/* Draw only the stacked devices per node, into an open SVG element, from CHART_TOP down. */
#define CHART_TOP    26
#define CHART_HEIGHT 190
void chart_stack(FILE *f, const struct judged *judged, struct plot_span s);
/* Devices in service per node from..until, stacked, with faults, heals and PG switches. */
void chart_phones(FILE *f, const struct judged *judged, int64_t from, int64_t until);
/* Draw one bar for each phase of the failover; nothing if there was no fault. */
void chart_anatomy(FILE *f, const struct judged *judged);
/* When each process was up. */
void chart_processes(FILE *f, const struct judged *judged);

#endif
