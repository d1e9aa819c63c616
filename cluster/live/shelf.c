#include "cluster/live/shelf.h"

#include "cluster/live/gate.h"
#include "cluster/record/json_text.h"
#include "cluster/record/load.h"
#include "cluster/record/record.h"
#include "node/runtime/topology_file.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* A run ends before its fleets are stopped for the verdict. */
#define END_SQL                                                                                \
    "SELECT coalesce(min(CASE kind WHEN 'process_stop' THEN at_us - 1 END), max(at_us)) FROM " \
    "event WHERE at_us BETWEEN ?1 - 1000000 AND ?1"

bool shelf_path(const struct shelf *s, const char *run, const char *file, char ret[PATH_MAX])
{
    return gate_is_run(run) &&
           snprintf(ret, PATH_MAX, "%s/runs/%s/%s", s->home, run, file) < PATH_MAX;
}

static int is_run(const struct dirent *entry)
{
    return gate_is_run(entry->d_name);
}

static void add_run(const struct shelf *s, const char *name, json_t *runs)
{
    static const char *const keys[] = {"scenario", "site", "verdict", "summary", "timings"};
    char path[PATH_MAX];
    json_t *verdict =
        shelf_path(s, name, RECORD_VERDICT, path) ? json_load_file(path, 0, NULL) : NULL;
    json_t *run = json_pack("{s:o}", "run", json_text_of(name));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        json_object_set(run, keys[i], json_object_get(verdict, keys[i]));
    }
    json_array_append_new(runs, run);
    json_decref(verdict);
}

json_t *shelf_list(const struct shelf *s)
{
    char path[PATH_MAX];
    struct dirent **entries = NULL;
    json_t *runs = json_array();
    snprintf(path, sizeof path, "%s/runs", s->home);
    const int n = scandir(path, &entries, is_run, alphasort);
    for (int i = n - 1; i >= 0; i--) {
        if (n - i <= SHELF_LIST_MAX) {
            add_run(s, entries[i]->d_name, runs);
        }
        free(entries[i]);
    }
    free(entries);
    return json_pack("{s:i, s:o}", "total", n > 0 ? n : 0, "runs", runs);
}

static void close_run(struct shelf_run **run)
{
    if (*run != NULL) {
        tape_deinit(&(*run)->tape);
        runfile_free(&(*run)->tape.config.file);
        free(*run);
        *run = NULL;
    }
}

void shelf_deinit(struct shelf *s)
{
    for (int i = 0; i < SHELF_OPEN_MAX; i++) {
        close_run(&s->open[i]);
    }
}

static enum err open_run(const char *path, struct shelf_run *run)
{
    struct tape_config config = {.topology = &run->topology, .memory = TAPE_MEMORY};
    int64_t until_us = 0;
    enum err err = runfile_look(path, &config.file);
    char *text = err == ERR_OK ? runfile_topology(config.file) : NULL;
    err = text != NULL    ? topology_file_parse(path, text, NULL, &run->topology)
          : err != ERR_OK ? err
                          : ERR_CORRUPT;
    free(text);
    if (err != ERR_OK) {
        runfile_free(&config.file);
        return err;
    }
    load_limits(config.file, &config.from_us, &until_us);
    config.from_us =
        tape_ask(config.file, "SELECT min(at_us) FROM event WHERE at_us >= ?1", config.from_us);
    until_us = tape_ask(config.file, "SELECT max(at_us) FROM event WHERE at_us <= ?1", until_us);
    tape_init(&run->tape, &config);
    run->err = tape_read(&run->tape, tape_ask(config.file, END_SQL, until_us));
    return ERR_OK;
}

enum err shelf_tape(struct shelf *s, const char *name, struct tape **ret_tape)
{
    char path[PATH_MAX];
    struct shelf_run **oldest = s->open, *run = NULL;
    for (struct shelf_run **at = s->open; at < s->open + SHELF_OPEN_MAX; at++) {
        run = *at != NULL && strcmp((*at)->name, name) == 0 ? *at : run;
        oldest = *oldest != NULL && (*at == NULL || (*at)->used < (*oldest)->used) ? at : oldest;
    }
    if (run == NULL) {
        run = calloc(1, sizeof *run);
        ASSERT(run != NULL);
        const enum err err = shelf_path(s, name, RUNFILE_NAME, path) && access(path, F_OK) == 0
                                 ? open_run(path, run)
                                 : ERR_UNKNOWN;
        if (err != ERR_OK) {
            free(run);
            return err;
        }
        snprintf(run->name, sizeof run->name, "%s", name);
        close_run(oldest);
        *oldest = run;
    }
    run->used = ++s->uses;
    *ret_tape = &run->tape;
    return run->err;
}

bool shelf_read(struct shelf *s)
{
    bool more = false;
    for (int i = 0; i < SHELF_OPEN_MAX; i++) {
        struct shelf_run *run = s->open[i];
        if (run != NULL && run->err == ERR_OK && run->tape.head.at_us < run->tape.end_us) {
            run->err = tape_read(&run->tape, run->tape.end_us);
            more = true;
        }
    }
    return more;
}
