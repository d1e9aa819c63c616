/* wires: proto/wire.h over the TCP and UDP sockets of one address.
 *
 * The sockets are in an epoll set of their own, which the loop watches as one descriptor. libuv
 * would read every ready socket until it is empty, so a flood could keep libraft from its
 * heartbeats. Here the sockets take turns, and reading stops after WIRES_TURN_US. An idle stream
 * costs one slot of a table: all streams read into one buffer, and only bytes that the kernel does
 * not take at once are queued. */
#ifndef NODE_RUNTIME_WIRES_H
#define NODE_RUNTIME_WIRES_H

#include "node/runtime/os/loop.h"
#include "proto/wire.h"

#define WIRES_PORTS_MAX  4
#define WIRES_TURN_US    2000        /* reading ends with the first batch after this long */
#define WIRES_UNSENT_MAX (64u << 20) /* bytes, of all streams; the one that exceeds it is closed */
#define WIRES_LINGER_MS  2000        /* for the unsent bytes of a stream that its owner closed */

struct wires_config {
    struct loop *loop;
    uint32_t ip;
    const struct wire_entries *entries; /* borrowed; all three must be set */
    void *self;                         /* for `entries` */
    void *context;
    struct instant (*now)(void *context);
    /* A stream was reset because of a limit: ERR_FULL for the number of streams, ERR_TOO_BIG for
     * unsent bytes. */
    void (*refused)(void *context, enum err why);
};

struct wires;

/* Errors   ERR_IO  no descriptor is left */
MUST_CHECK enum err wires_new(const struct wires_config *config, struct wires **ret_wires);
/* Resets all streams. Call it before loop_deinit, which releases the rest. Accepts NULL. */
void wires_free(struct wires **wires);

/* These are the functions of struct wire_effects. None of them calls an entry.
 *
 * Errors   ERR_IN_USE  the port is taken, or the address is not one of this machine
 *          ERR_FULL    WIRES_PORTS_MAX are open
 *          ERR_IO      anything else */
MUST_CHECK enum err wires_listen(struct wires *w, uint16_t port, bool datagrams, bool on);
uint32_t wires_dial(struct wires *w, uint16_t port, struct endpoint to);
void wires_send(struct wires *w, const struct wire_path *path, const void *bytes, size_t length);
void wires_close(struct wires *w, uint32_t stream);

/* Deliver what has arrived. Call it in every turn of the loop. */
void wires_turn(struct wires *w);
/* Send the datagrams of this turn. Returns when the next turn is needed, even without input. */
struct instant wires_end_turn(struct wires *w);

#endif
