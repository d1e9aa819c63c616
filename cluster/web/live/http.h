/* http: libmicrohttpd in a libuv loop. A response is a text, sent at once or later, or a stream of
 * server-sent events. Every response has a Content-Security-Policy that allows only what the page
 * needs. */
#ifndef CLUSTER_WEB_LIVE_HTTP_H
#define CLUSTER_WEB_LIVE_HTTP_H

#include <jansson.h>
#include <stdio.h>
#include <uv.h>

#define HTTP_BODY_MAX        2048 /* a longer one gets 413 */
#define HTTP_CONNECTIONS_MAX 128  /* further ones wait */
#define HTTP_STREAMS_MAX     32   /* further ones get 503 */

struct http;
struct http_request;

/* Called once for each whole request. Until it is answered, the request waits. */
typedef void http_handler(void *context, struct http_request *r, const char *method,
                          const char *path);
/* Write what is new since `*position`, if anything, and advance the position. false ends the
 * stream. */
typedef bool http_source(void *context, int64_t *position, FILE *out);

/* Takes ownership of the listening socket. NULL: the library failed. */
struct http *http_new(uv_loop_t *loop, int socket, http_handler *handler, void *context);
/* Call once all requests have been answered. The memory is freed in the next turn of the loop. */
void http_free(struct http **http);

/* NULL: the request has none. */
const char *http_header(const struct http_request *r, const char *name);
const char *http_query(const struct http_request *r, const char *name);
const char *http_body(const struct http_request *r);

void http_answer(struct http_request *r, unsigned status, const char *type, const void *text,
                 size_t length);
/* Takes the object, and adds "schema". */
void http_json(struct http_request *r, unsigned status, json_t *object);
void http_refuse(struct http_request *r, unsigned status, const char *why);
/* Send a report file, sandboxed: inline styles are allowed, scripts are not. false: the file cannot
 * be read. */
bool http_report(struct http_request *r, const char *path);
void http_stream(struct http_request *r, http_source *source, int64_t position);
/* Poll the sources of all streams again. Returns the number of streams. */
unsigned http_wake(struct http *h);

#endif
