#include "cluster/study/sweep/sweep_page.h"

#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/process/build_id.h"
#include "cluster/study/sweep/sweep_charts.h"
#include "cluster/study/sweep/sweep_frame.h"
#include "cluster/study/sweep/sweep_sum.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/minmax.h"

#include <math.h>

#define PUT       SWEEP_FRAME_PUT
#define TABLE_END SWEEP_FRAME_TABLE_END

/* The page, and its charts by the names of their files. */
struct writing {
    FILE *out;
    json_t *charts;
};

/* -- Charts. -- */

/* With two settings, `nth` tells the charts of one kind apart. */
static void put_chart(struct writing w, const struct sweep_chart *c, struct graph *g,
                      const char *kind, const uint32_t *nth_or_null)
{
    char file[GRAPH_TEXT_LEN] = "";
    text_add(file, sizeof file, "%s-%d-%s%s", c->sweep->scenario->name,
             (int)(c->part - c->sweep->parts) + 1, measure_at(c->figure)->key, kind);
    if (nth_or_null != NULL && c->part->axes_n > 1) {
        text_add(file, sizeof file, "-%u", *nth_or_null + 1);
    }
    text_add(file, sizeof file, ".svg");

    char *svg = sweep_frame_chart(w.out, g, file);
    json_object_set_new(w.charts, file, json_text_of(svg));
    free(svg);
}

static void put_distributions(struct writing w, const struct sweep_chart *c)
{
    const uint32_t across = max(c->part->axes[0].n, 1u);
    struct graph g;

    for (uint32_t i = 0; i < max(c->part->axes[1].n, 1u); i++) {
        if (!sweep_sum_is_zero(c->sweep, c->part, c->figure, i * across, across)) {
            sweep_charts_distribution(c, i, &g);
            put_chart(w, c, &g, "-distribution", &i);
        }
    }
}

static void put_freshness(struct writing w, const struct sweep_chart *c)
{
    struct graph g;
    for (uint32_t i = 0; i < max(c->part->axes[1].n, 1u); i++) {
        if (sweep_charts_freshness(c, i, &g)) {
            put_chart(w, c, &g, "-freshness", &i);
        }
    }
}

static void put_charts(struct writing w, const struct sweep *s, const struct sweep_part *part)
{
    fputs("<div class=charts>", w.out);
    for (uint32_t i = 0; i < s->figures_n; i++) {
        const struct sweep_chart c = {s, part, s->figures[i]};
        struct graph g;
        if (sweep_charts_is_of_load(part->axes[0].name, c.figure)) {
            sweep_charts_load(&c, &g);
            put_chart(w, &c, &g, "-by-rate", NULL);
        }
        if (c.figure == measure_of("stale_reads_percent")) {
            put_freshness(w, &c);
        }
        if (part->axes_n < 2) {
            put_distributions(w, &c);
        }
        if (part->axes_n > 0 && !sweep_sum_is_zero(s, part, c.figure, 0, part->rows_n)) {
            sweep_charts_trend(&c, &g);
            put_chart(w, &c, &g, "", NULL);
        }
    }
    fputs("</div>", w.out);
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
        fprintf(out, "<td class=n>%s",
                measure_text(measure_supported(&sum, measure_column(figure, stat)), text));
    }
    if (formula) {
        fprintf(out, "<td class=n>%s",
                measure_text(formula_shown(&at->row->variant.predicted[figure]), text));
    }

    fprintf(out, "<td class=n>%u", at->trials);
    put_count(out, never);
    put_count(out, at->verdicts[VERDICT_FAIL]);
    put_count(out, at->verdicts[VERDICT_INCONCLUSIVE]);
    put_count(out, at->unplayed);
    put_count(out, at->put_off);
    fputs("</tr>", out);
}

static void put_table(FILE *out, const struct sweep *s, const struct sweep_part *part,
                      uint32_t figure)
{
    const bool formula = sweep_sum_has_formula(part, figure);
    PUT(out, "table", measure_at(figure)->title, measure_at(figure)->key);
    for (uint32_t i = 0; i < part->axes_n; i++) {
        const bool labelled = i == 0 && part->written.labels.at_count > 0;
        sweep_frame_setting(out, labelled ? "setting" : setting_short(part->axes[i].name));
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
    PUT(out, "held", NULL);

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
    fputs("</div></details>", out);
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

/* What the trials gave, and then the experiment's explanation of it. */
static void put_conclusion(FILE *out, const struct sweep *s, const struct sweep_part *part)
{
    fputs("<ul class=found>", out);
    for (uint32_t i = 0; i < s->figures_n; i++) {
        char range[SWEEP_SUM_LABEL_LEN];
        PUT(out, "found", measure_at(s->figures[i])->title,
            sweep_sum_range(s, part, s->figures[i], range));
    }
    fputs("</ul>", out);
    PUT(out, "text", part->written.text);
}

static void put_part(struct writing w, const struct sweep *s, const struct sweep_part *part)
{
    FILE *out = w.out;
    fputs("<section class=long>", out);
    if (part->written.title[0] != '\0') {
        PUT(out, "heading", part->written.title);
    }

    const struct sweep_trial *late = sweep_sum_part(s, part).first_put_off;
    if (late != NULL) {
        PUT(out, "doubt", "Not as written", late->put_off);
    }

    put_conclusion(out, s, part);
    put_charts(w, s, part);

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
            put_distributions(w, &(struct sweep_chart){s, part, s->figures[i]});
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
    if (first->clients > 0) {
        char clients[MEASURE_TEXT_LEN];
        snprintf(clients, sizeof clients, "%u", first->clients);
        PUT(out, "clients", clients);
    }
    if (first->reads > 0) {
        char rate[MEASURE_TEXT_LEN];
        snprintf(rate, sizeof rate, "%u", first->reads);
        PUT(out, "reads", rate);
    }
    if (s->experiment->formula != EXPERIMENT_NO_FORMULA) {
        static const char *const fragments[] = {[EXPERIMENT_ELECTION] = "election",
                                                [EXPERIMENT_ROUND_TRIP] = "round-trip",
                                                [EXPERIMENT_READ] = "read",
                                                [EXPERIMENT_LOAD] = "load",
                                                [EXPERIMENT_CATCH_UP] = "catch-up"};
        PUT(out, fragments[s->experiment->formula], NULL);
    }

    if (s->ask.backend != NULL) {
        PUT(out, "real", NULL);
    }

    char seeds[64];
    snprintf(seeds, sizeof seeds, "%llu..%llu", (unsigned long long)s->ask.first_seed,
             (unsigned long long)s->ask.first_seed + s->seeds[SWEEP_SIM] - 1);
    PUT(out, "method", seeds, build_id_text());
    put_scenario(out, first);
    PUT(out, "end", NULL);
}

void sweep_page_write(FILE *out, const struct sweep *s, json_t *charts)
{
    char tally[SWEEP_SUM_LABEL_LEN];
    sweep_frame_head(out, s->scenario->title);
    PUT(out, "top", s->scenario->name, s->scenario->title, check_verdict_text(sweep_sum_verdict(s)),
        sweep_sum_tally(s, tally));
    for (void *at = json_object_iter(s->doubts); at != NULL;
         at = json_object_iter_next(s->doubts, at)) {
        PUT(out, "doubt", "Warning", json_object_iter_key(at));
    }
    for (uint32_t i = 0; i < s->parts_n; i++) {
        put_part((struct writing){out, charts}, s, &s->parts[i]);
    }
    put_method(out, s);
}
