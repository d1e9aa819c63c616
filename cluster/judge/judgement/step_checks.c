#include "cluster/judge/judgement/step_checks.h"

#include "cluster/judge/check/history/standstill.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <string.h>

/* A step that timed out proves nothing if the machine stood still for one part in this many of its
 * time. A step's limit is several times what it needs, so a short standstill is no excuse. */
#define STANDSTILL_PARTS 4

/* For how long the machine stood still while the step waited, if that can explain its timeout;
 * otherwise 0. A command that gets no processor cannot see that the cluster is ready. */
static int64_t step_stood_still_us(const struct history *h, const json_t *step)
{
    const int64_t from_us = json_integer_value(json_object_get(step, "from_us"));
    const int64_t until_us = json_integer_value(json_object_get(step, "until_us"));
    const int64_t starved_us = json_integer_value(json_object_get(step, "starved_us"));
    const int64_t still_us = max(standstill_us(h, from_us, until_us), starved_us);
    return still_us * STANDSTILL_PARTS >= until_us - from_us ? still_us : 0;
}

static struct check_result result_of(const char *id, const char *title, enum verdict verdict,
                                     const json_t *stored)
{
    struct check_result r = {.verdict = verdict, .must = true};
    snprintf(r.id, sizeof r.id, "%s", id);
    snprintf(r.title, sizeof r.title, "%s", title);
    snprintf(r.observed, sizeof r.observed, "%s", json_text_at(stored, "observed"));
    return r;
}

static struct check_result result_of_audit(const json_t *audit)
{
    struct check_result r = result_of(json_text_at(audit, "id"), json_text_at(audit, "title"),
                                      VERDICT_DOES_NOT_APPLY, audit);
    r.must = false;

    const json_int_t judged = json_integer_value(json_object_get(audit, "judged"));
    if (judged > 0) {
        r.verdict = check_verdict(&r, (uint64_t)judged, 0);
    }
    return r;
}

static struct check_result result_of_simulated(const struct history *h, const json_t *failed)
{
    struct check_result r =
        result_of(json_text_at(failed, "id"), json_text_at(failed, "title"), VERDICT_FAIL, failed);
    r.of_raft = json_is_true(json_object_get(failed, "of_raft"));
    r.example.at_us = json_integer_value(json_object_get(failed, "at_us"));

    const json_int_t proc = json_integer_value(json_object_get(failed, "process"));
    if (proc > 0 && proc <= h->topology->procs_n) {
        r.example.proc.v = (uint16_t)proc;
    }
    return r;
}

static struct check_result judge_missed(const struct history *h, const json_t *step, bool excused)
{
    struct check_result r = result_of(CHECK_STEP, json_text_at(step, "title"), VERDICT_FAIL, step);
    char still[64] = "";

    const int64_t still_us = step_stood_still_us(h, step);
    if (still_us > 0) {
        snprintf(still, sizeof still, STANDSTILL_WORDS "%.1f s of that time",
                 (double)still_us / 1e6);
        r.stood_still = true;
        r.verdict = VERDICT_INCONCLUSIVE;
    }

    snprintf(r.observed, sizeof r.observed, "%.380s%s%s", json_text_at(step, "observed"),
             excused ? "; a fault from before the run was in place" : "", still);
    r.example.at_us = json_integer_value(json_object_get(step, "until_us"));
    return r;
}

static bool is_invariant(const struct check_result *r)
{
    size_t n = 0;
    const struct check *invariants = check_invariants(&n);
    for (size_t i = 0; i < n; i++) {
        if (strcmp(r->id, invariants[i].id) == 0) {
            return true;
        }
    }
    return false;
}

/* A lesson shows one thing about Raft, and ends there. That no phone had to move is no flaw.
 * The same goes for a file that only writes and reads. */
static void release_invariants(struct check_result *results, size_t n)
{
    for (struct check_result *r = results; r < results + n; r++) {
        if (is_invariant(r) && strcmp(r->id, "RAFT-1") != 0 && !r->blind) {
            r->must = false;
        }
    }
}

/* Whether the result is the failure of an invariant that needs no time for a recovery. A run that
 * ends early can cause any other failure. */
static bool violates_safety(const struct check_result *r)
{
    static const char *const liveness[] = {"HOME-1", "LIVE-1", "LIVE-2", "ISL-2"};
    for (size_t i = 0; i < sizeof liveness / sizeof liveness[0]; i++) {
        if (strcmp(r->id, liveness[i]) == 0) {
            return false;
        }
    }
    return r->verdict == VERDICT_FAIL && is_invariant(r);
}

/* Let only the violations of safety decide. Returns whether there is one. */
static bool decide_by_safety(struct check_result *results, size_t n)
{
    bool any = false;
    for (struct check_result *r = results; r < results + n; r++) {
        r->decides = violates_safety(r);
        any = any || r->decides;
    }
    return any;
}

/* Add the lapse of a fault, if there was one that counts. Returns whether it was added. */
static bool add_lapse(const json_t *lapse, struct check_result results[CHECK_RESULTS_MAX],
                      size_t *n)
{
    if (lapse == NULL || *n == CHECK_RESULTS_MAX) {
        return false;
    }
    if (json_is_true(json_object_get(lapse, "if_failed")) &&
        check_sum_up(results, *n) != VERDICT_FAIL) {
        return false;
    }

    results[(*n)++] = result_of(STEP_CHECKS_LAPSE, "The hosts have the faults that are logged",
                                VERDICT_INCONCLUSIVE, lapse);
    return true;
}

/* A step that timed out fails the run. If it timed out before the first fault or was impossible
 * (`unjudged`), or a fault has lapsed, the run is inconclusive instead, unless safety was violated.
 * So it is if a fault that is not the run's own (`leftover`) or a standstill of the machine may
 * have caused that, unless a check fails. */
enum verdict step_checks_add(const struct history *h, const json_t *steps,
                             struct check_result results[CHECK_RESULTS_MAX], size_t *n)
{
    const json_t *simulated = json_object_get(steps, "simulated");
    const json_t *skipped = json_object_get(steps, "skipped");
    const json_t *missed = json_object_get(steps, "missed");
    if (json_is_true(json_object_get(steps, "is_lesson")) ||
        json_is_true(json_object_get(steps, "breaks_nothing"))) {
        release_invariants(results, *n);
    }

    const json_t *claim = json_object_get(steps, "claim");
    if (claim != NULL && *n < CHECK_RESULTS_MAX) {
        struct check_result *r = &results[(*n)++];
        *r = result_of(CHECK_CLAIM, json_text_at(claim, "text"), VERDICT_FAIL, claim);
        r->verdict = check_pass_if(r, json_is_true(json_object_get(claim, "holds")));
    }

    const json_t *audit = json_object_get(steps, "audit");
    if (audit != NULL && *n < CHECK_RESULTS_MAX) {
        results[(*n)++] = result_of_audit(audit);
    }
    for (size_t i = 0; i < json_array_size(simulated) && *n < CHECK_RESULTS_MAX; i++) {
        results[(*n)++] = result_of_simulated(h, json_array_get(simulated, i));
    }

    const size_t judges_n = *n;
    const bool failed = check_sum_up(results, judges_n) == VERDICT_FAIL;
    const bool excused = json_is_true(json_object_get(steps, "leftover")) && !failed;
    const bool unjudged =
        json_is_true(json_object_get(steps, "unjudged")) && json_array_size(simulated) == 0;

    if (skipped != NULL && *n < CHECK_RESULTS_MAX) {
        results[(*n)++] = result_of(CHECK_SKIPPED, "Every fault of the file is made",
                                    VERDICT_INCONCLUSIVE, skipped);
    }
    for (size_t i = 0; i < json_array_size(missed) && *n < CHECK_RESULTS_MAX; i++) {
        results[(*n)++] = judge_missed(h, json_array_get(missed, i), excused);
    }

    const bool lapsed = add_lapse(json_object_get(steps, "lapse"), results, n);

    const enum verdict verdict = check_sum_up(results, *n);
    if (*n == judges_n || (verdict == VERDICT_FAIL && !unjudged && !excused && !lapsed)) {
        return verdict;
    }
    if (json_is_true(json_object_get(steps, "safety_first")) && decide_by_safety(results, *n)) {
        return VERDICT_FAIL;
    }

    /* The run did not go as planned. That is the reason, and not what the judges then lacked. */
    for (size_t i = 0; i < *n; i++) {
        results[i].decides = i >= judges_n;
    }
    return VERDICT_INCONCLUSIVE;
}
