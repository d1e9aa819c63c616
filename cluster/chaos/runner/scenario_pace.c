#include "cluster/chaos/runner/scenario_pace.h"

#include "cluster/chaos/runner/scenario_request.h"
#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/lab/breaking/target.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/raft_timers.h"
#include "proto/time_out.h"

#include <stdio.h>
#include <string.h>

#define POLL_MS         5
#define SIMULATED_SYNCS 10000  /* us for the disks of a candidate and a voter */
#define REAL_SYNCS      60000  /* the same on real disks */
#define STEADY_US       200000 /* so long must the servers have been settled */
#define PATIENCE_UNITS  64     /* of raft_timers_unit, for what is bound to come */
#define TRANSFER_MS     5000

static int64_t now_us(const struct scenario_step_state *st)
{
    return st->ops->now_us(st->ops->context);
}

static const struct msg_op_node_status *status_of(const struct scenario_step_state *st,
                                                  struct proc_id node)
{
    return &st->cluster_status->procs[node.v - 1].node;
}

/* -- Who can talk to whom, by the last survey and the faults of the steps. -- */

static uint64_t running(const struct scenario_step_state *st)
{
    const struct members members = st->cluster_status->members;
    uint64_t nodes = 0;
    PROC_SET_EACH (id, members.voters | members.standbys) {
        if (st->cluster_status->procs[id.v - 1].state == CLUSTER_STATUS_UP) {
            nodes |= proc_set_of(id);
        }
    }
    return nodes;
}

/* The servers with which it can exchange messages, and itself; none if it does not run. */
static uint64_t reach(const struct scenario_step_state *st, struct proc_id node)
{
    uint64_t nodes = running(st);
    if (!proc_set_has(nodes, node)) {
        return 0;
    }

    for (const struct scenario_fault *f = st->faults; f < st->faults + st->faults_n; f++) {
        if (f->how != FAULT_SLOW && proc_set_has(f->cut.from, node)) {
            nodes &= ~f->cut.to;
        } else if (f->how != FAULT_SLOW && proc_set_has(f->cut.to, node)) {
            nodes &= ~f->cut.from;
        }
    }
    return nodes;
}

/* Those who reach a majority. */
static uint64_t electable(const struct scenario_step_state *st)
{
    uint64_t nodes = 0;
    PROC_SET_EACH (id, running(st) & st->cluster_status->members.voters) {
        if (members_majority(st->cluster_status->members, reach(st, id))) {
            nodes |= proc_set_of(id);
        }
    }
    return nodes;
}

/* Those who believe that they lead. */
static uint64_t leaders(const struct scenario_step_state *st)
{
    uint64_t nodes = 0;
    PROC_SET_EACH (id, running(st)) {
        if (status_of(st, id)->raft == RAFT_STATE_LEADER) {
            nodes |= proc_set_of(id);
        }
    }
    return nodes;
}

/* The leader that has a majority in its term; none if there is none. */
static struct proc_id true_leader(const struct scenario_step_state *st)
{
    PROC_SET_EACH (leader, leaders(st)) {
        uint64_t followers = 0;
        PROC_SET_EACH (id, reach(st, leader)) {
            if (status_of(st, id)->term == status_of(st, leader)->term) {
                followers |= proc_set_of(id);
            }
        }
        if (members_majority(st->cluster_status->members, followers)) {
            return leader;
        }
    }
    return (struct proc_id){0};
}

/* -- Conditions. -- */

static bool is_replicated(const struct scenario_step_state *st)
{
    const struct proc_id leader = true_leader(st);
    if (!proc_id_some(leader)) {
        return false;
    }

    const struct msg_op_node_status *own = status_of(st, leader);
    PROC_SET_EACH (id, reach(st, leader)) {
        const struct msg_op_node_status *other = status_of(st, id);
        if (other->term != own->term || other->last != own->last || other->applied != own->last) {
            return false;
        }
    }
    return own->lease;
}

static bool is_at_rest(const struct scenario_step_state *st)
{
    return electable(st) == 0 || is_replicated(st);
}

static bool is_led(const struct scenario_step_state *st)
{
    const struct proc_id leader = true_leader(st);
    return electable(st) == 0 || (proc_id_some(leader) && status_of(st, leader)->lease);
}

/* A leader without a majority is about to step down. */
static bool is_settled(const struct scenario_step_state *st)
{
    return is_at_rest(st) && (leaders(st) & ~proc_set_of(true_leader(st))) == 0;
}

/* Returns whether the condition holds, which it may do at once. */
static bool await(struct scenario_step_state *st, bool (*holds)(const struct scenario_step_state *),
                  int64_t until_us)
{
    for (;;) {
        scenario_step_survey(st);
        if (holds(st)) {
            return true;
        }
        if (now_us(st) >= until_us || st->ops->interrupted(st->ops->context)) {
            return false;
        }
        st->ops->pass_ms(st->ops->context, POLL_MS);
    }
}

/* -- Between two steps. -- */

static int64_t patience_us(const struct scenario_step_state *st)
{
    return now_us(st) + PATIENCE_UNITS * raft_timers_unit(&st->cluster->topology.timers).us;
}

static int64_t latency_us(const struct scenario_step_state *st)
{
    const struct scenario *s = st->scenario;
    const int64_t slowed_us = st->ops->world != NULL ? scenario_entries_us(s->raft_latency) : 0;
    return max(slowed_us, 0) + max(scenario_entries_us(s->link_latency), 0) +
           max(scenario_entries_us(s->link_jitter), 0);
}

static void pass_us(const struct scenario_step_state *st, int64_t us)
{
    st->ops->pass_until(st->ops->context, now_us(st) + us);
}

/* Let a candidate get its answers. */
static void pass_ballot(const struct scenario_step_state *st)
{
    const int rounds = st->cluster->topology.raft.no_pre_vote ? 1 : 2;
    const int64_t syncs_us = st->ops->world != NULL ? SIMULATED_SYNCS : REAL_SYNCS;
    pass_us(st, 2 * latency_us(st) * rounds + syncs_us);
}

/* After a lost election it waits for no other, so that the next step can choose the candidate. */
static void await_effect(struct scenario_step_state *st)
{
    scenario_step_survey(st);
    const bool was_led = proc_id_some(true_leader(st));

    pass_ballot(st);
    scenario_step_survey(st);
    if (was_led || proc_id_some(true_leader(st))) {
        (void)await(st, is_at_rest, patience_us(st));
    }
}

static bool keeps_time(const struct scenario_step *step)
{
    return step->step == SCENARIO_LOOK_ON || step->step == SCENARIO_FAULTS ||
           step->step == SCENARIO_UNTIL || scenario_is_tampering(step);
}

static bool is_fault(const struct scenario_step *step)
{
    return step->step == SCENARIO_BREAK || step->step == SCENARIO_CUT;
}

static bool is_request(const struct scenario_step *step)
{
    return step->step == SCENARIO_WRITE || step->step == SCENARIO_READ;
}

/* Two timers expire together, and so do two faults begin and end. A client asks again as soon as
 * it has its answer. */
static bool follows_at_once(const struct scenario_step *before, const struct scenario_step *step)
{
    if (is_request(before) && is_request(step)) {
        return before->step == SCENARIO_READ || before->value[0] != '\0';
    }
    if (before->step == SCENARIO_TIME_OUT || before->step == SCENARIO_HEAL) {
        return step->step == before->step;
    }
    return is_fault(before) && is_fault(step);
}

static void await_previous(struct scenario_step_state *st, const struct scenario_step *step)
{
    const struct scenario_step *before = &st->previous;
    const bool sends = before->step == SCENARIO_TIME_OUT || before->step == SCENARIO_WRITE;
    if (sends && scenario_is_tampering(step)) {
        pass_us(st, latency_us(st) / 2); /* the messages are then in flight */
    }
    if (!st->has_previous || keeps_time(before) || keeps_time(step) ||
        follows_at_once(before, step) || before->step == SCENARIO_LEAD) {
        pass_us(st, 1); /* so that the recording has the steps in their order */
        return;
    }

    if (is_fault(before)) {
        pass_us(st, latency_us(st)); /* for the messages that are on their way */
    } else {
        await_effect(st);
    }
}

static bool names_role(const struct scenario_step_state *st, const struct scenario_step *step)
{
    const bool is_default = step->step == SCENARIO_BREAK && step->target[0] == '\0';
    if (is_default) {
        return target_is_role(st->scenario->target);
    }
    return step->step != SCENARIO_HEAL && scenario_steps_names_role(step);
}

/* A client of the majority would try again until that has elected a leader. */
static bool needs_leader(const struct scenario_step_state *st, const struct scenario_step *step)
{
    if (names_role(st, step) && leaders(st) == 0) {
        return true;
    }
    if (!is_request(step) || scenario_request_is_local(st, step)) {
        return false;
    }

    const struct proc_id node = topology_proc_named(&st->cluster->topology, step->target);
    return (reach(st, node) & electable(st)) != 0 || strcmp(step->target, "follower") == 0;
}

void scenario_pace_await(struct scenario_step_state *st, const struct scenario_step *step)
{
    if (scenario_step_is_watched(st, step) || scenario_is_caption(step)) {
        return;
    }

    await_previous(st, step);
    if (is_request(step) || names_role(st, step)) {
        scenario_step_survey(st);
        if (needs_leader(st, step)) {
            (void)await(st, is_led, patience_us(st));
        }
    }

    st->has_previous = true;
    st->previous = *step;
    st->past_opening = st->past_opening || step->step != SCENARIO_TIME_OUT;
}

void scenario_pace_await_leader(struct scenario_step_state *st, const struct scenario_step *step)
{
    const bool needs_one = step->step == SCENARIO_LEAD || names_role(st, step);
    if (needs_one && !scenario_step_is_watched(st, step)) {
        (void)await(st, is_led, patience_us(st));
    }
}

/* -- Steps. -- */

/* A server refuses all votes for one election timeout after it has heard a leader. A timer cannot
 * expire sooner, so the step must skip that time for the voters too, unless they still hear one.
 * Real processes have elected a leader before the first step, which the file does not know. */
static enum time_out manner_of(const struct scenario_step_state *st, struct proc_id node)
{
    const bool opens = st->has_previous && !st->past_opening && st->ops->world == NULL;
    PROC_SET_EACH (leader, leaders(st)) {
        if (!opens && (reach(st, leader) & reach(st, node)) != 0) {
            return TIME_OUT_NOW;
        }
    }
    return TIME_OUT_UNOPPOSED;
}

static int order_time_out(struct scenario_step_state *st, struct proc_id node, enum time_out manner)
{
    const struct msg order = {.kind = MSG_OP_COMMAND,
                              .op_command = {.verb = OP_VERB_TIME_OUT, .value = manner}};
    return scenario_request_send(st, node, &order);
}

int scenario_pace_time_out(struct scenario_step_state *st, struct proc_id node)
{
    if (status_of(st, node)->raft == RAFT_STATE_LEADER) {
        snprintf(st->detail, sizeof st->detail, "%s leads, and a leader has no election timer",
                 topology_name(&st->cluster->topology, node));
        st->mark = SCENARIO_STEP_WARN;
        return OUTCOME_DONE;
    }
    return order_time_out(st, node, manner_of(st, node));
}

static int try_to_lead(struct scenario_step_state *st, struct proc_id node)
{
    const struct proc_id leader = true_leader(st);
    if (!proc_id_some(leader)) {
        TRY(order_time_out(st, node, TIME_OUT_UNOPPOSED));
    } else if (!proc_id_eq(leader, node)) {
        const struct msg order = {.kind = MSG_OP_TRANSFER, .op_transfer.to = node};
        (void)operator_ask_one(st->client, leader, &order, TRANSFER_MS); /* it is tried again */
    }

    pass_ballot(st);
    return OUTCOME_DONE;
}

int scenario_pace_lead(struct scenario_step_state *st, const struct scenario_step *step,
                       int64_t until_us)
{
    const struct topology *t = &st->cluster->topology;
    struct proc_id node = {0};
    scenario_step_survey(st);
    TRY(target_find(step->target, t, st->cluster_status, &node));

    if (!proc_set_has(electable(st), node)) {
        return outcome_error(OUTCOME_NO, NULL, "%s reaches no majority of the voters",
                             topology_name(t, node));
    }

    do {
        TRY(try_to_lead(st, node));
        if (await(st, is_at_rest, until_us) && proc_id_eq(true_leader(st), node)) {
            st->mark = SCENARIO_STEP_OK;
            return OUTCOME_DONE;
        }
        if (st->ops->interrupted(st->ops->context)) {
            return OUTCOME_INTERRUPTED;
        }
    } while (now_us(st) < until_us);

    snprintf(st->why, sizeof st->why, "%s does not lead", topology_name(t, node));
    return OUTCOME_TIMEOUT;
}

/* Without a majority nothing more can happen, but each server should be seen to try. */
static int64_t steady_us(const struct scenario_step_state *st)
{
    const struct topology_timers *timers = &st->cluster->topology.timers;
    return electable(st) != 0 ? STEADY_US : timers->raft_election.us + timers->raft_spread.us;
}

int scenario_pace_settle(struct scenario_step_state *st, int64_t until_us)
{
    bool settled = false;
    while (!settled && await(st, is_settled, until_us)) {
        pass_us(st, steady_us(st));
        scenario_step_survey(st);
        settled = is_settled(st);
    }
    if (st->ops->interrupted(st->ops->context)) {
        return OUTCOME_INTERRUPTED;
    }

    const char *how = "they have settled";
    if (!settled) {
        how = "they have not settled in time";
        st->mark = SCENARIO_STEP_WARN;
    } else if (electable(st) == 0) {
        how = "no majority is left";
    }
    snprintf(st->detail, sizeof st->detail, "%s", how);
    return OUTCOME_DONE;
}
