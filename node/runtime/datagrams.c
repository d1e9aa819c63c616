#include "node/runtime/datagrams.h"

#include "node/base/err.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <uv.h>

#define BYTES_MAX UINT16_MAX /* of a datagram, and of a batch that is sent */

/* The arguments of sendmmsg and recvmmsg. */
struct headers {
    struct mmsghdr messages[DATAGRAMS_BATCH];
    struct iovec parts[DATAGRAMS_BATCH];
    struct sockaddr_in peers[DATAGRAMS_BATCH];
};

struct batch {
    int fd;
    unsigned n;
    size_t used;
    struct headers headers;
    uint8_t bytes[BYTES_MAX];
};

/* The batches form a ring. Those from `sent` up to `passed` are the thread's, and the next is the
 * open one. Only the loop writes `passed`, so it may read that without the lock. */
struct datagrams {
    uv_thread_t thread;
    bool started;
    uv_mutex_t lock;
    uv_cond_t changed;
    uint64_t sent, passed;
    bool ending;
    struct batch batches[DATAGRAMS_BATCHES];
    uint8_t received[DATAGRAMS_BATCH][BYTES_MAX];
};

static void set_header(struct headers *h, size_t i, void *bytes, size_t length)
{
    h->parts[i] = (struct iovec){bytes, length};
    h->messages[i] = (struct mmsghdr){.msg_hdr = {.msg_name = &h->peers[i],
                                                  .msg_namelen = sizeof h->peers[i],
                                                  .msg_iov = &h->parts[i],
                                                  .msg_iovlen = 1}};
}

/* sendmmsg stops at a datagram that fails, which must not take the others with it. */
static void send_batch(struct batch *b)
{
    for (unsigned done = 0; done < b->n;) {
        const int n = sendmmsg(b->fd, b->headers.messages + done, b->n - done, MSG_DONTWAIT);
        done += (unsigned)max(n, 1);
    }

    b->n = 0;
    b->used = 0;
}

/* -- The thread. -- */

static void run(void *context)
{
    struct datagrams *d = context;
    uv_mutex_lock(&d->lock);
    while (!d->ending) {
        if (d->sent == d->passed) {
            uv_cond_wait(&d->changed, &d->lock);
            continue;
        }

        struct batch *b = &d->batches[d->sent % DATAGRAMS_BATCHES];
        uv_mutex_unlock(&d->lock);
        send_batch(b);
        uv_mutex_lock(&d->lock);

        d->sent++;
        uv_cond_signal(&d->changed);
    }
    uv_mutex_unlock(&d->lock);
}

/* Wait until the thread has at most this many batches, and return how many it has. */
static uint64_t wait_for(struct datagrams *d, uint64_t most)
{
    uv_mutex_lock(&d->lock);
    while (d->passed - d->sent > most) {
        uv_cond_wait(&d->changed, &d->lock);
    }

    const uint64_t left = d->passed - d->sent;
    uv_mutex_unlock(&d->lock);
    return left;
}

static void pass_batch(struct datagrams *d)
{
    uv_mutex_lock(&d->lock);
    d->passed++;
    uv_mutex_unlock(&d->lock);
    uv_cond_signal(&d->changed);

    wait_for(d, DATAGRAMS_BATCHES - 1);
}

/* -- The loop. -- */

static struct batch *open_batch(struct datagrams *d)
{
    return &d->batches[d->passed % DATAGRAMS_BATCHES];
}

void datagrams_flush(struct datagrams *d)
{
    struct batch *b = open_batch(d);
    if (b->n == 0) {
        return;
    }

    const bool full = b->n == DATAGRAMS_BATCH;
    if (full && !d->started) {
        d->started = uv_thread_create(&d->thread, run, d) == 0;
    }

    /* A few datagrams are not worth waking the thread, but must not overtake its batches. */
    if (d->started && (full || wait_for(d, DATAGRAMS_BATCHES) > 0)) {
        pass_batch(d);
    } else {
        send_batch(b);
    }
}

void datagrams_drain(struct datagrams *d)
{
    datagrams_flush(d);
    wait_for(d, 0);
}

void datagrams_send(struct datagrams *d, int fd, const struct datagrams_item *item)
{
    if (item->length > BYTES_MAX) {
        return;
    }
    if (open_batch(d)->fd != fd || open_batch(d)->used + item->length > BYTES_MAX) {
        datagrams_flush(d);
    }

    struct batch *b = open_batch(d);
    memcpy(b->bytes + b->used, item->bytes, item->length);
    set_header(&b->headers, b->n, b->bytes + b->used, item->length);
    b->headers.peers[b->n] = (struct sockaddr_in){.sin_family = AF_INET,
                                                  .sin_port = htons(item->peer.port),
                                                  .sin_addr.s_addr = htonl(item->peer.ip)};
    b->fd = fd;
    b->used += item->length;

    if (++b->n == DATAGRAMS_BATCH) {
        datagrams_flush(d);
    }
}

size_t datagrams_receive(struct datagrams *d, int fd, struct datagrams_item ret[DATAGRAMS_BATCH])
{
    struct headers h;
    for (size_t i = 0; i < DATAGRAMS_BATCH; i++) {
        set_header(&h, i, d->received[i], sizeof d->received[i]);
    }

    const int n = recvmmsg(fd, h.messages, DATAGRAMS_BATCH, MSG_DONTWAIT, NULL);
    for (int i = 0; i < n; i++) {
        const struct endpoint peer = {ntohl(h.peers[i].sin_addr.s_addr),
                                      ntohs(h.peers[i].sin_port)};
        ret[i] = (struct datagrams_item){peer, d->received[i], h.messages[i].msg_len};
    }
    return (size_t)max(n, 0);
}

struct datagrams *datagrams_new(void)
{
    struct datagrams *d = memory_new(1, sizeof *d);
    const bool made = uv_mutex_init(&d->lock) == 0 && uv_cond_init(&d->changed) == 0;
    ASSERT(made);
    return d;
}

void datagrams_free(struct datagrams **datagrams)
{
    struct datagrams *d = *datagrams;
    if (d == NULL) {
        return;
    }

    datagrams_drain(d);
    if (d->started) {
        uv_mutex_lock(&d->lock);
        d->ending = true;
        uv_mutex_unlock(&d->lock);
        uv_cond_signal(&d->changed);
        uv_thread_join(&d->thread);
    }

    uv_cond_destroy(&d->changed);
    uv_mutex_destroy(&d->lock);
    free(d);
    *datagrams = NULL;
}
