#include "cluster/study/sweep/sweep_data.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/process/build_id.h"
#include "cluster/study/sweep/sweep_sum.h"
#include "cluster/terminal/spreadsheet.h"

static const char *const stat_keys[MEASURE_STATS] = {
    [MEASURE_MEAN] = "mean", [MEASURE_P50] = "p50",   [MEASURE_P99] = "p99",
    [MEASURE_MAX] = "max",   [MEASURE_P999] = "p999", [MEASURE_MIN] = "min"};

static json_int_t number_of(const struct sweep_sample *sample)
{
    return (json_int_t)(sample->row - sample->sweep->rows) + 1;
}

/* -- JSON. -- */

static json_t *figures_json(const struct sweep_sample *sample)
{
    json_t *figures = json_object();
    for (uint32_t i = 0; i < MEASURES; i++) {
        const struct measure_sum sum = sweep_sum_figure(sample, i);
        json_t *o = json_pack("{s:I}", "n", (json_int_t)sum.n);
        for (enum measure_stat stat = 0; stat < MEASURE_STATS; stat++) {
            json_object_set_new(o, stat_keys[stat], measure_json(sum.of[stat]));
        }

        if (sum.margin != MEASURE_NONE) {
            json_object_set_new(o, "mean_ci95",
                                measure_interval_json(sum.of[MEASURE_MEAN], sum.margin));
        }
        const struct formula *formula = &sample->row->variant.predicted[i];
        if (i == sample->sweep->compared || formula->mean != MEASURE_NONE) {
            json_object_set_new(o, "formula", measure_json(formula->mean));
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
    json_object_set_new(o, "variant", json_integer(number_of(sample)));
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

static json_t *keys_of(json_t *object)
{
    json_t *keys = json_array();
    for (void *at = json_object_iter(object); at != NULL; at = json_object_iter_next(object, at)) {
        json_array_append_new(keys, json_string(json_object_iter_key(at)));
    }
    return keys;
}

static json_t *part_json(const struct sweep_part *part)
{
    json_t *axes = json_array();
    for (uint32_t axis = 0; axis < part->axes_n; axis++) {
        json_t *labels = json_array();
        for (uint32_t i = 0; i < part->axes[axis].n; i++) {
            json_array_append_new(labels, json_text_of(sweep_sum_value(part, axis, i)));
        }

        const bool named = axis == 0 && part->written.labels.at_count > 0;
        json_array_append_new(axes, json_pack("{s:s, s:o, s:b}", "setting", part->axes[axis].name,
                                              "labels", labels, "named", (int)named));
    }
    return json_pack("{s:o, s:o}", "title", json_text_of(part->written.title), "vary", axes);
}

json_t *sweep_data_json(const struct sweep *s, json_t *charts)
{
    json_t *parts = json_array();
    json_t *rows = json_array();
    for (const struct sweep_part *part = s->parts; part < s->parts + s->parts_n; part++) {
        json_array_append_new(parts, part_json(part));
        for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
            json_array_append_new(rows, row_json(&at));
        }
    }

    json_t *shown = json_array();
    for (uint32_t i = 0; i < s->figures_n; i++) {
        json_array_append_new(shown, json_string(measure_at(s->figures[i])->key));
    }

    json_t *o = json_pack("{s:i, s:s, s:o, s:s, s:s, s:b}", "schema", 1, "scenario",
                          s->scenario->name, "title", json_text_of(s->scenario->title), "build",
                          build_id_text(), "verdict", check_verdict_text(sweep_sum_verdict(s)),
                          "complete", sweep_sum_all(s).trials == sweep_sum_planned(s));
    json_object_update_new(o, json_pack("{s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "report",
                                        path_json(s, SWEEP_PAGE), "csv", path_json(s, SWEEP_CSV),
                                        "charts", keys_of(charts), "shown", shown, "parts", parts,
                                        "rows", rows, "warnings", keys_of(s->doubts)));
    return o;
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

static void add_settings(json_t *columns, const struct sweep *s)
{
    json_t *settings = json_object();
    for (uint32_t i = 0; i < s->rows_n; i++) {
        json_object_update(settings, s->rows[i].variant.settings);
    }

    json_t *names = keys_of(settings);
    json_array_extend(columns, names);
    json_decref(names);
    json_decref(settings);
}

/* As text, because a real number would get 17 digits. */
static void set_value(json_t *row, const char *column, int64_t value)
{
    if (value != MEASURE_NONE) {
        json_object_set_new(row, column, json_sprintf("%.15g", (double)value / MEASURE_ONE));
    }
}

static json_t *columns_of(const struct sweep *s)
{
    json_t *columns = json_pack("[s, s, s]", "variant", "backend", "seed");
    add_settings(columns, s);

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
        json_pack("{s:I, s:s, s:I, s:s, s:o, s:o}", "variant", number_of(sample), "backend",
                  sweep_backend(sample->sweep, sample->side), "seed",
                  (json_int_t)sweep_sum_seed(sample, t), "verdict", check_verdict_text(t->verdict),
                  "run", json_text_of(t->run), "reason", json_text_of(t->why));
    json_object_update(o, sample->row->variant.conditions);
    json_object_set_new(o, "unplayed", json_boolean(t->unplayed));
    json_object_set_new(o, "put_off", json_text_of(t->put_off));

    for (uint32_t i = 0; i < MEASURES; i++) {
        set_value(o, measure_at(i)->key, t->figures[i]);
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

/* -- The summary. -- */

static void put_sum(FILE *out, const json_t *columns, const struct sweep_sample *sample,
                    uint32_t figure)
{
    const struct measure_sum sum = sweep_sum_figure(sample, figure);
    json_t *o = json_pack(
        "{s:I, s:s, s:s, s:I, s:I, s:I, s:I, s:I, s:s}", "variant", number_of(sample), "backend",
        sweep_backend(sample->sweep, sample->side), "figure", measure_at(figure)->key, "trials",
        (json_int_t)sample->trials, "failed", (json_int_t)sample->verdicts[VERDICT_FAIL],
        "inconclusive", (json_int_t)sample->verdicts[VERDICT_INCONCLUSIVE], "unplayed",
        (json_int_t)sample->unplayed, "n", (json_int_t)sum.n, "build", build_id_text());
    json_object_update(o, sample->row->variant.conditions);

    for (enum measure_stat stat = 0; stat < MEASURE_STATS; stat++) {
        set_value(o, stat_keys[stat], sum.of[stat]);
    }
    set_value(o, "ci95", sum.margin);
    set_value(o, "formula", formula_shown(&sample->row->variant.predicted[figure]));

    spreadsheet_row(out, columns, o);
    json_decref(o);
}

void sweep_data_summary(FILE *out, const struct sweep *s)
{
    static const char *const names[] = {"figure", "trials", "failed", "inconclusive", "unplayed",
                                        "n",      "mean",   "ci95",   "min",          "p50",
                                        "p99",    "p999",   "max",    "formula",      "build"};

    json_t *columns = json_pack("[s, s]", "variant", "backend");
    add_settings(columns, s);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        json_array_append_new(columns, json_string(names[i]));
    }
    spreadsheet_head(out, columns);

    for (const struct sweep_part *part = s->parts; part < s->parts + s->parts_n; part++) {
        for (uint32_t i = 0; i < s->figures_n; i++) {
            for (struct sweep_sample at = {0}; sweep_sum_next(s, part, &at);) {
                put_sum(out, columns, &at, s->figures[i]);
            }
        }
    }
    json_decref(columns);
}
