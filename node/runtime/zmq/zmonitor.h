/* zmonitor: ZeroMQ's events about a socket's connections. They are hints, never proof. */
#ifndef NODE_RUNTIME_ZMQ_ZMONITOR_H
#define NODE_RUNTIME_ZMQ_ZMONITOR_H

#include "node/runtime/os/loop.h"

struct zmonitor;

/* events    a mask of ZMQ_EVENT_…
 * on_event  gets each event and its value (a file descriptor or an errno); may free the monitor
 * Errors    ERR_IO */
MUST_CHECK enum err zmonitor_new(struct loop *loop, void *socket, int events,
                                 void (*on_event)(void *context, uint16_t event, uint32_t value),
                                 void *context, struct zmonitor **ret_monitor);
/* Call it before closing the socket. Accepts NULL. */
void zmonitor_free(struct zmonitor **monitor);

#endif
