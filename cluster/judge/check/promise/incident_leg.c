#include "cluster/judge/check/promise/incident_leg.h"

#include "cluster/judge/check/history/consultation.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/promise/incident.h"
#include "node/base/minmax.h"

static struct proc_id server_at_fault(const struct history *h, const struct history_leg *leg)
{
    return history_leg_server(h, leg, history_fault(h)->from);
}

int64_t incident_leg_struck_us(const struct history *h, const struct history_leg *leg)
{
    return incident_struck_us(h, server_at_fault(h, leg));
}

bool incident_leg_was_hit(const struct history *h, const struct history_leg *leg)
{
    const int64_t at = incident_leg_struck_us(h, leg);
    return leg->begin_us < at && (leg->open || leg->end_us > at) &&
           incident_took_callmanager(h, server_at_fault(h, leg));
}

bool incident_leg_outlived(const struct history *h, const struct history_leg *leg)
{
    if (!incident_leg_was_hit(h, leg)) {
        return false;
    }

    const struct history_move *lost = incident_noticed(h, leg->device);
    return leg->preserved ||
           (lost != NULL && leg->answer_us != 0 && leg->end_us > lost->at + TOLERANCE_IN_FLIGHT_US);
}

/* A consultation stays one after the held caller has left, so its begin counts, too. */
static bool was_consulting(const struct history *h, const struct history_leg *leg)
{
    return consultation_leg(h, leg, leg->begin_us, leg->begin_us) != NULL ||
           consultation_leg(h, leg, leg->end_us, leg->end_us) != NULL;
}

static bool is_of_leg(const struct event *e, const struct history_leg *leg)
{
    return call_id_eq(e->call, leg->call) && device_id_eq(e->device, leg->device);
}

bool incident_leg_was_in_transfer(const struct history *h, const struct history_leg *leg)
{
    /* A SIP phone logs no leg, so its transfer would leave no trace here. */
    if (was_consulting(h, leg) || sip_history_in_call(h, leg->call)) {
        return true;
    }

    /* The other party may hear of its own transfer a little later. */
    bool left_alone = false;
    EVENTS_EACH (e, history_call_events(h, leg->call)) {
        if (e->kind == EVENT_CALL_STATE && is_of_leg(e, leg)) {
            left_alone = false;
        } else if (e->kind == EVENT_CALL_END && e->reason == REASON_TRANSFERRED) {
            left_alone = left_alone || e->at.us < leg->end_us + TOLERANCE_IN_FLIGHT_US;
        }
    }
    return left_alone;
}

/* Whether a fleet without a fault played the party, and it used no feature that ends a leg. */
static bool only_talked(const struct history *h, const struct history_leg *leg)
{
    struct device_info device;
    return leg->answer_us != 0 && !leg->transferred && !was_consulting(h, leg) &&
           !topology_driven(h->topology, leg->agent) &&
           topology_device_place(h->topology, leg->device, &device) &&
           !history_disturbed(h, device.fleet, leg->begin_us, leg->end_us);
}

bool incident_leg_ended_early(const struct history *h, const struct history_leg *leg)
{
    /* Simulated people draw their talk time from half of its mean upwards. */
    const int64_t shortest_us = h->topology->traffic.talk_mean.us / 2 - TOLERANCE_IN_FLIGHT_US;
    if (leg->open || leg->end_us - leg->answer_us >= shortest_us) {
        return false;
    }

    /* A fickle caller hangs up at any moment. Whoever was called never does. */
    if (h->topology->traffic.fickle_percent > 0 && !leg->incoming &&
        leg->reason == REASON_HUNG_UP) {
        return false;
    }

    uint32_t parties = 0;
    LEGS_EACH (party, history_call_legs(h, leg->call)) {
        const bool left_before =
            party->end_us < leg->end_us || (party->end_us == leg->end_us && party < leg);
        if (left_before || !only_talked(h, party)) {
            return false;
        }
        parties++;
    }
    return parties == 2 && !sip_history_in_call(h, leg->call);
}

int64_t incident_leg_muted_us(const struct history *h, const struct history_leg *leg)
{
    int64_t streams = 0;
    int64_t stopped_us = leg->end_us;
    EVENTS_EACH (e, history_call_events(h, leg->call)) {
        if (e->kind == EVENT_MEDIA_BEGIN && is_of_leg(e, leg)) {
            streams++;
        } else if (e->kind == EVENT_MEDIA_END && is_of_leg(e, leg)) {
            streams--;
            stopped_us = e->at.us;
        }
    }

    /* A SIP device may stop its media when it likes. */
    if (streams != 0 || sip_history_in_call(h, leg->call)) {
        return 0;
    }
    return max(leg->end_us - stopped_us, INT64_C(0));
}
