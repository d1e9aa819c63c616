#include "node/edge/sip/sip_call_dial.h"

#include "node/edge/sip/sip_call_flow.h"

#define LOOK_MS   20 /* between two looks at the other call */
#define REDIAL_MS 200

struct sip_call *sip_call_dial_other(struct sip_calls *all, const struct sip_call *c,
                                     const struct sip_call *after)
{
    if (all->counts[c->device.v] == 1 || !sip_call_is_phone(all, c)) {
        return NULL;
    }

    struct sip_call *other = sip_call_of_device(all, c->device, after);
    while (other != NULL && (other == c || other->leg == LEG_ENDED)) {
        other = sip_call_of_device(all, c->device, other);
    }
    return other;
}

/* The BYE of a preserved call may have gone to a dead node. */
static void leave_preserved(struct sip_calls *all, struct sip_call *c)
{
    sip_call_hang_up(all, c, REASON_HUNG_UP);
    sip_call_free(all, c);
}

void sip_call_dial_begin(struct sip_calls *all, struct sip_call *c, const struct sip_input *in)
{
    c->dial.step = SIP_CALL_DIAL_WAITS;
    c->dial.until = instant_add(all->edge->now, duration_ms(SIP_CALL_DIAL_WAIT_MS));
    c->media.unreported = false;

    struct sip_call *other = NULL;
    while ((other = sip_call_dial_other(all, c, other)) != NULL) {
        if (other->preserved && !other->media.holds && !other->hold_refused) {
            leave_preserved(all, other);
        } else {
            sip_call_flow_dialled(all, other, in);
        }
    }
}

static void dial(struct sip_calls *all, struct sip_call *c)
{
    struct msg *m = sip_edge_out(all->edge, MSG_STATION_DIAL, c->device.v);
    m->station_dial = (struct msg_station_dial){.device = c->device,
                                                .epoch = sip_binding_epoch(all->edge, c->device),
                                                .line = c->line,
                                                .media_ip = c->media.own.ip,
                                                .media_port = c->media.own.port};
    strcpy(m->station_dial.number, c->dial.number);
    strcpy(m->station_dial.ani, c->dial.ani);
    strcpy(m->station_dial.codecs, c->media.own_codecs);

    c->dial.step = SIP_CALL_DIAL_DONE;
    sip_edge_station(all->edge, m);
}

static bool is_any_doubted(struct sip_calls *all, const struct sip_call *c)
{
    const struct sip_call *other = sip_call_dial_other(all, c, NULL);
    while (other != NULL && other->doubt.v == 0) {
        other = sip_call_dial_other(all, c, other);
    }
    return other != NULL;
}

static void wait_for(const struct sip_calls *all, struct sip_call *c, int64_t ms)
{
    c->wait_until = instant_add(all->edge->now, duration_ms(ms));
}

static void dial_beside(struct sip_calls *all, struct sip_call *c, struct sip_call *other)
{
    const bool late = instant_reached(all->edge->now, c->dial.until);
    const bool holds = other->state == SIP_CALL_TALKING && other->media.holds;

    if (!late && (is_any_doubted(all, c) || (other->pressed && !other->preserved))) {
        wait_for(all, c, LOOK_MS);
    } else if (sip_call_dial_other(all, c, other) != NULL) {
        sip_call_fail(all, c, REASON_BUSY, SIP_REFUSAL(486, "your phone has two calls already"));
    } else if (other->preserved && other->doubt.v != 0) {
        leave_preserved(all, other);
        dial(all, c);
    } else if (other->preserved) {
        sip_call_fail(all, c, REASON_PRESERVED,
                      SIP_REFUSAL(403, "your other call is preserved: hang up first"));
    } else if (!holds) {
        sip_call_fail(all, c, REASON_BUSY, SIP_REFUSAL(486, "your other call is not on hold"));
    } else if (other->leg != LEG_HOLDING || other->pressed) {
        sip_call_fail(all, c, REASON_BUSY, SIP_REFUSAL(486, "your other call cannot be held now"));
    } else {
        c->dial.step = SIP_CALL_DIAL_CONSULTS;
        wait_for(all, c, SIP_TIMEOUT_MS);
        sip_call_consult(all, other, c);
    }
}

void sip_call_dial_advance(struct sip_calls *all, struct sip_call *c)
{
    if (c->dial.step == SIP_CALL_DIAL_DONE || !instant_reached(all->edge->now, c->wait_until)) {
        return;
    }

    struct sip_call *other = sip_call_dial_other(all, c, NULL);
    if (c->dial.step == SIP_CALL_DIAL_CONSULTS) {
        sip_call_hang_up(all, c, REASON_DROPPED_IN_SETUP); /* the owner of the held call is lost */
    } else if (other != NULL) {
        dial_beside(all, c, other);
    } else {
        dial(all, c);
    }
}

bool sip_call_dial_retries(struct sip_calls *all, struct sip_call *c,
                           const struct msg_station_call *m)
{
    if (m->reason != REASON_BUSY || call_id_some(m->call) || !sip_call_is_phone(all, c) ||
        instant_reached(all->edge->now, c->dial.until)) {
        return false;
    }

    c->dial.step = SIP_CALL_DIAL_WAITS;
    wait_for(all, c, REDIAL_MS);
    return true;
}

struct sip_call *sip_call_dial_consulted(struct sip_calls *all, struct device_id phone)
{
    struct sip_call *c = NULL;
    while ((c = sip_call_of_device(all, phone, c)) != NULL) {
        if (c->dial.step == SIP_CALL_DIAL_CONSULTS) {
            c->dial.step = SIP_CALL_DIAL_DONE;
            c->wait_until = (struct instant){0};
            return c;
        }
    }
    return NULL;
}
