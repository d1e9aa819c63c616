#include "cluster/study/sweep/against_page.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/study/sweep/sweep_charts.h"
#include "cluster/study/sweep/sweep_frame.h"
#include "cluster/terminal/text.h"
#include "node/base/minmax.h"

#include <stdlib.h>

#define PUT   SWEEP_FRAME_PUT
#define SHIFT 3.0 /* pixels from a tick to the marks of A and of B */

/* One figure of one part. */
struct view {
    const struct against *against;
    const struct sweep_stored_part *part;
    uint32_t figure;
};

/* The rows of one sweep at one value of the second setting, simulated or real. */
struct curve {
    size_t side;
    uint32_t line;
    bool real;
};

/* -- Charts. -- */

static bool is_on(const struct view *v, struct curve curve, const struct against_pair *pair)
{
    return pair->part == v->part && pair->at[1] == curve.line &&
           (strcmp(pair->rows[0]->backend, "sim") != 0) == curve.real;
}

static double units(int64_t value)
{
    return (double)value / MEASURE_ONE;
}

/* A is dashed, and B solid. Their colours differ too, unless those tell the second setting. */
static struct graph_style style_of(const struct view *v, struct curve curve)
{
    static const enum graph_mark marks[AGAINST_SIDES][2] = {{GRAPH_SQUARE, GRAPH_DIAMOND},
                                                            {GRAPH_DOT, GRAPH_RING}};
    static const uint32_t colours[AGAINST_SIDES] = {0, 3};
    struct graph_style style = {.colour = v->part->axes_n > 1 ? curve.line : colours[curve.side],
                                .mark = marks[curve.side][curve.real]};
    if (!curve.real) {
        style.line = curve.side == 0 ? GRAPH_DASHED : GRAPH_SOLID;
    }
    return style;
}

static void begin_curve(const struct view *v, struct curve curve, struct graph_style style,
                        struct graph *g)
{
    const struct setting *second = &v->part->axes[1];
    char label[GRAPH_TEXT_LEN] = "";
    text_add(label, sizeof label, "%s", curve.side == 0 ? "A" : "B");
    if (v->part->axes_n > 1) {
        text_add(label, sizeof label, ", %s %s", setting_short(second->name),
                 second->values[curve.line]);
    }
    text_add(label, sizeof label, "%s", curve.real ? ", real" : "");
    graph_series(g, style, label);
}

static void add_trend(const struct view *v, struct curve curve, bool joined, struct graph *g)
{
    const struct against *c = v->against;
    struct graph_style style = style_of(v, curve);
    style.shift = curve.side == 0 ? -SHIFT : SHIFT;
    if (!joined) {
        style.line = GRAPH_NO_LINE;
    }

    begin_curve(v, curve, style, g);
    for (const struct against_pair *pair = c->pairs; pair < c->pairs + c->pairs_n; pair++) {
        const struct measure_sum *sum = &pair->rows[curve.side]->sums[v->figure];
        if (is_on(v, curve, pair) && sum->n > 0) {
            graph_point(g, g->x.ticks[pair->at[0]].at, units(sum->of[MEASURE_MEAN]));
        }
    }

    style.line = GRAPH_BARS;
    style.mark = GRAPH_NO_MARK;
    graph_series(g, style, "");
    for (const struct against_pair *pair = c->pairs; pair < c->pairs + c->pairs_n; pair++) {
        const struct measure_sum *sum = &pair->rows[curve.side]->sums[v->figure];
        if (is_on(v, curve, pair) && sum->margin != MEASURE_NONE) {
            const double x = g->x.ticks[pair->at[0]].at;
            graph_point(g, x, units(max(sum->of[MEASURE_MEAN] - sum->margin, INT64_C(0))));
            graph_point(g, x, units(sum->of[MEASURE_MEAN] + sum->margin));
        }
    }
}

static void add_load(const struct view *v, struct curve curve, struct graph *g)
{
    const struct against *c = v->against;
    begin_curve(v, curve, style_of(v, curve), g);
    for (const struct against_pair *pair = c->pairs; pair < c->pairs + c->pairs_n; pair++) {
        const struct measure_sum *sums = pair->rows[curve.side]->sums;
        const struct measure_sum *rate = &sums[measure_of("writes_per_s")];
        if (is_on(v, curve, pair) && rate->n > 0 && sums[v->figure].n > 0) {
            graph_point(g, units(rate->of[MEASURE_MEAN]), units(sums[v->figure].of[MEASURE_MEAN]));
        }
    }
}

static void add_distribution(const struct view *v, struct curve curve, struct graph *g)
{
    const struct against *c = v->against;
    struct graph_style style = style_of(v, curve);
    if (!curve.real) {
        style = (struct graph_style){.colour = style.colour, .line = GRAPH_STEPS};
    }

    begin_curve(v, curve, style, g);
    for (const struct against_pair *pair = c->pairs; pair < c->pairs + c->pairs_n; pair++) {
        const struct sweep_stored_row *row = pair->rows[curve.side];
        if (is_on(v, curve, pair)) {
            sweep_charts_steps(g, row->values[v->figure].at, row->sums[v->figure].n,
                               row->trials - row->unplayed, MEASURE_ONE);
        }
    }
}

enum kind { TREND, LOAD, DISTRIBUTION };

/* Returns whether a line may join the values of the first setting. */
static bool frame(const struct view *v, enum kind kind, struct graph *g)
{
    const struct measure *m = measure_at(v->figure);
    const char *unit = m->unit[0] != '\0' ? m->unit : "count";
    text_add(g->title, GRAPH_TEXT_LEN, "%s", m->title);
    text_add(g->subtitle, GRAPH_TEXT_LEN, "A: %s. B: %s", basename(v->against->sweeps[0].folder),
             basename(v->against->sweeps[1].folder));

    switch (kind) {
    case TREND:
        text_add(g->y.title, GRAPH_TEXT_LEN, "%s, mean and 95 %% interval", unit);
        return sweep_charts_ticks(g, &v->part->axes[0], v->part->named);
    case LOAD:
        text_add(g->y.title, GRAPH_TEXT_LEN, "%s", unit);
        sweep_charts_frame_load(g);
        return true;
    case DISTRIBUTION:
        text_add(g->x.title, GRAPH_TEXT_LEN, "%s", unit);
        text_add(g->y.title, GRAPH_TEXT_LEN, "trials at or below");
        sweep_charts_frame_shares(g);
        return true;
    }
    UNREACHABLE("each kind has a frame");
}

static void put_chart(FILE *out, const struct view *v, enum kind kind)
{
    struct graph g = {0};
    const bool joined = frame(v, kind, &g);
    const uint32_t lines = max(v->part->axes[1].n, 1u);

    for (uint32_t i = 0; i < AGAINST_SIDES * lines * (v->against->has_real ? 2 : 1); i++) {
        const struct curve curve = {i % AGAINST_SIDES, i / AGAINST_SIDES % lines,
                                    i >= AGAINST_SIDES * lines};
        if (kind == TREND) {
            add_trend(v, curve, joined, &g);
        } else if (kind == LOAD) {
            add_load(v, curve, &g);
        } else {
            add_distribution(v, curve, &g);
        }
    }

    char file[GRAPH_TEXT_LEN];
    snprintf(file, sizeof file, "against-%d-%s%s.svg",
             (int)(v->part - v->against->layout->parts) + 1, measure_at(v->figure)->key,
             kind == LOAD ? "-by-rate" : "");
    free(sweep_frame_chart(out, &g, file));
}

static void put_charts(FILE *out, const struct view *v)
{
    if (sweep_charts_is_of_load(v->part->axes[0].name, v->figure) &&
        against_has(v->against, v->part, measure_of("writes_per_s"))) {
        put_chart(out, v, LOAD);
    }
    put_chart(out, v, v->part->axes_n > 0 ? TREND : DISTRIBUTION);
}

/* -- Tables. -- */

static void put_margin(FILE *out, int64_t margin)
{
    char text[MEASURE_TEXT_LEN];
    if (margin != MEASURE_NONE) {
        fprintf(out, " <small>±%s</small>", measure_text(margin, text));
    }
}

static void put_row(FILE *out, const struct view *v, const struct against_pair *pair)
{
    char text[MEASURE_TEXT_LEN];
    fputs("<tr>", out);
    for (uint32_t i = 0; i < v->part->axes_n; i++) {
        fputs("<td>", out);
        page_text(out, v->part->axes[i].values[pair->at[i]]);
    }
    if (v->against->has_real) {
        fputs("<td>", out);
        page_text(out, pair->rows[0]->backend);
    }

    const struct measure_change change = against_change(pair, v->figure);
    fprintf(out, measure_is_clear(&change) ? "<td class=n><b>%s</b>" : "<td class=n>%s",
            measure_change_text(&change, text));
    put_margin(out, change.margin);

    for (size_t side = 0; side < AGAINST_SIDES; side++) {
        const struct measure_sum *sum = &pair->rows[side]->sums[v->figure];
        fprintf(out, "<td class=n>%s", measure_text(sum->of[MEASURE_MEAN], text));
        put_margin(out, sum->margin);
    }
    for (size_t side = 0; side < AGAINST_SIDES; side++) {
        const struct sweep_stored_row *row = pair->rows[side];
        fprintf(out, "<td class=n>%u", row->sums[v->figure].n);
        if (row->sums[v->figure].n < row->trials) {
            fprintf(out, " <small>of %u</small>", row->trials);
        }
    }
    fputs("</tr>", out);
}

static void put_table(FILE *out, const struct view *v)
{
    const struct against *c = v->against;
    PUT(out, "table", measure_at(v->figure)->title, measure_at(v->figure)->key);
    for (uint32_t i = 0; i < v->part->axes_n; i++) {
        sweep_frame_setting(out, i == 0 && v->part->named ? "setting"
                                                          : setting_short(v->part->axes[i].name));
    }
    fputs(c->has_real ? "<th>backend" : "", out);
    PUT(out, "against-columns", NULL);

    for (const struct against_pair *pair = c->pairs; pair < c->pairs + c->pairs_n; pair++) {
        if (pair->part == v->part) {
            put_row(out, v, pair);
        }
    }
    fputs(SWEEP_FRAME_TABLE_END, out);
}

/* -- The page. -- */

static void put_part(FILE *out, const struct against *c, const struct sweep_stored_part *part)
{
    struct view views[MEASURES];
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->figures_n; i++) {
        if (against_has(c, part, c->figures[i])) {
            views[n++] = (struct view){c, part, c->figures[i]};
        }
    }
    if (n == 0) {
        return;
    }

    fputs("<section class=long>", out);
    if (part->title[0] != '\0') {
        PUT(out, "heading", part->title);
    }

    fputs("<ul class=found>", out);
    for (uint32_t i = 0; i < n; i++) {
        char line[AGAINST_LINE_LEN];
        PUT(out, "found", measure_at(views[i].figure)->title,
            against_finding(c, part, views[i].figure, line));
    }

    fputs("</ul><div class=charts>", out);
    for (uint32_t i = 0; i < n; i++) {
        put_charts(out, &views[i]);
    }
    fputs("</div>", out);

    for (uint32_t i = 0; i < n; i++) {
        put_table(out, &views[i]);
    }
    fputs("</section>", out);
}

static const char *value_at(const json_t *values, const char *side)
{
    const char *value = json_text_at(values, side);
    return value[0] != '\0' ? value : "not set";
}

static void put_settings(FILE *out, json_t *settings)
{
    const char *name = NULL;
    json_t *values = NULL;
    PUT(out, "against-settings", NULL);
    json_object_foreach(settings, name, values)
    {
        PUT(out, "against-setting", name, value_at(values, "a"), value_at(values, "b"));
    }
    fputs(SWEEP_FRAME_TABLE_END, out);
}

void against_page_write(FILE *out, const struct against *c)
{
    const char *title = json_text_at(c->layout->json, "title");
    if (title[0] == '\0') {
        title = "Two sweeps";
    }

    sweep_frame_head(out, title);
    PUT(out, "against-top", title, c->sweeps[0].folder, c->sweeps[1].folder);
    for (size_t i = 0; i < json_array_size(c->notes); i++) {
        PUT(out, "text", json_string_value(json_array_get(c->notes, i)));
    }
    if (json_object_size(c->settings) > 0) {
        put_settings(out, c->settings);
    }
    fputs("</section>", out);

    for (uint32_t i = 0; i < c->layout->parts_n; i++) {
        put_part(out, c, &c->layout->parts[i]);
    }
    PUT(out, "against-end", NULL);
}
