#include "node/edge/sip/sip_call.h"

#include "node/base/memory.h"
#include "node/edge/sip/sip_preserved.h"

#define SLOT_BITS   16
#define SLOT_DIGITS 4 /* the first of a tag, which name its slot */

static_assert(SIP_CALLS_MAX < 1 << SLOT_BITS, "a slot fits into a line, a tag and a chain");

static const char hex[] = "0123456789abcdef";

/* ---- The table ---- */

struct sip_calls *sip_call_table_new(struct sip_edge *e)
{
    struct sip_calls *all = memory_new(1, sizeof *all);
    all->edge = e;
    all->rand.v = (uint64_t)e->now.us ^ e->ip;
    all->alarm_memory = memory_bytes(alarm_size(SIP_CALLS_MAX));
    alarm_init(&all->alarm, SIP_CALLS_MAX, all->alarm_memory);
    return all;
}

void sip_call_table_free(struct sip_calls *all)
{
    if (all != NULL) {
        free(all->alarm_memory);
    }
    free(all);
}

static uint32_t slot_of(const struct sip_calls *all, const struct sip_call *c)
{
    return (uint32_t)(c - all->calls);
}

struct sip_call *sip_call_new(struct sip_calls *all, struct device_id device,
                              enum sip_call_state state)
{
    if (all->free == 0 && all->touched == SIP_CALLS_MAX) {
        return NULL;
    }

    const uint32_t slot = all->free != 0 ? all->free - 1 : all->touched++;
    struct sip_call *c = &all->calls[slot];
    all->free = c->next;
    all->counts[device.v]++;
    *c = (struct sip_call){
        .state = state,
        .device = device,
        .line = ++all->made << SLOT_BITS | (slot + 1),
        .incoming = state == SIP_CALL_RINGING,
        .media = {.own_codecs = SIP_CODECS_UNKNOWN, .far_codecs = SIP_CODECS_UNKNOWN},
        .talk_at = INSTANT_NEVER,
        .limit = INSTANT_NEVER};

    /* With the slot in our tag, a request finds its dialog without a search. */
    sip_edge_tag(all->edge, c->dialog.tag);
    for (uint32_t i = 0; i < SLOT_DIGITS; i++) {
        c->dialog.tag[i] = hex[slot >> 4 * i & 15];
    }
    return c;
}

static uint16_t *chain_of(struct sip_calls *all, struct call_id call)
{
    return &all->chains[call.v & (SIP_CALLS_MAX - 1)];
}

static void unchain(struct sip_calls *all, const struct sip_call *c)
{
    const uint32_t own = slot_of(all, c) + 1;
    uint16_t *first = chain_of(all, c->call);
    if (*first == own) {
        *first = (uint16_t)c->next;
        return;
    }

    struct sip_call *before = &all->calls[*first - 1];
    while (before->next != own) {
        before = &all->calls[before->next - 1];
    }
    before->next = c->next;
}

static void set_call(struct sip_calls *all, struct sip_call *c, struct call_id call)
{
    if (call_id_some(c->call)) {
        unchain(all, c);
    }

    c->call = call;
    if (call_id_some(call)) {
        c->next = *chain_of(all, call);
        *chain_of(all, call) = (uint16_t)(slot_of(all, c) + 1);
    }
}

void sip_call_free(struct sip_calls *all, struct sip_call *c)
{
    ASSERT(c->state != SIP_CALL_FREE);
    sip_preserved_end(all->preserved, c);
    set_call(all, c, (struct call_id){0});
    sip_dialog_drop(&c->dialog, all->edge);
    sip_store_drop(all->edge->store, &c->media.layout);
    alarm_set(&all->alarm, slot_of(all, c), INSTANT_NEVER);

    all->counts[c->device.v]--;
    *c = (struct sip_call){.next = all->free};
    all->free = slot_of(all, c) + 1;
}

void sip_call_arm(struct sip_calls *all, const struct sip_call *c)
{
    const bool waits = !instant_reached(all->edge->now, c->wait_until);
    struct instant at = instant_min(waits ? c->wait_until : INSTANT_NEVER, c->limit);
    if (c->probe_at.us != 0 && c->leg != LEG_ENDED) {
        at = instant_min(at, c->probe_at);
    }
    alarm_set(&all->alarm, slot_of(all, c), at);
}

struct sip_call *sip_call_of_line(struct sip_calls *all, uint32_t line)
{
    const uint32_t nth = line & ((1u << SLOT_BITS) - 1);
    if (nth == 0 || nth > all->touched || all->calls[nth - 1].line != line) {
        return NULL;
    }
    return &all->calls[nth - 1];
}

struct sip_call *sip_call_of_leg(struct sip_calls *all, struct device_id device,
                                 struct call_id call)
{
    for (uint32_t i = *chain_of(all, call); i != 0; i = all->calls[i - 1].next) {
        struct sip_call *c = &all->calls[i - 1];
        if (call_id_eq(c->call, call) && device_id_eq(c->device, device) && c->leg != LEG_ENDED) {
            return c;
        }
    }
    return NULL;
}

struct sip_call *sip_call_of_dialog(struct sip_calls *all, struct sip_dialog_id id)
{
    const struct sip_text tag = id.our_tag;
    uint32_t slot = 0;
    for (uint32_t i = 0; i < SLOT_DIGITS; i++) {
        const char *digit = i < tag.n ? memchr(hex, tag.at[i], sizeof hex - 1) : NULL;
        if (digit == NULL) {
            return NULL;
        }
        slot |= (uint32_t)(digit - hex) << 4 * i;
    }

    const bool found = slot < all->touched && sip_dialog_matches(&all->calls[slot].dialog, id);
    return found ? &all->calls[slot] : NULL;
}

struct sip_call *sip_call_of_device(struct sip_calls *all, struct device_id device,
                                    const struct sip_call *after)
{
    uint32_t i = after != NULL ? slot_of(all, after) + 1 : 0;
    for (; i < all->touched && all->counts[device.v] > 0; i++) {
        if (device_id_eq(all->calls[i].device, device)) {
            return &all->calls[i];
        }
    }
    return NULL;
}

/* ---- The leg ---- */

static void trace(const struct sip_calls *all, const struct sip_call *c, struct event event)
{
    event.device = c->device;
    event.call = c->call;
    world_trace(all->edge->config.world, &event);
}

bool sip_call_is_phone(const struct sip_calls *all, const struct sip_call *c)
{
    return c->device.v <= all->edge->config.topology->phones_n;
}

bool sip_call_established(const struct sip_call *c)
{
    return c->leg == LEG_CONNECTED || c->leg == LEG_HOLDING || c->leg == LEG_HELD;
}

static void begin(struct sip_calls *all, struct sip_call *c, const struct msg_station_call *m)
{
    set_call(all, c, m->call);
    sip_transaction_own(all->edge, c->theirs, sip_call_owner(c));

    struct event e = {.kind = EVENT_CALL_BEGIN,
                      .peer = all->edge->config.self,
                      .value = c->incoming ? CALL_RANG : CALL_DIALLED};
    strcpy(e.text, m->number);
    trace(all, c, e);
}

/* A SIP device sends to one address, so in a conference it stays with the party that it has. */
static void set_far(struct sip_call *c, const struct msg_station_call *m)
{
    const struct endpoint first = endpoint_of(m->media_ip, m->media_port);
    const struct endpoint second = endpoint_of(m->media2_ip, m->media2_port);
    const bool stays = second.ip != 0 && endpoint_eq(second, c->media.far);
    if (!sip_call_established(c) && c->leg != LEG_RINGING) {
        c->media.far = (struct endpoint){0};
    } else if (!stays && !endpoint_eq(first, c->media.far)) {
        c->media.far = first;
        c->media.lessons = 0;
    }

    /* An established dialog keeps its codec while it has no far end. */
    if (c->media.far.ip != 0) {
        strcpy(c->media.far_codecs, stays ? m->codecs2 : m->codecs);
    } else if (c->state != SIP_CALL_TALKING) {
        strcpy(c->media.far_codecs, m->codecs[0] != '\0' ? m->codecs : SIP_CODECS_UNKNOWN);
    }
}

/* A key that crossed the leg's move to another call is lost, and its result names the old call. */
static void press_again(struct sip_call *c)
{
    if (c->pressed) {
        c->pressed = false;
        c->media.unreported = true;
    }
    if (c->refer.step == SIP_CALL_REFER_PRESSED) {
        c->refer.step = SIP_CALL_REFER_WANTED;
    }
}

void sip_call_show(struct sip_calls *all, struct sip_call *c, const struct msg_station_call *m)
{
    if (!call_id_some(c->call) && call_id_some(m->call)) {
        begin(all, c, m);
    }
    if (m->state == LEG_ENDED) {
        sip_call_end(all, c, (enum reason)m->reason);
        return;
    }

    /* A preserved leg keeps its state and its media, whatever the CallManager has forgotten. */
    if (m->reason == REASON_PRESERVED && !c->preserved) {
        c->preserved = true;
        c->limit = instant_add(all->edge->now, duration_ms(SIP_CALL_PRESERVED_MS));
    }
    if (c->preserved) {
        return;
    }

    struct call_id left = {0};
    if (!call_id_eq(c->call, m->call)) {
        left = c->call;
    }

    const bool changed = c->leg != (enum leg)m->state || call_id_some(left);
    set_call(all, c, m->call);
    c->leg = (enum leg)m->state;
    c->refused = false;
    set_far(c, m);
    if (call_id_some(left)) {
        press_again(c);
    }

    if (changed && sip_call_established(c)) {
        c->talk_at = instant_min(c->talk_at, all->edge->now);
        trace(all, c,
              (struct event){.kind = EVENT_CALL_STATE,
                             .reason = (enum reason)m->reason,
                             .value = c->leg,
                             .value2 = (int64_t)left.v});
    }
}

static struct msg *key_message(struct sip_edge *e, struct device_id device, struct call_id call,
                               enum key key)
{
    struct msg *m = sip_edge_out(e, MSG_STATION_KEY, call.v);
    m->station_key = (struct msg_station_key){
        .device = device, .epoch = sip_binding_epoch(e, device), .call = call, .key = key};
    return m;
}

static void press(struct sip_calls *all, struct sip_call *c, enum key key, const char *number,
                  const struct sip_call_media *media)
{
    struct msg *m = key_message(all->edge, c->device, c->call, key);
    strcpy(m->station_key.number, number);
    strcpy(m->station_key.codecs, media->own_codecs);
    m->station_key.media_ip = media->own.ip;
    m->station_key.media_port = media->own.port;

    c->pressed = true;
    sip_edge_station(all->edge, m);
}

void sip_call_press(struct sip_calls *all, struct sip_call *c, enum key key, const char *number)
{
    c->media.unreported = false;
    press(all, c, key, number, &c->media);
}

void sip_call_consult(struct sip_calls *all, struct sip_call *held, const struct sip_call *c)
{
    press(all, held, KEY_TRANSFER, c->dial.number, &c->media);
}

void sip_call_decline(struct sip_calls *all, struct device_id device, struct call_id call)
{
    sip_edge_station(all->edge, key_message(all->edge, device, call, KEY_HANGUP));
}

void sip_call_end(struct sip_calls *all, struct sip_call *c, enum reason reason)
{
    if (c->leg == LEG_ENDED) {
        return;
    }

    c->leg = LEG_ENDED;
    c->reason = reason;
    c->limit = instant_add(all->edge->now, duration_ms(SIP_TIMEOUT_MS));
    if (call_id_some(c->call)) {
        const struct instant now = all->edge->now;
        const struct duration talked = instant_since(now, instant_min(c->talk_at, now));
        trace(all, c, (struct event){.kind = EVENT_CALL_END, .reason = reason, .value = talked.us});
    }
}

void sip_call_hang_up(struct sip_calls *all, struct sip_call *c, enum reason reason)
{
    /* A leg that has no call id yet is declined when its first station_call arrives. */
    if (c->leg != LEG_ENDED && call_id_some(c->call)) {
        sip_call_decline(all, c->device, c->call);
    }
    sip_call_end(all, c, reason);
}

void sip_call_fail(struct sip_calls *all, struct sip_call *c, enum reason reason,
                   struct sip_refusal refusal)
{
    c->refusal = refusal;
    sip_call_hang_up(all, c, reason);
}

/* After a 503, the device may try another node. */
struct sip_refusal sip_call_refusal(enum reason reason)
{
    switch ((int)reason) {
    case REASON_UNKNOWN_NUMBER:
        return SIP_REFUSAL(404, "the site has no such number");
    case REASON_BUSY:
        return SIP_REFUSAL(486, "the line is busy");
    case REASON_HUNG_UP:
        return SIP_REFUSAL(486, "the call was rejected or hung up");
    case REASON_BAD_STATE:
        return SIP_REFUSAL(403, "the state of the call does not allow this");
    case REASON_PRESERVED:
        return SIP_REFUSAL(500, "the call is preserved: you can only hang up");
    case REASON_NO_QUORUM:
        return SIP_REFUSAL_NO_LEASE;
    case REASON_FULL:
        return SIP_REFUSAL_NO_ROOM;
    case REASON_NOT_OWNER:
        return SIP_REFUSAL(503, "this node no longer serves the phone");
    case REASON_DROPPED_IN_SETUP:
        return SIP_REFUSAL(480, "a node or a phone was lost during the setup");
    case REASON_NO_CONTROLLER: /* the CallManager cannot tell which of the two is missing */
        return SIP_REFUSAL(480, "no PG or controller routed the call in time");
    default:
        return SIP_REFUSAL(480, reason_meaning(reason));
    }
}

/* ---- The dialog ---- */

struct sip_owner sip_call_owner(const struct sip_call *c)
{
    return (struct sip_owner){.device = c->device,
                              .call = c->call,
                              .ref = c->media.asks ? SIP_CALL_ASKED | c->line : c->line};
}

struct sip_transaction_id sip_call_request(struct sip_calls *all, struct sip_call *c,
                                           enum sip_method method,
                                           const struct sip_content *content)
{
    const struct sip_request r =
        sip_dialog_request(&c->dialog, all->edge, method, content, &all->writer);
    struct sip_transaction_id id = {0};
    if (!all->writer.overflow) {
        id = sip_transaction_request(all->edge, &r, sip_call_owner(c));
    }

    if (id.v == 0) {
        c->dialog.cseq--; /* the device must see no gap */
    }
    return id;
}

void sip_call_ack(struct sip_calls *all, struct sip_call *c, const struct sip_message *ok,
                  struct sip_text sdp)
{
    const struct sip_content answer = {.type = SIP_SDP_TYPE, .body = sdp};
    struct sip_request r =
        sip_dialog_request(&c->dialog, all->edge, SIP_METHOD_ACK, &answer, &all->writer);
    r.cseq = ok->cseq;
    sip_transaction_ack(all->edge, c->ours, &r);
}

void sip_call_reply(struct sip_calls *all, const struct sip_call *c, struct sip_transaction_id id,
                    uint32_t status, struct sip_text sdp)
{
    sip_writer_reset(&all->writer);
    sip_dialog_contact(&c->dialog, all->edge, &all->writer);

    const struct sip_content content = {sip_writer_all(&all->writer), SIP_SDP_TYPE, sdp};
    sip_transaction_reply(all->edge, id, status, &content);
}

struct sip_transaction_id sip_call_accept(struct sip_calls *all, const struct sip_call *c,
                                          const struct sip_input *in)
{
    return sip_transaction_accept(all->edge, in, sip_text_of(c->dialog.tag), sip_call_owner(c));
}

void sip_call_refuse(struct sip_calls *all, const struct sip_call *c, const struct sip_input *in,
                     struct sip_refusal refusal)
{
    sip_transaction_refuse(all->edge, sip_call_accept(all, c, in), refusal);
}
