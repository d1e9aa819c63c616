#include "cluster/lab/host/disk_loss.h"

#include "cluster/judge/recording/runfile.h"
#include "cluster/lab/host/backend.h"
#include "cluster/lab/host/deploy.h"
#include "cluster/lab/host/disk_look.h"
#include "cluster/lab/host/fetch.h"
#include "cluster/lab/host/proc_folder.h"
#include "cluster/lab/host/script.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"
#include "node/runtime/os/state.h"
#include "node/runtime/store/logger.h"

#include <errno.h>
#include <inttypes.h>
#include <sys/random.h>
#include <unistd.h>

#define RELEASED   "released" /* beside the witness: disk_loss_release has freed the node */
#define DIGITS_LEN 32

static const char *released_path(const struct cluster *c, const char *name,
                                 char ret[WORKDIR_PATH_MAX])
{
    workdir_path(c, ret, WORKDIR_PATH_MAX, RELEASED ".%s", name);
    return ret;
}

static bool is_released(const struct cluster *c, struct proc_id id)
{
    char path[WORKDIR_PATH_MAX];
    return access(released_path(c, topology_name(&c->topology, id), path), F_OK) == 0;
}

void disk_loss_forget(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    disk_witness_forget(c, name);
    (void)unlink(released_path(c, name, path));
}

/* -- What is lost. -- */

struct disk_loss disk_loss_survey(const struct cluster *c, uint64_t procs)
{
    struct disk_look looks[PROCS_MAX + 1];
    disk_look_at(c, disk_look_cluster_id(c), procs, looks);

    struct disk_loss found = {0};
    PROC_SET_EACH (id, procs) {
        const enum disk_case which = disk_case_of(&looks[id.v].facts);
        const uint64_t unmended = which == DISK_CASE_ABSTAINS ? proc_set_of(id) : 0;
        found.lost |= disk_case_effects(which).lost ? proc_set_of(id) : 0;
        found.old |= which == DISK_CASE_OLD ? proc_set_of(id) : 0;
        found.old |= looks[id.v].was_old ? unmended : 0;
        found.aside |= looks[id.v].log_aside && !looks[id.v].aside_superseded ? unmended : 0;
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
    struct disk_look looks[PROCS_MAX + 1];
    disk_look_at(c, disk_look_cluster_id(c), procs, looks);

    PROC_SET_EACH (id, procs) {
        const struct disk_case_facts *f = &looks[id.v].facts;
        if (f->has_run && !f->foreign) {
            disk_witness_note(c, topology_name(&c->topology, id), f->count);
        }
    }
}

/* -- Events and records. -- */

/* For a folder on this machine. */
static void restore_events(const struct cluster *c, const struct disk_look *look)
{
    const enum disk_case which = disk_case_of(&look->facts);
    const char *name = look->own.name;

    /* Its events may be all that shows the age of the folder, so leave its count behind instead. */
    if (which == DISK_CASE_OLD) {
        disk_witness_note(c, name, look->facts.count + 1);
    }
    if (which == DISK_CASE_FOREIGN && !look->only_log_foreign) {
        disk_witness_evict(c, name);
    }
    if (disk_case_effects(which).follows_witness) {
        disk_witness_restore(c, name);
    }
}

void disk_loss_restore_events(const struct cluster *c)
{
    struct disk_look looks[PROCS_MAX + 1];
    const uint64_t here = backend_of(c)->away ? 0 : proc_set_all(&c->topology);
    disk_look_at(c, disk_look_cluster_id(c), here, looks);

    PROC_SET_EACH (id, here) {
        restore_events(c, &looks[id.v]);
    }
}

static const char *late_path(const struct cluster *c, struct proc_id id, char ret[WORKDIR_PATH_MAX])
{
    workdir_proc_path(c, topology_name(&c->topology, id), LOGGER_FILE RUNFILE_LATE, ret,
                      WORKDIR_PATH_MAX);
    return ret;
}

void disk_loss_mark_old_records(const struct cluster *c)
{
    struct disk_look looks[PROCS_MAX + 1];
    const uint64_t sides = design_kind(&c->topology, PROC_ICM);
    disk_look_at(c, disk_look_cluster_id(c), sides, looks);

    PROC_SET_EACH (id, sides) {
        char path[WORKDIR_PATH_MAX];
        const enum disk_case which = disk_case_of(&looks[id.v].facts);
        if (which == DISK_CASE_OLD || which == DISK_CASE_FOREIGN) {
            err_ignore(workdir_write(late_path(c, id, path), "", 0),
                       "the copy then passes for current");
        }
    }
}

/* -- Voting. -- */

int disk_loss_let_vote(const struct cluster *c, struct proc_id id)
{
    struct proc_folder_job job = {0};
    proc_folder_add(&job, PROC_FOLDER_REMOVE, WIPED_ABSTAINS_FILE, NULL);
    return proc_folder_change(c, id, &job, "let the node vote");
}

int disk_loss_let_trust(const struct cluster *c, struct proc_id id, uint64_t nodes)
{
    char text[DIGITS_LEN];
    snprintf(text, sizeof text, "%" PRIu64, nodes);

    struct proc_folder_job job = {0};
    proc_folder_add(&job, PROC_FOLDER_WRITE, WIPED_TRUSTS_FILE, text);
    return proc_folder_change(c, id, &job, "let the node vote");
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

bool disk_loss_is_released(const struct cluster *c)
{
    PROC_SET_EACH (id, design_nodes(&c->topology)) {
        if (is_released(c, id)) {
            return true;
        }
    }
    return false;
}

/* A survivor enters the new era only with a log (raft_era.h). It has none in place if the command
 * that set the old one aside was killed before the node had started. */
static int end_release(const struct cluster *c, struct proc_id id)
{
    struct disk_look look;
    TRY(disk_look_at_one(c, id, &look));

    struct proc_folder_job job = {0};
    if (!look.log_in_place) {
        proc_folder_add(&job, PROC_FOLDER_REMOVE, WIPED_OLD_LOG "/" IDENTITY_FILE, NULL);
        proc_folder_add(&job, PROC_FOLDER_MOVE, WIPED_OLD_LOG, DISK_LOOK_LOG);
    }
    proc_folder_add(&job, PROC_FOLDER_REMOVE, WIPED_ABSTAINS_FILE, NULL);
    TRY(proc_folder_change(c, id, &job, "let the node vote"));

    char path[WORKDIR_PATH_MAX];
    (void)unlink(released_path(c, look.own.name, path));
    return OUTCOME_DONE;
}

/* -- Starting. -- */

/* Whether the old log of a node may be the best that is left: another member has lost its disk too,
 * or a recovery may have been made from it. Otherwise the node is safer without it. A spare gets no
 * log, so it abstains for good after a loss, and does not count. */
static bool may_need_old_log(const struct cluster *c, struct proc_id id)
{
    const struct members m = members_first(&c->topology);
    const uint64_t others = (m.voters | m.standbys) & ~proc_set_of(id);
    return is_released(c, id) || others == 0 || disk_loss_find(c, others) != 0;
}

static bool sets_log_aside(const struct cluster *c, struct proc_id id, const struct disk_look *look)
{
    /* A copy that was taken after an earlier loss has its best log aside already. */
    if (look->facts.kind != PROC_NODE || (look->facts.abstains && look->log_aside)) {
        return false;
    }
    return disk_case_effects(disk_case_of(&look->facts)).sets_log_aside && !may_need_old_log(c, id);
}

static int set_stranger_aside(const struct cluster *c, struct proc_id id,
                              const struct disk_look *look)
{
    char aside[IDENTITY_TEXT_LEN], whose[IDENTITY_TEXT_LEN];
    char log[IDENTITY_TEXT_LEN + sizeof DISK_LOOK_LOG];
    identity_aside(&look->stamp, tick_wall_us(), aside);
    snprintf(log, sizeof log, "%s/" DISK_LOOK_LOG, aside);
    outcome_progress("the %s of %s is that of %s, so its disk counts as lost; the files move to "
                     "%s/%s",
                     look->only_log_foreign ? "log" : "folder", look->own.name,
                     identity_describe(&look->stamp, &look->own, whose), look->own.name, aside);

    struct proc_folder_job job = {0};
    proc_folder_add(&job, PROC_FOLDER_SWEEP, aside, WIPED_ABSTAINS_FILE);

    /* A neighbour's log is an old one of this cluster, which a recovery may need. */
    const bool neighbour = look->own.cluster == 0 || look->stamp.cluster == look->own.cluster;
    if (look->facts.kind == PROC_NODE && neighbour && look->log_in_place) {
        outcome_progress("its log moves to " WIPED_OLD_LOG ", where a recovery still finds it");
        proc_folder_add(&job, PROC_FOLDER_MOVE, log, WIPED_OLD_LOG);
    }
    return proc_folder_change(c, id, &job, "set the files aside");
}

/* Make the events of the process go on where the witness has them. */
static int follow_events(const struct cluster *c, struct proc_id id, const struct disk_look *look)
{
    const enum disk_case which = disk_case_of(&look->facts);
    if (!backend_of(c)->away) {
        disk_witness_restore(c, look->own.name);
        return OUTCOME_DONE;
    }

    /* A fetch finds its place in an old file of events only while no new ones follow. */
    if (which == DISK_CASE_OLD || which == DISK_CASE_RESTORED) {
        return fetch_events_of(c, id);
    }
    return fetch_rewind(c, id);
}

/* The count comes last: until then the folder counts as lost, and the next command repeats this. */
static int follow_witness(const struct cluster *c, struct proc_id id, const struct disk_look *look)
{
    const struct disk_case_effects effects = disk_case_effects(disk_case_of(&look->facts));
    TRY(follow_events(c, id, look));

    struct proc_folder_job job = {0};
    if (effects.starts_old) {
        proc_folder_add(&job, PROC_FOLDER_WRITE, WIPED_OLD_FILE, "");
    }
    if (effects.starts_wiped) {
        proc_folder_add(&job, PROC_FOLDER_WRITE, WIPED_FILE, "");
    }
    if (sets_log_aside(c, id, look)) {
        outcome_progress("its log moves to " WIPED_OLD_LOG ", where a recovery still finds it");
        proc_folder_add(&job, PROC_FOLDER_REMOVE, DISK_LOOK_JOINED, NULL);
        proc_folder_add(&job, PROC_FOLDER_MOVE, DISK_LOOK_LOG, WIPED_OLD_LOG);
    }

    char count[DIGITS_LEN];
    const uint64_t unseen = backend_of(c)->away ? DISK_WITNESS_LEAP : 0;
    const uint64_t starts = disk_witness_starts(c, look->own.name) + unseen;
    snprintf(count, sizeof count, "%" PRIu64 "\n",
             max(max(starts, look->facts.count), UINT64_C(1)));
    proc_folder_add(&job, PROC_FOLDER_WRITE, STATE_COUNT_FILE, count);
    return proc_folder_change(c, id, &job, "prepare the start");
}

/* Do what follows from the case of a folder. */
static int carry_out(const struct cluster *c, struct proc_id id, const struct disk_look *look)
{
    const struct disk_case_effects effects = disk_case_effects(disk_case_of(&look->facts));
    if (effects.follows_witness && !backend_of(c)->away) {
        TRY(script_disk(c, proc_set_of(id), "unmount"));
        restore_events(c, look);
    }

    if (effects.abstains != NULL && wiped_may_abstain(look->facts.kind)) {
        struct proc_folder_job job = {0};
        proc_folder_add(&job, PROC_FOLDER_WRITE, WIPED_ABSTAINS_FILE, effects.abstains);
        TRY(proc_folder_change(c, id, &job, "mark the loss"));
    }
    if (effects.sets_all_aside) {
        TRY(set_stranger_aside(c, id, look));
    }
    return effects.follows_witness ? follow_witness(c, id, look) : OUTCOME_DONE;
}

int disk_loss_prepare(const struct cluster *c, struct proc_id id)
{
    struct disk_look look;
    TRY(disk_look_at_one(c, id, &look));

    const enum disk_case which = disk_case_of(&look.facts);
    if (which == DISK_CASE_EMPTY) {
        outcome_progress("%s has lost its disk, and starts with an empty one", look.own.name);
    } else if (which == DISK_CASE_OLD) {
        outcome_progress("the folder of %s is an old copy, so its disk counts as lost",
                         look.own.name);
    }
    TRY(carry_out(c, id, &look));

    if (is_released(c, id)) {
        TRY(end_release(c, id));
    }
    if (!backend_of(c)->away) {
        char path[WORKDIR_PATH_MAX];
        disk_witness_link(c, id);
        (void)unlink(late_path(c, id, path));
    }
    return OUTCOME_DONE;
}

/* -- Starting a stopped cluster. -- */

static int keep_cluster_id(const struct cluster *c, uint64_t id)
{
    if (id != 0 && id == disk_look_cluster_id(c)) {
        return OUTCOME_DONE;
    }

    while (id == 0) {
        if (getrandom(&id, sizeof id, 0) < 0) {
            return outcome_errno(OUTCOME_IO, errno, "cannot draw an id for the cluster");
        }
    }

    const struct identity stamp = identity_of(id, "cluster");
    if (identity_write(c->folder, IDENTITY_CLUSTER_FILE, &stamp) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s/" IDENTITY_CLUSTER_FILE,
                             c->folder);
    }
    return backend_of(c)->away ? deploy_all(c) : OUTCOME_DONE;
}

static int accept_all(const struct cluster *c, const struct disk_look_whole *whole)
{
    if (whole->adopts) {
        outcome_progress("the folders are those of another cluster (%016" PRIx64
                         "), so this one goes on from there",
                         whole->cluster_id);
    } else if (whole->restored != 0) {
        outcome_progress("every folder is an old copy, so the cluster goes on from there");
    }

    PROC_SET_EACH (id, whole->restored) {
        const struct disk_look *look = &whole->at[id.v];
        TRY(carry_out(c, id, look));

        char line[IDENTITY_TEXT_LEN];
        struct proc_folder_job job = {0};
        if (look->facts.foreign) {
            proc_folder_add(&job, PROC_FOLDER_WRITE, IDENTITY_FILE,
                            identity_format(&look->own, line));
        }
        TRY(proc_folder_change(c, id, &job, "stamp the folder"));
    }
    return keep_cluster_id(c, whole->cluster_id);
}

int disk_loss_settle(const struct cluster *c)
{
    struct disk_look_whole *whole = memory_new(1, sizeof *whole);
    disk_look_at_all(c, whole);

    const int code = accept_all(c, whole);
    free(whole);
    return code;
}
