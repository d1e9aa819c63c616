#include "node/base/rand.h"
#include "node/edge/sip/sip_body.h"
#include "node/edge/sip/sip_libre.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define COUNT(array)      (sizeof(array) / sizeof(array)[0])
#define DRAW(rand, array) (array)[rand_below(rand, COUNT(array))]

static void assert_same(struct sip_text ours, struct pl theirs)
{
    assert_true(sip_text_eq(ours, (struct sip_text){theirs.p, theirs.l}));
}

TEST(test_sip_message__addresses_are_read_as_libre_reads_them)
{
    static const char *const names[] = {"", "Pia ", "Pia Lund", "\"Lund, Pia; 2\" ", "\"\""};
    static const char *const users[] = {"", "7101@", "+49-30;x=1@", "a%40b@", "desk:pw@"};
    static const char *const hosts[] = {"h", "a.test:5062", "10.0.0.1", "10.0.0.1:1"};
    static const char *const tails[] = {"", ";lr", ";transport=tcp;ob", "?a=b&c=d", ";x=1?a=b"};
    static const char *const params[] = {"", ";tag=1", ";i=\"<urn:a>\";tag=x.y", ";q=0.5"};
    struct rand_state rand = {1};

    for (int i = 0; i < 5000; i++) {
        char text[256];
        const char *name = DRAW(&rand, names), *user = DRAW(&rand, users);
        const char *host = DRAW(&rand, hosts), *tail = DRAW(&rand, tails);
        snprintf(text, sizeof text, "%s<sip:%s%s%s>%s", name, user, host, tail,
                 DRAW(&rand, params));

        struct sip_address ours;
        struct sip_addr theirs;
        assert_true(sip_message_address(sip_text_of(text), &ours));
        assert_int_equal(sip_addr_decode(&theirs, &(struct pl){text, strlen(text)}), 0);
        assert_same(ours.uri, theirs.auri);
        assert_same(ours.user, theirs.uri.user);
        assert_same(ours.host, theirs.uri.host);
        assert_same(ours.params, theirs.params);
        assert_int_equal(ours.port, theirs.uri.port);
    }
}

TEST(test_sip_message__malformed_addresses_are_refused)
{
    static const char *const bad[] = {"",         "a",       "<sip:a",      "<sip:a>b",
                                      "<sip:a@>", "sip:a b", "sip:h:65536", "sip:h:x",
                                      "sip:[::1", "tel:",    "<sip:a>>",    "<"};
    struct sip_address a;
    for (size_t i = 0; i < COUNT(bad); i++) {
        assert_false(sip_message_address(sip_text_of(bad[i]), &a));
    }

    assert_true(sip_message_address(sip_text_of("\"\\\"<\" <sip:[::1]:7> ; tag = 1"), &a));
    assert_true(sip_text_is(a.host, "[::1]") && a.port == 7 && sip_text_is(a.tag, "1"));
}

TEST(test_sip_message__every_byte_is_classed_right_at_every_place)
{
    char text[20];
    for (size_t n = 1; n <= sizeof text; n++) {
        for (size_t i = 0; i < n * 256; i++) {
            const uint8_t byte = (uint8_t)i;
            memset(text, n % 2 == 0 ? '!' : '~', sizeof text);
            text[i / 256] = (char)byte;

            const struct sip_text t = {text, n};
            assert_int_equal(sip_text_is_word(t), byte > ' ' && byte <= '~');
            assert_int_equal(sip_text_has_control(t), byte < ' ' && byte != '\t' && byte != '\n');
        }
    }
}

TEST(test_sip_message__uris_are_compared_by_their_parts)
{
    static const struct {
        const char *a, *b;
        bool same;
    } cases[] = {
        {"sip:%70ia@a.test;transport=UDP", "SIP:pia@A.test;Transport=udp", true},
        {"sip:h;a=1;b=2", "sip:h;b=2;c=3", true},
        {"sip:h?a=1&b=2", "sip:h?b=2&a=1", true},
        {"sip:Pia@h", "sip:pia@h", false},
        {"sip:pia:a@h", "sip:pia@h", false},
        {"sip:h", "sips:h", false},
        {"sip:h", "sip:h:5060", false},
        {"sip:h", "sip:h;transport=udp", false},
        {"sip:h", "sip:h?a=1", false},
        {"sip:h;rinstance=1", "sip:h;rinstance=2", false},
        {"mailto:a", "mailto:b", false},
    };

    for (size_t i = 0; i < COUNT(cases); i++) {
        const struct sip_text a = sip_text_of(cases[i].a), b = sip_text_of(cases[i].b);
        assert_int_equal(sip_uri_same(a, b), cases[i].same);
        assert_int_equal(sip_uri_same(b, a), cases[i].same);
    }
}

TEST(test_sip_message__a_number_is_read_from_sip_and_tel_uris)
{
    static const char *const cases[][2] = {
        {"tel:1011;phone-context=a.test", "1011"},
        {"TEL:+1(555)555.0123", "+15555550123"},
        {"sip:%2b1-555;isub=2@h;user=phone", "+1555"},
        {"sip:*%31%23@h", "*1#"},
        {"sip:1%002@h", ""},
        {"sip:123456789012345678901234@h", ""},
        {"sip:anonymous@h", ""},
        {"sip:10.0.0.1", ""},
    };

    for (size_t i = 0; i < COUNT(cases); i++) {
        struct sip_address a;
        char number[NUMBER_LEN];
        assert_true(sip_uri_read(sip_text_of(cases[i][0]), &a));
        assert_int_equal(sip_uri_number(&a, number), cases[i][1][0] != '\0');
        assert_string_equal(number, cases[i][1]);
    }
}

#define SDP   "Content-Type: Application/SDP\r\n\r\nv=0\r\n"
#define ISUP  "Content-Type: application/isup\r\n\r\n\x01\n--bb"
#define SPARE "Content-Disposition: signal; handling=optional\r\n" ISUP
#define PARTS(kind, b, first, second)                                                         \
    "Content-Type: multipart/" kind ";boundary=\"" b "\"\r\n\r\n--" b "\r\n" first "\r\n--" b \
    " \r\n" second "\r\n--" b "--"

TEST(test_sip_message__a_body_is_understood_if_all_its_required_parts_are)
{
    static const struct {
        const char *text;
        enum sip_body_found found;
    } cases[] = {
        {"\r\n", SIP_BODY_NONE},
        {SDP, SIP_BODY_FOUND},
        {SPARE, SIP_BODY_NONE},
        {ISUP, SIP_BODY_UNSUPPORTED},
        {PARTS("mixed", "b", SPARE, SDP) "\r\nepilogue", SIP_BODY_FOUND},
        {PARTS("mixed", "b", SPARE, SPARE), SIP_BODY_NONE},
        {PARTS("mixed", "b", SDP, ISUP), SIP_BODY_UNSUPPORTED},
        {PARTS("mixed", "b", PARTS("alternative", "c;", ISUP, SDP), SPARE), SIP_BODY_FOUND},
        {"c: multipart/mixed;boundary=b\r\n\r\n--b\r\n" SDP, SIP_BODY_UNSUPPORTED},
    };

    for (size_t i = 0; i < COUNT(cases); i++) {
        char text[SIP_MESSAGE_MAX];
        snprintf(text, sizeof text,
                 "INVITE sip:a SIP/2.0\r\nv: SIP/2.0/UDP h\r\nf: sip:a\r\nt: sip:b\r\ni: c\r\n"
                 "CSeq: 1 INVITE\r\n%s",
                 cases[i].text);

        struct sip_message m;
        struct sip_text sdp;
        assert_int_equal(sip_message_parse(sip_text_of(text), &m), SIP_PARSED_GOOD);
        assert_int_equal(sip_body_find(&m, "application/sdp", &sdp), cases[i].found);
        assert_true(sip_text_is(sdp, cases[i].found == SIP_BODY_FOUND ? "v=0\r\n" : ""));
    }
}
