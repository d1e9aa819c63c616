/* sim_seed: the settings of one seed of `rehome sim`, its run, and the command that repeats it. */
#ifndef CLUSTER_CONTROL_SCENARIO_SIM_SEED_H
#define CLUSTER_CONTROL_SCENARIO_SIM_SEED_H

#include "cluster/control/scenario/scenario.h"
#include "cluster/control/terminal/advice.h"
#include "cluster/sim/sim_swarm.h"

#define SIM_SEED_LINE_LEN ADVICE_MAX
#define SIM_SEED_LIMIT_S  600 /* for one seed */

/* All borrowed. */
struct sim_seed {
    const char *profile;             /* NULL: the seed draws */
    const char *kinds_text;          /* NULL: all */
    const char *report;              /* NULL: no run is kept */
    const struct scenario *scenario; /* NULL: the swarm */
    const char *scenario_word;       /* the name it was requested by */
    const struct scenario_trigger *trigger;
    const char *topology;
    const char *target; /* overrides the scenario's target; NULL: no override */
    const char *plant;  /* NULL: no bug is planted */
    uint32_t kinds, faults_max;
    uint32_t only;    /* of the faults that are left: 1 << (number - 1) */
    uint32_t traffic; /* percent */
    bool alone;       /* the only seed played: `report` is its folder, and it may print */
    bool quiet;
};

/* The case of the swarm. */
void sim_seed_case(const struct sim_seed *s, uint64_t seed, struct sim_case *ret_case);
/* Play a seed. Call in a separate process, which exits if the run cannot be played or kept. */
void sim_seed_play(const struct sim_seed *s, uint64_t seed, struct sim_outcome *ret_outcome);
/* "rehome sim --seeds 42 --faults crash" */
void sim_seed_line(const struct sim_seed *s, uint64_t seed, char ret[SIM_SEED_LINE_LEN]);

#endif
