/* Offers and answers, hold and transfer in calls of SIP phones. */
#include "tests/unit/node/edge/sip/sip_call_fixture.h"

TEST(test_sip_call_media__an_invite_without_an_offer_gets_one_in_the_200)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", "");
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_follow(b, 9, "inactive", ua_sdp(b, 5000, "inactive"));
    ua_expect(a, "200");
    ua_check_media(a, 5000, "sendrecv");

    ua_request(a, "ACK", "", ua_sdp(a, 4000, "sendrecv"));
    ua_follow(b, 4000, "sendrecv", ua_sdp(b, 5000, "sendrecv"));
    assert_int_equal(site_leg(3, 2)->state, LEG_CONNECTED);
    site_close();
}

TEST(test_sip_call_media__a_new_address_reaches_the_other_party)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);

    ua_reinvite(b, 5002, "sendrecv");
    ua_follow(a, 5002, "sendrecv", ua_sdp(a, 4000, "sendrecv"));
    ua_request(a, "UPDATE", "", ua_sdp(a, 4002, "sendrecv"));
    ua_expect(a, "200");
    ua_follow(b, 4002, "sendrecv", ua_sdp(b, 5002, "sendrecv"));

    ua_reinvite(b, 5002, "sendrecv");
    ua_expect_nothing(a);
    site_close();
}

TEST(test_sip_call_media__hold_and_resume_reach_the_other_party)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);

    ua_reinvite(b, 5000, "sendonly");
    ua_check_media(b, 4000, "recvonly");
    ua_follow(a, 5000, "sendonly", ua_sdp(a, 4000, "recvonly"));
    assert_int_equal(site_leg(3, 2)->state, LEG_HOLDING);
    assert_int_equal(site_leg(2, 1)->state, LEG_HELD);

    ua_reinvite(b, 5000, "sendrecv");
    ua_check_media(b, 4000, "sendrecv");
    ua_follow(a, 5000, "sendrecv", ua_sdp(a, 4000, "sendrecv"));
    assert_int_equal(site_leg(3, 2)->state, LEG_CONNECTED);
    ua_expect_nothing(b);
    site_close();
}

TEST(test_sip_call_media__a_held_phone_that_holds_is_holding_when_the_other_resumes)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);
    ua_reinvite(a, 4000, "sendonly");
    ua_follow(b, 4000, "sendonly", ua_sdp(b, 5000, "recvonly"));

    ua_reinvite(b, 5000, "inactive");
    ua_check_media(b, 4000, "inactive");
    ua_reinvite(a, 4000, "sendrecv");
    assert_int_equal(site_leg(3, 2)->state, LEG_HOLDING);
    ua_follow(a, 5000, "sendonly", ua_sdp(a, 4000, "recvonly"));
    site_close();
}

TEST(test_sip_call_media__a_reinvite_that_crosses_ours_gets_491_and_ours_is_repeated)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);
    ua_reinvite(a, 4000, "sendonly");
    ua_expect(b, "INVITE");

    ua_request(b, "INVITE", "", ua_sdp(b, 5000, "sendonly"));
    ua_expect(b, "491");
    ua_ack_refusal(b);
    ua_respond_invite(b, 491, "");
    ua_expect(b, "ACK");

    site_run(2000);
    ua_expect_nothing(b);
    while (b->inbox_seen == b->inbox_n && site->c->now.us < 5100000) {
        site_run(100);
    }
    ua_follow(b, 4000, "sendonly", ua_sdp(b, 5000, "recvonly"));
    site_close();
}

TEST(test_sip_call_media__a_refused_reinvite_keeps_the_call_unless_it_is_481)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);
    ua_reinvite(a, 4000, "sendonly");
    ua_expect(b, "INVITE");
    ua_respond(b, 488, "");
    ua_expect(b, "ACK");
    site_run(5000);
    ua_expect_nothing(b);

    ua_reinvite(a, 4000, "sendrecv");
    ua_expect(b, "INVITE");
    ua_respond(b, 481, "");
    ua_expect(a, "BYE");
    site_close();
}

TEST(test_sip_call_media__a_phone_follows_a_transfer_by_the_other_party)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    put(site->c, 3, FLEET_PHONE);
    const struct call_id call = ua_talk_to_fleet(a, FLEET_PHONE);
    struct ua *b = ua_phone(2, 3, false);

    assert_int_equal(press(site->c, FLEET_PHONE, call, KEY_TRANSFER, "1002"), REASON_NONE);
    site_settle();
    ua_follow(a, MEDIA_PORT, "sendonly", ua_sdp(a, 4000, "recvonly"));
    ua_follow(b, MEDIA_PORT, "sendrecv", ua_sdp(b, 5000, "sendrecv"));

    assert_int_equal(press(site->c, FLEET_PHONE, call, KEY_TRANSFER_COMPLETE, ""), REASON_NONE);
    site_settle();
    ua_follow(a, 5000, "sendrecv", ua_sdp(a, 4000, "sendrecv"));
    ua_follow(b, 4000, "sendrecv", ua_sdp(b, 5000, "sendrecv"));
    assert_int_equal(site_event(EVENT_CALL_STATE, 2)->call.v, call.v);

    ua_request(b, "BYE", "", "");
    ua_expect(a, "BYE");
    site_close();
}

TEST(test_sip_call_media__in_a_conference_a_phone_keeps_its_peer_until_that_leaves)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    put(site->c, 3, FLEET_PHONE);
    const struct call_id call = ua_talk_to_fleet(a, FLEET_PHONE);
    struct ua *b = ua_phone(2, 3, false);
    assert_int_equal(press(site->c, FLEET_PHONE, call, KEY_CONFERENCE, "1002"), REASON_NONE);
    site_settle();
    ua_follow(a, MEDIA_PORT, "sendonly", ua_sdp(a, 4000, "recvonly"));
    ua_follow(b, MEDIA_PORT, "sendrecv", ua_sdp(b, 5000, "sendrecv"));

    assert_int_equal(press(site->c, FLEET_PHONE, call, KEY_CONFERENCE_COMPLETE, ""), REASON_NONE);
    site_settle();
    ua_follow(a, MEDIA_PORT, "sendrecv", ua_sdp(a, 4000, "sendrecv"));
    ua_expect_nothing(b);

    assert_int_equal(press(site->c, FLEET_PHONE, call, KEY_HANGUP, ""), REASON_NONE);
    site_settle();
    ua_follow(a, 5000, "sendrecv", ua_sdp(a, 4000, "sendrecv"));
    ua_follow(b, 4000, "sendrecv", ua_sdp(b, 5000, "sendrecv"));
    site_close();
}

TEST(test_sip_call_media__refer_sends_the_other_party_to_the_number)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);
    struct ua *c = ua_phone(3, 1, false);
    const struct call_id call = site_leg(2, 1)->call;

    ua_request(a, "REFER", "Refer-To: <sip:1003@test>\r\n", "");
    ua_expect(a, "202");
    ua_expect_notify(a, "SIP/2.0 100", "active");
    ua_expect_notify(a, "SIP/2.0 200", "terminated");
    ua_expect(a, "BYE");
    assert_int_equal(site_event(EVENT_CALL_END, 1)->reason, REASON_TRANSFERRED);

    ua_follow(b, 4000, "inactive", ua_sdp(b, 5000, "inactive"));
    ua_follow(c, 5000, "sendrecv", ua_sdp(c, 6000, "sendrecv"));
    ua_follow(b, 6000, "sendrecv", ua_sdp(b, 5000, "sendrecv"));
    assert_int_equal(site_leg(1, 3)->call.v, call.v);
    site_close();
}

TEST(test_sip_call_media__a_refer_that_fails_leaves_the_call_up)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);

    ua_request(a, "REFER", "Refer-To: <sip:9999@test>\r\n", "");
    ua_expect(a, "202");
    ua_expect_notify(a, "SIP/2.0 100", "active");
    ua_expect_notify(a, "SIP/2.0 404", "terminated");
    assert_non_null(site_event(EVENT_SIP_REFUSED, 1));
    assert_int_equal(site_event(EVENT_SIP_REFUSED, 1)->value2, 404);

    ua_request(a, "REFER", "Refer-To: <sip:1003@test?Replaces=x%3Bto-tag%3D1>\r\n", "");
    ua_expect(a, "403");
    ua_request(a, "REFER", "", "");
    ua_expect(a, "400");

    ua_expect_nothing(a);
    ua_expect_nothing(b);
    assert_int_equal(site_leg(2, 1)->state, LEG_CONNECTED);
    site_close();
}

TEST(test_sip_call_media__a_transferred_call_may_ring_its_phone_again)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);

    ua_request(a, "REFER", "Refer-To: <sip:1001@test>\r\n", "");
    ua_expect(a, "202");
    ua_expect(a, "NOTIFY");
    assert_int_equal(ua_expect(a, "INVITE")->to.tag.n, 0);
    site_close();
}
