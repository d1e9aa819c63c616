#include "cluster/lab/host/disk_look.h"

#include "cluster/lab/host/backend.h"
#include "cluster/lab/host/proc_folder.h"
#include "cluster/lab/host/script.h"
#include "node/base/design.h"
#include "node/base/members.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"
#include "node/runtime/os/state.h"
#include "node/runtime/raft/raft_image.h"
#include "node/runtime/store/logger.h"

enum {
    COUNT,
    EVENTS,
    OUTPUT,
    STAMP,
    LOG_STAMP,
    ABSTAINS,
    LOG,
    OLD_LOG,
    OLD_STAMP,
    JOINED,
    RECORDS,
    FILES
};

static const struct proc_folder_file files[FILES] = {
    [COUNT] = {STATE_COUNT_FILE, IDENTITY_TEXT_LEN},
    [EVENTS] = {SPINE_FILE, DISK_WITNESS_TAIL},
    [OUTPUT] = {"log", 0},
    [STAMP] = {IDENTITY_FILE, IDENTITY_TEXT_LEN},
    [LOG_STAMP] = {IDENTITY_OF_LOG, IDENTITY_TEXT_LEN},
    [ABSTAINS] = {WIPED_ABSTAINS_FILE, EVENT_TEXT_LEN},
    [LOG] = {DISK_LOOK_LOG, 0},
    [OLD_LOG] = {WIPED_OLD_LOG, 0},
    [OLD_STAMP] = {WIPED_OLD_LOG "/" RAFT_STAMP_FILE, IDENTITY_TEXT_LEN},
    [JOINED] = {DISK_LOOK_JOINED, 0},
    [RECORDS] = {LOGGER_FILE, 0},
};

uint64_t disk_look_cluster_id(const struct cluster *c)
{
    struct identity of_cluster;
    err_ignore(identity_read(c->folder, IDENTITY_CLUSTER_FILE, &of_cluster),
               "the folders know the id too, and a daemon reports the error");
    return of_cluster.cluster;
}

/* A running process goes on logging, so the witness is asked before the folder. */
static struct disk_look ask_witness(const struct cluster *c, uint64_t cluster_id, struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    return (struct disk_look){.own = identity_of(cluster_id, p->name),
                              .facts = {.kind = p->kind,
                                        .has_run = disk_witness_starts(c, p->name) != 0,
                                        .introduced = disk_witness_exists(c, p->name),
                                        .reached = disk_witness_reached(c, p->name)}};
}

static void take_stamps(const struct proc_folder_view *v, struct disk_look *look)
{
    struct identity of_log;
    err_ignore(identity_parse(v->at[STAMP].text, &look->stamp), "its daemon refuses the folder");
    err_ignore(identity_parse(v->at[LOG_STAMP].text, &of_log), "likewise");

    look->facts.foreign = identity_is_foreign(&look->stamp, &look->own);
    if (!look->facts.foreign && identity_is_foreign(&of_log, &look->own)) {
        look->stamp = of_log;
        look->facts.foreign = true;
        look->only_log_foreign = true;
    }
}

/* Whether an edit, a recovery or a restore has made the carried state after the log with this
 * stamp. A recovery would then not use that log (stored_logs.h). */
static bool is_superseded(const struct cluster *c, const char *stamp_text)
{
    char path[WORKDIR_PATH_MAX];
    struct raft_stamp stamp;
    struct raft_image carried;
    workdir_path(c, path, sizeof path, RAFT_IMAGE_CARRIED);
    if (raft_stamp_parse(stamp_text, &stamp) != ERR_OK ||
        raft_image_read(path, &carried) != ERR_OK) {
        return false;
    }

    const bool earlier = stamp.generation < carried.stamp.generation;
    raft_image_deinit(&carried);
    return earlier;
}

/* Deinits the view. */
static void take_view(const struct cluster *c, struct proc_folder_view *v, struct disk_look *look)
{
    if (!v->answered) {
        *look = (struct disk_look){.log_aside = false};
        proc_folder_view_deinit(v);
        return;
    }

    /* Here the events may have been linked back into an empty folder. On another machine, systemd
     * takes the output. */
    struct disk_case_facts *f = &look->facts;
    f->empty = !v->at[COUNT].exists && !v->at[backend_of(c)->away ? EVENTS : OUTPUT].exists;
    f->count = disk_witness_count_of(v->at[COUNT].text);
    f->last = disk_witness_last_of(v->at[EVENTS].text, v->at[EVENTS].n);
    f->abstains = v->at[ABSTAINS].exists;

    /* A node that finds JOINED without a log refuses to start, and tells what to do. */
    f->has_log =
        f->kind == PROC_NODE ? v->at[LOG].exists || v->at[JOINED].exists : v->at[RECORDS].exists;
    look->log_in_place = v->at[LOG].exists;
    look->log_aside = v->at[OLD_LOG].exists;
    look->aside_superseded = f->abstains && is_superseded(c, v->at[OLD_STAMP].text);
    look->was_old = strcmp(v->at[ABSTAINS].text, WIPED_WHY_OLD) == 0;

    take_stamps(v, look);
    proc_folder_view_deinit(v);
}

void disk_look_at(const struct cluster *c, uint64_t cluster_id, uint64_t procs,
                  struct disk_look ret[PROCS_MAX + 1])
{
    PROC_SET_EACH (id, procs) {
        ret[id.v] = ask_witness(c, cluster_id, id);
    }

    struct proc_folder_view views[PROCS_MAX + 1];
    proc_folder_read(c, procs, files, FILES, views);
    PROC_SET_EACH (id, procs) {
        take_view(c, &views[id.v], &ret[id.v]);
    }
}

int disk_look_at_one(const struct cluster *c, struct proc_id id, struct disk_look *ret)
{
    *ret = ask_witness(c, disk_look_cluster_id(c), id);

    struct proc_folder_view view;
    TRY(proc_folder_read_one(c, id, files, FILES, &view));
    take_view(c, &view, ret);
    return OUTCOME_DONE;
}

/* -- All folders together. -- */

static uint64_t with_disks(const struct topology *t)
{
    uint64_t procs = 0;
    PROC_SET_EACH (id, proc_set_all(t)) {
        procs |= script_has_disk(topology_proc_of(t, id)) ? proc_set_of(id) : 0;
    }
    return procs;
}

/* The processes that have their own folders of the cluster with this id. */
static uint64_t stamped(const struct topology *t, const struct disk_look at[], uint64_t cluster_id)
{
    uint64_t procs = 0;
    PROC_SET_EACH (id, proc_set_all(t)) {
        const struct identity own = identity_of(cluster_id, topology_name(t, id));
        if (at[id.v].stamp.cluster != 0 && !identity_is_foreign(&at[id.v].stamp, &own)) {
            procs |= proc_set_of(id);
        }
    }
    return procs;
}

/* The id that most of these folders carry; 0 if none has a stamp. */
static uint64_t commonest_id(const struct topology *t, const struct disk_look at[], uint64_t procs)
{
    uint64_t best = 0;
    uint32_t most = 0;
    PROC_SET_EACH (id, procs) {
        const uint64_t its = at[id.v].stamp.cluster;
        const uint32_t n = its != 0 ? members_count(stamped(t, at, its) & procs) : 0;
        if (n > most) {
            most = n;
            best = its;
        }
    }
    return best;
}

/* The old folders, if no disk that has ever been used is newer; otherwise none. */
static uint64_t old_together(const struct topology *t, const struct disk_look at[])
{
    uint64_t old = 0, unused = 0;
    PROC_SET_EACH (id, proc_set_all(t)) {
        const struct disk_case_facts *f = &at[id.v].facts;
        old |= disk_case_of(f) == DISK_CASE_OLD ? proc_set_of(id) : 0;
        unused |= f->introduced && !f->has_run ? proc_set_of(id) : 0;
    }
    return (with_disks(t) & ~old & ~unused) == 0 ? old : 0;
}

/* A cluster takes the id of its folders if it has lost its own. It also does if those of its nodes
 * were put back from another, such as itself before `down --destroy`. */
void disk_look_at_all(const struct cluster *c, struct disk_look_whole *ret)
{
    const struct topology *t = &c->topology;
    const uint64_t own = disk_look_cluster_id(c);
    disk_look_at(c, own, proc_set_all(t), ret->at);

    /* In a cluster of 1.4, a fleet may be the only process that a later release has started. */
    const uint64_t of_disks = commonest_id(t, ret->at, with_disks(t));
    const uint64_t common = of_disks != 0 ? of_disks : commonest_id(t, ret->at, proc_set_all(t));
    const uint64_t theirs = stamped(t, ret->at, common);
    uint64_t ours = own != 0 ? stamped(t, ret->at, own) : 0;
    PROC_SET_EACH (id, proc_set_all(t)) {
        ours |= ret->at[id.v].only_log_foreign ? proc_set_of(id) : 0;
    }

    ret->adopts = own != 0 && common != 0 && (ours & design_nodes(t)) == 0 &&
                  members_majority(members_first(t), theirs);
    ret->cluster_id = own == 0 || ret->adopts ? common : own;
    if (ret->cluster_id != own) {
        disk_look_at(c, ret->cluster_id, proc_set_all(t), ret->at);
    }

    /* Only a node's folder holds something that the nodes of another cluster could contradict. */
    ret->restored = ret->adopts ? theirs | ours : old_together(t, ret->at);
    PROC_SET_EACH (id, ret->restored) {
        ret->at[id.v].facts.restored_with_all = true;
    }
}
