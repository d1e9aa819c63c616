/* sip_sdp: reads and writes session descriptions (RFC 4566) for one PCMU stream.
 *
 * No description travels through the cluster. The edge reads the address and the direction from
 * that of a device, and writes its own from the address that the CallManager gives.
 *
 * Source: RFC 3264; docs/reference/protocol/sip-calls.md, "Media". */
#ifndef NODE_EDGE_SIP_SIP_SDP_H
#define NODE_EDGE_SIP_SIP_SDP_H

#include "node/base/endpoint.h"

#include <stddef.h>

#define SIP_SDP_TYPE       "application/sdp"
#define SIP_SDP_OTHERS_LEN 96  /* the lines that decline the other streams, with a NUL */
#define SIP_SDP_TEXT_LEN   400 /* a description that we write, with its NUL */

/* One stream, as the author of a description sees it. */
struct sip_sdp_stream {
    struct endpoint at; /* where the author receives; none: nowhere */
    bool sends, receives;
};

/* Every later description of a session must have as many streams, in the same order. */
struct sip_sdp_layout {
    char others[SIP_SDP_OTHERS_LEN]; /* an "m=" line with port 0 for each stream that we decline */
    uint8_t before;                  /* how many bytes of `others` precede our stream */
};

struct sip_sdp {
    struct sip_sdp_stream stream;
    struct sip_sdp_layout layout;
};

/* Read a description, and choose its first audio stream that has PCMU over plain RTP and IPv4.
 * Returns false if it has none, if a stream has no format, or if its other
 * streams exceed SIP_SDP_OTHERS_LEN. */
bool sip_sdp_read(const char *text, size_t length, struct sip_sdp *ret);

/* The "o=" line of a description that we write. */
struct sip_sdp_origin {
    uint32_t ip;
    uint32_t session, version;
};

/* Write a description, and return its length. A stream without an address is written with the
 * origin's address and the discard port, because port 0 would decline it. */
size_t sip_sdp_write(const struct sip_sdp *sdp, const struct sip_sdp_origin *origin,
                     char ret[SIP_SDP_TEXT_LEN]);

bool sip_sdp_same(struct sip_sdp_stream a, struct sip_sdp_stream b);

#endif
