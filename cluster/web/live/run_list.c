#include "cluster/web/live/run_list.h"

#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/pieces/load.h"
#include "cluster/judge/store/run_playing.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/web/live/access.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/config/topology_file.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The end of a run: just before the shutdown of its processes in the last second, or else its last
 * event. */
#define END_SQL                                                                                \
    "SELECT coalesce(min(CASE kind WHEN 'process_stop' THEN at_us - 1 END), max(at_us)) FROM " \
    "event WHERE at_us BETWEEN ?1 - 1000000 AND ?1"

bool run_list_path(const struct run_list *s, const char *run, const char *file, char ret[PATH_MAX])
{
    if (s->given != NULL && strcmp(run, RUN_LIST_GIVEN) == 0) {
        return snprintf(ret, PATH_MAX, "%s/%s", s->given, file) < PATH_MAX;
    }
    return access_is_run(run) &&
           snprintf(ret, PATH_MAX, "%s/runs/%s/%s", s->workdir, run, file) < PATH_MAX;
}

static int is_run(const struct dirent *entry)
{
    return access_is_run(entry->d_name);
}

json_t *run_list_verdict(const struct run_list *s, const char *run)
{
    char path[PATH_MAX];
    return run_list_path(s, run, RECORDING_VERDICT, path) ? json_load_file(path, 0, NULL) : NULL;
}

static json_t *playing_of(const struct run_list *s, const char *run)
{
    char folder[PATH_MAX];
    return run_list_path(s, run, ".", folder) ? run_playing_read(folder) : NULL;
}

static void add_run(const struct run_list *s, const char *name, json_t *runs)
{
    static const char *const keys[] = {"scenario", "site",   "verdict",
                                       "summary",  "ending", "timings"};

    /* In this order, a run that ends meanwhile has its verdict. */
    json_t *playing = playing_of(s, name);
    json_t *verdict = playing == NULL ? run_list_verdict(s, name) : NULL;

    json_t *run = json_pack("{s:o}", "run", json_text_of(name));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        json_object_set(run, keys[i], json_object_get(verdict, keys[i]));
    }

    /* The `timings` of a list of faults are the worst of each kind, and not those of one fault. */
    const json_t *faults = json_object_get(verdict, "faults");
    if (json_array_size(faults) > 1) {
        json_object_set(run, "first_timings",
                        json_object_get(json_array_get(faults, 0), "timings"));
    }

    if (playing != NULL) {
        json_object_set(run, "scenario", json_object_get(playing, "scenario"));
        json_object_set_new(run, "running", json_true());
    }

    json_array_append_new(runs, run);
    json_decref(playing);
    json_decref(verdict);
}

/* Let `add` take each of the newest runs, the newest first. Returns the number of all runs. */
static int add_newest(const struct run_list *s,
                      void (*add)(const struct run_list *s, const char *name, json_t *runs),
                      json_t *runs)
{
    char path[PATH_MAX];
    struct dirent **entries = NULL;

    snprintf(path, sizeof path, "%s/runs", s->workdir);
    const int n = scandir(path, &entries, is_run, alphasort);
    for (int i = n - 1; i >= 0; i--) {
        if (n - i <= RUN_LIST_LIST_MAX) {
            add(s, entries[i]->d_name, runs);
        }
        free(entries[i]);
    }

    free(entries);
    return max(n, 0);
}

json_t *run_list_list(const struct run_list *s)
{
    json_t *runs = json_array();
    const int total = add_newest(s, add_run, runs);
    return json_pack("{s:i, s:o}", "total", total, "runs", runs);
}

/* A cluster plays one run at a time, so its name is the key. */
static void add_playing(const struct run_list *s, const char *name, json_t *by_cluster)
{
    json_t *playing = playing_of(s, name);
    if (playing != NULL) {
        json_object_set_new(playing, "run", json_text_of(name));
        json_object_set_new(by_cluster, json_text_at(playing, "cluster"), playing);
    }
}

json_t *run_list_playing(const struct run_list *s, const char *cluster)
{
    json_t *by_cluster = json_object();
    (void)add_newest(s, add_playing, by_cluster);

    json_t *playing = json_incref(json_object_get(by_cluster, cluster));
    json_decref(by_cluster);
    return playing;
}

void run_list_close(struct run_list_run **run)
{
    if (*run != NULL) {
        playback_deinit(&(*run)->playback);
        runfile_free(&(*run)->playback.config.file);
        topology_deinit(&(*run)->topology);
        free(*run);
        *run = NULL;
    }
}

void run_list_deinit(struct run_list *s)
{
    for (int i = 0; i < RUN_LIST_OPEN_MAX; i++) {
        run_list_close(&s->open[i]);
    }
}

static enum err open_run(const char *path, struct run_list_run *run)
{
    struct playback_config config = {.topology = &run->topology, .memory = PLAYBACK_MEMORY};
    int64_t until_us = 0;
    TRY(runfile_open_read_only(path, &config.file));

    enum err err = ERR_CORRUPT;
    char *text = runfile_topology(config.file);
    if (text != NULL) {
        err = topology_file_parse(path, text, NULL, &run->topology);
    }
    free(text);
    if (err != ERR_OK) {
        runfile_free(&config.file);
        return err;
    }

    run->topology.raft.reads = runfile_topology_reads(config.file);
    load_limits(config.file, &config.from_us, &until_us);
    config.from_us = playback_query(config.file, "SELECT min(at_us) FROM event WHERE at_us >= ?1",
                                    config.from_us);
    config.shown_us = runfile_meta_number(config.file, RUNFILE_META_REHEARSED, 0);
    until_us =
        playback_query(config.file, "SELECT max(at_us) FROM event WHERE at_us <= ?1", until_us);

    playback_init(&run->playback, &config);
    run->err = playback_read(&run->playback, playback_query(config.file, END_SQL, until_us));
    return ERR_OK;
}

enum err run_list_open(const char *path, struct run_list_run **ret_run)
{
    struct run_list_run *run = memory_new(1, sizeof *run);
    const enum err err = open_run(path, run);
    if (err != ERR_OK) {
        topology_deinit(&run->topology);
        free(run);
        return err;
    }

    *ret_run = run;
    return ERR_OK;
}

enum err run_list_playback(struct run_list *s, const char *name, struct playback **ret_playback)
{
    char path[PATH_MAX];
    struct run_list_run **oldest = s->open; /* a free slot, or the least recently used one */
    struct run_list_run *run = NULL;
    for (struct run_list_run **at = s->open; at < s->open + RUN_LIST_OPEN_MAX; at++) {
        if (*at != NULL && strcmp((*at)->name, name) == 0) {
            run = *at;
        }
        if (*oldest != NULL && (*at == NULL || (*at)->used < (*oldest)->used)) {
            oldest = at;
        }
    }

    if (run == NULL) {
        if (!run_list_path(s, name, RUNFILE_NAME, path) || access(path, F_OK) != 0) {
            return ERR_UNKNOWN;
        }

        TRY(run_list_open(path, &run));
        snprintf(run->name, sizeof run->name, "%s", name);
        run_list_close(oldest);
        *oldest = run;
    }

    run->used = ++s->uses;
    *ret_playback = &run->playback;
    return run->err;
}

bool run_list_read(struct run_list *s)
{
    bool more = false;
    for (int i = 0; i < RUN_LIST_OPEN_MAX; i++) {
        struct run_list_run *run = s->open[i];
        if (run != NULL && run->err == ERR_OK && run->playback.head.at_us < run->playback.end_us) {
            run->err = playback_read(&run->playback, run->playback.end_us);
            more = true;
        }
    }
    return more;
}
