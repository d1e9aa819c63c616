/* The calls of a simulated phone, and what its user does in them. */
#include "cluster/sim/sim_ua_parts.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <inttypes.h>
#include <stdio.h>

#define RING_MAX_MS 60000
#define PICKS_MAX   8 /* tries to draw a SIP phone */

/* -- Requests of the phone. -- */

static void begin_request(struct sim_ua *ua, struct sip_writer *w, enum sip_method method,
                          uint64_t branch, uint32_t cseq)
{
    const struct ua_call *c = &ua->call;
    sim_ua_begin(ua, w, method, c->target, branch);
    sip_writer_format(w, "From: %s\r\nTo: %s\r\nCall-ID: %s\r\nCSeq: %u %s\r\n", c->local,
                      c->remote, c->id, cseq, sip_message_method(method));
}

static void pend(struct sim_ua *ua, struct ua_pending *p, const struct sip_writer *w,
                 enum sip_method method, uint64_t branch)
{
    sim_ua_pend(ua, p, w,
                (struct ua_pending){.path = sim_ua_path(ua, ua->call.server),
                                    .branch = branch,
                                    .method = method,
                                    .until = instant_add(ua->now, duration_ms(UA_TIMEOUT_MS))});
}

static void send_invite(struct sim_ua *ua)
{
    struct ua_call *c = &ua->call;
    const uint64_t branch = rand_next(&ua->rand);
    struct sip_writer w;

    begin_request(ua, &w, SIP_METHOD_INVITE, branch, ++c->cseq);
    if (c->state == UA_CALLING) {
        sim_ua_authorize(ua, &w, c->server, SIP_METHOD_INVITE, c->target);
    }
    sim_ua_end_with_sdp(ua, &w, false);

    c->heard = false;
    pend(ua, &c->offer, &w, SIP_METHOD_INVITE, branch);
}

/* A BYE, a CANCEL, or a REFER to `number`. */
static void send_request(struct sim_ua *ua, enum sip_method method, const char *number)
{
    struct ua_call *c = &ua->call;
    const bool cancels = method == SIP_METHOD_CANCEL;
    const uint64_t branch = cancels ? c->offer.branch : rand_next(&ua->rand);
    struct sip_writer w;

    c->cseq += !cancels;
    begin_request(ua, &w, method, branch, c->cseq);
    if (number != NULL) {
        sim_ua_contact(ua, &w);
        sip_writer_format(&w, "\r\nRefer-To: <sip:%s@rehome>\r\n", number);
    }
    sip_writer_end(&w, NULL, (struct sip_text){0});
    pend(ua, &c->request, &w, method, branch);
}

/* Send an ACK or a BYE that is made from a final response alone, since the call may be gone. */
static void follow_up(struct sim_ua *ua, const struct ua_input *in, enum sip_method method)
{
    const struct sip_message *m = &in->m;
    const bool failed = m->status >= 300;
    char uri[SIP_URI_MAX + 1], branch[UA_WORD_LEN];
    struct sip_writer w;
    if (ua->config.make.vice == SIM_UA_NO_ACK ||
        !sip_text_copy(failed ? m->to.uri : m->contact.uri, uri, sizeof uri) ||
        !sip_text_copy(m->branch, branch, sizeof branch) || m->branch.n < strlen("z9hG4bK")) {
        return;
    }

    sim_ua_begin(ua, &w, method, uri,
                 failed ? strtoull(branch + strlen("z9hG4bK"), NULL, 16) : rand_next(&ua->rand));
    sip_writer_header(&w, "From", m->from.value);
    sip_writer_header(&w, "To", m->to.value);
    sip_writer_header(&w, "Call-ID", m->call_id);
    sip_writer_format(&w, "CSeq: %u %s\r\n", m->cseq + (method == SIP_METHOD_BYE),
                      sip_message_method(method));
    sip_writer_end(&w, NULL, (struct sip_text){0});
    sim_ua_send(ua, &in->path, sip_writer_all(&w));
}

/* -- The person. -- */

/* Between half of `mean` and one and a half times as much, from now. */
static struct instant about(struct sim_ua *ua, struct duration mean)
{
    return sim_ua_after(ua, duration_to_ms(mean) / 2, duration_to_ms(mean) * 3 / 2);
}

void sim_ua_call_plan(struct sim_ua *ua)
{
    /* The phone has an equal share of the site's calls. */
    const uint32_t mps = ua->agents_mps + ua->phones_mps;
    ua->dial_at = INSTANT_NEVER;
    if (mps > 0 && ua->config.make.vice != SIM_UA_ABSENT) {
        ua->dial_at =
            sim_ua_after(ua, 1, 1 + INT64_C(2000000) * ua->config.topology->phones_n / mps);
    }
}

void sim_ua_call_forget(struct sim_ua *ua)
{
    struct ua_call *c = &ua->call;
    c->state = UA_IDLE;
    sim_ua_speak(ua);

    sim_ua_settle(&c->offer);
    sim_ua_settle(&c->request);
    sim_ua_settle(&c->answer);
    free(c->invite);
    *c = (struct ua_call){.act_at = INSTANT_NEVER, .end_at = INSTANT_NEVER};

    ua->idle_since = ua->now;
    sim_ua_call_plan(ua);
}

/* A dialled number, or the number of a phone without an agent; half of those are SIP phones. */
static const char *draw_number(struct sim_ua *ua)
{
    const struct topology *t = ua->config.topology;
    if (t->dialled_n > 0 &&
        rand_below(&ua->rand, ua->agents_mps + ua->phones_mps + 1) < ua->agents_mps) {
        return t->dialled[rand_below(&ua->rand, t->dialled_n)].number;
    }

    const bool sip = sim_ua_one_in(ua, 2);
    const char *number = "0"; /* unknown */
    for (int i = 0; i < PICKS_MAX; i++) {
        const uint32_t index = (uint32_t)rand_below(&ua->rand, t->phones_n);
        if (t->phones[index].agent == 0) {
            number = topology_device_number(t, (struct device_id){index + 1});
        }
        if (t->phones[index].agent == 0 && (!sip || t->phones[index].sip_user != 0)) {
            break;
        }
    }
    return number;
}

static void dial(struct sim_ua *ua)
{
    struct ua_call *c = &ua->call;
    const struct ua_flow *f = ua->flows;
    if (instant_reached(ua->now, f->expires)) {
        f += ua->config.make.flows - 1;
    }
    if (instant_reached(ua->now, f->expires)) {
        sim_ua_call_plan(ua);
        return;
    }

    c->state = UA_CALLING;
    c->server = f->registrar;
    c->tag = rand_next(&ua->rand);
    snprintf(c->id, sizeof c->id, "%" PRIx64, rand_next(&ua->rand));
    snprintf(c->local, sizeof c->local, "<sip:%s@rehome>;tag=%016" PRIx64, ua->user, c->tag);
    const char *number = draw_number(ua);
    snprintf(c->target, sizeof c->target, "sip:%s@rehome", number);
    snprintf(c->remote, sizeof c->remote, "<sip:%s@rehome>", number);

    /* Some give up at about the time of the answer, so that the CANCEL and the 200 cross. */
    const struct topology_traffic *traffic = &ua->config.topology->traffic;
    c->end_at = sim_ua_one_in(ua, 6) ? sim_ua_after(ua, 0, 2 * duration_to_ms(traffic->ring_mean))
                                     : instant_add(ua->now, traffic->patience);
    ua->counts.dialled++;
    send_invite(ua);
}

static void begin_talk(struct sim_ua *ua)
{
    struct ua_call *c = &ua->call;
    const struct duration talk = ua->config.topology->traffic.talk_mean;
    c->state = UA_TALKING;
    c->end_at = about(ua, talk);
    c->act_at = sim_ua_one_in(ua, 2) ? sim_ua_after(ua, 0, duration_to_ms(talk)) : INSTANT_NEVER;

    sim_ua_mishap_plan(ua, (struct duration){2 * talk.us});
    ua->counts.talked++;
    sim_ua_speak(ua);
}

static void send_answer(struct sim_ua *ua, const struct ua_input *in)
{
    struct sip_writer w;
    sim_ua_read_sdp(ua, &in->m);
    sim_ua_echo(&w, in, 200, ua->call.tag);
    sim_ua_end_with_sdp(ua, &w, in->m.body.n > 0);

    sim_ua_pend(ua, &ua->call.answer, &w,
                (struct ua_pending){.path = in->path,
                                    .until = instant_add(ua->now, duration_ms(UA_TIMEOUT_MS))});
}

/* Give the final response to the INVITE that made the phone ring. */
static void stop_ringing(struct sim_ua *ua, uint32_t status)
{
    struct ua_call *c = &ua->call;
    struct ua_input in = {.path = c->invite_path, .server = c->server};
    const enum sip_parsed parsed =
        sip_message_parse((struct sip_text){c->invite, c->invite_n}, &in.m);
    ASSERT(parsed == SIP_PARSED_GOOD);

    if (status == 200) {
        send_answer(ua, &in);
        begin_talk(ua);
    } else {
        sim_ua_reply(ua, &in, status, c->tag);
        sim_ua_call_forget(ua);
    }
}

static void hang_up(struct sim_ua *ua)
{
    struct ua_call *c = &ua->call;
    c->act_at = c->end_at = INSTANT_NEVER;

    if (c->state == UA_RINGING) {
        stop_ringing(ua, 480);
    } else if (c->state == UA_CALLING) {
        c->state = UA_CANCELLING;
        c->end_at = instant_add(ua->now, duration_ms(UA_TIMEOUT_MS));
        if (c->heard) {
            send_request(ua, SIP_METHOD_CANCEL, NULL);
        }
    } else if (c->state == UA_TALKING) {
        c->state = UA_LEAVING;
        sim_ua_speak(ua);
        send_request(ua, SIP_METHOD_BYE, NULL);
    } else {
        sim_ua_call_forget(ua);
    }
}

/* Answer or decline; or hold, resume or transfer. */
static void act(struct sim_ua *ua)
{
    struct ua_call *c = &ua->call;
    c->act_at = INSTANT_NEVER;

    if (c->state == UA_RINGING) {
        stop_ringing(ua, sim_ua_one_in(ua, 12) ? 603 : 200);
    } else if (c->offer.text != NULL || c->answer.text != NULL || c->request.text != NULL) {
        c->act_at = sim_ua_after(ua, 200, 1000);
    } else if (sim_ua_one_in(ua, 3)) {
        ua->counts.referred++;
        send_request(ua, SIP_METHOD_REFER, draw_number(ua));
    } else {
        c->holding = !c->holding;
        if (c->holding) {
            ua->counts.held++;
            c->act_at = sim_ua_after(ua, 0, 2000);
        }
        send_invite(ua);
        sim_ua_speak(ua);
    }
}

struct instant sim_ua_call_deadline(const struct sim_ua *ua)
{
    const struct ua_call *c = &ua->call;
    if (c->state == UA_IDLE) {
        return ua->dial_at;
    }

    const struct instant messages = instant_min(
        sim_ua_due(&c->offer), instant_min(sim_ua_due(&c->request), sim_ua_due(&c->answer)));
    return instant_min(messages, instant_min(c->act_at, c->end_at));
}

void sim_ua_call_tick(struct sim_ua *ua)
{
    struct ua_call *c = &ua->call;
    if (sim_ua_repeat(ua, &c->request)) {
        sim_ua_call_forget(ua);
    }
    if (sim_ua_repeat(ua, &c->offer) || sim_ua_repeat(ua, &c->answer) ||
        instant_reached(ua->now, c->end_at)) {
        hang_up(ua);
    }

    if (instant_reached(ua->now, c->act_at)) {
        act(ua);
    }
    if (c->state == UA_IDLE && instant_reached(ua->now, ua->dial_at)) {
        dial(ua);
    }
}

/* Speech does not pass through the server, so an established call goes on. */
void sim_ua_call_closed(struct sim_ua *ua, uint32_t server)
{
    struct ua_call *c = &ua->call;
    if (c->state == UA_IDLE || c->server != server) {
        return;
    }

    sim_ua_settle(&c->offer);
    sim_ua_settle(&c->request);
    sim_ua_settle(&c->answer);
    if (c->state != UA_TALKING) {
        sim_ua_call_forget(ua);
    }
}

/* -- Responses. -- */

static void on_established(struct sim_ua *ua, const struct sip_message *m)
{
    struct ua_call *c = &ua->call;
    const bool cancelled = c->state == UA_CANCELLING;
    if (!sip_text_copy(m->to.value, c->remote, sizeof c->remote) ||
        !sip_text_copy(m->contact.uri, c->target, sizeof c->target) || m->contact.uri.n == 0 ||
        m->to.tag.n == 0 || m->body.n == 0) {
        sim_ua_complain(ua, "was answered without a tag, a Contact or a description", m);
    }

    begin_talk(ua);
    if (cancelled) {
        hang_up(ua);
    }
}

static void on_offer_answered(struct sim_ua *ua, const struct ua_input *in)
{
    struct ua_call *c = &ua->call;
    const uint32_t status = in->m.status;
    const bool first = c->state == UA_CALLING || c->state == UA_CANCELLING;
    sim_ua_settle(&c->offer);

    if (status < 300) {
        sim_ua_read_sdp(ua, &in->m);
    }
    if (status < 300 && first) {
        on_established(ua, &in->m);
    } else if (c->state == UA_CALLING && sim_ua_challenged(ua, in) &&
               ++c->challenges <= UA_CHALLENGES_MAX) {
        send_invite(ua);
    } else if (first || status == 481) {
        sim_ua_call_forget(ua);
    } else if (status >= 300) {
        c->holding = !c->holding; /* the session stays as it was */
    }
    sim_ua_speak(ua);
}

static void on_progress(struct sim_ua *ua)
{
    struct ua_call *c = &ua->call;
    c->offer.again = INSTANT_NEVER;
    if (c->state == UA_CALLING) {
        c->offer.until = INSTANT_NEVER;
    }
    if (c->state == UA_CANCELLING && !c->heard) {
        send_request(ua, SIP_METHOD_CANCEL, NULL);
    }
    c->heard = true;
}

void sim_ua_call_response(struct sim_ua *ua, const struct ua_input *in)
{
    struct ua_call *c = &ua->call;
    const struct sip_message *m = &in->m;
    if (m->method == SIP_METHOD_INVITE && m->status >= 200) {
        follow_up(ua, in, SIP_METHOD_ACK);
    }

    if (sim_ua_answers(&c->offer, m) && m->status < 200) {
        on_progress(ua);
    } else if (sim_ua_answers(&c->offer, m)) {
        on_offer_answered(ua, in);
    } else if (sim_ua_answers(&c->request, m) && m->status >= 200) {
        sim_ua_settle(&c->request);
        if (m->method == SIP_METHOD_BYE) {
            sim_ua_call_forget(ua);
        }
    } else if (m->method == SIP_METHOD_INVITE && m->status / 100 == 2 &&
               !sip_text_is(m->call_id, c->id)) {
        follow_up(ua, in, SIP_METHOD_BYE);
    }
}

/* -- Requests of the server. -- */

static void ring(struct sim_ua *ua, const struct ua_input *in)
{
    struct ua_call *c = &ua->call;
    const struct sip_message *m = &in->m;
    c->state = UA_RINGING;
    c->server = in->server;
    c->tag = rand_next(&ua->rand);
    c->remote_cseq = m->cseq;
    c->invite = memcpy(memory_bytes(m->bytes.n), m->bytes.at, m->bytes.n);
    c->invite_n = m->bytes.n;
    c->invite_path = in->path;

    snprintf(c->local, sizeof c->local, "%.*s;tag=%016" PRIx64, SIP_TEXT_ARGS(m->to.value), c->tag);
    if (!sip_text_copy(m->call_id, c->id, sizeof c->id) ||
        !sip_text_copy(m->from.value, c->remote, sizeof c->remote) ||
        !sip_text_copy(m->contact.uri, c->target, sizeof c->target) || m->contact.uri.n == 0) {
        sim_ua_complain(ua, "was called without a Contact", m);
    }

    c->end_at = instant_add(ua->now, duration_ms(RING_MAX_MS));
    if (!sim_ua_one_in(ua, 15)) {
        c->act_at = about(ua, ua->config.topology->traffic.ring_mean);
    }
    sim_ua_mishap_plan(ua, (struct duration){10 * ua->config.topology->traffic.ring_mean.us});
    ua->counts.rang++;
    sim_ua_reply(ua, in, 180, c->tag);
}

static void on_new_call(struct sim_ua *ua, const struct ua_input *in)
{
    const uint64_t hash = sip_text_hash(0, in->m.call_id);
    bool repeated = false;
    for (size_t i = 0; i < UA_INVITES_KEPT; i++) {
        repeated = repeated || ua->invites[i] == hash;
    }
    if (!repeated) {
        memmove(ua->invites + 1, ua->invites, sizeof ua->invites - sizeof hash);
        ua->invites[0] = hash;
    }

    if (repeated || ua->call.state != UA_IDLE || sim_ua_one_in(ua, 15)) {
        sim_ua_reply(ua, in, 486, hash);
    } else if (!instant_reached(ua->now, ua->refuses_until)) {
        sim_ua_reply(ua, in, sim_ua_mishap_refusal(ua), hash);
    } else {
        ring(ua, in);
    }
}

static void on_invite(struct sim_ua *ua, const struct ua_input *in)
{
    struct ua_call *c = &ua->call;
    if (c->state == UA_RINGING) {
        sim_ua_reply(ua, in, 180, c->tag);
    } else if (in->m.cseq <= c->remote_cseq && c->remote_cseq != 0) {
        return; /* a retransmission; the answer repeats itself */
    } else if (c->state == UA_LEAVING) {
        sim_ua_reply(ua, in, 481, c->tag);
    } else if (c->offer.text != NULL) {
        sim_ua_reply(ua, in, 491, c->tag);
    } else {
        c->remote_cseq = in->m.cseq;
        send_answer(ua, in);
        sim_ua_speak(ua);
    }
}

/* The transferor hangs up once it hears that the transfer has succeeded. */
static void on_notify(struct sim_ua *ua, const struct sip_message *m)
{
    const struct sip_text success = sip_text_of("SIP/2.0 2");
    if (ua->call.state == UA_TALKING && m->body.n >= success.n &&
        sip_text_eq((struct sip_text){m->body.at, success.n}, success)) {
        hang_up(ua);
    }
}

void sim_ua_call_request(struct sim_ua *ua, const struct ua_input *in)
{
    struct ua_call *c = &ua->call;
    const struct sip_message *m = &in->m;
    const bool ours = c->state != UA_IDLE && sip_text_is(m->call_id, c->id);

    if (m->method == SIP_METHOD_ACK) {
        if (ours && m->cseq == c->remote_cseq && c->answer.text != NULL) {
            sim_ua_settle(&c->answer);
            sim_ua_read_sdp(ua, m);
            sim_ua_speak(ua);
        }
    } else if (m->method == SIP_METHOD_INVITE && ours) {
        on_invite(ua, in);
    } else if (m->method == SIP_METHOD_INVITE && m->to.tag.n == 0) {
        on_new_call(ua, in);
    } else if (!ours) {
        const bool pings = m->method == SIP_METHOD_OPTIONS && m->to.tag.n == 0;
        sim_ua_reply(ua, in, pings ? 200 : 481, ua->boot);
    } else {
        sim_ua_reply(ua, in, 200, c->tag);
    }

    if (ours && m->method == SIP_METHOD_CANCEL && c->state == UA_RINGING) {
        stop_ringing(ua, 487);
    } else if (ours && m->method == SIP_METHOD_BYE) {
        sim_ua_call_forget(ua);
    } else if (ours && m->method == SIP_METHOD_NOTIFY) {
        on_notify(ua, m);
    }
}
