#include "cluster/judge/check/history/cases.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <string.h>

TEST(test_cases__the_text_gives_each_reason_with_its_count)
{
    char text[CASES_TEXT_LEN];
    struct cases cases = {0};
    assert_string_equal(cases_text(&cases, text), "");

    cases.judged = 1;
    cases_excuse(&cases, 0, "never");
    assert_string_equal(cases_text(&cases, text), "1 case judged");

    cases_excuse(&cases, 2, "it was dark");
    assert_string_equal(cases_text(&cases, text), "1 case judged, 2 excused: it was dark");

    struct cases part = {.judged = 4};
    cases_excuse(&part, 1, "it was late");
    cases_excuse(&part, 1, "it was dark");
    cases_add(&cases, &part);
    assert_string_equal(cases_text(&cases, text),
                        "5 cases judged, 4 excused: it was dark (3); it was late (1)");
}

TEST(test_cases__reasons_beyond_the_limit_are_counted_together)
{
    char text[CASES_TEXT_LEN], why[2 * CASES_WHY_LEN] = "";
    struct cases cases = {.judged = UINT64_MAX / 2};
    const uint64_t many = UINT64_C(100000000000000000);

    for (int i = 0; i < CASES_REASONS_MAX + 2; i++) {
        memset(why, 'a' + i, sizeof why - 1);
        cases_excuse(&cases, many, why);
    }
    assert_int_equal(cases_excused(&cases), (CASES_REASONS_MAX + 2) * many);
    assert_non_null(strstr(cases_text(&cases, text), "; other reasons (300000000000000000)"));
}

/* The verdict of the good run, if an earlier part excused so many legs for each that is judged. */
static enum verdict verdict_with_excused(uint64_t times)
{
    static struct check_result results[CHECK_RESULTS_MAX];
    static struct check_result earlier;
    enum verdict whole = VERDICT_FAIL;
    good_run_make();
    good_run_finish();

    earlier = (struct check_result){.id = "TCD-1", .verdict = VERDICT_PASS};
    cases_excuse(&earlier.cases, times * good_run_judged("TCD-1")->cases.judged, "it was dark");
    good.findings = &earlier;
    good.findings_n = 1;

    (void)good_run_results(results, &whole);
    assert_int_equal(strstr(good_run_judged("TCD-1")->observed, "it was dark") != NULL,
                     whole != VERDICT_PASS);
    history_free(&good);
    return whole;
}

TEST(test_cases__a_check_that_excused_nearly_everything_is_inconclusive)
{
    assert_int_equal(verdict_with_excused(18), VERDICT_PASS);
    assert_int_equal(verdict_with_excused(20), VERDICT_INCONCLUSIVE);
}
