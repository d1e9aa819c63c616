#include "cluster/chaos/runner/scenario_lead.h"

#include "cluster/chaos/runner/scenario_order.h"
#include "cluster/chaos/runner/scenario_reach.h"
#include "cluster/chaos/runner/scenario_rest.h"
#include "node/base/proc_set.h"
#include "proto/time_out.h"

#include <stdio.h>

#define ORDER_MS    200
#define TRANSFER_MS 5000 /* longer than four elections */

/* -- An election. -- */

static struct msg time_out_order(enum time_out manner)
{
    return (struct msg){.kind = MSG_OP_COMMAND,
                        .op_command = {.verb = OP_VERB_TIME_OUT, .value = manner}};
}

/* A server refuses all votes for one election timeout after it has heard a leader. A timer cannot
 * expire sooner, so the step skips that time for each server that no longer hears one. */
static void skip_silence(struct scenario_step_state *st)
{
    uint64_t deaf = scenario_reach_running(st);
    PROC_SET_EACH (leader, scenario_reach_leaders(st)) {
        PROC_SET_EACH (id, scenario_reach_listeners(st, leader)) {
            if (scenario_step_status(st, id)->term <= scenario_step_status(st, leader)->term) {
                deaf &= ~proc_set_of(id);
            }
        }
    }

    const struct msg order = time_out_order(TIME_OUT_SILENCE);
    PROC_SET_EACH (id, deaf) {
        (void)operator_ask_one(st->client, id, &order, ORDER_MS); /* it may have just ended */
    }
}

/* `cluster_status` must be fresh. */
static int make_stand(struct scenario_step_state *st, struct proc_id node)
{
    if (scenario_step_status(st, node)->raft == RAFT_STATE_LEADER) {
        snprintf(st->detail, sizeof st->detail, "%s leads, and a leader has no election timer",
                 topology_name(&st->cluster->topology, node));
        scenario_step_result(st, "%s", st->detail);
        st->mark = SCENARIO_STEP_WARN;
        return OUTCOME_DONE;
    }

    const enum membership is = members_of(st->cluster_status->members, node);
    const bool runs = proc_set_has(scenario_reach_running(st), node);
    if (runs && is != MEMBERSHIP_VOTER &&
        !proc_set_has(scenario_step_status(st, node)->voters, node)) {
        return outcome_error(OUTCOME_NO, NULL, "%s is a %s, and only a voter has an election timer",
                             topology_name(&st->cluster->topology, node), membership_text(is));
    }

    /* Real processes have elected a leader before the first step, which the file does not know. */
    const bool opens = !st->pace.past_opening && st->ops->world == NULL;
    const struct msg order = time_out_order(opens ? TIME_OUT_UNOPPOSED : TIME_OUT_NOW);
    skip_silence(st);
    return scenario_order_send(st, node, &order);
}

int scenario_lead_time_out(struct scenario_step_state *st)
{
    TRY(scenario_order_aim(st));
    if (st->pace.is_on) {
        return make_stand(st, st->subject);
    }

    const struct msg order = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_TIME_OUT};
    return scenario_order_send(st, st->subject, &order);
}

/* -- A handover. -- */

static struct msg handover_order(const struct scenario_step_state *st)
{
    return (struct msg){.kind = MSG_OP_TRANSFER, .op_transfer.to = st->subject};
}

static int refuse_hopeless(const struct scenario_step_state *st)
{
    const char *name = topology_name(&st->cluster->topology, st->subject);
    const enum membership is = members_of(st->cluster_status->members, st->subject);
    if (proc_set_has(scenario_reach_electable(st), st->subject)) {
        return OUTCOME_DONE;
    }

    if (st->cluster_status->procs[st->subject.v - 1].state != CLUSTER_STATUS_UP) {
        return outcome_error(OUTCOME_NO, NULL, "%s does not run, or does not answer", name);
    }
    if (is != MEMBERSHIP_VOTER) {
        return outcome_error(OUTCOME_NO, NULL, "%s is a %s, and only a voter can lead", name,
                             membership_text(is));
    }
    return outcome_error(OUTCOME_NO, NULL, "%s reaches no majority of the voters", name);
}

/* A target with too short a log loses its own election. It can take over from the winner of the
 * next one, which brings it up to date. Sets whether a leader was asked to hand over. */
static int try_to_lead(struct scenario_step_state *st, bool has_stood, bool *ret_asked)
{
    const struct proc_id node = st->subject;
    if (has_stood || scenario_step_status(st, node)->raft == RAFT_STATE_LEADER) {
        scenario_rest_await_leader(st);
    }

    const struct proc_id leader = scenario_reach_true_leader(st);
    *ret_asked = proc_id_some(leader) && !proc_id_eq(leader, node);
    if (!proc_id_some(leader)) {
        TRY(make_stand(st, node));
    } else if (*ret_asked) {
        const struct msg order = handover_order(st);
        (void)operator_ask_one(st->client, leader, &order, TRANSFER_MS); /* a survey follows */
    }

    (void)scenario_rest_await(st);
    return OUTCOME_DONE;
}

/* A handover that fails is the answer of a simulated exercise. Its `given` must get somewhere, and
 * on real processes a handover may fail by chance, so those try again. */
static int lead_in_exercise(struct scenario_step_state *st)
{
    const char *name = topology_name(&st->cluster->topology, st->subject);
    const bool asks_once = st->setup.takes_refusals && !st->is_preparing && st->ops->world != NULL;
    const bool has_led = proc_id_eq(scenario_reach_true_leader(st), st->subject);
    bool asked = false;
    TRY(refuse_hopeless(st));

    for (bool has_stood = false;
         !has_stood || (scenario_step_now_us(st) < st->until_us && !(asks_once && asked));
         has_stood = true) {
        TRY(try_to_lead(st, has_stood, &asked));
        if (proc_id_eq(scenario_reach_true_leader(st), st->subject)) {
            st->result[0] = '\0';
            if (has_led) {
                scenario_step_result(st, "%s leads already", name);
            }
            st->mark = SCENARIO_STEP_OK;
            return OUTCOME_DONE;
        }
        if (scenario_step_is_interrupted(st)) {
            return OUTCOME_INTERRUPTED;
        }
    }

    snprintf(st->why, sizeof st->why, "%s does not lead", name);
    return OUTCOME_TIMEOUT;
}

int scenario_lead_take(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    const bool waits = !scenario_time_is_set(&st->step->at);
    scenario_step_survey(st);
    TRY(scenario_whom_find(&st->step->whom, t, st->cluster_status, &st->subject));
    if (st->pace.is_on && waits) {
        return lead_in_exercise(st);
    }

    const struct proc_id leader = st->cluster_status->leader;
    if (!proc_id_some(leader)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome raft",
                             "there is no leader at the moment");
    }
    if (proc_id_eq(st->subject, leader)) {
        scenario_step_result(st, "%s leads already", topology_name(t, leader));
        return OUTCOME_DONE;
    }

    const struct msg order = handover_order(st);
    if (waits) {
        return operator_order(st->client, leader, &order, TRANSFER_MS, NULL);
    }
    return scenario_order_send(st, leader, &order);
}
