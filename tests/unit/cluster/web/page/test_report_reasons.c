/* The reasons with which a red run ends: their order, their evidence and their advice. */
#include "cluster/judge/text/json_text.h"
#include "tests/unit/support/good_report.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

static void judge_with(const char *steps_text)
{
    json_t *steps = json_loads(steps_text, 0, NULL);
    const struct runfile_scenario rehearsal = {
        .scenario = "subscriber-fails", .title = "", .steps = steps};
    assert_int_equal(good_report_judge(&rehearsal), VERDICT_FAIL);
    json_decref(steps);
}

static const char *reason(size_t nth, const char *key)
{
    const json_t *reasons = json_object_get(json_object_get(good_report_json, "ending"), "reasons");
    return json_text_at(json_array_get(reasons, nth), key);
}

TEST(test_report_reasons__a_failure_of_the_audit_leads_to_the_events_of_its_process)
{
    char steps[256];
    good_run_make();
    snprintf(steps, sizeof steps,
             "{\"simulated\": [{\"id\": \"STATE-SIM\", \"at_us\": %lld, \"process\": 2}]}",
             (long long)good.begin_us + 1500000);
    judge_with(steps);

    assert_non_null(strstr(reason(0, "command"), "--node sub1 --at 1.501s"));
    good_report_end();
}

TEST(test_report_reasons__a_failure_of_raft_comes_before_an_earlier_one_of_the_phones)
{
    good_run_make();
    good_run_find(EVENT_RAFT_SERVING, GOOD_SUB2, 0)->value = 30;
    good_run_find(EVENT_REGISTER_ACKED, GOOD_SUB1, 0)->at.us -= 900 * GOOD_MS;
    judge_with("{}");

    assert_string_equal(reason(0, "check"), "RAFT-3");
    assert_string_equal(reason(1, "check"), "REG-1");
    good_report_end();
}

/* The command logs the heal of a removal only when the node is a member again. */
TEST(test_report_reasons__a_member_that_never_returns_is_not_blamed_on_an_unhealed_fault)
{
    const char *const faults[] = {"replace", "crash"};
    for (size_t i = 0; i < 2; i++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_PUB, faults[i], GOOD_RETURN + 5000 * GOOD_MS);
        good_run_event(EVENT_RAFT_STATE, GOOD_SUB2, GOOD_RETURN + 6000 * GOOD_MS)->value2 = 3;
        judge_with("{}");

        assert_string_equal(reason(0, "check"), "LIVE-1");
        assert_int_equal(strstr(reason(0, "advice"), "never undone") != NULL, i);
        good_report_end();
    }
}
