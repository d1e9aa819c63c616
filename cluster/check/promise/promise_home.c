#include "cluster/check/promise/incident.h"
#include "cluster/check/promise/promise.h"

#include "node/base/minmax.h"

#define MS 1000

/* The time limit for gateways, which fail over together and without waiting for a timeout. */
#define AT_ONCE_US INT64_C(3000000)
#define NOTICED_US INT64_C(10000000)

/* Whether device `d` is of this kind and was registered at a CallManager that the fault took
 * down. */
static bool was_home(const struct history *h, const struct history_outage *fault, uint32_t d,
                     enum device_kind kind, struct device_info *ret_info)
{
    return topology_device(h->topology, (struct device_id){d}, ret_info) &&
           ret_info->kind == kind &&
           incident_took_callmanager(h, history_server(h, (struct device_id){d}, fault->from));
}

/* When the device first registered at `node`, at or after `from`; FOREVER if it never did. */
static int64_t arrived(const struct history *h, uint32_t d, struct proc_id node, int64_t from)
{
    const struct history_span *span = &h->moves_of[d];
    for (uint32_t i = 0; i < span->n; i++) {
        const struct history_move *move = &h->moves[span->first + i];
        if (move->at >= from && proc_id_eq(move->node, node)) {
            return move->at;
        }
    }
    return HISTORY_FOREVER;
}

static void judge_moved(const struct history *h, struct check_result *ret, enum device_kind kind,
                        const char *what, int64_t usual)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    int64_t bound = check_at_most(ret, usual);
    uint64_t there_then = 0;
    uint64_t idle = 0;
    uint64_t moved = 0;
    int64_t slowest = 0;
    int64_t made = incident_injected_us(h);
    struct proc_id target = {0};
    for (uint32_t d = 1; d <= h->devices_n; d++) {
        struct device_info info;
        struct device_id id = {d};
        if (!was_home(h, fault, d, kind, &info)) {
            continue;
        }

        there_then++;
        if (kind == DEVICE_KIND_PHONE && history_busy_until(h, id, fault->from) != fault->from) {
            continue;
        }

        idle++;
        target = history_first_living(h, info.group, made);
        int64_t there = arrived(h, d, target, fault->from);
        moved += there <= made + bound;
        if (there != HISTORY_FOREVER && there - fault->from > slowest) {
            slowest = there - fault->from; /* late arrivals count, too */
        }
    }

    if (there_then == 0) {
        check_report(ret, VERDICT_DOES_NOT_APPLY, "the CallManager that failed had no %s", what);
        return;
    }

    check_report(ret, check_share(ret, moved, idle - moved), "%llu of %llu %s on %s after %lld ms",
                 (unsigned long long)moved, (unsigned long long)idle, what,
                 topology_name(h->topology, target), (long long)(slowest / MS));
}

void promise_home_phones(const struct history *h, struct check_result *ret)
{
    judge_moved(h, ret, DEVICE_KIND_PHONE, "idle phones", h->topology->timers.home_bound.us);
}

void promise_home_gateways(const struct history *h, struct check_result *ret)
{
    int64_t bound = h->topology->timers.home_bound.us;
    const struct history_outage *fault = history_fault(h);

    /* A silent CallManager is detected only by missed keepalives, which takes the usual bound. */
    if (fault == NULL || !history_silences(fault)) {
        bound = min(bound, AT_ONCE_US);
    }
    judge_moved(h, ret, DEVICE_KIND_GATEWAY, "gateways", bound);
}

/* What became of the phones and gateways of a CallManager that failed. */
struct fates {
    uint64_t moved, kept_in_call, lost;
};

/* Whether the device lost its CallManager in a call, soon enough to have lost it by the fault. */
static bool kept_call(const struct history *h, struct device_id id, int64_t fault_at)
{
    const struct history_span *span = &h->moves_of[id.v];
    for (uint32_t i = 0; i < span->n; i++) {
        const struct history_move *m = &h->moves[span->first + i];
        if (m->in_call && m->at >= fault_at && m->at < fault_at + NOTICED_US) {
            return true;
        }
    }
    return false;
}

static void add_fate(const struct history *h, const struct history_outage *fault,
                     struct device_id id, struct fates *fates)
{
    const bool rehomed = history_rehomed(h, id, fault->from) != NULL;

    if (kept_call(h, id, fault->from)) {
        const int64_t idle_since = history_busy_until(h, id, fault->from);
        fates->kept_in_call++;
        fates->lost += !rehomed && idle_since < h->end_us - h->topology->timers.home_bound.us;
    } else if (rehomed) {
        fates->moved++;
    } else if (fault->until == HISTORY_FOREVER || !proc_id_some(history_server(h, id, h->end_us))) {
        fates->lost++; /* else the fault was over before the device noticed it */
    }
}

void promise_home_none_lost(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    struct fates fates = {0};
    for (struct device_id id = {1}; id.v <= h->devices_n; id.v++) {
        if (proc_id_eq(history_server(h, id, fault->from), fault->proc)) {
            add_fate(h, fault, id, &fates);
        }
    }

    check_report(ret, check_share(ret, fates.moved + fates.kept_in_call, fates.lost),
                 "%llu devices moved, %llu kept their call, %llu lost",
                 (unsigned long long)fates.moved, (unsigned long long)fates.kept_in_call,
                 (unsigned long long)fates.lost);
}

void promise_home_publisher(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    struct proc_id pub = topology_publisher(h->topology);
    for (uint32_t i = 0; i < h->topology->groups_n; i++) {
        for (uint32_t m = 0; m < h->topology->groups[i].members_n; m++) {
            if (proc_id_eq(h->topology->groups[i].members[m], pub)) {
                check_report(ret, VERDICT_DOES_NOT_APPLY, "%s is in the CallManager group %s",
                             topology_name(h->topology, pub), h->topology->groups[i].name);
                return;
            }
        }
    }

    uint64_t there = 0;
    uint64_t all = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_REGISTERED && e->at.us >= fault->from) {
            all++;
            there += proc_id_eq(e->peer, pub);
        }
    }

    check_report(ret, check_verdict(ret, all, there), "%llu of %llu registrations at %s",
                 (unsigned long long)there, (unsigned long long)all,
                 topology_name(h->topology, pub));
}

/* Whether every move of the device in t0..until was to an earlier member of its group. Such a
 * fallback may date from before the fault: gateways that registered at a backup when the cluster
 * started drain and go home one by one. */
static bool only_went_home(const struct history *h, uint32_t d, int64_t t0, int64_t until)
{
    const struct history_span *span = &h->moves_of[d];
    struct device_info info;
    if (!topology_device(h->topology, (struct device_id){d}, &info)) {
        return false;
    }

    struct proc_id at = history_server(h, (struct device_id){d}, t0);
    for (uint32_t i = 0; i < span->n; i++) {
        const struct history_move *move = &h->moves[span->first + i];
        if (move->at < t0 || move->at >= until) {
            continue;
        }
        if (!proc_id_some(move->node) || topology_rank(h->topology, info.group, move->node) >=
                                             topology_rank(h->topology, info.group, at)) {
            return false;
        }
        at = move->node;
    }
    return true;
}

/* Judges the devices that were registered at the fault, until the next fault or the end of the
 * run. */
void promise_home_unmoved(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t stayed = 0;
    uint64_t moved = 0;
    int64_t next = incident_next(h);
    for (uint32_t d = 1; d <= h->devices_n; d++) {
        struct proc_id home = history_server(h, (struct device_id){d}, fault->from);
        if (proc_id_some(home) && !incident_took_callmanager(h, home)) {
            bool still = only_went_home(h, d, fault->from, next);
            stayed += still;
            moved += !still;
        }
    }

    check_report(ret, check_share(ret, stayed, moved),
                 "%llu of %llu phones and gateways stayed with their CallManager",
                 (unsigned long long)stayed, (unsigned long long)(stayed + moved));
}
