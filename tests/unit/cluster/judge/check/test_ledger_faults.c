#include "tests/unit/cluster/judge/check/ledger_fixture.h"

#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/ledger/match.h"
#include "node/base/directory.h"

#include <string.h>

TEST(test_ledger_faults__wrapup_begins_when_the_last_call_of_the_phone_ends)
{
    for (unsigned consults = 0; consults <= 1; consults++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_PGB, "power", T + 10500 * GOOD_MS);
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

static void gets_route_point(struct proc_id node, uint32_t epoch, int64_t at_us)
{
    struct event *owner = good_run_event(EVENT_OWNER_CHANGED, node, at_us);
    owner->device.v = GOOD_ROUTE_POINT;
    owner->peer = node;
    owner->epoch = epoch;
}

TEST(test_ledger_faults__nor_does_one_whose_owner_has_restarted_and_not_registered_it_again)
{
    enum { NOT_YET, REPLAYED, IN_THE_CALL, BEFORE_THE_CALL, CASES };
    for (unsigned c = 0; c < CASES; c++) {
        good_run_make();
        gets_route_point(GOOD_SUB1, 4, T - 9000 * GOOD_MS);
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash", T);
        good_run_fault(EVENT_HEAL, GOOD_SUB1, "crash", T + 100 * GOOD_MS);
        good_run_event(EVENT_PROCESS_START, GOOD_SUB1, T + 100 * GOOD_MS);
        if (c != NOT_YET) {
            gets_route_point(GOOD_SUB1, c == REPLAYED ? 4 : 6,
                             T + (c == BEFORE_THE_CALL ? 1000 : 3000) * GOOD_MS);
        }

        const uint32_t caller = caller_at(1500, 6500, false);
        good_legs[caller].reason = REASON_ABANDONED;
        assert_int_equal(found_at(caller) == LEDGER_LOST, c >= IN_THE_CALL);
    }
}

TEST(test_ledger_faults__a_caller_may_leave_before_the_next_offer_to_the_restarted_owner)
{
    for (int64_t waited_ms = 40; waited_ms <= 60; waited_ms += 20) {
        good_run_make();
        gets_route_point(GOOD_SUB1, 4, T - 9000 * GOOD_MS);
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash", T);
        good_run_fault(EVENT_HEAL, GOOD_SUB1, "crash", T + 100 * GOOD_MS);
        good_run_event(EVENT_PROCESS_START, GOOD_SUB1, T + 100 * GOOD_MS);
        gets_route_point(GOOD_SUB1, 6, T + (6500 - waited_ms) * GOOD_MS);

        const uint32_t caller = caller_at(1500, 6500, false);
        good_legs[caller].reason = REASON_ABANDONED;
        assert_int_equal(found_at(caller) == LEDGER_LOST, waited_ms == 60);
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

/* The fleet is partitioned, so the agent's phone does not ring and the caller's hang-up is not
 * delivered. A routed call has its call record at the agent; a call that was not routed still
 * counts at the route point. */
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

        assert_int_equal(found_at(caller), given == 1 ? LEDGER_LEFT_OUT : LEDGER_UNSEEN);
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
        uint32_t records;
        bool explained;
    } cases[] = {{GOOD_SUB1, true, 2, true},
                 {GOOD_SUB1, false, 2, false},
                 {GOOD_SUB1, true, 3, false},
                 {GOOD_SUB2, true, 2, false},
                 {{0}, true, 2, false}};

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
        assert_int_equal(match_never_rang(&good, &good_rows[good.rows_n - 1]), cases[i].explained);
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
        assert_int_equal(found_at(leg), later == 1 ? LEDGER_UNSEEN : LEDGER_OK);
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

/* The agent's phone is at a node that hung, so it rings only after the caller has left. */
TEST(test_ledger_faults__a_ring_after_the_caller_left_keeps_the_route_point_record)
{
    for (unsigned late = 0; late <= 1; late++) {
        good_run_make();
        uint32_t caller = caller_at(-3000, 1000, false);
        leg_at(late == 1 ? 9000 : 900, 9001);
        row_at(true, false, 1000);

        assert_int_equal(found_at(caller), late == 1 ? LEDGER_OK : LEDGER_DUPLICATE);
    }
}

/* Two islands had served a device, and a node resets it long after the fault. */
TEST(test_ledger_faults__the_reset_of_a_duplicate_is_a_fault_only_for_the_call_that_it_ends)
{
    const struct {
        uint32_t device;
        int64_t at_ms;
        bool near_fault;
    } resets[] = {{7, 4000, true}, {GOOD_GATEWAY, 4000, true}, {8, 4000, false}, {7, 9000, false}};

    for (size_t i = 0; i < sizeof resets / sizeof resets[0]; i++) {
        good_run_make();
        good_topology.policies.partition = PARTITION_ISLANDS;
        caller_at(2000, 4000, true);
        const uint32_t leg = leg_at(3000, 4000);
        good_run_event(EVENT_DUPLICATE, GOOD_SUB1, T + resets[i].at_ms * GOOD_MS)->device.v =
            resets[i].device;

        reconcile();
        assert_int_equal(entry_of(leg)->near_fault, resets[i].near_fault);
        release();
    }
}

/* pub wakes, and rings the phone and resets it in one frame. A phone that had left pub earlier was
 * not rung by it. */
TEST(test_ledger_faults__the_hang_of_the_node_that_rang_a_phone_explains_an_unseen_leg)
{
    for (unsigned rang = 0; rang < 2; rang++) {
        good_run_make();
        struct event *registered = good_run_event(EVENT_REGISTERED, GOOD_FLEET, T);
        registered->device.v = 7;
        registered->peer = GOOD_PUB;
        registered->epoch = 4;
        good_run_fault(EVENT_FAULT, GOOD_PUB, "hang", T + 1000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_PUB, "hang", T + 3000 * GOOD_MS);

        const int64_t lost_us = T + (rang == 1 ? 3000 : 2999) * GOOD_MS;
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, lost_us)->device.v = 7;
        assert_int_equal(found_at(leg_at(3000, 3001)), rang == 1 ? LEDGER_UNSEEN : LEDGER_LOST);
    }
}
