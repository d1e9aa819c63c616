/* link: the ZeroMQ socket that carries sessions: a listener (ROUTER) or a connector (DEALER),
 * always encrypted with CURVE.
 *
 * The options are those that measurements showed to be necessary (docs/development/zeromq.md):
 * handover and mandatory routing, linger 0, limits on messages and handshakes, no ZMTP heartbeats.
 * Frames are opaque here. Monitor events are hints, never proof. */
#ifndef NODE_RUNTIME_ZMQ_LINK_H
#define NODE_RUNTIME_ZMQ_LINK_H

#include "node/base/id.h"
#include "node/runtime/os/loop.h"
#include "node/runtime/zmq/curve_keys.h"
#include "node/runtime/zmq/dialler.h"

#include <stddef.h>
#include <stdint.h>

#define LINK_ROUTING_LEN (NAME_LEN + 48) /* "sub1/station/0123456789abcdef"; with its NUL */
#define LINK_HWM         1000
#define LINK_FRAMES_TURN 64 /* most frames read from one socket in one turn */
#define LINK_ADDRESS_LEN 64

struct link_events {
    void *context;
    /* A frame came. `user` is the owner of the key that authenticated it; NULL on a connector,
     * where the server's key was checked. `routing` is the name the peer gives itself; "" on a
     * connector. */
    void (*frame)(void *context, const char *user, const char *routing, const uint8_t *bytes,
                  size_t len);
    /* Connectors: the dialler connected, failed to, or lost its connection. */
    void (*status)(void *context, enum dialler_status status);
    /* Listeners: a connection closed. libzmq does not report which; a send to its peer fails. */
    void (*connection_closed)(void *context);
    /* Listeners: a peer without a known key was refused. */
    void (*refused)(void *context);
};

/* What all sockets of a process share. */
struct link_shared {
    struct loop *loop;
    const struct curve_keys *curve_keys;
    uint32_t slack_ms; /* slow machines may take this much longer for a handshake */
};

struct link_socket;

/* address    to bind, as "127.7.3.5"
 * bytes_max  the largest frame
 * Errors     ERR_IN_USE   the port is taken, or the address is not one of this machine
 *            ERR_IO       anything else */
MUST_CHECK enum err link_listen(const struct link_shared *shared, const char *address,
                                uint16_t port, uint32_t bytes_max, const struct link_events *events,
                                struct link_socket **ret_socket);

/* Keep dialling until link_close.
 *
 * from     the local address, "" for any: faults are injected by address
 * server   whose key is expected at the other end
 * routing  our name at the listener
 * Errors   ERR_UNKNOWN  no key of `server` is known */
MUST_CHECK enum err link_dial(const struct link_shared *shared, const char *from,
                              const char *address, uint16_t port, uint32_t bytes_max,
                              const char *server, const char *routing,
                              const struct link_events *events, struct link_socket **ret_socket);

/* A buffer for one frame: fill `bytes`, then pass it to link_send. */
struct link_out {
    uint64_t message[8]; /* a zmq_msg_t */
    uint8_t *bytes;
};
void link_out_begin(struct link_out *out, size_t len);

/* Send the frame and release its buffer.
 *
 * routing  the peer's routing id; unused on a connector
 * Errors   ERR_UNKNOWN  no peer with this routing id is connected
 *          ERR_FULL     the pipe is full, or there is no connection; the frame is lost, as on any
 *                       bad network */
MUST_CHECK enum err link_send(struct link_socket *socket, const char *routing,
                              struct link_out *out);

/* For a connector: see dialler_acknowledged. */
bool link_acknowledged(const struct link_socket *socket);

/* Give the last frames a moment to leave after link_close. */
void link_linger(struct link_socket *socket);

/* Accepts NULL. May be called from a callback of this socket. */
void link_close(struct link_socket **socket);

#endif
