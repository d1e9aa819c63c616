/* scenario_record: what a run keeps of its steps: their lines of progress, the steps that failed,
 * the steps of an exercise's answer, and the faults as they were played. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_RECORD_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_RECORD_H

#include "cluster/chaos/runner/scenario_phases.h"

/* Print the line of a step that has ended with `code`, and keep a failed one for the verdict. */
void scenario_record_step(struct scenario_phases *p, const struct scenario_step *step, int code);
/* Keep a step that began at `at_us` for the answer of an exercise (raft_steps.h). */
void scenario_record_played(struct scenario_phases *p, const struct scenario_step *step,
                            int64_t at_us, json_t *after);
/* The events that the nodes have logged at this very instant, for `after`; NULL if there are none.
 * A new reference, which scenario_record_played takes. */
json_t *scenario_record_instant(const struct scenario_phases *p);

/* The lesson as it was played, {title, steps, branch, setup}, as a new reference; NULL if there
 * were no texts. */
json_t *scenario_record_lesson(const struct scenario_phases *p);
/* How the steps went, and the bounds on the run's times, for the run file (runfile_scenario); a
 * new reference. */
json_t *scenario_record_json(const struct scenario_phases *p, json_t *at_most_or_null);
/* Add to those `steps` what `rehome shrink` needs to repeat the run: "backend", and the scenario as
 * it was asked for, as the text "scenario_file". Its topology is SCENARIO_PLAYED_ON, unless it
 * describes its own cluster, and no option has changed that. */
void scenario_record_request(const struct scenario_phases *p, const char *backend,
                             bool is_on_own_cluster, json_t *steps);
/* If the scenario played a list of faults, save the list as it was actually played, in a scenario
 * file of the run. The file has the bounds of those `steps`. */
MUST_CHECK int scenario_record_keep(const struct scenario_phases *p, const json_t *steps,
                                    const char *run_folder);

#endif
