#include "node/edge/sip/sip_intake.h"

#include "node/edge/sip/sip_edge.h"
#include "node/edge/sip/sip_guard.h"
#include "node/edge/sip/sip_invite.h"
#include "node/edge/sip/sip_registrar.h"
#include "node/edge/sip/sip_stream.h"

/* ---- The sender ---- */

static uint32_t hash_of(struct endpoint peer)
{
    return lookup_hash_number(peer.ip ^ (uint32_t)peer.port << 16);
}

void sip_intake_start(struct sip_edge *e)
{
    const struct topology *t = e->config.topology;
    for (uint32_t i = 0; i < t->gateways_n; i++) {
        const struct topology_gateway *g = &t->gateways[i];
        if (g->sip.ip != 0 && topology_rank(t, g->group, e->config.self) < GROUP_MEMBERS_MAX) {
            lookup_add(&e->trunks, hash_of(g->sip), i + 1);
            sip_guard_trust(e->guard, g->sip);
        }
    }
}

static struct device_id trunk_at(const struct sip_edge *e, struct endpoint peer)
{
    LOOKUP_EACH (row, &e->trunks, hash_of(peer)) {
        if (endpoint_eq(e->config.topology->gateways[row - 1].sip, peer)) {
            return topology_gateway(e->config.topology, row - 1);
        }
    }
    return (struct device_id){0};
}

/* A request may come from another port than the one on which its sender listens, which Via names.
 * The response to a datagram goes there, and a trunk is known by it. */
static struct sip_input input_of(const struct sip_edge *e, const struct wire_path *path,
                                 const struct sip_message *m)
{
    struct sip_input in = {.message = m, .path = *path, .device = trunk_at(e, path->peer)};
    if (m->status != 0 || m->via_host.n == 0) {
        return in;
    }

    const struct endpoint via = {path->peer.ip, m->via_port != 0 ? m->via_port : SIP_PORT};
    if (path->stream == 0 && !m->rport) {
        in.path.peer = via;
    }
    if (!device_id_some(in.device)) {
        in.device = trunk_at(e, via);
    }
    return in;
}

static bool admit(struct sip_edge *e, const struct wire_path *path, struct sip_text bytes)
{
    if (sip_guard_admit(e->guard, e->now, path->peer, bytes.n)) {
        return true;
    }

    e->counts[SIP_COUNT_FLOODED]++;
    sip_refusal_drop(e, path, "too many messages from this address");
    return false;
}

/* ---- Requests ---- */

/* List the values of all headers with this name, except `known`. Returns false for none. */
static bool list_unknown(const struct sip_message *m, const char *name, const char *known,
                         struct sip_writer *ret)
{
    const struct sip_text wanted = sip_text_of(name);
    sip_writer_reset(ret);

    for (const struct sip_header *h = m->headers; h < m->headers + m->headers_n; h++) {
        for (struct sip_text rest = h->value; rest.n > 0 && sip_text_eq_like(h->name, wanted);) {
            const struct sip_text value = sip_text_next(&rest, ',');
            if (value.n > 0 && !sip_text_is_like(value, known)) {
                sip_writer_add(ret, ret->n > 0 ? ", " : "");
                sip_writer_text(ret, value);
            }
        }
    }
    return ret->n > 0;
}

static bool body_is_read(const struct sip_message *m)
{
    return m->body.n > 0 && (m->method == SIP_METHOD_INVITE || m->method == SIP_METHOD_UPDATE ||
                             m->method == SIP_METHOD_INFO);
}

/* Returns false if the request needs what the edge cannot do, and has been refused. */
static bool inspect(struct sip_edge *e, const struct sip_input *in)
{
    const struct sip_message *m = in->message;
    if (m->target.scheme != SIP_SCHEME_SIP && m->target.scheme != SIP_SCHEME_TEL) {
        sip_refusal_reply(e, in, SIP_REFUSAL(416, "only sip: and tel: URIs are served"));
        return false;
    }

    struct sip_writer unknown;
    if (list_unknown(m, "Require", "outbound", &unknown)) {
        sip_writer_header(sip_edge_begin_reply(e, in, 420), "Unsupported",
                          sip_writer_all(&unknown));
        sip_refusal_end_reply(e, in, SIP_REFUSAL(420, "Require names an unsupported extension"));
        return false;
    }

    if (body_is_read(m) && list_unknown(m, "Content-Encoding", "identity", &unknown)) {
        sip_writer_add(sip_edge_begin_reply(e, in, 415), "Accept-Encoding: identity\r\n");
        sip_refusal_end_reply(e, in, SIP_REFUSAL(415, "Content-Encoding is not supported"));
        return false;
    }
    return true;
}

static void answer_options(struct sip_edge *e, const struct sip_input *in)
{
    e->counts[SIP_COUNT_KEEPALIVES]++;
    if (sip_edge_may_work(e)) {
        sip_edge_reply(e, in, 200, SIP_ALLOW "Accept: application/sdp, multipart/mixed\r\n");
    } else {
        sip_refusal_reply(e, in, SIP_REFUSAL_NO_LEASE);
    }
}

static void take_request(struct sip_edge *e, const struct sip_input *in, struct endpoint source)
{
    const struct sip_message *m = in->message;
    if (m->method == SIP_METHOD_ACK) {
        return; /* for a response without a transaction, such as a 401 */
    }
    if (m->method == SIP_METHOD_CANCEL) {
        if (!sip_invite_cancel(e, in)) {
            sip_refusal_reply(e, in, SIP_REFUSAL(481, "the CANCEL matches no INVITE"));
        }
        return;
    }
    if (!inspect(e, in)) {
        return;
    }

    const bool in_dialog = m->to.tag.n > 0;
    if (m->method == SIP_METHOD_REGISTER) {
        sip_registrar_register(e, in, source);
    } else if (m->method == SIP_METHOD_OPTIONS && !in_dialog) {
        answer_options(e, in);
    } else if (m->method == SIP_METHOD_INVITE && !in_dialog && !device_id_some(in->device)) {
        sip_invite_take(e, in, source);
    } else {
        sip_edge_request(e, in);
    }
}

/* ---- Messages ---- */

void sip_intake_refuse(struct sip_edge *e, const struct wire_path *path, struct sip_text bytes,
                       struct sip_refusal refusal)
{
    if (!admit(e, path, bytes)) {
        return;
    }

    struct sip_message m;
    if (sip_message_parse(bytes, &m) == SIP_PARSED_GARBAGE || m.status != 0 ||
        m.method == SIP_METHOD_ACK) {
        sip_refusal_drop(e, path, refusal.why);
    } else {
        const struct sip_input in = input_of(e, path, &m);
        sip_refusal_reply(e, &in, refusal);
    }
}

bool sip_intake_message(struct sip_edge *e, const struct wire_path *path, struct sip_text bytes)
{
    if (!admit(e, path, bytes)) {
        return false;
    }

    struct sip_message m;
    const enum sip_parsed parsed = sip_message_parse(bytes, &m);
    const struct sip_input in = input_of(e, path, &m);
    if (parsed != SIP_PARSED_GOOD) {
        e->counts[SIP_COUNT_MALFORMED]++;
        sip_guard_blame(e->guard, e->now, path->peer);
        if (parsed == SIP_PARSED_BAD) {
            sip_refusal_reply(e, &in, SIP_REFUSAL(m.flaw_status, m.flaw));
        } else {
            sip_refusal_drop(e, path, m.flaw);
        }
        return true;
    }

    if (device_id_some(in.device)) {
        sip_guard_trust(e->guard, path->peer);
        sip_stream_trust(e, path->stream, in.device);
    }

    if (!sip_transaction_match(e, &in) && m.status == 0) {
        take_request(e, &in, path->peer);
    }
    return true;
}
