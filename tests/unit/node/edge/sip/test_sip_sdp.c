#include "node/edge/sip/sip_sdp.h"

#include "tests/unit/unit.h"

#include <string.h>

static bool read_text(const char *text, struct sip_sdp *ret)
{
    static struct sip_writer room;
    return sip_sdp_read(sip_text_of(text), &room, ret) == SIP_SDP_FOUND;
}

static const char *written(const struct sip_sdp *sdp)
{
    static struct sip_writer w;
    sip_writer_reset(&w);
    sip_sdp_write(sdp, &(struct sip_sdp_origin){0x0a000009, 7, 8}, &w);
    sip_writer_text(&w, (struct sip_text){"", 1});
    assert_false(w.overflow);
    return w.bytes;
}

TEST(test_sip_sdp__a_stream_overrides_the_session)
{
    struct sip_sdp sdp;
    assert_true(read_text("v=0\nc=IN IP4 10.0.0.1\na=sendonly\nm=audio 4000 RTP/AVP 8 0\n", &sdp));
    assert_true(sip_sdp_same(sdp.stream, (struct sip_sdp_stream){{0x0a000001, 4000}, true, false}));

    assert_true(read_text("c=IN IP4 10.0.0.1\r\na=sendonly\r\nm=audio 4000 RTP/AVP 0\r\n"
                          "c=IN IP4 10.0.0.2\r\na=recvonly",
                          &sdp));
    assert_true(sip_sdp_same(sdp.stream, (struct sip_sdp_stream){{0x0a000002, 4000}, false, true}));
}

TEST(test_sip_sdp__the_address_zero_is_a_hold)
{
    struct sip_sdp sdp;
    assert_true(read_text("c=IN IP4 0.0.0.0\r\nm=audio 4000 RTP/AVP 0\r\n", &sdp));
    assert_true(sip_sdp_same(sdp.stream, (struct sip_sdp_stream){.sends = true}));
}

TEST(test_sip_sdp__only_voice_over_plain_rtp_and_ipv4_is_taken)
{
    static const char *const texts[] = {
        "",
        "m=audio 4000 RTP/AVP 0",
        "c=IN IP6 ::1\nm=audio 4000 RTP/AVP 0",
        "c=IN IP4 host\nm=audio 4000 RTP/AVP 0",
        "c=IN IP4 10.0.0.1\nm=audio 4000 RTP/SAVP 0",
        "c=IN IP4 10.0.0.1\nm=audio 4000 RTP/AVP 13 96 101\na=rtpmap:101 telephone-event/8000",
        "c=IN IP4 224.2.1.1\nm=audio 4000 RTP/AVP 0",
        "c=IN IP4 10.0.0.1\nm=audio 0 RTP/AVP 0",
        "c=IN IP4 10.0.0.1\nm=audio 4294971296 RTP/AVP 0",
        "c=IN IP4 10.0.0.1\nm="};
    struct sip_sdp sdp;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        assert_false(read_text(texts[i], &sdp));
    }
}

TEST(test_sip_sdp__other_streams_are_declined_in_their_places)
{
    struct sip_sdp sdp;
    assert_true(read_text("c=IN IP4 10.0.0.1\nm=video 1 RTP/AVP 96 97\nm=audio 4000 RTP/AVP 0\n"
                          "m=text 2 RTP/AVP 98\na=inactive\n",
                          &sdp));

    assert_string_equal(written(&sdp),
                        "v=0\r\no=rehome 7 8 IN IP4 10.0.0.9\r\ns=-\r\nc=IN IP4 10.0.0.1\r\n"
                        "t=0 0\r\nm=video 0 RTP/AVP 96\r\nm=audio 4000 RTP/AVP 0\r\n"
                        "a=rtpmap:0 PCMU/8000\r\na=sendrecv\r\nm=text 0 RTP/AVP 98\r\n");
}

TEST(test_sip_sdp__the_time_and_a_hundred_streams_are_repeated)
{
    static char text[SIP_MESSAGE_MAX] = "c=IN IP4 10.0.0.1\nt=5 6\nm=audio 4000 RTP/AVP 0\n";
    struct sip_sdp sdp;
    for (int n = 1; n <= 200; n++) {
        strcat(text, "m=application 5008 UDP/BFCP *\n");
        if (n > 100) {
            continue;
        }

        assert_true(read_text(text, &sdp));
        int declined = 0;
        const char *at = strstr(written(&sdp), "t=5 6\r\nm=audio");
        assert_non_null(at);
        while ((at = strstr(at + 1, "m=application 0 UDP/BFCP *\r\n")) != NULL) {
            declined++;
        }
        assert_int_equal(declined, n);
    }
    assert_false(read_text(text, &sdp));
}

TEST(test_sip_sdp__a_long_list_keeps_its_first_codec_g711_and_dtmf)
{
    static struct sip_writer w;
    sip_writer_add(&w, "c=IN IP4 10.0.0.1\nm=audio 4000 RTP/AVP");
    for (int type = 30; type < 120; type++) {
        sip_writer_format(&w, " %d", type);
    }
    sip_writer_add(
        &w, " 8 127\na=fmtp:30 a=1; b=2\na=fmtp:31 a|0\na=rtpmap:127 telephone-event/8000\n");
    for (int type = 30; type < 120; type++) {
        sip_writer_format(&w, "a=rtpmap:%d codec%d/8000/1\n", type, type);
    }

    struct sip_sdp sdp;
    char list[CODECS_LEN];
    assert_true(read_text(w.bytes, &sdp));
    sip_codecs_write(&sdp.codecs, list);
    sip_codecs_read(list, &sdp.codecs);

    assert_non_null(strstr(written(&sdp), "RTP/AVP 30 32 33 "));
    assert_non_null(
        strstr(written(&sdp), " 8 127\r\na=rtpmap:30 codec30/8000\r\na=fmtp:30 a=1; b=2\r\n"));
}
