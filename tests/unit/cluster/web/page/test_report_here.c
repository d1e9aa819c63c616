/* The verdict and the report of a scenario on a cluster that was up before. */
#include "tests/unit/support/good_report.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

static void judge_from(int64_t began_us)
{
    (void)good_report_judge(&(struct runfile_scenario){.scenario = "own", .from_us = began_us});
}

/* The fault has cut the records and preserved the legs, whose talks go on in the scenario. */
TEST(test_report_here__a_scenario_is_not_charged_with_the_cost_of_an_earlier_fault)
{
    good_run_make();
    const int64_t began_us = GOOD_FAULT + 2000 * GOOD_MS;
    assert_true(good_legs[GOOD_LEG_KEPT].end_us > began_us);
    good_legs[GOOD_LEG_DONE].gap_us = 90 * GOOD_MS;
    good_run_event(EVENT_CALL_PRESERVED, GOOD_FLEET, GOOD_FAULT + 6 * GOOD_MS)->device =
        good_legs[GOOD_LEG_KEPT + 1].device;
    judge_from(began_us);

    assert_int_equal(good_report_number("ledger", "truncated"), 0);
    assert_int_equal(good_report_number("ledger", "calls"), good_report_number("ledger", "ok"));
    assert_int_equal(good_report_number("calls", "preserved"), 0);
    assert_true(good_report_number("calls", "media_gap_max_ms") < 90);
    assert_string_equal(good_report_check("TCD-1"), "pass");

    char *report = good_report_html();
    assert_non_null(strstr(report, "the standard checks also cover the"));
    assert_null(strstr(report, "that a fault explains"));
    assert_null(strstr(report, "node_down"));
    free(report);
    good_report_end();
}

TEST(test_report_here__a_record_that_was_lost_before_a_scenario_fails_it)
{
    good_run_make();
    good_rows[GOOD_ROW_DONE] = good_rows[--good.rows_n];
    judge_from(GOOD_RETURN);

    assert_string_equal(good_report_check("TCD-1"), "fail");
    assert_int_equal(good_report_number("ledger", "lost"), 1);
    good_report_end();
}
