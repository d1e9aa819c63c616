/* Tests of the ledger with paused processes, and with callers who wait at a route point. */
#include "tests/unit/cluster/judge/check/ledger_fixture.h"

/* The caller's CallManager died, and the caller hung up before noticing. The PG sees only the
 * node's death. If another node had died, the PG would have seen the hang-up. */
TEST(test_ledger_pause__a_hang_up_sent_to_a_dead_node_leaves_a_truncated_record)
{
    for (unsigned c = 0; c < 4; c++) {
        bool partial = (c & 1) != 0;
        bool elsewhere = (c & 2) != 0;
        good_run_make();
        struct event *home = good_run_event(EVENT_REGISTERED, GOOD_FLEET, T - 3100 * GOOD_MS);
        home->device.v = GOOD_GATEWAY;
        home->peer = elsewhere ? GOOD_SUB2 : GOOD_PUB;
        home->epoch = 9;
        good_run_fault(EVENT_FAULT, GOOD_PUB, "power", T);

        uint32_t caller = caller_at(-3000, 1000, false);
        row_at(true, partial, 900);
        enum ledger_class if_partial = elsewhere ? LEDGER_UNEXPLAINED : LEDGER_TRUNCATED;
        assert_int_equal(found_at(caller), partial ? if_partial : LEDGER_OK);
    }
}

/* The caller dialled while the CallManager hung. On resuming, it offers the call and drops it. A
 * CallManager that had resumed before the call has no reason to drop it. */
TEST(test_ledger_pause__a_call_dialled_during_a_hang_may_be_dropped_on_resume)
{
    for (unsigned well = 0; well <= 1; well++) {
        good_run_make();
        struct event *home = good_run_event(EVENT_REGISTERED, GOOD_FLEET, T - 7000 * GOOD_MS);
        home->device.v = GOOD_GATEWAY;
        home->peer = GOOD_PUB;
        home->epoch = 9;
        good_run_fault(EVENT_FAULT, GOOD_PUB, "hang", T - 6900 * GOOD_MS);
        int64_t heals = well == 1 ? T - 5000 * GOOD_MS : T;
        good_run_fault(EVENT_HEAL, GOOD_PUB, "hang", heals);

        uint32_t caller = caller_at(-3000, 1, false);
        good_legs[caller].reason = REASON_DROPPED_IN_SETUP;
        row_at(true, true, 1);
        assert_int_equal(found_at(caller), well == 1 ? LEDGER_UNEXPLAINED : LEDGER_TRUNCATED);
    }
}

/* The agent's phone is at a node that hung, so it rings only after the caller has left. */
TEST(test_ledger_pause__a_ring_after_the_caller_left_keeps_the_route_point_record)
{
    for (unsigned late = 0; late <= 1; late++) {
        good_run_make();
        uint32_t caller = caller_at(-3000, 1000, false);
        leg_at(late == 1 ? 9000 : 900, 9001);
        row_at(true, false, 1000);

        assert_int_equal(found_at(caller), late == 1 ? LEDGER_OK : LEDGER_DUPLICATE);
    }
}

/* The node with the phone's CallManager and the active PG side's CTI Manager lost power, and that
 * PG side died before detecting it. Only a synchronized standby side could have written the call
 * record. */
TEST(test_ledger_pause__a_leg_has_no_record_if_the_only_synced_pg_side_died)
{
    for (unsigned synced = 0; synced <= 1; synced++) {
        good_run_make();
        if (synced == 1) {
            good_run_event(EVENT_PG_SYNCED, GOOD_PGA, 40000 * GOOD_MS)->peer = GOOD_PGB;
        }
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "power", T);
        good_run_fault(EVENT_FAULT, GOOD_PGB, "power", T + 9000 * GOOD_MS);
        struct event *lost = good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, T + 300 * GOOD_MS);
        lost->device.v = 7;
        lost->peer = GOOD_SUB2;
        struct event *home = good_run_event(EVENT_REGISTERED, GOOD_FLEET, T - 4000 * GOOD_MS);
        home->device.v = 7;
        home->peer = GOOD_SUB2;
        home->epoch = 9;
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 10000 * GOOD_MS);

        uint32_t leg = leg_at(-3000, 1000);
        assert_int_equal(found_at(leg), synced == 1 ? LEDGER_LOST : LEDGER_UNSEEN);
    }
}

/* A partition kept the leg's begin from the PG, and the phone lost its CallManager before the
 * partition ended. No PG side ever learns of the preserved call. */
TEST(test_ledger_pause__a_call_preserved_before_the_pg_saw_it_leaves_no_record)
{
    for (unsigned heard = 0; heard <= 1; heard++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "partition", T - 500 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_SUB2, "partition", T + 2000 * GOOD_MS);
        struct event *lost =
            good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, T + (heard == 1 ? 7500 : 1500) * GOOD_MS);
        lost->device.v = 7;
        lost->peer = GOOD_SUB2;

        uint32_t leg = leg_at(-300, 8000);
        good_legs[leg].preserved = true;
        assert_int_equal(found_at(leg), heard == 1 ? LEDGER_LOST : LEDGER_UNSEEN);
    }
}

/* The call begins and ends while a node hangs. The node's queued events are lost if it is
 * partitioned when it resumes, but not if the partition comes much later. */
TEST(test_ledger_pause__a_call_in_a_hang_needs_no_record_if_a_partition_follows)
{
    for (unsigned far = 0; far <= 1; far++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", T - 2000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", T + 8000 * GOOD_MS);
        int64_t cut = T + (far == 1 ? 15000 : 7000) * GOOD_MS;
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "partition", cut);
        good_run_fault(EVENT_HEAL, GOOD_SUB2, "partition", cut + 3000 * GOOD_MS);

        uint32_t caller = caller_at(-1000, 500, false);
        assert_int_equal(found_at(caller), far == 1 ? LEDGER_LOST : LEDGER_UNSEEN);
    }
}

/* A partition delays the report of the leg's end until a second partition begins. Each explains a
 * truncated record. */
TEST(test_ledger_pause__later_faults_may_truncate_a_leg_whose_end_is_delayed)
{
    for (unsigned far = 0; far <= 1; far++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "partition", T - 2000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_SUB2, "partition", T + (far == 1 ? 1500 : 8000) * GOOD_MS);
        int64_t next = T + (far == 1 ? 12000 : 7000) * GOOD_MS;
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "partition", next);
        good_run_fault(EVENT_HEAL, GOOD_SUB1, "partition", next + 1000 * GOOD_MS);

        uint32_t caller = caller_at(-1000, 500, false);
        row_at(true, true, 7500);
        row_at(true, true, 8500);
        assert_int_equal(found_at(caller), far == 1 ? LEDGER_UNEXPLAINED : LEDGER_SPLIT);
    }
}

/* The active side's disk is full when the call record is due. The record is lost with the side only
 * if the side dies before its retry. */
TEST(test_ledger_pause__a_record_blocked_by_a_full_disk_may_die_with_its_pg_side)
{
    for (unsigned later = 0; later <= 1; later++) {
        good_run_make();
        good_run_event(EVENT_PG_SYNCED, GOOD_PGA, 40000 * GOOD_MS)->peer = GOOD_PGB;
        good_run_fault(EVENT_FAULT, GOOD_PGB, "disk_full", T - 500 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_PGB, "disk_full", T + 1000 * GOOD_MS);
        int64_t dies = T + (later == 1 ? 9000 : 1500) * GOOD_MS;
        good_run_fault(EVENT_FAULT, GOOD_PGB, "crash", dies);
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, dies + 1000 * GOOD_MS);

        uint32_t leg = leg_at(-4000, -2800);
        assert_int_equal(found_at(leg), later == 1 ? LEDGER_LOST : LEDGER_UNSEEN);
    }
}

TEST(test_ledger_pause__a_full_disk_may_take_a_record_that_waited_for_a_consultation)
{
    for (unsigned consults = 0; consults <= 1; consults++) {
        good_run_make();
        good_run_event(EVENT_PG_SYNCED, GOOD_PGA, 40000 * GOOD_MS)->peer = GOOD_PGB;
        good_run_fault(EVENT_FAULT, GOOD_PGB, "disk_full", T + 7000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_PGB, "disk_full", T + 10000 * GOOD_MS);
        good_run_fault(EVENT_FAULT, GOOD_PGB, "crash", T + 10500 * GOOD_MS);
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 11500 * GOOD_MS);

        uint32_t leg = leg_at(-4000, -2800);
        if (consults == 1) {
            good_legs[leg_at(-3000, 6500)].call.v = 0x701;
        }
        assert_int_equal(found_at(leg), consults == 1 ? LEDGER_UNSEEN : LEDGER_LOST);
    }
}

/* The route point's node hangs for two seconds from T. With `taken`, the registry releases the
 * route point meanwhile. */
static void node_of_the_point_hangs(bool taken)
{
    good_run_make();
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", T);
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", T + 2000 * GOOD_MS);
    struct event *point = good_run_event(EVENT_OWNER_CHANGED, GOOD_PUB, T - 9000 * GOOD_MS);
    point->device.v = GOOD_ROUTE_POINT;
    point->peer = GOOD_SUB2;
    point->epoch = 5;
    if (taken) {
        struct event *none = good_run_event(EVENT_OWNER_CHANGED, GOOD_PUB, T + 700 * GOOD_MS);
        none->device.v = GOOD_ROUTE_POINT;
        none->epoch = 6;
    }
}

/* The route point's node hung, and routes the caller on as it resumes, before it learns that it
 * lost the route point. A call that went on during the hang needs a truncated record, unless the
 * node kept the route point. */
TEST(test_ledger_pause__a_call_routed_as_its_node_resumes_needs_no_truncated_record)
{
    for (unsigned c = 0; c < 4; c++) {
        bool early = (c & 1) != 0;
        bool taken = (c & 2) != 0;
        node_of_the_point_hangs(taken);

        uint32_t caller = caller_at(-3000, 2003, false);
        uint32_t agent = leg_at(early ? 1000 : 2001, 2003);
        good_legs[agent].answer_us = 0;
        row_at(false, true, 2003);

        assert_int_equal(found_at(caller), early && taken ? LEDGER_LOST : LEDGER_LEFT_OUT);
    }
}

/* The caller hangs up while the route point's node hangs. The node may process the hang-up before
 * it learns that it lost the route point. A caller who hangs up later must have a truncated call
 * record. */
TEST(test_ledger_pause__a_call_abandoned_at_a_hung_node_may_have_a_complete_record)
{
    for (unsigned c = 0; c < 4; c++) {
        bool after = (c & 1) != 0;
        bool partial = (c & 2) != 0;
        node_of_the_point_hangs(true);

        uint32_t caller = caller_at(-3000, after ? 5000 : 1000, false);
        row_at(true, partial, after ? 5000 : 2003);
        enum ledger_class if_whole = after ? LEDGER_UNEXPLAINED : LEDGER_OK;
        assert_int_equal(found_at(caller), partial ? LEDGER_TRUNCATED : if_whole);
    }
}

/* The node of the PG's CTI Manager hung, and a leg began and ended meanwhile. On resuming, the node
 * may deliver none of the leg's events, its begin, or all: at most one call record. */
TEST(test_ledger_pause__a_leg_within_a_cti_manager_hang_has_at_most_one_record)
{
    for (unsigned rows = 0; rows <= 2; rows++) {
        for (unsigned partial = 0; partial <= rows; partial++) {
            good_run_make();
            good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", T - 4000 * GOOD_MS);
            good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", T + 9000 * GOOD_MS);
            good_run_event(EVENT_PROVIDER_DOWN, GOOD_PGB, T + 9001 * GOOD_MS)->peer = GOOD_SUB2;
            good_run_event(EVENT_PG_STANDBY, GOOD_PGB, T + 9001 * GOOD_MS);
            good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 9500 * GOOD_MS);

            uint32_t leg = leg_at(-2500, 4000);
            for (unsigned i = 0; i < rows; i++) {
                row_at(false, i < partial, 9001);
            }
            enum ledger_class found = found_at(leg);
            assert_true(rows == 2 ? found >= LEDGER_LOST : found < LEDGER_LOST);
        }
    }
}

/* A partition makes the registry release the route point, and the call is dropped at the next
 * owner. Or the caller's node is declared dead, offers the call again before it learns of that, and
 * then drops it. Either explains a second truncated record. */
TEST(test_ledger_pause__a_route_point_that_moves_explains_one_more_truncated_record)
{
    for (unsigned c = 0; c < 8; c++) {
        bool moves = (c & 1) != 0;
        bool drops = (c & 2) != 0;
        bool node = (c & 4) != 0;
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "partition", T);
        good_run_fault(EVENT_HEAL, GOOD_SUB1, "partition", T + 6000 * GOOD_MS);
        for (unsigned i = 0; i < 2 && moves; i++) { /* two nodes log the same change */
            struct proc_id who = i == 0 ? GOOD_PUB : GOOD_SUB2;
            enum event_kind kind = node ? EVENT_NODE_DOWN : EVENT_OWNER_CHANGED;
            struct event *e = good_run_event(kind, who, T + (700 + i) * GOOD_MS);
            if (node) {
                e->peer = GOOD_SUB1; /* the gateway's node */
                e->value = 3;
            } else {
                e->device.v = GOOD_ROUTE_POINT;
                e->epoch = 7;
            }
        }

        uint32_t caller = caller_at(-3000, 3000, false);
        good_legs[caller].reason = drops ? REASON_DROPPED_IN_SETUP : REASON_ABANDONED;
        row_at(true, true, 700);
        row_at(true, true, 3000);

        assert_int_equal(found_at(caller), moves && drops ? LEDGER_SPLIT : LEDGER_UNEXPLAINED);
    }
}

/* The active PG side hung for longer than its partner takes to declare it dead. Without a new grant
 * it only buffers its input, which is lost when it dies. */
TEST(test_ledger_pause__a_resumed_side_that_dies_without_a_grant_writes_no_record)
{
    for (unsigned granted = 0; granted <= 1; granted++) {
        second_fault("hang");
        good_run_fault(EVENT_HEAL, GOOD_PGB, "hang", T + 600 * GOOD_MS);
        if (granted == 1) {
            good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, T + 610 * GOOD_MS)->peer = GOOD_PGB;
        }
        good_run_fault(EVENT_FAULT, GOOD_PGB, "crash", T + 6000 * GOOD_MS);
        good_run_fault(EVENT_FAULT, GOOD_PGA, "crash", T + 6100 * GOOD_MS);
        good_run_event(EVENT_PROCESS_START, GOOD_PGA, T + 8000 * GOOD_MS);
        good_run_activates(GOOD_PGA, GOOD_SUB1, 4, T + 9000 * GOOD_MS);

        uint32_t leg = leg_at(-3000, 3000);
        assert_int_equal(found_at(leg), granted == 1 ? LEDGER_LOST : LEDGER_UNSEEN);
    }
}

/* The call's node hung, and resumed before the phone lost it, so it could report the leg's end. If
 * the phone lost it first, the node never saw the end. */
TEST(test_ledger_pause__a_node_that_resumes_in_time_may_report_the_legs_end)
{
    for (unsigned c = 0; c < 4; c++) {
        bool partial = (c & 1) != 0;
        bool lost_first = (c & 2) != 0;
        good_run_make();
        struct event *home = good_run_event(EVENT_REGISTERED, GOOD_FLEET, T - 5000 * GOOD_MS);
        home->device.v = 7;
        home->peer = GOOD_SUB2;
        home->epoch = 9;
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", T);
        int64_t lost_at = T + (lost_first ? 1000 : 4002) * GOOD_MS;
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, lost_at)->device.v = 7;
        good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", T + 4000 * GOOD_MS);
        good_run_event(EVENT_PROVIDER_DOWN, GOOD_PGB, T + 4001 * GOOD_MS)->peer = GOOD_SUB2;
        good_run_event(EVENT_PG_STANDBY, GOOD_PGB, T + 4001 * GOOD_MS);
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 5000 * GOOD_MS);

        uint32_t leg = leg_at(-3000, 2000);
        row_at(false, partial, 4001);
        enum ledger_class if_whole = lost_first ? LEDGER_UNEXPLAINED : LEDGER_OK;
        assert_int_equal(found_at(leg), partial ? LEDGER_TRUNCATED : if_whole);
    }
}

TEST(test_ledger_pause__a_side_that_pauses_and_resumes_leaves_no_truncated_record)
{
    for (unsigned partial = 0; partial <= 1; partial++) {
        for (unsigned granted = 0; granted <= 1; granted++) {
            second_fault("hang");
            good_run_fault(EVENT_HEAL, GOOD_PGB, "hang", T + 600 * GOOD_MS);
            if (granted == 1) {
                good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, T + 610 * GOOD_MS)->peer = GOOD_PGB;
            }

            uint32_t leg = leg_at(-3000, 9000);
            row_at(false, partial == 1, 10000);
            assert_int_equal(found_at(leg), partial == 1 ? LEDGER_UNEXPLAINED : LEDGER_OK);
        }
    }
}

TEST(test_ledger_pause__a_leg_between_a_hang_and_a_crash_has_a_complete_record)
{
    second_fault("hang");
    good_run_fault(EVENT_HEAL, GOOD_PGB, "hang", T + 600 * GOOD_MS);
    good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, T + 610 * GOOD_MS)->peer = GOOD_PGB;
    good_run_fault(EVENT_FAULT, GOOD_PGB, "crash", T + 6000 * GOOD_MS);
    good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 7000 * GOOD_MS);

    uint32_t leg = leg_at(-3000, 4000);
    row_at(false, false, 4500);
    assert_int_equal(found_at(leg), LEDGER_OK);
}

/* The command logs a heal after its signal, and on a busy machine the side is quicker. */
TEST(test_ledger_pause__a_side_may_be_confirmed_before_its_heal_is_logged)
{
    second_fault("hang");
    good_run_event(EVENT_LOOP_LATE, GOOD_PGB, T + 600 * GOOD_MS)->value = 600 * GOOD_MS;
    good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, T + 610 * GOOD_MS)->peer = GOOD_PGB;
    good_run_fault(EVENT_HEAL, GOOD_PGB, "hang", T + 620 * GOOD_MS);
    good_run_fault(EVENT_FAULT, GOOD_PGB, "crash", T + 12000 * GOOD_MS);
    good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 13000 * GOOD_MS);

    uint32_t leg = leg_at(5000, 8000);
    row_at(false, false, 8500);
    assert_int_equal(found_at(leg), LEDGER_OK);
}

TEST(test_ledger_pause__a_leg_is_split_if_its_hung_side_is_replaced)
{
    for (unsigned rows = 1; rows <= 2; rows++) {
        second_fault("hang");
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 1000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_PGB, "hang", T + 4000 * GOOD_MS);
        good_run_event(EVENT_PG_STANDBY, GOOD_PGB, T + 4010 * GOOD_MS);

        uint32_t leg = leg_at(-3000, 9000);
        row_at(false, true, 990);
        if (rows == 2) {
            row_at(false, false, 10000);
        }

        assert_int_equal(found_at(leg), rows == 2 ? LEDGER_SPLIT : LEDGER_LOST);
    }
}

/* The agent's desktop is connected to a side that hangs or lost power. The wrap-up cannot end at
 * the other side, which then dies without writing the call record. */
TEST(test_ledger_pause__wrapup_lasts_longer_if_the_desktops_side_is_silent)
{
    for (unsigned c = 0; c < 4; c++) {
        bool silent = (c & 1) != 0;
        const char *what = (c & 2) != 0 ? "power" : "hang";
        second_fault("crash");
        int64_t heals = silent ? T + 3000 * GOOD_MS : T - 8000 * GOOD_MS;
        good_run_fault(EVENT_FAULT, GOOD_PGA, what, T - 9000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_PGA, what, heals);
        if (!fault_survived(fault_from_text(what))) {
            good_run_event(EVENT_PROCESS_START, GOOD_PGA, heals);
        }
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 4000 * GOOD_MS);

        uint32_t leg = leg_at(-4000, -2500);
        assert_int_equal(found_at(leg), silent ? LEDGER_UNSEEN : LEDGER_LOST);
    }
}

/* The CTI Manager's node resumes, passes a hang-up on and stops serving, all before the command has
 * logged the heal. A short delay of its loop is not the end of the hang. */
TEST(test_ledger_pause__a_node_may_report_an_end_before_its_heal_is_logged)
{
    for (unsigned resumed = 0; resumed <= 1; resumed++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", T);
        const int64_t late_us = (resumed == 1 ? 3000 : 60) * GOOD_MS;
        good_run_event(EVENT_LOOP_LATE, GOOD_SUB2, T + late_us)->value = late_us;
        good_run_event(EVENT_PROVIDER_DOWN, GOOD_PGB, T + 3020 * GOOD_MS)->peer = GOOD_SUB2;
        good_run_event(EVENT_PG_STANDBY, GOOD_PGB, T + 3020 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", T + 3040 * GOOD_MS);
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 7000 * GOOD_MS);

        uint32_t leg = leg_at(-3000, 1500);
        row_at(false, false, 3020);
        assert_int_equal(found_at(leg), resumed == 1 ? LEDGER_OK : LEDGER_UNEXPLAINED);
    }
}

TEST(test_ledger_pause__a_node_may_route_a_call_before_its_heal_is_logged)
{
    node_of_the_point_hangs(true);
    good_run_event(EVENT_LOOP_LATE, GOOD_SUB2, T + 1950 * GOOD_MS)->value = 1950 * GOOD_MS;

    uint32_t caller = caller_at(-3000, 2003, false);
    good_legs[leg_at(1960, 2003)].answer_us = 0;
    row_at(false, true, 2003);
    assert_int_equal(found_at(caller), LEDGER_LEFT_OUT);
}

/* The agent hangs up while its node hangs, and the phone never notices the hang. Only the loss of
 * its registration explains a truncated record. */
TEST(test_ledger_pause__an_unnoticed_hang_truncates_only_if_the_phone_was_taken)
{
    for (unsigned taken = 0; taken <= 1; taken++) {
        node_of_the_point_hangs(false);
        const uint32_t leg = leg_at(-3000, 500);
        struct event *home = good_run_event(EVENT_REGISTERED, GOOD_FLEET, T - 7000 * GOOD_MS);
        home->device = good_legs[leg].device;
        home->peer = GOOD_SUB2;
        home->epoch = 9;
        if (taken == 1) {
            struct event *none = good_run_event(EVENT_OWNER_CHANGED, GOOD_PUB, T + 700 * GOOD_MS);
            none->device = good_legs[leg].device;
            none->epoch = 10;
        }

        row_at(false, true, 700);
        assert_int_equal(found_at(leg), taken == 1 ? LEDGER_TRUNCATED : LEDGER_UNEXPLAINED);
    }
}
