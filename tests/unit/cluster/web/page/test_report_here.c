/* The verdict and the report of a scenario on a cluster that was up before. */
#include "cluster/judge/recording/recording.h"
#include "cluster/web/page/recording_judge.h"
#include "tests/unit/support/good_files.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char dir[GOOD_PATH];
static json_t *answer;

static void judge_from(int64_t began_us)
{
    const struct runfile_scenario rehearsal = {.scenario = "own", .from_us = began_us};
    enum verdict verdict = VERDICT_PASS;
    good_run_finish();
    good_files_folder(dir);
    good_files_database(dir);
    good_files_write(dir, 0, INT64_MAX);

    assert_int_equal(recording_collect(dir, dir, &good_topology, &rehearsal), ERR_OK);
    assert_int_equal(recording_judge(dir, &good_topology, NULL, NULL, &verdict, &answer), ERR_OK);
}

static void tear_down(void)
{
    json_decref(answer);
    history_free(&good);
    good_files_remove(dir);
}

static char *read_report(void)
{
    char path[GOOD_PATH + 32];
    snprintf(path, sizeof path, "%s/report.html", dir);
    FILE *f = fopen(path, "r");
    assert_non_null(f);
    char *text = calloc(1, 1 << 20);
    assert_non_null(text);
    assert_true(fread(text, 1, (1 << 20) - 1, f) > 0);
    fclose(f);
    return text;
}

static int64_t number(const char *group, const char *key)
{
    const json_t *value = json_object_get(json_object_get(answer, group), key);
    assert_true(json_is_integer(value));
    return json_integer_value(value);
}

static const char *verdict_of(const char *id)
{
    const json_t *checks = json_object_get(answer, "checks");
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *check = json_array_get(checks, i);
        if (strcmp(json_string_value(json_object_get(check, "id")), id) == 0) {
            return json_string_value(json_object_get(check, "verdict"));
        }
    }
    return "";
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

    assert_int_equal(number("ledger", "truncated"), 0);
    assert_int_equal(number("ledger", "calls"), number("ledger", "ok"));
    assert_int_equal(number("calls", "preserved"), 0);
    assert_true(number("calls", "media_gap_max_ms") < 90);
    assert_string_equal(verdict_of("TCD-1"), "pass");

    char *report = read_report();
    assert_non_null(strstr(report, "the standard checks also cover the"));
    assert_null(strstr(report, "that a fault explains"));
    assert_null(strstr(report, "node_down"));
    free(report);
    tear_down();
}

TEST(test_report_here__a_record_that_was_lost_before_a_scenario_fails_it)
{
    good_run_make();
    good_rows[GOOD_ROW_DONE] = good_rows[--good.rows_n];
    judge_from(GOOD_RETURN);

    assert_string_equal(verdict_of("TCD-1"), "fail");
    assert_int_equal(number("ledger", "lost"), 1);
    tear_down();
}
