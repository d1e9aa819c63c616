#include "cluster/chaos/runner/scenario_pace.h"

#include "cluster/chaos/runner/scenario_reach.h"
#include "cluster/chaos/runner/scenario_request.h"
#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/sim/sim_world.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/raft_timers.h"
#include "proto/time_out.h"

#include <stdio.h>
#include <string.h>

#define POLL_MS           5
#define SIMULATED_SYNCS   10000  /* us for the disks of a candidate and a voter */
#define REAL_SYNCS        60000  /* the same on real disks */
#define STEADY_US         200000 /* so long must the servers have been settled */
#define PATIENCE_UNITS    64     /* of raft_timers_unit, for what is bound to come */
#define PATIENCE_TRIPS    1000   /* and round trips: a long log is repaired one entry at a time */
#define CONNECT_LATENCIES 6      /* one-way trips of a handshake */
#define ORDER_MS          200
#define TRANSFER_MS       5000

static int64_t now_us(const struct scenario_step_state *st)
{
    return st->ops->now_us(st->ops->context);
}

static bool is_interrupted(const struct scenario_step_state *st)
{
    return st->ops->interrupted(st->ops->context);
}

static const struct msg_op_node_status *status_of(const struct scenario_step_state *st,
                                                  struct proc_id node)
{
    return &st->cluster_status->procs[node.v - 1].node;
}

/* -- Time. -- */

static int64_t latency_us(const struct scenario_step_state *st)
{
    const struct scenario *s = st->scenario;
    const int64_t slowed_us = st->ops->world != NULL ? scenario_entries_us(s->raft_latency) : 0;
    return max(slowed_us, 0) + max(scenario_entries_us(s->link_latency), 0) +
           max(scenario_entries_us(s->link_jitter), 0);
}

static int64_t patience_us(const struct scenario_step_state *st)
{
    return now_us(st) + PATIENCE_UNITS * raft_timers_unit(&st->cluster->topology.timers).us;
}

static int64_t long_patience_us(const struct scenario_step_state *st)
{
    return patience_us(st) + PATIENCE_TRIPS * 2 * latency_us(st);
}

/* At least a microsecond, so that the recording has the steps in their order. */
static void pass_us(const struct scenario_step_state *st, int64_t us)
{
    st->ops->pass_until(st->ops->context, now_us(st) + max(us, 1));
}

/* A request for a vote is lost if the candidate's connection is not open yet. */
static void await_connections(const struct scenario_step_state *st)
{
    const struct scenario *s = st->scenario;
    const int64_t link_us =
        max(scenario_entries_us(s->link_latency), 0) + max(scenario_entries_us(s->link_jitter), 0);
    if (st->pace.timers_held && link_us > 0) {
        pass_us(st, CONNECT_LATENCIES * link_us);
    }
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
        if (now_us(st) >= until_us || is_interrupted(st)) {
            return false;
        }
        st->ops->pass_ms(st->ops->context, POLL_MS);
    }
}

/* -- Rest: each leader's log is wherever it can get. -- */

/* A server that the leader reaches, and that lacks something of its log; none if there is none. */
static struct proc_id find_laggard(const struct scenario_step_state *st, struct proc_id leader)
{
    const struct msg_op_node_status *own = status_of(st, leader);
    const uint64_t goal = st->pace.goals[leader.v] != 0 ? st->pace.goals[leader.v] : own->last;
    const uint64_t reached = scenario_reach(st, leader);
    const bool commits = members_majority((struct members){own->voters, own->standbys}, reached);

    PROC_SET_EACH (id, reached) {
        const struct msg_op_node_status *other = status_of(st, id);
        const bool has_log = commits || (other->last >= goal && proc_id_eq(other->leader, leader));
        if (other->term != own->term || !has_log ||
            other->applied < (commits ? goal : min(own->commit, goal))) {
            return id;
        }
    }
    return (struct proc_id){0};
}

static bool is_at_rest(const struct scenario_step_state *st)
{
    PROC_SET_EACH (leader, scenario_reach_leaders(st)) {
        if (proc_id_some(find_laggard(st, leader))) {
            return false;
        }
    }
    return true;
}

/* Under a workload the logs never stand still, so wait only for the entries that exist now. */
static void set_goals(struct scenario_step_state *st)
{
    const bool grows = st->writing || st->setup.lookups > 0;
    memset(st->pace.goals, 0, sizeof st->pace.goals);
    PROC_SET_EACH (leader, grows ? scenario_reach_leaders(st) : 0) {
        st->pace.goals[leader.v] = status_of(st, leader)->last;
    }
}

/* After a lost election it waits for no other, so that the next step can choose the candidate.
 * Returns whether the servers have come to rest. */
static bool await_rest(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    const int rounds = t->raft.no_pre_vote ? 1 : 2;
    const int64_t syncs_us = st->ops->world != NULL ? SIMULATED_SYNCS : REAL_SYNCS;
    const int64_t tick_us = st->pace.timers_held ? t->timers.raft_heartbeat.us : 0;
    pass_us(st, 2 * latency_us(st) * rounds + syncs_us + tick_us);

    scenario_step_survey(st);
    set_goals(st);
    const bool rests = await(st, is_at_rest, long_patience_us(st));
    memset(st->pace.goals, 0, sizeof st->pace.goals);

    /* The last entries reach the disks, and their confirmations the leader. */
    if (st->pace.timers_held) {
        pass_us(st, latency_us(st) + syncs_us);
        scenario_step_survey(st);
    }
    st->pace.is_restless = !rests;
    return rests;
}

static int refuse_unrest(const struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    PROC_SET_EACH (leader, scenario_reach_leaders(st)) {
        const struct proc_id laggard = find_laggard(st, leader);
        if (proc_id_some(laggard)) {
            return outcome_error(OUTCOME_NO, NULL, "%s does not catch up with the leader %s",
                                 topology_name(t, laggard), topology_name(t, leader));
        }
    }
    return OUTCOME_DONE;
}

/* -- Lost messages. -- */

/* A leader sends a lost entry again with its next heartbeat. So the loss of a `drop` lasts through
 * the faults and reads that follow it, or else their few milliseconds would undo it. */
void scenario_pace_tampered(struct scenario_step_state *st, const struct scenario_step *step,
                            uint64_t from, uint64_t to)
{
    struct scenario_pace *pace = &st->pace;
    if (step->step != SCENARIO_DROP) {
        const int64_t due_us = now_us(st) + latency_us(st) + scenario_entries_us(step->by);
        pace->delayed_until_us = max(pace->delayed_until_us, due_us);
    } else if (pace->timers_held) {
        pace->deprived |= to;
        sim_net_lose(sim_world_net(st->ops->world), from, to);
    }
}

static void end_loss(struct scenario_step_state *st)
{
    if (st->pace.deprived != 0) {
        st->pace.deprived = 0;
        sim_net_end_loss(sim_world_net(st->ops->world));
    }
}

/* A linearizable read cannot do without the lost entry if it is made at a node that lacks it, or if
 * it writes an entry itself. */
static bool bears_loss(const struct scenario_step_state *st, const struct scenario_step *step)
{
    const struct topology *t = &st->cluster->topology;
    const enum scenario_effect effect = scenario_steps_effect(st->scenario, step);
    if (effect == SCENARIO_EFFECT_ANSWER) {
        return t->raft.reads == TOPOLOGY_READS_INDEX && !target_is_role(step->target) &&
               !proc_set_has(st->pace.deprived, topology_proc_named(t, step->target));
    }
    return effect == SCENARIO_EFFECT_NONE || effect == SCENARIO_EFFECT_FAULT ||
           effect == SCENARIO_EFFECT_MESSAGES;
}

/* -- A leader. -- */

static bool is_led(const struct scenario_step_state *st)
{
    const struct proc_id leader = scenario_reach_true_leader(st);
    if (scenario_reach_electable(st) == 0) {
        return true;
    }
    return proc_id_some(leader) && (st->pace.may_hold || status_of(st, leader)->lease);
}

/* Let the timers run until there is a leader, or it is clear that none can be elected. */
static void await_leader(struct scenario_step_state *st)
{
    const int64_t until_us = patience_us(st);
    scenario_step_survey(st);

    /* A loser with a later term may depose the winner while the logs come to rest. */
    while (!is_led(st) && now_us(st) < until_us && !is_interrupted(st)) {
        end_loss(st);
        st->pace.timers_held = false;
        (void)await(st, is_led, until_us);
        st->pace.timers_held = st->pace.may_hold;

        if (st->pace.is_on) {
            (void)await_rest(st);
        }
        st->pace.led_us = now_us(st);
    }
}

/* The role that the step names, or else its target; the sides of a cut count as one. */
static const char *whom_of(const struct scenario_step_state *st, const struct scenario_step *step)
{
    if (step->step == SCENARIO_HEAL) {
        return ""; /* it repeats the words of the fault */
    }
    if (step->step == SCENARIO_BREAK && step->target[0] == '\0') {
        return st->scenario->target;
    }
    return step->target[0] != '\0' ? step->target : step->sides;
}

/* A role of Raft needs a leader. Any other role needs a cluster that has had one. */
static bool names_role(const struct scenario_step_state *st, const struct scenario_step *step)
{
    const char *whom = whom_of(st, step);
    return strstr(whom, "leader") != NULL || strstr(whom, "follower") != NULL ||
           (target_is_role(whom) && !proc_id_some(st->cluster_status->leader));
}

/* `cluster_status` must be fresh. */
static bool wants_leader(const struct scenario_step_state *st, const struct scenario_step *step)
{
    if (names_role(st, step) && scenario_reach_leaders(st) == 0) {
        return true;
    }
    if (scenario_steps_need(st->scenario, step) != SCENARIO_REQUIRES_LEADER) {
        return false;
    }
    if (step->step != SCENARIO_WRITE && step->step != SCENARIO_READ) {
        return step->step != SCENARIO_LEAD; /* that one lets its target stand */
    }

    /* A client of the majority would try again until that has elected a leader. */
    const struct proc_id node = topology_proc_named(&st->cluster->topology, step->target);
    return (scenario_reach(st, node) & scenario_reach_electable(st)) != 0 ||
           strcmp(step->target, "follower") == 0;
}

/* -- The members. -- */

/* A server that the leader does not reach stays a standby, until a later step brings it back. */
static bool has_changed(const struct scenario_step_state *st, const struct scenario_step *step)
{
    const struct proc_id node = st->pace.subject;
    const struct proc_id leader = scenario_reach_true_leader(st);
    if (st->ops->world == NULL || !sim_world_is_changing(st->ops->world, node)) {
        return true; /* the order to real processes returns when it is done */
    }

    return step->step == SCENARIO_ADD && proc_id_some(leader) &&
           members_of(st->cluster_status->members, node) == MEMBERSHIP_STANDBY &&
           !proc_set_has(scenario_reach(st, leader), node);
}

static int await_members(struct scenario_step_state *st, const struct scenario_step *step)
{
    const struct topology *t = &st->cluster->topology;
    const char *name = topology_name(t, st->pace.subject);
    const int64_t until_us = long_patience_us(st) + scenario_step_within(step, t).us;

    for (scenario_step_survey(st); !has_changed(st, step); scenario_step_survey(st)) {
        if (now_us(st) >= until_us || is_interrupted(st)) {
            return outcome_error(OUTCOME_NO, NULL,
                                 "the change of %s is not committed; it needs a leader that "
                                 "reaches a majority of the old voters, and of the new ones",
                                 name);
        }
        st->ops->pass_ms(st->ops->context, (uint32_t)duration_to_ms(t->timers.raft_heartbeat));
    }

    const enum membership is = members_of(st->cluster_status->members, st->pace.subject);
    if (step->step == SCENARIO_PROMOTE && is != MEMBERSHIP_VOTER) {
        return outcome_error(OUTCOME_NO, NULL,
                             "%s stays a standby, because raft.voters allows no further voter",
                             name);
    }

    snprintf(st->detail, sizeof st->detail, "%s is a %s", name, membership_text(is));
    st->mark = SCENARIO_STEP_OK;
    return OUTCOME_DONE;
}

/* -- Before and after a step. -- */

void scenario_pace_init(struct scenario_step_state *st)
{
    const bool is_on = st->setup.is_paced;
    const bool may_hold = st->setup.holds_timers && st->ops->world != NULL;
    st->pace =
        (struct scenario_pace){.is_on = is_on, .may_hold = may_hold, .timers_held = may_hold};
    await_connections(st);
}

void scenario_pace_end(struct scenario_step_state *st)
{
    end_loss(st);
    st->pace = (struct scenario_pace){.is_on = st->pace.is_on};
}

enum scenario_effect scenario_pace_next_effect(const struct scenario_step_state *st)
{
    if (!st->pace.is_on || st->pace.next == NULL) {
        return SCENARIO_EFFECT_NONE;
    }
    return scenario_steps_effect(st->scenario, st->pace.next);
}

/* On a site with phones, a step that only waits or asks does so within its own time limit. */
static void begin_unpaced(struct scenario_step_state *st, const struct scenario_step *step)
{
    if (step->step == SCENARIO_LEAD || names_role(st, step) ||
        scenario_steps_effect(st->scenario, step) == SCENARIO_EFFECT_MEMBERS) {
        await_leader(st);
    }
}

void scenario_pace_begin(struct scenario_step_state *st, const struct scenario_step *step)
{
    struct scenario_pace *pace = &st->pace;
    const enum scenario_requires need = scenario_steps_need(st->scenario, step);
    if (scenario_step_is_watched(st, step)) {
        return;
    }
    if (!pace->is_on) {
        begin_unpaced(st, step);
        return;
    }

    pace->timers_held = pace->may_hold && need != SCENARIO_REQUIRES_TIME;
    if (!bears_loss(st, step)) {
        end_loss(st);
    }
    if (need != SCENARIO_REQUIRES_LEADER && !names_role(st, step)) {
        return;
    }

    scenario_step_survey(st);
    if (!is_led(st)) {
        end_loss(st);
    }
    if (pace->is_restless && pace->deprived == 0 && need == SCENARIO_REQUIRES_LEADER) {
        (void)await_rest(st);
    }
    if (wants_leader(st, step)) {
        await_leader(st);
    }
}

/* Whether the next step begins before the effect is there. */
static bool is_overtaken(enum scenario_effect effect, enum scenario_effect next)
{
    const bool joins = effect == SCENARIO_EFFECT_FAULT || effect == SCENARIO_EFFECT_BALLOT;
    return next == SCENARIO_EFFECT_TIME || next == SCENARIO_EFFECT_MESSAGES ||
           (joins && next == effect);
}

/* The time between a step and one that overtakes it. */
static int64_t head_start_us(const struct scenario_step_state *st, enum scenario_effect effect,
                             enum scenario_effect next)
{
    const bool sends = effect == SCENARIO_EFFECT_BALLOT || effect == SCENARIO_EFFECT_ENTRY;
    if (sends && next == SCENARIO_EFFECT_MESSAGES) {
        return latency_us(st) / 2; /* the messages are then in flight */
    }

    /* The requests of two candidates cross, and the first reaches each voter first. */
    return sends && next == effect ? latency_us(st) / 16 : 0;
}

/* A client that has its answer from the leader may read at once, before the followers know of the
 * commit. */
static bool is_read_at_once(const struct scenario_step_state *st)
{
    const struct scenario_pace *pace = &st->pace;
    return pace->owed == SCENARIO_EFFECT_ENTRY && pace->following != NULL &&
           scenario_steps_effect(st->scenario, pace->following) == SCENARIO_EFFECT_NONE;
}

static int await_effect(struct scenario_step_state *st, enum scenario_effect effect)
{
    const struct topology_raft *raft = &st->cluster->topology.raft;
    switch (effect) {
    case SCENARIO_EFFECT_NONE:
        pass_us(st, 0);
        return OUTCOME_DONE;
    case SCENARIO_EFFECT_TIME:
        st->pace.is_restless = true;
        pass_us(st, 0);
        return OUTCOME_DONE;
    case SCENARIO_EFFECT_FAULT:
        st->pace.is_restless = st->pace.is_restless || !raft->no_fast_failover;
        pass_us(st, latency_us(st)); /* for the messages that are on their way */
        return OUTCOME_DONE;
    case SCENARIO_EFFECT_MESSAGES:
        st->pace.is_restless = true;
        pass_us(st, latency_us(st) * 9 / 10); /* the others are stored, but not yet answered */
        return OUTCOME_DONE;
    case SCENARIO_EFFECT_ANSWER:
        if (raft->reads == TOPOLOGY_READS_INDEX) {
            pass_us(st, 0);
            return OUTCOME_DONE;
        }
        break;
    case SCENARIO_EFFECT_CONDITION:
    case SCENARIO_EFFECT_BALLOT:
    case SCENARIO_EFFECT_ENTRY:
    case SCENARIO_EFFECT_MEMBERS:
    case SCENARIO_EFFECT_LOGS:
        break;
    }
    return await_rest(st) ? OUTCOME_DONE : refuse_unrest(st);
}

/* What is left to wait for when a step has been done. */
static enum scenario_effect effect_left(const struct scenario_step_state *st,
                                        const struct scenario_step *step)
{
    const enum scenario_effect effect = scenario_steps_effect(st->scenario, step);
    if (effect == SCENARIO_EFFECT_NONE) {
        return st->pace.owed;
    }
    if (step->step == SCENARIO_SETTLED) {
        return SCENARIO_EFFECT_NONE;
    }

    /* Only the leader's answer comes before the followers know of the commit. */
    const bool is_early = step->value[0] != '\0' && effect == SCENARIO_EFFECT_ENTRY &&
                          status_of(st, st->pace.subject)->raft == RAFT_STATE_LEADER;
    const bool is_in_flight = scenario_pace_next_effect(st) == SCENARIO_EFFECT_MESSAGES;
    return effect == SCENARIO_EFFECT_ENTRY && !is_early && !is_in_flight ? SCENARIO_EFFECT_LOGS
                                                                         : effect;
}

int scenario_pace_finish(struct scenario_step_state *st, const struct scenario_step *step)
{
    struct scenario_pace *pace = &st->pace;
    const enum scenario_effect own = scenario_steps_effect(st->scenario, step);
    if (scenario_step_is_watched(st, step)) {
        return OUTCOME_DONE;
    }
    if (own == SCENARIO_EFFECT_MEMBERS) {
        TRY(await_members(st, step));
    }
    if (!pace->is_on) {
        return OUTCOME_DONE;
    }

    const enum scenario_effect effect = effect_left(st, step);
    const enum scenario_effect next = scenario_pace_next_effect(st);
    pace->timers_held = pace->may_hold;
    pace->past_opening =
        pace->past_opening || (own != SCENARIO_EFFECT_BALLOT && own != SCENARIO_EFFECT_NONE);
    pace->owed = effect;

    if (effect != SCENARIO_EFFECT_NONE && (is_overtaken(effect, next) || is_read_at_once(st))) {
        pace->is_restless = pace->is_restless || effect != SCENARIO_EFFECT_FAULT;
        pass_us(st, head_start_us(st, own, next));
        return OUTCOME_DONE;
    }

    if (step->step == SCENARIO_HEAL) {
        await_connections(st);
    }

    pace->owed = SCENARIO_EFFECT_NONE;
    return await_effect(st, effect);
}

/* -- Steps. -- */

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
            if (status_of(st, id)->term <= status_of(st, leader)->term) {
                deaf &= ~proc_set_of(id);
            }
        }
    }

    const struct msg order = time_out_order(TIME_OUT_SILENCE);
    PROC_SET_EACH (id, deaf) {
        (void)operator_ask_one(st->client, id, &order, ORDER_MS); /* it may have just ended */
    }
}

int scenario_pace_time_out(struct scenario_step_state *st, struct proc_id node)
{
    if (status_of(st, node)->raft == RAFT_STATE_LEADER) {
        snprintf(st->detail, sizeof st->detail, "%s leads, and a leader has no election timer",
                 topology_name(&st->cluster->topology, node));
        st->mark = SCENARIO_STEP_WARN;
        return OUTCOME_DONE;
    }

    const enum membership is = members_of(st->cluster_status->members, node);
    const bool runs = proc_set_has(scenario_reach_running(st), node);
    if (runs && is != MEMBERSHIP_VOTER && !proc_set_has(status_of(st, node)->voters, node)) {
        return outcome_error(OUTCOME_NO, NULL, "%s is a %s, and only a voter has an election timer",
                             topology_name(&st->cluster->topology, node), membership_text(is));
    }

    /* Real processes have elected a leader before the first step, which the file does not know. */
    const bool opens = !st->pace.past_opening && st->ops->world == NULL;
    const struct msg order = time_out_order(opens ? TIME_OUT_UNOPPOSED : TIME_OUT_NOW);
    skip_silence(st);
    return scenario_request_send(st, node, &order);
}

/* A target with too short a log loses its own election. It can take over from the winner of the
 * next one, which brings it up to date. */
static int try_to_lead(struct scenario_step_state *st, struct proc_id node, bool has_stood)
{
    if (has_stood || status_of(st, node)->raft == RAFT_STATE_LEADER) {
        await_leader(st);
    }

    const struct proc_id leader = scenario_reach_true_leader(st);
    if (!proc_id_some(leader)) {
        TRY(scenario_pace_time_out(st, node));
    } else if (!proc_id_eq(leader, node)) {
        const struct msg order = {.kind = MSG_OP_TRANSFER, .op_transfer.to = node};
        (void)operator_ask_one(st->client, leader, &order, TRANSFER_MS); /* it is tried again */
    }

    (void)await_rest(st);
    return OUTCOME_DONE;
}

int scenario_pace_lead(struct scenario_step_state *st, const struct scenario_step *step,
                       int64_t until_us)
{
    const struct topology *t = &st->cluster->topology;
    struct proc_id node = {0};
    scenario_step_survey(st);
    TRY(target_find(step->target, t, st->cluster_status, &node));

    if (!proc_set_has(scenario_reach_electable(st), node)) {
        return outcome_error(OUTCOME_NO, NULL, "%s reaches no majority of the voters",
                             topology_name(t, node));
    }

    for (bool has_stood = false; !has_stood || now_us(st) < until_us; has_stood = true) {
        TRY(try_to_lead(st, node, has_stood));
        if (proc_id_eq(scenario_reach_true_leader(st), node)) {
            st->mark = SCENARIO_STEP_OK;
            return OUTCOME_DONE;
        }
        if (is_interrupted(st)) {
            return OUTCOME_INTERRUPTED;
        }
    }

    snprintf(st->why, sizeof st->why, "%s does not lead", topology_name(t, node));
    return OUTCOME_TIMEOUT;
}

/* Unless the timers are held, a leader without a majority is about to step down. */
static bool is_settled(const struct scenario_step_state *st)
{
    const uint64_t stale =
        scenario_reach_leaders(st) & ~proc_set_of(scenario_reach_true_leader(st));
    return is_led(st) && is_at_rest(st) && (st->pace.timers_held || stale == 0);
}

/* Long enough for the last election to have had its time. */
static int64_t steady_us(const struct scenario_step_state *st)
{
    const struct topology_timers *timers = &st->cluster->topology.timers;
    return max(timers->raft_election.us + timers->raft_spread.us, STEADY_US);
}

int scenario_pace_settle(struct scenario_step_state *st, int64_t until_us)
{
    bool settled = false;
    pass_us(st, min(st->pace.delayed_until_us, until_us) - now_us(st));

    while (!settled && now_us(st) < until_us && !is_interrupted(st)) {
        await_leader(st);
        (void)await(st, is_settled, min(until_us, now_us(st) + STEADY_US));
        const bool was_settled = is_settled(st);

        pass_us(st, steady_us(st));
        scenario_step_survey(st);
        settled = was_settled && is_settled(st);
    }
    if (is_interrupted(st)) {
        return OUTCOME_INTERRUPTED;
    }

    const char *how = "they have settled";
    if (!settled) {
        how = "they have not settled in time";
        st->mark = SCENARIO_STEP_WARN;
    } else if (scenario_reach_electable(st) == 0) {
        how = "no majority is left";
    }
    snprintf(st->detail, sizeof st->detail, "%s", how);
    return OUTCOME_DONE;
}
