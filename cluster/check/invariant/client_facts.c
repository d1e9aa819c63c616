#include "cluster/check/invariant/client_facts.h"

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
    return h->exact ? 0 : CLIENT_FACTS_SKEW_US;
}

uint32_t client_facts_state(const struct event *e)
{
    return (uint64_t)e->value2 < AGENT_STATE_COUNT ? ciscos[e->value2] : UNKNOWN;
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
    const struct key_index_row row = key_index_of(&h->index.by_device, device.v);
    for (uint32_t i = key_index_before(row, range.end); i > 0 && row.at[i - 1] >= range.first;
         i--) {
        const struct event *e = &h->events[row.at[i - 1]];
        if (e->kind == EVENT_AGENT_STATE && proc_id_eq(e->proc, side) &&
            device_id_eq(e->device, device)) {
            *states |= history_is_trimmed(h, e->at.us) ? ANY_STATE : 1u << client_facts_state(e);
            if (e->at.us < from_us) {
                return true;
            }
        }
    }
    return false;
}

uint32_t client_facts_states(const struct history *h, struct client_facts_view view,
                             int64_t from_us, int64_t until_us)
{
    struct proc_id side = view.side;
    size_t until = history_from(h, until_us);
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

        const int64_t copied_us = h->events[copied].at.us, active_us = h->events[until].at.us;
        const int64_t parted_us =
            history_disturbed(h, side, copied_us, active_us) ? copied_us : active_us;

        from_us = min(from_us, parted_us - h->topology->timers.live_bound.us);
        side = h->events[copied].peer;

        /* A peer that started again gave it nothing more. */
        const struct event *again = history_next(h, EVENT_PROCESS_START, side, copied);
        if (again != NULL && index_of(h, again) < until) {
            until = index_of(h, again);
            before = min(before, until);
            from_us = min(from_us, copied_us);
        }
    }
}

/* TCP resends what a fault dropped only at its next retransmission, which may be long after the
 * heal. So a link can stay silent until its heartbeats time out. */
static bool may_be_stalled(const struct history *h, struct proc_id proc, int64_t timeout_us,
                           int64_t at_us)
{
    for (HISTORY_OUTAGES(i, h, at_us - timeout_us, at_us)) {
        const struct history_outage *o = &h->outages[i];
        const bool drops =
            history_hits_network(o) || o->fault == FAULT_UNPLUG || o->fault == FAULT_POWER;
        if (drops && o->from <= at_us && at_us - timeout_us < o->until &&
            (!proc_id_some(o->proc) || proc_id_eq(o->proc, proc))) {
            return true;
        }
    }
    return false;
}

/* After a hang, a side holds its inputs until a controller says whether it was replaced. */
static bool may_be_unsure(const struct history *h, const struct event *active, int64_t from)
{
    int64_t woke_us = INT64_MIN;
    for (HISTORY_OUTAGES(i, h, active->at.us, from)) {
        const struct history_outage *o = &h->outages[i];
        if (o->fault == FAULT_HANG && proc_id_eq(o->proc, active->proc) &&
            active->at.us < o->until && o->until <= from) {
            woke_us = max(woke_us, o->until);
        }
    }

    for (struct proc_id p = {1}; woke_us != INT64_MIN && p.v <= h->topology->procs_n; p.v++) {
        if (history_kind(h, p) == PROC_ICM && history_disturbed(h, p, woke_us, woke_us) &&
            history_disturbed(h, p, from, from)) {
            return true;
        }
    }
    return false;
}

bool client_facts_watched(const struct history *h, struct client_facts_view view, int64_t from,
                          int64_t until)
{
    const struct event *active = history_last(h, EVENT_PG_ACTIVE, view.side, view.event);
    const struct proc_id way[] = {
        h->topology->phones[view.device.v - 1].fleet, history_server(h, view.device, from),
        topology_proc_of(h->topology, view.side)->ctimanager_node, view.side};

    const struct topology_timers *t = &h->topology->timers;
    const int64_t station_us = t->phone_keepalive.us * t->phone_misses;
    const int64_t jtapi_us = t->jtapi_heartbeat.us * t->cti_misses;
    const int64_t timeouts_us[] = {station_us, station_us, jtapi_us, jtapi_us};

    for (size_t i = 0; i < sizeof way / sizeof way[0]; i++) {
        if (!proc_id_some(way[i]) || history_troubled(h, way[i], from, until) ||
            may_be_stalled(h, way[i], timeouts_us[i], from)) {
            return false;
        }
    }

    /* A phone may not have noticed yet that the registry took it from its node. */
    if (!proc_id_eq(history_owner(h, view.device, from), way[1]) ||
        !proc_id_eq(history_owner(h, view.device, until), way[1])) {
        return false;
    }
    return active != NULL && active->at.us < from && !may_be_unsure(h, active, from) &&
           history_moves(h, view.device, from) == history_moves(h, view.device, until);
}
