#include "cluster/chaos/runner/scenario_order.h"

#include "cluster/sim/sim_world.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"

#include <stdio.h>

#define PHONES_TRIED 64
#define IDLE_POLL_MS 20 /* an overloaded agent is idle only for its wrap-up */

int scenario_order_aim(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    struct proc_id node = {0};
    st->ops->survey(st->ops->context, st->cluster_status);
    TRY(scenario_whom_find(&st->step->whom, t, st->cluster_status, &node));
    if (topology_proc_of(t, node)->kind != PROC_NODE) {
        return outcome_error(OUTCOME_CONFIG, NULL, "%s is not a node", st->step->whom.words);
    }

    snprintf(st->detail, sizeof st->detail, "%s", topology_name(t, node));
    st->subject = node;
    return OUTCOME_DONE;
}

int scenario_order_send(struct scenario_step_state *st, struct proc_id node,
                        const struct msg *order)
{
    struct msg_op_done done = {.reason = REASON_TIMEOUT};
    const int code = operator_send(st->client, node, order, st->ops->notice_ms, &done);
    st->reason = (enum reason)done.reason;
    TRY(code);

    if (done.reason != REASON_NONE) {
        st->mark = SCENARIO_STEP_SENT;
    }
    if (st->cluster_status->procs[node.v - 1].state == CLUSTER_STATUS_HUNG) {
        scenario_step_result(st, "the order waits, because %s hangs",
                             topology_name(&st->cluster->topology, node));
    }
    return OUTCOME_DONE;
}

int scenario_order_snapshot(struct scenario_step_state *st)
{
    const struct msg order = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_SNAPSHOT};
    TRY(scenario_order_aim(st));
    return scenario_order_send(st, st->subject, &order);
}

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

int scenario_order_register(struct scenario_step_state *st)
{
    const struct scenario_step_ops *ops = st->ops;
    const int64_t until_us = ops->now_us(ops->context) + st->cluster->topology.timers.live_bound.us;

    while (!register_first_idle(st)) {
        if (scenario_step_is_watched(st, st->step) || ops->now_us(ops->context) >= until_us ||
            ops->interrupted(ops->context)) {
            return outcome_error(OUTCOME_NO, NULL,
                                 "none of the first phones is registered and idle");
        }
        ops->pass_ms(ops->context, IDLE_POLL_MS);
    }
    return OUTCOME_DONE;
}

/* An unplugged node stands for a machine that the operator cannot reach either. */
static uint64_t reached_nodes(const struct scenario_step_state *st)
{
    uint64_t nodes = 0;
    PROC_SET_EACH (id, design_nodes(&st->cluster->topology)) {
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

int scenario_order_recover(struct scenario_step_state *st)
{
    TRY(scenario_order_aim(st));

    const struct proc_id survivor = st->subject;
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

    scenario_step_result(st, "the cluster starts again from the log of %s", name);
    return OUTCOME_DONE;
}
