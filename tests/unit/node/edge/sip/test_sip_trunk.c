/* SIP trunks: calls through any node, channels, and OPTIONS. */
#include "tests/unit/node/edge/sip/sip_call_fixture.h"

TEST(test_sip_trunk__a_call_waits_briefly_for_news_of_a_sip_phone_s_owner)
{
    site_open();
    struct ua *trunk = ua_trunk(2);
    const int64_t wait_ms = duration_to_ms(site->c->topology.timers.raft_election);

    ua_dial(trunk, "1004", "", ua_sdp(trunk, 4000, "sendrecv"));
    ua_expect(trunk, "100");
    site_run(2 * wait_ms);
    ua_expect(trunk, "480");
    ua_ack_refusal(trunk);

    ua_dial(trunk, "1004", "", ua_sdp(trunk, 4000, "sendrecv"));
    ua_expect(trunk, "100");
    site_run(wait_ms / 2);
    struct ua *phone = ua_phone(4, 3, false);
    site_run(wait_ms);
    ua_expect(phone, "INVITE");
    ua_expect(trunk, "180");
    site_close();
}

TEST(test_sip_trunk__a_trunk_calls_without_a_login_and_names_the_caller)
{
    site_open();
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(ua_trunk(2), b);

    assert_string_equal(site_leg(3, 2)->from, "4930123");
    assert_non_null(strstr(b->invite, "From: <sip:4930123@"));
    site_close();
}

TEST(test_sip_trunk__a_call_through_one_node_leaves_those_on_another_alone)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 2, false);
    struct ua *trunk = ua_trunk(2);
    ua_talk(trunk, a);

    ua_talk(ua_trunk(3), b);
    assert_false(site_leg(2, GATEWAY)->preserved);
    assert_int_equal(site_leg(3, GATEWAY)->state, LEG_CONNECTED);
    assert_int_equal(
        registry_device(&site->c->nodes[1].registry, (struct device_id){GATEWAY})->epoch, 0);

    ua_request(a, "BYE", "", "");
    ua_expect(trunk, "BYE");
    assert_null(site_leg(2, GATEWAY));
    site_close();
}

TEST(test_sip_trunk__a_call_beyond_its_channels_gets_503)
{
    site_open();
    struct ua *trunk = ua_trunk(2);
    ua_talk(trunk, ua_phone(1, 2, false));
    ua_talk(trunk, ua_phone(2, 2, false));

    ua_dial(trunk, "1003", "", ua_sdp(trunk, 4000, "sendrecv"));
    ua_expect(trunk, "503");
    site_close();
}

TEST(test_sip_trunk__another_port_is_not_the_trunk)
{
    site_open();
    struct ua *trunk = ua_trunk(2);
    trunk->at.port++;

    ua_dial(trunk, "1003", "", ua_sdp(trunk, 4000, "sendrecv"));
    ua_expect(trunk, "40");
    assert_null(site_event(EVENT_CALL_BEGIN, GATEWAY));
    site_close();
}

TEST(test_sip_trunk__requests_follow_the_record_route)
{
    site_open();
    struct ua *b = ua_phone(2, 2, false);
    struct ua *trunk = ua_trunk(2);
    ua_dial(trunk, "1002", "Record-Route: <sip:near;lr>, <sip:far;lr>\r\n",
            ua_sdp(trunk, 4000, "sendrecv"));
    ua_follow(b, 4000, "sendrecv", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(trunk, "100");
    ua_expect(trunk, "180");
    ua_expect(trunk, "200");
    ua_request(trunk, "ACK", "", "");

    ua_request(b, "BYE", "", "");
    ua_expect(trunk, "BYE");
    assert_true(ua_got(trunk, "Route: <sip:near;lr>\r\nRoute: <sip:far;lr>\r\n"));
    site_close();
}

TEST(test_sip_trunk__a_silent_trunk_loses_only_its_calls_in_setup)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 2, false);
    struct ua *trunk = ua_trunk(2);
    site_run(10000);
    assert_int_equal(site_event(EVENT_SIP_TRUNK, GATEWAY)->value, 1);
    ua_talk(trunk, a);
    ua_dial(trunk, "1002", "", ua_sdp(trunk, 4000, "sendrecv"));
    ua_expect(b, "INVITE");
    ua_respond(b, 180, "");

    trunk->mute = true;
    site_run(3000);
    ua_expect_nothing(b);
    site_run(1000);
    assert_int_equal(site_event(EVENT_SIP_TRUNK, GATEWAY)->value, 0);
    ua_expect(b, "CANCEL");
    ua_expect_nothing(a);
    site_close();
}

TEST(test_sip_trunk__a_trunk_that_ignores_options_may_call)
{
    site_open();
    struct ua *trunk = ua_trunk(2);
    trunk->mute = true;
    site_run(10000);

    assert_true(trunk->options > 0);
    ua_talk(trunk, ua_phone(1, 2, false));
    assert_null(site_event(EVENT_SIP_TRUNK, GATEWAY));
    site_close();
}
