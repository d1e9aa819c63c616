/* sim_tries: plays the tries of a shrinker in the simulation, each in a child process, and finds
 * the first that fails in the same way. The answer does not depend on the number of jobs. */
#ifndef CLUSTER_CHAOS_SHRINK_SIM_TRIES_H
#define CLUSTER_CHAOS_SHRINK_SIM_TRIES_H

#include "cluster/chaos/runner/scenario_sim.h"

struct sim_tries {
    void *context;
    /* Called in the child, so it may change the context. A try that it does not play passes. */
    void (*play)(void *context, uint32_t nth, struct sim_outcome *ret_outcome);
    void (*progress)(void *context); /* called between the tries; may be NULL */
    uint32_t jobs;
    bool needs_verdict; /* a failed check in a run that is inconclusive does not count */
    /* As the last try that was found has failed. Without an id, the first failure is taken. */
    struct check_result failure;
    uint64_t played;
};

/* Play the tries from 0 on. `*ret_nth` is the first that fails, or `n` if none does. Returns
 * OUTCOME_DONE, OUTCOME_INTERRUPTED, or an error that it has printed. */
MUST_CHECK int sim_tries_find(struct sim_tries *t, uint32_t n, uint32_t *ret_nth);

#endif
