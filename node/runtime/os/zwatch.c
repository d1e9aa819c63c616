#include "node/runtime/os/zwatch.h"

#include "node/base/memory.h"

#include <errno.h>
#include <stdlib.h>
#include <zmq.h>

struct zwatch {
    uv_poll_t poll;
    struct loop *loop;
    struct zwatch *next;
    void *socket;        /* NULL after zwatch_free, until the close callback runs */
    bool maybe_readable; /* it may be readable: ZMQ_EVENTS must be queried again */
    void (*readable)(void *context);
    void *context;
};

/* Only mark the socket: zwatch_dispatch queries whether it is really readable. */
static void on_poll(uv_poll_t *poll, int, int)
{
    struct zwatch *watch = poll->data;
    watch->maybe_readable = true;
}

struct zwatch *zwatch_new(struct loop *loop, void *socket, void (*readable)(void *context),
                          void *context)
{
    struct zwatch *watch = memory_new(1, sizeof *watch);

    int fd = -1;
    size_t size = sizeof fd;
    int rc = zmq_getsockopt(socket, ZMQ_FD, &fd, &size);
    ASSERT(rc == 0);
    rc = uv_poll_init(&loop->uv, &watch->poll, fd);
    ASSERT(rc == 0);
    rc = uv_poll_start(&watch->poll, UV_READABLE, on_poll);
    ASSERT(rc == 0);

    watch->poll.data = watch;
    watch->loop = loop;
    watch->socket = socket;
    watch->readable = readable;
    watch->context = context;
    watch->maybe_readable = true;

    watch->next = loop->watches;
    loop->watches = watch;
    return watch;
}

/* A watch is unlinked only here, where zwatch_dispatch cannot be walking the list. */
static void on_closed(uv_handle_t *handle)
{
    struct zwatch *watch = handle->data;
    struct zwatch **at = &watch->loop->watches;
    while (*at != watch) {
        at = &(*at)->next;
    }
    *at = watch->next;
    free(watch);
}

void zwatch_free(struct zwatch **watch)
{
    if (*watch != NULL) {
        (*watch)->socket = NULL;
        uv_poll_stop(&(*watch)->poll);
        uv_close((uv_handle_t *)&(*watch)->poll, on_closed);
        *watch = NULL;
    }
}

void zwatch_used(struct zwatch *watch)
{
    watch->maybe_readable = true;
}

/* Once ZMQ_EVENTS has reported no input, the descriptor will signal the next one: until then the
 * socket need not be queried. */
static bool is_readable(struct zwatch *watch)
{
    if (!watch->maybe_readable || watch->socket == NULL) {
        return false;
    }

    int events = 0;
    size_t size = sizeof events;
    while (zmq_getsockopt(watch->socket, ZMQ_EVENTS, &events, &size) != 0) {
        if (zmq_errno() != EINTR) {
            return false;
        }
    }

    watch->maybe_readable = (events & ZMQ_POLLIN) != 0;
    return watch->maybe_readable;
}

bool zwatch_pending(struct loop *loop)
{
    for (struct zwatch *w = loop->watches; w != NULL; w = w->next) {
        if (is_readable(w)) {
            return true;
        }
    }
    return false;
}

void zwatch_dispatch(struct loop *loop)
{
    for (struct zwatch *w = loop->watches; w != NULL; w = w->next) {
        if (is_readable(w)) {
            w->readable(w->context);
        }
    }
}
