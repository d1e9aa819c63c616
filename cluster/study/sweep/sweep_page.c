#include "cluster/study/sweep/sweep_page.h"

#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/study/sweep/sweep_charts.h"
#include "cluster/study/sweep/sweep_sum.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "cluster/web/page/page.h"
#include "cluster/web/page/page_style.h"
#include "node/base/minmax.h"

#include <ctype.h>
#include <math.h>

/* Embedded by the build. */
extern const char sweep_prose_html[], sweep_style_css[];

#define PUT(out, name, ...) \
    page_fragment_of(out, sweep_prose_html, name, (const char *const[]){__VA_ARGS__})
#define TABLE_END "</tbody></table></div>"

/* -- Charts. -- */

/* The link holds the picture once more, so that saving it needs neither a script nor a file. */
static void put_chart(FILE *out, const struct sweep_chart *c, struct graph *g, uint32_t number)
{
    char *svg = NULL;
    size_t length = 0;
    FILE *picture = memory_text(&svg, &length);
    graph_write(g, GRAPH_WIDE, picture);
    memory_text_end(picture);

    PUT(out, "narrow-chart", g->title, g->subtitle);
    graph_write(g, GRAPH_NARROW, out);
    graph_deinit(g);

    fprintf(out, "</div>%s<figcaption><a download=\"%s-%d-%s-%u.svg\" href=\"data:image/svg+xml,",
            svg, c->sweep->scenario->name, (int)(c->part - c->sweep->parts) + 1,
            measure_at(c->figure)->key, number);
    for (size_t i = 0; i < length; i++) {
        const unsigned char byte = (unsigned char)svg[i];
        fprintf(out, isalnum(byte) || byte == '.' || byte == '-' ? "%c" : "%%%02X", byte);
    }
    fputs("\">Save as SVG</a></figcaption></figure>", out);
    free(svg);
}

static void put_distributions(FILE *out, const struct sweep_chart *c)
{
    const uint32_t across = max(c->part->axes[0].n, 1u);
    struct graph g;

    for (uint32_t i = 0; i < max(c->part->axes[1].n, 1u); i++) {
        if (!sweep_sum_is_zero(c->sweep, c->part, c->figure, i * across, across)) {
            sweep_charts_distribution(c, i, &g);
            put_chart(out, c, &g, i + 1);
        }
    }
}

static void put_freshness(FILE *out, const struct sweep_chart *c)
{
    const uint32_t n = max(c->part->axes[1].n, 1u);
    struct graph g;
    for (uint32_t i = 0; i < n; i++) {
        if (sweep_charts_freshness(c, i, &g)) {
            put_chart(out, c, &g, n + i + 1);
        }
    }
}

static void put_charts(FILE *out, const struct sweep *s, const struct sweep_part *part)
{
    fputs("<div class=charts>", out);
    for (uint32_t i = 0; i < s->figures_n; i++) {
        const struct sweep_chart c = {s, part, s->figures[i]};
        if (strcmp(measure_at(c.figure)->key, "stale_reads_percent") == 0) {
            put_freshness(out, &c);
        }
        if (part->axes_n < 2) {
            put_distributions(out, &c);
        }
        if (part->axes_n > 0 && !sweep_sum_is_zero(s, part, c.figure, 0, part->rows_n)) {
            struct graph g;
            sweep_charts_trend(&c, &g);
            put_chart(out, &c, &g, 0);
        }
    }
    fputs("</div>", out);
}

/* -- Tables. -- */

static void put_count(FILE *out, uint32_t count)
{
    fprintf(out, "<td class=\"n%s\">%u", count > 0 ? " bad" : "", count);
}

/* The results come before the counts, because a phone shows only the first columns. There the mean
 * also says how many trials it leaves out. */
static void put_row(FILE *out, const struct sweep_sample *at, uint32_t figure, bool formula)
{
    char text[MEASURE_TEXT_LEN];
    const struct measure_sum sum = sweep_sum_figure(at, figure);
    const uint32_t never = sweep_sum_never(at, &sum);

    fputs("<tr>", out);
    for (uint32_t i = 0; i < at->part->axes_n; i++) {
        fputs("<td>", out);
        page_text(out, sweep_sum_value(at->part, i, at->row->at[i]));
    }
    if (at->sweep->ask.backend != NULL) {
        fprintf(out, "<td>%s", sweep_backend(at->sweep, at->side));
    }

    fprintf(out, "<td class=n>%s", measure_text(sum.of[MEASURE_MEAN], text));
    if (sum.margin != MEASURE_NONE) {
        fprintf(out, " <small>±%s</small>", measure_text(sum.margin, text));
    }
    if (never > 0) {
        fprintf(out, " <small class=never>%u never</small>", never);
    }
    for (enum measure_stat stat = MEASURE_P50; stat < MEASURE_SHOWN; stat++) {
        fprintf(out, "<td class=n>%s", measure_text(measure_supported(&sum, stat), text));
    }
    if (formula) {
        fprintf(out, "<td class=n>%s",
                measure_text(formula_shown(&at->row->variant.predicted), text));
    }

    fprintf(out, "<td class=n>%u", at->trials);
    put_count(out, never);
    put_count(out, at->verdicts[VERDICT_FAIL]);
    put_count(out, at->verdicts[VERDICT_INCONCLUSIVE]);
    put_count(out, at->unplayed);
    put_count(out, at->put_off);
    fputs("</tr>", out);
}

/* On a narrow screen, a name such as election_spread may break only between its words. */
static void put_name(FILE *out, const char *name)
{
    while (*name != '\0') {
        const size_t length = strcspn(name + 1, "._") + 1;
        page_printf(out, "%.*s", (int)length, name);
        name += length;
        fputs(*name != '\0' ? "<wbr>" : "", out);
    }
}

static void put_table(FILE *out, const struct sweep *s, const struct sweep_part *part,
                      uint32_t figure)
{
    const bool formula = sweep_sum_has_formula(s, part, figure);
    PUT(out, "table", measure_at(figure)->title, measure_at(figure)->key);
    for (uint32_t i = 0; i < part->axes_n; i++) {
        const bool labelled = i == 0 && part->written.labels.at_count > 0;
        fputs("<th class=setting>", out);
        put_name(out, labelled ? "setting" : setting_short(part->axes[i].name));
    }

    fputs(s->ask.backend != NULL ? "<th>backend" : "", out);
    PUT(out, "statistics", NULL);
    fputs(formula ? "<th class=n>formula" : "", out);
    PUT(out, "counts", NULL);

    for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
        put_row(out, &at, figure, formula);
    }
    fputs(TABLE_END, out);
}

static void put_published(FILE *out, const struct sweep *s, const struct sweep_part *part)
{
    PUT(out, "published", part->written.source);
    for (uint32_t i = 0; i < part->written.published_count; i++) {
        char text[MEASURE_TEXT_LEN], difference[SWEEP_WHY_LEN] = "";
        const struct experiment_published *p = &part->written.published[i];
        const struct sweep_sample at = sweep_sum_published(s, part, p);
        const struct measure_sum ours = sweep_sum_figure(&at, s->compared);
        const int64_t value = measure_supported(&ours, p->stat);

        if (value != MEASURE_NONE && !p->or_more && experiment_value(p) > 0) {
            const double ratio = (double)value / (double)experiment_value(p);
            text_add(difference, sizeof difference, "%+ld %%", lround(100 * (ratio - 1)));
        } else if (ours.n > 0 && value == MEASURE_NONE) {
            text_add(difference, sizeof difference, "too few trials");
        } else if (at.unplayed == at.trials) {
            text_add(difference, sizeof difference, "unplayed");
        }
        if (sweep_sum_never(&at, &ours) > 0) {
            text_add(difference, sizeof difference, " (%u of %u never)",
                     sweep_sum_never(&at, &ours), at.trials - at.unplayed);
        }

        PUT(out, "published-row", sweep_sum_value(part, 0, at.row->at[0]),
            measure_stat_word(p->stat), p->or_more ? "over " : "", p->value,
            measure_text(value, text), difference);
    }
    fputs(TABLE_END, out);
}

/* -- What was played. -- */

static void put_fixed(FILE *out, const struct sweep_part *part)
{
    const char *name = NULL;
    json_t *value = NULL;
    fputs("<h3>Held fixed</h3><div class=fixed>", out);

    json_object_foreach(part->rows[0].variant.conditions, name, value)
    {
        bool fixed = true;
        for (uint32_t i = 1; i < part->rows_n; i++) {
            fixed =
                fixed && json_equal(value, json_object_get(part->rows[i].variant.conditions, name));
        }
        if (fixed) {
            PUT(out, "fixed", name, json_string_value(value));
        }
    }
    fputs("</div>", out);
}

static void put_warnings(FILE *out, const struct sweep_part *part)
{
    json_t *lines = sweep_warnings(part->rows, part->rows_n);
    if (json_object_size(lines) > 0) {
        fputs("<details><summary>Warnings about these settings</summary>", out);
        for (void *at = json_object_iter(lines); at != NULL;
             at = json_object_iter_next(lines, at)) {
            PUT(out, "text", json_object_iter_key(at));
        }
        fputs("</details>", out);
    }
    json_decref(lines);
}

static void put_trial(FILE *out, const struct sweep_sample *at, const struct sweep_trial *t,
                      const char *what, const char *detail)
{
    char label[SWEEP_SUM_LABEL_LEN], command[ADVICE_MAX], typed[ADVICE_MAX];
    PUT(out, "trial", sweep_sum_label(at, label), what, detail,
        advice_typed(sweep_sum_command(at, t, command), typed));
}

static void put_trials(FILE *out, const struct sweep *s, const struct sweep_part *part)
{
    PUT(out, "trials", NULL);
    for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
        char text[MEASURE_TEXT_LEN];
        const struct sweep_trial *slowest = sweep_sum_slowest(&at);
        if (slowest != NULL) {
            put_trial(out, &at, slowest, "slowest",
                      measure_text(slowest->figures[s->figures[0]], text));
        }
        if (at.problem != NULL) {
            put_trial(out, &at, at.problem, check_verdict_text(at.problem->verdict),
                      at.problem->why);
        }
    }
    fputs(TABLE_END "</details>", out);
}

static void put_part(FILE *out, const struct sweep *s, const struct sweep_part *part)
{
    fputs("<section class=long>", out);
    if (part->written.title[0] != '\0') {
        PUT(out, "heading", part->written.title);
    }

    const struct sweep_trial *late = sweep_sum_part(s, part).first_put_off;
    if (late != NULL) {
        PUT(out, "doubt", "Not as written", late->put_off);
    }

    put_charts(out, s, part);
    PUT(out, "text", part->written.text);

    for (uint32_t i = 0; i < s->figures_n; i++) {
        if (sweep_sum_omits_table(s, part, s->figures[i])) {
            PUT(out, "zero", measure_at(s->figures[i])->title, measure_at(s->figures[i])->key);
        } else {
            put_table(out, s, part, s->figures[i]);
        }
        if (s->figures[i] == s->compared && part->written.published_count > 0) {
            put_published(out, s, part);
        }

        /* With two settings there are too many distributions to show them unasked. */
        if (part->axes_n == 2 && !sweep_sum_is_zero(s, part, s->figures[i], 0, part->rows_n)) {
            fputs("<details><summary>The distributions</summary><div class=charts>", out);
            put_distributions(out, &(struct sweep_chart){s, part, s->figures[i]});
            fputs("</div></details>", out);
        }
    }

    put_fixed(out, part);
    put_warnings(out, part);
    put_trials(out, s, part);
    fputs("</section>", out);
}

static void put_faults(FILE *out, const struct scenario *s)
{
    fputs("<ul>", out);
    for (const struct scenario_entry *e = s->faults; e < s->faults + s->faults_count; e++) {
        char amounts[FAULT_PARAMS_TEXT_LEN];
        PUT(out, "fault", e->at.text, e->lasts.text, fault_word(e->fault),
            fault_params_text(&e->params, amounts), scenario_entries_whom(e));
    }
    fputs("</ul>", out);
}

static void put_steps(FILE *out, const struct scenario *s, const struct scenario_step *steps,
                      uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        fputs("<li>", out);
        page_text(out, scenario_steps_text(&steps[i]));
        if (steps[i].step == SCENARIO_FAULTS) {
            put_faults(out, s);
        }
    }
}

static void put_scenario(FILE *out, const struct scenario *scenario)
{
    char *text = NULL;
    size_t length = 0;
    FILE *file = memory_text(&text, &length);
    scenario_file_print(file, scenario);
    memory_text_end(file);

    for (char *rest = text; rest != NULL;) {
        page_text(out, strsep(&rest, "\n"));
        fputc('\n', out);
    }
    free(text);
}

static void put_method(FILE *out, const struct sweep *s)
{
    const struct scenario *first = s->rows[0].variant.scenario;
    PUT(out, "steps", NULL);
    put_steps(out, first, first->given, first->given_count);
    put_steps(out, first, first->when, first->when_count);
    put_steps(out, first, first->then, first->then_count);
    put_steps(out, first, first->finally, first->finally_count);
    fputs("</ol>", out);

    if (scenario_writes(first) > 0) {
        char rate[MEASURE_TEXT_LEN];
        snprintf(rate, sizeof rate, "%u", scenario_writes(first));
        PUT(out, "writes", rate);
    }
    if (first->reads > 0) {
        char rate[MEASURE_TEXT_LEN];
        snprintf(rate, sizeof rate, "%u", first->reads);
        PUT(out, "reads", rate);
    }
    if (s->experiment->formula != EXPERIMENT_NO_FORMULA) {
        static const char *const fragments[] = {[EXPERIMENT_ELECTION] = "election",
                                                [EXPERIMENT_ROUND_TRIP] = "round-trip",
                                                [EXPERIMENT_READ] = "read"};
        PUT(out, fragments[s->experiment->formula], NULL);
    }

    if (s->ask.backend != NULL) {
        PUT(out, "real", NULL);
    }

    char seeds[64];
    snprintf(seeds, sizeof seeds, "%llu..%llu", (unsigned long long)s->ask.first_seed,
             (unsigned long long)s->ask.first_seed + s->seeds[SWEEP_SIM] - 1);
    PUT(out, "method", seeds);
    put_scenario(out, first);
    PUT(out, "end", NULL);
}

void sweep_page_write(FILE *out, const struct sweep *s)
{
    char tally[SWEEP_SUM_LABEL_LEN];
    page_fragment(out, "head");
    page_text(out, s->scenario->title);
    fputs("</title>", out);
    page_style_write(out);
    fprintf(out, "<style>%s</style>", sweep_style_css);

    PUT(out, "top", s->scenario->name, s->scenario->title, check_verdict_text(sweep_sum_verdict(s)),
        sweep_sum_tally(s, tally));
    for (void *at = json_object_iter(s->doubts); at != NULL;
         at = json_object_iter_next(s->doubts, at)) {
        PUT(out, "doubt", "Warning", json_object_iter_key(at));
    }
    for (uint32_t i = 0; i < s->parts_n; i++) {
        put_part(out, s, &s->parts[i]);
    }
    put_method(out, s);
}
