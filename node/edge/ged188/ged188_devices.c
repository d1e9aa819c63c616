#include "node/edge/ged188/ged188_devices.h"

#include "node/edge/ged188/ged188_agents.h"
#include "node/edge/ged188/ged188_calls.h"
#include "node/edge/ged188/ged188_control.h"
#include "node/edge/ged188/ged188_precall.h"
#include "node/edge/ged188/ged188_tell.h"

static const struct duration at_once = {0};

static struct ged188_change change_of(const struct msg_device_event *e)
{
    return (struct ged188_change){.device = e->device, .reason = (enum reason)e->reason};
}

/* A device of the call that is in this state, or none. */
static struct device_id device_in(const struct ged188_call *call,
                                  enum ged188_connection_state state)
{
    for (uint32_t i = 0; call != NULL && i < call->parties_n; i++) {
        if (call->parties[i].state == state) {
            return call->parties[i].device;
        }
    }
    return (struct device_id){0};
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

    /* A device that is new to the call and names an old one has moved from there. In a snapshot,
     * though, `old_call` is the call on hold for a consultation. */
    if (e->kind != DEVICE_EVENT_SNAPSHOT &&
        ged188_calls_party(ged188_calls_of(s, e->call), e->device) == NULL) {
        ged188_calls_leave(s, ged188_calls_of(s, e->old_call), change_of(e), at_once);
    }

    struct ged188_party *party = ged188_calls_join(s, e);
    if (party == NULL || party->state == state) {
        return;
    }

    const bool retrieved = party->state == GED188_LCS_HOLD && state == GED188_LCS_CONNECT;
    const bool answered = party->state == GED188_LCS_ALERTING;
    party->state = state;

    struct ged188_call *call = ged188_calls_of(s, e->call);
    if (e->kind == DEVICE_EVENT_ORIGINATED) {
        ged188_events_tell(s, GED188_CALL_SERVICE_INITIATED_EVENT, call, change_of(e),
                           GED188_EVERYONE);
    }
    ged188_events_tell(s, retrieved ? GED188_CALL_RETRIEVED_EVENT : types[state], call,
                       change_of(e), GED188_EVERYONE);

    if (answered) {
        call->point = (struct device_id){0};
    }
    if (state == GED188_LCS_CONNECT) {
        ged188_control_consulted(s, e->device, call, true);
    }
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

/* -- Route points. -- */

static void divert(struct ged188_server *s, struct ged188_call *call, struct device_id point,
                   struct device_id target)
{
    call->point = point;
    ged188_calls_leave(s, call, (struct ged188_change){point, REASON_REDIRECTED, target},
                       s->topology->timers.reserve_timeout);
}

/* A call is in one place at a time, so it leaves the last one before it rings or waits
 * elsewhere. */
static void arrive(struct ged188_server *s, const struct msg_device_event *e,
                   enum ged188_connection_state state)
{
    struct ged188_call *call = ged188_calls_of(s, e->call);
    if (call != NULL && ged188_calls_party(call, e->device) == NULL) {
        const struct device_id point = device_in(call, GED188_LCS_QUEUED);
        const struct ged188_change unanswered = {.device = device_in(call, GED188_LCS_ALERTING),
                                                 .reason = REASON_NO_ANSWER};

        if (device_id_some(point)) {
            call->point_silent = true;
            divert(s, call, point, e->device);
        } else if (state == GED188_LCS_QUEUED) {
            ged188_calls_leave(s, call, unanswered, s->topology->timers.reserve_timeout);
        }
    }

    reach(s, e, state);
}

static void left_point(struct ged188_server *s, struct ged188_call *call,
                       const struct msg_device_event *e)
{
    if (device_id_eq(call->point, e->device)) {
        call->point_silent = false;
    }

    if (e->reason == REASON_REDIRECTED && ged188_calls_party(call, e->device) != NULL) {
        divert(s, call, e->device, ged188_precall_phone(s, call->id));
    } else {
        ged188_calls_leave(s, call, change_of(e), at_once);
    }
}

static void at_point(struct ged188_server *s, const struct msg_device_event *e)
{
    struct ged188_call *call = ged188_calls_of(s, e->call);
    if (e->kind == DEVICE_EVENT_OFFERED) {
        arrive(s, e, GED188_LCS_QUEUED);
    } else if (e->kind == DEVICE_EVENT_SNAPSHOT) {
        reach(s, e, GED188_LCS_QUEUED);
    } else if (e->kind == DEVICE_EVENT_DISCONNECTED && call != NULL) {
        left_point(s, call, e);
    }
}

/* -- Phones. -- */

/* How long a call that the phone has left may take to show up at another device. */
static struct duration wait_after(const struct ged188_server *s, const struct ged188_call *call,
                                  enum reason reason)
{
    if (reason == REASON_NO_ANSWER && device_id_some(call->point)) {
        return s->topology->timers.reserve_timeout;
    }

    /* These go on, but perhaps where this pair does not see them. */
    const bool moves = (reason == REASON_TRANSFERRED && call->transferred) ||
                       (reason == REASON_NO_ANSWER && call_id_some(call->route.call));
    return moves ? duration_ms(GED188_TRANSFER_WAIT_MS) : at_once;
}

static void left_phone(struct ged188_server *s, struct ged188_call *call,
                       const struct msg_device_event *e)
{
    const struct ged188_change change = change_of(e);
    const bool offered = call->point_silent && device_id_some(call->point) &&
                         device_id_eq(device_in(call, GED188_LCS_ALERTING), e->device);
    const bool hung_up = e->reason == REASON_HUNG_UP || e->reason == REASON_ABANDONED;
    ged188_control_consulted(s, e->device, call, false);

    if (!offered || hung_up) {
        ged188_calls_leave(s, call, change, wait_after(s, call, change.reason));
        return;
    }

    /* The route point never let the call go, or has it back already, so the caller waits there. */
    const struct msg_device_event waits = {.device = call->point, .call = call->id};
    call->point_silent = false;
    ged188_calls_leave(s, call, change, s->topology->timers.reserve_timeout);
    reach(s, &waits, GED188_LCS_QUEUED);
}

/* Each party reports the conference. The report of the one that made it names both calls, so the
 * others count only if that phone is not monitored. */
static void conferenced(struct ged188_server *s, const struct msg_device_event *e)
{
    const bool made = call_id_some(e->old_call) &&
                      ged188_calls_party(ged188_calls_of(s, e->call), e->device) != NULL;
    reach(s, e, GED188_LCS_CONNECT);

    struct ged188_call *call = ged188_calls_of(s, e->call);
    const bool maker_follows = device_id_some(device_in(call, GED188_LCS_HOLD));
    if (call != NULL && (made || (!call->conference && !maker_follows))) {
        call->conference = true;
        call->type = GED188_CALLTYPE_CONFERENCE;
        ged188_events_joined(s, GED188_CALL_CONFERENCED_EVENT, call,
                             ged188_calls_of(s, e->old_call), e);
    }
}

static void at_phone(struct ged188_server *s, const struct msg_device_event *e)
{
    struct ged188_call *call = ged188_calls_of(s, e->call);
    struct ged188_party *party = ged188_calls_party(call, e->device);

    if (e->kind == DEVICE_EVENT_ORIGINATED) {
        reach(s, e, GED188_LCS_INITIATE);
    } else if (e->kind == DEVICE_EVENT_RINGING) {
        arrive(s, e, GED188_LCS_ALERTING);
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
        call->transferred = true;
        ged188_events_joined(s, GED188_CALL_TRANSFERRED_EVENT, call,
                             ged188_calls_of(s, e->old_call), e);
    } else if (e->kind == DEVICE_EVENT_FAILED) {
        party->state = GED188_LCS_FAIL;
        ged188_events_tell(s, GED188_CALL_FAILED_EVENT, call, change_of(e), GED188_EVERYONE);
    } else if (e->kind == DEVICE_EVENT_DISCONNECTED) {
        left_phone(s, call, e);
    }
}

static void out_of_service(struct ged188_server *s, struct device_id device)
{
    const struct msg_device_event e = {.device = device, .reason = REASON_OUT_OF_SERVICE};
    const struct ged188_agent *a = ged188_agents_at(s, device);
    while (a != NULL && a->calls_n > 0) {
        left_phone(s, &s->calls[a->calls[0]], &e);
    }

    for (uint32_t i = 1; a == NULL && i <= s->calls_used; i++) {
        if (call_id_some(s->calls[i].id)) {
            left_point(s, &s->calls[i], &e);
        }
    }
}

void ged188_devices_event(struct ged188_server *s, const struct msg_device_event *e)
{
    if (e->kind == DEVICE_EVENT_OUT_OF_SERVICE) {
        out_of_service(s, e->device);
    } else if (!call_id_some(e->call)) {
        return;
    } else if (ged188_agents_at(s, e->device) != NULL) {
        at_phone(s, e);
    } else {
        at_point(s, e);
    }
}
