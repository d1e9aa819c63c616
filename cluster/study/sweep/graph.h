/* graph: series of points on two axes, as an SVG picture that needs no style sheet, so that it can
 * be saved and put on a slide. The charts of a run (cluster/web/page/plot.h) have only a time axis,
 * and take their colours and legends from their page. */
#ifndef CLUSTER_STUDY_SWEEP_GRAPH_H
#define CLUSTER_STUDY_SWEEP_GRAPH_H

#include <stdint.h>
#include <stdio.h>

#define GRAPH_TEXT_LEN  256
#define GRAPH_TICKS_MAX 32
#define GRAPH_INK       UINT32_MAX       /* as a colour: that of the text */
#define GRAPH_SOFT      (UINT32_MAX - 1) /* and that of the axes */

/* With GRAPH_BARS, each pair of points is the two ends of an error bar. */
enum graph_line { GRAPH_NO_LINE, GRAPH_SOLID, GRAPH_THIN, GRAPH_DASHED, GRAPH_STEPS, GRAPH_BARS };
enum graph_mark {
    GRAPH_NO_MARK,
    GRAPH_DOT,
    GRAPH_RING,
    GRAPH_DIAMOND,
    GRAPH_SQUARE,
    GRAPH_CROSS,
    GRAPH_DASH,
    GRAPH_TRIANGLE
};
/* The narrow form is for a phone. It lacks the titles, which the page can wrap. */
enum graph_form { GRAPH_WIDE, GRAPH_NARROW };

struct graph_style {
    uint32_t colour; /* an index; the palette repeats */
    enum graph_line line;
    enum graph_mark mark;
    double shift; /* pixels to the right, so that equal series do not hide each other */
};

struct graph_point {
    double x, y; /* neither is negative */
};

struct graph_series {
    struct graph_style style;
    char label[GRAPH_TEXT_LEN]; /* "": it is not in the legend */
    struct graph_point *points;
    size_t n, room;
};

/* Without ticks, an axis fits itself to the points, and is logarithmic if they spread widely. */
struct graph_axis {
    char title[GRAPH_TEXT_LEN];
    bool linear; /* however they spread */
    uint32_t ticks_n;
    struct {
        double at; /* ascending */
        char label[GRAPH_TEXT_LEN];
    } ticks[GRAPH_TICKS_MAX];
};

/* All zero at first. */
struct graph {
    char title[GRAPH_TEXT_LEN], subtitle[GRAPH_TEXT_LEN];
    struct graph_axis x, y;
    struct graph_series *series;
    size_t n;
};

void graph_tick(struct graph_axis *axis, double at, const char *label);
/* Begin a series. One without points is only an entry of the legend. */
void graph_series(struct graph *g, struct graph_style style, const char *label);
/* Add a point to the last series. */
void graph_point(struct graph *g, double x, double y);
void graph_write(const struct graph *g, enum graph_form form, FILE *out);
void graph_deinit(struct graph *g);

#endif
