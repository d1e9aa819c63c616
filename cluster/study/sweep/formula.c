#include "cluster/study/sweep/formula.h"

#include "cluster/chaos/runner/link_delay.h"
#include "node/base/members.h"
#include "node/base/minmax.h"

#include <math.h>

#define SPLIT_VOTES_MAX 0.1 /* as a share of the elections */
#define SECOND_US       1000000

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

/* The delays that every message and every sync meets. */
struct delays {
    int64_t link_us, disk_us;
    bool even; /* the faults do nothing else */
};

static struct delays delays_of(const struct scenario *s)
{
    struct delays d = {.link_us = link_delay_mean_us(s),
                       .even = s->faults_count <= 1 && s->raft_latency.us <= 0};

    for (const struct scenario_entry *e = s->faults; e < s->faults + s->faults_count; e++) {
        const struct fault_params *p = &e->params;
        d.even = d.even && strcmp(e->target, "all:nodes") == 0 &&
                 fault_params_value(p, FAULT_PARAMS_JITTER) == 0 &&
                 fault_params_value(p, FAULT_PARAMS_LOSS) == 0 &&
                 fault_params_value(p, FAULT_PARAMS_RATE) == 0;

        if (e->fault == FAULT_SLOW) {
            d.link_us += fault_params_value(p, FAULT_PARAMS_LATENCY);
        } else if (e->fault == FAULT_DISK_SLOW) {
            d.disk_us += fault_params_value(p, FAULT_PARAMS_LATENCY);
        } else {
            d.even = false;
        }
    }
    return d;
}

/* The leader needs one round trip to a majority, and a follower another one to ask it. An entry
 * must also be synced, and may have to wait for the read or the write before it. */
static struct formula predict_read(const struct scenario *s, const struct topology *t)
{
    if (s->reads == 0 || s->read == SCENARIO_READ_LOCAL || s->read_at == RAFT_STATE_UNAVAILABLE) {
        return (struct formula){.mean = MEASURE_NONE};
    }

    const struct delays d = delays_of(s);
    const int64_t round_trips = s->read_at == RAFT_STATE_LEADER ? 1 : 2;
    struct formula f = {.mean = round_trips * 2 * d.link_us,
                        .holds = d.even && members_count(members_first(t).voters) > 1};

    if (t->raft.reads == TOPOLOGY_READS_ENTRY) {
        f.mean += d.disk_us;
        f.holds = f.holds && f.mean < SECOND_US / s->reads && scenario_writes(s) == 0;
    } else if (d.disk_us > 0) {
        f.holds = f.holds && scenario_writes(s) == 0; /* the reader may lag behind the commits */
    }
    return f;
}

static struct formula predict_first(enum experiment_formula which, const struct scenario *s,
                                    const struct topology *t)
{
    if (which == EXPERIMENT_READ) {
        return predict_read(s, t);
    }

    const int64_t delay_us = link_delay_mean_us(s) + s->raft_latency.us;
    struct formula f = {.mean = MEASURE_NONE};

    if (which == EXPERIMENT_ROUND_TRIP) {
        f = (struct formula){2 * delay_us, members_count(members_first(t).voters) > 1};
    } else if (which == EXPERIMENT_ELECTION && t->raft.no_fast_failover) {
        f = predict_election(t, delay_us);
    }

    f.holds = f.holds && !adds_delays(s);
    return f;
}

void formula_predict(enum experiment_formula which, uint32_t compared, const struct scenario *s,
                     const struct topology *t, struct formula ret[MEASURES])
{
    for (uint32_t i = 0; i < MEASURES; i++) {
        ret[i] = (struct formula){.mean = MEASURE_NONE};
    }

    if (compared < MEASURES) {
        ret[compared] = predict_first(which, s, t);
    }
}
