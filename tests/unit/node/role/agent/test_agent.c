#include "node/role/agent/agent.h"

#include "tests/unit/support/fake_world.h"
#include "tests/unit/unit.h"

#include <string.h>

#define CALL  ((struct call_id){7})
#define CALL2 ((struct call_id){8})

static struct topology topology;
static struct fake_world w;
static struct agent_env agent_env;
static struct agent a;
static struct msg m;
static enum key keys[32];
static uint32_t keys_n;
static enum reason key_answer;
static char wrapup[64];

static enum reason on_key(void *, struct device_id, enum key key, const char *)
{
    assert_true(keys_n < 32);
    keys[keys_n++] = key;
    return key_answer;
}

static void on_wrapup(void *, struct device_id, struct call_id, const char *text)
{
    strcpy(wrapup, text);
}

static struct instant at(int64_t ms)
{
    return (struct instant){ms * 1000};
}

static void setup(void)
{
    fake_world_topology(&topology, 10, 4);
    fake_world_init(&w);

    memset(&agent_env, 0, sizeof agent_env);
    agent_env.topology = &topology;
    agent_env.world = &w.world;
    agent_env.key = on_key;
    agent_env.wrapup = on_wrapup;

    keys_n = 0;
    key_answer = REASON_NONE;
    wrapup[0] = '\0';

    agent_init(&a, &agent_env, 0);
    agent_start(&a, &agent_env, at(0));
}

static void link(struct proc_id side, int64_t ms, bool up)
{
    agent_env.up[side.v] = up;
    if (up) {
        agent_link_up(&a, &agent_env, at(ms), side);
    } else {
        agent_link_down(&a, &agent_env, at(ms), side);
    }
}

static void opened(struct proc_id side, int64_t ms, enum reason reason, enum agent_state state,
                   bool in_service)
{
    m.kind = MSG_DESKTOP_OPENED;
    m.desktop_opened = (struct msg_desktop_opened){
        .agent = a.id, .reason = reason, .state = state, .in_service = in_service};
    agent_message(&a, &agent_env, at(ms), side, &m);
}

static void report_state(struct proc_id side, int64_t ms, enum agent_state state, uint32_t code,
                         bool in_service)
{
    m.kind = MSG_DESKTOP_AGENT;
    m.desktop_agent = (struct msg_desktop_agent){
        .agent = a.id, .state = state, .reason_code = code, .in_service = in_service};
    agent_message(&a, &agent_env, at(ms), side, &m);
}

/* Advance the time to `ms`. Returns the next unread message of this kind, or NULL. */
static const struct fake_sent *run_until(int64_t ms, enum msg_kind kind)
{
    for (int i = 0; i < 100 && agent_deadline(&a).us <= at(ms).us; i++) {
        agent_tick(&a, &agent_env, agent_deadline(&a));
    }
    return fake_world_next_of(&w, kind);
}

static void working(void)
{
    setup();
    link(FAKE_PGA, 1, true);
    link(FAKE_PGB, 1, true);
    opened(FAKE_PGA, 2, REASON_NONE, AGENT_STATE_READY, true);
    fake_world_forget(&w);
}

static void phone(int64_t ms, struct call_id call, enum leg state, bool incoming)
{
    agent_phone(&a, &agent_env, at(ms), call, state, incoming, state == LEG_ENDED);
}

TEST(test_agent__opens_the_desktop_logs_in_and_goes_ready)
{
    setup();

    link(FAKE_PGA, 1, true);
    assert_int_equal(fake_world_next(&w)->kind, MSG_DESKTOP_OPEN);

    opened(FAKE_PGA, 2, REASON_NONE, AGENT_STATE_LOGGED_OFF, true);
    const struct fake_sent *s = run_until(1000, MSG_DESKTOP_REQUEST);
    assert_non_null(s);
    assert_int_equal(s->request.request, AGENT_REQUEST_LOGIN);
    assert_int_equal(s->request.device.v, 1);

    report_state(FAKE_PGA, 1001, AGENT_STATE_NOT_READY, 0, true);
    s = run_until(2000, MSG_DESKTOP_REQUEST);
    assert_non_null(s);
    assert_int_equal(s->request.request, AGENT_REQUEST_READY);

    report_state(FAKE_PGA, 2001, AGENT_STATE_READY, 0, true);
    assert_null(run_until(60000, MSG_DESKTOP_REQUEST));
}

TEST(test_agent__after_an_unanswered_call_it_stays_not_ready_for_a_while)
{
    setup();
    link(FAKE_PGA, 1, true);
    opened(FAKE_PGA, 2, REASON_NONE, AGENT_STATE_RESERVED, true);

    report_state(FAKE_PGA, 1000, AGENT_STATE_NOT_READY, 32767, true);
    assert_null(run_until(5900, MSG_DESKTOP_REQUEST));
    assert_non_null(run_until(6100, MSG_DESKTOP_REQUEST));
}

TEST(test_agent__after_a_routed_call_found_its_phone_busy_it_does_not_go_ready_at_once)
{
    setup();
    link(FAKE_PGA, 1, true);
    opened(FAKE_PGA, 2, REASON_NONE, AGENT_STATE_RESERVED, true);

    report_state(FAKE_PGA, 1000, AGENT_STATE_NOT_READY, 50005, true);
    assert_null(run_until(2900, MSG_DESKTOP_REQUEST));
    assert_non_null(run_until(3100, MSG_DESKTOP_REQUEST));
}

/* conforms: 52 */
TEST(test_agent__tries_the_other_side_when_this_one_is_not_active)
{
    setup();
    link(FAKE_PGA, 1, true);
    link(FAKE_PGB, 1, true);
    assert_int_equal(fake_world_next(&w)->peer.v, FAKE_PGA.v);

    opened(FAKE_PGA, 2, REASON_NOT_ACTIVE, AGENT_STATE_LOGGED_OFF, false);
    const struct fake_sent *s = run_until(1000, MSG_DESKTOP_OPEN);
    assert_non_null(s);
    assert_int_equal(s->peer.v, FAKE_PGB.v);
}

/* conforms: 49, 50 */
TEST(test_agent__moves_to_the_other_side_when_closed_and_keeps_its_state)
{
    working();

    m.kind = MSG_DESKTOP_CLOSED;
    m.desktop_closed = (struct msg_desktop_closed){.agent = a.id, .reason = REASON_NOT_ACTIVE};
    agent_message(&a, &agent_env, at(100), FAKE_PGA, &m);

    const struct fake_sent *s = run_until(1000, MSG_DESKTOP_OPEN);
    assert_non_null(s);
    assert_int_equal(s->peer.v, FAKE_PGB.v);

    opened(FAKE_PGB, 1001, REASON_NONE, AGENT_STATE_READY, true);
    assert_null(run_until(60000, MSG_DESKTOP_REQUEST));
}

/* conforms: 49, 51 */
TEST(test_agent__moves_to_the_other_side_when_the_link_is_down)
{
    working();

    link(FAKE_PGA, 100, false);
    const struct fake_sent *s = run_until(1000, MSG_DESKTOP_OPEN);
    assert_non_null(s);
    assert_int_equal(s->peer.v, FAKE_PGB.v);
}

TEST(test_agent__after_a_lost_phone_it_logs_in_once_the_phone_is_in_service)
{
    working();

    report_state(FAKE_PGA, 100, AGENT_STATE_LOGGED_OFF, 50003, false);
    assert_null(run_until(30000, MSG_DESKTOP_REQUEST));
    assert_int_equal(a.reason_code, 50003);

    report_state(FAKE_PGA, 30001, AGENT_STATE_LOGGED_OFF, 50003, true);
    const struct fake_sent *s = run_until(31000, MSG_DESKTOP_REQUEST);
    assert_non_null(s);
    assert_int_equal(s->request.request, AGENT_REQUEST_LOGIN);
}

TEST(test_agent__under_manual_login_it_stays_logged_out_after_a_lost_phone)
{
    working();
    topology.policies.login = LOGIN_MANUAL;

    report_state(FAKE_PGA, 100, AGENT_STATE_LOGGED_OFF, 50003, false);
    report_state(FAKE_PGA, 200, AGENT_STATE_LOGGED_OFF, 50003, true);
    assert_null(run_until(60000, MSG_DESKTOP_REQUEST));

    bool asked = false;
    assert_int_equal(agent_request(&a, &agent_env, at(60000), AGENT_REQUEST_LOGIN, &asked),
                     REASON_NONE);
    assert_true(asked);
}

/* The other PG side logged the agent out, and reports the reason code in desktop_opened. */
TEST(test_agent__manual_login_also_applies_to_a_logout_at_the_other_side)
{
    working();
    topology.policies.login = LOGIN_MANUAL;

    link(FAKE_PGB, 100, true);
    link(FAKE_PGA, 200, false);
    assert_non_null(run_until(800, MSG_DESKTOP_OPEN));

    m.kind = MSG_DESKTOP_OPENED;
    m.desktop_opened = (struct msg_desktop_opened){
        .agent = a.id, .state = AGENT_STATE_LOGGED_OFF, .reason_code = 50003, .in_service = true};
    agent_message(&a, &agent_env, at(900), FAKE_PGB, &m);
    assert_null(run_until(60000, MSG_DESKTOP_REQUEST));
}

/* The phone is lost at 100 ms and back at `back_ms`. Tries are due at 2.1, 4.1 and 6.1 s. */
static void lose_phone_under_retry(int64_t back_ms)
{
    working();
    topology.policies.login = LOGIN_RETRY;
    report_state(FAKE_PGA, 100, AGENT_STATE_LOGGED_OFF, 50003, false);
    assert_null(run_until(back_ms, MSG_DESKTOP_REQUEST));
    report_state(FAKE_PGA, back_ms, AGENT_STATE_LOGGED_OFF, 50003, true);
}

TEST(test_agent__under_retry_it_logs_in_only_at_the_next_try)
{
    lose_phone_under_retry(4200);
    assert_null(run_until(6099, MSG_DESKTOP_REQUEST));
    assert_int_equal(run_until(6100, MSG_DESKTOP_REQUEST)->request.request, AGENT_REQUEST_LOGIN);

    report_state(FAKE_PGA, 6110, AGENT_STATE_NOT_READY, 0, true);
    assert_int_equal(run_until(6400, MSG_DESKTOP_REQUEST)->request.request, AGENT_REQUEST_READY);
}

TEST(test_agent__under_retry_it_stays_logged_out_after_the_last_try)
{
    lose_phone_under_retry(6200);
    assert_null(run_until(60000, MSG_DESKTOP_REQUEST));
}

TEST(test_agent__after_a_planned_switch_it_waits_at_the_other_side)
{
    working();
    m.kind = MSG_DESKTOP_CLOSED;
    m.desktop_closed = (struct msg_desktop_closed){.agent = a.id, .reason = REASON_PLANNED};
    agent_message(&a, &agent_env, at(100), FAKE_PGA, &m);
    assert_int_equal(run_until(100, MSG_DESKTOP_OPEN)->peer.v, FAKE_PGB.v);

    opened(FAKE_PGB, 101, REASON_NOT_ACTIVE, AGENT_STATE_LOGGED_OFF, false);
    assert_int_equal(run_until(120, MSG_DESKTOP_OPEN)->peer.v, FAKE_PGB.v);
}

TEST(test_agent__it_prefers_the_desktop_server_in_its_own_place)
{
    setup();
    const struct proc_id east = {(uint16_t)(topology.procs_n + 1)};
    const struct proc_id west = {(uint16_t)(topology.procs_n + 2)};
    topology.procs[topology.procs_n++] =
        (struct topology_proc){.kind = PROC_DESKTOP, .pair = 5000, .place = "East"};
    topology.procs[topology.procs_n++] =
        (struct topology_proc){.kind = PROC_DESKTOP, .pair = 5000, .place = "West"};
    strcpy(topology.procs[FAKE_FLEET.v - 1].place, "West");
    agent_init(&a, &agent_env, 0);

    link(east, 1, true);
    link(west, 1, true);
    opened(east, 2, REASON_NOT_ACTIVE, AGENT_STATE_LOGGED_OFF, false);
    fake_world_forget(&w);
    assert_int_equal(run_until(600, MSG_DESKTOP_OPEN)->peer.v, west.v);

    opened(west, 601, REASON_NOT_ACTIVE, AGENT_STATE_LOGGED_OFF, false);
    assert_int_equal(run_until(1200, MSG_DESKTOP_OPEN)->peer.v, west.v);

    opened(west, 1201, REASON_NONE, AGENT_STATE_READY, true);
    link(west, 1300, false);
    assert_int_equal(run_until(1900, MSG_DESKTOP_OPEN)->peer.v, east.v);
}

TEST(test_agent__a_refused_login_is_retried)
{
    setup();
    link(FAKE_PGA, 1, true);
    opened(FAKE_PGA, 2, REASON_NONE, AGENT_STATE_LOGGED_OFF, true);
    assert_non_null(run_until(500, MSG_DESKTOP_REQUEST));

    m.kind = MSG_DESKTOP_RESULT;
    m.desktop_result = (struct msg_desktop_result){
        .agent = a.id, .request = AGENT_REQUEST_LOGIN, .reason = REASON_OUT_OF_SERVICE};
    agent_message(&a, &agent_env, at(501), FAKE_PGA, &m);
    assert_non_null(run_until(2000, MSG_DESKTOP_REQUEST));
}

TEST(test_agent__goes_ready_at_once_if_the_state_precedes_the_login_result)
{
    setup();
    link(FAKE_PGA, 1, true);
    opened(FAKE_PGA, 2, REASON_NONE, AGENT_STATE_LOGGED_OFF, true);
    assert_non_null(run_until(500, MSG_DESKTOP_REQUEST));

    report_state(FAKE_PGA, 501, AGENT_STATE_NOT_READY, 0, true);
    m.kind = MSG_DESKTOP_RESULT;
    m.desktop_result = (struct msg_desktop_result){.agent = a.id, .request = AGENT_REQUEST_LOGIN};
    agent_message(&a, &agent_env, at(502), FAKE_PGA, &m);

    const struct fake_sent *s = run_until(800, MSG_DESKTOP_REQUEST);
    assert_non_null(s);
    assert_int_equal(s->request.request, AGENT_REQUEST_READY);
}

TEST(test_agent__answers_talks_hangs_up_and_enters_wrapup)
{
    working();

    phone(100, CALL, LEG_RINGING, true);
    (void)run_until(2000, MSG_DESKTOP_REQUEST);
    assert_int_equal(keys_n, 1);
    assert_int_equal(keys[0], KEY_ANSWER);

    phone(2000, CALL, LEG_CONNECTED, true);
    (void)run_until(12000, MSG_DESKTOP_REQUEST);
    assert_int_equal(keys[keys_n - 1], KEY_HANGUP);

    phone(12000, CALL, LEG_ENDED, true);
    report_state(FAKE_PGA, 12010, AGENT_STATE_WORK_READY, 0, true);
    const struct fake_sent *s = run_until(20000, MSG_DESKTOP_WRAPUP);
    assert_non_null(s);
    assert_string_equal(s->wrapup.text, "W5001-1");
    assert_true(call_id_eq(s->wrapup.call, CALL));
    assert_string_equal(wrapup, "W5001-1");

    s = fake_world_next_of(&w, MSG_DESKTOP_REQUEST);
    assert_non_null(s);
    assert_int_equal(s->request.request, AGENT_REQUEST_WRAPUP_DONE);
    assert_int_equal(fake_world_events(&w, EVENT_WRAPUP_ENTERED), 1);
}

TEST(test_agent__enters_the_wrapup_of_a_preserved_call_once_it_has_logged_in_again)
{
    working();
    phone(100, CALL, LEG_RINGING, true);
    phone(200, CALL, LEG_CONNECTED, true);
    report_state(FAKE_PGA, 300, AGENT_STATE_LOGGED_OFF, 50003, false);
    phone(400, CALL, LEG_ENDED, true);
    report_state(FAKE_PGA, 500, AGENT_STATE_LOGGED_OFF, 50003, true);
    assert_null(run_until(1000, MSG_DESKTOP_WRAPUP));

    report_state(FAKE_PGA, 1001, AGENT_STATE_NOT_READY, 0, true);
    const struct fake_sent *s = fake_world_next_of(&w, MSG_DESKTOP_WRAPUP);
    assert_non_null(s);
    assert_true(call_id_eq(s->wrapup.call, CALL));
    assert_string_equal(wrapup, s->wrapup.text);

    report_state(FAKE_PGA, 1500, AGENT_STATE_READY, 0, true);
    assert_null(run_until(20000, MSG_DESKTOP_WRAPUP));
}

/* Without a switch, the wrap-up was ended on purpose. */
TEST(test_agent__enters_the_data_of_an_unfinished_wrapup_only_after_a_switch)
{
    for (int switched = 0; switched < 2; switched++) {
        working();
        phone(100, CALL, LEG_RINGING, true);
        phone(200, CALL, LEG_CONNECTED, true);
        phone(300, CALL, LEG_ENDED, true);
        report_state(FAKE_PGA, 310, AGENT_STATE_WORK_READY, 0, true);

        if (switched) {
            link(FAKE_PGA, 320, false);
            assert_non_null(run_until(1000, MSG_DESKTOP_OPEN));
            opened(FAKE_PGB, 1001, REASON_NONE, AGENT_STATE_READY, true);
        } else {
            report_state(FAKE_PGA, 320, AGENT_STATE_READY, 0, true);
        }
        assert_int_equal(run_until(20000, MSG_DESKTOP_WRAPUP) != NULL, switched);
    }
}

TEST(test_agent__holds_and_retrieves_the_call)
{
    working();
    topology.traffic.hold_percent = 100;
    phone(100, CALL, LEG_CONNECTED, true);
    assert_int_equal(a.plan, AGENT_PLAN_HOLD);

    bool held = false;
    for (int64_t ms = 100; ms < 20000 && call_id_some(a.call); ms += 10) {
        while (agent_deadline(&a).us <= at(ms).us) {
            agent_tick(&a, &agent_env, at(ms));
        }

        const struct fake_sent *s = fake_world_next_of(&w, MSG_DESKTOP_CONTROL);
        enum key key = KEY_NONE;
        if (s != NULL) {
            key = (enum key)s->control.key;
        } else if (keys_n > 0) {
            key = keys[0];
        }
        keys_n = 0;

        if (key == KEY_HOLD) {
            held = true;
            phone(ms, CALL, LEG_HOLDING, true);
        } else if (key == KEY_RETRIEVE) {
            phone(ms, CALL, LEG_CONNECTED, true);
        } else if (key == KEY_HANGUP) {
            phone(ms, CALL, LEG_ENDED, true);
        }
    }

    assert_true(held);
    assert_false(call_id_some(a.call));
}

TEST(test_agent__completes_a_transfer_when_the_colleague_answers)
{
    working();
    phone(100, CALL, LEG_CONNECTED, true);
    a.plan = AGENT_PLAN_TRANSFER;
    a.phone_at = at(1000);

    agent_tick(&a, &agent_env, at(1000));
    assert_int_equal(keys[0], KEY_TRANSFER);

    phone(1001, CALL, LEG_HOLDING, true);
    phone(1002, CALL2, LEG_DIALING, false);
    phone(1003, CALL2, LEG_RINGBACK, false);
    phone(1500, CALL2, LEG_CONNECTED, false);
    (void)run_until(3000, MSG_DESKTOP_REQUEST);
    assert_int_equal(keys[keys_n - 1], KEY_TRANSFER_COMPLETE);

    phone(3001, CALL2, LEG_ENDED, false);
    phone(3001, CALL, LEG_ENDED, true);
    assert_false(call_id_some(a.call));
    assert_true(call_id_eq(a.last, CALL));
}

TEST(test_agent__retrieves_the_caller_when_the_colleague_does_not_answer)
{
    working();
    phone(100, CALL, LEG_CONNECTED, true);
    a.plan = AGENT_PLAN_CONFERENCE;
    a.phone_at = at(1000);
    agent_tick(&a, &agent_env, at(1000));

    phone(1001, CALL, LEG_HOLDING, true);
    phone(1002, CALL2, LEG_RINGBACK, false);
    (void)run_until(8000, MSG_DESKTOP_REQUEST);
    assert_int_equal(keys[keys_n - 1], KEY_HANGUP);

    phone(8001, CALL2, LEG_ENDED, false);
    key_answer = REASON_NONE;
    fake_world_forget(&w);
    keys_n = 0;
    const struct fake_sent *s = run_until(8600, MSG_DESKTOP_CONTROL);
    assert_true((s != NULL && s->control.key == KEY_RETRIEVE) ||
                (keys_n > 0 && keys[0] == KEY_RETRIEVE));
}

TEST(test_agent__presses_no_key_in_a_preserved_call)
{
    working();
    phone(100, CALL, LEG_CONNECTED, true);

    agent_hands_off(&a);
    (void)run_until(60000, MSG_DESKTOP_REQUEST);
    assert_int_equal(keys_n, 0);

    phone(60000, CALL, LEG_ENDED, true);
    phone(61000, CALL2, LEG_RINGING, true);
    (void)run_until(65000, MSG_DESKTOP_REQUEST);
    assert_int_equal(keys_n, 1);
}

TEST(test_agent__stays_in_the_state_that_an_operator_requested)
{
    working();

    bool asked = false;
    assert_int_equal(agent_request(&a, &agent_env, at(10), AGENT_REQUEST_NOT_READY, &asked),
                     REASON_NONE);
    assert_true(asked);
    report_state(FAKE_PGA, 20, AGENT_STATE_NOT_READY, 0, true);
    fake_world_forget(&w);
    assert_null(run_until(60000, MSG_DESKTOP_REQUEST));

    assert_int_equal(agent_request(&a, &agent_env, at(60000), AGENT_REQUEST_LOGOUT, &asked),
                     REASON_NONE);
    report_state(FAKE_PGA, 60010, AGENT_STATE_LOGGED_OFF, 0, true);
    fake_world_forget(&w);
    assert_null(run_until(90000, MSG_DESKTOP_REQUEST));

    assert_int_equal(agent_request(&a, &agent_env, at(90000), AGENT_REQUEST_WRAPUP_DONE, &asked),
                     REASON_BAD_STATE);
}

/* A key of the desktop may time out long after its call has ended. */
TEST(test_agent__a_refusal_for_an_earlier_call_does_not_keep_it_from_answering)
{
    working();
    phone(10, CALL2, LEG_RINGING, true);

    m.kind = MSG_DESKTOP_CONTROL_RESULT;
    m.desktop_control_result = (struct msg_desktop_control_result){
        .agent = a.id, .call = CALL, .key = KEY_RETRIEVE, .reason = REASON_TIMEOUT};
    agent_message(&a, &agent_env, at(11), FAKE_PGA, &m);

    (void)run_until(10000, MSG_DESKTOP_REQUEST);
    assert_int_equal(keys_n, 1);
    assert_int_equal(keys[0], KEY_ANSWER);
}

TEST(test_agent__it_waits_longer_after_an_answer_that_came_too_late)
{
    setup();
    link(FAKE_PGA, 0, true);
    (void)run_until(2100, MSG_DESKTOP_OPEN);
    opened(FAKE_PGA, 2100, REASON_NONE, AGENT_STATE_READY, true);

    const int64_t again_ms = agent_deadline(&a).us / 1000;
    assert_non_null(run_until(again_ms + 2100, MSG_DESKTOP_OPEN));
    opened(FAKE_PGA, again_ms + 2100, REASON_NONE, AGENT_STATE_READY, true);

    assert_int_equal(a.desktop, AGENT_DESKTOP_OPEN);
}
