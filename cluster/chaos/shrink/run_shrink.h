/* run_shrink: from a failed run to a scenario with few faults that fails the same check.
 *
 * First it must see the failure again. Most failures come from the last faults before them, so it
 * tries the last one, two and four, then eight around it, and then all. It halves the first list
 * that fails (halving.h). To leave out a fault shifts all later events, and a failure that needs
 * luck may then stay away. So while many faults are left, it halves again, with more tries.
 *
 * All this happens in the simulation if the failure comes there, and otherwise on real
 * processes. */
#ifndef CLUSTER_CHAOS_SHRINK_RUN_SHRINK_H
#define CLUSTER_CHAOS_SHRINK_RUN_SHRINK_H

#include "cluster/chaos/runner/companions.h"
#include "cluster/chaos/shrink/red_run.h"

/* In the folder of the failed run. */
#define RUN_SHRINK_FILE "least.yaml"
#define RUN_SHRINK_RUN  "least" /* a run of that file that has failed */

struct run_shrink_options {
    const struct workdir *workdir;
    const struct red_run *run;
    const char *backend; /* NULL: the simulation, and then that of a real run */
    struct companions_options companions;
    uint32_t jobs;
    bool quiet;
};

struct run_shrink_result {
    const char *backend; /* on which the file fails; NULL: no file was written */
    uint64_t seed;
    uint32_t faults_n;      /* in the file */
    uint32_t tries, failed; /* of the file on real processes */
    /* Of all scenarios. */
    uint32_t simulated_tries, real_tries;
};

/* RUN_SHRINK_FILE is written whenever a smaller scenario has failed. Returns OUTCOME_DONE,
 * OUTCOME_INCONCLUSIVE if the failure did not come again, OUTCOME_INTERRUPTED, or an error that it
 * has printed. `*ret` is filled in every case. */
MUST_CHECK int run_shrink(const struct run_shrink_options *options, struct run_shrink_result *ret);

#endif
