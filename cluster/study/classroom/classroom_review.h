/* classroom_review: what the judges say of a simulation up to a moment, while it goes on.
 *
 * A verdict ends its simulation. A review only reads the events, so the page can ask for one as
 * often as something happens. */
#ifndef CLUSTER_STUDY_CLASSROOM_CLASSROOM_REVIEW_H
#define CLUSTER_STUDY_CLASSROOM_CLASSROOM_REVIEW_H

#include "cluster/chaos/runner/scenario_sim.h"

/* A review reads all events, and blocks the server meanwhile. So a longer run of a site with phones
 * is reviewed only if a rule is switched off. */
#define CLASSROOM_REVIEW_EVENTS_MAX 100000

/* {"breaches": as breaches_json, "steps": [{label, text, at_us, outcome}]}, a new reference. Only
 * an exercise has steps. `outcome` lists the lines that tell what the step has caused by `at_us`;
 * a step that has not begun has none. */
json_t *classroom_review(struct scenario_sim *sim, int64_t at_us);

#endif
