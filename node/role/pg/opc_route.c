#include "node/role/pg/opc_parts.h"

#include "node/base/timeouts.h"

#include <string.h>

#define TURN_AWAY_AGAIN_US INT64_C(1000000)

/* Whatever made the routes fail may also lose this request, so a tick repeats it. */
static void turn_away(struct opc *o, struct opc_call *call)
{
    call->waiting = false;
    call->agent = 0;
    opc_put(o, &(struct opc_output){.kind = OPC_CTI,
                                    .device = call->point,
                                    .call = call->id,
                                    .request = call->request,
                                    .key = KEY_HANGUP,
                                    .number = ""});
    opc_wake(o, o->at_us + TURN_AWAY_AGAIN_US);
}

void opc_route_tick(struct opc *o, struct opc_call *call)
{
    if (call->waiting || call->agent != 0 || opc_table_leg(o, call->id, call->point) == NULL) {
        return;
    }

    /* No reservation expires here for a call that was sent to an agent of another pair. */
    const int64_t due_us = call->begin_us + call->queue_us + o->topology->timers.reserve_timeout.us;
    if (call->tries == OPC_ROUTE_TRIES_MAX || (call->queue_us != 0 && due_us <= o->at_us)) {
        opc_route_ask(o, call);
    } else if (call->queue_us != 0) {
        opc_wake(o, due_us);
    }
}

void opc_route_ask(struct opc *o, struct opc_call *call)
{
    if (call->tries == OPC_ROUTE_TRIES_MAX) {
        turn_away(o, call);
        return;
    }

    call->tries++;
    call->queue_us = 0;
    call->request = ++o->requests;
    call->waiting = true;
    call->agent = 0;

    opc_put(o, &(struct opc_output){.kind = OPC_ROUTE_REQUEST,
                                    .call = call->id,
                                    .request = call->request,
                                    .number = call->to,
                                    .ani = call->from});
}

void opc_route_release(struct opc *o, struct opc_call *call)
{
    if (call->agent != 0) {
        struct opc_agent *a = &o->agents[call->agent - 1];
        call->agent = 0;
        if (call_id_eq(a->reserved, call->id)) {
            opc_agent_release(o, a);
        }
    }
}

bool opc_route_goes_elsewhere(const struct opc_call *call)
{
    return !call->waiting && call->agent == 0 && call->key != 0;
}

bool opc_route_goes_here(const struct opc_call *call)
{
    const bool to_other_pair = call->queue_us != 0;
    return !call->waiting && call->key != 0 && !to_other_pair &&
           (call->agent != 0 || call->tries < OPC_ROUTE_TRIES_MAX);
}

/* Whether the phone to which the call was routed rings, or has rung, since it came to `point`. */
static bool has_rung(struct opc *o, const struct opc_call *call, const struct opc_leg *point)
{
    if (call->agent == 0) {
        return call->legs_made > point->leg;
    }

    const struct device_id phone = o->agents[call->agent - 1].info.device;
    return opc_table_leg(o, call->id, phone) != NULL || opc_agent_was_rung(o, call, point);
}

void opc_route_abandoned(struct opc *o, struct opc_call *call, struct opc_leg *leg)
{
    const bool rang = has_rung(o, call, leg);
    call->abandoned = true;
    call->queue_us = o->at_us - leg->begin_us;
    opc_route_release(o, call);

    if (rang) {
        opc_call_passed(o, call, leg->device);
    } else {
        call->linger_us = o->at_us + timeouts_mesh_us(&o->topology->timers);
        opc_wake(o, call->linger_us);
    }

    opc_table_end_leg(o, leg);
    opc_table_drop_leg(o, leg);
}

static void take_keys(struct opc_call *call, const struct msg_private_input *in)
{
    call->day = in->day;
    call->key = in->key;
    call->key_seq = in->key_seq;
    call->skill = in->skill;
}

/* The agent at `place`, if a call can go there now; else NULL. */
static struct opc_agent *available(struct opc *o, uint32_t place)
{
    struct opc_agent *a = place != 0 ? &o->agents[place - 1] : NULL;
    if (a == NULL || a->state != AGENT_STATE_READY || !o->devices[a->info.device.v].in_service) {
        return NULL;
    }
    return a;
}

/* Another pair routes a call to one of our agents. The call is kept until it rings, or until the
 * reservation is over. */
static void announced(struct opc *o, const struct msg_private_input *in)
{
    const uint32_t place = opc_place(o, in->agent);
    struct opc_agent *a = available(o, place);
    if (a == NULL || !call_id_some(in->event.call)) {
        return;
    }

    struct opc_call *call = opc_call_find_or_add(o, in->event.call, false);
    if (call == NULL || opc_table_leg(o, call->id, call->point) != NULL) {
        return;
    }

    opc_call_arrives(o, call);
    opc_route_release(o, call);
    take_keys(call, in);
    call->point = (struct device_id){0};
    memcpy(call->to, in->event.to, sizeof call->to);
    call->begin_us = o->at_us;
    call->queue_us = 0;
    call->agent = place;
    opc_agent_reserve(o, a, call->id);
    if (call->live == 0) {
        call->linger_us = a->deadline_us;
    }
}

static bool is_of_another_pair(const struct opc *o, struct agent_id agent)
{
    struct agent_info info;
    return topology_agent_by_id(o->topology, agent, &info) && info.pair != o->pair;
}

void opc_route_answered(struct opc *o, const struct msg_private_input *in)
{
    if (in->id == 0 && in->reason_code == ROUTE_LABEL) {
        announced(o, in);
        return;
    }

    struct opc_call *call = opc_table_call(o, in->event.call);
    const bool waits = call != NULL && call->waiting;
    if (!waits && in->reason_code == ROUTE_QUEUED) {
        /* A request that was sent again on a new path may have crossed its answer. */
        opc_put(o, &(struct opc_output){.kind = OPC_ROUTE_CANCEL,
                                        .call = in->event.call,
                                        .request = in->id,
                                        .reason = REASON_NO_CALL});
    }
    if (!waits || call->request != in->id) {
        return; /* the caller hung up, or a newer request replaced this one */
    }

    take_keys(call, in);
    struct opc_output cti = {.kind = OPC_CTI,
                             .device = call->point,
                             .call = call->id,
                             .request = call->request,
                             .key = KEY_ROUTE,
                             .number = ""};
    if (in->reason_code == ROUTE_LABEL && is_of_another_pair(o, in->agent)) {
        call->waiting = false;
        call->queue_us = o->at_us - call->begin_us;
        opc_wake(o, o->at_us + o->topology->timers.reserve_timeout.us);
        cti.number = in->event.to;
    } else if (in->reason_code == ROUTE_LABEL) {
        uint32_t place = opc_place(o, in->agent);
        struct opc_agent *a = available(o, place);
        if (a == NULL) {
            /* The controller's view of the agent was stale; the OPC's state decides. */
            opc_route_ask(o, call);
            return;
        }

        call->waiting = false;
        call->agent = place;
        opc_agent_reserve(o, a, call->id);
        cti.number = in->event.to;
    } else if (in->reason_code == ROUTE_NONE) {
        call->waiting = false;
        cti.key = KEY_HANGUP;
    }

    opc_put(o, &cti);
}

/* Set the agent NOT_READY, so that a busy or unregistered phone is not retried at once. An agent of
 * another pair stays reserved there instead. */
static void pass_over(struct opc *o, struct opc_call *call, enum reason reason)
{
    struct opc_agent *a = &o->agents[call->agent - 1];
    opc_route_release(o, call);

    if (reason == REASON_BUSY && a->state == AGENT_STATE_READY) {
        opc_agent_set(o, a, AGENT_STATE_NOT_READY, RONA_BUSY_CODE);
    } else if (reason == REASON_UNREGISTERED && a->state == AGENT_STATE_READY) {
        opc_agent_set(o, a, AGENT_STATE_NOT_READY, RONA_CODE);
    }

    /* The caller is not turned away for a desktop that goes ready again and again. */
    if (reason == REASON_BUSY || reason == REASON_UNREGISTERED) {
        call->tries = 0;
    }
}

void opc_route_failed(struct opc *o, const struct msg_private_input *in)
{
    struct opc_call *call = opc_table_call(o, in->event.call);
    if (call == NULL || call->request != in->id || call->waiting) {
        return;
    }

    if (call->agent != 0) {
        pass_over(o, call, (enum reason)in->reason);
    }
    if (in->reason != REASON_NO_CALL && opc_table_leg(o, call->id, call->point) != NULL) {
        opc_route_ask(o, call);
    }
}

void opc_route_unanswered(struct opc *o, struct call_id id, const struct opc_agent *a)
{
    struct opc_call *call = opc_table_call(o, id);
    if (call != NULL && call->agent != 0 && &o->agents[call->agent - 1] == a &&
        opc_table_leg(o, id, call->point) != NULL) {
        opc_route_ask(o, call);
    }
}
