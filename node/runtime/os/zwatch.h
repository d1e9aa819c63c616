/* zwatch: a ZeroMQ socket in the loop.
 *
 * The file descriptor of a ZeroMQ socket says only that its state may have changed (it is
 * edge-triggered), so readiness is queried with ZMQ_EVENTS before the loop waits and after it
 * wakes, as flux-core's zwatcher does. A socket is queried only if its descriptor fired, or if it
 * was used since it last reported not ready, because any call may consume the descriptor's signal.
 * A query costs two system calls, and a node has thirty sockets. */
#ifndef NODE_RUNTIME_OS_ZWATCH_H
#define NODE_RUNTIME_OS_ZWATCH_H

#include "node/runtime/os/loop.h"

struct zwatch;

/* `readable` is called once a turn while there is something to read; it should take a bounded
 * number of messages. It may free any zwatch. */
struct zwatch *zwatch_new(struct loop *loop, void *socket, void (*readable)(void *context),
                          void *context);
/* Call after any use of the socket outside `readable`. */
void zwatch_used(struct zwatch *watch);
/* Call it before closing the socket. Accepts NULL. */
void zwatch_free(struct zwatch **watch);

/* For the loop: check whether any socket is readable; call back those that are. */
bool zwatch_pending(struct loop *loop);
void zwatch_dispatch(struct loop *loop);

#endif
