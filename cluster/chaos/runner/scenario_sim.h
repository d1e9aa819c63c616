/* scenario_sim: a scenario in virtual time: the same file, the same steps, the same judges as on
 * real processes. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_SIM_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_SIM_H

#include "cluster/chaos/scenario/scenario.h"
#include "cluster/judge/check/check.h"
#include "cluster/judge/figures/tradeoff.h"
#include "cluster/sim/audit/audit_scope.h"

#include <jansson.h>

/* The results of a run. */
struct sim_outcome {
    enum verdict verdict;
    size_t results_n;
    struct check_result results[CHECK_RESULTS_MAX];
    uint64_t digest, events, legs, rows, sip_talks;
    uint64_t fired[FAULT_COUNT];
    uint64_t counts[EVENT_COUNT];
    int64_t virtual_us;
    struct tradeoff tradeoffs[PARTITION_COUNT]; /* only of a scenario that names its policy */
};

struct scenario_source;

struct scenario_sim_options {
    const struct scenario *scenario;
    const struct scenario_trigger *trigger;
    const char *topology;   /* NULL: the scenario's */
    const char *profile;    /* NULL: the topology's */
    uint64_t seed;          /* for the simulator, and for the traffic unless `site` sets one */
    json_t *figures;        /* an object that gets the figures of judged_figures; may be NULL */
    int64_t begin_us;       /* the true time of the start; 0 for an exact scenario */
    const char *folder;     /* where the run is kept; NULL: nowhere */
    json_t *at_most;        /* bounds on the timings, before the scenario's; may be NULL */
    enum audit_scope audit; /* of the check STATE-SIM */
    const struct scenario_source *source; /* replaces the steps of a timed exercise; may be NULL */
    bool failed_only;                     /* the run is kept only if it fails */
    bool quiet;
};

/* `*ret_outcome`: the judges' results, including any step that timed out. `*ret_verdict` (may be
 * NULL; only with a folder): the verdict as JSON. Returns OUTCOME_DONE if it was judged, whatever
 * the verdict; else it prints the error. The run may get an epilogue (scenario_epilogue.h). */
MUST_CHECK int scenario_sim_run(const struct scenario_sim_options *options,
                                struct sim_outcome *ret_outcome, json_t **ret_verdict);

/* Warn of the topology's unwise settings; call it once for any number of runs. Prints the error if
 * the topology cannot be loaded, or if its cluster can never become ready for the scenario. */
MUST_CHECK int scenario_sim_warn(const struct scenario_sim_options *options);

/* -- The same in parts, for the classroom, which goes on between them. -- */

struct scenario_sim;
struct scenario_phases;
struct sim_world;

/* Play the steps and the actions. `options` and its scenario are borrowed. Prints any error;
 * `*ret` must be closed in every case. */
MUST_CHECK int scenario_sim_open(const struct scenario_sim_options *options,
                                 struct scenario_sim **ret);
struct sim_world *scenario_sim_world(struct scenario_sim *s);
struct scenario_phases *scenario_sim_phases(struct scenario_sim *s);
/* End the run and judge it, as scenario_sim_run does. It can only be closed afterwards. */
MUST_CHECK int scenario_sim_judge(struct scenario_sim *s, struct sim_outcome *ret_outcome,
                                  json_t **ret_verdict);
/* NULL is fine. */
void scenario_sim_close(struct scenario_sim **s);
/* The digest that `rehome sim` prints for seeds from `first` on, given the digest of each run. */
uint64_t scenario_sim_digest(uint64_t first, const uint64_t *digests, uint64_t n);

#endif
