/* sim_run: a simulated run as a folder that opens like that of a real one: topology.yaml and
 * run.db. Each function prints any error and returns its exit code. */
#ifndef CLUSTER_CHAOS_VERDICT_SIM_RUN_H
#define CLUSTER_CHAOS_VERDICT_SIM_RUN_H

#include "cluster/judge/check/history/history.h"
#include "cluster/judge/store/runfile.h"

/* Create `folder`, and replace any run in it by an empty one. */
MUST_CHECK int sim_run_begin(const char *folder, const struct topology *t);
/* Add events while the run goes on. */
MUST_CHECK int sim_run_add(const char *folder, const struct topology *t, const struct event *events,
                           size_t n);
/* Add the history: the remaining events, and all legs and call records. */
MUST_CHECK int sim_run_end(const char *folder, const struct history *history,
                           const struct runfile_scenario *rehearsal);
/* After that: replace the description of the run. */
MUST_CHECK int sim_run_describe(const char *folder, const struct topology *t,
                                const struct runfile_scenario *rehearsal);

/* After sim_run_end: call `look` with the last piece of the run (pieces.h). */
typedef void sim_run_look(void *context, const struct history *piece);
MUST_CHECK int sim_run_look_at_end(const char *folder, const struct topology *t, sim_run_look *look,
                                   void *context);

#endif
