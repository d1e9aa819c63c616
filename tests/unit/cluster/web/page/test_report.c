#include "cluster/web/page/report.h"

#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/judgement/step_checks.h"
#include "cluster/judge/reader/run_clock.h"
#include "cluster/judge/store/trimmed.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/web/page/page.h"
#include "cluster/web/page/recording_judge.h"
#include "tests/unit/support/good_report.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static enum verdict verdict;
static const json_t *missed; /* the scenario steps that timed out, if any */

static void judge_run(void)
{
    const struct runfile_scenario rehearsal = {.scenario = "subscriber-fails",
                                               .title = "A subscriber & its phones",
                                               .seed = 7,
                                               .steps = missed};
    verdict = good_report_judge(&rehearsal);
}

TEST(test_report__the_json_of_a_good_run_has_its_verdict_and_figures)
{
    good_run_make();
    judge_run();

    assert_int_equal(verdict, VERDICT_PASS);
    assert_int_equal(json_integer_value(json_object_get(good_report_json, "schema")), 1);
    assert_string_equal(json_string_value(json_object_get(good_report_json, "scenario")),
                        "subscriber-fails");
    assert_string_equal(json_string_value(json_object_get(good_report_json, "verdict")), "pass");
    assert_int_equal(json_integer_value(json_object_get(good_report_json, "seed")), 7);

    assert_int_equal(good_report_number("timings", "elect_ms"), 95);
    assert_int_equal(good_report_number("timings", "last_rehome_ms"), 276);
    assert_int_equal(good_report_number("devices", "lost"), 0);
    assert_int_equal(good_report_number("devices", "kept_in_call"), 1);
    assert_int_equal(good_report_number("calls", "preserved"), 2);
    assert_int_equal(good_report_number("ledger", "calls"), 6);
    assert_int_equal(good_report_number("ledger", "truncated"), 2);
    assert_int_equal(
        json_array_size(json_object_get(json_object_get(good_report_json, "ledger"), "wrong")), 0);

    const json_t *checks = json_object_get(good_report_json, "checks");
    assert_true(json_array_size(checks) > 16);
    const json_t *first = json_array_get(checks, 0);
    assert_string_equal(json_string_value(json_object_get(first, "id")), "REG-1");
    assert_true(json_is_string(json_object_get(first, "observed")));

    good_report_end();
}

/* The sequence numbers restart in each incarnation, so they cannot order the stop and the start. */
TEST(test_report__a_process_that_restarts_within_one_microsecond_is_up)
{
    const int64_t at = GOOD_RETURN + 5000 * GOOD_MS;
    good_run_make();
    struct event *leads = good_run_event(EVENT_RAFT_STATE, GOOD_PUB, at - GOOD_MS);
    leads->value = RAFT_STATE_LEADER;
    leads->value2 = 4;
    good_run_fault(EVENT_FAULT, GOOD_PUB, "stop", at);
    good_run_fault(EVENT_HEAL, GOOD_PUB, "stop", at);
    good_run_event(EVENT_PROCESS_STOP, GOOD_PUB, at);
    good_run_event(EVENT_PROCESS_START, GOOD_PUB, at);

    for (size_t i = 0; i < good.events_n; i++) {
        struct event *e = &good_events[i];
        bool later = e->at.us > at || (e->at.us == at && e->kind == EVENT_PROCESS_START);
        if (proc_id_eq(e->proc, GOOD_PUB) && later) {
            e->incarnation.v++;
        }
    }

    judge_run();

    const json_t *checks = json_object_get(good_report_json, "checks");
    const char *live_verdict = NULL;
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *check = json_array_get(checks, i);
        if (strcmp(json_string_value(json_object_get(check, "id")), "LIVE-1") == 0) {
            live_verdict = json_string_value(json_object_get(check, "verdict"));
        }
    }
    assert_string_equal(live_verdict, "pass");

    good_report_end();
}

TEST(test_report__the_page_has_no_scripts_or_external_resources)
{
    static const char *const never[] = {"http:", "https:",  "src=",  "@import",
                                        "url(",  "<script", "<link", "javascript"};
    good_run_make();
    judge_run();

    char *text = good_report_html();
    for (size_t i = 0; i < sizeof never / sizeof never[0]; i++) {
        assert_null(strstr(text, never[i]));
    }
    assert_non_null(strstr(text, "</html>"));

    free(text);
    good_report_end();
}

TEST(test_report__the_page_shows_every_check_the_fault_and_the_records)
{
    good_run_make();
    judge_run();

    char *text = good_report_html();
    const json_t *checks = json_object_get(good_report_json, "checks");
    for (size_t i = 0; i < json_array_size(checks); i++) {
        const json_t *check = json_array_get(checks, i);
        assert_non_null(strstr(text, json_string_value(json_object_get(check, "id"))));
    }

    assert_non_null(strstr(text, "sub1: crash"));
    assert_non_null(strstr(text, "truncated"));
    assert_non_null(strstr(text, "9001 (partial)"));

    free(text);
    good_report_end();
}

/* The y coordinate of a label in the chart of the whole run; its x goes to `ret_x`. */
static int label_at(const char *text, const char *label, int *ret_x)
{
    char want[64];
    int y = 0;
    snprintf(want, sizeof want, ">%s</text>", label);
    const char *at = strstr(text, want);
    assert_non_null(at);
    while (strncmp(at, "<text", 5) != 0) {
        at--;
    }

    assert_int_equal(sscanf(strstr(at, " x="), " x=%d y=%d", ret_x, &y), 2);
    return y;
}

/* Three faults within a second need three lanes. The fourth label is far away, and uses the
 * lowest. */
TEST(test_report__timeline_labels_do_not_overlap)
{
    int x[4];
    good_run_make();
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", GOOD_FAULT + 300 * GOOD_MS);
    good_run_fault(EVENT_FAULT, GOOD_PUB, "hang", GOOD_FAULT + 900 * GOOD_MS);
    judge_run();

    char *text = good_report_html();
    int high = label_at(text, "sub1: crash", &x[0]);
    int middle = label_at(text, "sub2: crash", &x[1]);
    int low = label_at(text, "pub: hang", &x[2]);
    assert_true(x[0] < x[1] && x[1] < x[2] && x[2] < x[0] + 60);
    assert_true(middle <= low - 12 && high <= middle - 12);
    assert_int_equal(label_at(text, "sub1 back", &x[3]), low);
    assert_non_null(strstr(text, "<h1>A subscriber &amp; its phones</h1>"));

    free(text);
    good_report_end();
}

/* Both faults are near the right edge, where a text is left of its line. */
TEST(test_report__the_first_fault_always_has_a_label)
{
    int x;
    good_run_begin("");
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash", GOOD_END - 8000 * GOOD_MS);
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", GOOD_END - 4000 * GOOD_MS);
    good_run_event(EVENT_RAFT_SNAPSHOT, GOOD_PUB, GOOD_END);
    judge_run();

    char *text = good_report_html();
    label_at(text, "sub1: crash", &x);
    assert_true(x > 800);
    label_at(text, "sub2: crash", &x);
    assert_true(x > 900);

    free(text);
    good_report_end();
}

TEST(test_report__verdict_tiles_timeline_and_anatomy_come_first)
{
    static const char *const order[] = {
        "class=\"banner pass\"",         "<span>sub1 was killed.</span>", "class=tiles",
        "Which nodes served the phones", "Anatomy of the failover",       "What was checked"};
    good_run_make();
    good_run_add_details();
    judge_run();

    char *text = good_report_html();
    const char *at = text;
    for (size_t i = 0; i < sizeof order / sizeof order[0]; i++) {
        at = strstr(at, order[i]);
        assert_non_null(at);
    }

    good_report_end();
    free(text);
}

TEST(test_report__the_anatomy_shows_the_time_of_the_election)
{
    good_run_make();
    judge_run();

    char *text = good_report_html();
    const char *elected =
        strstr(text, "<dt>the registry has a new leader<dd class=track><i style=\"left:");
    assert_non_null(elected);
    const char *when = strstr(elected, "<dd class=done>95 ms");
    assert_non_null(when);
    assert_true(when < strstr(elected, "<dt>the first phone"));

    good_report_end();
    free(text);
}

/* Whether the report has `wanted` between the first `from` and the next `until`. */
static bool part_has(const char *from, const char *until, const char *wanted)
{
    char *text = good_report_html();
    const char *part = strstr(text, from);
    assert_non_null(part);
    const char *end = strstr(part, until);
    assert_non_null(end);

    const char *found = strstr(part, wanted);
    const bool has = found != NULL && found < end;
    free(text);
    return has;
}

TEST(test_report__a_second_fault_has_its_own_anatomy_and_may_never_end)
{
    good_run_make();
    good_run_add_details();
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", GOOD_END - 500 * GOOD_MS);
    struct event *lost = good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, GOOD_END - 377 * GOOD_MS);
    lost->device.v = 1;
    lost->peer = GOOD_SUB1;
    judge_run();

    assert_true(part_has("id=anatomy-1", "</article>", "<dd class=done>1.90 s"));
    assert_false(part_has("id=anatomy-1", "</article>", "never"));
    assert_true(part_has("id=anatomy-2", "</article>", "<dd class=done>123 ms"));
    assert_true(part_has("id=anatomy-2", "</article>", "in place<dd class=\"track overdue"));
    assert_true(part_has("\"tile fail\"><h2>Phones", "</div>", "still out<dd>22"));
    good_report_end();
}

TEST(test_report__a_legend_lists_what_its_chart_draws)
{
    good_run_make();
    good_run_add_details();
    judge_run();

    assert_true(part_has("Which nodes", "</section>", "</i>sub2<"));
    assert_false(part_has("Which nodes", "</section>", "</i>pub<"));
    assert_true(part_has("Which nodes", "</section>", "</i>end of a fault<"));
    assert_false(part_has("close up", "</section>", "</i>end of a fault<"));
    assert_false(part_has("id=ledger", "</section>", "</i>0 "));
    good_report_end();
}

TEST(test_report__a_stall_of_the_machine_is_not_drawn_as_a_fault)
{
    good_run_make();
    const struct proc_id stalled[] = {topology_proc_named(&good_topology, "recorder"), GOOD_PUB};
    for (size_t i = 0; i < 2; i++) {
        struct event *late = good_run_event(EVENT_LOOP_LATE, stalled[i], GOOD_RETURN - GOOD_MS);
        late->value = late->value2 = 1500 * GOOD_MS;
    }
    judge_run();

    assert_true(part_has("Which nodes", "</section>", ">sub1: crash<"));
    assert_false(part_has("Which nodes", "</section>", "hang"));
    assert_true(part_has("Which nodes", "</section>", "</i>the machine stalled<"));
    assert_false(part_has("<h2>Processes", "</section>", "hang"));
    assert_true(part_has("<h2>Processes", "</section>", "the machine stalled for 1.50 s"));
    assert_true(part_has("Key moments", "</section>", "pub<td>the process stands still"));
    good_report_end();
}

static const char *summary(void)
{
    return json_string_value(json_object_get(good_report_json, "summary"));
}

TEST(test_report__the_summary_states_the_fault_and_its_effects)
{
    good_run_make();
    good_run_add_details();
    good_run_add_calls();
    judge_run();

    assert_string_equal(
        summary(),
        "sub1 was killed. 22 phones and gateways were out of service for up to 276 "
        "ms; 1 kept its call. 10 agents were out of service for up to 3.00 s; 10 "
        "were logged out. For 3.00 s no caller reached an agent. 2 call records were cut short. "
        "1 leg that no surviving PG side saw has no record; no other call record is missing or "
        "duplicated.");
    assert_int_equal(good_report_number("timings", "phones_out_ms"), 276);
    assert_int_equal(good_report_number("agents", "longest_out_ms"), 3000);

    char *text = good_report_html();
    assert_non_null(strstr(text, summary()));
    good_report_end();
    free(text);
}

TEST(test_report__a_missed_scenario_step_decides_the_verdict)
{
    for (int unjudged = 0; unjudged < 2; unjudged++) {
        json_t *steps = json_pack("{s:b, s:[{s:s, s:s}]}", "unjudged", unjudged, "missed", "title",
                                  "all are home", "observed", "not within 5 s");
        good_run_make();
        missed = steps;
        judge_run();
        missed = NULL;
        json_decref(steps);

        assert_int_equal(verdict, unjudged ? VERDICT_INCONCLUSIVE : VERDICT_FAIL);
        const json_t *checks = json_object_get(good_report_json, "checks");
        const json_t *last = json_array_get(checks, json_array_size(checks) - 1);
        assert_string_equal(json_string_value(json_object_get(last, "id")), "STEP");
        assert_true(json_is_true(json_object_get(last, "decides")));

        good_report_end();
    }
}

static const char *first_reason(const char *key)
{
    const json_t *reasons = json_object_get(json_object_get(good_report_json, "ending"), "reasons");
    return json_text_at(json_array_get(reasons, 0), key);
}

static void judge_with(const char *steps_text)
{
    json_t *steps = json_loads(steps_text, 0, NULL);
    assert_non_null(steps);
    good_run_make();
    missed = steps;
    judge_run();
    missed = NULL;
    json_decref(steps);
}

TEST(test_report__a_failure_that_only_the_simulation_saw_fails_its_recorded_run)
{
    judge_with("{\"simulated\": [{\"id\": \"STATE-SIM\", \"observed\": \"a call leaks\"}]}");

    assert_int_equal(verdict, VERDICT_FAIL);
    assert_string_equal(first_reason("check"), "STATE-SIM");
    assert_non_null(strstr(first_reason("text"), "a call leaks"));
    good_report_end();
}

/* The verdict of a run with an impossible step, in which one check failed. */
static enum verdict verdict_beside_impossible_step(const char *id, bool safety_first)
{
    static struct check_result results[CHECK_RESULTS_MAX];
    size_t n = 1;
    results[0] = (struct check_result){.verdict = VERDICT_FAIL};
    snprintf(results[0].id, sizeof results[0].id, "%s", id);

    json_t *steps =
        json_pack("{s:b, s:b, s:[{}]}", "safety_first", safety_first, "unjudged", 1, "missed");
    const enum verdict sum = step_checks_add(&good, steps, results, &n);
    json_decref(steps);

    assert_int_equal(results[0].decides, sum == VERDICT_FAIL);
    assert_int_equal(results[1].decides, sum != VERDICT_FAIL);
    return sum;
}

TEST(test_report__only_a_violation_of_safety_outranks_an_impossible_step)
{
    assert_int_equal(verdict_beside_impossible_step("REG-3", true), VERDICT_FAIL);
    assert_int_equal(verdict_beside_impossible_step("PROC-1", true), VERDICT_FAIL);
    assert_int_equal(verdict_beside_impossible_step("LIVE-1", true), VERDICT_INCONCLUSIVE);
    assert_int_equal(verdict_beside_impossible_step("S1-MOVED", true), VERDICT_INCONCLUSIVE);
}

TEST(test_report__an_older_run_with_an_impossible_step_keeps_its_verdict)
{
    assert_int_equal(verdict_beside_impossible_step("REG-3", false), VERDICT_INCONCLUSIVE);
}

TEST(test_report__an_overloaded_machine_is_named_before_the_step_that_it_delayed)
{
    judge_with("{\"missed\": [{\"from_us\": 1, \"until_us\": 4000000, \"starved_us\": 3000000}]}");

    assert_int_equal(verdict, VERDICT_INCONCLUSIVE);
    assert_ptr_equal(strstr(first_reason("text"), "This machine was overloaded"),
                     first_reason("text"));
    assert_non_null(strstr(first_reason("advice"), "less busy"));
    good_report_end();
}

/* Judge the good run with a step that waited from 50 to 60 s in vain, and a standstill in it. */
static enum verdict verdict_after_standstill(int64_t still_ms, int64_t until_ms)
{
    json_t *steps = json_pack("{s:[{s:s, s:s, s:I, s:I}]}", "missed", "title", "all are home",
                              "observed", "not within 10 s", "from_us", (json_int_t)50000 * GOOD_MS,
                              "until_us", (json_int_t)60000 * GOOD_MS);
    good_run_make();
    for (int64_t ms = 0; ms < still_ms; ms += 100) {
        struct event *late = good_run_event(EVENT_LOOP_LATE, GOOD_SUB2, (until_ms - ms) * GOOD_MS);
        late->value = late->value2 = 100 * GOOD_MS;
    }

    missed = steps;
    judge_run();
    missed = NULL;
    json_decref(steps);
    return verdict;
}

TEST(test_report__a_step_that_timed_out_while_the_machine_stood_still_is_inconclusive)
{
    assert_int_equal(verdict_after_standstill(3000, 55000), VERDICT_INCONCLUSIVE);
    char *text = good_report_html();
    assert_non_null(strstr(text, "this machine stood still for 3.0 s of that time"));
    free(text);
    good_report_end();
}

TEST(test_report__a_short_or_an_earlier_standstill_excuses_no_step)
{
    assert_int_equal(verdict_after_standstill(2000, 55000), VERDICT_FAIL);
    good_report_end();
    assert_int_equal(verdict_after_standstill(3000, 50000), VERDICT_FAIL);
    good_report_end();
}

TEST(test_report__a_step_whose_command_got_no_processor_is_inconclusive)
{
    for (int seconds = 2; seconds <= 3; seconds++) {
        json_t *steps = json_pack("{s:[{s:s, s:s, s:i, s:i, s:i}]}", "missed", "title",
                                  "all are home", "observed", "not within 10 s", "from_us",
                                  50000000, "until_us", 60000000, "starved_us", seconds * 1000000);
        good_run_make();
        missed = steps;
        judge_run();
        missed = NULL;
        json_decref(steps);

        assert_int_equal(verdict, seconds == 3 ? VERDICT_INCONCLUSIVE : VERDICT_FAIL);
        good_report_end();
    }
}

/* The verdict with a bound that the PG misses by 0.9 s, and a standstill from `from_us` on. */
static enum verdict verdict_on_bound(int64_t from_us, int64_t still_ms)
{
    json_t *steps = json_pack("{s:{s:i}}", "at_most", "pg_active_ms", 1000);
    good_run_make();
    good_run_add_details();
    struct event *late = good_run_event(EVENT_LOOP_LATE, GOOD_SUB2, from_us + still_ms * GOOD_MS);
    late->value = late->value2 = still_ms * GOOD_MS;

    missed = steps;
    judge_run();
    missed = NULL;
    json_decref(steps);
    good_report_end();
    return verdict;
}

TEST(test_report__a_bound_that_a_standstill_explains_is_inconclusive)
{
    assert_int_equal(verdict_on_bound(GOOD_FAULT, 990), VERDICT_INCONCLUSIVE);
    assert_int_equal(verdict_on_bound(GOOD_FAULT, 60), VERDICT_FAIL);
    assert_int_equal(verdict_on_bound(GOOD_RETURN, 990), VERDICT_FAIL);
}

TEST(test_report__a_lost_call_record_fails_the_run)
{
    good_run_make();
    good_rows[GOOD_ROW_DONE] = good_rows[--good.rows_n];
    judge_run();

    assert_int_equal(verdict, VERDICT_FAIL);
    char *text = good_report_html();
    assert_non_null(strstr(text, "banner fail"));
    assert_int_equal(good_report_number("ledger", "lost"), 1);
    assert_non_null(strstr(summary(), "1 call record is missing, duplicated or wrong."));

    const json_t *list = json_object_get(json_object_get(good_report_json, "ledger"), "wrong");
    assert_int_equal(json_array_size(list), 1);
    const json_t *wrong = json_array_get(list, 0);
    const struct history_leg *leg = &good_legs[GOOD_LEG_DONE];
    assert_string_equal(json_string_value(json_object_get(wrong, "class")), "lost");
    assert_string_equal(json_string_value(json_object_get(wrong, "number")), leg->number);
    assert_int_equal(strtoull(json_string_value(json_object_get(wrong, "call")), NULL, 16),
                     leg->call.v);
    assert_string_equal(json_string_value(json_array_get(json_object_get(wrong, "expected"), 0)),
                        "ok");
    assert_int_equal(json_array_size(json_object_get(wrong, "recovery_keys")), 0);

    free(text);
    good_report_end();
}

TEST(test_report__the_ledger_is_inconclusive_if_the_fleet_was_killed)
{
    good_run_make();
    judge_run();

    const json_t *ledger = json_object_get(good_report_json, "ledger");
    assert_true(json_is_null(json_object_get(ledger, "inconclusive")));
    good_report_end();

    good_run_make();
    good_run_fault(EVENT_FAULT, GOOD_FLEET, "crash", GOOD_FAULT + GOOD_MS);
    judge_run();

    ledger = json_object_get(good_report_json, "ledger");
    assert_string_equal(json_string_value(json_object_get(ledger, "inconclusive")),
                        "the fleet was killed, and it is the only witness");
    good_report_end();
}

TEST(test_report__events_after_the_end_of_a_run_are_not_judged)
{
    static const struct proc_id nodes[] = {{1}, {2}, {3}, {4}, {5}};
    good_run_make();
    for (size_t i = 0; i < sizeof nodes / sizeof nodes[0]; i++) {
        (void)good_run_event(EVENT_PROCESS_STOP, nodes[i], GOOD_END + 1000 * GOOD_MS);
    }

    judge_run();
    assert_string_equal(good_report_check("LIVE-1"), "fail");

    json_decref(good_report_json);
    assert_int_equal(recording_limit(good_report_dir, &good_topology, 0, GOOD_END), ERR_OK);
    assert_int_equal(
        recording_judge(good_report_dir, &good_topology, NULL, NULL, &verdict, &good_report_json),
        ERR_OK);
    assert_string_equal(good_report_check("LIVE-1"), "pass");
    assert_int_equal(verdict, VERDICT_PASS);

    good_report_end();
}

TEST(test_report__an_open_call_counts_without_a_line_in_the_call_log)
{
    good_run_make();
    struct history_leg kept = good_legs[GOOD_LEG_KEPT];
    struct event *begin = good_run_event(EVENT_CALL_BEGIN, GOOD_FLEET, kept.begin_us);
    begin->device = kept.device;
    begin->call = kept.call;
    begin->value = kept.incoming ? CALL_RANG : CALL_DIALLED;
    (void)good_run_event(EVENT_LOOP_LATE, GOOD_FLEET, kept.end_us - 2 * GOOD_MS);
    good_legs[GOOD_LEG_KEPT] = good_legs[--good.legs_n]; /* the fleet has not written it yet */

    judge_run();
    json_decref(good_report_json);

    int64_t bound = good_topology.timers.home_bound.us;
    assert_true(GOOD_FAULT + bound < kept.end_us - GOOD_MS);
    assert_int_equal(recording_limit(good_report_dir, &good_topology, 0, kept.end_us - GOOD_MS),
                     ERR_OK);
    assert_int_equal(
        recording_judge(good_report_dir, &good_topology, NULL, NULL, &verdict, &good_report_json),
        ERR_OK);
    assert_string_equal(good_report_check("HOME-1"), "pass");

    good_report_end();
}

TEST(test_report__a_kill_by_another_tool_is_judged_as_a_fault)
{
    good_run_make();
    struct event *fault = good_run_find(EVENT_FAULT, GOOD_GUEST, 0);
    assert_non_null(fault);
    fault->kind = EVENT_LINK_DOWN; /* the kill is not logged; only a peer's lost link shows it */
    fault->proc = GOOD_PUB;

    judge_run();
    assert_string_equal(good_report_check("TCD-1"), "pass");
    assert_string_equal(good_report_check("HOME-1"), "pass");
    assert_string_equal(good_report_check("HOME-2"), "pass");
    assert_string_equal(good_report_check("PG-2"), "pass");
    assert_string_equal(good_report_check("PROC-1"), "fail");

    good_report_end();
}

TEST(test_report__events_before_the_start_of_a_run_are_not_judged)
{
    good_run_make();
    judge_run();

    assert_true(good_report_number("devices", "moved") > 0);
    assert_true(good_report_number("ledger", "calls") > 0);

    json_decref(good_report_json);
    int64_t from_us = GOOD_END + GOOD_MS; /* the cluster was started again then */
    assert_int_equal(recording_limit(good_report_dir, &good_topology, from_us, INT64_MAX), ERR_OK);
    assert_int_equal(
        recording_judge(good_report_dir, &good_topology, NULL, NULL, &verdict, &good_report_json),
        ERR_OK);
    assert_int_equal(good_report_number("devices", "moved"), 0);
    assert_int_equal(good_report_number("ledger", "calls"), 0);
    assert_string_equal(good_report_check("LIVE-1"), "inconclusive");

    good_report_end();
}

TEST(test_report__the_media_gap_of_a_leg_that_outlasts_the_run_is_not_judged)
{
    good_run_make();
    struct history_leg *leg = &good_legs[GOOD_LEG_KEPT];
    leg->gap_us = 2000 * GOOD_MS;

    judge_run();
    assert_string_equal(good_report_check("CALL-1"), "fail");

    json_decref(good_report_json);
    assert_int_equal(recording_limit(good_report_dir, &good_topology, 0, leg->end_us - GOOD_MS),
                     ERR_OK);
    assert_int_equal(
        recording_judge(good_report_dir, &good_topology, NULL, NULL, &verdict, &good_report_json),
        ERR_OK);
    assert_string_equal(good_report_check("CALL-1"), "pass");

    good_report_end();
}

TEST(test_report__a_run_without_events_is_inconclusive_and_still_has_a_report)
{
    good_run_make();
    good.events_n = 0;
    good.legs_n = 0;
    good.rows_n = 0;

    judge_run();
    assert_int_equal(verdict, VERDICT_INCONCLUSIVE);
    assert_true(
        json_is_null(json_object_get(json_object_get(good_report_json, "timings"), "elect_ms")));
    char *text = good_report_html();
    assert_non_null(strstr(text, "banner inconclusive"));

    free(text);
    good_report_end();
}

TEST(test_report__html_characters_in_text_are_escaped)
{
    char *text = NULL;
    size_t n = 0;
    FILE *f = open_memstream(&text, &n);
    assert_non_null(f);

    page_text(f, "<b a='\"'>&\x01");
    fclose(f);

    assert_string_equal(text, "&lt;b a=&#39;&quot;&#39;&gt;&amp;");
    free(text);
}

TEST(test_report__durations_are_formatted_in_ms_s_or_min)
{
    char text[PAGE_TIME_LEN];
    assert_string_equal(page_time(-1, text), "–");
    assert_string_equal(page_time(412000, text), "412 ms");
    assert_string_equal(page_time(1900000, text), "1.90 s");
    assert_string_equal(page_time(125000000, text), "2 min 05 s");
}

/* Faults without room for a label or a table row are counted instead. */
TEST(test_report__the_page_stays_small_with_600_faults)
{
    good_run_make();
    for (int64_t i = 0; i < 600; i++) {
        int64_t at = GOOD_RETURN + (10000 + 40 * i) * GOOD_MS;
        good_run_fault(EVENT_FAULT, GOOD_RECORDER, "disk_slow", at);
        good_run_fault(EVENT_HEAL, GOOD_RECORDER, "disk_slow", at + 20 * GOOD_MS);
    }

    judge_run();
    char *text = good_report_html();
    assert_true(strlen(text) < 200000);
    assert_non_null(strstr(text, "disk_slow and "));
    assert_non_null(strstr(text, "the 8 of 601 faults"));
    assert_non_null(strstr(text, " more like these."));

    free(text);
    good_report_end();
}

TEST(test_report__a_run_with_an_end_keeps_the_errors_of_its_clocks)
{
    static const struct run_clocks clocks = {.n = 1, .at = {{"sub2", .known_to_us = 5000}}};
    good_run_make();
    good_run_find(EVENT_REGISTERED, GOOD_FLEET, GOOD_FAULT)->at.us -= 5 * GOOD_MS;

    judge_run();
    assert_string_equal(good_report_check("REG-1"), "fail");

    json_decref(good_report_json);
    assert_int_equal(run_clock_store(good_report_dir, &good_topology, &clocks), ERR_OK);
    assert_int_equal(recording_limit(good_report_dir, &good_topology, 0, GOOD_END), ERR_OK);
    assert_int_equal(
        recording_judge(good_report_dir, &good_topology, NULL, NULL, &verdict, &good_report_json),
        ERR_OK);
    assert_string_equal(good_report_check("REG-1"), "pass");

    good_report_end();
}

TEST(test_report__a_trim_does_not_change_the_error_of_a_clock)
{
    good_run_make();
    good.clock_error_us[GOOD_SUB2.v] = 100;
    good_run_finish();
    const int64_t error_us = history_clock_error_us(&good, GOOD_SUB2, GOOD_END);

    struct trimmed *t = trimmed_new();
    t->began_us = good.begin_us;
    t->cut_us = GOOD_FAULT;
    history_free(&good);
    trimmed_describe(t, &good);
    history_prepare(&good);

    assert_int_equal(history_clock_error_us(&good, GOOD_SUB2, GOOD_END), error_us);
    assert_int_equal(history_clock_error_us(&good, GOOD_SUB2, t->began_us), 100);

    history_free(&good);
    trimmed_free(&t);
}
