/* media_flows: the flows of a fleet, and which of them a packet belongs to.
 *
 * A fleet's packet names its flow. A SIP peer's packet is known by its source port, which must be
 * the one in the peer's SDP. The source address may differ from the SDP's, as it does for a
 * softphone on the loopback. Where calls share a port, each flow keeps to the first SSRC that it
 * hears. */
#ifndef NODE_RUNTIME_MEDIA_FLOWS_H
#define NODE_RUNTIME_MEDIA_FLOWS_H

#include "node/base/endpoint.h"
#include "node/base/time.h"
#include "node/runtime/rtp.h"

#define MEDIA_FLOWS_MAX   4096
#define MEDIA_FLOWS_SLOTS (2 * MEDIA_FLOWS_MAX)

struct flow {
    struct device_id device, peer;
    struct call_id call;
    enum rtp_form form;
    struct endpoint to; /* none: a SIP peer has not said yet where it takes media */
    uint32_t ssrc;
    uint16_t seq;
    bool pcma;
    bool sent;
    bool silent;
    uint32_t heard_ip, heard_ssrc; /* of a SIP peer's packets; the address is 0 before the first */
    struct instant next;           /* when the next datagram is due */
    struct instant last_read;      /* when the last datagram was read; at first, the flow's start */
    struct duration late_at_last_read; /* media.late at `last_read` */
    /* When the kernel received the last datagram. Gaps are measured by this, because a stalled loop
     * reads all waiting datagrams at once. */
    struct instant arrived;
    uint64_t received;
    struct duration gap;
};

struct media_flows {
    uint32_t n;
    struct flow at[MEDIA_FLOWS_MAX];
    /* Index into `at`, plus one; open addressing. Only flows to SIP peers are in `by_port`. */
    uint16_t by_name[MEDIA_FLOWS_SLOTS], by_port[MEDIA_FLOWS_SLOTS];
};

/* Copy the flow into the table, which must have room, and give it an SSRC. */
void media_flows_add(struct media_flows *all, const struct flow *flow);
/* Call after a flow was removed from `at`, or its `to` has changed. */
void media_flows_reindex(struct media_flows *all);
/* NULL if there is no such flow; likewise below. */
struct flow *media_flows_find(struct media_flows *all, struct device_id device, struct call_id call,
                              struct device_id peer);
/* The flow that receives this packet. It remembers the packet's source. */
struct flow *media_flows_match(struct media_flows *all, const struct rtp_packet *packet,
                               struct endpoint source);

#endif
