/* chart: the drawings of the report as inline SVG: phones per node, and processes. */
#ifndef CLUSTER_WEB_PAGE_CHART_H
#define CLUSTER_WEB_PAGE_CHART_H

#include "cluster/judge/judgement/judged.h"
#include "cluster/web/page/legend.h"
#include "cluster/web/page/plot.h"

#include <stdio.h>

/* The colour of a node: a CSS variable of page_style. */
const char *chart_colour(struct proc_id node);
/* The zero of a chart of the whole run: the first fault, or else the start. */
int64_t chart_origin(const struct judged *judged);
/* Draw only the stacked devices per node, into an open SVG element, from CHART_TOP down. */
#define CHART_TOP    26
#define CHART_HEIGHT 190
void chart_stack(FILE *f, const struct judged *judged, struct plot_span s, struct legend *legend);
/* Devices in service per node, stacked, with faults, heals and PG switches. Times count from
 * `zero_us`. */
void chart_phones(FILE *f, const struct judged *judged, struct plot_span s, int64_t zero_us);
/* When each process was up. */
void chart_processes(FILE *f, const struct judged *judged);

#endif
