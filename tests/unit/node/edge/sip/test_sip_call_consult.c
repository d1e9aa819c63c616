/* Consultations and attended transfers by a SIP phone: `a` calls `b`, which consults `c`. */
#include "tests/unit/node/edge/sip/sip_call_fixture.h"

static struct ua *a, *b, *c;
static struct ua_dialog first, second;

static void hold_first(uint16_t node)
{
    a = ua_phone(1, 2, false);
    b = ua_phone(2, node, false);
    c = ua_phone(3, 1, false);
    ua_talk(a, b);

    ua_reinvite(b, 5000, "sendonly");
    ua_follow(a, 5000, "sendonly", ua_sdp(a, 4000, "recvonly"));
    first = ua_dialog(b);
}

static void dial_second(void)
{
    ua_dial(b, "1003", "", ua_sdp(b, 5002, "sendrecv"));
    ua_expect(b, "100");
    ua_expect(b, "180");
    second = ua_dialog(b);
}

static void consult(void)
{
    dial_second();
    ua_follow(c, 5002, "sendrecv", ua_sdp(c, 6000, "sendrecv"));
    ua_expect(b, "200");
    ua_check_media(b, 6000, "sendrecv");
    ua_request(b, "ACK", "", "");
    ua_expect_nothing(a);
}

static void refer(const struct ua_dialog *in, const struct ua_dialog *replaced)
{
    char header[TEXT_LEN];
    snprintf(header, sizeof header,
             "Refer-To: "
             "<sip:rehome@test?Require=replaces&Replaces=%s%%3Bto-tag%%3D%s%%3Bfrom-tag%%3D%s>\r\n",
             replaced->call_id, strrchr(replaced->to, '=') + 1, strrchr(replaced->from, '=') + 1);
    ua_return_to(b, in);
    ua_request(b, "REFER", header, "");
}

/* The other dialog ends with `end` while the first NOTIFY is open. */
static void check_transferred(const char *end)
{
    ua_expect(b, "202");
    ua_expect(b, "NOTIFY");
    ua_respond(b, 200, "");
    ua_expect(b, end);
    ua_expect_notify(b, "SIP/2.0 200", "terminated");
    ua_expect(b, "BYE");
    assert_null(site_leg(b->node, 2));
}

static void check_joined(void)
{
    ua_follow(a, 6000, "sendrecv", ua_sdp(a, 4000, "sendrecv"));
    ua_follow(c, 4000, "sendrecv", ua_sdp(c, 6000, "sendrecv"));
    assert_int_equal(site_leg(1, 3)->call.v, site_leg(2, 1)->call.v);
}

TEST(test_sip_call_consult__hold_and_dial_consults_and_refer_with_replaces_joins)
{
    for (uint16_t i = 0; i < 4; i++) {
        site_open();
        hold_first(i < 2 ? 2 : 3);
        consult();
        assert_int_equal(site_leg(b->node, 2)->consult_of.v, site_leg(2, 1)->call.v);

        const struct ua_dialog *both[] = {&first, &second};
        refer(both[i % 2], both[1 - i % 2]);
        check_transferred("BYE");
        check_joined();
        site_close();
    }
}

TEST(test_sip_call_consult__a_refer_to_the_consulted_number_joins_too)
{
    site_open();
    hold_first(3);
    consult();

    ua_return_to(b, &first);
    ua_request(b, "REFER", "Refer-To: <sip:1003@test>\r\n", "");
    check_transferred("BYE");
    check_joined();
    site_close();
}

TEST(test_sip_call_consult__the_target_may_still_ring)
{
    site_open();
    hold_first(3);
    dial_second();

    refer(&first, &second);
    check_transferred("487");
    ua_follow(a, 5000, "inactive", ua_sdp(a, 4000, "inactive"));
    ua_follow(c, 5002, "sendrecv", ua_sdp(c, 6000, "sendrecv"));
    check_joined();
    site_close();
}

TEST(test_sip_call_consult__a_consultation_that_fails_or_ends_leaves_the_held_call)
{
    site_open();
    hold_first(3);
    ua_dial(b, "9999", "", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "100");
    ua_expect(b, "404");
    site->c->nodes[2].lease = false;
    ua_dial(b, "1003", "", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "100");
    ua_expect(b, "503");
    site->c->nodes[2].lease = true;

    consult();
    ua_request(b, "BYE", "", "");
    ua_expect(b, "200");
    ua_expect(c, "BYE");

    ua_return_to(b, &first);
    ua_reinvite(b, 5000, "sendrecv");
    ua_follow(a, 5000, "sendrecv", ua_sdp(a, 4000, "sendrecv"));
    site_close();
}

TEST(test_sip_call_consult__the_phone_changes_between_two_calls_and_gets_no_third)
{
    site_open();
    hold_first(3);
    consult();
    ua_reinvite(b, 5002, "sendonly");
    ua_follow(c, 5002, "sendonly", ua_sdp(c, 6000, "recvonly"));
    ua_dial(b, "1004", "", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "100");
    ua_expect(b, "486");

    ua_return_to(b, &first);
    ua_reinvite(b, 5000, "sendrecv");
    ua_follow(a, 5000, "sendrecv", ua_sdp(a, 4000, "sendrecv"));
    refer(&first, &second);
    check_transferred("BYE");
    check_joined();
    site_close();
}

TEST(test_sip_call_consult__replaces_must_name_the_phones_other_call)
{
    site_open();
    hold_first(3);
    consult();
    const struct ua_dialog foreign = ua_dialog(c);

    refer(&first, &foreign);
    ua_expect(b, "403");
    refer(&first, &first);
    ua_expect(b, "403");
    ua_expect_nothing(a);
    ua_expect_nothing(c);
    site_close();
}

TEST(test_sip_call_consult__a_preserved_call_cannot_be_consulted_about_or_transferred)
{
    site_open();
    hold_first(3);
    site_crash(2);

    ua_dial(b, "1003", "", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "100");
    ua_expect(b, "OPTIONS");
    ua_respond(b, 200, "");
    ua_expect(b, "INFO");
    ua_respond(b, 200, "");
    site_run(100);
    ua_expect(b, "403");
    assert_true(ua_got(b, "preserved"));

    second = ua_dialog(b);
    refer(&first, &second);
    ua_expect(b, "500");
    assert_true(ua_got(b, "preserved"));
    assert_true(site_leg(3, 2)->preserved);
    ua_expect_nothing(c);
    site_close();
}

TEST(test_sip_call_consult__a_consultation_in_a_queue_gives_way_to_the_held_party)
{
    for (int replaces = 0; replaces <= 1; replaces++) {
        site_open();
        hold_route_point(site->c, 3);
        hold_first(3);
        ua_dial(b, "8000", "", ua_sdp(b, 5002, "sendrecv"));
        ua_expect(b, "100");
        ua_expect(b, "180");
        second = ua_dialog(b);

        if (replaces) {
            refer(&first, &second);
        } else {
            ua_return_to(b, &first);
            ua_request(b, "REFER", "Refer-To: <sip:8000@test>\r\n", "");
        }
        check_transferred("487");
        assert_int_equal(site_leg(2, 1)->state, LEG_QUEUED);
        site_close();
    }
}

TEST(test_sip_call_consult__a_bye_right_after_the_refer_does_not_overtake_it)
{
    const struct ua_dialog *both[] = {&first, &second};
    for (size_t i = 0; i < 2; i++) {
        site_open();
        hold_first(3);
        consult();

        site->slow_mesh = true;
        ua_reinvite(b, 5002, "sendonly");
        refer(&second, &first);
        ua_expect(b, "202");
        ua_return_to(b, both[i]);
        ua_request(b, "BYE", "", "");
        site->slow_mesh = false;
        site_settle();

        assert_null(site_leg(3, 2));
        assert_non_null(site_leg(2, 1));
        assert_int_equal(site_leg(2, 1)->peer.v, c->device);
        site_close();
    }
}

TEST(test_sip_call_consult__hold_blind_refer_and_bye_in_one_go_keep_the_other_party)
{
    site_open();
    a = ua_phone(1, 2, false);
    b = ua_phone(2, 3, false);
    c = ua_phone(3, 1, false);
    ua_talk(a, b);

    site->slow_mesh = true;
    ua_reinvite(b, 5000, "sendonly");
    ua_request(b, "REFER", "Refer-To: <sip:1003@test>\r\n", "");
    ua_expect(b, "202");
    ua_request(b, "BYE", "", "");
    site->slow_mesh = false;
    site_settle();

    ua_expect(c, "INVITE");
    assert_int_equal(site_leg(2, 1)->state, LEG_RINGBACK);
    site_close();
}
