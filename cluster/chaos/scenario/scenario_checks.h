/* scenario_checks: the checks that the table of a scenario names as its results. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_CHECKS_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_CHECKS_H

#include "cluster/chaos/scenario/scenario.h"
#include "node/base/nearest.h"

/* The next word of "S2-NOTICED, S2-PG-B"; false: there is no more. */
bool scenario_checks_next(const char **at, char ret_id[CHECK_ID_LEN]);
/* The text of a check: an invariant, or a promise of this scenario or of a delivered one. NULL if
 * there is no such check. `ret_near` (may be NULL) receives the most similar id. */
const char *scenario_checks_find(const struct scenario *s, const char *id,
                                 struct nearest *ret_near);
/* Whether this check judges the runs of this scenario. */
bool scenario_checks_judges(const struct scenario *s, const char *id);

#endif
