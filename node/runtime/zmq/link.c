#include "node/runtime/zmq/link.h"

#include "node/base/memory.h"
#include "node/base/plant.h"
#include "node/runtime/os/zwatch.h"
#include "node/runtime/zmq/listener.h"
#include "node/runtime/zmq/zcontext.h"
#include "node/runtime/zmq/zpart.h"

#include <czmq.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define GOODBYE_MS  100
#define CURVE_BYTES 64 /* the most that encryption adds to a frame */

struct link_socket {
    struct link_shared shared;
    struct link_events events;
    bool listens;
    void *zmq; /* NULL while a connector is between two attempts */
    struct zwatch *watch;
    struct listener *listener; /* only for a listener */
    struct dialler *dialler;   /* only for a connector; it owns the socket `zmq` */
    bool *closed;              /* points to a flag of take_frames; link_close sets it */
};

/* -- Frames. -- */

/* Discard the remaining parts of a message that has too many. */
static void skip_parts(void *socket)
{
    while (zsock_rcvmore(socket) != 0) {
        char byte;
        if (zpart_recv(socket, &byte, sizeof byte, ZMQ_DONTWAIT) < 0) {
            return;
        }
    }
}

/* Read and deliver one frame. Returns false if none is waiting. */
static bool take_frame(struct link_socket *s)
{
    char routing[LINK_ROUTING_LEN] = "";
    if (s->listens) {
        int n = zpart_recv(s->zmq, routing, sizeof routing - 1, ZMQ_DONTWAIT);
        if (n < 0) {
            return false;
        }
        if (n >= LINK_ROUTING_LEN) {
            n = 0; /* an id that is too long becomes empty */
        }
        routing[n] = '\0';
    }

    zmq_msg_t message;
    zmq_msg_init(&message);
    if (zpart_recv_msg(s->zmq, &message, ZMQ_DONTWAIT) < 0) {
        zmq_msg_close(&message);
        return false;
    }
    if (zmq_msg_more(&message)) {
        skip_parts(s->zmq);
    }

    const char *user = s->listens ? zmq_msg_gets(&message, "User-Id") : NULL;
    if (!s->listens || user != NULL) {
        s->events.frame(s->events.context, user, routing, zmq_msg_data(&message),
                        zmq_msg_size(&message));
    }
    zmq_msg_close(&message);
    return true;
}

/* Deliver up to `limit` frames. Returns false if the callback closed the socket: `s` is freed. */
static bool take_frames(struct link_socket *s, unsigned limit)
{
    bool closed = false;
    s->closed = &closed; /* until this returns */
    for (unsigned i = 0; i < limit && take_frame(s); i++) {
        if (closed) {
            return false;
        }
    }

    s->closed = NULL;
    return true;
}

static void on_frames(void *context)
{
    (void)take_frames(context, LINK_FRAMES_TURN);
}

enum err link_listen(const struct link_shared *shared, const char *address, uint16_t port,
                     uint32_t bytes_max, const struct link_events *events,
                     struct link_socket **ret_socket)
{
    struct link_socket *s = memory_new(1, sizeof *s);
    *s = (struct link_socket){.shared = *shared, .events = *events, .listens = true};
    s->zmq = zcontext_socket(ZMQ_ROUTER);
    ASSERT(s->zmq != NULL); /* out of file descriptors or memory: the process cannot work */

    zsock_set_sndhwm(s->zmq, LINK_HWM);
    zsock_set_rcvhwm(s->zmq, LINK_HWM);
    zsock_set_router_handover(s->zmq, !PLANTED(NO_HANDOVER));
    zsock_set_router_mandatory(s->zmq, 1);

    const struct listener_config listener = {.loop = shared->loop,
                                             .socket = s->zmq,
                                             .curve_keys = shared->curve_keys,
                                             .address = address,
                                             .port = port,
                                             .bytes_max = bytes_max + CURVE_BYTES,
                                             .slack_ms = shared->slack_ms,
                                             .context = events->context,
                                             .left = events->connection_closed,
                                             .refused = events->refused};

    const enum err err = listener_open(&listener, &s->listener);
    if (err != ERR_OK) {
        link_close(&s);
        return err;
    }

    s->watch = zwatch_new(shared->loop, s->zmq, on_frames, s);
    *ret_socket = s;
    return ERR_OK;
}

static void on_socket(void *context, void *socket)
{
    struct link_socket *s = context;

    /* The dialler is about to close the old socket: deliver what that has received. */
    if (socket == NULL && !take_frames(s, LINK_HWM)) {
        return;
    }

    zwatch_free(&s->watch);
    s->zmq = socket;
    if (socket != NULL) {
        s->watch = zwatch_new(s->shared.loop, socket, on_frames, s);
    }
}

static void on_status(void *context, enum dialler_status status)
{
    struct link_socket *s = context;
    s->events.status(s->events.context, status);
}

enum err link_dial(const struct link_shared *shared, const char *from, const char *address,
                   uint16_t port, uint32_t bytes_max, const char *server, const char *routing,
                   const struct link_events *events, struct link_socket **ret_socket)
{
    const struct curve_keys_known *key = curve_keys_of(shared->curve_keys, server);
    if (key == NULL) {
        return ERR_UNKNOWN;
    }

    struct link_socket *s = memory_new(1, sizeof *s);
    *s = (struct link_socket){.shared = *shared, .events = *events};

    struct dialler_config dialler = {.loop = shared->loop,
                                     .curve_keys = shared->curve_keys,
                                     .hwm = LINK_HWM,
                                     .bytes_max = bytes_max + CURVE_BYTES,
                                     .slack_ms = shared->slack_ms,
                                     .context = s,
                                     .socket = on_socket,
                                     .status = on_status};
    snprintf(dialler.endpoint, sizeof dialler.endpoint, "tcp://%s%s%s:%u", from,
             from[0] != '\0' ? ":0;" : "", address, port);
    snprintf(dialler.routing, sizeof dialler.routing, "%s", routing);
    memcpy(dialler.server_key, key->text, sizeof dialler.server_key);

    s->dialler = dialler_new(&dialler);
    *ret_socket = s;
    return ERR_OK;
}

void link_out_begin(struct link_out *out, size_t len)
{
    static_assert(sizeof out->message >= sizeof(zmq_msg_t), "room for a zmq_msg_t");
    zmq_msg_t *message = (zmq_msg_t *)(void *)out->message;
    int rc = zmq_msg_init_size(message, len);
    ASSERT(rc == 0);
    out->bytes = zmq_msg_data(message);
}

enum err link_send(struct link_socket *s, const char *routing, struct link_out *out)
{
    zmq_msg_t *message = (zmq_msg_t *)(void *)out->message;
    if (s->zmq == NULL) {
        zmq_msg_close(message);
        return ERR_FULL;
    }

    zwatch_used(s->watch);
    if (s->listens &&
        zpart_send(s->zmq, routing, strlen(routing), ZMQ_SNDMORE | ZMQ_DONTWAIT) < 0) {
        int error = zmq_errno();
        zmq_msg_close(message);
        return error == EHOSTUNREACH ? ERR_UNKNOWN : ERR_FULL;
    }
    if (zpart_send_msg(s->zmq, message, ZMQ_DONTWAIT) < 0) {
        zmq_msg_close(message);
        return ERR_FULL;
    }
    return ERR_OK;
}

bool link_acknowledged(const struct link_socket *s)
{
    return s->dialler != NULL && dialler_acknowledged(s->dialler);
}

void link_linger(struct link_socket *s)
{
    if (s->zmq != NULL) {
        zsock_set_linger(s->zmq, GOODBYE_MS);
    }
}

void link_close(struct link_socket **socket)
{
    struct link_socket *s = *socket;
    if (s == NULL) {
        return;
    }

    *socket = NULL;
    if (s->closed != NULL) {
        *s->closed = true;
    }

    zwatch_free(&s->watch);
    dialler_free(&s->dialler);
    listener_close(&s->listener);
    if (s->listens) {
        zcontext_close(&s->zmq);
    }
    free(s);
}
