#include "tests/unit/cluster/judge/check/ledger_fixture.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/directory.h"

#include <string.h>

TEST(test_ledger_faults__a_pg_crash_in_wrapup_leaves_only_the_truncated_record)
{
    switched(); /* truncates the record at T; the last PG side dies during wrap-up */
    good_run_fault(EVENT_FAULT, GOOD_PGA, "power", T + 10500 * GOOD_MS);
    uint32_t leg = leg_at(-3000, 9000);
    row_at(false, true, 10);
    assert_int_equal(found_at(leg), LEDGER_TRUNCATED);
}

TEST(test_ledger_faults__wrapup_begins_when_the_last_call_of_the_phone_ends)
{
    for (unsigned consults = 0; consults <= 1; consults++) {
        switched(); /* no side is left after the next fault */
        good_run_fault(EVENT_FAULT, GOOD_PGA, "power", T + 10500 * GOOD_MS);
        uint32_t leg = leg_at(3000, 4000);
        if (consults == 1) {
            good_legs[leg_at(3500, 4500)].call.v = 0x701;
            good_legs[leg_at(4200, 10000)].call.v = 0x702;
        }
        assert_int_equal(found_at(leg), consults == 1 ? LEDGER_UNSEEN : LEDGER_LOST);
    }
}

TEST(test_ledger_faults__a_call_to_a_route_point_with_a_dead_owner_needs_no_record)
{
    enum { NOBODY, LEADER, OWNER, KNOWS };
    for (unsigned c = 0; c < 4 * KNOWS; c++) {
        bool dead = (c & 1) != 0;
        bool gave_up = (c & 2) != 0; /* else the caller was refused */
        unsigned knows = c / 4;      /* the node that applied the route point's new owner */
        good_run_make();
        struct event *owner = good_run_event(EVENT_OWNER_CHANGED, GOOD_PUB, T - 9000 * GOOD_MS);
        owner->device.v = GOOD_ROUTE_POINT;
        owner->peer = GOOD_SUB1;
        owner->epoch = 4;
        if (dead) {
            good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash callmanager", T);
        }

        if (knows != NOBODY) {
            owner = good_run_event(EVENT_OWNER_CHANGED, knows == LEADER ? GOOD_PUB : GOOD_SUB2,
                                   T + 6000 * GOOD_MS);
            owner->device.v = GOOD_ROUTE_POINT;
            owner->peer = GOOD_SUB2;
            owner->epoch = 5;
        }

        uint32_t caller = caller_at(1500, 6500, false);
        good_legs[caller].reason = gave_up ? REASON_ABANDONED : REASON_NO_CONTROLLER;
        enum ledger_class found = found_at(caller);
        assert_true((found == LEDGER_LOST) == (!dead || knows == OWNER));
    }
}

TEST(test_ledger_faults__a_caller_may_leave_before_the_loss_of_power_is_noticed)
{
    enum { POWER, CRASH, WAITS_LONG, CASES };
    for (unsigned c = 0; c < CASES; c++) {
        good_run_make();
        struct event *owner = good_run_event(EVENT_OWNER_CHANGED, GOOD_PUB, T - 9000 * GOOD_MS);
        owner->device.v = GOOD_ROUTE_POINT;
        owner->peer = GOOD_PUB;
        owner->epoch = 4;
        good_run_fault(EVENT_FAULT, GOOD_PUB, c == CRASH ? "crash" : "power", T);

        owner = good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB2, T + 850 * GOOD_MS);
        owner->device.v = GOOD_ROUTE_POINT;
        owner->peer = GOOD_SUB2;
        owner->epoch = 5;

        const uint32_t caller = caller_at(800, c == WAITS_LONG ? 6500 : 900, false);
        good_legs[caller].reason = REASON_ABANDONED;
        assert_int_equal(found_at(caller) == LEDGER_LOST, c != POWER);
    }
}

/* A caller waits at a route point whose node dies. Then the node with the active PG side's CTI
 * Manager dies. That allows three truncated call records: one for the first crash, one for the PG
 * switch, and one from the new side, which finds the call at the route point just before it is
 * dropped. */
TEST(test_ledger_faults__two_node_crashes_allow_three_truncated_records)
{
    for (unsigned rows = 2; rows <= 4; rows++) {
        good_run_make();
        good_run_event(EVENT_PG_SYNCED, GOOD_PGA, 40000 * GOOD_MS)->peer = GOOD_PGB;
        struct proc_id owners[] = {GOOD_PUB, GOOD_SUB1};
        for (unsigned i = 0; i < 2; i++) {
            struct event *owner =
                good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB1, T - (12000 - 6100 * i) * GOOD_MS);
            owner->device.v = GOOD_ROUTE_POINT;
            owner->peer = owners[i];
            owner->epoch = 4 + i;
        }

        good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", T - 6000 * GOOD_MS);
        good_run_event(EVENT_PROCESS_START, GOOD_PUB, T - 3000 * GOOD_MS);
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", T);
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 1000 * GOOD_MS);

        uint32_t caller = caller_at(-9000, 22, false);
        good_legs[caller].reason = REASON_DROPPED_IN_SETUP;
        static const int64_t cuts[] = {-5980, 220, 1300, 1310};
        for (unsigned i = 0; i < rows; i++) {
            row_at(true, true, cuts[i]);
        }

        assert_int_equal(found_at(caller), rows <= 3 ? LEDGER_SPLIT : LEDGER_DUPLICATE);
    }
}

TEST(test_ledger_faults__a_call_during_a_hang_may_get_a_truncated_record_after_it)
{
    good_run_make();
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", T);
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", T + 9000 * GOOD_MS);
    uint32_t caller = caller_at(1000, 6000, false);
    row_at(true, true, 9010);

    assert_int_equal(found_at(caller), LEDGER_TRUNCATED);
}

/* The caller's node hangs. The PG writes a truncated call record when the node is declared dead,
 * and another when the node resumes and offers the call again. */
TEST(test_ledger_faults__a_hang_of_the_callers_node_allows_two_truncated_records)
{
    static const enum ledger_class by_rows[] = {
        [1] = LEDGER_TRUNCATED, [2] = LEDGER_SPLIT, [3] = LEDGER_DUPLICATE};
    for (unsigned rows = 1; rows <= 3; rows++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", T);
        good_run_fault(EVENT_HEAL, GOOD_SUB1, "hang", T + 9000 * GOOD_MS);

        uint32_t caller = caller_at(-3000, 9000, false);
        good_legs[caller].reason = REASON_DROPPED_IN_SETUP;
        for (unsigned i = 0; i < rows; i++) {
            row_at(true, true, i == 0 ? 900 : 9005 + i);
        }

        assert_int_equal(found_at(caller), by_rows[rows]);
    }
}

TEST(test_ledger_faults__a_phone_that_rang_twice_in_one_call_has_a_record_for_each)
{
    second_fault("partition");
    good_run_fault(EVENT_HEAL, GOOD_PGB, "partition", T + 8000 * GOOD_MS);
    /* The second ring reaches the phone only after the PG has seen it end. */
    uint32_t first = leg_at(-6000, -1000);
    uint32_t second = leg_at(9000, 9010);
    row_at(false, false, 8100);
    row_at(false, false, 8200);

    reconcile();
    assert_int_equal(entry_of(first)->found, LEDGER_OK);
    assert_int_equal(entry_of(second)->found, LEDGER_OK);
    release();
}

TEST(test_ledger_faults__a_phone_that_rings_too_late_may_have_the_only_record)
{
    for (unsigned late = 0; late <= 1; late++) { /* 0: the phone never rings */
        second_fault("partition");
        good_run_fault(EVENT_HEAL, GOOD_PGB, "partition", T + 8000 * GOOD_MS);
        uint32_t caller = caller_at(-3000, 5000, false);
        if (late == 1) {
            leg_at(9000, 9010);
            row_at(false, false, 9000);
        }

        assert_int_equal(found_at(caller), late == 1 ? LEDGER_LEFT_OUT : LEDGER_LOST);
    }
}

/* The active PG side fails just before the leg's end reaches it, and the switch is shorter than
 * TOLERANCE_EITHER_ORDER_US. A truncated call record is then allowed, but not if the leg ended a
 * second earlier. */
TEST(test_ledger_faults__a_leg_that_ends_at_a_short_pg_switch_may_be_truncated)
{
    for (unsigned c = 0; c < 4; c++) {
        bool before = (c & 1) != 0;
        bool partial = (c & 2) != 0;
        second_fault("crash");
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 400 * GOOD_MS);

        uint32_t leg = leg_at(-3000, before ? -1000 : 0);
        good_legs[leg].end_us -= 1;
        row_at(false, partial, 300);
        enum ledger_class if_partial = before ? LEDGER_UNEXPLAINED : LEDGER_TRUNCATED;
        assert_int_equal(found_at(leg), partial ? if_partial : LEDGER_OK);
    }
}

/* The fleet is partitioned, so the agent's phone does not ring and the caller's hang-up is not
 * delivered. A routed call has its call record at the agent; a call that was not routed needs one
 * at the route point. */
TEST(test_ledger_faults__a_call_routed_to_a_partitioned_phone_has_no_queue_record)
{
    for (unsigned given = 0; given < 2; given++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_FLEET, "partition", T);
        good_run_fault(EVENT_HEAL, GOOD_FLEET, "partition", T + 8000 * GOOD_MS);

        uint32_t caller = caller_at(-2000, 4000, false);
        if (given == 1) {
            struct event *e = good_run_event(EVENT_ROUTED, GOOD_ICMA, T + 1000 * GOOD_MS);
            e->call.v = 0x700;
            e->value2 = ROUTE_LABEL;
            row_at(false, false, 9000);
        }

        assert_int_equal(found_at(caller), given == 1 ? LEDGER_LEFT_OUT : LEDGER_LOST);
    }
}

/* The phone's node hangs, so the offer fails and the PG asks for another route. The node rings the
 * phone for an instant when it wakes, but the caller has never left the route point. */
TEST(test_ledger_faults__a_ring_for_a_withdrawn_offer_leaves_the_caller_at_the_route_point)
{
    for (unsigned c = 0; c < 4; c++) {
        const bool asked_again = (c & 1) != 0;
        const bool dropped = (c & 2) != 0;
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", T);
        good_run_fault(EVENT_HEAL, GOOD_SUB1, "hang", T + 4000 * GOOD_MS);

        const uint32_t caller = caller_at(100, 6000, false);
        good_run_routed(5007, GOOD_PGB, 0x700, T + 200 * GOOD_MS);
        if (asked_again) {
            good_run_event(EVENT_ROUTE_REQUESTED, GOOD_PGB, T + 600 * GOOD_MS)->call.v = 0x700;
        }

        struct history_leg *ring = &good_legs[leg_at(4000, 4000)];
        ring->answer_us = 0;
        ring->reason = dropped ? REASON_DROPPED_IN_SETUP : REASON_HUNG_UP;
        row_at(true, false, 6000);

        assert_int_equal(found_at(caller) == LEDGER_OK, asked_again && dropped);
    }
}

/* The phone never learned that it was moved to another call, so the call record has another call
 * id. */
TEST(test_ledger_faults__a_record_delayed_by_a_partition_still_matches_its_leg)
{
    for (unsigned cut = 0; cut <= 2; cut++) { /* partition: none, a node, the controller */
        good_run_make();
        if (cut > 0) {
            struct proc_id who = cut == 1 ? GOOD_SUB2 : GOOD_ICMA;
            good_run_fault(EVENT_FAULT, who, "partition", T);
            good_run_fault(EVENT_HEAL, who, "partition", T + 30000 * GOOD_MS);
        }

        uint32_t leg = leg_at(-1000, 3000);
        row_at(false, false, 31000);
        good_rows[good.rows_n - 1].call.v = 0x701;
        assert_int_equal(found_at(leg), cut == 1 ? LEDGER_OK : LEDGER_LOST);
    }

    /* After the heal, retransmission takes some time, and the wrap-up follows that. */
    good_run_make();
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "partition", T);
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "partition", T + 5000 * GOOD_MS);
    int64_t after =
        expect_wrapup_max_us(&good) + TOLERANCE_RECORD_DELIVERY_US + expect_detection_us(&good) / 2;

    uint32_t leg = leg_at(-1000, 3000);
    row_at(false, false, 5000 + after / GOOD_MS);
    good_rows[good.rows_n - 1].call.v = 0x701;
    assert_int_equal(found_at(leg), LEDGER_OK);
}

/* The registry lists the phone at a node whose acknowledgement never arrived, and that node offers
 * the call a second time. */
TEST(test_ledger_faults__an_offer_that_never_reached_the_phone_is_no_duplicate)
{
    for (unsigned missed_ack = 0; missed_ack <= 1; missed_ack++) {
        good_run_make();
        uint32_t leg = leg_at(-3000, 1000);
        row_at(false, false, 1500);
        good_rows[good.rows_n - 1].duration_s = 4;
        if (missed_ack == 1) {
            struct event *e = good_run_event(EVENT_OWNER_CHANGED, GOOD_PUB, T + 1600 * GOOD_MS);
            e->device.v = 7;
            e->peer = GOOD_SUB1;
            e->epoch = 9;
        }
        row_at(false, false, 15000);
        good_rows[good.rows_n - 1].duration_s = 12;
        good_rows[good.rows_n - 1].disposition = 19;

        reconcile();
        assert_int_equal(entry_of(leg)->found, missed_ack == 1 ? LEDGER_OK : LEDGER_DUPLICATE);
        assert_int_equal(ledger.by_class[LEDGER_UNEXPLAINED], 0);
        release();
    }
}

static void offer_at(enum event_kind kind, int64_t ms)
{
    struct event *e = good_run_event(kind, GOOD_PGB, T + ms * GOOD_MS);
    e->call.v = 0x700;
    e->device.v = 7;
}

/* The phone is cut off, and hears neither the end of the first offer nor the second. */
TEST(test_ledger_faults__a_second_offer_explains_one_record_if_the_phone_was_cut_off)
{
    const struct {
        struct proc_id cut;
        bool again;
        uint32_t records, wrong;
    } cases[] = {{GOOD_SUB1, true, 2, 0},
                 {GOOD_SUB1, false, 2, 1},
                 {GOOD_SUB1, true, 3, 1},
                 {GOOD_SUB2, true, 2, 1},
                 {{0}, true, 2, 1}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        good_run_make();
        if (proc_id_some(cases[i].cut)) {
            good_run_fault(EVENT_FAULT, cases[i].cut, "partition", T);
            good_run_fault(EVENT_HEAL, cases[i].cut, "partition", T + 8000 * GOOD_MS);
        }

        leg_at(-1000, 8000);
        offer_at(EVENT_ROUTED, -1000);
        offer_at(EVENT_CALL_RETURNED, 2000);
        if (cases[i].again) {
            offer_at(EVENT_ROUTED, 4000);
        }

        row_at(false, false, 2000);
        for (uint32_t k = 1; k < cases[i].records; k++) {
            row_at(false, false, 7000);
        }

        reconcile();
        assert_int_equal(ledger.by_class[LEDGER_DUPLICATE] + ledger.by_class[LEDGER_UNEXPLAINED],
                         cases[i].wrong);
        release();
    }
}

/* A long cut keeps the leg's record due, but a record of a later call is not that record. */
TEST(test_ledger_faults__a_call_that_began_after_a_leg_has_no_record_of_it)
{
    for (unsigned later = 0; later < 2; later++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "partition", T);
        good_run_fault(EVENT_HEAL, GOOD_SUB2, "partition", T + 8000 * GOOD_MS);

        const uint32_t leg = leg_at(-1000, 3000);
        const int64_t began_ms = later == 1 ? 6000 : 2000;
        good_run_event(EVENT_ROUTE_REQUESTED, GOOD_PGB, T + began_ms * GOOD_MS)->call.v = 0x701;
        row_at(false, false, 9000);
        good_rows[good.rows_n - 1].call.v = 0x701;
        assert_int_equal(found_at(leg), later == 1 ? LEDGER_LOST : LEDGER_OK);
    }
}

/* pga gets the grant at 1 s, and pgb, which no fault has hit, hears of that only at 4 s. */
TEST(test_ledger_faults__a_leg_that_begins_while_both_sides_act_has_a_record_of_each)
{
    const struct {
        int64_t begin_ms, end_ms;
        uint32_t partial, whole;
        enum ledger_class found;
    } cases[] = {{3000, 6000, 1, 1, LEDGER_SPLIT},       {3000, 6000, 2, 1, LEDGER_DUPLICATE},
                 {3000, 6000, 0, 2, LEDGER_UNEXPLAINED}, {2500, 3000, 0, 2, LEDGER_SPLIT},
                 {2500, 3000, 1, 2, LEDGER_DUPLICATE},   {5000, 6000, 1, 1, LEDGER_DUPLICATE}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        good_run_make();
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 1000 * GOOD_MS);
        good_run_event(EVENT_PG_STANDBY, GOOD_PGB, T + 4000 * GOOD_MS);

        const uint32_t leg = leg_at(cases[i].begin_ms, cases[i].end_ms);
        for (uint32_t k = 0; k < cases[i].partial; k++) {
            row_at(false, true, 4000);
        }
        for (uint32_t k = 0; k < cases[i].whole; k++) {
            row_at(false, false, cases[i].end_ms + 500);
        }
        assert_int_equal(found_at(leg), cases[i].found);
    }
}

/* The caller hung up while the agent consulted. Wrap-up begins when the consultation ends. */
TEST(test_ledger_faults__a_leg_whose_agent_still_consults_may_have_no_record_yet)
{
    const int64_t end_ms = (GOOD_END - T) / GOOD_MS;
    for (unsigned consults = 0; consults <= 1; consults++) {
        good_run_make();
        uint32_t leg = leg_at(-3000, 1000);
        uint32_t other = leg_at(500, consults == 1 ? end_ms - 1000 : 900);
        good_legs[other].call.v = 0x701;

        assert_int_equal(found_at(leg), consults == 1 ? LEDGER_LEFT_OUT : LEDGER_LOST);
    }
}

/* A set of outcomes has bits for only EXPECT_PARTIALS_MAX truncated records. */
TEST(test_ledger_faults__the_count_of_truncated_records_saturates_at_the_maximum)
{
    for (uint32_t partial = EXPECT_PARTIALS_MAX; partial < 40; partial++) {
        assert_int_equal(EXPECT_BIT(partial, 0), EXPECT_BIT(EXPECT_PARTIALS_MAX, 0));
        assert_int_equal(EXPECT_BIT(partial, 1), EXPECT_BIT(EXPECT_PARTIALS_MAX, 1));
    }
}

static void granted_at(struct proc_id side, int64_t epoch, int64_t at_ms)
{
    struct event *granted = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, T + at_ms * GOOD_MS);
    granted->peer = side;
    granted->value = epoch;
}

/* pga gives up before it is active, and pgb opens its monitors from 6 s to 12 s. Only one of them
 * reaches the phone before the leg ends. */
TEST(test_ledger_faults__of_two_granted_sides_one_may_find_a_leg_and_the_other_not)
{
    const struct {
        struct proc_id finder;
        int64_t found_ms;
        uint32_t partial, whole;
        enum ledger_class found;
    } cases[] = {{GOOD_PGB, 7000, 1, 1, LEDGER_SPLIT},
                 {GOOD_PGB, 7000, 2, 0, LEDGER_UNEXPLAINED},
                 {GOOD_PGB, 7000, 0, 1, LEDGER_UNEXPLAINED},
                 {GOOD_PGA, 3000, 2, 0, LEDGER_SPLIT},
                 {GOOD_PGA, 3000, 1, 1, LEDGER_UNEXPLAINED}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        second_fault("crash");
        good_run_event(EVENT_PROCESS_START, GOOD_PGB, T + 2000 * GOOD_MS);
        granted_at(GOOD_PGA, 3, 1000);
        good_run_event(EVENT_PG_STANDBY, GOOD_PGA, T + 6000 * GOOD_MS);
        granted_at(GOOD_PGB, 4, 6001);
        good_run_activates(GOOD_PGB, GOOD_SUB2, 4, T + 12000 * GOOD_MS);

        const uint32_t leg = leg_at(-3000, 9000);
        for (uint32_t k = 0; k < cases[i].partial; k++) {
            row_at(false, true, 1000);
        }
        for (uint32_t k = 0; k < cases[i].whole; k++) {
            row_at(false, false, 9500);
        }

        /* The last record is the finder's, under a PG epoch of its own. */
        struct event *tracked =
            good_run_event(EVENT_LEG_TRACKED, cases[i].finder, T + cases[i].found_ms * GOOD_MS);
        tracked->incarnation.v += proc_id_eq(cases[i].finder, GOOD_PGB); /* it started again */
        tracked->device = good_legs[leg].device;
        tracked->call = good_legs[leg].call;
        tracked->value = good_rows[good.rows_n - 1].key = INT64_C(9) << 36;
        assert_int_equal(found_at(leg), cases[i].found);
    }
}

/* Both sides are active from 1 s to 4 s, during the second leg of the phone in one call. */
TEST(test_ledger_faults__a_further_record_goes_to_the_leg_that_both_sides_saw)
{
    const struct {
        int64_t written_ms;
        uint32_t further, wrong;
    } cases[] = {{3600, 1, 0}, {3600, 2, 1}, {-2400, 1, 1}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        good_run_make();
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 1000 * GOOD_MS);
        good_run_event(EVENT_PG_STANDBY, GOOD_PGB, T + 4000 * GOOD_MS);

        leg_at(-6000, -3000);
        row_at(false, false, -2500);
        leg_at(2500, 3000);
        row_at(false, false, 3500);
        for (uint32_t k = 0; k < cases[i].further; k++) {
            row_at(false, false, cases[i].written_ms);
        }

        reconcile();
        assert_int_equal(ledger.by_class[LEDGER_DUPLICATE] + ledger.by_class[LEDGER_UNEXPLAINED],
                         cases[i].wrong);
        release();
    }
}

/* pga is granted, but its CTI Manager's node loses power before it becomes active. pga detects that
 * only when the node is back. */
TEST(test_ledger_faults__a_granted_side_sees_no_calls_once_its_node_is_down)
{
    for (unsigned blind = 0; blind <= 1; blind++) {
        second_fault("crash");
        good_run_event(EVENT_PROCESS_START, GOOD_PGB, T + 2000 * GOOD_MS);
        granted_at(GOOD_PGA, 3, 1000);
        if (blind == 1) {
            good_run_fault(EVENT_FAULT, GOOD_SUB1, "power", T + 2000 * GOOD_MS);
            good_run_event(EVENT_PROCESS_START, GOOD_SUB1, T + 2500 * GOOD_MS);
        }
        good_run_event(EVENT_PG_STANDBY, GOOD_PGA, T + 6000 * GOOD_MS);
        granted_at(GOOD_PGB, 4, 6001);
        good_run_activates(GOOD_PGB, GOOD_SUB2, 4, T + 12000 * GOOD_MS);

        uint32_t leg = leg_at(4500, 9000);
        row_at(false, false, 9500);
        assert_int_equal(found_at(leg), blind == 1 ? LEDGER_OK : LEDGER_UNEXPLAINED);
    }
}

/* A caller dials a route point whose node dies a moment later, so no PG side tracks the call. The
 * missing call record counts as lost if a different node died, or if the caller had waited for two
 * seconds. A much earlier hang does not explain it either. */
TEST(test_ledger_faults__a_call_to_a_route_point_as_its_node_dies_needs_no_record)
{
    enum { ITS_NODE, ANOTHER, LATER, OTHER_TROUBLE, CASES };
    for (unsigned c = 0; c < CASES; c++) {
        good_run_begin("quorum-lost");
        good_run_registers(GOOD_GATEWAY, GOOD_SUB1, 1, 1000 * GOOD_MS, 1);
        good_run_registers(GOOD_ROUTE_POINT,
                           c == ANOTHER || c == OTHER_TROUBLE ? GOOD_SUB1 : GOOD_SUB2, 1,
                           1100 * GOOD_MS, 2);
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", T);
        if (c == OTHER_TROUBLE) {
            good_run_fault(EVENT_FAULT, GOOD_PGB, "hang", T - 40000 * GOOD_MS);
            good_run_fault(EVENT_HEAL, GOOD_PGB, "hang", T - 38000 * GOOD_MS);
        }
        good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;

        uint32_t caller = caller_at(c == LATER ? -2000 : -1, 300, false);
        good_legs[caller].reason = REASON_NODE_LOST;
        reconcile();
        assert_int_equal(entry_of(caller)->found, c == ITS_NODE ? LEDGER_UNSEEN : LEDGER_LOST);
        release();
    }
}

TEST(test_ledger_faults__a_hang_up_just_before_a_crash_may_reach_only_the_pg)
{
    for (int64_t before_ms = 1; before_ms <= 5001; before_ms += 5000) {
        good_run_make();
        struct history_leg *caller = &good_legs[GOOD_LEG_KEPT + 1];
        caller->end_us = GOOD_FAULT - before_ms * GOOD_MS;
        caller->preserved = false;
        good_rows[GOOD_ROW_KEPT].partial = false;
        good_rows[GOOD_ROW_KEPT].at_us = GOOD_FAULT + 2 * GOOD_MS;

        reconcile();
        assert_int_equal(entry_of(GOOD_LEG_KEPT)->found,
                         before_ms == 1 ? LEDGER_OK : LEDGER_UNEXPLAINED);
        release();
    }
}

TEST(test_ledger_faults__a_call_may_begin_between_the_order_of_a_crash_and_the_crash)
{
    for (int64_t crash_ms = 1; crash_ms <= 31; crash_ms += 30) {
        good_run_begin("quorum-lost");
        good_run_registers(GOOD_GATEWAY, GOOD_SUB2, 1, 1000 * GOOD_MS, 1);
        good_run_registers(GOOD_ROUTE_POINT, GOOD_SUB1, 1, 1100 * GOOD_MS, 2);
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash callmanager", T);
        strcpy(good_run_event(EVENT_SERVICE_CRASH, GOOD_SUB2, T + crash_ms * GOOD_MS)->text,
               "callmanager");
        good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;

        uint32_t caller = caller_at(10, 60, false);
        good_legs[caller].reason = REASON_DROPPED_IN_SETUP;
        row_at(true, true, 40);
        assert_int_equal(found_at(caller), crash_ms > 10 ? LEDGER_TRUNCATED : LEDGER_UNEXPLAINED);
    }
}

TEST(test_ledger_faults__a_ring_at_a_sip_phones_old_node_may_leave_the_record_at_the_point)
{
    for (int moved = 0; moved < 2; moved++) {
        good_run_make();
        directory_make_sip(&good_topology, (struct device_id){7}, "desk");

        struct event *ring = good_run_event(EVENT_CALL_BEGIN, GOOD_SUB1, T + 3000 * GOOD_MS);
        ring->device.v = 7;
        ring->call.v = 0x700;
        ring->value = CALL_RANG;

        uint32_t caller = caller_at(0, 3070, false);
        good_legs[caller].reason = moved ? REASON_NOT_OWNER : REASON_ABANDONED;
        row_at(true, false, 3060);
        assert_int_equal(found_at(caller), moved ? LEDGER_OK : LEDGER_DUPLICATE);
    }
}

TEST(test_ledger_faults__a_node_that_missed_the_hang_up_offers_the_call_again)
{
    static const struct {
        int64_t hangs_up_ms;
        unsigned rows;
        enum ledger_class found;
    } cases[] = {{100, 2, LEDGER_SPLIT}, {100, 3, LEDGER_DUPLICATE}, {4000, 2, LEDGER_UNEXPLAINED}};

    for (size_t c = 0; c < sizeof cases / sizeof cases[0]; c++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "partition", T);
        good_run_fault(EVENT_HEAL, GOOD_SUB1, "partition", T + 2000 * GOOD_MS);

        uint32_t caller = caller_at(-3000, cases[c].hangs_up_ms, false);
        struct event *again = good_run_event(EVENT_ROUTE_REQUESTED, GOOD_PGB, T + 2050 * GOOD_MS);
        again->call = good_legs[caller].call;
        for (unsigned i = 0; i < cases[c].rows; i++) {
            row_at(true, true, i == 0 ? 900 : 2100 + i);
        }

        assert_int_equal(found_at(caller), cases[c].found);
    }
}

TEST(test_ledger_faults__overlapping_faults_explain_two_cuts_but_not_the_same_cut_twice)
{
    for (int64_t apart_ms = 0; apart_ms <= 500; apart_ms += 500) {
        switched();
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "partition", T + 100 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_SUB2, "partition", T + 3000 * GOOD_MS);
        const uint32_t leg = leg_at(-5000, 2000);

        row_at(false, true, 300);
        row_at(false, true, 300 + apart_ms);
        good_rows[good.rows_n - 1].key = good_rows[good.rows_n - 2].key + (64 << 8);
        assert_int_equal(found_at(leg), apart_ms == 0 ? LEDGER_DUPLICATE : LEDGER_SPLIT);
    }
}

TEST(test_ledger_faults__a_fault_off_the_way_of_a_leg_explains_no_second_cut)
{
    switched();
    good_run_fault(EVENT_FAULT, GOOD_ICMA, "power", T + 100 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_ICMA, "power", T + 3000 * GOOD_MS);
    const uint32_t leg = leg_at(-5000, 2000);

    row_at(false, true, 300);
    row_at(false, true, 800);
    good_rows[good.rows_n - 1].key = good_rows[good.rows_n - 2].key + (64 << 8);
    assert_int_equal(found_at(leg), LEDGER_UNEXPLAINED);
}

TEST(test_ledger_faults__only_a_dead_owner_lets_a_leg_outlive_its_hangup)
{
    const struct call_id call = {(uint64_t)GOOD_PUB.v << 56 | 0x700};
    for (int dead = 0; dead <= 1; dead++) {
        second_fault("crash");
        good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 2500 * GOOD_MS);
        if (dead) {
            good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", T);
        }

        const uint32_t leg = leg_at(-5000, 100);
        good_legs[leg].call = call;
        for (int second = 0; second <= 1; second++) {
            row_at(false, !second, second ? 4000 : 300);
            struct history_row *row = &good_rows[good.rows_n - 1];
            row->call = call;
            row->key += (int64_t)second << 36;
        }

        /* The first side is of release 1.0, so the prediction decides. */
        struct event *e = good_run_event(EVENT_LEG_TRACKED, GOOD_PGA, T + 2490 * GOOD_MS);
        e->call = call;
        e->device = good_legs[leg].device;
        e->value = good_rows[good.rows_n - 1].key;
        assert_int_equal(found_at(leg), dead ? LEDGER_SPLIT : LEDGER_DUPLICATE);
    }
}

/* Under `islands`, sub1 has a lossy link for 25 s. From `first_ms` on it loses sub2 three times. */
static void flapping(int64_t first_ms)
{
    good_run_make();
    good_topology.policies.partition = PARTITION_ISLANDS;
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "slow", T - 10000 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_SUB1, "slow", T + 15000 * GOOD_MS);

    for (int i = 0; i < 6; i++) {
        struct event *e = good_run_event(i % 2 == 0 ? EVENT_LINK_UP : EVENT_LINK_DOWN, GOOD_SUB1,
                                         T + (first_ms + 300 * i) * GOOD_MS);
        e->peer = GOOD_SUB2;
        snprintf(e->text, sizeof e->text, "sdl");
    }
}

TEST(test_ledger_faults__a_lossy_link_explains_truncated_records_only_by_its_lost_sessions)
{
    const struct {
        int64_t flaps_ms;
        bool point;
        int partials, wholes;
        bool passes;
    } cases[] = {
        {0, false, 5, 1, true},      {0, false, 6, 1, false},     {0, false, 1, 2, false},
        {0, true, 8, 1, true},       {0, true, 9, 1, false},      {-9000, false, 2, 1, true},
        {-9000, false, 3, 1, false}, {12000, false, 3, 1, false},
    };

    for (size_t c = 0; c < sizeof cases / sizeof cases[0]; c++) {
        flapping(cases[c].flaps_ms);
        const uint32_t leg = cases[c].point ? caller_at(0, 3000, false) : leg_at(0, 3000);
        for (int i = 0; i < cases[c].partials; i++) {
            row_at(cases[c].point, true, 300 + 200 * i);
        }
        for (int i = 0; i < cases[c].wholes; i++) {
            row_at(cases[c].point, false, 3100 + 200 * i);
        }

        const enum ledger_class found = found_at(leg);
        assert_int_equal(found == LEDGER_SPLIT, cases[c].passes);
        assert_int_equal(found == LEDGER_DUPLICATE || found == LEDGER_UNEXPLAINED,
                         !cases[c].passes);
    }
}
