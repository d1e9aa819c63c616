#include "cluster/study/sweep/sweep_stored.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/site/yaml_edit.h"
#include "cluster/terminal/spreadsheet.h"
#include "node/base/memory.h"
#include "node/base/number.h"
#include "node/base/percentile.h"
#include "node/config/csv_table.h"

#include <errno.h>
#include <limits.h>
#include <math.h>
#include <unistd.h>

#define SCHEMA   1
#define AGAIN    "repeat the sweep with --report"
#define PATH_LEN 256 /* of a field */

static_assert(EXPERIMENT_PARTS_MAX * SETTING_VALUES_MAX >= SWEEP_ROWS_MAX, "for number_variants");

static const char *path_in(const char *folder, const char *name, char ret[PATH_MAX])
{
    snprintf(ret, PATH_MAX, "%s/%s", folder, name);
    return ret;
}

bool sweep_stored_is(const char *path)
{
    char inside[PATH_MAX];
    return access(path_in(path, SWEEP_CSV, inside), F_OK) == 0 ||
           access(path_in(path, SWEEP_JSON, inside), F_OK) == 0 ||
           access(path_in(path, SWEEP_VARIANTS, inside), F_OK) == 0;
}

/* -- The trials. -- */

enum field {
    VARIANT,
    BACKEND,
    SEED,
    VERDICT,
    UNPLAYED,
    FIRST_FIGURE,
    ALL = FIRST_FIGURE + MEASURES,
    FIELDS
};

struct reading {
    struct sweep_stored *sweep;
    uint32_t trials;
    uint64_t line;
};

/* The settings stand between the seed and the verdict. */
static json_t *read_columns(const struct csv_table_row *row)
{
    json_t *columns = json_object();
    for (uint32_t i = SEED + 1; i < csv_table_count(row, ALL); i++) {
        const char *name = csv_table_title(row, ALL, i);
        const char *value = spreadsheet_plain(csv_table_nth(row, ALL, i));
        if (strcmp(name, "verdict") == 0) {
            break;
        }
        if (value[0] != '\0') {
            json_object_set_new(columns, name, json_text_of(value));
        }
    }
    return columns;
}

/* The trials of a row follow each other. NULL: there are too many rows. */
static struct sweep_stored_row *row_of(struct sweep_stored *s, uint32_t variant,
                                       const struct csv_table_row *line)
{
    char backend[NAME_LEN];
    snprintf(backend, sizeof backend, "%s", csv_table_cell(line, BACKEND));
    for (uint32_t i = s->rows_n; i > 0; i--) {
        struct sweep_stored_row *row = &s->rows[i - 1];
        if (row->variant == variant && strcmp(row->backend, backend) == 0) {
            return row;
        }
    }
    if (s->rows_n == sizeof s->rows / sizeof s->rows[0]) {
        return NULL;
    }

    struct sweep_stored_row *row = &s->rows[s->rows_n++];
    row->variant = variant;
    row->columns = read_columns(line);
    memcpy(row->backend, backend, sizeof backend);
    return row;
}

static enum err add_value(struct sweep_stored_values *values, const char *cell)
{
    if (cell[0] == '\0') {
        return ERR_OK;
    }

    char *end = NULL;
    const double value = strtod(cell, &end) * MEASURE_ONE;
    if (*end != '\0' || isnan(value) || value < 0 || value > (double)MEASURE_MOST) {
        return ERR_CORRUPT;
    }

    values->at = memory_grow(values->at, values->n, &values->room, sizeof *values->at);
    values->at[values->n++] = llround(value);
    return ERR_OK;
}

static enum err read_trial(void *context, const struct csv_table_row *line)
{
    struct reading *r = context;
    struct sweep_stored *s = r->sweep;
    uint64_t variant = 0, seed = 0;
    r->line = csv_table_line(line);
    if (!number_read(csv_table_cell(line, VARIANT), SWEEP_ROWS_MAX, &variant) || variant == 0 ||
        !number_read(csv_table_cell(line, SEED), UINT32_MAX, &seed) ||
        csv_table_cell(line, VERDICT)[0] == '\0' ||
        ++r->trials > SWEEP_TRIALS_MAX + SWEEP_REAL_MAX) {
        return ERR_CORRUPT;
    }

    struct sweep_stored_row *row = row_of(s, (uint32_t)variant, line);
    if (row == NULL) {
        return ERR_CORRUPT;
    }

    const bool unplayed = strcmp(csv_table_cell(line, UNPLAYED), "true") == 0;
    s->first_seed = r->trials == 1 ? seed : min(s->first_seed, seed);
    s->last_seed = max(s->last_seed, seed);
    row->trials++;
    row->failed += strcmp(csv_table_cell(line, VERDICT), check_verdict_text(VERDICT_FAIL)) == 0;
    row->unplayed += unplayed;

    for (uint32_t i = 0; i < MEASURES && !unplayed; i++) {
        TRY(add_value(&row->values[i], csv_table_cell(line, FIRST_FIGURE + i)));
    }
    return ERR_OK;
}

static int read_trials(struct sweep_stored *s)
{
    char path[PATH_MAX], why[CSV_TABLE_WHY_LEN] = "";
    FILE *in = fopen(path_in(s->folder, SWEEP_CSV, path), "re");
    if (in == NULL && errno == ENOENT) {
        return outcome_error(OUTCOME_DATA, "wait for its end, or " AGAIN,
                             "the sweep in %s has not finished: it has no " SWEEP_CSV, s->folder);
    }
    if (in == NULL) {
        return outcome_errno(OUTCOME_IO, errno, "cannot read %s", path);
    }

    struct csv_table_column columns[FIELDS] = {
        [VARIANT] = {"variant", true},    [BACKEND] = {"backend", true},
        [SEED] = {"seed", true},          [VERDICT] = {"verdict", true},
        [UNPLAYED] = {"unplayed", false}, [ALL] = {CSV_TABLE_ALL, false}};
    for (uint32_t i = 0; i < MEASURES; i++) {
        columns[FIRST_FIGURE + i].heading = measure_at(i)->key;
    }

    struct reading r = {.sweep = s};
    const struct csv_table_reader reader = {.name = path,
                                            .columns = columns,
                                            .columns_n = FIELDS,
                                            .read = csv_table_from_file,
                                            .source = in,
                                            .row = read_trial,
                                            .context = &r};
    const enum err err = csv_table_read(&reader, why);
    fclose(in);

    if (err == ERR_CORRUPT) {
        return outcome_error(OUTCOME_DATA, AGAIN, "%s:%llu: this is no trial of a sweep", path,
                             (unsigned long long)r.line);
    }
    if (err != ERR_OK) {
        return outcome_error(err == ERR_IO ? OUTCOME_IO : OUTCOME_DATA, AGAIN, "%s", why);
    }
    if (s->rows_n == 0) {
        return outcome_error(OUTCOME_DATA, AGAIN, "%s has no trial", path);
    }
    return OUTCOME_DONE;
}

/* -- What the trials played. -- */

/* A path is that of --vary, so lists count from 1: "faults.1.for". */
static void flatten(json_t *tree, const char *path, json_t *fields)
{
    char below[PATH_LEN];
    if (json_is_string(tree)) {
        json_object_set(fields, path, tree);
    }

    for (size_t i = 0; i < json_array_size(tree); i++) {
        snprintf(below, sizeof below, "%.180s.%zu", path, i + 1);
        flatten(json_array_get(tree, i), below, fields);
    }
    for (void *at = json_object_iter(tree); at != NULL; at = json_object_iter_next(tree, at)) {
        snprintf(below, sizeof below, "%.180s%s%.64s", path, path[0] != '\0' ? "." : "",
                 json_object_iter_key(at));
        flatten(json_object_iter_value(at), below, fields);
    }
}

static json_t *read_tree(const struct sweep_stored *s, uint32_t variant, const char *ending)
{
    char path[PATH_MAX];
    struct yaml_file f;
    json_t *tree = NULL;
    snprintf(path, sizeof path, "%s/" SWEEP_VARIANTS "/%u%s.yaml", s->folder, variant, ending);

    if (yaml_file_open(&f, path, NULL) == ERR_OK) {
        tree = yaml_edit_tree(&f);
    }
    yaml_file_close(&f);
    return tree;
}

/* The scenario has the path of the topology, which differs between any two folders. */
static json_t *read_played(const struct sweep_stored *s, uint32_t variant)
{
    json_t *scenario = read_tree(s, variant, "");
    json_t *topology = read_tree(s, variant, "-topology");
    json_t *fields = NULL;

    if (json_is_object(scenario) && json_is_object(topology)) {
        fields = json_object();
        json_object_set(scenario, "topology", json_object_get(topology, "name"));
        flatten(topology, "", fields);
        flatten(scenario, "", fields);
    }
    json_decref(scenario);
    json_decref(topology);
    return fields;
}

static json_t *own_settings(const struct sweep_stored *s, const struct sweep_stored_row *row)
{
    const json_t *rows = json_object_get(s->json, "rows");
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *one = json_array_get(rows, i);
        json_t *settings = json_object_get(one, "settings");
        if (json_integer_value(json_object_get(one, "variant")) == row->variant &&
            json_is_object(settings)) {
            return json_incref(settings);
        }
    }
    return json_incref(row->columns);
}

static void complete_row(const struct sweep_stored *s, struct sweep_stored_row *row)
{
    row->settings = own_settings(s, row);
    row->played = read_played(s, row->variant);
    for (uint32_t i = 0; i < MEASURES; i++) {
        percentile_sort(row->values[i].at, row->values[i].n);
        row->sums[i] = measure_sum(row->values[i].at, (uint32_t)row->values[i].n);
    }
}

void sweep_stored_varied(const struct sweep_stored *s, json_t *names)
{
    for (uint32_t i = 1; i < s->rows_n; i++) {
        json_t *const pair[] = {s->rows[i].columns, s->rows[0].columns};
        for (size_t side = 0; side < 2; side++) {
            const char *name = NULL;
            json_t *value = NULL;
            json_object_foreach(pair[side], name, value)
            {
                if (json_equal(value, json_object_get(pair[1 - side], name)) == 0) {
                    json_object_set_new(names, name, json_null());
                }
            }
        }
    }
}

/* -- The parts. -- */

static bool read_axis(const json_t *axis, struct setting *ret)
{
    const json_t *labels = json_object_get(axis, "labels");
    if (json_array_size(labels) == 0 || json_array_size(labels) > SETTING_VALUES_MAX) {
        return false;
    }

    (void)json_text_bytes(json_object_get(axis, "setting"), ret->name, sizeof ret->name);
    for (; ret->n < json_array_size(labels); ret->n++) {
        (void)json_text_bytes(json_array_get(labels, ret->n), ret->values[ret->n],
                              SETTING_VALUE_LEN);
    }
    return true;
}

static bool read_parts(struct sweep_stored *s, uint32_t variants_n)
{
    const json_t *parts = json_object_get(s->json, "parts");
    uint32_t next = 1;

    for (; s->parts_n < min(json_array_size(parts), (size_t)EXPERIMENT_PARTS_MAX); s->parts_n++) {
        struct sweep_stored_part *part = &s->parts[s->parts_n];
        const json_t *written = json_array_get(parts, s->parts_n);
        const json_t *axes = json_object_get(written, "vary");
        (void)json_text_bytes(json_object_get(written, "title"), part->title, sizeof part->title);
        part->named = json_is_true(json_object_get(json_array_get(axes, 0), "named"));
        part->first = next;
        part->variants_n = 1;

        for (; part->axes_n < min(json_array_size(axes), (size_t)EXPERIMENT_AXES_MAX);
             part->axes_n++) {
            if (!read_axis(json_array_get(axes, part->axes_n), &part->axes[part->axes_n])) {
                return false;
            }
            part->variants_n *= part->axes[part->axes_n].n;
        }
        next += part->variants_n;
    }
    return next > variants_n;
}

/* The place of a value on an axis, which gets it if it is new; SETTING_VALUES_MAX if it is full. */
static uint32_t place_on(struct setting *axis, const char *value)
{
    uint32_t nth = 0;
    while (nth < axis->n && strcmp(axis->values[nth], value) != 0) {
        nth++;
    }
    if (nth == axis->n && nth < SETTING_VALUES_MAX) {
        snprintf(axis->values[axis->n++], SETTING_VALUE_LEN, "%s", value);
    }
    return nth;
}

/* Without sweep.json: whether the rows are those of one part, with the varied settings as axes. */
static bool infer_part(const struct sweep_stored *s, const char *first, const char *second,
                       struct sweep_stored_part *ret)
{
    const char *const names[] = {first, second};
    *ret = (struct sweep_stored_part){.first = 1, .variants_n = 1};
    for (; ret->axes_n < EXPERIMENT_AXES_MAX && names[ret->axes_n] != NULL; ret->axes_n++) {
        struct setting *axis = &ret->axes[ret->axes_n];
        snprintf(axis->name, sizeof axis->name, "%s", names[ret->axes_n]);
        for (uint32_t i = 0; i < s->rows_n; i++) {
            (void)place_on(axis, json_text_at(s->rows[i].columns, axis->name));
        }
        ret->variants_n *= axis->n;
    }

    for (const struct sweep_stored_row *row = s->rows; row < s->rows + s->rows_n; row++) {
        uint32_t variant = 1, stride = 1;
        for (struct setting *axis = ret->axes; axis < ret->axes + ret->axes_n; axis++) {
            variant += stride * place_on(axis, json_text_at(row->columns, axis->name));
            stride *= axis->n;
        }
        if (variant != row->variant || variant > ret->variants_n) {
            return false;
        }
    }
    return true;
}

static void number_variants(struct sweep_stored *s, uint32_t variants_n)
{
    for (uint32_t first = 1; first <= variants_n; first += SETTING_VALUES_MAX) {
        struct sweep_stored_part *part = &s->parts[s->parts_n++];
        *part = (struct sweep_stored_part){
            .axes = {{.name = "variant"}}, .named = true, .axes_n = 1, .first = first};
        part->variants_n = part->axes[0].n =
            min(variants_n + 1 - first, (uint32_t)SETTING_VALUES_MAX);
        for (uint32_t i = 0; i < part->variants_n; i++) {
            snprintf(part->axes[0].values[i], SETTING_VALUE_LEN, "variant %u", first + i);
        }
    }
}

static void infer_parts(struct sweep_stored *s, uint32_t variants_n)
{
    json_t *varied = json_object();
    sweep_stored_varied(s, varied);
    void *at = json_object_iter(varied);
    const char *one = json_object_iter_key(at);
    const char *other = json_object_iter_key(json_object_iter_next(varied, at));

    if (json_object_size(varied) <= EXPERIMENT_AXES_MAX &&
        (infer_part(s, one, other, s->parts) || infer_part(s, other, one, s->parts))) {
        s->parts_n = 1;
    } else {
        number_variants(s, variants_n);
    }
    json_decref(varied);
}

/* -- The whole. -- */

static int damaged(const char *path)
{
    return outcome_error(OUTCOME_DATA, "move it away: only the name of the build is then unknown",
                         "%s is damaged, or belongs to other trials", path);
}

static int read_json(struct sweep_stored *s, const char *path)
{
    if (access(path, F_OK) != 0) {
        return OUTCOME_DONE;
    }
    TRY(workdir_check_file(path));

    s->json = json_load_file(path, 0, NULL);
    const json_int_t schema = json_integer_value(json_object_get(s->json, "schema"));
    if (schema > SCHEMA) {
        return outcome_error(OUTCOME_DATA, "use that release", "a later release has written %s",
                             path);
    }
    return schema == SCHEMA ? OUTCOME_DONE : damaged(path);
}

int sweep_stored_read(const char *folder, struct sweep_stored *ret)
{
    char path[PATH_MAX];
    ret->folder = folder;
    TRY(read_json(ret, path_in(folder, SWEEP_JSON, path)));
    TRY(read_trials(ret));

    uint32_t variants_n = 0;
    for (struct sweep_stored_row *row = ret->rows; row < ret->rows + ret->rows_n; row++) {
        complete_row(ret, row);
        variants_n = max(variants_n, row->variant);
    }

    if (ret->json == NULL) {
        infer_parts(ret, variants_n);
    } else if (!read_parts(ret, variants_n)) {
        return damaged(path);
    }
    return OUTCOME_DONE;
}

void sweep_stored_deinit(struct sweep_stored *s)
{
    for (struct sweep_stored_row *row = s->rows; row < s->rows + s->rows_n; row++) {
        json_decref(row->columns);
        json_decref(row->settings);
        json_decref(row->played);
        for (uint32_t i = 0; i < MEASURES; i++) {
            free(row->values[i].at);
        }
    }
    json_decref(s->json);
}
