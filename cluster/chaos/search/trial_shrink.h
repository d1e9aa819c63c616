/* trial_shrink: from a trial that fails to a short exercise that fails by the same rule.
 *
 * To leave out one step shifts all later events, so halving (halving.h) soon gets stuck. A random
 * walk therefore comes first. It changes the trial in some way, plays it, and goes on from there if
 * it still fails and is no longer. After the first descent, several walks set out from the shortest
 * trial, in rounds. Halving then takes out each step that chance has overlooked. At the end the
 * walk accepts only changes that make the file plainer: fewer servers,
 * default settings, round and early times. The same seed always gives the same exercise, on any
 * number of cores. */
#ifndef CLUSTER_CHAOS_SEARCH_TRIAL_SHRINK_H
#define CLUSTER_CHAOS_SEARCH_TRIAL_SHRINK_H

#include "cluster/chaos/search/search.h"

struct trial_shrunk {
    uint64_t seed; /* from whose trial it stems */
    struct trial trial;
    struct trial_failure failure; /* none if the seed passes */
    struct trial_find find;       /* with a quest */
    uint32_t drawn;               /* steps that the seed played */
    uint32_t played;              /* trials */
};

/* Play the seed in a child process and, with `shrinks`, shrink it if it fails. Returns false if
 * that was interrupted. */
bool trial_shrink(uint64_t seed, bool shrinks, uint32_t jobs, struct trial_shrunk *ret);
/* The same for the finds of a search, which has some: the shortest trial that meets its quest. */
bool trial_shrink_finds(const struct search *s, struct trial_shrunk *ret);

#endif
