/* Calls of phones that change their port or connection, or restart. */
#include "node/edge/sip/sip_call_dial.h"
#include "tests/unit/node/edge/sip/sip_call_fixture.h"

static void answer_doubt(struct ua *u, uint32_t status)
{
    ua_expect(u, "OPTIONS");
    ua_respond(u, 200, "");
    ua_expect(u, "INFO");
    ua_respond(u, status, "");
}

static void disconnect(struct ua *u)
{
    sip_edge_closed(&site->edges[u->node], site->c->now,
                    &(struct wire_path){u->stream, SIP_PORT, u->at});
    site_settle();
    u->stream += 1u << 16;
}

static void reconnect(struct ua *u)
{
    sip_edge_opened(&site->edges[u->node], site->c->now,
                    &(struct wire_path){u->stream, SIP_PORT, u->at});
    ua_register(u);
}

TEST(test_sip_call_flow__a_phone_on_a_new_port_keeps_its_call_and_gets_the_bye)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);

    b->at.port++;
    ua_register(b);
    answer_doubt(b, 200);
    ua_expect_nothing(a);

    ua_request(a, "BYE", "", "");
    ua_expect(b, "BYE sip:ua@127.0.2.2:5063");
    site_close();
}

TEST(test_sip_call_flow__a_restarted_phone_loses_its_call_when_it_registers)
{
    for (uint16_t step = 0; step <= 1; step++) {
        site_open();
        struct ua *a = ua_phone(1, 2, false);
        struct ua *b = ua_phone(2, 3, false);
        ua_talk(a, b);

        b->at.port += step;
        ua_register(b);
        answer_doubt(b, 481);

        ua_expect(a, "BYE");
        ua_expect_nothing(b);
        assert_null(site_leg(3, 2));
        site_close();
    }
}

/* Its first flow stays registered until it expires, but nobody listens there any more. */
TEST(test_sip_call_flow__a_phone_that_restarts_with_its_other_flow_is_reached_there)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);

    b->at.port++;
    b->reg_id = 2;
    ua_register(b);
    answer_doubt(b, 481);
    ua_expect(a, "BYE");
    ua_respond(a, 200, "");

    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(b, "INVITE sip:ua@127.0.2.2:5063");
    site_close();
}

/* The phone sends no REGISTER, as if it refreshed at its home. */
static void await_lapse(struct ua *u)
{
    const struct sip_flow *flow = &site->edges[u->node].bindings[u->device].flows[0];
    u->lapses = true;
    site_run(duration_to_ms(instant_since(flow->expires, site->c->now)) + 100);
}

TEST(test_sip_call_flow__a_phone_that_restarts_at_another_node_is_released)
{
    site_open();
    struct ua *a = ua_phone(2, 3, false);
    ua_talk(a, ua_phone(1, 2, false));
    a->mute = true;

    await_lapse(a);
    site_run(SIP_RECONNECT_MS - 1000);
    assert_non_null(site_leg(3, 2));

    site_run(2000);
    assert_null(site_leg(3, 2));
    assert_int_equal(sip_binding_epoch(&site->edges[3], (struct device_id){2}), 0);
    ua_expect_nothing(a);
    site_close();
}

TEST(test_sip_call_flow__a_phone_that_refreshes_elsewhere_keeps_its_call_while_it_knows_it)
{
    site_open();
    struct ua *a = ua_phone(2, 3, true);
    ua_talk(a, ua_phone(1, 2, false));
    await_lapse(a);

    for (int i = 0; i < 4; i++) {
        answer_doubt(a, 200);
        site_run(SIP_CALL_DOUBT_MS + 1000);
    }
    assert_non_null(site_leg(3, 2));

    answer_doubt(a, 481);
    assert_null(site_leg(3, 2));
    site_close();
}

TEST(test_sip_call_flow__a_restarted_phone_may_dial_at_once)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    struct ua *c = ua_phone(3, 3, false);
    ua_talk(a, b);

    b->at.port++;
    ua_dial(b, "1003", "", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "100");
    ua_expect(b, "OPTIONS");
    ua_respond(b, 481, "");
    site_run(100);

    ua_expect(a, "BYE");
    ua_expect(b, "180");
    ua_expect(c, "INVITE");
    site_close();
}

TEST(test_sip_call_flow__a_phone_that_talks_or_is_silent_keeps_its_call_and_cannot_dial)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);

    ua_dial(b, "1003", "", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "100");
    answer_doubt(b, 200);
    site_run(100);
    ua_expect(b, "486");
    assert_true(ua_got(b, "not on hold"));
    ua_ack_refusal(b);

    b->mute = true;
    ua_dial(b, "1003", "", ua_sdp(b, 5000, "sendrecv"));
    site_run(SIP_CALL_DIAL_WAIT_MS);
    ua_expect(b, "100");
    ua_expect(b, "486");
    ua_expect_nothing(a);
    site_close();
}

TEST(test_sip_call_flow__a_call_in_setup_ends_when_its_port_changes)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");
    ua_respond(b, 180, "");

    a->at.port++;
    ua_register(a);
    ua_expect(b, "CANCEL");
    assert_null(site_leg(2, 1));
    site_close();
}

TEST(test_sip_call_flow__a_call_outlasts_its_connection_and_its_requests_wait)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, true);
    ua_talk(a, b);
    ua_reinvite(a, 4000, "sendonly");
    ua_expect(b, "INVITE");

    disconnect(b);
    site_run(SIP_RECONNECT_MS - 1000);
    reconnect(b);
    ua_expect(b, "OPTIONS");
    ua_follow(b, 4000, "sendonly", ua_sdp(b, 5000, "recvonly"));
    site_run(2000);
    assert_false(site_leg(2, 1)->preserved);

    disconnect(b);
    ua_request(a, "BYE", "", "");
    reconnect(b);
    ua_expect(b, "BYE");
    site_close();
}

TEST(test_sip_call_flow__a_phone_that_stays_away_is_released_and_its_call_preserved)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, true);
    ua_talk(a, b);

    disconnect(b);
    site_run(SIP_RECONNECT_MS + 100);
    assert_null(site_leg(3, 2));
    assert_true(site_leg(2, 1)->preserved);
    ua_expect_nothing(a);
    site_close();
}

TEST(test_sip_call_flow__requests_go_where_the_ack_came_from)
{
    site_open();
    struct ua *trunk = ua_trunk(2);
    struct ua *b = ua_phone(2, 2, false);
    ua_dial(trunk, "1002", "", ua_sdp(trunk, 4000, "sendrecv"));
    ua_follow(b, 4000, "sendrecv", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(trunk, "100");
    ua_expect(trunk, "180");
    ua_expect(trunk, "200");

    trunk->at.ip++;
    ua_request(trunk, "ACK", "", "");
    ua_request(b, "BYE", "", "");
    ua_expect(trunk, "BYE");
    site_close();
}

TEST(test_sip_call_flow__an_operator_frees_the_line)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);

    const struct device_id phone = {2};
    assert_int_equal(sip_call_hooks_hang_up(&site->hooks[2], site->c->now, phone), 0);
    assert_int_equal(sip_call_hooks_hang_up(&site->hooks[3], site->c->now, phone), 1);
    site_settle();

    ua_expect(a, "BYE");
    ua_expect(b, "BYE");
    ua_talk(b, a);
    site_close();
}

static void ring(struct ua *caller, struct ua *called)
{
    ua_dial(caller, "1002", "", ua_sdp(caller, 4000, "sendrecv"));
    ua_expect(caller, "100");
    ua_expect(caller, "180");
    ua_expect(called, "INVITE");
    ua_respond(called, 180, "");
}

TEST(test_sip_call_flow__a_caller_that_restarts_on_its_port_stops_the_ringing)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ring(a, b);

    ua_register(a);
    ua_expect(a, "OPTIONS");
    ua_respond(a, 200, "");
    ua_expect_nothing(b);

    ua_register(a);
    ua_expect(a, "OPTIONS");
    ua_respond(a, 481, "");
    ua_expect(b, "CANCEL");
    assert_null(site_leg(2, 1));
    site_close();
}

/* The phone lost its power, so nothing closed its first connection. */
TEST(test_sip_call_flow__a_caller_on_a_new_connection_leaves_the_queue_if_the_old_one_is_silent)
{
    site_open();
    struct ua *a = ua_phone(1, 2, true);
    hold_route_point(site->c, 3);
    ua_dial(a, "8000", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    const struct call_id call = site_leg(2, 1)->call;
    assert_int_equal(cti(site->c, 2, ROUTE_POINT, call, KEY_ROUTE, ""), REASON_NONE);

    a->stream++;
    a->at.port++;
    reconnect(a);
    site_run(31000);
    assert_non_null(site_leg(2, 1));

    site_run(2000);
    assert_null(site_leg(2, 1));
    site_close();
}

TEST(test_sip_call_flow__a_called_phone_that_restarts_on_its_port_rings_again)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ring(a, b);
    char before[TEXT_LEN];
    strcpy(before, b->invite);

    b->tag = "restarted";
    ua_register(b);
    ua_follow(b, 4000, "sendrecv", ua_sdp(b, 5000, "sendrecv"));
    assert_string_equal(b->invite, before);
    ua_expect(a, "200");
    site_close();
}

TEST(test_sip_call_flow__a_200_without_its_ack_follows_the_phone)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, true);
    ua_talk(a, b);
    ua_request(b, "INVITE", "", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "200");

    disconnect(b);
    reconnect(b);
    assert_int_equal(ua_expect(b, "200")->method, SIP_METHOD_INVITE);
    ua_request(b, "ACK", "", "");
    answer_doubt(b, 200);

    site_run(SIP_TIMEOUT_MS + 100);
    ua_expect_nothing(a);
    assert_int_equal(site_leg(3, 2)->state, LEG_CONNECTED);
    site_close();
}

TEST(test_sip_call_flow__a_dial_that_overtakes_the_hang_up_is_repeated)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    struct ua *c = ua_phone(3, 3, false);
    ua_talk(a, b);

    site->slow_mesh = true;
    ua_request(b, "BYE", "", "");
    ua_expect(b, "200");
    ua_dial(b, "1003", "", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "100");
    assert_int_equal(site_event(EVENT_KEY_REFUSED, 2)->reason, REASON_BUSY);
    ua_expect_nothing(b);

    site->slow_mesh = false;
    site_run(300);
    ua_expect(b, "180");
    ua_expect(c, "INVITE");
    site_close();
}
