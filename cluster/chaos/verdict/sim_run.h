/* sim_run: a simulated run as a folder that opens like that of a real one: topology.yaml, run.db,
 * verdict.json, report.html. */
#ifndef CLUSTER_CHAOS_VERDICT_SIM_RUN_H
#define CLUSTER_CHAOS_VERDICT_SIM_RUN_H

#include "cluster/judge/check/history/history.h"
#include "cluster/judge/store/runfile.h"

/* Create `folder` and save the run there. Prints any error and returns its exit code. */
MUST_CHECK int sim_run_keep(const char *folder, const struct history *history,
                            const struct runfile_scenario *rehearsal);

#endif
