/* datagrams: sends and receives the datagrams of wires in batches.
 *
 * The kernel's work for a sent datagram is a third of the cost of a SIP call, and needs nothing of
 * the loop's state. So full batches go to a thread of their own, which starts with the first one.
 * Datagrams leave in the order of the calls. */
#ifndef NODE_RUNTIME_DATAGRAMS_H
#define NODE_RUNTIME_DATAGRAMS_H

#include "node/base/endpoint.h"

#include <stddef.h>

#define DATAGRAMS_BATCH   16
#define DATAGRAMS_BATCHES 32 /* that wait for the thread; then the caller waits too */

struct datagrams;

struct datagrams_item {
    struct endpoint peer;
    const void *bytes;
    size_t length;
};

struct datagrams *datagrams_new(void);
/* Sends what is left. Accepts NULL. */
void datagrams_free(struct datagrams **datagrams);

/* Copy a datagram into the open batch. One that the kernel refuses is lost. */
void datagrams_send(struct datagrams *d, int fd, const struct datagrams_item *item);
/* Send the open batch, or pass it to the thread. */
void datagrams_flush(struct datagrams *d);
/* The same, and wait until all have left. Call it before a socket is closed. */
void datagrams_drain(struct datagrams *d);

/* Read what has arrived, and return how many. The bytes are valid until the next call. */
size_t datagrams_receive(struct datagrams *d, int fd, struct datagrams_item ret[DATAGRAMS_BATCH]);

#endif
