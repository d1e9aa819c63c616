/* trial: one case of the search of Raft. It is an exercise whose steps have times
 * (cluster/chaos/runner/scenario_timed.h), in a form that is small, and can be copied and
 * changed. */
#ifndef CLUSTER_CHAOS_SEARCH_TRIAL_H
#define CLUSTER_CHAOS_SEARCH_TRIAL_H

#include "cluster/chaos/scenario/scenario.h"
#include "cluster/sim/sim_bug.h"

#include <stdio.h>

#define TRIAL_SERVERS_MIN  3
#define TRIAL_SERVERS_MAX  5
#define TRIAL_STEPS_MAX    160
#define TRIAL_FIRST_US     6000 /* by then the servers are connected */
#define TRIAL_FIRST_NUMBER 1001
#define TRIAL_FIRST_VALUE  21

/* The sets of servers are proc_sets: S1 is 1 << 1. */
struct trial_step {
    int64_t at_us;
    enum scenario_step_kind step;
    enum fault_kind how;
    uint64_t target;   /* one server, or none */
    uint64_t from, to; /* the sides, or none */
    bool one_way, wipe;
    int64_t by_us;
    enum sim_traps_prey of;
    uint32_t number, value; /* 0: the step has none */
    bool deletes;           /* it writes `off` in place of its value */
    bool local;             /* of a read */
};

struct trial_settings {
    uint64_t seed;
    uint32_t servers, voters;
    bool pre_vote, fast_failover, reads_by_entry;
    uint32_t snapshot_every, snapshot_keeps; /* 0: the defaults */
    uint32_t latency_ms, batch;
    uint32_t jitter_ms; /* of all links, also of those for reads, leases and forwarded writes */
    uint32_t drift_percent;
    enum sim_bug bug;
};

struct trial {
    struct trial_settings settings;
    uint32_t steps_n;
    struct trial_step steps[TRIAL_STEPS_MAX];
};

/* What an exercise of three servers has if its file says nothing. */
extern const struct trial_settings trial_plain_settings;

/* The step as the runner plays it, with the words that a file would have. */
void trial_step_expand(const struct trial_step *step, struct scenario_step *ret);
/* The exercise with these settings, and a first step that stands for all. Free it with
 * scenario_file_free. */
struct scenario *trial_frame(const struct trial_settings *settings);
/* Print the trial as an exercise file. */
void trial_print(FILE *out, const struct trial *t);

#endif
