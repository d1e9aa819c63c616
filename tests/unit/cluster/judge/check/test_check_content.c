/* What TCD-4 and AGT-3 excuse, and what they still catch. See also test_damage.c. */
#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "node/base/wiped.h"

#include "tests/unit/cluster/judge/check/outcomes_fixture.h"

/* -- TCD-4. -- */

/* Judge the first row as the one record of the first leg. */
static enum verdict content_of_row(void)
{
    struct ledger_entry entry = {.found = LEDGER_OK, .rows = (const uint32_t[]){0}, .rows_n = 1};
    const struct ledger ledger = {.entries = &entry, .entries_n = 1};
    result = (struct check_result){0};

    good_run_finish();
    good.ledger = &ledger;
    check_content_tcd_4(&good, &result);
    history_free(&good);
    return result.verdict;
}

/* A call that agent 5001 took, and a row of it that has the right times. */
static struct history_leg *recorded_talk(void)
{
    struct history_leg *leg = good_run_talk(5001, CALL, 15 * S, 30 * S);
    struct history_row *row = good_run_row(leg, 1, 30 * S);
    row->talk_s = 14;
    row->has_ani = true;
    memcpy(row->ani, leg->from, sizeof row->ani);
    return leg;
}

TEST(test_check_content__the_row_of_a_routed_call_has_its_type_and_the_key_of_the_router)
{
    enum { RIGHT, NO_KEY, OTHER_TYPE, OLD_FLEET, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        if (c != OLD_FLEET) {
            good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
        }
        (void)recorded_talk();
        dials(GOOD_GATEWAY, "80001", CALL, 15 * S - 100 * GOOD_MS);

        if (c == OTHER_TYPE) {
            good_rows[0].call_type = 6;
        } else if (c != RIGHT) {
            good_rows[0].router_key = 0;
        }
        assert_int_equal(content_of_row() == VERDICT_FAIL, c == NO_KEY || c == OTHER_TYPE);
    }
}

TEST(test_check_content__a_ring_that_the_agent_declines_is_unanswered_if_its_caller_waits_anew)
{
    enum { ABANDONED_RING = 3, RING_NO_ANSWER = 19 };
    for (int c = 0; c < 4; c++) {
        const bool returns = (c & 1) != 0;
        const bool is_unanswered = (c & 2) != 0;
        begin();
        good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
        struct history_leg *legs = recorded_talk();
        legs[0].answer_us = legs[1].answer_us = 0;
        legs[0].reason = REASON_HUNG_UP;
        dials(GOOD_GATEWAY, "80001", CALL, 15 * S - 100 * GOOD_MS);

        if (returns) {
            struct event *e = good_run_event(EVENT_CALL_RETURNED, GOOD_SUB1, 30 * S);
            e->device = legs[0].device;
            e->call.v = CALL;
        }
        good_rows[0].talk_s = 0;
        good_rows[0].disposition = is_unanswered ? RING_NO_ANSWER : ABANDONED_RING;
        assert_int_equal(content_of_row() == VERDICT_FAIL, returns != is_unanswered);
    }
}

TEST(test_check_content__the_date_of_a_row_may_differ_from_its_exact_time_only_by_rounding)
{
    static const int64_t errors_us[] = {-S, -GOOD_WALL, 3600 * S};
    for (size_t i = 0; i < sizeof errors_us / sizeof errors_us[0]; i++) {
        begin();
        (void)recorded_talk();
        good_rows[0].misdated_us = errors_us[i];
        assert_int_equal(content_of_row(), i == 0 ? VERDICT_PASS : VERDICT_FAIL);
    }
}

TEST(test_check_content__a_row_lacks_a_caller_only_if_a_sip_trunk_gave_no_number)
{
    enum { WITHHELD, JOINED, SHOWN, SIMULATED, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        struct history_leg *leg = recorded_talk();
        good_rows[0].ani[0] = '\0';
        if (c != SIMULATED) {
            good.legs_n--;
            trunk_logs(EVENT_CALL_BEGIN, CALL, 15 * S);
        }

        if (c == JOINED) {
            leg->moved_from.v = CALL + 1;
        } else if (c != SHOWN) {
            leg->from[0] = '\0';
        }
        assert_int_equal(content_of_row(), c <= JOINED ? VERDICT_PASS : VERDICT_FAIL);
    }
}

/* The caller dials 1012, and the row has 80001. */
TEST(test_check_content__a_row_has_another_number_only_if_a_node_may_have_followed_a_forward)
{
    enum { LOGGED, OLD_RELEASE, EVENTS_MISSING, NO_FORWARD, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        struct history_leg *caller = &recorded_talk()[1];
        snprintf(caller->to, sizeof caller->to, "1012");

        good.gaps = c == EVENTS_MISSING;
        if (c == LOGGED) {
            good_run_event(EVENT_CALL_FORWARDED, GOOD_SUB1, caller->begin_us)->call.v = CALL;
        } else if (c == OLD_RELEASE) {
            make_old();
        }
        assert_int_equal(content_of_row(), c == NO_FORWARD ? VERDICT_FAIL : VERDICT_PASS);
    }
}

/* A node that wakes from a hang shows the PG a leg whose row was cut long ago. */
TEST(test_check_content__a_leg_that_is_tracked_anew_has_a_row_without_its_past)
{
    for (uint32_t rows_n = 1; rows_n <= 2; rows_n++) {
        begin();
        const struct history_leg *leg = good_run_talk(5001, CALL, 15 * S, 30 * S);

        struct history_row *anew = good_run_row(leg, 2, 29 * S);
        anew->partial = true;
        anew->agent.v = anew->router_key = anew->duration_s = 0;

        struct history_row *cut = good_run_row(leg, 1, 23 * S);
        cut->partial = true;
        cut->talk_s = 7;

        good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", 20 * S);
        good_run_fault(EVENT_HEAL, GOOD_SUB1, "hang", 28 * S);

        struct ledger_entry entry = {
            .found = LEDGER_SPLIT, .rows = (const uint32_t[]){0, 1}, .rows_n = rows_n};
        const struct ledger ledger = {.entries = &entry, .entries_n = 1};
        result = (struct check_result){0};
        good_run_finish();
        good.ledger = &ledger;
        check_content_tcd_4(&good, &result);
        history_free(&good);

        assert_int_equal(result.verdict, rows_n == 1 ? VERDICT_FAIL : VERDICT_PASS);
    }
}

/* Both sides lose power during a call, and the one that returns finds a leg without an agent. */
TEST(test_check_content__a_row_lacks_its_agent_only_if_its_side_came_after_a_failure)
{
    for (int late = 0; late <= 1; late++) {
        begin();
        const struct history_leg *leg = good_run_talk(5001, CALL, 15 * S, 30 * S);
        struct history_row *row = good_run_row(leg, 1, 30 * S);
        row->agent.v = 0;

        good_run_fault(EVENT_FAULT, GOOD_PGA, "power", 20 * S);
        good_run_fault(EVENT_HEAL, GOOD_PGA, "power", 22 * S);
        struct event *tracked = good_run_event(EVENT_LEG_TRACKED, GOOD_PGA, late ? 23 * S : 15 * S);
        tracked->call = leg->call;
        tracked->device = leg->device;
        tracked->value = row->key;

        assert_int_equal(content_of_row(), late ? VERDICT_PASS : VERDICT_FAIL);
    }
}

TEST(test_check_content__a_lost_disk_does_not_excuse_a_shared_router_call_key)
{
    begin();
    for (uint32_t i = 0; i < 2; i++) {
        const struct history_leg *leg = good_run_talk(5001 + i, CALL + i, 15 * S, 30 * S);
        struct history_row *row = good_run_row(leg, 1 + i, 30 * S);
        row->router_key = 200;
        row->call_type = 2; /* routed */
        row->has_ani = true;
        snprintf(row->ani, sizeof row->ani, "555000%u", i);
    }
    struct event *start = good_run_event(EVENT_PROCESS_START, GOOD_ICMA, 10 * S);
    snprintf(start->text, sizeof start->text, WIPED_START_TEXT);

    const struct ledger ledger = {.entries = &(struct ledger_entry){0}};
    result = (struct check_result){0};
    good_run_finish();
    good.ledger = &ledger;
    check_content_tcd_4(&good, &result);
    history_free(&good);

    assert_int_equal(result.verdict, VERDICT_FAIL);
    assert_non_null(strstr(result.observed, "second caller"));
}

/* -- AGT-3. -- */

static void intends(bool works, int64_t at)
{
    at_phone(EVENT_AGENT_INTENT, 1, 0, at)->value2 = works;
}

static void desktop_shows(enum agent_state state, int64_t at)
{
    at_phone(EVENT_DESKTOP_STATE, 1, 0, at)->value2 = state;
}

TEST(test_check_content__an_agent_stays_away_only_by_order_or_by_policy)
{
    enum { BY_ITSELF, BY_ORDER, BY_POLICY };
    for (int why = BY_ITSELF; why <= BY_POLICY; why++) {
        begin();
        intends(true, 1);
        desktop_shows(AGENT_STATE_READY, 4 * S);
        desktop_shows(AGENT_STATE_LOGGED_OFF, 20 * S);
        if (why == BY_ORDER) {
            intends(false, 20 * S - 1);
        } else if (why == BY_POLICY) {
            good_topology.policies.login = LOGIN_MANUAL;
        }

        assert_int_equal(judged_by(check_queue_agt_3),
                         why == BY_ITSELF ? VERDICT_FAIL : VERDICT_PASS);
    }
}

TEST(test_check_content__a_later_caller_must_not_overtake_one_who_waits)
{
    for (int forgotten = 0; forgotten <= 1; forgotten++) {
        begin();
        dials(GOOD_GATEWAY, "80001", CALL, 10 * S);
        dials(GOOD_GATEWAY, "80001", CALL + 1, 14 * S);
        rings(1, CALL + 1, 18 * S);
        if (!forgotten) {
            rings(2, CALL, 17 * S);
        }

        assert_int_equal(judged_by(check_queue_agt_3), forgotten ? VERDICT_FAIL : VERDICT_PASS);
    }
}

static void router_answers(enum route how, int64_t at)
{
    struct event *e = good_run_event(EVENT_ROUTED, GOOD_ICMA, at);
    e->call.v = CALL;
    e->value2 = how;
}

TEST(test_check_content__a_caller_whom_a_phone_refuses_waits_anew)
{
    static const struct {
        int64_t offered, returned; /* 0: never */
        enum verdict verdict;
    } rows[] = {
        {16 * S, 16 * S + 1, VERDICT_PASS},
        {16 * S, 0, VERDICT_FAIL},          /* the router only says that it has found an agent */
        {0, 16 * S, VERDICT_FAIL},          /* no agent was tried */
        {25 * S, 25 * S + 1, VERDICT_FAIL}, /* overtaken before that */
    };

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        begin();
        dials(GOOD_GATEWAY, "80001", CALL, 10 * S);
        router_answers(ROUTE_QUEUED, 10 * S + 1);
        dials(GOOD_GATEWAY, "80001", CALL + 1, 14 * S);
        rings(1, CALL + 1, 18 * S);
        rings(2, CALL, 30 * S);

        if (rows[i].offered != 0) {
            router_answers(ROUTE_LABEL, rows[i].offered);
        }
        if (rows[i].returned != 0) {
            router_answers(ROUTE_QUEUED, rows[i].returned);
        }
        assert_int_equal(judged_by(check_queue_agt_3), rows[i].verdict);
    }
}
