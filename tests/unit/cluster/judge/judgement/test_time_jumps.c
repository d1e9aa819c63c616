#include "cluster/judge/judgement/time_jumps.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#define S INT64_C(1000000)

static const struct run_clock_jump paused = {100 * S, 200 * S, 30 * S, false};
static const struct run_clock_jump restored = {.went_back = true};

static struct check_result results[CHECK_RESULTS_MAX];
static size_t n;

/* The verdict of a run in which sub1 jumped, and whose only check found `verdict` at `at_us`. */
static enum verdict verdict_with(struct run_clock_jump jump, enum verdict verdict, int64_t at_us)
{
    static struct run_clocks clocks;
    good_run_make();
    clocks.jumps[GOOD_SUB1.v] = jump;
    results[0] = (struct check_result){.id = "RAFT-3", .verdict = verdict, .example.at_us = at_us};
    n = 1;

    time_jumps_judge(&good_topology, &clocks, results, &n);
    return check_sum_up(results, n);
}

TEST(test_time_jumps__a_violation_without_a_jump_or_away_from_a_pause_still_fails_the_run)
{
    assert_int_equal(verdict_with((struct run_clock_jump){0}, VERDICT_FAIL, 0), VERDICT_FAIL);
    assert_int_equal(verdict_with(paused, VERDICT_FAIL, 99 * S), VERDICT_FAIL);
    assert_int_equal(verdict_with(paused, VERDICT_FAIL, 201 * S), VERDICT_FAIL);
}

TEST(test_time_jumps__a_pause_without_a_violation_leaves_the_pass)
{
    assert_int_equal(verdict_with(paused, VERDICT_PASS, 0), VERDICT_PASS);
    assert_int_equal(n, 1);
}

TEST(test_time_jumps__a_violation_that_a_pause_can_explain_gives_no_pass_and_names_the_machine)
{
    assert_int_equal(verdict_with(paused, VERDICT_FAIL, 0), VERDICT_INCONCLUSIVE);
    assert_int_equal(verdict_with(paused, VERDICT_FAIL, 150 * S), VERDICT_INCONCLUSIVE);

    assert_false(results[0].decides);
    assert_string_equal(
        results[1].observed,
        "The machine of sub1 was suspended or went back in time: its clock lost 30.00 s");
}

TEST(test_time_jumps__a_run_in_which_a_machine_went_back_neither_passes_nor_fails)
{
    assert_int_equal(verdict_with(restored, VERDICT_PASS, 0), VERDICT_INCONCLUSIVE);
    assert_int_equal(verdict_with(restored, VERDICT_FAIL, 99 * S), VERDICT_INCONCLUSIVE);

    assert_string_equal(results[1].observed, "The machine of sub1 went back in time");
}
