#include "node/edge/sip/sip_sdp.h"

#include "tests/unit/unit.h"

#include <string.h>

static bool read_text(const char *text, struct sip_sdp *ret)
{
    return sip_sdp_read(text, strlen(text), ret);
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

TEST(test_sip_sdp__only_pcmu_over_plain_rtp_and_ipv4_is_taken)
{
    static const char *const texts[] = {"",
                                        "m=audio 4000 RTP/AVP 0",
                                        "c=IN IP6 ::1\nm=audio 4000 RTP/AVP 0",
                                        "c=IN IP4 host\nm=audio 4000 RTP/AVP 0",
                                        "c=IN IP4 10.0.0.1\nm=audio 4000 RTP/SAVP 0",
                                        "c=IN IP4 10.0.0.1\nm=audio 4000 RTP/AVP 8 101",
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
    char text[SIP_SDP_TEXT_LEN];
    assert_true(read_text("c=IN IP4 10.0.0.1\nm=video 1 RTP/AVP 96 97\nm=audio 4000 RTP/AVP 0\n"
                          "m=text 2 RTP/AVP 98\na=inactive\n",
                          &sdp));

    sip_sdp_write(&sdp, &(struct sip_sdp_origin){0x0a000009, 7, 8}, text);
    assert_string_equal(text, "v=0\r\no=rehome 7 8 IN IP4 10.0.0.9\r\ns=-\r\nc=IN IP4 10.0.0.1\r\n"
                              "t=0 0\r\nm=video 0 RTP/AVP 96\r\nm=audio 4000 RTP/AVP 0\r\n"
                              "a=rtpmap:0 PCMU/8000\r\na=sendrecv\r\nm=text 0 RTP/AVP 98\r\n");
}
