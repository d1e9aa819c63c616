#include "cluster/chaos/runner/scenario_timed.h"

#include "cluster/chaos/runner/scenario_reach.h"
#include "cluster/sim/sim_life.h"
#include "cluster/sim/sim_world.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/process/node.h"
#include "node/replica/replica_seam.h"

#include <inttypes.h>
#include <stdio.h>

#define POLL_US  10000
#define LEAST_US 5000 /* that a vote takes on the fastest network, with its syncs */

void scenario_timed_reach(struct scenario_step_state *st, int64_t at_us)
{
    const struct scenario_step_ops *ops = st->ops;
    while (ops->now_us(ops->context) < at_us && !ops->interrupted(ops->context)) {
        ops->pass_step(ops->context, at_us);
    }
}

static const struct member *member_of(const struct scenario_step_state *st, struct proc_id running)
{
    return &sim_life_parts(sim_proc_life(sim_world_proc(st->ops->world, running))).node->member;
}

/* The running servers that still have their disks. */
static uint64_t find_healthy(const struct scenario_step_state *st)
{
    uint64_t healthy = 0;
    PROC_SET_EACH (id, design_nodes(&st->cluster->topology)) {
        const bool runs = st->cluster_status->procs[id.v - 1].state == CLUSTER_STATUS_UP;
        healthy |= runs && !scenario_step_status(st, id)->abstains ? proc_set_of(id) : 0;
    }
    return healthy;
}

/* A promotion that was not committed can be overwritten. A server that still has it then needs the
 * vote of that standby, which refuses because its log ends in a later term, and which cannot stand
 * itself. Raft has no way out of that, until the missing voter returns. */
static uint64_t find_lost_promotions(const struct scenario_step_state *st, uint64_t healthy,
                                     struct proc_id candidate)
{
    const uint64_t term = replica_seam_last_term(&member_of(st, candidate)->replica);
    uint64_t standbys = 0;
    PROC_SET_EACH (id, healthy) {
        if (!proc_set_has(scenario_step_status(st, id)->voters, id) &&
            replica_seam_last_term(&member_of(st, id)->replica) > term) {
            standbys |= proc_set_of(id);
        }
    }
    return standbys;
}

/* Raft promises progress if the network is whole, a message is much faster than the timeouts and
 * their spread, and the healthy servers are a majority.
 * During a change they may differ about the voters, so that must hold by the list of each. */
static bool must_settle(const struct scenario_step_state *st)
{
    const int64_t latency_us = scenario_latency_us(st->scenario);
    const struct topology_timers *timers = &st->cluster->topology.timers;
    if (min(timers->raft_election.us, timers->raft_spread.us) < 4 * max(latency_us, LEAST_US)) {
        return false;
    }

    for (const struct scenario_fault *f = st->faults; f < st->faults + st->faults_n; f++) {
        if (!proc_id_some(f->target) || fault_row(f->how)->life != FAULT_LIFE_ENDS) {
            return false;
        }
    }

    const uint64_t healthy = find_healthy(st);
    PROC_SET_EACH (id, healthy) {
        const struct members own = {.voters = scenario_step_status(st, id)->voters};
        if (!members_majority(own, healthy & ~find_lost_promotions(st, healthy, id))) {
            return false;
        }
    }
    return healthy != 0;
}

/* What the server still lacks, as the rest of a sentence; NULL: nothing. */
static const char *lack_of(const struct scenario_step_state *st, struct proc_id id)
{
    const struct msg_op_node_status *leader = scenario_step_status(st, st->cluster_status->leader);
    const struct msg_op_node_status *own = scenario_step_status(st, id);
    const struct member *member = member_of(st, id);

    if (own->term != leader->term || own->applied != leader->last) {
        return "does not catch up";
    }
    if (own->raft == RAFT_STATE_CANDIDATE || raft_transferee(&member->replica.raft) != 0) {
        return "goes on asking for a new leader";
    }
    if (own->abstains) {
        return "has lost its disk, and does not vote again";
    }
    if (!own->lease) {
        return "gets no lease";
    }
    if (member->head != member->tail || member->reads_n > 0) {
        return "does not answer its client";
    }

    /* A change that concerns a server which is down may wait for that server. */
    return st->faults_n == 0 && sim_world_is_changing(st->ops->world, id)
               ? "waits for a change of its membership"
               : NULL;
}

static bool have_caught_up(struct scenario_step_state *st)
{
    const struct topology *t = &st->cluster->topology;
    const struct proc_id leader = st->cluster_status->leader;
    if (!proc_id_some(leader)) {
        char names[MEMBERS_NAMES_LEN];
        snprintf(st->why, sizeof st->why, "no leader is elected, although %.64s are healthy",
                 members_names(t, find_healthy(st), names));
        return false;
    }

    PROC_SET_EACH (id, scenario_reach_running(st)) {
        const char *lack = lack_of(st, id);
        if (lack != NULL) {
            snprintf(st->why, sizeof st->why,
                     "%s %s; it has applied entry %" PRIu64 " in term %" PRIu64
                     ", and the leader %s has entry %" PRIu64 " in term %" PRIu64,
                     topology_name(t, id), lack, scenario_step_status(st, id)->applied,
                     scenario_step_status(st, id)->term, topology_name(t, leader),
                     scenario_step_status(st, leader)->last,
                     scenario_step_status(st, leader)->term);
            return false;
        }
    }
    return true;
}

int scenario_timed_settle(struct scenario_step_state *st)
{
    const struct scenario_step_ops *ops = st->ops;
    const struct topology_timers *timers = &st->cluster->topology.timers;
    const int64_t election_over_us =
        ops->now_us(ops->context) + timers->raft_election.us + timers->raft_spread.us;
    const int64_t delayed_us = max(st->pace.delayed_until_us - ops->now_us(ops->context), 0);

    for (;;) {
        scenario_timed_reach(st, ops->now_us(ops->context) + POLL_US);
        if (ops->interrupted(ops->context)) {
            return OUTCOME_INTERRUPTED;
        }

        const int64_t now_us = ops->now_us(ops->context);
        scenario_step_survey(st);
        if (now_us >= st->pace.delayed_until_us && have_caught_up(st)) {
            snprintf(st->detail, sizeof st->detail, "they have settled");
            return OUTCOME_DONE;
        }
        if (now_us >= election_over_us && !must_settle(st)) {
            snprintf(st->detail, sizeof st->detail, "with these faults they need not settle");
            return OUTCOME_DONE;
        }
        if (now_us >= st->until_us + delayed_us) {
            return OUTCOME_TIMEOUT;
        }
    }
}
