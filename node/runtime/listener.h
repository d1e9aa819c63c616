/* listener: a bound ZeroMQ socket that admits only holders of a known key, and its events.
 *
 * Connections that close without a handshake are counted: garbage, other protocols, unknown keys,
 * silence.
 *
 * libzmq takes every connection that the kernel has, until the process has no descriptor left for
 * anything else. So the listener shuts when a connection gets a descriptor near the limit: for
 * LISTENER_SHUT_MS the kernel answers no new connection on that port. Existing connections stay,
 * but unauthenticated ones are dropped meanwhile, because a handshake is limited to
 * LISTENER_HANDSHAKE_MS. (Unbinding would not do: libzmq closes all connections of a socket that it
 * unbinds.) */
#ifndef NODE_RUNTIME_LISTENER_H
#define NODE_RUNTIME_LISTENER_H

#include "node/runtime/curve_keys.h"
#include "node/runtime/loop.h"

#define LISTENER_HANDSHAKE_MS 1000
#define LISTENER_SHUT_MS      1200
#define LISTENER_FILES_MAX    16384 /* a process never opens more, whatever the system allows */

/* Allow this process as many descriptors as it may have, up to LISTENER_FILES_MAX. */
void listener_raise_limit(void);

struct listener_config {
    struct loop *loop;
    void *zmq;    /* the context */
    void *socket; /* borrowed; open, not bound */
    const struct curve_keys *curve_keys;
    const char *address; /* "127.7.3.5" */
    uint16_t port;
    uint32_t bytes_max; /* of one message; a peer that exceeds it is disconnected */
    uint32_t slack_ms;  /* added to LISTENER_HANDSHAKE_MS and LISTENER_SHUT_MS */
    void *context;
    /* Some connection is gone. May be NULL. */
    void (*left)(void *context);
    /* A peer was refused; there may be more refusals than calls. May be NULL. */
    void (*turned_away)(void *context);
};

struct listener;

/* Set the options of the socket and bind it.
 *
 * Errors  ERR_IN_USE  the port is taken, or the address is not one of this machine
 *         ERR_IO      anything else */
MUST_CHECK enum err listener_open(const struct listener_config *config, struct listener **ret_door);
/* Before the socket is closed. NULL is fine; may be called from an event of the listener. */
void listener_close(struct listener **listener);

#endif
