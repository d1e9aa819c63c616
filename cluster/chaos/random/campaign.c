#include "cluster/chaos/random/campaign.h"

#include "cluster/chaos/runner/parts.h"
#include "cluster/chaos/runner/scenario_run.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/host/workdir/run_folder.h"
#include "cluster/lab/lifecycle/cluster_run.h"
#include "cluster/terminal/tick.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

static struct parts parts_of(const struct campaign *c)
{
    return (struct parts){.file = "campaign.json",
                          .build = c->build,
                          .options = c->options,
                          .from = c->from,
                          .report = c->folder};
}

static int save(const json_t *object, const char *path)
{
    struct out_file file;
    (void)json_dumpf(object, out_file_begin(&file), JSON_INDENT(1));
    return out_file_end(&file, path);
}

static int take_lock(const struct campaign *c, int *ret_lock)
{
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/campaign.lock", c->folder);

    *ret_lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (*ret_lock >= 0 && flock(*ret_lock, LOCK_EX | LOCK_NB) == 0) {
        return OUTCOME_DONE;
    }
    return outcome_error(OUTCOME_EXISTS, "wait for it, or take another --report DIR", "%s: %s",
                         path, errno == EWOULDBLOCK ? "this campaign is running" : strerror(errno));
}

/* The previous command of this campaign may have been killed and left its cluster running. */
static int clear_cluster(const struct campaign *c, const json_t *before)
{
    static struct cluster left;
    char name[NAME_LEN], ignored_error[1];
    scenario_run_cluster((int)json_integer_value(json_object_get(before, "pid")), name);

    outcome_capture(ignored_error, sizeof ignored_error);
    int code = workdir_load(c->workdir, name, &left);

    outcome_capture(NULL, 0);
    if (code != OUTCOME_DONE) {
        return OUTCOME_DONE; /* there is no such cluster */
    }
    return cluster_down(&left, true);
}

/* Record this process in campaign.json, unless the folder belongs to another campaign. */
static int take_over(const struct campaign *c)
{
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/campaign.json", c->folder);
    json_t *before = json_load_file(path, 0, NULL);
    json_t *now = json_pack("{s:i, s:o, s:i}", "schema", 1, "what", json_text_of(c->what), "pid",
                            (int)getpid());
    const struct parts parts = parts_of(c);
    parts_sign(&parts, now);

    const char *other = json_string_value(json_object_get(before, "what"));
    bool same = json_equal(json_object_get(before, "what"), json_object_get(now, "what")) != 0 &&
                json_integer_value(json_object_get(before, "schema")) == 1;
    int code = OUTCOME_DONE;
    if (same) {
        code = clear_cluster(c, before);
    } else if (access(path, F_OK) == 0) {
        code = outcome_error(OUTCOME_EXISTS, "take another --report DIR",
                             "%s belongs to another campaign: %s", path,
                             other != NULL ? other : "it cannot be read");
    }
    if (code == OUTCOME_DONE) {
        code = save(now, path);
    }

    json_decref(before);
    json_decref(now);
    return code;
}

/* Play one seed. `kept` is the newest run that was not removed; runs/latest must point to it. */
static int play_one(const struct campaign *c, uint64_t seed, char kept[PATH_MAX],
                    json_t **ret_verdict)
{
    char run[WORKDIR_PATH_MAX], path[PATH_MAX];
    if (!c->quiet) {
        outcome_progress("seed %" PRIu64 ", %" PRIu64 " of %" PRIu64, seed, seed - c->first + 1,
                         c->n);
    }

    int code = c->play(seed, ret_verdict);
    if (*ret_verdict == NULL) {
        return code;
    }

    if (json_is_true(json_object_get(*ret_verdict, SCENARIO_RUN_UNPLAYED))) {
        json_decref(*ret_verdict);
        *ret_verdict = NULL;
        return outcome_error((enum outcome)code, "rehome status      rehome heal",
                             "seed %" PRIu64 " was not played, because the cluster was not ready "
                             "for its first fault; the same command tries it again",
                             seed);
    }

    if (code == judge_outcome(*ret_verdict)) {
        code = OUTCOME_DONE; /* a bad verdict does not stop the campaign */
    }
    json_text_bytes(json_object_get(*ret_verdict, "run"), run, sizeof run);
    outcome_progress("seed %" PRIu64 ": %s", seed,
                     json_string_value(json_object_get(*ret_verdict, "verdict")));

    /* Another build may have failed this seed, and its report would pass for ours. */
    snprintf(path, sizeof path, "%s/seed-%" PRIu64, c->folder, seed);
    if (code == OUTCOME_DONE) {
        workdir_remove(path);
    }

    if (judge_outcome(*ret_verdict) != OUTCOME_DONE) {
        snprintf(kept, PATH_MAX, "%s", run);
        TRY(code);
        return scenario_run_copy(run, path, *ret_verdict);
    }

    workdir_remove(run);
    json_object_set_new(*ret_verdict, "run", json_null());
    json_object_set_new(*ret_verdict, "report", json_null());
    if (kept[0] != '\0') {
        run_folder_point(c->workdir, kept);
    }
    return code;
}

/* The stored verdict of a seed, or NULL. That of another build says nothing about this one. */
static json_t *load_verdict(const struct campaign *c, const char *path)
{
    json_t *verdict = json_load_file(path, 0, NULL);
    const char *build = json_string_value(json_object_get(verdict, "build"));
    if (build == NULL || strcmp(build, c->build) != 0) {
        json_decref(verdict);
        return NULL;
    }
    return verdict;
}

/* The folder of a seed that did not pass is copied too. A lost machine may have left none. */
static int take_seed(const struct campaign *c, const char *folder, uint64_t seed, json_t *verdict)
{
    char theirs[PATH_MAX], ours[PATH_MAX], whole[PATH_MAX];
    snprintf(theirs, sizeof theirs, "%s/seed-%" PRIu64, folder, seed);
    snprintf(ours, sizeof ours, "%s/seed-%" PRIu64, c->folder, seed);
    workdir_remove(ours);

    if (judge_outcome(verdict) != OUTCOME_DONE && access(theirs, F_OK) == 0) {
        TRY(scenario_run_copy(theirs, ours, verdict));
        json_object_set_new(verdict, "run", json_text_of(realpath(ours, whole)));
    }

    snprintf(ours, sizeof ours, "%s/seed-%" PRIu64 ".json", c->folder, seed);
    return save(verdict, ours);
}

static json_t *load_seed(const struct campaign *c, const char *folder, uint64_t seed)
{
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/seed-%" PRIu64 ".json", folder, seed);
    return load_verdict(c, path);
}

static int take_folder(void *campaign, const char *folder, const json_t *)
{
    const struct campaign *c = campaign;
    int code = OUTCOME_DONE;
    for (uint64_t seed = c->first; seed - c->first < c->n && code == OUTCOME_DONE; seed++) {
        json_t *theirs = load_seed(c, folder, seed);
        json_t *ours = theirs != NULL ? load_seed(c, c->folder, seed) : NULL;
        if (theirs != NULL && ours == NULL) {
            code = take_seed(c, folder, seed, theirs);
        }
        json_decref(theirs);
        json_decref(ours);
    }
    return code;
}

static int play_all(struct campaign *c, json_t *verdicts)
{
    char path[PATH_MAX], kept[PATH_MAX];
    const int64_t began_us = tick_now_us();
    int code = OUTCOME_DONE;
    bool go_on = true;

    snprintf(path, sizeof path, "%s/runs/latest", c->workdir->root);
    if (realpath(path, kept) == NULL) {
        kept[0] = '\0';
    }

    for (uint64_t seed = c->first; seed - c->first < c->n; seed++) {
        snprintf(path, sizeof path, "%s/seed-%" PRIu64 ".json", c->folder, seed);
        TRY(workdir_check_file(path));

        json_t *verdict = load_verdict(c, path);
        if (verdict == NULL && go_on) {
            code = play_one(c, seed, kept, &verdict);
            if (verdict != NULL) {
                c->played++;
                json_object_set_new(verdict, "build", json_string(c->build));
            }
            if (code == OUTCOME_DONE) {
                code = save(verdict, path);
            }
            if (code == OUTCOME_DONE && tick_interrupted()) {
                code = OUTCOME_INTERRUPTED;
            }
            go_on = code == OUTCOME_DONE &&
                    (c->stop_after_us == 0 || tick_now_us() - began_us < c->stop_after_us);
        }
        json_array_append_new(verdicts, verdict); /* ignores NULL */
    }
    return code;
}

int campaign_run(struct campaign *c, json_t *verdicts)
{
    struct parts parts = parts_of(c);
    TRY(parts_read(&parts)); /* refuse a folder before ours is touched */
    TRY(workdir_make_folder(c->folder));

    int lock = -1;
    int code = take_lock(c, &lock);
    if (code == OUTCOME_DONE) {
        code = take_over(c);
    }
    if (code == OUTCOME_DONE) {
        parts.context = c;
        parts.take = take_folder;
        code = parts_read(&parts);
    }
    if (code == OUTCOME_DONE) {
        code = play_all(c, verdicts);
    }

    if (lock >= 0) {
        close(lock);
    }
    return code;
}
