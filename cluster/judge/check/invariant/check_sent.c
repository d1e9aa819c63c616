#include "cluster/judge/check/invariant/check_sent.h"

#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/check_sent_parts.h"
#include "cluster/judge/check/invariant/client_facts.h"
#include "node/base/endpoint.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"

#include <stdio.h>

struct session {
    const struct history *h;
    struct check_sent *tally;
    const struct event *served;
    size_t first, end; /* its events */
    int64_t end_us;
    uint32_t call_mask, agent_mask;
    bool bridge;
};

void check_sent_blame(const struct history *h, struct check_sent *tally, const struct event *e,
                      struct device_id device, int64_t at_us, const char *what, const char *state)
{
    char client[ENDPOINT_TEXT_LEN];
    if (history_covers(h, at_us) && tally->wrong++ == 0) {
        snprintf(tally->first, sizeof tally->first,
                 "at %lld ms, the client at %s of %s, about %s: %s%s",
                 (long long)(at_us - h->begin_us) / 1000,
                 endpoint_text(endpoint_unpack(event_client(e)), client),
                 topology_name(h->topology, e->proc), topology_device_number(h->topology, device),
                 what, state);
    }
}

bool check_sent_may_hear_twice(const struct event *served)
{
    return (served->epoch & PERIPHERAL_MONITOR) != 0 ||
           ((served->epoch & ALL_EVENTS) != 0 && device_id_some(served->device));
}

/* -- Every event that was sent is true. -- */

static void judge_state(const struct history *h, struct check_sent *tally, const struct event *e)
{
    const struct client_facts_view view = {e->proc, e->device, (size_t)(e - h->events)};
    const uint32_t states = client_facts_states_at(h, view);

    tally->states++;
    tally->cases.judged += history_covers(h, e->at.us);
    if (e->epoch >= CLIENT_FACTS_STATES || (states >> e->epoch & 1) == 0) {
        check_sent_blame(
            h, tally, e, e->device, e->at.us,
            "it was sent a state that its side did not have: ", client_facts_name(e->epoch));
    }
}

/* -- Every session is sent all that it asked for. -- */

static bool is_sent(const struct session *s, const struct event *e)
{
    return e->kind == EVENT_CLIENT_SENT && proc_id_eq(e->proc, s->served->proc) &&
           event_client(e) == event_client(s->served);
}

static bool asks_for(const struct session *s, uint32_t state)
{
    /* UNKNOWN has no bit, and HOLD takes its place. */
    const uint32_t bit = state == CLIENT_FACTS_HOLD ? CLIENT_FACTS_UNKNOWN : state;
    return state != CLIENT_FACTS_UNKNOWN && (s->agent_mask >> bit & 1) != 0;
}

static void judge_changes(const struct session *s, struct device_id device)
{
    const struct history *h = s->h;
    const struct event *owed = NULL;
    const struct client_facts_view view = {s->served->proc, device, s->first};
    uint32_t before = client_facts_states_at(h, view); /* the agent's possible states, as bits */
    bool greeted = false, changed = false;

    EVENTS_EACH (e, key_index_between(history_device_events(h, device), s->first, s->end)) {
        if (!proc_id_eq(e->proc, s->served->proc)) {
            continue;
        }

        if (is_sent(s, e) && event_client_sent_type(e) == AGENT_EVENT) {
            greeted = greeted || !changed;
            before = 1u << e->epoch % CLIENT_FACTS_STATES;
            owed = NULL;
        } else if (e->kind == EVENT_CLIENT_SENT && event_client_sent_type(e) == AGENT_EVENT &&
                   !changed) {
            /* What another client is sent shows which state the side took from its peer. */
            before = 1u << e->epoch % CLIENT_FACTS_STATES;
        } else if (e->kind == EVENT_AGENT_STATE) {
            const uint32_t state = client_facts_state(e);
            if (owed != NULL) {
                break;
            }
            if ((before >> state & 1) == 0 && asks_for(s, state)) {
                owed = e;
            }
            before = 1u << state;
            changed = true;
        }
    }

    const bool greets = s->bridge && (s->agent_mask & ALL_STATES_MASK) == ALL_STATES_MASK;
    if (owed != NULL && owed->at.us < s->end_us) {
        check_sent_blame(h, s->tally, s->served, device, owed->at.us,
                         "it was not sent the change to ",
                         client_facts_name(client_facts_state(owed)));
    } else if (greets && !greeted && s->served->at.us < s->end_us) {
        check_sent_blame(h, s->tally, s->served, device, s->served->at.us,
                         "its session began without the agent's state", "");
    }
}

/* What a session was sent of a leg's call. */
struct news {
    bool begun;   /* and not ended again */
    bool ever;    /* it was sent the begin */
    bool cleared; /* at the leg's phone */
};

/* Whoever watches a single device is sent END_CALL when that device leaves, although the call goes
 * on. In a session that also hears of the call in another way, only the leg's own end counts. */
static bool ends_leg(const struct session *s, const struct history_leg *leg, const struct event *e)
{
    const bool own = device_id_eq(e->device, leg->device) && e->at.us >= leg->begin_us;
    return event_client_sent_type(e) == END_CALL && (own || !check_sent_may_hear_twice(s->served));
}

static struct news news_of(const struct session *s, const struct history_leg *leg, int64_t until_us)
{
    struct news news = {0};

    EVENTS_EACH (e, key_index_between(history_call_events(s->h, leg->call), s->first, s->end)) {
        if (!is_sent(s, e) || e->at.us > until_us) {
            continue;
        }

        news.ever = news.ever || event_client_sent_type(e) == BEGIN_CALL;
        news.begun =
            event_client_sent_type(e) == BEGIN_CALL || (news.begun && !ends_leg(s, leg, e));
        if (event_client_sent_type(e) == CONNECTION_CLEARED &&
            device_id_eq(e->device, leg->device)) {
            news.cleared = true;
        }
    }
    return news;
}

/* The side's next event of a kind with the key of a leg that it tracked, within the session. */
static const struct event *next_of_leg(const struct session *s, const struct event *tracked,
                                       enum event_kind kind)
{
    const struct history *h = s->h;
    const struct key_index_row events = history_call_events(h, tracked->call);

    EVENTS_EACH (e, key_index_between(events, (size_t)(tracked - h->events), s->end)) {
        if (e->kind != kind || !proc_id_eq(e->proc, tracked->proc) || e->at.us >= s->end_us) {
            continue;
        }
        if (event_record_key(e) == event_record_key(tracked)) {
            return e;
        }
    }
    return NULL;
}

/* What the side itself tracked, it had to tell, whatever faults there were. */
static void judge_tracked(const struct session *s, const struct event *tracked)
{
    const struct history *h = s->h;
    const struct history_leg leg = {.call = tracked->call, .device = tracked->device};
    const int64_t skew_us = client_facts_skew_us(h);
    if (tracked->at.us + skew_us >= s->end_us) {
        return;
    }

    s->tally->cases.judged += history_covers(h, tracked->at.us);
    if ((s->call_mask & BEGIN_MASK) != 0 && !news_of(s, &leg, tracked->at.us + skew_us).ever) {
        check_sent_blame(h, s->tally, s->served, leg.device, tracked->at.us,
                         "it was not sent a call that its side tracked", "");
    }

    const struct event *written = next_of_leg(s, tracked, EVENT_TCD_WRITTEN);
    if (written != NULL && !event_tcd_written_partial(written) &&
        (s->call_mask & CLEARED_MASK) != 0 && !news_of(s, &leg, written->at.us + skew_us).cleared) {
        check_sent_blame(h, s->tally, s->served, leg.device, written->at.us,
                         "it was not sent the end of a call", "");
    }
}

static void judge_leg(const struct session *s, const struct history_leg *leg)
{
    const struct history *h = s->h;
    const struct client_facts_view view = {s->served->proc, leg->device, s->first};
    const struct proc_id fleet = h->topology->phones[leg->device.v - 1].fleet;
    const int64_t wait_us = TOLERANCE_CALL_NEWS_US + client_facts_skew_us(h) +
                            history_clock_error_us(h, view.side, leg->begin_us) +
                            history_clock_error_us(h, fleet, leg->begin_us);
    const int64_t from = max(leg->begin_us, s->served->at.us + 1), up_us = from + wait_us;

    /* Only a leg that was recorded whole, in one call and under a CallManager, is judged. */
    if (leg->preserved || leg->open || history_is_trimmed(h, leg->begin_us) ||
        call_id_some(leg->moved_from)) {
        return;
    }

    /* The side may hear of the end before the phone does, so the leg has to go on for a while. */
    if (up_us > s->end_us || up_us + TOLERANCE_CALL_NEWS_US > leg->end_us) {
        return;
    }
    if (!client_facts_watched(h, view, from, up_us + TOLERANCE_CALL_NEWS_US)) {
        cases_excuse(&s->tally->cases, history_covers(h, up_us), CLIENT_FACTS_UNWATCHED);
        return;
    }

    s->tally->cases.judged += history_covers(h, up_us);
    s->tally->calls += (s->call_mask & BEGIN_MASK) != 0;
    if ((s->call_mask & BEGIN_MASK) != 0 && !news_of(s, leg, up_us).begun) {
        check_sent_blame(h, s->tally, s->served, leg->device, up_us,
                         "it was not sent the call that is up", "");
        return;
    }

    const int64_t over_us = leg->end_us + wait_us;
    if (over_us > s->end_us || !client_facts_watched(h, view, from, over_us)) {
        return;
    }
    if ((s->call_mask & CLEARED_MASK) != 0 && !news_of(s, leg, over_us).cleared) {
        check_sent_blame(h, s->tally, s->served, leg->device, over_us,
                         "it was not sent the end of a call", "");
    }
}

/* A session is judged until it is closed, or its side ends. What a side traced just before its end,
 * or before that of the run, may be incomplete. */
static void find_end(struct session *s)
{
    const struct history *h = s->h;
    const struct proc_id side = s->served->proc;
    const struct event *end = history_next(h, EVENT_CLIENT_CLOSED, side, s->first);
    while (end != NULL && event_client(end) != event_client(s->served)) {
        end = history_next(h, EVENT_CLIENT_CLOSED, side, (size_t)(end - h->events) + 1);
    }

    const struct event *again = history_next(h, EVENT_PROCESS_START, side, s->first);
    if (again != NULL && (end == NULL || again < end)) {
        end = again;
    }

    s->end = end != NULL ? (size_t)(end - h->events) : h->events_n;
    s->end_us = end != NULL ? end->at.us : h->end_us - client_facts_skew_us(h);

    const struct history_outage *death =
        disturbance_first(h, proc_set_of(side), DISTURBANCE_ENDED, s->served->at.us, s->end_us);
    if (death != NULL) {
        s->end_us = min(s->end_us, death->logged);
    }
}

static void judge_agent(const struct session *s, struct device_id phone)
{
    const struct history *h = s->h;
    const struct history_span legs = h->legs_of[phone.v];

    judge_changes(s, phone);
    for (uint32_t i = 0; i < legs.n; i++) {
        judge_leg(s, &h->legs[h->leg_index[legs.first + i]]);
    }

    EVENTS_EACH (e, key_index_between(history_device_events(h, phone), s->first, s->end)) {
        if (e->kind == EVENT_LEG_TRACKED && proc_id_eq(e->proc, s->served->proc)) {
            judge_tracked(s, e);
        }
    }
}

static void judge_session(const struct history *h, struct check_sent *tally,
                          const struct event *served)
{
    const struct topology *t = h->topology;
    struct session s = {.h = h,
                        .tally = tally,
                        .served = served,
                        .first = (size_t)(served - h->events),
                        .call_mask = event_client_served_call_mask(served),
                        .agent_mask = event_client_served_agent_mask(served),
                        .bridge = (served->epoch & ALL_EVENTS) != 0};
    find_end(&s);
    tally->sessions++;

    if (served->device.v >= 1 && served->device.v <= t->phones_n) {
        judge_agent(&s, served->device);
    }
    for (uint32_t i = 0; s.bridge && i < t->agents_n; i++) {
        if (t->agents[i].pair == topology_proc_of(t, served->proc)->pair) {
            judge_agent(&s, t->agents[i].phone);
        }
    }
}

void check_sent_judge(const struct history *h, struct check_sent *ret)
{
    *ret = (struct check_sent){0};
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        check_sent_order_judge(h, ret, e);
        if ((e->kind != EVENT_CLIENT_SERVED && e->kind != EVENT_CLIENT_SENT) ||
            history_kind(h, e->proc) != PROC_PG) {
            continue;
        }

        if (e->kind == EVENT_CLIENT_SERVED) {
            judge_session(h, ret, e);
        } else if (event_client_sent_type(e) == AGENT_EVENT) {
            judge_state(h, ret, e);
        } else if (event_client_sent_type(e) == BEGIN_CALL ||
                   event_client_sent_type(e) == DELIVERED ||
                   event_client_sent_type(e) == DATA_UPDATE) {
            check_sent_variables_judge(h, ret, e);
        }
    }
}
