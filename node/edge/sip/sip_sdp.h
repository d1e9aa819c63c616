/* sip_sdp: reads and writes session descriptions (RFC 4566) for one audio stream.
 *
 * No description travels through the cluster. The edge reads the address, the direction and the
 * codecs from that of a device, and writes its own from what the CallManager gives.
 *
 * Source: RFC 3264; docs/development/protocol/sip-edge.md, "Media". */
#ifndef NODE_EDGE_SIP_SIP_SDP_H
#define NODE_EDGE_SIP_SIP_SDP_H

#include "node/edge/sip/sip_codecs.h"
#include "node/edge/sip/sip_writer.h"

#define SIP_SDP_TYPE       "application/sdp"
#define SIP_SDP_LAYOUT_MAX 4096 /* bytes, for about 150 streams; the answer must fit a message */

/* One stream, as the author of a description sees it. */
struct sip_sdp_stream {
    struct endpoint at; /* where the author receives; none: nowhere */
    bool sends, receives;
};

struct sip_sdp {
    struct sip_sdp_stream stream;
    struct sip_codecs codecs;
    /* What every later description of the session repeats: the "t=" lines, and an "m=" line with
     * port 0 for each stream that we decline. Empty before the device's first offer. */
    struct sip_text layout;
    size_t before; /* how many bytes of it precede our stream */
};

/* From the worst to the best. */
enum sip_sdp_found {
    SIP_SDP_MALFORMED,
    SIP_SDP_TOO_LONG,
    SIP_SDP_NO_AUDIO,
    SIP_SDP_NO_RTP,
    SIP_SDP_NO_IPV4,
    SIP_SDP_NO_CODEC,
    SIP_SDP_FOUND
};

/* Read a description, and choose its first audio stream that has a codec over plain RTP and unicast
 * IPv4. Without one, `ret` has no codecs, and the result tells how near a stream came. The layout
 * is written into `room`. */
enum sip_sdp_found sip_sdp_read(struct sip_text text, struct sip_writer *room, struct sip_sdp *ret);

/* The "o=" line of a description that we write. */
struct sip_sdp_origin {
    uint32_t ip;
    uint32_t session, version;
};

/* Append a description. A stream without an address is written with the origin's address and the
 * discard port, because port 0 would decline it. Without codecs, it has only the layout. */
void sip_sdp_write(const struct sip_sdp *sdp, const struct sip_sdp_origin *origin,
                   struct sip_writer *w);

bool sip_sdp_same(struct sip_sdp_stream a, struct sip_sdp_stream b);

#endif
