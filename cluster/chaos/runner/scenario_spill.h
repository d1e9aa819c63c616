/* scenario_spill: moves the events of a long simulated run into its run file while it plays. Such a
 * run is then judged from that file in pieces, as a real one is (docs/development/long-runs.md). A
 * short run stays in memory. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_SPILL_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_SPILL_H

#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/runner/scenario_step.h"

struct scenario_spill {
    const char *folder; /* NULL: the run stays in memory, however long it is */
    bool has_begun;
    int code; /* of a write that failed, which ends the run */
    char why[CLUSTER_STATUS_WHY_LEN];
};

struct scenario_spill scenario_spill_for(const struct scenario_sim_options *options);
/* Call it whenever time has passed. `read` is the number of events that the steps have read; 0 if
 * they read none. */
void scenario_spill_step(struct scenario_spill *s, const struct scenario_step_state *st,
                         size_t read);
/* Print the error of a write that failed, and return its exit code. */
MUST_CHECK int scenario_spill_outcome(const struct scenario_spill *s);
/* Judge the complete run file, and write its verdict and report. Of the outcome, this sets only the
 * verdict, the results and the tradeoff. Prints any error. */
MUST_CHECK int scenario_spill_judge(const struct scenario_spill *s, const struct scenario *scenario,
                                    struct sim_outcome *ret_outcome, json_t **ret_verdict);

#endif
