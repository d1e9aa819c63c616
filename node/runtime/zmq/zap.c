#include "node/runtime/zmq/zap.h"

#include "node/base/memory.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/zwatch.h"
#include "node/runtime/zmq/zcontext.h"
#include "node/runtime/zmq/zpart.h"

#include <czmq.h>
#include <stdlib.h>
#include <string.h>

#define PARTS_MAX     8 /* version, request, domain, address, identity, mechanism, credentials */
#define PART_BYTES    256
#define REQUESTS_TURN 64
#define LOG_EVERY_MS  1000 /* rate limit, so that refused clients cannot fill the disk */

struct zap {
    void *socket;
    struct zwatch *watch;
    const struct curve_keys *curve_keys;
    uint64_t refused, logged;
    struct instant logged_at;
};

struct request {
    unsigned parts_n;
    size_t len[PARTS_MAX];
    char parts[PARTS_MAX][PART_BYTES];
};

/* Receive all parts of one request; false if none is waiting. A request with too many or too long
 * parts is returned empty (parts_n = 0). */
static bool receive(struct zap *zap, struct request *ret_request)
{
    ret_request->parts_n = 0;
    bool good = true;
    for (;;) {
        char part[PART_BYTES];
        int n = zpart_recv(zap->socket, part, sizeof part, ZMQ_DONTWAIT);
        if (n < 0) {
            return false;
        }

        good = good && n < PART_BYTES && ret_request->parts_n < PARTS_MAX;
        if (good) {
            unsigned i = ret_request->parts_n++;
            ret_request->len[i] = (size_t)n;
            memcpy(ret_request->parts[i], part, (size_t)n);
            ret_request->parts[i][n] = '\0';
        }

        if (zsock_rcvmore(zap->socket) == 0) {
            break;
        }
    }

    if (!good) {
        ret_request->parts_n = 0;
    }
    return true;
}

static const struct curve_keys_known *authenticate(const struct zap *zap, const struct request *r)
{
    if (r->parts_n != 7 || strcmp(r->parts[0], "1.0") != 0 ||
        strcmp(r->parts[2], ZAP_DOMAIN) != 0 || strcmp(r->parts[5], "CURVE") != 0 ||
        r->len[6] != 32) {
        return NULL;
    }
    return curve_keys_owner(zap->curve_keys, (const uint8_t *)r->parts[6]);
}

static void answer(struct zap *zap, const struct request *r, const struct curve_keys_known *owner)
{
    /* The reply: version, request id, status code, status text, user id, metadata. */
    const char *parts[] = {"1.0", r->parts_n > 1 ? r->parts[1] : "", "400", "no such key", "", ""};
    if (owner != NULL) {
        parts[2] = "200";
        parts[3] = "OK";
        parts[4] = owner->name;
    }

    for (unsigned i = 0; i < 6; i++) {
        size_t len = i == 1 && r->parts_n > 1 ? r->len[1] : strlen(parts[i]);
        if (zpart_send(zap->socket, parts[i], len, i < 5 ? ZMQ_SNDMORE : 0) < 0) {
            log_line(LOG_WARN, "event=zap_answer_failed errno=%d", zmq_errno());
            return;
        }
    }
}

static void log_refusals(struct zap *zap, const char *address)
{
    struct instant now = loop_now();
    if (zap->logged == 0 ||
        instant_reached(now, instant_add(zap->logged_at, duration_ms(LOG_EVERY_MS)))) {
        log_line(LOG_WARN, "event=client_refused n=%llu last=%s carry_on=\"it gets nothing\"",
                 (unsigned long long)(zap->refused - zap->logged), address);
        zap->logged = zap->refused;
        zap->logged_at = now;
    }
}

static void on_readable(void *context)
{
    struct zap *zap = context;
    struct request r;
    for (unsigned i = 0; i < REQUESTS_TURN && receive(zap, &r); i++) {
        const struct curve_keys_known *owner = authenticate(zap, &r);
        if (owner == NULL) {
            zap->refused++;
            log_refusals(zap, r.parts_n > 3 ? r.parts[3] : "?");
        }
        answer(zap, &r, owner);
    }
}

enum err zap_new(struct loop *loop, const struct curve_keys *keys, struct zap **ret_zap)
{
    struct zap *zap = memory_new(1, sizeof *zap);
    zap->curve_keys = keys;

    zap->socket = zcontext_socket(ZMQ_REP);
    if (zap->socket == NULL) {
        free(zap);
        return ERR_IO;
    }

    if (zmq_bind(zap->socket, "inproc://zeromq.zap.01") != 0) {
        zcontext_close(&zap->socket);
        free(zap);
        return ERR_IN_USE;
    }

    zap->watch = zwatch_new(loop, zap->socket, on_readable, zap);
    *ret_zap = zap;
    return ERR_OK;
}

void zap_free(struct zap **zap)
{
    if (*zap != NULL) {
        zwatch_free(&(*zap)->watch);
        zcontext_close(&(*zap)->socket);
        free(*zap);
        *zap = NULL;
    }
}

uint64_t zap_refused(const struct zap *zap)
{
    return zap->refused;
}
