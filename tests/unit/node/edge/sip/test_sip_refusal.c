#include "tests/unit/node/edge/sip/sip_edge_fixture.h"

#define INVITE_FROM(user)                                                                \
    "INVITE sip:1@a SIP/2.0\r\n" VIA "From: <sip:" user "@a>;tag=f\r\nTo: <sip:1@a>\r\n" \
    "Call-ID: c\r\nCSeq: 1 INVITE\r\n"

TEST_WITH(test_sip_refusal__a_failed_login_names_its_cause_only_in_the_event, set_up, tear_down)
{
    const char *warning = "Warning: 399 rehome \"wrong user or secret, or too many tries\"\r\n";
    get_nonce(1);
    assert_int_equal(kept_n, 0);

    assert_int_equal(sign(1, "REGISTER", "", "desk", "guess"), 403);
    assert_true(has(warning));
    assert_string_equal(refused.text, "desk: wrong secret");
    assert_int_equal(refused.value, endpoint_pack(path.peer));
    assert_int_equal(refused.value2, 403);
    assert_int_equal(refused.device.v, desk.v);
    assert_int_equal(kept_n, 2);

    assert_int_equal(sign(1, "REGISTER", "", "a\\\" \x9b:s3cret", "guess"), 403);
    assert_true(has(warning));
    assert_string_equal(refused.text, "a????: no SIP phone has this user");
}

TEST_WITH(test_sip_refusal__a_repeated_refusal_is_counted_and_hides_no_other, set_up, tear_down)
{
    for (int i = 0; i < 500; i++) {
        assert_int_equal(say(1, PING "Require: a\r\n" END), 420);
    }
    assert_true(has("Warning: "));
    assert_int_equal(c->traced[EVENT_SIP_REFUSED], SIP_GUARD_ALIKE_BURST);
    assert_int_equal(edges[1].counts[SIP_COUNT_UNTRACED], 500 - SIP_GUARD_ALIKE_BURST);

    say(1, PING "Expires: soon\r\n" END);
    assert_string_equal(refused.text, "1001: malformed Expires");

    for (int i = 0; i < 500; i++) {
        path.peer.ip++;
        say(1, PING "Require: a\r\n" END);
    }
    assert_int_equal(c->traced[EVENT_SIP_REFUSED], SIP_GUARD_TRACES_BURST);
    assert_int_equal(kept_n, 2 * SIP_GUARD_TRACES_BURST);
}

TEST_WITH(test_sip_refusal__a_trunk_at_a_wrong_address_is_traced_but_no_phone_s_challenge, set_up,
          tear_down)
{
    assert_int_equal(say(1, INVITE_FROM("1001") END), 401);
    assert_int_equal(say(1, INVITE_FROM("desk") END), 401);
    assert_int_equal(c->traced[EVENT_SIP_REFUSED], 0);

    assert_int_equal(say(1, INVITE_FROM("+4930:s3cret") END), 401);
    assert_string_equal(refused.text, "+4930: no login, and not a trunk of this node");
}

TEST_WITH(test_sip_refusal__unknown_schemes_extensions_and_encodings_are_named, set_up, tear_down)
{
    assert_int_equal(say(1, "OPTIONS sips:a SIP/2.0\r\n" VIA NAMES "CSeq: 1 OPTIONS\r\n" END), 416);
    assert_int_equal(say(1, "OPTIONS tel:1 SIP/2.0\r\n" VIA NAMES "CSeq: 1 OPTIONS\r\n" END), 200);

    assert_int_equal(say(1, PING "Require: outbound\r\nX-Unknown: <\r\n" END), 200);
    assert_int_equal(say(1, PING "Require: outbound\r\nrequire: a, outbound, b\r\n" END), 420);
    assert_true(has("Unsupported: a, b\r\n"));

    assert_int_equal(say(1, INVITE_FROM("1") "e: identity, gzip\r\n\r\nbody"), 415);
    assert_true(has("Accept-Encoding: identity\r\n"));
}

TEST_WITH(test_sip_refusal__a_message_beyond_a_limit_is_told_the_limit, set_up, tear_down)
{
    static const struct {
        const char *line;
        int most;
        const char *warning;
    } limits[] = {
        {"v: SIP/2.0/UDP p\r\n", SIP_HOPS_MAX - 1, "more than 70 values"},
        {"x: y\r\n", SIP_HEADERS_MAX - 6, "more than 256 headers"},
    };

    for (size_t i = 0; i < 2 * sizeof limits / sizeof limits[0]; i++) {
        const bool beyond = i % 2 == 1;
        struct sip_writer w;
        sip_writer_reset(&w);
        sip_writer_add(&w, PING);
        for (int n = beyond ? 0 : 1; n <= limits[i / 2].most; n++) {
            sip_writer_add(&w, limits[i / 2].line);
        }
        sip_writer_add(&w, END);

        sip_edge_bytes(&edges[1], c->now, &path, w.bytes, w.n);
        assert_int_equal(status(), beyond ? 400 : 200);
        assert_int_equal(has(limits[i / 2].warning), beyond);
    }

    char huge[2 * SIP_MESSAGE_MAX];
    snprintf(huge, sizeof huge, PING "\r\n%*s", SIP_MESSAGE_MAX, "");
    assert_int_equal(say(1, huge), 513);
}
