#include "cluster/study/sweep/formula.h"

#include "cluster/chaos/runner/link_delay.h"
#include "node/base/members.h"
#include "node/base/minmax.h"
#include "proto/msg.h"

#include <math.h>

#define SPLIT_VOTES_MAX 0.1 /* as a share of the elections */
#define SECOND_US       1000000
#define BOUND_MIN_US    20000 /* of a commit, so that a real machine adds less than a tenth */
#define KNEE            0.95  /* of the capacity: from there on, writes queue at times */
#define RETURN_ROUNDS   5     /* for a node to connect, and its leader to find the end of its log */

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
        if (e->fault == FAULT_SERVICE_STOP) {
            continue; /* it leaves Raft alone */
        }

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

/* -- Load. Times are in microseconds, and rates in writes a microsecond. -- */

/* The way of a write through the log. */
struct pipe {
    double nodes, round_trip;
    double commit; /* of one entry, on idle disks */
    double piped;  /* of one among others, which on average waits for half a sync of theirs */
    uint32_t in_flight;
    double per_entry; /* INFINITY: no limit */
    double capacity;
    double window; /* the time that the figures cover */
    bool pipelines;
    bool is_bound; /* by links and disks whose delays are known */
};

static struct pipe pipe_of(const struct scenario *s, const struct topology *t)
{
    const struct delays d = delays_of(s);
    const struct members members = members_first(t);
    const uint32_t in_flight =
        s->raft_batch != 0 ? s->raft_batch : topology_entries_in_flight(&t->raft);
    struct pipe p = {.in_flight = in_flight,
                     .nodes = members_count(members.voters | members.standbys),
                     .round_trip = 2 * (double)d.link_us,
                     .per_entry = t->raft.commands_per_entry != 0
                                      ? (double)t->raft.commands_per_entry
                                      : (double)INFINITY,
                     .window = s->faults_count > 0 ? (double)s->faults[0].lasts.us : 0,
                     .pipelines = in_flight > 1};

    p.commit = p.round_trip + (double)d.disk_us;
    p.piped = p.commit + (p.pipelines ? (double)d.disk_us / 2 : 0);
    p.capacity = p.per_entry * in_flight / fmax(p.piped, 1);
    p.is_bound = d.even && s->link_jitter.us <= 0 && members_count(members.voters) > 2 &&
                 p.commit >= BOUND_MIN_US;
    return p;
}

/* A load's rate and its median wait. */
struct flow {
    double rate, wait;
    bool rate_holds, wait_holds;
};

/* Whether all that arrives during a commit fits one entry, and what a node gets during two commits
 * fits one batch. The leader is then never idle, if two writes come in each commit. */
static bool commits_in_groups(const struct pipe *p, double rate)
{
    const double in_entry = rate * p->commit;
    return in_entry >= 2 && 2 * in_entry <= p->per_entry && 2 * in_entry / p->nodes <= MAX_command;
}

/* A node has one batch in flight, which waits for the entry before its own, and so returns after
 * two commits. A write arrives at a random moment of the batch before it: three commits in all.
 * An entry that is full waits for nothing, so then most writes take a commit and the way to the
 * leader and back. */
static struct flow flow_at_rate(const struct pipe *p, double rate)
{
    struct flow f = {.rate = fmin(rate, p->capacity), .rate_holds = true};
    if (p->per_entry == 1 && p->pipelines) {
        f.wait = p->piped + p->round_trip;
        f.wait_holds = rate <= KNEE * p->capacity;
    } else {
        f.wait = 3 * p->commit;
        f.wait_holds = commits_in_groups(p, rate);
        f.rate_holds = f.wait_holds || p->per_entry == 1;
    }
    return f;
}

/* Little's law: clients = rate * mean wait. A client that returns to the node that has answered it
 * has just missed a batch, and waits for a fourth commit. */
static struct flow flow_of_clients(const struct pipe *p, double clients)
{
    const bool piped = p->per_entry == 1 && p->pipelines;
    const double to_leader = p->round_trip * (p->nodes - 1) / p->nodes;
    if (clients == 1) {
        return (struct flow){1 / (p->commit + to_leader), p->commit + p->round_trip, true, true};
    }

    const double mean = piped ? p->piped + to_leader : p->commit * (3 + 1 / p->nodes);
    if (clients / mean * KNEE >= p->capacity) {
        const double wait = clients / p->capacity;
        return (struct flow){p->capacity, wait, true,
                             wait <= p->window / 4}; /* or the end cuts it short */
    }

    const double rate = clients / mean;
    const bool holds = piped ? rate <= KNEE * p->capacity : commits_in_groups(p, rate);
    return (struct flow){rate, piped ? p->piped + p->round_trip : mean, holds, holds};
}

static void predict_load(const struct scenario *s, const struct topology *t,
                         struct formula ret[MEASURES])
{
    const struct pipe p = pipe_of(s, t);
    if (p.commit <= 0 || (s->clients == 0 && s->writes == 0)) {
        return;
    }

    const struct flow f = s->clients > 0 ? flow_of_clients(&p, s->clients)
                                         : flow_at_rate(&p, (double)s->writes / SECOND_US);
    ret[measure_of("writes_per_s")] =
        (struct formula){llround(f.rate * SECOND_US * MEASURE_ONE), p.is_bound && f.rate_holds};
    ret[measure_of("write_p50_ms")] = (struct formula){llround(f.wait), p.is_bound && f.wait_holds};
}

/* -- Catching up. -- */

/* The time that a node needs to connect is random, so the formula holds only for a transfer that
 * takes much longer. That of a snapshot takes a single round. */
static struct formula predict_catch_up(const struct scenario *s, const struct topology *t)
{
    int64_t missed = 0;
    for (uint32_t i = 0; i < s->when_count; i++) {
        missed += s->when[i].step == SCENARIO_ENTRIES ? s->when[i].count : 0;
    }
    if (missed == 0) {
        return (struct formula){.mean = MEASURE_NONE};
    }

    const struct pipe p = pipe_of(s, t);
    const int64_t rounds = (missed + p.in_flight - 1) / p.in_flight;
    const int64_t every =
        t->raft.snapshot_every != 0 ? t->raft.snapshot_every : TOPOLOGY_SNAPSHOT_EVERY;
    const bool by_log = s->snapshot_every == 0 && every > 2 * missed;
    return (struct formula){.mean = (rounds + RETURN_ROUNDS) * (int64_t)p.commit,
                            .holds = p.is_bound && by_log && rounds >= 2 * RETURN_ROUNDS};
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

    if (which == EXPERIMENT_LOAD) {
        predict_load(s, t, ret);
    } else if (which == EXPERIMENT_CATCH_UP) {
        ret[measure_of("catch_up_ms")] = predict_catch_up(s, t);
    } else if (compared < MEASURES) {
        ret[compared] = predict_first(which, s, t);
    }
}
