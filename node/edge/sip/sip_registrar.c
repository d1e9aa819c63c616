#include "node/edge/sip/sip_registrar.h"

#include "node/base/minmax.h"
#include "node/edge/sip/sip_edge.h"
#include "node/edge/sip/sip_login.h"

/* What a REGISTER asks for. Nothing changes until all of it is known to be valid. */
struct update {
    struct sip_address contact; /* the one to bind, if `seconds` is not 0 */
    uint32_t seconds;
    bool ends[SIP_FLOWS_MAX];
    struct sip_refusal refusal;
};

uint32_t sip_registrar_expires_s(const struct topology_timers *timers)
{
    const int64_t ms = duration_to_ms(timers->phone_keepalive) * (timers->phone_misses + 1);
    return (uint32_t)max(ms / 1000, SIP_EXPIRES_MIN_S);
}

uint32_t sip_registrar_longest_s(const struct topology_timers *timers)
{
    return max(sip_registrar_expires_s(timers), (uint32_t)SIP_EXPIRES_USUAL_S);
}

/* ---- Reading the request ---- */

static uint32_t granted_s(const struct sip_edge *e, const struct sip_message *m,
                          const struct sip_address *contact)
{
    const struct topology_timers *timers = &e->config.topology->timers;
    uint32_t asked = m->has_expires ? m->expires : sip_registrar_expires_s(timers);
    uint32_t own = 0;
    struct sip_text param;
    if (sip_text_param(contact->params, "expires", &param) && sip_text_number(param, &own)) {
        asked = own;
    }

    return min(asked, sip_registrar_longest_s(timers));
}

static bool has_contact(const struct sip_edge *e, const struct sip_flow *f, struct sip_text uri)
{
    struct sip_writer stored;
    sip_writer_reset(&stored);
    sip_store_get(e->store, f->contact, &stored);
    return sip_uri_same(sip_writer_all(&stored), uri);
}

/* The flow that a Contact names: the second for an even reg-id, otherwise the first. */
static size_t flow_of(const struct sip_address *contact, bool *ret_outbound)
{
    struct sip_text param;
    uint32_t id = 0;
    *ret_outbound =
        sip_text_param(contact->params, "reg-id", &param) && sip_text_number(param, &id);
    return *ret_outbound && id % 2 == 0 ? 1 : 0;
}

/* Add one Contact to the update; one without a URI is the star. */
static void add_contact(const struct sip_edge *e, const struct sip_input *in,
                        const struct sip_address *contact, struct update *u)
{
    const struct sip_message *m = in->message;
    const uint32_t seconds = granted_s(e, m, contact);
    bool outbound = false;
    const size_t named = flow_of(contact, &outbound);

    for (size_t i = 0; i < SIP_FLOWS_MAX; i++) {
        const struct sip_flow *f = &e->bindings[in->device.v].flows[i];
        if (f->contact.n == 0 || (outbound && i != named) ||
            (contact->uri.n > 0 && !has_contact(e, f, contact->uri))) {
            continue;
        }
        if (f->call_id == sip_text_hash(e->seed, m->call_id) && m->cseq <= f->cseq) {
            u->refusal = SIP_REFUSAL(500, "CSeq is not above that of the last REGISTER");
        }
        u->ends[i] = seconds == 0;
    }

    /* One path leads to one Contact. The first wins, unless the request names it again. */
    if (u->seconds == 0 ||
        (named == flow_of(&u->contact, &outbound) && sip_uri_same(u->contact.uri, contact->uri))) {
        u->contact = *contact;
        u->seconds = seconds;
    }
}

static bool names_phone(const struct sip_edge *e, const struct sip_address *to,
                        struct device_id phone)
{
    char text[SIP_URI_MAX];
    if (!sip_uri_unescape(to->user, text, sizeof text)) {
        return false;
    }

    text[strcspn(text, "@")] = '\0'; /* as in a login */
    return strcmp(text, topology_sip_user(e->config.topology, phone)) == 0 ||
           (sip_uri_number(to, text) &&
            strcmp(text, topology_device_number(e->config.topology, phone)) == 0);
}

static void read_update(const struct sip_edge *e, const struct sip_input *in, struct update *ret)
{
    const struct sip_message *m = in->message;
    *ret = (struct update){0};

    for (uint32_t i = 0; i < m->contacts.n; i++) {
        struct sip_address contact = {0};
        if (!sip_text_is(m->contacts.values[i], "*")) {
            sip_message_address(m->contacts.values[i], &contact); /* the parser has checked it */
        } else if (m->contacts.n > 1 || granted_s(e, m, &contact) > 0) {
            ret->refusal = SIP_REFUSAL(400, "Contact: * must be alone, with Expires: 0");
        }
        add_contact(e, in, &contact, ret);
    }
}

/* ---- The 200 ---- */

/* Phones look for their own Contact in the 200, byte for byte, and read the expiry there. */
static void write_contact(struct sip_writer *w, const struct sip_address *contact, uint32_t seconds)
{
    sip_writer_add(w, "Contact: <");
    sip_writer_text(w, contact->uri);
    sip_writer_add(w, ">");

    for (struct sip_text rest = contact->params; rest.n > 0;) {
        const struct sip_text param = sip_text_next(&rest, ';');
        if (param.n > 0 && !sip_text_param(param, "expires", NULL)) {
            sip_writer_add(w, ";");
            sip_writer_text(w, param);
        }
    }

    sip_writer_add(w, ";expires=");
    sip_writer_number(w, seconds);
    sip_writer_add(w, "\r\nExpires: ");
    sip_writer_number(w, seconds);
    sip_writer_add(w, "\r\n");
}

/* List the phone's flows at this node. `except` may be NULL. */
static void write_flows(const struct sip_edge *e, struct device_id phone,
                        const struct sip_flow *except, struct sip_writer *w)
{
    for (size_t i = 0; i < SIP_FLOWS_MAX; i++) {
        const struct sip_flow *f = &e->bindings[phone.v].flows[i];
        if (f == except || f->contact.n == 0) {
            continue;
        }

        const int64_t left_s = sip_binding_left_s(e, f);
        if (left_s > 0) {
            sip_writer_add(w, "Contact: <");
            sip_store_get(e->store, f->contact, w);
            sip_writer_format(w, ">;expires=%u\r\n", (unsigned)left_s);
        }
    }
}

/* A REGISTER that binds nothing has no flow to remember it, so a transaction does. */
static struct sip_transaction_id begin_transaction(struct sip_edge *e, const struct sip_input *in,
                                                   struct sip_owner owner)
{
    char tag[SIP_TAG_LEN];
    return sip_transaction_accept(e, in, sip_edge_tag_of(e, in->message, tag), owner);
}

/* A REGISTER without Contact asks for the phone's flows here. Cisco's keepalive to a backup asks
 * only whether the node serves. */
static void answer_question(struct sip_edge *e, const struct sip_input *in)
{
    e->counts[SIP_COUNT_KEEPALIVES]++;
    if (!sip_edge_may_work(e)) {
        sip_transaction_turn_down(e, in, SIP_REFUSAL_NO_LEASE);
        return;
    }

    struct sip_writer w;
    sip_writer_reset(&w);
    if (in->message->contacts.n > 0) {
        write_contact(&w, &in->message->contact, 0);
    } else {
        write_flows(e, in->device, NULL, &w);
    }

    sip_transaction_reply(e, begin_transaction(e, in, (struct sip_owner){0}), 200,
                          &(struct sip_content){.headers = sip_writer_all(&w)});
}

/* ---- Changing the flows ---- */

static void end_flows(struct sip_edge *e, struct device_id phone, const struct update *u,
                      const struct sip_flow *except)
{
    for (size_t i = 0; i < SIP_FLOWS_MAX; i++) {
        struct sip_flow *f = &e->bindings[phone.v].flows[i];
        if (u->ends[i] && f != except) {
            sip_binding_end_flow(e, phone, f);
        }
    }
}

static void unregister(struct sip_edge *e, const struct sip_input *in, const struct update *u)
{
    const struct sip_transaction_id id =
        begin_transaction(e, in, (struct sip_owner){.device = in->device});
    if (id.v == 0) {
        return;
    }
    end_flows(e, in->device, u, NULL);

    struct sip_writer w;
    sip_writer_reset(&w);
    write_flows(e, in->device, NULL, &w);
    sip_transaction_reply(e, id, 200, &(struct sip_content){.headers = sip_writer_all(&w)});
    sip_binding_review(e, in->device);
}

/* Store the headers of the 200, which sip_binding sends when the phone has an owner. */
static bool hold_answer(struct sip_edge *e, const struct sip_input *in,
                        const struct sip_address *contact, struct sip_flow *f)
{
    struct sip_writer *w = &e->writer;
    sip_writer_reset(w);
    sip_edge_echo(e, in, w);
    f->echo_n = (uint16_t)w->n;
    write_contact(w, contact, f->granted_s);
    write_flows(e, in->device, f, w);

    return !w->overflow && sip_store_put(e->store, &f->answer.text, sip_writer_all(w));
}

static void bind_flow(struct sip_edge *e, const struct sip_input *in, const struct update *u,
                      uint64_t request)
{
    const struct instant until = sip_binding_hold_until(e);
    if (instant_reached(e->now, until)) {
        sip_transaction_turn_down(e, in, SIP_REFUSAL_NO_LEASE);
        return;
    }

    bool outbound = false;
    struct sip_flow *f = &e->bindings[in->device.v].flows[flow_of(&u->contact, &outbound)];
    end_flows(e, in->device, u, f);

    const uint64_t call_id = sip_text_hash(e->seed, in->message->call_id);
    f->refresh = sip_edge_same_path(&f->path, &in->path) && f->call_id == call_id &&
                 has_contact(e, f, u->contact.uri);
    f->path = in->path;
    f->outbound = outbound;
    f->request = request;
    f->call_id = call_id;
    f->cseq = in->message->cseq;
    f->granted_s = u->seconds;
    f->answer.until = until;

    if (f->refresh) {
        e->counts[SIP_COUNT_REFRESHES]++;
    } else {
        sip_edge_trace_input(e, in, (struct sip_owner){.device = in->device});
    }

    if (!sip_store_put(e->store, &f->contact, u->contact.uri) ||
        !hold_answer(e, in, &u->contact, f)) {
        e->counts[SIP_COUNT_NO_ROOM]++;
        sip_binding_end_flow(e, in->device, f);
        sip_refusal_reply(e, in, SIP_REFUSAL_NO_ROOM);
    } else {
        sip_binding_registers(e, in->device, f);
    }
    sip_binding_review(e, in->device);
}

/* A retransmission has a nonce that is used up, so it is recognized before the login is checked.
 * It changes nothing. */
static bool absorb_retransmission(struct sip_edge *e, const struct sip_input *in, uint64_t request)
{
    for (size_t i = 0; i < SIP_FLOWS_MAX; i++) {
        const struct sip_flow *f = &e->bindings[in->device.v].flows[i];
        if (f->request != request || !sip_edge_same_path(&f->path, &in->path)) {
            continue;
        }

        if (f->answer.text.n == 0) {
            struct update u;
            read_update(e, in, &u);

            struct sip_writer *w = sip_edge_begin_reply(e, in, 200);
            write_contact(w, &u.contact, f->granted_s);
            write_flows(e, in->device, f, w);
            sip_edge_end_reply(e, &in->path);
        }
        return true;
    }
    return false;
}

void sip_registrar_register(struct sip_edge *e, const struct sip_input *in, struct endpoint source)
{
    const struct sip_message *m = in->message;
    struct sip_login login;
    sip_login_read(e, m, &login);

    const struct sip_input own = {.message = m, .path = in->path, .device = login.phone};
    const uint64_t request = sip_text_hash(e->seed, m->bytes);
    if (device_id_some(login.phone) && absorb_retransmission(e, &own, request)) {
        return;
    }
    if (!sip_login_check(e, in, source, &login)) {
        return;
    }

    struct update u;
    read_update(e, &own, &u);
    if (!names_phone(e, &m->to, login.phone)) {
        sip_transaction_turn_down(e, &own,
                                  SIP_REFUSAL(403, "To does not name the phone that logged in"));
    } else if (m->contacts.n == 0 || sip_text_param(m->contact.params, "cisco-keep-alive", NULL)) {
        answer_question(e, &own);
    } else if (u.refusal.status != 0) {
        sip_transaction_turn_down(e, &own, u.refusal);
    } else if (u.seconds == 0) {
        unregister(e, &own, &u);
    } else {
        bind_flow(e, &own, &u, request);
    }
}
