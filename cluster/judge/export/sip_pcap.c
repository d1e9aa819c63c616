#include "cluster/judge/export/sip_pcap.h"

#include "node/base/memory.h"

#include <stdlib.h>

#define PCAP_MAGIC    0xa1b2c3d4u /* times in microseconds */
#define PCAP_VERSION  0x00020004u
#define PCAP_ETHERNET 1
#define PCAP_SNAP     262144

#define ETHERNET_BYTES 14
#define IP_BYTES       20
#define UDP_BYTES      8
#define TCP_BYTES      20
#define PROTOCOL_TCP   6
#define PROTOCOL_UDP   17
#define TCP_PUSH_ACK   0x5018 /* with the length of the header */

/* One direction of a TCP connection. An analyser drops a segment whose number does not follow. */
struct stream {
    struct endpoint from, to; /* `from` is none in a free slot */
    uint32_t sent;
};

struct streams {
    struct stream *at;
    size_t slots;
};

static struct stream *stream_of(const struct streams *all, struct endpoint from, struct endpoint to)
{
    const uint64_t key = (uint64_t)endpoint_pack(from) * 31 + (uint64_t)endpoint_pack(to);
    size_t i = (size_t)(key * 0x9e3779b97f4a7c15u >> 32) % all->slots;
    while (all->at[i].from.ip != 0 &&
           !(endpoint_eq(all->at[i].from, from) && endpoint_eq(all->at[i].to, to))) {
        i = (i + 1) % all->slots;
    }

    all->at[i].from = from;
    all->at[i].to = to;
    return &all->at[i];
}

/* The whole file is in network byte order, which its magic number tells the reader. */
static void put16(FILE *out, uint32_t v)
{
    fputc((int)(v >> 8 & 0xff), out);
    fputc((int)(v & 0xff), out);
}

static void put32(FILE *out, uint32_t v)
{
    put16(out, v >> 16);
    put16(out, v);
}

static void put_ip(FILE *out, const struct sip_capture_message *m, uint32_t length)
{
    const uint32_t protocol = m->tcp ? PROTOCOL_TCP : PROTOCOL_UDP;
    uint32_t words[] = {0x4500,
                        length,
                        0,
                        0x4000,
                        64 << 8 | protocol,
                        0,
                        m->from.ip >> 16,
                        m->from.ip & 0xffff,
                        m->to.ip >> 16,
                        m->to.ip & 0xffff};

    uint32_t sum = 0;
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        sum += words[i];
        sum = (sum & 0xffff) + (sum >> 16);
    }
    words[5] = ~sum;

    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        put16(out, words[i]);
    }
}

/* The checksums of UDP and TCP stay 0; analysers do not verify them by default. */
static void put_transport(FILE *out, const struct streams *all, const struct sip_capture_message *m)
{
    put16(out, m->from.port);
    put16(out, m->to.port);
    if (!m->tcp) {
        put16(out, (uint32_t)(UDP_BYTES + m->length));
        put16(out, 0);
        return;
    }

    struct stream *forth = stream_of(all, m->from, m->to);
    put32(out, 1 + forth->sent);
    put32(out, 1 + stream_of(all, m->to, m->from)->sent);
    put16(out, TCP_PUSH_ACK);
    put16(out, UINT16_MAX); /* the window */
    put32(out, 0);
    forth->sent += (uint32_t)m->length;
}

static void put_packet(FILE *out, const struct streams *all, const struct sip_capture_message *m)
{
    static const uint8_t ethernet[ETHERNET_BYTES] = {[12] = 0x08};
    const uint32_t transport = m->tcp ? TCP_BYTES : UDP_BYTES;
    const uint32_t length = IP_BYTES + transport + (uint32_t)m->length;

    put32(out, (uint32_t)(m->wall_us / 1000000));
    put32(out, (uint32_t)(m->wall_us % 1000000));
    put32(out, ETHERNET_BYTES + length);
    put32(out, ETHERNET_BYTES + length);

    fwrite(ethernet, 1, sizeof ethernet, out);
    put_ip(out, m, length);
    put_transport(out, all, m);
    fwrite(m->bytes, 1, m->length, out);
}

void sip_pcap_write(FILE *out, const struct sip_capture *capture)
{
    const uint32_t header[] = {PCAP_MAGIC, PCAP_VERSION, 0, 0, PCAP_SNAP, PCAP_ETHERNET};
    for (size_t i = 0; i < sizeof header / sizeof header[0]; i++) {
        put32(out, header[i]);
    }

    /* A message adds at most two streams, so the table never fills. */
    struct streams all = {.slots = 3 * capture->n + 1};
    all.at = memory_new(all.slots, sizeof all.at[0]);
    for (size_t i = 0; i < capture->n; i++) {
        put_packet(out, &all, &capture->at[i]);
    }
    free(all.at);
}
