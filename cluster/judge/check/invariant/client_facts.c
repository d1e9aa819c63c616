#include "cluster/judge/check/invariant/client_facts.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

/* Cisco's numbers, written out again: a judge includes nothing of what it judges. */
enum {
    LOGIN,
    LOGOUT,
    NOT_READY,
    AVAILABLE,
    TALKING,
    WORK_NOT_READY,
    WORK_READY,
    BUSY_OTHER,
    RESERVED,
    UNKNOWN,
    HOLD
};

/* Which side had an agent's state from which before a cut is not known. */
#define ANY_STATE ((1u << CLIENT_FACTS_STATES) - 1)

static const char *const state_names[CLIENT_FACTS_STATES] = {
    "LOGIN",      "LOGOUT",     "NOT_READY", "AVAILABLE", "TALKING", "WORK_NOT_READY",
    "WORK_READY", "BUSY_OTHER", "RESERVED",  "UNKNOWN",   "HOLD"};

static const uint8_t ciscos[AGENT_STATE_COUNT] = {[AGENT_STATE_LOGGED_OFF] = LOGOUT,
                                                  [AGENT_STATE_LOGGED_ON] = LOGIN,
                                                  [AGENT_STATE_NOT_READY] = NOT_READY,
                                                  [AGENT_STATE_READY] = AVAILABLE,
                                                  [AGENT_STATE_TALKING] = TALKING,
                                                  [AGENT_STATE_WORK_NOT_READY] = WORK_NOT_READY,
                                                  [AGENT_STATE_WORK_READY] = WORK_READY,
                                                  [AGENT_STATE_BUSY_OTHER] = BUSY_OTHER,
                                                  [AGENT_STATE_RESERVED] = RESERVED,
                                                  [AGENT_STATE_CALL_INITIATED] = TALKING,
                                                  [AGENT_STATE_HELD] = HOLD,
                                                  [AGENT_STATE_RETRIEVED] = TALKING,
                                                  [AGENT_STATE_TRANSFERRED] = TALKING,
                                                  [AGENT_STATE_CONFERENCED] = TALKING,
                                                  [AGENT_STATE_UNKNOWN] = UNKNOWN};

int64_t client_facts_skew_us(const struct history *h)
{
    return h->exact ? 0 : TOLERANCE_STAMP_SKEW_US;
}

uint32_t client_facts_state(const struct event *e)
{
    const unsigned state = event_agent_state_state(e);
    return state < AGENT_STATE_COUNT ? ciscos[state] : UNKNOWN;
}

const char *client_facts_name(uint32_t state)
{
    return state_names[state < CLIENT_FACTS_STATES ? state : UNKNOWN];
}

static size_t index_of(const struct history *h, const struct event *e)
{
    return (size_t)(e - h->events);
}

size_t client_facts_last(const struct history *h, enum event_kind kind, struct proc_id proc,
                         size_t until)
{
    const struct event *e = history_last(h, kind, proc, until);
    return e != NULL ? index_of(h, e) : 0;
}

/* The events `first` to `end - 1`. */
struct range {
    size_t first, end;
};

/* Add the states that a side traced, from the last one back. Returns true once one is older than
 * `from_us`. */
static bool add_states(const struct history *h, struct proc_id side, struct device_id device,
                       struct range range, int64_t from_us, uint32_t *states)
{
    const struct key_index_row events = history_device_events(h, device);
    EVENTS_EACH_BACK (e, key_index_between(events, range.first, range.end)) {
        if (e->kind == EVENT_AGENT_STATE && proc_id_eq(e->proc, side)) {
            *states |= history_is_trimmed(h, e->at.us) ? ANY_STATE : 1u << client_facts_state(e);
            if (e->at.us < from_us) {
                return true;
            }
        }
    }
    return false;
}

/* Up to when the side surely had all that its peer had, between the event of its copy and
 * `until_us`. */
static int64_t followed_until(const struct history *h, const struct event *copied, int64_t until_us)
{
    const struct proc_id side = copied->proc, peer = copied->peer;
    const struct event *down = connectivity_last_event(h, EVENT_LINK_DOWN, side, peer, LINK_PRIVATE,
                                                       history_from(h, until_us + 1));
    if (down != NULL && down > copied) {
        until_us = down->at.us - event_link_down_silent(down);
    }

    /* A copy that was delayed is older than its event. */
    const int64_t since_us = copied->at.us - TOLERANCE_STATE_COPY_US;
    for (HISTORY_OUTAGES(i, h, since_us, until_us)) {
        const struct history_outage *o = &h->outages[i];
        const bool hinders = (history_is_about(o, side) && connectivity_hinders(h, o, peer)) ||
                             (history_is_about(o, peer) && connectivity_hinders(h, o, side));
        if (hinders && (history_silences(o) || o->from >= copied->at.us)) {
            until_us = max(o->from, copied->at.us - h->topology->timers.live_bound.us);
            break;
        }
    }

    return until_us - (h->exact ? TOLERANCE_STATE_COPY_EXACT_US : TOLERANCE_STATE_COPY_US) -
           history_clock_error_us(h, side, until_us) - history_clock_error_us(h, peer, until_us);
}

/* The states from `from_us` up to the event `until`. */
static uint32_t states_until(const struct history *h, struct client_facts_view view,
                             int64_t from_us, size_t until)
{
    struct proc_id side = view.side;
    size_t before = view.event; /* a later start or copy does not count */
    uint32_t states = 0;

    /* A side has no events for the states that it took from its peer, so the search goes on
     * there. */
    for (;;) {
        const size_t started = client_facts_last(h, EVENT_PROCESS_START, side, before);
        const size_t copied = client_facts_last(h, EVENT_PG_SYNCED, side, before);
        if (add_states(h, side, view.device, (struct range){max(started, copied), until}, from_us,
                       &states)) {
            return states;
        }
        if (history_is_trimmed(h, h->events[max(started, copied)].at.us)) {
            return ANY_STATE;
        }
        if (copied <= started) {
            return states | 1u << LOGOUT;
        }

        /* It followed the peer until it took over, unless a fault parted them earlier. */
        const size_t active = client_facts_last(h, EVENT_PG_ACTIVE, side, before);
        before = max(copied, client_facts_last(h, EVENT_PG_GRANTED, side, before));
        until = max(before, active);

        from_us = min(from_us, followed_until(h, &h->events[copied], h->events[until].at.us));
        side = h->events[copied].peer;

        /* A peer that started again gave it nothing more. */
        const struct event *again = history_next(h, EVENT_PROCESS_START, side, copied);
        if (again != NULL && index_of(h, again) < until) {
            until = index_of(h, again);
            before = min(before, until);
        }
    }
}

uint32_t client_facts_states(const struct history *h, struct client_facts_view view,
                             int64_t from_us, int64_t until_us)
{
    return states_until(h, view, from_us, history_from(h, until_us));
}

uint32_t client_facts_states_at(const struct history *h, struct client_facts_view view)
{
    return states_until(h, view, h->events[view.event].at.us + 1, view.event);
}

bool client_facts_watched(const struct history *h, struct client_facts_view view, int64_t from,
                          int64_t until)
{
    const struct event *active = history_last(h, EVENT_PG_ACTIVE, view.side, view.event);
    return connectivity_watched(h, active, view.device, from, until);
}
