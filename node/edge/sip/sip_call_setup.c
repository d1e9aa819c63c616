#include "node/edge/sip/sip_call_setup.h"

#include "node/base/number.h"
#include "node/edge/sip/sip_call_dial.h"
#include "node/edge/sip/sip_call_media.h"
#include "node/edge/sip/sip_uri.h"

/* ---- A device calls ---- */

/* The CallManager would say BUSY, but a trunk must learn that it may try another node. */
static bool is_over_channels(const struct sip_calls *all, struct device_id device)
{
    const struct topology *t = all->edge->config.topology;
    struct device_info info;
    return topology_device_place(t, device, &info) && info.kind == DEVICE_KIND_GATEWAY &&
           all->counts[device.v] > t->gateways[info.index].channels;
}

static struct sip_refusal read_invite(struct sip_calls *all, struct sip_call *c,
                                      const struct sip_input *in)
{
    const struct sip_message *m = in->message;
    if (is_over_channels(all, c->device)) {
        return SIP_REFUSAL(503, "all channels of the trunk are in use here");
    }
    if (!sip_dialog_accept(&c->dialog, all->edge, in)) {
        return SIP_REFUSAL_NO_ROOM;
    }
    if (!sip_uri_number(&m->target, c->dial.number)) {
        return SIP_REFUSAL(404, "the Request-URI names no number");
    }

    /* Only a trunk may name its caller. */
    if (!sip_call_is_phone(all, c)) {
        (void)sip_uri_number(&m->from, c->dial.ani); /* else the caller is anonymous */
    }
    return sip_call_media_offered(all, c, m);
}

struct sip_call *sip_call_setup_dial(struct sip_calls *all, const struct sip_input *in)
{
    struct sip_edge *e = all->edge;
    struct sip_call *c = sip_call_new(all, in->device, SIP_CALL_CALLING);
    if (c == NULL) {
        sip_refusal_reply(e, in, SIP_REFUSAL_NO_ROOM);
        return NULL;
    }

    c->theirs = sip_call_accept(all, c, in);
    c->theirs_cseq = in->message->cseq;
    if (c->theirs.v == 0) {
        sip_call_free(all, c);
        return NULL;
    }

    const struct sip_refusal refusal = read_invite(all, c, in);
    if (refusal.status != 0) {
        sip_transaction_refuse(e, c->theirs, refusal);
        sip_call_free(all, c);
        return NULL;
    }

    sip_transaction_reply(e, c->theirs, 100, NULL);
    c->limit = instant_add(e->now, duration_ms(SIP_CALL_SETUP_MS));
    sip_call_dial_begin(all, c, in);
    return c;
}

void sip_call_setup_advance(struct sip_calls *all, struct sip_call *c)
{
    const struct instant now = all->edge->now;
    if (!call_id_some(c->call)) {
        sip_call_dial_advance(all, c);
        return;
    }
    if (sip_call_media_is_hopeless(c)) {
        sip_call_fail(all, c, REASON_ABANDONED, SIP_CALL_NO_CODEC);
        return;
    }

    if (sip_call_established(c)) {
        c->state = SIP_CALL_TALKING;
        c->wait_until = (struct instant){0};
        c->limit = INSTANT_NEVER;
        sip_call_media_accept(all, c, c->theirs);
        return;
    }

    /* A queue gets 180 too, since phones play no tone for 182. */
    if ((c->leg == LEG_RINGBACK || c->leg == LEG_QUEUED) && instant_reached(now, c->wait_until)) {
        c->wait_until = instant_add(now, duration_ms(SIP_CALL_SETUP_RING_AGAIN_MS));
        sip_call_reply(all, c, c->theirs, 180, (struct sip_text){0});
    }
}

void sip_call_setup_refuse(struct sip_calls *all, const struct sip_call *c)
{
    if (c->refusal.status != 0) {
        sip_transaction_refuse(all->edge, c->theirs, c->refusal);
    } else if (c->reason == REASON_ABANDONED || c->reason == REASON_TRANSFERRED) {
        sip_transaction_reply(all->edge, c->theirs, 487, NULL); /* as the caller has asked */
    } else {
        sip_transaction_refuse(all->edge, c->theirs, sip_call_refusal(c->reason));
    }
}

/* ---- A phone is called ---- */

void sip_call_setup_ring(struct sip_calls *all, const struct msg_station_call *m)
{
    struct sip_call *c = sip_call_new(all, m->device, SIP_CALL_RINGING);
    if (c == NULL) {
        sip_call_decline(all, m->device, m->call);
        return;
    }

    /* The number goes into a header, and a fleet's gateway may give any text. */
    const char *from = number_is_dialable(m->number, false) ? m->number : "";

    sip_call_show(all, c, m);
    if (sip_dialog_open(&c->dialog, all->edge, c->device, from)) {
        sip_call_media_invite(all, c);
    }
    if (c->ours.v == 0) {
        sip_call_hang_up(all, c, REASON_FULL);
        sip_call_free(all, c);
    }
}

/* The phone has none of the codecs that it was offered. A caller who was transferred, or made no
 * offer, may have more, so the phone is asked for its own. Any other caller learns why it fails. */
static void take_codec_refusal(struct sip_calls *all, struct sip_call *c)
{
    struct sip_codecs far;
    sip_codecs_read(c->media.far_codecs, &far);
    if (!far.complete && !c->media.asks) {
        c->media.asks = true;
        c->media.answered_early = false;
        sip_call_media_invite(all, c);
    } else {
        strcpy(c->media.own_codecs, SIP_CODECS_NONE);
        sip_call_press(all, c, KEY_NONE, "");
    }
}

void sip_call_setup_response(struct sip_calls *all, struct sip_call *c, const struct sip_message *m)
{
    struct sip_call_media *media = &c->media;
    if (m->status < 200) {
        if (!media->asks && !media->answered_early && m->body.n > 0) {
            media->answered_early = sip_call_media_answered(all, c, m);
        }
        return;
    }

    if (m->status >= 300) {
        c->ours.v = 0;
        if (m->status == 488 || m->status == 606) {
            take_codec_refusal(all, c);
        }
        if (c->ours.v == 0) {
            sip_call_hang_up(all, c, REASON_HUNG_UP);
        }
        return;
    }

    const bool confirmed = sip_dialog_confirm(&c->dialog, all->edge, m);
    const bool answered = sip_call_media_confirmed(all, c, m) || media->answered_early;
    c->state = SIP_CALL_TALKING;
    c->ours.v = 0;

    /* Otherwise sip_call_media_advance presses ANSWER. */
    if (!confirmed || !answered) {
        sip_call_hang_up(all, c, confirmed ? REASON_BAD_REQUEST : REASON_FULL);
    }
}

static bool begins_dialog(struct sip_calls *all, uint32_t line, const struct sip_message *ok)
{
    const struct sip_call *c = sip_call_of_line(all, line);
    const struct sip_dialog_id id = {ok->call_id, ok->from.tag, ok->to.tag};
    return line == 0 || (c != NULL && !sip_dialog_matches(&c->dialog, id));
}

void sip_call_setup_stray(struct sip_calls *all, struct sip_transaction_id invite,
                          struct sip_owner owner, const struct sip_input *in)
{
    const struct sip_message *ok = in->message;
    struct sip_call stray = {.device = owner.device, .call = owner.call, .ours = invite};
    struct sip_text answer = {0};
    if ((owner.ref & SIP_CALL_ASKED) != 0) {
        answer = sip_call_media_idle_answer(all, ok, (struct sip_sdp_origin){.ip = all->edge->ip});
    }

    if (sip_dialog_adopt(&stray.dialog, all->edge, in)) {
        sip_call_ack(all, &stray, ok, answer);
        if (begins_dialog(all, (uint32_t)owner.ref, ok)) {
            (void)sip_call_request(all, &stray, SIP_METHOD_BYE, NULL); /* no call waits for it */
        }
    }
    sip_dialog_drop(&stray.dialog, all->edge);
}

void sip_call_setup_cancel(struct sip_calls *all, const struct sip_call *c)
{
    struct sip_owner owner = sip_call_owner(c);
    owner.ref &= SIP_CALL_ASKED; /* no call has the line 0 */
    sip_transaction_own(all->edge, c->ours, owner);
    sip_transaction_cancel(all->edge, c->ours);
}
