#include "cluster/judge/judgement/step_checks.h"

#include "tests/unit/unit.h"

#include <stdio.h>

/* The verdict of a run with a lapse, whose only check `id` found `verdict`. */
static enum verdict verdict_with_lapse(bool if_failed, const char *id, enum verdict verdict)
{
    static struct check_result results[CHECK_RESULTS_MAX];
    size_t n = 1;
    results[0] = (struct check_result){.verdict = verdict, .must = true};
    snprintf(results[0].id, sizeof results[0].id, "%s", id);

    json_t *steps = json_pack("{s:b, s:{s:s, s:b}}", "safety_first", true, "lapse", "observed",
                              "it was missing", "if_failed", if_failed);
    const enum verdict of_run = step_checks_add(NULL, steps, results, &n);
    json_decref(steps);
    return of_run;
}

TEST(test_step_checks__a_run_whose_fault_was_missing_does_not_pass)
{
    assert_int_equal(verdict_with_lapse(false, "LIVE-1", VERDICT_PASS), VERDICT_INCONCLUSIVE);
}

TEST(test_step_checks__a_late_change_excuses_a_slow_recovery_and_leaves_a_pass)
{
    assert_int_equal(verdict_with_lapse(true, "LIVE-1", VERDICT_FAIL), VERDICT_INCONCLUSIVE);
    assert_int_equal(verdict_with_lapse(true, "LIVE-1", VERDICT_PASS), VERDICT_PASS);
}

TEST(test_step_checks__no_lapse_excuses_a_violation_of_safety)
{
    assert_int_equal(verdict_with_lapse(false, "TCD-1", VERDICT_FAIL), VERDICT_FAIL);
    assert_int_equal(verdict_with_lapse(true, "RAFT-1", VERDICT_FAIL), VERDICT_FAIL);
}
