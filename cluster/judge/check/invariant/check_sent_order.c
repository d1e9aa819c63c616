#include "cluster/judge/check/invariant/check_sent_parts.h"

#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/invariant/client_facts.h"
#include "node/base/event_values.h"

static size_t index_of(const struct history *h, const struct event *e)
{
    return (size_t)(e - h->events);
}

/* The side's last event of a kind about the client of `sent`, before the event `end`; or NULL. */
static const struct event *last_of_client(const struct history *h, enum event_kind kind,
                                          const struct event *sent, const struct event *end)
{
    const struct event *e = history_last(h, kind, sent->proc, index_of(h, end));
    while (e != NULL && event_client(e) != event_client(sent)) {
        e = history_last(h, kind, sent->proc, index_of(h, e));
    }
    return e;
}

static bool asks_for(const struct event *served, uint32_t mask)
{
    return (event_client_served_call_mask(served) & mask) == mask;
}

/* Whether the session of `sent` lasts until the event `end`, and asks for all events of `mask`. A
 * session that may hear of one call in two ways, as by a monitor, has no single order. */
static bool asks_until(const struct history *h, const struct event *sent, const struct event *end,
                       uint32_t mask)
{
    const struct event *served = last_of_client(h, EVENT_CLIENT_SERVED, sent, end);
    const struct event *closed = last_of_client(h, EVENT_CLIENT_CLOSED, sent, end);
    if (served == NULL || served > sent || history_follows(closed, served) ||
        !incarnation_eq(served->incarnation, end->incarnation)) {
        return false;
    }

    return !check_sent_may_hear_twice(served) && asks_for(served, mask);
}

static bool is_to_same_client(const struct event *e, const struct event *sent)
{
    return e->kind == EVENT_CLIENT_SENT && event_client(e) == event_client(sent) &&
           proc_id_eq(e->proc, sent->proc) && call_id_eq(e->call, sent->call);
}

/* An event of a call comes after the call's begin, and not after its end. */
static void judge_begun(const struct history *h, struct check_sent *tally, const struct event *sent)
{
    const struct key_index_row events = history_call_events(h, sent->call);
    const size_t standby = client_facts_last(h, EVENT_PG_STANDBY, sent->proc, index_of(h, sent));

    EVENTS_EACH_BACK (e, key_index_between(events, standby + 1, index_of(h, sent))) {
        if (is_to_same_client(e, sent) && event_client_sent_type(e) == BEGIN_CALL) {
            tally->cases.judged++;
            return;
        }
        if (is_to_same_client(e, sent) && event_client_sent_type(e) == END_CALL) {
            break;
        }
    }

    if (asks_until(h, sent, sent, BEGIN_MASK)) {
        tally->cases.judged++;
        check_sent_blame(h, tally, sent, sent->device, sent->at.us,
                         "it was sent an event of a call without the call's begin", "");
    }
}

/* Whether the client that got `begin` has since been sent the call's end, or the news of `told`. A
 * party can leave one call twice, and the news of the first time does not count. */
static bool is_informed(const struct history *h, const struct event *begin,
                        const struct event *told)
{
    const struct key_index_row events = history_call_events(h, told->call);
    bool earlier = false;

    EVENTS_EACH_BACK (e, key_index_between(events, index_of(h, begin) + 1, index_of(h, told))) {
        const bool same_party = device_id_eq(e->device, told->device);
        const bool same_type = e->kind == EVENT_CLIENTS_TOLD &&
                               event_clients_told_type(e) == event_clients_told_type(told);
        if (same_type && same_party && proc_id_eq(e->proc, told->proc)) {
            earlier = true;
        }

        if (!is_to_same_client(e, begin)) {
            continue;
        }

        const int64_t type = event_client_sent_type(e);
        const bool same_news = !earlier && type == event_clients_told_type(told) && same_party;
        if (type == END_CALL || same_news) {
            return true;
        }
    }
    return false;
}

/* When a party leaves a call, each client that knows the call hears of it. */
static void judge_left(const struct history *h, struct check_sent *tally, const struct event *told)
{
    tally->cases.judged += event_clients_told_sessions(told) > 0;

    EVENTS_EACH (e, key_index_before(history_call_events(h, told->call), index_of(h, told))) {
        const bool begins = e->kind == EVENT_CLIENT_SENT &&
                            event_client_sent_type(e) == BEGIN_CALL &&
                            proc_id_eq(e->proc, told->proc);
        if (begins && !is_informed(h, e, told) && asks_until(h, e, told, END_MASK | CLEARED_MASK)) {
            check_sent_blame(h, tally, e, told->device, told->at.us,
                             "it was not sent the end of a call", "");
        }
    }
}

/* The index of the event up to which the CTI Server surely had the leg. Before its side is active,
 * a leg can end without an event. */
static size_t known_until(const struct history *h, const struct event *tracked)
{
    const size_t first = index_of(h, tracked);
    const struct event *standby = history_next(h, EVENT_PG_STANDBY, tracked->proc, first);
    const size_t end = standby != NULL ? index_of(h, standby) : h->events_n;
    bool told = false;

    EVENTS_EACH (e, key_index_before(history_call_events(h, tracked->call), end)) {
        if (!proc_id_eq(e->proc, tracked->proc) || !device_id_eq(e->device, tracked->device)) {
            continue;
        }

        const bool tells = e->kind == EVENT_CLIENTS_TOLD;
        const bool leaves = tells && (event_clients_told_type(e) == CONNECTION_CLEARED ||
                                      event_clients_told_type(e) == DIVERTED);
        const bool cut = e->kind == EVENT_TCD_WRITTEN && event_tcd_written_partial(e);
        if (e > tracked && (leaves || (cut && told))) {
            return index_of(h, e);
        }
        if (e > tracked && (e->kind == EVENT_LEG_TRACKED || e->kind == EVENT_TCD_WRITTEN)) {
            return first;
        }
        told = told || (e->at.us >= tracked->at.us && (tells || e->kind == EVENT_CLIENT_SENT));
    }
    return told ? end : first;
}

static bool was_greeted(const struct history *h, const struct event *served, struct call_id call)
{
    EVENTS_EACH (e, key_index_from(history_call_events(h, call), index_of(h, served))) {
        const bool to_client = e->kind == EVENT_CLIENT_SENT && proc_id_eq(e->proc, served->proc) &&
                               event_client(e) == event_client(served);
        if (to_client && event_client_sent_type(e) == BEGIN_CALL) {
            return true;
        }
    }
    return false;
}

/* A session that begins during a leg is sent the begin of its call. */
static void judge_greetings(const struct history *h, struct check_sent *tally,
                            const struct event *tracked)
{
    const struct event *end = h->events + known_until(h, tracked);
    const struct proc_id side = tracked->proc;

    for (const struct event *served =
             history_next(h, EVENT_CLIENT_SERVED, side, index_of(h, tracked));
         served != NULL && served < end &&
         incarnation_eq(served->incarnation, tracked->incarnation);
         served = history_next(h, EVENT_CLIENT_SERVED, side, index_of(h, served) + 1)) {
        const int64_t at = served->at.us;
        const bool concerned =
            (served->epoch & ALL_EVENTS) != 0 || device_id_eq(served->device, tracked->device);
        if (!concerned || !asks_for(served, BEGIN_MASK) ||
            at + client_facts_skew_us(h) > h->end_us) {
            continue;
        }

        tally->cases.judged++;
        if (!was_greeted(h, served, tracked->call) && !outages_unlogged(h, side, at, at)) {
            check_sent_blame(h, tally, served, tracked->device, tracked->at.us,
                             "its session began during this call, and it was not sent the call",
                             "");
        }
    }
}

void check_sent_order_judge(const struct history *h, struct check_sent *tally,
                            const struct event *e)
{
    if (!call_id_some(e->call) || h->gaps > 0 || !history_covers_call(h, e->call, e->at.us)) {
        return;
    }

    if (e->kind == EVENT_LEG_TRACKED) {
        judge_greetings(h, tally, e);
    } else if (e->kind == EVENT_CLIENTS_TOLD && event_clients_told_type(e) == CONNECTION_CLEARED) {
        judge_left(h, tally, e);
    } else if (e->kind == EVENT_CLIENT_SENT && event_client_sent_type(e) >= DELIVERED &&
               event_client_sent_type(e) <= END_CALL && event_client_sent_type(e) != BEGIN_CALL) {
        judge_begun(h, tally, e);
    }
}
