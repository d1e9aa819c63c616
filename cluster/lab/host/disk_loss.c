#include "cluster/lab/host/disk_loss.h"

#include "cluster/judge/recording/runfile.h"
#include "cluster/lab/host/disk_witness.h"
#include "cluster/lab/host/fetch.h"
#include "cluster/lab/host/machines.h"
#include "cluster/lab/host/owner.h"
#include "cluster/lab/host/script.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"
#include "node/runtime/os/state.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/store/logger.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define RELEASED "released" /* beside the witness: disk_loss_release has freed the node */
#define LOG      "raft"
#define OLD_LOG  DISK_LOSS_OLD_LOG
#define JOINED   "joined"

/* NO_LOG: somebody has removed a node's damaged log, and the marker that would stop its start; or
 * the database of a controller side. */
enum folder {
    FOLDER_WHOLE,
    FOLDER_EMPTY,
    FOLDER_ABSTAINS,
    FOLDER_ASIDE,
    FOLDER_NO_LOG,
    FOLDER_OLD
};

/* What a look at a folder has found. All zero: nothing is wrong, as far as is known. */
struct look {
    enum folder folder;
    uint64_t count; /* of its starts; 0: unknown */
};

static bool is_node(const struct cluster *c, const char *name)
{
    return proc_set_has(design_nodes(&c->topology), topology_proc_named(&c->topology, name));
}

static bool is_controller(const struct cluster *c, const char *name)
{
    return proc_set_has(design_kind(&c->topology, PROC_ICM),
                        topology_proc_named(&c->topology, name));
}

static const char *released_path(const struct cluster *c, const char *name,
                                 char ret[WORKDIR_PATH_MAX])
{
    workdir_path(c, ret, WORKDIR_PATH_MAX, RELEASED ".%s", name);
    return ret;
}

void disk_loss_forget(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    disk_witness_forget(c, name);
    (void)unlink(released_path(c, name, path));
}

/* Whether a folder with this count of starts and this last event is from an earlier start, or from
 * earlier in the last one. A running process goes on logging, so read `reached` first. */
static bool is_old(uint64_t count, struct disk_witness_place last,
                   struct disk_witness_place reached)
{
    if (count != reached.incarnation) {
        return count != 0 && count < reached.incarnation;
    }
    return last.incarnation == count && last.seq < reached.seq;
}

/* -- Folders on this machine. -- */

static bool lacks(const struct cluster *c, const char *name, const char *file)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, file, path, sizeof path);
    return access(path, F_OK) != 0 && errno == ENOENT;
}

static bool lacks_log(const struct cluster *c, const char *name)
{
    if (is_controller(c, name)) {
        return lacks(c, name, LOGGER_FILE);
    }
    return is_node(c, name) && lacks(c, name, LOG) && lacks(c, name, JOINED);
}

static struct look look_here(const struct cluster *c, const char *name)
{
    if (lacks(c, name, STATE_COUNT_FILE) && lacks(c, name, "log")) {
        return (struct look){.folder = FOLDER_EMPTY};
    }

    char path[WORKDIR_PATH_MAX];
    const struct disk_witness_place reached = disk_witness_reached(c, name);
    workdir_proc_path(c, name, STATE_COUNT_FILE, path, sizeof path);
    struct look look = {.count = disk_witness_count_in(path)};

    workdir_proc_path(c, name, "", path, sizeof path);
    if (is_old(look.count, disk_witness_last_in_folder(c, name), reached)) {
        look.folder = FOLDER_OLD;
    } else if (state_marker_exists(path, WIPED_ABSTAINS_FILE)) {
        look.folder = lacks(c, name, OLD_LOG) ? FOLDER_ABSTAINS : FOLDER_ASIDE;
    } else if (lacks_log(c, name)) {
        look.folder = FOLDER_NO_LOG;
    }
    return look;
}

static void restore_events(const struct cluster *c, const char *name)
{
    const struct look look = look_here(c, name);

    /* Its events may be all that shows the age of the folder, so leave its count behind instead. */
    if (look.folder == FOLDER_OLD) {
        disk_witness_note(c, name, look.count + 1);
    }
    if (look.folder == FOLDER_OLD || look.folder == FOLDER_EMPTY) {
        disk_witness_restore(c, name);
    }
}

void disk_loss_restore_events(const struct cluster *c)
{
    for (uint32_t i = 0; i < c->topology.procs_n && !backend_of(c)->away; i++) {
        restore_events(c, c->topology.procs[i].name);
    }
}

/* What is done to a folder before it continues the count of starts. */
struct marks {
    bool wiped, old, abstains;
    bool sets_log_aside;
};

static enum err set_log_aside(const struct cluster *c, const char *name)
{
    char joined[WORKDIR_PATH_MAX], log[WORKDIR_PATH_MAX], aside[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, JOINED, joined, sizeof joined);
    workdir_proc_path(c, name, LOG, log, sizeof log);
    workdir_proc_path(c, name, OLD_LOG, aside, sizeof aside);
    if (unlink(joined) != 0 && errno != ENOENT) {
        return ERR_IO;
    }
    if (lacks(c, name, LOG)) {
        return ERR_OK;
    }

    workdir_remove(aside);
    return whole_file_rename(log, aside);
}

/* The count comes last: until then the folder counts as lost, and the next command repeats this. */
static int mark_here(const struct cluster *c, struct proc_id id, struct marks marks)
{
    const char *name = topology_name(&c->topology, id);
    char folder[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "", folder, sizeof folder);

    TRY(script_disk(c, proc_set_of(id), "unmount"));
    restore_events(c, name);

    const struct incarnation starts = {disk_witness_starts(c, name)};
    if ((marks.abstains && state_marker_set(folder, WIPED_ABSTAINS_FILE) != ERR_OK) ||
        (marks.old && state_marker_set(folder, WIPED_OLD_FILE) != ERR_OK) ||
        (marks.wiped && state_marker_set(folder, WIPED_FILE) != ERR_OK) ||
        (marks.sets_log_aside && set_log_aside(c, name) != ERR_OK) ||
        state_count_set(folder, starts) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write in %s", folder);
    }
    return OUTCOME_DONE;
}

/* -- Folders on other machines. -- */

/* The script prints an `enum folder`, then the count of starts and the end of the events. */
static struct machines_job look_job(const struct cluster *c, struct proc_id id)
{
    struct machines_layout l;
    const char *name = topology_name(&c->topology, id);
    (void)machines_layout(c, &l);
    return machines_job(id,
                        "d='%s/%s'\n"
                        "if [ -e \"$d/" STATE_COUNT_FILE "\" ] || [ -e \"$d/" SPINE_FILE "\" ]\n"
                        "then if [ -e \"$d/" WIPED_ABSTAINS_FILE "\" ]\n"
                        "  then if [ -e \"$d/" OLD_LOG "\" ]; then echo %d; else echo %d; fi\n"
                        "  elif %s && [ ! -e \"$d/" LOG "\" ] && [ ! -e \"$d/" JOINED "\" ] ||\n"
                        "    { %s && [ ! -e \"$d/" LOGGER_FILE "\" ]; }\n"
                        "  then echo %d; else echo %d; fi\n"
                        "  head -n 1 \"$d/" STATE_COUNT_FILE "\" 2>/dev/null; echo\n"
                        "  tail -c %d \"$d/" SPINE_FILE "\" 2>/dev/null; echo\n"
                        /* A disk whose server has died hides its files, and cannot be listed. */
                        "elif ls \"$d\" >/dev/null 2>&1 || ! grep -qF \" $d \" /proc/mounts\n"
                        "then echo %d; fi",
                        l.state, name, FOLDER_ASIDE, FOLDER_ABSTAINS,
                        is_node(c, name) ? "true" : "false",
                        is_controller(c, name) ? "true" : "false", FOLDER_NO_LOG, FOLDER_WHOLE,
                        DISK_WITNESS_TAIL, FOLDER_EMPTY);
}

/* Frees the output. */
static struct look take_answer(struct shell_output *output, struct disk_witness_place reached)
{
    struct look look = {0};
    if (output->code == 0 && output->n > 0) {
        char *rest = NULL;
        look.folder = (enum folder)strtol(output->text, &rest, 10);
        look.count = strncmp(rest, "\n\n", 2) != 0 ? disk_witness_count_of(rest) : 0;
        if (is_old(look.count, disk_witness_last_of(output->text, output->n), reached)) {
            look.folder = FOLDER_OLD;
        }
    }

    shell_output_free(output);
    return look;
}

static int mark_there(const struct cluster *c, struct proc_id id, enum folder folder,
                      struct marks marks)
{
    const char *name = topology_name(&c->topology, id);
    struct machines_layout l;
    (void)machines_layout(c, &l);

    /* A fetch finds its place in an old file of events only while no new ones follow. */
    TRY(folder == FOLDER_OLD ? fetch_events_of(c, id) : fetch_rewind(c, id));

    static const char aside[] = "rm -f " JOINED " && { [ ! -e " LOG " ] || { rm -rf " OLD_LOG
                                " && mv " LOG " " OLD_LOG "; }; }";
    const struct machines_job job = machines_job(
        id,
        "(d='%s/%s'; mkdir -p \"$d\" && cd \"$d\" && touch count %s %s %s && %s &&\n"
        "echo %" PRIu64 " >count && %s && sync count . && mv count " STATE_COUNT_FILE " &&\n"
        "sync . ..)",
        l.state, name, marks.old ? WIPED_OLD_FILE : "", marks.wiped ? WIPED_FILE : "",
        marks.abstains ? WIPED_ABSTAINS_FILE : "", marks.sets_log_aside ? aside : "true",
        disk_witness_starts(c, name) + DISK_WITNESS_LEAP,
        l.units ? "chown -R rehome:rehome ." : "true");
    return machines_do(c, job, MACHINES_START_MS, "prepare its folder", NULL);
}

/* -- What is lost. -- */

/* `ret[v]` is the look at the process v. */
static void look_at(const struct cluster *c, uint64_t procs, struct look ret[PROCS_MAX + 1])
{
    struct machines_job jobs[PROCS_MAX];
    struct disk_witness_place reached[PROCS_MAX];
    uint32_t n = 0;
    PROC_SET_EACH (id, procs) {
        const char *name = topology_name(&c->topology, id);
        ret[id.v] = (struct look){0};
        if (disk_witness_starts(c, name) == 0) {
            continue;
        }

        if (!backend_of(c)->away) {
            ret[id.v] = look_here(c, name);
        } else if (!machines_is_silent(c, id)) {
            reached[n] = disk_witness_reached(c, name);
            jobs[n++] = look_job(c, id);
        }
    }

    machines_run(c, jobs, n, MACHINES_ASK_MS);
    for (uint32_t i = 0; i < n; i++) {
        ret[jobs[i].to.v] = take_answer(&jobs[i].output, reached[i]);
    }
}

struct disk_loss disk_loss_survey(const struct cluster *c, uint64_t procs)
{
    struct look looks[PROCS_MAX + 1];
    look_at(c, procs, looks);

    struct disk_loss found = {0};
    PROC_SET_EACH (id, procs) {
        found.lost |= looks[id.v].folder != FOLDER_WHOLE ? proc_set_of(id) : 0;
        found.old |= looks[id.v].folder == FOLDER_OLD ? proc_set_of(id) : 0;
        found.aside |= looks[id.v].folder == FOLDER_ASIDE ? proc_set_of(id) : 0;
    }
    return found;
}

uint64_t disk_loss_find(const struct cluster *c, uint64_t procs)
{
    return disk_loss_survey(c, procs).lost;
}

uint64_t disk_loss_nodes(const struct cluster *c)
{
    return disk_loss_find(c, design_nodes(&c->topology));
}

void disk_loss_note_starts(const struct cluster *c, uint64_t procs)
{
    struct look looks[PROCS_MAX + 1];
    look_at(c, procs, looks);

    PROC_SET_EACH (id, procs) {
        disk_witness_note(c, topology_name(&c->topology, id), looks[id.v].count);
    }
}

/* -- Voting. -- */

static int make_abstain(const struct cluster *c, struct proc_id id)
{
    const char *name = topology_name(&c->topology, id);
    struct machines_layout l;
    if (backend_of(c)->away && machines_layout(c, &l)) {
        const struct machines_job job =
            machines_job(id,
                         "(d='%s/%s'; mkdir -p \"$d\" && cd \"$d\" && touch " WIPED_ABSTAINS_FILE
                         " &&\n%s && sync .)",
                         l.state, name, l.units ? "chown rehome:rehome ." : "true");
        return machines_do(c, job, MACHINES_ASK_MS, "mark the empty log", NULL);
    }

    char folder[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "", folder, sizeof folder);
    if (state_marker_set(folder, WIPED_ABSTAINS_FILE) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write in %s", folder);
    }
    return OUTCOME_DONE;
}

int disk_loss_let_vote(const struct cluster *c, struct proc_id id)
{
    const char *name = topology_name(&c->topology, id);
    struct machines_layout l;
    if (backend_of(c)->away && machines_layout(c, &l)) {
        return machines_do(c,
                           machines_job(id, "rm -f '%s/%s/" WIPED_ABSTAINS_FILE "'", l.state, name),
                           MACHINES_ASK_MS, "let the node vote", NULL);
    }

    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, WIPED_ABSTAINS_FILE, path, sizeof path);
    if (access(path, F_OK) == 0 && unlink(path) != 0) {
        return outcome_errno(OUTCOME_IO, errno, "cannot remove %s", path);
    }
    return OUTCOME_DONE;
}

int disk_loss_let_trust(const struct cluster *c, struct proc_id id, uint64_t nodes)
{
    const char *name = topology_name(&c->topology, id);
    char text[32];
    const int n = snprintf(text, sizeof text, "%" PRIu64, nodes);

    struct machines_layout l;
    if (backend_of(c)->away && machines_layout(c, &l)) {
        const struct machines_job job =
            machines_job(id,
                         "(f='%s/%s/" WIPED_TRUSTS_FILE "'; echo %s >\"$f.new\" &&\n"
                         "chmod 644 \"$f.new\" && mv \"$f.new\" \"$f\")",
                         l.state, name, text);
        return machines_do(c, job, MACHINES_ASK_MS, "let the node vote", NULL);
    }

    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, WIPED_TRUSTS_FILE, path, sizeof path);
    if (whole_file_write(path, text, (size_t)n, 0644) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    owner_inherit(path);
    return OUTCOME_DONE;
}

int disk_loss_release(const struct cluster *c)
{
    const uint64_t lost = disk_loss_nodes(c);
    PROC_SET_EACH (id, lost) {
        char path[WORKDIR_PATH_MAX];
        released_path(c, topology_name(&c->topology, id), path);
        if (workdir_write(path, "", 0) != ERR_OK) {
            return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
        }
    }
    return OUTCOME_DONE;
}

/* -- Starting. -- */

static int mark(const struct cluster *c, struct proc_id id, enum folder folder, struct marks marks)
{
    return backend_of(c)->away ? mark_there(c, id, folder, marks) : mark_here(c, id, marks);
}

/* Whether the old log of a node may be the best that is left. Otherwise the node is safer without
 * it: a log from just after a recovery would make it the only voter. */
static bool may_need_old_log(const struct cluster *c, struct proc_id id)
{
    const uint64_t others = design_nodes(&c->topology) & ~proc_set_of(id);
    return others == 0 || disk_loss_find(c, others) != 0;
}

/* `released`: a recovery may have been made from the node's log. */
static int mark_if_lost(const struct cluster *c, struct proc_id id, bool released)
{
    const char *name = topology_name(&c->topology, id);
    const bool away = backend_of(c)->away;
    if (disk_witness_starts(c, name) == 0) {
        /* A controller side that an edit has added knows as little as one that lost its disk. */
        const bool added = is_controller(c, name) && disk_witness_exists(c, name);
        return added ? make_abstain(c, id) : OUTCOME_DONE;
    }

    const struct disk_witness_place reached = disk_witness_reached(c, name);
    struct shell_output output = {.code = -1};
    if (away) {
        TRY(machines_do(c, look_job(c, id), MACHINES_ASK_MS, "look at the folder", &output));
    }

    const enum folder folder = (away ? take_answer(&output, reached) : look_here(c, name)).folder;
    struct marks marks = {.wiped = true, .abstains = is_node(c, name) || is_controller(c, name)};
    switch (folder) {
    case FOLDER_WHOLE:
    case FOLDER_ABSTAINS:
    case FOLDER_ASIDE:
        return OUTCOME_DONE;
    case FOLDER_NO_LOG:
        return make_abstain(c, id);
    case FOLDER_EMPTY:
        outcome_progress("%s has lost its disk, and starts with an empty one", name);
        return mark(c, id, folder, marks);
    case FOLDER_OLD:
        outcome_progress("the folder of %s is an old copy, so its disk counts as lost", name);
        marks.old = true;
        marks.sets_log_aside = is_node(c, name) && !released && !may_need_old_log(c, id);
        if (marks.sets_log_aside) {
            outcome_progress("its log moves to " OLD_LOG ", where a recovery still finds it");
        }
        return mark(c, id, folder, marks);
    }
    UNREACHABLE("every state of a folder is handled");
}

static const char *late_path(const struct cluster *c, struct proc_id id, char ret[WORKDIR_PATH_MAX])
{
    workdir_proc_path(c, topology_name(&c->topology, id), LOGGER_FILE RUNFILE_LATE, ret,
                      WORKDIR_PATH_MAX);
    return ret;
}

void disk_loss_mark_old_records(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    const uint64_t old = disk_loss_survey(c, design_kind(&c->topology, PROC_ICM)).old;
    PROC_SET_EACH (id, old) {
        err_ignore(workdir_write(late_path(c, id, path), "", 0),
                   "the old copy then passes for current");
    }
}

/* A survivor enters the new era only with a log (raft_era.h). It has none in place if the command
 * that set the old one aside was killed before the node had started. */
static int put_log_back(const struct cluster *c, struct proc_id id)
{
    const char *name = topology_name(&c->topology, id);
    struct machines_layout l;
    if (backend_of(c)->away && machines_layout(c, &l)) {
        const struct machines_job job =
            machines_job(id,
                         "(cd '%s/%s' || exit 0; [ -e " LOG " ] || [ ! -e " OLD_LOG
                         " ] || mv " OLD_LOG " " LOG ")",
                         l.state, name);
        return machines_do(c, job, MACHINES_ASK_MS, "put the old log back", NULL);
    }

    char log[WORKDIR_PATH_MAX], aside[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, LOG, log, sizeof log);
    workdir_proc_path(c, name, OLD_LOG, aside, sizeof aside);
    if (lacks(c, name, LOG) && !lacks(c, name, OLD_LOG) &&
        whole_file_rename(aside, log) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot move %s", aside);
    }
    return OUTCOME_DONE;
}

int disk_loss_prepare(const struct cluster *c, struct proc_id id)
{
    char path[WORKDIR_PATH_MAX];
    const bool released =
        access(released_path(c, topology_name(&c->topology, id), path), F_OK) == 0;
    TRY(mark_if_lost(c, id, released));

    if (released) {
        TRY(put_log_back(c, id));
        TRY(disk_loss_let_vote(c, id));
        (void)unlink(path);
    }
    if (!backend_of(c)->away) {
        disk_witness_link(c, id);
        (void)unlink(late_path(c, id, path));
    }
    return OUTCOME_DONE;
}

int disk_loss_accept_restored(const struct cluster *c)
{
    const struct topology *t = &c->topology;
    const uint64_t old = disk_loss_survey(c, proc_set_all(t)).old;
    PROC_SET_EACH (id, proc_set_all(t) & ~old) {
        if (script_has_disk(topology_proc_of(t, id))) {
            return OUTCOME_DONE;
        }
    }

    outcome_progress("every folder is an old copy, so the cluster goes on from there");
    PROC_SET_EACH (id, old) {
        TRY(mark(c, id, FOLDER_OLD, (struct marks){.wiped = false}));
    }
    return OUTCOME_DONE;
}
