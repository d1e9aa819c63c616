/* sim_result: what one seed of `rehome sim` adds to its range, and how a folder of --report stores
 * that (seed_log.h). */
#ifndef CLUSTER_CHAOS_RANDOM_SIM_RESULT_H
#define CLUSTER_CHAOS_RANDOM_SIM_RESULT_H

#include "cluster/chaos/random/sim_seed.h"

struct sim_result {
    /* Read from JSON, it has only the checks that left the seed inconclusive. */
    struct sim_outcome outcome;
    uint64_t memory_kib; /* peak resident memory */
    bool crashed;
    char check[CHECK_ID_LEN]; /* the likeliest cause of its failure; "": no check failed */
    char observed[CHECK_OBSERVED_LEN];
};

/* Play a seed. Call it in a separate process, as sim_seed_play. */
void sim_result_play(const struct sim_seed *ask, uint64_t seed, struct sim_result *ret);
/* The result of a seed whose process has crashed with these words. */
void sim_result_crash(const char *words, struct sim_result *ret);

json_t *sim_result_json(const struct sim_result *r);
/* false: the JSON is no such result. */
bool sim_result_read(const json_t *json, struct sim_result *ret);
/* All that decides what the seeds play, as the `options` of struct parts. Prints any error. */
MUST_CHECK int sim_result_options(const struct sim_seed *ask, json_t **ret_options);

#endif
