/* The rules are in scenario_pace.h. This file has them in the order of a step's life: what happens
 * before it begins, and what is waited for after it.
 *
 * Three words recur. A step's *need* is what must hold before it, such as a leader. Its *effect* is
 * what ends it, such as a ballot that is over. The servers are *at rest* when each leader's log has
 * reached every server that it can reach. */
#include "cluster/chaos/runner/scenario_pace.h"

#include "cluster/chaos/runner/scenario_reach.h"
#include "cluster/chaos/runner/scenario_rest.h"
#include "cluster/sim/sim_world.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#define HANDSHAKE_TRIPS 6 /* one-way trips until a new connection carries Raft's messages */

/* A request for a vote is lost if the candidate's connection is not open yet. */
static void await_connections(const struct scenario_step_state *st)
{
    const int64_t link_us = st->scenario->link_latency.us + st->scenario->link_jitter.us;
    if (st->pace.timers_held && link_us > 0) {
        scenario_rest_pass(st, HANDSHAKE_TRIPS * link_us);
    }
}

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
    scenario_rest_end_loss(st);
    st->pace = (struct scenario_pace){.is_on = st->pace.is_on};
}

enum scenario_effect scenario_pace_next_effect(const struct scenario_step_state *st)
{
    if (!st->pace.is_on || st->pace.next == NULL) {
        return SCENARIO_EFFECT_NONE;
    }
    return st->pace.next->effect;
}

/* -- Messages that a step has changed. -- */

/* A leader sends a lost entry again with its next heartbeat. So the loss of a `drop` lasts through
 * the faults and reads that follow it, or else their few milliseconds would undo it. For example,
 * in `write`, `drop`, `break`, the leader must die before it has sent the entry again. */
void scenario_pace_dropped(struct scenario_step_state *st, uint64_t from, uint64_t to)
{
    if (st->pace.timers_held) {
        st->pace.deprived |= to;
        sim_net_lose(sim_world_net(st->ops->world), from, to);
    }
}

/* The last step, `settled`, waits for such messages. */
void scenario_pace_delayed(struct scenario_step_state *st, int64_t by_us)
{
    const int64_t due_us = scenario_step_now_us(st) + scenario_rest_latency_us(st) + by_us;
    st->pace.delayed_until_us = max(st->pace.delayed_until_us, due_us);
}

/* Whether the loss of a `drop` can go on during this step. A linearizable read needs the lost entry
 * if it is made at a node that lacks it, or if it writes an entry itself. */
static bool bears_loss(const struct scenario_step_state *st, const struct scenario_step *step)
{
    if (step->effect == SCENARIO_EFFECT_ANSWER) {
        return st->cluster->topology.raft.reads == TOPOLOGY_READS_INDEX &&
               !scenario_whom_has_role(&step->whom) &&
               !proc_set_has(st->pace.deprived, step->whom.target.proc);
    }
    return step->effect == SCENARIO_EFFECT_NONE || step->effect == SCENARIO_EFFECT_FAULT ||
           step->effect == SCENARIO_EFFECT_MESSAGES;
}

/* -- Before a step. -- */

/* Whether the step looks up a role that nobody may have before an election. `leader` and `follower`
 * are such roles. So is any other target, such as `pg:active`, while the cluster has no leader. */
static bool needs_role(const struct scenario_step_state *st, const struct scenario_step *step)
{
    const struct scenario_whom *whom = &step->whom;
    if (scenario_step_has(step, SCENARIO_STEP_UNDOES)) {
        return false;
    }
    return scenario_whom_has_raft_role(whom) ||
           (whom->kind == SCENARIO_WHOM_TARGET && scenario_whom_has_role(whom) &&
            !proc_id_some(st->cluster_status->leader));
}

/* A request to a server that is cut off from the majority is made at once, to show what that server
 * does with it. A request to a server of the majority waits for an election there, as a real client
 * would by trying again. */
static bool request_waits(const struct scenario_step_state *st, const struct scenario_whom *whom)
{
    if (scenario_whom_has_role(whom)) {
        return whom->target.role == TARGET_ROLE_FOLLOWER;
    }
    return (scenario_reach(st, whom->target.proc) & scenario_reach_electable(st)) != 0;
}

/* Whether the election timers must run before the step. `cluster_status` must be fresh. */
static bool wants_leader(const struct scenario_step_state *st, const struct scenario_step *step)
{
    if (needs_role(st, step) && scenario_reach_leaders(st) == 0) {
        return true;
    }
    if (step->need != SCENARIO_REQUIRES_LEADER || scenario_step_has(step, SCENARIO_STEP_ELECTS)) {
        return false;
    }

    const bool is_request =
        step->effect == SCENARIO_EFFECT_ENTRY || step->effect == SCENARIO_EFFECT_ANSWER;
    return !is_request || request_waits(st, &step->whom);
}

/* On a site with phones, only a step that gives the leader an order, or looks up a role, waits for
 * a leader first. The others wait within their own time limits. */
static void begin_unpaced(struct scenario_step_state *st, const struct scenario_step *step)
{
    if (scenario_step_has(step, SCENARIO_STEP_ELECTS) || needs_role(st, step) ||
        step->effect == SCENARIO_EFFECT_MEMBERS) {
        scenario_rest_await_leader(st);
    }
}

void scenario_pace_begin(struct scenario_step_state *st, const struct scenario_step *step)
{
    struct scenario_pace *pace = &st->pace;
    const enum scenario_requires need = step->need;
    if (scenario_step_is_watched(st, step)) {
        return;
    }
    if (!pace->is_on) {
        begin_unpaced(st, step);
        return;
    }

    pace->timers_held = pace->may_hold && need != SCENARIO_REQUIRES_TIME;
    if (!bears_loss(st, step)) {
        scenario_rest_end_loss(st);
    }
    if (need != SCENARIO_REQUIRES_LEADER && !needs_role(st, step)) {
        return;
    }

    scenario_step_survey(st);
    if (!scenario_rest_is_led(st)) {
        scenario_rest_end_loss(st);
    }
    if (pace->is_restless && pace->deprived == 0 && need == SCENARIO_REQUIRES_LEADER) {
        (void)scenario_rest_await(st);
    }
    if (wants_leader(st, step)) {
        scenario_rest_await_leader(st);
    }
}

/* -- After a step. -- */

/* Whether the next step begins before this effect is there. A step that lets time pass, or acts on
 * messages in flight, always does. So does the second of two faults, or of two `time_out`. */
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
    /* A `drop` finds the messages of a `write` or a `time_out` halfway to their receivers. */
    const bool sends = effect == SCENARIO_EFFECT_BALLOT || effect == SCENARIO_EFFECT_ENTRY;
    if (sends && next == SCENARIO_EFFECT_MESSAGES) {
        return scenario_rest_latency_us(st) / 2;
    }

    /* Of two candidates, the first is just so far ahead that each voter hears it first. */
    return sends && next == effect ? scenario_rest_latency_us(st) / 16 : 0;
}

/* A client that has its answer from the leader may read locally at once, before the followers know
 * of the commit. That is how an exercise shows a stale read. */
static bool is_read_at_once(const struct scenario_step_state *st)
{
    const struct scenario_pace *pace = &st->pace;
    return pace->owed == SCENARIO_EFFECT_ENTRY && pace->following != NULL &&
           pace->following->effect == SCENARIO_EFFECT_NONE;
}

static int await_effect(struct scenario_step_state *st, enum scenario_effect effect)
{
    const struct topology_raft *raft = &st->cluster->topology.raft;
    switch (effect) {
    case SCENARIO_EFFECT_NONE:
        scenario_rest_pass(st, 0);
        return OUTCOME_DONE;
    case SCENARIO_EFFECT_TIME:
        st->pace.is_restless = true;
        scenario_rest_pass(st, 0);
        return OUTCOME_DONE;
    case SCENARIO_EFFECT_FAULT:
        /* With fast failover, a follower stands as soon as its leader's connection closes. */
        st->pace.is_restless = st->pace.is_restless || !raft->no_fast_failover;
        scenario_rest_pass(
            st, scenario_rest_latency_us(st)); /* for the messages that are on their way */
        return OUTCOME_DONE;
    case SCENARIO_EFFECT_MESSAGES:
        st->pace.is_restless = true;
        /* The step found the messages halfway. After this, those that it left alone are on their
         * receivers' disks, and the answers to them are in flight for a further `drop`. */
        scenario_rest_pass(st, scenario_rest_latency_us(st) * 9 / 10);
        return OUTCOME_DONE;
    case SCENARIO_EFFECT_ANSWER:
        /* Only a read by an entry has changed a log. */
        if (raft->reads == TOPOLOGY_READS_INDEX) {
            scenario_rest_pass(st, 0);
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
    return scenario_rest_demand(st);
}

/* What is left to wait for when a step has been done. */
static enum scenario_effect effect_left(const struct scenario_step_state *st,
                                        const struct scenario_step *step)
{
    /* A local read leaves the effect of the step before it still to come. */
    if (step->effect == SCENARIO_EFFECT_NONE) {
        return st->pace.owed;
    }
    if (scenario_step_has(step, SCENARIO_STEP_SETTLES)) {
        return SCENARIO_EFFECT_NONE;
    }
    if (step->effect != SCENARIO_EFFECT_ENTRY) {
        return step->effect;
    }

    /* The entry of a write is still on its way if the next step is to catch it in flight, or if the
     * leader itself has just answered. Otherwise the write ends when the logs are at rest. */
    const bool is_early = step->value[0] != '\0' && proc_id_some(st->subject) &&
                          scenario_step_status(st, st->subject)->raft == RAFT_STATE_LEADER;
    const bool is_in_flight = scenario_pace_next_effect(st) == SCENARIO_EFFECT_MESSAGES;
    return is_early || is_in_flight ? SCENARIO_EFFECT_ENTRY : SCENARIO_EFFECT_LOGS;
}

int scenario_pace_finish(struct scenario_step_state *st, const struct scenario_step *step)
{
    struct scenario_pace *pace = &st->pace;
    const enum scenario_effect own = step->effect;
    if (scenario_step_is_watched(st, step) || !pace->is_on) {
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
        scenario_rest_pass(st, head_start_us(st, own, next));
        return OUTCOME_DONE;
    }

    if (scenario_step_has(step, SCENARIO_STEP_UNDOES)) {
        await_connections(st);
    }

    pace->owed = SCENARIO_EFFECT_NONE;
    return await_effect(st, effect);
}
