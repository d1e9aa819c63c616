#include "cluster/lab/lifecycle/rebuild.h"

#include "cluster/lab/breaking/break.h"
#include "cluster/lab/host/cluster_lock.h"
#include "cluster/lab/host/disk_loss.h"
#include "cluster/lab/host/machines.h"
#include "cluster/lab/host/proc.h"
#include "cluster/lab/host/slowdown.h"
#include "cluster/lab/host/state_copy.h"
#include "cluster/lab/state/stored_commit.h"
#include "cluster/lab/state/stored_state.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/roster.h"
#include "node/runtime/raft/raft_read.h"

#include <errno.h>
#include <unistd.h>

#define SURVEY_MS   1000
#define WAIT_MS     20000
#define POLL_MS     20
#define COPIES      5  /* a snapshot may be replaced while it is copied */
#define ROOM_MIB    8  /* for the copy of a log, the new state and the list of faults */
#define STARTS_LEAP 16 /* a node may have started this often in entries that are lost */

static uint64_t nodes_of(const struct rebuild *r)
{
    return design_nodes(&r->cluster->topology);
}

void rebuild_survey(struct rebuild *r)
{
    if (r->client == NULL) {
        return;
    }

    status_poll_run(r->client, r->cluster, SURVEY_MS * slowdown_of(&r->cluster->topology),
                    &r->status);
    r->answering = 0;
    PROC_SET_EACH (id, nodes_of(r)) {
        const struct cluster_status_proc *p = &r->status.procs[id.v - 1];
        if (p->state == CLUSTER_STATUS_UP) {
            r->answering |= proc_set_of(id);
            r->seen = registry_era_max(
                r->seen, (struct registry_era){.index = p->node.last, .term = p->node.term});
        }
    }
}

int rebuild_open(const struct cluster *c, struct rebuild *ret)
{
    *ret = (struct rebuild){.cluster = c};
    TRY(cluster_lock_take(c));
    ret->locked = true;

    TRY(stored_state_check_readable(c));
    if (!c->up || !workdir_running(&c->workdir, c->name)) {
        return stored_commit_resume(c);
    }

    /* A node that is taken for dead would not be stopped, and would go on in the old era. */
    PROC_SET_EACH (id, nodes_of(ret)) {
        TRY(proc_check_pid_file(c, topology_name(&c->topology, id)));
    }

    TRY(operator_open(c, &ret->client));
    break_settle(c);
    TRY(faults_check_readable(c, nodes_of(ret)));
    rebuild_survey(ret);
    return OUTCOME_DONE;
}

static void start_stopped(struct rebuild *r)
{
    char next[ADVICE_MAX] = "";
    tick_forget_interrupt();
    PROC_SET_EACH (id, r->stopped) {
        if (break_start(r->client, r->cluster, id, SERVICE_NONE) != OUTCOME_DONE) {
            text_add(next, sizeof next, "%srehome start %s", next[0] != '\0' ? "; " : "",
                     topology_name(&r->cluster->topology, id));
        }
    }

    outcome_done(next, "The registry is unchanged, %s.",
                 next[0] == '\0' ? "and the nodes that had answered run again"
                                 : "but nodes are still stopped");
}

void rebuild_close(struct rebuild *r)
{
    if (r->stopped != 0 && !r->committed) {
        start_stopped(r);
    }

    operator_close(&r->client);
    if (r->locked) {
        cluster_lock_release();
    }
}

/* Survey until `holds` is true. */
static int wait_until(struct rebuild *r,
                      bool (*holds)(const struct rebuild *, struct proc_id, uint64_t),
                      struct proc_id node, uint64_t index, const char *otherwise)
{
    const int64_t until_us =
        tick_now_us() + (int64_t)WAIT_MS * 1000 * slowdown_of(&r->cluster->topology);
    for (rebuild_survey(r); !holds(r, node, index); rebuild_survey(r)) {
        if (tick_interrupted()) {
            return outcome_error(OUTCOME_INTERRUPTED, "rehome raft", "interrupted: %s", otherwise);
        }
        if (tick_now_us() > until_us) {
            return outcome_error(OUTCOME_TIMEOUT, "rehome raft      rehome faults", "%s",
                                 otherwise);
        }
        tick_sleep_ms(POLL_MS);
    }
    return OUTCOME_DONE;
}

/* -- Taking the registry out. -- */

static bool has_snapshot(const struct rebuild *r, struct proc_id node, uint64_t index)
{
    return r->status.procs[node.v - 1].node.snapshot >= index;
}

static int copy_snapshot(const struct cluster *c, struct proc_id node, uint64_t index,
                         struct backup *ret)
{
    static const char *const files[] = {"raft/snapshot-*", "raft/metadata?", NULL};
    char copy[WORKDIR_PATH_MAX];
    char folder[WORKDIR_PATH_MAX + sizeof "/raft"];
    TRY(state_copy_take(c, node, files, copy));
    snprintf(folder, sizeof folder, "%s/raft", copy);

    char text[RAFT_READ_TEXT_LEN] = "";
    struct raft_read log;
    if (raft_read_folder(folder, &c->topology, text, &log) != ERR_OK) {
        return outcome_error(OUTCOME_IO, NULL, "%s", text);
    }

    const int code = log.image.index >= index
                         ? stored_backup_extract(c, &log.image, ret)
                         : outcome_error(OUTCOME_IO, NULL, "its newest snapshot is missing");
    raft_image_deinit(&log.image);
    return code;
}

int rebuild_extract_live(struct rebuild *r, struct proc_id node, struct backup *ret)
{
    static const struct msg order = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_SNAPSHOT};
    struct msg_op_done done = {0};
    TRY(operator_order(r->client, node, &order, WAIT_MS, &done));
    TRY(wait_until(r, has_snapshot, node, done.value, "the snapshot is not stored yet"));

    char why[STORED_LOGS_WHY_LEN] = "";
    int code = OUTCOME_IO;
    outcome_capture(why, sizeof why);
    for (uint32_t i = 0; i < COPIES && code != OUTCOME_DONE; i++) {
        code = copy_snapshot(r->cluster, node, done.value, ret);
    }
    outcome_capture(NULL, 0);
    state_copy_remove(r->cluster);

    if (code != OUTCOME_DONE) {
        return outcome_error(code == OUTCOME_EXISTS ? OUTCOME_IO : (enum outcome)code,
                             code == OUTCOME_EXISTS ? OUTCOME_MAKE_ROOM : "the same command again",
                             "cannot copy the snapshot of %s: %s",
                             topology_name(&r->cluster->topology, node), why);
    }
    return OUTCOME_DONE;
}

/* -- The three steps. -- */

int rebuild_stop(struct rebuild *r)
{
    const struct cluster *c = r->cluster;
    tick_catch_interrupts();
    if (r->client == NULL) {
        return OUTCOME_DONE;
    }

    if (workdir_lacks_room(c->folder, ROOM_MIB)) {
        return outcome_error(
            OUTCOME_IO, OUTCOME_MAKE_ROOM,
            "%s has less than %d MiB free, so the nodes might not start again. Nothing was changed",
            c->folder, ROOM_MIB);
    }

    PROC_SET_EACH (id, nodes_of(r)) {
        ASSERT(id.v <= PROCS_MAX);
        const bool answers = proc_set_has(r->answering, id);
        const bool silent = backend_of(c)->away && machines_is_silent(c, id);
        if (answers || (r->status.procs[id.v - 1].state != CLUSTER_STATUS_DOWN && !silent)) {
            struct fault f = break_process(c, id, SERVICE_NONE, answers ? FAULT_STOP : FAULT_CRASH);
            r->stopped |= r->answering & proc_set_of(id);
            TRY(break_make(r->client, c, &f));
        }
    }
    return OUTCOME_DONE;
}

static void fill(struct registry *first, const struct backup *content)
{
    for (uint32_t i = 0; i < content->forwards_n; i++) {
        (void)registry_era_forward(first, &content->forwards[i]);
    }
    for (uint32_t i = 0; i < content->settings_n; i++) {
        (void)registry_era_setting(first, &content->settings[i]);
    }
}

uint32_t rebuild_fit(const struct cluster *c, struct backup *content)
{
    const uint32_t offered = content->forwards_n + content->settings_n;
    struct registry *first = memory_new(1, sizeof *first);
    registry_init(first, &c->topology, (struct registry_watch){.changed = NULL});
    fill(first, content);

    content->forwards_n = first->forwards_n;
    content->settings_n = first->settings_n;
    memcpy(content->forwards, first->forwards, sizeof content->forwards);
    memcpy(content->settings, first->settings, sizeof content->settings);
    free(first);
    return offered - content->forwards_n - content->settings_n;
}

/* The highest numbers that can still be read anywhere. */
static int find_reached(const struct rebuild *r, const struct stored_logs *logs,
                        struct registry_era *ret)
{
    *ret = registry_era_max(r->seen, logs->carried);
    ret->term = max(ret->term, logs->term);
    PROC_SET_EACH (id, logs->read) {
        ret->index = max(ret->index, logs->ends[id.v]);
    }
    if (logs->newest.snapshot == NULL) {
        return OUTCOME_DONE;
    }

    struct backup *newest = memory_new(1, sizeof *newest);
    const int code = stored_backup_extract(r->cluster, &logs->newest, newest);
    *ret = registry_era_max(*ret, newest->reached);
    free(newest);
    return code;
}

static int commit(struct rebuild *r, const struct raft_image *image)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(r->cluster, path, sizeof path, RAFT_IMAGE_CARRIED);
    r->committed = raft_image_write(path, image) == ERR_OK;
    if (r->committed) {
        return OUTCOME_DONE;
    }
    const int code = outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);

    /* If only the sync of the folder has failed, the nodes will find the new file. */
    struct raft_image stored = {.snapshot = NULL};
    r->committed = raft_image_read(path, &stored) == ERR_OK && stored.index == image->index;
    raft_image_deinit(&stored);
    return code;
}

int rebuild_write(struct rebuild *r, const struct stored_logs *logs, struct members members,
                  const struct backup *content)
{
    const struct cluster *c = r->cluster;
    struct registry_era reached;
    TRY(find_reached(r, logs, &reached));
    reached = registry_era_max(reached, content->reached);
    if (reached.epoch > REGISTRY_ERA_EPOCH_MAX) {
        return outcome_error(OUTCOME_DATA, "rehome down --destroy",
                             "the epochs of the devices are used up");
    }
    if (tick_interrupted()) {
        return outcome_error(OUTCOME_INTERRUPTED, NULL,
                             "interrupted before the registry was replaced");
    }
    r->era = registry_era_after(reached);

    struct registry *first = memory_new(1, sizeof *first);
    registry_init(first, &c->topology, (struct registry_watch){.changed = NULL});
    registry_era_begin(first, r->era);
    fill(first, content);

    struct raft_image image = {
        .stamp = {.roster = roster_hash(&c->topology), .generation = logs->generation + 1},
        .term = r->era.term,
        .index = r->era.index,
        .epoch = r->era.epoch,
        .starts = max(logs->newest.starts, content->starts) + STARTS_LEAP,
        .members = members};
    raft_image_take(&image, first);
    free(first);

    const int code = commit(r, &image);
    raft_image_deinit(&image);
    TRY(code);
    return disk_loss_release(c);
}

static bool has_leader(const struct rebuild *r, struct proc_id any, uint64_t index)
{
    (void)any;
    const struct proc_id leader = r->status.leader;
    return proc_id_some(leader) && r->status.commit >= index &&
           r->status.procs[leader.v - 1].node.lease;
}

int rebuild_start(struct rebuild *r, struct members members, uint64_t nodes, bool wait)
{
    if (r->client == NULL) {
        return OUTCOME_DONE;
    }

    int code = OUTCOME_DONE;
    uint64_t running = nodes;
    PROC_SET_EACH (id, nodes) {
        const int started = break_start(r->client, r->cluster, id, SERVICE_NONE);
        if (started != OUTCOME_DONE) {
            code = started;
            running &= ~proc_set_of(id);
        }
    }

    if (!members_majority(members, running)) {
        return outcome_error((enum outcome)code, "rehome faults      rehome heal",
                             "the registry is replaced, but too few voters have started with it");
    }
    if (!wait) {
        return OUTCOME_DONE;
    }
    return wait_until(r, has_leader, (struct proc_id){0}, r->era.index,
                      "the registry is replaced, but no node leads yet");
}
