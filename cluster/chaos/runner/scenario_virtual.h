/* scenario_virtual: the backend `sim` of `rehome scenario run` and `rehome chaos`. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_VIRTUAL_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_VIRTUAL_H

#include "cluster/chaos/runner/scenario_run.h"
#include "cluster/sim/audit/audit_scope.h"

#define SCENARIO_VIRTUAL_BACKEND "sim"

/* `backend` may be NULL. */
bool scenario_virtual_is(const char *backend);
/* How far a scenario is audited on its own cluster. The file of a seed fails here as it does in
 * `rehome sim`. */
enum audit_scope scenario_virtual_audit(const struct scenario *s);
/* As scenario_run, but in virtual time. The seed is by default the scenario's, or else 1. */
MUST_CHECK int scenario_virtual_run(const struct workdir *h,
                                    const struct scenario_run_options *options,
                                    json_t **ret_verdict);

#endif
