#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"

#include "cluster/judge/check/history/tolerance.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#include <string.h>

#define NO_ANSWER "32767" /* the reason code for ring-no-answer */

/* The nth agent. false: it is excused, because a SIP phone may log its agent out at any time. */
static bool fleet_agent(const struct history *h, uint32_t nth, struct cases *cases,
                        struct agent_info *ret_info)
{
    if (!topology_agent(h->topology, nth, ret_info)) {
        return false;
    }

    const bool sip = sip_history_is(h, ret_info->device);
    cases_excuse(cases, sip, "the agent has a SIP phone, which may leave at any time");
    return !sip;
}

/* Likewise, but an agent counts whose SIP phone kept one registration from before the fault on. */
static bool settled_agent(const struct history *h, uint32_t nth, struct cases *cases,
                          struct agent_info *ret_info)
{
    if (topology_agent(h->topology, nth, ret_info) && !topology_has_islands(h->topology)) {
        const struct event *last = history_owner_given(h, ret_info->device, h->end_us);
        if (last != NULL && last->at.us < history_fault(h)->from - TOLERANCE_PHONE_NEWS_US &&
            proc_id_some(last->peer) && !history_disturbed(h, last->peer, last->at.us, h->end_us)) {
            return true;
        }
    }
    return fleet_agent(h, nth, cases, ret_info);
}

/* Whether the agent's state was up to somebody else from `from` on: a CTI client, which logs
 * nothing, or an operator. If so, the agent is excused. */
static bool is_directed(const struct history *h, const struct agent_info *info, int64_t from,
                        struct cases *cases)
{
    if (topology_driven(h->topology, info->id) && !h->topology->cti.own_clients.desktops) {
        cases_excuse(cases, 1, "a CTI client of your own decides on the agent's state");
        return true;
    }

    EVENTS_EACH (e, history_since(h, history_device_events(h, info->device), from)) {
        if (e->kind == EVENT_AGENT_INTENT) {
            cases_excuse(cases, 1, "an operator asked the agent for another state");
            return true;
        }
    }
    return false;
}

/* Whether the agent was logged in just before `at`. */
static bool was_logged_in(const struct history *h, const struct agent_info *info, int64_t at)
{
    bool in = false;
    EVENTS_EACH (e, history_before(h, history_agent_events(h, info->id), at)) {
        if (e->kind == EVENT_AGENT_STATE) {
            in = event_agent_state_state(e) != AGENT_STATE_LOGGED_OFF;
        } else if (e->kind == EVENT_AGENT_LOGOUT && event_agent_logout_code(e) != LOGOUT_FAILOVER) {
            in = false;
        }
    }
    return in;
}

/* Whether the agent was logged out for a lost phone at or after `from`, and when. */
static bool was_logged_out(const struct history *h, const struct agent_info *info, int64_t from,
                           int64_t *ret_at)
{
    EVENTS_EACH (e, history_agent_events(h, info->id)) {
        if (e->at.us >= from && e->kind == EVENT_AGENT_LOGOUT &&
            event_agent_logout_code(e) == LOGOUT_PHONE_LOST) {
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
    const uint32_t kinds = DISTURBANCE_ANY | DISTURBANCE_IF_NO_FAULT | DISTURBANCE_IF_LASTING;
    return disturbance_in(h, proc_set_of(fleet), kinds, at, at);
}

/* Whether the phone fell back to the first member of its group before `at`. The PG learns of that
 * at once, or after its own switch. */
static bool fell_back(const struct history *h, const struct agent_info *info, uint32_t group,
                      int64_t at)
{
    const int64_t within_us = min(at - history_fault(h)->from + TOLERANCE_PHONE_NEWS_US,
                                  h->topology->timers.live_bound.us);
    struct proc_id home = h->topology->groups[group].members[0];
    const struct history_span *span = &h->moves_of[info->device.v];
    for (uint32_t i = 1; i < span->n; i++) {
        const struct history_move *move = &h->moves[span->first + i];
        struct proc_id before = h->moves[span->first + i - 1].node;
        const bool went_home =
            proc_id_eq(move->node, home) && proc_id_some(before) && !proc_id_eq(before, home);
        if (went_home && move->at >= at - within_us && move->at <= at) {
            return true;
        }
    }
    return false;
}

/* Count an agent who has to stay logged in through the fault. */
static void judge_login(const struct history *h, const struct agent_info *info, struct cases *cases,
                        uint64_t *due, uint64_t *out)
{
    struct device_info phone;
    int64_t at = 0;
    const bool left = was_logged_out(h, info, history_fault(h)->from, &at) &&
                      topology_device_place(h->topology, info->device, &phone) &&
                      !was_shut_down(h, phone.fleet, at);

    if (left && fell_back(h, info, phone.group, at)) {
        cases_excuse(cases, 1, "the agent's phone went home, which also logs an agent out");
        return;
    }

    const struct proc_id node = history_server(h, info->device, history_fault(h)->from);
    if (left && incident_next_of(h, node) <= at) {
        cases_excuse(cases, 1, INCIDENT_LATER);
        return;
    }

    (*due)++;
    *out += left;
}

/* The calls routed to the agent while the phone was lost, once the router could know of the
 * loss, at `known`. */
static uint64_t calls_meanwhile(const struct history *h, const struct agent_info *info, int64_t t0,
                                int64_t known)
{
    const struct history_move *move = history_rehomed(h, info->device, t0);
    int64_t until = move != NULL ? move->at : HISTORY_FOREVER;
    uint64_t n = 0;

    EVENTS_EACH (e, history_agent_events(h, info->id)) {
        const bool gets_call = e->kind == EVENT_ROUTED && event_routed_how(e) == ROUTE_LABEL;
        n += gets_call && e->at.us > known && e->at.us < until;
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
        if (!fleet_agent(h, i, &ret->cases, &info) ||
            !incident_took_callmanager(h, history_server(h, info.device, fault->from)) ||
            !was_logged_in(h, &info, fault->from)) {
            continue;
        }

        /* If the registry had already moved the phone home, that move may have logged the agent out
         * shortly before the fault. */
        bool moved = !incident_took_callmanager(h, history_owner(h, info.device, fault->from - 1));
        int64_t since = moved ? fault->from - TOLERANCE_PHONE_NEWS_US : fault->from;
        const bool logged_out = was_logged_out(h, &info, since, &at);
        int64_t known = incident_struck_us(h, history_server(h, info.device, fault->from)) +
                        TOLERANCE_PHONE_NEWS_US;
        if (logged_out && !moved) {
            known = min(known, at + incident_delay_us(h, TOLERANCE_PHONE_NEWS_US));
        }

        due++;
        out += logged_out;
        calls += calls_meanwhile(h, &info, fault->from, known);
    }

    check_report(ret, check_verdict(ret, out, due - out + calls),
                 "%llu of %llu %s logged out with 50003, %llu %s for them meanwhile",
                 (unsigned long long)out, COUNTED(due, "agent", "agents"),
                 COUNTED(calls, "call", "calls"));
    check_if_failed(ret,
                    "%llu of %llu %s not logged out with 50003; "
                    "%llu %s went to an agent without a phone",
                    (unsigned long long)(due - out), COUNTED(due, "agent was", "agents were"),
                    COUNTED(calls, "call", "calls"));
    ret->cases.judged = due;
}

/* Whether the agent logged in again within `bound` of the logout at `from`. */
static bool at_work_again(const struct history *h, const struct agent_info *info, int64_t from,
                          int64_t bound)
{
    EVENTS_EACH (e, history_agent_events(h, info->id)) {
        if (e->at.us <= from || e->kind != EVENT_AGENT_STATE) {
            continue;
        }

        const enum agent_state state = event_agent_state_state(e);
        if (state != AGENT_STATE_LOGGED_OFF && state != AGENT_STATE_UNKNOWN) {
            return e->at.us - from <= bound;
        }
    }
    return false;
}

/* Whether the agent has wanted calls ever since `from`, but the desktop never showed ready. */
static bool never_ready(const struct history *h, const struct agent_info *info, int64_t from)
{
    bool wants_calls = false;
    EVENTS_EACH (e, history_device_events(h, info->device)) {
        if (e->kind == EVENT_AGENT_INTENT) {
            wants_calls = event_agent_intent_works(e) && (wants_calls || e->at.us <= from);
        } else if (e->kind == EVENT_DESKTOP_STATE && e->at.us > from &&
                   event_desktop_state_state(e) == AGENT_STATE_READY) {
            return false;
        }
    }
    return wants_calls;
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
        if (!fleet_agent(h, i, &ret->cases, &info) || !was_logged_out(h, &info, fault->from, &at)) {
            continue;
        }

        const struct history_move *move = history_rehomed(h, info.device, fault->from);
        int64_t able = move == NULL ? HISTORY_FOREVER : max(move->at, at);
        bool again = at_work_again(h, &info, at, check_at_most(ret, HISTORY_FOREVER)) &&
                     !never_ready(h, &info, at);
        if (!again && able > h->end_us - h->topology->timers.live_bound.us) {
            early++; /* the phone returned too late to require a login */
            continue;
        }
        if (!again && is_directed(h, &info, fault->from, &ret->cases)) {
            continue;
        }

        due++;
        back += again;
    }

    check_report(ret, check_share(ret, back > early ? back : 0, due - back),
                 "%llu of %llu logged in again and can work, %llu have time left",
                 (unsigned long long)back, (unsigned long long)due, (unsigned long long)early);
    check_if_failed(ret, "%llu of %llu %s did not get back to work",
                    (unsigned long long)(due - back), COUNTED(due, "agent", "agents"));
    ret->cases.judged = due;
    cases_excuse(&ret->cases, early, cases_reason(EXCUSE_RUN_ENDED));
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
        if (!settled_agent(h, i, &ret->cases, &info) ||
            incident_took_callmanager(h, history_server(h, info.device, fault->from)) ||
            !was_logged_in(h, &info, fault->from)) {
            continue;
        }

        judge_login(h, &info, &ret->cases, &due, &out);
    }

    check_report(ret, check_share(ret, due - out, out),
                 "%llu of %llu %s of other subscribers stayed logged in",
                 (unsigned long long)(due - out), COUNTED(due, "agent", "agents"));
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
        if (settled_agent(h, i, &ret->cases, &info) && was_logged_in(h, &info, fault->from)) {
            judge_login(h, &info, &ret->cases, &due, &out);
        }
    }

    check_report(ret, check_share(ret, due - out, out), "%llu of %llu %s logged out with 50003",
                 (unsigned long long)out, COUNTED(due, "agent", "agents"));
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
    EVENTS_EACH (e, history_before(h, history_agent_events(h, agent), at)) {
        if (e->kind == EVENT_AGENT_AFTER) {
            s.idle = event_agent_after_state(e);
        }
        if (e->kind != EVENT_AGENT_STATE) {
            continue;
        }

        s.state = event_agent_state_state(e);
        if (is_idle(s.state)) {
            s.idle = s.state;
        }
        s.since = e->at.us;
    }
    return s;
}

enum kept { KEPT_YES, KEPT_NO, KEPT_LOGGED_OFF, KEPT_UNTRIED, KEPT_NO_ANSWER, KEPT_PAUSING, KEPTS };

static const char *const excuses[KEPTS] = {
    [KEPT_UNTRIED] = "no later event shows which state the agent kept",
    [KEPT_NO_ANSWER] = "the agent missed a call, and so became not ready",
    [KEPT_PAUSING] = "the agent had only just become not ready",
};

static bool is_about(const struct event *e, struct agent_id agent, int64_t t0)
{
    return e->kind == EVENT_AGENT_STATE && agent_id_eq(event_agent(e), agent) && e->at.us >= t0;
}

/* Whether an agent on a break stayed on it: no call was routed to the agent, who did not become
 * ready and was not logged off. A colleague's direct call is allowed. */
static enum kept stays_on_break(const struct history *h, struct agent_id agent, int64_t t0)
{
    EVENTS_EACH (e, history_agent_events(h, agent)) {
        bool call = e->kind == EVENT_ROUTED && event_routed_how(e) == ROUTE_LABEL && e->at.us >= t0;
        bool left =
            is_about(e, agent, t0) && (event_agent_state_state(e) == AGENT_STATE_READY ||
                                       event_agent_state_state(e) == AGENT_STATE_WORK_READY ||
                                       event_agent_state_state(e) == AGENT_STATE_LOGGED_OFF);
        if (call || left) {
            return KEPT_NO;
        }
    }
    return KEPT_YES;
}

/* Whether the call that was last routed to the agent went unanswered at the agent's phone. */
static bool missed_call(const struct history *h, const struct event *routed_or_null)
{
    if (routed_or_null == NULL) {
        return false;
    }

    const struct history_leg *leg =
        history_leg(h, routed_or_null->device, routed_or_null->call, HISTORY_FOREVER);
    return leg == NULL || leg->answer_us == 0;
}

/* Whether the agent kept the state from before the fault. For a ready agent the next state decides;
 * for a busy one, the next idle state. */
static enum kept keeps_state(const struct history *h, struct agent_id agent,
                             const struct agent_snapshot *s, int64_t t0)
{
    enum agent_state idle = s->idle;
    const struct event *routed = NULL;
    EVENTS_EACH (e, history_agent_events(h, agent)) {
        if (e->kind == EVENT_AGENT_AFTER && e->at.us >= t0) {
            idle = event_agent_after_state(e);
        }
        if (e->kind == EVENT_ROUTED) {
            routed = e;
        }
        if (!is_about(e, agent, t0)) {
            continue;
        }

        const enum agent_state state = event_agent_state_state(e);
        if (state == AGENT_STATE_LOGGED_OFF) {
            return KEPT_NO;
        }
        if (s->state == AGENT_STATE_READY) {
            return state == AGENT_STATE_NOT_READY ? KEPT_NO : KEPT_YES;
        }
        if (is_idle(state)) {
            /* Ring-no-answer makes an agent not ready, whatever the fault did. */
            if (strcmp(e->text, NO_ANSWER) == 0 && missed_call(h, routed)) {
                return KEPT_NO_ANSWER;
            }
            return state == idle ? KEPT_YES : KEPT_NO;
        }
    }
    return KEPT_UNTRIED;
}

/* An agent who became not ready within the last TOLERANCE_AGENT_BREAK_US may be about to go ready,
 * and is not judged. */
static enum kept kept(const struct history *h, struct agent_id agent,
                      const struct agent_snapshot *s, int64_t t0)
{
    if (s->state == AGENT_STATE_LOGGED_OFF) {
        return KEPT_LOGGED_OFF;
    }
    if (s->state == AGENT_STATE_NOT_READY) {
        return s->since < t0 - TOLERANCE_AGENT_BREAK_US ? stays_on_break(h, agent, t0)
                                                        : KEPT_PAUSING;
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
        if (!fleet_agent(h, i, &ret->cases, &info)) {
            continue;
        }

        struct agent_snapshot s = snapshot_at(h, info.id, fault->from);
        enum kept outcome = kept(h, info.id, &s, fault->from);
        if (outcome == KEPT_NO && is_directed(h, &info, fault->from, &ret->cases)) {
            continue;
        }
        if (excuses[outcome] != NULL) {
            cases_excuse(&ret->cases, 1, excuses[outcome]);
        }

        bool yes = outcome == KEPT_YES;
        other += outcome == KEPT_NO;
        ready += yes && s.state == AGENT_STATE_READY;
        resting += yes && s.state == AGENT_STATE_NOT_READY;
        busy += yes && !is_idle(s.state);
    }

    bool tried = ready != 0 && resting != 0;
    check_report(
        ret, check_verdict(ret, tried ? ready + resting + busy : 0, other),
        "%llu %s stayed so, %llu not ready, %llu returned to their state after a call or wrap-up; "
        "%llu did not",
        COUNTED(ready, "available agent", "available agents"), (unsigned long long)resting,
        (unsigned long long)busy, (unsigned long long)other);
    check_if_failed(ret, "%llu %s did not keep the state from before the failure",
                    COUNTED(other, "agent", "agents"));
    ret->cases.judged = ready + resting + busy + other;
}
