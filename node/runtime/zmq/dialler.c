#include "node/runtime/zmq/dialler.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/runtime/zmq/listener.h"
#include "node/runtime/zmq/zcontext.h"
#include "node/runtime/zmq/zmonitor.h"

#include <czmq.h>
#include <limits.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>

/* Longer than libzmq's handshake timeout, which normally ends the attempt first. */
#define HANDSHAKE_TIMEOUT_MS (LISTENER_HANDSHAKE_MS + LISTENER_HANDSHAKE_MS / 2)
/* Turns off libzmq's own reconnect. Half of INT_MAX, because libzmq adds random jitter. */
#define NEVER_MS (INT_MAX / 2)
/* Short attempts notice the end of a cut soon, but a distant peer answers none of them in time. So
 * one attempt in this many waits twice as long. */
#define PATIENT_EVERY 4

enum state { PAUSED, CONNECTING, HANDSHAKING, CONNECTED };

struct dialler {
    struct dialler_config config;
    void *socket; /* NULL while PAUSED */
    struct zmonitor *monitor;
    enum state state;
    int fd;       /* of the TCP connection, from HANDSHAKING on; libzmq owns it */
    bool overdue; /* the timeout has passed; the loop gets one more turn to read events */
    bool cut;     /* the connection closed during the handshake, without a protocol error */
    bool ended;   /* dialler_free was called */
    uint64_t pause_ms;
    uint32_t attempts;
    uv_timer_t timer; /* its close callback frees the dialler */
};

static void set_options(void *socket, const struct dialler_config *c)
{
    zsock_set_sndhwm(socket, c->hwm);
    zsock_set_rcvhwm(socket, c->hwm);
    zsock_set_maxmsgsize(socket, (int)c->bytes_max);
    zsock_set_handshake_ivl(socket, LISTENER_HANDSHAKE_MS + (int)c->slack_ms);
    zsock_set_reconnect_ivl(socket, NEVER_MS);

    zsock_set_curve_secretkey(socket, c->curve_keys->own_secret);
    zsock_set_curve_publickey(socket, c->curve_keys->own_public);
    zsock_set_curve_serverkey(socket, c->server_key);
    zsock_set_identity(socket, c->routing);
}

static void on_timer(uv_timer_t *timer);

static void enter_state(struct dialler *c, enum state state, uint64_t ms)
{
    c->state = state;
    c->overdue = false;
    int rc = uv_timer_start(&c->timer, on_timer, ms, 0);
    ASSERT(rc == 0);
}

/* Close the socket of this attempt, schedule the next attempt, and report `status`. */
static void end_attempt(struct dialler *c, enum dialler_status status)
{
    zmonitor_free(&c->monitor);
    c->config.socket(c->config.context, NULL);
    if (c->ended) {
        return; /* the callback freed this dialler */
    }

    zcontext_close(&c->socket);
    enter_state(c, PAUSED, c->pause_ms);
    c->pause_ms = min(2 * c->pause_ms, (uint64_t)DIALLER_PAUSE_MAX_MS);

    c->config.status(c->config.context, status);
}

static void on_event(void *context, uint16_t event, uint32_t value)
{
    struct dialler *c = context;
    if (event == ZMQ_EVENT_CONNECTED) {
        c->fd = (int)value;
        enter_state(c, HANDSHAKING, HANDSHAKE_TIMEOUT_MS + c->config.slack_ms);
    } else if (event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED) {
        uv_timer_stop(&c->timer);
        c->state = CONNECTED;
        c->pause_ms = DIALLER_PAUSE_MS;
        c->config.status(c->config.context, DIALLER_UP);
    } else if (event == ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL) {
        c->cut = true; /* ZMQ_EVENT_DISCONNECTED follows */
    } else if (event == ZMQ_EVENT_CLOSED) {
        end_attempt(c, DIALLER_REFUSED);
    } else if (c->state == CONNECTED) {
        end_attempt(c, DIALLER_LOST);
    } else {
        end_attempt(c, c->cut ? DIALLER_UNANSWERED : DIALLER_WRONG_PEER);
    }
}

static enum err dial(struct dialler *c)
{
    const struct dialler_config *g = &c->config;
    const int events = ZMQ_EVENT_CONNECTED | ZMQ_EVENT_CLOSED | ZMQ_EVENT_DISCONNECTED |
                       ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL;

    c->cut = false;
    c->socket = zcontext_socket(ZMQ_DEALER);
    if (c->socket == NULL) {
        return ERR_IO;
    }
    set_options(c->socket, g);

    /* Attach the monitor before connecting, so that it misses no event. */
    if (zmonitor_new(g->loop, c->socket, events, on_event, c, &c->monitor) == ERR_OK &&
        zmq_connect(c->socket, g->endpoint) == 0) {
        c->attempts++;
        const uint32_t answer_ms =
            c->attempts % PATIENT_EVERY == 0 ? 2 * DIALLER_ANSWER_MS : DIALLER_ANSWER_MS;
        enter_state(c, CONNECTING, answer_ms + g->slack_ms);
        g->socket(g->context, c->socket);
        return ERR_OK;
    }

    zmonitor_free(&c->monitor);
    zcontext_close(&c->socket);
    return ERR_IO;
}

/* No socket can be made while the descriptors have run out. */
static void dial_or_pause(struct dialler *c)
{
    if (dial(c) != ERR_OK) {
        enter_state(c, PAUSED, DIALLER_PAUSE_MAX_MS);
    }
}

static void on_timer(uv_timer_t *timer)
{
    struct dialler *c = timer->data;
    if (c->state == PAUSED) {
        dial_or_pause(c);
    } else if (!c->overdue) {
        /* If the loop was stalled, the peer's answer may be waiting unread: allow one more turn. */
        enter_state(c, c->state, 1);
        c->overdue = true;
    } else {
        end_attempt(c, DIALLER_UNANSWERED);
    }
}

struct dialler *dialler_new(const struct dialler_config *config)
{
    struct dialler *c = memory_new(1, sizeof *c);
    c->config = *config;
    c->pause_ms = DIALLER_PAUSE_MS;

    int rc = uv_timer_init(&config->loop->uv, &c->timer);
    ASSERT(rc == 0);
    c->timer.data = c;

    dial_or_pause(c);
    return c;
}

bool dialler_acknowledged(const struct dialler *c)
{
    struct tcp_info info = {0};
    socklen_t size = sizeof info;
    if (c->state != CONNECTED || getsockopt(c->fd, IPPROTO_TCP, TCP_INFO, &info, &size) != 0) {
        return false;
    }

    /* Without a route, the kernel counts its attempts as probes instead. A hung peer's full window
     * is probed too, but its host answers, which resets the count. */
    return info.tcpi_retransmits == 0 && info.tcpi_probes == 0;
}

static void on_closed(uv_handle_t *handle)
{
    free(handle->data);
}

void dialler_free(struct dialler **dialler)
{
    struct dialler *c = *dialler;
    if (c == NULL) {
        return;
    }

    *dialler = NULL;
    c->ended = true;
    zmonitor_free(&c->monitor);
    zcontext_close(&c->socket);
    uv_close((uv_handle_t *)&c->timer, on_closed);
}
