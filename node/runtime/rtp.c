#include "node/runtime/rtp.h"

#include "node/base/err.h"

#include <string.h>

#define HEADER_BYTES    12
#define VERSION_2       0x80
#define VERSION_MASK    0xc0
#define HAS_EXTENSION   0x10
#define MARKER          0x80
#define TYPE_PCMU       0
#define TYPE_PCMA       8
#define TYPE_RTCP_FIRST 64 /* RFC 5761, section 4 */
#define TYPE_RTCP_LAST  95

#define FLOW_EXTENSION 0x52480004u /* the profile "RH", and a length of four words */
#define FLOW_BYTES     20
#define SILENCE        0xff
#define SILENCE_BYTES  8
#define TONE_BYTES     (RTP_TONE_MS * 1000 / RTP_SAMPLE_US)

/* One period of a sine of RTP_TONE_HZ at a quarter of full scale. A packet holds whole periods. */
static const uint8_t period[] = {0xff, 0xbb, 0xac, 0xa5, 0xa1, 0x9f, 0xa1, 0xa5, 0xac, 0xbb,
                                 0xff, 0x3b, 0x2c, 0x25, 0x21, 0x1f, 0x21, 0x25, 0x2c, 0x3b};
static const uint8_t period_pcma[sizeof period] = {0xd5, 0x96, 0x87, 0x8c, 0x88, 0xb5, 0x88,
                                                   0x8c, 0x87, 0x96, 0xd5, 0x16, 0x07, 0x0c,
                                                   0x08, 0x35, 0x08, 0x0c, 0x07, 0x16};

static_assert(sizeof period * RTP_SAMPLE_US * RTP_TONE_HZ == 1000000, "one period");
static_assert(TONE_BYTES % sizeof period == 0, "whole periods");
static_assert(HEADER_BYTES + TONE_BYTES == RTP_PACKET_MAX, "the longest packet");
static_assert(HEADER_BYTES + FLOW_BYTES + SILENCE_BYTES == RTP_HEADERS_MAX, "a fleet's packet");

static void put_word(uint8_t *at, uint32_t v)
{
    at[0] = (uint8_t)(v >> 24);
    at[1] = (uint8_t)(v >> 16);
    at[2] = (uint8_t)(v >> 8);
    at[3] = (uint8_t)v;
}

static uint32_t word_at(const uint8_t *at)
{
    return (uint32_t)at[0] << 24 | (uint32_t)at[1] << 16 | (uint32_t)at[2] << 8 | at[3];
}

static void put_header(uint8_t *at, const struct rtp_packet *p, uint32_t flags)
{
    const uint32_t codec = p->pcma ? TYPE_PCMA : TYPE_PCMU;
    const uint32_t type = p->first ? MARKER | codec : codec;
    put_word(at, (VERSION_2 | flags) << 24 | type << 16 | p->seq);
    put_word(at + 4, p->stamp);
    put_word(at + 8, p->ssrc);
}

static size_t write_fleet(const struct rtp_packet *p, uint8_t *ret)
{
    uint8_t *flow = ret + HEADER_BYTES;
    put_header(ret, p, HAS_EXTENSION);
    put_word(flow, FLOW_EXTENSION);
    put_word(flow + 4, p->from.v);
    put_word(flow + 8, p->to.v);
    put_word(flow + 12, (uint32_t)(p->call.v >> 32));
    put_word(flow + 16, (uint32_t)p->call.v);

    memset(flow + FLOW_BYTES, SILENCE, SILENCE_BYTES);
    return HEADER_BYTES + FLOW_BYTES + SILENCE_BYTES;
}

static size_t write_tone(const struct rtp_packet *p, uint8_t *ret)
{
    put_header(ret, p, 0);
    for (size_t at = 0; at < TONE_BYTES; at += sizeof period) {
        memcpy(ret + HEADER_BYTES + at, p->pcma ? period_pcma : period, sizeof period);
    }
    return HEADER_BYTES + TONE_BYTES;
}

size_t rtp_write(const struct rtp_packet *p, uint8_t ret[RTP_PACKET_MAX])
{
    switch (p->form) {
    case RTP_FLEET:
        return write_fleet(p, ret);
    case RTP_PLAIN:
        return write_tone(p, ret);
    }
    UNREACHABLE("every form is listed");
}

bool rtp_read(const uint8_t *bytes, size_t length, struct rtp_packet *ret)
{
    if (length < HEADER_BYTES || (bytes[0] & VERSION_MASK) != VERSION_2) {
        return false;
    }
    const int type = bytes[1] & ~MARKER;
    if (type >= TYPE_RTCP_FIRST && type <= TYPE_RTCP_LAST) {
        return false;
    }

    *ret = (struct rtp_packet){.form = RTP_PLAIN,
                               .seq = (uint16_t)word_at(bytes),
                               .stamp = word_at(bytes + 4),
                               .ssrc = word_at(bytes + 8)};

    const uint8_t *flow = bytes + HEADER_BYTES;
    if (bytes[0] == (VERSION_2 | HAS_EXTENSION) && length >= HEADER_BYTES + FLOW_BYTES &&
        word_at(flow) == FLOW_EXTENSION) {
        ret->form = RTP_FLEET;
        ret->from.v = word_at(flow + 4);
        ret->to.v = word_at(flow + 8);
        ret->call.v = (uint64_t)word_at(flow + 12) << 32 | word_at(flow + 16);
    }
    return true;
}
