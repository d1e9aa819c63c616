#include "cluster/judge/check/ledger/surplus.h"

#include "node/base/event_values.h"
#include "node/base/timeouts.h"

/* Cisco's CallDisposition. */
enum { ABANDONED_IN_QUEUE = 2, ABANDONED_RING = 3 };

/* The events of a call, up to and including `e`. */
static struct key_index_row events_up_to(const struct history *h, const struct event *e)
{
    return key_index_before(history_call_events(h, e->call), (size_t)(e - h->events) + 1);
}

/* Whether `e` is the first event of its side for a record. A side may write a record again from the
 * copy that it keeps as standby, and the logger then drops it by its key. */
static bool writes_new_record(const struct history *h, const struct event *e)
{
    if (e->kind != EVENT_TCD_WRITTEN) {
        return false;
    }

    EVENTS_EACH (same, history_record_events(h, event_record_key(e))) {
        if (same->kind == EVENT_TCD_WRITTEN && proc_id_eq(same->proc, e->proc)) {
            return same == e;
        }
    }
    return true;
}

/* ---- A side closes a leg once ---- */

/* Whether the side closed more legs under the record's ICRCallKey, at its device, than it tracked.
 * A standby logs no tracked leg, so what it writes for its peer does not count. */
static bool closed_more_than_tracked(const struct history *h, const struct event *written)
{
    const int64_t call_key = tcd_key_call(event_record_key(written));
    uint32_t tracked = 0;
    uint32_t closed = 0;

    EVENTS_EACH (e, history_call_events(h, written->call)) {
        const bool tracks = e->kind == EVENT_LEG_TRACKED;
        const bool closes = e->kind == EVENT_LEG_PASSED || writes_new_record(h, e);
        if ((tracks || closes) && proc_id_eq(e->proc, written->proc) &&
            device_id_eq(e->device, written->device) &&
            tcd_key_call(event_record_key(e)) == call_key) {
            tracked += tracks;
            closed += closes && tracked > 0;
        }
    }
    return closed > tracked;
}

/* How often a fleet's phone may have been in the call; 0 if no fleet says, as for a SIP phone. A
 * node that takes a call back may have offered it to a phone that never heard of it. */
static uint32_t times_in_call(const struct history *h, struct device_id phone, struct call_id call)
{
    uint32_t joins = 0;
    uint32_t returns = 0;

    EVENTS_EACH (e, history_call_events(h, call)) {
        if (!device_id_eq(e->device, phone)) {
            continue;
        }

        const bool moves_in = e->kind == EVENT_CALL_STATE && call_id_some(event_call_state_left(e));
        joins +=
            history_kind(h, e->proc) == PROC_FLEET && (e->kind == EVENT_CALL_BEGIN || moves_in);
        returns += e->kind == EVENT_CALL_RETURNED;
    }
    return joins > 0 ? joins + returns : 0;
}

/* Whether the other side tracked the record's leg and wrote it too, so that this is a standby's
 * copy. A side that was cut off may have completed the same phone's leg under a key of its own. */
static bool copies_peer(const struct history *h, const struct event *written)
{
    bool tracked = false;
    bool closed = false;

    EVENTS_EACH (e, history_call_events(h, written->call)) {
        const bool tracks = e->kind == EVENT_LEG_TRACKED;
        const bool closes = e->kind == EVENT_TCD_WRITTEN;
        if ((tracks || closes) && !proc_id_eq(e->proc, written->proc) &&
            event_record_key(e) == event_record_key(written)) {
            tracked = tracked || tracks;
            closed = closed || closes;
        }
    }
    return tracked && closed;
}

/* Whether the side has now completed more legs than the phone had, as when it tracked one twice. */
static bool completes_too_many(const struct history *h, const struct event *written)
{
    if (event_tcd_written_partial(written) || copies_peer(h, written)) {
        return false;
    }

    uint32_t complete = 0;
    EVENTS_EACH (e, events_up_to(h, written)) {
        complete += proc_id_eq(e->proc, written->proc) &&
                    device_id_eq(e->device, written->device) && writes_new_record(h, e) &&
                    !event_tcd_written_partial(e);
    }

    const uint32_t legs = times_in_call(h, written->device, written->call);
    return legs > 0 && complete > legs;
}

/* ---- A caller gives up once ---- */

/* Whether the side awaited the ring that the record describes. It awaits one for at least a mesh
 * timeout after it has routed the call. A later ring, as from a node that had hung, may rightly
 * follow the record of the queue. */
static bool awaited_ring(const struct history *h, const struct event *written)
{
    int64_t until = INT64_MIN;
    bool asked = false;

    EVENTS_EACH (e, events_up_to(h, written)) {
        const bool own = proc_id_eq(e->proc, written->proc);
        if (e->kind == EVENT_ROUTE_REQUESTED) {
            asked = own;
            until = INT64_MIN;
        } else if (e->kind == EVENT_ROUTED && asked && device_id_eq(e->device, written->device)) {
            until = e->at.us + timeouts_mesh_us(&h->topology->timers);
        } else if (e->kind == EVENT_LEG_TRACKED && own &&
                   event_record_key(e) == event_record_key(written)) {
            return e->at.us < until;
        }
    }
    return false;
}

static bool says_caller_gave_up(const struct history *h, const struct event *e)
{
    if (!writes_new_record(h, e)) {
        return false;
    }

    const int64_t disposition = event_tcd_written_disposition(e);
    return disposition == ABANDONED_IN_QUEUE ||
           (disposition == ABANDONED_RING && awaited_ring(h, e));
}

static bool gives_up_again(const struct history *h, const struct event *written)
{
    if (!says_caller_gave_up(h, written)) {
        return false;
    }

    EVENTS_EACH (e, events_up_to(h, written)) {
        if (e != written && proc_id_eq(e->proc, written->proc) && says_caller_gave_up(h, e)) {
            return true;
        }
    }
    return false;
}

bool surplus_is(const struct history *h, const struct history_row *row)
{
    /* A trim may have taken some of the events that the rules count. */
    const struct event *first = key_index_first(history_call_events(h, row->call));
    if (first == NULL || history_is_trimmed(h, first->at.us)) {
        return false;
    }

    /* Another pair may have given out the same key, but to a leg at another device. */
    const struct device_id device = topology_number(h->topology, row->instrument);
    EVENTS_EACH (e, history_record_events(h, row->key)) {
        if (device_id_eq(e->device, device) && writes_new_record(h, e) &&
            (closed_more_than_tracked(h, e) || completes_too_many(h, e) || gives_up_again(h, e))) {
            return true;
        }
    }
    return false;
}
