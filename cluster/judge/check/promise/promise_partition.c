#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/judge/check/promise/promise_period.h"

#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

/* What the nodes did while they had no lease. */
struct alone {
    uint32_t nodes;
    uint64_t calls_taken, calls_refused, registered, registrations_refused;
};

bool promise_partition_is_refuse(const struct history *h)
{
    return !topology_has_islands(h->topology);
}

bool promise_partition_is_islands(const struct history *h)
{
    return topology_has_islands(h->topology);
}

static void count_node(const struct history *h, struct proc_id node, struct promise_period period,
                       struct alone *sum)
{
    for (size_t i = history_from(h, period.from); i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        /* It is the device that logs a refused registration. */
        const struct proc_id actor = e->kind == EVENT_REGISTER_REFUSED ? e->peer : e->proc;
        if (!proc_id_eq(actor, node) || !promise_period_has(period, e)) {
            continue;
        }

        const bool no_quorum = e->reason == REASON_NO_QUORUM;
        sum->calls_taken += e->kind == EVENT_KEY_TAKEN && event_key_taken_key(e) == KEY_DIAL;
        sum->calls_refused +=
            e->kind == EVENT_KEY_REFUSED && event_key_refused_key(e) == KEY_DIAL && no_quorum;
        sum->registered += e->kind == EVENT_REGISTER_ACKED;
        sum->registrations_refused += e->kind == EVENT_REGISTER_REFUSED && no_quorum;
    }
}

/* Count over every period after the fault in which a node had no lease. Returns false, with an
 * inconclusive result, if there was none. */
static bool count_alone(const struct history *h, struct check_result *ret, struct alone *ret_sum)
{
    const struct history_outage *fault = incident_fault(h, ret);
    *ret_sum = (struct alone){0};
    if (fault == NULL) {
        return false;
    }

    for (size_t i = history_from(h, fault->from); i < h->events_n; i++) {
        const struct event *lost = &h->events[i];
        if (lost->kind != EVENT_LEASE_LOST) {
            continue;
        }

        const struct event *got =
            promise_period_first(h, promise_period_since(lost->at.us), EVENT_LEASE_GOT, lost->proc);
        const int64_t edge_us = incident_delay_us(h, TOLERANCE_LEASE_EDGE_US);
        const struct promise_period period = {lost->at.us + edge_us,
                                              got != NULL ? got->at.us - edge_us : HISTORY_FOREVER};
        ret_sum->nodes += period.from < period.until;
        count_node(h, lost->proc, period, ret_sum);
    }

    if (ret_sum->nodes == 0) {
        check_report(ret, VERDICT_INCONCLUSIVE, "no node stayed without a quorum");
    }
    return ret_sum->nodes > 0;
}

static void report_alone(const struct alone *a, enum verdict verdict, struct check_result *ret)
{
    check_report(
        ret, verdict,
        "without a quorum, nodes took %llu %s and %llu %s, and refused %llu %s and %llu %s",
        COUNTED(a->calls_taken, "call", "calls"),
        COUNTED(a->registered, "registration", "registrations"),
        COUNTED(a->calls_refused, "call", "calls"),
        COUNTED(a->registrations_refused, "registration", "registrations"));
    ret->cases.judged =
        a->calls_taken + a->registered + a->calls_refused + a->registrations_refused;
}

void promise_partition_refuses(const struct history *h, struct check_result *ret)
{
    struct alone a;
    if (count_alone(h, ret, &a)) {
        report_alone(&a,
                     check_verdict(ret, min(a.calls_refused, a.registrations_refused),
                                   a.calls_taken + a.registered),
                     ret);
        check_if_failed(ret, "%llu %s taken without a quorum; %llu %s taken without a quorum",
                        COUNTED(a.calls_taken, "call was", "calls were"),
                        COUNTED(a.registered, "registration was", "registrations were"));
    }
}

void promise_partition_serves(const struct history *h, struct check_result *ret)
{
    struct alone a;
    if (count_alone(h, ret, &a)) {
        report_alone(&a,
                     check_verdict(ret, min(a.calls_taken, a.registered),
                                   a.calls_refused + a.registrations_refused),
                     ret);
        check_if_failed(
            ret, "%llu %s refused for want of a quorum; %llu %s refused for want of a quorum",
            COUNTED(a.calls_refused, "call was", "calls were"),
            COUNTED(a.registrations_refused, "registration was", "registrations were"));
    }
}

/* When a device that was reset by the event at `place` registered again. A phone in a call waits
 * for the end of that call, so `*ret_from` is the later of the two. */
static int64_t registered_again(const struct history *h, size_t place, int64_t *ret_from)
{
    const struct event *reset = &h->events[place];
    *ret_from = reset->at.us;

    for (const struct event *e = reset; e < h->events + h->events_n; e++) {
        if (!device_id_eq(e->device, reset->device)) {
            continue;
        }
        if (e->kind == EVENT_REGISTER_ACKED) {
            return e->at.us;
        }
        if (e->kind == EVENT_CALL_END) {
            *ret_from = e->at.us;
        }
    }
    return HISTORY_FOREVER;
}

void promise_partition_resets(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return;
    }

    const int64_t bound = check_at_most(ret, h->topology->timers.home_bound.us);
    uint32_t resets = 0;
    uint32_t late = 0;
    for (size_t i = history_from(h, fault->from); i < h->events_n; i++) {
        if (h->events[i].kind == EVENT_RESET_SENT && h->events[i].reason == REASON_DUPLICATE) {
            int64_t from = 0;
            const int64_t back = registered_again(h, i, &from);
            resets++;

            /* A SIP phone decides for itself when to register. */
            late += back > from + bound && !sip_history_is(h, h->events[i].device);
        }
    }

    check_report(ret, check_pass_if(ret, resets > 0 && late == 0),
                 "%llu %s reset as duplicates; "
                 "%u of them did not register again within %lld ms",
                 COUNTED(resets, "device was", "devices were"), late, (long long)(bound / 1000));
    check_if_failed(ret, "%llu %s did not register again within %lld ms of a reset; %s",
                    COUNTED(late, "device", "devices"), (long long)(bound / 1000),
                    resets > 0 ? "" : "no device was reset as a duplicate");
    ret->cases.judged = max(resets, 1U);
}
