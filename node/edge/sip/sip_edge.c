#include "node/edge/sip/sip_edge.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/edge/sip/sip_guard.h"
#include "node/edge/sip/sip_intake.h"
#include "node/edge/sip/sip_invite.h"
#include "node/edge/sip/sip_slot.h"
#include "node/edge/sip/sip_stream.h"
#include "proto/lan.h"

#include <stdlib.h>

#define SWEEP_MS 250

/* ---- Services for the other modules ---- */

bool sip_edge_may_work(struct sip_edge *e)
{
    const bool works = e->config.may_work(e->config.node, e->now);
    if (works) {
        e->worked_at = e->now;
    }
    return works;
}

struct msg *sip_edge_out(struct sip_edge *e, enum msg_kind kind, uint64_t correlation)
{
    e->out.kind = kind;
    e->out.correlation = correlation;
    return &e->out;
}

void sip_edge_station(struct sip_edge *e, const struct msg *msg)
{
    world_send(e->config.world, LINK_STATION, e->config.self, msg);
}

uint64_t sip_edge_serial(struct sip_edge *e)
{
    e->serial = max(e->serial + 1, (uint64_t)e->now.us);
    return e->serial;
}

uint64_t sip_edge_token(struct sip_edge *e)
{
    return sip_digest_token(e->config.key, sip_edge_serial(e));
}

static struct sip_text write_tag(uint64_t number, char ret[SIP_TAG_LEN])
{
    for (size_t i = SIP_TAG_LEN - 1; i > 0; number >>= 4) {
        ret[--i] = "0123456789abcdef"[number & 0xf];
    }

    ret[SIP_TAG_LEN - 1] = '\0';
    return (struct sip_text){ret, SIP_TAG_LEN - 1};
}

void sip_edge_tag(struct sip_edge *e, char ret[SIP_TAG_LEN])
{
    write_tag(sip_edge_token(e), ret);
}

struct sip_text sip_edge_tag_of(const struct sip_edge *e, const struct sip_message *request,
                                char ret[SIP_TAG_LEN])
{
    return write_tag(sip_text_hash(e->ip + request->cseq, request->call_id), ret);
}

bool sip_edge_same_path(const struct wire_path *a, const struct wire_path *b)
{
    return a->stream == b->stream && endpoint_eq(a->peer, b->peer);
}

void sip_edge_send(struct sip_edge *e, const struct wire_path *path, struct sip_text bytes)
{
    e->config.world->wire.send(e->config.world->context, path, bytes.at, bytes.n);
}

/* ---- Responses without a transaction ---- */

void sip_edge_echo(const struct sip_edge *e, const struct sip_input *in, struct sip_writer *w)
{
    char tag[SIP_TAG_LEN];
    sip_writer_echo(w, in->message, in->path.peer, sip_edge_tag_of(e, in->message, tag));
}

struct sip_writer *sip_edge_begin_response(struct sip_edge *e, uint32_t status)
{
    sip_writer_reset(&e->writer);
    sip_writer_status(&e->writer, status);
    if (status == 503) {
        sip_writer_format(&e->writer, "Retry-After: %d\r\n", SIP_RETRY_AFTER_S);
    }
    return &e->writer;
}

struct sip_writer *sip_edge_begin_reply(struct sip_edge *e, const struct sip_input *in,
                                        uint32_t status)
{
    struct sip_writer *w = sip_edge_begin_response(e, status);
    sip_edge_echo(e, in, w);
    return w;
}

void sip_edge_end_reply(struct sip_edge *e, const struct wire_path *path)
{
    sip_writer_end(&e->writer, NULL, (struct sip_text){0});
    if (e->writer.overflow) {
        e->counts[SIP_COUNT_NO_ROOM]++;
        sip_refusal_drop(e, path, "the response would be too long");
    } else {
        sip_edge_send(e, path, sip_writer_all(&e->writer));
    }
}

void sip_edge_reply(struct sip_edge *e, const struct sip_input *in, uint32_t status,
                    const char *headers)
{
    sip_writer_add(sip_edge_begin_reply(e, in, status), headers != NULL ? headers : "");
    sip_edge_end_reply(e, &in->path);
}

/* ---- Events ---- */

void sip_edge_keep(struct sip_edge *e, const struct wire_path *path, bool sent,
                   struct sip_text bytes)
{
    const struct world *world = e->config.world;
    if (world->wire.keep != NULL) {
        world->wire.keep(world->context, path, sent, bytes.at, bytes.n);
    }
}

/* The first line is rebuilt from its parts. The original could hold a password in its URI, or
 * characters that a terminal obeys. */
static void trace(struct sip_edge *e, enum event_kind kind, const struct wire_path *path,
                  struct sip_owner owner, uint32_t status, enum sip_method method,
                  struct sip_text whole)
{
    if (!device_id_some(owner.device) && owner.call.v == 0) {
        return;
    }

    struct event event = {.kind = kind,
                          .device = owner.device,
                          .call = owner.call,
                          .value = endpoint_pack(path->peer),
                          .value2 = path->stream != 0 ? 1 : 0};

    struct sip_writer line;
    sip_writer_reset(&line);
    if (status == 0) {
        sip_writer_add(&line, sip_message_method(method));
    } else {
        sip_writer_number(&line, status);
        sip_writer_add(&line, " ");
        sip_writer_add(&line, sip_message_phrase(status));
        sip_writer_add(&line, " (");
        sip_writer_add(&line, sip_message_method(method));
        sip_writer_add(&line, ")");
    }
    sip_text_copy(sip_writer_all(&line), event.text, sizeof event.text);

    world_trace(e->config.world, &event);
    sip_edge_keep(e, path, kind == EVENT_SIP_SENT, whole);
}

void sip_edge_trace_input(struct sip_edge *e, const struct sip_input *in, struct sip_owner owner)
{
    trace(e, EVENT_SIP_RECEIVED, &in->path, owner, in->message->status, in->message->method,
          in->message->bytes);
}

void sip_edge_trace_request(struct sip_edge *e, const struct sip_request *r, struct sip_owner owner)
{
    trace(e, EVENT_SIP_SENT, &r->path, owner, 0, r->method, sip_writer_all(&e->writer));
}

void sip_edge_trace_response(struct sip_edge *e, const struct wire_path *path, uint32_t status,
                             enum sip_method method, struct sip_owner owner)
{
    trace(e, EVENT_SIP_SENT, path, owner, status, method, sip_writer_all(&e->writer));
}

/* ---- Messages from outside ---- */

void sip_edge_request(struct sip_edge *e, const struct sip_input *in)
{
    if (e->config.hooks.request != NULL) {
        e->config.hooks.request(e->config.hooks.self, in);
    } else if (in->message->method != SIP_METHOD_ACK) {
        sip_refusal_reply(e, in, SIP_REFUSAL(501, "this edge takes no calls"));
    }
}

void sip_edge_opened(struct sip_edge *e, struct instant now, const struct wire_path *path)
{
    e->now = now;
    if (e->running) {
        sip_stream_opened(e, path);
    }
}

void sip_edge_bytes(struct sip_edge *e, struct instant now, const struct wire_path *path,
                    const void *bytes, size_t length)
{
    const struct sip_text text = {bytes, length};
    e->now = now;
    if (!e->running) {
        return;
    }

    if (path->stream != 0) {
        sip_stream_bytes(e, path, text);
    } else if (length <= sizeof "\r\n\r\n" && sip_text_trim(text).n == 0) {
        e->counts[SIP_COUNT_KEEPALIVES]++;
    } else {
        sip_intake_message(e, path, text);
    }
}

void sip_edge_closed(struct sip_edge *e, struct instant now, const struct wire_path *path)
{
    e->now = now;
    if (e->running) {
        sip_stream_closed(e, path);
    }
}

/* ---- Messages from the node ---- */

bool sip_edge_takes(enum msg_kind kind)
{
    return kind == MSG_STATION_REGISTERED || kind == MSG_STATION_REFUSED ||
           kind == MSG_STATION_RESET || kind == MSG_STATION_FALLBACK_ANSWER ||
           kind == MSG_STATION_CALL || kind == MSG_STATION_KEY_RESULT;
}

/* A trunk has no session, so its epoch is 0 on both sides. */
static void take_call_message(struct sip_edge *e, struct device_id device, uint32_t epoch,
                              const struct msg *msg)
{
    if (epoch == sip_binding_epoch(e, device) && e->config.hooks.station != NULL) {
        e->config.hooks.station(e->config.hooks.self, msg);
    }
}

void sip_edge_message(struct sip_edge *e, struct instant now, const struct msg *msg)
{
    e->now = now;
    if (!e->running) {
        return;
    }

    if (msg->kind == MSG_STATION_CALL) {
        take_call_message(e, msg->station_call.device, msg->station_call.epoch, msg);
    } else if (msg->kind == MSG_STATION_KEY_RESULT) {
        take_call_message(e, msg->station_key_result.device, msg->station_key_result.epoch, msg);
    } else {
        sip_binding_message(e, msg);
    }
}

void sip_edge_registry_changed(struct sip_edge *e, struct instant now,
                               const struct registry_change *change)
{
    e->now = now;
    if (change->kind == REGISTRY_CHANGE_DEVICE) {
        sip_binding_changed(e, change->device);
    } else if (change->kind == REGISTRY_CHANGE_ALL && e->running) {
        for (uint32_t v = 1; v <= e->config.topology->phones_n; v++) {
            sip_binding_changed(e, (struct device_id){v});
        }
    }
}

/* ---- Time ---- */

static struct instant hooks_deadline(const struct sip_edge *e)
{
    const struct sip_hooks *h = &e->config.hooks;
    return h->deadline != NULL ? h->deadline(h->self) : INSTANT_NEVER;
}

struct instant sip_edge_deadline(const struct sip_edge *e)
{
    if (!e->running) {
        return INSTANT_NEVER;
    }

    const struct instant own = instant_min(e->sweep_at, alarm_next(&e->reviews));
    return instant_min(own, instant_min(sip_transaction_deadline(e), hooks_deadline(e)));
}

void sip_edge_tick(struct sip_edge *e, struct instant now)
{
    e->now = now;
    if (!e->running) {
        return;
    }

    uint32_t phone = 0;
    while (alarm_due(&e->reviews, now, &phone)) {
        sip_binding_review(e, (struct device_id){phone});
    }

    sip_transaction_tick(e);
    if (instant_reached(now, hooks_deadline(e))) {
        e->config.hooks.tick(e->config.hooks.self);
    }

    if (instant_reached(now, e->sweep_at)) {
        e->sweep_at = instant_add(now, duration_ms(SWEEP_MS));
        sip_edge_may_work(e); /* keeps `worked_at` current */
        sip_stream_sweep(e);
        sip_refusal_sum_up(e);
    }
}

/* ---- Start and end ---- */

void sip_edge_init(struct sip_edge *e, const struct sip_config *config)
{
    memset(e, 0, offsetof(struct sip_edge, writer));
    e->config = *config;
}

static void allocate(struct sip_edge *e)
{
    const struct topology *t = e->config.topology;
    e->bindings = memory_new(t->phones_n + 1, sizeof *e->bindings);
    e->reviews_memory = memory_bytes(alarm_size(t->phones_n + 1));
    alarm_init(&e->reviews, t->phones_n + 1, e->reviews_memory);

    e->store = memory_new(1, sizeof *e->store);
    e->transactions = sip_slot_table_new();
    e->streams = sip_stream_table_new();
    e->guard = memory_new(1, sizeof *e->guard);
    e->guard->seed = sip_edge_token(e);
    sip_intake_start(e);
}

void sip_edge_start(struct sip_edge *e, struct instant now)
{
    ASSERT(!e->running);
    if (e->config.topology->sip_n == 0) {
        return;
    }

    e->running = true;
    e->now = e->worked_at = e->sweep_at = now;
    e->seed = sip_edge_token(e);
    e->jitter.v = sip_edge_token(e);
    e->first_serial = e->serial;
    allocate(e);

    const struct world *world = e->config.world;
    e->ip = world->wire.address(world->context);
    e->port = SIP_PORT;
    if (world->wire.lan != 0) {
        e->port = lan_endpoint(e->config.topology, e->ip, e->config.self).port;
    }

    world->wire.listen(world->context, e->port, true, true);
    if (e->config.hooks.start != NULL) {
        e->config.hooks.start(e->config.hooks.self);
    }
}

void sip_edge_stop(struct sip_edge *e, struct instant now)
{
    const struct sip_refusal refusal = SIP_REFUSAL(503, "the CallManager of this node stops");
    e->now = now;
    if (!e->running) {
        return;
    }

    while (e->inviting_n > 0) {
        sip_invite_settle(e, e->inviting[0], refusal);
    }
    sip_transaction_end_invites(e, refusal);
}

void sip_edge_deinit(struct sip_edge *e)
{
    if (!e->running) {
        return;
    }

    if (e->config.hooks.reset != NULL) {
        e->config.hooks.reset(e->config.hooks.self);
    }

    e->running = false;
    e->inviting_n = 0;
    free(e->bindings);
    free(e->reviews_memory);
    free(e->store);
    free(e->transactions);
    free(e->streams);
    free(e->guard);
    lookup_deinit(&e->trunks);
    e->trunks = (struct lookup){0};
}

void sip_edge_reset(struct sip_edge *e)
{
    if (e->running) {
        e->config.world->wire.listen(e->config.world->context, e->port, true, false);
    }
    sip_edge_deinit(e);
}
