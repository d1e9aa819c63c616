#include "cluster/web/page/report_replication.h"

#include "cluster/judge/judgement/words/summary_load.h"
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

/* The latencies of a slice; `mean_us` is negative if it has none. */
struct dot {
    int64_t mean_us, longest_us;
};

static int slice_x(int nth)
{
    return PLOT_LEFT + nth * SLICE_WIDTH + SLICE_WIDTH / 2;
}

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

static void draw_dots(FILE *f, const struct drawing *d, const char *title,
                      const struct dot all[SLICES])
{
    int decades = 1;
    for (int i = 0; i < SLICES; i++) {
        decades = max(decades, (int)decades_of(all[i].longest_us) + 1);
    }

    begin_chart(f, d, title);
    for (int i = 0; i <= decades; i++) {
        draw_level(f, BOTTOM - i * HEIGHT / decades, pow(10, i) * LATENCY_LEAST_US / 1000, " ms");
    }

    for (int dots = 0; dots <= 1; dots++) {
        fprintf(f, "<path stroke=\"var(--ink)\" stroke-linecap=round %s d=\"",
                dots ? "stroke-width=3" : "opacity=.45");
        for (int i = 0; i < SLICES; i++) {
            const int y = latency_y(all[i].mean_us, decades);
            if (all[i].mean_us >= 0) {
                fprintf(f, "M%d %dV%d", slice_x(i), y,
                        dots ? y : latency_y(all[i].longest_us, decades));
            }
        }
        fputs("\"/>", f);
    }
    fputs("</svg></div>", f);
}

static void draw_latency(FILE *f, const struct drawing *d)
{
    struct dot all[SLICES];
    for (int i = 0; i < SLICES; i++) {
        all[i] = (struct dot){replication_mean_us(&d->slices[i]), d->slices[i].longest_us};
    }
    draw_dots(f, d, "Commit latency: a dot at the mean, a line up to the worst", all);
}

/* -- A load. -- */

static struct throughput_sample load_slice(const struct drawing *d, const struct throughput *t,
                                           int nth)
{
    return throughput_slice(t, plot_time(d->span, nth * SLICE_WIDTH),
                            plot_time(d->span, (nth + 1) * SLICE_WIDTH));
}

/* The least of 1, 2 or 5 times a power of ten that is not below a number. */
static double round_up(double n)
{
    const double power = pow(10, floor(log10(fmax(n, 1))));
    static const double factors[] = {1, 2, 5};
    for (size_t i = 0; i < sizeof factors / sizeof factors[0]; i++) {
        if (n <= factors[i] * power) {
            return factors[i] * power;
        }
    }
    return 10 * power;
}

static void draw_rate(FILE *f, const struct drawing *d, const struct throughput *t,
                      const char *title)
{
    double rates[SLICES];
    double most = 0;
    for (int i = 0; i < SLICES; i++) {
        const struct throughput_sample s = load_slice(d, t, i);
        rates[i] = throughput_per_s(&s);
        most = fmax(most, rates[i]);
    }
    most = round_up(most);

    begin_chart(f, d, title);
    for (int i = 0; i <= 2; i++) {
        draw_level(f, BOTTOM - i * HEIGHT / 2, most * i / 2, "");
    }

    char verb = 'M';
    fputs("<path fill=none stroke-width=1.5 stroke=\"var(--ink)\" d=\"", f);
    for (int i = 0; i < SLICES; i++) {
        if (rates[i] >= 0) {
            fprintf(f, "%c%d %ld", verb, slice_x(i), BOTTOM - lround(rates[i] * HEIGHT / most));
            verb = 'L';
        }
    }
    fputs("\"/></svg></div>", f);
}

static void draw_load(FILE *f, const struct drawing *d, const struct throughput *t,
                      const char *rate_title, const char *wait_title)
{
    if (!t->is_load) {
        return;
    }

    struct dot all[SLICES];
    for (int i = 0; i < SLICES; i++) {
        const struct throughput_sample s = load_slice(d, t, i);
        all[i] = (struct dot){throughput_mean_us(&s), s.longest_us};
    }
    draw_rate(f, d, t, rate_title);
    draw_dots(f, d, wait_title, all);
}

static void write_load(FILE *f, const struct drawing *d)
{
    const struct run_figures *all = &d->judged->figures;
    json_t *text = summary_load(all);
    if (json_string_length(text) > 0) {
        fprintf(f, "<p>%s</p>", json_string_value(text));
    }
    json_decref(text);

    draw_load(f, d, &all->client.write_rate, "Throughput: writes acknowledged a second",
              "Wait for a write: a dot at the mean, a line up to the worst");
    draw_load(f, d, &all->client.read_rate, "Throughput: reads answered a second",
              "Wait for a read: a dot at the mean, a line up to the worst");
}

/* -- Lag. -- */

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
    write_load(f, d);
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
