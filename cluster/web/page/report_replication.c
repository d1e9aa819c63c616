#include "cluster/web/page/report_replication.h"

#include "cluster/web/page/chart.h"
#include "cluster/web/page/page.h"
#include "node/base/memory.h"
#include "node/base/plural.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>

#define SLICE_WIDTH 4
#define SLICES      (PLOT_COLUMNS / SLICE_WIDTH)
#define TOP         26
#define HEIGHT      110
#define BOTTOM      (TOP + HEIGHT)

#define LATENCY_LEAST_US 100 /* the foot of the logarithmic axis */
#define LAG_LEAST        10  /* its axis is so long at least: an entry in flight is no peak */

struct drawing {
    const struct judged *judged;
    struct plot_span span;
    struct replication_sum whole;
    struct replication_sample slices[SLICES];
};

static void shade_faults(FILE *f, const struct drawing *d)
{
    const struct effects *all = &d->judged->figures.effects;
    int drawn = 0;

    for (uint32_t i = 0; i < all->ordered_n; i++) {
        const int from = max(plot_x(d->span, all->at[i].fault.from_us), drawn);
        const int until = plot_x(d->span, all->at[i].fault.until_us) + 1;
        if (until > from) {
            fprintf(f, "<rect class=shade x=%d y=%d width=%d height=%d fill=\"var(--fail)\" />",
                    from, TOP, until - from, HEIGHT);
            drawn = until;
        }
    }
}

static void begin_chart(FILE *f, const struct drawing *d, const char *title)
{
    const int64_t fault_at = d->judged->timings.fault_at;
    fprintf(f, "<div class=scroll><svg viewBox=\"0 0 %d %d\" role=img aria-label=\"%s\">",
            PLOT_WIDTH, BOTTOM + 30, title);
    fprintf(f, "<text class=ink x=%d y=%d>%s</text>", PLOT_LEFT, TOP - 10, title);

    shade_faults(f, d);
    plot_axis(f, d->span, fault_at != TIMINGS_NONE ? fault_at : d->span.from, BOTTOM, TOP);
}

static void draw_level(FILE *f, int y, double value, const char *unit)
{
    fprintf(f, "<line class=grid x1=%d x2=%d y1=%d y2=%d />", PLOT_LEFT, PLOT_LEFT + PLOT_COLUMNS,
            y, y);
    fprintf(f, "<text x=%d y=%d text-anchor=end>%.10g%s</text>", PLOT_LEFT - 8, y + 4, value, unit);
}

static double decades_of(int64_t us)
{
    return log10((double)max(us, (int64_t)LATENCY_LEAST_US) / LATENCY_LEAST_US);
}

static int latency_y(int64_t us, int decades)
{
    return BOTTOM - (int)lround(decades_of(us) * HEIGHT / decades);
}

static void draw_latency(FILE *f, const struct drawing *d)
{
    const int decades = (int)decades_of(d->whole.commit_max) + 1;
    begin_chart(f, d, "Commit latency: a dot at the mean, a line up to the worst");
    for (int i = 0; i <= decades; i++) {
        draw_level(f, BOTTOM - i * HEIGHT / decades, pow(10, i) * LATENCY_LEAST_US / 1000, " ms");
    }

    for (int dots = 0; dots <= 1; dots++) {
        fprintf(f, "<path stroke=\"var(--ink)\" stroke-linecap=round %s d=\"",
                dots ? "stroke-width=3" : "opacity=.45");
        for (int i = 0; i < SLICES; i++) {
            const struct replication_sample *s = &d->slices[i];
            const int y = latency_y(replication_mean_us(s), decades);
            if (s->commits > 0) {
                fprintf(f, "M%d %dV%d", PLOT_LEFT + i * SLICE_WIDTH + SLICE_WIDTH / 2, y,
                        dots ? y : latency_y(s->longest_us, decades));
            }
        }
        fputs("\"/>", f);
    }
    fputs("</svg></div>", f);
}

/* The line breaks where the lag is unknown, as for a spare. */
static void draw_node(FILE *f, const struct drawing *d, struct proc_id node, int64_t most)
{
    fprintf(f, "<path fill=none stroke-width=1.5 stroke=\"%s\" d=\"", chart_colour(node));
    for (int i = 0; i < SLICES;) {
        const int first = i;
        const int64_t lag = d->slices[first].peak[node.v];
        while (i < SLICES && d->slices[i].peak[node.v] == lag) {
            i++;
        }
        if (lag == REPLICATION_UNKNOWN) {
            continue;
        }

        const bool joins = first > 0 && d->slices[first - 1].peak[node.v] != REPLICATION_UNKNOWN;
        fprintf(f, "%c%d %dH%d", joins ? 'L' : 'M', PLOT_LEFT + first * SLICE_WIDTH,
                BOTTOM - (int)(lag * HEIGHT / most), PLOT_LEFT + i * SLICE_WIDTH);
    }
    fputs("\"/>", f);
}

static void draw_lag(FILE *f, const struct drawing *d)
{
    const struct topology *t = d->judged->run.history.topology;
    const int64_t most = max(d->whole.lag_max, (int64_t)LAG_LEAST);

    begin_chart(f, d, "Lag of each follower, in entries");
    draw_level(f, BOTTOM, 0, "");
    draw_level(f, TOP, (double)most, "");
    PROC_SET_EACH (id, design_kind(t, PROC_NODE)) {
        draw_node(f, d, id, most);
    }

    fputs("</svg></div><div class=legend>", f);
    PROC_SET_EACH (id, design_kind(t, PROC_NODE)) {
        if (d->whole.lag[id.v] != REPLICATION_UNKNOWN) {
            fprintf(f, "<span><i style=\"background:%s\"></i>", chart_colour(id));
            page_printf(f, "%s: at most %" PRId64, topology_name(t, id), d->whole.lag[id.v]);
            fputs("</span>", f);
        }
    }
    fputs("</div>", f);
}

static void write_figures(FILE *f, const struct judged *j)
{
    const struct replication_sum *r = &j->figures.replicated;
    fprintf(f, "<p>%s, %" PRIu64 " %s committed",
            j->figures.effects.ordered_n > 0 ? "From the first fault to the end of the last"
                                             : "In this run",
            r->commits, plural_of(r->commits, "entry was", "entries were"));
    if (r->commits > 0) {
        fprintf(f, ": median %.1f ms, p99 %.1f ms, worst %.1f ms", (double)r->commit_p50 / 1000,
                (double)r->commit_p99 / 1000, (double)r->commit_max / 1000);
    }
    fputs(".</p>", f);
}

void report_replication_write(FILE *f, const struct judged *j, const char *title)
{
    const struct replication *r = &j->figures.replication;
    struct drawing *d = memory_new(1, sizeof *d);
    d->judged = j;
    d->span = (struct plot_span){j->figures.begin_us, j->run.history.end_us + 1};
    d->whole = replication_sum(r, d->span.from, d->span.until);
    for (int i = 0; i < SLICES; i++) {
        d->slices[i] = replication_slice(r, plot_time(d->span, i * SLICE_WIDTH),
                                         plot_time(d->span, (i + 1) * SLICE_WIDTH));
    }

    const bool has_lag = d->whole.lag_max != REPLICATION_UNKNOWN;
    fprintf(f, "<section><h2>%s</h2>", title);
    page_fragment(f, has_lag || d->whole.commits > 0 ? "replication" : "replication-none");
    if (d->whole.commits > 0) {
        write_figures(f, j);
        draw_latency(f, d);
    }
    if (has_lag) {
        draw_lag(f, d);
    }

    fputs("</section>", f);
    free(d);
}
