/* How a simulated phone writes its messages, sends them and repeats them (RFC 3261, section 17). */
#include "cluster/sim/sim_ua_parts.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/edge/sip/sip_digest.h"

#include <inttypes.h>
#include <stdio.h>

#define T1_MS  500
#define T2_MS  4000
#define BRANCH "z9hG4bK%016" PRIx64

struct wire_path sim_ua_path(struct sim_ua *ua, uint32_t server)
{
    const struct sim_ua_config *c = &ua->config;
    struct ua_server *s = &ua->servers[server];
    if (c->make.tcp && s->stream == 0) {
        s->stream = c->wire.dial(c->wire_context, ua->port, c->servers[server]);
    }
    return (struct wire_path){s->stream, ua->port, c->servers[server]};
}

/* Change one byte, or cut the message short. Returns its new length. */
static size_t garble(struct sim_ua *ua, char *text, size_t n)
{
    static const char damage[] = {'\0', '\r', '\n', ' ', ':', ';', '<', '"', '9', '%', '\x80'};
    const size_t at = rand_below(&ua->rand, n);
    if (sim_ua_one_in(ua, 5)) {
        return at + 1;
    }

    text[at] = damage[rand_below(&ua->rand, sizeof damage)];
    return n;
}

void sim_ua_send(struct sim_ua *ua, const struct wire_path *path, struct sip_text text)
{
    const struct sim_ua_config *c = &ua->config;
    char copy[SIP_MESSAGE_MAX];
    if (c->make.vice == SIM_UA_DROPS && sim_ua_one_in(ua, 3)) {
        return;
    }

    if (c->make.vice == SIM_UA_GARBLES && sim_ua_one_in(ua, 5)) {
        memcpy(copy, text.at, text.n);
        text = (struct sip_text){copy, garble(ua, copy, text.n)};
    }
    c->wire.send(c->wire_context, path, text.at, text.n);
}

void sim_ua_begin(struct sim_ua *ua, struct sip_writer *w, enum sip_method method, const char *uri,
                  uint64_t branch)
{
    sip_writer_reset(w);
    sip_writer_format(w, "%s %s SIP/2.0\r\n", sip_message_method(method), uri);
    sip_writer_format(w, "Via: SIP/2.0/%s %s;branch=" BRANCH ";rport\r\nMax-Forwards: 70\r\n",
                      ua->config.make.tcp ? "TCP" : "UDP", ua->self, branch);
}

void sim_ua_contact(const struct sim_ua *ua, struct sip_writer *w)
{
    sip_writer_format(w, "Contact: <sip:%s@%s%s>", ua->user, ua->self,
                      ua->config.make.tcp ? ";transport=tcp" : "");
}

void sim_ua_authorize(struct sim_ua *ua, struct sip_writer *w, uint32_t server,
                      enum sip_method method, const char *uri)
{
    struct ua_server *s = &ua->servers[server];
    if (s->nonce[0] == '\0') {
        return;
    }

    char count[sizeof "00000000"], cnonce[sizeof count], response[SIP_DIGEST_LEN];
    snprintf(count, sizeof count, "%08x", ++s->count);
    snprintf(cnonce, sizeof cnonce, "%08x", (uint32_t)rand_next(&ua->rand));
    const struct sip_credentials c = {.user = sip_text_of(ua->user),
                                      .realm = sip_text_of(SIP_REALM),
                                      .nonce = sip_text_of(s->nonce),
                                      .uri = sip_text_of(uri),
                                      .qop = sip_text_of("auth"),
                                      .nc = sip_text_of(count),
                                      .cnonce = sip_text_of(cnonce)};
    const char *secret = ua->config.make.vice == SIM_UA_WRONG_SECRET ? "?" : ua->config.secret;
    sip_digest_response(&c, secret, sip_text_of(sip_message_method(method)), response);

    sip_writer_format(w,
                      "Authorization: Digest username=\"%s\", realm=\"" SIP_REALM "\", "
                      "nonce=\"%s\", uri=\"%s\", response=\"%s\", qop=auth, nc=%s, "
                      "cnonce=\"%s\"\r\n",
                      ua->user, s->nonce, uri, response, count, cnonce);
}

bool sim_ua_challenged(struct sim_ua *ua, const struct ua_input *in)
{
    struct ua_server *s = &ua->servers[in->server];
    struct sip_credentials c;
    if ((in->m.status != 401 && in->m.status != 407) || !sip_message_credentials(&in->m, &c)) {
        return false;
    }

    if (!sip_text_is(c.nonce, s->nonce)) {
        s->count = 0;
    }
    return sip_text_copy(c.nonce, s->nonce, sizeof s->nonce);
}

void sim_ua_echo(struct sip_writer *w, const struct ua_input *in, uint32_t status, uint64_t tag)
{
    char text[sizeof "0123456789abcdef"];
    snprintf(text, sizeof text, "%016" PRIx64, tag);

    sip_writer_reset(w);
    sip_writer_status(w, status);
    sip_writer_echo(w, &in->m, in->path.peer, sip_text_of(text));
}

void sim_ua_reply(struct sim_ua *ua, const struct ua_input *in, uint32_t status, uint64_t tag)
{
    struct sip_writer w;
    sim_ua_echo(&w, in, status, tag);
    if (status == 180) {
        sim_ua_contact(ua, &w);
        sip_writer_add(&w, "\r\n");
    }

    sip_writer_end(&w, NULL, (struct sip_text){0});
    sim_ua_send(ua, &in->path, sip_writer_all(&w));
}

/* -- Messages that wait for an answer. -- */

void sim_ua_pend(struct sim_ua *ua, struct ua_pending *p, const struct sip_writer *w,
                 struct ua_pending what)
{
    ASSERT(!w->overflow);
    sim_ua_settle(p);
    *p = what;
    p->text = memcpy(memory_bytes(w->n), w->bytes, w->n);
    p->n = w->n;
    p->wait = duration_ms(T1_MS);
    p->again = ua->config.make.tcp ? INSTANT_NEVER : instant_add(ua->now, p->wait);

    sim_ua_send(ua, &p->path, sip_writer_all(w));
}

void sim_ua_settle(struct ua_pending *p)
{
    free(p->text);
    p->text = NULL;
}

bool sim_ua_answers(const struct ua_pending *p, const struct sip_message *response)
{
    char branch[UA_WORD_LEN];
    snprintf(branch, sizeof branch, BRANCH, p->branch);
    return p->text != NULL && response->method == p->method &&
           sip_text_is(response->branch, branch);
}

bool sim_ua_repeat(struct sim_ua *ua, struct ua_pending *p)
{
    if (!instant_reached(ua->now, sim_ua_due(p))) {
        return false;
    }
    if (instant_reached(ua->now, p->until)) {
        sim_ua_settle(p);
        return true;
    }

    p->wait.us = min(2 * p->wait.us, duration_ms(T2_MS).us);
    p->again = instant_add(ua->now, p->wait);
    sim_ua_send(ua, &p->path, (struct sip_text){p->text, p->n});
    return false;
}

struct instant sim_ua_due(const struct ua_pending *p)
{
    return p->text != NULL ? instant_min(p->again, p->until) : INSTANT_NEVER;
}
