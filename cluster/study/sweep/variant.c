#include "cluster/study/sweep/variant.h"

#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_limits.h"
#include "cluster/chaos/scenario/scenario_setup.h"
#include "cluster/judge/judgement/words/short_timers.h"
#include "cluster/judge/store/run_settings.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/lifecycle/cluster_run.h"
#include "cluster/site/topology_notes.h"
#include "cluster/site/yaml_edit.h"
#include "cluster/study/sweep/setting.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/checksum.h"
#include "node/base/design.h"
#include "node/base/members.h"
#include "node/config/topology_file.h"

#define HELP "rehome sweep --help"

/* -- Editing the two files. -- */

static char *text_of(json_t *tree)
{
    char *text = NULL;
    size_t length = 0;
    FILE *out = memory_text(&text, &length);
    yaml_edit_put_file(out, tree);
    memory_text_end(out);
    return text;
}

static int apply(json_t *settings, bool of_scenario, json_t *tree)
{
    const char *name = NULL;
    json_t *value = NULL;

    json_object_foreach(settings, name, value)
    {
        if (setting_is_of_scenario(name) != of_scenario) {
            continue;
        }

        const char *why = setting_apply(tree, name, json_string_value(value));
        if (why != NULL) {
            return outcome_error(OUTCOME_USAGE, HELP, "cannot set %s=%s: %s", name,
                                 json_string_value(value), why);
        }
    }
    return OUTCOME_DONE;
}

/* Print a loader's first complaint and its hint, without the place in a file that nobody saw. */
static int refuse(json_t *settings, bool of_scenario, const char *complaints)
{
    char list[EXPERIMENT_LINE_LEN] = "", blamed[EXPERIMENT_LINE_LEN] = "";
    const size_t first_line = strcspn(complaints, "\n");
    const char *name = NULL;
    json_t *value = NULL;
    json_object_foreach(settings, name, value)
    {
        if (setting_is_of_scenario(name) != of_scenario) {
            continue;
        }

        /* An experiment has settings of its own, so prefer those that the complaint names. */
        const char *word = setting_short(name);
        text_add(list, sizeof list, " %s=%s", name, json_string_value(value));
        if (memmem(complaints, first_line, word, strlen(word)) != NULL) {
            text_add(blamed, sizeof blamed, " %s=%s", name, json_string_value(value));
        }
    }

    char hint[EXPERIMENT_LINE_LEN] = "";
    const char *why = strchrnul(complaints, ' ');
    const char *caret = strstr(why, " ^");
    if (caret != NULL && caret[2] == ' ') {
        text_add(hint, sizeof hint, ";%.*s", (int)strcspn(caret + 2, "\n"), caret + 2);
    }

    return outcome_error(OUTCOME_USAGE, HELP, "the %s cannot have%s:%.*s%s",
                         of_scenario ? "scenario" : "topology", blamed[0] != '\0' ? blamed : list,
                         (int)strcspn(why, "\n"), why, hint);
}

/* The fields of a scenario that replace a setting of its topology. */
static const struct {
    const char *field, *setting;
} shadows[] = {{"partition", "policies.partition"},
               {"fickle_percent", "traffic.fickle_percent"},
               {"raft_batch", "raft.entries_in_flight"},
               {"snapshot_every", "raft.snapshot_every"},
               {"snapshot_every", "raft.snapshot_keeps"}};

/* Take out of the scenario what would contradict or override a setting. */
static void make_way(const json_t *settings, json_t *tree)
{
    for (size_t i = 0; i < sizeof shadows / sizeof shadows[0]; i++) {
        if (json_object_get(settings, shadows[i].setting) != NULL) {
            json_object_del(tree, shadows[i].field);
        }
    }
    /* A scenario has a rate or clients, so the one that is set replaces the other. */
    if (json_object_get(settings, "clients") != NULL) {
        json_object_del(tree, "writes");
    }
    if (json_object_get(settings, "writes") != NULL) {
        json_object_del(tree, "clients");
    }
    if (json_object_get(settings, "topology") != NULL) {
        json_object_del(tree, "site");
    }

    const bool delays = scenario_time_read(json_text_at(settings, "link_latency")) > 0 ||
                        scenario_time_read(json_text_at(settings, "link_jitter")) > 0;
    const json_t *backends = json_object_get(tree, "backends");
    for (size_t i = 0; i < json_array_size(backends) && delays; i++) {
        if (strcmp(json_string_value(json_array_get(backends, i)), "local") == 0) {
            json_object_set_new(tree, "backends", json_pack("[s, s]", "netns", "sim"));
            break;
        }
    }
}

static int edit_scenario(struct variant *v, struct scenario **ret)
{
    make_way(v->settings, v->scenario_tree);
    TRY(apply(v->settings, true, v->scenario_tree));

    char *text = text_of(v->scenario_tree);
    char *complaints = NULL;
    size_t length = 0;
    FILE *out = memory_text(&complaints, &length);
    const enum err err = scenario_file_parse("scenario", text, out, ret);
    memory_text_end(out);

    const int code = err == ERR_OK ? OUTCOME_DONE : refuse(v->settings, true, complaints);
    free(complaints);
    free(text);
    return code;
}

/* The text includes any table of devices, so it needs no other file. */
static int read_topology(const struct scenario *s, struct topology *t, char **ret_text)
{
    size_t length = 0;
    if (scenario_own_topology(s, t)) {
        FILE *out = memory_text(ret_text, &length);
        scenario_setup_write(out, s);
        memory_text_end(out);
        return OUTCOME_DONE;
    }

    char path[WORKDIR_PATH_MAX];
    const struct topology_change none = {.name = NULL};
    TRY(cluster_run_topology(s->topology, path, sizeof path));

    const enum err err = topology_file_prepare(path, &none, stderr, t, ret_text, &length);
    if (err != ERR_OK) {
        return OUTCOME_CONFIG;
    }

    *ret_text = memory_more(*ret_text, length + 1, 1);
    (*ret_text)[length] = '\0';
    return OUTCOME_DONE;
}

static json_t *settings_in_force(const struct topology *t)
{
    json_t *all = run_settings_of(t);
    json_t *by_name = json_object();
    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *one = json_array_get(all, i);
        json_object_set(by_name, json_text_at(one, "name"), json_object_get(one, "value"));
    }
    json_decref(all);
    return by_name;
}

/* Tables show "voters" for raft.voters, so people type that. */
static int refuse_short_names(const json_t *settings, const struct topology *t)
{
    json_t *known = settings_in_force(t);
    const char *name = NULL;
    json_t *value = NULL;
    int code = OUTCOME_DONE;

    json_object_foreach(known, name, value)
    {
        const char *word = setting_short(name);
        const bool is_short = word != name && !setting_is_of_scenario(word); /* `reads` is both */
        if (is_short && json_object_get(settings, word) != NULL && code == OUTCOME_DONE) {
            code = outcome_error(OUTCOME_USAGE, HELP,
                                 "there is no setting '%s'; did you mean '%s'?", word, name);
        }
    }
    json_decref(known);
    return code;
}

/* An exercise stays one, so it can take only the `raft` of the edited topology. */
static int edit_exercise(struct variant *v, const json_t *topology_tree)
{
    const char *name = NULL;
    json_t *value = NULL;
    json_object_foreach(v->settings, name, value)
    {
        if (!setting_is_of_scenario(name) && strncmp(name, "raft.", strlen("raft.")) != 0) {
            return outcome_error(
                OUTCOME_USAGE, HELP,
                "an exercise has no setting '%s'; of a topology it has only raft.*", name);
        }
    }

    json_object_set(v->scenario_tree, "raft", json_object_get(topology_tree, "raft"));
    return OUTCOME_DONE;
}

/* The scenario's `snapshot_every` has made way if only raft.snapshot_keeps is varied. It still
 * holds, so it moves into the topology. */
static void keep_snapshots(const struct variant *v, const json_t *written, json_t *topology_tree)
{
    const char *every = json_text_at(written, "snapshot_every");
    if (every[0] != '\0' && json_object_get(v->scenario_tree, "snapshot_every") == NULL) {
        (void)setting_apply(topology_tree, "raft.snapshot_every", every);
    }
}

static int edit_topology(struct variant *v, const json_t *written, const struct scenario *s,
                         struct topology *ret)
{
    char *original = NULL;
    TRY(read_topology(s, ret, &original));
    json_t *tree = yaml_edit_parse(original);
    free(original);
    keep_snapshots(v, written, tree);

    int code = refuse_short_names(v->settings, ret);
    if (code == OUTCOME_DONE) {
        code = apply(v->settings, false, tree);
    }
    if (code == OUTCOME_DONE && v->is_exercise) {
        code = edit_exercise(v, tree);
    }
    v->topology_text = text_of(tree);
    json_decref(tree);
    TRY(code);

    char *complaints = NULL;
    size_t length = 0;
    FILE *out = memory_text(&complaints, &length);
    const enum err err = topology_file_parse("topology", v->topology_text, out, ret);
    memory_text_end(out);

    if (err != ERR_OK) {
        code = refuse(v->settings, false, complaints);
    }
    free(complaints);
    return code;
}

/* -- What the page says about a variant. -- */

/* A topology has some fifty settings, which would bury those that matter to an experiment. */
static void add_main_settings(json_t *conditions, json_t *in_force)
{
    const char *name = NULL;
    json_t *value = NULL;
    json_object_foreach(in_force, name, value)
    {
        if (strncmp(name, "raft.", strlen("raft.")) == 0 || strcmp(name, "profile") == 0 ||
            strcmp(name, "phones") == 0) {
            json_object_set(conditions, name, value);
        }
    }
}

static json_t *conditions_of(const struct scenario *s, const struct topology *t, json_t *in_force)
{
    json_t *o = json_object();
    json_object_set_new(o, "topology", json_text_of(t->name));
    json_object_set_new(o, "nodes", json_sprintf("%u", members_count(design_kind(t, PROC_NODE))));
    add_main_settings(o, in_force);

    const char *const delays[][2] = {{"link_latency", s->link_latency.text},
                                     {"link_jitter", s->link_jitter.text},
                                     {"raft_latency", s->raft_latency.text}};
    for (size_t i = 0; i < sizeof delays / sizeof delays[0]; i++) {
        if (delays[i][1][0] != '\0') {
            json_object_set_new(o, delays[i][0], json_text_of(delays[i][1]));
        }
    }

    json_object_set_new(o, "lookups", json_sprintf("%u", scenario_lookups(s)));
    return o;
}

static void describe(struct variant *v, const struct scenario *s, const struct topology *t)
{
    v->in_force = settings_in_force(t);
    v->conditions = conditions_of(s, t, v->in_force);
    json_object_update(v->conditions, v->settings);

    size_t length = 0;
    FILE *out = memory_text(&v->warnings, &length);
    topology_notes_settings(t, out);
    scenario_limits_note(s, NULL, out);
    memory_text_end(out);

    char words[SHORT_TIMERS_LEN];
    v->short_timers = memory_string(
        short_timers_for_delay(t, scenario_latency_us(s), scenario_has_site(s), words));

    /* The classroom makes no lookups unless the file asks for them, and would play another run. */
    if (scenario_lookups(s) > 0) {
        json_object_set(v->scenario_tree, "lookups", json_object_get(v->conditions, "lookups"));
    }
}

static uint64_t hash_of(const struct variant *v)
{
    json_t *tree = json_copy(v->scenario_tree);
    json_object_del(tree, "topology");
    char *text = text_of(tree);
    json_decref(tree);

    const uint64_t sum = checksum_bytes(CHECKSUM_BEGIN, text, strlen(text));
    free(text);
    return checksum_bytes(sum, v->topology_text, strlen(v->topology_text));
}

int variant_make(struct variant *v, const json_t *tree, enum experiment_formula formula,
                 uint32_t compared)
{
    struct scenario *s = NULL;
    v->scenario_tree = json_deep_copy(tree);
    TRY(edit_scenario(v, &s));

    v->is_exercise = scenario_is_exercise(s);

    struct topology *t = memory_new(1, sizeof *t);
    const int code = edit_topology(v, tree, s, t);
    if (code == OUTCOME_DONE) {
        describe(v, s, t);
        v->hash = hash_of(v);
        formula_predict(formula, compared, s, t, v->predicted);
    }

    topology_deinit(t);
    free(t);
    scenario_file_free(&s);
    return code;
}

int variant_write(struct variant *v, const char *folder, uint32_t number)
{
    char path[SCENARIO_PATH_LEN];
    struct out_file file;

    snprintf(path, sizeof path, "%s/%u-topology.yaml", folder, number);
    fputs(v->topology_text, out_file_begin(&file));
    TRY(out_file_end(&file, path));

    if (!v->is_exercise) {
        json_object_del(v->scenario_tree, "site");
        json_object_set_new(v->scenario_tree, "topology", json_text_of(path));
    }

    snprintf(path, sizeof path, "%s/%u.yaml", folder, number);
    yaml_edit_put_file(out_file_begin(&file), v->scenario_tree);
    TRY(out_file_end(&file, path));

    return scenario_open(path, &v->files, &v->scenario);
}

void variant_deinit(struct variant *v)
{
    json_decref(v->settings);
    json_decref(v->conditions);
    json_decref(v->in_force);
    json_decref(v->scenario_tree);
    free(v->warnings);
    free(v->short_timers);
    free(v->topology_text);
    scenario_free(&v->files);
}
