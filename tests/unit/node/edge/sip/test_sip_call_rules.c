/* The rules of RFC 3261, chapters 12 to 15, that no ordinary call shows. */
#include "tests/unit/node/edge/sip/sip_call_fixture.h"

static void connect_trunk(struct ua *trunk, struct ua *b)
{
    ua_follow(b, 4000, "sendrecv", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(trunk, "100");
    ua_expect(trunk, "180");
    ua_expect(trunk, "200");
    ua_request(trunk, "ACK", "", "");
}

TEST(test_sip_call_rules__a_dialog_keeps_its_names_and_counts_up)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "Record-Route: <sip:near;lr;x>;y\r\nRecord-Route: <sip:far;lr>\r\n",
            ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");
    const struct ua_dialog early = ua_dialog(a);
    ua_follow(b, 4000, "sendrecv", ua_sdp(b, 5000, "sendrecv"));
    ua_expect(a, "200");
    assert_string_equal(a->to, early.to);
    assert_true(sip_text_is(a->got.record_routes.values[0], "<sip:near;lr;x>;y"));
    assert_true(sip_text_is(a->got.record_routes.values[1], "<sip:far;lr>"));
    assert_true(ua_got(a, "Contact: <sip:rehome@127.0.1.2:5060>"));
    ua_request(a, "ACK", "", "");

    ua_reinvite(b, 5002, "sendrecv");
    ua_expect(a, "INVITE");
    assert_true(ua_got(a, " 2 IN IP4 127.0.1.2\r\n"));
    ua_respond(a, 200, ua_sdp(a, 4000, "sendrecv"));
    assert_int_equal(ua_expect(a, "ACK")->cseq, 1);

    ua_request(b, "BYE", "", "");
    const struct sip_message *bye = ua_expect(a, "BYE");
    assert_int_equal(bye->cseq, 2);
    assert_true(sip_text_is(bye->call_id, a->call_id));
    assert_true(sip_text_is(bye->from.value, a->to));
    assert_true(sip_text_is(bye->to.value, a->from));
    site_close();
}

TEST(test_sip_call_rules__a_strict_router_gets_the_request_uri)
{
    site_open();
    struct ua *b = ua_phone(2, 2, false);
    struct ua *trunk = ua_trunk(2);
    ua_dial(trunk, "1002", "Record-Route: <sip:near>, <sip:far;lr>\r\n",
            ua_sdp(trunk, 4000, "sendrecv"));
    connect_trunk(trunk, b);

    ua_request(b, "BYE", "", "");
    ua_expect(trunk, "BYE sip:near SIP");
    assert_true(ua_got(trunk, "Route: <sip:far;lr>\r\nRoute: <sip:ua@127.0.2.5:5070>\r\n"));
    site_close();
}

TEST(test_sip_call_rules__a_reinvite_and_its_200_refresh_the_target)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_talk(a, b);
    b->at.port++;
    ua_reinvite(b, 5000, "sendrecv");
    ua_reinvite(a, 4002, "sendrecv");
    ua_expect(b, "INVITE sip:ua@127.0.2.2:5063");

    b->lines = "Contact: <sip:new@127.0.2.2>\r\n";
    ua_respond(b, 200, ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "ACK sip:new@");
    site_close();
}

TEST(test_sip_call_rules__every_200_gets_its_ack_by_its_own_route)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    b->lines = "Record-Route: <sip:far;lr>, <sip:near;lr>\r\n";
    ua_talk(a, b);
    ua_respond_invite(b, 200, ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "ACK");
    assert_true(ua_got(b, "Route: <sip:near;lr>\r\nRoute: <sip:far;lr>\r\n"));

    b->tag = "fork";
    b->lines = "Record-Route: <sip:other;lr>\r\n";
    ua_respond_invite(b, 200, ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "ACK");
    ua_expect(b, "BYE");
    assert_true(ua_got(b, "tag=fork") && ua_got(b, "Route: <sip:other;lr>\r\n"));
    ua_expect_nothing(a);
    site_close();
}

TEST(test_sip_call_rules__the_answer_may_be_in_a_provisional_response)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(b, "INVITE");
    ua_respond(b, 183, ua_sdp(b, 5000, "sendrecv"));
    ua_respond(b, 200, "");

    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(a, "200");
    ua_check_media(a, 5000, "sendrecv");
    site_close();
}

TEST(test_sip_call_rules__an_offer_in_an_unwanted_200_is_answered_before_the_bye)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", "");
    ua_expect(b, "INVITE");
    ua_respond(b, 488, "");
    ua_expect(b, "ACK");
    assert_int_equal(ua_expect(b, "INVITE")->body.n, 0);
    ua_request(a, "CANCEL", "", "");

    ua_respond(b, 200, ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "ACK");
    ua_check_media(b, 9, "inactive");
    ua_expect(b, "BYE");
    site_close();
}

TEST(test_sip_call_rules__an_offer_in_the_200_of_a_second_phone_is_answered)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    ua_dial(a, "1002", "", "");
    ua_expect(b, "INVITE");
    ua_respond(b, 488, "");
    ua_expect(b, "ACK");
    assert_int_equal(ua_expect(b, "INVITE")->body.n, 0);
    ua_respond(b, 200, ua_sdp(b, 5000, "sendrecv"));
    ua_expect(b, "ACK");

    b->tag = "fork";
    ua_respond_invite(b, 200, ua_sdp(b, 6000, "sendrecv"));
    assert_int_not_equal(ua_expect(b, "ACK")->body.n, 0);
    ua_check_media(b, 9, "inactive");
    ua_expect(b, "BYE");
    assert_true(ua_got(b, "tag=fork"));
    site_close();
}

TEST(test_sip_call_rules__an_early_dialog_takes_a_bye_but_no_second_invite)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    ua_phone(2, 3, false);
    ua_dial(a, "1002", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "100");
    ua_expect(a, "180");

    uint32_t seconds = 0;
    ua_request(a, "INVITE", "", ua_sdp(a, 4000, "sendrecv"));
    ua_expect(a, "500");
    assert_true(sip_text_number(sip_message_header(&a->got, "Retry-After"), &seconds));
    assert_in_range(seconds, 0, 10);

    ua_request(a, "BYE", "", "");
    ua_expect(a, "200");
    ua_expect(a, "487");
    site_close();
}

TEST(test_sip_call_rules__a_retransmitted_request_gets_the_same_response)
{
    static const char *const methods[] = {"OPTIONS", "INFO",    "UPDATE", "INVITE",
                                          "REFER",   "MESSAGE", "BYE"};
    for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
        site_open();
        struct ua *a = ua_phone(1, 2, false);
        struct ua *b = ua_phone(2, 3, false);
        ua_talk(a, b);
        ua_request(a, methods[i], "Refer-To: <sip:9999@test>\r\n", ua_sdp(a, 4000, "sendrecv"));
        const char *response = ua_expect(a, "")->bytes.at;
        a->inbox_seen = a->inbox_n;

        a->cseq--;
        a->branch--;
        ua_request(a, methods[i], "Refer-To: <sip:9999@test>\r\n", ua_sdp(a, 4000, "sendrecv"));
        assert_string_equal(ua_expect(a, "")->bytes.at, response);
        ua_expect_nothing(a);
        site_close();
    }
}

TEST(test_sip_call_rules__a_trunk_may_use_tel_uris_a_multipart_body_and_no_tag)
{
    site_open();
    struct ua *b = ua_phone(2, 2, false);
    struct ua *trunk = ua_trunk(2);
    char body[TEXT_LEN];
    snprintf(body, sizeof body,
             "--x\r\nContent-Type: application/gtd\r\nContent-Disposition: "
             "signal;handling=optional\r\n\r\nIAM\r\n--x\r\nContent-Type: "
             "application/sdp\r\n\r\n%s\r\n--x--\r\n",
             ua_sdp(trunk, 4000, "sendrecv"));
    ua_return_to(trunk,
                 &(struct ua_dialog){"id", "<tel:+1-555-0123>", "<tel:1002;phone-context=test>"});
    trunk->type = "multipart/mixed;boundary=x";

    ua_request(trunk, "INVITE", "", body);
    connect_trunk(trunk, b);
    assert_string_equal(site_leg(2, 2)->from, "+15550123");

    trunk->type = "text/plain";
    ua_request(trunk, "INVITE", "", "hello");
    ua_expect(trunk, "415");
    ua_request(trunk, "BYE", "", "");
    ua_expect(b, "BYE");
    site_close();
}
