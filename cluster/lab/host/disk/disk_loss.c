#include "cluster/lab/host/disk/disk_loss.h"

#include "cluster/judge/store/runfile.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/backend/script.h"
#include "cluster/lab/host/machine/deploy.h"
#include "cluster/lab/host/machine/fetch.h"
#include "cluster/lab/host/process/proc_folder.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"
#include "node/runtime/os/state.h"
#include "node/runtime/raft/raft_image.h"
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

uint64_t disk_loss_find(const struct cluster *c, uint64_t procs)
{
    struct disk_look looks[PROCS_MAX + 1];
    disk_look_at(c, disk_look_cluster_id(c), procs, looks);

    uint64_t lost = 0;
    PROC_SET_EACH (id, procs) {
        lost |= disk_look_loss(&looks[id.v]) != NULL ? proc_set_of(id) : 0;
    }
    return lost;
}

uint64_t disk_loss_nodes(const struct cluster *c)
{
    return disk_loss_find(c, design_nodes(&c->topology));
}

static void renew_if_possible(const struct cluster *c, uint64_t procs, uint64_t run)
{
    char unsaid[1];
    outcome_capture(unsaid, sizeof unsaid);
    const int code = start_mark_renew(c, procs, run);
    outcome_capture(NULL, 0);
    err_ignore(code == OUTCOME_DONE ? ERR_OK : ERR_IO, "the folders keep the marks that they had");
}

void disk_loss_note_starts(const struct cluster *c, uint64_t procs)
{
    struct disk_look looks[PROCS_MAX + 1];
    disk_look_at(c, disk_look_cluster_id(c), procs, looks);

    uint64_t unmarked = 0;
    PROC_SET_EACH (id, procs) {
        const struct disk_case_facts *f = &looks[id.v].facts;
        if (f->has_run && !f->foreign) {
            disk_witness_note(c, topology_name(&c->topology, id), f->count);
        }
        if (f->mark == START_MARK_VALID && f->log_mark == START_MARK_MISSING) {
            unmarked |= proc_set_of(id);
        }
    }

    /* In a rolling upgrade, a node of 1.5.0 may have installed the carried state without a mark. */
    renew_if_possible(c, unmarked, unmarked);
}

/* Whether the folder may get a new mark as it is. If a node's log is gone, the mark stays, so that
 * the log still fits when the user puts it back. */
static bool takes_mark(const struct disk_look *look)
{
    const enum disk_case which = disk_case_of(&look->facts);
    const bool own = disk_look_loss(look) == NULL || which == DISK_CASE_ABSTAINS;
    return look->answered && own && !look->log_gone && look->unreadable == NULL;
}

static uint64_t taking_marks(const struct cluster *c, const struct disk_look looks[],
                             uint64_t procs)
{
    uint64_t takers = 0;
    PROC_SET_EACH (id, procs & script_disks(&c->topology)) {
        takers |= takes_mark(&looks[id.v]) ? proc_set_of(id) : 0;
    }
    return takers;
}

void disk_loss_note_stops(const struct cluster *c, uint64_t procs, uint64_t stopped)
{
    struct disk_look looks[PROCS_MAX + 1];
    disk_look_at(c, disk_look_cluster_id(c), procs & script_disks(&c->topology), looks);
    renew_if_possible(c, taking_marks(c, looks, procs), stopped);
}

/* -- Events and records. -- */

/* For a folder on this machine. */
static void restore_events(const struct cluster *c, const struct disk_look *look)
{
    const enum disk_case which = disk_case_of(&look->facts);
    const char *name = look->own.name;

    /* Its events may be all that shows the age of the folder, and they are about to be replaced. So
     * take its mark away, or, if it has none, leave its count of starts behind. */
    if (which == DISK_CASE_OLD && look->facts.mark == START_MARK_VALID && look->mark[0] != '\0') {
        char path[WORKDIR_PATH_MAX];
        workdir_proc_path(c, name, START_MARK_FILE, path, sizeof path);
        (void)unlink(path);
    } else if (which == DISK_CASE_OLD && !disk_case_is_copy(look->facts.mark)) {
        disk_witness_note(c, name, look->facts.count + 1);
    }

    if (!disk_case_effects(which).sets_all_aside && look->events_evicted) {
        disk_witness_readmit(c, name);
    }
    if (disk_case_effects(which).sets_all_aside && !look->only_log_foreign) {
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
        if (which == DISK_CASE_OLD || disk_case_effects(which).sets_all_aside) {
            err_ignore(workdir_write(late_path(c, id, path), "", 0),
                       "the copy then passes for current");
        }
    }
}

/* -- A recovery or a restore. -- */

int disk_loss_release(const struct cluster *c)
{
    struct disk_look looks[PROCS_MAX + 1];
    const uint64_t nodes = design_nodes(&c->topology);
    disk_look_at(c, disk_look_cluster_id(c), nodes, looks);

    PROC_SET_EACH (id, nodes) {
        char path[WORKDIR_PATH_MAX];
        released_path(c, topology_name(&c->topology, id), path);
        const bool without_log = disk_look_loss(&looks[id.v]) != NULL || looks[id.v].log_gone;
        if (without_log && workdir_write(path, "", 0) != ERR_OK) {
            return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
        }
    }
    return OUTCOME_DONE;
}

uint64_t disk_loss_released(const struct cluster *c)
{
    uint64_t released = 0;
    PROC_SET_EACH (id, design_nodes(&c->topology)) {
        released |= is_released(c, id) ? proc_set_of(id) : 0;
    }
    return released;
}

static bool is_only_voter_of_era(const struct cluster *c, struct proc_id id)
{
    char path[WORKDIR_PATH_MAX];
    struct raft_image carried;
    workdir_path(c, path, sizeof path, RAFT_IMAGE_CARRIED);
    if (raft_image_read(path, &carried) != ERR_OK) {
        return false; /* the node reports that */
    }

    const bool only = carried.members.voters == proc_set_of(id);
    raft_image_deinit(&carried);
    return only;
}

/* A survivor enters the new era only with a log (raft_era.h), so it gets its old one back. */
static int end_release(const struct cluster *c, struct proc_id id)
{
    struct disk_look look;
    TRY(disk_look_at_one(c, id, &look));

    if (!look.log_in_place && look.log_aside && is_only_voter_of_era(c, id)) {
        struct proc_folder_job job = {0};
        proc_folder_add(&job, PROC_FOLDER_REMOVE, WIPED_REACHED_FILE, NULL);
        proc_folder_add(&job, PROC_FOLDER_REMOVE, WIPED_OLD_LOG "/" IDENTITY_FILE, NULL);
        proc_folder_add(&job, PROC_FOLDER_MOVE, WIPED_OLD_LOG, DISK_LOOK_LOG);
        TRY(proc_folder_change(c, id, &job, "put the old log back"));
        TRY(start_mark_renew(c, proc_set_of(id), proc_set_of(id)));
    }

    struct proc_folder_job job = {0};
    proc_folder_add(&job, PROC_FOLDER_WRITE, WIPED_FIRST_FILE, "");
    proc_folder_add(&job, PROC_FOLDER_REMOVE, WIPED_ABSTAINS_FILE, NULL);
    TRY(proc_folder_change(c, id, &job, "let the node vote"));

    char path[WORKDIR_PATH_MAX];
    (void)unlink(released_path(c, look.own.name, path));
    return OUTCOME_DONE;
}

/* -- Starting. -- */

static void tell_loss(const struct disk_look *look)
{
    const enum disk_case which = disk_case_of(&look->facts);
    const char *part = look->only_log_foreign || which == DISK_CASE_OLD_LOG ? "log" : "folder";
    const char *name = look->own.name;

    char whose[IDENTITY_TEXT_LEN];
    if (which == DISK_CASE_EMPTY) {
        outcome_progress("%s has lost its disk, and starts with an empty one", name);
    } else if (which == DISK_CASE_OLD || which == DISK_CASE_OLD_LOG) {
        outcome_progress("the %s of %s is an old copy, so its disk counts as lost", part, name);
    } else if (which == DISK_CASE_STRAY) {
        outcome_progress("the folder of %s is not from this cluster's history, so its disk counts "
                         "as lost",
                         name);
    } else if (which == DISK_CASE_FOREIGN) {
        outcome_progress("the %s of %s is that of %s, so its disk counts as lost", part, name,
                         identity_describe(&look->stamp, &look->own, whose));
    }
}

static int set_aside(const struct cluster *c, struct proc_id id, const struct disk_look *look)
{
    const struct disk_case_effects effects = disk_case_effects(disk_case_of(&look->facts));
    char aside[IDENTITY_TEXT_LEN];
    char log[IDENTITY_TEXT_LEN + sizeof DISK_LOOK_LOG] = DISK_LOOK_LOG;
    struct proc_folder_job job = {0};
    if (effects.sets_all_aside) {
        identity_aside(look->facts.foreign ? &look->stamp : &look->own, tick_wall_us(), aside);
        snprintf(log, sizeof log, "%s/" DISK_LOOK_LOG, aside);
        outcome_progress("its files move to %s/%s", look->own.name, aside);
        proc_folder_add(&job, PROC_FOLDER_SWEEP, aside, WIPED_ABSTAINS_FILE);
    }

    /* A copy that was taken after an earlier loss has its best log aside already. */
    const bool done = effects.starts_old && look->facts.abstains && look->log_aside;
    if (effects.sets_log_aside && look->log_in_place && !done) {
        outcome_progress("its log moves to " WIPED_OLD_LOG ", where a recovery still finds it");
        proc_folder_add(&job, PROC_FOLDER_REMOVE, DISK_LOOK_JOINED, NULL);
        proc_folder_add(&job, PROC_FOLDER_MOVE, log, WIPED_OLD_LOG);
    } else if (effects.sets_log_aside && look->log_gone) {
        proc_folder_add(&job, PROC_FOLDER_REMOVE, DISK_LOOK_JOINED, NULL);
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

/* Until the count is written and the folder is marked, it counts as lost, and the next command
 * repeats this. */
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
    if (!backend_of(c)->away && (effects.follows_witness || look->events_evicted)) {
        TRY(script_disk(c, proc_set_of(id), "unmount"));
        restore_events(c, look);
    }

    if (effects.abstains != NULL && wiped_may_abstain(look->facts.kind)) {
        struct proc_folder_job job = {0};
        proc_folder_add(&job, PROC_FOLDER_WRITE, WIPED_ABSTAINS_FILE, effects.abstains);
        TRY(proc_folder_change(c, id, &job, "mark the loss"));
    }
    TRY(set_aside(c, id, look));
    return effects.follows_witness ? follow_witness(c, id, look) : OUTCOME_DONE;
}

static int check_readable(const struct cluster *c, const struct disk_look *look)
{
    if (look->unreadable == NULL) {
        return OUTCOME_DONE;
    }

    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, look->own.name, look->unreadable, path, sizeof path);
    return outcome_error(OUTCOME_IO,
                         "make it readable; or remove it, and the folder counts as an old copy",
                         "%s is empty or cannot be read, so the folder of %s may be an old copy",
                         backend_of(c)->away ? look->unreadable : path, look->own.name);
}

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

/* A process with an empty folder would make up an id of its own, and its peers would refuse it. */
static int restore_cluster_id(const struct cluster *c)
{
    if (disk_look_cluster_id(c) != 0) {
        return OUTCOME_DONE;
    }

    struct disk_plan *plan = disk_plan_new(c, false);
    const uint64_t id = plan->cluster_id;
    free(plan);
    return id != 0 ? keep_cluster_id(c, id) : OUTCOME_DONE;
}

/* Without this marker, a daemon takes the lack of a log or a database for a loss. */
static int declare_first_start(const struct cluster *c, struct proc_id id,
                               const struct disk_look *look)
{
    const enum proc_kind kind = look->facts.kind;
    const bool has_state = kind == PROC_NODE ? look->log_in_place : look->facts.has_log;

    struct proc_folder_job job = {0};
    if (wiped_may_abstain(kind) && !has_state && !look->log_gone &&
        disk_case_of(&look->facts) == DISK_CASE_SOUND) {
        proc_folder_add(&job, PROC_FOLDER_WRITE, WIPED_FIRST_FILE, "");
    }
    return proc_folder_change(c, id, &job, "declare the first start");
}

static int look_before_start(const struct cluster *c, struct proc_id id, struct disk_look *ret)
{
    TRY(disk_look_at_one(c, id, ret));
    if (!ret->answered) { /* a disk whose server has died hides the folder */
        TRY(script_disk(c, proc_set_of(id), "unmount"));
        TRY(disk_look_at_one(c, id, ret));
    }
    return OUTCOME_DONE;
}

/* For another machine, this is where its events are fetched to. */
static int make_folder_here(const struct cluster *c, struct proc_id id)
{
    char folder[WORKDIR_PATH_MAX];
    workdir_proc_path(c, topology_name(&c->topology, id), "", folder, sizeof folder);
    return access(folder, F_OK) != 0 && errno == ENOENT ? workdir_make_folder(folder)
                                                        : OUTCOME_DONE;
}

int disk_loss_prepare(const struct cluster *c, struct proc_id id, bool mark_sound,
                      proc_admit *admit)
{
    struct disk_look look;
    TRY(restore_cluster_id(c));
    TRY(look_before_start(c, id, &look));
    if (mark_sound) {
        TRY(check_readable(c, &look));
    }

    const bool newly_lost =
        disk_look_loss(&look) != NULL && disk_case_of(&look.facts) != DISK_CASE_ABSTAINS;
    if (newly_lost && admit != NULL) {
        TRY(admit(c, proc_set_of(id)));
    }

    TRY(make_folder_here(c, id));
    tell_loss(&look);
    TRY(carry_out(c, id, &look));
    if (newly_lost || (mark_sound && takes_mark(&look))) {
        const uint64_t marked = proc_set_of(id) & script_disks(&c->topology);
        TRY(start_mark_renew(c, marked, marked));
    }

    TRY(declare_first_start(c, id, &look));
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

/* The marks change last and at once, so an interrupted `up` leaves a copy that is still whole. */
static int accept_copy(const struct cluster *c, const struct disk_plan *plan)
{
    if (plan->adopts) {
        outcome_progress("the folders are those of another cluster (%016" PRIx64
                         "), so this one goes on from there",
                         plan->cluster_id);
    } else {
        outcome_progress("every folder is an old copy, so the cluster goes on from there");
    }

    PROC_SET_EACH (id, plan->restored) {
        const struct disk_look *look = &plan->at[id.v];
        TRY(carry_out(c, id, look));

        char line[IDENTITY_TEXT_LEN];
        struct proc_folder_job job = {0};
        if (look->facts.foreign) {
            proc_folder_add(&job, PROC_FOLDER_WRITE, IDENTITY_FILE,
                            identity_format(&look->own, line));
        }

        /* The copy of a running node has its files from several moments. */
        if (look->facts.kind == PROC_NODE) {
            proc_folder_add(&job, PROC_FOLDER_REMOVE, WIPED_REACHED_FILE, NULL);
        }
        TRY(proc_folder_change(c, id, &job, "stamp the folder"));
    }

    const struct proc_id node = proc_set_first(plan->restored & design_nodes(&c->topology));
    return start_mark_accept(c, plan->restored & script_disks(&c->topology), plan->at[node.v].mark);
}

int disk_loss_settle(const struct cluster *c, const struct disk_plan *plan)
{
    const uint64_t disks = script_disks(&c->topology);
    PROC_SET_EACH (id, disks) {
        TRY(check_readable(c, &plan->at[id.v]));
    }

    if (plan->restored != 0) {
        TRY(accept_copy(c, plan));
    }
    TRY(keep_cluster_id(c, plan->cluster_id));

    const uint64_t marked = taking_marks(c, plan->at, disks);
    return start_mark_renew(c, marked, marked);
}
