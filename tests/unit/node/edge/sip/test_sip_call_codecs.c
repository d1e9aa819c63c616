/* Codecs and DTMF between SIP phones, and with a fleet. */
#include "proto/audio.h"
#include "tests/unit/node/edge/sip/sip_call_fixture.h"

#define HEAD       "v=0\r\nc=IN IP4 127.0.2.1\r\nm=audio 4000 RTP/AVP "
#define SEEDS      100
#define ROUNDS_MAX 60
#define VOICES     5
#define DTMF       VOICES
#define ABSENT     SIP_CODECS_TYPES

static const char *const names[] = {"PCMU/8000",    "PCMA/8000", "G722/8000",
                                    "opus/48000/2", "iLBC/8000", "telephone-event/8000"};

/* A phone that negotiates by itself. Its arrays have payload types, in the order of `names`. */
struct phone {
    struct ua *ua;
    uint32_t has[VOICES + 1], takes[VOICES + 1], sends[VOICES + 1];
    uint32_t favourite; /* its order of preference begins here */
    bool mirrors;       /* it answers with the payload types of the offer */
    bool picks;         /* it answers with one codec */
    bool ended, offers_late;
    uint32_t voice; /* that it sends */
    struct sip_sdp_stream far;
};

static struct phone draw_phone(struct rand_state *r, uint32_t device)
{
    struct phone p = {.ua = ua_phone(device, (uint16_t)rand_between(r, 1, 3), false),
                      .has = {0, 8, 9}};
    p.favourite = (uint32_t)rand_below(r, VOICES);
    p.mirrors = rand_below(r, 4) != 0;
    p.picks = rand_below(r, 2) == 0;

    const uint32_t shift = (uint32_t)rand_below(r, 3);
    for (uint32_t i = 0; i <= DTMF; i++) {
        if (i >= 3) {
            p.has[i] = 99 + (i + shift) % 3;
        }
        if (i != p.favourite && rand_below(r, i == DTMF ? 5 : 2) == 0) {
            p.has[i] = ABSENT;
        }
    }
    return p;
}

static uint32_t nth(const struct phone *p, uint32_t n)
{
    return n == DTMF ? DTMF : (p->favourite + n) % VOICES;
}

static const char *describe(const struct phone *p, const char *direction)
{
    static struct sip_writer w;
    sip_writer_reset(&w);
    sip_writer_format(&w, "v=0\r\nc=IN IP4 127.0.2.1\r\nm=audio %u RTP/AVP", 4000 + p->ua->device);
    for (uint32_t n = 0; n <= DTMF; n++) {
        if (p->takes[nth(p, n)] != ABSENT) {
            sip_writer_format(&w, " %u", p->takes[nth(p, n)]);
        }
    }
    for (uint32_t i = 0; i <= DTMF; i++) {
        if (p->takes[i] != ABSENT) {
            sip_writer_format(&w, "\r\na=rtpmap:%u %s", p->takes[i], names[i]);
        }
    }

    sip_writer_format(&w, "\r\na=%s\r\n", direction);
    sip_writer_text(&w, (struct sip_text){"", 1});
    return w.bytes;
}

static const char *offer(struct phone *p, const char *direction)
{
    memcpy(p->takes, p->has, sizeof p->has);
    return describe(p, direction);
}

/* Returns false, and changes nothing, if the description has no codec of the phone. */
static bool hear(struct phone *p, const struct sip_message *m)
{
    static struct sip_writer room;
    struct sip_sdp sdp;
    assert_int_equal(sip_sdp_read(m->body, &room, &sdp), SIP_SDP_FOUND);

    struct phone next = *p;
    next.voice = DTMF;
    next.far = sdp.stream;
    for (uint32_t n = 0; n <= DTMF; n++) {
        const uint32_t i = nth(p, n);
        next.sends[i] = ABSENT;
        for (uint32_t k = 0; k < sdp.codecs.n && p->has[i] != ABSENT; k++) {
            if (sip_text_is(sdp.codecs.at[k].name, names[i])) {
                next.sends[i] = sdp.codecs.at[k].type;
            }
        }
        if (next.voice == DTMF && next.sends[i] != ABSENT) {
            next.voice = i;
        }
    }

    if (next.voice != DTMF) {
        *p = next;
    }
    return next.voice != DTMF;
}

static const char *answer(struct phone *p)
{
    for (uint32_t i = 0; i <= DTMF; i++) {
        p->takes[i] = p->mirrors ? p->sends[i] : p->has[i];
        if (p->sends[i] == ABSENT || (p->picks && i != p->voice && i != DTMF)) {
            p->takes[i] = ABSENT;
        }
    }
    return describe(p, "sendrecv");
}

static void react(struct phone *p)
{
    struct ua *u = p->ua;
    const struct sip_message *m = ua_expect(u, "");
    const bool invite = m->method == SIP_METHOD_INVITE;

    if (invite && m->status == 200) {
        assert_true(hear(p, m));
        ua_request(u, "ACK", "", "");
    } else if (m->status != 0) {
        p->ended = p->ended || m->status == 488;
    } else if (m->method == SIP_METHOD_ACK) {
        assert_true(!p->offers_late || hear(p, m));
        p->offers_late = false;
    } else if (!invite) {
        p->ended = p->ended || m->method == SIP_METHOD_BYE;
        ua_respond(u, 200, "");
    } else if (m->body.n == 0) {
        p->offers_late = true;
        ua_respond(u, 200, offer(p, "sendrecv"));
    } else if (hear(p, m)) {
        ua_respond(u, 200, answer(p));
    } else {
        ua_respond(u, 488, "");
    }
}

static bool has_mail(const struct phone *p)
{
    return p->ua->inbox_seen < p->ua->inbox_n;
}

static void negotiate(struct phone phones[3], struct rand_state *r)
{
    for (uint32_t n = 0; has_mail(&phones[0]) || has_mail(&phones[1]) || has_mail(&phones[2]);) {
        struct phone *p = &phones[rand_below(r, 3)];
        if (has_mail(p)) {
            react(p);
            n++;
        }
        assert_true(n < ROUNDS_MAX);
    }
}

static void check_hears(const struct phone *from, const struct phone *to)
{
    assert_true(from->far.receives && from->far.at.port == 4000 + to->ua->device);
    assert_int_equal(from->sends[from->voice], to->takes[from->voice]);
    if (from->has[DTMF] != ABSENT && to->has[DTMF] != ABSENT) {
        assert_int_not_equal(from->sends[DTMF], ABSENT);
        assert_int_equal(from->sends[DTMF], to->takes[DTMF]);
    }
}

/* The two talk exactly if they share a codec. */
static bool check_talk(const struct phone *a, const struct phone *b)
{
    bool shared = false;
    for (uint32_t i = 0; i < VOICES; i++) {
        shared = shared || (a->has[i] != ABSENT && b->has[i] != ABSENT);
    }

    assert_int_equal(a->ended, !shared);
    if (shared) {
        check_hears(a, b);
        check_hears(b, a);
    }
    return shared;
}

/* A call, perhaps a hold, and a transfer. Returns whether the last two phones talk. */
static bool play(struct rand_state *r)
{
    struct phone phones[3];
    for (uint32_t i = 0; i < 3; i++) {
        phones[i] = draw_phone(r, i + 1);
    }
    ua_dial(phones[0].ua, "1002", "", offer(&phones[0], "sendrecv"));
    negotiate(phones, r);
    if (!check_talk(&phones[0], &phones[1])) {
        return false;
    }

    if (rand_below(r, 2) == 0) {
        struct phone *p = &phones[rand_below(r, 2)];
        ua_request(p->ua, "INVITE", "", offer(p, "sendonly"));
        negotiate(phones, r);
        ua_request(p->ua, "INVITE", "", offer(p, "sendrecv"));
        negotiate(phones, r);
        check_talk(&phones[0], &phones[1]);
    }

    const uint64_t leaves = rand_below(r, 2);
    struct phone *p = &phones[leaves];
    const struct ua_dialog first = ua_dialog(p->ua);
    if (rand_below(r, 2) == 0) {
        ua_request(p->ua, "INVITE", "", offer(p, "sendonly"));
        negotiate(phones, r);
        ua_dial(p->ua, "1003", "", offer(p, "sendrecv"));
        negotiate(phones, r);
        check_talk(p, &phones[2]);
    }

    ua_return_to(p->ua, &first);
    ua_request(p->ua, "REFER", "Refer-To: <sip:1003@test>\r\n", "");
    negotiate(phones, r);
    return check_talk(&phones[1 - leaves], &phones[2]);
}

TEST(test_sip_call_codecs__any_two_phones_get_what_they_share_also_after_hold_and_transfer)
{
    uint32_t talks = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        site_open();
        talks += play(&(struct rand_state){seed});
        site_close();
    }
    assert_in_range(talks, SEEDS / 2, SEEDS - 1);
}

TEST(test_sip_call_codecs__parameters_pass_and_an_offer_without_a_shared_codec_changes_nothing)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    struct ua *b = ua_phone(2, 3, false);
    const char *sdp = HEAD "97 101\r\na=rtpmap:97 iLBC/8000\r\na=fmtp:97 mode=30\r\na=rtpmap:101 "
                           "telephone-event/8000\r\na=fmtp:101 0-15\r\n";
    ua_dial(a, "1002", "", sdp);
    ua_expect(b, "INVITE");
    assert_true(ua_got(b, strstr(sdp, "m=")));
    ua_respond(b, 200, sdp);
    ua_expect(b, "ACK");
    ua_expect(a, "100");
    ua_expect(a, "180");
    ua_expect(a, "200");
    assert_true(ua_got(a, strstr(sdp, "m=")));
    ua_request(a, "ACK", "", "");

    ua_request(a, "INVITE", "", HEAD "18\r\na=sendonly\r\n");
    ua_expect(a, "488");
    assert_true(ua_got(a, "Warning: 305 "));
    ua_expect_nothing(b);
    site_close();
}

TEST(test_sip_call_codecs__a_fleet_speaks_pcmu_or_else_pcma)
{
    site_open();
    struct ua *a = ua_phone(1, 2, false);
    put(site->c, 3, FLEET_PHONE);
    ua_dial(a, "1011", "", HEAD "9\r\n");
    ua_expect(a, "100");
    ua_expect(a, "488");
    assert_true(ua_got(a, "Warning: 305 "));

    ua_talk_to_fleet(a, FLEET_PHONE);
    assert_false(audio_needs_pcma(site->c->legs[FLEET_PHONE].codecs));
    ua_request(a, "UPDATE", "", HEAD "9 8 96\r\na=rtpmap:96 telephone-event/8000\r\n");
    ua_expect(a, "200");
    assert_true(ua_got(a, "RTP/AVP 8 96\r\n"));
    assert_true(audio_needs_pcma(site->c->legs[FLEET_PHONE].codecs));
    site_close();
}
