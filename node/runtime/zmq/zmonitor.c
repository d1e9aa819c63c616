#include "node/runtime/zmq/zmonitor.h"

#include "node/base/memory.h"
#include "node/runtime/os/zwatch.h"
#include "node/runtime/zmq/zcontext.h"
#include "node/runtime/zmq/zpart.h"

#include <czmq.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EVENTS_TURN 1024

struct zmonitor {
    void *watched;
    void *socket;
    struct zwatch *watch;
    void (*on_event)(void *context, uint16_t event, uint32_t value);
    void *context;
    bool *freed; /* points to a flag of on_readable; zmonitor_free sets it */
};

/* Returns false if no event is waiting. */
static bool receive_event(void *socket, uint16_t *ret_event, uint32_t *ret_value)
{
    uint8_t first[6];
    int n = zpart_recv(socket, first, sizeof first, ZMQ_DONTWAIT);
    if (n < (int)sizeof first) {
        return false;
    }

    char address[256];
    (void)zpart_recv(socket, address, sizeof address, ZMQ_DONTWAIT); /* the unused second part */
    memcpy(ret_event, first, sizeof *ret_event);
    memcpy(ret_value, first + 2, sizeof *ret_value);
    return true;
}

static void on_readable(void *context)
{
    struct zmonitor *m = context;
    bool freed = false;
    uint16_t event = 0;
    uint32_t value = 0;

    m->freed = &freed;
    for (unsigned i = 0; i < EVENTS_TURN && receive_event(m->socket, &event, &value); i++) {
        m->on_event(m->context, event, value);
        if (freed) {
            return;
        }
    }
    m->freed = NULL;
}

enum err zmonitor_new(struct loop *loop, void *socket, int events,
                      void (*on_event)(void *context, uint16_t event, uint32_t value),
                      void *context, struct zmonitor **ret_monitor)
{
    /* libzmq releases an inproc name only some time after the close, so never reuse one. */
    static uint64_t next_id;
    char address[64];
    struct zmonitor *m = memory_new(1, sizeof *m);
    *m = (struct zmonitor){.watched = socket, .on_event = on_event, .context = context};

    snprintf(address, sizeof address, "inproc://monitor-%" PRIu64, ++next_id);
    if (zmq_socket_monitor(socket, address, events) != 0) {
        free(m);
        return ERR_IO;
    }

    m->socket = zcontext_socket(ZMQ_PAIR);
    if (m->socket == NULL) {
        zmonitor_free(&m);
        return ERR_IO;
    }

    /* No high-water mark: on a full pipe, ZeroMQ's I/O thread would block while holding a lock that
     * zmonitor_free needs. */
    zsock_set_rcvhwm(m->socket, 0);
    if (zmq_connect(m->socket, address) != 0) {
        zmonitor_free(&m);
        return ERR_IO;
    }

    m->watch = zwatch_new(loop, m->socket, on_readable, m);
    *ret_monitor = m;
    return ERR_OK;
}

void zmonitor_free(struct zmonitor **monitor)
{
    struct zmonitor *m = *monitor;
    if (m == NULL) {
        return;
    }

    *monitor = NULL;
    if (m->freed != NULL) {
        *m->freed = true;
    }

    zwatch_free(&m->watch);
    zmq_socket_monitor(m->watched, NULL, 0);
    zcontext_close(&m->socket);
    free(m);
}
