#include "node/runtime/dialler.h"

#include "node/runtime/listener.h"
#include "node/runtime/zmonitor.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <zmq.h>

#define GREETING_MS \
    (LISTENER_HANDSHAKE_MS + LISTENER_HANDSHAKE_MS / 2) /* libzmq ends it before \
                                                         */
#define NEVER_MS (INT_MAX / 2)                          /* libzmq adds a random part */

enum state { RESTS, DIALS, GREETS, TALKS };

struct dialler {
    struct dialler_config config;
    void *socket; /* NULL: it rests */
    struct zmonitor *monitor;
    enum state state;
    bool overdue; /* its time is up; the loop has one more turn to hear otherwise */
    bool cut;     /* the connection ended within the handshake, without a wrong word */
    bool ended;
    uint64_t pause_ms;
    uv_timer_t timer; /* its close callback frees the caller */
};

static bool set_int(void *socket, int option, int value)
{
    return zmq_setsockopt(socket, option, &value, sizeof value) == 0;
}

static bool set_text(void *socket, int option, const char *text)
{
    return zmq_setsockopt(socket, option, text, strlen(text)) == 0;
}

static bool set_options(void *socket, const struct dialler_config *c)
{
    int64_t bytes = c->bytes_max;
    return set_int(socket, ZMQ_LINGER, 0) && set_int(socket, ZMQ_SNDHWM, c->hwm) &&
           set_int(socket, ZMQ_RCVHWM, c->hwm) &&
           zmq_setsockopt(socket, ZMQ_MAXMSGSIZE, &bytes, sizeof bytes) == 0 &&
           set_int(socket, ZMQ_HANDSHAKE_IVL, LISTENER_HANDSHAKE_MS + (int)c->slack_ms) &&
           set_text(socket, ZMQ_CURVE_SECRETKEY, c->curve_keys->own_secret) &&
           set_text(socket, ZMQ_CURVE_PUBLICKEY, c->curve_keys->own_public) &&
           set_text(socket, ZMQ_CURVE_SERVERKEY, c->server_key) &&
           set_text(socket, ZMQ_ROUTING_ID, c->routing) &&
           set_int(socket, ZMQ_RECONNECT_IVL, NEVER_MS);
}

static void on_time(uv_timer_t *timer);

static void wait(struct dialler *c, enum state state, uint64_t ms)
{
    c->state = state;
    c->overdue = false;
    int rc = uv_timer_start(&c->timer, on_time, ms, 0);
    ASSERT(rc == 0);
}

/* This try is over. */
static void rest(struct dialler *c, enum dialler_news news)
{
    zmonitor_free(&c->monitor);
    c->config.socket(c->config.context, NULL);
    if (c->ended) {
        return;
    }
    zmq_close(c->socket);
    c->socket = NULL;
    wait(c, RESTS, c->pause_ms);
    c->pause_ms = 2 * c->pause_ms < DIALLER_PAUSE_MAX_MS ? 2 * c->pause_ms : DIALLER_PAUSE_MAX_MS;
    c->config.told(c->config.context, news);
}

static void on_event(void *context, uint16_t event, uint32_t value)
{
    struct dialler *c = context;
    (void)value;
    if (event == ZMQ_EVENT_CONNECTED) {
        wait(c, GREETS, GREETING_MS + c->config.slack_ms);
    } else if (event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED) {
        uv_timer_stop(&c->timer);
        c->state = TALKS;
        c->pause_ms = DIALLER_PAUSE_MS;
        c->config.told(c->config.context, DIALLER_IN);
    } else if (event == ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL) {
        c->cut = true; /* "disconnected" follows */
    } else if (event == ZMQ_EVENT_CLOSED) {
        rest(c, DIALLER_REFUSED);
    } else {
        rest(c, c->state == TALKS ? DIALLER_OUT : c->cut ? DIALLER_UNANSWERED : DIALLER_STRANGER);
    }
}

static enum err dial(struct dialler *c)
{
    const struct dialler_config *g = &c->config;
    const int events = ZMQ_EVENT_CONNECTED | ZMQ_EVENT_CLOSED | ZMQ_EVENT_DISCONNECTED |
                       ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL;
    c->cut = false;
    c->socket = zmq_socket(g->zmq, ZMQ_DEALER);
    /* The monitor first: it must see all of it. */
    if (c->socket != NULL && set_options(c->socket, g) &&
        zmonitor_new(g->loop, g->zmq, c->socket, events, on_event, c, &c->monitor) == ERR_OK &&
        zmq_connect(c->socket, g->endpoint) == 0) {
        wait(c, DIALS, DIALLER_ANSWER_MS + g->slack_ms);
        g->socket(g->context, c->socket);
        return ERR_OK;
    }
    zmonitor_free(&c->monitor);
    if (c->socket != NULL) {
        zmq_close(c->socket);
        c->socket = NULL;
    }
    return ERR_IO;
}

static void on_time(uv_timer_t *timer)
{
    struct dialler *c = timer->data;
    if (c->state == RESTS) {
        if (dial(c) != ERR_OK) {
            wait(c, RESTS, DIALLER_PAUSE_MAX_MS);
        }
    } else if (!c->overdue) {
        wait(c, c->state, 1); /* a loop that was away has not read yet what came meanwhile */
        c->overdue = true;
    } else {
        rest(c, DIALLER_UNANSWERED);
    }
}

enum err dialler_new(const struct dialler_config *config, struct dialler **ret_caller)
{
    struct dialler *c = calloc(1, sizeof *c);
    ASSERT(c != NULL);
    c->config = *config;
    c->pause_ms = DIALLER_PAUSE_MS;
    int rc = uv_timer_init(&config->loop->uv, &c->timer);
    ASSERT(rc == 0);
    c->timer.data = c;
    enum err err = dial(c);
    if (err != ERR_OK) {
        dialler_free(&c);
        return err;
    }
    *ret_caller = c;
    return ERR_OK;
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
    if (c->socket != NULL) {
        zmq_close(c->socket);
    }
    uv_close((uv_handle_t *)&c->timer, on_closed);
}
