#include "cluster/lab/host/workdir/workdir.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/workdir/cluster_lock.h"
#include "cluster/lab/host/workdir/owner.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/nearest.h"
#include "node/config/topology_file.h"
#include "node/runtime/os/whole_file.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <ftw.h>
#include <inttypes.h>
#include <jansson.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define HASH_LEN  17
#define MIB       (INT64_C(1) << 20)
#define DESTROYED ".destroyed"

#define SWEEP_WAIT_MS 3000
#define SWEEP_POLL_MS 5

static int path_too_long(void)
{
    return outcome_error(OUTCOME_EXISTS, "set REHOME_HOME to a shorter path",
                         "the path of the state folder is too long");
}

int workdir_find(struct workdir *ret)
{
    const char *own = getenv("REHOME_HOME");
    const char *xdg = getenv("XDG_STATE_HOME");
    const char *user = getenv("HOME");
    int n = 0;
    if (own != NULL && own[0] != '\0') {
        n = snprintf(ret->root, sizeof ret->root, "%s", own);
    } else if (xdg != NULL && xdg[0] == '/') {
        n = snprintf(ret->root, sizeof ret->root, "%s/rehome", xdg);
    } else {
        n = snprintf(ret->root, sizeof ret->root, "%s/.local/state/rehome",
                     user != NULL ? user : "");
    }

    if (n < 0 || n > WORKDIR_PATH_MAX / 2) {
        return path_too_long();
    }

    if (ret->root[0] != '/') {
        char cwd[WORKDIR_PATH_MAX / 2];
        char relative[WORKDIR_PATH_MAX / 2];
        snprintf(relative, sizeof relative, "%.*s", (int)sizeof relative - 1, ret->root);
        if (getcwd(cwd, sizeof cwd) == NULL ||
            strlen(cwd) + strlen(relative) > WORKDIR_PATH_MAX / 2) {
            return path_too_long();
        }
        snprintf(ret->root, sizeof ret->root, "%s/%s", cwd, relative);
    }
    return OUTCOME_DONE;
}

static int make_folder(const char *path, mode_t mode)
{
    char part[WORKDIR_PATH_MAX];
    if (snprintf(part, sizeof part, "%s", path) >= (int)sizeof part) {
        return outcome_error(OUTCOME_EXISTS, "take a shorter path",
                             "cannot create a folder whose path has more than %zu bytes",
                             sizeof part - 1);
    }

    for (char *p = part + 1;; p++) {
        if (*p != '/' && *p != '\0') {
            continue;
        }

        char kept = *p;
        *p = '\0';
        if (mkdir(part, mode) == 0) {
            owner_inherit(part);
        } else if (errno != EEXIST) {
            return outcome_error(OUTCOME_EXISTS,
                                 errno == ENOSPC ? OUTCOME_MAKE_ROOM
                                                 : "set REHOME_HOME to a writable folder",
                                 "cannot create %s: %s", part, strerror(errno));
        }

        *p = kept;
        if (kept == '\0') {
            break;
        }
    }

    if (access(path, W_OK | X_OK) != 0) {
        return outcome_error(OUTCOME_EXISTS, "set REHOME_HOME to a writable folder",
                             "cannot write in %s: %s", path, strerror(errno));
    }
    return OUTCOME_DONE;
}

int workdir_make_folder(const char *path)
{
    return make_folder(path, 0700);
}

int workdir_make_output(const char *path)
{
    return make_folder(path, 0777);
}

int workdir_check_file(const char *path)
{
    char *text = NULL;
    size_t length = 0;
    if (whole_file_read(path, &text, &length) == ERR_IO && errno != EISDIR && errno != ENOTDIR) {
        return outcome_error(OUTCOME_IO, WORKDIR_MAKE_READABLE, "cannot read %s: %s", path,
                             strerror(errno));
    }

    free(text);
    return OUTCOME_DONE;
}

/* ramfs and some FUSE file systems report no size. */
int64_t workdir_free_bytes(const char *path)
{
    struct statvfs fs;
    if (statvfs(path, &fs) != 0 || fs.f_blocks == 0) {
        return -1;
    }
    return (int64_t)((geteuid() == 0 ? fs.f_bfree : fs.f_bavail) * fs.f_frsize);
}

bool workdir_lacks_room(const char *path, uint32_t need_mib)
{
    const int64_t bytes = workdir_free_bytes(path);
    return bytes >= 0 && bytes < need_mib * MIB;
}

int workdir_room(const char *path, uint32_t need_mib)
{
    if (workdir_lacks_room(path, need_mib)) {
        return outcome_error(OUTCOME_EXISTS, "make room, or set REHOME_HOME to a larger disk",
                             "%s has room for %" PRId64 " MiB, and this cluster needs %u", path,
                             workdir_free_bytes(path) / MIB, need_mib);
    }
    return OUTCOME_DONE;
}

enum err workdir_write(const char *path, const char *text, size_t length)
{
    return whole_file_write(path, text, length, 0600);
}

void workdir_path(const struct cluster *c, char *ret, size_t size, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    int n = snprintf(ret, size, "%s/", c->folder);
    ASSERT(n > 0 && (size_t)n < size);
    vsnprintf(ret + n, size - (size_t)n, format, args);
    va_end(args);
}

void workdir_proc_path(const struct cluster *c, const char *proc, const char *rest, char *ret,
                       size_t size)
{
    workdir_path(c, ret, size, "proc/%s%s%s", proc, rest[0] != '\0' ? "/" : "", rest);
}

/* The names in a folder, except hidden ones. */
static struct workdir_names names_in(const char *path)
{
    struct workdir_names names = {0};
    size_t room = 0;
    DIR *dir = opendir(path);
    if (dir == NULL) {
        return names;
    }

    for (struct dirent *e = readdir(dir); e != NULL; e = readdir(dir)) {
        if (e->d_name[0] == '.' || strlen(e->d_name) >= NAME_LEN) {
            continue;
        }
        if (names.n == room) {
            room = room * 2 + PROCS_MAX;
            names.at = memory_more(names.at, room, sizeof *names.at);
        }
        snprintf(names.at[names.n++], NAME_LEN, "%.*s", NAME_LEN - 1, e->d_name);
    }

    closedir(dir);
    return names;
}

static struct workdir_names folders(const struct workdir *h)
{
    char path[WORKDIR_PATH_MAX];
    snprintf(path, sizeof path, "%.*s/clusters", WORKDIR_PATH_MAX / 2 + 8, h->root);
    return names_in(path);
}

struct workdir_names workdir_procs(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, "proc");
    return names_in(path);
}

static void folder_of(const struct workdir *h, const char *name, char *ret, size_t size)
{
    snprintf(ret, size, "%.*s/clusters/%.*s", WORKDIR_PATH_MAX / 2 + 8, h->root, NAME_LEN, name);
}

static void copy_string(const json_t *object, const char *key, const char *otherwise, char *ret,
                        size_t size)
{
    const char *text = json_string_value(json_object_get(object, key));
    snprintf(ret, size, "%s", text != NULL ? text : otherwise);
}

/* false: there is certainly no such file in the cluster's folder. */
static bool may_have(const struct workdir *h, const char *name, const char *file)
{
    char folder[WORKDIR_PATH_MAX];
    char path[WORKDIR_PATH_MAX + NAME_LEN];
    folder_of(h, name, folder, sizeof folder);
    snprintf(path, sizeof path, "%s/%s", folder, file);
    return access(path, F_OK) == 0 || (errno != ENOENT && errno != ENOTDIR);
}

bool workdir_has(const struct workdir *h, const char *name)
{
    return name[0] != '\0' && (may_have(h, name, "cluster.json") || may_have(h, name, "proc"));
}

static int by_name(const void *a, const void *b)
{
    return strcmp(a, b);
}

struct workdir_names workdir_clusters(const struct workdir *h)
{
    struct workdir_names all = folders(h);
    uint32_t n = 0;
    for (uint32_t i = 0; i < all.n; i++) {
        if (workdir_has(h, all.at[i])) {
            memmove(all.at[n++], all.at[i], NAME_LEN);
        }
    }

    all.n = n;
    if (n > 1) {
        qsort(all.at, n, sizeof *all.at, by_name);
    }
    return all;
}

/* The content of cluster.json; NULL if it cannot be read. */
static json_t *saved_json(const struct workdir *h, const char *name)
{
    char folder[WORKDIR_PATH_MAX];
    char path[WORKDIR_PATH_MAX + 16];
    folder_of(h, name, folder, sizeof folder);
    snprintf(path, sizeof path, "%s/cluster.json", folder);
    return json_load_file(path, 0, NULL);
}

bool workdir_is_copy(const struct workdir *h, const char *name, char ret_original[NAME_LEN])
{
    json_t *root = saved_json(h, name);
    copy_string(root, "name", name, ret_original, NAME_LEN);
    json_decref(root);
    return strcmp(ret_original, name) != 0 && workdir_has(h, ret_original);
}

bool workdir_running(const struct workdir *h, const char *name)
{
    struct cluster c = {.workdir = *h};
    char original[NAME_LEN];
    bool alive = false;

    folder_of(h, name, c.folder, sizeof c.folder);
    json_t *root = saved_json(h, name);
    bool up = json_is_true(json_object_get(root, "up"));
    copy_string(root, "backend", "", c.backend, sizeof c.backend);
    json_decref(root);

    /* Asking the machines of every cluster would take too long. */
    if (backend_of(&c)->away) {
        return up && !workdir_is_copy(h, name, original);
    }

    struct workdir_names procs = workdir_procs(&c);
    for (uint32_t i = 0; i < procs.n && !alive; i++) {
        struct proc_pid pid;
        alive = proc_read(&c, procs.at[i], &pid) != PROC_STATE_DEAD;
    }
    free(procs.at);
    return alive;
}

/* In a copied or renamed folder, the saved command starts the original. If it has --cluster, that
 * is its last option. */
static void read_again(const json_t *root, const char *name, char ret[ADVICE_MAX])
{
    char saved_as[NAME_LEN];
    copy_string(root, "again", "rehome up", ret, ADVICE_MAX);
    copy_string(root, "name", name, saved_as, sizeof saved_as);
    if (strcmp(saved_as, name) == 0) {
        return;
    }

    char option[8 * NAME_LEN] = " --cluster";
    (void)advice_add(option, sizeof option, saved_as);
    const size_t before = strlen(ret) - min(strlen(ret), strlen(option));
    if (strcmp(ret + before, option) == 0) {
        ret[before] = '\0';
    }
    (void)(advice_add(ret, ADVICE_MAX, "--cluster") && advice_add(ret, ADVICE_MAX, name));
}

void workdir_again(const struct workdir *h, const char *name, char ret[ADVICE_MAX])
{
    json_t *root = saved_json(h, name);
    read_again(root, name, ret);
    json_decref(root);
}

bool workdir_started_by(const struct workdir *h, const char *again, char ret_name[NAME_LEN])
{
    struct workdir_names all = workdir_clusters(h);
    bool found = false;
    for (uint32_t i = 0; i < all.n && !found; i++) {
        char command[ADVICE_MAX];
        workdir_again(h, all.at[i], command);
        found = strcmp(command, again) == 0;
        memcpy(ret_name, all.at[i], NAME_LEN);
    }
    free(all.at);
    return found;
}

/* Only the cluster's owner, or root, can read its keys and signal its processes. */
static int check_owner(const struct cluster *c)
{
    struct stat st;
    if (geteuid() != 0 && stat(c->folder, &st) == 0 && st.st_uid != geteuid()) {
        return outcome_error(OUTCOME_PRIVILEGES, "run as its owner, or set REHOME_HOME",
                             "cluster '%s' in %s belongs to user %u", c->name, c->workdir.root,
                             (unsigned)st.st_uid);
    }
    return OUTCOME_DONE;
}

static int check_exists(const struct workdir *h, const char *name)
{
    struct workdir_names all = folders(h);
    struct nearest near = nearest_to(name);
    for (uint32_t i = 0; i < all.n; i++) {
        nearest_offer(&near, all.at[i]);
    }

    int code = OUTCOME_DONE;
    if (near.best == NULL) {
        code = outcome_error(OUTCOME_USAGE, "rehome up", "there is no cluster '%s'", name);
    } else if (strcmp(near.best, name) != 0) {
        code = outcome_error(OUTCOME_USAGE, NULL,
                             "there is no cluster '%s'; the nearest name is '%s'", name, near.best);
    }

    free(all.at);
    return code;
}

/* Without cluster.json the options of the last start are unknown, but the topology is kept. */
static void start_as_kept(struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, "topology.yaml");
    snprintf(c->again, sizeof c->again, "rehome up --topology");
    (void)advice_add(c->again, sizeof c->again, path);
    text_add(c->again, sizeof c->again, " --cluster"); /* a copy's topology has another name */
    (void)advice_add(c->again, sizeof c->again, c->name);
}

static uint64_t saved_hash(const json_t *root)
{
    char hash[HASH_LEN];
    copy_string(root, "topology", "0", hash, sizeof hash);
    return strtoull(hash, NULL, 16);
}

int workdir_load(const struct workdir *h, const char *name, struct cluster *ret)
{
    char path[WORKDIR_PATH_MAX];
    TRY(check_exists(h, name));

    topology_deinit(&ret->topology);
    memset(ret, 0, sizeof *ret);
    ret->workdir = *h;
    snprintf(ret->name, sizeof ret->name, "%s", name);
    folder_of(h, name, ret->folder, sizeof ret->folder);
    TRY(check_owner(ret));

    owner_keep(ret->folder);
    workdir_path(ret, path, sizeof path, "cluster.json");
    json_error_t error;
    json_t *root = json_load_file(path, 0, &error);
    const char *block = json_string_value(json_object_get(root, "block"));
    if (block == NULL) {
        char next[ADVICE_MAX] = "rehome down; ";
        start_as_kept(ret);
        text_add(next, sizeof next, "%s", ret->again);

        json_decref(root);
        return outcome_error(OUTCOME_DATA, next, "%s:%d:%d: %s", path, error.line, error.column,
                             root == NULL ? error.text : "no block");
    }

    snprintf(ret->block, sizeof ret->block, "%s", block);
    copy_string(root, "private_block", block, ret->private_block, sizeof ret->private_block);
    copy_string(root, "lan", "", ret->lan, sizeof ret->lan);
    copy_string(root, "backend", "local", ret->backend, sizeof ret->backend);
    read_again(root, name, ret->again);
    ret->up = json_is_true(json_object_get(root, "up"));
    ret->disks = json_is_true(json_object_get(root, "disks"));
    ret->began_us = json_integer_value(json_object_get(root, "began_us"));
    ret->clock = json_integer_value(json_object_get(root, "clock"));
    ret->wall_us = json_integer_value(json_object_get(root, "wall_us"));
    ret->started_hash = saved_hash(root);
    copy_string(root, "build", "", ret->build, sizeof ret->build);

    workdir_path(ret, path, sizeof path, "topology.yaml");
    enum err err = topology_file_load(path, stderr, &ret->topology);
    ret->changed =
        err == ERR_OK && workdir_started_otherwise(ret, &ret->topology) && workdir_running(h, name);

    json_decref(root);
    return err == ERR_OK ? OUTCOME_DONE : OUTCOME_CONFIG;
}

bool workdir_started_otherwise(const struct cluster *c, const struct topology *topology)
{
    return c->started_hash != 0 && c->started_hash != topology->hash;
}

/* Each start has its own `began_us`. The command that made it goes on with `c->up` false. */
bool workdir_is_as_loaded(const struct cluster *c)
{
    json_t *root = saved_json(&c->workdir, c->name);
    const bool same = (json_is_true(json_object_get(root, "up")) || !c->up) &&
                      json_integer_value(json_object_get(root, "began_us")) == c->began_us;
    json_decref(root);
    return same;
}

int workdir_check_still_up(const struct cluster *c)
{
    if (c->up && !workdir_is_as_loaded(c)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status",
                             "cluster '%s' was taken down meanwhile", c->name);
    }
    return OUTCOME_DONE;
}

bool workdir_was_rebuilt(const struct cluster *c)
{
    char backend[NAME_LEN];
    json_t *root = saved_json(&c->workdir, c->name);
    copy_string(root, "backend", c->backend, backend, sizeof backend);

    const bool differs =
        root != NULL && (saved_hash(root) != c->started_hash || strcmp(backend, c->backend) != 0);
    json_decref(root);
    return differs;
}

int workdir_save(const struct cluster *c, bool up)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, "cluster.json");
    char hash[HASH_LEN];
    snprintf(hash, sizeof hash, "%016" PRIx64, c->started_hash);

    json_t *root =
        json_pack("{s:i, s:o, s:s, s:s, s:s, s:b, s:s, s:I, s:I, s:I, s:o}", "schema", 1, "name",
                  json_text_of(c->name), "backend", c->backend, "block", c->block, "private_block",
                  c->private_block, "up", (int)up, "topology", hash, "began_us",
                  (json_int_t)c->began_us, "clock", (json_int_t)c->clock, "wall_us",
                  (json_int_t)c->wall_us, "again", json_text_of(c->again));
    json_object_set_new(root, "version", json_string(REHOME_VERSION));
    json_object_set_new(root, "build", json_text_of(c->build));
    json_object_set_new(root, "lan", json_string(c->lan));
    json_object_set_new(root, "disks", json_boolean(up && c->disks));
    char *text = json_dumps(root, JSON_INDENT(1));
    json_decref(root);
    memory_need(text != NULL);

    enum err err = workdir_write(path, text, strlen(text));
    free(text);
    if (err != ERR_OK) {
        return outcome_errno(OUTCOME_EXISTS, errno, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}

int64_t workdir_age_ms(const char *path)
{
    struct stat st;
    if (stat(path, &st) != 0) {
        return INT64_MAX;
    }
    int64_t then = (int64_t)st.st_mtim.tv_sec * 1000 + st.st_mtim.tv_nsec / 1000000;
    return tick_wall_us() / 1000 - then;
}

/* The first path that could not be removed. Static, because nftw passes no context. */
static struct {
    char path[WORKDIR_PATH_MAX];
    int error;
} first_failure;

static int remove_one(const char *path, const struct stat *, int, struct FTW *)
{
    if (remove(path) != 0 && errno != ENOENT && first_failure.error == 0) {
        first_failure.error = errno;
        snprintf(first_failure.path, sizeof first_failure.path, "%s", path);
    }
    return 0;
}

void workdir_remove(const char *path)
{
    first_failure.error = 0;
    (void)nftw(path, remove_one, 16, FTW_DEPTH | FTW_PHYS);
}

/* Rename the folder first, atomically, so that no later `up` can start from half-removed state. */
int workdir_destroy(const struct cluster *c)
{
    char next[ADVICE_MAX] = "rm -r";
    char gone[WORKDIR_PATH_MAX];
    const char *name = strrchr(c->folder, '/') + 1;
    int n =
        snprintf(gone, sizeof gone, "%.*s.%s" DESTROYED, (int)(name - c->folder), c->folder, name);
    ASSERT(n > 0 && (size_t)n < sizeof gone);

    workdir_remove(gone); /* the remains of an earlier attempt */
    if (rename(c->folder, gone) == 0) {
        workdir_remove(gone);
    } else if (first_failure.error == 0 && errno != ENOENT) {
        return outcome_error(OUTCOME_IO, NULL, "%s cannot be removed: %s", c->folder,
                             strerror(errno));
    }

    if (first_failure.error == 0) {
        return OUTCOME_DONE;
    }
    err_ignore(advice_add(next, sizeof next, gone) ? ERR_OK : ERR_FULL,
               "ADVICE_MAX has room for any path");
    return outcome_error(OUTCOME_IO, next, "%s cannot be removed: %s", first_failure.path,
                         strerror(first_failure.error));
}

static void sweep_destroyed(const struct workdir *h)
{
    char folder[WORKDIR_PATH_MAX];
    folder_of(h, "", folder, sizeof folder);
    DIR *dir = opendir(folder);
    if (dir == NULL) {
        return;
    }

    for (const struct dirent *e = readdir(dir); e != NULL; e = readdir(dir)) {
        if (fnmatch(".*" DESTROYED, e->d_name, 0) == 0) {
            char path[WORKDIR_PATH_MAX + NAME_MAX];
            snprintf(path, sizeof path, "%s%s", folder, e->d_name);
            workdir_remove(path);
        }
    }
    closedir(dir);
}

/* `up` makes the lock first. A folder without one is the user's, such as clusters/backups. */
static bool is_half_made(const struct workdir *h, const char *name)
{
    return may_have(h, name, CLUSTER_LOCK_FILE) && !workdir_has(h, name);
}

/* An `up` that holds the lock either writes cluster.json soon, or has just been killed. */
static void sweep_half_made(const struct workdir *h, const char *name)
{
    struct cluster half = {.workdir = *h};
    folder_of(h, name, half.folder, sizeof half.folder);
    (void)rmdir(half.folder); /* succeeds only if it is empty */

    const int64_t until_us = tick_now_us() + SWEEP_WAIT_MS * INT64_C(1000);
    while (is_half_made(h, name) && tick_now_us() < until_us) {
        if (cluster_lock_try(&half)) {
            if (is_half_made(h, name)) {
                workdir_remove(half.folder);
            }
            cluster_lock_release();
            return;
        }
        if (errno != EWOULDBLOCK) {
            return;
        }
        tick_sleep_ms(SWEEP_POLL_MS);
    }
}

void workdir_sweep(const struct workdir *h)
{
    sweep_destroyed(h);

    struct workdir_names names = folders(h);
    for (uint32_t i = 0; i < names.n; i++) {
        sweep_half_made(h, names.at[i]);
    }
    free(names.at);
}
