#include "cluster/study/sweep/sweep_kept.h"

#include "cluster/chaos/runner/parts.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/checksum.h"

#include <inttypes.h>
#include <string.h>

/* Side, row, seed, verdict, three flags, three texts, the figures, and the reads by age. */
#define TRIAL_FORM "[i, i, I, i, b, b, b, o, o, o, o, o]"

struct taking {
    struct sweep *sweep;
    const struct parts *parts;
};

static uint64_t hash_rows(const struct sweep *s)
{
    uint64_t sum = CHECKSUM_BEGIN;
    for (const struct sweep_row *row = s->rows; row < s->rows + s->rows_n; row++) {
        sum = checksum_number(sum, (int64_t)row->variant.hash);
        for (uint32_t i = 0; i < row->fails.at_count; i++) {
            sum = checksum_bytes(sum, row->fails.at[i], strlen(row->fails.at[i]));
        }
    }
    return sum;
}

/* The hash covers --vary too, which comes first only because it tells a user more. */
static json_t *options_of(const struct sweep *s)
{
    json_t *options = json_pack("{s:s}", "the experiment", s->scenario->name);
    for (const struct setting *one = s->ask.settings; one < s->ask.settings + s->ask.settings_n;
         one++) {
        char key[SETTING_NAME_LEN + sizeof "--vary "];
        json_t *values = json_string("");
        for (uint32_t i = 0; i < one->n; i++) {
            json_text_add(values, "%s%s", i > 0 ? "," : "", one->values[i]);
        }

        snprintf(key, sizeof key, "--vary %s", one->name);
        json_object_set_new(options, key, values);
    }

    if (s->ask.backend != NULL) {
        json_object_set_new(options, "--backend", json_string(s->ask.backend->word));
    }
    json_object_set_new(options, "the hash of the scenario and its topology",
                        json_sprintf("%016" PRIx64, hash_rows(s)));
    return options;
}

/* -- Writing. -- */

static json_t *trial_json(const struct sweep *s, enum sweep_side side, uint32_t index)
{
    const struct sweep_trial *t = &s->trials[side][index];
    json_t *figures = json_array();
    for (uint32_t i = 0; i < MEASURES; i++) {
        json_array_append_new(figures, t->figures[i] != MEASURE_NONE ? json_integer(t->figures[i])
                                                                     : json_null());
    }

    json_t *ages = json_array();
    for (int i = 0; i < (int)WAITS_AGES; i++) {
        if (t->ages[i].reads > 0) {
            json_array_append_new(ages, json_pack("[i, I, I]", i, (json_int_t)t->ages[i].reads,
                                                  (json_int_t)t->ages[i].fresh));
        }
    }

    return json_pack(TRIAL_FORM, (int)side, (int)(index % s->rows_n),
                     (json_int_t)(s->ask.first_seed + index / s->rows_n), (int)t->verdict,
                     (int)t->intended, (int)t->unplayed, (int)t->generator_bound,
                     json_text_of(t->put_off), json_text_of(t->why), json_text_of(t->run), figures,
                     ages);
}

void sweep_kept_write(FILE *out, const struct sweep *s)
{
    json_t *trials = json_array();
    for (enum sweep_side side = 0; side < SWEEP_SIDES; side++) {
        for (uint32_t i = 0; i < s->rows_n * s->seeds[side]; i++) {
            if (s->trials[side][i].done) {
                json_array_append_new(trials, trial_json(s, side, i));
            }
        }
    }

    const struct parts parts = {.file = SWEEP_KEPT, .options = options_of(s)};
    json_t *all = json_object();
    parts_sign(&parts, all);
    json_object_set_new(all, "trials", trials);

    (void)json_dumpf(all, out, JSON_COMPACT);
    json_decref(all);
    json_decref(parts.options);
}

/* -- Reading. These return false for what no sweep has written. -- */

static bool read_figures(const json_t *figures, struct sweep_trial *t)
{
    for (uint32_t i = 0; i < MEASURES; i++) {
        const json_t *value = json_array_get(figures, i);
        const json_int_t number = json_integer_value(value);
        if (json_is_null(value)) {
            t->figures[i] = MEASURE_NONE;
        } else if (json_is_integer(value) && number >= 0 && number <= MEASURE_MOST) {
            t->figures[i] = number;
        } else {
            return false;
        }
    }
    return true;
}

static bool read_ages(const json_t *ages, struct sweep_trial *t)
{
    for (size_t i = 0; i < json_array_size(ages); i++) {
        int age = 0;
        json_int_t reads = 0, fresh = 0;
        if (json_unpack(json_array_get(ages, i), "[i, I, I]", &age, &reads, &fresh) != 0 ||
            age < 0 || age >= (int)WAITS_AGES) {
            return false;
        }
        t->ages[age].reads = (uint32_t)reads;
        t->ages[age].fresh = (uint32_t)fresh;
    }
    return true;
}

static bool take_trial(struct sweep *s, json_t *kept)
{
    int side = 0, row = 0, verdict = 0, intended = 0, unplayed = 0, generator_bound = 0;
    json_int_t seed = 0;
    json_t *put_off = NULL, *why = NULL, *run = NULL, *figures = NULL, *ages = NULL;
    if (json_unpack(kept, TRIAL_FORM, &side, &row, &seed, &verdict, &intended, &unplayed,
                    &generator_bound, &put_off, &why, &run, &figures, &ages) != 0) {
        return false;
    }
    if (side < 0 || side >= SWEEP_SIDES || row < 0 || row >= (int)s->rows_n || verdict < 0 ||
        verdict >= (int)VERDICTS) {
        return false;
    }

    const uint64_t nth = (uint64_t)seed - s->ask.first_seed;
    if (nth >= s->seeds[side]) {
        return true;
    }
    struct sweep_trial *t = &s->trials[side][nth * s->rows_n + (uint32_t)row];
    if (t->done) {
        return true;
    }

    t->verdict = (enum verdict)verdict;
    t->intended = intended != 0;
    t->unplayed = unplayed != 0;
    t->generator_bound = generator_bound != 0;
    (void)json_text_bytes(put_off, t->put_off, sizeof t->put_off);
    (void)json_text_bytes(why, t->why, sizeof t->why);
    (void)json_text_bytes(run, t->run, sizeof t->run);
    t->done = read_figures(figures, t) && read_ages(ages, t);
    return t->done;
}

static int take_folder(void *context, const char *folder, const json_t *results)
{
    const struct taking *taking = context;
    const json_t *trials = json_object_get(results, "trials");
    bool whole = json_is_array(trials);

    for (size_t i = 0; whole && i < json_array_size(trials); i++) {
        whole = take_trial(taking->sweep, json_array_get(trials, i));
    }
    return whole ? OUTCOME_DONE : parts_damaged(taking->parts, folder);
}

int sweep_kept_take(struct sweep *s)
{
    struct parts parts = {.file = SWEEP_KEPT,
                          .options = options_of(s),
                          .from = s->ask.from,
                          .report = s->ask.report,
                          .take = take_folder};
    struct taking taking = {s, &parts};
    parts.context = &taking;

    const int code = parts_read(&parts);
    json_decref(parts.options);
    return code;
}
