#include "cluster/lab/host/workdir/context.h"

#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/backend/rootless.h"
#include "cluster/lab/host/process/old_peer.h"
#include "cluster/lab/host/workdir/owner.h"
#include "cluster/terminal/text.h"
#include "cluster/web/live/settings.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define RECORD     "context"
#define DOUBT      "context.doubt"
#define PATH_LEN   (WORKDIR_PATH_MAX + 2 * NAME_LEN)
#define LISTED_MAX 8
#define LIST_LEN   (LISTED_MAX * (NAME_LEN + 16) + 32)
#define PENDING    "ShdPnd:" /* in /proc/PID/status: the signals that wait, as a mask */
#define GAP        "      "

static const char *path_of(const struct workdir *h, const char *file, char ret[PATH_LEN])
{
    snprintf(ret, PATH_LEN, "%s/%s", h->root, file);
    return ret;
}

static bool is_in_doubt(const struct workdir *h)
{
    char path[PATH_LEN];
    return access(path_of(h, DOUBT, path), F_OK) == 0;
}

/* `up` gives a cluster such a name only by an option, and `again` then has that option. */
bool context_is_temporary(const char *name, const char *again)
{
    return (fnmatch("run-[0-9]*", name, 0) == 0 || fnmatch("bench-[0-9]*", name, 0) == 0) &&
           strcmp(again, "rehome up") == 0;
}

static bool is_temporary(const struct workdir *h, const char *name)
{
    char again[ADVICE_MAX];
    workdir_again(h, name, again);
    return context_is_temporary(name, again);
}

/* -- The record. -- */

static enum err write_record(const struct workdir *h, const char *name)
{
    char path[PATH_LEN], line[NAME_LEN + 1];
    snprintf(line, sizeof line, "%s\n", name);
    TRY(whole_file_write(path_of(h, RECORD, path), line, strlen(line), 0644));

    owner_inherit(path);
    return ERR_OK;
}

/* false: there is no record. One that cannot be read names no cluster. */
static bool read_record(const struct workdir *h, char ret_name[NAME_LEN])
{
    char path[PATH_LEN];
    char *text = NULL;
    size_t length = 0;
    ret_name[0] = '\0';

    const enum err err = whole_file_read(path_of(h, RECORD, path), &text, &length);
    if (err == ERR_OK) {
        snprintf(ret_name, NAME_LEN, "%.*s", (int)strcspn(text, "\n"), text);
    }
    free(text);
    return err != ERR_UNKNOWN;
}

/* Without a record, the only cluster is meant. That choice, or the lack of one, is recorded, or
 * else it would change when a cluster is copied or destroyed. A temporary cluster counts only if it
 * is alone, and is never recorded. */
static void settle(const struct workdir *h, char ret_name[NAME_LEN])
{
    struct workdir_names all = workdir_clusters(h);
    uint32_t kept = 0;
    uint32_t only = 0;
    for (uint32_t i = 0; i < all.n; i++) {
        if (!is_temporary(h, all.at[i])) {
            kept++;
            only = i;
        }
    }

    snprintf(ret_name, NAME_LEN, "%s", kept == 1 || all.n == 1 ? all.at[only] : "");
    if (kept > 0) {
        err_ignore(write_record(h, ret_name), "commands must work on a full or read-only disk");
    }
    free(all.at);
}

/* The variable is ignored by a program that has set another REHOME_HOME. */
static bool read_variable(const struct workdir *h, char ret_name[NAME_LEN])
{
    const char *folder = getenv(CONTEXT_OF_RUN);
    const char *slash = folder != NULL ? strrchr(folder, '/') : NULL;
    if (slash == NULL) {
        return false;
    }

    char path[PATH_LEN];
    struct stat theirs, ours;
    snprintf(path, sizeof path, "%.*s", (int)(slash - folder), folder);
    if (stat(path, &theirs) != 0 || stat(path_of(h, "clusters", path), &ours) != 0) {
        return false;
    }

    snprintf(ret_name, NAME_LEN, "%s", slash + 1);
    return theirs.st_dev == ours.st_dev && theirs.st_ino == ours.st_ino;
}

/* The cluster that a command without --cluster means; empty: none. false: that is only known from
 * the clusters that are there now. */
static bool find_meant(const struct workdir *h, char ret_name[NAME_LEN])
{
    if (read_variable(h, ret_name) || read_record(h, ret_name)) {
        return true;
    }

    settle(h, ret_name);
    return false;
}

/* -- Advice. -- */

/* Advice is pasted later, perhaps after another `up`, so it does not rely on the context if there
 * is any other cluster that it could then reach. */
static void aim_advice(const struct workdir *h, const char *name, const char *again)
{
    char meant[NAME_LEN];
    const bool is_settled = find_meant(h, meant);
    bool must_name = is_in_doubt(h) || (is_settled && strcmp(meant, name) != 0);

    struct workdir_names all = workdir_clusters(h);
    for (uint32_t i = 0; i < all.n; i++) {
        must_name = must_name || strcmp(all.at[i], name) != 0;
    }
    free(all.at);

    advice_about(must_name ? name : NULL, again);
}

static void add_command(char next[ADVICE_MAX], const char *command, const char *name)
{
    char aimed[ADVICE_MAX];
    text_add(next, ADVICE_MAX, "%s%s", next[0] != '\0' ? GAP : "",
             advice_aimed_at(name, command, aimed));
}

/* List the clusters, each with a command that does it no harm. */
static void offer_clusters(const struct workdir *h, char ret_list[LIST_LEN],
                           char ret_next[ADVICE_MAX])
{
    struct workdir_names all = workdir_clusters(h);
    ret_list[0] = '\0';
    ret_next[0] = '\0';
    for (uint32_t i = 0; i < all.n && i < LISTED_MAX; i++) {
        const bool runs = workdir_running(h, all.at[i]);
        text_add(ret_list, LIST_LEN, "%s'%s' (%s)", i > 0 ? ", " : "", all.at[i],
                 runs ? "up" : "down");
        if (runs) {
            add_command(ret_next, "rehome status", all.at[i]);
        }
    }

    /* The status of a stopped cluster gives the command that starts it. */
    if (all.n > 0 && ret_next[0] == '\0') {
        add_command(ret_next, "rehome status", all.at[0]);
    }
    if (all.n > LISTED_MAX) {
        text_add(ret_list, LIST_LEN, ", and %u more", all.n - LISTED_MAX);
    }
    free(all.at);
}

/* `meant` is the name of a cluster that is not there, or empty. */
static int refuse_choice(const struct workdir *h, const char *meant)
{
    char list[LIST_LEN], next[ADVICE_MAX];
    offer_clusters(h, list, next);
    if (list[0] == '\0') {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome up", "there is no cluster in %s",
                             h->root);
    }
    if (meant[0] == '\0') {
        return outcome_error(OUTCOME_USAGE, next,
                             "no `up` has named a cluster yet, so choose one with --cluster: %s",
                             list);
    }
    return outcome_error(OUTCOME_UNREACHABLE, next,
                         "there is no cluster '%s', which the last `up` named. For another one, "
                         "add --cluster: %s",
                         meant, list);
}

/* -- Choosing. -- */

/* Report an unreadable folder, which would otherwise look like one without clusters. */
static int check_readable(const struct workdir *h)
{
    char path[PATH_LEN];
    if (access(path_of(h, "clusters", path), R_OK | X_OK) != 0 && errno != ENOENT) {
        return outcome_error(OUTCOME_PRIVILEGES, "run as its owner, or set REHOME_HOME",
                             "cannot read %s: %s", path, strerror(errno));
    }
    return OUTCOME_DONE;
}

/* A command from a live page acts only on the life of the cluster that the page shows. */
static int check_life_of_page(const struct cluster *c)
{
    const char *life = getenv(SETTINGS_LIFE);
    if (life != NULL && strtoll(life, NULL, 10) != c->began_us) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome open",
                             "cluster '%s' was restarted since this page was opened", c->name);
    }
    return OUTCOME_DONE;
}

/* The copy of such a cluster has the keys of the original's machines, and would act on them. */
static int check_own_machines(const struct cluster *c)
{
    char original[NAME_LEN], next[ADVICE_MAX] = "";
    if (!backend_of(c)->away || !workdir_is_copy(&c->workdir, c->name, original)) {
        return OUTCOME_DONE;
    }

    add_command(next, "rehome status", original);
    return outcome_error(OUTCOME_USAGE, next,
                         "'%s' is a copy of cluster '%s', and its machines are that cluster's. Put "
                         "the folder back to use it, or remove it by hand",
                         c->name, original);
}

int context_choose(const char *name_or_null, struct cluster *ret)
{
    struct workdir h;
    char meant[NAME_LEN], again[ADVICE_MAX], path[PATH_LEN];
    TRY(workdir_find(&h));
    TRY(check_readable(&h));
    if (name_or_null == NULL) {
        TRY(workdir_check_file(path_of(&h, RECORD, path)));
    }

    (void)find_meant(&h, meant);
    if (name_or_null == NULL && !workdir_has(&h, meant)) {
        return refuse_choice(&h, meant);
    }

    /* The errors of the load have advice, too. */
    const char *name = name_or_null != NULL ? name_or_null : meant;
    workdir_again(&h, name, again);
    aim_advice(&h, name, again);

    const int code = workdir_load(&h, name, ret);
    if (code == OUTCOME_DATA) {
        aim_advice(&h, name, ret->again); /* the saved command is lost, and this one stands in */
    }
    TRY(code);
    TRY(check_own_machines(ret));
    return check_life_of_page(ret);
}

int context_cluster(const char *name_or_null, struct cluster *ret)
{
    TRY(context_choose(name_or_null, ret));
    TRY(old_peer_check_cluster(ret));
    return rootless_join(ret);
}

static bool find_running(const struct workdir *h, char ret_name[NAME_LEN])
{
    struct workdir_names all = workdir_clusters(h);
    bool found = false;
    for (uint32_t i = 0; i < all.n && !found; i++) {
        found = workdir_running(h, all.at[i]);
        memcpy(ret_name, all.at[i], NAME_LEN);
    }
    free(all.at);
    return found;
}

bool context_runs(const struct workdir *h, const char *name_or_null)
{
    char name[NAME_LEN];
    if (name_or_null != NULL) {
        return workdir_running(h, name_or_null);
    }

    (void)find_meant(h, name);
    return name[0] != '\0' ? workdir_running(h, name) : find_running(h, name);
}

int context_none_up(const struct workdir *h, const char *next)
{
    char name[NAME_LEN], again[ADVICE_MAX];
    if (!find_running(h, name)) {
        return OUTCOME_DONE;
    }

    workdir_again(h, name, again);
    aim_advice(h, name, again);
    return outcome_error(OUTCOME_EXISTS, next, "cluster '%s' is up already", name);
}

void context_mention_running(const struct workdir *h)
{
    char name[NAME_LEN], next[ADVICE_MAX] = "";
    if (find_running(h, name)) {
        add_command(next, "rehome status", name);
        outcome_progress("another cluster is up: '%s'", name);
        outcome_advice("see:", next);
    }
}

/* -- Starting and destroying. -- */

/* An empty file needs no room on a full disk. */
void context_doubt(void)
{
    struct workdir h;
    char path[PATH_LEN], unsaid[1];
    outcome_capture(unsaid, sizeof unsaid); /* `up` reports that itself */
    const int code = workdir_find(&h);
    outcome_capture(NULL, 0);
    if (code != OUTCOME_DONE || access(path_of(&h, "clusters", path), F_OK) != 0) {
        return;
    }

    const int fd =
        open(path_of(&h, DOUBT, path), O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (fd >= 0) {
        close(fd);
        owner_inherit(path);
    }
}

int context_name(const struct workdir *h, const char *name)
{
    char before[NAME_LEN], path[PATH_LEN];
    if (!read_record(h, before) && access(path_of(h, "clusters", path), F_OK) != 0) {
        return OUTCOME_DONE; /* a refused first `up` must create nothing; see context_settle */
    }

    TRY(workdir_make_folder(h->root));
    if (strcmp(before, name) != 0 && write_record(h, name) != ERR_OK) {
        const int error = errno;
        return outcome_errno(OUTCOME_EXISTS, error, "cannot write %s", path_of(h, RECORD, path));
    }

    (void)unlink(path_of(h, DOUBT, path));
    return OUTCOME_DONE;
}

void context_settle(const struct workdir *h)
{
    char name[NAME_LEN];
    if (!read_record(h, name)) {
        settle(h, name);
    }
}

int context_start(const struct cluster *c, enum context_starter starter)
{
    /* If another cluster is in the way, the user may go on with it. The doubt then remains. */
    char other[NAME_LEN];
    const bool is_blocked = starter == CONTEXT_UP && !workdir_running(&c->workdir, c->name) &&
                            find_running(&c->workdir, other);
    if (starter != CONTEXT_RUN && !is_blocked) {
        TRY(context_name(&c->workdir, c->name));
    }
    if (starter == CONTEXT_UP) {
        TRY(context_none_up(&c->workdir, "rehome status      rehome down"));
    }

    aim_advice(&c->workdir, c->name, c->again);
    return OUTCOME_DONE;
}

/* Whether the command whose pid ends the name is gone. One that waits for its disk may outlive a
 * SIGKILL for a while. */
static bool has_lost_its_command(const char *name)
{
    char path[PATH_LEN], line[128];
    snprintf(path, sizeof path, "/proc/%s/status", strchr(name, '-') + 1);
    FILE *in = fopen(path, "re");
    if (in == NULL) {
        return errno == ENOENT;
    }

    bool is_killed = false;
    while (!is_killed && fgets(line, sizeof line, in) != NULL) {
        is_killed = strncmp(line, PENDING, strlen(PENDING)) == 0 &&
                    (strtoull(line + strlen(PENDING), NULL, 16) & 1u << (SIGKILL - 1)) != 0;
    }
    fclose(in);
    return is_killed;
}

static bool find_abandoned(const struct workdir *h, bool must_run, char ret_name[NAME_LEN])
{
    struct workdir_names all = workdir_clusters(h);
    bool found = false;
    for (uint32_t i = 0; i < all.n && !found; i++) {
        found = is_temporary(h, all.at[i]) && has_lost_its_command(all.at[i]) &&
                (!must_run || workdir_running(h, all.at[i]));
        memcpy(ret_name, all.at[i], NAME_LEN);
    }
    free(all.at);
    return found;
}

bool context_abandoned(const struct workdir *h, bool destroy, char ret_name[NAME_LEN])
{
    char meant[NAME_LEN];
    (void)find_meant(h, meant);
    if (!workdir_has(h, meant)) {
        return find_abandoned(h, true, ret_name) || find_abandoned(h, false, ret_name);
    }
    return !destroy && !workdir_running(h, meant) && find_abandoned(h, true, ret_name);
}

/* Whether the cluster is down, and a run has one that the user may have in mind. */
static bool is_hidden_by_run(const struct cluster *c, char ret_name[NAME_LEN])
{
    const struct workdir *h = &c->workdir;
    if (workdir_running(h, c->name)) {
        return false;
    }
    return (find_running(h, ret_name) && is_temporary(h, ret_name)) ||
           find_abandoned(h, false, ret_name);
}

int context_check_destroy(const struct cluster *c)
{
    char run[NAME_LEN], next[ADVICE_MAX] = "";
    if (context_is_temporary(c->name, c->again)) {
        return OUTCOME_DONE;
    }

    if (is_hidden_by_run(c, run)) {
        add_command(next, "rehome down --destroy", run);
        return outcome_error(OUTCOME_USAGE, next,
                             "the last `up` named '%s', but there is also '%s', the cluster of a "
                             "run. Say with --cluster which one to destroy. Nothing was changed",
                             c->name, run);
    }

    /* In a folder that cannot be written, an `up` leaves no trace. */
    const bool is_unwritable = access(c->workdir.root, W_OK) != 0;
    if (is_unwritable || is_in_doubt(&c->workdir)) {
        add_command(next, "rehome down --destroy", c->name);
        return outcome_error(
            OUTCOME_USAGE, next, "%s, so name '%s' if you mean it. Nothing was changed",
            is_unwritable ? "no `up` can note its cluster in this REHOME_HOME"
                          : "the last `up` has failed, and may have meant another cluster",
            c->name);
    }
    return OUTCOME_DONE;
}
