#include "node/runtime/spine.h"

#include "node/base/event_columns.h"
#include "node/base/memory.h"
#include "node/base/utf8.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/zwatch.h"
#include "node/runtime/zmq/listener.h"
#include "node/runtime/zmq/zpart.h"
#include "proto/msg.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>
#include <zmq.h>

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

/* -- Writing a line. -- */

struct line {
    char *text;
    size_t n;
};

static inline void put_bytes(struct line *l, const char *bytes, size_t len)
{
    ASSERT(l->n + len < SPINE_LINE_MAX);
    memcpy(l->text + l->n, bytes, len);
    l->n += len;
}

static inline void put_text(struct line *l, const char *text)
{
    put_bytes(l, text, strlen(text));
}

static void put_u64(struct line *l, uint64_t v)
{
    char digits[20], *at = digits + sizeof digits;
    do {
        const unsigned two = (unsigned)(v % 100);
        v /= 100;
        *--at = (char)('0' + two % 10);
        *--at = (char)('0' + two / 10);
    } while (v != 0);
    if (*at == '0') {
        at++; /* the last pair of digits had a leading zero */
    }
    put_bytes(l, at, (size_t)(digits + sizeof digits - at));
}

static void put_i64(struct line *l, int64_t v)
{
    if (v < 0) {
        l->text[l->n++] = '-';
    }
    put_u64(l, v < 0 ? 0 - (uint64_t)v : (uint64_t)v);
}

/* `width` digits with leading zeros. */
static void put_padded(struct line *l, uint64_t v, unsigned width)
{
    for (unsigned i = width; i > 0; i--) {
        l->text[l->n + i - 1] = (char)('0' + v % 10);
        v /= 10;
    }
    l->n += width;
}

/* Write `text` with JSON escapes. An invalid UTF-8 byte becomes `?`: a text that was truncated in
 * the middle of a character must not make the line unreadable. */
static void put_escaped(struct line *l, const char *text)
{
    size_t len = 0;
    while (text[len] >= ' ' && text[len] < 0x7f && text[len] != '"' && text[len] != '\\') {
        len++;
    }
    put_bytes(l, text, len);

    for (const char *c = text + len; *c != '\0'; c += len) {
        unsigned char byte = (unsigned char)*c;
        len = utf8_length(c);
        if (len == 0) {
            put_text(l, "?");
            len = 1;
        } else if (len > 1) {
            put_bytes(l, c, len);
        } else if (byte == '"' || byte == '\\') {
            l->text[l->n++] = '\\';
            l->text[l->n++] = *c;
        } else if (byte < 0x20 || byte == 0x7f) {
            put_text(l, "\\u00");
            l->text[l->n++] = "0123456789abcdef"[byte >> 4];
            l->text[l->n++] = "0123456789abcdef"[byte & 15u];
        } else {
            l->text[l->n++] = *c;
        }
    }
}

static void put_wall(struct line *l, int64_t wall_us)
{
    /* The formatted date is cached: thousands of events share one second. */
    static _Thread_local time_t second = -1;
    static _Thread_local char date[sizeof "2026-11-23T20:15:00."];
    if (second != wall_us / 1000000) {
        struct tm tm;
        second = (time_t)(wall_us / 1000000);
        strftime(date, sizeof date, "%Y-%m-%dT%H:%M:%S.", gmtime_r(&second, &tm));
    }

    put_bytes(l, date, sizeof date - 1);
    put_padded(l, (uint64_t)(wall_us % 1000000), 6);
    put_text(l, "Z");
}

static inline void put_key(struct line *l, const char *key)
{
    put_text(l, ",\"");
    put_text(l, key);
    put_text(l, "\":");
}

static inline void put_word(struct line *l, const char *key, const char *word)
{
    if (word[0] != '\0') {
        put_key(l, key);
        put_text(l, "\"");
        put_escaped(l, word);
        put_text(l, "\"");
    }
}

static inline void put_number(struct line *l, const char *key, int64_t value, bool always)
{
    if (value != 0 || always) {
        put_key(l, key);
        put_i64(l, value);
    }
}

size_t spine_format(const struct topology *topology, const struct event *e,
                    char ret_line[SPINE_LINE_MAX])
{
    ASSERT(e->wall_us >= 0);
    ASSERT(memchr(e->text, '\0', sizeof e->text) != NULL);

    struct line l = {.text = ret_line};
    put_text(&l, "{\"at\":\"");
    put_wall(&l, e->wall_us);
    put_text(&l, "\"");
    put_number(&l, "at_us", e->at.us, true);

    struct device_info room;
#define NUMBER(column, member, type, always) put_number(&l, #column, (int64_t)e->member, always);
#define WORD(column, member, noun) \
    put_word(&l, #column, EVENT_WORD_##noun(topology, e->member, room));
    EVENT_COLUMNS(NUMBER, WORD)
    put_text(&l, "}\n");
    return l.n;
}

/* -- The file and the tap. -- */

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
    int on = 1;
    int hwm = TAP_HWM;
    s->tap = zmq_socket(shared->zmq, ZMQ_XPUB);
    if (s->tap == NULL || zmq_setsockopt(s->tap, ZMQ_SNDHWM, &hwm, sizeof hwm) != 0 ||
        zmq_setsockopt(s->tap, ZMQ_XPUB_VERBOSER, &on, sizeof on) != 0) {
        return ERR_IO;
    }

    const struct listener_config listener = {.loop = shared->loop,
                                             .zmq = shared->zmq,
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
    if (s->tap != NULL) {
        zmq_close(s->tap);
    }
    if (s->fd >= 0) {
        close(s->fd);
    }

    free(s);
    *spine = NULL;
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
