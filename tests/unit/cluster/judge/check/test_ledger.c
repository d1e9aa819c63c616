#include "tests/unit/cluster/judge/check/ledger_fixture.h"

TEST(test_ledger__each_leg_of_a_good_run_gets_its_expected_class)
{
    good_run_make();
    reconcile();
    assert_true(ledger.conclusive);
    assert_int_equal(entry_of(GOOD_LEG_KEPT)->found, LEDGER_TRUNCATED);
    assert_int_equal(entry_of(GOOD_LEG_DONE)->found, LEDGER_OK);
    assert_int_equal(ledger.by_class[LEDGER_TRUNCATED], 2);
    assert_int_equal(ledger.by_class[LEDGER_OK], 3);
    assert_int_equal(ledger.by_class[LEDGER_UNSEEN], 1);
    assert_int_equal(ledger.by_class[LEDGER_LOST], 0);
    assert_int_equal(ledger.by_class[LEDGER_UNEXPLAINED], 0);
    release();
}

TEST(test_ledger__a_missing_record_is_lost)
{
    good_run_make();
    good_rows[GOOD_ROW_DONE] = good_rows[--good.rows_n];
    reconcile();
    assert_int_equal(entry_of(GOOD_LEG_DONE)->found, LEDGER_LOST);
    release();
}

TEST(test_ledger__a_record_missing_after_the_failure_is_lost)
{
    good_run_make();
    good_rows[GOOD_ROW_KEPT] = good_rows[--good.rows_n];
    reconcile();
    assert_int_equal(entry_of(GOOD_LEG_KEPT)->found, LEDGER_LOST);
    release();
}

TEST(test_ledger__a_second_record_of_an_undisturbed_leg_is_a_duplicate)
{
    good_run_make();
    good_rows[good.rows_n] = good_rows[GOOD_ROW_DONE];
    good_rows[good.rows_n++].key++;
    reconcile();
    assert_int_equal(entry_of(GOOD_LEG_DONE)->found, LEDGER_DUPLICATE);
    release();
}

TEST(test_ledger__a_record_that_matches_no_leg_is_unexplained)
{
    good_run_make();
    struct history_row *row = &good_rows[good.rows_n++];
    *row = good_rows[GOOD_ROW_DONE];
    row->call.v = 0xdead;
    snprintf(row->instrument, sizeof row->instrument, "1019");

    reconcile();
    assert_int_equal(ledger.by_class[LEDGER_UNEXPLAINED], 1);
    release();
}

TEST(test_ledger__a_truncated_record_without_a_failure_is_unexplained)
{
    good_run_make();
    good_legs[GOOD_LEG_DONE].begin_us = 10000 * GOOD_MS; /* long after the start */
    good_rows[GOOD_ROW_DONE].partial = true;
    reconcile();
    assert_int_equal(entry_of(GOOD_LEG_DONE)->found, LEDGER_UNEXPLAINED);
    release();
}

TEST(test_ledger__a_leg_that_the_new_pg_side_sees_again_is_split)
{
    good_run_make();
    /* The phone is registered at sub2, which stays up, so only the PG stops tracking the call. */
    for (size_t i = 0; i < good.events_n; i++) {
        struct event *e = &good_events[i];
        if (e->kind == EVENT_REGISTERED && e->device.v == 1 && e->epoch == 1) {
            e->peer = GOOD_SUB2;
        }
        if (e->kind == EVENT_DEVICE_LOST && e->device.v == 1) {
            e->kind = EVENT_LINK_UP;
        }
    }

    struct history_row *row = &good_rows[good.rows_n++];
    *row = good_rows[GOOD_ROW_KEPT];
    row->key = 77 << 16 | 1;
    row->partial = false;
    row->at_us = 29000 * GOOD_MS;

    reconcile();
    assert_int_equal(entry_of(GOOD_LEG_KEPT)->found, LEDGER_SPLIT);
    release();
}

TEST(test_ledger__a_leg_that_ends_while_monitors_open_may_have_a_record)
{
    good_run_make();
    /* The call at 1005 began after the fault, and ended while the new side opened its monitors. Its
     * phone was monitored early, so the call has a call record. */
    struct event *granted = good_run_find(EVENT_PG_GRANTED, GOOD_ICMA, GOOD_FAULT);
    assert_non_null(granted);
    granted->at.us = GOOD_FAULT + 200 * GOOD_MS;

    struct history_row *row = &good_rows[good.rows_n++];
    *row = good_rows[GOOD_ROW_DONE];
    row->key = 55 << 16;
    row->recovery_key = 9055;
    row->call.v = 0x105;
    row->at_us = GOOD_FAULT + 2000 * GOOD_MS;
    snprintf(row->instrument, sizeof row->instrument, "1005");

    reconcile();
    assert_int_equal(ledger.by_class[LEDGER_UNSEEN], 0);
    assert_int_equal(ledger.by_class[LEDGER_OK], 4);
    assert_int_equal(ledger.by_class[LEDGER_UNEXPLAINED], 0);
    release();
}

TEST(test_ledger__a_call_abandoned_in_the_queue_needs_its_record)
{
    good_run_make();
    struct history_leg *leg = &good_legs[good.legs_n++];
    *leg = (struct history_leg){.device = {GOOD_GATEWAY},
                                .call = {0x900},
                                .begin_us = 8000 * GOOD_MS,
                                .end_us = 11000 * GOOD_MS,
                                .reason = REASON_ABANDONED};
    snprintf(leg->to, sizeof leg->to, "80001");

    reconcile();
    assert_int_equal(ledger.by_class[LEDGER_LOST], 1);
    release();

    good_run_make();
    good_legs[good.legs_n++] = *leg;
    good_rows[good.rows_n++] = (struct history_row){
        .call = {0x900}, .key = 99 << 16, .at_us = 11000 * GOOD_MS, .disposition = 2};

    reconcile();
    assert_int_equal(ledger.by_class[LEDGER_LOST], 0);
    assert_int_equal(ledger.by_class[LEDGER_OK], 4);
    release();
}

/* How the run shows that the caller's number was forwarded. */
enum forward_sign { NO_FORWARD, NODE_SAYS_SO, OLD_NODE_HAS_IT };

static void show_forward(enum forward_sign sign, const char *number)
{
    struct event *e = good_run_event(EVENT_CALL_BEGIN, GOOD_FLEET, T - 47000 * GOOD_MS);
    e->device.v = GOOD_GATEWAY;
    e->call.v = 0x700;
    e->value = CALL_DIALLED;
    snprintf(e->text, sizeof e->text, "%s", number);

    if (sign == NODE_SAYS_SO) {
        good_run_event(EVENT_CALL_FORWARDED, GOOD_SUB2, T - 47000 * GOOD_MS)->call.v = 0x700;
    } else if (sign == OLD_NODE_HAS_IT) {
        e = good_run_event(EVENT_CONFIG_WRITTEN, GOOD_SUB2, T - 49000 * GOOD_MS);
        e->value = 100000;
        snprintf(e->text, sizeof e->text, "%s=80002", number);
    }
}

TEST(test_ledger__a_caller_whom_a_forward_took_past_the_route_point_needs_no_record)
{
    for (enum forward_sign sign = NO_FORWARD; sign <= OLD_NODE_HAS_IT; sign++) {
        good_run_make();
        (void)caller_at(-47000, -44000, false);
        show_forward(sign, "80001");

        reconcile();
        assert_int_equal(ledger.by_class[LEDGER_LOST], sign == NO_FORWARD);
        release();
    }
}

TEST(test_ledger__a_caller_whom_a_forward_took_to_a_route_point_may_have_a_record_there)
{
    for (enum forward_sign sign = NO_FORWARD; sign <= OLD_NODE_HAS_IT; sign++) {
        good_run_make();
        snprintf(good_legs[caller_at(-47000, -44000, false)].to, NUMBER_LEN, "1012");
        show_forward(sign, "1012");
        row_at(true, false, -44000);

        reconcile();
        assert_int_equal(ledger.by_class[LEDGER_UNEXPLAINED], sign == NO_FORWARD);
        release();
    }
}

TEST(test_ledger__a_forward_excuses_no_record_at_a_phone_that_never_rang)
{
    good_run_make();
    (void)caller_at(-47000, -44000, false);
    show_forward(NODE_SAYS_SO, "80001");
    row_at(false, false, -44000);

    reconcile();
    assert_int_equal(ledger.by_class[LEDGER_UNEXPLAINED], 1);
    release();
}

/* Remove the call record of the leg that ended before the fault, as if it never reached the
 * logger. */
static void never_came(void)
{
    const struct history_row *row = &good_rows[GOOD_ROW_DONE];
    for (size_t i = 0; i < good.events_n; i++) {
        struct event *e = &good_events[i];
        if (e->kind == EVENT_TCD_STORED && e->value2 == row->recovery_key) {
            e->kind = EVENT_LINK_UP;
        }
    }
    good_rows[GOOD_ROW_DONE] = good_rows[--good.rows_n];
}

TEST(test_ledger__a_leg_that_is_still_up_is_not_judged)
{
    good_run_make();
    good_legs[GOOD_LEG_DONE].open = true;
    never_came();
    reconcile();
    assert_int_equal(entry_of(GOOD_LEG_DONE)->found, LEDGER_LEFT_OUT);
    release();
}

static void ended_a_second_before_the_end(void)
{
    good_run_make();
    good_legs[GOOD_LEG_DONE].begin_us = GOOD_END - 9000 * GOOD_MS;
    good_legs[GOOD_LEG_DONE].end_us = GOOD_END - 1000 * GOOD_MS;
}

TEST(test_ledger__a_record_that_may_still_be_in_transit_is_not_judged)
{
    ended_a_second_before_the_end();
    never_came();
    reconcile();
    assert_int_equal(entry_of(GOOD_LEG_DONE)->found, LEDGER_LEFT_OUT);
    release();
}

TEST(test_ledger__a_stored_record_that_is_missing_is_lost_even_if_recent)
{
    ended_a_second_before_the_end();
    good_rows[GOOD_ROW_DONE] = good_rows[--good.rows_n];
    reconcile();
    assert_int_equal(entry_of(GOOD_LEG_DONE)->found, LEDGER_LOST);
    assert_int_equal(ledger.by_class[LEDGER_LOST], 1);
    release();
}

TEST(test_ledger__a_recent_missing_record_is_lost_once_all_records_are_delivered)
{
    ended_a_second_before_the_end();
    never_came();
    good.delivered_us = GOOD_END - 500 * GOOD_MS;
    reconcile();
    assert_int_equal(entry_of(GOOD_LEG_DONE)->found, LEDGER_LOST);
    release();
}

TEST(test_ledger__idle_time_before_the_verdict_counts_towards_a_records_deadline)
{
    ended_a_second_before_the_end();
    never_came();
    good.asked_us = GOOD_END + 60000 * GOOD_MS;
    reconcile();
    assert_int_equal(entry_of(GOOD_LEG_DONE)->found, LEDGER_LOST);
    release();
}

TEST(test_ledger__a_transferred_leg_is_found_by_phone_and_time)
{
    good_run_make();
    good_rows[GOOD_ROW_DONE].call.v = 0x777;
    reconcile();
    assert_int_equal(entry_of(GOOD_LEG_DONE)->found, LEDGER_OK);
    release();
}

TEST(test_ledger__a_killed_fleet_makes_the_ledger_inconclusive)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_FAULT, GOOD_GUEST, 50000 * GOOD_MS);
    e->peer = GOOD_FLEET;
    snprintf(e->text, sizeof e->text, "crash");

    reconcile();
    assert_false(ledger.conclusive);
    release();
}

TEST(test_ledger__a_caller_is_judged_only_after_the_call_log_delay)
{
    good_run_make();
    int64_t end_ms = (GOOD_END - T) / GOOD_MS;
    uint32_t caller = caller_at(-3000, end_ms - 5000, false);
    assert_int_equal(found_at(caller), LEDGER_LEFT_OUT);

    good_run_make();
    caller = caller_at(-3000, end_ms - 8000, false);
    assert_int_equal(found_at(caller), LEDGER_LOST);
}

TEST(test_ledger__a_record_is_left_out_while_its_call_log_line_is_pending)
{
    enum { IN_FLIGHT, JUST_OVER, LONG_OVER, NEVER_SEEN, CASES };
    static const enum ledger_class classes[CASES] = {LEDGER_LEFT_OUT, LEDGER_LEFT_OUT,
                                                     LEDGER_UNEXPLAINED, LEDGER_UNEXPLAINED};
    for (unsigned c = 0; c < CASES; c++) {
        switched();
        row_at(false, true, 500);
        if (c != NEVER_SEEN) {
            struct event *begin = good_run_event(EVENT_CALL_BEGIN, GOOD_FLEET, T - 3000 * GOOD_MS);
            begin->device.v = 7;
            begin->call.v = 0x700;
        }
        if (c == JUST_OVER || c == LONG_OVER) {
            int64_t end = c == JUST_OVER ? GOOD_END - 3000 * GOOD_MS : T + 2000 * GOOD_MS;
            struct event *over = good_run_event(EVENT_CALL_END, GOOD_FLEET, end);
            over->device.v = 7;
            over->call.v = 0x700;
        }

        assert_int_equal(found_at(UINT32_MAX), classes[c]);
    }
}

/* pga took over from the partitioned pgb, dies, and is granted control again. pgb has learned of
 * neither grant. */
TEST(test_ledger__a_partitioned_pg_side_keeps_writing_after_two_takeovers)
{
    second_fault("partition");
    good_run_fault(EVENT_HEAL, GOOD_PGB, "partition", T + 8000 * GOOD_MS);
    good_run_activates(GOOD_PGA, GOOD_SUB1, 3, T + 1000 * GOOD_MS);
    good_run_fault(EVENT_FAULT, GOOD_PGA, "crash", T + 2000 * GOOD_MS);
    good_run_event(EVENT_PROCESS_START, GOOD_PGA, T + 2500 * GOOD_MS);
    good_run_activates(GOOD_PGA, GOOD_SUB1, 4, T + 3000 * GOOD_MS);
    good_run_event(EVENT_PG_STANDBY, GOOD_PGB, T + 8500 * GOOD_MS);

    uint32_t leg = leg_at(4000, 6000);
    row_at(false, false, 6500);
    row_at(false, false, 6600);
    assert_int_equal(found_at(leg), LEDGER_SPLIT);
}

/* The call's CallManager was partitioned from the phone, so the PG tracked a leg that never
 * rang. */
TEST(test_ledger__a_record_of_a_leg_that_never_rang_needs_a_fault_to_explain_it)
{
    for (unsigned cut = 0; cut <= 1; cut++) {
        good_run_make();
        if (cut == 1) {
            good_run_fault(EVENT_FAULT, GOOD_SUB2, "partition", T - 500 * GOOD_MS);
            good_run_fault(EVENT_HEAL, GOOD_SUB2, "partition", T + 4000 * GOOD_MS);
        }
        good_run_event(EVENT_ROUTED, GOOD_PGB, T)->call.v = 0x700;
        row_at(false, true, 1000);

        assert_int_equal(found_at(UINT32_MAX), cut == 1 ? LEDGER_LEFT_OUT : LEDGER_UNEXPLAINED);
    }
}

/* Like the record of a route point, this one has no agent. But it does not describe the leg of the
 * caller who dialled its number. */
TEST(test_ledger__a_fault_explains_a_missed_ring_at_a_phone_whose_agent_is_logged_out)
{
    for (unsigned cut = 0; cut <= 1; cut++) {
        good_run_make();
        if (cut == 1) {
            good_run_fault(EVENT_FAULT, GOOD_SUB2, "partition", T - 500 * GOOD_MS);
            good_run_fault(EVENT_HEAL, GOOD_SUB2, "partition", T + 4000 * GOOD_MS);
        }

        struct event *dial = good_run_event(EVENT_CALL_BEGIN, GOOD_FLEET, T);
        dial->call.v = 0x700;
        dial->device.v = 8;
        snprintf(dial->text, sizeof dial->text, "1007");
        struct event *end = good_run_event(EVENT_CALL_END, GOOD_FLEET, T + 1000 * GOOD_MS);
        end->call = dial->call;
        end->device = dial->device;

        row_at(false, false, 1000);
        good_rows[good.rows_n - 1].agent.v = 0;
        assert_int_equal(found_at(UINT32_MAX), cut == 1 ? LEDGER_LEFT_OUT : LEDGER_UNEXPLAINED);
    }
}

/* The call is transferred away and back to the same agent. The first leg's late call record must
 * not go to the second leg. */
TEST(test_ledger__a_call_transferred_back_has_a_record_for_each_leg)
{
    good_run_make();
    uint32_t first = leg_at(0, 2000);
    uint32_t second = leg_at(4500, 9500);
    row_at(false, false, 5900);
    row_at(false, false, 13000);

    reconcile();
    assert_int_equal(entry_of(first)->found, LEDGER_OK);
    assert_int_equal(entry_of(second)->found, LEDGER_OK);
    release();
}

/* A call comes back to an agent who is still in wrap-up of its first leg when the PG switches. Two
 * call records are written then, both nearer to the end of the first leg than of the second. */
TEST(test_ledger__a_truncated_record_goes_to_the_leg_that_was_up_at_its_time)
{
    switched();
    uint32_t first = leg_at(-4000, -1200);
    uint32_t second = leg_at(-900, 9000);
    row_at(false, false, 10);
    row_at(false, true, 11);
    row_at(false, false, 9500);

    reconcile();
    assert_int_equal(entry_of(first)->found, LEDGER_OK);
    assert_int_equal(entry_of(second)->found, LEDGER_SPLIT);
    release();
}

/* The class of a leg with no record, whose agent is in wrap-up until `ready_us`; 0: to the end. */
static enum ledger_class class_in_wrapup(bool driven, int64_t ready_us)
{
    good_run_make();
    good_topology.cti.drives[0] = (struct topology_drive){.first = 5007, .count = 1};
    good_topology.cti.drives_n = driven ? 1 : 0;

    good_run_agents(GOOD_PGB, AGENT_STATE_WORK_READY, 5007, 5007, T + GOOD_MS);
    if (ready_us != 0) {
        good_run_agents(GOOD_PGB, AGENT_STATE_READY, 5007, 5007, ready_us);
    }
    return found_at(leg_at(-3000, 0));
}

TEST(test_ledger__a_record_is_not_due_while_a_client_keeps_its_agent_in_wrapup)
{
    assert_int_equal(class_in_wrapup(true, 0), LEDGER_LEFT_OUT);
    assert_int_equal(class_in_wrapup(true, GOOD_END - GOOD_MS), LEDGER_LEFT_OUT);
    assert_int_equal(class_in_wrapup(true, T + 1000 * GOOD_MS), LEDGER_LOST);
    assert_int_equal(class_in_wrapup(false, 0), LEDGER_LOST);
}
