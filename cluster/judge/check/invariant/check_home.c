#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/awake.h"
#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/config.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/timeouts.h"

#include <stdio.h>
#include <string.h>

#define MS 1000

#define IN_A_CALL "the device was still in a call at the end"
#define NO_POWER  "the gateway had no power"

struct tally {
    uint64_t expected, moved;
    int64_t slowest;
    struct check_example missing; /* a device that did not move in time */
    uint64_t on_the_way;          /* devices still moving when the run ended */
    struct cases cases;           /* those that are excused */
    bool at_backup;               /* some devices ended at a backup, and rightly so */
    bool unbound; /* some devices had no healthy node to go to, so no bound applies */
};

struct stay {
    uint64_t moves, causeless, early;
    struct check_example example; /* a device that should have stayed */
};

static const char *server_name(const struct history *h, struct device_id id, int64_t at)
{
    const struct proc_id server = history_server(h, id, at);
    return proc_id_some(server) ? topology_name(h->topology, server) : "no node";
}

/* Whether the outage ended by `at`, and the device is at that node again or never left it. A later
 * outage of the same node is judged separately. */
static bool stayed(const struct history *h, struct device_id id, const struct history_outage *o,
                   int64_t at)
{
    if (o->until > at) {
        return false;
    }

    const struct history_outage *next =
        disturbance_next(h, proc_set_of(o->proc), DISTURBANCE_ANY, o->until + 1, at);
    if (next != NULL) {
        at = next->from - 1;
    }

    return proc_id_eq(history_server(h, id, at), o->proc);
}

/* The fleets whose devices must leave the node of the outage. A cut takes the node from those
 * beyond it, and from all if it also takes the majority that grants the node its lease. */
static uint64_t fleets_deprived(const struct history *h, const struct history_outage *o)
{
    const uint64_t fleets = design_kind(h->topology, PROC_FLEET);
    if (history_kind(h, o->proc) != PROC_NODE || o->service == SERVICE_CTIMANAGER) {
        return 0;
    }
    if (!o->degraded) {
        return fleets;
    }

    if (fault_row(o->fault)->target != FAULT_TARGET_PARTS ||
        !expected_service_is_promised(h, o->from) ||
        !topology_proc_of(h->topology, o->proc)->callmanager) {
        return 0;
    }
    const bool keeps_lease = topology_has_islands(h->topology) ||
                             members_majority(history_members(h, o->from), ~o->beyond);
    return keeps_lease ? fleets & o->beyond : fleets;
}

/* Whether the cut is the only fault between nodes and fleets in from..until. */
static bool is_only_fault(const struct history *h, const struct history_outage *cut, int64_t from,
                          int64_t until)
{
    const uint64_t needed =
        design_kind(h->topology, PROC_NODE) | design_kind(h->topology, PROC_FLEET);

    for (HISTORY_OUTAGES(i, h, from, until)) {
        const struct history_outage *o = &h->outages[i];
        const bool hinders =
            o->fault != FAULT_CLOCK && (o->beyond == 0 || (o->beyond & needed) != 0);
        if (o->fault_id != cut->fault_id && proc_set_has(needed, o->proc) && hinders) {
            return false;
        }
    }
    return true;
}

/* Whether a device that is cut off from its node could register elsewhere up to `until`. A cut is
 * an outage of the backups too, so has_healthy_backup would never find one. */
static bool has_backup_beyond_cut(const struct history *h, const struct device_info *info,
                                  const struct history_outage *cut, int64_t until)
{
    if (!is_only_fault(h, cut, cut->from - h->topology->timers.live_bound.us, until)) {
        return false;
    }

    struct expected_service p;
    expected_service_init(&p, h, min(min(until, h->end_us), cut->until - 1));
    return expected_service_of_device(&p, info) == EXPECTED_SERVICE_CLEAR;
}

/* Whether a device that loses `lost` could register elsewhere throughout from..until. That needs a
 * healthy member of its group, and without islands a healthy majority of the voters (REG-2). */
static bool has_healthy_backup(const struct history *h, const struct device_info *info,
                               struct proc_id lost, int64_t from, int64_t until)
{
    bool healthy = false;
    const struct topology_group *g = &h->topology->groups[info->group];
    for (uint32_t i = 0; i < g->members_n; i++) {
        healthy = healthy || (!proc_id_eq(g->members[i], lost) &&
                              connectivity_node_sound(h, g->members[i], from, until));
    }
    return healthy && (topology_has_islands(h->topology) || history_majority(h, from, until));
}

/* When a phone that was idle at `at` was free to move; usually `at`. The phone may detect the loss
 * of its node only later within the bound, and be in a call by then, which the recovered node gave
 * it. It is then free when that call ends. */
static int64_t free_to_go(const struct history *h, struct device_id id, int64_t at, int64_t bound)
{
    const struct history_span *span = &h->moves_of[id.v];
    for (uint32_t i = history_moves(h, id, at - 1);
         i < span->n && h->moves[span->first + i].at <= at + bound; i++) {
        const struct history_move *move = &h->moves[span->first + i];
        if (!proc_id_some(move->node)) {
            int64_t until = history_busy_until(h, id, move->at);
            return until > move->at ? until : at;
        }
    }
    return at;
}

/* As free_to_go, for a cut that only takes the node's lease. The phone has no loss to detect, and
 * the node may still ring it until it has left. */
static int64_t free_of_calls(const struct history *h, struct device_id id,
                             const struct history_outage *cut, int64_t at)
{
    const struct history_move *move = history_rehomed(h, id, cut->from);
    const int64_t there_until = min(move != NULL ? move->at - 1 : h->end_us, cut->until);

    while (at != HISTORY_FOREVER) {
        const uint32_t n =
            history_legs(h, id, min(at + h->topology->timers.home_bound.us, there_until));
        if (n == 0 || h->busy[h->legs_of[id.v].first + n - 1].until <= at) {
            break;
        }
        at = h->busy[h->legs_of[id.v].first + n - 1].until;
    }
    return at;
}

/* From when the device has home_bound to leave the node of the outage; or HISTORY_FOREVER. */
static int64_t due_from(const struct history *h, struct device_id id,
                        const struct device_info *info, const struct history_outage *o)
{
    if (info->kind != DEVICE_KIND_PHONE) {
        return o->from;
    }

    const int64_t idle = history_busy_until(h, id, o->from);
    if (idle == HISTORY_FOREVER) {
        return idle;
    }
    if (o->degraded && !proc_set_has(o->beyond, info->fleet)) {
        return free_of_calls(h, id, o, idle);
    }
    return free_to_go(h, id, idle, h->topology->timers.home_bound.us);
}

/* Count a device that had to register elsewhere within `bound` of the time `from`. */
static void count_due_move(const struct history *h, const struct history_outage *o,
                           struct device_id id, int64_t from, int64_t bound, struct tally *t)
{
    const struct history_move *move = history_rehomed(h, id, o->from);

    t->expected++;
    if (move != NULL && move->at <= from + bound) {
        t->moved++;
        t->slowest = max(t->slowest, move->at - from);
    } else if (stayed(h, id, o, from + bound)) {
        t->moved++;
    } else {
        check_expect(&t->missing, (struct check_example){.at_us = from + bound, .device = id},
                     "a device should be at a backup after %lld ms, but was at %s",
                     (long long)(bound / MS), server_name(h, id, from + bound));
    }
}

/* Count the devices of a failed CallManager that had to register elsewhere within the bound, and
 * those that did. If the run ended within the bound, they count only if all had moved by then. */
static void count_failovers(const struct history *h, const struct history_outage *o,
                            struct tally *t)
{
    const uint64_t fleets = fleets_deprived(h, o);
    uint64_t early = 0;
    uint64_t on_the_way = 0;
    int64_t slowest = 0;

    for (uint32_t d = 1; d <= h->devices_n; d++) {
        struct device_id id = {d};
        struct device_info info;
        if (!topology_device(h->topology, id, &info) || info.kind == DEVICE_KIND_ROUTE_POINT ||
            !proc_id_eq(history_server(h, id, o->from), o->proc) ||
            (o->degraded && !proc_set_has(fleets, info.fleet))) {
            continue;
        }

        const int64_t from = due_from(h, id, &info, o);
        if (from == HISTORY_FOREVER || from > h->end_us) {
            cases_excuse(&t->cases, 1, IN_A_CALL);
            continue;
        }

        const int64_t bound =
            awake_timeout_us(h, info.fleet, from, h->topology->timers.home_bound.us);
        if (outages_gateway_off(h, &info, from, from + bound)) {
            cases_excuse(&t->cases, 1, NO_POWER);
            continue;
        }

        /* Such a device is no case: many cuts would outweigh the moves that were judged. */
        if (o->degraded && !has_backup_beyond_cut(h, &info, o, from + bound)) {
            t->unbound = true;
            continue;
        }
        if (!o->degraded && !has_healthy_backup(h, &info, o->proc, o->from, from + bound)) {
            t->unbound = true;
            cases_excuse(&t->cases, 1,
                         "the device had no healthy backup, or the registry no majority");
            continue;
        }

        if (from + bound <= h->end_us) {
            count_due_move(h, o, id, from, bound, t);
            continue;
        }

        const struct history_move *move = history_rehomed(h, id, o->from);
        if (move != NULL) {
            early++;
            slowest = max(slowest, move->at - from);
        } else {
            on_the_way++;
        }
    }

    if (on_the_way == 0) {
        t->expected += early;
        t->moved += early;
        t->slowest = max(t->slowest, slowest);
    } else {
        cases_excuse(&t->cases, early + on_the_way, cases_reason(EXCUSE_RUN_ENDED));
    }
    t->on_the_way += on_the_way;
}

/* Whether `device` is a gateway that may be drained ahead of a gateway of `group` at `node`. A node
 * drains its gateways one at a time, whatever their group. */
static bool drains_ahead(const struct history *h, struct device_id device, uint32_t group,
                         struct proc_id node, int64_t at)
{
    struct device_info info;
    return topology_device(h->topology, device, &info) && info.kind == DEVICE_KIND_GATEWAY &&
           (info.group == group || proc_id_eq(history_server(h, device, at), node));
}

/* When the gateways that go home ahead of `device` have ended their last call. Calls count that are
 * up at `at`, or when a later drain begins: until its drain, a gateway accepts new calls. */
static int64_t drained_at(const struct history *h, struct device_id device, uint32_t group,
                          int64_t at)
{
    struct proc_id node = history_server(h, device, h->end_us);
    int64_t last = at;
    for (uint32_t d = 1; d <= h->devices_n; d++) {
        struct device_id id = {d};
        if (drains_ahead(h, id, group, node, at)) {
            last = max(last, history_busy_until(h, id, at));
        }
    }

    size_t place = history_from(h, at);
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        const struct key_index_row events = history_events(h, EVENT_DRAIN, (struct proc_id){v});
        EVENTS_EACH (e, key_index_from(events, place)) {
            if (e->proc.v == v && drains_ahead(h, e->device, group, node, e->at.us)) {
                last = max(last, history_busy_until(h, e->device, e->at.us));
            }
        }
    }

    return last;
}

/* Until when `fallback` was manual: 0 if never, HISTORY_FOREVER if it still is. The topology's
 * `manual` holds whatever is configured, because a stored run need not have waited for devices. */
static int64_t manual_until(const struct history *h)
{
    if (h->topology->policies.fallback == FALLBACK_MANUAL) {
        return HISTORY_FOREVER;
    }

    int64_t until = 0;
    int64_t newest = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        const char *value = config_fallback(e);

        /* A node that replays its log reports earlier settings again. */
        if (value == NULL || event_config_index(e) < newest) {
            continue;
        }

        newest = event_config_index(e);
        if (strcmp(value, fallback_text(FALLBACK_MANUAL)) == 0) {
            until = HISTORY_FOREVER;
        } else {
            until = min(until, e->at.us);
        }
    }
    return until;
}

/* Whether a device is rightly at `server` when the run ends, although it reaches `home`: a fault
 * that still lasts has taken the lease of that node, or parts the two nodes. */
static bool backup_is_expected(const struct expected_service *p, struct proc_id home,
                               struct proc_id server)
{
    const struct history *h = p->h;
    if (!proc_id_some(server) || !expected_service_is_promised(h, p->at)) {
        return false;
    }
    if (connectivity_node_sound(h, home, p->at, p->at)) {
        return false;
    }
    if (!proc_set_has(p->links[server.v], home)) {
        return true;
    }

    const int64_t watched = p->at - h->topology->timers.fallback_watch.us;
    return !topology_has_islands(h->topology) && history_lacked_lease(h, home, watched, p->at);
}

/* The first member of the device's group that lives, and is not cut off from it; or none. */
static struct proc_id first_in_reach(const struct expected_service *p,
                                     const struct device_info *info)
{
    const struct topology_group *g = &p->h->topology->groups[info->group];
    for (uint32_t i = 0; i < g->members_n; i++) {
        if (history_up(p->h, g->members[i], SERVICE_CALLMANAGER, p->at) &&
            !proc_set_has(p->cut[info->fleet.v], g->members[i])) {
            return g->members[i];
        }
    }
    return (struct proc_id){0};
}

/* Whether `home` takes no registration, and the faults leave no other node that could. LIVE-1
 * judges that outage. */
static bool is_refused_by_design(const struct expected_service *p, const struct device_info *info,
                                 struct proc_id home)
{
    return !expected_service_takes_calls(p->h, home, p->at) &&
           expected_service_of_device(p, info) != EXPECTED_SERVICE_CLEAR;
}

/* Before it goes home a device waits for fallback_watch; then devices move in small batches. */
static int64_t way_home_us(const struct topology *t)
{
    const int64_t monitor_us = topology_srst_longest(t).monitor.us;
    return max(t->timers.fallback_watch.us, monitor_us) + 2 * t->timers.home_bound.us;
}

/* Why `home` could not take the device by the end of the run; or NULL. */
static const char *why_not_taken(const struct expected_service *p, const struct device_info *info,
                                 struct proc_id home)
{
    if (is_refused_by_design(p, info, home)) {
        return "a fault left the device no node that could serve it";
    }
    if (expected_service_catches_up(p->h, home, p->at - way_home_us(p->h->topology), p->at)) {
        return "the device's home was catching up with the log";
    }
    return NULL;
}

static void note_away(const struct history *h, struct tally *t, struct device_id id,
                      struct proc_id home)
{
    check_expect(&t->missing, (struct check_example){.at_us = h->end_us, .device = id},
                 "a device should end at %s, but was at %s", topology_name(h->topology, home),
                 server_name(h, id, h->end_us));
}

/* Count the idle devices that are at the first living member of their group when the run ends.
 * Devices whose time to settle is not over yet count only if all of them have arrived. */
static void count_at_home(const struct history *h, int64_t manual_us, struct tally *t)
{
    int64_t settle = way_home_us(h->topology);
    int64_t calm = max(history_visible_calm_since(h), manual_us);
    uint64_t early = 0;
    uint64_t on_the_way = 0;

    struct expected_service end;
    expected_service_init(&end, h, h->end_us);

    for (uint32_t d = 1; d <= h->devices_n && calm <= h->end_us; d++) {
        struct device_id id = {d};
        struct device_info info;
        if (!topology_device(h->topology, id, &info) || info.kind == DEVICE_KIND_ROUTE_POINT ||
            info.sip || info.trunk) {
            continue;
        }

        const int64_t idle_by = h->end_us - h->topology->timers.home_bound.us;
        if (history_busy_until(h, id, idle_by) > idle_by) {
            cases_excuse(&t->cases, 1, IN_A_CALL);
            continue;
        }

        if (outages_gateway_off(h, &info, h->end_us, h->end_us)) {
            cases_excuse(&t->cases, 1, NO_POWER);
            continue;
        }

        struct proc_id target = first_in_reach(&end, &info);
        int64_t from =
            info.kind == DEVICE_KIND_GATEWAY ? drained_at(h, id, info.group, calm) : calm;
        if (!proc_id_some(target)) {
            cases_excuse(&t->cases, 1, "no member of the device's group was left");
            continue;
        }

        const struct proc_id server = history_server(h, id, h->end_us);
        bool there = proc_id_eq(server, target) || backup_is_expected(&end, target, server);
        t->at_backup = t->at_backup || (there && !proc_id_eq(server, target));
        const char *excuse = there ? NULL : why_not_taken(&end, &info, target);
        if (excuse != NULL) {
            cases_excuse(&t->cases, 1, excuse);
            continue;
        }

        if (from > h->end_us - settle || calm > h->end_us - settle) {
            early += there;
            on_the_way += !there;
            continue;
        }

        t->expected++;
        if (there) {
            t->moved++;
        } else {
            note_away(h, t, id, target);
        }
    }

    if (on_the_way == 0) {
        t->expected += early;
        t->moved += early;
    } else {
        cases_excuse(&t->cases, early + on_the_way, cases_reason(EXCUSE_RUN_ENDED));
    }
}

/* Why no device had to move, as the start of a sentence that ends with `from`. */
static const char *why_none_moved(const struct tally *moved, const char *from)
{
    if (from[0] == '\0') {
        return "no CallManager was lost";
    }
    if (moved->on_the_way > 0) {
        return "the run ended before all had left ";
    }
    if (moved->unbound) {
        return "without a healthy backup and a majority, no bound applies to the devices of ";
    }
    return "no idle device had to leave ";
}

/* SIP phones decide for themselves when to register again, so they get no bound. */
static void describe_sip(const struct sip_history_moves *sip, char *ret, size_t size)
{
    if (sip->lost > 0) {
        snprintf(ret, size, "; %u of %llu %s came back within %lld ms, by their own timers",
                 (unsigned)sip->back, COUNTED(sip->lost, "SIP phone", "SIP phones"),
                 (long long)(sip->slowest_us / MS));
    }
}

void check_home_1(const struct history *h, struct check_result *ret)
{
    struct tally moved = {0};
    struct tally home = {0};
    struct sip_history_moves sip = {0};
    const char *from = "";
    for (uint32_t i = 0; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (history_covers(h, o->from) && fleets_deprived(h, o) != 0) {
            count_failovers(h, o, &moved);
            sip_history_count(h, o, &sip);
            const char *name = topology_name(h->topology, o->proc);
            bool only_node = from[0] == '\0' || from == name;
            from = only_node ? name : "several nodes";
        }
    }

    /* While devices do not go home by themselves, one that no fault moves is no case. */
    const int64_t manual_us = manual_until(h);
    if (manual_us == HISTORY_FOREVER) {
        ret->must = false;
    } else if (history_covers(h, h->end_us)) {
        count_at_home(h, manual_us, &home);
    }
    uint64_t bad = moved.expected - moved.moved + (home.expected - home.moved);

    char left[CHECK_OBSERVED_LEN / 2];
    char end[CHECK_OBSERVED_LEN / 4] = "";
    if (moved.expected > 0) {
        snprintf(left, sizeof left,
                 "%llu of %llu %s of %s moved, within %lld ms of the fault or their call",
                 (unsigned long long)moved.moved, COUNTED(moved.expected, "device", "devices"),
                 from, (long long)(moved.slowest / MS));
    } else {
        snprintf(left, sizeof left, "%s%s", why_none_moved(&moved, from), from);
    }
    if (home.expected > 0) {
        snprintf(end, sizeof end, "; %u of %u %s%s at the end", (unsigned)home.moved,
                 (unsigned)home.expected,
                 moved.expected > 0 ? "" : plural_of(home.expected, "device ", "devices "),
                 home.at_backup ? "in place" : "at home");
    }
    if (bad > 0) {
        ret->example = moved.missing.device.v != 0 ? moved.missing : home.missing;
    }

    char foreign[CHECK_OBSERVED_LEN / 4] = "";
    describe_sip(&sip, foreign, sizeof foreign);
    cases_add(&ret->cases, &moved.cases);
    cases_add(&ret->cases, &home.cases);
    check_report(ret, check_verdict(ret, moved.moved + home.moved, bad), "%s%s%s", left, end,
                 foreign);
    check_if_failed(ret,
                    "%llu of %llu %s of %s did not move in time; "
                    "%llu of %llu %s not at home at the end",
                    (unsigned long long)(moved.expected - moved.moved),
                    COUNTED(moved.expected, "device", "devices"), from,
                    (unsigned long long)(home.expected - home.moved),
                    COUNTED(home.expected, "device was", "devices were"));
}

/* The longest time that a device takes to detect a silent CallManager. */
static int64_t detection_us(const struct history *h)
{
    const struct topology_timers *t = &h->topology->timers;
    return topology_silence(h->topology).us + 2 * t->phone_keepalive.us + t->node_down_after.us;
}

/* Whether the registry had taken the device from the node that owned it under `epoch`. That node
 * may learn of it much later, for example if the leader's disk stalls. */
static bool was_taken(const struct history *h, struct device_id device, uint32_t epoch,
                      int64_t moved)
{
    const struct history_owned *owned = history_owned(h, device, moved);
    return owned != NULL && owned->taken > epoch;
}

/* Whether the fleet was silent, in from..until, for so long that a node could drop its devices.
 * Such a device registers with whichever member of its group answers first. */
static bool was_given_up(const struct history *h, struct proc_id fleet, int64_t from, int64_t until)
{
    const struct topology_timers *t = &h->topology->timers;
    const int64_t patience_us = timeouts_phone_expiry_us(t) - t->phone_keepalive.us;
    const uint64_t procs = proc_set_of(fleet);

    const struct history_outage *o = disturbance_first(h, procs, DISTURBANCE_SILENT, from, until);
    while (o != NULL && min(o->until, until) - o->from < patience_us) {
        o = disturbance_next(h, procs, DISTURBANCE_SILENT, o->from + 1, until);
    }
    return o != NULL;
}

/* Whether a device had a reason to leave `node`: the node was down, hard to reach from its fleet,
 * or without a lease when the device lost it, or shortly before; or it had dropped the device. */
static bool had_reason(const struct history *h, struct proc_id fleet, struct proc_id node,
                       int64_t left, int64_t moved)
{
    int64_t from = awake_start(h, fleet, left, detection_us(h));
    const uint32_t down = DISTURBANCE_CALLMANAGER_DEAD | DISTURBANCE_SILENT;
    return disturbance_in(h, proc_set_of(node), down, from, moved) ||
           connectivity_hindered(h, node, fleet, from, moved) ||
           history_lacked_lease(h, node, from, moved) || was_given_up(h, fleet, from, moved);
}

/* Whether a fallback came too early: the home CallManager had not been up for fallback_watch. Only
 * starts are checked, because no event records when a device reconnected after a hang or a cut. */
static bool too_early(const struct history *h, struct proc_id home, int64_t moved)
{
    int64_t watch = h->topology->timers.fallback_watch.us;
    size_t from = history_from(h, moved - watch + watch / TOLERANCE_EARLY_PART);
    const struct event *end = &h->events[history_from(h, moved + 1)];
    const struct event *start = history_next(h, EVENT_PROCESS_START, home, from);
    if (start != NULL && start < end) {
        return true;
    }

    EVENTS_EACH (e, key_index_from(history_events(h, EVENT_SERVICE_START, home), from)) {
        if (e < end && strcmp(e->text, "callmanager") == 0) {
            return true;
        }
    }
    return false;
}

/* Whether the fleet started in from..until. Its devices then forget their earlier nodes. */
static bool has_restarted(const struct history *h, struct proc_id fleet, int64_t from,
                          int64_t until)
{
    const struct event *start = history_next(h, EVENT_PROCESS_START, fleet, history_from(h, from));
    return start != NULL && start->at.us <= until;
}

/* Judge each move of device `d` from one node to another. */
static void judge_moves(const struct history *h, uint32_t d, const struct device_info *info,
                        struct stay *ret)
{
    struct proc_id at = {0};
    uint32_t epoch = 0;
    int64_t since = 0, left = 0;
    const struct history_span *span = &h->moves_of[d];

    for (uint32_t i = 0; i < span->n; i++) {
        const struct history_move *move = &h->moves[span->first + i];
        if (!proc_id_some(move->node)) {
            if (left == 0) {
                left = move->at;
            }
            continue; /* judged at its next registration */
        }

        if (proc_id_some(at) && !proc_id_eq(at, move->node) &&
            history_covers(h, left != 0 ? left : move->at)) {
            bool home = topology_rank(h->topology, info->group, move->node) <
                        topology_rank(h->topology, info->group, at);
            bool early = home && left == 0 && too_early(h, move->node, move->at) &&
                         !has_restarted(h, info->fleet, since, move->at);
            bool causeless =
                !home && !had_reason(h, info->fleet, at, left != 0 ? left : move->at, move->at) &&
                !was_taken(h, (struct device_id){d}, epoch, move->at);

            ret->moves++;
            ret->early += early;
            ret->causeless += causeless;
            if (early || causeless) {
                check_expect(&ret->example,
                             (struct check_example){.at_us = move->at, .proc = at, .device = {d}},
                             "a device should stay at %s, but moved to %s",
                             topology_name(h->topology, at),
                             topology_name(h->topology, move->node));
            }
        }

        at = move->node;
        epoch = move->epoch;
        since = move->at;
        left = 0;
    }
}

void check_home_2(const struct history *h, struct check_result *ret)
{
    struct stay all = {0};
    for (uint32_t d = 1; d <= h->devices_n; d++) {
        struct device_info info;
        if (topology_device(h->topology, (struct device_id){d}, &info)) {
            judge_moves(h, d, &info, &all);
        }
    }

    if (all.causeless + all.early > 0) {
        ret->cases.judged = all.moves;
        ret->example = all.example;
        check_fail(ret,
                   "%llu %s a device left a healthy CallManager; "
                   "%llu %s a device went home before the watch was over",
                   COUNTED(all.causeless, "time", "times"), COUNTED(all.early, "time", "times"));
        return;
    }

    check_report(ret, check_verdict(ret, all.moves, 0),
                 "%llu %s, each away from a failed CallManager or home",
                 COUNTED(all.moves, "move", "moves"));
}
