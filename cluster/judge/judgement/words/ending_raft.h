/* ending_raft: the ending of a run in a cluster that has only Raft, in words: what each step
 * caused, and the logs and entries at the end. A run without steps lists its elections and
 * its requests. */
#ifndef CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_RAFT_H
#define CLUSTER_JUDGE_JUDGEMENT_WORDS_ENDING_RAFT_H

#include "cluster/judge/check/history/verdict.h"
#include "cluster/judge/judgement/run_figures.h"

#include <jansson.h>

#define ENDING_RAFT_ROWS_MAX 200 /* of a part; those in the middle are then left out */

/* A list of parts, each with a "title" and "rows" of a "label" and a "text". A new reference; NULL
 * for any other cluster. `steps` as for raft_json. The moments at which the first of `results`
 * failed are marked among the steps. */
json_t *ending_raft_json(const struct run_figures *f, const json_t *steps,
                         const struct check_result *results, size_t results_n);
/* The rows of the part "Step by step" as a list for each step that was played, after one for the
 * time before the first. A new reference. The cluster must have only Raft. */
json_t *ending_raft_by_step(const struct run_figures *f, const json_t *steps,
                            const struct check_result *results, size_t results_n);

#endif
