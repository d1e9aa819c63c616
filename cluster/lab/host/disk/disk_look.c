#include "cluster/lab/host/disk/disk_look.h"

#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/process/proc_folder.h"
#include "node/base/proc_set.h"
#include "node/base/wiped.h"
#include "node/runtime/os/state.h"
#include "node/runtime/store/logger.h"

enum {
    COUNT,
    EVENTS,
    EVICTED,
    OUTPUT,
    STAMP,
    LOG_STAMP,
    MARK,
    LOG_MARK,
    ABSTAINS,
    WIPED,
    LOG,
    VOTE_1,
    VOTE_2,
    OLD_LOG,
    JOINED,
    RECORDS,
    FILES
};

static const struct proc_folder_file files[FILES] = {
    [COUNT] = {STATE_COUNT_FILE, IDENTITY_TEXT_LEN},
    [EVENTS] = {SPINE_FILE, DISK_WITNESS_TAIL},
    [EVICTED] = {SPINE_FILE DISK_WITNESS_EVICTED, 0},
    [OUTPUT] = {"log", 0},
    [STAMP] = {IDENTITY_FILE, IDENTITY_TEXT_LEN},
    [LOG_STAMP] = {IDENTITY_OF_LOG, IDENTITY_TEXT_LEN},
    [MARK] = {START_MARK_FILE, START_MARK_LEN - 1},
    [LOG_MARK] = {START_MARK_OF_LOG, START_MARK_LEN - 1},
    [ABSTAINS] = {WIPED_ABSTAINS_FILE, 0},
    [WIPED] = {WIPED_FILE, 0},
    [LOG] = {DISK_LOOK_LOG, 0},
    [VOTE_1] = {DISK_LOOK_LOG "/metadata1", 0},
    [VOTE_2] = {DISK_LOOK_LOG "/metadata2", 0},
    [OLD_LOG] = {WIPED_OLD_LOG, 0},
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
    return (struct disk_look){.answered = true,
                              .own = identity_of(cluster_id, p->name),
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

    look->facts.stamped = look->stamp.cluster != 0;
    look->facts.foreign = identity_is_foreign(&look->stamp, &look->own);
    if (!look->facts.foreign && identity_is_foreign(&of_log, &look->own)) {
        look->stamp = of_log;
        look->facts.foreign = true;
        look->only_log_foreign = true;
    }
}

/* A disk with a fault may fail a read, which says nothing about the age of the folder. */
static enum start_mark judge_mark(const json_t *marks, const struct proc_folder_view *v, int file,
                                  struct disk_look *look)
{
    if (v->at[file].exists && v->at[file].n == 0) {
        look->unreadable = files[file].name;
        return START_MARK_NEVER;
    }
    return start_mark_judge(marks, look->own.name, v->at[file].text);
}

static void take_log(const json_t *marks, const struct proc_folder_view *v, struct disk_look *look)
{
    look->log_in_place = v->at[VOTE_1].exists || v->at[VOTE_2].exists;
    look->log_aside = v->at[OLD_LOG].exists;
    look->log_gone = v->at[JOINED].exists && !look->log_in_place;

    /* Until the node has voted, only its mark tells the Raft folder from one that was emptied. */
    const int sign = look->facts.mark == START_MARK_NEVER ? LOG : LOG_MARK;
    look->facts.has_log = look->log_in_place || look->log_gone || v->at[sign].exists;

    if (look->log_in_place) {
        look->facts.log_is_behind = v->log_is_behind;
        look->facts.log_mark = judge_mark(marks, v, LOG_MARK, look);
        look->marks_differ = strcmp(v->at[LOG_MARK].text, look->mark) != 0;
    }
}

/* Deinits the view. */
static void take_view(const struct cluster *c, const json_t *marks, struct proc_folder_view *v,
                      struct disk_look *look)
{
    if (!v->answered) {
        *look = (struct disk_look){.answered = false};
        proc_folder_view_deinit(v);
        return;
    }

    /* Here the events may have been linked back into an empty folder. On another machine, systemd
     * takes the output. */
    struct disk_case_facts *f = &look->facts;
    f->empty = !v->at[COUNT].exists && !v->at[backend_of(c)->away ? EVENTS : OUTPUT].exists;
    f->count = disk_witness_count_of(v->at[COUNT].text);
    f->abstains = v->at[ABSTAINS].exists;

    look->events_evicted = v->at[EVICTED].exists;
    if (!look->events_evicted) {
        f->last = disk_witness_last_of(v->at[EVENTS].text, v->at[EVENTS].n);
    }

    snprintf(look->mark, sizeof look->mark, "%s", v->at[MARK].text);
    f->mark = judge_mark(marks, v, MARK, look);
    if (f->kind == PROC_NODE) {
        take_log(marks, v, look);
    } else {
        f->has_log = v->at[RECORDS].exists;
    }

    take_stamps(v, look);

    /* A command that was killed has begun to prepare the empty folder. */
    f->empty = f->empty || (v->at[WIPED].exists && f->mark == START_MARK_MISSING && !f->stamped);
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

    json_t *marks = start_mark_peek(c);
    PROC_SET_EACH (id, procs) {
        take_view(c, marks, &views[id.v], &ret[id.v]);
    }
    json_decref(marks);
}

int disk_look_at_one(const struct cluster *c, struct proc_id id, struct disk_look *ret)
{
    *ret = ask_witness(c, disk_look_cluster_id(c), id);

    json_t *marks = NULL;
    TRY(start_mark_load(c, &marks));

    struct proc_folder_view view;
    const int code = proc_folder_read_one(c, id, files, FILES, &view);
    if (code == OUTCOME_DONE) {
        take_view(c, marks, &view, ret);
    }
    json_decref(marks);
    return code;
}

const char *disk_look_loss(const struct disk_look *look)
{
    return disk_case_effects(disk_case_of(&look->facts)).lost;
}
