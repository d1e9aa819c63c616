#include "cluster/judge/check/history/sip_history.h"

#include "cluster/judge/check/history/disturbance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

bool sip_history_is(const struct history *h, struct device_id device)
{
    struct device_info info;
    return h->topology->sip_n > 0 && topology_device_place(h->topology, device, &info) && info.sip;
}

bool sip_history_in_call(const struct history *h, struct call_id call)
{
    if (h->topology->sip_n == 0 || !call_id_some(call)) {
        return false;
    }

    EVENTS_EACH (e, history_call_events(h, call)) {
        const bool hears =
            e->kind == EVENT_MEDIA_BEGIN && sip_history_is(h, event_media_begin_with(e));
        if ((hears || sip_history_is(h, e->device))) {
            return true;
        }
    }
    return false;
}

bool sip_history_transferred(const struct history *h, struct call_id call)
{
    if (h->topology->sip_n == 0) {
        return false;
    }

    EVENTS_EACH (e, history_call_events(h, call)) {
        if (e->kind == EVENT_KEY_TAKEN && event_key_taken_key(e) == KEY_TRANSFER_BLIND &&
            sip_history_is(h, e->device)) {
            return true;
        }
    }
    return false;
}

uint64_t sip_history_servers(const struct history *h, struct call_id call)
{
    if (h->topology->sip_n == 0) {
        return 0;
    }

    uint64_t nodes = 0;
    EVENTS_EACH (e, history_call_events(h, call)) {
        const bool of_leg = e->kind == EVENT_CALL_BEGIN || e->kind == EVENT_CALL_STATE;
        if (of_leg && sip_history_is(h, e->device)) {
            nodes |= proc_set_of(e->proc);
        }
    }
    return nodes;
}

/* A leg of a SIP device, as its node logged it. A time is 0 if that did not happen. */
struct sip_leg {
    struct call_id call; /* its last */
    int64_t answer_us;
    int64_t preserved_us; /* it lost its own CallManager, or that of the other party, in a talk */
    uint32_t refused, features; /* keys that its node refused, and took, after preserved_us */
};

/* When a fault next ended the CallManager that logged the event; FOREVER if none did. */
static int64_t next_death_us(const struct history *h, const struct event *e)
{
    const struct history_outage *death =
        disturbance_next(h, proc_set_of(e->proc),
                         DISTURBANCE_CALLMANAGER_DEAD | DISTURBANCE_IF_FAULT, e->at.us, h->end_us);
    return death != NULL ? death->from : HISTORY_FOREVER;
}

uint32_t sip_history_trunk_calls(const struct history *h, int64_t at)
{
    int64_t calls = 0;
    for (uint32_t g = 0; g < h->topology->gateways_n; g++) {
        const struct device_id trunk = topology_gateway(h->topology, g);
        if (!sip_history_is(h, trunk)) {
            continue;
        }

        EVENTS_EACH (e, history_until(h, history_device_events(h, trunk), at)) {
            const bool counts = e->kind == EVENT_CALL_BEGIN || e->kind == EVENT_CALL_END;

            /* The calls of a node that has died since have ended without an event. */
            if (counts && next_death_us(h, e) > at) {
                calls += e->kind == EVENT_CALL_BEGIN ? 1 : -1;
            }
        }
    }
    return (uint32_t)max(calls, INT64_C(0));
}

static void take_leg_event(struct sip_leg *leg, const struct event *e)
{
    if (leg->preserved_us != 0) {
        leg->refused += e->kind == EVENT_KEY_REFUSED && e->reason == REASON_PRESERVED;
        leg->features += e->kind == EVENT_KEY_TAKEN && event_key_taken_key(e) != KEY_HANGUP;
    } else if (e->kind == EVENT_CALL_PRESERVED) {
        leg->preserved_us = e->at.us;
    } else if (e->kind == EVENT_CALL_STATE && leg->answer_us == 0) {
        leg->answer_us = e->at.us;
    }
}

/* Whether a party that had talked was dropped, as in a call with an open consultation. */
static bool is_talk_dropped(const struct history *h, struct call_id call)
{
    EVENTS_EACH (e, history_call_events(h, call)) {
        if (e->kind == EVENT_CALL_END && e->reason == REASON_DROPPED_IN_SETUP &&
            event_call_end_talked(e) > 0) {
            return true;
        }
    }
    return false;
}

static struct sip_leg leg_of(const struct history *h, const struct event *begin)
{
    const struct key_index_row events =
        key_index_from(history_device_events(h, begin->device), (size_t)(begin - h->events));
    const int64_t death_us = next_death_us(h, begin);
    struct sip_leg leg = {.call = begin->call};

    EVENTS_EACH (e, history_until(h, events, death_us)) {
        const bool moves =
            e->kind == EVENT_CALL_STATE && call_id_eq(event_call_state_left(e), leg.call);
        if (!proc_id_eq(e->proc, begin->proc) || !(moves || call_id_eq(e->call, leg.call))) {
            continue;
        }

        leg.call = e->call;
        take_leg_event(&leg, e);
        if (e->kind == EVENT_CALL_END) {
            return leg;
        }
    }

    /* A dead node logs nothing, and sends no BYE. */
    if (death_us != HISTORY_FOREVER && leg.preserved_us == 0 && leg.answer_us != 0 &&
        !is_talk_dropped(h, leg.call)) {
        leg.preserved_us = death_us;
    }
    return leg;
}

static bool is_counted(const struct history *h, int64_t from_us, int64_t at_us)
{
    return at_us != 0 && at_us >= from_us && history_covers(h, at_us);
}

struct sip_history_legs sip_history_legs(const struct history *h, int64_t from_us)
{
    struct sip_history_legs sum = {0};
    for (size_t i = 0; i < h->events_n && h->topology->sip_n > 0; i++) {
        const struct event *e = &h->events[i];
        if (e->kind != EVENT_CALL_BEGIN || !sip_history_is(h, e->device)) {
            continue;
        }

        const struct sip_leg leg = leg_of(h, e);
        sum.talks += is_counted(h, from_us, leg.answer_us);
        sum.preserved += is_counted(h, from_us, leg.preserved_us);
        sum.refused += leg.refused;
        sum.features += leg.features;
    }
    return sum;
}

/* The first report since `at` that gives the device an owner under an epoch above `epoch`. */
static const struct event *next_owner(const struct history *h, struct device_id device,
                                      uint32_t epoch, int64_t at)
{
    uint32_t i = history_owner_since(h, device, at);
    const struct event *e = history_owner_change(h, device, i);
    while (e != NULL && (e->epoch <= epoch || !proc_id_some(e->peer))) {
        e = history_owner_change(h, device, ++i);
    }
    return e;
}

void sip_history_count(const struct history *h, const struct history_outage *outage,
                       struct sip_history_moves *sum)
{
    for (struct device_id id = {1}; id.v <= h->topology->phones_n; id.v++) {
        const struct history_owned *owned =
            sip_history_is(h, id) ? history_owned(h, id, outage->from - 1) : NULL;
        if (owned == NULL || !proc_id_eq(owned->owner, outage->proc)) {
            continue;
        }

        const struct event *next = next_owner(h, id, owned->epoch, outage->from);
        if (next == NULL && outage->until != HISTORY_FOREVER &&
            proc_id_eq(history_owner(h, id, h->end_us), outage->proc)) {
            continue; /* the outage was too short to cost it its owner */
        }

        sum->lost++;
        if (next != NULL) {
            sum->back++;
            sum->slowest_us = max(sum->slowest_us, next->at.us - outage->from);
        }
    }
}
