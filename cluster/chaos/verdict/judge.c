#include "cluster/chaos/verdict/judge.h"

#include "cluster/chaos/scenario/bundled_promises.h"
#include "cluster/chaos/verdict/process_logs.h"
#include "cluster/judge/judgement/judged.h"
#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/pieces/load.h"
#include "cluster/judge/pieces/run_outline.h"
#include "cluster/judge/reader/run_clock.h"
#include "cluster/judge/store/runfile.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/breaking/lapses.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/host/machine/clocks.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "cluster/lab/host/workdir/run_folder.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "cluster/web/page/recording_judge.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"
#include "node/config/topology_file.h"
#include "node/runtime/os/loop.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define TOPOLOGY_NAME "topology.yaml"
#define WRITTEN_MS    500 /* the longest that a running process buffers its events */

static int bad_run(const char *path, const char *what, enum err err)
{
    return outcome_error(outcome_of_file(err), NULL, "%s: %s: %s", path, what, err_text(err));
}

/* Judge a run's folder and write the verdict and the report there. If `report` is set, write only
 * the report, to that path. */
static int judge_folder(const struct topology *t, const char *folder, const char *report,
                        json_t **ret_verdict)
{
    enum verdict verdict = VERDICT_INCONCLUSIVE;
    enum err err = recording_judge(folder, t, bundled_promises_of, report, &verdict, ret_verdict);
    if (err != ERR_OK) {
        return bad_run(folder, "it cannot be judged", err);
    }
    return OUTCOME_DONE;
}

/* On failure, see errno. */
static bool copy_bytes(const char *from, const char *to)
{
    char text[16384];
    size_t n = 0;
    FILE *in = fopen(from, "re");
    FILE *out = in != NULL ? fopen(to, "we") : NULL;

    bool good = in != NULL && out != NULL;
    while (good && (n = fread(text, 1, sizeof text, in)) > 0) {
        good = fwrite(text, 1, n, out) == n;
    }

    if (in != NULL) {
        good = good && !ferror(in);
        fclose(in);
    }
    return (out == NULL || fclose(out) == 0) && good;
}

/* A plain file is replaced only by a whole copy. Anything else, such as a pipe, is written to. */
int judge_copy(const char *from, const char *to)
{
    struct stat st;
    char room[PATH_MAX];
    char draft[PATH_MAX + sizeof ".new"];
    const char *file = out_file_behind(to, room);
    const bool plain = lstat(file, &st) != 0 || S_ISREG(st.st_mode);

    snprintf(draft, sizeof draft, "%s%s", plain ? file : to, plain ? ".new" : "");
    if (copy_bytes(from, draft) && (!plain || rename(draft, file) == 0)) {
        return OUTCOME_DONE;
    }

    const int code = outcome_errno(OUTCOME_IO, errno, "cannot copy %s to %s", from, to);
    if (plain) {
        (void)unlink(draft);
    }
    return code;
}

static int copy_topology(const struct cluster *c, const char *folder)
{
    char from[WORKDIR_PATH_MAX];
    char to[WORKDIR_PATH_MAX + sizeof TOPOLOGY_NAME];
    workdir_path(c, from, sizeof from, TOPOLOGY_NAME);
    snprintf(to, sizeof to, "%s/" TOPOLOGY_NAME, folder);
    return judge_copy(from, to);
}

/* Which local clock began_us refers to, and the clock offsets of the remote machines, if any. The
 * caller frees the result. */
static struct run_clocks *run_clocks_of(const struct cluster *c)
{
    struct clocks *clocks = memory_new(1, sizeof *clocks);
    struct run_clocks *kept = memory_new(1, sizeof *kept);
    clocks_read(c, clocks);

    kept->here = (struct life_clocks_clock){
        .number = c->clock, .offset_us = c->wall_us != 0 ? c->wall_us - c->began_us : 0};
    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        clocks_describe(c, id, kept);
        if (machines_is_silent(c, id)) {
            kept->away |= proc_set_of(id);
        }
    }

    /* A machine that is new or has rebooted answers, but its processes have not crashed. */
    if (backend_of(c)->away) {
        kept->away |= disk_loss_find(c, proc_set_all(&c->topology)) | proc_remote_rebooted(c);
        kept->away &= ~proc_remote_out_of_reach(c);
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

    free(clocks);
    return kept;
}

enum err judge_limit(const struct cluster *c, struct runfile *runfile, int64_t until_us)
{
    struct run_clocks *clocks = run_clocks_of(c);
    const enum err err = run_clock_keep(runfile, clocks);
    free(clocks);
    TRY(err);

    TRY(load_begin_at(runfile, c->began_us));
    return load_end_at(runfile, until_us);
}

static int fetch_records(const struct cluster *c)
{
    TRY(faults_check_readable(c, design_kind(&c->topology, PROC_ICM)));
    TRY(backend_fetch(c, true));

    /* Without its events, a fleet would seem to have died, and all its phones with it. */
    if (workdir_running(&c->workdir, c->name)) {
        TRY(proc_remote_check_route(c, "judge the run"));
    }
    TRY(proc_remote_check_reached(c, design_kind(&c->topology, PROC_FLEET), "judge the run"));

    disk_loss_mark_old_records(c);
    return OUTCOME_DONE;
}

/* The steps of the run, with any lapse of its faults. The caller frees the result, which may be
 * NULL. */
static json_t *steps_of(const struct cluster *c, const struct runfile_scenario *rehearsal)
{
    json_t *steps = json_deep_copy(rehearsal->steps);
    json_t *lapse = lapses_json(c, rehearsal->from_us);
    if (lapse == NULL) {
        return steps;
    }

    if (steps == NULL) {
        steps = json_pack("{s:b}", "safety_first", true);
    }
    json_object_set_new(steps, "lapse", lapse);
    return steps;
}

int judge_record(const struct cluster *c, const char *run_folder,
                 const struct runfile_scenario *rehearsal, int64_t until_us)
{
    TRY(copy_topology(c, run_folder));
    TRY(fetch_records(c));

    json_t *errors = process_logs_errors(c);
    json_t *steps = steps_of(c, rehearsal);
    struct runfile_scenario with_errors = *rehearsal;
    with_errors.errors = errors;
    with_errors.steps = steps;
    with_errors.build = c->build;
    enum err err = recording_collect(run_folder, c->folder, &c->topology, &with_errors);
    json_decref(errors);
    json_decref(steps);

    if (err == ERR_OK) {
        struct run_clocks *clocks = run_clocks_of(c);
        err = run_clock_store(run_folder, &c->topology, clocks);
        free(clocks);
    }
    if (err == ERR_OK) {
        err = recording_limit(run_folder, &c->topology, c->began_us, until_us);
    }
    if (err != ERR_OK) {
        return bad_run(run_folder, "the run cannot be recorded", err);
    }
    return OUTCOME_DONE;
}

int judge_recorded(const struct cluster *c, const char *run_folder, json_t **ret_verdict)
{
    const int code = judge_folder(&c->topology, run_folder, NULL, ret_verdict);
    if (code == OUTCOME_DONE && judge_outcome(*ret_verdict) != OUTCOME_DONE) {
        process_logs_keep(c, run_folder);
    }
    return code;
}

int64_t judge_until(const struct cluster *c)
{
    bool rebooted = c->clock != 0 && c->clock != loop_clock();
    if (rebooted || !workdir_running(&c->workdir, c->name)) {
        return INT64_MAX;
    }

    break_verify(c); /* log any fault that was injected but has no event yet, or has lapsed */
    int64_t asked_us = tick_now_us();
    tick_sleep_ms(WRITTEN_MS);
    return asked_us;
}

int judge_cluster(const struct cluster *c, int64_t until_us, json_t **ret_verdict)
{
    char folder[WORKDIR_PATH_MAX];
    TRY(run_folder_make(&c->workdir, c->name, folder));

    const struct runfile_scenario none = {.seed = c->topology.traffic.seed};
    int code = judge_record(c, folder, &none, until_us);
    if (code == OUTCOME_DONE) {
        code = judge_recorded(c, folder, ret_verdict);
    }

    if (code == OUTCOME_DONE) {
        run_folder_point(&c->workdir, folder);
    } else if (code == OUTCOME_TIMEOUT || code == OUTCOME_IO) {
        workdir_remove(folder);
    }
    return code;
}

int judge_keep_part(const struct cluster *c, struct runfile *part,
                    char ret_folder[WORKDIR_PATH_MAX])
{
    char path[WORKDIR_PATH_MAX + sizeof RUNFILE_NAME];
    json_t *verdict = NULL;
    TRY(run_folder_make(&c->workdir, "trim", ret_folder));

    snprintf(path, sizeof path, "%s/" RUNFILE_NAME, ret_folder);
    const enum err err = runfile_copy(part, path);
    int code = err == ERR_OK ? copy_topology(c, ret_folder)
                             : bad_run(ret_folder, "the run cannot be recorded", err);
    if (code == OUTCOME_DONE) {
        code = judge_recorded(c, ret_folder, &verdict);
    }

    json_decref(verdict);
    if (code != OUTCOME_DONE) {
        workdir_remove(ret_folder);
    }
    return code;
}

/* Choose a path in $REHOME_HOME/reports for the report of a read-only run; "" if that folder cannot
 * be written either. */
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

/* Load the topology from a run file. A folder written by --report has no topology.yaml. */
static int load_kept_topology(const char *path, struct topology *ret)
{
    struct runfile *file = NULL;
    enum err err = runfile_open_read_only(path, &file);
    if (err != ERR_OK) {
        return bad_run(path, "it cannot be read", err);
    }

    char *text = runfile_topology(file);
    err = text != NULL ? topology_file_parse(path, text, NULL, ret) : ERR_CORRUPT;
    ret->raft.reads = runfile_topology_reads(file);
    free(text);
    runfile_free(&file);
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_DATA, NULL, "%s holds no valid topology", path);
    }
    return OUTCOME_DONE;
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
    if (access(run, R_OK) != 0) {
        return outcome_error(OUTCOME_DATA, NULL, "%s: %s", run, strerror(errno));
    }

    /* The callers open the run file next, and say what is wrong with it. */
    struct runfile *file = NULL;
    if (runfile_open_read_only(run, &file) == ERR_OK) {
        ret->raft.reads = runfile_topology_reads(file);
        runfile_free(&file);
    }
    return OUTCOME_DONE;
}

int judge_open(const char *run_folder, struct topology *ret_topology, struct judged *ret)
{
    TRY(load_topology(run_folder, ret_topology));

    enum err err = recording_open(run_folder, ret_topology, bundled_promises_of, ret);
    if (err != ERR_OK) {
        return bad_run(run_folder, "it cannot be judged", err);
    }
    return OUTCOME_DONE;
}

static enum err load_some(struct runfile *file, const struct topology *topology,
                          const struct event_choice *choice, struct load *ret)
{
    struct run_outline *sketch = NULL;
    TRY(run_outline_sketch(file, topology, &sketch));

    const enum err err = load_chosen(sketch, choice, ret);
    run_outline_free(&sketch);
    return err;
}

int judge_load(const char *run_folder, const struct event_choice *choice,
               struct topology *ret_topology, struct load *ret)
{
    char path[WORKDIR_PATH_MAX];
    struct runfile *file = NULL;
    TRY(load_topology(run_folder, ret_topology));

    snprintf(path, sizeof path, "%s/" RUNFILE_NAME, run_folder);
    enum err err = runfile_open_read_only(path, &file);
    if (err == ERR_OK) {
        err = load_some(file, ret_topology, choice, ret);
    }
    runfile_free(&file);
    if (err != ERR_OK) {
        return bad_run(run_folder, "it cannot be read", err);
    }
    return OUTCOME_DONE;
}

int judge_again(const char *run_folder, const char *out_or_null, json_t **ret_verdict)
{
    static struct topology topology;
    char elsewhere[WORKDIR_PATH_MAX];
    bool writable = access(run_folder, W_OK) == 0;
    TRY(load_topology(run_folder, &topology));

    if (writable) {
        return judge_folder(&topology, run_folder, NULL, ret_verdict);
    }
    if (out_or_null != NULL) {
        return judge_folder(&topology, run_folder, out_or_null, ret_verdict);
    }
    place_elsewhere(run_folder, elsewhere);
    return judge_folder(&topology, run_folder, elsewhere, ret_verdict);
}

/* Load what a cluster has recorded until `until_us` into a temporary run file. */
static enum err fill_runfile(const struct cluster *c, struct runfile *runfile, int64_t until_us)
{
    TRY(trimmed_collect(runfile, &c->topology, c->folder));
    TRY(runfile_records(runfile, c->folder));
    return judge_limit(c, runfile, until_us);
}

int judge_ledger(const struct cluster *c, int64_t until_us, json_t **ret_ledger)
{
    char folder[WORKDIR_PATH_MAX];
    char path[WORKDIR_PATH_MAX];
    TRY(fetch_records(c));

    workdir_path(c, folder, sizeof folder, "ledger.XXXXXX");
    if (mkdtemp(folder) == NULL) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write in %s", c->folder);
    }

    struct runfile *runfile = NULL;
    struct judged *j = memory_new(1, sizeof *j);
    snprintf(path, sizeof path, "%.*s/" RUNFILE_NAME, WORKDIR_PATH_MAX - 16, folder);
    enum err err = runfile_open(path, &c->topology, &runfile);
    if (err == ERR_OK) {
        err = fill_runfile(c, runfile, until_us);
    }
    if (err == ERR_OK) {
        err = judged_make(runfile, &c->topology, NULL, j);
    }

    int code = OUTCOME_DONE;
    if (err == ERR_OK) {
        json_t *all = judged_json(j, "", "");
        *ret_ledger = json_incref(json_object_get(all, "ledger"));
        json_decref(all);
        judged_free(j);
    } else {
        code = bad_run(path, "no ledger can be made", err);
    }

    runfile_free(&runfile);
    workdir_remove(folder);
    free(j);
    return code;
}

int judge_outcome(const json_t *verdict)
{
    const char *text = json_string_value(json_object_get(verdict, "verdict"));
    if (text != NULL && strcmp(text, "pass") == 0) {
        return OUTCOME_DONE;
    }
    if (text != NULL && strcmp(text, "fail") == 0) {
        return OUTCOME_NO;
    }
    return OUTCOME_INCONCLUSIVE;
}
