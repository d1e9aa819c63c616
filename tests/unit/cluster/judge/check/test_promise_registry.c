#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define LOST (GOOD_FAULT + 400 * GOOD_MS) /* the surviving node loses its lease */

static struct event *logs(enum event_kind kind, struct proc_id proc, int64_t at, const char *text,
                          enum reason reason)
{
    struct event *e = good_run_event(kind, proc, at);
    snprintf(e->text, sizeof e->text, "%s", text);
    e->reason = reason;
    return e;
}

static void leads(struct proc_id node, int64_t term, int64_t at)
{
    struct event *e = good_run_event(EVENT_RAFT_STATE, node, at);
    e->value = RAFT_STATE_LEADER;
    e->value2 = term;
    good_run_event(EVENT_RAFT_SERVING, node, at + 1 * GOOD_MS)->value2 = term;
}

static void returns(struct proc_id node, int64_t at)
{
    good_run_fault(EVENT_HEAL, node, "crash", at);
    good_run_event(EVENT_PROCESS_START, node, at + 50 * GOOD_MS);
}

static void passes(const char *id)
{
    const struct check_result *r = good_run_judged(id);
    if (r->verdict != VERDICT_PASS) {
        fail_msg("%s: %s: %s", id, check_verdict_text(r->verdict), r->observed);
    }
}

/* The publisher dies and comes back; sub1 leads all the time. */
static void without_publisher(void)
{
    good_run_begin("publisher-fails");
    for (uint32_t d = 1; d <= GOOD_PHONES + GOOD_GATEWAYS; d++) {
        good_run_registers(d, GOOD_SUB1, 1, 1000 * GOOD_MS + d * GOOD_MS, d);
    }

    good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", GOOD_FAULT);
    logs(EVENT_CONFIG_WRITTEN, GOOD_SUB2, GOOD_FAULT + 5 * GOOD_MS, "key=before", REASON_NONE);
    logs(EVENT_WRITE_REFUSED, GOOD_SUB1, GOOD_FAULT + 1000 * GOOD_MS, "key=value",
         REASON_NOT_PUBLISHER);
    logs(EVENT_CONFIG_WRITTEN, GOOD_SUB1, GOOD_FAULT + 1100 * GOOD_MS, "1020=", REASON_NONE);
    good_run_registers(7, GOOD_SUB2, 2, GOOD_FAULT + 5000 * GOOD_MS, 50);
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash callmanager", GOOD_FAULT + 4000 * GOOD_MS);

    returns(GOOD_PUB, GOOD_RETURN);
    logs(EVENT_CONFIG_WRITTEN, GOOD_SUB1, GOOD_RETURN + 1000 * GOOD_MS, "key=value", REASON_NONE);
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;
}

TEST(test_promise_registry__a_good_run_without_publisher_passes)
{
    without_publisher();
    good_run_finish();
    passes("S7-LEADER");
    passes("S7-PHONES");
    passes("S7-CONFIG");
    passes("S7-USER-DATA");
    passes("S7-REGISTER");
    history_free(&good);
}

TEST(test_promise_registry__a_config_write_without_the_publisher_is_caught)
{
    without_publisher();
    logs(EVENT_CONFIG_WRITTEN, GOOD_SUB2, GOOD_FAULT + 2000 * GOOD_MS, "key=value", REASON_NONE);
    good_run_caught("S7-CONFIG");
}

TEST(test_promise_registry__a_follower_may_apply_the_last_write_of_the_publisher_a_heartbeat_later)
{
    without_publisher();
    logs(EVENT_CONFIG_WRITTEN, GOOD_SUB2, GOOD_FAULT + 40 * GOOD_MS, "key=value", REASON_NONE);
    good.exact = true;

    good_run_finish();
    passes("S7-CONFIG");
    assert_int_equal(cases_excused(&good_run_judged("S7-CONFIG")->cases), 2); /* one in every run */
    history_free(&good);
}

TEST(test_promise_registry__user_data_that_is_refused_is_caught)
{
    without_publisher();
    logs(EVENT_WRITE_REFUSED, GOOD_SUB2, GOOD_FAULT + 2000 * GOOD_MS, "1020=", REASON_NO_QUORUM);
    good_run_caught("S7-USER-DATA");
}

TEST(test_promise_registry__a_registration_that_is_refused_is_caught)
{
    without_publisher();
    logs(EVENT_REGISTER_REFUSED, GOOD_FLEET, GOOD_FAULT + 2000 * GOOD_MS, "", REASON_NO_QUORUM);
    good_run_caught("S7-REGISTER");
}

TEST(test_promise_registry__replacing_a_healthy_leader_is_caught)
{
    without_publisher();
    leads(GOOD_SUB2, 3, GOOD_FAULT + 300 * GOOD_MS);
    good_run_caught("S7-LEADER");
}

TEST(test_promise_registry__a_leader_that_dies_just_after_the_fault_needs_a_successor)
{
    without_publisher();
    good_run_find(EVENT_FAULT, (struct proc_id){0}, GOOD_FAULT)->peer = GOOD_PGA;
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash", GOOD_FAULT + 10 * GOOD_MS);
    returns(GOOD_SUB1, GOOD_FAULT + 1000 * GOOD_MS);

    good_run_caught("S7-LEADER");
}

TEST(test_promise_registry__a_dead_leader_needs_a_successor)
{
    without_publisher();
    leads(GOOD_PUB, 3, GOOD_FAULT - 5000 * GOOD_MS);
    good_run_caught("S7-LEADER");

    without_publisher();
    leads(GOOD_PUB, 3, GOOD_FAULT - 5000 * GOOD_MS);
    leads(GOOD_SUB2, 4, GOOD_FAULT + 300 * GOOD_MS);
    good_run_finish();
    passes("S7-LEADER");
    history_free(&good);
}

TEST(test_promise_registry__a_phone_that_moves_before_the_second_fault_is_caught)
{
    without_publisher();
    good_run_registers(8, GOOD_SUB2, 2, GOOD_FAULT + 3000 * GOOD_MS, 50);
    good_run_caught("S7-PHONES");
}

/* The publisher and sub2 die; sub2 comes back, then the publisher. */
static void without_quorum(void)
{
    good_run_begin("quorum-lost");
    for (uint32_t d = 1; d <= GOOD_PHONES; d++) {
        good_run_registers(d, d < 11 ? GOOD_SUB1 : GOOD_SUB2, 1, 1000 * GOOD_MS + d * GOOD_MS, d);
    }

    good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", GOOD_FAULT);
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", GOOD_FAULT + 20 * GOOD_MS);
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB1, LOST);
    logs(EVENT_REGISTER_REFUSED, GOOD_FLEET, LOST + 10 * GOOD_MS, "", REASON_NO_QUORUM);
    struct event *dial =
        logs(EVENT_KEY_REFUSED, GOOD_SUB1, LOST + 20 * GOOD_MS, "", REASON_NO_QUORUM);
    dial->value = KEY_DIAL;
    logs(EVENT_WRITE_REFUSED, GOOD_SUB1, LOST + 30 * GOOD_MS, "key=value", REASON_NOT_PUBLISHER);
    logs(EVENT_WRITE_REFUSED, GOOD_SUB1, LOST + 40 * GOOD_MS, "1020=", REASON_NO_QUORUM);

    returns(GOOD_SUB2, GOOD_RETURN);
    returns(GOOD_PUB, GOOD_RETURN + 3000 * GOOD_MS);
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;
}

static void quorum_again(void)
{
    leads(GOOD_SUB1, 5, GOOD_RETURN + 200 * GOOD_MS);
    good_run_registers(12, GOOD_SUB1, 2, GOOD_RETURN + 400 * GOOD_MS, 50);
}

TEST(test_promise_registry__a_good_run_without_quorum_passes)
{
    without_quorum();
    quorum_again();
    good_run_finish();
    passes("S8-NO-LEADER");
    passes("S8-PHONES");
    passes("S8-REGISTER");
    passes("S8-NEW-CALLS");
    passes("S8-CONFIG");
    passes("S8-USER-DATA");
    passes("S8-RETURN");
    history_free(&good);
}

TEST(test_promise_registry__a_lease_kept_without_quorum_is_caught)
{
    without_quorum();
    quorum_again();
    good_run_find(EVENT_LEASE_LOST, GOOD_SUB1, 0)->kind = EVENT_LINK_UP;
    good_run_caught("S8-NO-LEADER");
}

TEST(test_promise_registry__a_leader_without_quorum_is_caught)
{
    without_quorum();
    quorum_again();
    leads(GOOD_SUB1, 4, LOST + 1000 * GOOD_MS);
    good_run_caught("S8-NO-LEADER");
}

/* sub2's vote was in flight when sub2 died. */
TEST(test_promise_registry__a_leader_elected_as_quorum_is_lost_may_serve)
{
    without_quorum();
    quorum_again();
    leads(GOOD_SUB1, 4, GOOD_FAULT + 20 * GOOD_MS);
    good_run_finish();
    passes("S8-NO-LEADER");
    history_free(&good);
}

TEST(test_promise_registry__a_registration_without_quorum_is_caught)
{
    without_quorum();
    quorum_again();
    good_run_registers(13, GOOD_SUB1, 2, LOST + 2000 * GOOD_MS, 49);
    good_run_caught("S8-REGISTER");
}

TEST(test_promise_registry__a_new_call_without_quorum_is_caught)
{
    without_quorum();
    quorum_again();
    good_run_talk(5001, 0x101, LOST + 1000 * GOOD_MS, LOST + 6000 * GOOD_MS);
    good_run_caught("S8-NEW-CALLS");
}

TEST(test_promise_registry__a_broken_call_on_a_surviving_node_is_caught)
{
    without_quorum();
    quorum_again();
    good_run_registers(GOOD_GATEWAY, GOOD_SUB1, 1, 2000 * GOOD_MS, 30);
    good_run_talk(5001, 0x101, 15000 * GOOD_MS, 28000 * GOOD_MS)->preserved = true;

    good_run_caught("S8-CALLS");

    /* Exempt: a call that is being transferred. */
    without_quorum();
    quorum_again();
    good_run_registers(GOOD_GATEWAY, GOOD_SUB1, 1, 2000 * GOOD_MS, 30);
    struct history_leg *moved =
        good_run_talk(5001, 0x101, 15000 * GOOD_MS, GOOD_FAULT + 20 * GOOD_MS);
    moved->reason = REASON_TRANSFERRED;
    moved[1].reason = REASON_DROPPED_IN_SETUP;

    good_run_finish();
    assert_int_not_equal(good_run_judged("S8-CALLS")->verdict, VERDICT_FAIL);
    history_free(&good);

    /* Exempt: a call whose agent consults 1011, a phone of the dead node. */
    without_quorum();
    quorum_again();
    good_run_registers(GOOD_GATEWAY, GOOD_SUB1, 1, 2000 * GOOD_MS, 30);
    good_run_talk(5001, 0x101, 15000 * GOOD_MS, 28000 * GOOD_MS)->reason = REASON_DROPPED_IN_SETUP;
    struct history_leg *consults =
        good_run_talk(5001, 0x102, 17000 * GOOD_MS, GOOD_FAULT + 100 * GOOD_MS);
    consults[1].device.v = 11;

    good_run_finish();
    assert_int_not_equal(good_run_judged("S8-CALLS")->verdict, VERDICT_FAIL);
    history_free(&good);

    /* Exempt: a call that the dead CallManager owns. */
    without_quorum();
    quorum_again();
    good_run_registers(GOOD_GATEWAY, GOOD_SUB1, 1, 2000 * GOOD_MS, 30);
    uint64_t made_by_dead = (uint64_t)GOOD_SUB2.v << CALL_ID_NODE_SHIFT | 1;
    good_run_talk(5001, made_by_dead, 15000 * GOOD_MS, 28000 * GOOD_MS)->preserved = true;

    good_run_finish();
    assert_int_not_equal(good_run_judged("S8-CALLS")->verdict, VERDICT_FAIL);
    history_free(&good);

    /* Exempt: a call at 1011 itself. */
    without_quorum();
    quorum_again();
    good_run_registers(GOOD_GATEWAY, GOOD_SUB1, 1, 2000 * GOOD_MS, 30);
    struct history_leg *leg = good_run_talk(5001, 0x101, 15000 * GOOD_MS, 28000 * GOOD_MS);
    leg->device.v = 11;
    leg->preserved = true;

    good_run_finish();
    assert_int_not_equal(good_run_judged("S8-CALLS")->verdict, VERDICT_FAIL);
    history_free(&good);
}

/* A transfer to a phone of the dead node ends the call with a regular refusal. The same end is a
 * violation without a transfer, or after all nodes have returned. */
TEST(test_promise_registry__a_call_transferred_to_a_dead_nodes_phone_may_end)
{
    enum { NOT_SENT, SENT, SENT_LATER, CASES };
    for (unsigned sent = NOT_SENT; sent < CASES; sent++) {
        int64_t end = (sent == SENT_LATER ? 45000 : 24000) * GOOD_MS;
        without_quorum();
        quorum_again();
        good_run_registers(GOOD_GATEWAY, GOOD_SUB1, 1, 2000 * GOOD_MS, 30);
        struct history_leg *sender = good_run_talk(5001, 0x101, 15000 * GOOD_MS, end);
        sender->reason = sent == NOT_SENT ? REASON_HUNG_UP : REASON_TRANSFERRED;
        sender[1].end_us = sender->end_us;
        sender[1].reason = REASON_UNREGISTERED;

        good_run_finish();
        assert_int_equal(good_run_judged("S8-CALLS")->verdict,
                         sent == SENT ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_promise_registry__user_data_without_quorum_is_caught)
{
    without_quorum();
    quorum_again();
    logs(EVENT_CONFIG_WRITTEN, GOOD_SUB1, LOST + 2000 * GOOD_MS, "1020=", REASON_NONE);
    good_run_caught("S8-USER-DATA");
}

TEST(test_promise_registry__a_return_without_a_leader_is_caught)
{
    without_quorum();
    good_run_caught("S8-RETURN");
}

TEST(test_promise_registry__a_replaced_node_must_hear_of_its_removal_if_only_after_its_restart)
{
    for (int hears = 0; hears < 2; hears++) {
        good_run_begin("leader-replaced");
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "replace", GOOD_FAULT);
        logs(EVENT_SERVICE_STOP, GOOD_SUB1, GOOD_FAULT + 100 * GOOD_MS, "callmanager", REASON_NONE);
        logs(EVENT_SERVICE_STOP, GOOD_SUB1, GOOD_FAULT + 900 * GOOD_MS, "callmanager",
             hears ? REASON_NOT_MEMBER : REASON_NONE);
        good_run_fault(EVENT_HEAL, GOOD_SUB1, "replace", GOOD_RETURN);

        good_run_finish();
        assert_int_equal(good_run_judged("S22-MEMBER")->verdict,
                         hears ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* -- An entry counts once. -- */

static struct event *applies(struct proc_id node, int64_t at, const char *text, int64_t index)
{
    struct event *e = logs(EVENT_CONFIG_WRITTEN, node, at, text, REASON_NONE);
    e->value = index;
    return e;
}

static void says(const char *id, enum verdict verdict, const char *part)
{
    good_run_finish();
    const struct check_result *r = good_run_judged(id);
    if (r->verdict != verdict || strstr(r->observed, part) == NULL) {
        fail_msg("%s: %s: %s", id, check_verdict_text(r->verdict), r->observed);
    }
    history_free(&good);
}

TEST(test_promise_registry__a_write_that_a_node_replays_is_not_new)
{
    static const struct {
        const char *id, *text;
    } rows[] = {{"S8-CONFIG", "key=value"}, {"S8-USER-DATA", "1020=1019"}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        for (int64_t index = 39; index <= 41; index++) {
            without_quorum();
            applies(GOOD_SUB1, GOOD_FAULT - 2000 * GOOD_MS, rows[i].text, 39);
            applies(GOOD_SUB1, GOOD_FAULT - 1000 * GOOD_MS, rows[i].text, 40);
            applies(GOOD_SUB1, GOOD_RETURN - GOOD_MS, rows[i].text, index)->incarnation.v++;

            says(rows[i].id, index == 41 ? VERDICT_FAIL : VERDICT_PASS, "");
        }
    }
}

/* The run resumes a cluster, and a node without a disk gets the whole log. */
TEST(test_promise_registry__a_write_that_a_snapshot_holds_is_not_new)
{
    for (int64_t index = 40; index <= 41; index++) {
        without_quorum();
        logs(EVENT_RAFT_SNAPSHOT, GOOD_SUB2, GOOD_MS, "loaded", REASON_NONE)->value = 40;
        applies(GOOD_SUB2, GOOD_RETURN + 500 * GOOD_MS, "key=value", index);

        says("S8-CONFIG", index == 41 ? VERDICT_FAIL : VERDICT_PASS, "");
    }
}

TEST(test_promise_registry__each_write_of_an_entry_counts_once_for_all_nodes)
{
    without_quorum();
    for (int i = 0; i < 2; i++) {
        const struct proc_id node = i == 0 ? GOOD_SUB1 : GOOD_SUB2;
        applies(node, GOOD_RETURN + (500 + i) * GOOD_MS, "a=1", 41);
        applies(node, GOOD_RETURN + (500 + i) * GOOD_MS, "b=2", 41);
    }

    says("S8-CONFIG", VERDICT_FAIL, "written 2 times");
}

TEST(test_promise_registry__a_replayed_write_does_not_show_that_user_data_can_be_written)
{
    without_publisher();
    good_run_find(EVENT_CONFIG_WRITTEN, GOOD_SUB1, GOOD_FAULT)->value = 40;
    applies(GOOD_SUB2, GOOD_FAULT - 1000 * GOOD_MS, "1020=", 40);

    says("S7-USER-DATA", VERDICT_INCONCLUSIVE, "written 0 times");
}

/* The entry reached sub1 just before the majority died, and is committed when sub2 is back. */
TEST(test_promise_registry__the_next_leader_may_commit_what_the_publisher_had_accepted)
{
    for (int before = 0; before <= 1; before++) {
        without_quorum();
        const int64_t asked = GOOD_FAULT + (before ? -1 : 5000) * GOOD_MS;
        logs(EVENT_WRITE_ASKED, GOOD_RECORDER, asked, "note.rehome-trial-1", REASON_NONE)->value2 =
            7;
        applies(GOOD_SUB1, GOOD_RETURN + 500 * GOOD_MS, "note.rehome-trial-1=7", 41);

        says("S8-CONFIG", before ? VERDICT_PASS : VERDICT_FAIL, "");
    }
}

TEST(test_promise_registry__only_a_node_without_a_lease_may_refuse_the_workload)
{
    for (int lost = 0; lost <= 1; lost++) {
        without_publisher();
        good_run_event(lost ? EVENT_LEASE_LOST : EVENT_LEASE_GOT, GOOD_SUB2, LOST);
        logs(EVENT_WRITE_REFUSED, GOOD_SUB2, LOST + GOOD_MS, "rehome-trial-1=7", REASON_NO_QUORUM);

        says("S7-USER-DATA", lost ? VERDICT_PASS : VERDICT_FAIL, "");
    }
}
