#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"

#include "cluster/judge/check/history/awake.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/minmax.h"
#include "node/base/raft_timers.h"

#define MS 1000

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

/* Whether the device was in a call when it lost its CallManager. */
static bool kept_call(const struct history *h, struct device_id id)
{
    const struct history_move *lost = incident_noticed(h, id);
    return lost != NULL && lost->in_call;
}

/* A phone may still get a call between the order of a fault and its effect. */
static bool was_busy(const struct history *h, struct device_id id, int64_t at)
{
    return history_busy_until(h, id, at) != at ||
           (kept_call(h, id) && history_had_leg(h, id, at, incident_noticed(h, id)->at));
}

static void judge_moved(const struct history *h, struct check_result *ret, enum device_kind kind,
                        int64_t usual)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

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
        if (kind == DEVICE_KIND_PHONE && was_busy(h, id, fault->from)) {
            continue;
        }

        idle++;
        target = history_first_living(h, info.group, made);
        int64_t there = arrived(h, d, target, fault->from);
        moved += there <= made + check_at_most(ret, awake_timeout_us(h, info.fleet, made, usual));
        if (there != HISTORY_FOREVER && there - fault->from > slowest) {
            slowest = there - fault->from; /* late arrivals count, too */
        }
    }

    const char *one = kind == DEVICE_KIND_PHONE ? "idle phone" : "gateway";
    const char *many = kind == DEVICE_KIND_PHONE ? "idle phones" : "gateways";
    if (there_then == 0) {
        check_report(ret, VERDICT_DOES_NOT_APPLY, "the CallManager that failed had no %s", many);
        return;
    }

    check_report(ret, check_share(ret, moved, idle - moved), "%llu of %llu %s on %s after %lld ms",
                 (unsigned long long)moved, COUNTED(idle, one, many),
                 topology_name(h->topology, target), (long long)(slowest / MS));
    check_if_failed(ret,
                    "%llu of %llu %s %s not on %s in time; %lld ms passed until the last arrival",
                    (unsigned long long)(idle - moved), COUNTED(idle, one, many),
                    plural_of(idle, "was", "were"), topology_name(h->topology, target),
                    (long long)(slowest / MS));
}

void promise_home_phones(const struct history *h, struct check_result *ret)
{
    judge_moved(h, ret, DEVICE_KIND_PHONE, h->topology->timers.home_bound.us);
}

void promise_home_gateways(const struct history *h, struct check_result *ret)
{
    int64_t bound = h->topology->timers.home_bound.us;
    const struct history_outage *fault = history_fault(h);

    /* A silent CallManager is detected only by missed keepalives, which takes the usual bound. */
    if (fault == NULL || (!history_silences(fault) && fault->fault != FAULT_POWER)) {
        bound =
            min(bound, TOLERANCE_GATEWAY_FAILOVER_US + raft_timers_slack(&h->topology->timers).us);
    }
    judge_moved(h, ret, DEVICE_KIND_GATEWAY, bound);
}

/* What became of the phones and gateways of a CallManager that failed. */
struct fates {
    uint64_t moved, kept_in_call, lost;
    uint64_t unaware; /* the fault was over before they noticed it */
};

static void add_fate(const struct history *h, const struct history_outage *fault,
                     struct device_id id, struct fates *fates)
{
    const bool rehomed = history_rehomed(h, id, fault->from) != NULL;

    if (kept_call(h, id)) {
        const int64_t idle_since = history_busy_until(h, id, incident_noticed(h, id)->at);
        const bool lost = !rehomed && idle_since < h->end_us - h->topology->timers.home_bound.us;
        fates->kept_in_call += !lost;
        fates->lost += lost;
    } else if (rehomed) {
        fates->moved++;
    } else if (fault->until == HISTORY_FOREVER || !proc_id_some(history_server(h, id, h->end_us))) {
        fates->lost++;
    } else {
        fates->unaware++;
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
        if (incident_took_callmanager(h, history_server(h, id, fault->from))) {
            add_fate(h, fault, id, &fates);
        }
    }

    cases_excuse(&ret->cases, fates.unaware, "the fault was over before the device noticed it");
    check_report(ret, check_share(ret, fates.moved + fates.kept_in_call, fates.lost),
                 "%llu %s moved, %llu kept their call, %llu lost",
                 COUNTED(fates.moved, "device", "devices"), (unsigned long long)fates.kept_in_call,
                 (unsigned long long)fates.lost);
    check_if_failed(ret, "%llu %s lost", COUNTED(fates.lost, "device was", "devices were"));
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

    check_report(ret, check_verdict(ret, all - there, there), "%llu of %llu %s at %s",
                 (unsigned long long)there, COUNTED(all, "registration", "registrations"),
                 topology_name(h->topology, pub));
}

/* The first move of the device since `t0` that was not to an earlier member of its group. Such a
 * fallback may date from before the fault: gateways that registered at a backup when the cluster
 * started drain and go home one by one. */
static const struct history_move *first_departure(const struct history *h, uint32_t d, int64_t t0)
{
    const struct history_span *span = &h->moves_of[d];
    struct device_info info;
    if (!topology_device(h->topology, (struct device_id){d}, &info)) {
        return NULL;
    }

    struct proc_id at = history_server(h, (struct device_id){d}, t0);
    for (uint32_t i = 0; i < span->n; i++) {
        const struct history_move *move = &h->moves[span->first + i];
        if (move->at <= t0) {
            continue;
        }
        if (!proc_id_some(move->node) || topology_rank(h->topology, info.group, move->node) >=
                                             topology_rank(h->topology, info.group, at)) {
            return move;
        }
        at = move->node;
    }
    return NULL;
}

/* Judges the devices that were registered at the fault. One that stayed until a later fault
 * took down its own CallManager has kept the promise. */
void promise_home_unmoved(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t stayed = 0;
    uint64_t moved = 0;
    for (uint32_t d = 1; d <= h->devices_n; d++) {
        struct proc_id home = history_server(h, (struct device_id){d}, fault->from);
        if (proc_id_some(home) && !incident_took_callmanager(h, home)) {
            const struct history_move *left = first_departure(h, d, fault->from);
            const bool still = left == NULL || left->at >= incident_next_of(h, left[-1].node);
            stayed += still;
            moved += !still;
        }
    }

    check_report(ret, check_share(ret, stayed, moved),
                 "%llu of %llu %s stayed with their CallManager", (unsigned long long)stayed,
                 COUNTED(stayed + moved, "phone or gateway", "phones and gateways"));
}
