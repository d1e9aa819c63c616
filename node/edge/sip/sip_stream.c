#include "node/edge/sip/sip_stream.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/edge/sip/sip_edge.h"
#include "node/edge/sip/sip_intake.h"

#define ADDRESS_COUNTS 4096 /* addresses with the same hash share a count */
#define EVICT_LOOKS    256  /* slots searched for a stream to replace */
#define PING_BYTES     4    /* CRLF CRLF */

struct stream {
    struct wire_path path;   /* its `stream` is 0 in a free slot */
    struct sip_stored part;  /* the start of a message */
    struct instant until;    /* when it is closed */
    struct device_id device; /* the first that logged in on it */
    bool shared;             /* others did, too */
    uint8_t ping_n;          /* bytes of line ends since the last message or ping */
};

struct sip_streams {
    uint32_t n;
    uint32_t slots_n;     /* high-water mark */
    uint32_t hand;        /* the slot that was last looked at for replacement */
    size_t part_bytes[2]; /* of streams without a login, and with one */
    uint16_t by_address[ADDRESS_COUNTS];
    struct sip_writer joined; /* a stored part, and the bytes that continue it */
    struct stream slots[WIRE_STREAMS_MAX + 1];
};

struct sip_streams *sip_stream_table_new(void)
{
    return memory_new(1, sizeof(struct sip_streams));
}

static struct stream *find(const struct sip_edge *e, uint32_t id)
{
    const uint32_t slot = wire_slot(id);
    if (id == 0 || slot > WIRE_STREAMS_MAX || e->streams->slots[slot].path.stream != id) {
        return NULL;
    }
    return &e->streams->slots[slot];
}

static uint16_t *count_of(const struct sip_edge *e, uint32_t ip)
{
    return &e->streams->by_address[rand_next(&(struct rand_state){e->seed ^ ip}) % ADDRESS_COUNTS];
}

static size_t *part_bytes_of(const struct sip_edge *e, const struct stream *s)
{
    return &e->streams->part_bytes[device_id_some(s->device) ? 1 : 0];
}

static void drop_part(struct sip_edge *e, struct stream *s)
{
    *part_bytes_of(e, s) -= s->part.n;
    sip_store_drop(e->store, &s->part);
}

static void forget(struct sip_edge *e, struct stream *s)
{
    drop_part(e, s);
    const struct stream was = *s;
    *s = (struct stream){0};
    e->streams->n--;
    --*count_of(e, was.path.peer.ip);

    if (was.shared) {
        for (uint32_t v = 1; v <= e->config.topology->phones_n; v++) {
            sip_binding_closed(e, (struct device_id){v}, was.path.stream);
        }
    } else if (device_id_some(was.device) && was.device.v <= e->config.topology->phones_n) {
        sip_binding_closed(e, was.device, was.path.stream);
    }

    if (e->config.hooks.closed != NULL) {
        e->config.hooks.closed(e->config.hooks.self, &was.path);
    }
}

static void shut(struct sip_edge *e, struct stream *s, enum sip_count why)
{
    const struct world *world = e->config.world;
    e->counts[why]++;
    world->wire.close(world->context, s->path.stream);
    forget(e, s);
}

static void shut_at_limit(struct sip_edge *e, struct stream *s, const char *why)
{
    sip_refusal_trace(e, &s->path, (struct sip_owner){.device = s->device}, SIP_REFUSAL(0, why));
    shut(e, s, SIP_COUNT_CLOSED);
}

/* Close a stream without a login: one from `ip`, or any if that is 0. */
static bool evict(struct sip_edge *e, uint32_t ip)
{
    struct sip_streams *t = e->streams;
    for (uint32_t i = 0; i < EVICT_LOOKS; i++) {
        t->hand = t->hand % t->slots_n + 1;
        struct stream *s = &t->slots[t->hand];
        if (s->path.stream != 0 && !device_id_some(s->device) &&
            (ip == 0 || s->path.peer.ip == ip)) {
            shut_at_limit(e, s, "too many connections");
            return true;
        }
    }
    return false;
}

static bool make_room(struct sip_edge *e, uint32_t ip)
{
    if (*count_of(e, ip) >= SIP_STREAMS_PER_ADDRESS) {
        return evict(e, ip);
    }
    return e->streams->n < SIP_STREAMS_MAX || evict(e, 0);
}

void sip_stream_opened(struct sip_edge *e, const struct wire_path *path)
{
    struct sip_streams *t = e->streams;
    const uint32_t slot = wire_slot(path->stream);
    ASSERT(slot > 0 && slot <= WIRE_STREAMS_MAX);

    /* A hook may have closed the slot's last stream, of which the driver gives no notice. */
    struct stream *s = &t->slots[slot];
    if (s->path.stream != 0) {
        forget(e, s);
    }

    const bool room = make_room(e, path->peer.ip);
    *s = (struct stream){.path = *path,
                         .until = instant_add(e->now, duration_ms(SIP_STREAM_LOGIN_S * 1000LL))};
    t->n++;
    t->slots_n = max(t->slots_n, slot);
    ++*count_of(e, path->peer.ip);

    if (!room) {
        shut_at_limit(e, s, "too many connections");
    }
}

void sip_stream_closed(struct sip_edge *e, const struct wire_path *path)
{
    struct stream *s = find(e, path->stream);
    if (s != NULL) {
        forget(e, s);
    } else if (e->config.hooks.closed != NULL) {
        e->config.hooks.closed(e->config.hooks.self, path); /* a dial that failed */
    }
}

static void keep_open(const struct sip_edge *e, struct stream *s)
{
    s->until = instant_add(e->now, duration_ms(SIP_STREAM_SILENT_S * 1000LL));
}

void sip_stream_trust(struct sip_edge *e, uint32_t stream, struct device_id device)
{
    struct stream *s = find(e, stream);
    if (s == NULL) {
        return;
    }

    if (device_id_some(s->device)) {
        s->shared = s->shared || !device_id_eq(s->device, device);
        return;
    }

    *part_bytes_of(e, s) -= s->part.n;
    s->device = device;
    *part_bytes_of(e, s) += s->part.n;
    keep_open(e, s);
}

void sip_stream_sweep(struct sip_edge *e)
{
    for (uint32_t slot = 1; slot <= e->streams->slots_n; slot++) {
        struct stream *s = &e->streams->slots[slot];
        if (s->path.stream != 0 && instant_reached(e->now, s->until)) {
            shut_at_limit(e, s,
                          device_id_some(s->device) ? "the connection was silent for too long"
                                                    : "the connection had no login in time");
        }
    }
}

/* ---- Framing ---- */

/* Skip the line ends between messages. Pings that arrive together get one pong. */
static struct sip_text skip_pings(struct sip_edge *e, struct stream *s, struct sip_text bytes)
{
    size_t n = 0;
    while (n < bytes.n && (bytes.at[n] == '\r' || bytes.at[n] == '\n')) {
        n++;
    }

    if (s->ping_n + n >= PING_BYTES) {
        e->counts[SIP_COUNT_KEEPALIVES]++;
        sip_edge_send(e, &s->path, sip_text_of("\r\n"));
    }

    s->ping_n = n < bytes.n ? 0 : (uint8_t)((s->ping_n + n) % PING_BYTES);
    return sip_text_after(bytes, n);
}

static bool keep_part(struct sip_edge *e, struct stream *s, struct sip_text part)
{
    if (*part_bytes_of(e, s) + part.n > SIP_STREAM_PARTS_BYTES ||
        !sip_store_put(e->store, &s->part, part)) {
        return false;
    }

    *part_bytes_of(e, s) += part.n;
    return true;
}

/* Handle the first message of the stored part and `*bytes`, and cut off what it took of those.
 * Returns false if no further message can follow for now. */
static bool take_message(struct sip_edge *e, struct stream *s, struct sip_text *bytes)
{
    const size_t stored_n = s->part.n;
    struct sip_text text = *bytes;
    if (stored_n > 0) {
        struct sip_writer *w = &e->streams->joined;
        sip_writer_reset(w);
        sip_store_get(e->store, s->part, w);
        sip_writer_text(w, (struct sip_text){text.at, min(text.n, SIP_MESSAGE_MAX - stored_n)});
        drop_part(e, s);
        text = sip_writer_all(w);
    }

    size_t length = 0;
    switch (sip_message_frame(text, &length)) {
    case SIP_FRAMED_WHOLE:
        *bytes = sip_text_after(*bytes, length - stored_n);
        if (sip_intake_message(e, &s->path, (struct sip_text){text.at, length})) {
            return true;
        }
        shut(e, s, SIP_COUNT_CLOSED);
        return false;
    case SIP_FRAMED_PART:
        if (!keep_part(e, s, text)) {
            shut_at_limit(e, s, "too many incomplete messages");
        }
        return false;
    case SIP_FRAMED_BROKEN:
        sip_intake_refuse(e, &s->path, (struct sip_text){text.at, min(text.n, SIP_MESSAGE_MAX)},
                          length > SIP_MESSAGE_MAX
                              ? SIP_REFUSAL(513, SIP_MESSAGE_TOO_LONG)
                              : SIP_REFUSAL(400, "TCP needs one valid Content-Length"));
        shut(e, s, SIP_COUNT_MALFORMED);
        return false;
    }
    UNREACHABLE("every result is listed");
}

void sip_stream_bytes(struct sip_edge *e, const struct wire_path *path, struct sip_text bytes)
{
    struct stream *s = find(e, path->stream);
    if (s == NULL) {
        return;
    }
    if (device_id_some(s->device)) {
        keep_open(e, s);
    }

    do {
        if (s->part.n == 0 && bytes.n > 0) {
            bytes = skip_pings(e, s, bytes);
        }
    } while (bytes.n > 0 && take_message(e, s, &bytes));
}
