#include "node/edge/ged188/ged188_calls.h"

#include "node/edge/ged188/ged188_agents.h"
#include "node/edge/ged188/ged188_control.h"
#include "node/edge/ged188/ged188_data.h"
#include "node/edge/ged188/ged188_tell.h"

#include <string.h>

#define EVERYONE (GED188_BRIDGES | GED188_PARTIES)

/* -- The table. -- */

/* Each CallManager counts its calls from 1 at every start, so the count alone is ambiguous. As in
 * Unified CM, the node stands above it: 5 bits, then 3 of the incarnation, then 24 of the count.
 * A restart of the node raises the incarnation by a multiple of 8, so its low bits would not do. */
uint32_t ged188_calls_number(struct call_id id)
{
    const uint32_t incarnation = (uint32_t)(id.v >> 40 & 0xffffu) % 7;
    return (uint32_t)call_id_owner(id).v << 27 | incarnation << 24 | ((uint32_t)id.v & 0xffffffu);
}

struct ged188_call *ged188_calls_find(struct ged188_server *s, uint32_t number)
{
    for (uint32_t i = s->buckets[number % GED188_BUCKETS]; i != 0; i = s->calls[i].next) {
        if (ged188_calls_number(s->calls[i].id) == number) {
            return &s->calls[i];
        }
    }
    return NULL;
}

static struct ged188_call *find(struct ged188_server *s, struct call_id id)
{
    return call_id_some(id) ? ged188_calls_find(s, ged188_calls_number(id)) : NULL;
}

struct ged188_party *ged188_calls_party(struct ged188_call *call, struct device_id device)
{
    for (uint32_t i = 0; call != NULL && i < call->parties_n; i++) {
        if (device_id_eq(call->parties[i].device, device)) {
            return &call->parties[i];
        }
    }
    return NULL;
}

static struct ged188_call *add(struct ged188_server *s, struct call_id id)
{
    uint32_t i = s->calls_free;
    if (i != 0) {
        s->calls_free = s->calls[i].next;
    } else if (s->calls_used < GED188_CALLS_MAX) {
        i = ++s->calls_used;
    } else {
        return NULL;
    }

    uint32_t *bucket = &s->buckets[ged188_calls_number(id) % GED188_BUCKETS];
    s->calls[i] = (struct ged188_call){.id = id, .next = *bucket};
    *bucket = i;
    return &s->calls[i];
}

static void drop(struct ged188_server *s, struct ged188_call *call)
{
    const uint32_t i = (uint32_t)(call - s->calls);
    uint32_t *link = &s->buckets[ged188_calls_number(call->id) % GED188_BUCKETS];
    while (*link != i) {
        link = &s->calls[*link].next;
    }

    *link = call->next;
    call->id = (struct call_id){0};
    call->next = s->calls_free;
    s->calls_free = i;
}

void ged188_calls_clear(struct ged188_server *s)
{
    memset(s->buckets, 0, sizeof s->buckets);
    s->calls_used = s->calls_free = 0;
    for (uint32_t i = 0; i < s->topology->agents_n; i++) {
        s->agents[i].calls_n = 0;
    }
}

/* -- Messages. -- */

static const char *number_of(const struct ged188_server *s, struct device_id device)
{
    return topology_device_number(s->topology, device);
}

enum ged188_device_type ged188_calls_device_type(const struct ged188_server *s,
                                                 struct device_id device)
{
    if (device.v == 0) {
        return GED188_DEVID_EXTERNAL;
    }
    return device.v <= s->topology->phones_n ? GED188_DEVID_AGENT_DEVICE : GED188_DEVID_ROUTE_POINT;
}

static enum ged188_device_type type_of_number(const struct ged188_server *s, const char *number)
{
    return ged188_calls_device_type(s, topology_number(s->topology, number));
}

void ged188_calls_begin(const struct ged188_server *s, enum ged188_type type,
                        const struct ged188_call *call, struct device_id device,
                        struct ged188_message *ret)
{
    ged188_init(ret, type);
    ret->peripheral_id = s->pair;
    ret->connection_call_id = ged188_calls_number(call->id);
    ret->call_type = call->type;
    ged188_add_text(ret, GED188_TAG_CONNECTION_DEVICE_ID, number_of(s, device));
}

static void add_if_given(struct ged188_message *m, enum ged188_tag tag, const char *text)
{
    if (text[0] != '\0' && ged188_layout_takes(ged188_layout_of(m->type), tag)) {
        ged188_add_text(m, tag, text);
    }
}

void ged188_calls_add_context(const struct ged188_server *s, const struct ged188_call *call,
                              struct ged188_message *m)
{
    add_if_given(m, GED188_TAG_ANI, call->from);
    add_if_given(m, GED188_TAG_DNIS, call->to);
    add_if_given(m, GED188_TAG_DIALED_NUMBER, call->to);
    ged188_data_add(s, call->id, m);
}

/* The field that names the device to which an event happened. */
static const enum ged188_tag subjects[GED188_CALL_DEQUEUED_EVENT + 1] = {
    [GED188_CALL_DELIVERED_EVENT] = GED188_TAG_ALERTING_DEVICE_ID,
    [GED188_CALL_ESTABLISHED_EVENT] = GED188_TAG_ANSWERING_DEVICE_ID,
    [GED188_CALL_HELD_EVENT] = GED188_TAG_HOLDING_DEVICE_ID,
    [GED188_CALL_RETRIEVED_EVENT] = GED188_TAG_RETRIEVING_DEVICE_ID,
    [GED188_CALL_CONNECTION_CLEARED_EVENT] = GED188_TAG_RELEASING_DEVICE_ID,
    [GED188_CALL_ORIGINATED_EVENT] = GED188_TAG_CALLING_DEVICE_ID,
    [GED188_CALL_FAILED_EVENT] = GED188_TAG_FAILING_DEVICE_ID,
    [GED188_CALL_DIVERTED_EVENT] = GED188_TAG_DIVERTING_DEVICE_ID,
    [GED188_CALL_QUEUED_EVENT] = GED188_TAG_QUEUE_DEVICE_ID};

static void tell(struct ged188_server *s, enum ged188_type type, struct ged188_call *call,
                 struct device_id device, unsigned audience)
{
    const struct ged188_party *party = ged188_calls_party(call, device);
    struct ged188_message m;
    ged188_calls_begin(s, type, call, device, &m);
    m.local_connection_state = party != NULL ? party->state : GED188_LCS_NULL;

    /* The layout of the type picks among these. */
    m.alerting_device_type = m.answering_device_type = m.holding_device_type =
        m.retrieving_device_type = m.releasing_device_type = m.failing_device_type =
            m.diverting_device_type = m.queue_device_type = ged188_calls_device_type(s, device);
    m.calling_device_type = type_of_number(s, call->from);
    m.called_device_type = type_of_number(s, call->to);

    if (subjects[type] != GED188_TAG_NONE) {
        ged188_add_text(&m, subjects[type], number_of(s, device));
    }
    if (subjects[type] != GED188_TAG_CALLING_DEVICE_ID) {
        add_if_given(&m, GED188_TAG_CALLING_DEVICE_ID, call->from);
    }
    add_if_given(&m, GED188_TAG_CALLED_DEVICE_ID, call->to);
    ged188_calls_add_context(s, call, &m);

    ged188_tell_all(s, &m, audience, device, call);
}

static void add_parties(const struct ged188_server *s, const struct ged188_call *call,
                        struct device_id except, struct ged188_message *m)
{
    for (uint32_t i = 0; call != NULL && i < call->parties_n; i++) {
        if (!device_id_eq(call->parties[i].device, except)) {
            ged188_add_number(m, GED188_TAG_PARTY_CALL_ID, ged188_calls_number(call->id));
            ged188_add_number(m, GED188_TAG_PARTY_DEVICE_ID_TYPE, GED188_CONNECTION_ID_STATIC);
            ged188_add_text(m, GED188_TAG_PARTY_DEVICE_ID, number_of(s, call->parties[i].device));
        }
    }
}

/* A transfer or a conference. The devices of the consultation move by their own events. */
static void tell_joined(struct ged188_server *s, enum ged188_type type, struct ged188_call *call,
                        const struct msg_device_event *e)
{
    const bool transfer = type == GED188_CALL_TRANSFERRED_EVENT;
    const struct device_id leaver = transfer ? e->device : (struct device_id){0};
    const struct ged188_call *consultation = find(s, e->old_call);

    struct ged188_message m;
    ged188_init(&m, type);
    m.peripheral_id = s->pair;
    m.primary_call_id = ged188_calls_number(call->id);
    m.local_connection_state = transfer ? GED188_LCS_NULL : GED188_LCS_CONNECT;
    if (call_id_some(e->old_call)) {
        m.secondary_call_id = ged188_calls_number(e->old_call);
    }

    ged188_add_text(&m, GED188_TAG_PRIMARY_DEVICE_ID, number_of(s, e->device));
    ged188_add_text(&m, GED188_TAG_SECONDARY_DEVICE_ID, number_of(s, e->device));
    if (transfer) {
        m.transferring_device_type = GED188_DEVID_AGENT_DEVICE;
        ged188_add_text(&m, GED188_TAG_TRANSFERRING_DEVICE_ID, number_of(s, e->device));
    }
    add_parties(s, call, leaver, &m);
    add_parties(s, consultation != call ? consultation : NULL, leaver, &m);

    ged188_tell_all(s, &m, EVERYONE, e->device, call);
}

/* -- Changes. -- */

static enum ged188_call_type type_of(struct ged188_server *s, const struct msg_device_event *e)
{
    const struct ged188_agent *a = ged188_agents_at(s, e->device);
    if (a == NULL || type_of_number(s, e->to) == GED188_DEVID_ROUTE_POINT) {
        return GED188_CALLTYPE_PREROUTE_ACD_IN;
    }
    if (e->kind == DEVICE_EVENT_ORIGINATED) {
        return a->calls_n > 0 ? GED188_CALLTYPE_CONSULT : GED188_CALLTYPE_OUT;
    }
    return GED188_CALLTYPE_OTHER_IN;
}

static struct ged188_call *begin(struct ged188_server *s, const struct msg_device_event *e)
{
    struct ged188_call *call = add(s, e->call);
    if (call == NULL) {
        return NULL;
    }

    call->type = type_of(s, e);
    call->first = e->device;
    memcpy(call->from, e->from, sizeof call->from);
    memcpy(call->to, e->to, sizeof call->to);
    if (e->kind == DEVICE_EVENT_ORIGINATED) {
        ged188_control_dialled(s, e->device, call);
    }

    tell(s, GED188_BEGIN_CALL_EVENT, call, e->device, GED188_BRIDGES);
    return call;
}

static void end(struct ged188_server *s, struct ged188_call *call, struct device_id last)
{
    tell(s, GED188_CALL_CLEARED_EVENT, call, last, GED188_BRIDGES);
    tell(s, GED188_END_CALL_EVENT, call, last, GED188_BRIDGES);

    /* The monitors of a call end with it. */
    for (struct ged188_watcher *w = s->watchers; w < s->watchers + s->watchers_n; w++) {
        for (uint32_t i = w->monitors_n; i > 0; i--) {
            if (call_id_eq(w->monitors[i - 1].call, call->id)) {
                w->monitors[i - 1] = w->monitors[--w->monitors_n];
            }
        }
    }
    drop(s, call);
}

/* The event's device in the event's call; both are added if they are new. NULL: a table is full. */
static struct ged188_party *join(struct ged188_server *s, const struct msg_device_event *e)
{
    struct ged188_call *call = find(s, e->call);
    struct ged188_party *party = ged188_calls_party(call, e->device);
    struct ged188_agent *a = ged188_agents_at(s, e->device);
    if (party != NULL) {
        return party;
    }

    const bool room = a == NULL || a->calls_n < GED188_AGENT_CALLS_MAX;
    if (room && call == NULL) {
        call = begin(s, e);
    }
    if (!room || call == NULL || call->parties_n == GED188_PARTIES_MAX) {
        world_trace(s->world, &(struct event){.kind = EVENT_MESSAGE_REJECTED,
                                              .call = e->call,
                                              .reason = REASON_FULL,
                                              .text = "a table of the CTI Server is full"});
        return NULL;
    }

    party = &call->parties[call->parties_n++];
    *party = (struct ged188_party){.device = e->device};
    if (a != NULL) {
        a->calls[a->calls_n++] = (uint32_t)(call - s->calls);
    }

    tell(s, GED188_BEGIN_CALL_EVENT, call, e->device, GED188_DEVICE);
    return party;
}

static void forget_at_agent(struct ged188_server *s, struct ged188_agent *a,
                            const struct ged188_call *call)
{
    for (uint32_t i = 0; i < a->calls_n; i++) {
        if (&s->calls[a->calls[i]] == call) {
            a->calls[i] = a->calls[--a->calls_n];
        }
    }
    a->last_call = call->id;
}

static void leave(struct ged188_server *s, struct ged188_call *call, struct device_id device,
                  bool diverted)
{
    struct ged188_party *party = ged188_calls_party(call, device);
    if (party == NULL) {
        return;
    }

    party->state = GED188_LCS_NULL;
    tell(s, diverted ? GED188_CALL_DIVERTED_EVENT : GED188_CALL_CONNECTION_CLEARED_EVENT, call,
         device, EVERYONE);
    tell(s, GED188_END_CALL_EVENT, call, device, GED188_DEVICE);

    struct ged188_agent *a = ged188_agents_at(s, device);
    *party = call->parties[--call->parties_n];
    if (a != NULL) {
        forget_at_agent(s, a, call);
    }

    if (call->parties_n == 0 && diverted) {
        call->linger_until = instant_add(s->now, s->topology->timers.reserve_timeout);
        ged188_tell_wake(s);
    } else if (call->parties_n == 0) {
        end(s, call, device);
    }
}

static void leave_all(struct ged188_server *s, struct device_id device)
{
    const struct ged188_agent *a = ged188_agents_at(s, device);
    while (a != NULL && a->calls_n > 0) {
        leave(s, &s->calls[a->calls[0]], device, false);
    }

    for (uint32_t i = 1; a == NULL && i <= s->calls_used; i++) {
        if (call_id_some(s->calls[i].id)) {
            leave(s, &s->calls[i], device, false);
        }
    }
}

/* Bring the event's device into a state, and say so if that is news. */
static void reach(struct ged188_server *s, const struct msg_device_event *e,
                  enum ged188_connection_state state)
{
    static const enum ged188_type types[] = {[GED188_LCS_INITIATE] = GED188_CALL_ORIGINATED_EVENT,
                                             [GED188_LCS_ALERTING] = GED188_CALL_DELIVERED_EVENT,
                                             [GED188_LCS_CONNECT] = GED188_CALL_ESTABLISHED_EVENT,
                                             [GED188_LCS_HOLD] = GED188_CALL_HELD_EVENT,
                                             [GED188_LCS_QUEUED] = GED188_CALL_QUEUED_EVENT};

    /* A device that is new to the call and names an old one has moved from there. */
    if (ged188_calls_party(find(s, e->call), e->device) == NULL) {
        leave(s, find(s, e->old_call), e->device, false);
    }

    struct ged188_party *party = join(s, e);
    if (party == NULL || party->state == state) {
        return;
    }

    const bool retrieved = party->state == GED188_LCS_HOLD && state == GED188_LCS_CONNECT;
    party->state = state;
    tell(s, retrieved ? GED188_CALL_RETRIEVED_EVENT : types[state], find(s, e->call), e->device,
         EVERYONE);
}

static enum ged188_connection_state state_in_snapshot(uint32_t leg)
{
    if (leg == LEG_RINGING) {
        return GED188_LCS_ALERTING;
    }
    if (leg == LEG_HOLDING || leg == LEG_CONSULTING) {
        return GED188_LCS_HOLD;
    }

    const bool dials = leg == LEG_DIALING || leg == LEG_RINGBACK || leg == LEG_QUEUED;
    return dials ? GED188_LCS_INITIATE : GED188_LCS_CONNECT;
}

static void conferenced(struct ged188_server *s, const struct msg_device_event *e)
{
    reach(s, e, GED188_LCS_CONNECT);

    struct ged188_call *call = find(s, e->call);
    if (call != NULL && !call->conference) {
        call->conference = true;
        call->type = GED188_CALLTYPE_CONFERENCE;
        tell_joined(s, GED188_CALL_CONFERENCED_EVENT, call, e);
    }
}

static void at_phone(struct ged188_server *s, const struct msg_device_event *e)
{
    struct ged188_call *call = find(s, e->call);
    struct ged188_party *party = ged188_calls_party(call, e->device);

    if (e->kind == DEVICE_EVENT_ORIGINATED) {
        reach(s, e, GED188_LCS_INITIATE);
    } else if (e->kind == DEVICE_EVENT_RINGING) {
        reach(s, e, GED188_LCS_ALERTING);
    } else if (e->kind == DEVICE_EVENT_CONNECTED || e->kind == DEVICE_EVENT_RETRIEVED) {
        reach(s, e, GED188_LCS_CONNECT);
    } else if (e->kind == DEVICE_EVENT_SNAPSHOT) {
        reach(s, e, state_in_snapshot(e->state));
    } else if (e->kind == DEVICE_EVENT_CONFERENCED) {
        conferenced(s, e);
    } else if (party == NULL) {
        return;
    } else if (e->kind == DEVICE_EVENT_HELD) {
        reach(s, e, GED188_LCS_HOLD);
    } else if (e->kind == DEVICE_EVENT_TRANSFERRED) {
        tell_joined(s, GED188_CALL_TRANSFERRED_EVENT, call, e);
    } else if (e->kind == DEVICE_EVENT_FAILED) {
        party->state = GED188_LCS_FAIL;
        tell(s, GED188_CALL_FAILED_EVENT, call, e->device, EVERYONE);
    }
}

void ged188_calls_event(struct ged188_server *s, const struct msg_device_event *e)
{
    const bool phone = ged188_agents_at(s, e->device) != NULL;
    if (e->kind == DEVICE_EVENT_OUT_OF_SERVICE) {
        leave_all(s, e->device);
    } else if (!call_id_some(e->call)) {
        return;
    } else if (e->kind == DEVICE_EVENT_DISCONNECTED) {
        leave(s, find(s, e->call), e->device, !phone && e->reason == REASON_REDIRECTED);
    } else if (phone) {
        at_phone(s, e);
    } else if (e->kind == DEVICE_EVENT_OFFERED || e->kind == DEVICE_EVENT_SNAPSHOT) {
        reach(s, e, GED188_LCS_QUEUED);
    }
}

bool ged188_calls_sweep(struct ged188_server *s)
{
    bool due = false;
    for (struct ged188_call *call = s->calls + 1; call <= s->calls + s->calls_used; call++) {
        if (!call_id_some(call->id) || call->parties_n > 0) {
            continue;
        }

        if (instant_reached(s->now, call->linger_until)) {
            end(s, call, call->first);
        } else {
            due = true;
        }
    }
    return due;
}
