/* scenario_shrink: reduces a scenario that fails in virtual time to as few of its listed faults,
 * and as little of its site's traffic, as it takes to fail in the same way (same_failure.h). */
#ifndef CLUSTER_CHAOS_RANDOM_SCENARIO_SHRINK_H
#define CLUSTER_CHAOS_RANDOM_SCENARIO_SHRINK_H

#include "cluster/chaos/random/sim_seed.h"

/* Play the seed again and again, `jobs` at a time, and print what is left, with the command that
 * plays it. The rest of a file NAME.yaml is written beside it, as NAME.least.yaml. The result does
 * not depend on `jobs`. Returns an outcome: NO (it fails), or DONE (it does not). */
int scenario_shrink(const struct sim_seed *ask, uint64_t seed, uint32_t jobs, bool json);
/* Say that the seed has nothing to shrink; in JSON, "check" is null. Returns DONE. */
int scenario_shrink_passes(uint64_t seed, bool json);

#endif
