#include "node/edge/sip/sip_invite.h"

#include "node/edge/sip/sip_edge.h"
#include "node/edge/sip/sip_login.h"
#include "node/edge/sip/sip_registrar.h"

static uint64_t identity_of(const struct sip_edge *e, const struct sip_message *m)
{
    return sip_text_hash(sip_text_hash(e->seed + m->cseq, m->call_id), m->branch);
}

/* The 100 has no To tag, since the call will choose its own. */
static void say_trying(struct sip_edge *e, const struct sip_input *in)
{
    sip_writer_echo(sip_edge_begin_response(e, 100), in->message, in->path.peer,
                    (struct sip_text){0});
    sip_edge_end_reply(e, &in->path);
}

/* A phone dials through the first node that it can reach, even before it registers there. Its
 * INVITE then stands in for one REGISTER. */
static bool ensure_flow(struct sip_edge *e, const struct sip_input *in)
{
    struct sip_binding *b = &e->bindings[in->device.v];
    if (b->flows[0].contact.n > 0 || b->flows[1].contact.n > 0) {
        return true;
    }

    struct sip_flow *f = &b->flows[0];
    f->path = in->path;
    f->granted_s = sip_registrar_longest_s(&e->config.topology->timers);
    f->expires = instant_add(e->now, duration_ms(f->granted_s * 1000LL));
    return sip_store_put(e->store, &f->contact, in->message->contact.uri);
}

static void hold(struct sip_edge *e, const struct sip_input *in)
{
    struct sip_binding *b = &e->bindings[in->device.v];
    const struct instant until = sip_binding_hold_until(e);

    if (instant_reached(e->now, until)) {
        sip_transaction_turn_down(e, in, SIP_REFUSAL_NO_LEASE);
    } else if (b->invite.text.n > 0) {
        sip_transaction_turn_down(e, in,
                                  SIP_REFUSAL(503, "an earlier INVITE of this phone still waits"));
    } else if (e->inviting_n == SIP_INVITING_MAX || !ensure_flow(e, in) ||
               !sip_store_put(e->store, &b->invite.text, in->message->bytes)) {
        sip_transaction_turn_down(e, in, SIP_REFUSAL_NO_ROOM);
    } else {
        e->inviting[e->inviting_n++] = in->device;
        b->invite.until = until;
        b->invite_path = in->path;
        b->invite_request = identity_of(e, in->message);
        b->take_until = until;
        say_trying(e, in);
    }
    sip_binding_review(e, in->device);
}

void sip_invite_take(struct sip_edge *e, const struct sip_input *in, struct endpoint source)
{
    struct sip_login login;
    sip_login_read(e, in->message, &login);

    const struct sip_binding *b = &e->bindings[login.phone.v];
    if (b->invite.text.n > 0 && b->invite_request == identity_of(e, in->message)) {
        say_trying(e, in);
        return;
    }
    if (!sip_login_check(e, in, source, &login)) {
        return;
    }

    const struct sip_input own = {.message = in->message, .path = in->path, .device = login.phone};
    if (in->message->contact.uri.n == 0) {
        sip_transaction_turn_down(e, &own, SIP_REFUSAL(400, "an INVITE needs a Contact"));
    } else if (b->epoch != 0 && sip_edge_may_work(e)) {
        sip_edge_request(e, &own);
    } else {
        hold(e, &own);
    }
}

void sip_invite_settle(struct sip_edge *e, struct device_id phone, struct sip_refusal refusal)
{
    for (uint32_t i = 0; i < e->inviting_n; i++) {
        if (device_id_eq(e->inviting[i], phone)) {
            e->inviting[i] = e->inviting[--e->inviting_n];
            break;
        }
    }

    struct sip_binding *b = &e->bindings[phone.v];
    struct sip_writer bytes;
    sip_writer_reset(&bytes);
    sip_store_get(e->store, b->invite.text, &bytes);
    sip_store_drop(e->store, &b->invite.text);

    struct sip_message m;
    const enum sip_parsed parsed = sip_message_parse(sip_writer_all(&bytes), &m);
    ASSERT(parsed == SIP_PARSED_GOOD); /* as it was when it arrived */

    const struct sip_input in = {.message = &m, .path = b->invite_path, .device = phone};
    if (refusal.status == 0) {
        sip_edge_request(e, &in);
    } else {
        sip_transaction_turn_down(e, &in, refusal);
    }
}

/* A CANCEL has no login, so it does not say whose INVITE it means. */
bool sip_invite_cancel(struct sip_edge *e, const struct sip_input *in)
{
    const uint64_t identity = identity_of(e, in->message);
    for (uint32_t i = 0; i < e->inviting_n; i++) {
        if (e->bindings[e->inviting[i].v].invite_request == identity) {
            sip_edge_reply(e, in, 200, NULL);
            sip_invite_settle(e, e->inviting[i], SIP_REFUSAL(487, "the caller has cancelled"));
            return true;
        }
    }
    return false;
}
