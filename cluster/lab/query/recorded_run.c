#include "cluster/lab/query/recorded_run.h"

#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/judgement/judged.h"
#include "cluster/judge/judgement/run_figures.h"
#include "cluster/judge/pieces/piece_plan.h"
#include "cluster/lab/query/label.h"
#include "cluster/lab/query/run_time.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/nearest.h"
#include "node/base/stamp.h"
#include "node/config/topology_file.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define LATEST   "latest"
#define TOPOLOGY "topology.yaml"

static int no_such_run(const struct workdir *h, const char *word)
{
    char folder[WORKDIR_PATH_MAX];
    char best[NAME_MAX + 1];
    struct nearest near = nearest_to(word);
    snprintf(folder, sizeof folder, "%.*s/runs", WORKDIR_PATH_MAX / 2 + 8, h->root);

    DIR *dir = opendir(folder);
    for (struct dirent *e = dir != NULL ? readdir(dir) : NULL; e != NULL; e = readdir(dir)) {
        if (e->d_name[0] != '.') {
            nearest_offer(&near, e->d_name);
        }
        /* `near` keeps a pointer, and the next readdir may overwrite the name. */
        if (near.best == e->d_name) {
            snprintf(best, sizeof best, "%s", e->d_name);
            near.best = best;
        }
    }
    if (dir != NULL) {
        closedir(dir);
    }

    if (near.best == NULL) {
        return outcome_error(OUTCOME_USAGE, "rehome scenario run subscriber-fails",
                             "there is no run '%s', and none was recorded yet", word);
    }
    return outcome_no_such("run", &near);
}

int recorded_run_find(const char *word_or_null, char *ret_path, size_t size)
{
    struct workdir h;
    char path[WORKDIR_PATH_MAX];
    char real[PATH_MAX];
    const char *word = label_or(word_or_null, LATEST);
    TRY(workdir_find(&h));

    int n = snprintf(path, sizeof path, "%.*s/runs/%s", WORKDIR_PATH_MAX / 2 + 8, h.root, word);
    /* "." and ".." exist among the runs too, but mean the user's folders. */
    bool known = word[0] != '.' && n > 0 && (size_t)n < sizeof path && realpath(path, real) != NULL;
    if (word[0] == '\0' || (!known && realpath(word, real) == NULL) || strlen(real) >= size) {
        return no_such_run(&h, word);
    }

    snprintf(ret_path, size, "%s", real);
    return OUTCOME_DONE;
}

static int bad_file(const char *path, enum err err)
{
    enum outcome code = outcome_of_file(err);
    if (code != OUTCOME_DATA) {
        const char *why = errno != 0 ? strerror(errno) : err_text(err);
        return outcome_error(code, NULL, "cannot read %s: %s", path,
                             err == ERR_TIMEOUT ? "another program has locked it" : why);
    }
    return outcome_error(OUTCOME_DATA, "rehome scenario run subscriber-fails", "%s: %s", path,
                         err == ERR_VERSION ? "recorded by another version of rehome"
                                            : "this is not a run file");
}

/* Set the path of the run file, and the run's name. `word` names the file or its folder. */
static int find_file(const char *word, struct recorded_run *p)
{
    struct stat st;
    TRY(recorded_run_find(word, p->path, sizeof p->path - sizeof "/" RUNFILE_NAME));
    if (stat(p->path, &st) == 0 && S_ISDIR(st.st_mode)) {
        strcat(p->path, "/" RUNFILE_NAME);
        if (access(p->path, F_OK) != 0) {
            return outcome_error(OUTCOME_DATA, "rehome scenario run subscriber-fails",
                                 "%s: there is no run file", p->path);
        }
    }

    snprintf(p->name, sizeof p->name, "%s", p->path);
    char *file = strrchr(p->name, '/');
    ASSERT(file != NULL); /* the path is absolute */
    *file = '\0';

    const char *last = strrchr(p->name, '/');
    if (last != NULL) {
        memmove(p->name, last + 1, strlen(last + 1) + 1);
    }
    return OUTCOME_DONE;
}

/* Read the topology from the run file. Older runs have it in a file beside the run file. */
static int read_topology(struct recorded_run *p)
{
    char path[WORKDIR_PATH_MAX + sizeof TOPOLOGY];
    char *text = runfile_topology(p->file);
    enum err err = ERR_OK;
    if (text != NULL) {
        err = topology_file_parse(p->path, text, stderr, &p->topology);
        free(text);
    } else {
        snprintf(path, sizeof path, "%s", p->path);
        snprintf(strrchr(path, '/') + 1, sizeof TOPOLOGY, "%s", TOPOLOGY);
        if (access(path, F_OK) != 0) {
            return outcome_error(OUTCOME_DATA, NULL, "%s does not hold the topology of its run",
                                 p->path);
        }
        err = topology_file_load(path, stderr, &p->topology);
    }

    p->topology.raft.reads = runfile_topology_reads(p->file);
    return err == ERR_OK ? OUTCOME_DONE : OUTCOME_CONFIG;
}

int recorded_run_outcome(const struct recorded_run *p, enum err err)
{
    if (err != ERR_OK) {
        return outcome_error(outcome_of_file(err), NULL, "%s: %s", p->path, err_text(err));
    }
    return OUTCOME_DONE;
}

static int read_run(struct recorded_run *p)
{
    TRY(recorded_run_outcome(p, run_outline_sketch(p->file, &p->topology, &p->sketch)));
    p->outline = &p->sketch->outline;

    const struct history *h = &p->outline->history;
    if (h->events_n == 0) {
        return outcome_error(OUTCOME_DATA, NULL, "%s holds no events", p->path);
    }

    p->begin_us = h->begin_us;
    p->last_us = h->end_us;
    p->end_us = outages_run_end_us(h);
    p->fault = history_fault(h);
    replay_new(h, &p->outline->wall, &p->replay);
    return OUTCOME_DONE;
}

/* The caller closes `p` on failure. */
static int open_and_read(const char *run, struct recorded_run *p)
{
    TRY(find_file(run, p));

    errno = 0;
    enum err err = runfile_open_read_only(p->path, &p->file);
    if (err != ERR_OK) {
        return bad_file(p->path, err);
    }

    TRY(read_topology(p));
    return read_run(p);
}

int recorded_run_open(const char *run, struct recorded_run **ret_past)
{
    struct recorded_run *p = memory_new(1, sizeof *p);
    int code = open_and_read(run, p);
    if (code != OUTCOME_DONE) {
        recorded_run_close(&p);
        return code;
    }

    *ret_past = p;
    return OUTCOME_DONE;
}

void recorded_run_close(struct recorded_run **past)
{
    struct recorded_run *p = *past;
    if (p == NULL) {
        return;
    }

    replay_free(&p->replay);
    run_outline_free(&p->sketch);
    runfile_free(&p->file);
    topology_deinit(&p->topology);
    free(p);
    *past = NULL;
}

int recorded_run_moment(const struct recorded_run *p, const char *at_or_null, int64_t *ret_at_us)
{
    struct run_time m;
    const char *likely = NULL;
    const char *at = label_or(at_or_null, "end");
    enum err err = run_time_parse(at, &m, &likely);
    if (err != ERR_OK && likely != NULL) {
        return outcome_error(OUTCOME_USAGE, NULL, "'%s' is not a moment; did you mean '%s'?", at,
                             likely);
    }
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_USAGE, NULL,
                             "'%s' is not a moment; write for example 12.5s, fault+0.3s, end-2s, "
                             "or 2026-11-23T20:15:00Z",
                             at);
    }
    if (m.origin == RUN_TIME_FAULT && p->fault == NULL) {
        return outcome_error(OUTCOME_USAGE, "rehome events --run R",
                             "nothing was broken on purpose in %s", p->name);
    }

    const int64_t origins[] = {[RUN_TIME_BEGIN] = p->begin_us,
                               [RUN_TIME_FAULT] = p->fault != NULL ? p->fault->from : 0,
                               [RUN_TIME_END] = p->end_us,
                               [RUN_TIME_WALL] = 0};
    int64_t at_us = origins[m.origin] +
                    (m.origin == RUN_TIME_WALL ? wall_to_monotonic(&p->outline->wall, m.us) : m.us);

    /* Times are printed in whole milliseconds, so a copied one may lie just before the start. */
    if (at_us < p->begin_us && at_us > p->begin_us - 1000) {
        at_us = p->begin_us;
    }
    if (at_us < p->begin_us || at_us > p->last_us) {
        return outcome_error(OUTCOME_USAGE, NULL, "'%s' is %s the run: %s is %.3f s long", at,
                             at_us < p->begin_us ? "before" : "after", p->name,
                             (double)(p->last_us - p->begin_us) / 1e6);
    }

    *ret_at_us = at_us;
    return OUTCOME_DONE;
}

int recorded_run_events(const struct recorded_run *p, const struct event_choice *choice,
                        int64_t from_us, int64_t until_us, run_outline_take *take, void *context)
{
    return recorded_run_outcome(
        p, run_outline_each(p->sketch, choice, from_us, until_us, take, context));
}

int recorded_run_choose(const struct recorded_run *p, const struct event_choice *choice,
                        struct load *ret_load)
{
    return recorded_run_outcome(p, load_chosen(p->sketch, choice, ret_load));
}

static void take_batch(void *replay, const struct history *batch)
{
    replay_take(replay, batch);
}

int recorded_run_replay(struct recorded_run *p, int64_t at_us, struct cluster_status *ret_status)
{
    TRY(recorded_run_outcome(
        p, load_batches(p->sketch, INT64_MIN, at_us, LOAD_BATCH_EVENTS, take_batch, p->replay)));
    TRY(recorded_run_events(p, &(struct event_choice){.kinds = replay_foreseen_kinds}, at_us + 1,
                            at_us + REPLAY_FORESEE_US, replay_foresee, p->replay));

    replay_show(p->replay, at_us, ret_status);
    return OUTCOME_DONE;
}

int recorded_run_ledger(const struct recorded_run *p, int64_t at_us, json_t **ret_ledger)
{
    return recorded_run_outcome(
        p, judged_ledger(p->file, &p->topology, at_us, PIECE_PLAN_USUAL, ret_ledger));
}

int recorded_run_folder(const char *word_or_null, char *ret_folder, size_t size)
{
    struct stat st;
    TRY(recorded_run_find(word_or_null, ret_folder, size));

    if (stat(ret_folder, &st) == 0 && !S_ISDIR(st.st_mode)) {
        *strrchr(ret_folder, '/') = '\0';
    }
    return OUTCOME_DONE;
}

/* The name of such a run is STAMP-CLUSTER-PID, and all stamps have one length. */
static bool is_of_cluster(const char *run, const char *cluster)
{
    char stamp[STAMP_LEN];
    const size_t from = strlen(stamp_text(0, STAMP_NAME, stamp)) + 1;
    const char *pid = strrchr(run, '-');
    return pid != NULL && (size_t)(pid - run) == from + strlen(cluster) &&
           strncmp(run + from, cluster, strlen(cluster)) == 0;
}

/* Two runs of one second differ only in the time of their files. */
static int64_t age_of_run_ms(const char *runs, const char *run)
{
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/%s/" RUNFILE_NAME, runs, run);
    return workdir_age_ms(path);
}

static bool is_newer(const char *runs, const char *run, const char *than)
{
    const size_t stamp_length = strcspn(run, "Z");
    const int order = strncmp(run, than, stamp_length);
    return order != 0 ? order > 0 : age_of_run_ms(runs, run) < age_of_run_ms(runs, than);
}

int recorded_run_newest_of(const char *cluster, char *ret_folder, size_t size)
{
    struct workdir h;
    char runs[WORKDIR_PATH_MAX + 8];
    char newest[NAME_MAX + 1] = "";
    TRY(workdir_find(&h));
    snprintf(runs, sizeof runs, "%s/runs", h.root);

    DIR *dir = opendir(runs);
    for (struct dirent *e = dir != NULL ? readdir(dir) : NULL; e != NULL; e = readdir(dir)) {
        if (is_of_cluster(e->d_name, cluster) && is_newer(runs, e->d_name, newest)) {
            snprintf(newest, sizeof newest, "%s", e->d_name);
        }
    }
    if (dir != NULL) {
        closedir(dir);
    }

    if (newest[0] == '\0') {
        return outcome_error(OUTCOME_USAGE, "rehome runs",
                             "no cluster '%s' is up, and none has left a recorded run", cluster);
    }
    return recorded_run_folder(newest, ret_folder, size);
}
