/* CLI-1 compares what every CTI client was sent (check_sent.c), and what rehome's own clients
 * knew, with what happened.
 *
 * The server answers in order, so a confirmed heartbeat of an own client is a checkpoint: it has
 * heard all that its side knew when the heartbeat was sent. A client that is slow, cut off or
 * dropped has none, and so cannot fail the run. */
#include "cluster/judge/check/invariant/judges.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/check_sent.h"
#include "cluster/judge/check/invariant/client_facts.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <stdlib.h>

#define CLIENTS_MAX UINT16_MAX

/* In place of a client's number: what the PG sides traced, and what the phones did. */
#define SIDES  0
#define PHONES UINT32_MAX

/* An event about an agent's phone. */
struct entry {
    uint32_t client, device;
    size_t event;
    uint32_t legs;  /* PHONES: how many the phone has after the event */
    bool preserved; /* one of them lost its CallManager, so no PG side can see it */
};

struct session {
    size_t opened;     /* the index of the event */
    int64_t judged_us; /* changes up to then are dealt with; 0: there was no checkpoint yet */
};

struct judge {
    const struct history *h;
    struct entry *entries; /* by client, device and time */
    size_t entries_n;
    uint64_t checkpoints, states, calls, wrong;
    struct cases *cases;
    char first[CHECK_OBSERVED_LEN / 2];
};

/* One checkpoint, for one agent. */
struct point {
    const struct event *synced;
    const struct session *session;
    struct device_id device;
    int64_t asked_us, skew_us;
};

static int by_client(const void *a, const void *b)
{
    const struct entry *x = a;
    const struct entry *y = b;
    if (x->client != y->client) {
        return compare(x->client, y->client);
    }
    return x->device != y->device ? compare(x->device, y->device) : compare(x->event, y->event);
}

static bool is_leg(const struct history *h, const struct event *e)
{
    const bool kind =
        e->kind == EVENT_CALL_BEGIN || e->kind == EVENT_CALL_END || e->kind == EVENT_CALL_PRESERVED;
    return kind && history_kind(h, e->proc) == PROC_FLEET && !history_is_srst_call(h, e->call);
}

static bool is_entry(const struct history *h, const struct event *e)
{
    return e->kind == EVENT_OWN_CLIENT_KNOWS || e->kind == EVENT_AGENT_STATE || is_leg(h, e);
}

static uint32_t client_of(const struct event *e)
{
    if (e->kind == EVENT_OWN_CLIENT_KNOWS) {
        return (uint32_t)event_own_client(e);
    }
    return e->kind == EVENT_AGENT_STATE ? SIDES : PHONES;
}

static void count_legs(const struct history *h, struct entry *x, const struct entry *before)
{
    const struct event *e = &h->events[x->event];
    if (before != NULL && before->client == PHONES && before->device == x->device &&
        h->events[before->event].incarnation.v == e->incarnation.v) {
        x->legs = before->legs;
        x->preserved = before->preserved;
    }

    /* No side sees the end of a preserved call either, so the mark stays until the next call. */
    if (e->kind == EVENT_CALL_BEGIN && x->legs == 0) {
        x->preserved = false;
    }

    x->legs += e->kind == EVENT_CALL_BEGIN;
    x->legs -= e->kind == EVENT_CALL_END && x->legs > 0;
    x->preserved = x->preserved || e->kind == EVENT_CALL_PRESERVED;
}

static void collect(struct judge *j)
{
    const struct history *h = j->h;
    size_t n = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        n += is_entry(h, &h->events[i]);
    }

    j->entries = memory_new(n + 1, sizeof j->entries[0]);
    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (is_entry(h, e)) {
            j->entries[j->entries_n++] =
                (struct entry){.client = client_of(e), .device = e->device.v, .event = i};
        }
    }
    qsort(j->entries, n, sizeof j->entries[0], by_client);

    for (size_t i = 0; i < n; i++) {
        if (j->entries[i].client == PHONES) {
            count_legs(h, &j->entries[i], i > 0 ? &j->entries[i - 1] : NULL);
        }
    }
}

/* The place of the first entry that is not before `key`. */
static size_t place_of(const struct judge *j, struct entry key)
{
    size_t low = 0, high = j->entries_n;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (by_client(&j->entries[middle], &key) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* The entries of a client and device among the events `from` to `until - 1`. */
struct run {
    size_t first, end;
};

static struct run run_of(const struct judge *j, int64_t client, struct device_id device,
                         size_t from, size_t until)
{
    struct entry key = {.client = (uint32_t)client, .device = device.v, .event = from};
    const size_t first = place_of(j, key);

    key.event = until;
    return (struct run){first, place_of(j, key)};
}

static const struct event *event_at(const struct judge *j, size_t place)
{
    return &j->h->events[j->entries[place].event];
}

static uint32_t state_of(const struct event *e)
{
    if (e->kind == EVENT_AGENT_STATE) {
        return client_facts_state(e);
    }
    if (e->kind != EVENT_OWN_CLIENT_KNOWS) {
        return CLIENT_FACTS_UNKNOWN; /* a damaged file gave a client the number of PHONES */
    }

    const uint64_t state = (uint64_t)event_own_client_knows_state(e);
    return state < CLIENT_FACTS_STATES ? (uint32_t)state : CLIENT_FACTS_UNKNOWN;
}

static void blame(struct judge *j, const struct point *p, const char *what, const char *state)
{
    if (history_covers(j->h, p->synced->at.us) && j->wrong++ == 0) {
        snprintf(j->first, sizeof j->first, "at %lld ms, client %lld of %s, about phone %s: %s%s",
                 (long long)(p->synced->at.us - j->h->begin_us) / 1000,
                 (long long)event_own_client(p->synced),
                 topology_name(j->h->topology, p->synced->peer),
                 topology_device_number(j->h->topology, p->device), what, state);
    }
}

/* Count one comparison; `excuse` is NULL if it was made. */
static void count(struct judge *j, const struct point *p, const char *excuse)
{
    const bool covered = history_covers(j->h, p->synced->at.us);
    if (excuse == NULL) {
        j->cases->judged += covered;
    } else {
        cases_excuse(j->cases, covered, excuse);
    }
}

/* What the client knew of the agent in this session. */
static struct run known(const struct judge *j, const struct point *p)
{
    return run_of(j, event_own_client(p->synced), p->device, p->session->opened,
                  (size_t)(p->synced - j->h->events));
}

static void judge_state(struct judge *j, const struct point *p)
{
    const struct run r = known(j, p);
    const uint32_t state =
        r.end > r.first ? state_of(event_at(j, r.end - 1)) : CLIENT_FACTS_UNKNOWN;

    /* The side may have had any of these while the heartbeat was under way. */
    const struct client_facts_view view = {p->synced->peer, p->device, p->session->opened};
    const uint32_t states =
        client_facts_states(j->h, view, p->asked_us - p->skew_us, p->synced->at.us + p->skew_us);

    j->states++;
    count(j, p, NULL);
    if ((states >> state & 1) == 0) {
        blame(j, p, "its side did not have the agent as ", client_facts_name(state));
    }
}

static bool knew_since(const struct judge *j, const struct point *p, uint32_t state,
                       int64_t from_us)
{
    const struct run r = known(j, p);
    for (size_t i = r.end; i > r.first; i--) {
        const struct event *e = event_at(j, i - 1);
        if (state_of(e) == state) {
            return true;
        }
        if (e->at.us < from_us) {
            break;
        }
    }
    return false;
}

/* A missed change shows in the picture only until the next one, so each is looked for. */
static void judge_changes(struct judge *j, const struct point *p)
{
    const struct history *h = j->h;
    const struct run r = run_of(j, SIDES, p->device, history_from(h, p->session->judged_us),
                                history_from(h, p->asked_us - p->skew_us));

    for (size_t i = r.first; i < r.end; i++) {
        const struct event *e = event_at(j, i);
        if (!proc_id_eq(e->proc, p->synced->peer)) {
            continue;
        }

        j->states++;
        count(j, p, NULL);
        if (!knew_since(j, p, state_of(e), e->at.us - p->skew_us)) {
            blame(j, p, "it never heard of the change to ", client_facts_name(state_of(e)));
        }
    }
}

static void judge_calls(struct judge *j, const struct point *p)
{
    const struct history *h = j->h;
    const int64_t from = p->asked_us - p->skew_us - TOLERANCE_CALL_NEWS_US,
                  until = p->synced->at.us + p->skew_us;
    const struct proc_id fleet = h->topology->phones[p->device.v - 1].fleet;
    const struct client_facts_view view = {p->synced->peer, p->device,
                                           (size_t)(p->synced - h->events)};
    if (!client_facts_watched(h, view, from, until)) {
        count(j, p, CLIENT_FACTS_UNWATCHED);
        return;
    }

    const size_t started = client_facts_last(h, EVENT_PROCESS_START, fleet, history_from(h, until));
    const struct run legs = run_of(j, PHONES, p->device, started, history_from(h, until));
    const bool any = legs.end > legs.first;
    if (any && (j->entries[legs.end - 1].preserved || event_at(j, legs.end - 1)->at.us >= from)) {
        count(j, p, "the phone's call had just changed, or was preserved");
        return;
    }

    if (h->part.cut_us != 0 && (!any || history_is_trimmed(h, event_at(j, legs.end - 1)->at.us))) {
        count(j, p, "the phone's last call was trimmed, and may have been preserved");
        return;
    }

    const struct run r = known(j, p);
    const bool knows = r.end > r.first && event_at(j, r.end - 1)->epoch > 0;
    const bool is_up = any && j->entries[legs.end - 1].legs > 0;
    j->calls += is_up;
    count(j, p, NULL);
    if (knows != is_up) {
        blame(j, p, is_up ? "it does not know the call that is up" : "it has a call that is over",
              "");
    }
}

static void judge_checkpoint(struct judge *j, const struct event *e, struct session *session)
{
    const struct topology *t = j->h->topology;
    const struct topology_proc *side = topology_proc_of(t, e->peer);
    if (side == NULL || topology_proc_of(t, e->proc) == NULL) {
        return;
    }

    const int64_t error_us = history_clock_error_us(j->h, e->proc, e->at.us) +
                             history_clock_error_us(j->h, e->peer, e->at.us);
    struct point p = {.synced = e,
                      .session = session,
                      .asked_us = e->at.us - event_own_client_synced_took(e),
                      .skew_us = client_facts_skew_us(j->h) + error_us};
    if (session->judged_us == 0) {
        session->judged_us = e->at.us + p.skew_us;
    }

    /* The event of a desktop names its phone. */
    const bool desktop =
        e->device.v >= 1 && e->device.v <= t->phones_n && t->phones[e->device.v - 1].agent != 0;
    const uint32_t first = desktop ? t->phones[e->device.v - 1].agent - 1u : 0;
    for (uint32_t i = first; i < (desktop ? first + 1 : t->agents_n); i++) {
        if (t->agents[i].pair == side->pair) {
            p.device = t->agents[i].phone;
            judge_state(j, &p);
            judge_changes(j, &p);
            judge_calls(j, &p);
        }
    }

    j->checkpoints++;
    session->judged_us = max(session->judged_us, p.asked_us - p.skew_us);
}

static void judge_complaint(struct judge *j, const struct event *e)
{
    if (j->wrong++ == 0) {
        snprintf(
            j->first, sizeof j->first, "at %lld ms, %s sent client %lld a message of type %lld: %s",
            (long long)(e->at.us - j->h->begin_us) / 1000, topology_name(j->h->topology, e->peer),
            (long long)event_own_client(e), (long long)event_own_client_wronged_type(e), e->text);
    }
}

static void report(const struct judge *j, struct check_result *ret)
{
    struct check_sent sent;
    check_sent_judge(j->h, &sent);
    cases_add(&ret->cases, &sent.cases);

    if (j->wrong > 0) {
        check_report(ret, VERDICT_FAIL, "%s (%llu in all)", j->first, (unsigned long long)j->wrong);
        return;
    }
    if (sent.wrong > 0) {
        check_report(ret, VERDICT_FAIL, "%s (%llu in all)", sent.first,
                     (unsigned long long)sent.wrong);
        return;
    }

    char text[CHECK_OBSERVED_LEN / 2];
    snprintf(
        text, sizeof text,
        "%llu %s of agents, %llu %s and %llu %s of variables were sent as they were, in %llu %s",
        COUNTED(sent.states, "state", "states"), COUNTED(sent.calls, "call", "calls"),
        COUNTED(sent.variables, "set", "sets"), COUNTED(sent.sessions, "session", "sessions"));

    if (topology_has_own_clients(j->h->topology)) {
        check_report(ret, check_verdict_of(j->checkpoints, 0),
                     "%s; at %llu %s, rehome's own clients knew %llu %s and %llu %s", text,
                     COUNTED(j->checkpoints, "checkpoint", "checkpoints"),
                     COUNTED(j->states, "state", "states"), COUNTED(j->calls, "call", "calls"));
    } else if (sent.states + sent.calls + sent.variables > 0) {
        check_report(ret, VERDICT_PASS, "%s", text);
    } else {
        check_report(ret, VERDICT_DOES_NOT_APPLY, "no client was sent anything that can be judged");
    }
}

static struct session *session_of(struct session *sessions, const struct event *e)
{
    const uint64_t client = (uint64_t)event_own_client(e);
    return &sessions[client <= CLIENTS_MAX ? client : 0];
}

void check_client_1(const struct history *h, struct check_result *ret)
{
    if (h->gaps > 0) {
        ret->blind = true;
        check_report(ret, VERDICT_INCONCLUSIVE,
                     "events are missing, so what the clients heard is not known");
        return;
    }

    struct judge j = {.h = h, .cases = &ret->cases};
    struct session *sessions = memory_new(CLIENTS_MAX + 1, sizeof sessions[0]);
    collect(&j);

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_OWN_CLIENT_SESSION) {
            *session_of(sessions, e) = (struct session){.opened = i};
        } else if (e->kind == EVENT_OWN_CLIENT_SYNCED && session_of(sessions, e)->opened != 0) {
            judge_checkpoint(&j, e, session_of(sessions, e));
        } else if (e->kind == EVENT_OWN_CLIENT_WRONGED) {
            judge_complaint(&j, e);
        }
    }
    free(j.entries);
    free(sessions);

    report(&j, ret);
}
