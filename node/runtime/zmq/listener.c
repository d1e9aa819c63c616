#include "node/runtime/zmq/listener.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/runtime/os/listen.h"
#include "node/runtime/os/log.h"
#include "node/runtime/zmq/zap.h"
#include "node/runtime/zmq/zmonitor.h"

#include <arpa/inet.h>
#include <czmq.h>
#include <errno.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#define BACKLOG      256
#define ENDPOINT_LEN 96
#define RELEASE_MS   2000 /* the longest wait for a port that this process has closed */
/* Descriptors kept free for other uses than incoming connections: the log, snapshots, dialling. */
#define FILES_RESERVE(limit) ((limit) / 4)

struct listener {
    struct listener_config config;
    char endpoint[ENDPOINT_LEN];
    int fd; /* the listening socket; libzmq owns it */
    struct zmonitor *monitor;
    uv_timer_t timer; /* ends a pause; its close callback frees the listener */
    bool paused;
    uint32_t fd_max;     /* a connection with this descriptor or a higher one starts a pause */
    uint64_t handshakes; /* successful handshakes so far, plus one */
    /* By descriptor: the value of `handshakes` when it was accepted; 0 if unused or unknown. */
    uint64_t *handshakes_at_accept;
    uint32_t fds_n;
};

static bool has_closed_one;

void listener_raise_limit(void)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = min(limit.rlim_max, (rlim_t)LISTENER_FILES_MAX);
        /* If this fails, the listeners adapt to the old limit. */
        (void)setrlimit(RLIMIT_NOFILE, &limit);
    }
}

uint32_t listener_descriptors(void)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur > LISTENER_FILES_MAX) {
        limit.rlim_cur = LISTENER_FILES_MAX;
    }
    return (uint32_t)(limit.rlim_cur - FILES_RESERVE(limit.rlim_cur));
}

static void set_options(const struct listener_config *c, int fd)
{
    zsock_set_use_fd(c->socket, fd);
    zsock_set_maxmsgsize(c->socket, (int)c->bytes_max);
    zsock_set_handshake_ivl(c->socket, LISTENER_HANDSHAKE_MS + (int)c->slack_ms);

    zsock_set_curve_server(c->socket, 1);
    zsock_set_curve_secretkey(c->socket, c->curve_keys->own_secret);
    zsock_set_zap_domain(c->socket, ZAP_DOMAIN);
}

static void resume_accepting(uv_timer_t *timer)
{
    struct listener *l = timer->data;
    listen_resume(l->fd);
    l->paused = false;
}

static void pause_accepting(struct listener *l)
{
    if (l->paused) {
        return;
    }

    const int error = listen_pause(l->fd);
    if (error != 0) {
        log_line(LOG_ERROR, "event=door_not_shut endpoint=%s errno=%d", l->endpoint, error);
        return;
    }

    l->paused = true;
    const uint32_t pause_ms = LISTENER_PAUSE_MS + l->config.slack_ms;
    log_line(LOG_WARN, "event=door_shut endpoint=%s carry_on=\"open again in %u ms\"", l->endpoint,
             pause_ms);
    int rc = uv_timer_start(&l->timer, resume_accepting, pause_ms, 0);
    ASSERT(rc == 0);
}

/* ZeroMQ does not report which connection completed a handshake. But if no handshake has succeeded
 * since this connection was accepted, it was certainly refused. */
static void on_disconnected(struct listener *l, uint32_t fd)
{
    bool refused = fd < l->fds_n && l->handshakes_at_accept[fd] == l->handshakes;
    if (fd < l->fds_n) {
        l->handshakes_at_accept[fd] = 0;
    }

    if (refused && l->config.refused != NULL) {
        l->config.refused(l->config.context);
    } else if (!refused && l->config.left != NULL) {
        l->config.left(l->config.context);
    }
}

static void on_accepted(struct listener *l, uint32_t fd)
{
    if (fd < l->fds_n) {
        l->handshakes_at_accept[fd] = l->handshakes;
    }
    if (fd >= l->fd_max) {
        pause_accepting(l);
    }
}

static void on_event(void *context, uint16_t event, uint32_t value)
{
    struct listener *l = context;
    if (event == ZMQ_EVENT_ACCEPTED) {
        on_accepted(l, value);
    } else if (event == ZMQ_EVENT_HANDSHAKE_SUCCEEDED) {
        l->handshakes++;
    } else {
        on_disconnected(l, value);
    }
}

static void destroy(struct listener *l)
{
    free(l->handshakes_at_accept);
    free(l);
}

/* libzmq closes a port on its own thread, some time after zmq_close. A service that restarts at
 * once may therefore find its port still taken. */
static bool bind_when_free(int fd, const struct sockaddr_in *address, uint32_t slack_ms)
{
    uint32_t left_ms = has_closed_one ? RELEASE_MS + slack_ms : 0;

    while (bind(fd, (const struct sockaddr *)address, sizeof *address) != 0) {
        if (errno != EADDRINUSE || left_ms == 0) {
            return false;
        }
        uv_sleep(1);
        left_ms--;
    }
    return true;
}

/* Create the listening TCP socket ourselves, so that it can be paused later. */
static enum err listen_at(const struct listener_config *c, int *ret_fd)
{
    struct sockaddr_in a = {.sin_family = AF_INET, .sin_port = htons(c->port)};
    int on = 1;
    if (inet_pton(AF_INET, c->address, &a.sin_addr) != 1) {
        return ERR_IO;
    }

    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd >= 0 && setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0 &&
        bind_when_free(fd, &a, c->slack_ms) && listen(fd, BACKLOG) == 0) {
        *ret_fd = fd;
        return ERR_OK;
    }

    enum err err = listen_refused(c->address, c->port, errno);
    if (fd >= 0) {
        close(fd);
    }
    return err;
}

static enum err bind_socket(struct listener *l)
{
    const struct listener_config *c = &l->config;
    TRY(listen_at(c, &l->fd));

    set_options(c, l->fd);
    if (zmq_bind(c->socket, l->endpoint) == 0) {
        return ERR_OK;
    }

    close(l->fd);
    return ERR_IO;
}

enum err listener_open(const struct listener_config *config, struct listener **ret_listener)
{
    struct listener *l = memory_new(1, sizeof *l);

    l->config = *config;
    l->fd_max = listener_descriptors();
    l->handshakes = 1;
    l->fds_n = LISTENER_FILES_MAX; /* cheap: untouched pages take no memory */
    l->handshakes_at_accept = memory_new(l->fds_n, sizeof l->handshakes_at_accept[0]);
    snprintf(l->endpoint, sizeof l->endpoint, "tcp://%s:%u", config->address, config->port);

    /* Attach the monitor before binding, so that it sees the first connection. */
    enum err err =
        zmonitor_new(config->loop, config->socket,
                     ZMQ_EVENT_ACCEPTED | ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_DISCONNECTED,
                     on_event, l, &l->monitor);
    if (err == ERR_OK) {
        err = bind_socket(l);
    }
    if (err != ERR_OK) {
        zmonitor_free(&l->monitor);
        destroy(l);
        return err;
    }

    int rc = uv_timer_init(&config->loop->uv, &l->timer);
    ASSERT(rc == 0);
    l->timer.data = l;
    *ret_listener = l;
    return ERR_OK;
}

static void on_closed(uv_handle_t *handle)
{
    destroy(handle->data);
}

void listener_close(struct listener **listener)
{
    struct listener *l = *listener;
    if (l != NULL) {
        *listener = NULL;
        has_closed_one = true;
        zmonitor_free(&l->monitor);
        uv_close((uv_handle_t *)&l->timer, on_closed);
    }
}
