/* Calls of SIP phones when a node dies. */
#include "node/edge/sip/sip_probe.h"
#include "tests/unit/node/edge/sip/sip_call_fixture.h"

TEST(test_sip_call_failover__the_survivor_gets_no_message_and_loses_its_features)
{
    for (uint16_t dead = 2; dead <= 3; dead++) {
        site_open();
        struct ua *a = ua_phone(1, 2, false);
        struct ua *b = ua_phone(2, 3, false);
        ua_talk(a, b);
        struct ua *survivor = dead == 2 ? b : a;

        site_crash(dead);
        site_run(10000);
        ua_expect_nothing(survivor);
        assert_non_null(site_event(EVENT_CALL_PRESERVED, survivor->device));

        ua_request(survivor, "INVITE", "", ua_sdp(survivor, 4000, "sendonly"));
        ua_expect(survivor, "500");
        ua_request(survivor, "REFER", "Refer-To: <sip:1003@test>\r\n", "");
        ua_expect(survivor, "500");
        ua_request(survivor, "BYE", "", "");
        ua_expect(survivor, "200");
        assert_null(site_leg(survivor->node, survivor->device));
        site_close();
    }
}

TEST(test_sip_call_failover__a_dialog_of_a_dead_node_gets_500_and_its_bye_200)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);
    site_crash(2);
    a->node = 3;

    ua_request(a, "INVITE", "", ua_sdp(a, 4000, "sendonly"));
    ua_expect(a, "500");
    ua_request(a, "BYE", "", "");
    ua_expect(a, "200");
    ua_expect_nothing(b);
    site_close();
}

TEST(test_sip_call_failover__no_session_timer_is_granted)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "Supported: timer\r\nSession-Expires: 90\r\n", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");
    assert_false(ua_got(b, "Session-Expires"));

    ua_respond(b, 200, ua_sdp(b, 5000, "sendrecv"));
    ua_expect(a, "200");
    assert_false(ua_got(a, "Session-Expires"));
    site_close();
}

TEST(test_sip_call_failover__a_preserved_leg_is_freed_at_its_limit_without_a_bye)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);
    site_crash(2);
    b->mute = true;

    site_run(SIP_CALL_PRESERVED_MS - 1000);
    assert_non_null(site_leg(3, 2));
    site_run(1000);
    assert_null(site_leg(3, 2));
    ua_expect_nothing(b);
    site_close();
}

TEST(test_sip_call_failover__a_dialog_that_its_phone_has_forgotten_ends)
{
    site_open();
    struct ua *a = ua_phone(1, 2, true);
    struct ua *b = ua_phone(2, 2, true);
    ua_talk(a, b);
    b->mute = true;

    site_run(SIP_CALL_PROBE_MS);
    ua_expect(a, "OPTIONS");
    ua_respond(a, 200, "");
    site_run(SIP_CALL_PROBE_MS);
    assert_non_null(site_leg(2, 1));
    assert_non_null(site_leg(2, 2));
    ua_expect(a, "OPTIONS");
    ua_respond(a, 481, "");

    assert_null(site_leg(2, 1));
    ua_expect(b, "BYE");
    ua_expect_nothing(a);
    site_close();
}

TEST(test_sip_call_failover__a_phone_that_dials_has_left_its_preserved_call)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);
    site_crash(2);

    ua_talk(b, ua_phone(1, 3, false));
    assert_false(site_leg(3, 2)->preserved);
    site_close();
}

TEST(test_sip_call_failover__a_call_in_setup_is_dropped)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(b, "INVITE");
    ua_respond(b, 180, "");

    site_crash(2);
    ua_expect(b, "CANCEL");
    assert_int_equal(site_event(EVENT_CALL_END, 2)->reason, REASON_DROPPED_IN_SETUP);
    site_close();
}

static void stop_node(uint16_t node)
{
    sip_edge_stop(&site->edges[node], site->edges[node].now);
    site_crash(node);
}

TEST(test_sip_call_failover__a_clean_stop_refuses_the_caller_and_cancels_the_ringing_phone)
{
    for (int tcp = 0; tcp <= 1; tcp++) {
        site_open();
        struct ua *a = ua_phone(1, 2, tcp);
        struct ua *b = ua_phone(2, 2, tcp);
        ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
        ua_expect(a, "100");
        ua_expect(a, "180");
        ua_expect(b, "INVITE");
        ua_respond(b, 180, "");

        stop_node(2);
        ua_expect(a, "503");
        ua_expect(b, "CANCEL");
        site_close();
    }
}

TEST(test_sip_call_failover__a_clean_stop_sends_nothing_in_an_answered_call)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);

    stop_node(2);
    ua_expect_nothing(a);
    ua_expect_nothing(b);
    assert_true(site_leg(3, 2)->preserved);
    site_close();
}

TEST(test_sip_call_failover__a_call_that_nobody_routes_blames_neither_pg_nor_controller_alone)
{
    const struct sip_refusal refusal = sip_call_refusal(REASON_NO_CONTROLLER);
    assert_int_equal(refusal.status, 480);
    assert_string_equal(refusal.why, "no PG or controller routed the call in time");
}

TEST(test_sip_call_failover__a_phone_that_moves_in_a_call_causes_no_bye)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);

    ua_phone(1, 3, false);
    site_run(1000);
    assert_int_equal(site->hooks[2].calls->counts[1], 0);
    assert_true(site_leg(3, 2)->preserved);
    ua_expect_nothing(a);
    ua_expect_nothing(b);
    site_close();
}

static bool serves(uint16_t node, const struct ua *u)
{
    return sip_binding_epoch(&site->edges[node], (struct device_id){u->device}) != 0;
}

static void register_at_backup(struct ua *u, uint32_t status_for_options)
{
    ua_begin_register(u, 3);
    ua_expect(u, "OPTIONS");
    ua_respond(u, status_for_options, "");
    ua_expect(u, "200");

    site_run(SIP_PROBE_MS + 1000);
    assert_true(serves(2, u));
}

TEST(test_sip_call_failover__a_phone_that_registers_at_both_nodes_keeps_its_call)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    register_at_backup(a, 200);
    ua_talk(a, b);
    register_at_backup(a, 486);

    assert_false(site_leg(3, 2)->preserved);
    ua_request(a, "BYE", "", "");
    ua_expect(a, "200");
    ua_expect(b, "BYE");

    site_crash(2);
    site_run(100);
    assert_true(serves(3, a));
    site_close();
}

TEST(test_sip_call_failover__the_backup_takes_a_phone_that_its_owner_no_longer_reaches)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    register_at_backup(a, 200);
    a->mute = true;
    a->options = 0;

    ua_begin_register(a, 3);
    site_run(SIP_PROBE_MS - 100);
    assert_int_equal(a->options, 3);
    assert_true(serves(2, a));
    ua_expect_nothing(a);

    site_run(100);
    ua_expect(a, "200");
    assert_true(serves(3, a));
    site_close();
}
