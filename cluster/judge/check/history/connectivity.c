#include "cluster/judge/check/history/connectivity.h"

#include "cluster/judge/check/history/disturbance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <string.h>

/* -- Faults. -- */

/* Only the two sides of a PG or of the controller share a private network. */
static bool are_a_pair(const struct history *h, struct proc_id a, struct proc_id b)
{
    const enum proc_kind kind = history_kind(h, a);
    return kind == history_kind(h, b) && (kind == PROC_PG || kind == PROC_ICM);
}

bool connectivity_hinders(const struct history *h, const struct history_outage *outage,
                          struct proc_id peer)
{
    const bool pair = are_a_pair(h, outage->proc, peer);
    if (outage->fault == FAULT_CLOCK || (outage->net == FAULT_NET_PRIVATE && !pair)) {
        return false;
    }

    /* Only controller sides also test each other over the visible network. */
    if (outage->net == FAULT_NET_VISIBLE && pair && history_kind(h, peer) == PROC_PG) {
        return false;
    }
    return outage->beyond == 0 || proc_set_has(outage->beyond, peer);
}

bool connectivity_hindered(const struct history *h, struct proc_id proc, struct proc_id peer,
                           int64_t from, int64_t until)
{
    return disturbance_towards(h, proc, peer, DISTURBANCE_ANY, from, until) != NULL;
}

bool connectivity_node_sound(const struct history *h, struct proc_id node, int64_t from,
                             int64_t until)
{
    if (history_healthy(h, node, from, until)) {
        return true;
    }

    for (struct proc_id peer = {1}; peer.v <= h->topology->procs_n; peer.v++) {
        const enum proc_kind kind = history_kind(h, peer);
        if ((kind == PROC_NODE || kind == PROC_FLEET) &&
            connectivity_hindered(h, node, peer, from - h->topology->timers.live_bound.us, until)) {
            return false;
        }
    }
    return true;
}

/* -- Links. -- */

const struct event *connectivity_last_event(const struct history *h, enum event_kind kind,
                                            struct proc_id proc, struct proc_id peer,
                                            enum link link, size_t end)
{
    const struct event *e = history_last(h, kind, proc, end);
    while (e != NULL && (!proc_id_eq(e->peer, peer) || strcmp(e->text, msg_link_name(link)) != 0)) {
        e = history_last(h, kind, proc, (size_t)(e - h->events));
    }
    return e;
}

/* Whether `proc` logged its link as down or stalled at some time in from..until. TCP resends what a
 * fault dropped only at its next retransmission, so a stall may outlast the heal by far. */
static bool was_blocked(const struct history *h, struct proc_id proc, struct proc_id peer,
                        enum link link, int64_t from, int64_t until)
{
    const size_t end = history_from(h, until + 1);
    const struct event *start = history_last(h, EVENT_PROCESS_START, proc, end);
    const struct event *up = connectivity_last_event(h, EVENT_LINK_UP, proc, peer, link, end);
    const struct event *down = connectivity_last_event(h, EVENT_LINK_DOWN, proc, peer, link, end);
    if (up == NULL) {
        return down != NULL; /* only one end may log a link, and a trim may have taken the event */
    }
    if (up->at.us > from || history_follows(down, up) || history_follows(start, up)) {
        return true;
    }

    const struct event *stalled =
        connectivity_last_event(h, EVENT_LINK_STALLED, proc, peer, link, end);
    if (stalled == NULL || history_follows(start, stalled)) {
        return false;
    }

    const struct event *resumed =
        connectivity_last_event(h, EVENT_LINK_RESUMED, proc, peer, link, end);
    return resumed == NULL || resumed < stalled || resumed->at.us > from;
}

int64_t connectivity_stalled_since(const struct history *h, struct proc_id proc,
                                   struct proc_id peer, enum link link, int64_t at)
{
    const size_t end = history_from(h, at);
    const struct event *stalled =
        connectivity_last_event(h, EVENT_LINK_STALLED, proc, peer, link, end);
    const struct event *resumed =
        connectivity_last_event(h, EVENT_LINK_RESUMED, proc, peer, link, end);
    const struct event *up = connectivity_last_event(h, EVENT_LINK_UP, proc, peer, link, end);

    if (stalled == NULL || history_follows(resumed, stalled) || history_follows(up, stalled)) {
        return HISTORY_FOREVER;
    }
    return stalled->at.us;
}

/* Whether the node's outage still keeps its CTI Manager from the side at `at`. If the node gave up
 * its end of the link meanwhile, the side's end stays open after the heal, and hears nothing. */
static bool keeps_silent(const struct history *h, const struct history_outage *o,
                         struct proc_id side, int64_t at)
{
    if (fault_row(o->fault)->notice != FAULT_NOTICE_SILENCE || !connectivity_hinders(h, o, side)) {
        return false;
    }

    const struct event *up =
        connectivity_last_event(h, EVENT_LINK_UP, o->proc, side, LINK_JTAPI, history_from(h, at));
    if (up != NULL && up->at.us > o->from) {
        return false;
    }
    return at < o->until || was_blocked(h, o->proc, side, LINK_JTAPI, at, at);
}

/* Whether a one-way cut from the side to the node lasted at `at`. Both ends then stall, but the
 * side may go on hearing heartbeats. */
static bool was_still_heard(const struct history *h, struct proc_id node, struct proc_id side,
                            int64_t at)
{
    for (HISTORY_OUTAGES(i, h, at, at)) {
        const struct history_outage *o = &h->outages[i];
        if (o->heard && proc_id_eq(o->proc, node) && connectivity_hinders(h, o, side)) {
            return true;
        }
    }
    return false;
}

int64_t connectivity_manager_silent_since(const struct history *h, struct proc_id side,
                                          int64_t from, int64_t at)
{
    const struct proc_id node = topology_proc_of(h->topology, side)->ctimanager_node;
    int64_t since = min(connectivity_stalled_since(h, side, node, LINK_JTAPI, at),
                        connectivity_stalled_since(h, node, side, LINK_JTAPI, at));

    /* Only an end that has sent something notices a stall, so the faults count too. */
    int64_t deaf_since = HISTORY_FOREVER;
    for (HISTORY_OUTAGES(i, h, from, at)) {
        const struct history_outage *o = &h->outages[i];
        if (!proc_id_eq(o->proc, node) || o->until <= from || !keeps_silent(h, o, side, at)) {
            continue;
        }

        since = min(since, o->from);
        if (!o->heard) {
            deaf_since = min(deaf_since, o->from);
        }
    }

    if (since < from && was_still_heard(h, node, side, since)) {
        return deaf_since;
    }
    return since;
}

bool connectivity_open(const struct history *h, struct proc_id a, struct proc_id b, enum link link,
                       int64_t from, int64_t until)
{
    if (proc_id_eq(a, b)) {
        return true;
    }

    if (connectivity_hindered(h, a, b, from, until) ||
        connectivity_hindered(h, b, a, from, until)) {
        return false;
    }

    /* A link may stay down or stalled after the heal. */
    return !was_blocked(h, a, b, link, from, until) && !was_blocked(h, b, a, link, from, until);
}

/* -- From a phone to a PG side. -- */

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
            (history_disturbed(h, p, from, from) ||
             was_blocked(h, active->proc, p, LINK_CONTROLLER, from, from))) {
            return true;
        }
    }
    return false;
}

/* Whether the node's replica had the phone's present row by `at`, from an entry or a snapshot. */
static bool knew_owner(const struct history *h, struct proc_id node, struct device_id phone,
                       int64_t at)
{
    if (topology_has_islands(h->topology)) {
        return true; /* it hears of claims from their nodes */
    }

    const size_t end = history_from(h, at + 1);
    const struct event *start = history_last(h, EVENT_PROCESS_START, node, end);
    const struct event *signs[] = {history_last(h, EVENT_OWNER_CHANGED, node, end),
                                   history_last(h, EVENT_RAFT_SNAPSHOT, node, end)};
    const int64_t index = event_applied_index(history_owner_given(h, phone, at));

    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        if (signs[i] != NULL && (start == NULL || signs[i] > start) &&
            event_applied_index(signs[i]) >= index) {
            return true;
        }
    }
    return history_healthy(h, node, at, at);
}

bool connectivity_watched(const struct history *h, const struct event *active,
                          struct device_id phone, int64_t from, int64_t until)
{
    const struct proc_id node = history_server(h, phone, from);
    if (active == NULL || active->at.us >= from || !proc_id_some(node) ||
        history_moves(h, phone, from) != history_moves(h, phone, until)) {
        return false;
    }

    /* A phone may not have noticed yet that the registry took it from its node. */
    if (!proc_id_eq(history_owner(h, phone, from), node) ||
        !proc_id_eq(history_owner(h, phone, until), node)) {
        return false;
    }

    const struct proc_id fleet = h->topology->phones[phone.v - 1].fleet;
    const struct proc_id manager = topology_proc_of(h->topology, active->proc)->ctimanager_node;
    const bool path_open = connectivity_open(h, fleet, node, LINK_STATION, from, until) &&
                           connectivity_open(h, node, manager, LINK_SDL, from, until) &&
                           connectivity_open(h, manager, active->proc, LINK_JTAPI, from, until);
    return path_open && knew_owner(h, manager, phone, from) && !may_be_unsure(h, active, from);
}
