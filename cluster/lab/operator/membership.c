#include "cluster/lab/operator/membership.h"

#include "cluster/lab/host/backend/script.h"
#include "cluster/lab/host/disk/disk_plan.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/terminal/tick.h"
#include "node/base/doubt.h"
#include "node/base/raft_timers.h"

#include <signal.h>

#define CHANGE_MS 10000
#define ASK_MS    300
#define POLL_MS   5
/* A refusal is final only after this many election timeouts: a new leader refuses at first, because
 * it has not heard from its followers yet. */
#define DOUBT_ELECTIONS 4

/* Ask the leader for the next step of the change. Returns REASON_BUSY if no leader answers. */
static enum reason ask_leader(struct operator_client *o, const struct cluster_status *s,
                              const struct membership_change *change, const char **ret_why)
{
    struct msg m = {.kind = MSG_OP_COMMAND,
                    .op_command = {.verb = OP_VERB_MEMBERSHIP, .value = change->wanted}};
    snprintf(m.op_command.text, sizeof m.op_command.text, "%s",
             topology_name(operator_topology(o), change->node));

    const struct operator_ask *ask =
        proc_id_some(s->leader) ? operator_ask_one(o, s->leader, &m, ASK_MS) : NULL;
    if (ask == NULL || ask->err != ERR_OK || ask->answer.kind != MSG_OP_DONE) {
        *ret_why = "no leader answers";
        return REASON_BUSY;
    }

    const enum reason reason = (enum reason)ask->answer.op_done.reason;
    *ret_why = ask->answer.op_done.text;
    return reason == REASON_FULL && change->or_standby ? REASON_NONE : reason;
}

/* Whether the node has acted on the change: a member holds its lease, and a spare has stopped its
 * services. A node that is not running is not waited for. */
static bool has_noticed(const struct cluster_status *s, const struct membership_change *change)
{
    const struct cluster_status_proc *p = &s->procs[change->node.v - 1];
    const bool serves = p->node.callmanager || p->node.ctimanager;
    return change->no_wait || p->state != CLUSTER_STATUS_UP ||
           (change->wanted == MEMBERSHIP_SPARE ? !serves : p->node.lease);
}

/* Survey the cluster again, and print any change of the leader or of the node's membership. */
static void survey_again(struct operator_client *o, const struct cluster *c,
                         const struct membership_change *change, struct cluster_status *s)
{
    const enum membership was = members_of(s->members, change->node);
    const uint64_t term = s->term;
    status_poll_run(o, c, ASK_MS, s);

    if (change->tell && proc_id_some(s->leader) && s->term != term) {
        outcome_progress("  %s leads in term %llu", topology_name(&c->topology, s->leader),
                         (unsigned long long)s->term);
    }
    if (change->tell && members_of(s->members, change->node) != was) {
        outcome_progress("  %s becomes a %s", topology_name(&c->topology, change->node),
                         membership_text(members_of(s->members, change->node)));
    }
}

static enum outcome outcome_of_refusal(enum reason reason, const struct cluster_status *s)
{
    if (tick_interrupted()) {
        return OUTCOME_INTERRUPTED;
    }
    if (reason == REASON_NO_QUORUM || !proc_id_some(s->leader)) {
        return OUTCOME_UNREACHABLE;
    }
    return reason == REASON_BUSY ? OUTCOME_TIMEOUT : OUTCOME_NO;
}

int membership_change(struct operator_client *o, const struct cluster *c,
                      const struct membership_change *change, struct cluster_status *s)
{
    const struct topology *t = &c->topology;
    const int64_t until_us = tick_now_us() + (int64_t)CHANGE_MS * 1000 * slowdown_of(t);
    enum reason reason = REASON_BUSY;
    const char *why = "";
    bool begun = false; /* a leader may have appended a step, which the next one may commit */
    status_poll_run(o, c, ASK_MS, s);

    for (int64_t busy_us = tick_now_us(); tick_now_us() < until_us && !tick_interrupted();) {
        reason = ask_leader(o, s, change, &why);
        begun = begun || (proc_id_some(s->leader) && reason == REASON_BUSY);
        survey_again(o, c, change, s);
        if (reason == REASON_BUSY) {
            busy_us = tick_now_us();
        }

        const bool sure =
            tick_now_us() - busy_us > DOUBT_ELECTIONS * raft_timers_unit(&t->timers).us;
        if (sure || reason == REASON_FULL || reason == REASON_BAD_REQUEST ||
            (reason == REASON_NONE && has_noticed(s, change))) {
            break;
        }
        tick_sleep_ms(POLL_MS * slowdown_of(t));
    }
    if (reason == REASON_NONE) {
        return OUTCOME_DONE;
    }

    const enum outcome code = outcome_of_refusal(reason, s);
    const char *next = "rehome status; then the same command again";
    if (reason == REASON_FULL) {
        next = "rehome raft demote NODE";
    } else if (code == OUTCOME_NO) {
        next = "rehome raft members; add or promote another node first";
    }

    /* A leader that refuses has no change under way. */
    const bool in_doubt = begun && code != OUTCOME_NO;
    return outcome_error(code, next, "%s is a %s, and did not become a %s: %s%s",
                         topology_name(t, change->node),
                         membership_text(members_of(s->members, change->node)),
                         membership_text(change->wanted), why, in_doubt ? "; " DOUBT_WORDS : "");
}

/* -- The faults `remove` and `replace`. -- */

static struct cluster_status cluster_status;

/* Whether all nodes are running, and no voter still counts `node` as a voter. Only then may `node`
 * lose its log and its record of votes. */
static bool is_removed_everywhere(const struct topology *t, struct proc_id node)
{
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        const struct cluster_status_proc *p = &cluster_status.procs[v - 1];
        const bool campaigns = (p->node.voters >> v & 1) != 0;
        if (t->procs[v - 1].kind == PROC_NODE &&
            (p->state != CLUSTER_STATUS_UP || (campaigns && (p->node.voters >> node.v & 1) != 0))) {
            return false;
        }
    }
    return true;
}

static int give_empty_log(const struct cluster *c, struct proc_id node)
{
    const char *name = topology_name(&c->topology, node);
    struct script empty = {
        .name = "replace", .verb = "on", .as_owner = true, .at = UINT64_C(1) << node.v};
    if (!is_removed_everywhere(&c->topology, node)) {
        return outcome_error(OUTCOME_NO, "rehome raft",
                             "a node is down or trails, so %s keeps its log", name);
    }

    if (!proc_signal(c, name, SIGTERM, NULL) ||
        !proc_wait_gone(c, name, CHANGE_MS * slowdown_of(&c->topology))) {
        return outcome_error(OUTCOME_TIMEOUT, "rehome status", "%s did not exit", name);
    }

    /* The node is no voter any more, so the majority is not in question. */
    const int code = script_run(c, &empty);
    const int started = proc_start_unmarked(c, node, disk_plan_check_now);
    return code == OUTCOME_DONE ? started : code;
}

int membership_leave(struct operator_client *o, const struct cluster *c, struct proc_id node,
                     bool empty)
{
    const struct membership_change change = {.node = node, .wanted = MEMBERSHIP_SPARE};
    TRY(membership_change(o, c, &change, &cluster_status));
    return empty ? give_empty_log(c, node) : OUTCOME_DONE;
}

int membership_return(struct operator_client *o, const struct cluster *c, struct proc_id node,
                      enum membership as)
{
    const struct membership_change change = {
        .node = node, .wanted = as, .or_standby = as == MEMBERSHIP_VOTER};
    return membership_change(o, c, &change, &cluster_status);
}

enum membership membership_of(struct operator_client *o, const struct cluster *c,
                              struct proc_id node)
{
    status_poll_run(o, c, ASK_MS, &cluster_status);
    return members_of(cluster_status.members, node);
}

static void drop_spares(struct topology_group *g, struct members members)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < g->members_n; i++) {
        if (members_of(members, g->members[i]) != MEMBERSHIP_SPARE) {
            g->members[kept++] = g->members[i];
        }
    }

    /* Other code reads a group's first member. */
    if (kept > 0) {
        g->members_n = kept;
    }
}

void membership_topology(struct operator_client *o, const struct cluster *c, struct topology *ret)
{
    *ret = c->topology;
    status_poll_run(o, c, ASK_MS * slowdown_of(ret), &cluster_status);
    if (members_eq(cluster_status.members, members_first(ret))) {
        return;
    }

    for (struct proc_id id = {1}; id.v <= ret->procs_n; id.v++) {
        struct topology_proc *p = &ret->procs[id.v - 1];
        p->spare =
            p->kind == PROC_NODE && members_of(cluster_status.members, id) != MEMBERSHIP_VOTER;
    }
    for (uint32_t i = 0; i < ret->groups_n; i++) {
        drop_spares(&ret->groups[i], cluster_status.members);
    }
}
