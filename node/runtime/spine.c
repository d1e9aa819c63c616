#include "node/runtime/spine.h"

#include "node/base/memory.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/zwatch.h"
#include "node/runtime/zmq/listener.h"
#include "node/runtime/zmq/zcontext.h"
#include "node/runtime/zmq/zpart.h"
#include "proto/msg.h"

#include <czmq.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define BUFFER_BYTES (256u * 1024)
#define TAP_HWM      20000
#define TAP_TURN     64 /* most subscription messages read in one turn */

struct spine {
    const struct topology *topology;
    int fd;
    void *tap; /* the XPUB socket; may be NULL */
    struct listener *listener;
    struct zwatch *watch;
    unsigned subscribers;
    bool broken; /* the last write failed, and that is already logged */
    uint64_t refused;
    size_t used;
    char buffer[BUFFER_BYTES];
};

/* Count the subscribers. An XPUB message begins with 1 for a subscription, 0 for a cancellation. */
static void on_subscription(void *context)
{
    struct spine *s = context;
    char byte = 0;
    for (unsigned i = 0; i < TAP_TURN; i++) {
        if (zpart_recv(s->tap, &byte, sizeof byte, ZMQ_DONTWAIT) < 0) {
            return;
        }
        if (byte == 1) {
            s->subscribers++;
        } else if (byte == 0 && s->subscribers > 0) {
            s->subscribers--;
        }
    }
}

static void on_refused(void *context)
{
    struct spine *s = context;
    s->refused++;
}

static enum err tap_open(struct spine *s, const struct link_shared *shared, const char *address)
{
    s->tap = zcontext_socket(ZMQ_XPUB);
    if (s->tap == NULL) {
        return ERR_IO;
    }

    zsock_set_sndhwm(s->tap, TAP_HWM);
    zsock_set_xpub_verboser(s->tap, 1);

    const struct listener_config listener = {.loop = shared->loop,
                                             .socket = s->tap,
                                             .curve_keys = shared->curve_keys,
                                             .address = address,
                                             .port = TAP_PORT,
                                             .bytes_max = SPINE_LINE_MAX,
                                             .slack_ms = shared->slack_ms,
                                             .context = s,
                                             .refused = on_refused};
    TRY(listener_open(&listener, &s->listener));

    s->watch = zwatch_new(shared->loop, s->tap, on_subscription, s);
    return ERR_OK;
}

/* A crash may have left half a line; the next one must not be joined to it. */
static bool ends_with_newline(int fd)
{
    char last = '\n';
    off_t size = lseek(fd, 0, SEEK_END);
    return size <= 0 || (pread(fd, &last, 1, size - 1) == 1 && last == '\n');
}

enum err spine_new(const char *dir, const struct topology *topology,
                   const struct link_shared *shared, const char *address, struct spine **ret_spine)
{
    char path[4096];
    int n = snprintf(path, sizeof path, "%s/%s", dir, SPINE_FILE);
    if (n < 0 || (size_t)n >= sizeof path) {
        return ERR_TOO_BIG;
    }

    struct spine *s = memory_new(1, sizeof *s);
    s->topology = topology;

    enum err err = ERR_IO;
    s->fd = open(path, O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC, 0644);
    if (s->fd < 0) {
        log_line(LOG_ERROR, "event=spine_unusable path=%s reason=\"%s\"", path, strerror(errno));
        goto fail_free;
    }
    if (!ends_with_newline(s->fd)) {
        s->buffer[s->used++] = '\n';
    }

    if (address != NULL) {
        err = tap_open(s, shared, address);
        if (err != ERR_OK) {
            goto fail_free;
        }
    }

    *ret_spine = s;
    return ERR_OK;

fail_free:
    spine_free(&s);
    return err;
}

void spine_free(struct spine **spine)
{
    struct spine *s = *spine;
    if (s == NULL) {
        return;
    }

    spine_flush(s);
    zwatch_free(&s->watch);
    listener_close(&s->listener);
    zcontext_close(&s->tap);
    if (s->fd >= 0) {
        close(s->fd);
    }

    free(s);
    *spine = NULL;
}

/* A node that claims a device is the only witness of that request. The other nodes may commit it
 * although this one dies before the turn ends, and REG-3 would find an owner without a cause. */
static bool is_own_claim(const struct event *e)
{
    return e->kind == EVENT_RESTORE_SENT ||
           (e->kind == EVENT_REGISTER_SENT && proc_id_eq(e->peer, e->proc));
}

void spine_write(struct spine *s, const struct event *event)
{
    if (sizeof s->buffer - s->used < SPINE_LINE_MAX) {
        spine_flush(s);
    }

    char *line = s->buffer + s->used;
    size_t len = spine_format(s->topology, event, line);
    s->used += len;

    if (s->subscribers > 0) {
        zwatch_used(s->watch);
        /* A slow subscriber may miss events; it can detect that from the gap in `seq`. */
        (void)zpart_send(s->tap, line, len - 1, ZMQ_DONTWAIT);
    }

    if (is_own_claim(event)) {
        spine_flush(s);
    }
}

void spine_flush(struct spine *s)
{
    if (s->used == 0) {
        return;
    }

    ssize_t n = write(s->fd, s->buffer, s->used);
    bool failed = n != (ssize_t)s->used;
    if (failed && !s->broken) {
        log_line(LOG_ERROR, "event=spine_write_failed errno=%d carry_on=\"without events\"",
                 n < 0 ? errno : 0);
    }

    /* The buffer begins with a newline only if the file already ended within a line. */
    bool torn = n > 0 ? s->buffer[n - 1] != '\n' : s->buffer[0] == '\n';
    s->broken = failed;
    s->used = 0;
    if (torn) {
        s->buffer[s->used++] = '\n';
    }
}

uint64_t spine_refused(const struct spine *s)
{
    return s->refused;
}
