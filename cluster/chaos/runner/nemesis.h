/* nemesis: the step that plays a scenario's list of faults, on a real or a simulated cluster, while
 * its workload runs (scenario_workload.h).
 *
 * A fault waits while no process has its target role, while its target has another fault, and while
 * it would leave no majority of the nodes unaffected. Later faults go ahead meanwhile, and the
 * verdict says that it was put off. In a person's file, a cut overlaps another fault if waiting
 * could not part the two. A fault with `upon` waits for its moment (fault_moment.h), also in an
 * exact scenario.
 *
 * In an exact scenario nothing waits, and by default nothing is written. A fault
 * begins and ends at its microsecond, or is left out. Cuts may overlap any other fault, and the
 * step lasts at least its `within`. */
#ifndef CLUSTER_CHAOS_RUNNER_NEMESIS_H
#define CLUSTER_CHAOS_RUNNER_NEMESIS_H

#include "cluster/chaos/runner/scenario_step.h"

/* Play until the last fault is undone; a fault that has waited for the step's time is left out.
 * OUTCOME_TIMEOUT: a process did not stop or return as expected (`why`). Else as
 * scenario_step_run. */
MUST_CHECK int nemesis_play(struct scenario_step_state *st);

#endif
