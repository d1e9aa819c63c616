#include "cluster/study/sweep/against.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/terminal/text.h"
#include "cluster/web/page/comparison.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <stdlib.h>

static const char *const letters[AGAINST_SIDES] = {"A", "B"};

/* -- Pairs. -- */

/* 150ms and 0.15s are the same value. */
static bool is_same(const json_t *a, const json_t *b)
{
    if (!json_is_string(a) || !json_is_string(b)) {
        return a == b;
    }

    double x = 0, y = 0;
    return json_equal(a, b) != 0 || (setting_number(json_string_value(a), &x) &&
                                     setting_number(json_string_value(b), &y) && x == y);
}

/* A sweep that does not name a setting may still have it in its files. */
static const json_t *value_of(const struct sweep_stored_row *row, const char *name)
{
    const json_t *value = json_object_get(row->columns, name);
    return value != NULL ? value : json_object_get(row->played, name);
}

static bool agree(const struct sweep_stored_row *a, const struct sweep_stored_row *b,
                  json_t *varied)
{
    for (void *at = json_object_iter(varied); at != NULL; at = json_object_iter_next(varied, at)) {
        const char *name = json_object_iter_key(at);
        if (!is_same(value_of(a, name), value_of(b, name))) {
            return false;
        }
    }
    return true;
}

/* A pair with only the row's part, and its place there. */
static struct against_pair place_of(const struct sweep_stored *s,
                                    const struct sweep_stored_row *row)
{
    const struct sweep_stored_part *part = s->parts;
    while (row->variant >= part->first + part->variants_n) {
        part++;
    }

    const uint32_t nth = row->variant - part->first;
    const uint32_t across = max(part->axes[0].n, 1u);
    return (struct against_pair){.part = part, .at = {nth % across, nth / across}};
}

static bool is_same_place(struct against_pair a, struct against_pair b)
{
    bool same = strcmp(a.part->title, b.part->title) == 0 && a.part->axes_n == b.part->axes_n;
    for (uint32_t i = 0; same && i < a.part->axes_n; i++) {
        const struct setting *x = &a.part->axes[i], *y = &b.part->axes[i];
        same = strcmp(x->name, y->name) == 0 && strcmp(x->values[a.at[i]], y->values[b.at[i]]) == 0;
    }
    return same;
}

struct matching {
    const struct sweep_stored *own, *other;
    const struct sweep_stored_row *partners[SWEEP_ROWS_MAX * SWEEP_SIDES]; /* of the own rows */
    bool taken[SWEEP_ROWS_MAX * SWEEP_SIDES];
};

/* Find partners by their place, or else by the settings `varied`. Two parts may have rows with the
 * same settings, so a row is taken only once. */
static void match(struct matching *m, json_t *varied_or_null)
{
    for (uint32_t i = 0; i < m->own->rows_n; i++) {
        const struct sweep_stored_row *a = &m->own->rows[i];
        for (uint32_t k = 0; k < m->other->rows_n && m->partners[i] == NULL; k++) {
            const struct sweep_stored_row *b = &m->other->rows[k];
            const bool fits = varied_or_null != NULL
                                  ? agree(a, b, varied_or_null)
                                  : is_same_place(place_of(m->own, a), place_of(m->other, b));

            if (fits && !m->taken[k] && strcmp(a->backend, b->backend) == 0) {
                m->taken[k] = true;
                m->partners[i] = b;
            }
        }
    }
}

static void find_pairs(struct against *c)
{
    const size_t side = (size_t)(c->layout - c->sweeps);
    struct matching m = {.own = c->layout, .other = &c->sweeps[1 - side]};
    if (m.own->json != NULL && m.other->json != NULL) {
        match(&m, NULL);
    }

    json_t *varied = json_object();
    sweep_stored_varied(m.own, varied);
    sweep_stored_varied(m.other, varied);
    match(&m, varied);
    json_decref(varied);

    for (uint32_t i = 0; i < m.own->rows_n; i++) {
        if (m.partners[i] != NULL) {
            struct against_pair *pair = &c->pairs[c->pairs_n++];
            *pair = place_of(m.own, &m.own->rows[i]);
            pair->rows[side] = &m.own->rows[i];
            pair->rows[1 - side] = m.partners[i];
            c->has_real = c->has_real || strcmp(m.partners[i]->backend, "sim") != 0;
        }
    }
}

struct measure_change against_change(const struct against_pair *pair, uint32_t figure)
{
    return measure_change(&pair->rows[0]->sums[figure], &pair->rows[1]->sums[figure]);
}

static bool pair_has(const struct against_pair *pair, uint32_t figure)
{
    return pair->rows[0]->sums[figure].n + pair->rows[1]->sums[figure].n > 0;
}

bool against_has(const struct against *c, const struct sweep_stored_part *part, uint32_t figure)
{
    for (const struct against_pair *pair = c->pairs; pair < c->pairs + c->pairs_n; pair++) {
        if ((part == NULL || pair->part == part) && pair_has(pair, figure)) {
            return true;
        }
    }
    return false;
}

/* -- Figures. -- */

static void show(struct against *c, uint32_t figure)
{
    for (uint32_t i = 0; i < c->figures_n; i++) {
        if (c->figures[i] == figure) {
            return;
        }
    }
    if (figure < MEASURES && against_has(c, NULL, figure)) {
        c->figures[c->figures_n++] = figure;
    }
}

static void choose_figures(struct against *c)
{
    for (size_t side = 0; side < AGAINST_SIDES; side++) {
        const json_t *shown = json_object_get(c->sweeps[side].json, "shown");
        for (size_t i = 0; i < json_array_size(shown); i++) {
            char key[EXPERIMENT_WORD_LEN];
            struct nearest near =
                nearest_to(json_text_bytes(json_array_get(shown, i), key, sizeof key));
            show(c, measure_find(&near));
        }
    }

    const bool chosen = c->figures_n > 0;
    for (uint32_t i = 0; i < MEASURE_USUAL && !chosen; i++) {
        show(c, measure_usual(i));
    }
}

/* -- Notes. -- */

/* NULL: it is not recorded. */
static const char *build_of(const struct against *c, size_t side)
{
    return json_string_value(json_object_get(c->sweeps[side].json, "build"));
}

static void add_note(struct against *c, const char *text)
{
    json_array_append_new(c->notes, json_text_of(text));
}

static void find_settings(struct against *c, const struct against_pair *pair)
{
    const struct sweep_stored_row *a = pair->rows[0], *b = pair->rows[1];
    const bool have_files = a->played != NULL && b->played != NULL;
    json_t *const fields[] = {have_files ? a->played : a->columns,
                              have_files ? b->played : b->columns};

    for (size_t side = 0; side < AGAINST_SIDES; side++) {
        for (void *at = json_object_iter(fields[side]); at != NULL;
             at = json_object_iter_next(fields[side], at)) {
            const char *name = json_object_iter_key(at);
            json_t *of_a = json_object_get(fields[0], name);
            json_t *of_b = json_object_get(fields[1], name);
            if (!is_same(of_a, of_b) && json_object_get(c->settings, name) == NULL) {
                json_object_set_new(c->settings, name,
                                    json_pack("{s:O?, s:O?}", "a", of_a, "b", of_b));
            }
        }
    }
}

static bool is_alike(const struct against_pair *pair)
{
    for (uint32_t i = 0; i < MEASURES; i++) {
        const struct sweep_stored_values *a = &pair->rows[0]->values[i],
                                         *b = &pair->rows[1]->values[i];
        if (a->n != b->n || (a->n > 0 && memcmp(a->at, b->at, a->n * sizeof *a->at) != 0)) {
            return false;
        }
    }
    return true;
}

static void note_side(struct against *c, size_t side)
{
    char line[AGAINST_LINE_LEN];
    const struct sweep_stored *s = &c->sweeps[side];
    const uint32_t alone = s->rows_n - c->pairs_n;
    if (alone > 0) {
        snprintf(line, sizeof line, "%u %s of %s %s left out: %s has other settings or backends.",
                 alone, plural_of(alone, "row", "rows"), letters[side],
                 plural_of(alone, "is", "are"), letters[1 - side]);
        add_note(c, line);
    }
    if (json_is_false(json_object_get(s->json, "complete"))) {
        snprintf(line, sizeof line, "%s was stopped before its end.", letters[side]);
        add_note(c, line);
    }

    uint32_t trials = 0, failed = 0;
    for (uint32_t i = 0; i < c->pairs_n; i++) {
        trials += c->pairs[i].rows[side]->trials;
        failed += c->pairs[i].rows[side]->failed;
    }
    if (failed > 0) {
        snprintf(line, sizeof line, "In %s, %u of %u trials failed.", letters[side], failed,
                 trials);
        add_note(c, line);
    }
}

static void make_notes(struct against *c)
{
    char line[AGAINST_LINE_LEN];
    const struct sweep_stored *a = &c->sweeps[0], *b = &c->sweeps[1];
    bool alike = true;
    for (const struct against_pair *pair = c->pairs; pair < c->pairs + c->pairs_n; pair++) {
        find_settings(c, pair);
        alike = alike && is_alike(pair);
    }

    json_t *notes =
        comparison_notes((const char *const[]){build_of(c, 0), build_of(c, 1)}, c->settings);
    json_array_extend(c->notes, notes);
    json_decref(notes);

    if (a->first_seed != b->first_seed || a->last_seed != b->last_seed) {
        snprintf(line, sizeof line, "The seeds differ: A has %llu..%llu, and B %llu..%llu.",
                 (unsigned long long)a->first_seed, (unsigned long long)a->last_seed,
                 (unsigned long long)b->first_seed, (unsigned long long)b->last_seed);
        add_note(c, line);
    }
    note_side(c, 0);
    note_side(c, 1);
    if (alike) {
        add_note(c, "A and B have the same figures in all trials. If you have changed the code, "
                    "see that you have built it, and that these trials reach it.");
    }
}

int against_make(const char *const folders[AGAINST_SIDES], struct against *ret)
{
    TRY(sweep_stored_read(folders[0], &ret->sweeps[0]));
    TRY(sweep_stored_read(folders[1], &ret->sweeps[1]));
    ret->layout = &ret->sweeps[ret->sweeps[0].json == NULL && ret->sweeps[1].json != NULL];

    find_pairs(ret);
    if (ret->pairs_n == 0) {
        return outcome_error(OUTCOME_DATA, "repeat one of them with the other's --vary",
                             "the settings differ in every row of %s and %s, so there is nothing "
                             "to compare",
                             folders[0], folders[1]);
    }

    ret->settings = json_object();
    ret->notes = json_array();
    choose_figures(ret);
    make_notes(ret);
    return OUTCOME_DONE;
}

void against_deinit(struct against *c)
{
    sweep_stored_deinit(&c->sweeps[0]);
    sweep_stored_deinit(&c->sweeps[1]);
    json_decref(c->settings);
    json_decref(c->notes);
}

/* -- Results. -- */

const char *against_finding(const struct against *c, const struct sweep_stored_part *part,
                            uint32_t figure, char ret[AGAINST_LINE_LEN])
{
    uint32_t rows = 0, judged = 0, clear[2] = {0};
    int64_t most[2] = {0};
    for (const struct against_pair *pair = c->pairs; pair < c->pairs + c->pairs_n; pair++) {
        const struct measure_change change = against_change(pair, figure);
        const size_t higher = change.difference > 0;
        rows += pair->part == part;
        judged += pair->part == part && change.margin != MEASURE_NONE;
        if (pair->part == part && measure_is_clear(&change)) {
            clear[higher]++;
            most[higher] = max(most[higher], (int64_t)llabs(change.difference));
        }
    }

    if (judged == 0) {
        return "too few trials have it to tell a difference from chance";
    }
    if (clear[0] + clear[1] == 0) {
        return "no difference is beyond chance";
    }

    char text[MEASURE_TEXT_LEN];
    const char *unit = measure_at(figure)->unit;
    ret[0] = '\0';
    for (size_t higher = 0; higher < 2; higher++) {
        if (clear[higher] > 0) {
            text_add(ret, AGAINST_LINE_LEN, "%s %s in %u of %u %s, by up to %s%s%s",
                     ret[0] == '\0' ? "B is" : "; it is", higher == 1 ? "higher" : "lower",
                     clear[higher], rows, plural_of(rows, "row", "rows"),
                     measure_text(most[higher], text), unit[0] != '\0' ? " " : "", unit);
        }
    }
    return ret;
}

static json_t *figure_json(const struct against_pair *pair, uint32_t figure)
{
    const struct measure_change change = against_change(pair, figure);
    json_t *o = json_pack("{s:o, s:o, s:o}", "a",
                          measure_json(pair->rows[0]->sums[figure].of[MEASURE_MEAN]), "b",
                          measure_json(pair->rows[1]->sums[figure].of[MEASURE_MEAN]), "difference",
                          change.known ? measure_amount_json(change.difference) : json_null());

    if (change.margin != MEASURE_NONE) {
        json_object_set_new(o, "difference_ci95",
                            measure_interval_json(change.difference, change.margin));
    }
    return o;
}

static json_t *pair_json(const struct against_pair *pair)
{
    const struct sweep_stored_row *a = pair->rows[0], *b = pair->rows[1];
    json_t *figures = json_object();
    for (uint32_t i = 0; i < MEASURES; i++) {
        if (pair_has(pair, i)) {
            json_object_set_new(figures, measure_at(i)->key, figure_json(pair, i));
        }
    }

    return json_pack("{s:O, s:o, s:[I, I], s:[I, I], s:o}", "settings", a->settings, "backend",
                     json_text_of(a->backend), "trials", (json_int_t)a->trials,
                     (json_int_t)b->trials, "failed", (json_int_t)a->failed, (json_int_t)b->failed,
                     "figures", figures);
}

json_t *against_json(const struct against *c, const char *report)
{
    json_t *rows = json_array();
    for (uint32_t i = 0; i < c->pairs_n; i++) {
        json_array_append_new(rows, pair_json(&c->pairs[i]));
    }

    return json_pack("{s:i, s:o, s:[s?, s?], s:O, s:O, s:o}", "schema", 1, "report",
                     json_text_of(report), "builds", build_of(c, 0), build_of(c, 1),
                     "settings_that_differ", c->settings, "notes", c->notes, "rows", rows);
}
