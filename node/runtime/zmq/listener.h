/* listener: a bound ZeroMQ socket that admits only holders of a known key, and its events.
 *
 * Connections that close without a handshake are counted: garbage, other protocols, unknown keys,
 * silence.
 *
 * libzmq accepts every pending connection, until the process has no descriptor left for anything
 * else. So the listener pauses when a connection gets a descriptor near the limit: for
 * LISTENER_PAUSE_MS the kernel answers no new connection on that port. Existing connections stay,
 * but unauthenticated ones are dropped meanwhile, because a handshake is limited to
 * LISTENER_HANDSHAKE_MS. (Unbinding would not do: libzmq closes all connections of a socket that it
 * unbinds.) Honest peers without a connection wait too.
 *
 * The pause begins at three quarters of the limit, and uses a socket filter, or a TCP signature
 * where that needs a privilege (node/runtime/os/listen.c). If the kernel grants neither, the
 * process logs door_not_shut, and goes on accepting. */
#ifndef NODE_RUNTIME_ZMQ_LISTENER_H
#define NODE_RUNTIME_ZMQ_LISTENER_H

#include "node/runtime/os/loop.h"
#include "node/runtime/zmq/curve_keys.h"

#define LISTENER_HANDSHAKE_MS 3000 /* ZMTP and CURVE take more than three round trips */
#define LISTENER_PAUSE_MS     3200
#define LISTENER_FILES_MAX    24576 /* a process never opens more, whatever the system allows */

/* Raise this process's descriptor limit to the hard limit, at most LISTENER_FILES_MAX. */
void listener_raise_limit(void);
/* The lowest descriptor at which a listener pauses. */
uint32_t listener_descriptors(void);

struct listener_config {
    struct loop *loop;
    void *socket; /* borrowed; open, not bound */
    const struct curve_keys *curve_keys;
    const char *address; /* "127.7.3.5" */
    uint16_t port;
    uint32_t bytes_max; /* of one message; a peer that exceeds it is disconnected */
    uint32_t slack_ms;  /* added to LISTENER_HANDSHAKE_MS and LISTENER_PAUSE_MS */
    void *context;
    /* Called when a connection has closed. May be NULL. */
    void (*left)(void *context);
    /* A peer was refused; there may be more refusals than calls. May be NULL. */
    void (*refused)(void *context);
};

struct listener;

/* Set the options of the socket and bind it.
 *
 * Errors  ERR_IN_USE  the port is taken, or the address is not one of this machine
 *         ERR_IO      anything else */
MUST_CHECK enum err listener_open(const struct listener_config *config,
                                  struct listener **ret_listener);
/* Call it before closing the socket. Accepts NULL; may be called from a callback of this
 * listener. */
void listener_close(struct listener **listener);

#endif
