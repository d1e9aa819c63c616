/* dialler: dials a listener over ZeroMQ until it is admitted, retrying on its own timer.
 *
 *     CONNECTING ──(TCP is up)──► HANDSHAKING ──(succeeded)──► CONNECTED
 *       ▲                              │                           │
 *       └──(a pause)── PAUSED ◄────────┴─ failed, timeout, closed ◄┘
 *
 * Each attempt uses a new socket. libzmq would retry by itself, but not after a reply in another
 * protocol (when another program briefly has the port), and it reports refused and unanswered
 * connections alike. */
#ifndef NODE_RUNTIME_ZMQ_DIALLER_H
#define NODE_RUNTIME_ZMQ_DIALLER_H

#include "node/runtime/os/loop.h"
#include "node/runtime/zmq/curve_keys.h"

#define DIALLER_PAUSE_MS     20 /* after a failed attempt; doubles until one succeeds */
#define DIALLER_PAUSE_MAX_MS 200
#define DIALLER_ANSWER_MS    500 /* connect timeout; the kernel's own is two minutes */
#define DIALLER_TEXT_LEN     128

enum dialler_status {
    DIALLER_UP,         /* the handshake succeeded */
    DIALLER_LOST,       /* an established connection was lost */
    DIALLER_REFUSED,    /* no connection: nothing listens */
    DIALLER_UNANSWERED, /* no connection, or it ended at once; cause unknown */
    DIALLER_WRONG_PEER, /* one end is not the peer that the other expects */
};

struct dialler_config {
    struct loop *loop;
    const struct curve_keys *curve_keys;
    char endpoint[DIALLER_TEXT_LEN]; /* "tcp://…" */
    char routing[DIALLER_TEXT_LEN];  /* our routing id at the listener */
    char server_key[CURVE_KEYS_TEXT_LEN];
    int hwm;            /* high-water mark: messages queued in each direction */
    uint32_t bytes_max; /* of one message */
    uint32_t slack_ms;  /* added to the connect and handshake timeouts */
    void *context;
    /* Reports the current socket, or NULL while there is none; the previous socket closes when this
     * returns, and may still have data to read. */
    void (*socket)(void *context, void *socket);
    void (*status)(void *context, enum dialler_status status);
};

struct dialler;

struct dialler *dialler_new(const struct dialler_config *config);
/* Whether there is a connection, and the kernel is not retransmitting on it. */
bool dialler_acknowledged(const struct dialler *dialler);
/* Accepts NULL. May be called from a callback of this dialler. */
void dialler_free(struct dialler **dialler);

#endif
