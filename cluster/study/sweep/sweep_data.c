#include "cluster/study/sweep/sweep_data.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/study/sweep/sweep_sum.h"
#include "cluster/terminal/spreadsheet.h"

static json_t *number_of(int64_t value)
{
    if (value == MEASURE_NONE) {
        return json_null();
    }
    if (value % MEASURE_ONE == 0) {
        return json_integer(value / MEASURE_ONE);
    }
    return json_real((double)value / MEASURE_ONE);
}

/* -- JSON. -- */

/* Few trials that spread widely give an interval that reaches below zero. */
static json_t *interval_json(const struct measure_sum *sum)
{
    const int64_t mean = sum->of[MEASURE_MEAN];
    return json_pack("[f, f]", (double)(mean - sum->margin) / MEASURE_ONE,
                     (double)(mean + sum->margin) / MEASURE_ONE);
}

static json_t *figures_json(const struct sweep_sample *sample)
{
    static const char *const keys[MEASURE_STATS] = {[MEASURE_MEAN] = "mean", [MEASURE_P50] = "p50",
                                                    [MEASURE_P99] = "p99",   [MEASURE_MAX] = "max",
                                                    [MEASURE_P999] = "p999", [MEASURE_MIN] = "min"};

    json_t *figures = json_object();
    for (uint32_t i = 0; i < MEASURES; i++) {
        const struct measure_sum sum = sweep_sum_figure(sample, i);
        json_t *o = json_pack("{s:I}", "n", (json_int_t)sum.n);
        for (enum measure_stat stat = 0; stat < MEASURE_STATS; stat++) {
            json_object_set_new(o, keys[stat], number_of(sum.of[stat]));
        }

        if (sum.margin != MEASURE_NONE) {
            json_object_set_new(o, "mean_ci95", interval_json(&sum));
        }
        if (i == sample->sweep->compared) {
            const struct formula *formula = &sample->row->variant.predicted;
            json_object_set_new(o, "formula", number_of(formula->mean));
            json_object_set_new(o, "formula_holds", json_boolean(formula->holds));
        }
        json_object_set_new(figures, measure_at(i)->key, o);
    }
    return figures;
}

static json_t *trial_json(const struct sweep_sample *sample, const struct sweep_trial *t)
{
    char command[ADVICE_MAX];
    if (t == NULL) {
        return json_null();
    }

    return json_pack("{s:I, s:s, s:o, s:o}", "seed", (json_int_t)sweep_sum_seed(sample, t),
                     "verdict", check_verdict_text(t->verdict), "reason", json_text_of(t->why),
                     "command", json_text_of(sweep_sum_command(sample, t, command)));
}

static json_t *row_json(const struct sweep_sample *sample)
{
    const struct variant *v = &sample->row->variant;
    json_t *o =
        json_pack("{s:O, s:s, s:I, s:I, s:I}", "settings", v->settings, "backend",
                  sweep_backend(sample->sweep, sample->side), "trials", (json_int_t)sample->trials,
                  "failed", (json_int_t)sample->verdicts[VERDICT_FAIL], "inconclusive",
                  (json_int_t)sample->verdicts[VERDICT_INCONCLUSIVE]);

    const struct sweep_trial *late = sample->first_put_off;
    json_object_set_new(o, "trials_unplayed", json_integer(sample->unplayed));
    json_object_set_new(o, "trials_put_off", json_integer(sample->put_off));
    json_object_set_new(o, "put_off", json_text_of(late != NULL ? late->put_off : ""));

    json_object_set_new(o, "figures", figures_json(sample));
    json_object_set_new(o, "file", json_text_of(v->scenario->file));
    json_object_set_new(o, "slowest", trial_json(sample, sweep_sum_slowest(sample)));
    json_object_set_new(o, "problem", trial_json(sample, sample->problem));
    return o;
}

static json_t *path_json(const struct sweep *s, const char *name)
{
    json_t *path = json_text_of(s->folder);
    json_text_add(path, "/%s", name);
    return path;
}

json_t *sweep_data_json(const struct sweep *s)
{
    json_t *rows = json_array();
    for (const struct sweep_part *part = s->parts; part < s->parts + s->parts_n; part++) {
        for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
            json_array_append_new(rows, row_json(&at));
        }
    }

    json_t *warnings = json_array();
    for (void *at = json_object_iter(s->doubts); at != NULL;
         at = json_object_iter_next(s->doubts, at)) {
        json_array_append_new(warnings, json_string(json_object_iter_key(at)));
    }

    return json_pack("{s:i, s:s, s:s, s:b, s:o, s:o, s:o, s:o}", "schema", 1, "scenario",
                     s->scenario->name, "verdict", check_verdict_text(sweep_sum_verdict(s)),
                     "complete", sweep_sum_all(s).trials == sweep_sum_planned(s), "report",
                     path_json(s, SWEEP_PAGE), "csv", path_json(s, SWEEP_CSV), "rows", rows,
                     "warnings", warnings);
}

/* -- CSV. -- */

/* A released column keeps its place, so any further measure comes after `reason`. */
#define MEASURES_BEFORE_REASON 25

static bool has_telephone(const struct sweep *s)
{
    for (uint32_t i = 0; i < s->rows_n; i++) {
        if (!s->rows[i].variant.is_exercise) {
            return true;
        }
    }
    return false;
}

static void add_measures(json_t *columns, const struct sweep *s, uint32_t from, uint32_t until)
{
    for (uint32_t i = from; i < until; i++) {
        if (!measure_at(i)->of_telephone || has_telephone(s)) {
            json_array_append_new(columns, json_string(measure_at(i)->key));
        }
    }
}

static json_t *columns_of(const struct sweep *s)
{
    json_t *settings = json_object();
    for (uint32_t i = 0; i < s->rows_n; i++) {
        json_object_update(settings, s->rows[i].variant.settings);
    }

    json_t *columns = json_pack("[s, s, s]", "variant", "backend", "seed");
    for (void *at = json_object_iter(settings); at != NULL;
         at = json_object_iter_next(settings, at)) {
        json_array_append_new(columns, json_string(json_object_iter_key(at)));
    }
    json_decref(settings);

    json_array_append_new(columns, json_string("verdict"));
    add_measures(columns, s, 0, MEASURES_BEFORE_REASON);
    json_array_append_new(columns, json_string("unplayed"));
    json_array_append_new(columns, json_string("put_off"));
    json_array_append_new(columns, json_string("run"));
    json_array_append_new(columns, json_string("reason"));
    add_measures(columns, s, MEASURES_BEFORE_REASON, MEASURES);
    return columns;
}

static void put_trial(FILE *out, const json_t *columns, const struct sweep_sample *sample,
                      const struct sweep_trial *t)
{
    json_t *o =
        json_pack("{s:I, s:s, s:I, s:s, s:o, s:o}", "variant",
                  (json_int_t)(sample->row - sample->sweep->rows) + 1, "backend",
                  sweep_backend(sample->sweep, sample->side), "seed",
                  (json_int_t)sweep_sum_seed(sample, t), "verdict", check_verdict_text(t->verdict),
                  "run", json_text_of(t->run), "reason", json_text_of(t->why));
    json_object_update(o, sample->row->variant.conditions);
    json_object_set_new(o, "unplayed", json_boolean(t->unplayed));
    json_object_set_new(o, "put_off", json_text_of(t->put_off));

    /* As text, because a real number would get 17 digits. */
    for (uint32_t i = 0; i < MEASURES; i++) {
        if (t->figures[i] != MEASURE_NONE) {
            json_object_set_new(o, measure_at(i)->key,
                                json_sprintf("%.15g", (double)t->figures[i] / MEASURE_ONE));
        }
    }

    spreadsheet_row(out, columns, o);
    json_decref(o);
}

static void put_sample(FILE *out, const json_t *columns, const struct sweep_sample *sample)
{
    for (uint32_t i = 0; i < sample->sweep->seeds[sample->side]; i++) {
        const struct sweep_trial *t = sweep_sum_trial(sample, i);
        if (t != NULL) {
            put_trial(out, columns, sample, t);
        }
    }
}

void sweep_data_csv(FILE *out, const struct sweep *s)
{
    json_t *columns = columns_of(s);
    spreadsheet_head(out, columns);

    for (const struct sweep_part *part = s->parts; part < s->parts + s->parts_n; part++) {
        for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
            put_sample(out, columns, &at);
        }
    }
    json_decref(columns);
}
