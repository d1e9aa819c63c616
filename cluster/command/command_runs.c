/* runs: list the recorded runs with their sizes, remove old ones, and trim the running cluster. */
#include "cluster/chaos/verdict/trim.h"
#include "cluster/command/command.h"
#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/host/workdir/disk_budget.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/table.h"
#include "node/base/number.h"
#include "node/base/plural.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define ACTIONS      "list|prune|trim"
#define KEEP_DEFAULT 10
#define KEEP_MAX     1000000
#define DEPTH_MAX    8
#define BLOCK_BYTES  512
#define PATH_LEN     (WORKDIR_PATH_MAX + NAME_MAX + 32)

enum action { ACTION_LIST, ACTION_PRUNE, ACTION_TRIM };

static const char *keep;
static bool failed_too, dry_run;

struct run {
    char name[NAME_MAX + 1];
    char verdict[16]; /* "": it has none */
    int64_t bytes;
    bool latest;
    bool unreadable; /* its verdict is there, and may be a failure */
};

struct runs {
    char folder[WORKDIR_PATH_MAX + 8];
    struct run *at; /* the oldest first */
    size_t n;
};

/* The blocks of a file, or of a folder and all in it. Links are not followed. */
static int64_t bytes_at(int parent, const char *name, int depth)
{
    struct stat st;
    if (fstatat(parent, name, &st, AT_SYMLINK_NOFOLLOW) != 0) {
        return 0;
    }

    int64_t bytes = (int64_t)st.st_blocks * BLOCK_BYTES;
    const int fd = S_ISDIR(st.st_mode) && depth < DEPTH_MAX
                       ? openat(parent, name, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
                       : -1;
    DIR *dir = fd >= 0 ? fdopendir(fd) : NULL;
    if (dir == NULL) {
        return bytes;
    }

    for (const struct dirent *e = readdir(dir); e != NULL; e = readdir(dir)) {
        if (strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0) {
            bytes += bytes_at(fd, e->d_name, depth + 1);
        }
    }
    closedir(dir);
    return bytes;
}

static void read_verdict(const struct runs *all, struct run *run)
{
    char path[PATH_LEN];
    snprintf(path, sizeof path, "%s/%s/" RECORDING_VERDICT, all->folder, run->name);

    json_t *verdict = json_load_file(path, 0, NULL);
    const char *word = json_string_value(json_object_get(verdict, "verdict"));
    snprintf(run->verdict, sizeof run->verdict, "%s", word != NULL ? word : "");
    run->unreadable = word == NULL && (access(path, F_OK) == 0 || errno != ENOENT);
    json_decref(verdict);
}

/* A run's name begins with its time. */
static int by_name(const void *a, const void *b)
{
    return strcmp(((const struct run *)a)->name, ((const struct run *)b)->name);
}

static int find_runs(const struct workdir *h, struct runs *all)
{
    char latest[NAME_MAX + 1] = "";
    size_t capacity = 0;
    snprintf(all->folder, sizeof all->folder, "%s/runs", h->root);

    DIR *dir = opendir(all->folder);
    if (dir == NULL && errno == ENOENT) {
        return OUTCOME_DONE;
    }
    if (dir == NULL) {
        return outcome_error(OUTCOME_IO, NULL, "cannot read %s: %s", all->folder, strerror(errno));
    }
    const bool has_latest = readlinkat(dirfd(dir), "latest", latest, sizeof latest - 1) > 0;

    for (const struct dirent *e = readdir(dir); e != NULL; e = readdir(dir)) {
        struct stat st;
        if (e->d_name[0] == '.' || fstatat(dirfd(dir), e->d_name, &st, AT_SYMLINK_NOFOLLOW) != 0 ||
            !S_ISDIR(st.st_mode)) {
            continue;
        }

        all->at = memory_grow(all->at, all->n, &capacity, sizeof *all->at);
        struct run *run = &all->at[all->n++];
        snprintf(run->name, sizeof run->name, "%s", e->d_name);
        run->bytes = bytes_at(dirfd(dir), e->d_name, 0);
        run->latest = has_latest && strcmp(e->d_name, latest) == 0;
        read_verdict(all, run);
    }
    closedir(dir);

    if (all->n > 1) {
        qsort(all->at, all->n, sizeof *all->at, by_name);
    }
    return OUTCOME_DONE;
}

static int64_t total_bytes(const struct runs *all)
{
    int64_t bytes = 0;
    for (size_t i = 0; i < all->n; i++) {
        bytes += all->at[i].bytes;
    }
    return bytes;
}

static json_t *runs_json(const struct runs *all)
{
    json_t *list = json_array();
    for (const struct run *run = all->at; run < all->at + all->n; run++) {
        json_array_append_new(
            list, json_pack("{s:o, s:o?, s:I, s:b}", "run", json_text_of(run->name), "verdict",
                            run->verdict[0] != '\0' ? json_text_of(run->verdict) : NULL, "bytes",
                            (json_int_t)run->bytes, "latest", run->latest));
    }
    return json_pack("{s:i, s:o, s:I}", "schema", 1, "runs", list, "bytes",
                     (json_int_t)total_bytes(all));
}

static void print_runs(const struct runs *all, const char *none)
{
    char size[BUDGET_TEXT_LEN];
    struct table *table = TABLE_OF(COLUMN_RUN, COLUMN_VERDICT, COLUMN_SIZE);
    for (const struct run *run = all->at; run < all->at + all->n; run++) {
        table_row(table);
        table_cell(table, "%s", run->name);
        table_cell(table, "%s", run->verdict[0] != '\0' ? run->verdict : "-");
        table_cell(table, "%s", budget_size(run->bytes, size));
    }
    table_end_or(&table, none);
}

static int list(const struct options *o, const struct runs *all)
{
    char size[BUDGET_TEXT_LEN];
    if (o->json) {
        table_json(runs_json(all));
        return OUTCOME_DONE;
    }

    print_runs(all, "no run was recorded yet");
    if (all->n > 0 && !o->quiet) {
        outcome_progress("%zu %s, %s", all->n, plural_of(all->n, "run", "runs"),
                         budget_size(total_bytes(all), size));
    }
    return OUTCOME_DONE;
}

/* Whether rehome named the folder, and is done with it. The name ends with the pid of the command
 * that writes it. */
static bool is_finished(const struct run *run)
{
    const char *dash = strrchr(run->name, '-');
    uint64_t pid = 0;
    if (strspn(run->name, "0123456789TZ") != strlen("20261123T201500Z") || dash == NULL ||
        !number_read(dash + 1, INT32_MAX, &pid) || pid == 0) {
        return false;
    }
    return run->verdict[0] != '\0' || (kill((pid_t)pid, 0) != 0 && errno == ESRCH);
}

static int remove_run(const struct runs *all, const struct run *run)
{
    char path[PATH_LEN];
    snprintf(path, sizeof path, "%s/%s", all->folder, run->name);

    workdir_remove(path);
    if (access(path, F_OK) == 0) {
        return outcome_error(OUTCOME_IO, "rehome runs", "cannot remove all of %s", path);
    }
    return OUTCOME_DONE;
}

static uint32_t runs_to_keep(void)
{
    return keep != NULL ? options_number("--keep", keep, 1, KEEP_MAX) : KEEP_DEFAULT;
}

/* Leaves the removed runs in `all`. */
static int prune(const struct options *o, struct runs *all)
{
    char size[BUDGET_TEXT_LEN];
    size_t n = 0, failures = 0;

    for (size_t i = 0; i + runs_to_keep() < all->n; i++) {
        const struct run run = all->at[i];
        const bool spared = !failed_too && strcmp(run.verdict, "fail") == 0;
        failures += spared;
        if (spared || run.latest || !is_finished(&run)) {
            continue;
        }

        if (run.unreadable && !failed_too) {
            outcome_progress("kept %s, whose verdict cannot be read; --failed removes it too",
                             run.name);
            continue;
        }

        if (!dry_run) {
            TRY(remove_run(all, &run));
        }
        all->at[n++] = run;
    }
    all->n = n;

    if (o->json) {
        table_json(runs_json(all));
        return OUTCOME_DONE;
    }
    print_runs(all, "there is no run to remove");
    if (n > 0 && !o->quiet) {
        outcome_progress("%s %zu %s, %s", dry_run ? "would remove" : "removed", n,
                         plural_of(n, "run", "runs"), budget_size(total_bytes(all), size));
    }
    if (failures > 0 && !o->quiet) {
        outcome_progress("kept %zu older %s that failed; --failed removes those too", failures,
                         plural_of(failures, "run", "runs"));
    }
    return OUTCOME_DONE;
}

static int trim(const struct options *o, struct cluster *c)
{
    struct disk_budget_state state;
    char text[2 * DISK_BUDGET_WHY_LEN];
    TRY(context_cluster(o->cluster, c));
    TRY(trim_cluster(c));

    disk_budget_look(c, &state);
    if (o->json) {
        table_json(json_pack("{s:i, s:o}", "schema", 1, "disk", disk_budget_json(&state)));
    } else {
        puts(disk_budget_text(&state, text, sizeof text));
    }
    return OUTCOME_DONE;
}

static void check_options(const struct options *o)
{
    const uint32_t action = options_choice("action", o->args[0], ACTIONS);
    if (action != ACTION_PRUNE && (keep != NULL || failed_too || dry_run)) {
        exit(outcome_error(OUTCOME_USAGE, "rehome runs prune --keep 3",
                           "--keep, --failed and --dry-run belong to `prune`"));
    }
    if (action != ACTION_TRIM && o->cluster != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome runs",
                           "--cluster belongs to `trim`; all clusters share the runs"));
    }
    (void)runs_to_keep();
}

const struct options_spec command_runs_spec = {
    .examples = "rehome runs\nrehome runs prune --keep 3 --dry-run\nrehome runs trim",
    .lacks = OPTIONS_NO_WAIT,
    .args_doc = "[" ACTIONS "]",
    .doc = "Lists the recorded runs with their sizes. `prune` removes the older ones for good. "
           "`trim` drops the oldest events of a cluster that is near its budget, as its recorder "
           "does by itself.",
    .rows = {{"keep", 0, "N", "prune: keep the newest N runs (default: 10)", NULL, &keep},
             {"failed", 0, NULL, "prune: remove runs that failed, too", &failed_too, NULL},
             {"dry-run", 0, NULL, "prune: only list what would be removed", &dry_run, NULL}},
    .args_max = 1,
    .check = check_options};

int command_runs(const struct options *o, struct view *s)
{
    const uint32_t action = options_choice("action", o->args[0], ACTIONS);
    struct workdir workdir;
    struct runs all = {.at = NULL};
    if (action == ACTION_TRIM) {
        return trim(o, &s->cluster);
    }

    TRY(workdir_find(&workdir));
    TRY(find_runs(&workdir, &all));

    const int code = action == ACTION_PRUNE ? prune(o, &all) : list(o, &all);
    free(all.at);
    return code;
}
