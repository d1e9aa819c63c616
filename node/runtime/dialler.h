/* dialler: the ZeroMQ sockets of one who calls at a door until it is let in, by a clock of its own.
 *
 *     DIALS ──(a connection)──► GREETS ──(the handshake)──► TALKS
 *       ▲                          │                          │
 *       └──(a pause)── RESTS ◄─────┴── failed, late, ended ◄──┘
 *
 * Each try is a socket of its own. libzmq would try again by itself, but not after an answer that
 * is none of its protocol (another program has the port for a moment), and it tells a connection
 * that was refused and one that nobody answered in the same words. */
#ifndef NODE_RUNTIME_DIALLER_H
#define NODE_RUNTIME_DIALLER_H

#include "node/runtime/curve_keys.h"
#include "node/runtime/loop.h"

#define DIALLER_PAUSE_MS     20 /* after a try; twice as long each time, until one succeeds */
#define DIALLER_PAUSE_MAX_MS 200
#define DIALLER_ANSWER_MS    500 /* for a connection: the kernel would wait for two minutes */
#define DIALLER_TEXT_LEN     128

enum dialler_news {
    DIALLER_IN,
    DIALLER_OUT,        /* the connection is gone */
    DIALLER_REFUSED,    /* there was none: nobody listens */
    DIALLER_UNANSWERED, /* there was none, or it ended at once: nobody knows why */
    DIALLER_STRANGER,   /* who answered is somebody else, or takes this one for somebody else */
};

struct dialler_config {
    struct loop *loop;
    void *zmq; /* the context */
    const struct curve_keys *keys;
    char endpoint[DIALLER_TEXT_LEN]; /* "tcp://…" */
    char routing[DIALLER_TEXT_LEN];  /* the own name there */
    char server_key[CURVE_KEYS_TEXT_LEN];
    int hwm;            /* messages that wait in either direction */
    uint32_t bytes_max; /* of one message */
    uint32_t slack_ms;  /* added to the limits of connection and handshake */
    void *context;
    /* This is the socket from now on. NULL: there is none for a while; the last one closes when
     * this returns, and may still have something to read. */
    void (*socket)(void *context, void *socket);
    void (*told)(void *context, enum dialler_news news);
};

struct dialler;

/* Errors  ERR_IO  there is no socket to be had */
MUST_CHECK enum err dialler_new(const struct dialler_config *config, struct dialler **ret_caller);
/* NULL is fine; may be called from an event of the caller. */
void dialler_free(struct dialler **caller);

#endif
