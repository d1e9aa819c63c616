/* Damage to the moves of phones, to their calls, and to their agents. */
#include "tests/unit/cluster/chaos/random/damage.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/invariant/judges.h"
#include "node/base/minmax.h"

#define MS INT64_C(1000)
#define S  INT64_C(1000000)

#define LOGOUT_CAUSE_US (15 * S) /* how long after its cause AGT-1 lets a logout come */

static bool is_phone(const struct history *h, struct device_id device)
{
    return device.v >= 1 && device.v <= h->topology->phones_n;
}

static struct proc_id fleet_of(const struct history *h, struct device_id phone)
{
    return h->topology->phones[phone.v - 1].fleet;
}

static const struct topology_group *group_of(const struct history *h, struct device_id device)
{
    struct device_info info = {0};
    const bool known = topology_device_place(h->topology, device, &info);
    ASSERT(known);
    return &h->topology->groups[info.group];
}

/* Drop the phone's losses and registrations after the event, up to a time. */
static void drop_moves(struct damaged *d, const struct event *after, int64_t until)
{
    const struct history *h = d->sound;
    for (const struct event *e = after + 1; e < h->events + h->events_n && e->at.us <= until; e++) {
        if ((e->kind == EVENT_REGISTERED || e->kind == EVENT_DEVICE_LOST) &&
            device_id_eq(e->device, after->device)) {
            damaged_drop(d, e);
        }
    }
}

static void add_move(struct damaged *d, enum event_kind kind, struct device_id phone,
                     struct proc_id node, int64_t at)
{
    struct event *e = damaged_add(d, kind, fleet_of(d->sound, phone), at);
    e->device = phone;
    e->peer = node;
    e->epoch = history_last_move(d->sound, phone, at)->newest + 1;
}

/* -- HOME-1, HOME-2, LIVE-1, LIVE-2 and SRST-1. -- */

/* The death of the node's CallManager that lasts at `at`; or NULL. */
static const struct history_outage *death_at(const struct history *h, struct proc_id node,
                                             int64_t at)
{
    for (HISTORY_OUTAGES(i, h, at, at)) {
        const struct history_outage *o = &h->outages[i];
        if (proc_id_eq(o->proc, node) && !history_silences(o) && o->service != SERVICE_CTIMANAGER) {
            return o;
        }
    }
    return NULL;
}

/* HOME-1 sets its bound only if the other nodes are sound in from..until. */
static bool is_only_fault(const struct history *h, struct proc_id dead, int64_t from, int64_t until)
{
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        if (history_kind(h, id) == PROC_NODE && !proc_id_eq(id, dead) &&
            !connectivity_node_sound(h, id, from, until)) {
            return false;
        }
    }
    return true;
}

static bool comes_late(struct damaged *d, const struct event *lost)
{
    const struct history *h = d->sound;
    const struct history_outage *death = death_at(h, lost->peer, lost->at.us);
    const struct history_move *back = history_rehomed(h, lost->device, lost->at.us);
    if (!is_phone(h, lost->device) || death == NULL || back == NULL ||
        !proc_id_eq(history_server(h, lost->device, death->from), lost->peer) ||
        proc_id_eq(back->node, lost->peer) ||
        history_had_leg(h, lost->device, death->from, back->at)) {
        return false;
    }

    const int64_t due = death->from + h->topology->timers.home_bound.us;
    if (back->at > due || due + S > h->end_us || !is_only_fault(h, lost->peer, death->from, due)) {
        return false;
    }

    drop_moves(d, lost, due + MS);
    add_move(d, EVENT_REGISTERED, lost->device, back->node, due + MS);
    return true;
}

static bool stays_away(struct damaged *d, const struct event *home)
{
    const struct history *h = d->sound;
    const struct proc_id before = history_server(h, home->device, home->at.us - 1);
    const int64_t idle_by = h->end_us - h->topology->timers.home_bound.us;
    if (!is_phone(h, home->device) || !proc_id_some(before) || proc_id_eq(before, home->peer) ||
        history_last_move(h, home->device, h->end_us)->at != home->at.us ||
        history_had_leg(h, home->device, idle_by, h->end_us)) {
        return false;
    }
    damaged_drop(d, home);
    return true;
}

static bool leaves_healthy_node(struct damaged *d, const struct event *moment)
{
    const struct history *h = d->sound;
    const struct topology_timers *t = &h->topology->timers;
    const int64_t at = moment->at.us;
    const int64_t from =
        at - topology_silence(h->topology).us - 2 * t->phone_keepalive.us - t->node_down_after.us;
    const struct device_id phone = damaged_any_phone(d, at);
    if (!device_id_some(phone)) {
        return false;
    }

    const struct history_move *last = history_last_move(h, phone, at);
    const struct history_owned *owned = history_owned(h, phone, at + MS);
    const struct topology_group *group = group_of(h, phone);
    const struct proc_id other = group->members[group->members_n - 1];
    if (proc_id_eq(other, last->node) || history_last_move(h, phone, at + MS) != last ||
        (owned != NULL && owned->epoch > last->epoch) ||
        connectivity_hindered(h, last->node, fleet_of(h, phone), from - 1, at + MS) ||
        history_lacked_lease(h, last->node, from, at + MS)) {
        return false;
    }

    add_move(d, EVENT_DEVICE_LOST, phone, last->node, at + 1);
    add_move(d, EVENT_REGISTERED, phone, other, at + MS);
    d->until_us = at + MS;
    return true;
}

static bool goes_home_early(struct damaged *d, const struct event *start)
{
    const struct history *h = d->sound;
    const int64_t at = start->at.us + h->topology->timers.fallback_watch.us / 2;
    const struct device_id phone = damaged_any_phone(d, at);
    if (!device_id_some(phone) || at > h->end_us ||
        !proc_id_eq(group_of(h, phone)->members[0], start->proc) ||
        proc_id_eq(history_server(h, phone, at), start->proc)) {
        return false;
    }

    add_move(d, EVENT_REGISTERED, phone, start->proc, at);
    d->until_us = at;
    return true;
}

static bool never_returns(struct damaged *d, const struct event *lost)
{
    const struct history *h = d->sound;
    const int64_t idle_by = h->end_us - h->topology->timers.home_bound.us;
    if (!is_phone(h, lost->device) || history_had_leg(h, lost->device, idle_by, h->end_us)) {
        return false;
    }
    drop_moves(d, lost, HISTORY_FOREVER);
    return true;
}

static bool gets_lease_late(struct damaged *d, const struct event *got)
{
    const struct history *h = d->sound;
    const int64_t late = history_calm_since(h) + h->topology->timers.live_bound.us + S;
    if (history_fault(h) == NULL || late > h->end_us ||
        history_next(h, EVENT_LEASE_GOT, got->proc, (size_t)(got - h->events) + 1) != NULL) {
        return false;
    }

    damaged_drop(d, got);
    (void)damaged_add(d, EVENT_LEASE_GOT, got->proc, late);
    return true;
}

/* The phone is out from the moment until the present faults have lasted for the bound. */
static bool is_out_during_fault(struct damaged *d, const struct event *moment)
{
    const struct history *h = d->sound;
    const int64_t bound = h->topology->timers.live_bound.us;
    int64_t since = h->begin_us;
    while (disturbance_next_change_us(h, since) <= moment->at.us) {
        since = disturbance_next_change_us(h, since);
    }

    const int64_t due = since + bound;
    const int64_t next = disturbance_next_change_us(h, since);
    const bool lasts = due < next && history_outage(h, 0, due, due) < h->outages_n;
    const struct device_id phone = damaged_any_phone(d, moment->at.us);
    struct device_info info;
    if (!lasts || moment->at.us + MS >= due - bound / 2 ||
        !topology_device_place(h->topology, phone, &info) ||
        history_had_leg(h, phone, moment->at.us, due)) {
        return false;
    }

    struct expected_service prospect;
    expected_service_init(&prospect, h, due);
    if (expected_service_of_device(&prospect, &info) != EXPECTED_SERVICE_CLEAR) {
        return false;
    }

    for (const struct event *e = damage_next(h, moment, phone, EVENT_REGISTERED);
         e != NULL && e->at.us <= due; e = damage_next(h, e, phone, EVENT_REGISTERED)) {
        damaged_drop(d, e);
    }
    add_move(d, EVENT_DEVICE_LOST, phone, history_server(h, phone, moment->at.us),
             moment->at.us + MS);
    return true;
}

static bool keeps_node_in_srst(struct damaged *d, const struct event *entered)
{
    const struct event *registered =
        damage_last(d->sound, entered, entered->device, EVENT_REGISTERED);
    if (registered == NULL) {
        return false;
    }
    drop_moves(d, registered, entered->at.us);
    return true;
}

static bool leaves_srst_early(struct damaged *d, const struct event *left)
{
    const struct topology *t = d->sound->topology;
    const int64_t monitor_us =
        topology_srst_times(t, topology_srst_place(t, left->device)).monitor.us;
    const struct event *up =
        connectivity_last_event(d->sound, EVENT_LINK_UP, left->proc, left->peer, LINK_STATION,
                                (size_t)(left - d->sound->events));
    damaged_event(d, left)->at.us = up->at.us + monitor_us / 2;
    return true;
}

/* -- CALL-1 and CALL-2. -- */

static bool media_pauses(struct damaged *d, const struct event *end)
{
    const struct history *h = d->sound;
    const struct history_leg *leg = history_leg(h, end->device, end->call, HISTORY_FOREVER);
    const int64_t most = check_call_pause_max(h);
    if (history_kind(h, end->proc) != PROC_FLEET || leg == NULL || leg->answer_us == 0 ||
        leg->received == 0 || leg->gap_us > most || leg->end_us - leg->answer_us < 2 * most ||
        sip_history_in_call(h, leg->call) || sip_history_in_call(h, leg->moved_from)) {
        return false;
    }

    /* A fault of a fleet, or of the network between two, may stop media. */
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        if (history_kind(h, id) == PROC_FLEET &&
            history_disturbed(h, id, leg->begin_us, leg->end_us)) {
            return false;
        }
    }

    d->legs[leg - h->legs].gap_us = rand_between(d->rand, most + MS, leg->end_us - leg->answer_us);
    return true;
}

static bool holds_preserved_call(struct damaged *d, const struct event *preserved)
{
    const struct event *end = damage_next(d->sound, preserved, preserved->device, EVENT_CALL_END);
    if (history_kind(d->sound, preserved->proc) != PROC_FLEET ||
        (end != NULL && end->at.us <= preserved->at.us + 1)) {
        return false;
    }

    struct event *e = damaged_add(d, EVENT_CALL_STATE, preserved->proc, preserved->at.us + 1);
    e->device = preserved->device;
    e->call = preserved->call;
    e->value = LEG_HOLDING;
    return true;
}

/* -- AGT-1. -- */

/* Whether a cut parted the pair's last active side from its CTI Manager as `e` was logged. */
static bool active_side_is_cut_off(const struct history *h, uint32_t pair, const struct event *e)
{
    const struct event *active = e;
    while (active > h->events && (active->kind != EVENT_PG_ACTIVE ||
                                  topology_proc_of(h->topology, active->proc)->pair != pair)) {
        active--;
    }
    if (active->kind != EVENT_PG_ACTIVE) {
        return false;
    }

    const struct proc_id node = topology_proc_of(h->topology, active->proc)->ctimanager_node;
    for (HISTORY_OUTAGES(i, h, e->at.us, e->at.us)) {
        const struct history_outage *o = &h->outages[i];
        const bool between =
            (history_is_about(o, active->proc) && connectivity_hinders(h, o, node)) ||
            (history_is_about(o, node) && connectivity_hinders(h, o, active->proc));
        if (between && history_silences(o) && o->fault != FAULT_SLOW &&
            fault_row(o->fault)->target != FAULT_TARGET_DISK) {
            return true;
        }
    }
    return false;
}

static bool routed_to_nobody(struct damaged *d, const struct event *removal)
{
    const struct history *h = d->sound;
    const int64_t at = removal->at.us + 2 * S;
    const struct history_move *last = history_last_move(h, removal->device, removal->at.us);
    const struct history_move *back = history_rehomed(h, removal->device, removal->at.us);
    struct agent_info agent;
    if (!topology_agent_by_device(h->topology, removal->device, &agent) || last == NULL ||
        proc_id_some(last->node) || (back != NULL && back->at <= at) || at > h->end_us ||
        proc_id_some(removal->peer) ||
        history_owned(h, removal->device, at)->epoch != removal->epoch ||
        proc_id_some(history_owner(h, removal->device, removal->at.us)) ||
        proc_id_some(history_owner(h, removal->device, at))) {
        return false;
    }

    /* The router hears of the loss from the CTI Manager of the active side. */
    if (active_side_is_cut_off(h, agent.pair, removal)) {
        return false;
    }
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        const struct topology_proc *p = topology_proc_of(h->topology, id);
        if (p->kind == PROC_PG && history_up(h, p->ctimanager_node, SERVICE_NONE, at) &&
            history_lacked_lease(h, p->ctimanager_node, removal->at.us, at)) {
            return false;
        }
    }

    struct event *e =
        damaged_add(d, EVENT_ROUTED, damaged_any(d, PROC_ICM, (struct proc_id){0}), at);
    e->device = removal->device;
    e->value = agent.id.v;
    e->value2 = ROUTE_LABEL;
    return true;
}

static bool logged_out(struct damaged *d, const struct event *state)
{
    const struct history *h = d->sound;
    const int64_t at = state->at.us;
    const struct history_move *last = history_last_move(h, state->device, at + 2 * S);
    if (last == NULL || !proc_id_some(last->node) || state->epoch != last->epoch ||
        last->at > at - LOGOUT_CAUSE_US ||
        history_disturbed(h, last->node, at - LOGOUT_CAUSE_US, at)) {
        return false;
    }

    /* In an island, the side's CTI Manager must have had the phone's node in sight. */
    const struct proc_id manager = topology_proc_of(h->topology, state->proc)->ctimanager_node;
    if (topology_has_islands(h->topology) &&
        !history_healthy(h, manager, at - LOGOUT_CAUSE_US, at)) {
        return false;
    }

    struct event *e = damaged_add(d, EVENT_AGENT_LOGOUT, state->proc, at);
    e->device = state->device;
    e->epoch = state->epoch;
    e->value = state->value;
    e->value2 = LOGOUT_PHONE_LOST;
    return true;
}

/* A side that has just taken over may only now hear of an older cause. */
static const char *cause_heard_late(const struct history *h, const struct event *state)
{
    const int64_t at = state->at.us;
    const uint32_t pair = topology_proc_of(h->topology, state->proc)->pair;
    const struct history_span span = history_windows(h, pair, at - 2 * S, at);
    const struct proc_id node = history_server(h, state->device, at);

    if (span.n > 0 &&
        history_disturbed(h, node, h->windows[span.first].from - LOGOUT_CAUSE_US, at)) {
        return "the phone's node had had a fault shortly before the pair's switch";
    }

    /* A node that restarts applies old entries again. */
    const struct proc_id manager = topology_proc_of(h->topology, state->proc)->ctimanager_node;
    for (const struct event *e = damage_last(h, state, state->device, EVENT_OWNER_CHANGED);
         e != NULL && e->at.us > at - 2 * S;
         e = damage_last(h, e, state->device, EVENT_OWNER_CHANGED)) {
        if (proc_id_eq(e->proc, manager)) {
            return "the CTI Manager's node had only just applied the phone's registration";
        }
    }
    return NULL;
}

const struct damage damage_homes[] = {
    {"HOME-1", "a phone registers just after the bound", EVENT_DEVICE_LOST, comes_late, NULL},
    {"HOME-1", "a phone never goes home", EVENT_REGISTERED, stays_away, NULL},
    {"HOME-2", "a phone leaves a healthy node", EVENT_NONE, leaves_healthy_node, NULL},
    {"HOME-2", "a phone goes home before the watch is over", EVENT_PROCESS_START, goes_home_early,
     NULL},
    {"LIVE-1", "a phone never registers again", EVENT_DEVICE_LOST, never_returns, NULL},
    {"LIVE-1", "a member gets its lease too late", EVENT_LEASE_GOT, gets_lease_late, NULL},
    {"LIVE-2", "a phone is without a node while a fault lasts", EVENT_NONE, is_out_during_fault,
     NULL},
    {"SRST-1", "a phone keeps its node at the branch router", EVENT_SRST_ENTERED,
     keeps_node_in_srst, NULL},
    {"SRST-1", "a phone leaves the branch router early", EVENT_SRST_LEFT, leaves_srst_early, NULL},
    {"CALL-1", "media pauses", EVENT_CALL_END, media_pauses, NULL},
    {"CALL-2", "a preserved call is put on hold", EVENT_CALL_PRESERVED, holds_preserved_call, NULL},
    {"AGT-1", "a call is routed to an agent without a phone", EVENT_OWNER_CHANGED, routed_to_nobody,
     NULL},
    {"AGT-1", "an agent is logged out without cause", EVENT_AGENT_STATE, logged_out,
     cause_heard_late},
    {0},
};
