#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/judge/check/promise/promise_period.h"

#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/workload_key.h"

#include <stdlib.h>
#include <string.h>

#define MS 1000

/* Find the period in which the publisher was down. If it never was, returns false and sets the
 * result to inconclusive. */
static bool publisher_away(const struct history *h, struct check_result *ret,
                           struct promise_period *ret_period)
{
    const uint32_t services = DISTURBANCE_NO_CALLMANAGER | DISTURBANCE_NO_CTIMANAGER;
    const struct history_outage *away = incident_first(
        h, proc_set_of(topology_publisher(h->topology)), DISTURBANCE_ANY & ~services);
    if (away == NULL) {
        check_report(ret, VERDICT_INCONCLUSIVE, "the publisher was never away");
        return false;
    }

    *ret_period = (struct promise_period){away->from, away->until};
    return true;
}

/* Find the first period in which no majority of the voters ran. If there is none, returns false and
 * sets the result to inconclusive. */
static bool without_quorum(const struct history *h, struct check_result *ret,
                           struct promise_period *ret_period)
{
    struct promise_period period = {HISTORY_FOREVER, HISTORY_FOREVER};
    for (uint32_t i = history_fault_index(h); i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (o->from < period.from && !history_quorum(h, o->from)) {
            period.from = o->from;
        }
    }

    for (uint32_t i = history_fault_index(h); i < h->outages_n && period.from != HISTORY_FOREVER;
         i++) {
        const struct history_outage *o = &h->outages[i];
        if (o->until > period.from && o->until < period.until && history_quorum(h, o->until)) {
            period.until = o->until;
        }
    }

    *ret_period = period;
    if (period.from == HISTORY_FOREVER) {
        check_report(ret, VERDICT_INCONCLUSIVE, "a majority of the nodes ran all the time");
    }
    return period.from != HISTORY_FOREVER;
}

/* The period without its start, in which earlier commits may still be logged. A follower learns of
 * them by the next heartbeat, perhaps from a new leader, which takes as long in virtual time. */
static struct promise_period after_delay(struct promise_period period)
{
    return (struct promise_period){period.from + TOLERANCE_ADMITTED_US, period.until};
}

static uint64_t count(const struct history *h, struct promise_period period, enum event_kind kind,
                      enum reason reason)
{
    uint64_t n = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        n += e->kind == kind && e->reason == reason && promise_period_has(period, e);
    }
    return n;
}

/* Whether the write is of user data, whose key is a phone number, and not of configuration. */
static bool is_user_data(const struct history *h, const struct event *e)
{
    char number[NUMBER_LEN] = "";
    const size_t length = strcspn(e->text, "=");
    if (length >= sizeof number) {
        return false;
    }

    memcpy(number, e->text, length);
    return device_id_some(topology_number(h->topology, number)) || workload_key_is_forward(number);
}

static uint64_t count_refused(const struct history *h, struct promise_period period, bool user)
{
    uint64_t n = 0;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        n += e->kind == EVENT_WRITE_REFUSED && promise_period_has(period, e) &&
             is_user_data(h, e) == user;
    }
    return n;
}

/* The newest entry that any node has applied, and the node that did so first. */
struct newest {
    int64_t index;
    struct proc_id node;
    struct incarnation life;
};

/* Call it for every event. Returns true for the first report of a write: every node logs each one,
 * and again when it replays its log. One entry may hold several writes. */
static bool is_new_write(struct newest *newest, const struct event *e)
{
    if (e->kind == EVENT_RAFT_SNAPSHOT && event_raft_snapshot_index(e) >= newest->index) {
        *newest = (struct newest){.index = event_raft_snapshot_index(e)};
    }
    if (e->kind != EVENT_CONFIG_WRITTEN) {
        return false;
    }

    const int64_t index = event_config_written_index(e);
    if (index == 0) {
        return true; /* older nodes log no index */
    }
    if (index > newest->index) {
        *newest = (struct newest){index, e->proc, e->incarnation};
    }
    return index == newest->index && proc_id_eq(e->proc, newest->node) &&
           incarnation_eq(e->incarnation, newest->life);
}

/* When the workload asked for the write; the time of the write itself if it did not. */
static int64_t asked_us(const struct history *h, const struct event *written)
{
    const size_t length = strcspn(written->text, "=");
    if (!workload_key_is(written->text) || written->text[length] == '\0') {
        return written->at.us;
    }

    const int64_t content = strtoll(written->text + length + 1, NULL, 10);
    for (size_t i = (size_t)(written - h->events); i > 0; i--) {
        const struct event *e = &h->events[i - 1];
        if (e->kind == EVENT_WRITE_ASKED && event_write_asked_content(e) == content &&
            strlen(e->text) == length && strncmp(e->text, written->text, length) == 0) {
            return e->at.us;
        }
    }
    return written->at.us;
}

/* The writes that took effect in a period. `earlier` of them were on their way when it began: such
 * an entry may wait in a log until there is a leader again. */
struct written {
    uint64_t all, earlier;
};

static struct written count_written(const struct history *h, struct promise_period period,
                                    bool user)
{
    struct written n = {0};
    struct newest newest = {0};
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (!is_new_write(&newest, e) || !promise_period_has(period, e) ||
            is_user_data(h, e) != user) {
            continue;
        }

        n.all++;
        n.earlier += asked_us(h, e) < after_delay(period).from;
    }
    return n;
}

/* The Raft leader at `at`; none if there was none, or no event shows it. */
static struct proc_id leader_at(const struct history *h, int64_t at)
{
    struct proc_id leader = {0};
    for (size_t i = 0; i < h->events_n && h->events[i].at.us < at; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_RAFT_STATE && event_raft_state_state(e) == RAFT_STATE_LEADER) {
            leader = e->proc;
        } else if (e->kind == EVENT_RAFT_STATE && proc_id_eq(e->proc, leader)) {
            leader = (struct proc_id){0};
        }
    }
    return leader;
}

static const struct event *first_serving(const struct history *h, int64_t from)
{
    for (size_t i = 0; i < h->events_n; i++) {
        if (h->events[i].kind == EVENT_RAFT_SERVING && h->events[i].at.us >= from) {
            return &h->events[i];
        }
    }
    return NULL;
}

/* When a later fault takes down the leader itself, or its majority; FOREVER if none does. */
static int64_t unseated_us(const struct history *h, struct proc_id leader)
{
    for (uint32_t i = history_fault_index(h) + 1; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (o->injected &&
            (!history_up(h, leader, SERVICE_NONE, o->from) || !history_quorum(h, o->from))) {
            return o->from;
        }
    }
    return HISTORY_FOREVER;
}

/* When the fault took the leader down; FOREVER if it did not. A second fault within an election
 * timeout counts as part of the first, unless it leaves no majority that could elect. */
static int64_t leader_lost_us(const struct history *h, struct proc_id leader)
{
    const int64_t from = history_fault(h)->from;
    if (!history_up(h, leader, SERVICE_NONE, from)) {
        return from;
    }

    const int64_t unseated = unseated_us(h, leader);
    if (unseated <= from + h->topology->timers.raft_election.us && history_quorum(h, unseated)) {
        return unseated;
    }
    return HISTORY_FOREVER;
}

void promise_registry_leader(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return;
    }

    struct proc_id leader = leader_at(h, fault->from);
    const struct event *next = first_serving(h, fault->from);

    if (!proc_id_some(leader)) {
        check_report(ret, VERDICT_INCONCLUSIVE, "there was no leader before the fault");
        return;
    }

    const int64_t lost = leader_lost_us(h, leader);
    if (lost == HISTORY_FOREVER) {
        const int64_t unseated = unseated_us(h, leader);
        if (next != NULL && next->at.us < unseated) {
            check_report(
                ret, check_pass_if(ret, false), "%s led, and %s took its place although it is up",
                topology_name(h->topology, leader), topology_name(h->topology, next->proc));
        } else {
            check_report(ret, check_pass_if(ret, true), "%s led, and %s",
                         topology_name(h->topology, leader),
                         unseated == HISTORY_FOREVER ? "leads on" : "did so until a later fault");
        }
    } else if (next == NULL) {
        check_report(ret, check_pass_if(ret, false), "%s led, and no node succeeded it",
                     topology_name(h->topology, leader));
    } else {
        int64_t took = next->at.us - lost;
        int64_t bound = check_at_most(ret, h->topology->timers.live_bound.us);
        check_report(ret, check_pass_if(ret, took >= 0 && took <= bound),
                     "%s led; %s serves after %lld ms (bound %lld ms)",
                     topology_name(h->topology, leader), topology_name(h->topology, next->proc),
                     (long long)(took / MS), (long long)(bound / MS));
    }
}

bool promise_registry_leader_lost(const struct history *h)
{
    const struct history_outage *fault = history_fault(h);
    struct proc_id leader = leader_at(h, fault->from);
    return proc_id_some(leader) && leader_lost_us(h, leader) != HISTORY_FOREVER;
}

void promise_registry_registers(const struct history *h, struct check_result *ret)
{
    struct promise_period away;
    if (!publisher_away(h, ret, &away)) {
        return;
    }

    uint64_t acked = count(h, away, EVENT_REGISTER_ACKED, REASON_NONE);
    uint64_t refused = count(h, away, EVENT_REGISTER_REFUSED, REASON_NO_QUORUM);
    check_report(ret, check_verdict(ret, acked, refused),
                 "%llu %s without the publisher, %llu refused for want of a quorum",
                 COUNTED(acked, "registration", "registrations"), (unsigned long long)refused);
    check_if_failed(ret, "%llu %s refused for want of a quorum",
                    COUNTED(refused, "registration was", "registrations were"));
}

void promise_registry_config_refused(const struct history *h, struct check_result *ret)
{
    struct promise_period away;
    if (!publisher_away(h, ret, &away)) {
        return;
    }

    const struct written writes = count_written(h, away, false);
    uint64_t refused = count_refused(h, away, false);
    uint64_t written = writes.all - writes.earlier;

    cases_excuse(&ret->cases, writes.earlier, INCIDENT_IN_FLIGHT);
    check_report(ret, check_verdict(ret, refused, written),
                 "configuration refused %llu %s and written %llu %s without the publisher",
                 COUNTED(refused, "time", "times"), COUNTED(written, "time", "times"));
    check_if_failed(ret, "configuration was written %llu %s without the publisher",
                    COUNTED(written, "time", "times"));
}

/* Unlike a step, the workload waits for no quorum, so it also asks a node that must refuse. */
static uint64_t count_untimely(const struct history *h, struct promise_period period)
{
    uint64_t n = 0;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind != EVENT_WRITE_REFUSED || !workload_key_is_forward(e->text) ||
            !promise_period_has(period, e)) {
            continue;
        }

        /* A node may refuse what was pending just before it logs the loss of its lease. */
        n += !expected_service_holds_lease(h, e->proc, e->at.us) ||
             !expected_service_holds_lease(h, e->proc, e->at.us + TOLERANCE_TRANSIT_US);
    }
    return n;
}

void promise_registry_user_data(const struct history *h, struct check_result *ret)
{
    struct promise_period away;
    if (!publisher_away(h, ret, &away)) {
        return;
    }

    const uint64_t untimely = count_untimely(h, away);
    uint64_t refused = count_refused(h, away, true) - untimely;
    uint64_t written = count_written(h, away, true).all;

    check_report(ret, check_verdict(ret, written, refused),
                 "user data written %llu %s and refused %llu %s without the publisher",
                 COUNTED(written, "time", "times"), COUNTED(refused, "time", "times"));
    check_if_failed(ret, "user data was refused %llu %s without the publisher",
                    COUNTED(refused, "time", "times"));
}

/* When the last running node lost its lease; FOREVER if some node never did. */
static int64_t leases_lost(const struct history *h, struct promise_period period)
{
    int64_t last = period.from;
    for (uint16_t v = 1; v <= h->topology->procs_n; v++) {
        const struct proc_id node = {v};
        if (members_of(history_members(h, period.from), node) == MEMBERSHIP_SPARE ||
            !history_up(h, node, SERVICE_NONE, period.from)) {
            continue;
        }

        const struct event *lost = promise_period_first(h, period, EVENT_LEASE_LOST, node);
        if (lost == NULL) {
            return HISTORY_FOREVER;
        }
        last = max(last, lost->at.us);
    }
    return last;
}

void promise_registry_no_leader(const struct history *h, struct check_result *ret)
{
    struct promise_period period;
    if (!without_quorum(h, ret, &period)) {
        return;
    }

    int64_t lost = leases_lost(h, period);

    /* A candidate may still win with a vote that the dead node had sent, so skip one election
     * timeout. */
    struct promise_period after = {period.from + h->topology->timers.raft_election.us,
                                   period.until};
    uint64_t serving = count(h, after, EVENT_RAFT_SERVING, REASON_NONE);
    if (lost == HISTORY_FOREVER) {
        check_report(ret, check_pass_if(ret, false), "a running node never lost its lease");
        return;
    }

    int64_t bound = check_at_most(ret, h->topology->timers.home_bound.us);
    bool late = lost - period.from > bound;
    check_report(ret, check_pass_if(ret, serving == 0 && !late),
                 "no lease is left after %lld ms (bound %lld ms); "
                 "%llu %s a node served as leader",
                 (long long)((lost - period.from) / MS), (long long)(bound / MS),
                 COUNTED(serving, "time", "times"));
}

void promise_registry_none_registers(const struct history *h, struct check_result *ret)
{
    struct promise_period period;
    if (!without_quorum(h, ret, &period)) {
        return;
    }

    struct promise_period late = after_delay(period);
    uint64_t refused = count(h, period, EVENT_REGISTER_REFUSED, REASON_NO_QUORUM);
    uint64_t acked = count(h, late, EVENT_REGISTER_ACKED, REASON_NONE);

    cases_excuse(&ret->cases, count(h, period, EVENT_REGISTER_ACKED, REASON_NONE) - acked,
                 INCIDENT_IN_FLIGHT);
    check_report(ret, check_verdict(ret, refused, acked),
                 "%llu %s refused with NO_QUORUM, %llu acknowledged",
                 COUNTED(refused, "registration", "registrations"), (unsigned long long)acked);
    check_if_failed(ret, "%llu %s acknowledged without a quorum",
                    COUNTED(acked, "registration was", "registrations were"));
}

void promise_registry_user_data_refused(const struct history *h, struct check_result *ret)
{
    struct promise_period period;
    if (!without_quorum(h, ret, &period)) {
        return;
    }

    const struct written writes = count_written(h, period, true);
    uint64_t refused = count_refused(h, period, true);
    uint64_t written = writes.all - writes.earlier;

    cases_excuse(&ret->cases, writes.earlier, INCIDENT_IN_FLIGHT);
    check_report(ret, check_verdict(ret, refused, written),
                 "user data refused %llu %s and written %llu %s", COUNTED(refused, "time", "times"),
                 COUNTED(written, "time", "times"));
    check_if_failed(ret, "user data was written %llu %s without a quorum",
                    COUNTED(written, "time", "times"));
}

/* Once no node has a lease, dialling must be refused and no new call may connect. */
void promise_registry_no_new_call(const struct history *h, struct check_result *ret)
{
    struct promise_period period;
    if (!without_quorum(h, ret, &period)) {
        return;
    }

    int64_t lost = leases_lost(h, period);
    uint64_t refused = 0;
    uint64_t connected = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        refused += e->kind == EVENT_KEY_REFUSED && event_key_refused_key(e) == KEY_DIAL &&
                   e->reason == REASON_NO_QUORUM && promise_period_has(period, e);
    }

    for (size_t i = 0; i < h->legs_n && lost != HISTORY_FOREVER; i++) {
        const struct history_leg *leg = &h->legs[i];
        if (leg->begin_us > lost && leg->answer_us != 0 && leg->answer_us < period.until) {
            const bool is_new = leg->begin_us > lost + incident_delay_us(h, TOLERANCE_ADMITTED_US);
            connected += is_new;
            cases_excuse(&ret->cases, !is_new, INCIDENT_IN_FLIGHT);
        }
    }

    check_report(ret, check_verdict(ret, refused, connected),
                 "%llu %s refused with NO_QUORUM, %llu connected",
                 COUNTED(refused, "new call", "new calls"), (unsigned long long)connected);
    check_if_failed(ret, "%llu %s connected without a quorum",
                    COUNTED(connected, "call was", "calls were"));
}

void promise_registry_again(const struct history *h, struct check_result *ret)
{
    struct promise_period period;
    if (!without_quorum(h, ret, &period)) {
        return;
    }

    const struct event *serving = first_serving(h, period.until);
    if (period.until == HISTORY_FOREVER || serving == NULL) {
        check_report(ret, check_pass_if(ret, false), "no node has served as leader since");
        return;
    }

    struct promise_period after = promise_period_since(period.until);
    int64_t took = serving->at.us - period.until;
    uint64_t acked = count(h, after, EVENT_REGISTER_ACKED, REASON_NONE);
    int64_t bound = check_at_most(ret, h->topology->timers.live_bound.us);
    bool late = took > bound;
    check_report(ret, check_verdict(ret, acked, late),
                 "%s serves %lld ms after the return (bound %lld ms); %llu %s since",
                 topology_name(h->topology, serving->proc), (long long)(took / MS),
                 (long long)(bound / MS), COUNTED(acked, "registration", "registrations"));
}
