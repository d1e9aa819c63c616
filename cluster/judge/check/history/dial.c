#include "cluster/judge/check/history/dial.h"

#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/revision.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

bool dial_begins(const struct history *h, const struct event *e)
{
    return e->kind == EVENT_CALL_BEGIN && event_call_begin_how(e) == CALL_DIALLED &&
           history_kind(h, e->proc) == PROC_FLEET && !history_is_srst_call(h, e->call);
}

struct dial dial_follow(const struct history *h, const struct event *e)
{
    const size_t place = (size_t)(e - h->events);
    const bool transfers = e->kind == EVENT_KEY_PRESSED;
    const struct key_index_row events = history_call_events(h, e->call);
    struct dial d = {.ring = NULL};

    /* The events of a node, or of another fleet, may come just before the caller's own. */
    EVENTS_EACH (next, key_index_from(events, transfers ? place : 0)) {
        /* After a transfer, the caller is the party that stays. */
        const bool at_caller = device_id_eq(next->device, e->device) != transfers;
        if (next->kind == EVENT_CALL_FORWARDED && d.ring == NULL) {
            d.hops += event_call_forwarded_hops(next) & UINT8_MAX;
        } else if (event_is_ring(next) && d.ring == NULL) {
            d.ring = next;
        } else if (next->kind == EVENT_CALL_END && at_caller && d.end == NULL) {
            d.end = next;
        }
    }

    const struct event *restart = history_next(h, EVENT_PROCESS_START, e->proc, place);
    const struct event *signs[] = {d.ring, d.end, restart};
    d.waited_until = h->end_us;
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        if (signs[i] != NULL) {
            d.waited_until = min(d.waited_until, signs[i]->at.us);
        }
    }
    return d;
}

bool dial_is_served(const struct history *h, const struct dial *dial)
{
    struct agent_info agent;
    return dial->ring != NULL && topology_agent_by_device(h->topology, dial->ring->device, &agent);
}

/* Whether the log has every forward that the call's node followed at `at`. */
static bool logs_forwards(const struct history *h, struct call_id call, int64_t at)
{
    return h->gaps == 0 && revision_holds(h, REVISION_1_3, at) &&
           !outages_unlogged(h, call_id_owner(call), at, at + TOLERANCE_TRANSIT_US);
}

bool dial_may_be_forwarded(const struct history *h, const struct history_leg *caller)
{
    EVENTS_EACH (e, history_call_events(h, caller->call)) {
        if (e->kind == EVENT_CALL_FORWARDED) {
            return true;
        }
    }
    return !logs_forwards(h, caller->call, caller->begin_us);
}

/* The number to which `e` sends its call; NULL if it sends it nowhere. */
static const char *number_sought(const struct history *h, const struct event *e)
{
    if (e->kind == EVENT_ROUTED && event_routed_how(e) == ROUTE_LABEL &&
        device_id_some(e->device)) {
        return topology_device_number(h->topology, e->device);
    }

    const bool dials = e->kind == EVENT_CALL_BEGIN && event_call_begin_how(e) == CALL_DIALLED;
    const bool transfers = e->kind == EVENT_KEY_PRESSED && event_key(e) == KEY_TRANSFER_BLIND;
    return dials || transfers ? e->text : NULL;
}

bool dial_was_forwarded(const struct forwards *forwards, struct call_id call)
{
    const struct history *h = forwards->h;

    EVENTS_EACH (e, history_call_events(h, call)) {
        if (e->kind == EVENT_CALL_FORWARDED) {
            return true;
        }

        const char *number = number_sought(h, e);
        if (number != NULL && forwards_may_apply(forwards, number, e->at.us) &&
            !logs_forwards(h, call, e->at.us)) {
            return true;
        }
    }
    return false;
}

static bool has_left_unnamed(const struct history *h, const struct event *taken)
{
    const int64_t margin_us = 2 * history_clock_margin_us(h);
    const int64_t from = taken->at.us - TOLERANCE_KEY_US - margin_us;
    const struct key_index_row events = history_device_events(h, taken->device);

    EVENTS_EACH (e, history_during(h, events, from, taken->at.us + margin_us)) {
        if (e->kind == EVENT_PERSON_ACTED && event_key(e) == KEY_HANGUP && !call_id_some(e->call)) {
            return true;
        }
    }
    return false;
}

/* The device answers the node's first news of such a call with a hang-up. */
bool dial_was_left_unnamed(const struct history *h, struct call_id call)
{
    EVENTS_EACH (e, history_call_events(h, call)) {
        if (e->kind == EVENT_KEY_TAKEN && event_key(e) == KEY_HANGUP) {
            return has_left_unnamed(h, e);
        }
    }
    return false;
}

const struct topology_dialled *dial_route_point(const struct history *h, const char *number)
{
    struct device_info info;
    if (!topology_device_place(h->topology, topology_number(h->topology, number), &info) ||
        info.kind != DEVICE_KIND_ROUTE_POINT) {
        return NULL;
    }
    return &h->topology->dialled[info.index];
}
