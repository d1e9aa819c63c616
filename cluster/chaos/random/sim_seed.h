/* sim_seed: the settings of one seed of `rehome sim`, its scenario, its run, and the command that
 * repeats it. */
#ifndef CLUSTER_CHAOS_RANDOM_SIM_SEED_H
#define CLUSTER_CHAOS_RANDOM_SIM_SEED_H

#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/terminal/advice.h"

#define SIM_SEED_LINE_LEN ADVICE_MAX
#define SIM_SEED_LIMIT_S  600        /* for one seed */
#define SIM_SEED_ALL      UINT32_MAX /* as `faults_max` or `only`: no fault is left out */

/* All borrowed. */
struct sim_seed {
    const char *profile;                    /* NULL: drawn, or the scenario's */
    const char *kinds_text;                 /* NULL: the usual ones */
    const char *report;                     /* NULL: no run is kept */
    const struct scenario *scenario;        /* NULL: the seed draws one */
    const char *scenario_word;              /* the name it was requested by */
    const struct scenario_trigger *trigger; /* NULL: the first */
    const char *topology;
    const char *target; /* overrides the scenario's target; NULL: no override */
    const char *plant;  /* NULL: no bug is planted */
    uint32_t kinds, faults_max;
    uint32_t only;    /* of the faults that are left: 1 << (number - 1) */
    uint32_t traffic; /* percent; applies to a scenario with a `site` */
    bool sip;         /* a drawn site gets SIP phones */
    bool islands;     /* the policy of that name */
    bool cti;         /* and a CTI Server, with our own clients */
    bool alone;       /* the only seed played: `report` is its folder, and it may print */
    bool quiet;
};

/* What a seed plays. */
struct sim_seed_case {
    struct scenario scenario; /* a shallow copy with a list of faults of its own */
    struct scenario *drawn;   /* the original, if the seed drew it */
};

/* The scenario that was asked for or that the seed draws, without the faults and the traffic that
 * the settings leave out. Release it with sim_seed_case_deinit. */
void sim_seed_case_init(const struct sim_seed *s, uint64_t seed, struct sim_seed_case *ret_case);
void sim_seed_case_deinit(struct sim_seed_case *c);
/* Keep `percent` of the calls of a scenario with a `site`; others stay as they are. */
void sim_seed_thin(struct scenario *scenario, uint32_t percent);
/* Play a seed's scenario. Call in a separate process, which exits if the run cannot be played or
 * kept. */
void sim_seed_play(const struct sim_seed *s, const struct scenario *scenario, uint64_t seed,
                   struct sim_outcome *ret_outcome);
/* "rehome sim --seeds 42 --faults crash" */
void sim_seed_line(const struct sim_seed *s, uint64_t seed, char ret[SIM_SEED_LINE_LEN]);
/* The same with --shrink. */
void sim_seed_shrink_line(const struct sim_seed *s, uint64_t seed, char ret[SIM_SEED_LINE_LEN]);

#endif
