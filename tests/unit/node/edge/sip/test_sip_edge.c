/* The registrar, the login and bad input. */
#include "tests/unit/node/edge/sip/sip_edge_fixture.h"

/* ---- Registration ---- */

TEST_WITH(test_sip_edge__the_200_waits_for_the_commit_and_a_refresh_does_not, set_up, tear_down)
{
    assert_int_equal(log_in(1, CONTACT ";expires=3600\r\n"), 0);
    exchange();
    assert_int_equal(c->proposals_n, 1);
    assert_int_equal(say(1, asked), 0);

    live(10);
    assert_int_equal(status(), 200);
    assert_non_null(strstr(sent, CONTACT ";expires=120\r\n"));
    assert_int_equal(owner(), 1);

    assert_int_equal(sign(1, "REGISTER", ONE_FLOW, "desk", "s3cret"), 200);
    assert_int_equal(c->log_n, 0);
    assert_int_equal(c->traced[EVENT_SIP_RECEIVED], 1);
}

TEST_WITH(test_sip_edge__expiry_unregister_and_a_closed_stream_release_the_phone, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    live(12000);
    assert_int_equal(owner(), 1);
    live(1000);
    assert_int_equal(owner(), 0);

    enrol(1, ONE_FLOW);
    assert_int_equal(log_in(1, "Contact: <sip:old@h>;expires=0\r\n"), 200);
    live(10);
    assert_int_equal(owner(), 1);
    assert_int_equal(log_in(1, "Contact: *\r\nExpires: 0\r\n"), 200);
    live(10);
    assert_int_equal(owner(), 0);

    connect_to(1, 1);
    enrol(1, ONE_FLOW);
    sip_edge_closed(&edges[1], c->now, &path);
    live(10);
    assert_int_equal(owner(), 0);

    live(SIP_TIMEOUT_MS); /* the transactions of the unregistrations end */
    assert_int_equal(edges[1].store->used, 0);
}

TEST_WITH(test_sip_edge__without_a_lease_it_waits_briefly_and_then_answers_503, set_up, tear_down)
{
    assert_int_equal(say(1, PING END), 200);
    c->nodes[1].lease = false;
    assert_int_equal(say(1, PING END), 503);

    assert_int_equal(log_in(1, ONE_FLOW), 0);
    live(1100);
    assert_int_equal(status(), 503);
    assert_non_null(strstr(sent, "Retry-After: 2\r\n"));
    assert_int_equal(log_in(1, ONE_FLOW), 503);
    assert_int_equal(owner(), 0);
}

TEST_WITH(test_sip_edge__questions_change_nothing, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    for (uint16_t node = 1; node <= 2; node++) {
        assert_int_equal(log_in(node, CONTACT ";expires=0;cisco-keep-alive\r\n"), 200);
        assert_int_equal(log_in(node, ""), 200);
        assert_int_equal(strstr(sent, CONTACT) != NULL, node == 1);
    }

    live(100);
    assert_int_equal(owner(), 1);
}

TEST_WITH(test_sip_edge__a_node_outside_the_group_refuses, set_up, tear_down)
{
    c->topology.groups[0].members_n = 2;
    assert_int_equal(log_in(3, ONE_FLOW), 403);
}

TEST_WITH(test_sip_edge__the_standby_claims_at_once_and_gives_the_phone_back, set_up, tear_down)
{
    log_in(2, FLOW(2));
    live(100);
    enrol(1, FLOW(1));
    assert_int_equal(owner(), 1);

    sip_edge_reset(&edges[1]);
    crash(c, 1);
    live(20);
    assert_int_equal(owner(), 2);

    start(c, 1);
    sip_edge_start(&edges[1], c->now);
    enrol(1, FLOW(1));
    assert_int_equal(owner(), 2);
    live(3000);
    assert_int_equal(owner(), 1);
    assert_int_equal(sip_binding_epoch(&edges[2], desk), 0);
}

TEST_WITH(test_sip_edge__a_phone_in_a_call_is_not_taken_back, set_up, tear_down)
{
    put(c, 2, 2);
    enrol(2, ONE_FLOW);
    dial(c, 2, 1, "1001", "");

    enrol(1, ONE_FLOW);
    live(2000);
    assert_int_equal(owner(), 2);

    live(4000); /* the caller sends no keepalives, so its call ends */
    assert_int_equal(owner(), 1);
}

TEST_WITH(test_sip_edge__an_invite_at_another_node_waits_until_that_owns_the_phone, set_up,
          tear_down)
{
    enrol(1, ONE_FLOW);
    get_nonce(2);
    assert_int_equal(sign(2, "INVITE", ONE_FLOW, "desk", "s3cret"), 100);
    assert_int_equal(say(2, asked), 100);
    assert_int_equal(requests_n, 0);

    live(10);
    assert_int_equal(owner(), 2);
    assert_int_equal(requests_n, 1);
}

TEST_WITH(test_sip_edge__a_phone_that_refreshes_as_it_asked_stays_registered, set_up, tear_down)
{
    enrol(1, ONE_FLOW "Expires: 120\r\n");
    assert_true(has(CONTACT ";expires=120\r\n"));
    live(120000);
    assert_int_equal(owner(), 1);

    enrol(1, CONTACT ";expires=60\r\nExpires: 5\r\n");
    live(20000);
    assert_int_equal(log_in(1, ""), 200);
    assert_true(has(CONTACT ";expires=40\r\n"));
    live(47000);
    assert_int_equal(owner(), 1);
    live(1000);
    assert_int_equal(owner(), 0);
}

TEST_WITH(test_sip_edge__every_contact_of_a_register_counts, set_up, tear_down)
{
    static const struct {
        const char *contacts;
        bool stays;
    } cases[] = {
        {"Contact: <sip:old@h>;expires=0\r\n" ONE_FLOW, true},
        {CONTACT ", <sip:old@h>;expires=0\r\n", true},
        {"m: <sip:old@h>\r\nExpires: 0\r\n" CONTACT ";expires=9\r\n", true},
        {CONTACT ", <sip:old@h>\r\n", true},
        {CONTACT ";expires=0, <sip:%6Fld@H>;expires=0\r\n", false},
        {"Contact: <sip:old@h>, <sip:old@h>;expires=0\r\n", false},
    };

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        enrol(1, "Contact: <sip:old@h>\r\n");
        const uint32_t epoch = sip_binding_epoch(&edges[1], desk);

        enrol(1, cases[i].contacts);
        assert_int_equal(sip_binding_epoch(&edges[1], desk), cases[i].stays ? epoch : 0);
        assert_int_equal(has(CONTACT), cases[i].stays);
        assert_false(has("old@"));
    }
}

TEST_WITH(test_sip_edge__the_200_lists_all_contacts_and_no_record_route, set_up, tear_down)
{
    enrol(1, FLOW(1));
    enrol(1, "Record-Route: <sip:p;lr>\r\nContact: <sip:two@h>;reg-id=2\r\n");
    assert_true(has(CONTACT ";expires=10\r\n") && has("<sip:two@h>;reg-id=2;expires=10\r\n"));
    assert_false(has("Record-Route"));

    enrol(1, "Contact: <sip:two@h>;expires=0\r\n");
    assert_true(has(CONTACT) && !has("two@h"));
}

TEST_WITH(test_sip_edge__a_refused_register_changes_nothing, set_up, tear_down)
{
    cseq = 10;
    enrol(1, ONE_FLOW);
    assert_int_equal(log_in(1, CONTACT ", *\r\nExpires: 0\r\n"), 400);
    assert_int_equal(log_in(1, "Contact: *\r\n"), 400);

    directory_make_sip(&c->topology, (struct device_id){2}, "other");
    assert_int_equal(sign(1, "REGISTER", "Contact: *\r\nExpires: 0\r\n", "other", "s3cret"), 403);
    assert_true(has("To does not name"));

    cseq = 1;
    assert_int_equal(log_in(1, CONTACT ";expires=0\r\n"), 500);
    assert_int_equal(log_in(1, "Contact: *\r\nExpires: 0\r\n"), 500);
    live(100);
    assert_int_equal(owner(), 1);
}

TEST_WITH(test_sip_edge__a_repeated_register_of_any_kind_gets_the_same_response, set_up, tear_down)
{
    static const char *const kinds[] = {ONE_FLOW, "Contact: <sip:old@h>;expires=0\r\n" ONE_FLOW, "",
                                        "Contact: *\r\n", CONTACT ";expires=0\r\n"};
    char first[sizeof sent];
    enrol(1, ONE_FLOW);

    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        assert_true(log_in(1, kinds[i]) >= 200);
        memcpy(first, sent, sizeof first);
        say(1, asked);
        assert_string_equal(sent, first);
    }
}

TEST_WITH(test_sip_edge__a_contact_with_a_push_token_is_bound_whole, set_up, tear_down)
{
    char contact[2 * SIP_URI_MAX];
    char uri[SIP_URI_MAX + 1];
    const int token_n = SIP_URI_MAX - (int)strlen("sip:h;pn-prid=");
    snprintf(contact, sizeof contact, "Contact: <sip:h;pn-prid=%0*d>\r\n", token_n, 1);
    enrol(1, contact);
    assert_true(sip_binding_reach(&edges[1], desk, &path, uri));
    assert_int_equal(strlen(uri), SIP_URI_MAX);

    snprintf(contact, sizeof contact, "Contact: <sip:h;pn-prid=%0*d>\r\n", token_n + 1, 1);
    assert_int_equal(log_in(1, contact), 400);
    assert_true(has("a URI has more than 2048 bytes"));
}

/* ---- Authentication ---- */

TEST_WITH(test_sip_edge__a_login_may_name_a_domain, set_up, tear_down)
{
    get_nonce(1);
    assert_int_equal(sign(1, "REGISTER", "", "desk@rehome.test", "s3cret"), 200);
    assert_int_equal(sign(1, "REGISTER", "", "desk@", "s3cret"), 200);
    assert_int_equal(sign(1, "REGISTER", "", "desk@rehome.test", "guess"), 403);
    assert_int_equal(sign(1, "REGISTER", "", "@desk", "s3cret"), 403);
}

TEST_WITH(test_sip_edge__only_a_digest_for_our_realm_counts, set_up, tear_down)
{
#define FOREIGN                                 \
    "Authorization: Basic ZGVzazpzM2NyZXQ=\r\n" \
    "Authorization: Digest username=desk,realm=p,nonce=1,response=2\r\n"
    assert_int_equal(
        say(1, "REGISTER sip:a SIP/2.0\r\n" VIA NAMES "CSeq: 1 REGISTER\r\n" FOREIGN END), 401);
    assert_true(has("WWW-Authenticate: Digest realm=\"rehome\"") && has("qop=\"auth\""));
    assert_string_equal(refused.text, "1001: log in by MD5 digest, in the realm rehome");

    assert_int_equal(log_in(1, FOREIGN), 200);
}

TEST_WITH(test_sip_edge__a_digest_without_qop_is_accepted, set_up, tear_down)
{
    char response[SIP_DIGEST_LEN];
    get_nonce(1);
    sip_digest_response(&(struct sip_credentials){.user = sip_text_of("desk"),
                                                  .realm = sip_text_of(SIP_REALM),
                                                  .nonce = sip_text_of(nonce),
                                                  .uri = sip_text_of("sip:a")},
                        "s3cret", sip_text_of("REGISTER"), response);

    snprintf(asked, sizeof asked,
             "REGISTER sip:a SIP/2.0\r\n" VIA
             "From: <sip:1001@a>;tag=f\r\nTo: <sip:%%31001@b;user=phone>\r\nCall-ID: c\r\n"
             "CSeq: 1 REGISTER\r\nAuthorization: Digest username=desk, realm=rehome, "
             "nonce=%s, uri=\"sip:a\", response=%s\r\n" END,
             nonce, response);
    assert_int_equal(say(1, asked), 200);
}

TEST_WITH(test_sip_edge__the_digest_is_that_of_rfc_2617, set_up, tear_down)
{
    const struct sip_credentials example = {
        .user = sip_text_of("Mufasa"),
        .realm = sip_text_of("testrealm@host.com"),
        .nonce = sip_text_of("dcd98b7102dd2f0e8b11d0f600bfb0c093"),
        .uri = sip_text_of("/dir/index.html"),
        .response = sip_text_of("6629fae49393a05397450978507c4ef1"),
        .qop = sip_text_of("auth"),
        .nc = sip_text_of("00000001"),
        .cnonce = sip_text_of("0a4f113b")};
    assert_true(sip_digest_matches(&example, "Circle Of Life", sip_text_of("GET")));
}

TEST_WITH(test_sip_edge__a_used_foreign_or_old_nonce_is_stale, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    assert_int_equal(say(1, asked), 200);
    path.peer.port++;
    assert_int_equal(say(1, asked), 401);
    assert_non_null(strstr(sent, "stale=true"));
    assert_int_equal(sign(2, "REGISTER", "", "desk", "s3cret"), 401);

    sip_edge_reset(&edges[1]);
    sip_edge_start(&edges[1], c->now);
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 401);

    get_nonce(1);
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 200);
    c->now = instant_add(c->now, duration_ms((SIP_NONCE_LIFE_S + 1) * 1000LL));
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 401);
}

TEST_WITH(test_sip_edge__failed_logins_lock_out_all_but_the_registered_phone, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    path.peer.port++;
    assert_int_equal(sign(1, "REGISTER", "", "nobody", ""), 403);
    for (int i = 0; i < SIP_GUARD_LOGINS; i++) {
        assert_int_equal(sign(1, "REGISTER", "", "desk", "guess"), 403);
    }
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 403);

    path.peer.port--;
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 200);
    path.peer.port++;
    live(SIP_GUARD_LOGIN_PAUSE_S * 1000LL);
    assert_int_equal(sign(1, "REGISTER", "", "desk", "s3cret"), 200);
}

/* ---- Bad input ---- */

TEST_WITH(test_sip_edge__malformed_messages_get_400_or_are_counted, set_up, tear_down)
{
    static const struct {
        const char *text;
        long status;
    } cases[] = {
        {"hello", 0},
        {"OPTIONS sip:a SIP/2.0\r\n" NAMES "CSeq: 1 OPTIONS\r\n" END, 0},
        {"SIP/2.0 99 Low\r\n" VIA NAMES "CSeq: 1 OPTIONS\r\n" END, 0},
        {"OPTIONS sip:a SIP/3.0\r\n" VIA NAMES "CSeq: 1 OPTIONS\r\n" END, 505},
        {"OPTIONS sip:a SIP/2.0\r\n" VIA NAMES "CSeq: 1 BYE\r\n" END, 400},
        {"OPTIONS sip:a SIP/2.0\r\n" VIA NAMES "CSeq: 99999999999 OPTIONS\r\n" END, 400},
        {PING "no colon\r\n" END, 400},
        {PING "Subject: a\rb\r\n" END, 400},
        {PING "To: <sip:b@a>\r\n" END, 400},
        {PING "Contact: <>\r\n" END, 400},
        {PING "Route: a,,a\r\n" END, 400},
        {PING "Contact: <sip:a>, <>\r\n" END, 400},
        {PING "l: 0\r\n" END, 400},
        {PING "Content-Length: 5\r\n\r\nabc", 400},
        {PING "Content-Length: -1\r\n\r\n", 400},
        {PING, 400},
    };

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(say(1, cases[i].text), cases[i].status);
        assert_int_equal(edges[1].counts[SIP_COUNT_MALFORMED], i + 1);
        assert_int_equal(c->traced[EVENT_SIP_REFUSED], i + 1);
        assert_int_equal(has("\r\nWarning: 399 rehome \""), cases[i].status != 0);
    }
    live(10);
    assert_int_equal(c->traced[EVENT_MESSAGE_REJECTED], 1);
}

TEST_WITH(test_sip_edge__compact_and_folded_headers_are_read, set_up, tear_down)
{
    assert_int_equal(say(1, "OPTIONS sip:a SIP/2.0\r\n"
                            "v: SIP/2.0/UDP h;branch=z9hG4bK1;rport,\r\n SIP/2.0/TCP g\r\n"
                            "f: \"A, <b>; c\"\r\n\t<sip:1@a>;tag=f\r\nT : sip:2@a\r\ni:c\r\n"
                            "cseq: 7\r\n  OPTIONS\r\nl: 0\r\n\r\n"),
                     200);
    assert_non_null(strstr(sent, ";rport=7000;received=127.0.0.1\r\nVia: SIP/2.0/TCP g\r\n"));
    assert_non_null(strstr(sent, "Call-ID: c\r\nCSeq: 7 OPTIONS\r\n"));
}

TEST_WITH(test_sip_edge__a_stream_may_be_cut_anywhere, set_up, tear_down)
{
    static const char bytes[] = PING "l: 2\r\n\r\nab\r\n\r\n" PING END;
    connect_to(1, 1);

    for (size_t cut = 1; cut < sizeof bytes - 1; cut++) {
        sent_n = 0;
        sip_edge_bytes(&edges[1], c->now, &path, bytes, cut);
        sip_edge_bytes(&edges[1], c->now, &path, bytes + cut, sizeof bytes - 1 - cut);
        assert_int_equal(sent_n, 3); /* two responses and a pong */
    }
    assert_int_equal(closed_n + edges[1].store->used, 0);
}

TEST_WITH(test_sip_edge__streams_that_exceed_a_limit_are_closed, set_up, tear_down)
{
    connect_to(1, 1);
    assert_int_equal(say(1, PING "Content-Length: 9000\r\n\r\n"), 513);
    assert_int_equal(closed_n, 1);

    connect_to(1, 1);
    enrol(1, ONE_FLOW);
    for (uint32_t slot = 2; slot <= SIP_STREAMS_PER_ADDRESS + 1; slot++) {
        connect_to(1, slot);
    }
    assert_int_equal(closed_n, 2);
    assert_int_equal(say(1, PING END), 200);

    live(SIP_STREAM_LOGIN_S * 1000LL + 300);
    assert_int_equal(closed_n, 1 + SIP_STREAMS_PER_ADDRESS);
    assert_int_equal(owner(), 1);
}

TEST_WITH(test_sip_edge__a_flood_starves_no_other_peer, set_up, tear_down)
{
    enrol(1, ONE_FLOW);
    path.peer.port = 1;
    for (int i = 0; i < 2 * SIP_GUARD_ADDRESS_BURST; i++) {
        say(1, "junk");
    }
    assert_int_equal(edges[1].counts[SIP_COUNT_MALFORMED], SIP_GUARD_PEER_BURST);
    path.peer.port = 2;
    assert_int_equal(say(1, PING END), 200);

    for (path.peer.port = 10000; path.peer.port < 40000; path.peer.port++) {
        say(1, "junk");
    }
    assert_int_equal(say(1, PING END), 0);
    path.peer = (struct endpoint){LOOPBACK + 9, 2};
    assert_int_equal(say(1, PING END), 200);
    path.peer = (struct endpoint){LOOPBACK, 7000};
    assert_int_equal(log_in(1, ONE_FLOW), 200);
}
