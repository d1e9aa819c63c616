#include "cluster/study/sweep/sweep.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/bundled_files.h"
#include "cluster/site/yaml_edit.h"
#include "cluster/study/sweep/sweep_labels.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

#define USUAL_SEEDS 100
#define HELP        "rehome sweep --help"
#define FIRST_FAULT "faults.1."

/* -- The file. -- */

static int open_scenario(struct sweep *s)
{
    char path[BUNDLED_FILES_PATH_MAX];
    const char *word = s->ask.word;
    if (strpbrk(word, "./") != NULL) {
        return scenario_open(word, &s->files, &s->scenario);
    }

    /* An experiment goes before a lesson of the same name, such as catch-up. */
    s->supplied = bundled_files_path("experiments", word, path, sizeof path);
    if (s->supplied) {
        return scenario_open(path, &s->files, &s->scenario);
    }
    if (bundled_files_path("scenarios", word, path, sizeof path) ||
        bundled_files_path("lessons", word, path, sizeof path)) {
        return scenario_open(word, &s->files, &s->scenario);
    }

    struct bundled_files experiments;
    struct nearest near = nearest_to(word);
    bundled_files_offer("experiments", &experiments, &near);
    if (strcmp(word, "list") == 0) {
        return outcome_error(OUTCOME_USAGE, HELP "      rehome sweep election-timeout",
                             "there is no experiment 'list'; the help names the supplied ones");
    }
    if (nearest_likely(&near) != NULL) {
        return outcome_no_near("experiment", &near, HELP);
    }
    return scenario_open(word, &s->files, &s->scenario);
}

/* `*ret_tree` is the scenario, with the path at which its topology was found. */
static int read_experiment(struct sweep *s, json_t **ret_tree)
{
    struct yaml_file f;
    enum err err = yaml_file_open(&f, s->scenario->file, stderr);
    if (err == ERR_OK) {
        *ret_tree = yaml_edit_tree(&f);
        err = experiment_read(&f, &s->experiment);
    }
    yaml_file_close(&f);
    if (err != ERR_OK) {
        return OUTCOME_CONFIG;
    }

    /* The empty field stays, because it lets the file leave other fields out. */
    json_object_clear(json_object_get(*ret_tree, "sweep"));
    if (s->scenario->topology[0] != '\0') {
        json_object_set_new(*ret_tree, "topology", json_text_of(s->scenario->topology));
    }
    return OUTCOME_DONE;
}

/* -- Parts and rows. -- */

static struct setting setting_of(const char *checked)
{
    struct setting setting;
    const char *why = setting_parse(checked, &setting);
    ASSERT(why == NULL);
    return setting;
}

static void set(json_t *settings, const struct setting *setting, uint32_t nth)
{
    json_object_set_new(settings, setting->name, json_text_of(setting->values[nth]));
}

static void set_list(json_t *settings, const struct experiment_list *list, uint32_t nth)
{
    for (uint32_t i = 0; i < list->at_count; i++) {
        const struct setting setting = setting_of(list->at[i]);
        set(settings, &setting, nth);
    }
}

static json_t *settings_of(const struct sweep *s, const struct sweep_part *part,
                           const struct sweep_row *row)
{
    json_t *settings = json_object();
    set_list(settings, &s->experiment->set, 0);
    set_list(settings, &part->written.set, 0);
    set_list(settings, &part->written.along, row->at[0]);

    for (uint32_t i = 0; i < s->ask.settings_n; i++) {
        set(settings, &s->ask.settings[i], 0);
    }
    for (uint32_t i = 0; i < part->axes_n; i++) {
        set(settings, &part->axes[i], row->at[i]);
    }
    return settings;
}

static int add_rows(struct sweep *s, struct sweep_part *part)
{
    if (part->axes_n > 1 && strcmp(part->axes[0].name, part->axes[1].name) == 0) {
        return outcome_error(OUTCOME_CONFIG, "give all its values in one entry of `vary`",
                             "%s varies %s twice", s->scenario->file, part->axes[0].name);
    }

    const uint32_t across = max(part->axes[0].n, 1u);
    part->rows = s->rows + s->rows_n;
    part->rows_n = across * max(part->axes[1].n, 1u);
    if (s->rows_n + part->rows_n > SWEEP_ROWS_MAX) {
        return outcome_error(OUTCOME_USAGE, "give fewer values",
                             "a sweep has at most %d combinations of values", SWEEP_ROWS_MAX);
    }

    for (uint32_t i = 0; i < part->rows_n; i++) {
        struct sweep_row *row = &s->rows[s->rows_n++];
        row->fails = part->written.fails;
        row->at[0] = i % across;
        row->at[1] = i / across;
        row->variant.settings = settings_of(s, part, row);
    }
    return OUTCOME_DONE;
}

static bool is_among(const char *name, const struct setting *settings, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (strcmp(name, settings[i].name) == 0) {
            return true;
        }
    }
    return false;
}

static void take_part(const struct sweep_ask *ask, const struct experiment_part *written,
                      struct sweep_part *ret)
{
    ret->written = *written;

    /* The explanation and the published values are about the file's own settings. */
    if (ask->settings_n > 0) {
        ret->written.text[0] = '\0';
        ret->written.published_count = 0;
    }

    for (uint32_t i = 0; i < written->vary.at_count; i++) {
        const struct setting axis = setting_of(written->vary.at[i]);
        if (!is_among(axis.name, ask->settings, ask->settings_n)) {
            ret->axes[ret->axes_n++] = axis;
        } else if (i == 0) {
            ret->written.along.at_count = 0;
            ret->written.labels.at_count = 0;
        }
    }

    /* A label may name a value that the command line has replaced. */
    for (uint32_t i = 0; i < written->along.at_count; i++) {
        const struct setting along = setting_of(written->along.at[i]);
        if (is_among(along.name, ask->settings, ask->settings_n)) {
            ret->written.labels.at_count = 0;
        }
    }
}

/* The setting of the command line that is about the file's only fault, if the part plays another
 * fault in its place; else NULL. */
static const char *find_unfit(const struct sweep *s, const struct experiment_part *written)
{
    if (s->scenario->faults_count != 1) {
        return NULL;
    }

    const char *word = fault_word(s->scenario->faults[0].fault);
    bool replaces = false;
    for (uint32_t i = 0; i < written->set.at_count; i++) {
        const struct setting own = setting_of(written->set.at[i]);
        replaces |= strcmp(own.name, FIRST_FAULT "fault") == 0 && strcmp(own.values[0], word) != 0;
    }

    for (uint32_t i = 0; i < s->ask.settings_n && replaces; i++) {
        const char *name = s->ask.settings[i].name;
        const bool of_kind = strncmp(name, word, strlen(word)) == 0 && name[strlen(word)] == '.';
        if (of_kind || strncmp(name, FIRST_FAULT, strlen(FIRST_FAULT)) == 0) {
            return name;
        }
    }
    return NULL;
}

/* What the command line varies replaces the parts of the file. What it only sets changes them. */
static int plan_parts(struct sweep *s)
{
    struct sweep_part *own = &s->parts[0];
    for (uint32_t i = 0; i < s->ask.settings_n; i++) {
        const struct setting *setting = &s->ask.settings[i];
        if (is_among(setting->name, s->ask.settings, i)) {
            return outcome_error(OUTCOME_USAGE, "give all its values at once, with commas",
                                 "--vary names %s twice", setting->name);
        }
        if (setting->n > 1 && own->axes_n == EXPERIMENT_AXES_MAX) {
            return outcome_error(OUTCOME_USAGE, "give the other settings one value each",
                                 "at most two settings can have several values");
        }
        if (setting->n > 1) {
            own->axes[own->axes_n++] = *setting;
        }
    }

    if (own->axes_n > 0 || s->experiment->parts_count == 0) {
        s->parts_n = 1;
        return add_rows(s, own);
    }

    for (uint32_t i = 0; i < s->experiment->parts_count; i++) {
        const struct experiment_part *written = &s->experiment->parts[i];
        const char *unfit = i > 0 ? find_unfit(s, written) : NULL; /* one part must remain */
        if (unfit != NULL) {
            outcome_progress("warning: part %u is left out, because it replaces the fault of %s",
                             i + 1, unfit);
            continue;
        }

        struct sweep_part *part = &s->parts[s->parts_n++];
        take_part(&s->ask, written, part);
        TRY(add_rows(s, part));
    }
    return OUTCOME_DONE;
}

static int plan_seeds(struct sweep *s)
{
    uint64_t seeds = s->ask.seeds;
    if (seeds == 0) {
        seeds = s->experiment->trials != 0 ? s->experiment->trials : USUAL_SEEDS;
    }
    if (seeds * s->rows_n > SWEEP_TRIALS_MAX) {
        char next[64];
        snprintf(next, sizeof next, "use --seeds 1..%u, or fewer", SWEEP_TRIALS_MAX / s->rows_n);
        return outcome_error(OUTCOME_USAGE, next, "that makes %llu trials; the limit is %d",
                             (unsigned long long)seeds * s->rows_n, SWEEP_TRIALS_MAX);
    }

    s->seeds[SWEEP_SIM] = (uint32_t)seeds;
    s->seeds[SWEEP_REAL] = min(s->ask.real_seeds, s->seeds[SWEEP_SIM]);
    if (s->seeds[SWEEP_REAL] * s->rows_n > SWEEP_REAL_MAX) {
        return outcome_error(OUTCOME_USAGE, "give fewer values, or fewer --real-trials",
                             "that makes %u trials on real processes; the limit is %d",
                             s->seeds[SWEEP_REAL] * s->rows_n, SWEEP_REAL_MAX);
    }
    return OUTCOME_DONE;
}

/* -- Figures. -- */

static int add_figure(struct sweep *s, const char *key)
{
    struct nearest near = nearest_to(key);
    const uint32_t figure = measure_find(&near);
    if (figure == MEASURES) {
        return outcome_no_such("figure", &near);
    }

    for (uint32_t i = 0; i < s->figures_n; i++) {
        if (s->figures[i] == figure) {
            return OUTCOME_DONE;
        }
    }
    s->figures[s->figures_n++] = figure;
    return OUTCOME_DONE;
}

static int plan_figures(struct sweep *s)
{
    for (uint32_t i = 0; i < s->experiment->figures.at_count; i++) {
        TRY(add_figure(s, s->experiment->figures.at[i]));
    }
    s->compared = s->figures_n > 0 ? s->figures[0] : MEASURES;
    if (s->ask.figures == NULL) {
        return OUTCOME_DONE;
    }

    char keys[EXPERIMENT_TEXT_LEN];
    if (snprintf(keys, sizeof keys, "%s", s->ask.figures) >= (int)sizeof keys) {
        return outcome_error(OUTCOME_USAGE, "name fewer figures",
                             "the list of figures is too long");
    }

    s->figures_n = 0;
    for (char *rest = keys; rest != NULL;) {
        TRY(add_figure(s, strsep(&rest, ",")));
    }
    return OUTCOME_DONE;
}

/* -- Variants. -- */

static int make_variants(struct sweep *s, const json_t *tree)
{
    for (uint32_t i = 0; i < s->rows_n; i++) {
        TRY(variant_make(&s->rows[i].variant, tree, s->experiment->formula, s->compared));
    }
    return OUTCOME_DONE;
}

static void free_variants(struct sweep *s)
{
    for (uint32_t i = 0; i < s->rows_n; i++) {
        variant_deinit(&s->rows[i].variant);
    }
}

/* A supplied experiment is unwise on purpose. What it earns without options is not the user's. */
static int find_meant_warnings(struct sweep *s, const json_t *tree)
{
    struct sweep *plain = memory_new(1, sizeof *plain);
    plain->scenario = s->scenario;
    plain->experiment = s->experiment;

    int code = plan_parts(plain);
    if (code == OUTCOME_DONE) {
        code = make_variants(plain, tree);
    }
    if (code == OUTCOME_DONE) {
        s->meant = sweep_warnings(plain->rows, plain->rows_n);
    }

    free_variants(plain);
    free(plain);
    return code;
}

static int plan(struct sweep *s, const json_t *tree)
{
    TRY(plan_figures(s));
    TRY(plan_parts(s));
    TRY(plan_seeds(s));
    TRY(make_variants(s, tree));

    for (uint32_t i = 0; i < s->parts_n; i++) {
        sweep_labels_make(s, &s->parts[i], tree);
    }
    if (s->supplied) {
        TRY(find_meant_warnings(s, tree));
    }

    return workdir_find(&s->workdir);
}

int sweep_plan(struct sweep *s)
{
    json_t *tree = NULL;
    s->doubts = json_object();
    TRY(open_scenario(s));

    int code = read_experiment(s, &tree);
    if (code == OUTCOME_DONE) {
        code = plan(s, tree);
    }
    json_decref(tree);
    return code;
}

void sweep_deinit(struct sweep *s)
{
    free_variants(s);
    json_decref(s->meant);
    json_decref(s->doubts);
    experiment_free(&s->experiment);
    scenario_free(&s->files);
}

const char *sweep_backend(const struct sweep *s, enum sweep_side side)
{
    return side == SWEEP_SIM ? "sim" : s->ask.backend->word;
}

json_t *sweep_warnings(const struct sweep_row *rows, uint32_t n)
{
    json_t *lines = json_object();
    for (uint32_t i = 0; i < n; i++) {
        for (const char *at = rows[i].variant.warnings; *at != '\0'; at += strspn(at, "\n")) {
            const size_t length = strcspn(at, "\n");
            json_object_setn_new(lines, at, length, json_null());
            at += length;
        }
    }
    return lines;
}
