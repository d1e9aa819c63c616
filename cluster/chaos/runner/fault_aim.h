/* fault_aim: whom an entry of a scenario's list of faults hits, and whether it may come now. */
#ifndef CLUSTER_CHAOS_RUNNER_FAULT_AIM_H
#define CLUSTER_CHAOS_RUNNER_FAULT_AIM_H

#include "cluster/chaos/runner/scenario_step.h"

/* The fault that an entry would be now. OUTCOME_NO: it has to wait, and `*ret_advice` says how the
 * file could allow it; OUTCOME_CONFIG: it never can come. Prints why. `subject` is the process at
 * which the entry's moment has just come, or none. After `deadline_us` it would be skipped. */
MUST_CHECK int fault_aim_now(const struct scenario_step_state *st, const struct scenario_entry *e,
                             struct proc_id subject, int64_t deadline_us,
                             struct scenario_fault *ret, const char **ret_advice);
/* Warn if the list shows that a fault will be skipped. Who will have a role is not known yet, so
 * only the faults that name their processes are considered. */
void fault_aim_foresee(const struct scenario_step_state *st);

#endif
