/* scenario_condition: the steps that wait until the cluster is in some state. SCENARIO_STEP_MAP
 * says what each waits for, and the outcomes are those of scenario_step_run. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_CONDITION_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_CONDITION_H

#include "cluster/chaos/runner/scenario_step.h"

MUST_CHECK int scenario_condition_healthy(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_rehomed(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_pg_moved(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_pg_back(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_pg_due(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_pg_none(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_paired(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_rest(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_preserved_over(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_quorum(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_no_quorum(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_accepted(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_refused(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_snapshots(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_phones_home(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_home(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_quiet(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_same_state(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_entries(struct scenario_step_state *st);
MUST_CHECK int scenario_condition_routed(struct scenario_step_state *st);

#endif
