/* step_checks: what the playing of a scenario adds to the results of the judges. A simulation and
 * its recorded run both take their verdict from here.
 *
 * It reads the `steps` of struct runfile_scenario, and these further keys of them:
 *
 *     "skipped"     the first fault of a file that was not made: {"observed", "advice"}
 *     "lapse"       a host did not have the faults that were logged: {"observed", "if_failed"};
 *                   with "if_failed", it counts only in a run that would fail
 *     "simulated"   failed checks that only a simulation makes: [{"id", "title", "observed"}], and
 *                   since 2.0.0 with "at_us", "process" (its id) and "of_raft"
 *     "audit"       the audit, unless it failed: {"id", "title", "observed", "judged"}
 *     "is_lesson"   true: the run does not have to give every required invariant a case
 *     "claim"       the end of a lesson: {"text", "holds", "observed", "fails": [id]}
 *     "safety_first"  true: a violation of safety outranks an impossible step. Runs from before
 *                   1.2.0 lack it, and keep their verdicts.
 *
 * The run file may come from anyone, so any JSON is expected. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_STEP_CHECKS_H
#define CLUSTER_JUDGE_JUDGEMENT_STEP_CHECKS_H

#include "cluster/judge/check/check.h"

#include <jansson.h>

#define STEP_CHECKS_LAPSE "LAPSE"

/* Add to the `*n` results, and return the verdict of the run. `steps` may be NULL. */
enum verdict step_checks_add(const struct history *h, const json_t *steps,
                             struct check_result results[CHECK_RESULTS_MAX], size_t *n);

#endif
