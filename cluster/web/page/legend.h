/* legend: the key of a chart. The code that draws a mark adds its entry, so the two agree. */
#ifndef CLUSTER_WEB_PAGE_LEGEND_H
#define CLUSTER_WEB_PAGE_LEGEND_H

#include "node/base/topology.h"

#include <stdio.h>

#define LEGEND_MAX (NODES_MAX + 24) /* every node, every family of faults, and the fixed marks */

/* The entries are listed in this order. */
enum legend_shape { LEGEND_AREA, LEGEND_BAND, LEGEND_LINE, LEGEND_DASHES, LEGEND_SHAPES };

struct legend_entry {
    enum legend_shape shape;
    const char *colour, *text;
};

/* All zero at first. */
struct legend {
    uint32_t n;
    struct legend_entry at[LEGEND_MAX];
};

/* Add an entry, unless it is there already. Both strings are borrowed; `colour` is CSS. */
void legend_add(struct legend *l, enum legend_shape shape, const char *colour, const char *text);
void legend_write(FILE *f, const struct legend *l);

#endif
