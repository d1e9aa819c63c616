#include "cluster/web/page/lanes.h"

#include "cluster/judge/figures/fault_words.h"
#include "cluster/web/page/chart.h"
#include "cluster/web/page/page.h"
#include "node/base/design.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#define DIGITS      4  /* of a workload's content */
#define STEP        9  /* between two events */
#define ROW         22 /* the height of a bar, with its gap */
#define LANE_GAP    6
#define FAULT_ROW   16
#define AXIS        24
#define NAMES_WIDTH 58
#define TICK_GAP    90
#define FAULTS_MAX  8 /* in one timeline */
#define LABEL_LEN   (LANES_VALUE_LEN + 16)

/* A stretch on the axis: a request or a fault. */
struct bar {
    const struct request *request;
    const struct site_fault *fault;
    int from, until;
    int row; /* within its lane, or among the faults */
};

/* The beginning or end of a bar. */
struct point {
    int64_t at_us;
    uint64_t order;
    bool ends;
    struct bar *bar;
    int x;
};

struct layout {
    const struct lanes *lanes;
    struct bar *bars; /* the requests, and then the faults */
    size_t bars_n;
    struct point *points;
    size_t points_n;
    uint64_t nodes;
    int rows[PROCS_MAX + 1], top[PROCS_MAX + 1]; /* of each lane; at 0 of the faults */
    int width, bottom;
};

/* -- Words. -- */

const char *lanes_value(const struct request *r, char ret[LANES_VALUE_LEN])
{
    const size_t length = strlen(r->value);
    if (length == 0) {
        return "nothing";
    }
    if (r->by_hand || length <= DIGITS) {
        return r->value;
    }

    snprintf(ret, LANES_VALUE_LEN, "…%s", r->value + length - DIGITS);
    return ret;
}

static const char *label_of(const struct request *r, char ret[LABEL_LEN])
{
    static const char *const marks[] = {
        [REQUEST_SUCCEEDED] = "", [REQUEST_REFUSED] = " ✕", [REQUEST_UNKNOWN] = " ?"};
    const enum request_outcome outcome = request_outcome(r);
    char value[LANES_VALUE_LEN];

    if (r->kind == REQUEST_WRITE && r->value[0] == '\0') {
        snprintf(ret, LABEL_LEN, "delete%s", marks[outcome]);
    } else if (r->kind == REQUEST_WRITE) {
        snprintf(ret, LABEL_LEN, "write %s%s", lanes_value(r, value), marks[outcome]);
    } else if (outcome == REQUEST_SUCCEEDED) {
        snprintf(ret, LABEL_LEN, "%s %s", r->kind == REQUEST_READ ? "read" : "local",
                 lanes_value(r, value));
    } else {
        snprintf(ret, LABEL_LEN, "%s%s", r->kind == REQUEST_READ ? "read" : "local",
                 marks[outcome]);
    }
    return ret;
}

static int label_width(const struct request *r)
{
    char label[LABEL_LEN];
    int letters = 0;
    for (const char *at = label_of(r, label); *at != '\0'; at++) {
        letters += (*at & 0xc0) != 0x80;
    }
    return letters * PLOT_LETTER + 12;
}

/* -- The layout. -- */

static void add_point(struct layout *l, struct bar *bar, int64_t at_us, uint64_t order, bool ends)
{
    l->points[l->points_n++] = (struct point){at_us, order, ends, bar, 0};
}

/* Returns the time of the last event. */
static int64_t add_requests(struct layout *l)
{
    int64_t last_us = INT64_MIN;
    for (size_t i = 0; i < l->lanes->n; i++) {
        const struct request *r = l->lanes->requests[i];
        struct bar *bar = &l->bars[l->bars_n++];
        bar->request = r;
        l->nodes |= proc_set_of(r->node);

        add_point(l, bar, r->asked_us, r->asked_order + 1, false);
        last_us = max(last_us, r->asked_us);
        if (r->answered_us != REQUEST_NEVER) {
            add_point(l, bar, r->answered_us, r->answered_order + 1, true);
            last_us = max(last_us, r->answered_us);
        }
    }
    return last_us;
}

static void add_faults(struct layout *l, int64_t last_us)
{
    const struct effects *all = &l->lanes->judged->figures.effects;
    const int64_t first_us = l->lanes->requests[0]->asked_us;

    for (uint32_t i = 0; i < all->ordered_n && l->rows[0] < FAULTS_MAX; i++) {
        const struct site_fault *fault = &all->at[i].fault;
        if (fault->until_us <= first_us || fault->from_us > last_us) {
            continue;
        }

        struct bar *bar = &l->bars[l->bars_n++];
        *bar = (struct bar){.fault = fault, .until = INT32_MAX, .row = l->rows[0]++};
        if (fault->from_us >= first_us) {
            add_point(l, bar, fault->from_us, 0, false);
        }
        if (fault->until_us <= last_us) {
            add_point(l, bar, fault->until_us, 0, true);
        }
    }
}

static int by_time(const void *a, const void *b)
{
    const struct point *x = a;
    const struct point *y = b;
    if (x->at_us != y->at_us) {
        return compare(x->at_us, y->at_us);
    }
    return x->order != y->order ? compare(x->order, y->order) : compare(x->ends, y->ends);
}

/* A request without an answer is only as long as its label. */
static void place_points(struct layout *l)
{
    int x = 0;
    qsort(l->points, l->points_n, sizeof *l->points, by_time);

    for (struct point *p = l->points; p < l->points + l->points_n; p++) {
        struct bar *bar = p->bar;
        x += STEP;
        if (!p->ends) {
            bar->from = x;
        }

        if (p->ends && bar->request == NULL) {
            bar->until = x;
        } else if (p->ends) {
            x = max(x, bar->until);
            bar->until = x;
        } else if (bar->request != NULL) {
            bar->until = x + label_width(bar->request);
            l->width = max(l->width, bar->until);
        }
        p->x = x;
    }
    l->width = max(l->width, x) + 2 * STEP;
}

/* Requests that overlap at a node get a row each. */
static void place_rows(struct layout *l)
{
    int *free_from = memory_new(l->lanes->n, sizeof *free_from);
    int y = l->rows[0] * FAULT_ROW + LANE_GAP;

    PROC_SET_EACH (node, l->nodes) {
        l->rows[node.v] = 1;
        memset(free_from, 0, l->lanes->n * sizeof *free_from);

        for (struct bar *bar = l->bars; bar < l->bars + l->lanes->n; bar++) {
            if (!proc_id_eq(bar->request->node, node)) {
                continue;
            }
            while (free_from[bar->row] > bar->from) {
                bar->row++;
            }
            free_from[bar->row] = bar->until + 2;
            l->rows[node.v] = max(l->rows[node.v], bar->row + 1);
        }

        l->top[node.v] = y;
        y += l->rows[node.v] * ROW + LANE_GAP;
    }

    l->bottom = y;
    free(free_from);
}

/* -- Drawing. -- */

static void draw_names(FILE *f, const struct layout *l)
{
    fprintf(f, "<svg class=names width=%d height=%d>", NAMES_WIDTH, l->bottom + AXIS);
    PROC_SET_EACH (node, l->nodes) {
        const char *name = topology_name(l->lanes->judged->run.history.topology, node);
        fprintf(f, "<text class=ink y=%d", l->top[node.v] + ROW - 8);
        if (strlen(name) * PLOT_LETTER > NAMES_WIDTH - 6) {
            fprintf(f, " textLength=%d lengthAdjust=spacingAndGlyphs", NAMES_WIDTH - 6);
        }
        fputc('>', f);
        page_text(f, name);
        fputs("</text>", f);
    }
    fputs("</svg>", f);
}

static void draw_fault(FILE *f, const struct layout *l, const struct bar *bar)
{
    const int until = min(bar->until, l->width);
    const int y = bar->row * FAULT_ROW;
    char clause[FAULT_WORDS_LEN];
    (void)fault_words_clause(l->lanes->judged->run.history.topology, bar->fault, clause);

    fprintf(f, "<rect class=shade x=%d y=%d width=%d height=%d fill=\"var(--fail)\" />", bar->from,
            y, until - bar->from, l->bottom - y);

    /* The words stand at the end that the timeline opens at. */
    const bool at_end = l->lanes->opens_at_end;
    fprintf(f, "<text class=fault x=%d y=%d%s>", at_end ? until - 4 : bar->from + 4,
            y + FAULT_ROW - 4, at_end ? " text-anchor=end" : "");
    page_text(f, clause);
    fputs("</text>", f);
}

static const char *class_of(const struct client_figures *c, const struct request *r)
{
    if (request_outcome(r) != REQUEST_SUCCEEDED) {
        return "failed";
    }
    if (r->kind == REQUEST_WRITE) {
        return c->missed.key[0] != '\0' && r->nth == c->missed.nth ? "missed" : "write";
    }
    return r->stale_us >= 0 || (c->wrong.key[0] != '\0' && r->nth == c->wrong.nth) ? "stale"
                                                                                   : "read";
}

static void draw_request(FILE *f, const struct layout *l, const struct bar *bar)
{
    const struct judged *j = l->lanes->judged;
    const struct request *r = bar->request;
    const int y = l->top[r->node.v] + bar->row * ROW;
    char label[LABEL_LEN], time[PAGE_TIME_LEN];

    fprintf(f, "<g class=%s><title>%+.3f s, ", class_of(&j->figures.client, r),
            (double)(r->asked_us - chart_origin(j)) / 1e6);
    if (r->answered_us == REQUEST_NEVER) {
        fputs("no answer", f);
    } else {
        page_printf(f, "%s: %s", page_time(r->answered_us - r->asked_us, time),
                    r->reason != REASON_NONE ? reason_text(r->reason) : r->value);
    }

    fprintf(f, "</title><rect x=%d y=%d width=%d height=%d rx=3 /><text x=%d y=%d>", bar->from, y,
            bar->until - bar->from, ROW - 3, bar->from + 5, y + ROW - 8);
    page_text(f, label_of(r, label));
    fputs("</text></g>", f);
}

/* Join the answer of the missed write to the call of the read that missed it. */
static void draw_miss(FILE *f, const struct layout *l)
{
    const struct client_figures *c = &l->lanes->judged->figures.client;
    const struct bar *write = NULL;
    const struct bar *read = NULL;
    for (const struct bar *bar = l->bars; bar < l->bars + l->lanes->n; bar++) {
        if (bar->request->nth == c->missed.nth) {
            write = bar;
        } else if (bar->request->nth == c->wrong.nth) {
            read = bar;
        }
    }

    if (c->missed.key[0] != '\0' && write != NULL && read != NULL) {
        fprintf(f, "<path class=miss d=\"M%d %dL%d %d\"/>", write->until,
                l->top[write->request->node.v] + write->row * ROW + ROW / 2, read->from,
                l->top[read->request->node.v] + read->row * ROW + ROW / 2);
    }
}

static void draw_grid(FILE *f, const struct layout *l)
{
    PROC_SET_EACH (node, l->nodes) {
        const int y = l->top[node.v] + l->rows[node.v] * ROW + 1;
        fprintf(f, "<line class=grid x2=%d y1=%d y2=%d />", l->width, y, y);
    }

    int next = 0;
    for (const struct point *p = l->points; p < l->points + l->points_n; p++) {
        if (p->x >= next && p->x + TICK_GAP * 2 / 3 <= l->width && !p->ends) {
            fprintf(f, "<path class=axis d=\"M%d %dv6\"/><text x=%d y=%d>%+.3f s</text>", p->x,
                    l->bottom - 4, p->x, l->bottom + 14,
                    (double)(p->at_us - chart_origin(l->lanes->judged)) / 1e6);
            next = p->x + TICK_GAP;
        }
    }
}

void lanes_draw(FILE *f, const struct lanes *lanes)
{
    struct layout l = {.lanes = lanes,
                       .bars = memory_new(lanes->n + FAULTS_MAX, sizeof *l.bars),
                       .points = memory_new(2 * (lanes->n + FAULTS_MAX), sizeof *l.points),
                       .nodes = design_kind(lanes->judged->run.history.topology, PROC_NODE)};
    add_faults(&l, add_requests(&l));
    place_points(&l);
    place_rows(&l);

    fputs("<div class=lanes>", f);
    draw_names(f, &l);
    fprintf(f,
            "<div tabindex=0%s><svg width=%d height=%d role=img aria-label=\"Requests by node\">",
            lanes->opens_at_end ? " class=at-end" : "", l.width, l.bottom + AXIS);

    for (size_t i = lanes->n; i < l.bars_n; i++) {
        draw_fault(f, &l, &l.bars[i]);
    }
    draw_grid(f, &l);
    draw_miss(f, &l);
    for (size_t i = 0; i < lanes->n; i++) {
        draw_request(f, &l, &l.bars[i]);
    }
    fputs("</svg></div></div>", f);

    free(l.bars);
    free(l.points);
}
