/* policies: a scenario that names several values of the policy `partition` is played once under
 * each, and the runs are set side by side. */
#ifndef CLUSTER_CHAOS_RUNNER_POLICIES_H
#define CLUSTER_CHAOS_RUNNER_POLICIES_H

#include "cluster/chaos/runner/scenario_sim.h"

#define POLICIES_PAGE "against.html"

static inline bool policies_are_compared(const struct scenario *s)
{
    return s->partition_count > 1;
}

/* The scenario under its `nth` policy alone. It borrows the lists of `s`. */
struct scenario policies_narrow(const struct scenario *s, uint32_t nth);

/* As scenario_sim_run, under each policy. The outcome is the sum of the runs, with the checks that
 * failed or decided. Each run is kept below the options' folder, under its policy's name. */
MUST_CHECK int policies_simulate(const struct scenario_sim_options *options,
                                 struct sim_outcome *ret_outcome);
/* Write the page that compares the recorded runs in two folders. Prints any error. */
MUST_CHECK int policies_write_page(const char *const folders[PARTITION_COUNT], const char *path);

/* The figures by policy, as a table on stdout, and as {policy: {key: count}}. */
void policies_print(const struct tradeoff tradeoffs[PARTITION_COUNT]);
json_t *policies_json(const struct tradeoff tradeoffs[PARTITION_COUNT]);

#endif
