/* sim_shrink: reduces a failing seed to as few faults and as little traffic as it takes to fail the
 * same judge. */
#ifndef CLUSTER_CONTROL_SCENARIO_SIM_SHRINK_H
#define CLUSTER_CONTROL_SCENARIO_SIM_SHRINK_H

#include "cluster/control/scenario/sim_seed.h"

/* Play the seed again and again, `jobs` at a time, and print the shrunk case. Returns an outcome:
 * NO (it fails), or DONE (it does not, and nothing was shrunk). */
int sim_shrink(const struct sim_seed *ask, uint64_t seed, uint32_t jobs, bool json, bool quiet);

#endif
