#include "cluster/lab/lifecycle/rebuild.h"

#include "cluster/lab/breaking/break.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/host/workdir/cluster_lock.h"
#include "cluster/lab/state/state_copy.h"
#include "cluster/lab/state/stored_commit.h"
#include "cluster/lab/state/stored_state.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/question.h"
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
#define SNAPSHOT_MS 2000 /* for each step; the logs can be read instead */
#define POLL_MS     20
#define COPIES      5  /* a snapshot may be replaced while it is copied */
#define ROOM_MIB    8  /* for the copy of a log, the new state and the list of faults */
#define STARTS_LEAP 16 /* a node may have started this often in entries that are lost */

#define NO_LEADER "the registry is replaced, but no node leads yet"

static uint64_t nodes_of(const struct rebuild *r)
{
    return design_nodes(&r->cluster->topology);
}

static uint64_t find_stalled(const struct rebuild *r)
{
    struct faults all;
    uint64_t stalled = 0;
    (void)faults_read(r->cluster, &all);
    for (uint32_t i = 0; i < all.n; i++) {
        const struct fault *f = &all.at[i];
        stalled |= f->kind == FAULT_DISK_STALL ? faults_affected(&r->cluster->topology, f) : 0;
    }

    faults_free(&all);
    return stalled & nodes_of(r);
}

void rebuild_survey(struct rebuild *r)
{
    if (r->client == NULL) {
        return;
    }

    r->stalled = find_stalled(r);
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

    TRY(operator_open(c, &ret->client));
    break_settle(c);
    rebuild_survey(ret);
    return OUTCOME_DONE;
}

int rebuild_confirm(struct rebuild *r, const char *question)
{
    const struct cluster *c = r->cluster;
    r->locked = false;
    cluster_lock_release();
    if (!question_confirm(question)) {
        return outcome_error(OUTCOME_NO, NULL, "nothing was changed");
    }

    TRY(cluster_lock_take(c));
    r->locked = true;
    if (r->client == NULL && c->up && workdir_running(&c->workdir, c->name)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status",
                             "processes of '%s' were started meanwhile. Nothing was changed",
                             c->name);
    }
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

/* Survey until `holds` is true. false: the time is over, or the command was interrupted. */
static bool wait_until(struct rebuild *r, bool (*holds)(const struct rebuild *, uint64_t, uint64_t),
                       uint64_t nodes, uint64_t index, uint32_t within_ms)
{
    const int64_t until_us =
        tick_now_us() + (int64_t)within_ms * 1000 * slowdown_of(&r->cluster->topology);
    for (rebuild_survey(r); !holds(r, nodes, index); rebuild_survey(r)) {
        if (tick_interrupted() || tick_now_us() > until_us) {
            return false;
        }
        tick_sleep_ms(POLL_MS);
    }
    return true;
}

/* -- Taking the registry out. -- */

/* If a majority is still in the leader's term, no other leader can have acknowledged a write. */
static bool has_confirmed_leader(const struct rebuild *r)
{
    const struct cluster_status *s = &r->status;
    if (!proc_id_some(s->leader) || stored_logs_warn_of_old_era(r->cluster, s)) {
        return false;
    }

    const struct msg_op_node_status *leader = &s->procs[s->leader.v - 1].node;
    uint64_t in_term = 0;
    PROC_SET_EACH (id, r->answering) {
        const struct msg_op_node_status *n = &s->procs[id.v - 1].node;
        in_term |= n->term == leader->term && !n->abstains ? proc_set_of(id) : 0;
    }
    return members_majority(s->members, in_term);
}

static uint64_t having_applied(const struct rebuild *r, uint64_t nodes, uint64_t index)
{
    uint64_t having = 0;
    PROC_SET_EACH (id, nodes & r->answering) {
        having |= r->status.procs[id.v - 1].node.applied >= index ? proc_set_of(id) : 0;
    }
    return having;
}

static bool one_has_applied(const struct rebuild *r, uint64_t nodes, uint64_t index)
{
    return having_applied(r, nodes, index) != 0;
}

/* A node exits if it cannot write its snapshot. */
static bool has_snapshot_or_is_gone(const struct rebuild *r, uint64_t node, uint64_t index)
{
    return (r->answering & node) == 0 ||
           r->status.procs[proc_set_first(node).v - 1].node.snapshot >= index;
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

static bool take_snapshot(struct rebuild *r, struct proc_id node, uint64_t index,
                          struct backup *ret)
{
    static const struct msg order = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_SNAPSHOT};
    if (operator_order(r->client, node, &order, SNAPSHOT_MS, NULL) != OUTCOME_DONE ||
        !wait_until(r, has_snapshot_or_is_gone, proc_set_of(node), index, SNAPSHOT_MS)) {
        return false;
    }

    int code = OUTCOME_IO;
    for (uint32_t i = 0; i < COPIES && code != OUTCOME_DONE; i++) {
        code = copy_snapshot(r->cluster, node, index, ret);
    }
    state_copy_remove(r->cluster);
    return code == OUTCOME_DONE;
}

bool rebuild_extract_live(struct rebuild *r, struct backup *ret)
{
    if (r->client == NULL || !has_confirmed_leader(r)) {
        return false;
    }

    /* A new leader has every acknowledged write in its log, but may not know yet that it is
     * committed. */
    const struct proc_id leader = r->status.leader;
    const uint64_t index = r->status.procs[leader.v - 1].node.last;
    const uint64_t sound = r->answering & ~faults_on_disks(r->cluster);
    if (sound == 0 || !wait_until(r, one_has_applied, sound, index, SNAPSHOT_MS)) {
        return false;
    }

    const uint64_t ready = having_applied(r, sound, index);
    const struct proc_id node = proc_set_has(ready, leader) ? leader : proc_set_first(ready);
    char unsaid[1];
    outcome_capture(unsaid, sizeof unsaid);
    const bool taken = take_snapshot(r, node, index, ret);
    outcome_capture(NULL, 0);
    return taken;
}

int rebuild_read_logs(const struct rebuild *r, uint64_t nodes, uint64_t accepted,
                      struct stored_logs **ret)
{
    TRY(stored_logs_read_some(r->cluster, nodes & ~r->stalled, accepted, ret));
    PROC_SET_EACH (id, nodes & r->stalled) {
        (*ret)->unreached |= proc_set_of(id);
        snprintf((*ret)->why[id.v], STORED_LOGS_WHY_LEN, "its disk is stalled");
    }
    return OUTCOME_DONE;
}

int rebuild_refuse_stalled(const struct rebuild *r, uint64_t nodes)
{
    char names[MEMBERS_NAMES_LEN];
    if ((nodes & r->stalled) == 0) {
        return OUTCOME_DONE;
    }
    return outcome_error(OUTCOME_TIMEOUT, "rehome faults      rehome heal",
                         "this needs a node whose disk is stalled (%s). Nothing was changed",
                         members_names(&r->cluster->topology, nodes & r->stalled, names));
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

    /* A node that is taken for dead would not be stopped, and would go on in the old era. */
    PROC_SET_EACH (id, nodes_of(r)) {
        TRY(proc_check_pid_file(c, topology_name(&c->topology, id)));
    }

    PROC_SET_EACH (id, nodes_of(r) & ~r->stalled) {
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

static bool has_leader(const struct rebuild *r, uint64_t, uint64_t index)
{
    const struct proc_id leader = r->status.leader;
    return proc_id_some(leader) && r->status.commit >= index &&
           r->status.procs[leader.v - 1].node.lease;
}

int rebuild_start(struct rebuild *r, struct members members, uint64_t nodes, bool wait)
{
    if (r->client == NULL) {
        return OUTCOME_DONE;
    }

    int code = OUTCOME_UNREACHABLE;
    uint64_t running = nodes & ~r->stalled;
    PROC_SET_EACH (id, nodes & ~r->stalled) {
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
    if (!wait || wait_until(r, has_leader, 0, r->era.index, WAIT_MS)) {
        return OUTCOME_DONE;
    }
    if (tick_interrupted()) {
        return outcome_error(OUTCOME_INTERRUPTED, "rehome raft", "interrupted: " NO_LEADER);
    }
    return outcome_error(OUTCOME_TIMEOUT, "rehome raft      rehome faults", NO_LEADER);
}
