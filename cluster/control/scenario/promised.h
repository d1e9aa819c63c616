/* promised: the promises of the scenarios delivered with this program.
 *
 * Older releases kept promises in the program, by scenario name, rather than in the files. Runs and
 * files without promises of their own are still judged by name. */
#ifndef CLUSTER_CONTROL_SCENARIO_PROMISED_H
#define CLUSTER_CONTROL_SCENARIO_PROMISED_H

#include "cluster/check/promise.h"

/* The nth promise over all scenarios, and its scenario; NULL: there are no more. */
const struct promise *promised_nth(size_t nth, const char **ret_scenario);
/* The promises of one scenario; 0: it is not a delivered one. */
size_t promised_by(const char *scenario, struct promise ret[PROMISES_MAX]);

#endif
