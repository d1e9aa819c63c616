/* Damage that loses a caller to an agent who cannot answer. */
#include "tests/unit/cluster/chaos/random/damage.h"

#include "node/base/event_values.h"
#include "node/base/rona.h"

/* The caller's leg ends where it returned to the queue. */
static bool caller_lost(struct damaged *d, const struct event *returned)
{
    const struct history *h = d->sound;
    const struct event *ring = damage_last(h, returned, returned->device, EVENT_CALL_BEGIN);
    const struct event *end = NULL;
    if (ring == NULL || !call_id_eq(ring->call, returned->call) ||
        (returned->reason != REASON_HUNG_UP && returned->reason != REASON_NO_ANSWER) ||
        history_disturbed(h, returned->proc, ring->at.us, returned->at.us + 1000000) ||
        history_disturbed(h, ring->proc, ring->at.us, returned->at.us + 1000000)) {
        return false;
    }

    for (const struct event *e = returned; e < h->events + h->events_n; e++) {
        const bool ends = e->kind == EVENT_CALL_END && call_id_eq(e->call, returned->call);
        if (ends && !device_id_eq(e->device, returned->device)) {
            end = e;
        }
    }
    if (end == NULL) {
        return false;
    }

    /* The call's records stay in the database, so the events of their way must stay too. */
    damaged_drop(d, returned);
    for (const struct event *e = returned; e < h->events + h->events_n; e++) {
        const bool of_record = e->kind == EVENT_LEG_TRACKED || e->kind == EVENT_LEG_PASSED ||
                               e->kind == EVENT_TCD_WRITTEN || e->kind == EVENT_TCD_STORED;
        if (call_id_eq(e->call, returned->call) && e->at.us > returned->at.us && !of_record) {
            damaged_drop(d, e);
        }
    }

    struct event *e = damaged_add(d, EVENT_CALL_END, end->proc, returned->at.us + 1);
    e->device = end->device;
    e->call = end->call;
    e->reason = returned->reason;
    return true;
}

static bool stays_ready(struct damaged *d, const struct event *returned)
{
    const struct history *h = d->sound;
    const struct event *ring = damage_last(h, returned, returned->device, EVENT_CALL_BEGIN);
    const struct event *before = damage_last(h, returned, returned->device, EVENT_AGENT_STATE);
    const struct event *state = damage_next(h, returned, returned->device, EVENT_AGENT_STATE);
    if (ring == NULL || before == NULL || state == NULL ||
        !call_id_eq(ring->call, returned->call) || !proc_id_eq(before->proc, state->proc) ||
        event_agent_state_code(state) != RONA_CODE) {
        return false;
    }

    damaged_event(d, state)->value2 = AGENT_STATE_READY;
    return true;
}

static bool rings_in_talk(struct damaged *d, const struct event *awaited)
{
    const struct history *h = d->sound;
    const struct event *shared = damage_last(h, awaited, awaited->device, EVENT_TALK_SHARED);
    const struct event *over =
        shared != NULL ? damage_next(h, shared, shared->device, EVENT_TALK_OVER) : NULL;
    if (over == NULL || over->at.us <= awaited->at.us + 1 || shared->value != awaited->value) {
        return false;
    }

    /* The phone's next node must have heard of the call. */
    if (!history_healthy(h, awaited->proc, shared->at.us, awaited->at.us) ||
        history_disturbed(h, shared->proc, shared->at.us, shared->at.us + 1000000)) {
        return false;
    }

    struct event *e = damaged_add(d, EVENT_CALL_BEGIN, awaited->proc, awaited->at.us + 1);
    e->device = awaited->device;
    e->call.v = awaited->call.v + 1000000;
    e->value = CALL_RANG;
    return true;
}

const struct damage damage_agents[] = {
    {"AGT-2", "a caller is lost to a phone that takes no call", EVENT_CALL_RETURNED, caller_lost,
     NULL},
    {"AGT-2", "an agent who took no call stays ready", EVENT_CALL_RETURNED, stays_ready, NULL},
    {"AGT-2", "a SIP phone rings in its preserved call", EVENT_TALK_AWAITED, rings_in_talk, NULL},
    {0},
};
