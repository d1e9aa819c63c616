#include "cluster/lab/state/stored_logs.h"

#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/state/state_copy.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/roster.h"
#include "node/base/wiped.h"
#include "node/runtime/os/state.h"
#include "node/runtime/raft/raft_disk.h"
#include "node/runtime/raft/raft_era.h"
#include "node/runtime/raft/raft_install.h"
#include "node/runtime/raft/raft_read.h"

#include <errno.h>

#define FOLDER   "raft"
#define JOINED   "joined"
#define LOAD_MIB 1 /* libraft writes test files into a folder that it loads */

struct reading {
    const struct cluster *cluster;
    uint64_t roster, cluster_id;
    uint64_t lost;             /* they abstain from their next start on, if not already */
    uint64_t restored;         /* their folders are a copy, which the next `up` would accept */
    uint64_t released;         /* they have not started since a recovery or restore freed them */
    uint64_t accepted;         /* their logs count although they abstain, and hold nothing */
    struct raft_image carried; /* of generation 0 if there is none */
    bool carried_counts;       /* a node would start with it */
    bool takes_strays;
    struct stored_logs *logs;
};

static int read_carried(struct reading *r)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(r->cluster, path, sizeof path, RAFT_IMAGE_CARRIED);
    const enum err err = raft_image_read(path, &r->carried);
    if (err != ERR_OK && err != ERR_UNKNOWN) {
        return outcome_error(outcome_of_file(err), NULL, "cannot read %s: %s", path,
                             err == ERR_IO ? strerror(errno) : err_text(err));
    }

    r->logs->generation = r->carried.stamp.generation;
    if (r->carried.stamp.roster != r->roster) {
        raft_image_deinit(&r->carried);
    }

    struct registry *registry = memory_new(1, sizeof *registry);
    registry_init(registry, &r->cluster->topology, (struct registry_watch){.changed = NULL});
    if (r->carried.snapshot != NULL && raft_image_restore(&r->carried, registry) == ERR_OK) {
        r->logs->carried = (struct registry_era){.index = r->carried.index,
                                                 .term = r->carried.term,
                                                 .epoch = registry_era_epoch(registry)};
    }
    free(registry);
    return OUTCOME_DONE;
}

/* The rule of Raft's elections. */
static bool is_newer(const struct raft_image *a, const struct raft_image *b)
{
    return a->term > b->term || (a->term == b->term && a->index > b->index);
}

/* Keep the image if it is the most up-to-date so far. The caller deinits what `image` holds
 * afterwards. */
static void offer(struct stored_logs *logs, struct raft_image *image)
{
    const struct raft_image best = logs->newest;
    logs->term = max(logs->term, image->term);

    if (is_newer(image, &best)) {
        logs->newest = *image;
        *image = best;
    }
}

/* The cause of a failure to load a copy, as state_copy_take would code it. libraft tells of a full
 * disk only in its text. */
static enum outcome blame(enum err err, const char *copy, const char *text)
{
    if (err != ERR_IO && err != ERR_MEMORY) {
        return OUTCOME_DATA;
    }
    if (strstr(text, " space ") != NULL || workdir_lacks_room(copy, LOAD_MIB)) {
        return OUTCOME_EXISTS;
    }
    return OUTCOME_IO;
}

/* The image stays without a snapshot if the folder holds no entry. */
static int load(const struct reading *r, const char *copy, const char *folder,
                struct raft_read *ret)
{
    char text[RAFT_READ_TEXT_LEN];
    *ret = (struct raft_read){.image.snapshot = NULL};
    const enum err err = raft_read_folder(folder, &r->cluster->topology, text, ret);
    if (err == ERR_OK || err == ERR_UNKNOWN) {
        return OUTCOME_DONE;
    }

    /* The text begins with the path of the copy, which would mislead. */
    const size_t skip = min(strlen(copy) + 1, strlen(text));
    return outcome_error(blame(err, copy, text + skip), NULL, "%s", text + skip);
}

static void take(struct stored_logs *logs, struct proc_id id, struct raft_read *log)
{
    logs->term = max(logs->term, log->current_term);
    logs->ends[id.v] = log->image.index;
    logs->terms[id.v] = log->image.term;
    offer(logs, &log->image);
    raft_image_deinit(&log->image);
}

static int read_log(struct reading *r, struct proc_id id, const char *copy, const char *folder)
{
    struct raft_read log;
    TRY(load(r, copy, folder, &log));
    if (log.image.snapshot == NULL) {
        r->logs->empty |= proc_set_of(id);
        return OUTCOME_DONE;
    }

    r->logs->read |= proc_set_of(id);
    take(r->logs, id, &log);
    return OUTCOME_DONE;
}

static void note_outdated(struct reading *r, struct proc_id id, const char *folder)
{
    r->logs->outdated |= proc_set_of(id);
    r->logs->stamps[id.v] = (struct raft_stamp){.roster = r->roster};
    err_ignore(raft_stamp_read(folder, &r->logs->stamps[id.v]), "a log without one is adopted");
}

/* The node would start with the carried state. An emptied one may have acknowledged entries since,
 * so it is no part of a majority. */
static int count_carried(struct reading *r, struct proc_id id, const char *folder, bool has_vote)
{
    r->carried_counts = true;
    if (has_vote) {
        note_outdated(r, id, folder);
        r->logs->read |= proc_set_of(id);
        r->logs->ends[id.v] = r->carried.index;
        r->logs->terms[id.v] = r->carried.term;
    } else {
        r->logs->empty |= proc_set_of(id);
    }
    return OUTCOME_DONE;
}

/* A node would set a stranger's log aside, and begin with none. */
static bool is_foreign(struct reading *r, struct proc_id id, const char *copy)
{
    static const char *const stamps[] = {IDENTITY_FILE, IDENTITY_OF_LOG};
    const struct identity own =
        identity_of(r->cluster_id, topology_name(&r->cluster->topology, id));

    for (size_t i = 0; i < sizeof stamps / sizeof stamps[0]; i++) {
        char whose[IDENTITY_TEXT_LEN];
        struct identity stamp;
        if (identity_read(copy, stamps[i], &stamp) == ERR_OK && identity_is_foreign(&stamp, &own)) {
            snprintf(r->logs->why[id.v], STORED_LOGS_WHY_LEN, "its log is a copy of that of %s",
                     identity_describe(&stamp, &own, whose));
            return true;
        }
    }
    return false;
}

/* Decide as the node would at its start (node/main/node_state.c). */
static int read_node(struct reading *r, struct proc_id id)
{
    static const char *const files[] = {JOINED,
                                        WIPED_ABSTAINS_FILE,
                                        RAFT_ERA_MARKER "*",
                                        FOLDER "/*",
                                        FOLDER RAFT_INSTALL_NEW "/*",
                                        FOLDER RAFT_INSTALL_OLD "/*",
                                        IDENTITY_FILE,
                                        NULL};
    char copy[WORKDIR_PATH_MAX];
    char folder[WORKDIR_PATH_MAX + sizeof FOLDER];
    TRY(state_copy_take(r->cluster, id, files, copy));
    snprintf(folder, sizeof folder, "%s/" FOLDER, copy);
    if (raft_install_resume(folder) != ERR_OK) {
        return outcome_errno(OUTCOME_EXISTS, errno, "cannot write in %s", copy);
    }

    if (is_foreign(r, id, copy)) {
        return count_carried(r, id, folder, false);
    }

    /* The log of a node that abstains may lack entries that it has acknowledged. */
    if (state_marker_exists(copy, WIPED_ABSTAINS_FILE) || proc_set_has(r->lost, id)) {
        r->logs->abstaining |= proc_set_of(id);
    }
    const bool abstains = proc_set_has(r->logs->abstaining & ~r->accepted, id);
    const bool has_vote = raft_disk_has_vote(folder) && !abstains;
    const struct raft_era_node node = {.topology = &r->cluster->topology,
                                       .self = id,
                                       .state_dir = copy,
                                       .folder = folder,
                                       .joined = state_marker_exists(copy, JOINED)};
    if (raft_era_is_due(&node, &r->carried)) {
        return count_carried(r, id, folder, has_vote);
    }
    if (!has_vote && node.joined && !abstains) {
        return outcome_error(OUTCOME_DATA, NULL, "its log is gone");
    }

    struct raft_stamp stamp = {.roster = r->roster};
    const enum err err = has_vote ? raft_stamp_read(folder, &stamp) : ERR_UNKNOWN;
    if (err != ERR_OK && err != ERR_UNKNOWN) {
        return outcome_error(outcome_of_file(err), NULL, FOLDER "/" RAFT_STAMP_FILE ": %s",
                             err_text(err));
    }
    r->logs->generation = max(r->logs->generation, stamp.generation);

    if (r->carried.epoch == 0 && stamp.generation < r->carried.stamp.generation) {
        return count_carried(r, id, folder, has_vote);
    }
    if (!has_vote) {
        r->logs->empty |= proc_set_of(id);
        return OUTCOME_DONE;
    }
    if (stamp.roster != r->roster) {
        return outcome_error(OUTCOME_DATA, NULL, "its log was not written under the kept topology");
    }
    return read_log(r, id, copy, folder);
}

static bool is_stray(const struct reading *r, struct proc_id id, const char *folder)
{
    char mark[START_MARK_LEN];
    (void)state_marker_read(folder, START_MARK_FILE, mark, sizeof mark);

    json_t *marks = start_mark_peek(r->cluster);
    const enum start_mark age =
        start_mark_judge(marks, topology_name(&r->cluster->topology, id), mark);
    json_decref(marks);
    return age == START_MARK_UNKNOWN || age == START_MARK_MISSING;
}

/* Load a log of a node that abstains, unless the carried state is newer or of another roster. */
static int load_old(const struct reading *r, struct proc_id id, const char *copy, const char *name,
                    struct raft_read *ret)
{
    char folder[WORKDIR_PATH_MAX + sizeof WIPED_OLD_LOG];
    snprintf(folder, sizeof folder, "%s/%s", copy, name);

    struct raft_stamp stamp = {.roster = r->roster};
    const enum err err = raft_stamp_read(folder, &stamp);
    const bool fits = (err == ERR_OK || err == ERR_UNKNOWN) && stamp.roster == r->roster;
    if (!fits || !raft_disk_has_vote(folder)) {
        return OUTCOME_DONE;
    }
    if (is_stray(r, id, folder)) {
        r->logs->stray |= proc_set_of(id);
        if (!r->takes_strays) {
            return OUTCOME_DONE;
        }
    }
    TRY(load(r, copy, folder, ret));

    /* An empty node begins with one entry, or with the carried state. */
    const struct raft_image first = {.term = max(r->carried.term, UINT64_C(1)),
                                     .index = max(r->carried.index, UINT64_C(1))};
    if (!is_newer(&ret->image, &first)) {
        raft_image_deinit(&ret->image);
    }
    return OUTCOME_DONE;
}

/* Take the better of the log in place and the one that was set aside. */
static int read_old(struct reading *r, struct proc_id id)
{
    static const char *const files[] = {FOLDER "/*", WIPED_OLD_LOG "/*", NULL};
    char copy[WORKDIR_PATH_MAX];
    TRY(state_copy_take(r->cluster, id, files, copy));

    struct raft_read in_place = {.image.snapshot = NULL}, aside = in_place;
    const int of_aside = load_old(r, id, copy, WIPED_OLD_LOG, &aside);
    const int of_in_place = load_old(r, id, copy, FOLDER, &in_place);
    const bool is_aside = is_newer(&aside.image, &in_place.image);
    struct raft_read *best = is_aside ? &aside : &in_place;
    if (best->image.snapshot == NULL) {
        return of_aside != OUTCOME_DONE ? of_aside : of_in_place;
    }

    r->logs->old |= proc_set_of(id);
    r->logs->aside |= is_aside ? proc_set_of(id) : 0;
    take(r->logs, id, best);
    raft_image_deinit(&in_place.image);
    raft_image_deinit(&aside.image);
    return OUTCOME_DONE;
}

static int read_each(struct reading *r, uint64_t nodes,
                     int (*read_one)(struct reading *, struct proc_id))
{
    PROC_SET_EACH (id, nodes) {
        outcome_capture(r->logs->why[id.v], STORED_LOGS_WHY_LEN);
        const int code = read_one(r, id);
        outcome_capture(NULL, 0);

        if (code == OUTCOME_EXISTS) {
            return outcome_error(OUTCOME_IO, OUTCOME_MAKE_ROOM,
                                 "the log of %s is read from a copy, which cannot be made: %s",
                                 topology_name(&r->cluster->topology, id), r->logs->why[id.v]);
        }
        if (code == OUTCOME_IO) {
            r->logs->unreadable |= proc_set_of(id);
        } else if (code != OUTCOME_DONE && code != OUTCOME_DATA) {
            r->logs->unreached |= proc_set_of(id);
        }
    }
    return OUTCOME_DONE;
}

static int read_nodes(struct reading *r, uint64_t nodes)
{
    TRY(read_carried(r));
    TRY(read_each(r, nodes, read_node));
    if (members_majority(r->logs->newest.members, r->logs->read & ~r->logs->abstaining)) {
        return OUTCOME_DONE;
    }
    TRY(read_each(r, r->logs->abstaining, read_old));
    if (proc_id_some(stored_logs_best(r->logs))) {
        return OUTCOME_DONE;
    }

    r->takes_strays = true;
    return read_each(r, r->logs->stray, read_old);
}

int stored_logs_read(const struct cluster *c, struct stored_logs **ret)
{
    return stored_logs_read_some(c, design_nodes(&c->topology), 0, ret);
}

static void look_at_folders(struct reading *r, uint64_t nodes)
{
    const struct cluster *c = r->cluster;
    r->released = disk_loss_released(c);
    if (workdir_running(&c->workdir, c->name)) {
        r->cluster_id = disk_look_cluster_id(c);
        r->lost = disk_loss_find(c, nodes) & ~r->released;
        return;
    }

    /* A stopped cluster may be about to take the id of its folders. */
    struct disk_plan *plan = disk_plan_new(c, true);
    r->cluster_id = plan->cluster_id;
    r->lost = plan->lost & ~r->released;
    r->restored = plan->restored;
    free(plan);
}

/* A released node has acknowledged nothing in the new era, so it is current even without a log. */
static uint64_t current_nodes(const struct reading *r)
{
    const struct stored_logs *logs = r->logs;
    const uint64_t unstarted = r->carried_counts ? r->released & (logs->read | logs->empty) : 0;
    return (logs->read & ~logs->abstaining & ~r->restored) | unstarted;
}

int stored_logs_read_some(const struct cluster *c, uint64_t nodes, uint64_t accepted,
                          struct stored_logs **ret)
{
    struct reading r = {.cluster = c,
                        .roster = roster_hash(&c->topology),
                        .accepted = accepted,
                        .logs = memory_new(1, sizeof *r.logs)};
    look_at_folders(&r, nodes);

    const int code = read_nodes(&r, nodes);
    state_copy_remove(c);
    if (code != OUTCOME_DONE) {
        raft_image_deinit(&r.carried);
        stored_logs_free(&r.logs);
        return code;
    }

    /* A node that was removed earlier is in no log's registry any more. */
    const uint64_t starts = r.carried.starts;
    if (r.carried_counts) {
        offer(r.logs, &r.carried);
    }
    r.logs->newest.starts = max(r.logs->newest.starts, starts);
    r.logs->current = current_nodes(&r);

    raft_image_deinit(&r.carried);
    *ret = r.logs;
    return OUTCOME_DONE;
}

void stored_logs_free(struct stored_logs **logs)
{
    raft_image_deinit(&(*logs)->newest);
    free(*logs);
    *logs = NULL;
}

bool stored_logs_hold_all(const struct stored_logs *logs)
{
    return members_majority(logs->newest.members, logs->current);
}

bool stored_logs_complete(const struct stored_logs *logs, const struct topology *t)
{
    return members_majority(logs->newest.members, logs->read) ||
           (logs->read | logs->empty) == design_nodes(t);
}

struct proc_id stored_logs_best(const struct stored_logs *logs)
{
    struct proc_id best = {0};
    PROC_SET_EACH (id, (logs->read & ~logs->abstaining) | logs->old) {
        const struct raft_image its = {.term = logs->terms[id.v], .index = logs->ends[id.v]};
        const struct raft_image so_far = {.term = logs->terms[best.v], .index = logs->ends[best.v]};
        if (members_of(logs->newest.members, id) != MEMBERSHIP_SPARE && is_newer(&its, &so_far)) {
            best = id;
        }
    }
    return best;
}

const char *stored_logs_reasons(const struct stored_logs *logs, const struct topology *t,
                                uint64_t nodes, char ret[STORED_LOGS_REASONS_LEN])
{
    ret[0] = '\0';
    PROC_SET_EACH (id, nodes) {
        if (logs->why[id.v][0] != '\0') {
            text_add(ret, STORED_LOGS_REASONS_LEN, "%s%s: %s", ret[0] != '\0' ? "; " : "",
                     topology_name(t, id), logs->why[id.v]);
        }
    }
    return ret;
}

int stored_logs_refuse(const struct stored_logs *logs, const struct topology *t, uint64_t nodes)
{
    char reasons[STORED_LOGS_REASONS_LEN];
    if ((nodes & logs->unreadable) != 0) {
        return outcome_error(OUTCOME_IO,
                             "make it readable, or move its folder aside if it is lost for good",
                             "a log that may be sound cannot be read (%s)",
                             stored_logs_reasons(logs, t, nodes & logs->unreadable, reasons));
    }
    if ((nodes & logs->unreached) != 0) {
        return outcome_error(OUTCOME_UNREACHABLE, "bring the machine back, and repeat the command",
                             "a log that may be sound is out of reach (%s)",
                             stored_logs_reasons(logs, t, nodes & logs->unreached, reasons));
    }
    return OUTCOME_DONE;
}

bool stored_logs_warn_of_old_era(const struct cluster *c, const struct cluster_status *s)
{
    char path[WORKDIR_PATH_MAX];
    struct raft_image carried = {.snapshot = NULL};
    workdir_path(c, path, sizeof path, RAFT_IMAGE_CARRIED);
    if (!proc_id_some(s->leader) || raft_image_read(path, &carried) != ERR_OK) {
        return false;
    }

    const bool old = carried.epoch != 0 && s->procs[s->leader.v - 1].node.last < carried.index;
    raft_image_deinit(&carried);
    if (old) {
        outcome_progress("%s leads an era that is over: it has not heard of the last recovery or "
                         "restore, and what it commits will be lost",
                         topology_name(&c->topology, s->leader));
    }
    return old;
}
