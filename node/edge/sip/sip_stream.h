/* sip_stream: the edge's TCP connections: cuts their bytes into messages, answers CRLF keepalives
 * (RFC 5626), and closes those that exceed a limit.
 *
 * Source: docs/development/protocol/sip-edge.md, "Limits". */
#ifndef NODE_EDGE_SIP_SIP_STREAM_H
#define NODE_EDGE_SIP_SIP_STREAM_H

#include "node/edge/sip/sip_hooks.h"

/* Beyond these, a new stream replaces one without a login, or is closed. The first leaves the
 * driver room to accept that stream. */
#define SIP_STREAMS_MAX         (WIRE_STREAMS_MAX - 384)
#define SIP_STREAMS_PER_ADDRESS 12000 /* in a lab, all phones have one address */
#define SIP_STREAM_LOGIN_S      10    /* a stream without a login is closed after this long */
#define SIP_STREAM_SILENT_S     3600  /* and any other after this long without a byte */
/* Of incomplete messages, in all streams with a login, and again in all without. */
#define SIP_STREAM_PARTS_BYTES (2u << 20)

struct sip_edge;

struct sip_streams *sip_stream_table_new(void);
void sip_stream_opened(struct sip_edge *e, const struct wire_path *path);
/* Pass each message that is now whole to sip_intake_message. */
void sip_stream_bytes(struct sip_edge *e, const struct wire_path *path, struct sip_text bytes);
void sip_stream_closed(struct sip_edge *e, const struct wire_path *path);
/* The device has logged in on this stream, or is the trunk at its address. Ignores datagrams. */
void sip_stream_trust(struct sip_edge *e, uint32_t stream, struct device_id device);
/* Close the streams whose time is over. */
void sip_stream_sweep(struct sip_edge *e);

#endif
