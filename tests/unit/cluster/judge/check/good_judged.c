/* The functions of good_run.h that judge the run, by the promises in its scenario file. */
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/judge/check/promise/promise.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Load the promises of the run's scenario and return their number; 0 if it has no scenario. */
static size_t load_promises(const struct promise **ret)
{
    static struct scenario *scenario;
    char path[NAME_LEN + 32];
    if (good_scenario == NULL) {
        return 0;
    }

    if (scenario == NULL || strcmp(scenario->name, good_scenario) != 0) {
        scenario_file_free(&scenario);
        snprintf(path, sizeof path, "deploy/scenarios/%s.yaml", good_scenario);
        assert_int_equal(scenario_file_load(path, stderr, &scenario), ERR_OK);
    }

    *ret = scenario->promises;
    return scenario->promises_count;
}

size_t good_run_results(struct check_result results[CHECK_RESULTS_MAX], enum verdict *ret_whole)
{
    const struct promise *promises = NULL;
    size_t n = load_promises(&promises);
    return check_run(&good, promises, n, results, ret_whole);
}

/* Assert that a judge with a time limit fails under a limit of 1 us. pg_as_wired and new_leader are
 * exempt: they also pass when nothing has to take over. */
static void assert_limit_is_used(const struct promise *promise)
{
    static struct check_result results[CHECK_RESULTS_MAX];
    enum verdict whole;
    struct promise p = *promise;
    const struct promise_judge *judge = promise_judge(p.judge);
    if (judge == NULL || (judge->bounds & PROMISE_TIME) == 0 ||
        strcmp(p.judge, "pg_as_wired") == 0 || strcmp(p.judge, "new_leader") == 0) {
        return;
    }

    snprintf(p.at_most, sizeof p.at_most, "0.001ms");
    size_t n = check_run(&good, &p, 1, results, &whole);
    if (results[n - 1].verdict != VERDICT_FAIL) {
        fail_msg("%s took no time: %s", p.judge, results[n - 1].observed);
    }
}

const struct check_result *good_run_judged(const char *id)
{
    static struct check_result results[CHECK_RESULTS_MAX];
    enum verdict whole;
    const struct promise *promises = NULL;
    size_t promises_n = load_promises(&promises);
    size_t n = check_run(&good, promises, promises_n, results, &whole);

    for (size_t i = 0; i < n; i++) {
        if (strcmp(results[i].id, id) == 0) {
            assert_true(results[i].verdict != VERDICT_FAIL || whole == VERDICT_FAIL);
            if (results[i].verdict == VERDICT_PASS && i >= n - promises_n) {
                assert_true(results[i].cases.judged > 0);
                assert_limit_is_used(&promises[i - (n - promises_n)]);
            }
            return &results[i];
        }
    }

    fail_msg("no check is called %s", id);
    return NULL;
}

void good_run_keeps_promises(void)
{
    const struct promise *promises = NULL;
    size_t n = load_promises(&promises);
    assert_true(n > 0);
    good_run_finish();

    for (size_t i = 0; i < n; i++) {
        const struct check_result *r = good_run_judged(promises[i].id);
        if (r->verdict != VERDICT_PASS) {
            fail_msg("%s: %s: %s", r->id, check_verdict_text(r->verdict), r->observed);
        }
    }
    history_free(&good);
}

/* Parse the next number in a sentence and advance *at past it; false if there is none. */
static bool next_number(const char **at, long long *ret)
{
    *at += strcspn(*at, "0123456789");
    char *end = NULL;
    *ret = strtoll(*at, &end, 10);
    bool found = end != *at;
    *at = end;
    return found;
}

/* A checksum of the sentence without its digits. */
static size_t words_checksum(const char *sentence)
{
    size_t n = 0;
    for (; *sentence != '\0'; sentence++) {
        n += strchr("0123456789", *sentence) == NULL ? (size_t)(unsigned char)*sentence : 0;
    }
    return n;
}

/* Whether the sentence has an "N of M" with N below M, such as "17 of 18". */
static bool lacks_some(const char *sentence)
{
    for (const char *of = sentence; (of = strstr(of, " of ")) != NULL; of++) {
        const char *digits = of;
        while (digits > sentence && strchr("0123456789", digits[-1]) != NULL) {
            digits--;
        }
        if (digits < of && strtoll(digits, NULL, 10) < strtoll(of + strlen(" of "), NULL, 10)) {
            return true;
        }
    }
    return false;
}

/* Assert that the sentence of a failed check shows what is wrong, compared with that of the good
 * run: by other words, by a number that is 0 there, or by an "N of M" with N below M. */
static void assert_explains(const char *id, const char *observed)
{
    char bad[CHECK_OBSERVED_LEN];
    long long here = 0, there = 0;
    snprintf(bad, sizeof bad, "%s", observed);

    good_run_make();
    good_run_finish();
    const struct check_result *passed = good_run_judged(id);

    bool explained = passed->verdict != VERDICT_PASS ||
                     words_checksum(passed->observed) != words_checksum(bad) ||
                     (lacks_some(bad) && !lacks_some(passed->observed));
    const char *one = bad;
    const char *other = passed->observed;
    while (!explained && next_number(&one, &here) && next_number(&other, &there)) {
        explained = here > 0 && there == 0;
    }

    if (!explained) {
        fail_msg("%s fails and does not say why: %s", id, bad);
    }
    history_free(&good);
}

void good_run_caught(const char *id)
{
    good_run_finish();
    const struct check_result *result = good_run_judged(id);
    if (result->verdict != VERDICT_FAIL) {
        fail_msg("%s: %s: %s", id, check_verdict_text(result->verdict), result->observed);
    }
    if (result->observed[0] == '\0' || strstr(result->observed, ", 0 ") != NULL ||
        strstr(result->observed, "; 0 ") != NULL) {
        fail_msg("%s does not name just what is wrong: %s", id, result->observed);
    }

    history_free(&good);

    if (good_scenario != NULL && strcmp(good_scenario, "subscriber-fails") == 0) {
        assert_explains(id, result->observed);
    }
}
