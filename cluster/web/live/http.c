#include "cluster/web/live/http.h"

#include "cluster/judge/text/json_text.h"
#include "node/base/err.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <fcntl.h>
#include <microhttpd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define IDLE_S      20u
#define BLOCK_BYTES 16384
#define QUIET_MS    2000 /* an idle stream then gets a comment, to detect a closed connection */

#define FORBID "default-src 'none'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "

#define PAGE_POLICY                                                                    \
    FORBID "script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self'; " \
           "require-trusted-types-for 'script'"
#define REPORT_POLICY FORBID "style-src 'unsafe-inline'; sandbox"

struct http_request {
    struct http *http;
    struct MHD_Connection *connection;
    char body[HTTP_BODY_MAX + 1];
    size_t body_n;
    bool handled, suspended;
    unsigned status;
    struct MHD_Response *response;
    /* Only for a stream. */
    http_source *source;
    int64_t position;
    char *text;
    size_t length, sent;
    uint64_t wrote_ms;
};

struct http {
    struct MHD_Daemon *daemon;
    uv_poll_t poll;
    uv_timer_t timer;
    int handles;
    http_handler *handler;
    void *context;
    struct http_request *streams[HTTP_STREAMS_MAX];
};

/* -- The loop. -- */

static void on_timer(uv_timer_t *timer)
{
    struct http *h = timer->data;
    MHD_UNSIGNED_LONG_LONG ms = 0;
    (void)MHD_run(h->daemon);

    if (MHD_get_timeout(h->daemon, &ms) == MHD_YES) {
        /* At least 1 ms: with a timeout of 0, libuv would run nothing but this timer. */
        uv_timer_start(timer, on_timer, max(ms, 1ULL), 0);
    }
}

static void on_poll(uv_poll_t *poll, int, int)
{
    struct http *h = poll->data;
    on_timer(&h->timer);
}

static void suspend(struct http_request *r)
{
    r->suspended = true;
    MHD_suspend_connection(r->connection);
}

static void resume(struct http_request *r)
{
    if (r->suspended) {
        r->suspended = false;
        MHD_resume_connection(r->connection);
        uv_timer_start(&r->http->timer, on_timer, 0, 0);
    }
}

/* -- Requests. -- */

/* libmicrohttpd calls this once for the headers, once for each piece of the body, once at the end
 * of the request, and again after each resume. */
static enum MHD_Result on_request(void *context, struct MHD_Connection *connection,
                                  const char *path, const char *method, const char *,
                                  const char *data, size_t *data_n, void **state)
{
    struct http_request *r = *state;

    if (r == NULL) {
        *state = r = memory_new(1, sizeof *r);
        r->http = context;
        r->connection = connection;

        const char *length = http_header(r, "Content-Length");
        if (length == NULL || strtoull(length, NULL, 10) <= HTTP_BODY_MAX) {
            return MHD_YES;
        }
        http_refuse(r, MHD_HTTP_CONTENT_TOO_LARGE, "the request is too long");
    } else if (*data_n > HTTP_BODY_MAX - r->body_n) {
        return MHD_NO; /* a body without Content-Length has grown too long */
    } else if (*data_n > 0) {
        memcpy(r->body + r->body_n, data, *data_n);
        r->body_n += *data_n;
        *data_n = 0;
        return MHD_YES;
    } else if (!r->handled) {
        r->handled = true;
        r->http->handler(r->http->context, r, method, path);
    }

    if (r->response == NULL) {
        suspend(r);
        return MHD_YES;
    }
    return MHD_queue_response(connection, r->status, r->response);
}

static void on_end(void *context, struct MHD_Connection *, void **state,
                   enum MHD_RequestTerminationCode)
{
    struct http *h = context;
    struct http_request *r = *state;
    if (r == NULL) {
        return;
    }

    for (int i = 0; i < HTTP_STREAMS_MAX; i++) {
        if (h->streams[i] == r) {
            h->streams[i] = NULL;
        }
    }

    MHD_destroy_response(r->response);
    free(r->text);
    free(r);
    *state = NULL;
}

const char *http_header(const struct http_request *r, const char *name)
{
    return MHD_lookup_connection_value(r->connection, MHD_HEADER_KIND, name);
}

const char *http_query(const struct http_request *r, const char *name)
{
    return MHD_lookup_connection_value(r->connection, MHD_GET_ARGUMENT_KIND, name);
}

const char *http_body(const struct http_request *r)
{
    return r->body;
}

/* -- Answers. -- */

static void respond(struct http_request *r, unsigned status, const char *type, const char *policy,
                    struct MHD_Response *response)
{
    const char *const headers[][2] = {{"Content-Type", type},
                                      {"Content-Security-Policy", policy},
                                      {"X-Content-Type-Options", "nosniff"},
                                      {"Cross-Origin-Resource-Policy", "same-origin"},
                                      {"Referrer-Policy", "same-origin"},
                                      {"Cache-Control", "no-store"}};
    ASSERT(response != NULL && r->response == NULL);

    for (size_t i = 0; i < sizeof headers / sizeof headers[0]; i++) {
        (void)MHD_add_response_header(response, headers[i][0], headers[i][1]);
    }

    r->status = status;
    r->response = response;
    resume(r);
}

void http_answer(struct http_request *r, unsigned status, const char *type, const void *text,
                 size_t length)
{
    void *copy = memory_bytes(length + 1);
    respond(
        r, status, type, PAGE_POLICY,
        MHD_create_response_from_buffer(length, memcpy(copy, text, length), MHD_RESPMEM_MUST_FREE));
}

void http_json(struct http_request *r, unsigned status, json_t *object)
{
    json_object_set_new(object, "schema", json_integer(1));
    char *text = json_dumps(object, JSON_COMPACT);
    ASSERT(text != NULL);
    http_answer(r, status, "application/json", text, strlen(text));
    free(text);
    json_decref(object);
}

void http_refuse(struct http_request *r, unsigned status, const char *why)
{
    http_json(r, status, json_pack("{s:o}", "error", json_text_of(why)));
}

bool http_report(struct http_request *r, const char *path)
{
    struct stat st;
    if (stat(path, &st) != 0 || !S_ISREG(st.st_mode)) {
        return false;
    }
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }

    respond(r, MHD_HTTP_OK, "text/html; charset=utf-8", REPORT_POLICY,
            MHD_create_response_from_fd((size_t)st.st_size, fd));
    return true;
}

/* The source is polled only when the previous chunk has been sent, so a slow client causes no
 * backlog. */
static ssize_t on_stream_read(void *context, uint64_t, char *buffer, size_t room)
{
    struct http_request *r = context;
    const uint64_t now_ms = uv_now(r->http->timer.loop);

    if (r->sent == r->length) {
        free(r->text);
        r->sent = 0;
        FILE *out = open_memstream(&r->text, &r->length);
        memory_need(out != NULL);

        const bool goes_on = r->source(r->http->context, &r->position, out);
        if (now_ms - r->wrote_ms > QUIET_MS) {
            fputs(":\n\n", out);
        }
        if (fclose(out) != 0 || !goes_on) {
            return MHD_CONTENT_READER_END_WITH_ERROR;
        }
    }

    const size_t n = min(r->length - r->sent, room);
    memcpy(buffer, r->text + r->sent, n);
    r->sent += n;
    if (n > 0) {
        r->wrote_ms = now_ms;
    } else {
        suspend(r);
    }
    return (ssize_t)n;
}

void http_stream(struct http_request *r, http_source *source, int64_t position)
{
    r->source = source;
    r->position = position;
    for (int i = 0; i < HTTP_STREAMS_MAX; i++) {
        if (r->http->streams[i] == NULL) {
            r->http->streams[i] = r;
            respond(r, MHD_HTTP_OK, "text/event-stream", PAGE_POLICY,
                    MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, BLOCK_BYTES, on_stream_read,
                                                      r, NULL));
            return;
        }
    }

    char why[128];
    snprintf(why, sizeof why,
             "the server has %d streams open, which is its limit; close another page",
             HTTP_STREAMS_MAX);
    http_refuse(r, MHD_HTTP_SERVICE_UNAVAILABLE, why);
}

unsigned http_wake(struct http *h)
{
    unsigned n = 0;
    for (int i = 0; i < HTTP_STREAMS_MAX; i++) {
        if (h->streams[i] != NULL) {
            resume(h->streams[i]);
            n++;
        }
    }

    /* At its connection limit libmicrohttpd stops listening, until a later MHD_run. If all
     * connections close in one MHD_run, no socket or timeout is left to trigger that call. */
    uv_timer_start(&h->timer, on_timer, 0, 0);
    return n;
}

/* -- The server. -- */

struct http *http_new(uv_loop_t *loop, int socket, http_handler *handler, void *context)
{
    struct http *h = memory_new(1, sizeof *h);
    *h = (struct http){.handler = handler, .context = context, .handles = 2};
    h->daemon =
        MHD_start_daemon(MHD_USE_EPOLL | MHD_ALLOW_SUSPEND_RESUME, 0, NULL, NULL, on_request, h,
                         MHD_OPTION_LISTEN_SOCKET, socket, MHD_OPTION_CONNECTION_LIMIT,
                         (unsigned)HTTP_CONNECTIONS_MAX, MHD_OPTION_CONNECTION_TIMEOUT, IDLE_S,
                         MHD_OPTION_NOTIFY_COMPLETED, on_end, h, MHD_OPTION_END);
    if (h->daemon == NULL) {
        free(h);
        return NULL;
    }

    uv_timer_init(loop, &h->timer);
    uv_poll_init(loop, &h->poll,
                 MHD_get_daemon_info(h->daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd);
    h->timer.data = h->poll.data = h;

    uv_poll_start(&h->poll, UV_READABLE, on_poll);
    uv_timer_start(&h->timer, on_timer, 0, 0);
    return h;
}

static void on_closed(uv_handle_t *handle)
{
    struct http *h = handle->data;
    if (--h->handles == 0) {
        free(h);
    }
}

void http_free(struct http **http)
{
    struct http *h = *http;
    (void)http_wake(h); /* MHD_stop_daemon requires that no connection is suspended */
    uv_close((uv_handle_t *)&h->poll, on_closed);
    uv_close((uv_handle_t *)&h->timer, on_closed);
    MHD_stop_daemon(h->daemon);
    *http = NULL;
}
