/* sim_verdict: the verdict of a scenario that `rehome sim` plays under one seed or many. */
#ifndef CLUSTER_CHAOS_RANDOM_SIM_VERDICT_H
#define CLUSTER_CHAOS_RANDOM_SIM_VERDICT_H

#include "cluster/chaos/random/sim_seed.h"
#include "cluster/chaos/verdict/judge_print.h"

/* All zero at first. */
struct sim_verdict {
    uint64_t seeds[VERDICTS];
    bool unplayed;             /* a seed skipped a fault, or could not take a step */
    uint64_t doubted_seed;     /* the lowest such seed, or else the lowest that is inconclusive */
    struct check_result doubt; /* what decided that one */
};

void sim_verdict_add(struct sim_verdict *v, uint64_t seed, const struct sim_outcome *outcome);
/* A range passes if no seed fails, all were played as written, and at least one passes: among many
 * seeds, chance leaves some without a case for a check. */
enum verdict sim_verdict_of(const struct sim_verdict *v);
/* Give `result` the object `raft` of a single run that is kept, if its verdict has one. */
void sim_verdict_add_answer(const struct sim_seed *ask, json_t *result);
/* On stdout: the ending of a single run that is `kept`, or else the verdict of the range. */
void sim_verdict_print(const struct sim_verdict *v, const struct sim_seed *ask, bool kept,
                       struct judge_print_form form);

#endif
