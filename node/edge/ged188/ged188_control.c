#include "node/edge/ged188/ged188_control.h"

#include "node/base/number.h"
#include "node/edge/ged188/ged188_agents.h"
#include "node/edge/ged188/ged188_calls.h"
#include "node/edge/ged188/ged188_data.h"
#include "node/edge/ged188/ged188_tell.h"
#include "node/edge/ged188/ged188_update.h"

#include <string.h>

#define CONSULT_FOR_CONFERENCE 2 /* Cisco's ConsultType */

static enum ged188_control_failure failure_of(enum reason reason)
{
    switch ((int)reason) {
    case REASON_BAD_STATE:
    case REASON_UNTIL_CLEAR:
    case REASON_PRESERVED:
        return GED188_CF_INVALID_OBJECT_STATE;
    case REASON_NO_CALL:
        return GED188_CF_INVALID_CSTA_CALL_IDENTIFIER;
    case REASON_UNKNOWN_NUMBER:
        return GED188_CF_INVALID_DESTINATION;
    case REASON_FULL:
    case REASON_BUSY:
        return GED188_CF_SERVICE_BUSY;
    case REASON_OUT_OF_SERVICE:
    case REASON_UNREGISTERED:
    case REASON_PROVIDER_LOST:
    case REASON_NOT_ACTIVE:
        return GED188_CF_RESOURCE_OUT_OF_SERVICE;
    default:
        return GED188_CF_GENERIC_OPERATION;
    }
}

/* The request is answered by this, so the caller has no failure left to report. */
static enum ged188_status refuse(struct ged188_server *s, struct ged188_session *session,
                                 uint32_t invoke_id, enum ged188_control_failure code)
{
    struct ged188_message m;
    ged188_init(&m, GED188_CONTROL_FAILURE_CONF);
    m.invoke_id = invoke_id;
    m.failure_code = code;
    ged188_tell_one(s, session, &m);
    return GED188_E_NO_ERROR;
}

/* -- Agent states. -- */

/* Wrap-up follows an inbound call by itself, so asking for it only chooses the state after it. */
static enum reason request_wrapup(struct ged188_server *s, const struct ged188_agent *a,
                                  const struct ged188_message *request)
{
    if (a->state == request->agent_state) {
        return REASON_NONE;
    }
    if (a->state != GED188_AGENT_TALKING && a->state != GED188_AGENT_HOLD) {
        return REASON_BAD_STATE;
    }

    const bool ready = request->agent_state == GED188_AGENT_WORK_READY;
    return s->pg.request(s->pg.context, ged188_agents_row(s, a)->id,
                         ready ? AGENT_REQUEST_READY : AGENT_REQUEST_NOT_READY,
                         request->event_reason_code);
}

static enum ged188_status set_state(struct ged188_server *s, struct ged188_session *session,
                                    const struct ged188_message *request)
{
    static const enum agent_request requests[] = {[GED188_AGENT_LOGIN] = AGENT_REQUEST_LOGIN,
                                                  [GED188_AGENT_LOGOUT] = AGENT_REQUEST_LOGOUT,
                                                  [GED188_AGENT_NOT_READY] =
                                                      AGENT_REQUEST_NOT_READY,
                                                  [GED188_AGENT_AVAILABLE] = AGENT_REQUEST_READY};
    const uint32_t wanted = request->agent_state;
    struct ged188_agent *a;
    const enum ged188_status status = ged188_agents_named(s, request, &a);
    if (status != GED188_E_NO_ERROR) {
        return status;
    }
    if (!ged188_agents_obeys(s, a, session)) {
        return refuse(s, session, request->invoke_id,
                      GED188_CF_PRIVILEGE_VIOLATION_ON_SPECIFIED_DEVICE);
    }

    enum reason reason = REASON_NONE;
    if (wanted <= GED188_AGENT_AVAILABLE) {
        reason = s->pg.request(s->pg.context, ged188_agents_row(s, a)->id, requests[wanted],
                               request->event_reason_code);
    } else if (wanted == GED188_AGENT_WORK_READY || wanted == GED188_AGENT_WORK_NOT_READY) {
        reason = request_wrapup(s, a, request);
    } else {
        return refuse(s, session, request->invoke_id, GED188_CF_VALUE_OUT_OF_RANGE);
    }

    if (reason != REASON_NONE) {
        return refuse(s, session, request->invoke_id, failure_of(reason));
    }
    ged188_tell_done(s, session, request);
    return GED188_E_NO_ERROR;
}

/* -- Keys. -- */

/* What a request for call control comes to. */
struct press {
    enum key key;
    enum ged188_tag device; /* the field that names the phone */
    uint32_t call;
};

static struct press press_of(const struct ged188_message *m)
{
    const enum ged188_tag own = GED188_TAG_CONNECTION_DEVICE_ID;
    const enum ged188_tag active = GED188_TAG_ACTIVE_CONNECTION_DEVICE_ID;

    switch (m->type) {
    case GED188_ANSWER_CALL_REQ:
        return (struct press){KEY_ANSWER, own, m->connection_call_id};
    case GED188_HOLD_CALL_REQ:
        return (struct press){KEY_HOLD, own, m->connection_call_id};
    case GED188_CLEAR_CALL_REQ:
    case GED188_CLEAR_CONNECTION_REQ:
        return (struct press){KEY_HANGUP, own, m->connection_call_id};
    case GED188_RETRIEVE_CALL_REQ:
        return (struct press){KEY_RETRIEVE, GED188_TAG_HELD_CONNECTION_DEVICE_ID,
                              m->held_connection_call_id};
    case GED188_MAKE_CALL_REQ:
        return (struct press){KEY_DIAL, GED188_TAG_AGENT_INSTRUMENT, GED188_NONE32};
    case GED188_CONSULTATION_CALL_REQ:
        return (struct press){m->consult_type == CONSULT_FOR_CONFERENCE ? KEY_CONFERENCE
                                                                        : KEY_TRANSFER,
                              active, m->active_connection_call_id};
    case GED188_TRANSFER_CALL_REQ:
        if (!ged188_calls_is_named(m->held_connection_call_id)) {
            return (struct press){KEY_TRANSFER_BLIND, active, m->active_connection_call_id};
        }
        return (struct press){KEY_TRANSFER_COMPLETE, active, m->held_connection_call_id};
    case GED188_RECONNECT_CALL_REQ:
        return (struct press){KEY_HANGUP, active, m->active_connection_call_id};
    case GED188_CONFERENCE_CALL_REQ:
        if (!ged188_calls_is_named(m->held_connection_call_id)) {
            return (struct press){KEY_CONFERENCE, active, m->active_connection_call_id};
        }
        return (struct press){KEY_CONFERENCE_COMPLETE, active, m->held_connection_call_id};
    default:
        return (struct press){KEY_NONE, own, GED188_NONE32};
    }
}

static bool begins_call(uint32_t key)
{
    return key == KEY_DIAL || key == KEY_TRANSFER || key == KEY_CONFERENCE;
}

static struct ged188_order *order_of(struct ged188_server *s, uint64_t ticket)
{
    struct ged188_order *o = &s->orders[ticket % GED188_ORDERS_MAX];
    return ticket != 0 && o->ticket == ticket ? o : NULL;
}

/* Free an order, and return its session; NULL if that has ended meanwhile. */
static struct ged188_session *finish(struct ged188_server *s, struct ged188_order *o)
{
    struct ged188_session *session = &s->sessions[wire_slot(o->stream)];
    o->ticket = 0;
    return session->path.stream == o->stream ? session : NULL;
}

static void confirm(struct ged188_server *s, struct ged188_order *o)
{
    struct ged188_session *session = finish(s, o);
    if (session == NULL) {
        return;
    }

    struct ged188_message m;
    ged188_init(&m, (enum ged188_type)(o->type + 1));
    m.invoke_id = o->invoke_id;
    if (ged188_layout_takes(ged188_layout_of(m.type), GED188_TAG_NEW_CONNECTION_DEVICE_ID)) {
        m.new_connection_call_id = ged188_calls_number(o->call);
        ged188_add_text(&m, GED188_TAG_NEW_CONNECTION_DEVICE_ID,
                        topology_device_number(s->topology, o->device));
    }
    ged188_tell_one(s, session, &m);
}

static enum reason retrieve_held(struct ged188_server *s, struct ged188_order *o)
{
    const struct msg_desktop_control key = {
        .agent = ged188_agents_row(s, ged188_agents_at(s, o->device))->id,
        .key = KEY_RETRIEVE,
        .call = o->held};

    o->held = (struct call_id){0};
    return s->pg.press(s->pg.context, &key, o->ticket);
}

void ged188_control_result(struct ged188_server *s, uint64_t ticket, enum reason reason)
{
    struct ged188_order *o = order_of(s, ticket);
    if (o == NULL) {
        return;
    }

    if (reason == REASON_NONE && call_id_some(o->held)) {
        reason = retrieve_held(s, o);
        if (reason == REASON_NONE) {
            return;
        }
    }

    if (reason != REASON_NONE) {
        struct ged188_session *session = finish(s, o);
        if (session != NULL) {
            refuse(s, session, o->invoke_id, failure_of(reason));
        }
    } else if (!o->dials) {
        confirm(s, o);
    } /* else the confirmation names the new call, so it waits for the phone's event */
}

bool ged188_control_dialled(struct ged188_server *s, struct device_id phone,
                            struct ged188_call *call)
{
    const struct ged188_agent *a = ged188_agents_at(s, phone);
    struct ged188_order *o = a != NULL ? order_of(s, a->dialling) : NULL;
    if (o == NULL) {
        return false;
    }

    /* The call exists, so it is confirmed even if its variables find no room. */
    (void)ged188_data_store(s, call->id, &o->data);
    if (o->type == GED188_CONFERENCE_CALL_REQ) {
        call->joins = o->call;
        call->controller = phone;
    } else {
        o->call = call->id;
    }

    confirm(s, o);
    return true;
}

/* No order has this ticket, so its result goes to no client. */
static enum reason press_unasked(struct ged188_server *s, struct device_id phone, enum key key,
                                 struct call_id call)
{
    const struct msg_desktop_control control = {
        .agent = ged188_agents_row(s, ged188_agents_at(s, phone))->id, .key = key, .call = call};
    return s->pg.press(s->pg.context, &control, ++s->tickets);
}

void ged188_control_consulted(struct ged188_server *s, struct device_id phone,
                              struct ged188_call *call, bool answered)
{
    if (!device_id_eq(call->controller, phone)) {
        return;
    }

    /* If this fails, the agent is left with calls that its client knows and can control. */
    call->controller = (struct device_id){0};
    (void)press_unasked(s, phone, answered ? KEY_CONFERENCE_COMPLETE : KEY_RETRIEVE, call->joins);
}

static void place_order(struct ged188_server *s, struct ged188_session *session,
                        const struct ged188_message *request, struct ged188_agent *a,
                        const struct msg_desktop_control *key, const struct call_data *data)
{
    struct ged188_order *o = &s->orders[++s->tickets % GED188_ORDERS_MAX];
    if (o->ticket != 0 || (begins_call(key->key) && order_of(s, a->dialling) != NULL)) {
        refuse(s, session, request->invoke_id, GED188_CF_SERVICE_BUSY);
        return;
    }

    *o = (struct ged188_order){.ticket = s->tickets,
                               .stream = session->path.stream,
                               .invoke_id = request->invoke_id,
                               .type = request->type,
                               .device = ged188_agents_row(s, a)->phone,
                               .call = key->call,
                               .dials = begins_call(key->key),
                               .until = instant_add(s->now, duration_ms(GED188_ORDER_WAIT_MS))};
    if (o->dials) {
        o->data = *data;
        a->dialling = o->ticket;
    } else if (request->type == GED188_RECONNECT_CALL_REQ) {
        o->held = ged188_calls_find(s, request->held_connection_call_id)->id;

        /* This request ends a single-step conference, and retrieves the held call by itself. */
        ged188_calls_of(s, key->call)->controller = (struct device_id){0};
    }
    ged188_tell_wake(s);

    const enum reason reason = s->pg.press(s->pg.context, key, o->ticket);
    if (reason != REASON_NONE) {
        ged188_control_result(s, o->ticket, reason);
    }
}

static bool holds(struct ged188_server *s, struct device_id phone, uint32_t call)
{
    const struct ged188_party *party = ged188_calls_party(ged188_calls_find(s, call), phone);
    return party != NULL && party->state == GED188_LCS_HOLD;
}

/* A client that does not know the connection may name its instrument instead. */
static struct device_id phone_of(const struct ged188_server *s,
                                 const struct ged188_message *request, enum ged188_tag tag)
{
    const char *number = ged188_text(request, tag);
    const char *instrument = ged188_text(request, GED188_TAG_AGENT_INSTRUMENT);
    return topology_number(s->topology,
                           number[0] == '\0' && instrument != NULL ? instrument : number);
}

static struct ged188_call *alerting_call(struct ged188_server *s, const struct ged188_agent *a)
{
    for (uint32_t i = 0; i < a->calls_n; i++) {
        struct ged188_call *call = &s->calls[a->calls[i]];
        if (ged188_calls_party(call, ged188_agents_row(s, a)->phone)->state ==
            GED188_LCS_ALERTING) {
            return call;
        }
    }
    return NULL;
}

/* The variables of a transfer or conference are set first, so that they go with the call. `ret` has
 * those for a call that the request begins: a consultation inherits from the active call. */
static enum ged188_status take_variables(struct ged188_server *s,
                                         const struct ged188_message *request,
                                         const struct msg_desktop_control *key,
                                         struct device_id phone, struct call_data *ret)
{
    enum ged188_status status = ged188_data_read(request, ret);
    if (status != GED188_E_NO_ERROR || key->key == KEY_DIAL) {
        return status;
    }

    if (request->type != GED188_CONSULTATION_CALL_REQ && ret->text[0] != '\0') {
        status = ged188_data_store(s, key->call, ret);
        if (status != GED188_E_NO_ERROR) {
            return status;
        }
        ged188_events_update(s, ged188_calls_of(s, key->call), phone);
    }
    return begins_call(key->key) ? ged188_data_inherit(s, key->call, ret) : GED188_E_NO_ERROR;
}

static enum ged188_status press_key(struct ged188_server *s, struct ged188_session *session,
                                    const struct ged188_message *request, struct press press)
{
    const uint32_t id = request->invoke_id;
    const struct device_id phone = phone_of(s, request, press.device);
    struct ged188_agent *a = ged188_agents_at(s, phone);
    if (a == NULL) {
        return refuse(s, session, id, GED188_CF_INVALID_CSTA_DEVICE_IDENTIFIER);
    }
    if (!ged188_agents_obeys(s, a, session)) {
        return refuse(s, session, id, GED188_CF_PRIVILEGE_VIOLATION_ON_SPECIFIED_DEVICE);
    }

    if (request->type == GED188_RECONNECT_CALL_REQ &&
        (request->held_connection_call_id == press.call ||
         !holds(s, phone, request->held_connection_call_id))) {
        return refuse(s, session, id, GED188_CF_NO_HELD_CALL);
    }

    struct ged188_call *call = ged188_calls_find(s, press.call);
    if (press.key == KEY_ANSWER && press.call == GED188_NONE32) {
        call = alerting_call(s, a);
        if (call == NULL) {
            return refuse(s, session, id, GED188_CF_NO_CALL_TO_ANSWER);
        }
    }

    struct msg_desktop_control key = {.agent = ged188_agents_row(s, a)->id, .key = press.key};
    if (press.key != KEY_DIAL) {
        if (ged188_calls_party(call, phone) == NULL) {
            return refuse(s, session, id, GED188_CF_INVALID_CSTA_CALL_IDENTIFIER);
        }
        key.call = call->id;
    }

    if (begins_call(press.key) || press.key == KEY_TRANSFER_BLIND) {
        const char *number = ged188_text(request, GED188_TAG_DIALED_NUMBER);
        if (number == NULL) {
            return GED188_E_REQUIRED_DATA_MISSING;
        }
        if (strlen(number) >= NUMBER_LEN || !number_is_dialable(number, false)) {
            return GED188_E_INVALID_DIGITS;
        }
        memcpy(key.number, number, strlen(number) + 1);
    }

    struct call_data data;
    const enum ged188_status status = take_variables(s, request, &key, phone, &data);
    if (status == GED188_E_NO_ERROR) {
        place_order(s, session, request, a, &key, &data);
    }
    return status;
}

enum ged188_status ged188_control_request(struct ged188_server *s, struct ged188_session *session,
                                          const struct ged188_message *request)
{
    const bool updates = (session->services & GED188_SERVICE_CALL_DATA_UPDATE) != 0;
    if (request->type == GED188_SET_CALL_DATA_REQ && updates) {
        return ged188_update_request(s, session, request);
    }
    if ((session->services & GED188_SERVICE_CLIENT_CONTROL) == 0) {
        return GED188_E_FUNCTION_NOT_AVAILABLE;
    }
    if (request->type == GED188_SET_AGENT_STATE_REQ) {
        return set_state(s, session, request);
    }

    const struct press press = press_of(request);
    if (press.key == KEY_NONE) {
        return GED188_E_FUNCTION_NOT_AVAILABLE;
    }
    return press_key(s, session, request, press);
}

enum reason ged188_control_dismiss(struct ged188_server *s, struct device_id phone)
{
    const struct ged188_agent *a = ged188_agents_at(s, phone);
    ASSERT(a != NULL);
    const struct agent_id agent = ged188_agents_row(s, a)->id;
    if (a->calls_n == 0) {
        return s->pg.request(s->pg.context, agent, AGENT_REQUEST_LOGOUT, 0);
    }

    return press_unasked(s, phone, KEY_HANGUP, s->calls[a->calls[0]].id);
}

bool ged188_control_sweep(struct ged188_server *s)
{
    bool waiting = false;
    for (struct ged188_order *o = s->orders; o < s->orders + GED188_ORDERS_MAX; o++) {
        if (o->ticket != 0 && instant_reached(s->now, o->until)) {
            ged188_control_result(s, o->ticket, REASON_TIMEOUT);
        }
        waiting = waiting || o->ticket != 0;
    }
    return waiting;
}
