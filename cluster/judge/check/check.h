/* check: the list of the invariants, and the verdict of a whole run. */
#ifndef CLUSTER_JUDGE_CHECK_CHECK_H
#define CLUSTER_JUDGE_CHECK_CHECK_H

#include "cluster/judge/check/history/revision.h"
#include "cluster/judge/check/history/verdict.h"

#define CHECK_RESULTS_MAX 118 /* for the invariants, the promises, and missed steps */

/* The ids of results that come from no judge. */
#define CHECK_RECORD  "RECORD"  /* the recording is incomplete */
#define CHECK_STEP    "STEP"    /* a step of the scenario did not happen in time */
#define CHECK_SKIPPED "SKIPPED" /* a fault of a scenario file was not made */
#define CHECK_CLAIM   "CLAIM"   /* what a lesson says that it has shown */
#define CHECK_AT_MOST "AT-MOST" /* a time limit from the command line */

#define CHECK_FINDINGS_MAX \
    38 /* of the trimmed pieces of a run: one for each invariant, and RECORD */
#define CHECK_START_TRIMMED "the start of the scenario was trimmed to keep the disk budget"

struct promise;

struct check {
    const char *id;
    const char *title;
    check_judge *judge;
    /* Whether an inconclusive result makes a run of this site inconclusive. */
    bool (*required)(const struct topology *t);
    /* Whether the runs of this site have the check. */
    bool (*applies)(const struct topology *t);
    /* A run of older nodes lacks the evidence or the behaviour, so the check does not apply. */
    enum revision since;
};

const struct check *check_invariants(size_t *ret_n);
bool check_is_in_every_run(const struct check *check);
/* Judge a history by the invariants, then by the scenario's promises (promise.h).
 * Returns how many results there are, at most CHECK_RESULTS_MAX. */
size_t check_run(const struct history *h, const struct promise *promises, size_t promises_n,
                 struct check_result results[CHECK_RESULTS_MAX], enum verdict *ret_verdict);

/* The verdict of a run: any failure, else any required result that is inconclusive, else a pass.
 * Marks the results that decided it. */
enum verdict check_sum_up(struct check_result *results, size_t n);

/* Whether it judges Raft or the life of a process, whose failure makes the phones' checks fail. */
bool check_is_basic(const struct check_result *result);
/* When a failed check was first violated; HISTORY_FOREVER if it does not say. */
int64_t check_failed_us(const struct check_result *result);
/* The likeliest cause of the failures: the earliest basic one, or else the earliest. NULL if no
 * check failed. */
const struct check_result *check_first_failure(const struct check_result *results, size_t n);

/* The two halves of check_run, for a history that has its ledger. The first judges the invariants
 * in this piece of the run alone. The second adds the findings of trimmed pieces and the promises
 * to these `n` results. */
size_t check_part(const struct history *h, struct check_result results[CHECK_RESULTS_MAX]);
size_t check_conclude(const struct history *h, const struct promise *promises, size_t promises_n,
                      struct check_result results[CHECK_RESULTS_MAX], size_t n,
                      enum verdict *ret_verdict);

#endif
