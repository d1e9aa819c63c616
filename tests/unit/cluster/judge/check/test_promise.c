#include "cluster/judge/check/promise/promise.h"

#include "cluster/chaos/scenario/scenario_file.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>

#define FILES   "deploy/scenarios/*.yaml"
#define LESSONS "deploy/lessons/*.yaml"

static void each_file(const char *pattern, size_t at_least, void (*look)(const struct scenario *s))
{
    glob_t files;
    assert_int_equal(glob(pattern, 0, NULL, &files), 0);
    assert_true(files.gl_pathc >= at_least);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        struct scenario *s = NULL;
        assert_int_equal(scenario_file_load(files.gl_pathv[i], stderr, &s), ERR_OK);
        look(s);
        scenario_file_free(&s);
    }
    globfree(&files);
}

static void must_keep_something(const struct scenario *s)
{
    uint32_t musts = 0;
    for (uint32_t i = 0; i < s->promises_count; i++) {
        musts += s->promises[i].must;
    }
    assert_true(musts > 0);
}

TEST(test_promise__every_shipped_scenario_has_a_required_promise)
{
    each_file(FILES, 16, must_keep_something);
}

static bool used[256];

static void mark_judges(const struct scenario *s)
{
    size_t n = 0;
    const struct promise_judge *judges = promise_judges(&n);
    for (uint32_t i = 0; i < s->promises_count; i++) {
        const struct promise_judge *judge = promise_judge(s->promises[i].judge);
        used[judge != NULL ? (size_t)(judge - judges) : n] = true;
    }
}

TEST(test_promise__every_judge_is_used_by_a_shipped_scenario)
{
    size_t n = 0;
    const struct promise_judge *judges = promise_judges(&n);
    assert_true(n > 0 && n < sizeof used);
    each_file(FILES, 16, mark_judges);
    each_file(LESSONS, 9, mark_judges);
    for (size_t i = 0; i < n; i++) {
        if (!used[i]) {
            fail_msg("nobody asks %s", judges[i].word);
        }
    }
}

/* Parse a scenario file with these promises, and return the error messages. The caller frees
 * them. */
static char *complaints_about(const char *promises)
{
    static const char head[] =
        "name: mine\nnumber: 99\ntitle: Mine\nbackends: [sim]\ntopology: default\ntarget: sub1\n"
        "triggers: [{name: crash, how: crash, text: it dies}]\n"
        "given: [{step: healthy, within: 5s, text: healthy}]\n"
        "when: [{step: break, within: 5s, text: it dies}]\n"
        "then: [{step: routed, within: 5s, text: routed}]\n"
        "finally: [{step: heal, within: 5s, text: it is back}]\n"
        "promises:\n";
    char text[2048];
    char *messages = NULL;
    size_t length = 0;
    struct scenario *s = NULL;

    snprintf(text, sizeof text, "%s%s", head, promises);
    FILE *complaints = open_memstream(&messages, &length);
    assert_non_null(complaints);
    enum err err = scenario_file_parse("mine.yaml", text, complaints, &s);
    scenario_file_free(&s);
    fclose(complaints);

    assert_int_equal(err == ERR_OK, length == 0);
    return messages;
}

static void expect_complaint(const char *promises, const char *place, const char *what)
{
    char *messages = complaints_about(promises);
    if (strstr(messages, place) != messages || strstr(messages, what) == NULL) {
        fail_msg("%s", messages);
    }
    free(messages);
}

TEST(test_promise__an_unknown_judge_is_refused_with_its_position_and_a_suggestion)
{
    expect_complaint("  - {id: A, judge: idle_phone_rehome, text: a}\n",
                     "mine.yaml:13:20: ", "there is no rule 'idle_phone_rehome'");
    expect_complaint("  - {id: A, judge: idle_phone_rehome, text: a}\n",
                     "mine.yaml:13:20: ", "did you mean 'idle_phones_rehome'?");
    expect_complaint("  - {id: A, judge: TDC-1, text: a}\n",
                     "mine.yaml:13:20: ", "did you mean 'TCD-1'?");
}

TEST(test_promise__a_malformed_or_duplicate_id_is_refused)
{
    expect_complaint("  - {id: my phones, judge: TCD-1, text: a}\n",
                     "mine.yaml:13:10: ", "capital letters");
    expect_complaint("  - {id: TCD-1, judge: TCD-1, text: a}\n",
                     "mine.yaml:13:10: ", "every run has a check 'TCD-1'");
    expect_complaint("  - {id: A, judge: TCD-1, text: a}\n  - {id: A, judge: TCD-2, text: b}\n",
                     "mine.yaml:14:10: ", "there are two checks 'A'");
}

TEST(test_promise__an_unknown_condition_is_refused)
{
    expect_complaint("  - {id: A, judge: pg_switches, text: a, when: pg_lost_ctimanger}\n",
                     "mine.yaml:13:48: ", "there is no condition 'pg_lost_ctimanger'");
    expect_complaint("  - {id: A, judge: pg_switches, text: a, when: pg_lost_ctimanger}\n",
                     "mine.yaml:13:48: ", "did you mean 'pg_lost_ctimanager'?");
}

TEST(test_promise__a_bound_that_the_judge_cannot_use_is_refused)
{
    expect_complaint("  - {id: A, judge: pg_switches, text: a, at_most: soon}\n",
                     "mine.yaml:13:51: ", "at_most 'soon' is not a time");
    expect_complaint("  - {id: A, judge: pg_switches, text: a, at_most: 0s}\n",
                     "mine.yaml:13:51: ", "for example 200ms");
    expect_complaint("  - {id: A, judge: no_device_lost, text: a, at_most: 1s}\n",
                     "mine.yaml:13:54: ", "the rule no_device_lost takes no field 'at_most'");
    expect_complaint("  - {id: A, judge: TCD-1, text: a, at_least: 99%}\n",
                     "mine.yaml:13:46: ", "the rule TCD-1 takes no field 'at_least'");

    const char *const none[] = {"0%", "100.1%", "99", "%", "99%%"};
    for (size_t i = 0; i < sizeof none / sizeof none[0]; i++) {
        char promise[128];
        snprintf(promise, sizeof promise,
                 "  - {id: A, judge: no_device_lost, text: a, at_least: \"%s\"}\n", none[i]);
        expect_complaint(promise, "mine.yaml:13:55: ", "for example 99%");
    }
}

static struct check_result results[CHECK_RESULTS_MAX];

/* Judge the run with only this promise, and return the promise's result. */
static const struct check_result *judged_by(const struct promise *promise, enum verdict *ret_whole)
{
    size_t n = check_run(&good, promise, 1, results, ret_whole);
    return &results[n - 1];
}

static const struct check_result *judged(const char *judge, bool must, enum verdict *ret_whole)
{
    struct promise p = {.id = "MINE", .text = "mine", .must = must};
    snprintf(p.judge, sizeof p.judge, "%s", judge);
    size_t n = check_run(&good, &p, 1, results, ret_whole);
    assert_string_equal(results[n - 1].id, "MINE");
    assert_string_equal(results[n - 1].title, "mine");
    return &results[n - 1];
}

TEST(test_promise__a_promise_that_names_an_invariant_copies_its_result)
{
    enum verdict whole;
    good_run_make();
    snprintf(good_rows[GOOD_ROW_DONE].hash, sizeof good_rows[0].hash, "amended");
    good_run_finish();
    const struct check_result *r = judged("TCD-2", true, &whole);
    assert_int_equal(r->verdict, VERDICT_FAIL);
    size_t same = 0;
    for (size_t i = 0; &results[i] < r; i++) {
        same +=
            strcmp(results[i].id, "TCD-2") == 0 && strcmp(results[i].observed, r->observed) == 0;
    }
    assert_int_equal(same, 1);
    assert_string_equal(r->same_as, "TCD-2");
    history_free(&good);
}

/* The verdict of idle_phones_rehome under these bounds. */
static enum verdict with_one_late(const char *at_most, const char *at_least)
{
    enum verdict whole;
    struct promise p = {.id = "MINE", .judge = "idle_phones_rehome", .text = "mine"};
    snprintf(p.at_most, sizeof p.at_most, "%s", at_most);
    snprintf(p.at_least, sizeof p.at_least, "%s", at_least);
    return judged_by(&p, &whole)->verdict;
}

TEST(test_promise__at_most_and_at_least_replace_the_judges_defaults)
{
    int64_t latest = 0;
    int64_t before = 0;
    char between[PROMISE_BOUND_LEN];
    good_run_make();

    good_run_finish();

    for (uint32_t d = 1; d <= GOOD_PHONES; d++) {
        const struct history_move *move = history_rehomed(&good, (struct device_id){d}, GOOD_FAULT);
        bool idle = history_busy_until(&good, (struct device_id){d}, GOOD_FAULT) == GOOD_FAULT;
        int64_t took = idle && move != NULL ? move->at - GOOD_FAULT : 0;
        if (took > latest) {
            before = latest;
            latest = took;
        } else if (took > before) {
            before = took;
        }
    }

    assert_true(before > 0 && before < latest);
    /* A limit that only the slowest phone misses. */
    snprintf(between, sizeof between, "%dms", (int)((before + latest) / 2 / GOOD_MS));

    assert_int_equal(with_one_late("", ""), VERDICT_PASS);
    assert_int_equal(with_one_late(between, ""), VERDICT_FAIL);
    assert_int_equal(with_one_late(between, "99%"), VERDICT_FAIL);
    assert_int_equal(with_one_late(between, "90%"), VERDICT_PASS);
    history_free(&good);
}

TEST(test_promise__the_bounds_are_appended_to_the_observation)
{
    enum verdict whole;
    const struct promise p = {.id = "MINE",
                              .judge = "idle_phones_rehome",
                              .text = "mine",
                              .at_most = "1ms",
                              .at_least = "99%"};
    good_run_make();
    good_run_finish();
    assert_non_null(
        strstr(judged_by(&p, &whole)->observed, " (wanted: at most 1ms, at least 99%)"));
    history_free(&good);
}

/* The fault takes down sub1, and with it the active side's CTI Manager, but not the side itself. */
TEST(test_promise__a_promise_whose_condition_is_false_does_not_apply)
{
    enum verdict whole;
    struct promise p = {.id = "MINE", .judge = "no_leader", .text = "mine", .must = true};
    good_run_make();
    good_run_finish();
    snprintf(p.when, sizeof p.when, "pg_lost_ctimanager");
    assert_int_equal(judged_by(&p, &whole)->verdict, VERDICT_INCONCLUSIVE);
    assert_int_equal(whole, VERDICT_INCONCLUSIVE);

    snprintf(p.when, sizeof p.when, "pg_lost");
    const struct check_result *r = judged_by(&p, &whole);
    assert_int_equal(r->verdict, VERDICT_DOES_NOT_APPLY);
    assert_string_equal(r->observed, "this check applies when the fault takes the active PG side, "
                                     "and the other one can take over");
    assert_int_equal(whole, VERDICT_PASS);
    history_free(&good);
}

TEST(test_promise__each_condition_holds_for_its_fault_only)
{
    good_run_make();
    good_run_finish();
    assert_true(incident_callmanager_lost(&good));
    assert_true(incident_pg_lost_ctimanager(&good));
    assert_false(incident_pg_died(&good));
    history_free(&good);

    good_run_begin("pg-side-fails");
    good_run_fault(EVENT_FAULT, GOOD_PGA, "crash", GOOD_FAULT);
    good_run_finish();
    assert_false(incident_callmanager_lost(&good));
    assert_false(incident_pg_lost_ctimanager(&good));
    assert_true(incident_pg_died(&good));
    history_free(&good);
}

TEST(test_promise__a_promise_with_an_unknown_judge_is_inconclusive)
{
    enum verdict whole;
    good_run_make();
    good_run_finish();
    assert_int_equal(judged("mind_reader", false, &whole)->verdict, VERDICT_INCONCLUSIVE);
    assert_int_equal(whole, VERDICT_PASS);
    assert_int_equal(judged("mind_reader", true, &whole)->verdict, VERDICT_INCONCLUSIVE);
    assert_int_equal(whole, VERDICT_INCONCLUSIVE);
    history_free(&good);
}
