#include "node/edge/sip/sip_login.h"

#include "node/edge/sip/sip_edge.h"
#include "node/edge/sip/sip_guard.h"
#include "node/edge/sip/sip_stream.h"

/* One text for all causes, so that a stranger cannot find out which users exist. */
#define LOGIN_FAILED "wrong user or secret, or too many tries"

void sip_login_read(const struct sip_edge *e, const struct sip_message *m, struct sip_login *ret)
{
    *ret = (struct sip_login){0};
    ret->given = sip_message_credentials(m, &ret->credentials);

    /* Some phones add their domain to the user, and sipsak adds a bare @. */
    char user[NAME_LEN];
    struct sip_text whole = ret->credentials.user;
    if (ret->given && sip_text_copy(sip_text_cut(&whole, '@'), user, sizeof user)) {
        ret->phone = topology_sip_phone(e->config.topology, user);
    }
}

/* With `stale`, a phone tries its secret again instead of giving up. */
static void begin_challenge(struct sip_edge *e, const struct sip_input *in, bool stale)
{
    char nonce[SIP_NONCE_LEN];
    sip_digest_nonce(e->config.key, sip_edge_serial(e), in->path.peer.ip, nonce);

    struct sip_writer *w = sip_edge_begin_reply(e, in, 401);
    sip_writer_add(w, "WWW-Authenticate: Digest realm=\"" SIP_REALM "\", nonce=\"");
    sip_writer_add(w, nonce);
    sip_writer_add(w, "\", algorithm=MD5, qop=\"auth\"");
    sip_writer_add(w, stale ? ", stale=true\r\n" : "\r\n");
}

static bool is_usable(const struct sip_login *login)
{
    const struct sip_credentials *c = &login->credentials;
    return login->given && c->response.n > 0 &&
           (c->algorithm.n == 0 || sip_text_is_like(c->algorithm, "MD5")) &&
           (c->qop.n == 0 || sip_text_is_like(c->qop, "auth"));
}

static bool is_from_phone(const struct sip_edge *e, const struct sip_message *m)
{
    const struct topology *t = e->config.topology;
    char user[NAME_LEN];
    return sip_uri_unescape(m->from.user, user, sizeof user) &&
           (device_id_some(topology_sip_phone(t, user)) ||
            topology_sip_user(t, topology_number(t, user))[0] != '\0');
}

/* A challenge is a step of every login, and a refusal only for a sender that will not get past it.
 * The response is the same whether or not From names a phone. */
static void ask_for_login(struct sip_edge *e, const struct sip_input *in)
{
    const struct sip_message *m = in->message;
    begin_challenge(e, in, false);
    if (sip_message_header(m, "Authorization").n > 0) {
        sip_refusal_end_reply(e, in,
                              SIP_REFUSAL(401, "log in by MD5 digest, in the realm " SIP_REALM));
        return;
    }
    if (m->method != SIP_METHOD_INVITE) {
        sip_edge_end_reply(e, &in->path);
        return;
    }

    const struct sip_refusal no_trunk = SIP_REFUSAL(401, "no login, and not a trunk of this node");
    if (is_from_phone(e, m)) {
        sip_refusal_write(&e->writer, no_trunk);
        sip_edge_end_reply(e, &in->path);
    } else {
        sip_refusal_end_reply(e, in, no_trunk);
    }
}

static void refuse_login(struct sip_edge *e, const struct sip_input *in,
                         const struct sip_login *login, bool locked)
{
    struct sip_refusal refusal = {.status = 403,
                                  .why = LOGIN_FAILED,
                                  .detail = "wrong secret",
                                  .user = login->credentials.user};
    if (!device_id_some(login->phone)) {
        refusal.detail = "no SIP phone has this user";
    } else if (locked) {
        refusal.detail = "too many failed logins";
    }

    e->counts[SIP_COUNT_FAILED_LOGINS]++;
    sip_refusal_reply(e, in, refusal);
}

static bool knows_secret(const struct sip_edge *e, const struct sip_message *m,
                         const struct sip_login *login)
{
    char secret[SIP_SECRET_LEN] = "";
    if (device_id_some(login->phone) && e->config.secret != NULL) {
        e->config.secret(e->config.secrets, login->phone, secret);
    }

    /* An unknown user takes as long as a wrong secret. */
    const bool matches = sip_digest_matches(&login->credentials, secret, m->method_name);
    return matches && secret[0] != '\0';
}

/* Without qop the digest does not cover a count, so the nonce is good for one request. */
static uint32_t count_of(const struct sip_credentials *c)
{
    uint64_t count = 0;
    if (c->qop.n == 0 || !sip_text_hex(c->nc, &count)) {
        return 1;
    }
    return (uint32_t)count;
}

/* Record a use of a nonce. Returns false if it may have been used with this count before. A new
 * nonce replaces the oldest, so one that is older than all that are kept is refused. */
static bool use_nonce(struct sip_binding *b, uint64_t serial, uint32_t count)
{
    size_t oldest = 0;
    for (size_t i = 0; i < SIP_NONCES_KEPT; i++) {
        if (b->nonces[i] == serial && count <= b->counts[i]) {
            return false;
        }
        if (b->nonces[i] == serial) {
            b->counts[i] = count;
            return true;
        }
        if (b->nonces[i] < b->nonces[oldest]) {
            oldest = i;
        }
    }

    if (serial < b->nonces[oldest]) {
        return false;
    }
    b->nonces[oldest] = serial;
    b->counts[oldest] = count;
    return true;
}

static bool is_fresh(struct sip_edge *e, uint32_t ip, const struct sip_login *login)
{
    uint64_t serial = 0;
    if (!sip_digest_serial(e->config.key, login->credentials.nonce, ip, &serial)) {
        return false;
    }

    /* An earlier start of the service had the same key, but its record of used nonces is gone. */
    const struct duration age = instant_since(e->now, (struct instant){(int64_t)serial});
    return serial > e->first_serial && duration_to_ms(age) < SIP_NONCE_LIFE_S * 1000LL &&
           use_nonce(&e->bindings[login->phone.v], serial, count_of(&login->credentials));
}

static bool in_group(const struct sip_edge *e, struct device_id phone)
{
    const struct topology *t = e->config.topology;
    return topology_rank(t, t->phones[phone.v - 1].group, e->config.self) < GROUP_MEMBERS_MAX;
}

bool sip_login_check(struct sip_edge *e, const struct sip_input *in, struct endpoint source,
                     const struct sip_login *login)
{
    const struct sip_input own = {.message = in->message, .path = in->path, .device = login->phone};
    if (!is_usable(login)) {
        ask_for_login(e, in);
        return false;
    }

    /* Guesses from its own address must not lock out a phone that is registered. */
    const bool may = sip_guard_may_login(e->guard, e->now, source.ip, login->phone) ||
                     sip_binding_has_flow(e, login->phone, &in->path);
    if (!may || !knows_secret(e, in->message, login)) {
        if (may) {
            sip_guard_login_failed(e->guard, e->now, source.ip, login->phone);
        }
        sip_guard_blame(e->guard, e->now, source);
        refuse_login(e, &own, login, !may);
        return false;
    }

    if (!is_fresh(e, source.ip, login)) {
        begin_challenge(e, in, true);
        sip_edge_end_reply(e, &in->path);
        return false;
    }
    if (!in_group(e, login->phone)) {
        sip_transaction_turn_down(e, &own,
                                  SIP_REFUSAL(403, "this node is not in the phone's group"));
        return false;
    }

    sip_guard_trust(e->guard, source);
    sip_stream_trust(e, in->path.stream, login->phone);
    return true;
}
