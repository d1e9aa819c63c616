/* bundled_promises: the promises of the scenarios delivered with this program.
 *
 * `rehome explain` describes them. A run of the first release stored only the name of its scenario,
 * so its reader finds the promises here. */
#ifndef CLUSTER_CHAOS_SCENARIO_BUNDLED_PROMISES_H
#define CLUSTER_CHAOS_SCENARIO_BUNDLED_PROMISES_H

#include "cluster/judge/check/promise/promise.h"

/* The nth promise over all scenarios, and the name of its scenario; NULL past the last one. */
const struct promise *bundled_promises_nth(size_t nth, const char **ret_scenario);
/* Copy the promises of a scenario and return their number; 0 if it is not a delivered one. */
size_t bundled_promises_of(const char *scenario, struct promise ret[PROMISES_MAX]);

#endif
