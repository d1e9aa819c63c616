#include "node/edge/sip/sip_call_hooks.h"

#include "node/base/memory.h"
#include "node/edge/sip/sip_call_dial.h"
#include "node/edge/sip/sip_call_flow.h"
#include "node/edge/sip/sip_call_media.h"
#include "node/edge/sip/sip_call_method.h"
#include "node/edge/sip/sip_call_refer.h"
#include "node/edge/sip/sip_call_setup.h"
#include "node/edge/sip/sip_preserved.h"
#include "node/edge/sip/sip_probe.h"
#include "node/edge/sip/sip_trunk.h"

/* ---- What follows from an input ---- */

/* A BYE must not overtake the last NOTIFY, or a 200 (RFC 3261, section 15), and needs a connection.
 * The limit is for an ACK that ends its transaction but does not match the dialog. */
static bool bye_waits(struct sip_calls *all, struct sip_call *c)
{
    const bool notifies = sip_call_refer_advance(all, c);
    return (notifies || c->theirs.v != 0 || c->dialog.cut) &&
           !instant_reached(all->edge->now, c->limit);
}

static void send_bye(struct sip_calls *all, struct sip_call *c)
{
    sip_writer_reset(&all->body);
    if (c->refusal.status != 0) {
        sip_writer_format(&all->body, "Reason: SIP;cause=%u;text=\"%s\"\r\n", c->refusal.status,
                          c->refusal.why);
    }

    const struct sip_content content = {.headers = sip_writer_all(&all->body)};
    (void)sip_call_request(all, c, SIP_METHOD_BYE, &content); /* no call waits for its response */
}

/* End the dialog of a leg that has ended. */
static void clear(struct sip_calls *all, struct sip_call *c)
{
    if (c->state == SIP_CALL_CALLING) {
        sip_call_setup_refuse(all, c);
    } else if (c->state == SIP_CALL_RINGING) {
        sip_call_setup_cancel(all, c);
    } else if (bye_waits(all, c)) {
        sip_call_arm(all, c);
        return;
    } else {
        send_bye(all, c);
    }
    sip_call_free(all, c);
}

/* Call this after every change of a call. It may free the call. Each step may end the leg. */
static void advance(struct sip_calls *all, struct sip_call *c)
{
    if (c->leg != LEG_ENDED && c->state == SIP_CALL_CALLING) {
        sip_call_setup_advance(all, c);
    }
    if (c->leg != LEG_ENDED && c->state == SIP_CALL_TALKING) {
        sip_preserved_share(all->preserved, c);
        (void)sip_call_refer_advance(all, c);
        sip_call_media_advance(all, c);
        sip_call_flow_probe(all, c);
    }

    if (c->leg == LEG_ENDED) {
        clear(all, c);
    } else {
        sip_call_arm(all, c);
    }
}

/* End the call without a BYE, because the device has sent one, or may still be talking. */
static void forget(struct sip_calls *all, struct sip_call *c)
{
    if (c->state == SIP_CALL_TALKING) {
        sip_call_free(all, c);
    } else {
        clear(all, c);
    }
}

/* ---- Requests ---- */

static void outside_dialog(struct sip_calls *all, const struct sip_input *in)
{
    if (in->message->method != SIP_METHOD_INVITE) {
        sip_call_method_outside(all, in);
        return;
    }

    struct sip_call *c = sip_call_setup_dial(all, in);
    if (c != NULL) {
        advance(all, c);
    }
}

static void acknowledged(struct sip_calls *all, struct sip_call *c, const struct sip_input *in)
{
    const struct sip_message *ack = in->message;
    if (c->state != SIP_CALL_TALKING || c->theirs.v == 0 || ack->cseq != c->theirs_cseq) {
        return;
    }

    /* The ACK passes only the proxies that have asked to stay in the dialog. */
    sip_dialog_follow(&c->dialog, &in->path);
    c->theirs.v = 0;
    if (c->media.answer_due && !sip_call_media_answered(all, c, ack)) {
        sip_call_hang_up(all, c, REASON_BAD_REQUEST);
    }
    advance(all, c);
}

static void within_dialog(struct sip_calls *all, struct sip_call *c, const struct sip_input *in)
{
    if (in->message->method == SIP_METHOD_BYE) {
        sip_transaction_reply(all->edge, sip_call_accept(all, c, in), 200, NULL);
        sip_call_refer_flush(all, c);
        sip_call_hang_up(all, c, c->state == SIP_CALL_CALLING ? REASON_ABANDONED : REASON_HUNG_UP);
        forget(all, c);
        return;
    }

    sip_call_method_within(all, c, in);
    advance(all, c);
}

static void on_request(void *self, const struct sip_input *in)
{
    const struct sip_call_hooks *h = self;
    const struct sip_message *m = in->message;
    struct sip_call *c =
        sip_call_of_dialog(h->calls, (struct sip_dialog_id){m->call_id, m->to.tag, m->from.tag});
    sip_trunk_heard(h->trunks, in->device);

    if (m->method == SIP_METHOD_BYE && c == NULL) {
        sip_preserved_bye(h->preserved, m);
    }

    if (m->method == SIP_METHOD_ACK) {
        if (c != NULL) {
            acknowledged(h->calls, c, in);
        }
    } else if (m->to.tag.n == 0) {
        outside_dialog(h->calls, in);
    } else if (c == NULL) {
        sip_call_method_unknown(h->calls, in);
    } else if (sip_dialog_take(&c->dialog, h->edge, in)) {
        within_dialog(h->calls, c, in);
    } else {
        sip_refusal_reply(h->edge, in, SIP_REFUSAL(500, "the CSeq is out of order"));
    }
}

static void on_cancelled(void *self, struct sip_transaction_id invite, struct sip_owner owner)
{
    const struct sip_call_hooks *h = self;
    struct sip_call *c = sip_call_of_line(h->calls, (uint32_t)owner.ref);
    if (c != NULL && c->theirs.v == invite.v) {
        sip_call_refer_flush(h->calls, c);
        sip_call_hang_up(h->calls, c, REASON_ABANDONED);
        advance(h->calls, c);
    }
}

/* ---- Responses ---- */

static void on_response(void *self, struct sip_transaction_id id, struct sip_owner owner,
                        const struct sip_input *in)
{
    const struct sip_call_hooks *h = self;
    const struct sip_message *m = in->message;
    if (id.v == 0) {
        owner.ref &= SIP_CALL_ASKED; /* the 2xx of a second phone belongs to no line */
    }

    if (sip_preserved_owns(owner)) {
        sip_preserved_response(h->preserved, owner, m);
        return;
    }
    if (sip_probe_owns(owner)) {
        sip_probe_response(h->calls->edge, owner);
        return;
    }
    if (sip_trunk_owns(owner)) {
        if (m->status >= 200) {
            sip_trunk_probed(h->trunks, owner, true);
        }
        return;
    }

    struct sip_call *c = sip_call_of_line(h->calls, (uint32_t)owner.ref);
    const bool ours = c != NULL && id.v == c->ours.v;
    if (!ours && m->method == SIP_METHOD_INVITE && m->status / 100 == 2) {
        sip_call_setup_stray(h->calls, id, owner, in);
        return;
    }

    const bool probes = m->method == SIP_METHOD_OPTIONS || m->method == SIP_METHOD_INFO;
    if (ours && c->state == SIP_CALL_RINGING) {
        sip_call_setup_response(h->calls, c, m);
    } else if (c == NULL || m->status < 200) {
        return;
    } else if (ours) {
        sip_call_media_response(h->calls, c, m);
        c->ours.v = 0;
    } else if (id.v == c->refer.notify.v) {
        c->refer.notify.v = 0;
    } else if (probes && !sip_call_flow_probed(h->calls, c, id, m)) {
        sip_call_hang_up(h->calls, c, REASON_HUNG_UP);
        forget(h->calls, c);
        return;
    }
    advance(h->calls, c);
}

static void on_timeout(void *self, struct sip_transaction_id id, struct sip_owner owner)
{
    const struct sip_call_hooks *h = self;
    if (sip_preserved_owns(owner) || sip_probe_owns(owner)) {
        return; /* a silent phone may still be talking */
    }
    if (sip_trunk_owns(owner)) {
        sip_trunk_probed(h->trunks, owner, false);
        return;
    }

    struct sip_call *c = sip_call_of_line(h->calls, (uint32_t)owner.ref);
    if (c == NULL) {
        return;
    }

    if (id.v == c->refer.notify.v) {
        c->refer.notify.v = 0;
    } else if (id.v == c->doubt.v) {
        sip_call_flow_silent(h->calls, c);
    } else if (id.v == c->ours.v || id.v == c->theirs.v) {
        c->ours.v = c->theirs.v = 0;
        sip_call_hang_up(h->calls, c, REASON_TIMEOUT);
    }
    advance(h->calls, c);
}

/* ---- The CallManager ---- */

/* `consult_of` names the held call in a consultation, and the old call of a leg that a transfer has
 * moved. */
static struct sip_call *call_of(struct sip_calls *all, const struct msg_station_call *m)
{
    struct sip_call *c = sip_call_of_line(all, m->line);
    if (c == NULL) {
        c = sip_call_of_leg(all, m->device, m->call);
    }
    if (c != NULL || !call_id_some(m->consult_of)) {
        return c;
    }

    c = sip_call_of_leg(all, m->device, m->consult_of);
    if (m->state == LEG_DIALING) {
        if (c != NULL) {
            c->consult = m->call;
        }
        return sip_call_dial_consulted(all, m->device);
    }
    return c != NULL && !call_id_eq(c->consult, m->call) ? c : NULL;
}

static void leg_changed(struct sip_calls *all, const struct msg_station_call *m)
{
    struct sip_call *c = call_of(all, m);
    if (c != NULL && c->leg != LEG_ENDED) {
        if (!sip_call_dial_retries(all, c, m)) {
            sip_call_show(all, c, m);
        }
        advance(all, c);
    } else if (c == NULL && m->state == LEG_RINGING) {
        sip_call_setup_ring(all, m);
    } else if (m->state != LEG_ENDED) {
        sip_call_decline(all, m->device, m->call);
    }
}

static void key_answered(struct sip_calls *all, const struct msg_station_key_result *m)
{
    const enum reason reason = (enum reason)m->reason;
    if (reason != REASON_NONE && m->key == KEY_TRANSFER) {
        struct sip_call *second = sip_call_dial_consulted(all, m->device);
        if (second != NULL) {
            sip_call_end(all, second, reason);
            advance(all, second);
        }
    }

    struct sip_call *c = sip_call_of_leg(all, m->device, m->call);
    if (c == NULL) {
        return;
    }

    c->pressed = false;
    if (reason != REASON_NONE && m->key == KEY_ANSWER) {
        sip_call_hang_up(all, c, reason);
    } else if (reason != REASON_NONE &&
               (m->key == KEY_TRANSFER_BLIND || m->key == KEY_TRANSFER_COMPLETE)) {
        sip_call_refer_refused(c, reason);
    } else if (reason != REASON_NONE) {
        c->refused = true;
    }
    advance(all, c);
}

static void on_station(void *self, const struct msg *msg)
{
    const struct sip_call_hooks *h = self;
    if (msg->kind == MSG_STATION_CALL) {
        leg_changed(h->calls, &msg->station_call);
    } else {
        key_answered(h->calls, &msg->station_key_result);
    }
}

/* The CallManager has dropped the device's legs, and preserves those of the other parties. */
static void on_lost(void *self, struct device_id device, enum reason)
{
    /* Whatever the reason, another node may serve the device. */
    const struct sip_call_hooks *h = self;
    sip_preserved_moved(h->preserved, device);

    struct sip_call *c = NULL;
    while ((c = sip_call_of_device(h->calls, device, c)) != NULL) {
        sip_call_end(h->calls, c, REASON_NOT_OWNER);
        forget(h->calls, c);
    }
}

static void on_bound(void *self, struct device_id device)
{
    const struct sip_call_hooks *h = self;
    sip_preserved_moved(h->preserved, device);
}

static bool on_busy(const void *self, struct device_id device)
{
    const struct sip_call_hooks *h = self;
    return h->calls->counts[device.v] > 0;
}

/* ---- Peers that move or are gone ---- */

/* Nobody would hear the answer to a call that the trunk is still setting up. */
static void trunk_down(void *self, struct device_id trunk)
{
    const struct sip_call_hooks *h = self;
    struct sip_call *c = NULL;
    while ((c = sip_call_of_device(h->calls, trunk, c)) != NULL) {
        if (c->state == SIP_CALL_CALLING) {
            sip_call_hang_up(h->calls, c, REASON_TIMEOUT);
            advance(h->calls, c);
        }
    }
}

static void on_registered(void *self, struct device_id phone)
{
    const struct sip_call_hooks *h = self;
    struct sip_call *c = NULL;
    while ((c = sip_call_of_device(h->calls, phone, c)) != NULL) {
        sip_call_flow_registered(h->calls, c);
        advance(h->calls, c);
    }
}

static void on_lapsed(void *self, struct device_id phone)
{
    const struct sip_call_hooks *h = self;
    struct sip_call *c = NULL;
    while ((c = sip_call_of_device(h->calls, phone, c)) != NULL) {
        sip_call_flow_lapsed(h->calls, c);
    }
}

static void on_closed(void *self, const struct wire_path *path)
{
    const struct sip_call_hooks *h = self;
    for (uint32_t i = 0; i < h->calls->touched; i++) {
        struct sip_call *c = &h->calls->calls[i];
        if (c->state != SIP_CALL_FREE && c->dialog.path.stream == path->stream) {
            sip_call_flow_closed(h->calls, c);
            advance(h->calls, c);
        }
    }
}

uint32_t sip_call_hooks_hang_up(const struct sip_call_hooks *h, struct instant now,
                                struct device_id phone)
{
    uint32_t n = 0;
    struct sip_call *c = NULL;
    h->edge->now = now;

    while (h->calls != NULL && (c = sip_call_of_device(h->calls, phone, c)) != NULL) {
        n += c->leg != LEG_ENDED;
        sip_call_fail(h->calls, c, REASON_HUNG_UP, SIP_REFUSAL(487, "an operator ended the call"));
        advance(h->calls, c);
    }

    n += h->preserved != NULL && sip_preserved_hang_up(h->preserved, phone);
    return n;
}

/* ---- Time, start and end ---- */

static struct instant on_deadline(const void *self)
{
    const struct sip_call_hooks *h = self;
    return instant_min(alarm_next(&h->calls->alarm),
                       instant_min(h->trunks->round_at, sip_preserved_deadline(h->preserved)));
}

static void on_tick(void *self)
{
    const struct sip_call_hooks *h = self;
    const struct instant now = h->edge->now;
    sip_trunk_tick(h->trunks);
    sip_preserved_tick(h->preserved);

    uint32_t slot = 0;
    while (alarm_due(&h->calls->alarm, now, &slot)) {
        struct sip_call *c = &h->calls->calls[slot];
        if (c->leg != LEG_ENDED && instant_reached(now, c->limit)) {
            sip_call_hang_up(h->calls, c, REASON_TIMEOUT);
            forget(h->calls, c);
        } else {
            advance(h->calls, c);
        }
    }
}

static void on_start(void *self)
{
    struct sip_call_hooks *h = self;
    h->calls = sip_call_table_new(h->edge);
    h->calls->preserved = h->preserved = sip_preserved_new(h->edge);
    h->trunks = memory_new(1, sizeof *h->trunks);
    sip_trunk_start(h->trunks, h->edge, h, trunk_down);
}

static void on_reset(void *self)
{
    sip_call_hooks_deinit(self);
}

struct sip_hooks sip_call_hooks_init(struct sip_call_hooks *h, struct sip_edge *edge)
{
    *h = (struct sip_call_hooks){.edge = edge};
    return (struct sip_hooks){.self = h,
                              .start = on_start,
                              .reset = on_reset,
                              .request = on_request,
                              .cancelled = on_cancelled,
                              .response = on_response,
                              .timeout = on_timeout,
                              .station = on_station,
                              .registered = on_registered,
                              .lapsed = on_lapsed,
                              .bound = on_bound,
                              .lost = on_lost,
                              .busy = on_busy,
                              .closed = on_closed,
                              .deadline = on_deadline,
                              .tick = on_tick};
}

void sip_call_hooks_deinit(struct sip_call_hooks *h)
{
    sip_call_table_free(h->calls);
    free(h->trunks);
    sip_preserved_free(h->preserved);
    h->preserved = NULL;
    h->calls = NULL;
    h->trunks = NULL;
}
