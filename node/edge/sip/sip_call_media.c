#include "node/edge/sip/sip_call_media.h"

#include "node/edge/sip/sip_body.h"

/* The waits after glare (RFC 3261, section 14.1). */
#define GLARE_SHORT_MS 2000 /* at most, if the device made the Call-ID */
#define GLARE_FROM_MS  2100
#define GLARE_LONG_MS  4000

/* With the codes of RFC 3261, section 20.43. */
static const struct sip_refusal refusals[] = {
    [SIP_SDP_MALFORMED] = {.status = 488, .why = "a stream of the offer has no format"},
    [SIP_SDP_TOO_LONG] = {.status = 488, .why = "the offer has too many streams"},
    [SIP_SDP_NO_AUDIO] = {.status = 488, .why = "the offer has no audio", .code = 304},
    [SIP_SDP_NO_RTP] = {.status = 488, .why = "audio needs RTP/AVP: no SRTP, no AVPF", .code = 302},
    [SIP_SDP_NO_IPV4] = {.status = 488,
                         .why = "audio needs a numeric unicast IPv4 address",
                         .code = 301},
    [SIP_SDP_NO_CODEC] = {.status = 488, .why = "the offer has no codec for voice", .code = 305}};

/* The codecs of both parties, and what follows from them. */
struct choice {
    struct sip_codecs own, far, offer;
    bool shared;
};

static void choose(const struct sip_call *c, struct choice *ret)
{
    sip_codecs_read(c->media.own_codecs, &ret->own);
    sip_codecs_read(c->media.far_codecs, &ret->far);
    ret->shared = sip_codecs_offer(&ret->own, &ret->far, &ret->offer);
}

bool sip_call_media_is_hopeless(const struct sip_call *c)
{
    struct choice choice;
    choose(c, &choice);
    return !choice.shared && !c->media.answer_due &&
           (choice.far.complete || sip_call_established(c));
}

/* ---- What the device describes ---- */

static bool read_body(struct sip_calls *all, const struct sip_message *m, struct sip_sdp *ret)
{
    struct sip_text body = {0};
    if (sip_body_find(m, SIP_SDP_TYPE, &body) != SIP_BODY_FOUND) {
        body.n = 0;
    }
    return sip_sdp_read(body, &all->writer, ret) == SIP_SDP_FOUND;
}

static void take_address(struct sip_call_media *media, struct sip_sdp_stream stream)
{
    if (stream.at.ip != 0 && !endpoint_eq(media->own, stream.at)) {
        media->own = stream.at;
        media->unreported = true;
    }
}

static void take_codecs(struct sip_call_media *media, const struct sip_codecs *codecs)
{
    char text[CODECS_LEN];
    sip_codecs_write(codecs, text);
    if (strcmp(text, media->own_codecs) != 0) {
        strcpy(media->own_codecs, text);
        media->unreported = true;
    }
}

/* Returns false, and changes nothing, if the store is exhausted. */
static bool take_offer(struct sip_calls *all, struct sip_call *c, struct sip_sdp *sdp)
{
    struct sip_call_media *media = &c->media;
    struct sip_stored layout = {0};
    if (!sip_store_put(all->edge->store, &layout, sdp->layout)) {
        return false;
    }

    sip_store_drop(all->edge->store, &media->layout);
    media->layout = layout;
    media->before = sdp->before;
    media->offered = sdp->stream;

    /* A later offer often has only the codec in use. */
    sdp->codecs.complete = c->state == SIP_CALL_CALLING || (media->asks && c->ours.v != 0);
    sdp->codecs.offered = sdp->codecs.pinned = true;
    take_address(media, sdp->stream);
    take_codecs(media, &sdp->codecs);
    return true;
}

static bool fits_far(const struct sip_call *c, const struct sip_codecs *codecs)
{
    struct sip_codecs far;
    sip_codecs_read(c->media.far_codecs, &far);
    sip_codecs_intersect(&far, codecs);
    return sip_codecs_voice(&far) != NULL;
}

struct sip_refusal sip_call_media_offered(struct sip_calls *all, struct sip_call *c,
                                          const struct sip_message *m)
{
    struct sip_text body;
    const enum sip_body_found kind = sip_body_find(m, SIP_SDP_TYPE, &body);
    if (kind == SIP_BODY_NONE) {
        c->media.answer_due = true;
        return SIP_CALL_ACCEPTED;
    }
    if (kind != SIP_BODY_FOUND) {
        return (struct sip_refusal){.status = 415,
                                    .why = "the body has a required part that is no SDP",
                                    .headers = "Accept: " SIP_SDP_TYPE ", multipart/mixed\r\n"};
    }

    struct sip_sdp sdp;
    const enum sip_sdp_found found = sip_sdp_read(body, &all->writer, &sdp);
    if (found != SIP_SDP_FOUND) {
        return refusals[found];
    }
    if (c->media.far.ip != 0 && !fits_far(c, &sdp.codecs)) {
        return (struct sip_refusal){
            .status = 488, .why = "the other party named none of these codecs", .code = 305};
    }
    if (!take_offer(all, c, &sdp)) {
        return SIP_REFUSAL_NO_ROOM;
    }

    c->media.holds = !sdp.stream.receives;
    c->media.asks = false;
    c->media.lessons = 0;
    c->refused = false;
    return SIP_CALL_ACCEPTED;
}

/* Returns false if the answer has no codec of our offer. */
static bool take_answer(struct sip_call *c, const struct sip_codecs *answer)
{
    struct sip_call_media *media = &c->media;
    struct sip_codecs told;
    sip_codecs_read(media->told_codecs, &told);
    sip_codecs_intersect(&told, answer);
    if (sip_codecs_voice(&told) == NULL) {
        return false;
    }

    struct choice choice;
    choose(c, &choice);
    sip_codecs_read(media->told_codecs, &told);
    if (media->lessons < SIP_CALL_MEDIA_LESSONS &&
        sip_codecs_learn(&choice.own, &choice.far, &told, answer)) {
        media->lessons++;
        take_codecs(media, &choice.own);
        choose(c, &choice);
    }

    if (choice.shared && sip_codecs_settled(&told, answer, &choice.offer)) {
        sip_codecs_write(&choice.offer, media->told_codecs);
    }
    return true;
}

bool sip_call_media_answered(struct sip_calls *all, struct sip_call *c, const struct sip_message *m)
{
    struct sip_sdp sdp;
    c->media.answer_due = false;
    if (!read_body(all, m, &sdp) || !take_answer(c, &sdp.codecs)) {
        return false;
    }

    /* An answer that takes no media may only mirror our offer, so it begins no hold. */
    take_address(&c->media, sdp.stream);
    c->media.holds = c->media.holds && !sdp.stream.receives;
    return true;
}

/* ---- What we describe ---- */

/* The stream that fits the state of the leg. Without a far end it is inactive, so that the device
 * does not take the silence for a dead call. */
static struct sip_sdp_stream wanted(const struct sip_call *c)
{
    if (c->media.far.ip == 0) {
        return (struct sip_sdp_stream){.at = c->media.told.at};
    }
    return (struct sip_sdp_stream){c->media.far, .sends = true, .receives = c->leg != LEG_HELD};
}

static struct sip_text write_body(struct sip_calls *all, const struct sip_sdp *sdp,
                                  struct sip_sdp_origin origin)
{
    sip_writer_reset(&all->body);
    sip_sdp_write(sdp, &origin, &all->body);
    return sip_writer_all(&all->body);
}

static struct sip_sdp_origin next_origin(const struct sip_calls *all, struct sip_call *c)
{
    return (struct sip_sdp_origin){all->edge->ip, c->line, ++c->media.version};
}

static struct sip_text describe(struct sip_calls *all, struct sip_call *c, bool answer)
{
    struct sip_call_media *media = &c->media;
    struct choice choice;
    choose(c, &choice);
    sip_codecs_write(&choice.offer, media->told_codecs);
    media->told = wanted(c);
    media->stale = false;

    /* Until the far party has a codec of the offer, the answer takes no media. */
    struct sip_sdp sdp;
    sip_codecs_read(answer && !choice.shared ? media->own_codecs : media->told_codecs, &sdp.codecs);
    sdp.stream = media->told;
    if (answer) {
        sip_codecs_intersect(&sdp.codecs, &choice.own);
        sdp.stream.sends = sdp.stream.sends && media->offered.receives && choice.shared;
        sdp.stream.receives = sdp.stream.receives && media->offered.sends && choice.shared;
    }

    sip_writer_reset(&all->writer);
    sip_store_get(all->edge->store, media->layout, &all->writer);
    sdp.layout = sip_writer_all(&all->writer);
    sdp.before = media->before;
    return write_body(all, &sdp, next_origin(all, c));
}

struct sip_text sip_call_media_idle_answer(struct sip_calls *all, const struct sip_message *ok,
                                           struct sip_sdp_origin origin)
{
    struct sip_sdp sdp;
    (void)read_body(all, ok, &sdp); /* without a usable stream, all are declined */
    sdp.stream = (struct sip_sdp_stream){0};
    return write_body(all, &sdp, origin);
}

void sip_call_media_accept(struct sip_calls *all, struct sip_call *c, struct sip_transaction_id id)
{
    sip_call_reply(all, c, id, 200, describe(all, c, !c->media.answer_due));
}

void sip_call_media_invite(struct sip_calls *all, struct sip_call *c)
{
    struct sip_content offer = {.type = SIP_SDP_TYPE};
    if (!c->media.asks) {
        offer.body = describe(all, c, false);
    }
    c->ours = sip_call_request(all, c, SIP_METHOD_INVITE, &offer);
}

bool sip_call_media_confirmed(struct sip_calls *all, struct sip_call *c,
                              const struct sip_message *ok)
{
    if (!c->media.asks) {
        sip_call_ack(all, c, ok, (struct sip_text){0});
        return sip_call_media_answered(all, c, ok);
    }

    struct sip_sdp sdp;
    const bool usable = read_body(all, ok, &sdp) && take_offer(all, c, &sdp);
    c->media.asks = false;
    if (usable) {
        sip_call_ack(all, c, ok, describe(all, c, true));
        /* A device that was on hold may offer only the direction that it had. */
        c->media.stale = !c->media.offered.sends || !c->media.offered.receives;
    } else {
        sip_call_ack(all, c, ok, sip_call_media_idle_answer(all, ok, next_origin(all, c)));
        sip_call_hang_up(all, c, REASON_BAD_REQUEST);
    }
    return usable;
}

/* ---- In an established call ---- */

static struct sip_refusal take_request(struct sip_calls *all, struct sip_call *c,
                                       const struct sip_message *m)
{
    /* 500 refuses the feature, and unlike 481 it does not make the device end the call. */
    if (c->preserved) {
        c->hold_refused = true;
        return sip_call_refusal(REASON_PRESERVED);
    }
    if (c->ours.v != 0 || c->media.answer_due) {
        return SIP_REFUSAL(491, "an offer of the node is still open");
    }
    return sip_call_media_offered(all, c, m);
}

void sip_call_media_request(struct sip_calls *all, struct sip_call *c, const struct sip_input *in)
{
    const struct sip_message *m = in->message;
    const struct sip_transaction_id id = sip_call_accept(all, c, in);
    if (id.v == 0) {
        return;
    }

    struct sip_text body;
    if (m->method == SIP_METHOD_UPDATE && sip_body_find(m, SIP_SDP_TYPE, &body) == SIP_BODY_NONE) {
        sip_call_reply(all, c, id, 200, (struct sip_text){0});
        return;
    }

    const struct sip_refusal refusal = take_request(all, c, m);
    if (refusal.status != 0) {
        sip_transaction_refuse(all->edge, id, refusal);
        return;
    }

    if (m->method == SIP_METHOD_INVITE) {
        c->theirs = id;
        c->theirs_cseq = m->cseq;
    }
    sip_call_media_accept(all, c, id);
}

/* A device that does not tell all its codecs counts as having only those that it has named. */
static void stop_asking(struct sip_call *c)
{
    if (c->media.asks) {
        struct sip_codecs own;
        sip_codecs_read(c->media.own_codecs, &own);
        own.complete = true;
        take_codecs(&c->media, &own);
    }
    c->media.asks = false;
}

static void try_later(struct sip_calls *all, struct sip_call *c)
{
    const int64_t ms = c->incoming ? rand_between(&all->rand, GLARE_FROM_MS, GLARE_LONG_MS)
                                   : rand_between(&all->rand, 1, GLARE_SHORT_MS);
    c->wait_until = instant_add(all->edge->now, duration_ms(ms));

    c->media.stale = ++c->media.tries < SIP_CALL_MEDIA_TRIES;
    if (!c->media.stale) {
        c->media.tries = 0;
        stop_asking(c);
    }
}

void sip_call_media_response(struct sip_calls *all, struct sip_call *c, const struct sip_message *m)
{
    if (m->status == 491 || m->status == 500) {
        try_later(all, c);
        return;
    }

    /* After any other refusal, the session goes on as it was (RFC 3261, section 14.1). */
    c->media.tries = 0;
    if (m->status < 300) {
        sip_dialog_retarget(&c->dialog, all->edge, m->contact.uri);
        (void)sip_call_media_confirmed(all, c, m); /* without an answer, the old address stays */
    } else if (m->status == 408 || m->status == 481) {
        sip_call_hang_up(all, c, REASON_NO_CALL);
    } else {
        stop_asking(c);
    }
}

/* The CallManager lets a HELD party not hold, so that key waits until the other party is back. */
static void tell_callmanager(struct sip_calls *all, struct sip_call *c)
{
    if (c->leg == LEG_RINGING) {
        sip_call_press(all, c, KEY_ANSWER, "");
    } else if (c->media.holds && c->leg == LEG_CONNECTED && !c->refused) {
        sip_call_press(all, c, KEY_HOLD, "");
    } else if (!c->media.holds && c->leg == LEG_HOLDING && !c->refused) {
        sip_call_press(all, c, KEY_RETRIEVE, "");
    } else if (c->media.unreported) {
        sip_call_press(all, c, KEY_NONE, "");
    }
}

void sip_call_media_advance(struct sip_calls *all, struct sip_call *c)
{
    if (!c->pressed && !c->preserved) {
        tell_callmanager(all, c);
    }

    if (c->ours.v != 0 || c->theirs.v != 0 || c->dialog.cut ||
        !instant_reached(all->edge->now, c->wait_until)) {
        return;
    }

    struct choice choice;
    char codecs[CODECS_LEN];
    choose(c, &choice);
    if (!choice.shared && choice.own.complete && choice.far.complete && c->media.far.ip != 0) {
        sip_call_fail(all, c, REASON_BAD_REQUEST, SIP_CALL_NO_CODEC);
        return;
    }

    /* Without a far end, the codec does not matter. A device that holds learns it as it resumes. */
    sip_codecs_write(&choice.offer, codecs);
    const bool same_codecs = c->media.far.ip == 0 || (c->media.holds && choice.shared) ||
                             strcmp(codecs, c->media.told_codecs) == 0;
    if (!c->media.stale && same_codecs && sip_sdp_same(wanted(c), c->media.told)) {
        /* Our offer has found no shared codec, but the device may have more than it has named. */
        c->media.asks = !choice.shared && !choice.own.complete && c->media.far.ip != 0;
        if (!c->media.asks) {
            return;
        }
    }

    sip_call_media_invite(all, c);
    if (c->ours.v == 0) {
        try_later(all, c);
    }
}
