/* scenario_epilogue: a simulated run goes on after its last step, if a required check has had
 * nothing to judge. For example, a file that ends with `heal` leaves LIVE-1 no time to see the
 * recovery. Virtual time is cheap, so the user need not write that wait. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_EPILOGUE_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_EPILOGUE_H

#include "cluster/chaos/runner/scenario_phases.h"
#include "cluster/judge/check/check.h"

struct scenario_epilogue {
    bool is_due;
    bool has_calls; /* it begins with new calls, because none has left a record */
    bool registers; /* it lets a phone register, because all did so without a quorum */
};

/* The epilogue for a run that was judged inconclusive. None is due if more time cannot help, or if
 * the file has ended the run on purpose: during a fault, or by an action. */
struct scenario_epilogue scenario_epilogue_plan(const struct scenario_phases *p,
                                                const struct check_result *results, size_t n);
/* OUTCOME_DONE or OUTCOME_INTERRUPTED. The checks judge whatever the cluster does meanwhile. */
MUST_CHECK int scenario_epilogue_play(struct scenario_phases *p, struct scenario_epilogue epilogue);

#endif
