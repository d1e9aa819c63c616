#include "node/role/pg/opc_data.h"
#include "node/role/pg/opc_parts.h"
#include "node/role/pg/tcd.h"

#include <string.h>

#define LEGS_OF_A_KEY 200

/* Whether the reason for the end of a leg is a failure, rather than a person's action. */
static bool is_cut(enum reason reason)
{
    return reason == REASON_NODE_LOST || reason == REASON_SERVICE_LOST ||
           reason == REASON_OUT_OF_SERVICE || reason == REASON_DROPPED_IN_SETUP;
}

/* The reason itself if it is a failure, else the general REASON_OUT_OF_SERVICE. */
static enum reason cut_reason(enum reason reason)
{
    return is_cut(reason) ? reason : REASON_OUT_OF_SERVICE;
}

static void report_full(struct opc *o, struct call_id call)
{
    opc_put(o, &(struct opc_output){.kind = OPC_FULL, .call = call});
}

static void write_row(struct opc *o, const struct opc_leg *leg, enum reason cut)
{
    struct msg_record_tcd row;
    tcd_of_leg(o, leg, cut, &row);
    opc_put(o, &(struct opc_output){.kind = OPC_TCD, .tcd = &row, .call = leg->call});
}

static void report_tracked(struct opc *o, const struct opc_leg *leg)
{
    const int64_t record = tcd_key((int64_t)leg->icr_call_key, leg->leg, leg->segment);
    opc_put(o,
            &(struct opc_output){
                .kind = OPC_TRACKED, .call = leg->call, .device = leg->device, .record = record});
}

void opc_call_passed(struct opc *o, const struct opc_call *call, struct device_id point)
{
    const int64_t record = tcd_key((int64_t)call->icr_call_key, 0, 0);
    opc_put(o, &(struct opc_output){
                   .kind = OPC_PASSED, .call = call->id, .device = point, .record = record});
}

void opc_call_arrives(struct opc *o, const struct opc_call *call)
{
    if (call->linger_us != 0 && device_id_some(call->point)) {
        opc_call_passed(o, call, call->point);
    }
}

/* The count must not run into the epoch, whose next value has keys of its own. */
static uint64_t key_after(uint64_t key)
{
    if ((key & OPC_KEY_MASK) != OPC_KEY_MASK) {
        return key + 1;
    }

    const uint64_t first = key - OPC_KEY_MASK;
    const uint64_t carry = UINT64_C(1) << 2 * OPC_KEY_BITS;
    return tcd_key_fits(first + carry) ? first + carry : first % carry + 1;
}

struct opc_call *opc_call_find_or_add(struct opc *o, struct call_id id, bool snapshot)
{
    struct opc_call *call = opc_table_call(o, id);
    if (call != NULL) {
        return call;
    }

    call = opc_table_add_call(o, id);
    if (call == NULL) {
        report_full(o, id);
        return NULL;
    }

    opc_data_found(o, id);
    o->last_icr_call_key = key_after(o->last_icr_call_key);
    call->icr_call_key = o->last_icr_call_key;
    call->segment = snapshot ? 1 : 0;
    return call;
}

static uint32_t skill_number(const struct opc *o, const struct opc_agent *a)
{
    if (a == NULL || a->info.skill >= o->topology->skills_n) {
        return 0;
    }
    return o->topology->skills[a->info.skill].number;
}

/* Give the leg the RouterCallKey and the skill group that the router gave its call. */
static void take_route(struct opc_leg *leg, const struct opc_call *call)
{
    leg->day = call->day;
    leg->key = call->key;
    leg->key_seq = call->key_seq;
    leg->skill = call->skill;
}

/* Add a leg on a device, filled in from the event, the call and the agent. */
static struct opc_leg *begin_leg(struct opc *o, const struct msg_device_event *e, bool snapshot)
{
    struct opc_call *call = opc_call_find_or_add(o, e->call, snapshot);
    if (call == NULL) {
        return NULL;
    }

    opc_call_arrives(o, call);
    struct opc_leg *leg = opc_table_add_leg(o, call, e->device);
    if (leg == NULL) {
        report_full(o, e->call);
        if (call->legs == 0 && call->linger_us == 0) {
            opc_table_drop_call(o, call);
        }
        return NULL;
    }

    report_tracked(o, leg);
    leg->begin_us = o->at_us;
    leg->inbound = true;
    memcpy(leg->from, e->from, sizeof leg->from);
    memcpy(leg->to, e->to, sizeof leg->to);
    leg->call_type = opc_kind_of(o, leg);

    const struct opc_agent *a = opc_agent_on(o, e->device);
    if (a != NULL && a->state != AGENT_STATE_LOGGED_OFF) {
        leg->agent = a->info.id;
        leg->skill = skill_number(o, a);
    }

    if (snapshot) {
        return leg;
    }

    /* A refused call may be back at its route point before the news that it rang. */
    const bool routed =
        a != NULL && (call->agent == o->devices[e->device.v].agent || call->abandoned ||
                      (call->key != 0 && call_id_eq(a->reserved, call->id)));

    /* The event names the agent's extension, which the caller of a routed call never dialled. */
    if (routed) {
        memcpy(leg->to, call->to, sizeof leg->to);
    }

    if (call->moved) {
        opc_kind_transferred(leg, call);
    } else if (routed) {
        leg->call_type = TCD_TYPE_ROUTED;
        take_route(leg, call);
        leg->queue_us = call->queue_us;
        leg->delay_us = o->at_us - (call->begin_us + call->queue_us);
    }
    return leg;
}

/* A caller may return to the queue without limit, but the key of a row has 8 bits for its leg. */
static void renew_key(struct opc *o, struct opc_call *call)
{
    if (call != NULL && call->legs_made >= LEGS_OF_A_KEY) {
        opc_call_arrives(o, call);
        call->linger_us = 0;
        o->last_icr_call_key = key_after(o->last_icr_call_key);
        call->icr_call_key = o->last_icr_call_key;
        call->legs_made = 0;
    }
}

static void offered(struct opc *o, const struct msg_device_event *e, bool snapshot)
{
    if (opc_table_leg(o, e->call, e->device) != NULL) {
        return;
    }

    renew_key(o, opc_table_call(o, e->call));
    struct opc_leg *leg = begin_leg(o, e, snapshot);
    if (leg == NULL) {
        return;
    }

    leg->state = LEG_QUEUED;
    leg->call_type = TCD_TYPE_ROUTED;

    struct opc_call *call = opc_table_call(o, e->call);
    struct device_info info;
    call->point = e->device;
    call->begin_us = o->at_us;
    call->queue_us = 0;
    call->tries = 0;
    call->abandoned = false;
    memcpy(call->from, e->from, sizeof call->from);
    bool known = topology_device(o->topology, e->device, &info);
    ASSERT(known);
    memcpy(call->to, info.number, sizeof call->to);

    opc_route_ask(o, call);
}

static void cancel_route(struct opc *o, struct opc_call *call, enum reason reason)
{
    if (call->waiting) {
        call->waiting = false;
        opc_put(o, &(struct opc_output){.kind = OPC_ROUTE_CANCEL,
                                        .call = call->id,
                                        .request = call->request,
                                        .reason = reason});
    }
}

static void close_hold(struct opc *o, struct opc_leg *leg)
{
    if (leg->held_at_us != 0) {
        leg->hold_us += o->at_us - leg->held_at_us;
        leg->held_at_us = 0;
    }
}

/* A failure ends the leg: write its row now, with the data so far. The row is never amended. */
static void cut(struct opc *o, struct opc_leg *leg, enum reason reason)
{
    if (leg->point) {
        take_route(leg, opc_table_call(o, leg->call));
    }

    memset(leg->text, 0, sizeof leg->text);
    if (leg->state != LEG_ENDED) {
        write_row(o, leg, reason);
        opc_table_end_leg(o, leg);
    } else {
        write_row(o, leg, REASON_NONE);
    }

    opc_table_drop_leg(o, leg);
}

static void redirected(struct opc *o, struct opc_leg *leg)
{
    struct opc_call *call = opc_table_call(o, leg->call);
    call->queue_us = o->at_us - leg->begin_us;
    if (call->live == 1 && !opc_route_goes_elsewhere(call) && !opc_agent_was_rung(o, call, leg)) {
        call->linger_us = o->at_us + o->topology->timers.reserve_timeout.us;
        opc_wake(o, call->linger_us);
    } else {
        opc_call_passed(o, call, leg->device);
    }

    opc_table_end_leg(o, leg);
    opc_table_drop_leg(o, leg);
}

static void left_point(struct opc *o, struct opc_leg *leg, enum reason reason)
{
    struct opc_call *call = opc_table_call(o, leg->call);
    if (reason == REASON_REDIRECTED) {
        redirected(o, leg);
        return;
    }

    const bool gave_up = reason == REASON_ABANDONED || reason == REASON_HUNG_UP;
    if (gave_up && opc_route_goes_here(call)) {
        opc_route_abandoned(o, call, leg);
        return;
    }

    cancel_route(o, call, reason);
    opc_route_release(o, call);

    /* REASON_NO_CALL: the call had ended by the time its node was reachable again. How it ended is
     * unknown, so the row is cut. */
    if (is_cut(reason) || reason == REASON_NO_CALL) {
        cut(o, leg, reason);
        return;
    }

    leg->disposition = gave_up ? TCD_ABANDONED_IN_QUEUE : TCD_ABORTED;
    leg->end_us = o->at_us;
    take_route(leg, call);

    write_row(o, leg, REASON_NONE);
    opc_table_end_leg(o, leg);
    opc_table_drop_leg(o, leg);
}

/* A call was routed to an agent and never arrived. It has no leg, so write its only row from a
 * temporary one. */
static void lost_on_the_way(struct opc *o, struct opc_call *call, enum reason reason)
{
    /* Leg 1 wrote no row if it was the route point's. A monitored caller's leg has written one. */
    const uint32_t number = call->legs_made == 1 ? 1 : ++call->legs_made;
    struct opc_leg leg = {
        .call = call->id,
        .device = call->point,
        .point = true,
        .inbound = true,
        .state = LEG_ENDED,
        .icr_call_key = call->icr_call_key,
        .parent = call->parent,
        .leg = number,
        .segment = call->segment,
        .day = call->day,
        .key = call->key,
        .key_seq = call->key_seq,
        .skill = call->skill,
        .call_type = TCD_TYPE_ROUTED,
        .disposition = TCD_ABANDONED_IN_NETWORK,
        .begin_us = call->begin_us,
        .end_us = o->at_us,
    };
    memcpy(leg.from, call->from, sizeof leg.from);
    memcpy(leg.to, call->to, sizeof leg.to);

    /* The caller had left the queue before, so no failure cuts this row. */
    if (call->abandoned) {
        leg.disposition = TCD_ABANDONED_IN_QUEUE;
        leg.end_us = call->begin_us + call->queue_us;
        reason = REASON_NONE;
    }

    /* Without a route point the call was only announced, and its row is another pair's. */
    if (device_id_some(call->point)) {
        write_row(o, &leg, is_cut(reason) || reason == REASON_PROVIDER_LOST ? reason : REASON_NONE);
    }
    opc_route_release(o, call);
    call->linger_us = 0;
    if (call->legs == 0) {
        opc_table_drop_call(o, call);
    }
}

/* The disposition of a leg on a phone, from the reason for its end. */
static uint32_t disposition_of(const struct opc_leg *leg, enum reason reason)
{
    if (leg->answer_us != 0) {
        if (reason == REASON_TRANSFERRED) {
            return TCD_ANNOUNCED_TRANSFER;
        }
        if (reason == REASON_CONFERENCED) {
            return TCD_CONFERENCED;
        }
        return leg->call_type == TCD_TYPE_ROUTED ? TCD_HANDLED : TCD_HANDLED_OTHER;
    }
    if (!leg->inbound) {
        return reason == REASON_TRANSFERRED ? TCD_ANNOUNCED_TRANSFER : TCD_DROP_NO_ANSWER;
    }
    return reason == REASON_NO_ANSWER ? TCD_RING_NO_ANSWER : TCD_ABANDONED_RING;
}

/* The route point may be one of another pair. */
static bool has_returned(const struct opc *o, const struct msg_device_event *e)
{
    struct device_info other;
    return e->reason == REASON_NO_ANSWER && topology_device_place(o->topology, e->other, &other) &&
           other.kind == DEVICE_KIND_ROUTE_POINT;
}

static void left_phone(struct opc *o, struct opc_leg *leg, const struct msg_device_event *e)
{
    const enum reason reason = (enum reason)e->reason;
    struct opc_agent *a = opc_agent_on(o, leg->device);

    /* A ring that vanished may have been answered, given up, or returned to the queue. */
    const bool end_is_unknown = reason == REASON_NO_CALL && leg->inbound && leg->answer_us == 0;
    if (is_cut(reason) || end_is_unknown) {
        cut(o, leg, reason);
        if (a != NULL && o->devices[a->info.device.v].legs == 0) {
            opc_agent_settle(o, a);
        }
        return;
    }

    if (leg->disposition == TCD_NONE) {
        leg->disposition = disposition_of(leg, reason);
    }
    if (reason == REASON_CONFERENCED && leg->call_type == TCD_TYPE_CONSULT) {
        leg->call_type = TCD_TYPE_CONSULT_CONFERENCE;
    }

    close_hold(o, leg);
    leg->end_us = o->at_us;
    opc_table_end_leg(o, leg);

    if (a != NULL) {
        opc_agent_leg_ended(o, a, leg, has_returned(o, e));
    } else {
        write_row(o, leg, REASON_NONE);
        opc_table_drop_leg(o, leg);
    }
}

static void disconnected(struct opc *o, const struct msg_device_event *e)
{
    struct opc_leg *leg = opc_table_leg(o, e->call, e->device);
    if (leg == NULL) {
        return;
    }

    if (leg->point) {
        left_point(o, leg, (enum reason)e->reason);
    } else {
        left_phone(o, leg, e);
    }
}

static void failed(struct opc *o, const struct msg_device_event *e)
{
    struct opc_call *call = opc_table_call(o, e->call);
    if (o->devices[e->device.v].point && call != NULL && call->live == 0 && call->linger_us != 0 &&
        !opc_agent_has_refused(o, call, e)) {
        lost_on_the_way(o, call, (enum reason)e->reason);
    } /* a call that still has a leg is ended by the DISCONNECTED that follows */
}

static void busy(struct opc *o, struct device_id device, enum agent_state state)
{
    struct opc_agent *a = opc_agent_on(o, device);
    if (a != NULL) {
        opc_agent_busy(o, a, state);
    }
}

static void originated(struct opc *o, const struct msg_device_event *e)
{
    if (opc_table_leg(o, e->call, e->device) != NULL) {
        return;
    }

    bool consult = o->devices[e->device.v].legs > 0;
    struct opc_leg *leg = begin_leg(o, e, false);
    if (leg == NULL) {
        return;
    }

    leg->state = LEG_DIALING;
    leg->inbound = false;
    if (consult) {
        opc_kind_consult(o, leg);
    } else {
        busy(o, e->device, AGENT_STATE_CALL_INITIATED);
    }

    leg->call_type = opc_kind_of(o, leg);
}

/* The leg that an event is about, or NULL. If the event names an old call, the leg is first moved
 * from that call to the new one. */
static struct opc_leg *find_moved(struct opc *o, const struct msg_device_event *e)
{
    struct opc_leg *leg = opc_table_leg(o, e->call, e->device);
    if (leg != NULL || !call_id_some(e->old_call)) {
        return leg;
    }

    leg = opc_table_leg(o, e->old_call, e->device);
    if (leg == NULL) {
        return NULL;
    }

    struct opc_call *to = opc_call_find_or_add(o, e->call, leg->segment != 0);
    if (to == NULL) {
        return NULL;
    }

    to->moved = true;
    opc_call_arrives(o, to);
    opc_table_move_leg(o, leg, to);
    if (leg->inbound) {
        opc_kind_transferred(leg, to);
        leg->parent = to->icr_call_key;
    }
    return leg;
}

static void ringing(struct opc *o, const struct msg_device_event *e)
{
    struct opc_leg *leg = find_moved(o, e);
    if (leg == NULL) {
        leg = begin_leg(o, e, false);
        if (leg == NULL) {
            return;
        }
        leg->state = LEG_RINGING;
        leg->ring_us = o->at_us;
    }

    if (leg->state == LEG_RINGING) {
        struct opc_agent *a = opc_agent_on(o, e->device);
        ASSERT(a != NULL); /* nothing rings at a route point */
        a->missed = 0;
        opc_agent_busy(o, a, AGENT_STATE_RESERVED);
    }
}

static void connected(struct opc *o, const struct msg_device_event *e)
{
    struct opc_leg *leg = find_moved(o, e);
    if (leg == NULL) {
        leg = begin_leg(o, e, o->devices[e->device.v].snapshot);
        if (leg == NULL) {
            return;
        }
    }

    if (leg->answer_us == 0) {
        leg->answer_us = o->at_us;
    }
    close_hold(o, leg);
    leg->state = LEG_CONNECTED;

    busy(o, e->device, AGENT_STATE_TALKING);
}

static void held(struct opc *o, const struct msg_device_event *e)
{
    struct opc_leg *leg = opc_table_leg(o, e->call, e->device);
    if (leg == NULL || leg->state != LEG_CONNECTED) {
        return;
    }

    leg->state = LEG_HOLDING;
    leg->held_at_us = o->at_us;
    busy(o, e->device, AGENT_STATE_HELD);
}

static void transferred(struct opc *o, const struct msg_device_event *e)
{
    struct opc_leg *leg = opc_table_leg(o, e->call, e->device);
    if (leg != NULL) {
        leg->disposition = call_id_some(e->old_call) ? TCD_ANNOUNCED_TRANSFER : TCD_BLIND_TRANSFER;
        opc_kind_handed_on(o, leg, e->other);
    }
}

static void conferenced(struct opc *o, const struct msg_device_event *e)
{
    /* The initiator's event names the consultation too, but only the invited party's leg moves. */
    const bool invited = opc_table_leg(o, e->call, e->device) == NULL;
    struct opc_leg *leg = find_moved(o, e);
    if (leg == NULL) {
        return;
    }

    leg->disposition = TCD_CONFERENCED;
    if (invited && leg->call_type == TCD_TYPE_TRANSFER_IN) {
        leg->call_type = TCD_TYPE_CONFERENCE;
    }

    close_hold(o, leg);
    leg->state = LEG_CONNECTED;
    if (leg->answer_us == 0) {
        leg->answer_us = o->at_us;
    }

    busy(o, e->device, AGENT_STATE_TALKING);
}

/* A call that began before this activation. It gets a second row, which has neither a link to the
 * first row nor a RouterCallKey. */
static void snapshot(struct opc *o, const struct msg_device_event *e)
{
    if (o->devices[e->device.v].point) {
        offered(o, e, true);
        return;
    }
    if (opc_table_leg(o, e->call, e->device) != NULL) {
        return;
    }

    struct opc_leg *leg = begin_leg(o, e, true);
    if (leg == NULL) {
        return;
    }

    enum leg state = e->state == LEG_IDLE ? LEG_CONNECTED : (enum leg)e->state;
    struct device_info info;
    bool known = topology_device(o->topology, e->device, &info);
    ASSERT(known);
    leg->inbound = strcmp(e->to, info.number) == 0 || state == LEG_RINGING;
    leg->call_type = opc_kind_of(o, leg);
    leg->state = state;
    leg->answer_us = o->at_us;

    if (state == LEG_RINGING) {
        leg->answer_us = 0;
        leg->ring_us = o->at_us;
        busy(o, e->device, AGENT_STATE_RESERVED);
    } else if (state == LEG_HOLDING || state == LEG_CONSULTING) {
        leg->state = LEG_HOLDING;
        leg->held_at_us = o->at_us;
        busy(o, e->device, AGENT_STATE_HELD);
    } else if (state == LEG_CONNECTED || state == LEG_HELD) {
        leg->state = LEG_CONNECTED;
        busy(o, e->device, AGENT_STATE_TALKING);
    } else {
        leg->answer_us = 0;
        leg->inbound = false;
        leg->call_type = opc_kind_of(o, leg);
        leg->state = LEG_DIALING;
        if (o->devices[e->device.v].legs == 1) {
            busy(o, e->device, AGENT_STATE_CALL_INITIATED);
        }
    }
}

static void snapshot_end(struct opc *o, struct device_id device)
{
    struct opc_device *d = &o->devices[device.v];
    struct opc_agent *a = opc_agent_on(o, device);
    if (!d->snapshot) {
        return;
    }

    d->snapshot = false;
    if (a != NULL && d->legs == 0 && a->deadline_us == 0 && a->wrapping == 0) {
        opc_agent_settle(o, a);
    }
}

static void service(struct opc *o, struct device_id device, bool in_service, uint32_t epoch)
{
    struct opc_agent *a = opc_agent_on(o, device);
    if (a != NULL) {
        opc_agent_service(o, a, in_service, epoch);
    } else {
        o->devices[device.v].in_service = in_service;
        o->devices[device.v].epoch = epoch;
    }
}

/* Whether the event can occur at a route point; all others concern phones. */
static bool happens_at_point(uint32_t kind)
{
    return kind == DEVICE_EVENT_OFFERED || kind == DEVICE_EVENT_DISCONNECTED ||
           kind == DEVICE_EVENT_FAILED || kind == DEVICE_EVENT_SNAPSHOT ||
           kind == DEVICE_EVENT_SNAPSHOT_END || kind == DEVICE_EVENT_IN_SERVICE ||
           kind == DEVICE_EVENT_OUT_OF_SERVICE;
}

void opc_call_event(struct opc *o, const struct msg_device_event *e)
{
    if (e->device.v == 0 || e->device.v > o->devices_n) {
        return;
    }

    struct opc_device *d = &o->devices[e->device.v];
    struct opc_agent *a = opc_agent_on(o, e->device);
    bool about_call = e->kind != DEVICE_EVENT_IN_SERVICE &&
                      e->kind != DEVICE_EVENT_OUT_OF_SERVICE &&
                      e->kind != DEVICE_EVENT_SNAPSHOT_END;
    if ((a == NULL && !d->point) || (about_call && !call_id_some(e->call)) ||
        (d->point && !happens_at_point(e->kind))) {
        return;
    }

    if (a != NULL && about_call) {
        opc_put(o, &(struct opc_output){
                       .kind = OPC_CALL, .agent = d->agent - 1, .call = e->call, .event = e});
    }

    switch ((enum device_event)e->kind) {
    case DEVICE_EVENT_IN_SERVICE:
        service(o, e->device, true, e->epoch);
        return;
    case DEVICE_EVENT_OUT_OF_SERVICE:
        opc_call_cut_device(o, e->device, cut_reason((enum reason)e->reason));
        service(o, e->device, false, e->epoch);
        return;
    case DEVICE_EVENT_ORIGINATED:
        originated(o, e);
        return;
    case DEVICE_EVENT_OFFERED:
        if (d->point) {
            offered(o, e, false);
        } /* at a phone this is the caller's own leg, already added by ORIGINATED */
        return;
    case DEVICE_EVENT_RINGING:
        ringing(o, e);
        return;
    case DEVICE_EVENT_CONNECTED:
    case DEVICE_EVENT_RETRIEVED:
        connected(o, e);
        return;
    case DEVICE_EVENT_HELD:
        held(o, e);
        return;
    case DEVICE_EVENT_TRANSFERRED:
        transferred(o, e);
        return;
    case DEVICE_EVENT_CONFERENCED:
        conferenced(o, e);
        return;
    case DEVICE_EVENT_DISCONNECTED:
        disconnected(o, e);
        return;
    case DEVICE_EVENT_FAILED:
        failed(o, e);
        return;
    case DEVICE_EVENT_SNAPSHOT:
        snapshot(o, e);
        return;
    case DEVICE_EVENT_SNAPSHOT_END:
        snapshot_end(o, e->device);
        return;
    case DEVICE_EVENT_NONE:
    case DEVICE_EVENT_COUNT:
        return;
    }
}

void opc_call_monitored(struct opc *o, const struct msg_private_input *in)
{
    struct device_id device = in->event.device;
    if (device.v == 0 || device.v > o->devices_n) {
        return;
    }

    o->devices[device.v].snapshot = in->in_service;
    service(o, device, in->in_service, in->event.epoch);
}

void opc_call_cut_device(struct opc *o, struct device_id device, enum reason reason)
{
    for (uint32_t i = 1; i <= o->legs_max && o->devices[device.v].legs > 0; i++) {
        struct opc_leg *leg = &o->legs[i];
        if (!call_id_some(leg->call) || !device_id_eq(leg->device, device) ||
            leg->state == LEG_ENDED) {
            continue;
        }

        if (leg->point) {
            left_point(o, leg, reason);
        } else {
            cut(o, leg, reason);
        }
    }
}

void opc_call_cut_all(struct opc *o, enum reason reason)
{
    ASSERT(reason != REASON_NONE);
    for (uint32_t i = 1; i <= o->calls_max && o->calls_n > 0; i++) {
        struct opc_call *call = &o->calls[i];
        if (!call_id_some(call->id)) {
            continue;
        }

        cancel_route(o, call, reason);
        call->agent = 0;
        if (call->linger_us != 0) {
            lost_on_the_way(o, call, REASON_PROVIDER_LOST);
        }
    }

    for (uint32_t i = 1; i <= o->legs_max && o->legs_n > 0; i++) {
        if (call_id_some(o->legs[i].call)) {
            cut(o, &o->legs[i], reason);
        }
    }

    for (uint32_t i = 0; i < o->agents_n; i++) {
        o->agents[i].wrapping = 0;
        o->agents[i].reserved = (struct call_id){0};
        o->agents[i].deadline_us = 0;
    }
    o->deadline_us = 0;

    ASSERT(o->legs_n == 0);
    ASSERT(o->calls_n == 0);
}

void opc_call_tick(struct opc *o)
{
    uint32_t left = o->calls_n;
    for (uint32_t i = 1; i <= o->calls_max && left > 0; i++) {
        struct opc_call *call = &o->calls[i];
        if (!call_id_some(call->id)) {
            continue;
        }
        left--;

        opc_route_tick(o, call);
        if (call->linger_us == 0) {
            continue;
        }
        if (call->linger_us > o->at_us) {
            opc_wake(o, call->linger_us);
        } else {
            lost_on_the_way(o, call, REASON_NONE);
        }
    }
}
