/* caller: the ZeroMQ sockets of one who calls at a door until it is let in, by a clock of its own.
 *
 *     DIALS ──(a connection)──► GREETS ──(the handshake)──► TALKS
 *       ▲                          │                          │
 *       └──(a pause)── RESTS ◄─────┴── failed, late, ended ◄──┘
 *
 * Each try is a socket of its own. libzmq would try again by itself, but not after an answer that
 * is none of its protocol (another program has the port for a moment), and it tells a connection
 * that was refused and one that nobody answered in the same words. */
#ifndef NODE_RUNTIME_CALLER_H
#define NODE_RUNTIME_CALLER_H

#include "node/runtime/keys.h"
#include "node/runtime/loop.h"

#define CALLER_PAUSE_MS     20 /* after a try; twice as long each time, until one succeeds */
#define CALLER_PAUSE_MAX_MS 200
#define CALLER_ANSWER_MS    500 /* for a connection: the kernel would wait for two minutes */
#define CALLER_TEXT_LEN     128

enum caller_news {
    CALLER_IN,
    CALLER_OUT,        /* the connection is gone */
    CALLER_REFUSED,    /* there was none: nobody listens */
    CALLER_UNANSWERED, /* there was none, or it ended at once: nobody knows why */
    CALLER_STRANGER,   /* who answered is somebody else, or takes this one for somebody else */
};

struct caller_config {
    struct loop *loop;
    void *zmq; /* the context */
    const struct keys *keys;
    char endpoint[CALLER_TEXT_LEN]; /* "tcp://…" */
    char routing[CALLER_TEXT_LEN];  /* the own name there */
    char server_key[KEYS_TEXT_LEN];
    int hwm;            /* messages that wait in either direction */
    uint32_t bytes_max; /* of one message */
    uint32_t slack_ms;  /* added to the limits of connection and handshake */
    void *context;
    /* This is the socket from now on. NULL: there is none for a while; the last one closes when
     * this returns, and may still have something to read. */
    void (*socket)(void *context, void *socket);
    void (*told)(void *context, enum caller_news news);
};

struct caller;

/* Errors  ERR_IO  there is no socket to be had */
MUST_CHECK enum err caller_new(const struct caller_config *config, struct caller **ret_caller);
/* NULL is fine; may be called from an event of the caller. */
void caller_free(struct caller **caller);

#endif
