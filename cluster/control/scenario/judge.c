#include "cluster/control/scenario/judge.h"

#include "cluster/control/cluster/break.h"
#include "cluster/control/place/backend.h"
#include "cluster/control/place/clocks.h"
#include "cluster/control/place/machines.h"
#include "cluster/control/place/run_folder.h"
#include "cluster/control/scenario/promised.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/control/terminal/table.h"
#include "cluster/control/terminal/tick.h"
#include "cluster/control/terminal/wrap.h"
#include "cluster/recording/json_text.h"
#include "cluster/recording/judged.h"
#include "cluster/recording/load.h"
#include "cluster/recording/recording.h"
#include "cluster/recording/run_clock.h"
#include "cluster/recording/runfile.h"
#include "node/base/design.h"
#include "node/base/plural.h"
#include "node/runtime/loop.h"
#include "node/runtime/topology_file.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define TOPOLOGY_NAME "topology.yaml"
#define WRITTEN_MS    500 /* so long a living process may keep what it saw to itself */
#define NUMBERS_LEN   512
#define NUMBERS_AT    11 /* column */

static int bad_run(const char *path, const char *what, enum err err)
{
    return outcome_error(outcome_of_file(err), NULL, "%s: %s: %s", path, what, err_text(err));
}

/* Judge a run's folder; verdict and report are written there, or only a report elsewhere. */
static int judge_folder(const struct topology *t, const char *folder, const char *report,
                        json_t **ret_verdict)
{
    enum verdict verdict = VERDICT_INCONCLUSIVE;
    enum err err = recording_judge(folder, t, promised_by, report, &verdict, ret_verdict);
    return err == ERR_OK ? OUTCOME_DONE : bad_run(folder, "it cannot be judged", err);
}

int judge_copy(const char *from, const char *to)
{
    char text[16384];
    size_t n = 0;
    FILE *in = fopen(from, "re");
    FILE *out = in != NULL ? fopen(to, "we") : NULL;
    bool good = out != NULL;
    while (good && (n = fread(text, 1, sizeof text, in)) > 0) {
        good = fwrite(text, 1, n, out) == n;
    }
    good = good && !ferror(in);
    if (in != NULL) {
        fclose(in);
    }
    good = (out == NULL || fclose(out) == 0) && good;
    return good ? OUTCOME_DONE
                : outcome_error(OUTCOME_IO, NULL, "cannot copy %s to %s: %s", from, to,
                                strerror(errno));
}

static int copy_topology(const struct cluster *c, const char *folder)
{
    char from[WORKDIR_PATH_MAX];
    char to[WORKDIR_PATH_MAX + sizeof TOPOLOGY_NAME];
    workdir_path(c, from, sizeof from, TOPOLOGY_NAME);
    snprintf(to, sizeof to, "%s/" TOPOLOGY_NAME, folder);
    return judge_copy(from, to);
}

/* The clock that began_us is of, and those of the machines that it ran on, if it was not this one.
 */
static enum err keep_clocks(const struct cluster *c, const char *run_folder)
{
    struct clocks *clocks = memory_new(1, sizeof *clocks);
    struct run_clocks *kept = memory_new(1, sizeof *kept);
    clocks_read(c, clocks);
    kept->here = (struct lives_clock){.number = c->clock,
                                      .offset_us = c->wall_us != 0 ? c->wall_us - c->began_us : 0};
    for (uint16_t v = 1; v <= c->topology.procs_n; v++) {
        kept->away |= (uint64_t)machines_is_silent(c, (struct proc_id){v}) << v;
    }
    for (uint32_t i = 0; i < clocks->n; i++) {
        const struct clocks_one *one = &clocks->at[i];
        struct run_clock *k = &kept->at[kept->n++];
        snprintf(k->name, sizeof k->name, "%s", one->name);
        k->shift_us = one->shift_us;
        k->wall_shift_us = one->wall_shift_us;
        k->known_to_us = one->known_to_us;
        k->samples = one->samples;
    }
    enum err err = run_clock_keep(run_folder, &c->topology, kept);
    free(clocks);
    free(kept);
    return err;
}

static int fetch_records(const struct cluster *c)
{
    const int code = faults_check_readable(c, design_kind(&c->topology, PROC_ICM));
    return code == OUTCOME_DONE ? backend_fetch(c, true) : code;
}

int judge_recording(const struct cluster *c, const char *run_folder,
                    const struct runfile_rehearsal *rehearsal, int64_t until_us,
                    json_t **ret_verdict)
{
    int code = copy_topology(c, run_folder);
    if (code != OUTCOME_DONE) {
        return code;
    }
    code = fetch_records(c);
    if (code != OUTCOME_DONE) {
        return code;
    }
    enum err err = recording_collect(run_folder, c->folder, &c->topology, rehearsal);
    if (err == ERR_OK) {
        err = keep_clocks(c, run_folder);
    }
    if (err == ERR_OK) {
        err = recording_limit(run_folder, &c->topology, c->began_us, until_us);
    }
    return err == ERR_OK ? judge_folder(&c->topology, run_folder, NULL, ret_verdict)
                         : bad_run(run_folder, "the run cannot be recorded", err);
}

int64_t judge_until(const struct cluster *c)
{
    bool booted = c->clock != 0 && c->clock != loop_clock();
    if (booted || !workdir_running(&c->workdir, c->name)) {
        return INT64_MAX;
    }
    break_settle(c); /* a fault that was made and not told is to be told */
    int64_t asked_us = tick_now_us();
    tick_sleep_ms(WRITTEN_MS);
    return asked_us;
}

int judge_cluster(const struct cluster *c, int64_t until_us, json_t **ret_verdict)
{
    char folder[WORKDIR_PATH_MAX];
    int code = run_folder_make(&c->workdir, c->name, folder);
    if (code != OUTCOME_DONE) {
        return code;
    }
    const struct runfile_rehearsal none = {.seed = c->topology.traffic.seed};
    code = judge_recording(c, folder, &none, until_us, ret_verdict);
    if (code == OUTCOME_DONE) {
        run_folder_point(&c->workdir, folder);
    } else if (code == OUTCOME_TIMEOUT) {
        workdir_remove(folder);
    }
    return code;
}

/* For the report of a run that lies where nothing can be written; "": there is none here, either.
 */
static void place_elsewhere(const char *run_folder, char ret[WORKDIR_PATH_MAX])
{
    struct workdir h;
    char folder[WORKDIR_PATH_MAX];
    const char *name = strrchr(run_folder, '/');
    ret[0] = '\0';
    if (workdir_find(&h) != OUTCOME_DONE || access(h.root, W_OK) != 0) {
        return;
    }
    snprintf(folder, sizeof folder, "%.*s/reports", WORKDIR_PATH_MAX / 2 + 8, h.root);
    if (workdir_make_folder(folder) == OUTCOME_DONE) {
        snprintf(ret, WORKDIR_PATH_MAX, "%.*s/%.*s.html", WORKDIR_PATH_MAX / 2 + 16, folder,
                 NAME_MAX - 5, name != NULL ? name + 1 : run_folder);
    }
}

/* The folder of --report has the topology only in its run file. */
static int load_kept_topology(const char *path, struct topology *ret)
{
    struct runfile *file = NULL;
    enum err err = runfile_look(path, &file);
    if (err != ERR_OK) {
        return bad_run(path, "it cannot be read", err);
    }

    char *text = runfile_topology(file);
    err = text != NULL ? topology_file_parse(path, text, NULL, ret) : ERR_CORRUPT;
    free(text);
    runfile_free(&file);
    return err == ERR_OK ? OUTCOME_DONE
                         : outcome_error(OUTCOME_DATA, NULL, "%s holds no valid topology", path);
}

static int load_topology(const char *run_folder, struct topology *ret)
{
    char path[WORKDIR_PATH_MAX], run[WORKDIR_PATH_MAX];
    snprintf(path, sizeof path, "%s/" TOPOLOGY_NAME, run_folder);
    snprintf(run, sizeof run, "%s/" RUNFILE_NAME, run_folder);
    if (access(path, R_OK) != 0 && access(run, R_OK) == 0) {
        return load_kept_topology(run, ret);
    }
    if (access(path, R_OK) != 0) {
        return outcome_error(OUTCOME_DATA, "rehome scenario run subscriber-fails",
                             "%s holds no recorded run", run_folder);
    }

    if (topology_file_load(path, stderr, ret) != ERR_OK) {
        return OUTCOME_DATA;
    }
    return access(run, R_OK) == 0
               ? OUTCOME_DONE
               : outcome_error(OUTCOME_DATA, NULL, "%s: %s", run, strerror(errno));
}

int judge_open(const char *run_folder, struct topology *ret_topology, struct judged *ret)
{
    int code = load_topology(run_folder, ret_topology);
    enum err err =
        code == OUTCOME_DONE ? recording_open(run_folder, ret_topology, promised_by, ret) : ERR_OK;
    return err == ERR_OK ? code : bad_run(run_folder, "it cannot be judged", err);
}

int judge_again(const char *run_folder, const char *out_or_null, json_t **ret_verdict)
{
    static struct topology topology;
    char elsewhere[WORKDIR_PATH_MAX];
    bool written = access(run_folder, W_OK) == 0;
    int code = load_topology(run_folder, &topology);
    if (code != OUTCOME_DONE) {
        return code;
    }
    if (!written && out_or_null == NULL) {
        place_elsewhere(run_folder, elsewhere);
    }
    return judge_folder(&topology, run_folder,
                        written               ? NULL
                        : out_or_null != NULL ? out_or_null
                                              : elsewhere,
                        ret_verdict);
}

int judge_ledger(const struct cluster *c, int64_t until_us, json_t **ret_ledger)
{
    char folder[WORKDIR_PATH_MAX];
    char path[WORKDIR_PATH_MAX];
    struct runfile *runfile = NULL;
    int code = fetch_records(c);
    struct judged *j = memory_new(1, sizeof *j);
    if (code != OUTCOME_DONE) {
        free(j);
        return code;
    }
    workdir_path(c, folder, sizeof folder, "ledger.XXXXXX");
    if (mkdtemp(folder) == NULL) {
        free(j);
        return outcome_error(OUTCOME_IO, NULL, "cannot write in %s: %s", c->folder,
                             strerror(errno));
    }
    snprintf(path, sizeof path, "%.*s/" RUNFILE_NAME, WORKDIR_PATH_MAX - 16, folder);
    enum err err = runfile_open(path, &c->topology, &runfile);
    if (err == ERR_OK) {
        err = runfile_follow(runfile, c->folder, NULL);
    }
    if (err == ERR_OK) {
        err = runfile_records(runfile, c->folder);
    }
    if (err == ERR_OK) {
        err = keep_clocks(c, folder);
    }
    if (err == ERR_OK) {
        err = load_begin_at(runfile, c->began_us);
    }
    if (err == ERR_OK) {
        err = load_end_at(runfile, until_us);
    }
    if (err == ERR_OK) {
        err = judged_make(runfile, &c->topology, NULL, j);
    }
    code = err == ERR_OK ? OUTCOME_DONE : bad_run(path, "no ledger can be made", err);
    if (err == ERR_OK) {
        json_t *all = judged_json(j, "", "");
        *ret_ledger = json_incref(json_object_get(all, "ledger"));
        json_decref(all);
        judged_free(j);
    }
    runfile_free(&runfile);
    workdir_remove(folder);
    free(j);
    return code;
}

static const char *word(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text != NULL ? text : "-";
}

/* A path, as the system knows it. */
static const char *path(const json_t *object, const char *key, char ret[WORKDIR_PATH_MAX])
{
    return json_text_bytes(json_object_get(object, key), ret, WORKDIR_PATH_MAX);
}

static void print_numbers(const json_t *verdict, const char *key)
{
    const char *name = NULL;
    json_t *value = NULL;
    json_t *object = json_object_get(verdict, key);
    char text[NUMBERS_LEN] = "";
    size_t n = 0;
    json_object_foreach(object, name, value)
    {
        int more = json_is_integer(value) && n < sizeof text
                       ? snprintf(text + n, sizeof text - n, "%s%s=%lld", n > 0 ? " " : "", name,
                                  (long long)json_integer_value(value))
                       : 0;
        n += more > 0 ? (size_t)more : 0;
    }
    if (n > 0) {
        wrap_put(stdout, text, NUMBERS_AT, printf("%-*s", NUMBERS_AT, key));
    }
}

static const char *scenario_of(const json_t *verdict)
{
    const char *name = word(verdict, "scenario");
    return name[0] != '\0' ? name : "verdict";
}

static bool is_pass(const json_t *check)
{
    return strcmp(word(check, "verdict"), "pass") == 0;
}

/* Whether it is the answer of another check, which is told there. */
static bool is_told(const json_t *check)
{
    return json_object_get(check, "same_as") != NULL;
}

/* Nothing to count: no answer of its own, or there was nothing to judge by it. */
static bool is_void(const json_t *check)
{
    return is_told(check) ||
           strcmp(word(check, "verdict"), check_verdict_text(VERDICT_DOES_NOT_APPLY)) == 0;
}

/* A check, and the promises that take its answer: "TCD-1, S1-LEDGER". */
static void write_names(const json_t *checks, const json_t *check, char ret[NUMBERS_LEN])
{
    int n = snprintf(ret, NUMBERS_LEN, "%s", word(check, "id"));
    for (size_t i = 0; i < json_array_size(checks) && n < NUMBERS_LEN; i++) {
        const json_t *other = json_array_get(checks, i);
        if (is_told(other) && strcmp(word(other, "same_as"), word(check, "id")) == 0) {
            n += snprintf(ret + n, (size_t)(NUMBERS_LEN - n), ", %s", word(other, "id"));
        }
    }
}

/* "subscriber-fails: pass, 38 of 38 checks passed" */
static const char *tally(const json_t *verdict, char ret[NUMBERS_LEN])
{
    const json_t *checks = json_object_get(verdict, "checks");
    size_t passed = 0, all = 0;
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *c = json_array_get(checks, i);
        passed += is_pass(c) && !is_void(c) ? 1 : 0;
        all += is_void(c) ? 0 : 1;
    }

    snprintf(ret, NUMBERS_LEN, "%s: %s, %zu of %zu checks passed", scenario_of(verdict),
             word(verdict, "verdict"), passed, all);
    return ret;
}

void judge_print_line(const json_t *verdict_or_null)
{
    char line[NUMBERS_LEN];
    if (verdict_or_null != NULL) {
        outcome_progress("%s", tally(verdict_or_null, line));
    }
}

static void print_check(FILE *out, const json_t *check)
{
    const int at = fprintf(out, "  %-12s  %-8s  ", word(check, "verdict"), word(check, "id"));
    wrap_put_within(out, word(check, "observed"), wrap_room(out), at, at);
}

/* Times count from a fault. */
static bool was_broken(const json_t *verdict)
{
    const char *key = NULL;
    json_t *value = NULL;
    json_object_foreach(json_object_get(verdict, "timings"), key, value)
    {
        if (!json_is_null(value)) {
            return true;
        }
    }
    return false;
}

/* Most checks judge what follows a fault: without one, that they saw nothing is one thing to say.
 */
void judge_print_short(const json_t *verdict_or_null)
{
    const json_t *checks = json_object_get(verdict_or_null, "checks");
    bool broken = was_broken(verdict_or_null);
    size_t idle = 0;
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *c = json_array_get(checks, i);
        if (is_void(c)) {
            continue;
        }
        if (!broken && strcmp(word(c, "verdict"), "inconclusive") == 0) {
            idle++;
        } else if (!is_pass(c)) {
            print_check(stderr, c);
        }
    }
    if (idle > 0) {
        outcome_progress("nothing was broken: %zu %s nothing to judge", idle,
                         plural_of(idle, "check had", "checks had"));
    }
    judge_print_line(verdict_or_null);
    if (verdict_or_null != NULL) {
        char report[WORKDIR_PATH_MAX];
        fprintf(stderr, "report %s\n", path(verdict_or_null, "report", report)); /* in one piece */
    }
}

/* Which of the checks made the verdict what it is. */
static void print_decided(const json_t *checks)
{
    char text[NUMBERS_LEN] = "";
    size_t n = 0;
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *c = json_array_get(checks, i);
        int more =
            json_is_true(json_object_get(c, "decides")) && !is_told(c) && n < sizeof text
                ? snprintf(text + n, sizeof text - n, "%s%s", n > 0 ? ", " : "", word(c, "id"))
                : 0;
        n += more > 0 ? (size_t)more : 0;
    }
    if (n > 0) {
        wrap_put(stdout, text, NUMBERS_AT, printf("%-*s", NUMBERS_AT, "decided by"));
    }
}

void judge_print(const json_t *verdict)
{
    const json_t *checks = json_object_get(verdict, "checks");
    static const enum column columns[] = {COLUMN_VERDICT, COLUMN_CHECK, COLUMN_OBSERVED,
                                          COLUMN_END};
    struct table *table = table_new(columns);
    printf("%s: %s\n", scenario_of(verdict), word(verdict, "verdict"));
    wrap_put(stdout, word(verdict, "summary"), 0, 0);
    print_decided(checks);
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *c = json_array_get(checks, i);
        char names[NUMBERS_LEN];
        if (is_told(c)) {
            continue;
        }
        write_names(checks, c, names);
        table_row(table);
        table_cell(table, "%s", word(c, "verdict"));
        table_cell(table, "%s", names);
        table_cell(table, "%s", word(c, "observed"));
    }
    table_end(&table);
    print_numbers(verdict, "timings");
    print_numbers(verdict, "devices");
    print_numbers(verdict, "agents");
    print_numbers(verdict, "calls");
    print_numbers(verdict, "ledger");
    char run[WORKDIR_PATH_MAX], report[WORKDIR_PATH_MAX];
    printf("run        %s\nreport     %s\n", path(verdict, "run", run),
           path(verdict, "report", report));
}

void judge_print_brief(const json_t *verdict)
{
    const json_t *checks = json_object_get(verdict, "checks");
    char report[WORKDIR_PATH_MAX], line[NUMBERS_LEN];
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *c = json_array_get(checks, i);
        if (!is_void(c) && !is_pass(c)) {
            print_check(stdout, c);
        }
    }
    print_decided(checks);

    printf("\nreport %s\n\n", path(verdict, "report", report));
    wrap_put(stdout, word(verdict, "summary"), 0, 0);
    puts(tally(verdict, line));
}

int judge_outcome(const json_t *verdict)
{
    const char *text = word(verdict, "verdict");
    return strcmp(text, "pass") == 0   ? OUTCOME_DONE
           : strcmp(text, "fail") == 0 ? OUTCOME_NO
                                       : OUTCOME_INCONCLUSIVE;
}
