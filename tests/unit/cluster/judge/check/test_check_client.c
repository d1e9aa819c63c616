#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <string.h>

#define PHONE     9
#define OPENED    (10000 * GOOD_MS)
#define NOT_READY 2 /* in Cisco's numbers */
#define AVAILABLE 3

static struct event *client(enum event_kind kind, int64_t at_us, int64_t value2)
{
    struct event *e = good_run_event(kind, GOOD_FLEET, at_us);
    e->peer = GOOD_PGA;
    e->device.v = PHONE;
    e->value = 1;
    e->value2 = value2;
    return e;
}

static struct event *side_has(enum agent_state to, int64_t at_us)
{
    struct event *e = good_run_event(EVENT_AGENT_STATE, GOOD_PGA, at_us);
    e->device.v = PHONE;
    e->value = 5000 + PHONE;
    e->value2 = to;
    return e;
}

/* A desktop opens a session, and knows at its first checkpoint that its agent is ready. */
static void begin(void)
{
    good_run_make();
    good_topology.cti.on = good_topology.cti.own_clients.desktops = true;
    side_has(AGENT_STATE_READY, OPENED - 1000 * GOOD_MS);

    (void)client(EVENT_OWN_CLIENT_SESSION, OPENED, 1);
    (void)client(EVENT_OWN_CLIENT_KNOWS, OPENED + GOOD_MS, AVAILABLE);
    (void)client(EVENT_OWN_CLIENT_SYNCED, OPENED + 2 * GOOD_MS, GOOD_MS);
}

static void checkpoint(void)
{
    (void)client(EVENT_OWN_CLIENT_SYNCED, OPENED + 5000 * GOOD_MS, GOOD_MS);
}

static void expect(enum verdict verdict, const char *part)
{
    good_run_finish();
    const struct check_result *r = good_run_judged("CLI-1");
    if (r->verdict != verdict || strstr(r->observed, part) == NULL) {
        fail_msg("%s: %s", check_verdict_text(r->verdict), r->observed);
    }
    history_free(&good);
}

TEST(test_check_client__a_run_without_a_checkpoint_is_inconclusive)
{
    good_run_make();
    good_topology.cti.on = good_topology.cti.own_clients.desktops = true;

    expect(VERDICT_INCONCLUSIVE, "0 checkpoints");
}

TEST(test_check_client__a_stale_state_fails_only_at_a_checkpoint)
{
    begin();
    side_has(AGENT_STATE_NOT_READY, OPENED + 1000 * GOOD_MS);
    expect(VERDICT_PASS, "1 checkpoint,");

    begin();
    side_has(AGENT_STATE_NOT_READY, OPENED + 1000 * GOOD_MS);
    checkpoint();
    expect(VERDICT_FAIL, "did not have the agent as AVAILABLE");
}

TEST(test_check_client__a_change_that_was_undone_must_be_heard_too)
{
    for (int heard = 0; heard < 2; heard++) {
        begin();
        side_has(AGENT_STATE_NOT_READY, OPENED + 1000 * GOOD_MS);
        side_has(AGENT_STATE_READY, OPENED + 2000 * GOOD_MS);
        if (heard) {
            (void)client(EVENT_OWN_CLIENT_KNOWS, OPENED + 3000 * GOOD_MS, NOT_READY);
            (void)client(EVENT_OWN_CLIENT_KNOWS, OPENED + 3001 * GOOD_MS, AVAILABLE);
        }

        checkpoint();
        expect(heard ? VERDICT_PASS : VERDICT_FAIL,
               heard ? "2 checkpoints" : "change to NOT_READY");
    }
}

TEST(test_check_client__it_knows_a_call_exactly_if_the_phone_has_one)
{
    static const char *const observed[2][2] = {{"0 calls", "a call that is over"},
                                               {"does not know the call", "1 call"}};

    for (uint32_t is_up = 0; is_up < 2; is_up++) {
        for (uint32_t knows = 0; knows < 2; knows++) {
            begin();
            if (is_up) {
                good_run_event(EVENT_CALL_BEGIN, GOOD_FLEET, OPENED + 100 * GOOD_MS)->device.v =
                    PHONE;
            }
            client(EVENT_OWN_CLIENT_KNOWS, OPENED + 200 * GOOD_MS, AVAILABLE)->epoch = knows;

            checkpoint();
            expect(is_up == knows ? VERDICT_PASS : VERDICT_FAIL, observed[is_up][knows]);
        }
    }
}

static void jtapi_link(enum event_kind kind, int64_t at)
{
    struct event *e = good_run_event(kind, GOOD_SUB1, at);
    e->peer = GOOD_PGA;
    memcpy(e->text, "jtapi", sizeof "jtapi");
}

TEST(test_check_client__a_healed_cut_excuses_a_side_while_its_link_is_stalled)
{
    for (int resumed = 0; resumed < 2; resumed++) {
        begin();
        jtapi_link(EVENT_LINK_UP, OPENED - 2000 * GOOD_MS);
        good_run_fault(EVENT_FAULT, GOOD_PGA, "unplug", OPENED - 500 * GOOD_MS);
        jtapi_link(EVENT_LINK_STALLED, OPENED - 300 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_PGA, "unplug", OPENED - GOOD_MS);
        if (resumed) {
            jtapi_link(EVENT_LINK_RESUMED, OPENED);
        }
        good_run_event(EVENT_CALL_BEGIN, GOOD_FLEET, OPENED + 100 * GOOD_MS)->device.v = PHONE;

        checkpoint();
        expect(resumed ? VERDICT_FAIL : VERDICT_PASS,
               resumed ? "does not know the call" : "2 checkpoints");
    }
}

TEST(test_check_client__a_side_that_woke_is_excused_until_it_has_a_controller)
{
    for (int slept = 0; slept < 2; slept++) {
        begin();
        if (slept) {
            good_run_fault(EVENT_FAULT, GOOD_PGA, "hang", OPENED - 2000 * GOOD_MS);
            good_run_fault(EVENT_HEAL, GOOD_PGA, "hang", OPENED - GOOD_MS);
        }
        good_run_fault(EVENT_FAULT, GOOD_ICMA, "hang", OPENED - 1000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_ICMA, "hang", OPENED + 6000 * GOOD_MS);
        good_run_event(EVENT_CALL_BEGIN, GOOD_FLEET, OPENED + 100 * GOOD_MS)->device.v = PHONE;

        checkpoint();
        expect(slept ? VERDICT_PASS : VERDICT_FAIL,
               slept ? "2 checkpoints" : "does not know the call");
    }
}

TEST(test_check_client__a_message_that_breaks_the_protocol_fails)
{
    begin();
    (void)client(EVENT_OWN_CLIENT_WRONGED, OPENED + 1000 * GOOD_MS, 30);

    expect(VERDICT_FAIL, "a message of type 30");
}

/* -- What a foreign client was sent. -- */

enum { CLEARED = 14, BEGIN_CALL = 23, END_CALL = 24, UPDATE = 25, AGENT_EVENT = 30 };
enum { ALL_EVENTS = 0x10, MONITORS = 0x20 };
static const struct call_id call = {77};

static struct event *sent(int64_t type, uint32_t epoch, int64_t after_ms)
{
    struct event *e = good_run_event(EVENT_CLIENT_SENT, GOOD_PGA, OPENED + after_ms * GOOD_MS);
    e->device.v = PHONE;
    e->call.v = type == AGENT_EVENT ? 0 : call.v;
    e->epoch = epoch;
    e->value2 = type;
    return e;
}

/* A desktop has a session from 5 s before OPENED, and its agent becomes ready. */
static void serve(uint32_t call_mask, uint32_t agent_mask)
{
    good_run_make();
    good_topology.cti.on = true;

    struct event *e = good_run_event(EVENT_CLIENT_SERVED, GOOD_PGA, OPENED - 5000 * GOOD_MS);
    e->device.v = PHONE;
    e->value2 = (int64_t)((uint64_t)call_mask << 32 | agent_mask);
    side_has(AGENT_STATE_READY, OPENED - 5000 * GOOD_MS + 1);
}

TEST(test_check_client__a_server_that_sent_nothing_is_not_judged)
{
    serve(0, 0);

    expect(VERDICT_DOES_NOT_APPLY, "no client was sent anything");
}

TEST(test_check_client__a_session_is_sent_each_true_change_that_it_asks_for)
{
    serve(0, 1u << NOT_READY);
    side_has(AGENT_STATE_NOT_READY, OPENED - 1);
    expect(VERDICT_FAIL, "not sent the change to NOT_READY");

    for (uint32_t told = NOT_READY; told <= AVAILABLE; told++) {
        serve(0, 1u << NOT_READY);
        side_has(AGENT_STATE_NOT_READY, OPENED - 1);
        (void)sent(AGENT_EVENT, told, 0);
        side_has(AGENT_STATE_READY, OPENED + GOOD_MS);
        expect(told == NOT_READY ? VERDICT_PASS : VERDICT_FAIL,
               told == NOT_READY ? "1 state of" : "did not have: AVAILABLE");
    }
}

/* The other side changed the state just before the session began, so either may be the copy. */
TEST(test_check_client__what_another_client_was_sent_shows_an_inherited_state)
{
    serve(0, 1u << NOT_READY);
    good_run_event(EVENT_PG_SYNCED, GOOD_PGA, OPENED - 6000 * GOOD_MS)->peer = GOOD_PGB;
    side_has(AGENT_STATE_NOT_READY, OPENED - 5002 * GOOD_MS)->proc = GOOD_PGB;
    good_run_find(EVENT_AGENT_STATE, GOOD_PGA, OPENED - 5000 * GOOD_MS)->device.v = PHONE + 1;
    side_has(AGENT_STATE_READY, OPENED - 5001 * GOOD_MS)->proc = GOOD_PGB;
    (void)good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, OPENED - 5000 * GOOD_MS - 1);

    sent(AGENT_EVENT, AVAILABLE, -4000)->value = 2;
    side_has(AGENT_STATE_NOT_READY, OPENED);

    expect(VERDICT_FAIL, "not sent the change to NOT_READY");
}

TEST(test_check_client__a_client_that_leaves_is_owed_nothing_more)
{
    serve(UINT32_MAX, ~(1u << AVAILABLE));
    (void)good_run_event(EVENT_CLIENT_CLOSED, GOOD_PGA, OPENED - 4000 * GOOD_MS);

    side_has(AGENT_STATE_NOT_READY, OPENED);
    (void)good_run_talk(5000 + PHONE, call.v, OPENED - 4000 * GOOD_MS, OPENED + 4000 * GOOD_MS);

    expect(VERDICT_DOES_NOT_APPLY, "no client");
}

TEST(test_check_client__a_session_is_sent_the_beginning_and_the_end_of_a_call)
{
    static const char *const observed[] = {"the call that is up", "the end of a call",
                                           "1 call and"};

    for (int told = 0; told < 3; told++) {
        serve(UINT32_MAX, 0);
        (void)good_run_talk(5000 + PHONE, call.v, OPENED - 4000 * GOOD_MS, OPENED + 4000 * GOOD_MS);
        if (told > 0) {
            (void)sent(BEGIN_CALL, 0, -3900);
        }
        if (told > 1) {
            (void)sent(CLEARED, 0, 4100);
        }
        expect(told == 2 ? VERDICT_PASS : VERDICT_FAIL, observed[told]);
    }
}

/* A session with these services gets an END_CALL that names `device`, while the call is up. */
static void end_during_call(uint32_t services, uint32_t device, bool begun)
{
    serve(UINT32_MAX, 0);
    good_run_find(EVENT_CLIENT_SERVED, GOOD_PGA, 0)->epoch = services;
    good_run_find(EVENT_CLIENT_SERVED, GOOD_PGA, 0)->device.v = 0;
    good.legs_n = 0; /* an all-events session would be owed the good run's calls too */
    (void)good_run_talk(5000 + PHONE, call.v, OPENED - 4000 * GOOD_MS, OPENED + 4000 * GOOD_MS);

    if (begun) {
        sent(BEGIN_CALL, 0, -4100)->device.v = GOOD_ROUTE_POINT;
    }
    sent(END_CALL, 0, -3900)->device.v = device;
    (void)sent(CLEARED, 0, 4100);
}

TEST(test_check_client__the_end_of_a_call_at_a_monitored_device_does_not_end_it_elsewhere)
{
    end_during_call(ALL_EVENTS | MONITORS, GOOD_ROUTE_POINT, true);
    expect(VERDICT_PASS, "1 call and");
}

TEST(test_check_client__a_monitor_excuses_no_missing_begin_and_no_end_at_the_phone)
{
    end_during_call(ALL_EVENTS | MONITORS, GOOD_ROUTE_POINT, false);
    expect(VERDICT_FAIL, "the call that is up");

    end_during_call(ALL_EVENTS | MONITORS, PHONE, true);
    expect(VERDICT_FAIL, "the call that is up");

    end_during_call(ALL_EVENTS, GOOD_ROUTE_POINT, true);
    expect(VERDICT_FAIL, "the call that is up");
}

static void phone_leaves(bool client_is_told, int64_t after_ms)
{
    if (client_is_told) {
        (void)sent(CLEARED, 0, after_ms);
    }

    struct event *e = good_run_event(EVENT_CLIENTS_TOLD, GOOD_PGA, OPENED + after_ms * GOOD_MS + 1);
    e->device.v = PHONE;
    e->call = call;
    e->value = CLEARED;
}

/* A call that the agent did not answer returns to the queue, and may come to that agent again. */
TEST(test_check_client__a_phone_that_leaves_a_call_twice_is_reported_twice)
{
    for (int told = 0; told < 2; told++) {
        serve(UINT32_MAX, 0);
        (void)sent(AGENT_EVENT, AVAILABLE, -4000);
        (void)sent(BEGIN_CALL, 0, -3000);
        phone_leaves(true, -2000);
        phone_leaves(told, -1000);
        if (told) {
            expect(VERDICT_PASS, "");
        } else {
            expect(VERDICT_FAIL, "not sent the end of a call");
        }
    }
}

TEST(test_check_client__an_event_has_the_last_value_of_each_variable)
{
    for (uint32_t digest = 5; digest <= 6; digest++) {
        serve(0, 0);
        for (uint32_t i = 0; i < 3; i++) {
            struct event *e = good_run_event(EVENT_CALL_VARIABLE, GOOD_PGA, OPENED + i);
            e->call = call;
            e->epoch = 1u << i;
            e->text[0] = i == 0 ? 'a' : 'b';
        }

        (void)sent(UPDATE, digest, 1);
        expect(digest == 5 ? VERDICT_PASS : VERDICT_FAIL,
               digest == 5 ? "1 set of" : "not those that were set");
    }
}
