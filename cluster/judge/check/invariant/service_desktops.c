/* Both rules of CALL-4 at the desktops: a desktop shows what its agent asks for, and what the
 * agent's phone does (acts.h), and nothing else. */
#include "cluster/judge/check/invariant/service.h"

#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/acts.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

/* One agent, just before an event. */
struct desk {
    const struct topology_agent *agent;
    struct incarnation life; /* of its fleet */
    enum agent_state shown;
    uint32_t legs;
    int64_t busy_us, idle_us; /* when the phone last got a call, and was last free of calls */
    int64_t released_us;      /* when a reservation last ended in READY; 0: not the last change */
    bool took_call;           /* it answered that call, and was logged in all the while */
    bool with_sip;            /* a SIP device has a part in that call */
};

static bool has_state(uint32_t states, enum agent_state state)
{
    return (unsigned)state < AGENT_STATE_COUNT && (states & ACTS_BIT(state)) != 0;
}

static struct key_index_row events_near(const struct history *h, const struct event *e,
                                        int64_t before_us, int64_t after_us)
{
    return service_events_of(h, e->device, e->at.us - before_us, e->at.us + after_us);
}

/* All that the desktop may show around `at` must come from a calm time of its PG pair. That reaches
 * back to the start of a call: for example, if the PG switched sides during a talk, the desktop may
 * miss the wrap-up after it, however calm the hang-up was. */
static enum excuse desktop_excuse(const struct service_judge *s, const struct desk *d, int64_t at)
{
    const bool had_call = d->legs > 0 || d->idle_us > at - TOLERANCE_CALL_NEWS_US;
    const int64_t from = min(had_call ? d->busy_us : at, at - TOLERANCE_CALL_NEWS_US);
    const int64_t until = at + TOLERANCE_CALL_NEWS_US;
    const enum excuse excuse = calm_excuse_device(&s->calm, d->agent->phone, from, until);
    if (excuse != EXCUSE_NONE) {
        return excuse;
    }

    const struct calm_period *p = calm_during(&s->calm, from, until);
    if (!p->acts) {
        return EXCUSE_UNLOGGED;
    }
    if (!calm_has_pair(&s->calm, p, d->agent->pair)) {
        return EXCUSE_DOWN;
    }
    if ((had_call && d->with_sip) || !service_is_simulated(s->h, d->agent->phone, from, until)) {
        return EXCUSE_OUTSIDER;
    }
    return EXCUSE_NONE;
}

/* Whether the case at `at` is judged; if not, it is counted. */
static bool is_judged(struct service_judge *s, const struct desk *d, int64_t at)
{
    return history_covers(s->h, at) && !service_skip(s, desktop_excuse(s, d, at));
}

static bool is_of_row(const struct history *h, const struct event *e,
                      const struct acts_desktop_row *row)
{
    if (e->kind == EVENT_AGENT_ASKED) {
        return row->change == ACTS_NO_CHANGE && event_agent_asked_asked_for(e) == row->request;
    }
    return row->change != ACTS_NO_CHANGE && acts_change_of(h, e) == row->change;
}

/* -- A state has a cause. -- */

static bool explains(const struct history *h, const struct event *e, enum agent_state from,
                     enum agent_state to)
{
    if (e->kind == EVENT_DESKTOP_OPEN || (e->kind == EVENT_ROUTED && to == AGENT_STATE_RESERVED)) {
        return true;
    }

    size_t n = 0;
    const struct acts_desktop_row *rows = acts_desktop_rows(&n);
    for (const struct acts_desktop_row *row = rows; row < rows + n; row++) {
        if (has_state(row->from, from) && has_state(row->shows, to) && is_of_row(h, e, row)) {
            return true;
        }
    }
    return false;
}

/* A reservation ends if its call does not come. The PG may then take the agent out of the routing,
 * in the same step: for a phone that was busy, a desktop shows RESERVED, READY and NOT_READY. */
static bool ends_reservation(const struct desk *d, const struct event *shows)
{
    const enum agent_state state = event_desktop_state_state(shows);
    if (d->shown == AGENT_STATE_RESERVED) {
        return state == AGENT_STATE_READY || state == AGENT_STATE_NOT_READY;
    }
    return state == AGENT_STATE_NOT_READY && d->released_us != 0 &&
           shows->at.us <= d->released_us + TOLERANCE_TRANSIT_US;
}

static void judge_cause(struct service_judge *s, const struct desk *d, const struct event *shows)
{
    const enum agent_state state = event_desktop_state_state(shows);
    bool caused = ends_reservation(d, shows);

    /* The desktop may hear of a change before the phone does. */
    EVENTS_EACH (e, events_near(s->h, shows, TOLERANCE_CALL_NEWS_US, TOLERANCE_KEY_US)) {
        caused = caused || explains(s->h, e, d->shown, state);
    }

    if (caused) {
        s->good[SERVICE_CHANGES]++;
        return;
    }
    service_fail(s, SERVICE_CHANGES, shows, "a desktop should stay at \"%s\", but showed \"%s\"",
                 agent_state_text(d->shown), agent_state_text(state));
}

/* -- A cause has its state. -- */

/* A request and a change of the phone take different ways to the PG, so either may be first. */
static bool crosses(const struct history *h, const struct event *e, const struct event *cause)
{
    if (e->kind == EVENT_DESKTOP_OPEN) {
        return true;
    }
    if (e->at.us > cause->at.us + TOLERANCE_KEY_US) {
        return false;
    }
    if (cause->kind != EVENT_AGENT_ASKED) {
        return e->kind == EVENT_AGENT_ASKED;
    }

    const enum acts_change change = acts_change_of(h, e);
    return e->kind == EVENT_ROUTED || change == ACTS_RINGS || change == ACTS_DIALS ||
           (e->kind == EVENT_AGENT_ASKED && e != cause);
}

static void judge_effect(struct service_judge *s, const struct desk *d, const struct event *cause,
                         const struct acts_desktop_row *due)
{
    bool shown = has_state(due->shows, d->shown);
    bool crossed = false;

    EVENTS_EACH (e, events_near(s->h, cause, TOLERANCE_KEY_US, TOLERANCE_CALL_NEWS_US)) {
        shown = shown || (e->kind == EVENT_DESKTOP_STATE &&
                          has_state(due->shows, event_desktop_state_state(e)));
        crossed = crossed || crosses(s->h, e, cause);
    }

    if (shown) {
        s->good[SERVICE_ACTS]++;
    } else if (crossed) {
        (void)service_skip(s, EXCUSE_CROSSED);
    } else {
        service_fail(s, SERVICE_ACTS, cause,
                     "a desktop should go from \"%s\" to \"%s\", but did not",
                     agent_state_text(d->shown),
                     agent_state_text((enum agent_state)__builtin_ctz(due->shows)));
    }
}

/* A request in a call takes effect only after it, and an agent who is logged out sees nothing. Only
 * the end of the last leg of an answered call begins a wrap-up. */
static void judge_effects(struct service_judge *s, const struct desk *d, const struct event *cause)
{
    const bool asks = cause->kind == EVENT_AGENT_ASKED;
    const bool wraps_up = d->legs == 1 && d->took_call;
    if (asks ? d->legs > 0 : d->shown == AGENT_STATE_LOGGED_OFF) {
        return;
    }

    size_t n = 0;
    const struct acts_desktop_row *rows = acts_desktop_rows(&n);
    for (const struct acts_desktop_row *row = rows; row < rows + n; row++) {
        if (row->must && has_state(row->from, d->shown) && is_of_row(s->h, cause, row) &&
            (row->change != ACTS_ENDS || wraps_up) && is_judged(s, d, cause->at.us)) {
            judge_effect(s, d, cause, row);
        }
    }
}

/* -- The agents. -- */

static void note(const struct history *h, struct desk *d, const struct event *e)
{
    const enum acts_change change = acts_change_of(h, e);
    if (e->kind == EVENT_DESKTOP_STATE) {
        const enum agent_state state = event_desktop_state_state(e);
        const bool released = d->shown == AGENT_STATE_RESERVED && state == AGENT_STATE_READY;
        d->released_us = released ? e->at.us : 0;
        d->shown = state;
    } else if ((change == ACTS_RINGS || change == ACTS_DIALS) && d->legs++ == 0) {
        d->busy_us = e->at.us;
        d->with_sip = false;
        d->took_call = false;
    } else if (change == ACTS_ENDS && d->legs > 0) {
        d->legs--;
        d->idle_us = e->at.us;
    } else if (change == ACTS_TALKS && d->shown == AGENT_STATE_RESERVED) {
        d->took_call = true;
    }

    d->took_call = d->took_call && d->shown != AGENT_STATE_LOGGED_OFF;
    d->with_sip = d->with_sip || (change != ACTS_NO_CHANGE && sip_history_in_call(h, e->call));
}

static void judge_agent(struct service_judge *s, const struct topology_agent *agent)
{
    const struct history *h = s->h;
    struct desk d = {.agent = agent};

    EVENTS_EACH (e, history_device_events(h, agent->phone)) {
        if (history_kind(h, e->proc) != PROC_FLEET) {
            continue;
        }
        if (!incarnation_eq(d.life, e->incarnation)) {
            d = (struct desk){.agent = agent, .life = e->incarnation};
        }

        if (e->kind != EVENT_DESKTOP_STATE) {
            judge_effects(s, &d, e);
        } else if (is_judged(s, &d, e->at.us)) {
            judge_cause(s, &d, e);
        }
        note(h, &d, e);
    }
}

void service_desktops_judge(struct service_judge *s)
{
    const struct topology *t = s->h->topology;
    for (const struct topology_agent *agent = t->agents; agent < t->agents + t->agents_n; agent++) {
        judge_agent(s, agent);
    }
}
