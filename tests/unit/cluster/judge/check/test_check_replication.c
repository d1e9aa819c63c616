/* RAFT-4 and LIVE-3, on a cluster that sub1 leads from 500 ms on. */
#include "cluster/judge/check/invariant/judges.h"

#include "node/base/proc_set.h"
#include "node/base/wiped.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define S      (1000 * GOOD_MS)
#define COMMIT (10 * S) /* of entry 8 */
#define ASKED  (20 * S)

static struct check_result result;

static enum verdict judge(check_judge *check)
{
    result = (struct check_result){0};
    good_run_finish();
    check(&good, &result);
    history_free(&good);
    return result.verdict;
}

/* -- RAFT-4. -- */

static void mark(struct proc_id node, int64_t at, int64_t stored, int64_t committed)
{
    struct event *e = good_run_event(EVENT_RAFT_LOG, node, at);
    e->value = stored;
    e->value2 = committed;
}

/* 3 ms after the commit, the followers have stored so much. */
static void commits(int64_t at_pub, int64_t at_sub2)
{
    good_run_begin(NULL);
    mark(GOOD_PUB, S, 7, 7);
    mark(GOOD_SUB1, S, 7, 7);
    mark(GOOD_SUB2, S, 7, 7);

    mark(GOOD_SUB1, COMMIT, 8, 8);
    mark(GOOD_PUB, COMMIT + 3 * GOOD_MS, at_pub, 7);
    mark(GOOD_SUB2, COMMIT + 3 * GOOD_MS, at_sub2, 7);
}

static void has_voters(uint64_t voters, int64_t at)
{
    good_run_event(EVENT_RAFT_MEMBERS, GOOD_SUB1, at)->value = (int64_t)voters;
}

TEST(test_check_replication__a_commit_needs_the_disk_of_one_of_two_followers)
{
    commits(8, 7);
    assert_int_equal(judge(check_raft_stored_4), VERDICT_PASS);

    commits(7, 7);
    assert_int_equal(judge(check_raft_stored_4), VERDICT_FAIL);
    assert_string_equal(result.observed, "sub1 committed entry 8 in term 2, but of the voters "
                                         "pub,sub1,sub2 it was not stored by pub,sub2");
    assert_int_equal(result.example.at_us, COMMIT);
}

TEST(test_check_replication__only_a_simulated_follower_is_judged_by_its_mark_before_the_commit)
{
    for (int exact = 0; exact < 2; exact++) {
        commits(8, 8);
        good.exact = exact;
        assert_int_equal(judge(check_raft_stored_4), exact ? VERDICT_FAIL : VERDICT_PASS);
    }
}

TEST(test_check_replication__a_mark_within_the_error_of_the_clocks_proves_nothing)
{
    commits(7, 7);
    good.clock_error_us[GOOD_PUB.v] = 3 * GOOD_MS;
    assert_int_equal(judge(check_raft_stored_4), VERDICT_INCONCLUSIVE);

    commits(7, 7);
    good.clock_error_us[GOOD_PUB.v] = GOOD_MS / 2;
    assert_int_equal(judge(check_raft_stored_4), VERDICT_FAIL);
}

TEST(test_check_replication__a_follower_that_lost_its_log_may_have_confirmed_the_entry)
{
    enum { RESTARTED, WIPED, SHORTER, INSTALLS, CASES };

    for (int c = 0; c < CASES; c++) {
        const int64_t stored[CASES] = {7, 7, 3, 0};
        commits(stored[c], 7);
        if (c != INSTALLS) {
            struct event *start = good_run_event(EVENT_PROCESS_START, GOOD_PUB, COMMIT + GOOD_MS);
            snprintf(start->text, sizeof start->text, "%s", c == WIPED ? WIPED_START_TEXT : "");
        }
        assert_int_equal(judge(check_raft_stored_4),
                         c == RESTARTED ? VERDICT_FAIL : VERDICT_INCONCLUSIVE);
    }
}

TEST(test_check_replication__the_voters_are_those_of_the_leader_at_the_commit)
{
    const uint64_t two = proc_set_of(GOOD_SUB1) | proc_set_of(GOOD_SUB2);
    commits(8, 7);
    has_voters(two, S - 1);
    assert_int_equal(judge(check_raft_stored_4), VERDICT_FAIL);

    /* The commit may have come before the change. */
    commits(8, 7);
    has_voters(two, COMMIT - 1);
    assert_int_equal(judge(check_raft_stored_4), VERDICT_PASS);

    /* A recovery leaves one voter. */
    commits(7, 7);
    has_voters(proc_set_of(GOOD_SUB1), S - 1);
    assert_int_equal(judge(check_raft_stored_4), VERDICT_PASS);
}

TEST(test_check_replication__a_voter_that_began_as_a_spare_is_judged_too)
{
    commits(7, 7);
    good_topology.procs[GOOD_SUB2.v - 1].spare = true;
    has_voters(proc_set_of(GOOD_PUB) | proc_set_of(GOOD_SUB1) | proc_set_of(GOOD_SUB2), S - 1);
    assert_int_equal(judge(check_raft_stored_4), VERDICT_FAIL);
}

TEST(test_check_replication__a_recording_with_gaps_or_without_marks_is_not_judged)
{
    commits(7, 7);
    good.gaps = 1;
    assert_int_equal(judge(check_raft_stored_4), VERDICT_INCONCLUSIVE);

    good_run_make();
    assert_int_equal(judge(check_raft_stored_4), VERDICT_INCONCLUSIVE);
}

/* -- LIVE-3. -- */

static struct event *request(enum event_kind kind, int64_t at, int64_t number)
{
    struct event *e = good_run_event(kind, GOOD_RECORDER, at);
    e->peer = GOOD_PUB;
    e->value = number;
    snprintf(e->text, sizeof e->text, "key");
    return e;
}

/* The workload writes through pub each second. Returns the answer to the write at ASKED. */
static struct event *writes(void)
{
    good_run_begin(NULL);
    struct event *start = good_run_event(EVENT_SERVICE_START, GOOD_SUB1, 1);
    snprintf(start->text, sizeof start->text, "callmanager");
    start->value2 = EVENT_SERVICE_REVISION;

    for (int64_t at = 5 * S; at < GOOD_END; at += S) {
        (void)request(EVENT_WRITE_ASKED, at, at);
        (void)request(EVENT_WRITE_ANSWERED, at + GOOD_MS, at);
    }
    good_run_event(EVENT_LOOKUP_ASKED, GOOD_RECORDER, GOOD_END + 10 * S);
    return good_run_find(EVENT_WRITE_ANSWERED, GOOD_RECORDER, ASKED);
}

static void loses_a_write(void)
{
    writes()->kind = EVENT_LOOKUP_ASKED;
}

TEST(test_check_replication__one_write_without_an_answer_fails)
{
    (void)writes();
    assert_int_equal(judge(check_requests_live_3), VERDICT_PASS);
    assert_int_equal(result.cases.judged, 65);

    loses_a_write();
    assert_int_equal(judge(check_requests_live_3), VERDICT_FAIL);
    assert_non_null(
        strstr(result.observed,
               "a write of key through pub should be answered, but was not within 3400 ms"));
    assert_int_equal(result.example.at_us, ASKED);
}

TEST(test_check_replication__so_does_one_through_a_node_that_began_as_a_spare)
{
    loses_a_write();
    good_topology.procs[GOOD_PUB.v - 1].spare = true;
    has_voters(proc_set_of(GOOD_PUB) | proc_set_of(GOOD_SUB1) | proc_set_of(GOOD_SUB2), S);
    assert_int_equal(judge(check_requests_live_3), VERDICT_FAIL);
}

TEST(test_check_replication__so_does_a_read_of_the_workload_or_of_a_user)
{
    (void)writes();
    (void)request(EVENT_READ_ASKED, ASKED, 1);
    assert_int_equal(judge(check_requests_live_3), VERDICT_FAIL);

    for (int answered = 0; answered < 2; answered++) {
        (void)writes();
        good_run_event(EVENT_FORWARD_READ_ASKED, GOOD_SUB2, ASKED);
        good_run_event(EVENT_FORWARD_READ_ANSWERED, answered ? GOOD_SUB2 : GOOD_PUB, ASKED + 1);
        assert_int_equal(judge(check_requests_live_3), answered ? VERDICT_PASS : VERDICT_FAIL);
    }
}

TEST(test_check_replication__a_fault_excuses_a_write_only_while_its_answer_is_not_due)
{
    for (int64_t after = 3 * S; after <= 4 * S; after += S) {
        loses_a_write();
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", ASKED + after);
        assert_int_equal(judge(check_requests_live_3),
                         after == 3 * S ? VERDICT_PASS : VERDICT_FAIL);
    }
}

TEST(test_check_replication__a_node_without_a_lease_or_a_link_need_not_answer)
{
    loses_a_write();
    good_run_event(EVENT_LEASE_LOST, GOOD_PUB, 10 * S);
    assert_int_equal(judge(check_requests_live_3), VERDICT_PASS);

    loses_a_write();
    struct event *down = request(EVENT_LINK_DOWN, ASKED + S, 0);
    snprintf(down->text, sizeof down->text, "operator");
    assert_int_equal(judge(check_requests_live_3), VERDICT_PASS);
}

TEST(test_check_replication__a_node_may_give_a_write_up_but_not_all_for_the_bound)
{
    for (int64_t n = 10; n <= 11; n++) {
        (void)writes();
        for (int64_t i = 0; i < n; i++) {
            good_run_find(EVENT_WRITE_ANSWERED, GOOD_RECORDER, ASKED + i * S)->reason =
                REASON_NO_QUORUM;
        }
        assert_int_equal(judge(check_requests_live_3), n == 10 ? VERDICT_PASS : VERDICT_FAIL);
    }
}

TEST(test_check_replication__where_answers_are_slow_only_a_node_that_stays_silent_fails)
{
    for (int64_t lost = 1; lost <= 11; lost += 10) {
        (void)writes();
        good_run_find(EVENT_WRITE_ANSWERED, GOOD_RECORDER, ASKED - S)->at.us += 300 * GOOD_MS;
        for (int64_t i = 0; i < lost; i++) {
            good_run_find(EVENT_WRITE_ANSWERED, GOOD_RECORDER, ASKED + i * S)->kind =
                EVENT_LOOKUP_ASKED;
        }
        assert_int_equal(judge(check_requests_live_3), lost == 1 ? VERDICT_PASS : VERDICT_FAIL);
        assert_true(lost == 1 || result.example.at_us == ASKED);
    }
}

TEST(test_check_replication__a_node_that_gives_up_behind_a_cut_makes_no_answer_slow)
{
    loses_a_write();
    request(EVENT_WRITE_ASKED, ASKED - 2 * S, 1)->peer = GOOD_SUB2;
    struct event *answer = request(EVENT_WRITE_ANSWERED, ASKED + 400 * GOOD_MS, 1);
    answer->peer = GOOD_SUB2;
    answer->reason = REASON_NO_QUORUM;
    request(EVENT_WRITE_ASKED, ASKED + S, 2)->peer = GOOD_SUB2;
    request(EVENT_WRITE_ANSWERED, ASKED + S + GOOD_MS, 2)->peer = GOOD_SUB2;

    assert_int_equal(judge(check_requests_live_3), VERDICT_FAIL);
    assert_int_equal(result.example.at_us, ASKED);
}

/* -- Which failure comes first. -- */

TEST(test_check_replication__the_first_failure_is_the_earliest_of_raft_or_else_the_earliest)
{
    struct check_result r[] = {{.id = "REG-1", .example.at_us = 2},
                               {.id = "HOME-1", .example.at_us = 1},
                               {.id = "RAFT-3", .example.at_us = 5},
                               {.id = "STATE-SIM", .example.at_us = 4, .of_raft = true}};
    assert_null(check_first_failure(r, 4));

    for (size_t n = 1; n <= 4; n++) {
        r[n - 1].verdict = VERDICT_FAIL;
        assert_ptr_equal(check_first_failure(r, 4), &r[n - 1]);
    }
}
