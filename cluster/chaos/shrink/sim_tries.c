#include "cluster/chaos/shrink/sim_tries.h"

#include "cluster/chaos/runner/pool.h"
#include "cluster/chaos/shrink/same_failure.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"

#include <stdio.h>

#define LIMIT_S 600 /* of processor time for one try */

/* The tries that are played side by side. */
struct batch {
    struct sim_tries *tries;
    uint32_t first;
    uint32_t failed; /* the lowest try that has failed so far */
    struct check_result failure;
};

static void run_try(void *context, uint64_t piece, void *ret_outcome)
{
    const struct batch *b = context;
    b->tries->play(b->tries->context, b->first + (uint32_t)piece, ret_outcome);
}

static void take_results(struct batch *b, uint32_t nth, const struct check_result *results,
                         size_t n)
{
    const struct check_result *sought = &b->tries->failure;
    const struct check_result *found = sought->id[0] == '\0'
                                           ? check_first_failure(results, n)
                                           : same_failure_find(sought, results, n);
    if (found != NULL && nth < b->failed) {
        b->failed = nth;
        b->failure = *found;
    }
}

static void try_done(void *context, uint64_t piece, const void *result, const char *last_words)
{
    struct batch *b = context;
    const struct sim_outcome *outcome = result;
    const uint32_t nth = b->first + (uint32_t)piece;
    b->tries->played++;

    if (outcome == NULL) {
        struct check_result crash = {.id = SAME_FAILURE_CRASH, .verdict = VERDICT_FAIL};
        snprintf(crash.observed, sizeof crash.observed, "%s", last_words);
        take_results(b, nth, &crash, 1);
    } else if (outcome->verdict == VERDICT_FAIL || !b->tries->needs_verdict) {
        take_results(b, nth, outcome->results, outcome->results_n);
    }
}

static bool interrupted(void *)
{
    return tick_interrupted();
}

int sim_tries_find(struct sim_tries *t, uint32_t n, uint32_t *ret_nth)
{
    struct batch b = {.tries = t, .failed = n};
    for (; b.first < n && b.failed == n; b.first += t->jobs) {
        if (t->progress != NULL) {
            t->progress(t->context);
        }

        if (!pool_run(&(struct pool_work){.context = &b,
                                          .n = min(t->jobs, n - b.first),
                                          .jobs = t->jobs,
                                          .limit_s = LIMIT_S,
                                          .result_size = sizeof(struct sim_outcome),
                                          .run = run_try,
                                          .done = try_done,
                                          .stop = interrupted,
                                          .repeats = true})) {
            return tick_interrupted() ? OUTCOME_INTERRUPTED : pool_error();
        }
    }

    if (b.failed < n) {
        t->failure = b.failure;
    }
    *ret_nth = b.failed;
    return OUTCOME_DONE;
}
