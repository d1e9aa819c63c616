#include "node/runtime/media_flows.h"

#include "node/base/err.h"

#include <string.h>

#define SPREAD 0x9e3779b97f4a7c15u

static uint32_t name_hash(struct device_id device, struct call_id call, struct device_id peer)
{
    uint64_t h = call.v * SPREAD;
    h ^= ((uint64_t)device.v << 32 | peer.v) * 0xbf58476d1ce4e5b9u;
    return (uint32_t)(h >> 32);
}

static uint32_t port_hash(uint16_t port)
{
    return (uint32_t)(port * SPREAD >> 32);
}

static void link_slot(uint16_t *slots, uint32_t hash, uint32_t index)
{
    uint32_t at = hash % MEDIA_FLOWS_SLOTS;
    while (slots[at] != 0) {
        at = (at + 1) % MEDIA_FLOWS_SLOTS;
    }
    slots[at] = (uint16_t)(index + 1);
}

static void link_flow(struct media_flows *all, uint32_t index)
{
    const struct flow *f = &all->at[index];
    link_slot(all->by_name, name_hash(f->device, f->call, f->peer), index);
    if (f->form == RTP_PLAIN && f->to.ip != 0) {
        link_slot(all->by_port, port_hash(f->to.port), index);
    }
}

void media_flows_add(struct media_flows *all, const struct flow *flow)
{
    ASSERT(all->n < MEDIA_FLOWS_MAX);
    struct flow *f = &all->at[all->n];

    /* With the time in it, a flow that begins again is a new stream to its receiver. */
    *f = *flow;
    f->ssrc = name_hash(f->device, f->call, f->peer) ^ (uint32_t)f->next.us;
    link_flow(all, all->n++);
}

/* Flows are few and end rarely, so a removal simply rebuilds the whole index. */
void media_flows_reindex(struct media_flows *all)
{
    memset(all->by_name, 0, sizeof all->by_name);
    memset(all->by_port, 0, sizeof all->by_port);
    for (uint32_t i = 0; i < all->n; i++) {
        link_flow(all, i);
    }
}

struct flow *media_flows_find(struct media_flows *all, struct device_id device, struct call_id call,
                              struct device_id peer)
{
    for (uint32_t at = name_hash(device, call, peer) % MEDIA_FLOWS_SLOTS; all->by_name[at] != 0;
         at = (at + 1) % MEDIA_FLOWS_SLOTS) {
        struct flow *f = &all->at[all->by_name[at] - 1];
        if (f->device.v == device.v && f->call.v == call.v && f->peer.v == peer.v) {
            return f;
        }
    }
    return NULL;
}

/* How well a packet from the right port fits a flow, from worst to best. */
enum fit { FIT_NONE, FIT_OTHER_ADDRESS, FIT_NEW_SSRC, FIT_FIRST_PACKET, FIT_SAME_STREAM };

static enum fit fit_of(const struct flow *f, uint32_t ssrc, uint32_t ip)
{
    if (f->heard_ip == 0) {
        return ip == f->to.ip ? FIT_FIRST_PACKET : FIT_OTHER_ADDRESS;
    }
    if (f->heard_ssrc == ssrc) {
        return FIT_SAME_STREAM;
    }
    return ip == f->heard_ip || ip == f->to.ip ? FIT_NEW_SSRC : FIT_NONE;
}

static struct flow *match_plain(struct media_flows *all, uint32_t ssrc, struct endpoint source)
{
    struct flow *best = NULL;
    enum fit best_fit = FIT_NONE;

    for (uint32_t at = port_hash(source.port) % MEDIA_FLOWS_SLOTS;
         all->by_port[at] != 0 && best_fit != FIT_SAME_STREAM; at = (at + 1) % MEDIA_FLOWS_SLOTS) {
        struct flow *f = &all->at[all->by_port[at] - 1];
        const enum fit fit = f->to.port == source.port ? fit_of(f, ssrc, source.ip) : FIT_NONE;

        /* A new SSRC replaces the stream that has been quiet for longest. */
        const bool quieter = best != NULL && fit == best_fit && f->arrived.us < best->arrived.us;
        if (fit > best_fit || quieter) {
            best = f;
            best_fit = fit;
        }
    }

    if (best != NULL) {
        best->heard_ip = source.ip;
        best->heard_ssrc = ssrc;
    }
    return best;
}

struct flow *media_flows_match(struct media_flows *all, const struct rtp_packet *packet,
                               struct endpoint source)
{
    if (packet->form == RTP_PLAIN) {
        return match_plain(all, packet->ssrc, source);
    }

    struct flow *f = media_flows_find(all, packet->to, packet->call, packet->from);
    return f != NULL && f->form == RTP_FLEET ? f : NULL;
}
