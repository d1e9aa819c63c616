/* Every verb of `rehome phone` and `rehome agent` in every state, in a whole contact centre. */
#include "node/process/fleet_order.h"
#include "tests/unit/node/process/office.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

/* ---- Agents ---- */

enum agent_setup {
    CLOSED,       /* no side has the desktop open */
    OUT,          /* logged off */
    UNREGISTERED, /* logged off with LOGOUT_PHONE_LOST; the phone is not registered */
    PRESERVED,    /* the same, and the phone is in a preserved call */
    NOT_READY,
    READY,
    RESERVED, /* a routed call rings */
    TALKING,
    HELD,
    INITIATED, /* in a call that the agent dialled */
    WORK_READY,
    WORK_NOT_READY,
    AGENT_SETUPS
};

/* A new office in which agent 5001 is in the state `at`. The two other agents are not ready. */
static struct office *agent_in(enum agent_setup at)
{
    struct office *o = office_new();
    assert_int_equal(office_ask(o, 5002, AGENT_REQUEST_NOT_READY).reason, REASON_NONE);
    assert_int_equal(office_ask(o, 5003, AGENT_REQUEST_NOT_READY).reason, REASON_NONE);

    bool called = (at >= RESERVED && at <= HELD) || at == PRESERVED || at >= WORK_READY;
    if (called) {
        assert_int_equal(office_key(o, 1008, KEY_DIAL, "80001").reason, REASON_NONE);
        assert_int_equal(office_state(o, 5001), AGENT_STATE_RESERVED);
    }
    if (called && at != RESERVED) {
        assert_int_equal(office_key(o, 1001, KEY_ANSWER, "").reason, REASON_NONE);
    }

    switch (at) {
    case CLOSED:
        office_link(o, LINK_DESKTOP, OFFICE_FLEET, OFFICE_PG, false);
        return o;
    case OUT:
        assert_int_equal(office_ask(o, 5001, AGENT_REQUEST_LOGOUT).reason, REASON_NONE);
        return o;
    case UNREGISTERED:
        office_link(o, LINK_STATION, OFFICE_FLEET, OFFICE_SUB1, false);
        office_link(o, LINK_STATION, OFFICE_FLEET, OFFICE_SUB2, false);
        office_run(o, 6000);
        assert_int_equal(office_state(o, 5001), AGENT_STATE_LOGGED_OFF);
        return o;
    case PRESERVED:
        office_crash(o, OFFICE_SUB1);
        office_run(o, 1000);
        assert_int_equal(office_state(o, 5001), AGENT_STATE_LOGGED_OFF);
        return o;
    case NOT_READY:
        assert_int_equal(office_ask(o, 5001, AGENT_REQUEST_NOT_READY).reason, REASON_NONE);
        return o;
    case READY:
    case RESERVED:
    case TALKING:
        return o;
    case HELD:
        assert_int_equal(office_key(o, 1001, KEY_HOLD, "").reason, REASON_NONE);
        return o;
    case INITIATED:
        assert_int_equal(office_key(o, 1001, KEY_DIAL, "1007").reason, REASON_NONE);
        return o;
    case WORK_NOT_READY:
        assert_int_equal(office_ask(o, 5001, AGENT_REQUEST_NOT_READY).value, FLEET_ORDER_NOTED);
        assert_int_equal(office_key(o, 1001, KEY_HANGUP, "").reason, REASON_NONE);
        return o;
    case WORK_READY:
        assert_int_equal(office_key(o, 1001, KEY_HANGUP, "").reason, REASON_NONE);
        return o;
    case AGENT_SETUPS:
        break;
    }
    fail_msg("no such state");
    return o;
}

/* The expected answer to a request, and the agent's state afterwards. */
struct expected {
    enum reason reason;
    bool noted;
    enum agent_state after;
};

#define DONE(state)         {REASON_NONE, false, AGENT_STATE_##state}
#define NOTED(state)        {REASON_NONE, true, AGENT_STATE_##state}
#define REFUSED(why, state) {REASON_##why, false, AGENT_STATE_##state}

static const struct expected agents[AGENT_SETUPS][AGENT_REQUEST_COUNT] = {
    [CLOSED] = {[AGENT_REQUEST_LOGIN] = REFUSED(NOT_ACTIVE, READY),
                [AGENT_REQUEST_LOGOUT] = REFUSED(NOT_ACTIVE, READY),
                [AGENT_REQUEST_READY] = REFUSED(NOT_ACTIVE, READY),
                [AGENT_REQUEST_NOT_READY] = REFUSED(NOT_ACTIVE, READY),
                [AGENT_REQUEST_WRAPUP_DONE] = REFUSED(NOT_ACTIVE, READY)},
    [OUT] = {[AGENT_REQUEST_LOGIN] = DONE(NOT_READY),
             [AGENT_REQUEST_LOGOUT] = DONE(LOGGED_OFF),
             [AGENT_REQUEST_READY] = REFUSED(BAD_STATE, LOGGED_OFF),
             [AGENT_REQUEST_NOT_READY] = REFUSED(BAD_STATE, LOGGED_OFF),
             [AGENT_REQUEST_WRAPUP_DONE] = REFUSED(BAD_STATE, LOGGED_OFF)},
    [UNREGISTERED] = {[AGENT_REQUEST_LOGIN] = REFUSED(OUT_OF_SERVICE, LOGGED_OFF),
                      [AGENT_REQUEST_LOGOUT] = DONE(LOGGED_OFF),
                      [AGENT_REQUEST_READY] = REFUSED(BAD_STATE, LOGGED_OFF),
                      [AGENT_REQUEST_NOT_READY] = REFUSED(BAD_STATE, LOGGED_OFF),
                      [AGENT_REQUEST_WRAPUP_DONE] = REFUSED(BAD_STATE, LOGGED_OFF)},
    [PRESERVED] = {[AGENT_REQUEST_LOGIN] = REFUSED(OUT_OF_SERVICE, LOGGED_OFF),
                   [AGENT_REQUEST_LOGOUT] = DONE(LOGGED_OFF),
                   [AGENT_REQUEST_READY] = REFUSED(BAD_STATE, LOGGED_OFF),
                   [AGENT_REQUEST_NOT_READY] = REFUSED(BAD_STATE, LOGGED_OFF),
                   [AGENT_REQUEST_WRAPUP_DONE] = REFUSED(BAD_STATE, LOGGED_OFF)},
    [NOT_READY] = {[AGENT_REQUEST_LOGIN] = DONE(NOT_READY),
                   [AGENT_REQUEST_LOGOUT] = DONE(LOGGED_OFF),
                   [AGENT_REQUEST_READY] = DONE(READY),
                   [AGENT_REQUEST_NOT_READY] = DONE(NOT_READY),
                   [AGENT_REQUEST_WRAPUP_DONE] = REFUSED(BAD_STATE, NOT_READY)},
    [READY] = {[AGENT_REQUEST_LOGIN] = DONE(READY),
               [AGENT_REQUEST_LOGOUT] = DONE(LOGGED_OFF),
               [AGENT_REQUEST_READY] = DONE(READY),
               [AGENT_REQUEST_NOT_READY] = DONE(NOT_READY),
               [AGENT_REQUEST_WRAPUP_DONE] = REFUSED(BAD_STATE, READY)},
    [RESERVED] = {[AGENT_REQUEST_LOGIN] = DONE(RESERVED),
                  [AGENT_REQUEST_LOGOUT] = REFUSED(BAD_STATE, RESERVED),
                  [AGENT_REQUEST_READY] = NOTED(RESERVED),
                  [AGENT_REQUEST_NOT_READY] = NOTED(RESERVED),
                  [AGENT_REQUEST_WRAPUP_DONE] = REFUSED(BAD_STATE, RESERVED)},
    [TALKING] = {[AGENT_REQUEST_LOGIN] = DONE(TALKING),
                 [AGENT_REQUEST_LOGOUT] = REFUSED(BAD_STATE, TALKING),
                 [AGENT_REQUEST_READY] = NOTED(TALKING),
                 [AGENT_REQUEST_NOT_READY] = NOTED(TALKING),
                 [AGENT_REQUEST_WRAPUP_DONE] = REFUSED(BAD_STATE, TALKING)},
    [HELD] = {[AGENT_REQUEST_LOGIN] = DONE(HELD),
              [AGENT_REQUEST_LOGOUT] = REFUSED(BAD_STATE, HELD),
              [AGENT_REQUEST_READY] = NOTED(HELD),
              [AGENT_REQUEST_NOT_READY] = NOTED(HELD),
              [AGENT_REQUEST_WRAPUP_DONE] = REFUSED(BAD_STATE, HELD)},
    [INITIATED] = {[AGENT_REQUEST_LOGIN] = DONE(CALL_INITIATED),
                   [AGENT_REQUEST_LOGOUT] = REFUSED(BAD_STATE, CALL_INITIATED),
                   [AGENT_REQUEST_READY] = NOTED(CALL_INITIATED),
                   [AGENT_REQUEST_NOT_READY] = NOTED(CALL_INITIATED),
                   [AGENT_REQUEST_WRAPUP_DONE] = REFUSED(BAD_STATE, CALL_INITIATED)},
    [WORK_READY] = {[AGENT_REQUEST_LOGIN] = DONE(WORK_READY),
                    [AGENT_REQUEST_LOGOUT] = DONE(LOGGED_OFF),
                    [AGENT_REQUEST_READY] = DONE(READY),
                    [AGENT_REQUEST_NOT_READY] = DONE(NOT_READY),
                    [AGENT_REQUEST_WRAPUP_DONE] = DONE(READY)},
    [WORK_NOT_READY] = {[AGENT_REQUEST_LOGIN] = DONE(WORK_NOT_READY),
                        [AGENT_REQUEST_LOGOUT] = DONE(LOGGED_OFF),
                        [AGENT_REQUEST_READY] = DONE(READY),
                        [AGENT_REQUEST_NOT_READY] = DONE(NOT_READY),
                        [AGENT_REQUEST_WRAPUP_DONE] = DONE(NOT_READY)},
};

TEST(test_fleet_order__agent_requests_give_the_expected_result_in_each_state)
{
    for (int at = 0; at < AGENT_SETUPS; at++) {
        for (int request = 1; request < AGENT_REQUEST_COUNT; request++) {
            const struct expected *e = &agents[at][request];
            struct office *o = agent_in((enum agent_setup)at);
            struct msg_op_done d = office_ask(o, 5001, (enum agent_request)request);

            if (d.reason != e->reason || (d.value == FLEET_ORDER_NOTED) != e->noted ||
                office_state(o, 5001) != e->after) {
                fail_msg("state %d, %s: %s, noted %d, then %s", at,
                         agent_request_text((enum agent_request)request),
                         d.reason < REASON_COUNT ? reason_text((enum reason)d.reason) : "no answer",
                         (int)d.value, agent_state_text(office_state(o, 5001)));
            }
            /* Every refusal is explained. */
            assert_true(d.reason == REASON_NONE || d.text[0] != '\0');
            office_free(o);
        }
    }
}

TEST(test_fleet_order__not_ready_requested_during_a_call_takes_effect_after_it)
{
    static const enum agent_setup calls[] = {RESERVED, TALKING, HELD, INITIATED};
    for (size_t i = 0; i < sizeof calls / sizeof calls[0]; i++) {
        struct office *o = agent_in(calls[i]);
        struct msg_op_done d = office_ask(o, 5001, AGENT_REQUEST_NOT_READY);
        assert_int_equal(d.value, FLEET_ORDER_NOTED);
        assert_non_null(strstr(d.text, "not ready after the call"));

        if (calls[i] == RESERVED) {
            assert_int_equal(office_key(o, 1001, KEY_ANSWER, "").reason, REASON_NONE);
        }
        assert_int_equal(office_key(o, 1001, KEY_HANGUP, "").reason, REASON_NONE);

        if (calls[i] != INITIATED) {
            assert_int_equal(office_state(o, 5001), AGENT_STATE_WORK_NOT_READY);
            assert_int_equal(office_ask(o, 5001, AGENT_REQUEST_WRAPUP_DONE).reason, REASON_NONE);
        }
        assert_int_equal(office_state(o, 5001), AGENT_STATE_NOT_READY);

        office_run(o, 60000); /* the simulated agent does not go ready by itself */
        assert_int_equal(office_state(o, 5001), AGENT_STATE_NOT_READY);
        office_free(o);
    }
}

TEST(test_fleet_order__a_refused_logout_changes_nothing)
{
    struct office *o = agent_in(TALKING);
    assert_int_equal(office_ask(o, 5001, AGENT_REQUEST_LOGOUT).reason, REASON_BAD_STATE);

    assert_int_equal(office_key(o, 1001, KEY_HANGUP, "").reason, REASON_NONE);
    assert_int_equal(office_ask(o, 5001, AGENT_REQUEST_WRAPUP_DONE).reason, REASON_NONE);

    assert_int_equal(office_state(o, 5001), AGENT_STATE_READY);
    assert_int_equal(office_agent(o, 5001)->goal, AGENT_GOAL_WORK);
    office_free(o);
}

TEST(test_fleet_order__a_command_waits_until_the_desktop_is_open)
{
    struct office *o = agent_in(CLOSED);
    struct msg_op_command c = {
        .verb = OP_VERB_AGENT, .agent = {5001}, .request = AGENT_REQUEST_NOT_READY};
    struct msg_op_done d = office_order(o, &c, 1000);
    assert_int_equal(d.reason, REASON_COUNT); /* not answered yet */

    office_link(o, LINK_DESKTOP, OFFICE_FLEET, OFFICE_PG, true);
    office_run(o, 1000);
    assert_int_equal(office_state(o, 5001), AGENT_STATE_NOT_READY);
    /* The command has been answered, so its slot is free. */
    assert_int_equal(office_fleet(o)->waits[0].used, false);
    office_free(o);
}

TEST(test_fleet_order__a_request_lost_with_the_desktop_link_is_sent_again)
{
    struct office *o = agent_in(READY);
    struct msg_op_command c = {
        .verb = OP_VERB_AGENT, .agent = {5001}, .request = AGENT_REQUEST_NOT_READY};

    /* Drop the request in flight. */
    office_lose(o, LINK_DESKTOP);
    struct msg_op_done d = office_order(o, &c, 0);
    assert_int_equal(d.reason, REASON_COUNT);

    office_link(o, LINK_DESKTOP, OFFICE_FLEET, OFFICE_PG, false);
    office_link(o, LINK_DESKTOP, OFFICE_FLEET, OFFICE_PG, true);
    office_run(o, 1000);
    assert_int_equal(office_state(o, 5001), AGENT_STATE_NOT_READY);
    assert_int_equal(office_fleet(o)->waits[0].used, false);
    office_free(o);
}

TEST(test_fleet_order__a_command_without_effect_times_out)
{
    for (int64_t ms = 4999; ms <= 5000; ms++) {
        struct office *o = agent_in(READY);
        const struct msg_op_command c = {
            .verb = OP_VERB_AGENT, .agent = {5001}, .request = AGENT_REQUEST_NOT_READY};
        office_lose(o, LINK_DESKTOP);
        assert_int_equal(office_order(o, &c, ms).reason, ms < 5000 ? REASON_COUNT : REASON_TIMEOUT);
        office_free(o);
    }
}

TEST(test_fleet_order__a_no_wait_command_is_answered_at_once)
{
    struct office *o = agent_in(TALKING);
    struct msg_op_command c = {.verb = OP_VERB_AGENT,
                               .agent = {5001},
                               .request = AGENT_REQUEST_NOT_READY,
                               .value = FLEET_ORDER_NO_WAIT};
    assert_int_equal(office_order(o, &c, 0).reason, REASON_NONE);

    c = (struct msg_op_command){
        .verb = OP_VERB_PHONE, .key = KEY_HOLD, .number = "1001", .value = FLEET_ORDER_NO_WAIT};
    assert_int_equal(office_order(o, &c, 0).reason, REASON_NONE);

    office_run(o, 100);
    assert_int_equal(office_state(o, 5001), AGENT_STATE_HELD);
    office_free(o);
}

/* ---- Phones ---- */

enum phone_state {
    IDLE,
    NOT_REGISTERED,
    RINGBACK,
    QUEUED,
    RINGING,
    TALKS,
    HOLDS,
    IS_HELD,
    CONSULTS,       /* one call is held, and the consulted phone rings */
    CONSULTS_TALKS, /* one call is held, and the consultation is connected */
    CONFERS,
    IN_PRESERVED_CALL,
    PHONE_STATES
};

/* A new office in which phone 1007 is in the state `at`. The other parties are 1008 and 1006. */
static struct office *phone_in(enum phone_state at)
{
    struct office *o = office_new();
    if (at == NOT_REGISTERED) {
        office_link(o, LINK_STATION, OFFICE_FLEET, OFFICE_SUB1, false);
        office_link(o, LINK_STATION, OFFICE_FLEET, OFFICE_SUB2, false);
        return o;
    }

    if (at == QUEUED) {
        for (uint32_t i = 1; i <= OFFICE_AGENTS; i++) {
            assert_int_equal(office_ask(o, 5000 + i, AGENT_REQUEST_LOGOUT).reason, REASON_NONE);
        }
        assert_int_equal(office_key(o, 1007, KEY_DIAL, "80001").reason, REASON_NONE);
        return o;
    }
    if (at == RINGING) {
        assert_int_equal(office_key(o, 1008, KEY_DIAL, "1007").reason, REASON_NONE);
        return o;
    }

    if (at >= RINGBACK) {
        assert_int_equal(office_key(o, 1007, KEY_DIAL, "1008").reason, REASON_NONE);
    }
    if (at >= TALKS) {
        assert_int_equal(office_key(o, 1008, KEY_ANSWER, "").reason, REASON_NONE);
    }

    if (at == HOLDS) {
        assert_int_equal(office_key(o, 1007, KEY_HOLD, "").reason, REASON_NONE);
    } else if (at == IS_HELD) {
        assert_int_equal(office_key(o, 1008, KEY_HOLD, "").reason, REASON_NONE);
    } else if (at >= CONSULTS && at <= CONFERS) {
        assert_int_equal(office_key(o, 1007, KEY_CONFERENCE, "1006").reason, REASON_NONE);
    } else if (at == IN_PRESERVED_CALL) {
        office_crash(o, OFFICE_SUB1);
    }

    if (at == CONSULTS_TALKS || at == CONFERS) {
        assert_int_equal(office_key(o, 1006, KEY_ANSWER, "").reason, REASON_NONE);
    }
    if (at == CONFERS) {
        assert_int_equal(office_key(o, 1007, KEY_CONFERENCE_COMPLETE, "").reason, REASON_NONE);
    }
    return o;
}

static const enum key keys[] = {KEY_DIAL,           KEY_ANSWER,     KEY_HOLD,
                                KEY_RETRIEVE,       KEY_TRANSFER,   KEY_TRANSFER_COMPLETE,
                                KEY_TRANSFER_BLIND, KEY_CONFERENCE, KEY_CONFERENCE_COMPLETE,
                                KEY_HANGUP};

#define KEYS_N (sizeof keys / sizeof keys[0])
#define OK     REASON_NONE
#define BAD    REASON_BAD_STATE
#define NONE   REASON_NO_CALL
#define LIVE   REASON_PRESERVED

/* In the order of `keys`: dial, answer, hold, retrieve, transfer, complete, blind, conference,
 * join, hangup. */
static const enum reason phones[PHONE_STATES][KEYS_N] = {
    [IDLE] = {OK, NONE, NONE, NONE, NONE, NONE, NONE, NONE, NONE, NONE},
    [NOT_REGISTERED] = {REASON_OUT_OF_SERVICE, NONE, NONE, NONE, NONE, NONE, NONE, NONE, NONE,
                        NONE},
    [RINGBACK] = {REASON_BUSY, BAD, BAD, BAD, BAD, BAD, BAD, BAD, BAD, OK},
    [QUEUED] = {REASON_BUSY, BAD, BAD, BAD, BAD, BAD, BAD, BAD, BAD, OK},
    [RINGING] = {REASON_BUSY, OK, BAD, BAD, BAD, BAD, BAD, BAD, BAD, OK},
    [TALKS] = {REASON_BUSY, OK, OK, BAD, OK, BAD, OK, OK, BAD, OK},
    [HOLDS] = {REASON_BUSY, BAD, BAD, OK, OK, BAD, OK, OK, BAD, OK},
    [IS_HELD] = {REASON_BUSY, BAD, BAD, BAD, BAD, BAD, BAD, BAD, BAD, OK},
    [CONSULTS] = {REASON_BUSY, BAD, BAD, BAD, BAD, OK, BAD, BAD, BAD, OK},
    [CONSULTS_TALKS] = {REASON_BUSY, OK, OK, BAD, BAD, OK, BAD, BAD, OK, OK},
    [CONFERS] = {REASON_BUSY, OK, OK, BAD, BAD, BAD, BAD, BAD, BAD, OK},
    [IN_PRESERVED_CALL] = {REASON_BUSY, OK, LIVE, LIVE, LIVE, LIVE, LIVE, LIVE, LIVE, OK},
};

TEST(test_fleet_order__each_phone_key_has_the_expected_result_in_every_state)
{
    for (int at = 0; at < PHONE_STATES; at++) {
        for (size_t k = 0; k < KEYS_N; k++) {
            struct office *o = phone_in((enum phone_state)at);
            const struct phone *p = office_phone(o, 1007);
            bool needs_number = keys[k] == KEY_DIAL || keys[k] == KEY_TRANSFER ||
                                keys[k] == KEY_TRANSFER_BLIND || keys[k] == KEY_CONFERENCE;

            struct msg_op_done d = office_key(o, 1007, keys[k], needs_number ? "1005" : "");
            if (d.reason != phones[at][k]) {
                fail_msg("state %d, %s: %s %s", at, key_text(keys[k]),
                         d.reason < REASON_COUNT ? reason_text((enum reason)d.reason) : "no answer",
                         d.text);
            }

            if (keys[k] == KEY_HANGUP && d.reason == REASON_NONE && at != CONSULTS &&
                at != CONSULTS_TALKS) {
                assert_true(phone_idle(p));
            }
            office_free(o);
        }
    }
}

TEST(test_fleet_order__a_key_press_is_answered_only_after_its_effect)
{
    static const struct {
        enum phone_state at;
        enum key key;
        enum leg leg;
    } cases[] = {{RINGING, KEY_ANSWER, LEG_CONNECTED},
                 {TALKS, KEY_HOLD, LEG_HOLDING},
                 {HOLDS, KEY_RETRIEVE, LEG_CONNECTED},
                 {CONSULTS, KEY_TRANSFER_COMPLETE, LEG_IDLE},
                 {CONSULTS_TALKS, KEY_CONFERENCE_COMPLETE, LEG_CONNECTED},
                 {TALKS, KEY_TRANSFER_BLIND, LEG_IDLE}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct office *o = phone_in(cases[i].at);
        const char *to = cases[i].key == KEY_TRANSFER_BLIND ? "1005" : "";
        assert_int_equal(office_key(o, 1007, cases[i].key, to).reason, REASON_NONE);
        const struct call_leg *leg = phone_leg(office_phone(o, 1007));
        assert_int_equal(leg != NULL ? leg->state : LEG_IDLE, cases[i].leg);
        office_free(o);
    }
}

TEST(test_fleet_order__an_unreachable_number_is_refused_with_its_reason)
{
    static const struct {
        enum phone_state at;
        enum key key;
        const char *to;
        enum reason reason;
    } cases[] = {{IDLE, KEY_DIAL, "4711", REASON_UNKNOWN_NUMBER},
                 {IDLE, KEY_DIAL, "1007", REASON_BUSY},
                 {TALKS, KEY_TRANSFER, "4711", REASON_UNKNOWN_NUMBER},
                 {TALKS, KEY_TRANSFER, "1008", REASON_BUSY},
                 {TALKS, KEY_CONFERENCE, "1008", REASON_BUSY},
                 {TALKS, KEY_TRANSFER_BLIND, "4711", REASON_UNKNOWN_NUMBER},
                 {TALKS, KEY_TRANSFER, "", REASON_BAD_REQUEST}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct office *o = phone_in(cases[i].at);
        assert_int_equal(office_key(o, 1007, cases[i].key, cases[i].to).reason, cases[i].reason);
        office_free(o);
    }
}

TEST(test_fleet_order__a_refused_key_does_not_start_manual_control)
{
    struct office *o = phone_in(RINGBACK);
    assert_int_equal(office_key(o, 1008, KEY_HOLD, "").reason, REASON_BAD_STATE);
    assert_false(office_phone(o, 1008)->person.by_hand);
    assert_true(office_phone(o, 1007)->person.by_hand);
    office_free(o);
}

/* ---- Calls that stay ---- */

/* Long enough for any simulated user to answer, or to hang up. */
#define WHILE_MS 10000

static void let_stay(struct office *o, uint64_t call)
{
    struct msg_op_command c = {.verb = OP_VERB_PHONE};
    snprintf(c.text, sizeof c.text, "%llu", (unsigned long long)call);
    assert_int_equal(office_order(o, &c, 0).reason, REASON_NONE);
}

/* Its users answer within a second, talk for a few, and put every call on hold. */
static struct office *lively_office(void)
{
    struct office *o = office_new();
    struct topology_traffic *t = office_traffic(o);
    t->ring_mean = duration_ms(500);
    t->talk_mean = duration_ms(4000);
    t->hold_percent = 100;
    return o;
}

static bool is_connected(struct office *o, uint32_t phone)
{
    const struct call_leg *leg = phone_leg(office_phone(o, phone));
    return leg != NULL && leg->state == LEG_CONNECTED && leg->held_us == 0;
}

TEST(test_fleet_order__a_call_that_stays_outlasts_whoever_answers_and_its_node)
{
    static const struct {
        const char *to;
        uint32_t answers;
        int64_t told_after_ms;
    } rows[] = {{"80001", 1001, 0}, {"1002", 1002, 0}, {"1005", 1005, 0}, {"80001", 1001, 800}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct office *o = lively_office();
        const uint64_t call = office_key(o, 1008, KEY_DIAL, rows[i].to).value;
        office_run(o, rows[i].told_after_ms);
        let_stay(o, call);

        office_run(o, WHILE_MS);
        assert_true(is_connected(o, rows[i].answers));

        office_crash(o, OFFICE_SUB1);
        office_run(o, WHILE_MS);
        assert_true(is_connected(o, rows[i].answers) && is_connected(o, 1008));
        office_free(o);
    }
}

TEST(test_fleet_order__a_call_stays_after_the_queue_and_a_transfer_but_the_next_one_does_not)
{
    struct office *o = lively_office();
    for (uint32_t agent = 5001; agent <= 5003; agent++) {
        assert_int_equal(office_ask(o, agent, AGENT_REQUEST_NOT_READY).reason, REASON_NONE);
    }
    let_stay(o, office_key(o, 1008, KEY_DIAL, "80001").value);
    office_run(o, WHILE_MS);

    assert_int_equal(office_ask(o, 5001, AGENT_REQUEST_READY).reason, REASON_NONE);
    office_run(o, WHILE_MS);
    assert_true(is_connected(o, 1001));

    assert_int_equal(office_key(o, 1001, KEY_TRANSFER, "1002").reason, REASON_NONE);
    office_run(o, 800);
    assert_int_equal(office_key(o, 1001, KEY_TRANSFER_COMPLETE, "").reason, REASON_NONE);
    office_run(o, WHILE_MS);
    assert_true(is_connected(o, 1002));

    assert_int_equal(office_key(o, 1008, KEY_HANGUP, "").reason, REASON_NONE);
    assert_int_equal(office_key(o, 1008, KEY_DIAL, "1003").reason, REASON_NONE);
    office_run(o, WHILE_MS);
    assert_true(phone_idle(office_phone(o, 1008)));
    office_free(o);
}
