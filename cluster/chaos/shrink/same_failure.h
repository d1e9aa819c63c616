/* same_failure: whether a smaller run fails as the first one did. A shrinker that took any failure
 * would drift to whichever needs the fewest faults. */
#ifndef CLUSTER_CHAOS_SHRINK_SAME_FAILURE_H
#define CLUSTER_CHAOS_SHRINK_SAME_FAILURE_H

#include "cluster/judge/check/history/verdict.h"

#define SAME_FAILURE_CRASH "crash" /* in place of the id of a check: the simulator died */

/* Whether two observations of the check `id` are of one rule, whatever the servers and the values.
 * Only the audit has several rules, and only a crash several messages. */
bool same_failure_rule(const char *id, const char *observed, const char *other);
/* The result among these that fails as `sought` did: by the same check, and by the same bound, step
 * or rule of it. NULL if none does. */
const struct check_result *same_failure_find(const struct check_result *sought,
                                             const struct check_result *results, size_t n);

#endif
