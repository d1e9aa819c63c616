#include "cluster/study/sweep/sweep_charts.h"

#include "cluster/study/sweep/sweep_sum.h"
#include "cluster/terminal/text.h"
#include "node/base/minmax.h"

#include <stdlib.h>

#define STEPS_MAX    500 /* of one curve; more would not show */
#define SECONDS_FROM INT64_C(20000000)
#define GAP_MIN      0.08 /* between two values, as a share of the axis, for their labels */
#define SHIFT        5.0  /* pixels between the marks of two series */

/* The mark shows a value that has no neighbour to be joined with. */
#define FORMULA_STYLE \
    ((struct graph_style){.colour = GRAPH_INK, .line = GRAPH_DASHED, .mark = GRAPH_DASH})

struct drawing {
    const struct sweep *sweep;
    const struct sweep_part *part;
    uint32_t figure;
    struct graph *graph;

    uint32_t across;       /* the values of the first setting */
    uint32_t first_colour; /* of those values; the second setting's follow them */
    const char *unit;
    double per_unit;
    uint32_t published_n;
    bool has_real;
};

static struct drawing begin(const struct sweep_chart *c, struct graph *g)
{
    const struct measure *m = measure_at(c->figure);
    struct drawing d = {.sweep = c->sweep,
                        .part = c->part,
                        .figure = c->figure,
                        .graph = g,
                        .across = max(c->part->axes[0].n, 1u),
                        .unit = m->unit[0] != '\0' ? m->unit : "count",
                        .per_unit = MEASURE_ONE};
    /* On a page, a colour stands for one value of one setting. */
    for (const struct sweep_part *part = c->sweep->parts; part < c->part; part++) {
        d.first_colour += max(part->axes[0].n, 1u) + part->axes[1].n;
    }
    if (c->figure == c->sweep->compared) {
        d.published_n = c->part->written.published_count;
    }

    for (struct sweep_sample at = {0}; sweep_sum_next(c->sweep, c->part, &at);) {
        d.has_real = d.has_real || at.side == SWEEP_REAL;
        if (strcmp(m->unit, "ms") == 0 &&
            sweep_sum_figure(&at, c->figure).of[MEASURE_MAX] >= SECONDS_FROM) {
            d.unit = "seconds";
            d.per_unit = 1000.0 * MEASURE_ONE;
        }
    }

    memset(g, 0, sizeof *g);
    text_add(g->title, sizeof g->title, "%s", m->title);
    return d;
}

/* Say how many trials are behind the rows, and how many of them the chart cannot show. */
static void add_counts(const struct drawing *d, uint32_t first, uint32_t n)
{
    uint32_t trials[SWEEP_SIDES] = {0}, never = 0, failed = 0, unplayed = 0;
    for (uint32_t row = first; row < first + n; row++) {
        for (enum sweep_side side = 0; side < SWEEP_SIDES; side++) {
            const struct sweep_sample at = sweep_sum_sample(d->sweep, d->part, row, side);
            const struct measure_sum sum = sweep_sum_figure(&at, d->figure);
            trials[side] += at.trials - at.unplayed;
            unplayed += at.unplayed;
            failed += at.verdicts[VERDICT_FAIL];
            never += sweep_sum_never(&at, &sum);
        }
    }

    char *text = d->graph->subtitle;
    text_add(text, GRAPH_TEXT_LEN, "Trials: %u simulated", trials[SWEEP_SIM]);
    if (trials[SWEEP_REAL] > 0) {
        text_add(text, GRAPH_TEXT_LEN, ", %u real", trials[SWEEP_REAL]);
    }
    if (unplayed > 0) {
        text_add(text, GRAPH_TEXT_LEN, ", and %u unplayed", unplayed);
    }
    if (failed > 0) {
        text_add(text, GRAPH_TEXT_LEN, "; %u failed", failed);
    }
    if (never > 0) {
        text_add(text, GRAPH_TEXT_LEN, "; in %u it never happened", never);
    }
}

static void begin_published(const struct drawing *d, const struct experiment_published *p)
{
    const uint32_t colour = d->first_colour + sweep_sum_published(d->sweep, d->part, p).row->at[0];
    char label[GRAPH_TEXT_LEN] = "";
    text_add(label, sizeof label, "published %s: %s%g", measure_stat_word(p->stat),
             p->or_more ? "over " : "", (double)experiment_value(p) / d->per_unit);
    graph_series(d->graph, (struct graph_style){.colour = colour, .mark = GRAPH_DIAMOND}, label);
}

/* -- The figure against the setting. -- */

bool sweep_charts_ticks(struct graph *g, const struct setting *axis, bool named)
{
    double at[SETTING_VALUES_MAX] = {0};
    bool numbers = !named;
    for (uint32_t i = 0; i < axis->n; i++) {
        numbers = numbers && setting_number(axis->values[i], &at[i]);
    }

    bool to_scale = numbers;
    const double share = axis->n > 8 ? 0.5 / axis->n : GAP_MIN;
    for (uint32_t i = 1; i < axis->n; i++) {
        const double gap = at[i] - at[i - 1];
        to_scale = to_scale && gap > 0 && gap >= share * (at[axis->n - 1] - at[0]);
    }

    for (uint32_t i = 0; i < axis->n; i++) {
        graph_tick(&g->x, to_scale ? at[i] : i, axis->values[i]);
    }
    g->y.linear = to_scale; /* so that a proportion is a straight line */
    if (!named) {
        text_add(g->x.title, GRAPH_TEXT_LEN, "%s%s", axis->name,
                 numbers && !to_scale ? " (not to scale)" : "");
    }
    return numbers;
}

static bool add_ticks(const struct drawing *d)
{
    const struct sweep_part *part = d->part;
    const bool numbers =
        sweep_charts_ticks(d->graph, &part->axes[0], part->written.labels.at_count > 0);

    for (uint32_t i = 0; i < d->across; i++) {
        snprintf(d->graph->x.ticks[i].label, GRAPH_TEXT_LEN, "%s", sweep_sum_value(part, 0, i));
    }
    return numbers;
}

static void add_value(const struct drawing *d, uint32_t nth, int64_t value)
{
    if (value != MEASURE_NONE) {
        graph_point(d->graph, d->graph->x.ticks[nth].at, (double)value / d->per_unit);
    }
}

static struct measure_sum sum_at(const struct drawing *d, uint32_t line, uint32_t nth,
                                 enum sweep_side side)
{
    const struct sweep_sample at =
        sweep_sum_sample(d->sweep, d->part, line * d->across + nth, side);
    return sweep_sum_figure(&at, d->figure);
}

static int64_t formula_at(const struct drawing *d, uint32_t line, uint32_t nth, uint32_t figure)
{
    return formula_shown(&d->part->rows[line * d->across + nth].variant.predicted[figure]);
}

static void add_stat(const struct drawing *d, uint32_t line, enum sweep_side side,
                     enum measure_stat stat)
{
    for (uint32_t i = 0; i < d->across; i++) {
        const struct measure_sum sum = sum_at(d, line, i, side);
        add_value(d, i, measure_supported(&sum, measure_column(d->figure, stat)));
    }
}

static void add_mean(const struct drawing *d, uint32_t line, enum sweep_side side,
                     struct graph_style style, const char *label)
{
    graph_series(d->graph, style, label);
    add_stat(d, line, side, MEASURE_MEAN);

    style.line = GRAPH_BARS;
    style.mark = GRAPH_NO_MARK;
    graph_series(d->graph, style, "");
    for (uint32_t i = 0; i < d->across; i++) {
        const struct measure_sum sum = sum_at(d, line, i, side);
        if (sum.margin != MEASURE_NONE) {
            add_value(d, i, max(sum.of[MEASURE_MEAN] - sum.margin, INT64_C(0)));
            add_value(d, i, sum.of[MEASURE_MEAN] + sum.margin);
        }
    }
}

/* The simulated means of a line, beside those of real processes and of the formula. */
static void add_line(const struct drawing *d, uint32_t line, struct graph_style style,
                     const char *label)
{
    add_mean(d, line, SWEEP_SIM, style, label);

    style.line = GRAPH_NO_LINE;
    style.mark = GRAPH_RING;
    style.shift += 2 * SHIFT;
    add_mean(d, line, SWEEP_REAL, style, "");

    if (sweep_sum_has_formula(d->part, d->figure)) {
        graph_series(d->graph, FORMULA_STYLE, "");
        for (uint32_t i = 0; i < d->across; i++) {
            add_value(d, i, formula_at(d, line, i, d->figure));
        }
    }
}

/* The colours belong to the values of the setting, so the statistics differ by their marks. */
static void add_stats(const struct drawing *d, struct graph_style style)
{
    static const enum graph_mark marks[MEASURE_SHOWN] = {
        [MEASURE_P50] = GRAPH_SQUARE, [MEASURE_P99] = GRAPH_CROSS, [MEASURE_MAX] = GRAPH_TRIANGLE};
    const bool joined = style.line != GRAPH_NO_LINE;

    for (enum measure_stat stat = MEASURE_MAX; stat >= MEASURE_P50; stat--) {
        const struct graph_style faint = {.colour = GRAPH_SOFT,
                                          .line = joined ? GRAPH_THIN : GRAPH_NO_LINE,
                                          .mark = marks[stat],
                                          .shift = joined ? 0 : -3 * SHIFT};
        graph_series(d->graph, faint, measure_stat_word(stat));
        add_stat(d, 0, SWEEP_SIM, stat);

        struct graph_series *added = &d->graph->series[d->graph->n - 1];
        if (added->n == 0) {
            added->label[0] = '\0';
        }
    }

    style.colour = GRAPH_INK;
    add_line(d, 0, style, "mean, with its 95 % interval");
}

static const char *label_line(const struct drawing *d, uint32_t line, char ret[GRAPH_TEXT_LEN])
{
    const struct setting *second = &d->part->shown[1];
    if (d->part->axes_n < 2) {
        return "simulated";
    }

    ret[0] = '\0';
    text_add(ret, GRAPH_TEXT_LEN, "%s %s", setting_short(second->name), second->values[line]);
    return ret;
}

/* The entries of the legend that all lines share. */
static void add_keys(const struct drawing *d)
{
    if (sweep_sum_has_formula(d->part, d->figure)) {
        graph_series(d->graph, FORMULA_STYLE, "mean by the formula");
    }
    if (d->has_real) {
        graph_series(d->graph, (struct graph_style){.colour = GRAPH_INK, .mark = GRAPH_RING},
                     "mean on real processes");
    }
}

static struct graph_style style_of_line(const struct drawing *d, uint32_t line,
                                        struct graph_style style)
{
    const uint32_t lines = max(d->part->axes[1].n, 1u);
    style.colour = d->first_colour + d->across + line;
    style.shift = SHIFT * (2.0 * line + 1 - lines) / lines;
    return style;
}

static void add_means(const struct drawing *d, struct graph_style style)
{
    for (uint32_t line = 0; line < d->part->axes[1].n; line++) {
        char label[GRAPH_TEXT_LEN];
        add_line(d, line, style_of_line(d, line, style), label_line(d, line, label));
    }
}

void sweep_charts_trend(const struct sweep_chart *c, struct graph *ret)
{
    const struct drawing d = begin(c, ret);
    const struct graph_style style = {.line = add_ticks(&d) ? GRAPH_SOLID : GRAPH_NO_LINE,
                                      .mark = GRAPH_DOT};
    add_counts(&d, 0, c->part->rows_n);

    if (c->part->axes_n == 1) {
        text_add(ret->y.title, GRAPH_TEXT_LEN, "%s", d.unit);
        add_stats(&d, style);
    } else {
        text_add(ret->y.title, GRAPH_TEXT_LEN, "%s, mean and 95 %% interval", d.unit);
        add_means(&d, style);
    }

    add_keys(&d);
    for (uint32_t i = 0; i < d.published_n; i++) {
        const struct experiment_published *p = &c->part->written.published[i];
        begin_published(&d, p);
        ret->series[ret->n - 1].style.shift = style.line == GRAPH_NO_LINE ? 3 * SHIFT : 0;
        add_value(&d, sweep_sum_published(c->sweep, c->part, p).row->at[0], experiment_value(p));
    }
}

/* -- A writer's wait against the rate. -- */

bool sweep_charts_is_of_load(const char *setting, uint32_t figure)
{
    return (strcmp(setting, "writes") == 0 || strcmp(setting, "clients") == 0) &&
           (figure == measure_of("write_p50_ms") || figure == measure_of("write_p99_ms"));
}

void sweep_charts_frame_load(struct graph *g)
{
    text_add(g->title, GRAPH_TEXT_LEN, " against the rate");
    text_add(g->x.title, GRAPH_TEXT_LEN, "writes acknowledged a second");
}

static void add_at_rate(const struct drawing *d, int64_t rate, int64_t value)
{
    if (rate != MEASURE_NONE && value != MEASURE_NONE) {
        graph_point(d->graph, (double)rate / MEASURE_ONE, (double)value / d->per_unit);
    }
}

static void add_load_means(const struct drawing *d, uint32_t line, enum sweep_side side)
{
    for (uint32_t i = 0; i < d->across; i++) {
        const struct sweep_sample at =
            sweep_sum_sample(d->sweep, d->part, line * d->across + i, side);
        add_at_rate(d, sweep_sum_figure(&at, measure_of("writes_per_s")).of[MEASURE_MEAN],
                    sweep_sum_figure(&at, d->figure).of[MEASURE_MEAN]);
    }
}

void sweep_charts_load(const struct sweep_chart *c, struct graph *ret)
{
    const struct drawing d = begin(c, ret);
    sweep_charts_frame_load(ret);
    add_counts(&d, 0, c->part->rows_n);
    text_add(ret->y.title, GRAPH_TEXT_LEN, "%s", d.unit);

    for (uint32_t line = 0; line < max(c->part->axes[1].n, 1u); line++) {
        char label[GRAPH_TEXT_LEN];
        struct graph_style style =
            style_of_line(&d, line, (struct graph_style){.line = GRAPH_SOLID, .mark = GRAPH_DOT});
        graph_series(ret, style, label_line(&d, line, label));
        add_load_means(&d, line, SWEEP_SIM);

        style.line = GRAPH_NO_LINE;
        style.mark = GRAPH_RING;
        graph_series(ret, style, "");
        add_load_means(&d, line, SWEEP_REAL);

        graph_series(ret, FORMULA_STYLE, "");
        for (uint32_t i = 0; i < d.across; i++) {
            add_at_rate(&d, formula_at(&d, line, i, measure_of("writes_per_s")),
                        formula_at(&d, line, i, d.figure));
        }
    }
    add_keys(&d);
}

/* -- Cumulative distributions. -- */

void sweep_charts_steps(struct graph *g, const int64_t *sorted, uint32_t n, uint32_t played,
                        double per_unit)
{
    if (n > 0 && g->series[g->n - 1].style.line != GRAPH_NO_LINE) {
        graph_point(g, (double)sorted[0] / per_unit, 0);
    }

    const uint32_t stride = n / STEPS_MAX + 1;
    for (uint32_t i = (n + stride - 1) % stride; i < n; i += stride) {
        graph_point(g, (double)sorted[i] / per_unit, 100.0 * (i + 1) / played);
    }
}

void sweep_charts_frame_shares(struct graph *g)
{
    static const char *const shares[] = {"0 %", "25 %", "50 %", "75 %", "100 %"};
    for (uint32_t i = 0; i < sizeof shares / sizeof shares[0]; i++) {
        graph_tick(&g->y, 25.0 * i, shares[i]);
    }
}

static void add_curve(const struct drawing *d, uint32_t row, enum sweep_side side)
{
    const struct sweep_sample at = sweep_sum_sample(d->sweep, d->part, row, side);
    struct graph_style style = {.colour = d->first_colour + at.row->at[0]};
    const uint32_t played = at.trials - at.unplayed;
    char label[GRAPH_TEXT_LEN] = "";
    uint32_t n = 0;
    int64_t *values = sweep_sum_values(&at, d->figure, &n);

    if (side == SWEEP_REAL) {
        style.mark = GRAPH_RING;
    } else {
        style.line = GRAPH_STEPS;
        text_add(label, sizeof label, "%s",
                 d->part->axes_n > 0 ? sweep_sum_value(d->part, 0, at.row->at[0]) : "simulated");
    }
    if (side == SWEEP_SIM && n < played) {
        text_add(label, sizeof label, " (%u never)", played - n);
    } else if (side == SWEEP_SIM && played == 0) {
        text_add(label, sizeof label, " (unplayed)");
    }
    if (side == SWEEP_SIM && n == 0) {
        style.line = GRAPH_NO_LINE;
        text_add(label, sizeof label, ": no line");
    }

    graph_series(d->graph, style, label);
    sweep_charts_steps(d->graph, values, n, played, d->per_unit);
    free(values);
}

/* A mean has no place on a cumulative curve. */
static void add_published_shares(const struct drawing *d)
{
    static const double percent[MEASURE_STATS] = {
        [MEASURE_P50] = 50, [MEASURE_P99] = 99, [MEASURE_P999] = 99.9, [MEASURE_MAX] = 100};

    for (uint32_t i = 0; i < d->published_n; i++) {
        const struct experiment_published *p = &d->part->written.published[i];
        if (p->stat != MEASURE_MEAN) {
            begin_published(d, p);
            graph_point(d->graph, (double)experiment_value(p) / d->per_unit, percent[p->stat]);
        }
    }
}

/* Begin a chart with a curve for each value of the first setting, and shares on its y axis. */
static void frame_curves(const struct drawing *d, uint32_t nth)
{
    const struct sweep_part *part = d->part;
    struct graph *g = d->graph;

    if (part->axes_n > 0 && part->written.labels.at_count == 0) {
        text_add(g->title, GRAPH_TEXT_LEN, ", by %s", setting_short(part->axes[0].name));
    }
    if (part->axes_n > 1) {
        text_add(g->subtitle, GRAPH_TEXT_LEN, "With %s %s. ", setting_short(part->axes[1].name),
                 part->shown[1].values[nth]);
    }
    add_counts(d, nth * d->across, d->across);
    sweep_charts_frame_shares(g);
}

void sweep_charts_distribution(const struct sweep_chart *c, uint32_t nth, struct graph *ret)
{
    const struct drawing d = begin(c, ret);
    frame_curves(&d, nth);
    text_add(ret->x.title, GRAPH_TEXT_LEN, "%s", d.unit);
    text_add(ret->y.title, GRAPH_TEXT_LEN, "trials at or below");

    for (uint32_t i = 0; i < d.across; i++) {
        add_curve(&d, nth * d.across + i, SWEEP_SIM);
        add_curve(&d, nth * d.across + i, SWEEP_REAL);
    }
    if (d.has_real) {
        graph_series(ret, (struct graph_style){.colour = GRAPH_INK, .mark = GRAPH_RING},
                     "a trial on real processes");
    }
    add_published_shares(&d);
}

/* -- How soon a write is seen. -- */

/* How many ages it takes to show all stale reads of the curves from row `first` on. */
static size_t count_stale_ages(const struct drawing *d, uint32_t first)
{
    size_t n = 0;
    for (uint32_t i = 0; i < d->across * SWEEP_SIDES; i++) {
        const struct sweep_sample at =
            sweep_sum_sample(d->sweep, d->part, first + i / SWEEP_SIDES, i % SWEEP_SIDES);
        for (size_t age = n; age < WAITS_AGES; age++) {
            const double percent = sweep_sum_fresh_percent(&at, age);
            if (percent >= 0 && percent < 100) {
                n = age + 1;
            }
        }
    }
    return n;
}

static void add_freshness(const struct drawing *d, uint32_t row, enum sweep_side side, size_t ages)
{
    static const enum graph_mark marks[] = {GRAPH_SQUARE, GRAPH_DOT, GRAPH_CROSS, GRAPH_TRIANGLE};
    const struct sweep_sample at = sweep_sum_sample(d->sweep, d->part, row, side);
    struct graph_style style = {.colour = d->first_colour + at.row->at[0], .mark = GRAPH_RING};
    const char *label = "";
    if (side == SWEEP_SIM) {
        /* Lines may coincide, as those of `entry` and `index` do. Each must let the others show. */
        style.line = at.row->at[0] == 0 ? GRAPH_SOLID : GRAPH_DASHED;
        style.mark = marks[at.row->at[0] % (sizeof marks / sizeof marks[0])];
        label = d->part->axes_n > 0 ? sweep_sum_value(d->part, 0, at.row->at[0]) : "simulated";
    }
    graph_series(d->graph, style, label);

    for (size_t age = 0; age < ages; age++) {
        const double middle_ms = (double)(waits_age_us(age) + waits_age_us(age + 1)) / 2000;
        const double percent = sweep_sum_fresh_percent(&at, age);
        if (percent >= 0) {
            graph_point(d->graph, middle_ms, percent);
        }
    }
}

bool sweep_charts_freshness(const struct sweep_chart *c, uint32_t nth, struct graph *ret)
{
    const struct drawing d = begin(c, ret);
    const size_t stale = count_stale_ages(&d, nth * d.across);
    if (stale == 0) {
        return false;
    }

    snprintf(ret->title, sizeof ret->title, "Chance that a read sees a write");
    frame_curves(&d, nth);
    text_add(ret->x.title, GRAPH_TEXT_LEN, "ms since the write was acknowledged");
    text_add(ret->y.title, GRAPH_TEXT_LEN, "reads that see it");
    ret->x.linear = true;

    for (uint32_t i = 0; i < d.across * SWEEP_SIDES; i++) {
        add_freshness(&d, nth * d.across + i / SWEEP_SIDES, i % SWEEP_SIDES,
                      min(stale + 1, (size_t)WAITS_AGES));
    }
    if (d.has_real) {
        graph_series(ret, (struct graph_style){.colour = GRAPH_INK, .mark = GRAPH_RING},
                     "on real processes");
    }
    return true;
}
