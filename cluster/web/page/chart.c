#include "cluster/web/page/chart.h"

#include "cluster/web/page/page.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

#define HEIGHT  CHART_HEIGHT
#define TOP     CHART_TOP
#define BUCKETS PLOT_COLUMNS
#define TALKING (NODES_MAX + 1) /* the layer of the phones that keep a call without a server */
#define COLOURS 9

#define LANES       4
#define LANE_HEIGHT 14
#define LABELS_MAX  256
#define COLUMN      8 /* with many faults, those within this many pixels share a line */

#define UNORDERED    ", not ordered"
#define STALL_COLOUR "var(--soft)"

int64_t chart_origin(const struct judged *j)
{
    return j->timings.fault_at != TIMINGS_NONE ? j->timings.fault_at : j->figures.begin_us;
}

const char *chart_colour(struct proc_id node)
{
    /* The same as colourOf of the live page. */
    static const char *const colours[COLOURS] = {"var(--n0)", "var(--n1)", "var(--n2)",
                                                 "var(--n3)", "var(--n4)", "var(--n5)",
                                                 "var(--n6)", "var(--n7)", "var(--n8)"};
    return colours[(node.v + COLOURS - 1) % COLOURS];
}

/* How many devices each node serves at the end of each bucket: counts[node * (BUCKETS + 1) +
 * bucket]. Returns the number of all devices. */
static uint32_t count_homes(const struct run_figures *figures, struct plot_span s, uint32_t *counts)
{
    for (int b = 0; b <= BUCKETS; b++) {
        const struct run_sample sample = run_figures_at(figures, plot_time(s, b));
        for (int v = 0; v <= NODES_MAX; v++) {
            counts[v * (BUCKETS + 1) + b] = sample.served[v];
        }
        counts[TALKING * (BUCKETS + 1) + b] = sample.talking;
    }

    const struct site_state *site = &figures->effects.state;
    return site->count[SITE_PHONES] + site->count[SITE_GATEWAYS];
}

/* Draw one layer of the stack as a stepped path, and add it to `base`, the sum of the layers
 * below. Returns false if the layer is empty. */
static bool layer(FILE *f, const uint32_t *counts, uint32_t *base, uint32_t total,
                  const char *colour)
{
    bool any = false;
    for (int b = 0; b <= BUCKETS; b++) {
        any = any || counts[b] > 0;
    }
    if (!any || total == 0) {
        return false;
    }

    fprintf(f, "<path fill=\"%s\" d=\"", colour);
    /* The upper edge, from left to right. */
    for (int b = 0; b <= BUCKETS; b++) {
        uint32_t top = base[b] + counts[b];
        unsigned long long y = TOP + HEIGHT - (unsigned long long)top * HEIGHT / total;
        if (b == 0) {
            fprintf(f, "M%d %llu", PLOT_LEFT, y);
        } else if (b == BUCKETS || top != base[b - 1] + counts[b - 1]) {
            fprintf(f, "H%dV%llu", PLOT_LEFT + b, y);
        }
    }

    /* The lower edge, back from right to left. */
    for (int b = BUCKETS; b >= 0; b--) {
        if (b == BUCKETS || b == 0 || base[b] != base[b + 1]) {
            unsigned long long y = TOP + HEIGHT - (unsigned long long)base[b] * HEIGHT / total;
            fprintf(f, "H%dV%llu", PLOT_LEFT + min(b + 1, BUCKETS), y);
        }
    }
    fprintf(f, "H%dZ\"/>", PLOT_LEFT);

    for (int b = 0; b <= BUCKETS; b++) {
        base[b] += counts[b];
    }
    return true;
}

/* -- Labels of faults and heals above the plot, in lanes so that they do not overlap. A label that
 * finds no room keeps its vertical line, which shows the text as a tooltip. -- */

struct label {
    int x;           /* the position of the vertical line */
    int from, until; /* the left and right edge of the text */
    int lane;        /* counted from the bottom; LANES: there is no room */
    bool fault;
    uint32_t more; /* how many other labels share this line */
    char text[NAME_LEN + EVENT_TEXT_LEN + sizeof UNORDERED + 8];
};

struct labels {
    uint32_t n;
    int lanes, column;
    struct label all[LABELS_MAX];
};

static_assert(2 * (PLOT_COLUMNS / COLUMN + 1) <= LABELS_MAX,
              "the lines of faults and of their ends fit");

static void add_label(struct labels *l, struct label *label)
{
    label->x -= (label->x - PLOT_LEFT) % l->column;
    for (uint32_t i = 0; i < l->n; i++) {
        struct label *other = &l->all[i];
        bool same = strcmp(other->text, label->text) == 0;
        if (other->x == label->x && (same || l->column > 1) && other->fault == label->fault) {
            if (l->column > 1) {
                other->more++;
            }
            return;
        }
    }

    ASSERT(l->n < LABELS_MAX);
    l->all[l->n++] = *label;
}

static void add_labels(const struct history *h, struct plot_span s, const struct history_outage *o,
                       struct labels *l)
{
    const char *name = topology_name(h->topology, o->proc);
    const char *what = o->what[0] != '\0' ? o->what : "fault";
    struct label label = {.x = plot_x(s, o->from), .lane = LANES, .fault = true};

    if (o->from >= s.from && o->from <= s.until) {
        snprintf(label.text, sizeof label.text, "%s%s%s%s", name, name[0] != '\0' ? ": " : "", what,
                 o->outside ? UNORDERED : "");
        add_label(l, &label);
    }
    if (o->until >= s.from && o->until <= s.until) {
        label = (struct label){.x = plot_x(s, o->until), .lane = LANES};
        snprintf(label.text, sizeof label.text, "%s back", name[0] != '\0' ? name : what);
        add_label(l, &label);
    }
}

/* Faults are placed before heals, and from right to left: the line of a label in a higher lane then
 * passes to the left of the texts below it. */
static int by_placement_order(const void *a, const void *b)
{
    const struct label *x = a;
    const struct label *y = b;
    if (x->fault != y->fault) {
        return x->fault ? -1 : 1;
    }
    if (x->x != y->x) {
        return compare(y->x, x->x);
    }
    return strcmp(y->text, x->text);
}

/* Whether `label` fits in `lane`: it overlaps no label placed before it, and no line crosses a
 * text. */
static bool is_free(const struct labels *l, const struct label *label, int lane)
{
    for (const struct label *other = l->all; other < label; other++) {
        const struct label *upper = label;
        const struct label *lower = other;
        if (other->lane > lane) {
            upper = other;
            lower = label;
        }

        bool beside =
            other->lane == lane && label->from < other->until && other->from < label->until;
        bool through = other->lane < LANES && other->lane != lane && lower->from < upper->x &&
                       upper->x < lower->until;
        if (beside || through) {
            return false;
        }
    }
    return true;
}

/* Collect the labels and assign their lanes. The highest lane is reserved for the first fault, so
 * that its label is always shown. */
static void find_labels(const struct judged *j, struct plot_span s, struct labels *l)
{
    const struct history *h = &j->run.history;
    l->column = 2 * h->outages_all_n > LABELS_MAX ? COLUMN : 1;
    for (uint32_t i = 0; i < h->outages_all_n; i++) {
        if (h->outages[i].injected && !run_figures_is_stall(&j->figures, &h->outages[i])) {
            add_labels(h, s, &h->outages[i], l);
        }
    }
    qsort(l->all, l->n, sizeof l->all[0], by_placement_order);

    for (uint32_t i = 0; i < l->n; i++) {
        struct label *label = &l->all[i];
        int width = ((int)strlen(label->text) + 1) * PLOT_LETTER;
        bool first = label->fault && (i + 1 == l->n || !l->all[i + 1].fault);
        int room = first ? LANES : LANES - 1;
        label->from = label->x + width <= PLOT_WIDTH ? label->x : label->x - width;
        label->until = label->from + width;

        int lane = 0;
        while (lane < room && !is_free(l, label, lane)) {
            lane++;
        }
        if (first && lane == room) {
            lane = LANES - 1;
        }

        if (lane < room) {
            label->lane = lane;
            l->lanes = max(l->lanes, lane + 1);
        }
    }
}

static void draw_label(FILE *f, const struct label *l)
{
    int y = 14 - l->lane * LANE_HEIGHT;

    fprintf(f, "<line class=%s x1=%d x2=%d y1=%d y2=%d><title>", l->fault ? "mark" : "heal", l->x,
            l->x, l->lane < LANES ? y + 6 : TOP - 6, TOP + HEIGHT);
    page_text(f, l->text);
    if (l->more > 0) {
        fprintf(f, " and %u more", l->more);
    }
    fputs("</title></line>", f);

    if (l->lane == LANES) {
        return;
    }

    const char *class = l->fault ? " class=fault" : "";
    if (l->from < l->x) {
        fprintf(f, "<text%s x=%d y=%d text-anchor=end>", class, l->x - 2, y);
    } else {
        fprintf(f, "<text%s x=%d y=%d>", class, l->x + 2, y);
    }
    page_text(f, l->text);
    fputs("</text>", f);
}

/* The periods in which no side of a PG pair had control. */
static void mark_gaps(FILE *f, const struct judged *j, struct plot_span s, uint64_t sides,
                      struct legend *legend)
{
    const bool several = j->run.history.index.pairs_n > 1;
    int drawn = 0; /* the right edge of the last bar; bars hidden by it are skipped */
    struct plot_span gap;
    size_t cursor = 0;

    while (run_figures_next_gap(&j->figures, sides, &cursor, &gap.from, &gap.until)) {
        const int x = plot_x(s, gap.from);
        const int width = plot_x(s, gap.until) - x;
        if (gap.from < s.until && gap.until > s.from && x + width >= drawn) {
            drawn = x + max(width, 2);
            fprintf(f, "<rect x=%d y=%d width=%d height=6 fill=\"var(--dim)\"/>", x, TOP - 7,
                    max(width, 2));
            legend_add(legend, LEGEND_BAND, "var(--dim)",
                       several ? "a PG pair without an active side" : "no active PG side");
        }
    }
}

/* Draw the periods without an active PG side, and the labels of faults and heals. */
static void marks(FILE *f, const struct judged *j, struct plot_span s, const struct labels *labels,
                  struct legend *legend)
{
    const struct history *h = &j->run.history;
    for (uint32_t i = 0; i < h->index.pairs_n; i++) {
        mark_gaps(f, j, s, design_pair(h->topology, h->index.pairs[i].pair), legend);
    }

    for (uint32_t i = 0; i < labels->n; i++) {
        draw_label(f, &labels->all[i]);
        if (labels->all[i].fault) {
            legend_add(legend, LEGEND_LINE, "var(--fail)", "fault");
        } else {
            legend_add(legend, LEGEND_DASHES, "var(--ink)", "end of a fault");
        }
    }
}

static void draw_stall(FILE *f, int x, int width, int y, int height, int64_t length_us)
{
    char time[PAGE_TIME_LEN];
    fprintf(f,
            "<rect class=stall x=%d y=%d width=%d height=%d fill=\"" STALL_COLOUR
            "\"><title>the machine stalled for %s</title></rect>",
            x, y, max(width, 2), height, page_time(length_us, time));
}

/* Draw the stalls that the figures leave out, as a bar under the plot. */
static void mark_stalls(FILE *f, const struct stalls *all, struct plot_span s,
                        struct legend *legend)
{
    int drawn = 0; /* the right edge of the last bar; bars hidden by it are skipped */

    for (size_t i = stalls_after(all, s.from); i < all->n && all->at[i].from_us < s.until; i++) {
        const struct stalls_one *stall = &all->at[i];
        const int x = plot_x(s, stall->from_us);
        const int width = plot_x(s, stall->until_us) - x;
        if (x + width >= drawn) {
            drawn = x + max(width, 2);
            draw_stall(f, x, width, TOP + HEIGHT + 1, 4, stall->until_us - stall->from_us);
            legend_add(legend, LEGEND_BAND, STALL_COLOUR, "the machine stalled");
        }
    }
}

void chart_stack(FILE *f, const struct judged *j, struct plot_span s, struct legend *legend)
{
    const struct history *h = &j->run.history;
    uint32_t *counts = memory_new((size_t)(PROCS_MAX + 1) * (BUCKETS + 1), sizeof counts[0]);
    uint32_t *base = memory_new(BUCKETS + 1, sizeof base[0]);

    uint32_t total = count_homes(&j->figures, s, counts);
    PROC_SET_EACH (id, design_kind(h->topology, PROC_NODE)) {
        if (layer(f, &counts[(size_t)id.v * (BUCKETS + 1)], base, total, chart_colour(id))) {
            legend_add(legend, LEGEND_AREA, chart_colour(id), topology_name(h->topology, id));
        }
    }
    if (layer(f, &counts[TALKING * (BUCKETS + 1)], base, total, "var(--line)")) {
        legend_add(legend, LEGEND_AREA, "var(--line)", "in a call without a server");
    }
    if (layer(f, counts, base, total, "var(--none)")) {
        legend_add(legend, LEGEND_AREA, "var(--none)", "out of service");
    }
    mark_stalls(f, &j->figures.effects.stalls, s, legend);

    fprintf(f, "<text x=%d y=%d text-anchor=end>%u</text>", PLOT_LEFT - 8, TOP + 4, total);
    fprintf(f, "<text x=%d y=%d text-anchor=end>0</text>", PLOT_LEFT - 8, TOP + HEIGHT + 4);

    free(counts);
    free(base);
}

void chart_phones(FILE *f, const struct judged *j, struct plot_span s, int64_t zero_us)
{
    struct legend legend = {0};
    struct labels *labels = memory_new(1, sizeof *labels);
    find_labels(j, s, labels);
    int above = max(labels->lanes - 1, 0) * LANE_HEIGHT;

    fprintf(f,
            "<div class=scroll><svg viewBox=\"0 %d %d %d\" role=img aria-label=\"devices "
            "in service per node over time\">",
            -above, PLOT_WIDTH, above + TOP + HEIGHT + 26);
    chart_stack(f, j, s, &legend);
    plot_axis(f, s, zero_us, TOP + HEIGHT, TOP);
    marks(f, j, s, labels, &legend);
    fputs("</svg></div>", f);
    legend_write(f, &legend);

    free(labels);
}

/* Draw the outages of process `v` over its bar. An outage of a service covers the lower half. */
static void draw_outages(FILE *f, const struct judged *j, struct plot_span s, uint16_t v, int top)
{
    const struct history *h = &j->run.history;

    /* The right edge of the last outage drawn; outages hidden by it are skipped. */
    int process_drawn = 0;
    int service_drawn = 0;

    for (uint32_t i = 0; i < h->outages_all_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (i == h->outages_n) {
            process_drawn = 0; /* the harmless ones begin again at the left */
        }

        bool of_service = o->service != SERVICE_NONE;
        int *drawn = of_service ? &service_drawn : &process_drawn;
        int x = plot_x(s, o->from);
        int width = plot_x(s, o->until) - x;
        /* Every process stops at the end of the run; that is no outage. */
        bool at_end = x == PLOT_LEFT + PLOT_COLUMNS;
        if (o->proc.v != v || o->until < s.from || at_end || x + width < *drawn) {
            continue;
        }

        if (run_figures_is_stall(&j->figures, o)) {
            draw_stall(f, x, width, top + 15, 4, o->until - o->from);
            continue;
        }
        *drawn = x + max(width, 3);

        /* The process exited without a fault: erase the rest of its bar. */
        if (!o->injected && o->until == HISTORY_FOREVER) {
            fprintf(f, "<rect x=%d y=%d width=%d height=15 fill=\"var(--card)\"/>", x, top,
                    width + 1);
            continue;
        }

        const int height = of_service ? 7 : 14;
        fprintf(f,
                "<rect x=%d y=%d width=%d height=%d fill=\"var(--fail-bg)\" "
                "stroke=\"var(--fail)\"/>",
                x, top + 14 - height, max(width, 3), height);
        fprintf(f, "<text class=fault x=%d y=%d>", x + 6, top + 11);
        if (width > 60) {
            page_text(f, o->what);
        }
        fputs("</text>", f);
    }
}

void chart_processes(FILE *f, const struct judged *j)
{
    const struct history *h = &j->run.history;
    struct plot_span s = {j->figures.begin_us, h->end_us};
    int rows = (int)h->topology->procs_n;

    fprintf(
        f,
        "<div class=scroll><svg viewBox=\"0 0 %d %d\" role=img aria-label=\"processes over time\">",
        PLOT_WIDTH, rows * 24 + TOP + 26);
    plot_axis(f, s, chart_origin(j), TOP + rows * 24, TOP);

    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        int top = TOP + (v - 1) * 24 + 5;
        bool node = h->topology->procs[v - 1].kind == PROC_NODE;

        fprintf(f, "<text class=ink x=%d y=%d text-anchor=end>", PLOT_LEFT - 8, top + 11);
        page_text(f, h->topology->procs[v - 1].name);
        fprintf(f, "</text><rect x=%d y=%d width=%d height=14 rx=3 opacity=.75 fill=\"%s\"/>",
                PLOT_LEFT, top, PLOT_COLUMNS,
                node ? chart_colour((struct proc_id){v}) : "var(--n4)");

        draw_outages(f, j, s, v, top);
    }

    fputs("</svg></div>", f);
}
