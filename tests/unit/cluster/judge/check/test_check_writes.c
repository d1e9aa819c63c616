/* REG-3 on forwards and settings, and REG-5. Times are milliseconds. */
#include "cluster/judge/check/check.h"
#include "cluster/judge/check/invariant/judges.h"
#include "node/base/workload_key.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define KEY        WORKLOAD_KEY_FORWARD "0"
#define UNANSWERED 0

static int64_t requests = 100;
static const char *key = KEY;

static struct event *logs(enum event_kind kind, int64_t ms)
{
    struct event *e = good_run_event(kind, GOOD_RECORDER, ms * GOOD_MS);
    e->peer = GOOD_SUB2;
    e->value = requests;
    snprintf(e->text, sizeof e->text, "%s", key);
    return e;
}

/* Returns the content. */
static int64_t writes(int64_t call, int64_t answer, enum reason reason)
{
    const int64_t content = ++requests;
    logs(EVENT_WRITE_ASKED, call)->value2 = content;
    if (answer != UNANSWERED) {
        logs(EVENT_WRITE_ANSWERED, answer)->reason = reason;
    }
    return content;
}

static void deletes(int64_t call, int64_t answer, enum reason reason)
{
    requests++;
    logs(EVENT_WRITE_ASKED, call);
    if (answer != UNANSWERED) {
        logs(EVENT_WRITE_ANSWERED, answer)->reason = reason;
    }
}

static void reads(int64_t call, int64_t answer, int64_t content)
{
    requests++;
    logs(EVENT_READ_ASKED, call);
    logs(EVENT_READ_ANSWERED, answer)->value2 = content;
}

static int64_t begin_with_a_write(void)
{
    good_run_begin(NULL);
    key = KEY;
    return writes(5000, 5010, REASON_NONE);
}

static void expect(check_judge *judge, enum verdict verdict, const char *words)
{
    struct check_result result = {0};
    good_run_finish();
    judge(&good, &result);
    history_free(&good);

    if (result.verdict != verdict || strstr(result.observed, words) == NULL) {
        fail_msg("%s: %s", check_verdict_text(result.verdict), result.observed);
    }
}

TEST(test_check_writes__a_lost_write_fails)
{
    reads(6000, 6010, begin_with_a_write());
    expect(check_reg_3, VERDICT_PASS, "1 write and 1 read");

    reads(7000, 7010, 0);
    expect(check_reg_3, VERDICT_FAIL, "through sub2 found nothing, after it had held the write");
}

/* pub confirmed a write that was then lost. sub2 only shows that. */
TEST(test_check_writes__the_evidence_is_the_last_answers_about_the_key_and_blames_no_node)
{
    const int64_t old = begin_with_a_write();
    reads(5500, 5510, old);
    writes(6000, 6010, REASON_NONE);
    good_events[good.events_n - 1].peer = GOOD_PUB;
    reads(7000, 7010, old);

    struct check_result result = {0};
    good_run_finish();
    check_reg_3(&good, &result);
    history_free(&good);

    assert_non_null(strstr(result.observed,
                           "before that, at +6.010 s pub confirmed the write of +6.000 s, at "
                           "+5.510 s sub2 found the write of +5.000 s"));
    assert_string_equal(result.example.key, KEY);
    assert_false(proc_id_some(result.example.proc));
}

TEST(test_check_writes__a_read_in_the_microsecond_of_the_acknowledgement_is_after_it)
{
    const int64_t old = begin_with_a_write();
    writes(6000, 6010, REASON_NONE);
    reads(6009, 6020, old);
    expect(check_reg_3, VERDICT_PASS, "");

    reads(6010, 6020, old);
    expect(check_reg_3, VERDICT_FAIL, "the forward " KEY);
}

TEST(test_check_writes__a_write_of_unknown_outcome_takes_effect_at_most_once)
{
    begin_with_a_write();
    const int64_t late = writes(6000, 6010, REASON_ROLLED_BACK);
    reads(7020, 7030, writes(7000, 7010, REASON_NONE));
    reads(8000, 8010, late);
    writes(9000, 9010, REASON_NONE);
    expect(check_reg_3, VERDICT_PASS, "");

    reads(9020, 9030, late);
    expect(check_reg_3, VERDICT_FAIL, "");
}

TEST(test_check_writes__a_refused_future_or_invented_content_fails)
{
    begin_with_a_write();
    reads(7000, 7010, writes(6000, 6010, REASON_NO_QUORUM));
    expect(check_reg_3, VERDICT_FAIL, "found the refused write");

    begin_with_a_write();
    reads(6000, 6010, writes(7000, UNANSWERED, REASON_NONE));
    expect(check_reg_3, VERDICT_FAIL, "");

    begin_with_a_write();
    reads(6000, 6010, 7);
    expect(check_reg_3, VERDICT_FAIL, "a content that nobody wrote");
}

TEST(test_check_writes__many_open_requests_do_not_blind_the_search)
{
    const int64_t content = begin_with_a_write();
    for (int64_t i = 0; i < 200; i++) {
        writes(6000 + i, UNANSWERED, REASON_NONE);
    }
    for (int64_t i = 0; i < 50; i++) {
        reads(7000 + i, 8000 - i, content);
    }
    expect(check_reg_3, VERDICT_PASS, "50 reads");
}

TEST(test_check_writes__many_overlapping_writes_are_judged)
{
    const int64_t old = begin_with_a_write();
    for (int64_t i = 0; i < 40; i++) {
        const int64_t content = writes(6000 + i, 7000 + i, REASON_NONE);
        if (i % 3 == 0) {
            reads(6100 + 10 * i, 6105 + 10 * i, content);
        }
    }
    expect(check_reg_3, VERDICT_PASS, "41 writes and 14 reads");

    reads(8000, 8010, old);
    expect(check_reg_3, VERDICT_FAIL, "");
}

TEST(test_check_writes__a_deleted_content_that_returns_fails)
{
    const int64_t old = begin_with_a_write();
    deletes(6000, 6010, REASON_NONE);
    reads(6020, 6030, 0);
    expect(check_reg_3, VERDICT_PASS, "");

    reads(7000, 7010, old);
    expect(check_reg_3, VERDICT_FAIL, "after it had held nothing");
}

TEST(test_check_writes__a_refused_deletion_explains_nothing)
{
    begin_with_a_write();
    deletes(6000, 6010, REASON_NO_QUORUM);
    reads(7000, 7010, 0);
    expect(check_reg_3, VERDICT_FAIL, "found nothing");
}

TEST(test_check_writes__each_of_many_deletions_of_unknown_outcome_takes_effect_at_most_once)
{
    begin_with_a_write();
    for (int64_t i = 0; i < 100; i++) {
        deletes(6000 + i, UNANSWERED, REASON_NONE);
    }
    for (int64_t at = 7000; at < 8000; at += 10) {
        writes(at, at + 1, REASON_NONE);
        reads(at + 2, at + 3, 0);
    }
    expect(check_reg_3, VERDICT_PASS, "100 reads");

    writes(9000, 9010, REASON_NONE);
    reads(9020, 9030, 0);
    expect(check_reg_3, VERDICT_FAIL, "found nothing");
}

TEST(test_check_writes__a_deletion_from_before_a_cut_may_land_but_no_content_returns)
{
    good_run_begin(NULL);
    good.part.cut_us = 4000 * GOOD_MS;
    key = WORKLOAD_KEY_FORWARD "1";
    const int64_t old = writes(5000, 5010, REASON_NONE);
    reads(6000, 6010, 0);
    expect(check_reg_3, VERDICT_PASS, "");

    reads(7000, 7010, old);
    expect(check_reg_3, VERDICT_FAIL, "");
}

TEST(test_check_writes__a_cut_excuses_no_lost_write_of_a_key_that_is_never_deleted)
{
    begin_with_a_write();
    good.part.cut_us = 4000 * GOOD_MS;
    reads(6000, 6010, 0);
    expect(check_reg_3, VERDICT_FAIL, "found nothing");
}

TEST(test_check_writes__a_write_from_before_a_cut_may_land_once)
{
    const int64_t content = begin_with_a_write();
    good.part.cut_us = 4000 * GOOD_MS;
    reads(6000, 6010, 7);
    expect(check_reg_3, VERDICT_PASS, "");

    reads(7000, 7010, content);
    expect(check_reg_3, VERDICT_FAIL, "");
}

TEST(test_check_writes__a_recovery_may_undo_earlier_writes_only)
{
    begin_with_a_write();
    good_run_event(EVENT_RAFT_ERA, GOOD_PUB, 6000 * GOOD_MS)->value2 = 2000;
    reads(7000, 7010, 0);
    expect(check_reg_3, VERDICT_PASS, "");

    writes(8000, 8010, REASON_NONE);
    reads(9000, 9010, 0);
    expect(check_reg_3, VERDICT_FAIL, "");
}

static void applies(struct proc_id node, int64_t index, const char *text)
{
    struct event *e = good_run_event(EVENT_CONFIG_WRITTEN, node, (5000 + index) * GOOD_MS);
    e->value = index;
    snprintf(e->text, sizeof e->text, "%s", text);
}

TEST(test_check_writes__a_write_at_two_indices_fails_although_no_read_shows_it)
{
    reads(6000, 6010, begin_with_a_write());
    for (int64_t index = 1; index <= 2; index++) {
        applies(GOOD_PUB, index, "1001=1002");
        applies(GOOD_PUB, index, KEY "=");
        applies(GOOD_PUB, 5, KEY "=101"); /* again after a restart */
    }
    expect(check_reg_3, VERDICT_PASS, "");

    applies(GOOD_SUB1, 6, KEY "=101");
    expect(check_reg_3, VERDICT_FAIL, "as entry 5 of the log, and as entry 6");
}

/* -- REG-5. -- */

static void phone_is_released_at(int64_t ms, int64_t revision)
{
    good_run_begin(NULL);
    struct event *e = good_run_event(EVENT_SERVICE_START, GOOD_SUB1, 1);
    snprintf(e->text, sizeof e->text, "callmanager");
    e->value2 = revision;
    good_run_event(EVENT_LOOKUP_ASKED, GOOD_RECORDER, GOOD_END);
    good_run_registers(1, GOOD_SUB1, 1, 2000 * GOOD_MS, 10);

    e = good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB1, ms * GOOD_MS);
    e->device.v = 1;
    e->epoch = 2;
}

static void phone_gives_up_at(int64_t ms)
{
    struct event *e = good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, ms * GOOD_MS);
    e->device.v = 1;
    e->peer = GOOD_SUB1;
    e->epoch = 1;
}

TEST(test_check_writes__reg_5_allows_the_expiry_and_no_more)
{
    phone_is_released_at(15000, EVENT_SERVICE_REVISION);
    phone_gives_up_at(10000);
    expect(check_reg_5, VERDICT_PASS, "1 abandoned");

    phone_is_released_at(16000, EVENT_SERVICE_REVISION);
    phone_gives_up_at(10000);
    expect(check_reg_5, VERDICT_FAIL, "phone 1001, which was still listed at sub1");
}

TEST(test_check_writes__reg_5_judges_the_phones_of_a_dead_fleet)
{
    phone_is_released_at(30000, EVENT_SERVICE_REVISION);
    good_run_fault(EVENT_FAULT, GOOD_FLEET, "crash", 10000 * GOOD_MS);
    expect(check_reg_5, VERDICT_FAIL, "phone 1001");
}

TEST(test_check_writes__reg_5_waits_for_a_node_that_cannot_commit_but_not_for_ever)
{
    for (int late = 0; late < 2; late++) {
        phone_is_released_at(late ? 28000 : 25000, EVENT_SERVICE_REVISION);
        phone_gives_up_at(10000);
        good_run_cut(GOOD_SUB1, true, 1, 12000 * GOOD_MS, 20000 * GOOD_MS);
        good_run_cut(GOOD_PUB, false, 1, 12000 * GOOD_MS, 20000 * GOOD_MS);
        expect(check_reg_5, late ? VERDICT_FAIL : VERDICT_PASS, "");
    }
}

/* The phone notices the loss of its node just before the recovery, or just after it. */
TEST(test_check_writes__reg_5_knows_that_a_recovery_empties_the_registry)
{
    for (int64_t lost_ms = 9995; lost_ms <= 10005; lost_ms += 10) {
        phone_is_released_at(60000, EVENT_SERVICE_REVISION);
        phone_gives_up_at(lost_ms);
        struct event *era = good_run_event(EVENT_RAFT_ERA, GOOD_SUB1, 10000 * GOOD_MS);
        era->value2 = 1000;
        era->epoch = 1000;

        good_run_finish();
        const struct device_id phone = {1};
        assert_true(proc_id_eq(history_owner(&good, phone, 9999 * GOOD_MS), GOOD_SUB1));
        assert_false(proc_id_some(history_owner(&good, phone, 10000 * GOOD_MS)));

        struct check_result result = {0};
        check_reg_5(&good, &result);
        assert_int_not_equal(result.verdict, VERDICT_FAIL);
        history_free(&good);
    }
}

/* REG-5 as a verdict has it, so with the column `since` of its table. */
static struct check_result reg_5_of_run(void)
{
    static struct check_result results[CHECK_RESULTS_MAX];
    enum verdict verdict;
    good_run_finish();
    const size_t n = check_run(&good, NULL, 0, results, &verdict);
    history_free(&good);

    size_t i = 0;
    while (strcmp(results[i].id, "REG-5") != 0) {
        assert_true(++i < n);
    }
    return results[i];
}

TEST(test_check_writes__reg_5_leaves_the_runs_of_older_releases_alone)
{
    phone_is_released_at(60000, REVISION_1_1);
    phone_gives_up_at(10000);

    const struct check_result reg_5 = reg_5_of_run();
    assert_int_equal(reg_5.verdict, VERDICT_DOES_NOT_APPLY);
    assert_string_equal(reg_5.observed, "it needs nodes of release 1.2.0 or later");
}

TEST(test_check_writes__reg_5_judges_a_rolling_upgrade_from_its_last_node_on)
{
    for (int late = 0; late < 2; late++) {
        phone_is_released_at(60000, REVISION_1_2);
        phone_gives_up_at(10000);

        struct event *start = good_run_event(EVENT_SERVICE_START, GOOD_PUB, 4000 * GOOD_MS);
        strcpy(start->text, "ctimanager");
        start->value2 = REVISION_1_1;
        start = good_run_event(EVENT_SERVICE_START, GOOD_PUB, (late ? 20000 : 5000) * GOOD_MS);
        strcpy(start->text, "ctimanager");
        start->value2 = REVISION_1_2;

        assert_int_equal(reg_5_of_run().verdict == VERDICT_FAIL, !late);
    }
}

/* sub1 learns from a snapshot, at 12 s, that it has lost the phone. */
static void session_is_reset_at(int64_t ms)
{
    phone_is_released_at(10000, EVENT_SERVICE_REVISION);
    struct event *e = good_run_find(EVENT_OWNER_CHANGED, GOOD_SUB1, 10000 * GOOD_MS);
    e->proc = GOOD_PUB;
    e->value = 20;
    good_run_event(EVENT_RAFT_SNAPSHOT, GOOD_SUB1, 11000 * GOOD_MS)->value = 19;
    good_run_event(EVENT_RAFT_SNAPSHOT, GOOD_SUB1, 12000 * GOOD_MS)->value = 20;

    e = good_run_event(EVENT_RESET_SENT, GOOD_SUB1, ms * GOOD_MS);
    e->device.v = 1;
    e->epoch = 1;
}

TEST(test_check_writes__reg_5_fails_a_session_that_outlives_its_registration)
{
    session_is_reset_at(12400);
    expect(check_reg_5, VERDICT_PASS, "1 outdated session");

    session_is_reset_at(12600);
    expect(check_reg_5, VERDICT_FAIL, "sub1 kept phone 1001 for 600 ms");

    struct event *again = good_run_event(EVENT_REGISTER_SENT, GOOD_FLEET, 11000 * GOOD_MS);
    again->device.v = 1;
    again->peer = GOOD_SUB1;
    again->value = 99;
    expect(check_reg_5, VERDICT_INCONCLUSIVE, "");
}
