/* How many records a call may have: the rules of surplus.h, and those for legs near a fault, far
 * from one, and in a run of release 1.0. */
#include "cluster/judge/check/ledger/tracked_legs.h"

#include "tests/unit/cluster/judge/check/ledger_story.h"

#define assert_ledger(text) assert_string_equal(ledger_text(), text)

/* A fault that harms no call, but is near all of them. Only the events can then show a surplus. */
static void pub_hangs_meanwhile(void)
{
    fault(GOOD_PUB, "hang", -1000, 30000);
}

/* The caller waits for 1 s, and then talks until 9 s. Returns pga's leg at the phone. */
static struct tracked answered_call(struct tracked *ret_queue)
{
    caller_dials();
    *ret_queue = tracks(PGA, QUEUE, 1);
    call_is_routed(PGA, 1000);
    phone_rings(1010);
    passes(PGA, *ret_queue, 1011);
    const struct tracked phone = tracks(PGA, PHONE, 1012);
    agent_answers(2000);
    caller_hangs_up(9000);
    phone_is_free(9001);
    return phone;
}

/* The caller hangs up in the queue, 5 ms after the call was routed. */
static struct tracked caller_leaves_as_routed(void)
{
    caller_dials();
    const struct tracked queue = tracks(PGA, QUEUE, 1);
    call_is_routed(PGA, 1000);
    caller_hangs_up(1005);
    return queue;
}

static void phone_rings_in_vain(int64_t ms)
{
    phone_rings(ms);
    const struct tracked phone = tracks(PGA, PHONE, ms + 1);
    phone_is_free(ms + 5);
    writes(PGA, phone, WHILE_RINGING, ms + 6);
}

/* ---- A side closes a leg once ---- */

TEST(test_ledger_counts__an_answered_call_has_one_record)
{
    struct tracked queue;
    writes(PGA, answered_call(&queue), HANDLED, 10000);
    pub_hangs_meanwhile();

    assert_ledger("phone: ok");
}

TEST(test_ledger_counts__a_call_that_was_passed_on_has_no_record_of_the_queue)
{
    struct tracked queue;
    writes(PGA, answered_call(&queue), HANDLED, 10000);
    writes(PGA, queue, IN_QUEUE, 9002);
    pub_hangs_meanwhile();

    assert_ledger("queue: duplicate, phone: ok");
}

TEST(test_ledger_counts__a_side_that_tracks_a_leg_twice_must_not_complete_it_twice)
{
    struct tracked queue;
    writes(PGA, answered_call(&queue), HANDLED, 10000);
    writes(PGA, tracks(PGA, PHONE, 3000), HANDLED, 10500);
    pub_hangs_meanwhile();

    assert_ledger("phone: duplicate");
}

TEST(test_ledger_counts__a_visit_to_the_queue_has_one_record_under_any_leg_number)
{
    caller_dials();
    writes(PGA, tracks(PGA, QUEUE, 1), CUT, 2000);
    writes(PGA, next_leg(QUEUE), IN_QUEUE, 3001);
    caller_hangs_up(3000);
    fault(GOOD_SUB1, "crash", 1900, 30000);

    assert_ledger("queue: duplicate");
}

TEST(test_ledger_counts__a_record_that_is_written_again_under_its_key_counts_once)
{
    struct tracked queue;
    const struct tracked phone = answered_call(&queue);
    writes(PGA, phone, HANDLED, 10000);
    writes(PGB, phone, HANDLED, 10200);
    writes(PGA, phone, HANDLED, 10400);

    assert_ledger("phone: ok");
}

TEST(test_ledger_counts__a_caller_who_returns_to_the_queue_is_closed_once_for_each_visit)
{
    caller_dials();
    passes(PGA, tracks(PGA, QUEUE, 1), 1011);
    call_is_routed(PGA, 1000);
    phone_rings(1010);
    writes(PGA, tracks(PGA, PHONE, 1012), NO_ANSWER, 5001);
    call_returns_to_queue(5000);
    writes(PGA, tracks(PGA, QUEUE, 5002), IN_QUEUE, 8001);
    caller_hangs_up(8000);

    assert_ledger("queue: ok, phone: ok");
}

TEST(test_ledger_counts__two_active_sides_may_each_complete_a_leg)
{
    struct tracked queue;
    writes(PGA, answered_call(&queue), HANDLED, 10000);
    fault(PGA, "partition", 3000, 20000);
    pgb_takes_over(4000);
    writes(PGB, tracks(PGB, PHONE, 4000), HANDLED, 10100);

    assert_ledger("phone: split");
}

TEST(test_ledger_counts__a_standby_may_cut_a_visit_that_its_dead_peer_had_passed_on)
{
    struct tracked queue;
    const struct tracked phone = answered_call(&queue);
    pga_crashes(1013);
    writes(PGB, queue, CUT, 1100);
    writes(PGB, phone, CUT, 1100);
    pgb_takes_over(1500);
    writes(PGB, tracks(PGB, PHONE, 1500), HANDLED, 10000);

    assert_ledger("queue: truncated, phone: split");
}

/* ---- A caller gives up once ---- */

TEST(test_ledger_counts__a_caller_who_leaves_as_the_call_is_routed_has_either_record)
{
    writes(PGA, caller_leaves_as_routed(), IN_QUEUE, 1006);
    assert_ledger("queue: ok");

    passes(PGA, caller_leaves_as_routed(), 1021);
    phone_rings_in_vain(1020);
    assert_ledger("phone: ok");
}

TEST(test_ledger_counts__a_caller_does_not_give_up_both_in_the_queue_and_while_it_rings)
{
    writes(PGA, caller_leaves_as_routed(), IN_QUEUE, 1006);
    phone_rings_in_vain(1020);
    pub_hangs_meanwhile();

    assert_ledger("queue: ok, phone: duplicate");
}

TEST(test_ledger_counts__a_caller_does_not_give_up_twice_in_the_queue)
{
    caller_dials();
    writes(PGA, tracks(PGA, QUEUE, 1), IN_QUEUE, 3001);
    writes(PGA, tracks(PGA, QUEUE, 3500), IN_QUEUE, 3600);
    caller_hangs_up(3000);
    pub_hangs_meanwhile();

    assert_ledger("queue: duplicate");
}

TEST(test_ledger_counts__a_ring_that_the_side_no_longer_awaited_has_a_record_of_its_own)
{
    writes(PGA, caller_leaves_as_routed(), IN_QUEUE, 1006);
    fault(GOOD_SUB2, "hang", 900, 25000);
    phone_rings_in_vain(25001);

    assert_ledger("queue: ok, phone: ok");
}

/* ---- Near a fault ---- */

/* pga dies 5 s into the answered call, and pgb takes over. Returns pga's leg at the phone. */
static struct tracked call_over_a_switch(void)
{
    struct tracked queue;
    const struct tracked phone = answered_call(&queue);
    pga_crashes(5000);
    pgb_takes_over(6000);
    return phone;
}

TEST(test_ledger_counts__a_leg_that_outlives_a_switch_has_a_record_of_each_side)
{
    writes(PGB, call_over_a_switch(), CUT, 5100);
    writes(PGB, tracks(PGB, PHONE, 6000), HANDLED, 10000);

    assert_ledger("phone: split");
}

TEST(test_ledger_counts__the_cut_record_of_a_switch_must_not_be_missing)
{
    (void)call_over_a_switch();
    writes(PGB, tracks(PGB, PHONE, 6000), HANDLED, 10000);

    assert_ledger("phone: lost");
}

TEST(test_ledger_counts__the_second_record_of_a_switch_must_not_be_missing)
{
    writes(PGB, call_over_a_switch(), CUT, 5100);
    (void)tracks(PGB, PHONE, 6000);

    assert_ledger("phone: lost");
}

TEST(test_ledger_counts__a_switch_explains_no_record_that_nobody_tracked)
{
    writes(PGB, call_over_a_switch(), CUT, 5100);
    writes(PGB, tracks(PGB, PHONE, 6000), HANDLED, 10000);
    writes(PGB, next_leg(PHONE), CUT, 7000);

    assert_ledger("phone: duplicate");
}

/* ---- Far from any fault ---- */

TEST(test_ledger_counts__without_a_fault_not_even_the_other_side_may_add_a_record)
{
    struct tracked queue;
    writes(PGA, answered_call(&queue), HANDLED, 10000);
    writes(PGB, tracks(PGB, PHONE, 4000), HANDLED, 10100);

    assert_ledger("phone: duplicate");
}

TEST(test_ledger_counts__only_a_fault_on_the_way_lets_a_move_of_the_phone_cut_its_leg)
{
    const struct {
        struct proc_id hung;
        const char *ledger;
    } cases[] = {{GOOD_PUB, "phone: truncated"}, {GOOD_ICMA, "phone: unexplained"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct tracked queue;
        writes(PGA, answered_call(&queue), CUT, 4001);
        (void)story_event(GOOD_FLEET, EVENT_FALLBACK, PHONE, 4000);
        fault(cases[i].hung, "hang", 3000, 5000);

        assert_ledger(cases[i].ledger);
    }
}

TEST(test_ledger_counts__a_caller_whom_no_side_tracked_is_lost)
{
    caller_dials();
    caller_hangs_up(3000);

    assert_ledger("queue: lost");
}

/* ---- Release 1.0 ---- */

TEST(test_ledger_counts__an_old_run_with_the_usual_records_of_a_switch_passes)
{
    writes(PGB, call_over_a_switch(), CUT, 5100);
    writes(PGB, tracks(PGB, PHONE, 6000), HANDLED, 10000);
    as_of_release_1_0();

    assert_ledger("phone: split");
}

TEST(test_ledger_counts__an_old_run_with_a_record_too_few_or_too_many_does_not_pass)
{
    writes(PGB, call_over_a_switch(), CUT, 5100);
    as_of_release_1_0();
    assert_ledger("inconclusive");

    (void)call_over_a_switch();
    writes(PGB, tracks(PGB, PHONE, 6000), HANDLED, 10000);
    as_of_release_1_0();
    assert_ledger("inconclusive");

    (void)call_over_a_switch();
    as_of_release_1_0();
    assert_ledger("inconclusive");

    writes(PGB, call_over_a_switch(), CUT, 5100);
    writes(PGB, tracks(PGB, PHONE, 6000), CUT, 7000);
    writes(PGB, tracks(PGB, PHONE, 7100), HANDLED, 10000);
    as_of_release_1_0();
    assert_ledger("inconclusive");
}

TEST(test_ledger_counts__far_from_a_fault_an_old_run_still_fails_for_a_missing_record)
{
    struct tracked queue;
    (void)answered_call(&queue);
    as_of_release_1_0();

    assert_ledger("phone: lost");
}

/* ---- Records that are not due ---- */

/* The run ends so soon after it was quiet that nothing else makes the record due. */
TEST(test_ledger_counts__a_quiet_site_owes_the_record_of_a_queue_only_if_the_side_could_know)
{
    enum { HUNG_UP, STILL_WAITS, NODE_DIED, CASES };
    const int64_t end_ms = (GOOD_END - story_us(0)) / GOOD_MS;

    for (int c = 0; c < CASES; c++) {
        struct tracked_legs found;
        caller_dials();
        (void)tracks(PGA, QUEUE, 1);
        if (c != STILL_WAITS) {
            caller_hangs_up(end_ms - 200);
        }
        if (c == NODE_DIED) {
            fault(GOOD_SUB1, "crash", end_ms - 300, end_ms - 150);
        }
        good.delivered_us = story_us(end_ms - 100);
        good_run_finish();

        tracked_legs_find(&good, &found);
        assert_int_equal(found.unwritten_n, c == HUNG_UP);
        tracked_legs_free(&found);
        history_free(&good);
    }
}

TEST(test_ledger_counts__a_caller_is_lost_only_if_the_route_points_node_had_time_to_tell_a_side)
{
    for (int64_t died_ms = 50; died_ms <= 2050; died_ms += 2000) {
        caller_dials();
        struct event *held = good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB1, story_us(-9000));
        held->device.v = QUEUE;
        held->peer = GOOD_SUB2;
        held->epoch = 9;
        fault(GOOD_SUB2, "crash", died_ms, 9000);
        story_end_leg(story.caller, REASON_NO_CONTROLLER, 5000);

        assert_ledger(died_ms == 50 ? "queue: unseen" : "queue: lost");
    }
}

TEST(test_ledger_counts__a_caller_in_an_island_is_lost_only_if_a_node_held_the_route_point)
{
    for (int died = 0; died <= 1; died++) {
        caller_dials();
        good_topology.policies.partition = PARTITION_ISLANDS;
        good_run_event(EVENT_CLAIMED, GOOD_SUB2, story_us(-9000))->device.v = QUEUE;
        if (died) {
            fault(GOOD_SUB2, "crash", -100, 9000);
        }
        story_end_leg(story.caller, REASON_NO_CONTROLLER, 5000);

        assert_ledger(died ? "" : "queue: lost");
    }
}

TEST(test_ledger_counts__a_phone_misses_its_ring_only_if_it_was_just_told_to_register)
{
    static const struct {
        int64_t told_ms;
        const char *ledger;
    } cases[] = {{-10, ""}, {-9000, "phone: unexplained"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        caller_dials();
        struct event *told =
            good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, story_us(cases[i].told_ms));
        told->device.v = PHONE;
        told->reason = REASON_ORDERED;

        const struct tracked queue = tracks(PGA, QUEUE, 1);
        call_is_routed(PGA, 2);
        passes(PGA, queue, 3);
        writes(PGA, tracks(PGA, PHONE, 3), CUT, 100);
        story_end_leg(story.caller, REASON_UNREGISTERED, 100);

        assert_ledger(cases[i].ledger);
    }
}
