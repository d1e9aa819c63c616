/* Each safety property passes a sound change of leader, and catches its own violation. */
#include "cluster/judge/check/invariant/judges.h"
#include "cluster/judge/check/promise/promise.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

static struct event *add(enum event_kind kind, struct proc_id node, int64_t value, int64_t value2)
{
    struct event *e = good_run_event(kind, node, GOOD_MS * (int64_t)(good.events_n + 1));
    e->value = value;
    e->value2 = value2;
    return e;
}

static void appends(struct proc_id node, int64_t index, int64_t term, const char *text)
{
    snprintf(add(EVENT_RAFT_ENTRY, node, index, term)->text, EVENT_TEXT_LEN, "%s", text);
}

static void commits(struct proc_id node, int64_t index)
{
    (void)add(EVENT_RAFT_LOG, node, index, index);
}

static void leads(struct proc_id node, int64_t term)
{
    (void)add(EVENT_RAFT_STATE, node, RAFT_STATE_LEADER, term);
}

/* pub leads term 2, and has committed entry 2 with sub1. sub2 lacks it. */
static void begin(void)
{
    good_run_begin("subscriber-fails");
    good.events_n = 0;
    good.exact = true;
    for (struct proc_id node = GOOD_PUB; node.v <= GOOD_SUB2.v; node.v++) {
        appends(node, 0, 0, "");
        appends(node, 1, 1, "members");
        commits(node, 1);
    }

    leads(GOOD_PUB, 2);
    appends(GOOD_PUB, 2, 2, "x");
    appends(GOOD_SUB1, 2, 2, "x");
    commits(GOOD_PUB, 2);
    (void)add(EVENT_STATE_HASH, GOOD_PUB, 2, 7);
}

static void expect(check_judge *judge, enum verdict verdict, const char *words)
{
    struct check_result result = {.verdict = VERDICT_INCONCLUSIVE};
    good_run_finish();
    judge(&good, &result);
    history_free(&good);

    if (result.verdict != verdict || strstr(result.observed, words) == NULL) {
        fail_msg("%s: %s", check_verdict_text(result.verdict), result.observed);
    }
}

TEST(test_promise_safety__a_deposed_leader_may_lose_an_uncommitted_entry)
{
    begin();
    appends(GOOD_PUB, 3, 2, "y");
    leads(GOOD_SUB1, 3);
    appends(GOOD_SUB1, 3, 3, "z");
    (void)add(EVENT_RAFT_STATE, GOOD_PUB, RAFT_STATE_FOLLOWER, 3);
    appends(GOOD_PUB, 3, 3, "z");
    commits(GOOD_SUB1, 3);
    commits(GOOD_PUB, 3);

    expect(promise_safety_election, VERDICT_PASS, "2 terms");
    expect(promise_safety_append_only, VERDICT_PASS, "tested: 3");
    expect(promise_safety_matching, VERDICT_PASS, "tested: 5");
    expect(promise_safety_completeness, VERDICT_PASS, "tested: 3");
    expect(promise_safety_state_machine, VERDICT_PASS, "tested: 4");
}

TEST(test_promise_safety__two_leaders_of_a_term_are_caught)
{
    begin();
    leads(GOOD_SUB1, 2);
    expect(promise_safety_election, VERDICT_FAIL, "two leaders in term 2");
}

TEST(test_promise_safety__a_leader_that_overwrites_is_caught)
{
    begin();
    appends(GOOD_PUB, 2, 2, "y");
    expect(promise_safety_append_only, VERDICT_FAIL, "pub overwrote entry 2 of term 2");
}

TEST(test_promise_safety__equal_terms_with_other_contents_or_predecessors_are_caught)
{
    begin();
    appends(GOOD_SUB2, 2, 2, "y");
    expect(promise_safety_matching, VERDICT_FAIL, "entry 2 of term 2");

    begin();
    appends(GOOD_PUB, 3, 2, "y");
    appends(GOOD_SUB2, 2, 1, "old");
    appends(GOOD_SUB2, 3, 2, "y");
    expect(promise_safety_matching, VERDICT_FAIL, "entry 3 of term 2");
}

TEST(test_promise_safety__a_lost_commit_is_caught_unless_events_are_missing)
{
    begin();
    leads(GOOD_SUB2, 3);
    appends(GOOD_SUB2, 2, 3, "y");
    commits(GOOD_SUB2, 2);
    expect(promise_safety_completeness, VERDICT_FAIL, "sub2 became leader without entry 2");
    expect(promise_safety_state_machine, VERDICT_FAIL, "entry 2 of term 2 (x) is lost");

    good.gaps = 1;
    expect(promise_safety_completeness, VERDICT_INCONCLUSIVE, "tested: 0");
}

static void recover_from(struct proc_id survivor)
{
    begin();
    (void)add(EVENT_RAFT_ERA, GOOD_SUB1, 2000000, 2000);
    appends(survivor, 2000000, 0, "");
    leads(survivor, 2001);
    (void)add(EVENT_RAFT_SERVING, survivor, 2000001, 2001);
}

TEST(test_promise_safety__a_recovery_says_what_its_survivor_lacked)
{
    recover_from(GOOD_SUB2);
    expect(check_raft_3, VERDICT_PASS, "1 committed entry was given up by the recovery");
    expect(promise_safety_completeness, VERDICT_DOES_NOT_APPLY, "1 committed entry was given up");

    recover_from(GOOD_SUB1);
    expect(check_raft_3, VERDICT_PASS, "0 committed entries were given up");

    good.exact = false;
    expect(check_raft_3, VERDICT_PASS, "may have given up");
}

/* A heal is logged after it has taken effect, so the old leader can hear of the new term before. */
TEST(test_promise_safety__a_leader_that_is_cut_off_may_learn_a_term_but_begin_none)
{
    static const struct {
        int64_t follows_in, campaigns_in;
        enum verdict verdict;
        const char *words;
    } cases[] = {{2, 2, VERDICT_PASS, "began 0 terms"},
                 {3, 3, VERDICT_PASS, "began 0 terms"},
                 {2, 3, VERDICT_FAIL, "began 1 term"},
                 {3, 4, VERDICT_FAIL, "began 1 term"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        begin();
        good_run_fault(EVENT_FAULT, GOOD_PUB, "unplug", GOOD_MS * (int64_t)(good.events_n + 1));
        (void)add(EVENT_RAFT_STATE, GOOD_PUB, RAFT_STATE_FOLLOWER, 2);
        leads(GOOD_SUB1, 3);
        (void)add(EVENT_RAFT_SERVING, GOOD_SUB1, 2, 3);

        (void)add(EVENT_RAFT_STATE, GOOD_PUB, RAFT_STATE_FOLLOWER, cases[i].follows_in);
        (void)add(EVENT_RAFT_STATE, GOOD_PUB, RAFT_STATE_CANDIDATE, cases[i].campaigns_in);
        good_run_fault(EVENT_HEAL, GOOD_PUB, "unplug", 1000 * GOOD_MS);
        expect(promise_raft_deposed, cases[i].verdict, cases[i].words);
    }
}

/* sub2 was cut off and is back. Each letter is an event: the leader sees it `c`atch up, it
 * `a`ppends an entry, or it has `i`nstalled a snapshot. */
static void returns(const char *order)
{
    begin();
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "unplug", GOOD_MS * (int64_t)(good.events_n + 1));
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "unplug", GOOD_MS * (int64_t)(good.events_n + 1));

    for (; *order != '\0'; order++) {
        if (*order == 'c') {
            add(EVENT_RAFT_CAUGHT_UP, GOOD_PUB, 1, GOOD_MS)->peer = GOOD_SUB2;
            commits(GOOD_PUB, 2);
        } else if (*order == 'a') {
            appends(GOOD_SUB2, 2, 2, "x");
        } else {
            snprintf(add(EVENT_RAFT_SNAPSHOT, GOOD_SUB2, 2, 0)->text, EVENT_TEXT_LEN, "installed");
        }
    }
}

TEST(test_promise_safety__the_leader_may_hear_of_a_snapshot_before_it_is_logged_as_installed)
{
    static const struct {
        const char *order;
        enum verdict by_snapshot, by_log;
        const char *words;
    } cases[] = {{"ic", VERDICT_PASS, VERDICT_FAIL, "by a snapshot"},
                 {"ci", VERDICT_PASS, VERDICT_FAIL, "by a snapshot"},
                 {"ac", VERDICT_FAIL, VERDICT_PASS, "from the log"},
                 {"acai", VERDICT_FAIL, VERDICT_PASS, "from the log"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        returns(cases[i].order);
        expect(promise_raft_by_snapshot, cases[i].by_snapshot, cases[i].words);

        returns(cases[i].order);
        expect(promise_raft_by_log, cases[i].by_log, cases[i].words);
    }
}
