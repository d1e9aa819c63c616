#include "cluster/check/history/sip_history.h"
#include "cluster/check/promise/incident.h"
#include "cluster/check/promise/promise.h"

#include "node/base/minmax.h"

#include <string.h>

#define DELAY_US  INT64_C(1500000) /* for the loss of a phone to reach the router */
#define REST_US   INT64_C(5000000) /* an agent who is not ready for this long is on a break */
#define NO_ANSWER "32767"          /* the reason code for ring-no-answer */

/* The nth agent, unless at a SIP phone: that may log its agent out at any time. */
static bool fleet_agent(const struct history *h, uint32_t nth, struct agent_info *ret_info)
{
    return topology_agent(h->topology, nth, ret_info) && !sip_history_is(h, ret_info->device);
}

/* Whether the agent was logged in just before `at`. */
static bool was_logged_in(const struct history *h, const struct agent_info *info, int64_t at)
{
    bool in = false;
    struct key_index_row row = key_index_of(&h->index.by_value, info->id.v);
    for (uint32_t i = 0; i < row.n && h->events[row.at[i]].at.us < at; i++) {
        const struct event *e = &h->events[row.at[i]];
        if (e->kind == EVENT_AGENT_STATE && e->value == info->id.v) {
            in = e->value2 != AGENT_STATE_LOGGED_OFF;
        } else if (e->kind == EVENT_AGENT_LOGOUT && e->value == info->id.v &&
                   e->value2 != LOGOUT_FAILOVER) {
            in = false;
        }
    }
    return in;
}

/* Whether the agent was logged out for a lost phone at or after `from`, and when. */
static bool was_logged_out(const struct history *h, const struct agent_info *info, int64_t from,
                           int64_t *ret_at)
{
    struct key_index_row row = key_index_of(&h->index.by_value, info->id.v);
    for (uint32_t i = 0; i < row.n; i++) {
        const struct event *e = &h->events[row.at[i]];
        if (e->at.us >= from && e->kind == EVENT_AGENT_LOGOUT && e->value == info->id.v &&
            e->value2 == LOGOUT_PHONE_LOST) {
            *ret_at = e->at.us;
            return true;
        }
    }
    return false;
}

/* Whether the fleet had been stopped for good by `at`, and not by a fault. A run ends so, and on a
 * busy machine the PG lives long enough to miss the phones. */
static bool was_shut_down(const struct history *h, struct proc_id fleet, int64_t at)
{
    for (HISTORY_OUTAGES(i, h, at, at)) {
        const struct history_outage *o = &h->outages[i];
        if (proc_id_eq(o->proc, fleet) && !o->injected && o->from <= at &&
            o->until == HISTORY_FOREVER) {
            return true;
        }
    }
    return false;
}

/* Whether the fault at `from` logged the agent out. A logout does not count if the phone fell back
 * to the first member of its group before it, because a fallback also logs the agent out. */
static bool logged_out_by_fault(const struct history *h, const struct agent_info *info,
                                int64_t from)
{
    struct device_info phone;
    int64_t at = 0;
    if (!was_logged_out(h, info, from, &at) ||
        !topology_device_place(h->topology, info->device, &phone) ||
        was_shut_down(h, phone.fleet, at)) {
        return false;
    }

    struct proc_id home = h->topology->groups[phone.group].members[0];
    const struct history_span *span = &h->moves_of[info->device.v];
    for (uint32_t i = 1; i < span->n; i++) {
        const struct history_move *move = &h->moves[span->first + i];
        struct proc_id before = h->moves[span->first + i - 1].node;
        if (proc_id_eq(move->node, home) && proc_id_some(before) && !proc_id_eq(before, home) &&
            move->at >= from - DELAY_US && move->at <= at) {
            return false;
        }
    }
    return true;
}

/* The calls routed to the agent while the phone was lost, once the router could know of the
 * loss. */
static uint64_t calls_meanwhile(const struct history *h, const struct agent_info *info, int64_t t0)
{
    const struct history_move *move = history_rehomed(h, info->device, t0);
    int64_t until = move != NULL ? move->at : HISTORY_FOREVER;
    uint64_t n = 0;

    struct key_index_row row = key_index_of(&h->index.by_value, info->id.v);
    for (uint32_t i = 0; i < row.n; i++) {
        const struct event *e = &h->events[row.at[i]];
        n += e->kind == EVENT_ROUTED && e->value2 == ROUTE_LABEL && e->value == info->id.v &&
             e->at.us > t0 + DELAY_US && e->at.us < until;
    }
    return n;
}

void promise_agents_out(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t due = 0;
    uint64_t out = 0;
    uint64_t calls = 0;
    for (uint32_t i = 0; i < topology_agents_total(h->topology); i++) {
        struct agent_info info;
        int64_t at = 0;
        if (!fleet_agent(h, i, &info) ||
            !incident_took_callmanager(h, history_server(h, info.device, fault->from)) ||
            !was_logged_in(h, &info, fault->from)) {
            continue;
        }

        /* If the registry had already moved the phone home, that move may have logged the agent out
         * shortly before the fault. */
        bool moved = !incident_took_callmanager(h, history_owner(h, info.device, fault->from - 1));
        int64_t since = moved ? fault->from - DELAY_US : fault->from;
        due++;
        out += was_logged_out(h, &info, since, &at);
        calls += calls_meanwhile(h, &info, fault->from);
    }

    check_report(ret, check_verdict(ret, out, due - out + calls),
                 "%llu of %llu agents logged out with 50003, %llu calls for them meanwhile",
                 (unsigned long long)out, (unsigned long long)due, (unsigned long long)calls);
}

/* Whether the agent logged in again within `bound` of the logout at `from`. */
static bool at_work_again(const struct history *h, const struct agent_info *info, int64_t from,
                          int64_t bound)
{
    struct key_index_row row = key_index_of(&h->index.by_value, info->id.v);
    for (uint32_t i = 0; i < row.n; i++) {
        const struct event *e = &h->events[row.at[i]];
        if (e->at.us > from && e->kind == EVENT_AGENT_STATE && e->value == info->id.v &&
            e->value2 != AGENT_STATE_LOGGED_OFF && e->value2 != AGENT_STATE_UNKNOWN) {
            return e->at.us - from <= bound;
        }
    }
    return false;
}

void promise_agents_back(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t due = 0;
    uint64_t back = 0;
    uint64_t early = 0;
    for (uint32_t i = 0; i < topology_agents_total(h->topology); i++) {
        struct agent_info info;
        int64_t at = 0;
        if (!fleet_agent(h, i, &info) || !was_logged_out(h, &info, fault->from, &at)) {
            continue;
        }

        const struct history_move *move = history_rehomed(h, info.device, fault->from);
        int64_t able = move == NULL ? HISTORY_FOREVER : max(move->at, at);
        bool again = at_work_again(h, &info, at, check_at_most(ret, HISTORY_FOREVER));
        if (!again && able > h->end_us - h->topology->timers.live_bound.us) {
            early++; /* the phone returned too late to require a login */
            continue;
        }

        due++;
        back += again;
    }

    check_report(ret, check_share(ret, back > early ? back : 0, due - back),
                 "%llu of %llu logged in again, %llu have time left", (unsigned long long)back,
                 (unsigned long long)due, (unsigned long long)early);
}

void promise_agents_others(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_dead_callmanager(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t due = 0;
    uint64_t out = 0;
    for (uint32_t i = 0; i < topology_agents_total(h->topology); i++) {
        struct agent_info info;
        if (!fleet_agent(h, i, &info) ||
            incident_took_callmanager(h, history_server(h, info.device, fault->from)) ||
            !was_logged_in(h, &info, fault->from)) {
            continue;
        }

        due++;
        out += logged_out_by_fault(h, &info, fault->from);
    }

    check_report(ret, check_share(ret, due - out, out),
                 "%llu of %llu agents of other subscribers stayed logged in",
                 (unsigned long long)(due - out), (unsigned long long)due);
}

void promise_agents_none_out(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t due = 0;
    uint64_t out = 0;
    for (uint32_t i = 0; i < topology_agents_total(h->topology); i++) {
        struct agent_info info;
        if (fleet_agent(h, i, &info) && was_logged_in(h, &info, fault->from)) {
            due++;
            out += logged_out_by_fault(h, &info, fault->from);
        }
    }

    check_report(ret, check_share(ret, due - out, out), "%llu of %llu agents logged out with 50003",
                 (unsigned long long)out, (unsigned long long)due);
}

/* An agent's state at the fault. `idle` is the state to return to after a call: the last of ready
 * and not ready that the agent had, or asked for during the call. */
struct agent_snapshot {
    enum agent_state state, idle;
    int64_t since;
};

static bool is_idle(enum agent_state state)
{
    return state == AGENT_STATE_READY || state == AGENT_STATE_NOT_READY;
}

static struct agent_snapshot snapshot_at(const struct history *h, struct agent_id agent, int64_t at)
{
    struct agent_snapshot s = {.state = AGENT_STATE_LOGGED_OFF, .idle = AGENT_STATE_NOT_READY};
    struct key_index_row row = key_index_of(&h->index.by_value, agent.v);
    for (uint32_t i = 0; i < row.n && h->events[row.at[i]].at.us < at; i++) {
        const struct event *e = &h->events[row.at[i]];
        if (e->kind == EVENT_AGENT_AFTER && e->value == agent.v) {
            s.idle = (enum agent_state)e->value2;
        }
        if (e->kind != EVENT_AGENT_STATE || e->value != agent.v) {
            continue;
        }

        s.state = (enum agent_state)e->value2;
        if (is_idle(s.state)) {
            s.idle = s.state;
        }
        s.since = e->at.us;
    }
    return s;
}

enum kept { KEPT_UNKNOWN, KEPT_YES, KEPT_NO };

static bool is_about(const struct event *e, struct agent_id agent, int64_t t0)
{
    return e->kind == EVENT_AGENT_STATE && e->value == agent.v && e->at.us >= t0;
}

/* Whether an agent on a break stayed on it: no call was routed to the agent, who did not become
 * ready and was not logged off. A colleague's direct call is allowed. */
static enum kept stays_on_break(const struct history *h, struct agent_id agent, int64_t t0)
{
    struct key_index_row row = key_index_of(&h->index.by_value, agent.v);
    for (uint32_t i = 0; i < row.n; i++) {
        const struct event *e = &h->events[row.at[i]];
        bool call = e->kind == EVENT_ROUTED && e->value2 == ROUTE_LABEL && e->value == agent.v &&
                    e->at.us >= t0;
        bool left = is_about(e, agent, t0) &&
                    (e->value2 == AGENT_STATE_READY || e->value2 == AGENT_STATE_WORK_READY ||
                     e->value2 == AGENT_STATE_LOGGED_OFF);
        if (call || left) {
            return KEPT_NO;
        }
    }
    return KEPT_YES;
}

/* Whether the agent kept the state from before the fault. For a ready agent the next state decides;
 * for a busy one, the next idle state. */
static enum kept keeps_state(const struct history *h, struct agent_id agent,
                             const struct agent_snapshot *s, int64_t t0)
{
    enum agent_state idle = s->idle;
    struct key_index_row row = key_index_of(&h->index.by_value, agent.v);
    for (uint32_t i = 0; i < row.n; i++) {
        const struct event *e = &h->events[row.at[i]];
        enum agent_state state = (enum agent_state)e->value2;
        if (e->kind == EVENT_AGENT_AFTER && e->value == agent.v && e->at.us >= t0) {
            idle = state;
        }
        if (!is_about(e, agent, t0)) {
            continue;
        }

        if (state == AGENT_STATE_LOGGED_OFF) {
            return KEPT_NO;
        }
        if (s->state == AGENT_STATE_READY) {
            return state == AGENT_STATE_NOT_READY ? KEPT_NO : KEPT_YES;
        }
        if (is_idle(state)) {
            /* Ring-no-answer makes an agent not ready, whatever the fault did. */
            if (strcmp(e->text, NO_ANSWER) == 0) {
                return KEPT_UNKNOWN;
            }
            return state == idle ? KEPT_YES : KEPT_NO;
        }
    }
    return KEPT_UNKNOWN;
}

/* An agent who became not ready within the last REST_US may be about to go ready, and is not
 * judged. */
static enum kept kept(const struct history *h, struct agent_id agent,
                      const struct agent_snapshot *s, int64_t t0)
{
    if (s->state == AGENT_STATE_LOGGED_OFF) {
        return KEPT_UNKNOWN;
    }
    if (s->state == AGENT_STATE_NOT_READY) {
        return s->since < t0 - REST_US ? stays_on_break(h, agent, t0) : KEPT_UNKNOWN;
    }
    return keeps_state(h, agent, s, t0);
}

/* A pass needs at least one agent who was ready and one on a break. */
void promise_agents_states(const struct history *h, struct check_result *ret)
{
    const struct history_outage *fault = incident_fault(h, ret);
    if (fault == NULL) {
        return;
    }

    uint64_t ready = 0;
    uint64_t resting = 0;
    uint64_t busy = 0;
    uint64_t other = 0;
    for (uint32_t i = 0; i < topology_agents_total(h->topology); i++) {
        struct agent_info info;
        if (!fleet_agent(h, i, &info)) {
            continue;
        }

        struct agent_snapshot s = snapshot_at(h, info.id, fault->from);
        enum kept outcome = kept(h, info.id, &s, fault->from);
        bool yes = outcome == KEPT_YES;
        other += outcome == KEPT_NO;
        ready += yes && s.state == AGENT_STATE_READY;
        resting += yes && s.state == AGENT_STATE_NOT_READY;
        busy += yes && !is_idle(s.state);
    }

    bool tried = ready != 0 && resting != 0;
    check_report(
        ret, check_verdict(ret, tried ? ready + resting + busy : 0, other),
        "%llu available agents stayed so, %llu not ready, %llu returned to their state after "
        "a call or wrap-up; %llu did not",
        (unsigned long long)ready, (unsigned long long)resting, (unsigned long long)busy,
        (unsigned long long)other);
}
