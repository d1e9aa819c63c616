#include "node/edge/sip/sip_transaction.h"

#include "node/base/minmax.h"
#include "node/edge/sip/sip_slot.h"

#define BRANCH_PREFIX "z9hG4bK"
#define BRANCH_LEN    (sizeof BRANCH_PREFIX + 16)
#define T4_MS         5000 /* how long the network may hold a message */

static bool by_udp(const struct sip_slot *t)
{
    return t->path.stream == 0;
}

static void write_content(struct sip_writer *w, const struct sip_content *c)
{
    sip_writer_text(w, c->headers);
    sip_writer_end(w, c->type, c->body);
}

void sip_transaction_own(struct sip_edge *e, struct sip_transaction_id id, struct sip_owner owner)
{
    struct sip_slot *t = sip_slot_find(e, id);
    if (t != NULL) {
        t->owner = owner;
    }
}

void sip_transaction_repeat(struct sip_edge *e, struct sip_transaction_id id,
                            const struct wire_path *path)
{
    struct sip_slot *t = sip_slot_find(e, id);
    if (t != NULL) {
        t->path = *path;
        sip_slot_repeat(e, t);
    }
}

/* ---- Server transactions ---- */

/* The ACK for a 2xx has a branch of its own, so the key leaves the branch out. ACK and CANCEL get
 * the key of their INVITE. */
static uint64_t server_key(const struct sip_edge *e, const struct sip_message *m)
{
    const bool follows = m->method == SIP_METHOD_ACK || m->method == SIP_METHOD_CANCEL;
    const uint64_t hash = sip_text_hash(sip_text_hash(e->seed + m->cseq, m->call_id), m->from.tag);
    return sip_text_hash(hash, follows ? sip_text_of("INVITE") : m->method_name);
}

struct sip_transaction_id sip_transaction_accept(struct sip_edge *e, const struct sip_input *in,
                                                 struct sip_text tag, struct sip_owner owner)
{
    struct sip_writer *w = &e->writer;
    struct sip_slot *t = sip_slot_begin(e, SIP_SLOT_OPEN, server_key(e, in->message));
    sip_writer_reset(w);
    sip_writer_echo(w, in->message, in->path.peer, tag);

    if (t == NULL || w->overflow || !sip_store_put(e->store, &t->echo, sip_writer_all(w))) {
        if (t != NULL) {
            sip_slot_end(e, t);
        }
        e->counts[SIP_COUNT_NO_ROOM]++;
        sip_refusal_reply(e, in, SIP_REFUSAL_NO_ROOM);
        return (struct sip_transaction_id){0};
    }

    t->method = in->message->method;
    t->branch = sip_text_hash(e->seed, in->message->branch);
    sip_text_copy(tag, t->tag, sizeof t->tag);
    t->path = in->path;
    t->owner = owner;
    sip_slot_wait(e, t, t->method == SIP_METHOD_INVITE ? SIP_RINGING_MS : SIP_TIMEOUT_MS, false);

    sip_edge_trace_input(e, in, owner);
    return t->id;
}

void sip_transaction_reply(struct sip_edge *e, struct sip_transaction_id id, uint32_t status,
                           const struct sip_content *content)
{
    struct sip_slot *t = sip_slot_find(e, id);
    if (t == NULL || t->state != SIP_SLOT_OPEN) {
        return;
    }

    struct sip_writer *w = sip_edge_begin_response(e, status);
    sip_store_get(e->store, t->echo, w);
    write_content(w, content != NULL ? content : &(struct sip_content){0});
    if (sip_slot_send(e, t)) {
        sip_edge_trace_response(e, &t->path, status, t->method, t->owner);
    }

    t->status = status;
    if (status < 200) {
        return;
    }

    if (t->method == SIP_METHOD_INVITE) {
        /* A 2xx is repeated on a stream too, because a later hop may be UDP. */
        t->state = SIP_SLOT_UNACKNOWLEDGED;
        sip_slot_wait(e, t, SIP_TIMEOUT_MS, by_udp(t) || status < 300);
    } else {
        sip_store_drop(e->store, &t->echo);
        sip_slot_finish(e, t, by_udp(t) ? SIP_TIMEOUT_MS : 0);
    }
}

void sip_transaction_refuse(struct sip_edge *e, struct sip_transaction_id id,
                            struct sip_refusal refusal)
{
    const struct sip_slot *t = sip_slot_find(e, id);
    if (t == NULL || t->state != SIP_SLOT_OPEN) {
        return;
    }

    struct sip_writer headers;
    sip_writer_reset(&headers);
    sip_refusal_write(&headers, refusal);

    sip_refusal_trace(e, &t->path, t->owner, refusal);
    sip_transaction_reply(e, id, refusal.status,
                          &(struct sip_content){.headers = sip_writer_all(&headers)});
}

void sip_transaction_turn_down(struct sip_edge *e, const struct sip_input *in,
                               struct sip_refusal refusal)
{
    char tag[SIP_TAG_LEN];
    const struct sip_transaction_id id = sip_transaction_accept(
        e, in, sip_edge_tag_of(e, in->message, tag), (struct sip_owner){.device = in->device});
    sip_transaction_refuse(e, id, refusal);
}

static void take_ack(struct sip_edge *e, struct sip_slot *t, const struct sip_input *in)
{
    if (t->state != SIP_SLOT_UNACKNOWLEDGED) {
        return;
    }

    /* The ACK for the 482 to a copy of the INVITE differs only in its To tag. */
    char tag[SIP_TAG_LEN];
    const bool accepted = t->status < 300;
    if (accepted && sip_text_eq(in->message->to.tag, sip_edge_tag_of(e, in->message, tag))) {
        return;
    }

    sip_edge_trace_input(e, in, t->owner);
    sip_store_drop(e->store, &t->echo);
    sip_store_drop(e->store, &t->last);
    sip_slot_finish(e, t, by_udp(t) ? T4_MS : 0);

    if (accepted) {
        sip_edge_request(e, in);
    }
}

static void take_cancel(struct sip_edge *e, const struct sip_slot *t, const struct sip_input *in)
{
    sip_writer_echo(sip_edge_begin_response(e, 200), in->message, in->path.peer,
                    sip_text_of(t->tag));
    sip_edge_end_reply(e, &in->path);
    if (t->state != SIP_SLOT_OPEN) {
        return;
    }

    sip_edge_trace_input(e, in, t->owner);
    sip_edge_trace_response(e, &in->path, 200, SIP_METHOD_CANCEL, t->owner);
    if (e->config.hooks.cancelled != NULL) {
        e->config.hooks.cancelled(e->config.hooks.self, t->id, t->owner);
    }
}

static bool match_request(struct sip_edge *e, const struct sip_input *in)
{
    const struct sip_message *m = in->message;
    const uint64_t key = server_key(e, m);
    const uint64_t branch = sip_text_hash(e->seed, m->branch);
    bool merged = false;

    struct sip_transactions *all = e->transactions;
    for (uint32_t slot = all->buckets[key % SIP_SLOT_BUCKETS]; slot != 0;
         slot = all->slots[slot].next) {
        struct sip_slot *t = &all->slots[slot];
        if (t->client || t->key != key) {
            continue;
        }
        if (t->branch != branch && m->method != SIP_METHOD_ACK) {
            merged = merged || t->status < 300;
            continue;
        }

        if (m->method == SIP_METHOD_ACK) {
            take_ack(e, t, in);
        } else if (m->method == SIP_METHOD_CANCEL) {
            take_cancel(e, t, in);
        } else {
            sip_slot_repeat(e, t);
        }
        return true;
    }

    /* A proxy has forked the INVITE, and two of its ways lead here (section 8.2.2.2). */
    if (merged && m->method == SIP_METHOD_INVITE && m->to.tag.n == 0) {
        sip_refusal_reply(e, in, SIP_REFUSAL(482, "this INVITE has already come by another way"));
        return true;
    }
    return false;
}

/* ---- Client transactions ---- */

/* The 200 to a CANCEL has the branch of its INVITE, so the key includes the method. */
static uint64_t client_key(uint64_t branch, enum sip_method method)
{
    return branch + method;
}

static void write_request(struct sip_edge *e, const struct sip_request *r, uint64_t branch)
{
    struct sip_writer *w = &e->writer;
    sip_writer_reset(w);
    sip_writer_add(w, sip_message_method(r->method));
    sip_writer_add(w, " ");
    sip_writer_text(w, r->uri);

    sip_writer_add(w, r->path.stream != 0 ? " SIP/2.0\r\nVia: SIP/2.0/TCP "
                                          : " SIP/2.0\r\nVia: SIP/2.0/UDP ");
    sip_writer_endpoint(w, (struct endpoint){e->ip, e->port});
    sip_writer_add(w, ";branch=" BRANCH_PREFIX);
    sip_writer_hex(w, branch);
    sip_writer_add(w, ";rport\r\nMax-Forwards: 70\r\n");

    sip_writer_header(w, "From", r->from);
    sip_writer_header(w, "To", r->to);
    sip_writer_header(w, "Call-ID", r->call_id);
    sip_writer_add(w, "CSeq: ");
    sip_writer_number(w, r->cseq);
    sip_writer_add(w, " ");
    sip_writer_add(w, sip_message_method(r->method));
    sip_writer_add(w, "\r\n");

    write_content(w, &r->content);
}

static struct sip_transaction_id send_request(struct sip_edge *e, const struct sip_request *r,
                                              struct sip_owner owner, uint64_t branch)
{
    struct sip_slot *t = sip_slot_begin(e, SIP_SLOT_CALLING, client_key(branch, r->method));
    if (t == NULL) {
        e->counts[SIP_COUNT_NO_ROOM]++;
        return (struct sip_transaction_id){0};
    }

    t->client = true;
    t->method = r->method;
    t->branch = branch;
    t->path = r->path;
    t->owner = owner;

    write_request(e, r, branch);
    if (!sip_slot_send(e, t)) {
        sip_slot_end(e, t);
        return (struct sip_transaction_id){0};
    }

    sip_edge_trace_request(e, r, owner);
    sip_slot_wait(e, t, SIP_TIMEOUT_MS, by_udp(t));
    return t->id;
}

struct sip_transaction_id sip_transaction_request(struct sip_edge *e, const struct sip_request *r,
                                                  struct sip_owner owner)
{
    ASSERT(r->method != SIP_METHOD_ACK && r->method != SIP_METHOD_CANCEL);
    return send_request(e, r, owner, sip_edge_token(e));
}

static void send_ack(struct sip_edge *e, struct sip_slot *t, const struct sip_request *ack,
                     uint64_t branch)
{
    write_request(e, ack, branch);
    if (sip_slot_send(e, t)) {
        sip_edge_trace_request(e, ack, t->owner);
    }
}

/* Send the CANCEL of an INVITE, or with `failure` the ACK for that response. Both repeat the
 * INVITE's branch and most of its headers. */
static void follow_invite(struct sip_edge *e, struct sip_slot *t, const struct sip_message *failure)
{
    struct sip_writer bytes;
    struct sip_message invite;
    sip_writer_reset(&bytes);
    sip_store_get(e->store, t->last, &bytes);
    if (sip_message_parse(sip_writer_all(&bytes), &invite) != SIP_PARSED_GOOD) {
        sip_store_drop(e->store, &t->last);
        return; /* the store had no room for it, or it exceeds a limit of the parser */
    }

    struct sip_writer routes;
    sip_writer_reset(&routes);
    for (uint32_t i = 0; i < invite.routes.n; i++) {
        sip_writer_header(&routes, "Route", invite.routes.values[i]);
    }

    const struct sip_request r = {.method = failure != NULL ? SIP_METHOD_ACK : SIP_METHOD_CANCEL,
                                  .path = t->path,
                                  .uri = invite.target.uri,
                                  .from = invite.from.value,
                                  .to = failure != NULL ? failure->to.value : invite.to.value,
                                  .call_id = invite.call_id,
                                  .cseq = invite.cseq,
                                  .content = {.headers = sip_writer_all(&routes)}};
    if (failure != NULL) {
        send_ack(e, t, &r, t->branch);
    } else {
        send_request(e, &r, t->owner, t->branch);
    }
}

static void send_cancel(struct sip_edge *e, struct sip_slot *t)
{
    follow_invite(e, t, NULL);
    sip_slot_wait(e, t, SIP_TIMEOUT_MS, false);
}

void sip_transaction_cancel(struct sip_edge *e, struct sip_transaction_id invite)
{
    struct sip_slot *t = sip_slot_find(e, invite);
    if (t == NULL || !t->client || t->method != SIP_METHOD_INVITE || t->cancelled) {
        return;
    }

    t->cancelled = true;
    if (t->state == SIP_SLOT_PROCEEDING) {
        send_cancel(e, t);
    }
}

void sip_transaction_end_invites(struct sip_edge *e, struct sip_refusal refusal)
{
    for (uint32_t i = 1; i <= e->transactions->slots_n; i++) {
        const struct sip_slot *t = &e->transactions->slots[i];
        if (t->state == SIP_SLOT_OPEN && t->method == SIP_METHOD_INVITE) {
            sip_transaction_refuse(e, t->id, refusal);
        } else if (t->state == SIP_SLOT_PROCEEDING) {
            sip_transaction_cancel(e, t->id);
        }
    }
}

void sip_transaction_ack(struct sip_edge *e, struct sip_transaction_id invite,
                         const struct sip_request *ack)
{
    struct sip_slot *t = sip_slot_find(e, invite);
    if (t != NULL && t->client && t->state == SIP_SLOT_DONE) {
        t->path = ack->path;
        send_ack(e, t, ack, sip_edge_token(e));
        return;
    }

    /* The transaction has given up its slot. */
    write_request(e, ack, sip_edge_token(e));
    if (!e->writer.overflow) {
        sip_edge_send(e, &ack->path, sip_writer_all(&e->writer));
    }
}

static void take_provisional(struct sip_edge *e, struct sip_slot *t)
{
    if (t->state != SIP_SLOT_CALLING) {
        return;
    }

    t->state = SIP_SLOT_PROCEEDING;
    if (t->cancelled) {
        send_cancel(e, t);
    } else if (t->method == SIP_METHOD_INVITE) {
        sip_slot_wait(e, t, SIP_RINGING_MS, false);
    } else if (by_udp(t)) {
        t->pause = duration_ms(SIP_T2_MS);
    }
}

static void take_final(struct sip_edge *e, struct sip_slot *t, const struct sip_message *m)
{
    if (t->method != SIP_METHOD_INVITE) {
        sip_slot_end(e, t); /* a repeated response then matches nothing, and is dropped */
    } else if (m->status < 300) {
        sip_store_drop(e->store, &t->last);
        sip_slot_finish(e, t, SIP_TIMEOUT_MS);
    } else {
        follow_invite(e, t, m);
        sip_slot_finish(e, t, by_udp(t) ? SIP_TIMEOUT_MS : 0);
    }
}

/* A proxy has forked our INVITE, and a second device has answered it. */
static void take_fork(struct sip_edge *e, const struct sip_slot *t, const struct sip_input *in)
{
    const struct sip_owner owner = t->owner;
    sip_edge_trace_input(e, in, owner);
    if (e->config.hooks.response != NULL) {
        e->config.hooks.response(e->config.hooks.self, (struct sip_transaction_id){0}, owner, in);
    }
}

static void take_response(struct sip_edge *e, struct sip_slot *t, const struct sip_input *in)
{
    const struct sip_message *m = in->message;
    const uint64_t answerer = sip_text_hash(e->seed, m->to.tag);
    if (t->state == SIP_SLOT_DONE) {
        if (m->status / 100 == 2 && answerer != t->answerer) {
            take_fork(e, t, in);
        } else if (m->status >= 200) {
            sip_slot_repeat(e, t); /* the ACK */
        }
        return;
    }

    const struct sip_transaction_id id = t->id;
    const struct sip_owner owner = t->owner;
    if (m->status != t->status) {
        sip_edge_trace_input(e, in, owner);
    }

    t->status = m->status;
    t->answerer = answerer;
    if (m->status < 200) {
        take_provisional(e, t);
    } else {
        take_final(e, t, m);
    }

    if (m->method != SIP_METHOD_CANCEL && e->config.hooks.response != NULL) {
        e->config.hooks.response(e->config.hooks.self, id, owner, in);
    }
}

static bool match_response(struct sip_edge *e, const struct sip_input *in)
{
    const struct sip_text branch = in->message->branch;
    uint64_t digits = 0;
    if (in->message->vias.n > 1 || branch.n != BRANCH_LEN - 1 ||
        !sip_text_hex(sip_text_after(branch, strlen(BRANCH_PREFIX)), &digits)) {
        return false;
    }

    const uint64_t key = client_key(digits, in->message->method);

    struct sip_transactions *all = e->transactions;
    for (uint32_t slot = all->buckets[key % SIP_SLOT_BUCKETS]; slot != 0;
         slot = all->slots[slot].next) {
        struct sip_slot *t = &all->slots[slot];
        if (t->client && t->key == key && t->branch == digits) {
            take_response(e, t, in);
            return true;
        }
    }
    return false;
}

bool sip_transaction_match(struct sip_edge *e, const struct sip_input *in)
{
    return in->message->status != 0 ? match_response(e, in) : match_request(e, in);
}

/* ---- Timers ---- */

static void expire(struct sip_edge *e, struct sip_slot *t)
{
    const struct sip_slot was = *t;
    const bool unanswered =
        was.client && was.state != SIP_SLOT_DONE && was.method != SIP_METHOD_CANCEL;
    const bool unacknowledged = was.state == SIP_SLOT_UNACKNOWLEDGED && was.status < 300;
    sip_slot_end(e, t);

    if ((unanswered || unacknowledged) && e->config.hooks.timeout != NULL) {
        e->config.hooks.timeout(e->config.hooks.self, was.id, was.owner);
    }
}

struct instant sip_transaction_deadline(const struct sip_edge *e)
{
    return alarm_next(&e->transactions->alarm);
}

void sip_transaction_tick(struct sip_edge *e)
{
    uint32_t slot = 0;
    while (alarm_due(&e->transactions->alarm, e->now, &slot)) {
        struct sip_slot *t = &e->transactions->slots[slot];
        if (instant_reached(e->now, t->until)) {
            expire(e, t);
            continue;
        }

        sip_slot_repeat(e, t);
        t->pause.us *= 2;
        if (t->state != SIP_SLOT_CALLING || t->method != SIP_METHOD_INVITE) {
            t->pause.us = min(t->pause.us, duration_ms(SIP_T2_MS).us);
        }
        sip_slot_arm(e, t);
    }
}
