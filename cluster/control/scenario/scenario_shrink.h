/* scenario_shrink: reduces a scenario that fails in virtual time to as few of its listed faults as
 * it takes to fail the same judge. */
#ifndef CLUSTER_CONTROL_SCENARIO_SCENARIO_SHRINK_H
#define CLUSTER_CONTROL_SCENARIO_SCENARIO_SHRINK_H

#include "cluster/control/scenario/sim_seed.h"

/* As sim_shrink. The shrunk scenario is written beside the file, as NAME.least.yaml. */
int scenario_shrink(const struct sim_seed *ask, uint64_t seed, uint32_t jobs, bool json,
                    bool quiet);

#endif
