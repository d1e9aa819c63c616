#include "cluster/chaos/runner/scenario_order.h"

#include "cluster/chaos/runner/scenario_pace.h"
#include "cluster/chaos/runner/scenario_request.h"
#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/lab/breaking/cut_parts.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/sim/sim_world.h"
#include "node/base/design.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdlib.h>

#define PHONES_TRIED 64
#define IDLE_POLL_MS 20   /* an overloaded agent is idle only for its wrap-up */
#define LEAD_MS      5000 /* longer than four elections */

/* -- Orders to one process. -- */

/* Returns whether a phone was registered and idle. */
static bool register_first_idle(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    struct msg order = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_REGISTER};
    struct device_info phone;

    for (struct device_id id = {1};
         id.v <= PHONES_TRIED && topology_device(t, id, &phone) && phone.kind == DEVICE_KIND_PHONE;
         id.v++) {
        if (phone.sip) {
            continue;
        }

        snprintf(order.op_command.number, sizeof order.op_command.number, "%s", phone.number);
        const struct operator_ask *ask =
            operator_ask_one(st->client, phone.fleet, &order, st->ops->notice_ms);
        if (ask->err == ERR_OK && ask->answer.op_done.reason == REASON_NONE) {
            return true;
        }
    }
    return false;
}

static int register_phone(struct scenario_step_state *st, const struct scenario_step *step)
{
    const struct scenario_step_ops *ops = st->ops;
    const int64_t until_us = ops->now_us(ops->context) + st->cluster->topology.timers.live_bound.us;

    while (!register_first_idle(st)) {
        if (scenario_step_is_watched(st, step) || ops->now_us(ops->context) >= until_us ||
            ops->interrupted(ops->context)) {
            return outcome_error(OUTCOME_NO, NULL,
                                 "none of the first phones is registered and idle");
        }
        ops->pass_ms(ops->context, IDLE_POLL_MS);
    }
    return OUTCOME_DONE;
}

static int change_member(struct scenario_step_state *st, struct proc_id node, bool joins)
{
    const struct topology *t = &st->cluster->topology;
    const struct members members = st->cluster_status->members;
    const char *name = topology_name(t, node);

    if ((members_of(members, node) != MEMBERSHIP_SPARE) == joins) {
        return outcome_error(OUTCOME_NO, NULL, "%s is a %s already", name,
                             joins ? "member" : "spare");
    }

    const char *problem = members_change_problem(t, members, node, MEMBERSHIP_SPARE);
    if (!joins && problem != NULL) {
        return outcome_error(OUTCOME_NO, NULL, "%s cannot be removed: %s", name, problem);
    }

    st->mark = SCENARIO_STEP_SENT;
    return st->ops->change_member(st->ops->context, node, joins);
}

static int promote(struct scenario_step_state *st, struct proc_id node)
{
    if (members_of(st->cluster_status->members, node) != MEMBERSHIP_STANDBY) {
        return outcome_error(OUTCOME_NO, NULL, "%s is not a standby",
                             topology_name(&st->cluster->topology, node));
    }

    st->mark = SCENARIO_STEP_SENT;
    return st->ops->change_member(st->ops->context, node, true);
}

/* An unplugged node stands for a machine that the operator cannot reach either. */
static uint64_t reached_nodes(const struct scenario_step_state *st)
{
    uint64_t nodes = 0;
    PROC_SET_EACH (id, design_kind(&st->cluster->topology, PROC_NODE)) {
        if (st->cluster_status->procs[id.v - 1].state == CLUSTER_STATUS_UP) {
            nodes |= proc_set_of(id);
        }
    }

    for (uint32_t i = 0; i < st->faults_n; i++) {
        if (st->faults[i].how == FAULT_UNPLUG) {
            nodes &= ~proc_set_of(st->faults[i].target);
        }
    }
    return nodes;
}

static int recover(struct scenario_step_state *st, struct proc_id survivor)
{
    const char *name = topology_name(&st->cluster->topology, survivor);
    const uint64_t reached = reached_nodes(st);
    if (members_majority(st->cluster_status->members, reached)) {
        return outcome_error(OUTCOME_NO, NULL, "a majority of the voters still answers");
    }
    if (!proc_set_has(reached, survivor)) {
        return outcome_error(OUTCOME_NO, NULL, "%s does not answer", name);
    }

    if (!sim_world_recover(st->ops->world, survivor, reached)) {
        return outcome_error(OUTCOME_NO, NULL, "the log of %s cannot be read", name);
    }
    return OUTCOME_DONE;
}

static int order_node(struct scenario_step_state *st, const struct scenario_step *step)
{
    const struct topology *t = &st->cluster->topology;
    struct proc_id node = {0};
    TRY(target_find(step->target, t, st->cluster_status, &node));
    if (topology_proc_of(t, node)->kind != PROC_NODE) {
        return outcome_error(OUTCOME_CONFIG, NULL, "%s is not a node", step->target);
    }
    snprintf(st->detail, sizeof st->detail, "%s", topology_name(t, node));
    st->pace.subject = node;

    if (step->step == SCENARIO_ADD || step->step == SCENARIO_REMOVE) {
        return change_member(st, node, step->step == SCENARIO_ADD);
    }
    if (step->step == SCENARIO_PROMOTE) {
        return promote(st, node);
    }
    if (step->step == SCENARIO_RECOVER) {
        return recover(st, node);
    }
    if (step->step == SCENARIO_WRITE) {
        return scenario_request_write(st, step, node);
    }
    if (step->step == SCENARIO_READ) {
        return scenario_request_read(st, step, node);
    }
    if (step->step == SCENARIO_TIME_OUT && st->pace.is_on) {
        return scenario_pace_time_out(st, node);
    }

    const enum op_verb verb = step->step == SCENARIO_TIME_OUT ? OP_VERB_TIME_OUT : OP_VERB_SNAPSHOT;
    return scenario_request_send(st, node,
                                 &(struct msg){.kind = MSG_OP_COMMAND, .op_command.verb = verb});
}

int scenario_order_lead(struct scenario_step_state *st, const struct scenario_step *step,
                        int64_t until_us)
{
    if (st->pace.is_on && step->at[0] == '\0') {
        return scenario_pace_lead(st, step, until_us);
    }

    struct msg *m = memory_new(1, sizeof *m);
    scenario_step_survey(st);
    m->kind = MSG_OP_TRANSFER;

    int code =
        target_find(step->target, &st->cluster->topology, st->cluster_status, &m->op_transfer.to);
    if (code == OUTCOME_DONE && !proc_id_some(st->cluster_status->leader)) {
        code =
            outcome_error(OUTCOME_UNREACHABLE, "rehome raft", "there is no leader at the moment");
    }
    if (code == OUTCOME_DONE && !proc_id_eq(m->op_transfer.to, st->cluster_status->leader)) {
        code = step->at[0] != '\0'
                   ? scenario_request_send(st, st->cluster_status->leader, m)
                   : operator_order(st->client, st->cluster_status->leader, m, LEAD_MS, NULL);
    }

    free(m);
    return code;
}

/* -- Messages in flight. -- */

static enum sim_world_tamper tamper_of(const struct scenario_step *step)
{
    if (step->step == SCENARIO_DROP) {
        return SIM_WORLD_DROP;
    }
    return step->step == SCENARIO_DELAY ? SIM_WORLD_DELAY : SIM_WORLD_DUPLICATE;
}

static int tamper(struct scenario_step_state *st, const struct scenario_step *step)
{
    struct sim_world *world = st->ops->world;
    const struct sim_net *net = sim_world_net(world);
    uint64_t from = 0, to = 0;
    if (step->sides[0] != '\0') {
        TRY(cut_parts_find(step->sides, &st->cluster->topology, st->cluster_status, &from, &to));
    }

    /* Copies get higher numbers than this, and must not be copied again. */
    struct sim_net_flight message = {0};
    while (sim_net_flight_next(net, message.number, &message)) {
    }
    const uint32_t newest = message.number;

    uint32_t n = 0;
    message.number = 0;
    while (sim_net_flight_next(net, message.number, &message) && message.number <= newest) {
        if (message.number == step->message ||
            (proc_set_has(from, message.from) && proc_set_has(to, message.to))) {
            sim_world_tamper(world, tamper_of(step), &message, scenario_entries_us(step->by));
            n++;
        }
    }

    if (n > 0) {
        scenario_pace_tampered(st, step, from, to);
        return OUTCOME_DONE;
    }
    if (step->message != 0) {
        return outcome_error(OUTCOME_NO, NULL, "message %u is not in flight", step->message);
    }
    return outcome_error(OUTCOME_NO, NULL, "no message is in flight for '%s'", step->sides);
}

int scenario_order_give(struct scenario_step_state *st, const struct scenario_step *step)
{
    if (step->step == SCENARIO_REGISTER) {
        return register_phone(st, step);
    }

    st->ops->survey(st->ops->context, st->cluster_status);
    return step->target[0] != '\0' ? order_node(st, step) : tamper(st, step);
}
