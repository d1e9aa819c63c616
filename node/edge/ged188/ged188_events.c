#include "node/edge/ged188/ged188_events.h"

#include "node/edge/ged188/ged188_calls.h"
#include "node/edge/ged188/ged188_data.h"
#include "node/edge/ged188/ged188_tell.h"

static const char *number_of(const struct ged188_server *s, struct device_id device)
{
    return topology_device_number(s->topology, device);
}

enum ged188_device_type ged188_events_device_type(const struct ged188_server *s,
                                                  struct device_id device)
{
    if (device.v == 0) {
        return GED188_DEVID_EXTERNAL;
    }
    return device.v <= s->topology->phones_n ? GED188_DEVID_AGENT_DEVICE : GED188_DEVID_ROUTE_POINT;
}

static enum ged188_device_type type_of_number(const struct ged188_server *s, const char *number)
{
    return ged188_events_device_type(s, topology_number(s->topology, number));
}

void ged188_events_begin(const struct ged188_server *s, enum ged188_type type,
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

static void add_route(const struct ged188_route *route, struct ged188_message *m)
{
    const struct ged188_layout *layout = ged188_layout_of(m->type);
    m->skill_group_number = m->skill_group_id = route->skill;

    if (ged188_layout_takes(layout, GED188_TAG_ROUTER_CALL_KEY_DAY)) {
        ged188_add_number(m, GED188_TAG_ROUTER_CALL_KEY_DAY, route->day);
        ged188_add_number(m, GED188_TAG_ROUTER_CALL_KEY_CALL_ID, route->key);
    }
    if (ged188_layout_takes(layout, GED188_TAG_ROUTER_CALL_KEY_SEQUENCE)) {
        ged188_add_number(m, GED188_TAG_ROUTER_CALL_KEY_SEQUENCE, route->sequence);
    }
}

void ged188_events_add_context(const struct ged188_server *s, const struct ged188_call *call,
                               struct ged188_message *m)
{
    add_if_given(m, GED188_TAG_ANI, call->from);
    add_if_given(m, GED188_TAG_DNIS, call->to);
    add_if_given(m, GED188_TAG_DIALED_NUMBER, call->to);
    if (call_id_some(call->route.call)) {
        add_route(&call->route, m);
    }
    ged188_data_add(s, call->id, m);
}

/* The field that names the device to which an event happened. */
static const enum ged188_tag subjects[GED188_CALL_DEQUEUED_EVENT + 1] = {
    [GED188_CALL_DELIVERED_EVENT] = GED188_TAG_ALERTING_DEVICE_ID,
    [GED188_CALL_ESTABLISHED_EVENT] = GED188_TAG_ANSWERING_DEVICE_ID,
    [GED188_CALL_HELD_EVENT] = GED188_TAG_HOLDING_DEVICE_ID,
    [GED188_CALL_RETRIEVED_EVENT] = GED188_TAG_RETRIEVING_DEVICE_ID,
    [GED188_CALL_CONNECTION_CLEARED_EVENT] = GED188_TAG_RELEASING_DEVICE_ID,
    [GED188_CALL_SERVICE_INITIATED_EVENT] = GED188_TAG_CALLING_DEVICE_ID,
    [GED188_CALL_ORIGINATED_EVENT] = GED188_TAG_CALLING_DEVICE_ID,
    [GED188_CALL_FAILED_EVENT] = GED188_TAG_FAILING_DEVICE_ID,
    [GED188_CALL_DIVERTED_EVENT] = GED188_TAG_DIVERTING_DEVICE_ID,
    [GED188_CALL_QUEUED_EVENT] = GED188_TAG_QUEUE_DEVICE_ID};

static enum ged188_cause cause_of(enum reason reason)
{
    switch ((int)reason) {
    case REASON_BUSY:
        return GED188_CEC_BUSY;
    case REASON_NO_ANSWER:
        return GED188_CEC_CALL_NOT_ANSWERED;
    case REASON_UNKNOWN_NUMBER:
    case REASON_UNREGISTERED:
        return GED188_CEC_DEST_NOT_OBTAINABLE;
    case REASON_REDIRECTED:
        return GED188_CEC_REDIRECTED;
    case REASON_TRANSFERRED:
        return GED188_CEC_TRANSFER;
    default:
        return GED188_CEC_NONE;
    }
}

/* The layout of the type picks among these fields. */
static void add_devices(const struct ged188_server *s, const struct ged188_call *call,
                        struct ged188_change change, struct ged188_message *m)
{
    const enum ged188_tag subject = subjects[m->type];
    m->alerting_device_type = m->answering_device_type = m->holding_device_type =
        m->retrieving_device_type = m->releasing_device_type = m->failing_device_type =
            m->diverting_device_type = m->queue_device_type =
                ged188_events_device_type(s, change.device);
    if (subject != GED188_TAG_NONE) {
        ged188_add_text(m, subject, number_of(s, change.device));
    }

    m->calling_device_type = type_of_number(s, call->from);
    if (subject != GED188_TAG_CALLING_DEVICE_ID) {
        add_if_given(m, GED188_TAG_CALLING_DEVICE_ID, call->from);
    }

    if (m->type != GED188_CALL_DIVERTED_EVENT) {
        m->called_device_type = type_of_number(s, call->to);
        add_if_given(m, GED188_TAG_CALLED_DEVICE_ID, call->to);
    } else if (device_id_some(change.target)) {
        m->called_device_type = ged188_events_device_type(s, change.target);
        ged188_add_text(m, GED188_TAG_CALLED_DEVICE_ID, number_of(s, change.target));
    }

    if (device_id_some(call->point) && !device_id_eq(call->point, change.device)) {
        m->last_redirect_device_type = GED188_DEVID_ROUTE_POINT;
        add_if_given(m, GED188_TAG_LAST_REDIRECT_DEVICE_ID, number_of(s, call->point));
    }
}

void ged188_events_tell(struct ged188_server *s, enum ged188_type type, struct ged188_call *call,
                        struct ged188_change change, unsigned audience)
{
    const struct ged188_party *party = ged188_calls_party(call, change.device);
    struct ged188_message m;
    ged188_events_begin(s, type, call, change.device, &m);
    m.local_connection_state = party != NULL ? party->state : GED188_LCS_NULL;
    m.event_cause = cause_of(change.reason);
    m.num_queued = ged188_calls_queued(s, change.device);
    add_devices(s, call, change, &m);
    ged188_events_add_context(s, call, &m);

    ged188_tell_all(s, &m, audience, change.device, call);
}

void ged188_events_update(struct ged188_server *s, const struct ged188_call *call,
                          struct device_id device)
{
    struct ged188_message m;
    ged188_events_begin(s, GED188_CALL_DATA_UPDATE_EVENT, call, device, &m);
    m.new_connection_call_id = m.connection_call_id;
    ged188_add_text(&m, GED188_TAG_NEW_CONNECTION_DEVICE_ID, number_of(s, device));
    ged188_events_add_context(s, call, &m);

    ged188_tell_all(s, &m, GED188_EVERYONE, device, call);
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

/* The devices of the consultation move by their own events. */
void ged188_events_joined(struct ged188_server *s, enum ged188_type type, struct ged188_call *call,
                          const struct ged188_call *consultation, const struct msg_device_event *e)
{
    const bool transfer = type == GED188_CALL_TRANSFERRED_EVENT;
    const struct device_id leaver = transfer ? e->device : (struct device_id){0};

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

    ged188_tell_all(s, &m, GED188_EVERYONE, e->device, call);
    for (uint32_t i = 0; consultation != NULL && i < consultation->parties_n; i++) {
        const struct device_id consulted = consultation->parties[i].device;
        if (ged188_calls_party(call, consulted) == NULL) {
            ged188_tell_all(s, &m, GED188_DEVICE, consulted, call);
        }
    }
}
