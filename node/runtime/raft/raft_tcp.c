#include "node/runtime/raft/raft_tcp.h"

#include "node/base/memory.h"
#include "node/base/plant.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <raft.h>
#include <raft/uv.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BACKLOG  128
#define SWEEP_MS 100

/* A connection whose handshake is not finished yet. */
struct greeter {
    struct raft_tcp *net;
    struct greeter *next;
    uv_tcp_t *tcp; /* allocated with raft_malloc, because libraft frees it */
    uv_connect_t connect;
    /* libraft's connect request; NULL for an incoming connection. */
    struct raft_uv_connect *request;
    struct raft_greeting greeting;
    uint64_t began_ms;
    bool closing;
    int status; /* passed to the request's callback after the close */
    enum { WAIT_HELLO, WAIT_ANSWER, WAIT_PROOF } step;
    size_t got, wanted;
    uint8_t bytes[RAFT_GREETING_LEN_MAX];
};

/* An incoming connection that was handed to libraft. libraft closes it when the peer does, or after
 * a malformed message; on_check detects that and calls peer_lost. */
struct watch {
    struct watch *next;
    const uv_handle_t *tcp; /* valid as long as this watch exists: see on_check */
    struct proc_id peer;
};

struct raft_tcp {
    struct raft_tcp_config config;
    struct raft_uv_transport *transport;
    struct sockaddr_in own;
    raft_uv_accept_cb accepted;
    raft_uv_transport_close_cb closed;
    uv_tcp_t listener;
    uv_timer_t sweep;
    uv_check_t check;
    bool closing;
    unsigned handles;         /* our libuv handles that are not closed yet */
    unsigned unauthenticated; /* incoming connections that are still in the handshake */
    struct greeter *greeters; /* the oldest first */
    struct watch *watches;
};

static uint8_t *read_position(struct greeter *g)
{
    return g->bytes + g->got;
}

static int report_error(struct raft_tcp *net, const char *what, int code)
{
    snprintf(net->transport->errmsg, sizeof net->transport->errmsg, "%s: %s", what,
             uv_strerror(code));
    return RAFT_IOERR;
}

static bool read_address(const char *text, struct sockaddr_in *ret)
{
    char host[RAFT_ADDRESS_LEN];
    char *end = NULL;
    const char *colon = strchr(text, ':');
    if (colon == NULL || (size_t)(colon - text) >= sizeof host) {
        return false;
    }

    snprintf(host, sizeof host, "%.*s", (int)(colon - text), text);
    long port = strtol(colon + 1, &end, 10);
    return *end == '\0' && port > 0 && port < 65536 && uv_ip4_addr(host, (int)port, ret) == 0;
}

static void handle_gone(struct raft_tcp *net)
{
    ASSERT(net->handles > 0);
    net->handles--;
    if (net->closing && net->handles == 0) {
        net->closed(net->transport);
    }
}

static void on_handle_closed(uv_handle_t *handle)
{
    handle_gone(handle->data);
}

/* -- Detecting closed connections. -- */

/* Runs after each poll phase, in which libraft closes connections. The handles are still valid
 * here: libraft frees them in their close callbacks, which libuv runs after the check phase. */
static void on_check(uv_check_t *check)
{
    struct raft_tcp *net = check->data;
    struct watch **at = &net->watches;
    while (*at != NULL) {
        struct watch *w = *at;
        if (!uv_is_closing(w->tcp)) {
            at = &w->next;
            continue;
        }

        struct proc_id peer = w->peer;
        *at = w->next;
        free(w);
        net->config.peer_lost(net->config.context, peer);
    }
}

static void watch_begin(struct raft_tcp *net, struct proc_id peer, const uv_tcp_t *tcp)
{
    struct watch *w = memory_new(1, sizeof *w);
    *w = (struct watch){.next = net->watches, .tcp = (const uv_handle_t *)tcp, .peer = peer};
    net->watches = w;
}

static void watches_end(struct raft_tcp *net)
{
    while (net->watches != NULL) {
        struct watch *w = net->watches;
        net->watches = w->next;
        free(w);
    }
}

/* -- Handshakes. -- */

static void unlink_greeter(struct greeter *g)
{
    struct raft_tcp *net = g->net;
    struct greeter **at = &net->greeters;
    while (*at != g) {
        at = &(*at)->next;
    }
    *at = g->next;

    if (g->request == NULL) {
        net->unauthenticated--;
    }
    if (net->greeters == NULL && !net->closing) {
        uv_timer_stop(&net->sweep);
    }
}

static void on_greeter_closed(uv_handle_t *handle)
{
    struct greeter *g = handle->data;
    struct raft_tcp *net = g->net;
    struct raft_uv_connect *request = g->request;
    int status = g->status;
    raft_free(g->tcp);
    free(g);

    if (request != NULL) {
        request->cb(request, NULL, status);
    }
    handle_gone(net);
}

static void close_greeter(struct greeter *g, int status)
{
    if (!g->closing) {
        unlink_greeter(g);
        g->closing = true;
        g->status = status;
        uv_close((uv_handle_t *)g->tcp, on_greeter_closed);
    }
}

static void refuse(struct greeter *g, enum err why)
{
    struct raft_tcp *net = g->net;
    close_greeter(g, RAFT_NOCONNECTION);
    net->config.refused(net->config.context, why);
}

/* The handshake has succeeded: pass the connection to libraft. */
static void hand_over(struct greeter *g)
{
    struct raft_tcp *net = g->net;
    struct raft_uv_connect *request = g->request;
    const struct raft_greeting_peer *peer = g->greeting.peer;
    uv_tcp_t *tcp = g->tcp;

    unlink_greeter(g);
    net->handles--;
    free(g);
    tcp->data = NULL;

    if (request != NULL) {
        request->cb(request, (struct uv_stream_s *)tcp, 0);
    } else {
        watch_begin(net, peer->id, tcp);
        net->accepted(net->transport, peer->id.v, peer->address, (struct uv_stream_s *)tcp);
    }
}

/* Send a handshake message. It is tiny and the send buffer is empty, so a short write means that
 * the connection is dead. */
static bool send_bytes(struct greeter *g, const uint8_t *bytes, size_t len)
{
    uv_buf_t buf = {.base = (char *)g->bytes, .len = len};
    memmove(g->bytes, bytes, len);
    g->got = 0;
    return uv_try_write((uv_stream_t *)g->tcp, &buf, 1) == (int)len;
}

/* Both ends take the handshake this far, so that both learn of a difference. */
static void end_handshake(struct greeter *g)
{
    const struct raft_tcp_config *config = &g->net->config;
    const uint64_t other = raft_greeting_other_cluster(&g->greeting);
    if (config->greeted != NULL) {
        config->greeted(config->context, g->greeting.peer->id, other);
    }

    if (other != 0) {
        refuse(g, ERR_PERMISSION);
        return;
    }
    uv_read_stop((uv_stream_t *)g->tcp);
    hand_over(g);
}

static void on_step(struct greeter *g)
{
    uint8_t answer[RAFT_GREETING_LEN_MAX];
    enum err err = ERR_OK;
    size_t len = 0;

    switch (g->step) {
    case WAIT_HELLO:
        err = raft_greeting_answer(&g->greeting, g->net->config.book, g->bytes, answer);
        len = RAFT_GREETING_ANSWER_LEN;
        break;
    case WAIT_ANSWER:
        err = raft_greeting_prove(&g->greeting, g->bytes, answer);
        len = RAFT_GREETING_PROOF_LEN;
        break;
    case WAIT_PROOF:
        err = raft_greeting_admit(&g->greeting, g->bytes);
        break;
    }

    if (err != ERR_OK) {
        refuse(g, err);
        return;
    }
    if (len > 0 && !send_bytes(g, answer, len)) {
        close_greeter(g, RAFT_NOCONNECTION);
        return;
    }

    if (g->step == WAIT_HELLO) {
        g->step = WAIT_PROOF;
        g->wanted = RAFT_GREETING_PROOF_LEN;
        return;
    }
    end_handshake(g);
}

static void on_alloc(uv_handle_t *handle, size_t, uv_buf_t *ret_buf)
{
    struct greeter *g = handle->data;
    /* Read no further than the handshake message: the bytes after it are for libraft. */
    *ret_buf = (uv_buf_t){.base = (char *)read_position(g), .len = g->wanted - g->got};
}

static void on_read(uv_stream_t *stream, ssize_t n, const uv_buf_t *)
{
    struct greeter *g = stream->data;
    if (n < 0 && g->request == NULL) {
        refuse(g, ERR_TRUNCATED);
    } else if (n < 0) {
        close_greeter(g, RAFT_NOCONNECTION);
    } else {
        g->got += (size_t)n;
        if (g->got == g->wanted) {
            on_step(g);
        }
    }
}

static void on_sweep(uv_timer_t *timer)
{
    struct raft_tcp *net = timer->data;
    uint64_t now = uv_now(net->config.loop);
    for (struct greeter *g = net->greeters, *next = NULL; g != NULL; g = next) {
        next = g->next;
        if (now - g->began_ms < RAFT_TCP_GREETING_MS) {
            continue;
        }

        if (g->request == NULL) {
            refuse(g, ERR_TIMEOUT);
        } else {
            close_greeter(g, RAFT_NOCONNECTION);
        }
    }
}

/* Returns NULL if libraft or libuv cannot provide the TCP handle. */
static struct greeter *greeter_new(struct raft_tcp *net, struct raft_uv_connect *request)
{
    struct greeter *g = memory_new(1, sizeof *g);
    uv_tcp_t *tcp = raft_malloc(sizeof *tcp);
    if (tcp == NULL || uv_tcp_init(net->config.loop, tcp) != 0) {
        free(g);
        raft_free(tcp);
        return NULL;
    }

    g->net = net;
    g->tcp = tcp;
    g->request = request;
    g->began_ms = uv_now(net->config.loop);
    tcp->data = g;

    struct greeter **at = &net->greeters;
    while (*at != NULL) {
        at = &(*at)->next;
    }
    *at = g;

    net->handles++;
    if (request == NULL) {
        net->unauthenticated++;
    }
    if (!uv_is_active((const uv_handle_t *)&net->sweep)) {
        int rc = uv_timer_start(&net->sweep, on_sweep, SWEEP_MS, SWEEP_MS);
        ASSERT(rc == 0);
    }
    return g;
}

/* -- The transport interface that libraft calls. -- */

static void refuse_oldest(struct raft_tcp *net)
{
    for (struct greeter *g = net->greeters; g != NULL; g = g->next) {
        if (g->request == NULL) {
            refuse(g, ERR_FULL);
            return;
        }
    }
}

static void on_connection(uv_stream_t *listener, int status)
{
    struct raft_tcp *net = listener->data;
    struct greeter *g = NULL;
    if (status == 0) {
        g = greeter_new(net, NULL);
    }
    if (g == NULL) {
        return; /* libuv closes the connection, or offers it again */
    }

    g->step = WAIT_HELLO;
    g->wanted = RAFT_GREETING_HELLO_LEN;
    if (uv_accept(listener, (uv_stream_t *)g->tcp) != 0 || uv_tcp_nodelay(g->tcp, 1) != 0 ||
        uv_read_start((uv_stream_t *)g->tcp, on_alloc, on_read) != 0) {
        close_greeter(g, RAFT_NOCONNECTION);
    } else if (net->unauthenticated > RAFT_TCP_UNAUTHENTICATED_MAX) {
        refuse_oldest(net);
    }
}

static int net_init(struct raft_uv_transport *transport, raft_id id, const char *address)
{
    struct raft_tcp *net = transport->impl;
    ASSERT(id == net->config.book->self.v);
    if (!read_address(address, &net->own)) {
        return report_error(net, address, UV_EINVAL);
    }
    return 0;
}

static int net_listen(struct raft_uv_transport *transport, raft_uv_accept_cb cb)
{
    struct raft_tcp *net = transport->impl;
    net->accepted = cb;

    int code = uv_timer_init(net->config.loop, &net->sweep);
    ASSERT(code == 0);
    net->sweep.data = net;

    code = uv_tcp_init(net->config.loop, &net->listener);
    ASSERT(code == 0);
    net->listener.data = net;

    code = uv_check_init(net->config.loop, &net->check);
    ASSERT(code == 0);
    net->check.data = net;
    code = uv_check_start(&net->check, on_check);
    ASSERT(code == 0);
    net->handles += 3;

    code = uv_tcp_bind(&net->listener, (const struct sockaddr *)&net->own, 0);
    if (code == 0) {
        code = uv_listen((uv_stream_t *)&net->listener, BACKLOG, on_connection);
    }
    if (code == 0) {
        return 0;
    }

    char ip[RAFT_ADDRESS_LEN] = "";
    char what[RAFT_ADDRESS_LEN + 64];
    (void)uv_ip4_name(&net->own, ip, sizeof ip); /* only for the message */
    snprintf(what, sizeof what, "cannot listen at %s:%u: %s", ip, ntohs(net->own.sin_port),
             uv_strerror(code));
    net->config.failed(net->config.context,
                       code == UV_EADDRINUSE || code == UV_EADDRNOTAVAIL ? ERR_IN_USE : ERR_IO,
                       what);
    return report_error(net, "cannot listen for the nodes", code);
}

static bool set_user_timeout(const uv_tcp_t *tcp)
{
    const unsigned ms = PLANTED(NO_TIMEOUT) ? 0 : RAFT_TCP_UNANSWERED_MS;
    uv_os_fd_t fd;
    return uv_fileno((const uv_handle_t *)tcp, &fd) == 0 &&
           setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &ms, sizeof ms) == 0;
}

static void on_connected(uv_connect_t *connect, int status)
{
    struct greeter *g = connect->data;
    uint8_t hello[RAFT_GREETING_HELLO_LEN];
    if (status == UV_ECANCELED) {
        return; /* close_greeter was called; the close callback frees `g` */
    }
    if (status != 0 || uv_tcp_nodelay(g->tcp, 1) != 0 || !set_user_timeout(g->tcp)) {
        close_greeter(g, RAFT_NOCONNECTION);
        return;
    }

    g->began_ms = uv_now(g->net->config.loop); /* the greeting takes a round trip of its own */
    raft_greeting_hello(&g->greeting, g->net->config.book, g->greeting.peer, hello);
    g->step = WAIT_ANSWER;
    g->wanted = RAFT_GREETING_ANSWER_LEN;
    if (!send_bytes(g, hello, sizeof hello) ||
        uv_read_start((uv_stream_t *)g->tcp, on_alloc, on_read) != 0) {
        close_greeter(g, RAFT_NOCONNECTION);
    }
}

static int net_connect(struct raft_uv_transport *transport, struct raft_uv_connect *request,
                       raft_id id, const char *address, raft_uv_connect_cb cb)
{
    struct raft_tcp *net = transport->impl;
    struct sockaddr_in from = net->own;
    struct sockaddr_in to;
    const struct raft_greeting_peer *peer = raft_greeting_peer(net->config.book, id);

    /* A single voter leads, and dials its standbys, before libraft listens. libraft tries again. */
    if (net->listener.data == NULL) {
        return RAFT_NOCONNECTION;
    }
    if (peer == NULL || !read_address(address, &to)) {
        return report_error(net, address, UV_EINVAL);
    }

    struct greeter *g = greeter_new(net, request);
    if (g == NULL) {
        return RAFT_NOMEM;
    }
    request->cb = cb;
    g->greeting.peer = peer;
    g->connect.data = g;

    from.sin_port = 0; /* any port, but our own address: faults are injected by address */
    if (uv_tcp_bind(g->tcp, (const struct sockaddr *)&from, 0) != 0 ||
        uv_tcp_connect(&g->connect, g->tcp, (const struct sockaddr *)&to, on_connected) != 0) {
        close_greeter(g, RAFT_NOCONNECTION); /* the close callback reports it to libraft */
    }
    return 0;
}

static void net_close(struct raft_uv_transport *transport, raft_uv_transport_close_cb cb)
{
    struct raft_tcp *net = transport->impl;
    ASSERT(!net->closing);
    net->closing = true;
    net->closed = cb;
    net->handles++; /* a reference that delays `cb` until the end of this function */

    if (net->listener.data != NULL) {
        uv_close((uv_handle_t *)&net->listener, on_handle_closed);
        uv_close((uv_handle_t *)&net->sweep, on_handle_closed);
        uv_close((uv_handle_t *)&net->check, on_handle_closed);
    }
    while (net->greeters != NULL) {
        close_greeter(net->greeters, RAFT_CANCELED);
    }
    watches_end(net);
    handle_gone(net);
}

void raft_tcp_init(struct raft_uv_transport *transport, const struct raft_tcp_config *config)
{
    struct raft_tcp *net = memory_new(1, sizeof *net);

    net->config = *config;
    net->transport = transport;
    *transport = (struct raft_uv_transport){.version = 1, /* libraft rejects version 0 */
                                            .impl = net,
                                            .init = net_init,
                                            .listen = net_listen,
                                            .connect = net_connect,
                                            .close = net_close};
}

void raft_tcp_deinit(struct raft_uv_transport *transport)
{
    struct raft_tcp *net = transport->impl;
    if (net != NULL) {
        ASSERT(net->handles == 0);
        free(net);
        transport->impl = NULL;
    }
}
