/* scenario_sim: a scenario in virtual time: the same file, the same steps, the same judges as on
 * real processes. */
#ifndef CLUSTER_CONTROL_SCENARIO_SCENARIO_SIM_H
#define CLUSTER_CONTROL_SCENARIO_SCENARIO_SIM_H

#include "cluster/check/check.h"
#include "cluster/control/scenario/scenario.h"

#include <jansson.h>

/* The results of a run. */
struct sim_outcome {
    enum verdict verdict;
    size_t results_n;
    struct check_result results[CHECK_RESULTS_MAX];
    uint64_t digest, events, legs, rows;
    uint64_t fired[FAULT_COUNT];
    uint64_t counts[EVENT_COUNT];
    int64_t virtual_us;
};

struct scenario_sim_options {
    const struct scenario *scenario;
    const struct scenario_trigger *trigger;
    const char *topology; /* NULL: the scenario's */
    const char *profile;  /* NULL: the topology's */
    uint64_t seed;        /* for the simulator, and for the traffic unless `site` sets one */
    const char *folder;   /* where the run is kept; NULL: nowhere */
    json_t *at_most;      /* bounds on the timings of a run that is kept; may be NULL */
    bool failed_only;     /* the run is kept only if it fails */
    bool quiet;
};

/* `*ret_outcome`: the judges' results, including any step that timed out. `*ret_verdict` (may be
 * NULL; only with a folder): the verdict as JSON. Returns OUTCOME_DONE if it was judged, whatever
 * the verdict; else it prints the error. */
MUST_CHECK int scenario_sim_run(const struct scenario_sim_options *options,
                                struct sim_outcome *ret_outcome, json_t **ret_verdict);

#endif
