/* bounds: holds the timings of a run against the bounds of --at-most, and names the fault behind
 * one that is missed. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_BOUNDS_H
#define CLUSTER_JUDGE_JUDGEMENT_BOUNDS_H

#include "cluster/judge/judgement/judged.h"

/* Add a result AT-MOST for each of the `bounds`, {key of timings: ms}, which may be NULL. One whose
 * event was not needed passes. Of `j` it reads only the figures and the timings. */
void bounds_judge(const struct judged *j, const struct history *h, json_t *bounds,
                  struct check_result results[CHECK_RESULTS_MAX], size_t *n);
/* The fault behind the missed bound on that timing; NULL if no fault explains it. */
const struct effect *bounds_cause(const struct judged *j, const char *key);
/* Whether this is the result of the bound on that timing. */
bool bounds_is_on(const struct check_result *result, const char *key);

#endif
