#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/invariant/redundancy.h"
#include "cluster/judge/check/invariant/unhealed_outage.h"
#include "node/base/event_values.h"
#include "node/base/fault_event.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

/* Whether a running node leads at the end. The highest term decides, because a candidate of an
 * older term may receive its votes late. */
static bool leader_at_end(const struct history *h)
{
    struct proc_id leader = {0};
    int64_t term = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_RAFT_STATE && event_raft_state_state(e) == RAFT_STATE_LEADER &&
            event_raft_state_term(e) >= term) {
            leader = e->proc;
            term = event_raft_state_term(e);
        } else if (e->kind == EVENT_RAFT_STATE && proc_id_eq(e->proc, leader)) {
            leader = (struct proc_id){0};
        }
    }

    return proc_id_some(leader) && history_up(h, leader, SERVICE_NONE, h->end_us);
}

/* The number of idle devices of fleets without a CallManager at the end, and one of them. */
static uint64_t unregistered_devices(const struct history *h, struct device_id *ret_one)
{
    uint64_t n = 0;
    for (uint32_t d = 1; d <= h->devices_n; d++) {
        struct device_info info;
        struct device_id id = {d};
        if (!topology_device(h->topology, id, &info) || info.kind == DEVICE_KIND_ROUTE_POINT ||
            info.sip || info.trunk || outages_gateway_off(h, &info, h->end_us, h->end_us)) {
            continue;
        }

        /* A device in a call registers only after its end. */
        const int64_t idle_by = h->end_us - h->topology->timers.home_bound.us;
        if (!proc_id_some(history_server(h, id, h->end_us)) &&
            history_busy_until(h, id, idle_by) <= idle_by) {
            *ret_one = id;
            n++;
        }
    }
    return n;
}

/* Whether a cut that began within the bound still parts the device's fleet from `server` when the
 * run ends. */
static bool newly_cut_off(const struct history *h, struct device_id id, struct proc_id server)
{
    struct device_info info;
    if (!history_covers(h, h->end_us) || !topology_device(h->topology, id, &info) ||
        !proc_id_some(info.fleet)) {
        return false;
    }

    for (HISTORY_OUTAGES(i, h, h->end_us, h->end_us)) {
        const struct history_outage *o = &h->outages[i];
        const bool parts = fault_row(o->fault)->target == FAULT_TARGET_PARTS &&
                           proc_id_eq(o->proc, server) && proc_set_has(o->beyond, info.fleet) &&
                           connectivity_hinders(h, o, info.fleet);
        if (parts && o->until == HISTORY_FOREVER &&
            h->end_us < o->from + h->topology->timers.live_bound.us) {
            return true;
        }
    }
    return false;
}

/* Whether a device has yet to notice that its CallManager is gone or cut off. */
static bool unnoticed(const struct history *h)
{
    for (uint32_t d = 1; d <= h->devices_n; d++) {
        const struct device_id id = {d};
        const struct proc_id server = history_server(h, id, h->end_us);
        if (!proc_id_some(server)) {
            continue;
        }

        const bool lost =
            !history_up(h, server, SERVICE_CALLMANAGER, h->end_us) || newly_cut_off(h, id, server);
        if (lost && history_busy_until(h, id, h->end_us) <= h->end_us) {
            return true;
        }
    }
    return false;
}

/* Whether the route point's owner is running at the end. */
static bool held(const struct history *h, struct device_id point)
{
    struct proc_id owner = history_owner(h, point, h->end_us);
    return proc_id_some(owner) && history_up(h, owner, SERVICE_CALLMANAGER, h->end_us);
}

/* The number of dialled numbers without a running owner, although their group has a living
 * member. */
static uint32_t unheld(const struct history *h)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < h->topology->dialled_n; i++) {
        struct device_id point = topology_route_point(h->topology, i);
        struct device_info info;
        if (topology_device(h->topology, point, &info) &&
            proc_id_some(history_first_living(h, info.group, h->end_us)) && !held(h, point)) {
            n++;
        }
    }
    return n;
}

/* When the device was free to register after `calm`. A phone at its branch router may begin further
 * calls while it watches a node, and leaves only after them. */
static int64_t free_since(const struct history *h, struct device_id id, int64_t calm,
                          int64_t served)
{
    int64_t idle_at = history_busy_until(h, id, calm);
    const uint32_t begun = history_legs(h, id, served);

    for (uint32_t i = history_legs(h, id, calm); i < begun; i++) {
        const struct history_leg *leg = &h->legs[h->leg_index[h->legs_of[id.v].first + i]];
        if (history_kind(h, call_id_owner(leg->call)) == PROC_FLEET &&
            leg->begin_us - idle_at <= h->topology->timers.live_bound.us) {
            idle_at = max(idle_at, history_busy_until(h, id, leg->begin_us));
        }
    }
    return idle_at;
}

/* How long after `calm` the device last regained a CallManager; 0 if it never lacked one then. For
 * a busy device, the time counts from the end of its call. */
static int64_t device_late(const struct history *h, struct device_id id, int64_t calm)
{
    const struct history_span *span = &h->moves_of[id.v];
    int64_t served = calm;
    for (uint32_t i = 1; i < span->n; i++) {
        const struct history_move *before = &h->moves[span->first + i - 1];
        const struct history_move *move = &h->moves[span->first + i];
        if (!proc_id_some(before->node) && proc_id_some(move->node) && move->at > served) {
            served = move->at;
        }
    }

    int64_t idle_at = free_since(h, id, calm, served);
    return served > idle_at ? served - idle_at : 0;
}

/* The last step of the recovery after `calm`. */
struct last_step {
    struct check_example who;
    const char *what;
};

static void note_step(struct last_step *last, struct check_example who, const char *what)
{
    if (who.at_us > last->who.at_us) {
        *last = (struct last_step){who, what};
    }
}

static struct last_step last_step_after(const struct history *h, int64_t calm)
{
    struct last_step last = {.who.at_us = calm};
    for (struct device_id id = {1}; id.v <= h->devices_n; id.v++) {
        const struct check_example who = {.at_us = calm + device_late(h, id, calm), .device = id};
        note_step(&last, who, "a device to register");
    }

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_RAFT_SERVING) {
            const struct check_example who = {
                .at_us = e->at.us, .proc = e->proc, .kind = EVENT_RAFT_SERVING};
            note_step(&last, who, "the last election of a Raft leader");
        }
    }

    for (const struct history_window *w = h->windows; w < h->windows + h->windows_n; w++) {
        if (w->until != HISTORY_FOREVER) {
            const struct check_example who = {
                .at_us = w->until, .proc = w->after, .kind = EVENT_PG_ACTIVE};
            note_step(&last, who, "a PG side to become active");
        }
    }
    return last;
}

/* The number of PG pairs without an active side at the end. */
static uint32_t passive_pairs(const struct history *h)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < h->windows_n; i++) {
        n += h->windows[i].until == HISTORY_FOREVER;
    }
    return n;
}

/* A removed node that was added again when its fault was healed, but was not serving by `due`; or
 * none. */
static struct proc_id left_out(const struct history *h, int64_t due)
{
    if (due > h->end_us || !history_covers(h, due)) {
        return (struct proc_id){0};
    }

    for (const struct history_outage *o = h->outages; o < h->outages + h->outages_n; o++) {
        if (fault_row(o->fault)->target != FAULT_TARGET_MEMBERS || o->until > due ||
            history_is_trimmed(h, o->until) ||
            history_up(h, o->proc, SERVICE_CALLMANAGER, o->until)) {
            continue;
        }

        const struct event *back =
            history_next(h, EVENT_LEASE_GOT, o->proc, history_from(h, o->until));
        if ((back == NULL || back->at.us > due) &&
            !history_up(h, o->proc, SERVICE_CALLMANAGER, due)) {
            return o->proc;
        }
    }
    return (struct proc_id){0};
}

/* A member that could have had a lease since the last fault, but had none within the bound. */
static struct check_example late_member(const struct history *h, int64_t calm)
{
    const int64_t bound = h->topology->timers.live_bound.us;

    /* A node that exited because of its disk starts only after the heal. */
    while (disturbance_next_change_us(h, calm) <= calm + bound) {
        calm = disturbance_next_change_us(h, calm);
    }

    const int64_t due = calm + bound;
    if (due > h->end_us || !history_covers(h, due) || !expected_service_is_promised(h, due)) {
        return (struct check_example){0};
    }

    struct expected_service prospect;
    expected_service_init(&prospect, h, due);
    PROC_SET_EACH (node, prospect.leased) {
        const struct event *got = history_next(h, EVENT_LEASE_GOT, node, history_from(h, calm));
        const struct event *lost = history_last(h, EVENT_LEASE_LOST, node, history_from(h, due));
        const bool came_back = got != NULL && got->at.us <= due;
        const bool just_lost = lost != NULL && lost->at.us > due - bound / 2;
        if (!expected_service_holds_lease(h, node, due) && !came_back && !just_lost) {
            return (struct check_example){.at_us = due, .proc = node};
        }
    }
    return (struct check_example){0};
}

/* When the fault of an open outage was undone, if nothing else keeps its process down; or
 * HISTORY_FOREVER. */
static int64_t undone_at(const struct history *h, const struct history_outage *o)
{
    if (disturbance_in(h, proc_set_of(o->proc), DISTURBANCE_DEGRADED, h->end_us - 1, h->end_us)) {
        return HISTORY_FOREVER;
    }

    /* A hung process that is killed has two faults, but one outage. */
    int64_t faults = 0, last_us = HISTORY_FOREVER;
    for (size_t i = history_from(h, o->from); i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (!event_is_fault(e) || !proc_id_eq(e->peer, o->proc)) {
            continue;
        }

        const struct fault_event fault = fault_event_read(e);
        if (fault_event_is_harmless(h->topology, &fault, o->proc)) {
            continue;
        }

        last_us = e->at.us;
        if (fault_row(event_fault(e))->target == FAULT_TARGET_PROCESS) {
            faults += e->kind == EVENT_FAULT ? 1 : -1;
        }
    }
    return faults == 0 ? last_us : HISTORY_FOREVER;
}

/* A member that was healed, and never started. Its outage is still open, so it is not late. */
static struct check_example unstarted_member(const struct history *h)
{
    if (!history_covers(h, h->end_us) || !expected_service_is_promised(h, h->end_us)) {
        return (struct check_example){0};
    }

    const struct members m = history_members(h, h->end_us);
    for (HISTORY_OUTAGES(i, h, HISTORY_FOREVER, HISTORY_FOREVER)) {
        const struct history_outage *o = &h->outages[i];
        if (!o->injected || o->service != SERVICE_NONE ||
            !proc_set_has(m.voters | m.standbys, o->proc)) {
            continue;
        }

        const int64_t due = history_plus(undone_at(h, o), h->topology->timers.live_bound.us);
        if (due <= h->end_us) {
            return (struct check_example){.at_us = due, .proc = o->proc};
        }
    }
    return (struct check_example){0};
}

/* Report a member that is not back, and return whether there is one. */
static bool report_absent(const struct history *h, int64_t calm, struct check_result *ret)
{
    const int64_t bound = h->topology->timers.live_bound.us;
    const struct {
        struct check_example who;
        const char *what;
    } absent[] = {{{.at_us = min(calm + bound, h->end_us), .proc = left_out(h, calm + bound)},
                   "was added again, and did not serve"},
                  {unstarted_member(h), "was healed, and did not start"},
                  {late_member(h, calm), "could reach a majority, and got no lease"}};

    for (size_t i = 0; i < sizeof absent / sizeof absent[0]; i++) {
        if (proc_id_some(absent[i].who.proc)) {
            ret->example = absent[i].who;
            check_report(ret, VERDICT_FAIL, "%s %s within %lld ms",
                         topology_name(h->topology, ret->example.proc), absent[i].what,
                         (long long)(bound / 1000));
            return true;
        }
    }
    return false;
}

/* Whether the machine of a fleet was turned off from outside, and the fleet never ran again. */
static bool fleet_turned_off(const struct history *h)
{
    PROC_SET_EACH (fleet, design_kind(h->topology, PROC_FLEET)) {
        const struct history_outage *o =
            disturbance_first(h, proc_set_of(fleet), DISTURBANCE_DEAD, h->end_us, h->end_us);
        if (o != NULL && o->outside && (o->fault == FAULT_STOP || o->fault == FAULT_POWER)) {
            return true;
        }
    }
    return false;
}

void check_live_1(const struct history *h, struct check_result *ret)
{
    int64_t bound = h->topology->timers.live_bound.us;
    if (history_fault(h) == NULL) {
        check_report(ret, VERDICT_INCONCLUSIVE, "there was no fault");
        return;
    }

    if (history_covers(h, h->end_us) && fleet_turned_off(h)) {
        check_report(ret, VERDICT_INCONCLUSIVE, "the machine of the phones was turned off");
        return;
    }

    struct device_id unserved = {0};
    uint64_t without = unregistered_devices(h, &unserved);
    bool leader = leader_at_end(h);
    uint32_t passive = passive_pairs(h);
    uint32_t silent = unheld(h);
    int64_t calm = history_recovers_since(h);
    const struct last_step last = last_step_after(h, calm);
    const int64_t steady = last.who.at_us - calm;

    ret->cases.judged = history_covers(h, h->end_us);
    if (report_absent(h, calm, ret) || redundancy_report(h, ret)) {
        return;
    }

    const bool all_serve = without == 0 && leader && passive == 0 && silent == 0;
    /* The end of a part is not the end of the run, and a fault may still last then. */
    bool well = all_serve || !history_covers(h, h->end_us);
    if (h->end_us < calm + bound && (!well || unnoticed(h))) {
        cases_excuse(&ret->cases, ret->cases.judged, cases_reason(EXCUSE_RUN_ENDED));
        ret->cases.judged = 0;
        check_report(ret, VERDICT_INCONCLUSIVE,
                     "the run ended %lld ms after the last fault, before the bound of %lld ms",
                     (long long)((h->end_us - calm) / 1000), (long long)(bound / 1000));
        return;
    }
    if (!well) {
        ret->example = (struct check_example){.at_us = h->end_us, .device = unserved};
        check_fail(ret,
                   "%llu %s had no CallManager at the end; "
                   "%llu %s could not be dialled at the end; "
                   "%llu %s of PG sides had no active side at the end; %s",
                   COUNTED(without, "device", "devices"), COUNTED(silent, "number", "numbers"),
                   COUNTED(passive, "pair", "pairs"),
                   leader ? "" : "there was no Raft leader at the end");
        return;
    }
    if (steady > bound && history_covers(h, calm + steady)) {
        ret->example = last.who;
        check_fail(ret,
                   "the recovery took %lld ms after the last fault, and may take %lld ms: it "
                   "waited for %s",
                   (long long)(steady / 1000), (long long)(bound / 1000), last.what);
        return;
    }

    if (unhealed_outage_report(h, ret)) {
        return;
    }

    check_report(
        ret, VERDICT_PASS, "steady %lld ms after the last fault, everything served at the end%s",
        (long long)(steady / 1000), h->topology->sip_n > 0 ? "; SIP phones are not judged" : "");
}
