/* plot: the parts that all time charts share: x coordinates, the axis and curves. */
#ifndef CLUSTER_WEB_PAGE_PLOT_H
#define CLUSTER_WEB_PAGE_PLOT_H

#include "cluster/judge/judgement/run_figures.h"

#include <stdio.h>

#define PLOT_WIDTH   1000
#define PLOT_LEFT    72
#define PLOT_COLUMNS (PLOT_WIDTH - PLOT_LEFT - 12)
#define PLOT_LETTER  7 /* approximate width of a letter */

struct plot_span {
    int64_t from, until;
};

/* A quantity that varies over time. */
enum plot_level { PLOT_PHONES, PLOT_AGENTS, PLOT_TALKS, PLOT_LEVELS };

struct plot_curve {
    int64_t of[PLOT_COLUMNS + 1];
    int64_t most;
    int first, last; /* the columns that the run covers */
};

int plot_x(struct plot_span s, int64_t at);
/* The moment that a column shows. */
int64_t plot_time(struct plot_span s, int column);
/* Draw the axis at height `y`, with grid lines up to `top`. Its times count from `zero`. */
void plot_axis(FILE *f, struct plot_span s, int64_t zero, int y, int top);
/* Write a label left of the chart; a long one is squeezed. */
void plot_label(FILE *f, int y, const char *text);
/* Phones and gateways in service, agents in service, or parties who talk. */
void plot_count(const struct history *h, const struct run_figures *figures, enum plot_level level,
                struct plot_span s, struct plot_curve *ret);
/* Draw the curve with 0 at height `y` and its maximum at `top`; `style` is CSS. */
void plot_draw(FILE *f, const struct plot_curve *curve, int y, int top, const char *style);

#endif
