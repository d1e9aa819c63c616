#include "cluster/lab/operator/call_traffic.h"

#include "node/base/design.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <stdlib.h>

#define ORDER_MS 3000

int call_traffic_set(struct operator_client *o, const struct cluster *c, bool on)
{
    const struct topology *t = &c->topology;
    struct msg m = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_TRAFFIC};
    m.op_command.value = on ? t->traffic.agent_calls_mps : 0;
    snprintf(m.op_command.to, sizeof m.op_command.to, "%u", on ? t->traffic.phone_calls_mps : 0);

    struct proc_id last = {0};
    PROC_SET_EACH (fleet, design_kind(t, PROC_FLEET)) {
        const int code = operator_order_retrying(o, fleet, &m, ORDER_MS);
        if (code != OUTCOME_DONE && proc_id_some(last)) {
            outcome_progress("The fleets up to %s have %s their calls.", topology_name(t, last),
                             on ? "resumed" : "stopped");
        }
        TRY(code);
        last = fleet;
    }
    return OUTCOME_DONE;
}

/* Get the agent at index `place` among the topology's last `n` agents; false if there is none.
 * Agents that CTI clients drive do not count, because no fleet takes orders for them. */
static bool agent_among_last(const struct topology *t, uint32_t n, uint32_t place,
                             struct agent_info *ret)
{
    if (place >= n || n > CALL_TRAFFIC_RESTERS_MAX) {
        return false;
    }

    uint32_t from_end = n - place;
    for (uint32_t i = t->agents_n; i > 0; i--) {
        if (!topology_driven(t, t->agents[i - 1].id) && --from_end == 0) {
            return topology_agent(t, i - 1, ret);
        }
    }
    return false;
}

uint64_t call_traffic_rest(struct operator_client *o, const struct cluster *c, uint32_t n,
                           uint64_t told)
{
    struct agent_info agent;
    for (uint32_t i = 0; agent_among_last(&c->topology, n, i, &agent); i++) {
        if ((told >> i & 1) != 0) {
            continue;
        }

        const struct msg m = {.kind = MSG_OP_COMMAND,
                              .op_command = {.verb = OP_VERB_AGENT,
                                             .request = AGENT_REQUEST_NOT_READY,
                                             .agent = agent.id}};
        const struct proc_id fleet = topology_desktop(&c->topology, agent.device);
        const struct operator_ask *ask = operator_ask_one(o, fleet, &m, ORDER_MS);
        bool done = ask->err == ERR_OK && ask->answer.kind == MSG_OP_DONE &&
                    ask->answer.op_done.reason == REASON_NONE;
        if (done) {
            told |= UINT64_C(1) << i;
        }
    }
    return told;
}

bool call_traffic_all_rest(struct operator_client *o, const struct cluster_status *s)
{
    uint32_t n = 0, resting = 0;
    struct msg_op_agent *rows = status_poll_all_agents(o, s, &n);
    for (uint32_t i = 0; i < n; i++) {
        resting += rows[i].state == AGENT_STATE_NOT_READY && rows[i].reason_code == 0;
    }
    free(rows);

    return n > 0 && resting == n;
}

static bool is_at_work(const struct msg_op_agent *row)
{
    const enum agent_state s = (enum agent_state)row->state;
    return s != AGENT_STATE_LOGGED_OFF && s != AGENT_STATE_LOGGED_ON &&
           s != AGENT_STATE_NOT_READY && s != AGENT_STATE_READY;
}

uint32_t call_traffic_dismiss(struct operator_client *o, const struct cluster *c,
                              const struct cluster_status *s)
{
    const struct topology *t = &c->topology;
    if (t->cti.drives_n == 0 || t->cti.own_clients.desktops) {
        return 0;
    }

    uint32_t n = 0, at_work = 0;
    struct msg_op_agent *rows = status_poll_all_agents(o, s, &n);
    for (uint32_t i = 0; i < n; i++) {
        struct agent_info agent;
        if (!is_at_work(&rows[i]) || !topology_driven(t, rows[i].agent) ||
            !topology_agent_by_id(t, rows[i].agent, &agent)) {
            continue;
        }

        const struct msg m = {.kind = MSG_OP_COMMAND,
                              .op_command = {.verb = OP_VERB_AGENT,
                                             .request = AGENT_REQUEST_LOGOUT,
                                             .agent = agent.id}};
        for (uint32_t k = 0; k < t->procs_n; k++) {
            if (t->procs[k].kind == PROC_PG && t->procs[k].pair == agent.pair &&
                s->procs[k].pg.active) {
                (void)operator_ask_one(o, (struct proc_id){(uint16_t)(k + 1)}, &m, ORDER_MS);
            }
        }
        at_work++;
    }
    free(rows);

    return at_work;
}

bool call_traffic_end_by_hand(struct operator_client *o, const struct cluster *c)
{
    const struct msg m = {.kind = MSG_OP_COMMAND,
                          .op_command = {.verb = OP_VERB_PHONE, .key = KEY_HANGUP}};
    bool any = false;

    PROC_SET_EACH (fleet, design_kind(&c->topology, PROC_FLEET)) {
        const struct operator_ask *ask = operator_ask_one(o, fleet, &m, ORDER_MS);
        any = any || (ask->err == ERR_OK && ask->answer.op_done.value > 0);
    }
    return any;
}

/* Count the agents who are still in a call or in wrap-up. */
static uint32_t agents_at_work(struct operator_client *o,
                               const struct cluster_status *cluster_status)
{
    uint32_t at_work = 0;
    uint32_t n = 0;
    struct msg_op_agent *rows = status_poll_all_agents(o, cluster_status, &n);
    for (uint32_t i = 0; i < n; i++) {
        at_work += is_at_work(&rows[i]);
    }
    free(rows);

    return at_work;
}

enum call_traffic_left call_traffic_left(struct operator_client *o, const struct cluster *c,
                                         const struct cluster_status *s,
                                         char ret_why[CLUSTER_STATUS_WHY_LEN])
{
    const struct topology *t = &c->topology;
    uint64_t outbox = 0;
    uint32_t lines = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_PG) {
            outbox += s->procs[i].pg.outbox;
        } else if (t->procs[i].kind == PROC_FLEET) {
            lines += s->procs[i].fleet.legs_pending;
        }
    }
    uint32_t at_work = s->calls == 0 ? agents_at_work(o, s) : 0;

    if (s->calls > 0) {
        snprintf(ret_why, CLUSTER_STATUS_WHY_LEN, "%u %s up", s->calls,
                 plural_of(s->calls, "call is", "calls are"));
    } else if (at_work > 0) {
        snprintf(ret_why, CLUSTER_STATUS_WHY_LEN, "%u %s at work", at_work,
                 plural_of(at_work, "agent is", "agents are"));
    } else if (lines > 0) {
        snprintf(ret_why, CLUSTER_STATUS_WHY_LEN, "%u %s for wrap-up", lines,
                 plural_of(lines, "line of the call log waits", "lines of the call log wait"));
    } else if (outbox > 0) {
        snprintf(ret_why, CLUSTER_STATUS_WHY_LEN, "%llu %s for the controller",
                 (unsigned long long)outbox, plural_of(outbox, "record waits", "records wait"));
    }

    if (s->calls > 0 || at_work > 0 || lines > 0) {
        return CALL_TRAFFIC_CALLS;
    }
    return outbox > 0 ? CALL_TRAFFIC_RECORDS : CALL_TRAFFIC_NOTHING;
}
