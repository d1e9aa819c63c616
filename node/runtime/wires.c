#include "node/runtime/wires.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/runtime/datagrams.h"
#include "node/runtime/os/ipv4.h"
#include "node/runtime/os/listen.h"
#include "node/runtime/zmq/listener.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#define BATCH_SOCKETS 8    /* sockets served between two looks at the clock */
#define BATCH_ITEMS   16   /* connections that one socket yields in a batch */
#define BATCH_BYTES   8192 /* bytes that one stream yields in a batch */
#define SWEEP_MS      250

enum stream_state {
    STREAM_FREE,
    STREAM_DIALLING,
    STREAM_OPEN,
    STREAM_CLOSING, /* its owner closed it; bytes are still unsent */
    STREAM_BROKEN,  /* its socket is closed; its owner has not been told yet */
};

struct stream {
    struct wire_path path; /* a free slot keeps its last id */
    enum stream_state state;
    int fd;
    uint32_t next_free;
    uint32_t unsent_n;
    uint8_t *unsent;
    struct instant until; /* STREAM_CLOSING */
};

struct port {
    uint16_t number; /* 0: not in use */
    int listener, datagrams;
};

/* An epoll event carries one of these above the id of a stream, or above the index of a port. */
enum source { SOURCE_STREAM, SOURCE_LISTENER, SOURCE_DATAGRAMS };

struct wires {
    struct wires_config config;
    int epoll;
    uv_poll_t poll; /* its close callback frees the wires */
    bool ready;
    int fd_max; /* a stream with this descriptor or a higher one is refused */
    struct port ports[WIRES_PORTS_MAX];
    uint32_t used;       /* slots above this one are untouched, and take no memory */
    uint32_t first_free; /* 0: none */
    size_t unsent_n;
    struct instant sweep_at;
    struct datagrams *datagrams;
    uint8_t buffer[BATCH_BYTES];
    struct stream streams[WIRE_STREAMS_MAX + 1]; /* by slot */
};

static bool watch(const struct wires *w, int how, int fd, uint32_t events, enum source source,
                  uint32_t id)
{
    struct epoll_event e = {.events = events, .data.u64 = (uint64_t)source << 32 | id};
    return epoll_ctl(w->epoll, how, fd, &e) == 0;
}

static void sweep_in(struct wires *w, int64_t ms)
{
    w->sweep_at = instant_min(w->sweep_at, instant_add(loop_now(), duration_ms(ms)));
}

static struct port *port_of(struct wires *w, uint16_t number)
{
    for (size_t i = 0; i < WIRES_PORTS_MAX; i++) {
        if (w->ports[i].number == number) {
            return &w->ports[i];
        }
    }
    return NULL;
}

/* -- The table of streams. -- */

static struct stream *stream_of(struct wires *w, uint32_t id)
{
    const uint32_t slot = wire_slot(id);
    if (slot > w->used || w->streams[slot].path.stream != id ||
        w->streams[slot].state == STREAM_FREE) {
        return NULL;
    }
    return &w->streams[slot];
}

/* Takes over `fd`. Returns NULL if there is no room. */
static struct stream *stream_add(struct wires *w, int fd, enum stream_state state,
                                 struct wire_path path)
{
    const uint32_t slot = w->first_free != 0 ? w->first_free : w->used + 1;
    if (fd >= w->fd_max || slot > WIRE_STREAMS_MAX) {
        ipv4_reset(fd);
        return NULL;
    }

    struct stream *s = &w->streams[slot];
    path.stream = ((s->path.stream >> 16) + 1) << 16 | slot;
    const uint32_t events = state == STREAM_OPEN ? EPOLLIN : EPOLLOUT;
    if (!watch(w, EPOLL_CTL_ADD, fd, events, SOURCE_STREAM, path.stream)) {
        ipv4_reset(fd);
        return NULL;
    }

    w->first_free = s->next_free;
    w->used = max(w->used, slot);
    *s = (struct stream){.path = path, .state = state, .fd = fd};
    return s;
}

static void stream_watch(const struct wires *w, const struct stream *s, uint32_t events)
{
    const bool changed = watch(w, EPOLL_CTL_MOD, s->fd, events, SOURCE_STREAM, s->path.stream);
    ASSERT(changed);
}

static void stream_shut(struct wires *w, struct stream *s, bool reset)
{
    if (s->fd >= 0 && reset) {
        ipv4_reset(s->fd);
    } else if (s->fd >= 0) {
        close(s->fd);
    }
    s->fd = -1;

    w->unsent_n -= s->unsent_n;
    free(s->unsent);
    s->unsent = NULL;
    s->unsent_n = 0;
}

static void stream_remove(struct wires *w, struct stream *s, bool reset)
{
    stream_shut(w, s, reset);
    s->state = STREAM_FREE;
    s->next_free = w->first_free;
    w->first_free = wire_slot(s->path.stream);
}

/* Remove a stream that ended, and tell its owner unless the owner closed it. */
static void stream_end(struct wires *w, struct stream *s)
{
    const struct wires_config *c = &w->config;
    const struct wire_path path = s->path;
    const bool owned = s->state != STREAM_CLOSING;

    stream_remove(w, s, s->unsent_n > 0);
    if (owned) {
        c->entries->closed(c->self, c->now(c->context), &path);
    }
}

/* -- Sending. -- */

/* Returns the number of bytes that the kernel took, or -1 if the stream has ended. */
static ssize_t try_write(const struct stream *s, const void *bytes, size_t length)
{
    const ssize_t n = send(s->fd, bytes, length, MSG_NOSIGNAL);
    return n < 0 && (errno == EAGAIN || errno == EINTR) ? 0 : n;
}

/* The owner is in the middle of an event, so it hears of the end in the next turn. */
static void stream_break(struct wires *w, struct stream *s)
{
    stream_shut(w, s, true);
    s->state = STREAM_BROKEN;
    sweep_in(w, 0);
}

static void queue(struct wires *w, struct stream *s, const uint8_t *bytes, size_t length)
{
    if (s->unsent_n + length > WIRE_UNSENT_MAX || w->unsent_n + length > WIRES_UNSENT_MAX) {
        stream_break(w, s);
        w->config.refused(w->config.context, ERR_TOO_BIG);
        return;
    }
    if (s->unsent_n == 0) {
        stream_watch(w, s, EPOLLIN | EPOLLOUT);
    }

    s->unsent = memory_more(s->unsent, s->unsent_n + length, 1);
    memcpy(s->unsent + s->unsent_n, bytes, length);
    s->unsent_n += (uint32_t)length;
    w->unsent_n += length;
}

void wires_send(struct wires *w, const struct wire_path *path, const void *bytes, size_t length)
{
    if (path->stream == 0) {
        const struct port *port = port_of(w, path->port);
        if (port != NULL && port->number != 0 && port->datagrams >= 0) {
            datagrams_send(w->datagrams, port->datagrams,
                           &(struct datagrams_item){path->peer, bytes, length});
        }
        return;
    }

    struct stream *s = stream_of(w, path->stream);
    if (s == NULL || s->state == STREAM_CLOSING || s->state == STREAM_BROKEN) {
        return;
    }

    const bool direct = s->state == STREAM_OPEN && s->unsent_n == 0;
    const ssize_t taken = direct ? try_write(s, bytes, length) : 0;
    if (taken < 0) {
        stream_break(w, s);
    } else if ((size_t)taken < length) {
        queue(w, s, (const uint8_t *)bytes + taken, length - (size_t)taken);
    }
}

static void flush(struct wires *w, struct stream *s)
{
    const ssize_t taken = try_write(s, s->unsent, s->unsent_n);
    if (taken < 0) {
        stream_end(w, s);
        return;
    }

    s->unsent_n -= (uint32_t)taken;
    w->unsent_n -= (size_t)taken;
    if (s->unsent_n > 0) {
        memmove(s->unsent, s->unsent + taken, s->unsent_n);
    } else if (s->state == STREAM_CLOSING) {
        stream_remove(w, s, false);
    } else {
        free(s->unsent);
        s->unsent = NULL;
        stream_watch(w, s, EPOLLIN);
    }
}

void wires_close(struct wires *w, uint32_t stream)
{
    struct stream *s = stream_of(w, stream);
    if (s == NULL || s->state == STREAM_CLOSING) {
        return;
    }
    if (s->unsent_n == 0) {
        stream_remove(w, s, false);
        return;
    }

    s->state = STREAM_CLOSING;
    s->until = instant_add(loop_now(), duration_ms(WIRES_LINGER_MS));
    stream_watch(w, s, EPOLLOUT);
    sweep_in(w, SWEEP_MS);
}

uint32_t wires_dial(struct wires *w, uint16_t port, struct endpoint to)
{
    if (port == 0 || port_of(w, port) == NULL) {
        return 0;
    }

    const int fd = ipv4_dial(w->config.ip, to);
    if (fd < 0) {
        return 0;
    }

    const struct wire_path path = {.port = port, .peer = to};
    const struct stream *s = stream_add(w, fd, STREAM_DIALLING, path);
    return s != NULL ? s->path.stream : 0;
}

/* -- Receiving. An entry may close any stream or port, so nothing is trusted across its call. -- */

static void finish_dialling(struct wires *w, struct stream *s)
{
    const struct wires_config *c = &w->config;
    const struct wire_path path = s->path;
    if (!ipv4_connected(s->fd)) {
        stream_end(w, s);
        return;
    }

    s->state = STREAM_OPEN;
    stream_watch(w, s, s->unsent_n > 0 ? EPOLLIN | EPOLLOUT : EPOLLIN);
    c->entries->opened(c->self, c->now(c->context), &path);
}

static void serve_stream(struct wires *w, uint32_t id, uint32_t events)
{
    const struct wires_config *c = &w->config;
    struct stream *s = stream_of(w, id);
    if (s == NULL || s->state == STREAM_BROKEN) {
        return;
    }
    if (s->state == STREAM_DIALLING) {
        finish_dialling(w, s);
        return;
    }

    if (s->unsent_n > 0 && (events != EPOLLIN || s->state == STREAM_CLOSING)) {
        flush(w, s);
        s = stream_of(w, id);
    }
    if (s == NULL || s->state != STREAM_OPEN || events == EPOLLOUT) {
        return;
    }

    const struct wire_path path = s->path;
    const ssize_t n = recv(s->fd, w->buffer, BATCH_BYTES, 0);
    if (n > 0) {
        c->entries->bytes(c->self, c->now(c->context), &path, w->buffer, (size_t)n);
    } else if (n == 0 || (errno != EAGAIN && errno != EINTR)) {
        stream_end(w, s);
    }
}

static void watch_listener(const struct wires *w, uint32_t index, uint32_t events)
{
    const int fd = w->ports[index].listener;
    const bool changed = watch(w, EPOLL_CTL_MOD, fd, events, SOURCE_LISTENER, index);
    ASSERT(changed);
}

static void serve_listener(struct wires *w, uint32_t index)
{
    const struct wires_config *c = &w->config;
    const struct port *port = &w->ports[index];

    for (unsigned i = 0; i < BATCH_ITEMS && port->number != 0; i++) {
        struct wire_path path = {.port = port->number};
        const int fd = ipv4_accept(port->listener, &path.peer);
        if (fd < 0 && errno != EAGAIN && errno != ECONNABORTED) {
            /* Out of descriptors or memory. The connection stays pending, and would spin us. */
            watch_listener(w, index, 0);
            sweep_in(w, SWEEP_MS);
        }
        if (fd < 0) {
            return;
        }

        const struct stream *s = stream_add(w, fd, STREAM_OPEN, path);
        if (s == NULL) {
            c->refused(c->context, ERR_FULL);
            continue;
        }
        path = s->path;
        c->entries->opened(c->self, c->now(c->context), &path);
    }
}

static void serve_datagrams(struct wires *w, const struct port *port)
{
    if (port->number == 0) {
        return;
    }

    const struct wires_config *c = &w->config;
    struct datagrams_item items[DATAGRAMS_BATCH];
    const size_t n = datagrams_receive(w->datagrams, port->datagrams, items);

    for (size_t i = 0; i < n && port->number != 0; i++) {
        const struct wire_path path = {.port = port->number, .peer = items[i].peer};
        c->entries->bytes(c->self, c->now(c->context), &path, items[i].bytes, items[i].length);
    }
}

/* epoll moves a socket that it has reported behind the others, so that all get their turn. */
static bool serve_batch(struct wires *w)
{
    struct epoll_event events[BATCH_SOCKETS];
    const int n = epoll_wait(w->epoll, events, BATCH_SOCKETS, 0);

    for (int i = 0; i < n; i++) {
        const uint32_t id = (uint32_t)events[i].data.u64;
        switch ((enum source)(events[i].data.u64 >> 32)) {
        case SOURCE_STREAM:
            serve_stream(w, id, events[i].events);
            break;
        case SOURCE_LISTENER:
            serve_listener(w, id);
            break;
        case SOURCE_DATAGRAMS:
            serve_datagrams(w, &w->ports[id]);
            break;
        }
    }
    return n > 0;
}

/* Report broken streams, give up on lingering ones, and resume paused listeners. */
static void sweep(struct wires *w, struct instant now)
{
    w->sweep_at = INSTANT_NEVER;
    for (uint32_t slot = 1; slot <= w->used; slot++) {
        struct stream *s = &w->streams[slot];
        if (s->state == STREAM_CLOSING && !instant_reached(now, s->until)) {
            sweep_in(w, SWEEP_MS);
        } else if (s->state == STREAM_CLOSING || s->state == STREAM_BROKEN) {
            stream_end(w, s);
        }
    }

    for (uint32_t i = 0; i < WIRES_PORTS_MAX; i++) {
        if (w->ports[i].number != 0) {
            watch_listener(w, i, EPOLLIN);
        }
    }
}

void wires_turn(struct wires *w)
{
    const struct instant begin = loop_now();
    if (instant_reached(begin, w->sweep_at)) {
        sweep(w, begin);
    }

    /* If input is left over, the loop reports the set as ready again. */
    bool more = w->ready;
    w->ready = false;
    while (more) {
        more = serve_batch(w) && instant_since(loop_now(), begin).us < WIRES_TURN_US;
    }
}

struct instant wires_end_turn(struct wires *w)
{
    datagrams_flush(w->datagrams);
    return w->sweep_at;
}

/* -- Ports. -- */

static void port_close(struct wires *w, struct port *port)
{
    for (uint32_t slot = 1; slot <= w->used; slot++) {
        struct stream *s = &w->streams[slot];
        if (s->state != STREAM_FREE && s->path.port == port->number) {
            stream_remove(w, s, true);
        }
    }

    if (port->listener >= 0) {
        close(port->listener);
    }
    if (port->datagrams >= 0) {
        datagrams_drain(w->datagrams);
        close(port->datagrams);
    }
    port->number = 0;
}

static bool port_open(struct wires *w, struct port *port, bool datagrams)
{
    const struct endpoint at = {w->config.ip, port->number};
    const uint32_t index = (uint32_t)(port - w->ports);

    port->listener = ipv4_listen(at);
    if (port->listener < 0 ||
        !watch(w, EPOLL_CTL_ADD, port->listener, EPOLLIN, SOURCE_LISTENER, index)) {
        return false;
    }
    if (!datagrams) {
        return true;
    }

    port->datagrams = ipv4_datagrams(at);
    return port->datagrams >= 0 &&
           watch(w, EPOLL_CTL_ADD, port->datagrams, EPOLLIN, SOURCE_DATAGRAMS, index);
}

enum err wires_listen(struct wires *w, uint16_t number, bool datagrams, bool on)
{
    ASSERT(number != 0);
    struct port *port = port_of(w, number);
    if (port != NULL && !on) {
        port_close(w, port);
    }
    if (port != NULL || !on) {
        return ERR_OK;
    }

    port = port_of(w, 0);
    if (port == NULL) {
        return ERR_FULL;
    }

    *port = (struct port){.number = number, .listener = -1, .datagrams = -1};
    if (port_open(w, port, datagrams)) {
        return ERR_OK;
    }

    const int error = errno;
    char address[ENDPOINT_TEXT_LEN];
    port_close(w, port);
    return listen_refused(endpoint_text((struct endpoint){.ip = w->config.ip}, address), number,
                          error);
}

/* -- Start and stop. -- */

static void on_ready(uv_poll_t *poll, int, int)
{
    struct wires *w = poll->data;
    w->ready = true;
}

enum err wires_new(const struct wires_config *config, struct wires **ret_wires)
{
    const int epoll = epoll_create1(EPOLL_CLOEXEC);
    if (epoll < 0) {
        return ERR_IO;
    }

    struct wires *w = memory_new(1, sizeof *w);
    w->config = *config;
    w->epoll = epoll;
    w->sweep_at = INSTANT_NEVER;

    /* Stay below the descriptor at which the links' doors shut (listener.h), so that a flood of
     * streams keeps no peer of the cluster waiting. */
    static_assert(LISTENER_FILES_MAX * 3 / 4 * 11 / 12 >= WIRE_STREAMS_MAX + 512,
                  "the descriptors suffice for all streams, beside the links and files");
    const uint32_t doors_shut = listener_descriptors();
    w->fd_max = (int)(doors_shut - doors_shut / 12);

    if (uv_poll_init(&config->loop->uv, &w->poll, epoll) != 0) {
        close(epoll);
        free(w);
        return ERR_IO;
    }
    w->poll.data = w;
    const int rc = uv_poll_start(&w->poll, UV_READABLE, on_ready);
    ASSERT(rc == 0);

    w->datagrams = datagrams_new();
    *ret_wires = w;
    return ERR_OK;
}

static void on_closed(uv_handle_t *handle)
{
    struct wires *w = handle->data;
    close(w->epoll);
    free(w);
}

void wires_free(struct wires **wires)
{
    struct wires *w = *wires;
    if (w == NULL) {
        return;
    }

    for (size_t i = 0; i < WIRES_PORTS_MAX; i++) {
        if (w->ports[i].number != 0) {
            port_close(w, &w->ports[i]);
        }
    }
    datagrams_free(&w->datagrams);
    uv_close((uv_handle_t *)&w->poll, on_closed);
    *wires = NULL;
}
