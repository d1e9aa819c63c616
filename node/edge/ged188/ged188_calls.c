#include "node/edge/ged188/ged188_calls.h"

#include "node/edge/ged188/ged188_agents.h"
#include "node/edge/ged188/ged188_control.h"
#include "node/edge/ged188/ged188_events.h"
#include "node/edge/ged188/ged188_tell.h"

#include <string.h>

/* -- The table. -- */

/* As in Unified CM, the node stands above the CallManager's count: 5 bits, then 3 of the
 * incarnation, then 24 of the count. Three bits repeat soon, so each incarnation also counts from
 * another number (node_calls_before). Recorded runs depend on this formula. */
uint32_t ged188_calls_number(struct call_id id)
{
    const uint32_t incarnation = (uint32_t)(id.v >> 40 & 0xffffu) % 7;
    return (uint32_t)call_id_owner(id).v << 27 | incarnation << 24 | ((uint32_t)id.v & 0xffffffu);
}

bool ged188_calls_is_named(uint32_t number)
{
    return number != 0 && number != GED188_NONE32;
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

struct ged188_call *ged188_calls_of(struct ged188_server *s, struct call_id id)
{
    for (uint32_t i = s->buckets[ged188_calls_number(id) % GED188_BUCKETS]; i != 0;
         i = s->calls[i].next) {
        if (call_id_eq(s->calls[i].id, id)) {
            return &s->calls[i];
        }
    }
    return NULL;
}

struct device_id ged188_calls_device(const struct ged188_call *call)
{
    return call->parties_n > 0 ? call->parties[0].device : call->first;
}

/* The index of a route point in `queued`; DIALLED_MAX for any other device. */
static uint32_t queue_of(const struct ged188_server *s, struct device_id device)
{
    const uint32_t nth = device.v - s->topology->phones_n - s->topology->gateways_n - 1;
    return nth < s->topology->dialled_n ? nth : DIALLED_MAX;
}

static bool is_point(const struct ged188_server *s, struct device_id device)
{
    return queue_of(s, device) < DIALLED_MAX;
}

uint32_t ged188_calls_queued(const struct ged188_server *s, struct device_id device)
{
    return is_point(s, device) ? s->queued[queue_of(s, device)] : 0;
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
    memset(s->queued, 0, sizeof s->queued);
    s->calls_used = s->calls_free = 0;
    for (uint32_t i = 0; i < s->topology->agents_n; i++) {
        s->agents[i].calls_n = 0;
        s->agents[i].announced.call = (struct call_id){0};
    }
}

/* -- Devices join and leave. -- */

static void tell(struct ged188_server *s, enum ged188_type type, struct ged188_call *call,
                 struct device_id device, unsigned audience)
{
    ged188_events_tell(s, type, call, (struct ged188_change){.device = device}, audience);
}

static enum ged188_call_type type_of(struct ged188_server *s, const struct msg_device_event *e)
{
    const struct ged188_agent *a = ged188_agents_at(s, e->device);
    if (a == NULL || is_point(s, topology_number(s->topology, e->to))) {
        return GED188_CALLTYPE_PREROUTE_ACD_IN;
    }

    /* The called phone may report first, so the caller is found by its number. */
    const bool dials = e->kind == DEVICE_EVENT_ORIGINATED;
    const struct ged188_agent *caller =
        dials ? a : ged188_agents_at(s, topology_number(s->topology, e->from));
    if (caller == NULL) {
        return GED188_CALLTYPE_OTHER_IN;
    }
    if (caller->calls_n > 0) {
        return GED188_CALLTYPE_CONSULT;
    }

    const bool inside = ged188_agents_at(s, topology_number(s->topology, e->to)) != NULL;
    return inside ? GED188_CALLTYPE_AGENT_INSIDE : GED188_CALLTYPE_OUT;
}

static struct ged188_call *begin(struct ged188_server *s, const struct msg_device_event *e)
{
    struct ged188_call *call = add(s, e->call);
    if (call == NULL) {
        return NULL;
    }

    call->type = type_of(s, e);
    call->first = e->device;
    call->found = e->kind == DEVICE_EVENT_SNAPSHOT;
    memcpy(call->from, e->from, sizeof call->from);
    memcpy(call->to, e->to, sizeof call->to);

    /* A call that another pair has routed begins at the agent's phone. */
    const struct ged188_agent *a = ged188_agents_at(s, e->device);
    if (a != NULL && call_id_eq(a->announced.call, e->call)) {
        call->type = GED188_CALLTYPE_PREROUTE_ACD_IN;
        call->route = a->announced;
        memcpy(call->to, a->announced.to, sizeof call->to);
    }
    if (e->kind == DEVICE_EVENT_ORIGINATED) {
        ged188_control_dialled(s, e->device, call);
    }

    tell(s, GED188_BEGIN_CALL_EVENT, call, e->device, GED188_BRIDGES);
    return call;
}

static void end(struct ged188_server *s, struct ged188_call *call, struct device_id last,
                unsigned audience)
{
    tell(s, GED188_CALL_CLEARED_EVENT, call, last, audience);
    tell(s, GED188_END_CALL_EVENT, call, last, audience);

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

struct ged188_party *ged188_calls_join(struct ged188_server *s, const struct msg_device_event *e)
{
    struct ged188_call *call = ged188_calls_of(s, e->call);
    struct ged188_party *party = ged188_calls_party(call, e->device);
    struct ged188_agent *a = ged188_agents_at(s, e->device);
    if (party != NULL) {
        return party;
    }

    const bool room = a == NULL || a->calls_n < GED188_AGENT_CALLS_MAX;
    if (room && call == NULL) {
        call = begin(s, e);
    } else if (room && e->kind == DEVICE_EVENT_ORIGINATED &&
               ged188_control_dialled(s, e->device, call)) {
        /* The called device's node reported first, so the call began without its variables. */
        ged188_events_update(s, call, ged188_calls_device(call));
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
        a->arrived = a->arrived || call_id_eq(a->announced.call, call->id);
    } else if (is_point(s, e->device)) {
        s->queued[queue_of(s, e->device)]++;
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
}

/* A call of two ends when either leaves like this, although the other has yet to report. */
static bool ends_call(const struct ged188_call *call, const struct ged188_party *party,
                      enum reason reason)
{
    const bool hung_up = reason == REASON_HUNG_UP || reason == REASON_ABANDONED;
    return party->state == GED188_LCS_FAIL || (hung_up && !call->conference && !call->found);
}

void ged188_calls_leave(struct ged188_server *s, struct ged188_call *call,
                        struct ged188_change change, struct duration wait)
{
    struct ged188_party *party = ged188_calls_party(call, change.device);
    if (party == NULL) {
        return;
    }

    const bool point = is_point(s, change.device);
    const bool diverted = point && change.reason == REASON_REDIRECTED;
    const bool ends = ends_call(call, party, change.reason);
    party->state = GED188_LCS_NULL;
    if (point) {
        s->queued[queue_of(s, change.device)]--;
        ged188_events_tell(s, GED188_CALL_DEQUEUED_EVENT, call, change, GED188_EVERYONE);
    }
    ged188_events_tell(s,
                       diverted ? GED188_CALL_DIVERTED_EVENT : GED188_CALL_CONNECTION_CLEARED_EVENT,
                       call, change, GED188_EVERYONE);

    struct ged188_agent *a = ged188_agents_at(s, change.device);
    *party = call->parties[--call->parties_n];
    if (a != NULL) {
        forget_at_agent(s, a, call);
    }

    if (call->parties_n == 0 && wait.us == 0) {
        end(s, call, change.device, GED188_BRIDGES | GED188_DEVICE);
        return;
    }

    if (ends) {
        tell(s, GED188_CALL_CLEARED_EVENT, call, change.device, GED188_DEVICE);
    }
    tell(s, GED188_END_CALL_EVENT, call, change.device, GED188_DEVICE);
    if (call->parties_n == 0) {
        call->linger_until = instant_add(s->now, wait);
        ged188_tell_wake(s);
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
            end(s, call, call->first, GED188_BRIDGES);
        } else {
            due = true;
        }
    }
    return due;
}
