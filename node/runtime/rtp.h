/* rtp: the packets of a fleet's media socket: RTP with G.711 (RFC 3550, RFC 3551).
 *
 * A SIP peer gets 20 ms of a tone in each packet. Another fleet gets one millisecond of silence,
 * and a header extension that names the flow, because all its flows share one socket. */
#ifndef NODE_RUNTIME_RTP_H
#define NODE_RUNTIME_RTP_H

#include "node/base/id.h"

#include <stddef.h>

#define RTP_SAMPLE_US   125
#define RTP_TONE_MS     20
#define RTP_TONE_HZ     400
#define RTP_PACKET_MAX  172 /* bytes, of a packet that is written */
#define RTP_HEADERS_MAX 40  /* rtp_read needs no more of a packet than this */

enum rtp_form {
    RTP_FLEET,
    RTP_PLAIN /* to or from a SIP peer */
};

struct rtp_packet {
    enum rtp_form form;
    bool first; /* of its stream; only written */
    bool pcma;  /* the tone is in PCMA instead of PCMU; only written */
    uint16_t seq;
    uint32_t stamp; /* in samples */
    uint32_t ssrc;
    struct device_id from, to; /* these three are not in RTP_PLAIN */
    struct call_id call;
};

/* Returns the length. */
size_t rtp_write(const struct rtp_packet *p, uint8_t ret[RTP_PACKET_MAX]);
/* Returns false for anything but RTP, such as RTCP or STUN. */
bool rtp_read(const uint8_t *bytes, size_t length, struct rtp_packet *ret);

#endif
