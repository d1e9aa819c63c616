#include "cluster/chaos/shrink/red_run.h"

#include "cluster/chaos/scenario/scenario_bounds.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/shrink/hand_faults.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/judge/judgement/bounds.h"
#include "cluster/judge/judgement/words/ending.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/text.h"
#include "node/base/memory.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#define LOGGED_US 20000 /* the times of a list and of its events may differ by this much */

/* -- The failure. -- */

static const struct check_result *first_reason(const struct judged *j)
{
    json_t *ending = ending_json(j);
    const json_t *reason = json_array_get(json_object_get(ending, "reasons"), 0);
    const struct check_result *r =
        &j->results[json_integer_value(json_object_get(reason, "index"))];
    json_decref(ending);
    return r->verdict == VERDICT_FAIL ? r : check_first_failure(j->results, j->results_n);
}

static const struct check_result *failure_named(const struct judged *j, const char *word)
{
    for (const struct check_result *r = j->results; r < j->results + j->results_n; r++) {
        if (r->verdict == VERDICT_FAIL && (strcasecmp(r->id, word) == 0 || bounds_is_on(r, word))) {
            return r;
        }
    }
    return NULL;
}

static int refuse_check(const struct judged *j, const char *folder, const char *check)
{
    char next[ADVICE_MAX] = "rehome check --all-checks";
    char failed[CHECK_RESULTS_MAX * (CHECK_ID_LEN + 2)] = "";
    (void)advice_add(next, sizeof next, folder);
    if (j->verdict != VERDICT_FAIL) {
        return outcome_error(OUTCOME_USAGE, next,
                             "there is no failure to shrink: the verdict of this run is '%s'",
                             check_verdict_text(j->verdict));
    }

    for (const struct check_result *r = j->results; r < j->results + j->results_n; r++) {
        if (r == failure_named(j, r->id)) {
            text_add(failed, sizeof failed, "%s%s", failed[0] != '\0' ? ", " : "", r->id);
        }
    }
    return outcome_error(OUTCOME_USAGE, next, "this run did not fail the check '%s'; it failed %s",
                         check, failed);
}

/* The timing whose bound the failure has missed; NULL for another check. */
static const char *timing_of(const struct check_result *failure)
{
    for (const cyaml_schema_field_t *k = scenario_bounds_fields; k->key != NULL; k++) {
        if (bounds_is_on(failure, k->key)) {
            return k->key;
        }
    }
    return NULL;
}

static int64_t failed_after_us(const struct judged *j, const struct check_result *failure)
{
    const struct effects *all = &j->figures.effects;
    const char *timing = timing_of(failure);
    const struct effect *cause = timing != NULL ? bounds_cause(j, timing) : NULL;
    const int64_t at_us = cause != NULL ? cause->fault.from_us : judged_failed_us(j, failure);

    if (at_us == HISTORY_FOREVER || all->n == 0 || j->run.trimmed != NULL) {
        return INT64_MAX;
    }
    return at_us - all->at[0].fault.from_us + LOGGED_US;
}

/* -- The scenarios. -- */

static int keep_topology(const char *folder, const char *path)
{
    char run[PATH_MAX];
    struct runfile *file = NULL;
    snprintf(run, sizeof run, "%s/topology.yaml", folder);
    if (access(run, F_OK) == 0) {
        return judge_copy(run, path);
    }

    /* A folder of --report has its topology only in the run file. */
    snprintf(run, sizeof run, "%s/" RUNFILE_NAME, folder);
    char *text = runfile_open_read_only(run, &file) == ERR_OK ? runfile_topology(file) : NULL;
    runfile_free(&file);
    if (text == NULL) {
        return outcome_error(OUTCOME_DATA, NULL, "%s holds no topology", run);
    }

    struct out_file out;
    fputs(text, out_file_begin(&out));
    free(text);
    return out_file_end(&out, path);
}

static int load_played(struct red_run *r, const struct judged *j)
{
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/" SCENARIO_PLAYED, r->folder);

    /* The file may be left from an earlier run in the same folder. */
    if (!j->chaos || access(path, F_OK) != 0) {
        return OUTCOME_DONE;
    }
    return scenario_file_load(path, stderr, &r->listed) == ERR_OK ? OUTCOME_DONE : OUTCOME_DATA;
}

static int load_asked(struct red_run *r, const struct judged *j)
{
    const json_t *stored = json_object_get(j->steps, "scenario_file");
    if (!json_is_string(stored)) {
        return OUTCOME_DONE;
    }

    char *text = memory_bytes(json_string_length(stored) + 1);
    json_text_bytes(stored, text, json_string_length(stored) + 1);
    const enum err err = scenario_file_parse("the run's scenario", text, stderr, &r->asked);
    free(text);
    return err == ERR_OK ? OUTCOME_DONE : OUTCOME_DATA;
}

static bool has_aimed_fault(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->faults_count; i++) {
        if (s->faults[i].upon != SCENARIO_MOMENT_NONE) {
            return true;
        }
    }
    return false;
}

/* A run of release 2.0.0 or before has its promises, but not its steps. */
static void give_promises(struct scenario *s, const char *folder)
{
    char path[PATH_MAX];
    struct promise promises[PROMISES_MAX];
    size_t n = 0;
    struct runfile *file = NULL;

    snprintf(path, sizeof path, "%s/" RUNFILE_NAME, folder);
    if (s != NULL && runfile_open_read_only(path, &file) == ERR_OK &&
        runfile_promises(file, promises, &n)) {
        s->promises = memory_append(s->promises, &s->promises_count, promises, (uint32_t)n,
                                    sizeof promises[0]);
    }
    runfile_free(&file);
}

static int load_scenarios(struct red_run *r, const struct judged *j)
{
    TRY(load_played(r, j));
    TRY(load_asked(r, j));

    /* Only the simulation repeats a run. On real processes the same file would hit other targets,
     * and its one gain is that an aimed fault meets its moment again. */
    if (r->listed != NULL && r->asked != NULL && strcmp(r->backend, "sim") != 0 &&
        !has_aimed_fault(r->asked)) {
        scenario_file_free(&r->asked);
    }

    r->is_by_hand = r->listed == NULL && r->asked == NULL;
    if (r->is_by_hand) {
        r->listed = hand_faults_list(j);
        r->asked = hand_faults_unhealed(j);
        give_promises(r->listed, r->folder);
        give_promises(r->asked, r->folder);
    }
    return OUTCOME_DONE;
}

static int fit_to_run(struct scenario *s, const struct red_run *r, const struct judged *j)
{
    if (s == NULL) {
        return OUTCOME_DONE;
    }

    const char *timing = timing_of(&r->failure);
    json_t *bounds = json_object();
    if (timing != NULL) {
        json_object_set(bounds, timing,
                        json_object_get(json_object_get(j->steps, "at_most"), timing));
    }
    s->at_most = scenario_bounds_of(bounds);
    json_decref(bounds);

    if (scenario_has_own_cluster(s)) {
        return OUTCOME_DONE;
    }
    if (snprintf(s->topology, sizeof s->topology, "%s/" SCENARIO_PLAYED_ON, r->folder) >=
        (int)sizeof s->topology) {
        return outcome_error(OUTCOME_EXISTS, "move the run to a shorter path",
                             "the path of the run is too long for a scenario file");
    }

    /* A run with a list has written that file. Otherwise it may be left from an earlier run. */
    if (j->chaos && access(s->topology, F_OK) == 0) {
        return OUTCOME_DONE;
    }
    return keep_topology(r->folder, s->topology);
}

/* -- The run. -- */

static int take(struct red_run *r, const struct judged *j, const char *check)
{
    const struct effects *all = &j->figures.effects;
    const struct check_result *failure = check != NULL ? failure_named(j, check) : first_reason(j);
    if (j->verdict != VERDICT_FAIL || failure == NULL) {
        return refuse_check(j, r->folder, check);
    }

    r->failure = *failure;
    r->failed_us = failed_after_us(j, failure);
    r->faults_n = all->ordered_n > 0 ? all->ordered_n : all->faults_n;
    r->seed = j->seed;
    r->recovery_us = j->run.history.topology->timers.live_bound.us;
    r->programs_n = (uint32_t)json_array_size(json_object_get(j->programs, "with"));

    /* A run of 2.0.0 does not name its backend. */
    const bool is_simulated = json_object_get(j->steps, "simulated") != NULL;
    snprintf(r->backend, sizeof r->backend, "%s",
             is_simulated ? "sim" : json_text_at(j->steps, "backend"));

    if (access(r->folder, W_OK) != 0) {
        return outcome_error(OUTCOME_EXISTS, "copy the folder, and shrink the copy",
                             "cannot write the result into %s", r->folder);
    }
    TRY(load_scenarios(r, j));
    TRY(fit_to_run(r->listed, r, j));
    return fit_to_run(r->asked, r, j);
}

int red_run_open(const char *folder, const char *check, struct red_run *ret)
{
    char whole[PATH_MAX];
    *ret = (struct red_run){.listed = NULL};
    snprintf(ret->folder, sizeof ret->folder, "%.*s", WORKDIR_PATH_MAX - 1,
             realpath(folder, whole) != NULL ? whole : folder);

    struct topology *topology = memory_new(1, sizeof *topology);
    struct judged *j = memory_new(1, sizeof *j);
    int code = judge_open(ret->folder, topology, j);
    if (code == OUTCOME_DONE) {
        code = take(ret, j, check);
        judged_free(j);
    }

    free(j);
    topology_deinit(topology);
    free(topology);
    return code;
}

void red_run_close(struct red_run *r)
{
    scenario_file_free(&r->listed);
    scenario_file_free(&r->asked);
}
