#include "cluster/chaos/runner/scenario_members.h"

#include "cluster/chaos/runner/scenario_order.h"
#include "cluster/chaos/runner/scenario_reach.h"
#include "cluster/chaos/runner/scenario_rest.h"
#include "cluster/sim/sim_world.h"
#include "cluster/terminal/text.h"
#include "node/base/proc_set.h"

#include <stdio.h>

#define NOT_COMMITTED                                                                          \
    "the change of %s is not committed; it needs a leader that reaches a majority of the old " \
    "voters, and of the new ones"

#define NEW_SERVER "; to add a new server, name one that `servers` and `logs` leave out"

static const char *subject_name(const struct scenario_step_state *st)
{
    return topology_name(&st->cluster->topology, st->subject);
}

static enum membership subject_is(const struct scenario_step_state *st)
{
    return members_of(st->cluster_status->members, st->subject);
}

static int begin(struct scenario_step_state *st, enum membership wanted, bool may_stand_by)
{
    st->wanted = wanted;
    st->may_stand_by = may_stand_by;
    st->mark = SCENARIO_STEP_SENT;
    if (st->ops->world == NULL || !st->setup.takes_refusals) {
        return st->ops->change_member(st->ops->context, st->subject, wanted == MEMBERSHIP_VOTER);
    }

    const struct proc_id leader = st->cluster_status->leader;
    if (!proc_id_some(leader)) {
        return outcome_error(OUTCOME_NO, NULL, "there is no leader to ask");
    }
    st->order = 1 + sim_world_order_member(st->ops->world, leader, st->subject, wanted);
    return OUTCOME_DONE;
}

int scenario_members_add(struct scenario_step_state *st)
{
    TRY(scenario_order_aim(st));
    if (subject_is(st) != MEMBERSHIP_SPARE) {
        return outcome_error(OUTCOME_NO, NULL, "%s is a member already%s", subject_name(st),
                             scenario_is_exercise(st->scenario) ? NEW_SERVER : "");
    }

    return begin(st, MEMBERSHIP_VOTER, true);
}

int scenario_members_remove(struct scenario_step_state *st)
{
    TRY(scenario_order_aim(st));
    if (subject_is(st) == MEMBERSHIP_SPARE) {
        return outcome_error(OUTCOME_NO, NULL, "%s is a spare already", subject_name(st));
    }

    const char *problem = members_change_problem(
        &st->cluster->topology, st->cluster_status->members, st->subject, MEMBERSHIP_SPARE);
    if (problem != NULL) {
        return outcome_error(OUTCOME_NO, NULL, "%s cannot be removed: %s", subject_name(st),
                             problem);
    }

    return begin(st, MEMBERSHIP_SPARE, false);
}

int scenario_members_promote(struct scenario_step_state *st)
{
    TRY(scenario_order_aim(st));
    if (subject_is(st) != MEMBERSHIP_STANDBY) {
        return outcome_error(OUTCOME_NO, NULL, "%s is not a standby", subject_name(st));
    }

    return begin(st, MEMBERSHIP_VOTER, false);
}

const char *scenario_members_result(const struct scenario_step_state *st, uint32_t order,
                                    char ret[CLUSTER_STATUS_WHY_LEN])
{
    const struct topology *t = &st->cluster->topology;
    const struct sim_orders_one *o = sim_world_member_order(st->ops->world, order - 1);
    const char *name = topology_name(t, o->node);
    ret[0] = '\0';

    switch (o->state) {
    case SIM_ORDERS_OPEN:
        text_add(ret, CLUSTER_STATUS_WHY_LEN,
                 "the change of %s is not finished: %s has not committed it", name,
                 topology_name(t, o->leader));
        return ret;
    case SIM_ORDERS_DONE:
        text_add(ret, CLUSTER_STATUS_WHY_LEN, "%s is a %s", name, membership_text(o->wanted));
        return ret;
    case SIM_ORDERS_REFUSED:
        text_add(ret, CLUSTER_STATUS_WHY_LEN, "refused by %s: %s", topology_name(t, o->leader),
                 o->why);
        return ret;
    case SIM_ORDERS_GIVEN_UP:
        text_add(ret, CLUSTER_STATUS_WHY_LEN, "given up: %s", o->why);
        return ret;
    }
    UNREACHABLE("every state is listed");
}

/* Whether the leader that has the step's order reaches no majority of the voters in its own log.
 * Only a later step can change that, so the order stays open, and the step does not wait for it. */
static bool is_stuck(const struct scenario_step_state *st)
{
    const struct sim_orders_one *o = sim_world_member_order(st->ops->world, st->order - 1);
    const struct members own = {.voters = scenario_step_status(st, o->leader)->voters};
    return !o->hands_over && !members_majority(own, scenario_reach(st, o->leader));
}

static bool has_ended(const struct scenario_step_state *st)
{
    if (st->ops->world == NULL || !sim_world_is_changing(st->ops->world, st->subject)) {
        return true; /* the order to real processes returns when it is done */
    }
    if (st->order != 0) {
        return is_stuck(st);
    }

    /* A server that the leader does not reach stays a standby, until a later step brings it
     * back. */
    const struct proc_id leader = scenario_reach_true_leader(st);
    return st->may_stand_by && proc_id_some(leader) && subject_is(st) == MEMBERSHIP_STANDBY &&
           !proc_set_has(scenario_reach(st, leader), st->subject);
}

static int conclude_order(struct scenario_step_state *st)
{
    const struct sim_orders_one *o = sim_world_member_order(st->ops->world, st->order - 1);
    const bool stands_by = st->may_stand_by && o->has_begun && o->state == SIM_ORDERS_REFUSED &&
                           subject_is(st) == MEMBERSHIP_STANDBY;
    char result[CLUSTER_STATUS_WHY_LEN];
    if (o->state == SIM_ORDERS_DONE || stands_by) {
        return OUTCOME_DONE;
    }
    return outcome_error(OUTCOME_NO, NULL, "%s", scenario_members_result(st, st->order, result));
}

int scenario_members_await(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    const int64_t until_us = scenario_rest_deadline_us(st) + st->step->limit.us;

    for (scenario_step_survey(st); !has_ended(st); scenario_step_survey(st)) {
        if (scenario_step_now_us(st) >= until_us || scenario_step_is_interrupted(st)) {
            return outcome_error(OUTCOME_NO, NULL, NOT_COMMITTED, subject_name(st));
        }
        st->ops->pass_ms(st->ops->context, (uint32_t)duration_to_ms(t->timers.raft_heartbeat));
    }

    if (st->order != 0) {
        TRY(conclude_order(st));
    } else if (st->wanted == MEMBERSHIP_VOTER && !st->may_stand_by &&
               subject_is(st) != MEMBERSHIP_VOTER) {
        return outcome_error(OUTCOME_NO, NULL,
                             "%s stays a standby, because raft.voters allows no further voter",
                             subject_name(st));
    }

    snprintf(st->detail, sizeof st->detail, "%s is a %s", subject_name(st),
             membership_text(subject_is(st)));
    scenario_step_result(st, "%s", st->detail);
    st->mark = SCENARIO_STEP_OK;
    return OUTCOME_DONE;
}
