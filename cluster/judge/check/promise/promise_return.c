#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"

#include <stdlib.h>

#define MS 1000

/* When a dead CallManager came back, or -1. */
static int64_t returned(const struct history *h, struct check_result *ret)
{
    return incident_dead_callmanager(h, ret) != NULL ? incident_returned(h, ret) : -1;
}

/* `due` devices had to be at home by the end, and `home` of them went there without a call;
 * `early` ones still had time. */
struct homes {
    uint64_t due, home, early;
    int64_t slowest;
};

static bool moved_in_call(const struct history *h, struct device_id id, int64_t at)
{
    return history_busy_until(h, id, at - TOLERANCE_IN_FLIGHT_US) > at + TOLERANCE_IN_FLIGHT_US;
}

/* Count the idle or the busy devices of one kind whose home CallManager failed and returned at
 * `back`. */
static struct homes count_homes(const struct history *h, int64_t back, enum device_kind kind,
                                bool busy)
{
    const struct topology_timers *t = &h->topology->timers;
    struct homes all = {0};
    for (uint32_t d = 1; d <= h->devices_n; d++) {
        struct device_info info;
        struct device_id id = {d};
        if (!topology_device(h->topology, id, &info) || info.kind != kind || info.sip ||
            info.trunk) {
            continue;
        }
        struct proc_id home = h->topology->groups[info.group].members[0];
        if (!incident_took_callmanager(h, home)) {
            continue;
        }

        /* A device is busy if it has a call when its fallback is due, one fallback_watch after the
         * return. */
        int64_t turn = back + t->fallback_watch.us;
        int64_t until = history_busy_until(h, id, turn);
        if ((until > turn) != busy) {
            continue;
        }

        if (!proc_id_eq(history_server(h, id, h->end_us), home)) {
            bool late = until != HISTORY_FOREVER &&
                        until + t->fallback_watch.us + 2 * t->home_bound.us <= h->end_us;
            all.due += late;
            all.early += !late;
            continue;
        }

        all.due++;
        const struct history_move *move = history_rehomed(h, id, back);
        if (move != NULL && moved_in_call(h, id, move->at)) {
            continue;
        }

        all.home++;
        if (move != NULL && move->at - back > all.slowest) {
            all.slowest = move->at - back;
        }
    }
    return all;
}

/* Inconclusive unless more devices are at home than still have time. */
static enum verdict verdict_of(struct check_result *ret, const struct homes *all)
{
    const enum verdict verdict =
        check_share(ret, all->home > all->early ? all->home : 0, all->due - all->home);

    ret->cases.judged = all->due;
    cases_excuse(&ret->cases, all->early, cases_reason(EXCUSE_RUN_ENDED));
    return verdict;
}

void promise_return_idle(const struct history *h, struct check_result *ret)
{
    int64_t back = returned(h, ret);
    if (back >= 0) {
        struct homes all = count_homes(h, back, DEVICE_KIND_PHONE, false);
        check_report(ret, verdict_of(ret, &all),
                     "%llu of %llu %s at home again, the last after %lld ms; %llu have time left",
                     (unsigned long long)all.home, COUNTED(all.due, "idle phone", "idle phones"),
                     (long long)(all.slowest / MS), (unsigned long long)all.early);
        check_if_failed(ret, "%llu of %llu %s did not go home in time",
                        (unsigned long long)(all.due - all.home),
                        COUNTED(all.due, "idle phone", "idle phones"));
    }
}

void promise_return_busy(const struct history *h, struct check_result *ret)
{
    int64_t back = returned(h, ret);
    if (back >= 0) {
        struct homes all = count_homes(h, back, DEVICE_KIND_PHONE, true);
        check_report(ret, verdict_of(ret, &all),
                     "%llu of %llu %s that were busy went home after their call; "
                     "%llu have time left",
                     (unsigned long long)all.home, COUNTED(all.due, "phone", "phones"),
                     (unsigned long long)all.early);
        check_if_failed(ret, "%llu of %llu %s did not go home after the call, or went during it",
                        (unsigned long long)(all.due - all.home),
                        COUNTED(all.due, "busy phone", "busy phones"));
    }
}

/* A gateway's drain: from its release by its owner until it registers elsewhere or stays after
 * all. */
struct drain {
    uint32_t device;
    uint16_t owner;
    int64_t from, until;
    bool stayed;
};

static bool ends_drain(const struct history *h, const struct event *e)
{
    /* A node that catches up or replays its log reports earlier owners again. */
    if (e->kind == EVENT_OWNER_CHANGED) {
        const struct history_owned *before = history_owned(h, e->device, e->at.us - 1);
        return before == NULL || e->epoch > (proc_id_some(e->peer) ? before->given : before->taken);
    }
    return e->kind == EVENT_REGISTERED || e->kind == EVENT_DEVICE_LOST ||
           e->kind == EVENT_FALLBACK_ENDED;
}

/* The drains since the start of the fault, not only since its end: a gateway that goes home in
 * stages may begin its first drain before the heal. */
static struct drain *find_drains(const struct history *h, uint32_t *ret_n)
{
    size_t since = history_from(h, history_fault(h)->from);
    uint32_t n = 0;
    uint32_t most = 0;
    for (size_t i = since; i < h->events_n; i++) {
        most += h->events[i].kind == EVENT_DRAIN;
    }

    struct drain *drains = memory_new(most + 1, sizeof drains[0]);
    for (size_t i = since; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind != EVENT_DRAIN) {
            continue;
        }

        struct drain *d = &drains[n++];
        *d = (struct drain){.device = e->device.v,
                            .owner = history_server(h, e->device, e->at.us).v,
                            .from = e->at.us,
                            .until = HISTORY_FOREVER};

        EVENTS_EACH (end, key_index_from(history_device_events(h, e->device), i + 1)) {
            if (ends_drain(h, end)) {
                d->until = end->at.us;
                d->stayed = end->kind == EVENT_FALLBACK_ENDED;
                break;
            }
        }
    }

    *ret_n = n;
    return drains;
}

/* How often an owner let a gateway drain while `most` others were draining already. */
static uint64_t too_many(const struct drain *drains, uint32_t n, uint32_t most)
{
    uint64_t times = 0;
    for (uint32_t k = 0; k < n; k++) {
        uint32_t others = 0;
        for (uint32_t i = 0; i < k; i++) {
            others += drains[k].from < drains[i].until && drains[k].owner == drains[i].owner &&
                      drains[k].device != drains[i].device;
        }
        times += others >= most;
    }
    return times;
}

static bool was_drained(const struct drain *drains, uint32_t n, uint32_t device, int64_t at)
{
    for (uint32_t i = 0; i < n; i++) {
        if (drains[i].device == device && drains[i].from <= at && !drains[i].stayed) {
            return true;
        }
    }
    return false;
}

/* Under traffic a gateway is never idle before it drains, so idle and busy gateways are judged
 * together: each must be at home in the end, if it had the time. */
void promise_return_gateways(const struct history *h, struct check_result *ret)
{
    int64_t back = returned(h, ret);
    if (back < 0) {
        return;
    }

    const struct topology_timers *t = &h->topology->timers;
    uint32_t drains_n = 0;
    struct drain *drains = find_drains(h, &drains_n);

    uint64_t home = 0;
    uint64_t away = 0;
    uint64_t cut = 0;
    uint64_t crowded = too_many(drains, drains_n, topology_gateway_moves(h->topology));
    for (uint32_t d = 1; d <= h->devices_n; d++) {
        struct device_info info;
        struct device_id id = {d};
        if (!topology_device(h->topology, id, &info) || info.kind != DEVICE_KIND_GATEWAY ||
            info.sip || info.trunk) {
            continue;
        }
        struct proc_id own = h->topology->groups[info.group].members[0];
        if (!incident_took_callmanager(h, own)) {
            continue;
        }

        int64_t until = history_busy_until(h, id, back + t->fallback_watch.us);
        if (proc_id_eq(history_server(h, id, h->end_us), own)) {
            home++;
        } else if (until != HISTORY_FOREVER &&
                   until + t->fallback_watch.us + 2 * t->home_bound.us <= h->end_us) {
            away++;
        } else {
            cases_excuse(&ret->cases, 1, cases_reason(EXCUSE_RUN_ENDED));
        }

        const struct history_move *move = history_rehomed(h, id, back);
        /* A gateway must not move with a call, or without a drain. */
        cut += move != NULL && (history_busy_until(h, id, move->at) != move->at ||
                                !was_drained(drains, drains_n, d, move->at));
    }

    free(drains);
    check_report(ret, check_verdict(ret, home, away + cut + crowded),
                 "%llu of %llu %s went home, %llu of them without draining; "
                 "%u were let go, %llu %s too many at once",
                 (unsigned long long)home, COUNTED(home + away, "gateway", "gateways"),
                 (unsigned long long)cut, drains_n, COUNTED(crowded, "time", "times"));
    check_if_failed(ret,
                    "%llu %s did not go home; %llu %s went without draining; "
                    "%llu %s too many were let go at once",
                    COUNTED(away, "gateway", "gateways"), COUNTED(cut, "gateway", "gateways"),
                    COUNTED(crowded, "time", "times"));
    ret->cases.judged = home + away;
}

/* The state hash that a node logged for a log index; false if it logged none. */
static bool hash_at(const struct history *h, struct proc_id node, int64_t index, int64_t *ret_hash)
{
    const struct event *e = history_last(h, EVENT_STATE_HASH, node, h->events_n);
    while (e != NULL && event_state_hash_index(e) != index) {
        e = history_last(h, EVENT_STATE_HASH, node, (size_t)(e - h->events));
    }

    *ret_hash = e != NULL ? event_state_hash_hash(e) : 0;
    return e != NULL;
}

/* Nodes log their hash only now and then, so compare them at the last index that all have
 * logged. */
void promise_return_hash(const struct history *h, struct check_result *ret)
{
    int64_t back = incident_returned(h, ret);
    if (back < 0) {
        return;
    }

    struct proc_id back_again = history_fault(h)->proc;
    bool is_node = history_kind(h, back_again) == PROC_NODE;
    for (size_t i = h->events_n; i > 0 && h->events[i - 1].at.us >= back; i--) {
        const struct event *e = &h->events[i - 1];
        uint64_t nodes = 0;
        uint64_t known = 0;
        uint64_t same = 0;
        if (e->kind != EVENT_STATE_HASH || (is_node && !proc_id_eq(e->proc, back_again))) {
            continue;
        }

        for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
            int64_t hash = 0;
            if (members_of(history_members(h, e->at.us), (struct proc_id){v}) != MEMBERSHIP_SPARE) {
                bool has = hash_at(h, (struct proc_id){v}, event_state_hash_index(e), &hash);
                nodes++;
                known += has;
                same += has && hash == event_state_hash_hash(e);
            }
        }

        if (known == nodes) {
            check_report(ret, check_verdict(ret, same, nodes - same),
                         "%llu of %llu %s with the same hash at index %lld",
                         (unsigned long long)same, COUNTED(nodes, "node", "nodes"),
                         (long long)event_state_hash_index(e));
            return;
        }
    }

    check_report(ret, VERDICT_INCONCLUSIVE, "no index has a hash from every node since the return");
}
