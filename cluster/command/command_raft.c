/* raft: show the nodes' Raft state, log and elections; change the leader and the members. */
#include "cluster/command/command.h"
#include "cluster/command/raft_backup.h"
#include "cluster/command/raft_rescue.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/breaking/former_members.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/operator/membership.h"
#include "cluster/lab/query/label.h"
#include "cluster/lab/query/raft_log.h"
#include "cluster/lab/query/raft_show.h"
#include "cluster/lab/query/raft_trace.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/doubt.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ORDER_MS   10000
#define NOTICE_MS  200 /* with --no-wait, how long to wait for a refusal */
#define POLL_MS    10
#define LOG_TAIL   20
#define TRACE_TAIL 100

#define ACTIONS \
    "log|trace|members|snapshot|timeout|transfer|add|remove|promote|demote|recover|backup|restore"
enum action {
    LOG,
    TRACE,
    MEMBERS,
    SNAPSHOT,
    TIMEOUT,
    TRANSFER,
    ADD,
    REMOVE,
    PROMOTE,
    DEMOTE,
    RECOVER,
    BACKUP,
    RESTORE
};

static const char *tail, *device;
static bool yes;
static enum action action;
static bool reads_only_events;
static uint32_t tail_n;

static void raft_table(const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    struct table *table =
        TABLE_OF(COLUMN_NODE, COLUMN_STATE, COLUMN_TERM, COLUMN_COMMIT, COLUMN_STORED,
                 COLUMN_APPLIED, COLUMN_TRAILS, COLUMN_SNAPSHOT, COLUMN_LEASE, COLUMN_HASH);

    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct cluster_status_proc *p = &s->cluster_status.procs[i];
        if (t->procs[i].kind != PROC_NODE) {
            continue;
        }

        table_row(table);
        table_cell(table, "%s", t->procs[i].name);
        const enum membership as = raft_show_membership(&s->cluster_status, p);
        table_cell(table, "%s",
                   as == MEMBERSHIP_VOTER || p->state != CLUSTER_STATUS_UP ? raft_show_cell(p)
                                                                           : membership_text(as));

        const bool up = p->state == CLUSTER_STATUS_UP;
        const bool known = up && !s->cluster_status.no_indexes;
        const int64_t stored = raft_show_stored(&s->cluster_status, p);
        table_number(table, up, p->node.term);
        table_number(table, known, p->node.commit);
        table_number(table, stored >= 0, (uint64_t)stored);
        table_number(table, known, p->node.applied);
        table_number(table, known, raft_show_trails(&s->cluster_status, p));
        table_number(table, up, p->node.snapshot);
        table_cell(table, "%s", label_yes(p->node.lease));

        char hash[RAFT_SHOW_HASH_LEN];
        const char *text = raft_show_hash(&s->cluster_status, p, hash);
        table_cell(table, "%.12s", text != NULL && up ? text : "-");
    }
    table_end(&table);
}

static void members_table(const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    struct table *table =
        TABLE_OF(COLUMN_NODE, COLUMN_MEMBER, COLUMN_STATE, COLUMN_MATCH, COLUMN_SERVED);

    for (uint32_t i = 0; i < t->procs_n && t->procs[i].kind == PROC_NODE; i++) {
        const struct cluster_status_proc *p = &s->cluster_status.procs[i];
        const struct msg_op_follower *f = raft_show_progress(&s->cluster_status, p);
        const enum membership as = raft_show_membership(&s->cluster_status, p);

        table_row(table);
        table_cell(table, "%s", t->procs[i].name);
        table_cell(table, "%s", membership_text(as));
        table_cell(table, "%s",
                   as == MEMBERSHIP_SPARE ? cluster_status_state_word(p->state)
                                          : raft_show_cell(p));
        const bool leads = s->cluster_status.leader.v == i + 1;
        table_number(table, (f != NULL || leads) && !s->cluster_status.no_indexes,
                     f != NULL ? f->match : p->node.last);
        table_cell(table, "%s", f != NULL ? progress_text((enum progress)f->progress) : "-");
    }
    table_end(&table);
}

static json_t *raft_list_json(const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    json_t *nodes = json_array();
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_NODE) {
            json_t *one = raft_show_json(&s->cluster_status, &s->cluster_status.procs[i]);
            json_object_set_new(one, "name", json_string(t->procs[i].name));
            json_array_append_new(nodes, one);
        }
    }

    const char *leader = label_proc_or(t, s->cluster_status.leader, NULL);
    return json_pack("{s:i, s:s?, s:I, s:o}", "schema", 1, "leader", leader, "term",
                     (json_int_t)s->cluster_status.term, "nodes", nodes);
}

/* The node with this name or role; for NULL the leader, or else a node that replies. */
static struct proc_id find_node(const struct view *s, const char *word_or_null)
{
    const struct topology *t = &s->cluster.topology;
    struct proc_id id = {0};
    if (word_or_null != NULL) {
        outcome_need(target_find(word_or_null, t, &s->cluster_status, &id));
    } else {
        outcome_need(cluster_view_node(s, NULL, &id));
    }

    if (topology_proc_of(t, id)->kind != PROC_NODE) {
        exit(outcome_error(OUTCOME_USAGE, "rehome raft", "%s is not a node: only nodes have a log",
                           word_or_null));
    }
    return id;
}

static void need_up(const struct view *s, struct proc_id id)
{
    enum cluster_status_state state = s->cluster_status.procs[id.v - 1].state;
    if (state != CLUSTER_STATUS_UP) {
        const char *name = topology_name(&s->cluster.topology, id);
        char start[2 * NAME_LEN];
        snprintf(start, sizeof start, "rehome start %s", name);
        exit(outcome_error(OUTCOME_UNREACHABLE, start, "%s is %s", name,
                           cluster_status_state_word(state)));
    }
}

static int show_log(const struct view *s, const struct options *o)
{
    const struct proc_id node = find_node(s, o->args[1]);
    if (s->past == NULL) {
        need_up(s, node);
    }

    struct device_id only = {0};
    if (device != NULL) {
        only = cluster_view_find_device(&s->cluster.topology, device);
    }

    raft_log_show(s, node, tail_n, only, o->json);
    return OUTCOME_DONE;
}

static int snapshot(struct view *s, const struct options *o)
{
    const struct topology *t = &s->cluster.topology;
    const struct proc_id node = find_node(s, o->args[1]);
    const struct msg m = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_SNAPSHOT};
    const int64_t until_us = tick_now_us() + (int64_t)ORDER_MS * 1000 * slowdown_of(t);
    const uint64_t *has = &s->cluster_status.procs[node.v - 1].node.snapshot;
    struct msg_op_done done = {0};

    need_up(s, node);
    outcome_need(operator_order(s->client, node, &m, ORDER_MS, &done));

    while (!o->no_wait && *has < done.value) {
        if (tick_now_us() > until_us) {
            char next[NAME_LEN + 16];
            snprintf(next, sizeof next, "rehome logs %s", topology_name(t, node));
            return outcome_error(OUTCOME_TIMEOUT, next,
                                 "%s has not stored the snapshot in time; " DOUBT_WORDS,
                                 topology_name(t, node));
        }
        tick_sleep_ms(POLL_MS);
        status_poll_run(s->client, &s->cluster, NOTICE_MS, &s->cluster_status);
    }

    const uint64_t index = o->no_wait ? done.value : *has;
    if (o->json) {
        table_json(json_pack("{s:i, s:s, s:I}", "schema", 1, "node", topology_name(t, node),
                             "snapshot", (json_int_t)index));
    } else if (!o->quiet) {
        printf("%s %s a snapshot of the state at entry %llu.\n", topology_name(t, node),
               o->no_wait ? "takes" : "has", (unsigned long long)index);
    }
    return OUTCOME_DONE;
}

/* -- Leadership and members. -- */

static int time_out(const struct view *s, const struct options *o)
{
    const struct proc_id node = find_node(s, o->args[1]);
    const char *name = topology_name(&s->cluster.topology, node);
    const struct msg m = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_TIME_OUT};
    need_up(s, node);
    outcome_need(operator_order(s->client, node, &m, ORDER_MS, NULL));

    if (o->json) {
        table_json(json_pack("{s:i, s:s}", "schema", 1, "node", name));
    } else if (!o->quiet) {
        printf("The election timer of %s has expired.\n", name);
        fflush(stdout);
        outcome_advice("next:", "rehome raft trace");
    }
    return OUTCOME_DONE;
}

static int transfer(const struct view *s, const struct options *o)
{
    const struct topology *t = &s->cluster.topology;
    struct proc_id leader = s->cluster_status.leader;
    struct proc_id to = find_node(s, o->args[1]);
    struct msg_op_done done = {0};

    if (!proc_id_some(leader)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome raft", "there is no leader to hand over");
    }
    if (proc_id_eq(leader, to)) {
        return outcome_error(OUTCOME_EXISTS, "rehome raft", "%s leads already",
                             topology_name(t, to));
    }
    need_up(s, to);
    if (members_of(s->cluster_status.members, to) != MEMBERSHIP_VOTER) {
        return outcome_error(OUTCOME_NO, "rehome raft members",
                             "%s is a %s, and only a voter can lead", topology_name(t, to),
                             membership_text(members_of(s->cluster_status.members, to)));
    }

    const struct msg m = {.kind = MSG_OP_TRANSFER, .op_transfer.to = to};
    if (o->no_wait) {
        outcome_need(operator_send(s->client, leader, &m, NOTICE_MS, NULL));
    } else {
        outcome_need(operator_order(s->client, leader, &m, ORDER_MS, &done));
    }

    if (o->json) {
        table_json(json_pack("{s:i, s:s, s:s, s:I}", "schema", 1, "leader", topology_name(t, to),
                             "before", topology_name(t, leader), "term", (json_int_t)done.value));
    } else if (!o->quiet) {
        char undo[NAME_LEN + 32];
        snprintf(undo, sizeof undo, "rehome raft transfer %s", topology_name(t, leader));
        outcome_done(undo, "%s %s.", topology_name(t, to),
                     o->no_wait ? "is asked to lead" : "leads");
    }
    return OUTCOME_DONE;
}

/* The action that leads from one membership to another. */
static const char *action_for(enum membership from, enum membership to)
{
    if (to == MEMBERSHIP_SPARE) {
        return "remove";
    }
    if (from == MEMBERSHIP_SPARE) {
        return "add";
    }
    return to == MEMBERSHIP_VOTER ? "promote" : "demote";
}

static enum membership wanted_membership(void)
{
    if (action == REMOVE) {
        return MEMBERSHIP_SPARE;
    }
    return action == DEMOTE ? MEMBERSHIP_STANDBY : MEMBERSHIP_VOTER;
}

/* Exit with an error unless the change of membership is possible now. */
static void need_change(const struct view *s, const struct membership_change *change)
{
    const char *name = topology_name(&s->cluster.topology, change->node);
    const enum membership is = members_of(s->cluster_status.members, change->node);
    char add[2 * NAME_LEN];

    if (is == change->wanted) {
        exit(outcome_error(OUTCOME_EXISTS, "rehome raft members", "%s is a %s already", name,
                           membership_text(is)));
    }
    if (is == MEMBERSHIP_SPARE && action != ADD) {
        snprintf(add, sizeof add, "rehome raft add %s", name);
        exit(outcome_error(OUTCOME_NO, add, "%s is a spare, not a member", name));
    }
    if (s->cluster_status.nodes_up * 2 <= s->cluster_status.nodes) {
        exit(outcome_error(OUTCOME_UNREACHABLE, "rehome status",
                           "the members cannot change without a majority: %u of %u voters are up",
                           s->cluster_status.nodes_up, s->cluster_status.nodes));
    }
    if (change->wanted > is) {
        need_up(s, change->node);
    }
}

static int change_members(struct view *s, const struct options *o)
{
    const struct topology *t = &s->cluster.topology;
    if (action == ADD && target_nearest(o->args[1], t).distance != 0) {
        return outcome_error(
            OUTCOME_CONFIG, "rehome raft members",
            "cannot add %s: the topology has no such node. List it there, and take "
            "the cluster down and up; with `member: false` it then waits as a spare",
            o->args[1]);
    }

    const struct membership_change change = {.node = find_node(s, o->args[1]),
                                             .wanted = wanted_membership(),
                                             .or_standby = action == ADD,
                                             .no_wait = o->no_wait,
                                             .tell = !o->quiet && !o->json};
    const char *name = topology_name(t, change.node);
    const enum membership was = members_of(s->cluster_status.members, change.node);

    need_change(s, &change);
    tick_catch_interrupts();
    outcome_need(membership_change(s->client, &s->cluster, &change, &s->cluster_status));
    former_members_forget(&s->cluster, proc_set_of(change.node));
    if (was == MEMBERSHIP_SPARE) {
        outcome_need(break_joined(s->client, &s->cluster, change.node));
    }

    const enum membership is = members_of(s->cluster_status.members, change.node);
    char undo[FAULTS_TEXT_LEN];
    snprintf(undo, sizeof undo, "rehome raft %s %s",
             action_for(is, is == was ? MEMBERSHIP_SPARE : was), name);
    /* `add` gives a vote while there is room for one. */
    if (is == MEMBERSHIP_SPARE && was == MEMBERSHIP_STANDBY &&
        s->cluster_status.nodes < members_limit(&s->cluster.topology)) {
        text_add(undo, sizeof undo, " && rehome raft demote %s", name);
    }

    if (o->json) {
        table_json(json_pack("{s:i, s:s, s:s, s:s, s:i}", "schema", 1, "node", name, "member",
                             membership_text(is), "before", membership_text(was), "voters",
                             (int)s->cluster_status.nodes));
    } else if (!o->quiet) {
        outcome_done(undo, "%s is a %s. A majority is %u of %u voters%s.", name,
                     membership_text(is), s->cluster_status.nodes / 2 + 1, s->cluster_status.nodes,
                     s->cluster_status.nodes == 2 ? ": neither may fail" : "");
    }
    return OUTCOME_DONE;
}

static void check_options(const struct options *o)
{
    action = o->args_n > 0 ? (enum action)options_choice("action", o->args[0], ACTIONS) : MEMBERS;

    if (action == MEMBERS && tail != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome raft log --tail 20",
                           "--tail is about the log or the trace"));
    }
    if (action != LOG && device != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome raft log --device 1003",
                           "--device is about the log"));
    }
    if (device != NULL && o->run != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome registrations DEVICE --run R",
                           "a recorded log does not name all devices of an entry"));
    }
    if (action > MEMBERS && o->run != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome raft log --run R",
                           "%s changes a cluster, and a recorded run can only be read",
                           o->args[0]));
    }
    if (action != RECOVER && action != RESTORE && yes) {
        exit(outcome_error(OUTCOME_USAGE, "rehome raft recover sub1 --yes",
                           "--yes is about recover and restore"));
    }
    if (action >= BACKUP && o->args[1] == NULL) {
        exit(outcome_error(OUTCOME_USAGE,
                           action == BACKUP ? "rehome raft backup registry.backup"
                                            : "rehome raft restore registry.backup",
                           "%s takes the name of a file", o->args[0]));
    }
    if (action >= TIMEOUT && o->args[1] == NULL) {
        exit(
            outcome_error(OUTCOME_USAGE, "rehome raft", "%s takes the name of a node", o->args[0]));
    }

    if (tail != NULL) {
        tail_n = options_number("--tail", tail, 1, action == LOG ? RAFT_LOG_TAIL_MAX : INT32_MAX);
    } else {
        tail_n = action == LOG ? LOG_TAIL : TRACE_TAIL;
    }

    /* Only the status tells which node has a role, and the log is the leader's by default. */
    const bool by_role = o->args[1] != NULL ? target_is_role(o->args[1]) : action == LOG;
    reads_only_events = o->run != NULL && action != MEMBERS && !by_role;
}

static bool files_suffice(void)
{
    return action >= RECOVER || reads_only_events;
}

const struct options_spec command_raft_spec = {
    .examples = "rehome raft\nrehome raft log --device 1003\nrehome raft trace\nrehome raft "
                "transfer sub2\nrehome raft remove leader\nrehome raft backup "
                "registry.backup\nrehome raft recover sub2",
    .args_doc = "[members | log|trace|snapshot [NODE] |\n"
                "               timeout|transfer|add|remove|promote|demote NODE |\n"
                "               recover NODE | backup|restore FILE]",
    .doc = "Shows each node's Raft state (exit 69 if there is no leader). `members` shows the "
           "voters and how each follower is served, `log` the entries of a node (default: the "
           "leader), and `trace` the vote requests and their answers. `snapshot` compacts the log "
           "of a node, `timeout` makes its election timer expire, and `transfer` lets "
           "another node lead. `add` makes a spare a member, and "
           "`remove` undoes that; `demote` takes a member's vote away, and `promote` gives it "
           "back. NODE is a name or a role. `backup` saves the registry in a file, and `restore` "
           "restarts the nodes with it. "
           "`recover` rebuilds the cluster from the log of the node with that name, after the "
           "majority is lost for good; it says what may be lost. `restore` and `recover` ask on a "
           "terminal, need --yes elsewhere, and first save the newest registry. These "
           "three also work while the cluster is down.",
    .rows = {{"tail", 'n', "N",
              "the last N entries of the log (default: 20), or lines of the trace (100)", NULL,
              &tail},
             {"device", 0, "DEVICE", "only the entries that name this device or number", NULL,
              &device},
             {"yes", 'y', NULL, "recover or restore without asking", &yes, NULL},
             OPTIONS_RUN},
    .args_max = 2,
    .check = check_options,
    .files_suffice = files_suffice};

int command_raft(const struct options *o, struct view *s)
{
    switch (action) {
    case MEMBERS:
        if (o->json) {
            table_json(cluster_view_add_moment(s, raft_list_json(s)));
        } else if (o->args_n > 0) {
            members_table(s);
        } else {
            raft_table(s);
        }
        return proc_id_some(s->cluster_status.leader) ? OUTCOME_DONE : OUTCOME_UNREACHABLE;
    case LOG:
        return show_log(s, o);
    case TRACE:
        raft_trace_show(s, o->args[1] != NULL ? find_node(s, o->args[1]) : (struct proc_id){0},
                        tail_n, o->json);
        return OUTCOME_DONE;
    case SNAPSHOT:
        return snapshot(s, o);
    case TIMEOUT:
        return time_out(s, o);
    case TRANSFER:
        return transfer(s, o);
    case ADD:
    case REMOVE:
    case PROMOTE:
    case DEMOTE:
        return change_members(s, o);
    case RECOVER:
        return raft_rescue_recover(o, s, yes);
    case BACKUP:
        return raft_backup(o, s);
    case RESTORE:
        return raft_rescue_restore(o, s, yes);
    }
    UNREACHABLE("every action is listed");
}
