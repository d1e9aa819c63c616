#include "cluster/study/sweep/formula.h"

#include "cluster/chaos/runner/link_delay.h"
#include "cluster/chaos/scenario/scenario_entries.h"
#include "node/base/members.h"
#include "node/base/minmax.h"

#include <math.h>

#define SPLIT_VOTES_MAX 0.1 /* as a share of the elections */

/* Section 9.2 of Ongaro's dissertation: the vote splits if so many survivors time out within one
 * delay of the first that the others are no majority. */
static double split_vote_rate(int64_t voters, int64_t delay_us, int64_t spread_us)
{
    if (delay_us >= spread_us) {
        return 1;
    }

    const int64_t survivors = voters - 1;
    const int64_t rivals = survivors - voters / 2;
    const double near = (double)delay_us / (double)spread_us;

    double rate = 1;
    double ways = 1;
    for (int64_t k = 0; k < rivals; k++) {
        rate -= ways * pow(near, (double)k) * pow(1 - near, (double)(survivors - k));
        ways = ways * (double)(survivors - k) / (double)(k + 1);
    }
    return rate;
}

/* From chapter 9 of the dissertation. It assumes that timers alone notice the failure, that a
 * leader lasts, and that votes seldom split. */
static struct formula predict_election(const struct topology *t, int64_t delay_us)
{
    const struct topology_timers *timers = &t->timers;
    const int64_t voters = members_count(members_first(t).voters);
    const int64_t first_timeout_us = timers->raft_election.us + timers->raft_spread.us / voters;
    const int64_t rounds = t->raft.no_pre_vote ? 1 : 2;

    const bool lasts = timers->raft_heartbeat.us + 2 * delay_us < timers->raft_election.us;
    return (struct formula){
        .mean = first_timeout_us + rounds * 2 * delay_us - timers->raft_heartbeat.us / 2,
        .holds =
            lasts && split_vote_rate(voters, delay_us, timers->raft_spread.us) <= SPLIT_VOTES_MAX};
}

static bool adds_delays(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->faults_count; i++) {
        if (s->faults[i].fault == FAULT_SLOW || s->faults[i].fault == FAULT_DISK_SLOW) {
            return true;
        }
    }
    return false;
}

struct formula formula_predict(enum experiment_formula which, const struct scenario *s,
                               const struct topology *t)
{
    const int64_t delay_us = link_delay_mean_us(s) + max(scenario_entries_us(s->raft_latency), 0);
    struct formula f = {.mean = MEASURE_NONE};

    if (which == EXPERIMENT_ROUND_TRIP) {
        f = (struct formula){2 * delay_us, members_count(members_first(t).voters) > 1};
    } else if (which == EXPERIMENT_ELECTION && t->raft.no_fast_failover) {
        f = predict_election(t, delay_us);
    }

    f.holds = f.holds && !adds_delays(s);
    return f;
}
