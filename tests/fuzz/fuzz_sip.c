/* Fuzzes the SIP edge, with its calls, with bytes from outside. The input is a sequence of pieces
 * with '|' between them. A piece that begins with 'U' is a datagram, and with 'T' part of a stream;
 * 'L' is a datagram that gets a valid login; 'W' lets time pass. */
#include "node/edge/sip/sip_call_hooks.h"
#include "node/edge/sip/sip_edge.h"
#include "tests/fuzz/tape.h"
#include "tests/unit/support/cluster_fixture.h"

#define LOOPBACK 0x7f000001u
#define WAIT_MS  4000

static struct sip_edge edge;
static struct instant now;
static struct msg answer; /* of the CallManager, which grants every claim */

static void on_send(void *, enum link, struct proc_id, const struct msg *msg)
{
    if (msg->kind == MSG_STATION_REGISTER) {
        answer.kind = MSG_STATION_REGISTERED;
        answer.station_registered =
            (struct msg_station_registered){.device = msg->station_register.device,
                                            .counter = msg->station_register.counter,
                                            .epoch = 1};
    }
}

static void on_trace(void *, const struct event *)
{
}

static void on_listen(void *, uint16_t, bool, bool)
{
}

/* Whatever came in, what goes out is a pong or exactly one message. */
static void on_bytes(void *, const struct wire_path *, const void *bytes, size_t length)
{
    size_t framed = 0;
    const enum sip_framed how = sip_message_frame((struct sip_text){bytes, length}, &framed);
    ASSERT(length == 2 || (how == SIP_FRAMED_WHOLE && framed == length));

    /* Every refusal says why. */
    struct sip_message m;
    if (sip_message_parse((struct sip_text){bytes, length}, &m) == SIP_PARSED_GOOD &&
        m.status >= 300) {
        ASSERT(m.status == 401 || m.status == 487 || sip_message_header(&m, "Warning").n > 0);
    }
}

static void on_close(void *, uint32_t)
{
}

static uint32_t address(void *)
{
    return LOOPBACK + 1;
}

static bool may_work(void *, struct instant)
{
    return true;
}

static void secret_of(void *, struct device_id, char ret[SIP_SECRET_LEN])
{
    snprintf(ret, SIP_SECRET_LEN, "s");
}

/* Insert credentials after the first line. */
static struct sip_text log_in(struct sip_text piece, struct sip_writer *w)
{
    char nonce[SIP_NONCE_LEN];
    char response[SIP_DIGEST_LEN];
    const struct sip_text line = sip_text_next(&piece, '\n');
    struct sip_text words = line;
    sip_digest_nonce(edge.config.key, sip_edge_serial(&edge), LOOPBACK, nonce);
    sip_digest_response(&(struct sip_credentials){.user = sip_text_of("desk"),
                                                  .realm = sip_text_of(SIP_REALM),
                                                  .nonce = sip_text_of(nonce),
                                                  .uri = sip_text_of("u")},
                        "s", sip_text_next(&words, ' '), response);

    sip_writer_reset(w);
    sip_writer_text(w, line);
    sip_writer_format(w,
                      "\r\nAuthorization: Digest username=desk,realm=" SIP_REALM
                      ",uri=u,nonce=%s,response=%s\r\n",
                      nonce, response);
    sip_writer_text(w, piece);
    return sip_writer_all(w);
}

static void play(char kind, struct sip_text piece)
{
    struct sip_writer w;
    const struct wire_path path = {kind == 'T' ? 1 : 0, SIP_PORT, {LOOPBACK, 7000}};
    if (kind == 'L') {
        piece = log_in(piece, &w);
    }

    if (kind == 'W') {
        now = instant_add(now, duration_ms(WAIT_MS));
    } else {
        sip_edge_bytes(&edge, now, &path, piece.at, piece.n);
    }

    if (answer.kind != MSG_NONE) {
        sip_edge_message(&edge, now, &answer);
        answer.kind = MSG_NONE;
    }
    sip_edge_tick(&edge, now);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct topology topology;
    static struct registry registry;
    static struct sip_call_hooks calls;
    static const struct world world = {
        .send = on_send,
        .trace = on_trace,
        .wire = {.listen = on_listen, .send = on_bytes, .close = on_close, .address = address}};

    fixture_topology(&topology, 2);
    directory_make_sip(&topology, (struct device_id){1}, "desk");
    registry_init(&registry, &topology, (struct registry_watch){0});
    now.us = 1;
    sip_edge_init(&edge, &(struct sip_config){.topology = &topology,
                                              .self = {1},
                                              .world = &world,
                                              .registry = &registry,
                                              .may_work = may_work,
                                              .secret = secret_of,
                                              .hooks = sip_call_hooks_init(&calls, &edge)});
    sip_edge_start(&edge, now);
    sip_edge_opened(&edge, now, &(struct wire_path){1, SIP_PORT, {LOOPBACK, 7000}});

    const char *text = (const char *)data;
    for (size_t at = 0; at < size;) {
        const char *bar = memchr(text + at, '|', size - at);
        const size_t n = bar != NULL ? (size_t)(bar - text) - at : size - at;
        if (n > 0) {
            play(text[at], (struct sip_text){text + at + 1, n - 1});
        }
        at += n + 1;
    }

    sip_edge_deinit(&edge);
    sip_call_hooks_deinit(&calls);
    topology_deinit(&topology);
    return 0;
}
