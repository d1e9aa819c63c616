#include "node/runtime/media.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/runtime/media_socket.h"
#include "node/runtime/os/listen.h"
#include "proto/lan.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#define BATCH       64 /* datagrams in one system call */
#define RECEIVE_MAX 64 /* system calls in one turn */

struct media {
    const struct topology *topology;
    uint32_t block; /* the address of a process, without its host number */
    uint32_t lan;
    int fd;
    uv_poll_t *poll;         /* freed by its close callback */
    struct instant due;      /* when the next datagram is due, as of the last turn */
    struct duration noticed; /* the part of the delay since `due` that is already in `late` */
    struct duration late;    /* the total time that this process was stalled */
    struct media_flows flows;
    uint32_t reports_n;
    struct media_report reports[MEDIA_FLOWS_MAX];
    struct media_counts counts;
};

/* -- Silence. -- */

/* Add up the time that this process was stalled. Datagrams sent to it meanwhile are queued or lost,
 * so that time must not count as silence of its peers. A delay below one media interval is normal
 * jitter and is not added. */
static void notice_lateness(struct media *m, struct instant now)
{
    struct duration late = instant_since(now, instant_min(now, m->due));
    if (late.us >= m->topology->timers.media_interval.us) {
        m->late.us += late.us - m->noticed.us;
        m->noticed = late;
    }
}

static struct instant silent_at(const struct media *m, const struct flow *f)
{
    struct duration stalled = {m->late.us - f->late_at_last_read.us};
    ASSERT(stalled.us >= 0);
    return instant_add(instant_add(f->last_read, m->topology->timers.media_lost_after), stalled);
}

/* A silent SIP peer ends a call only once that is preserved, so its silence is reported again. */
static bool awaits_silence(const struct flow *f)
{
    return !f->silent || f->form == RTP_PLAIN;
}

static void restart_silence(const struct media *m, struct flow *f, struct instant now)
{
    f->last_read = now;
    f->late_at_last_read = m->late;
}

/* -- Orders. -- */

static void queue_report(struct media *m, const struct flow *f, struct duration gap, bool resumed)
{
    if (m->reports_n == MEDIA_FLOWS_MAX) {
        m->counts.full++;
        return;
    }

    m->reports[m->reports_n++] = (struct media_report){.device = f->device,
                                                       .call = f->call,
                                                       .peer = f->peer,
                                                       .silent = f->silent,
                                                       .resumed = resumed,
                                                       .received = f->received,
                                                       .gap = gap};
}

static void redirect_flow(struct media *m, struct flow *f, struct instant now, struct endpoint to)
{
    if (f->form != RTP_PLAIN || endpoint_eq(f->to, to)) {
        return;
    }

    f->to = to;
    f->heard_ip = 0;
    restart_silence(m, f, now);
    media_flows_reindex(&m->flows);
}

static struct endpoint socket_of(const struct media *m, struct proc_id fleet)
{
    if (m->lan != 0) {
        return lan_endpoint(m->topology, m->lan, fleet);
    }
    return (struct endpoint){m->block | topology_proc_of(m->topology, fleet)->host, MEDIA_PORT};
}

static void begin_flow(struct media *m, struct instant now, const struct media_order *order)
{
    struct device_info peer;
    if (!topology_device_place(m->topology, order->peer, &peer) ||
        (!peer.sip && !proc_id_some(peer.fleet))) {
        m->counts.nowhere++;
        return;
    }
    if (m->flows.n == MEDIA_FLOWS_MAX) {
        m->counts.full++;
        return;
    }

    struct flow f = {.device = order->device,
                     .peer = order->peer,
                     .call = order->call,
                     .form = RTP_PLAIN,
                     .to = order->at,
                     .pcma = order->pcma,
                     .next = now,
                     .arrived = now};
    if (!peer.sip) {
        f.form = RTP_FLEET;
        f.to = socket_of(m, peer.fleet);
    }

    restart_silence(m, &f, now);
    media_flows_add(&m->flows, &f);
}

static void end_flows(struct media *m, const struct media_order *order)
{
    bool ended = false;
    for (uint32_t i = 0; i < m->flows.n;) {
        struct flow *f = &m->flows.at[i];
        if (f->device.v == order->device.v && f->call.v == order->call.v) {
            f->silent = false;
            queue_report(m, f, f->gap, false);
            *f = m->flows.at[--m->flows.n];
            ended = true;
        } else {
            i++;
        }
    }

    if (ended) {
        media_flows_reindex(&m->flows);
    }
}

void media_order(struct media *m, struct instant now, const struct media_order *order)
{
    if (!device_id_some(order->peer)) {
        end_flows(m, order);
        return;
    }

    struct flow *f = media_flows_find(&m->flows, order->device, order->call, order->peer);
    if (f != NULL) {
        f->pcma = order->pcma;
        redirect_flow(m, f, now, order->at);
    } else {
        begin_flow(m, now, order);
    }
}

/* -- Datagrams. -- */

struct burst {
    unsigned n;
    uint8_t datagrams[BATCH][RTP_PACKET_MAX];
    struct sockaddr_in addresses[BATCH];
    struct iovec vectors[BATCH];
    struct mmsghdr headers[BATCH];
};

static void burst_prepare_header(struct burst *b, unsigned i, size_t length)
{
    b->vectors[i] = (struct iovec){b->datagrams[i], length};
    b->headers[i] = (struct mmsghdr){.msg_hdr = {.msg_name = &b->addresses[i],
                                                 .msg_namelen = sizeof b->addresses[i],
                                                 .msg_iov = &b->vectors[i],
                                                 .msg_iovlen = 1}};
}

/* Room for a datagram's control messages: its arrival time, and the socket's drop count. */
struct stamp {
    _Alignas(
        max_align_t) char bytes[CMSG_SPACE(sizeof(struct timespec)) + CMSG_SPACE(sizeof(uint32_t))];
};

static int64_t us_of(struct timespec t)
{
    return (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000;
}

/* A datagram that the kernel does not accept is dropped, as UDP allows. */
static void burst_send(struct media *m, struct burst *b)
{
    unsigned done = 0;
    while (done < b->n) {
        int n = sendmmsg(m->fd, b->headers + done, b->n - done, MSG_DONTWAIT);
        if (n <= 0) {
            done++; /* skip the datagram that failed and try the rest */
            continue;
        }
        m->counts.sent += (uint64_t)n;
        done += (unsigned)n;
    }
    b->n = 0;
}

/* The timestamp follows the schedule, not the clock, so that the samples of a tone adjoin. */
static void burst_add(struct burst *b, struct flow *f, struct instant due)
{
    const struct rtp_packet packet = {.form = f->form,
                                      .first = !f->sent,
                                      .pcma = f->pcma,
                                      .seq = f->seq++,
                                      .stamp = (uint32_t)(due.us / RTP_SAMPLE_US),
                                      .ssrc = f->ssrc,
                                      .from = f->device,
                                      .to = f->peer,
                                      .call = f->call};
    f->sent = true;

    const unsigned i = b->n++;
    b->addresses[i] = (struct sockaddr_in){
        .sin_family = AF_INET, .sin_port = htons(f->to.port), .sin_addr.s_addr = htonl(f->to.ip)};
    burst_prepare_header(b, i, rtp_write(&packet, b->datagrams[i]));
}

/* The monotonic time at which the kernel received a datagram; also updates the drop count. The
 * kernel's timestamp is wall time, and the wall clock may have stepped since. So the result is
 * capped at `now`, and count_datagram keeps it from going backwards. */
static struct instant arrival(struct media *m, struct instant now, int64_t real_us,
                              struct msghdr *message)
{
    struct instant arrived = now;
    for (struct cmsghdr *c = CMSG_FIRSTHDR(message); c != NULL; c = CMSG_NXTHDR(message, c)) {
        if (c->cmsg_level == SOL_SOCKET && c->cmsg_type == SCM_TIMESTAMPNS) {
            struct timespec stamp;
            memcpy(&stamp, CMSG_DATA(c), sizeof stamp);
            int64_t age = real_us - us_of(stamp);
            arrived.us = now.us - max(age, 0);
        } else if (c->cmsg_level == SOL_SOCKET && c->cmsg_type == SO_RXQ_OVFL) {
            uint32_t dropped = 0; /* total for the socket; may wrap around */
            memcpy(&dropped, CMSG_DATA(c), sizeof dropped);
            m->counts.dropped += (uint32_t)(dropped - (uint32_t)m->counts.dropped);
        }
    }
    return arrived;
}

/* The flow of the nth datagram that was read; NULL if it has not started yet, or has ended. */
static struct flow *flow_of(struct media *m, const struct burst *b, int nth)
{
    const struct sockaddr_in *a = &b->addresses[nth];
    const struct endpoint source = {ntohl(a->sin_addr.s_addr), ntohs(a->sin_port)};

    struct rtp_packet packet;
    if (!rtp_read(b->datagrams[nth], b->headers[nth].msg_len, &packet)) {
        return NULL;
    }
    return media_flows_match(&m->flows, &packet, source);
}

static void count_datagram(struct media *m, struct flow *f, struct instant now,
                           struct instant arrived)
{
    if (!instant_reached(arrived, f->arrived)) {
        arrived = f->arrived;
    }
    struct duration gap = instant_since(arrived, f->arrived);
    if (f->received > 0 && gap.us > f->gap.us) {
        f->gap = gap;
    }

    f->received++;
    f->arrived = arrived;
    restart_silence(m, f, now);
    m->counts.received++;

    const bool resumed = f->silent && f->form == RTP_PLAIN;
    f->silent = false;
    if (resumed) {
        queue_report(m, f, f->gap, true);
    }
}

/* Read the waiting datagrams, in at most RECEIVE_MAX batches. */
static void receive(struct media *m)
{
    struct burst b;
    struct stamp stamps[BATCH];
    struct timespec real;
    struct instant now = loop_now();
    clock_gettime(CLOCK_REALTIME, &real);
    notice_lateness(m, now);

    for (unsigned round = 0; round < RECEIVE_MAX; round++) {
        for (unsigned i = 0; i < BATCH; i++) {
            burst_prepare_header(&b, i, RTP_HEADERS_MAX);
            b.headers[i].msg_hdr.msg_control = &stamps[i];
            b.headers[i].msg_hdr.msg_controllen = sizeof stamps[i];
        }

        int n = recvmmsg(m->fd, b.headers, BATCH, MSG_DONTWAIT, NULL);
        for (int i = 0; i < n; i++) {
            const struct instant arrived = arrival(m, now, us_of(real), &b.headers[i].msg_hdr);
            struct flow *f = flow_of(m, &b, i);
            if (f != NULL) {
                count_datagram(m, f, now, arrived);
            } else {
                m->counts.unmatched++;
            }
        }

        if (n < BATCH) {
            return;
        }
    }
}

static void on_readable(uv_poll_t *poll, int, int)
{
    receive(poll->data);
}

/* A flow's next send time, on its original schedule. After a stall the flows stay spread out, and
 * the missed datagrams are not sent. */
static struct instant next_after(struct instant next, struct instant now, struct duration interval)
{
    int64_t missed = now.us > next.us ? (now.us - next.us) / interval.us : 0;
    return instant_add(next, (struct duration){(missed + 1) * interval.us});
}

static void send_due(const struct media *m, struct burst *b, struct flow *f, struct instant now)
{
    const struct duration interval =
        f->form == RTP_PLAIN ? duration_ms(RTP_TONE_MS) : m->topology->timers.media_interval;

    f->next = next_after(f->next, now, interval);
    if (f->to.ip != 0) {
        burst_add(b, f, (struct instant){f->next.us - interval.us});
    }
}

void media_turn(struct media *m, struct instant now,
                void (*report)(void *context, const struct media_report *report), void *context)
{
    struct burst b;
    struct instant slot = instant_add(now, duration_ms(MEDIA_SLOT_MS));

    notice_lateness(m, now);
    m->due = INSTANT_NEVER;
    m->noticed = (struct duration){0};
    b.n = 0;

    for (uint32_t i = 0; i < m->flows.n; i++) {
        struct flow *f = &m->flows.at[i];
        if (instant_reached(slot, f->next)) {
            send_due(m, &b, f, now);
        }
        if (b.n == BATCH) {
            burst_send(m, &b);
            /* Most datagrams come back to this socket: drain it before its buffer overflows. */
            receive(m);
        }
        if (awaits_silence(f) && instant_reached(now, silent_at(m, f))) {
            f->silent = true;
            restart_silence(m, f, now);
            queue_report(m, f, instant_since(now, f->arrived), false);
        }
        m->due = instant_min(m->due, f->next);
    }
    burst_send(m, &b);

    /* A report may cause an order that queues another report; that one waits for the next turn. */
    uint32_t n = m->reports_n;
    for (uint32_t i = 0; i < n; i++) {
        struct media_report r = m->reports[i];
        report(context, &r);
    }

    m->reports_n -= n;
    memmove(m->reports, m->reports + n, m->reports_n * sizeof m->reports[0]);
}

struct instant media_deadline(const struct media *m)
{
    if (m->reports_n > 0) {
        return (struct instant){0};
    }

    struct instant at = INSTANT_NEVER;
    for (uint32_t i = 0; i < m->flows.n; i++) {
        at = instant_min(at, m->flows.at[i].next);
        if (awaits_silence(&m->flows.at[i])) {
            at = instant_min(at, silent_at(m, &m->flows.at[i]));
        }
    }
    return at;
}

/* -- Setup and teardown. -- */

enum err media_new(struct loop *loop, const struct topology *topology, const char *block,
                   uint32_t lan, struct proc_id self, struct media **ret_media)
{
    struct media *m = memory_new(1, sizeof *m);
    m->topology = topology;
    m->due = INSTANT_NEVER;

    char text[64];
    struct sockaddr_in address = {.sin_family = AF_INET};
    snprintf(text, sizeof text, "%s%u", block, topology_proc_of(topology, self)->host);
    enum err err = ERR_IO;
    m->fd = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (m->fd < 0 || inet_pton(AF_INET, text, &address.sin_addr) != 1) {
        goto fail_free;
    }

    m->block = ntohl(address.sin_addr.s_addr) - topology_proc_of(topology, self)->host;
    m->lan = lan;
    const struct endpoint own = socket_of(m, self);
    address.sin_addr.s_addr = htonl(own.ip);
    address.sin_port = htons(own.port);

    media_socket_configure(m->fd);
    if (bind(m->fd, (struct sockaddr *)&address, sizeof address) != 0) {
        const int cause = errno;
        err = listen_refused(endpoint_text((struct endpoint){.ip = own.ip}, text), own.port, cause);
        goto fail_free;
    }

    m->poll = memory_new(1, sizeof *m->poll);
    int rc = uv_poll_init(&loop->uv, m->poll, m->fd);
    ASSERT(rc == 0);
    m->poll->data = m;
    rc = uv_poll_start(m->poll, UV_READABLE, on_readable);
    ASSERT(rc == 0);

    *ret_media = m;
    return ERR_OK;

fail_free:
    media_free(&m);
    return err;
}

static void on_closed(uv_handle_t *handle)
{
    free(handle);
}

void media_free(struct media **media)
{
    struct media *m = *media;
    if (m == NULL) {
        return;
    }

    if (m->poll != NULL) {
        uv_poll_stop(m->poll);
        uv_close((uv_handle_t *)m->poll, on_closed);
    }
    if (m->fd >= 0) {
        close(m->fd);
    }
    free(m);
    *media = NULL;
}

struct media_counts media_counted(const struct media *m)
{
    struct media_counts counts = m->counts;
    counts.flows = m->flows.n;
    return counts;
}
