/* piece_results: joins the results of the pieces of a run into the results of the whole (ADR 0038).
 *
 * A finding sums up one check over the pieces so far. It has all their cases, and the first
 * failure, or else the first result that was blind. Without either, its verdict is a pass. */
#ifndef CLUSTER_JUDGE_CHECK_PIECE_RESULTS_H
#define CLUSTER_JUDGE_CHECK_PIECE_RESULTS_H

#include "cluster/judge/check/check.h"

/* Add the result of a piece to `*n` findings. If its observation is kept, `where` precedes it. */
void piece_results_add(struct check_result findings[CHECK_FINDINGS_MAX], size_t *n,
                       const struct check_result *result, const char *where);
/* Join a finding with the `n` results of the last piece. Returns their new number. */
size_t piece_results_recall(const struct check_result *finding, struct check_result *results,
                            size_t n);
/* Report a pass by its cases, for when the judge's own sentence would tell of one piece only. */
void piece_results_report_pass(struct check_result *result);

#endif
