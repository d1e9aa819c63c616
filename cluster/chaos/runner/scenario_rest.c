#include "cluster/chaos/runner/scenario_rest.h"

#include "cluster/chaos/runner/scenario_reach.h"
#include "cluster/sim/sim_world.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/raft_timers.h"

#include <stdio.h>
#include <string.h>

#define POLL_MS 5
/* How long a candidate and a voter take to sync their votes, on simulated and on real disks. */
#define SIMULATED_SYNCS_US 10000
#define REAL_SYNCS_US      60000
#define STEADY_US          200000 /* for how long the servers must stay settled, at least */
/* A majority gets this many of its longest election timeouts to elect a leader. */
#define ELECTIONS_MAX 64
/* A leader gets as long, and this many round trips, to repair a log: it may find the place where
 * the logs agree by one entry in each trip. */
#define REPAIR_TRIPS_MAX 1000

/* -- Time. -- */

/* Real processes ignore `raft_latency`. */
int64_t scenario_rest_latency_us(const struct scenario_step_state *st)
{
    const int64_t us = scenario_latency_us(st->scenario);
    return st->ops->world != NULL ? us : us - st->scenario->raft_latency.us;
}

static int64_t election_deadline_us(const struct scenario_step_state *st)
{
    return scenario_step_now_us(st) +
           ELECTIONS_MAX * raft_timers_unit(&st->cluster->topology.timers).us;
}

int64_t scenario_rest_deadline_us(const struct scenario_step_state *st)
{
    return election_deadline_us(st) + REPAIR_TRIPS_MAX * 2 * scenario_rest_latency_us(st);
}

void scenario_rest_pass(const struct scenario_step_state *st, int64_t us)
{
    st->ops->pass_until(st->ops->context, scenario_step_now_us(st) + max(us, 1));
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
        if (scenario_step_now_us(st) >= until_us || scenario_step_is_interrupted(st)) {
            return false;
        }
        st->ops->pass_ms(st->ops->context, POLL_MS);
    }
}

/* -- Rest. -- */

/* A server that the leader reaches, and that lacks something of its log; none if there is none. */
static struct proc_id find_laggard(const struct scenario_step_state *st, struct proc_id leader)
{
    const struct msg_op_node_status *own = scenario_step_status(st, leader);
    const uint64_t goal = st->pace.goals[leader.v] != 0 ? st->pace.goals[leader.v] : own->last;
    uint64_t reached = scenario_reach(st, leader);

    /* A server that has lost its disk helps with no commit, and takes no log until the others have
     * made one. */
    uint64_t helpers = reached;
    PROC_SET_EACH (id, reached) {
        helpers &= scenario_step_status(st, id)->abstains ? ~proc_set_of(id) : UINT64_MAX;
    }
    const bool commits = members_majority((struct members){own->voters, own->standbys}, helpers);
    if (!commits) {
        reached = helpers;
    }

    PROC_SET_EACH (id, reached) {
        const struct msg_op_node_status *other = scenario_step_status(st, id);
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
        st->pace.goals[leader.v] = scenario_step_status(st, leader)->last;
    }
}

bool scenario_rest_await(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    const int rounds = t->raft.no_pre_vote ? 1 : 2;
    const int64_t syncs_us = st->ops->world != NULL ? SIMULATED_SYNCS_US : REAL_SYNCS_US;
    const int64_t tick_us = st->pace.timers_held ? t->timers.raft_heartbeat.us : 0;
    scenario_rest_pass(st, 2 * scenario_rest_latency_us(st) * rounds + syncs_us + tick_us);

    scenario_step_survey(st);
    set_goals(st);
    const bool rests = await(st, is_at_rest, scenario_rest_deadline_us(st));
    memset(st->pace.goals, 0, sizeof st->pace.goals);

    /* The last entries reach the disks, and their confirmations the leader. */
    if (st->pace.timers_held) {
        scenario_rest_pass(st, scenario_rest_latency_us(st) + syncs_us);
        scenario_step_survey(st);
    }
    st->pace.is_restless = !rests;
    return rests;
}

int scenario_rest_demand(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    if (scenario_rest_await(st)) {
        return OUTCOME_DONE;
    }

    PROC_SET_EACH (leader, scenario_reach_leaders(st)) {
        const struct proc_id laggard = find_laggard(st, leader);
        if (proc_id_some(laggard)) {
            return outcome_error(OUTCOME_NO, NULL, "%s does not catch up with the leader %s",
                                 topology_name(t, laggard), topology_name(t, leader));
        }
    }
    return OUTCOME_DONE;
}

/* -- A leader. -- */

void scenario_rest_end_loss(struct scenario_step_state *st)
{
    if (st->pace.deprived != 0) {
        st->pace.deprived = 0;
        sim_net_end_loss(sim_world_net(st->ops->world));
    }
}

bool scenario_rest_is_led(const struct scenario_step_state *st)
{
    const struct proc_id leader = scenario_reach_true_leader(st);
    if (scenario_reach_electable(st) == 0) {
        return true;
    }
    return proc_id_some(leader) && (st->pace.may_hold || scenario_step_status(st, leader)->lease);
}

void scenario_rest_await_leader(struct scenario_step_state *st)
{
    const int64_t until_us = election_deadline_us(st);
    scenario_step_survey(st);

    /* A loser with a later term may depose the winner while the logs come to rest. */
    while (!scenario_rest_is_led(st) && scenario_step_now_us(st) < until_us &&
           !scenario_step_is_interrupted(st)) {
        scenario_rest_end_loss(st);
        st->pace.timers_held = false;
        (void)await(st, scenario_rest_is_led, until_us);
        st->pace.timers_held = st->pace.may_hold;

        if (st->pace.is_on) {
            (void)scenario_rest_await(st);
        }
    }
}

/* -- The step `settled`. -- */

/* Unless the timers are held, a leader without a majority is about to step down. */
static bool is_led_and_at_rest(const struct scenario_step_state *st)
{
    const uint64_t stale =
        scenario_reach_leaders(st) & ~proc_set_of(scenario_reach_true_leader(st));
    return scenario_rest_is_led(st) && is_at_rest(st) && (st->pace.timers_held || stale == 0);
}

/* Long enough for the last election to have had its time. */
static int64_t steady_us(const struct scenario_step_state *st)
{
    const struct topology_timers *timers = &st->cluster->topology.timers;
    return max(timers->raft_election.us + timers->raft_spread.us, STEADY_US);
}

int scenario_rest_settle(struct scenario_step_state *st)
{
    const int64_t until_us = st->until_us;
    bool settled = false;
    scenario_rest_pass(st, min(st->pace.delayed_until_us, until_us) - scenario_step_now_us(st));

    while (!settled && scenario_step_now_us(st) < until_us && !scenario_step_is_interrupted(st)) {
        scenario_rest_await_leader(st);
        (void)await(st, is_led_and_at_rest, min(until_us, scenario_step_now_us(st) + STEADY_US));
        const bool was_settled = is_led_and_at_rest(st);

        scenario_rest_pass(st, steady_us(st));
        scenario_step_survey(st);
        settled = was_settled && is_led_and_at_rest(st);
    }
    if (scenario_step_is_interrupted(st)) {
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
