#include "node/edge/ged188/ged188_query.h"

#include "node/base/plant.h"
#include "node/edge/ged188/ged188_agents.h"
#include "node/edge/ged188/ged188_calls.h"
#include "node/edge/ged188/ged188_tell.h"

static void greet_call(struct ged188_server *s, struct ged188_session *session,
                       const struct ged188_call *call, struct device_id device)
{
    if (PLANTED(UNTOLD_BEGIN)) {
        return;
    }

    struct ged188_message m;
    ged188_events_begin(s, GED188_BEGIN_CALL_EVENT, call, device, &m);
    ged188_events_add_context(s, call, &m);
    ged188_tell_if_asked(s, session, &m);
}

static void greet_bridge(struct ged188_server *s, struct ged188_session *session)
{
    struct ged188_message m;
    ged188_tell_system(s, GED188_SYS_PERIPHERAL_ONLINE, &m);
    ged188_tell_one(s, session, &m);

    for (uint32_t i = 0; i < s->topology->agents_n; i++) {
        if (s->topology->agents[i].pair == s->pair) {
            ged188_agents_describe(s, &s->agents[i], GED188_AGENT_STATE_EVENT, &m);
            ged188_tell_if_asked(s, session, &m);
        }
    }

    for (const struct ged188_call *call = s->calls + 1; call <= s->calls + s->calls_used; call++) {
        if (call_id_some(call->id)) {
            greet_call(s, session, call, ged188_calls_device(call));
        }
    }
}

void ged188_query_greet(struct ged188_server *s, struct ged188_session *session)
{
    struct event served = {.kind = EVENT_CLIENT_SERVED,
                           .epoch = session->services,
                           .value2 =
                               (int64_t)((uint64_t)session->call_mask << 32 | session->agent_mask)};
    if (session->agent != 0) {
        served.device = s->topology->agents[session->agent - 1].phone;
    }
    ged188_tell_trace(s, session, served, "");

    if ((session->services & GED188_SERVICE_ALL_EVENTS) != 0) {
        greet_bridge(s, session);
    } else if (session->agent != 0) {
        const struct ged188_agent *a = &s->agents[session->agent - 1];
        for (uint32_t i = 0; i < a->calls_n; i++) {
            greet_call(s, session, &s->calls[a->calls[i]], ged188_agents_row(s, a)->phone);
        }
    }
}

static void send_snapshot(struct ged188_server *s, struct ged188_session *session,
                          const struct ged188_message *request, struct ged188_message *answer,
                          struct event about)
{
    answer->invoke_id = request->invoke_id;
    ged188_tell_one(s, session, answer);

    about.kind = EVENT_CLIENT_SNAPSHOT;
    about.value2 = request->type;
    ged188_tell_trace(s, session, about, "");
}

static enum ged188_status query_agent(struct ged188_server *s, struct ged188_session *session,
                                      const struct ged188_message *request)
{
    struct ged188_agent *a;
    const enum ged188_status status = ged188_agents_named(s, request, &a);
    if (status != GED188_E_NO_ERROR) {
        return status;
    }

    struct ged188_message m;
    ged188_agents_describe(s, a, GED188_QUERY_AGENT_STATE_CONF, &m);
    m.invoke_id = request->invoke_id;
    ged188_tell_one(s, session, &m);
    return GED188_E_NO_ERROR;
}

static void add_connection(const struct ged188_server *s, const struct ged188_call *call,
                           struct device_id device, struct ged188_message *m)
{
    ged188_add_number(m, GED188_TAG_CALL_CONNECTION_CALL_ID, ged188_calls_number(call->id));
    ged188_add_number(m, GED188_TAG_CALL_CONNECTION_DEVICE_ID_TYPE, GED188_CONNECTION_ID_STATIC);
    ged188_add_text(m, GED188_TAG_CALL_CONNECTION_DEVICE_ID,
                    topology_device_number(s->topology, device));
}

static bool is_monitored(struct ged188_server *s, struct device_id device)
{
    struct device_info info;
    if (topology_device(s->topology, device, &info) && info.kind == DEVICE_KIND_ROUTE_POINT) {
        return s->topology->dialled[info.index].pair == s->pair;
    }
    return ged188_agents_at(s, device) != NULL;
}

static void add_queue(struct ged188_server *s, struct device_id point, struct ged188_message *m)
{
    uint32_t listed = 0;
    for (uint32_t i = 1; i <= s->calls_used && listed < GED188_SNAPSHOT_MAX; i++) {
        if (ged188_calls_party(&s->calls[i], point) != NULL) {
            add_connection(s, &s->calls[i], point, m);
            ged188_add_number(m, GED188_TAG_CALL_STATE, GED188_LCS_QUEUED);
            listed++;
        }
    }
}

static enum ged188_status snapshot_device(struct ged188_server *s, struct ged188_session *session,
                                          const struct ged188_message *request)
{
    const struct device_id device =
        topology_number(s->topology, ged188_text(request, GED188_TAG_AGENT_INSTRUMENT));
    if (!is_monitored(s, device)) {
        return GED188_E_INVALID_DEVICE;
    }

    const struct ged188_agent *a = ged188_agents_at(s, device);
    struct ged188_message m;
    ged188_init(&m, GED188_SNAPSHOT_DEVICE_CONF);
    if (a == NULL) {
        add_queue(s, device, &m);
    }
    for (uint32_t i = 0; a != NULL && i < a->calls_n && !PLANTED(UNTOLD_CALL); i++) {
        struct ged188_call *call = &s->calls[a->calls[i]];
        add_connection(s, call, device, &m);
        ged188_add_number(&m, GED188_TAG_CALL_STATE, ged188_calls_party(call, device)->state);
    }

    send_snapshot(s, session, request, &m, (struct event){.device = device});
    return GED188_E_NO_ERROR;
}

static enum ged188_status snapshot_call(struct ged188_server *s, struct ged188_session *session,
                                        const struct ged188_message *request)
{
    const struct ged188_call *call = ged188_calls_find(s, request->connection_call_id);
    if (call == NULL) {
        return GED188_E_INVALID_CALLID;
    }

    struct ged188_message m;
    ged188_init(&m, GED188_SNAPSHOT_CALL_CONF);
    m.call_type = call->type;
    ged188_events_add_context(s, call, &m);
    for (const struct ged188_party *p = call->parties; p < call->parties + call->parties_n; p++) {
        add_connection(s, call, p->device, &m);
        ged188_add_number(&m, GED188_TAG_CALL_DEVICE_TYPE, ged188_events_device_type(s, p->device));
        ged188_add_text(&m, GED188_TAG_CALL_DEVICE_ID,
                        topology_device_number(s->topology, p->device));
        ged188_add_number(&m, GED188_TAG_CALL_DEVICE_CONNECTION_STATE, p->state);
    }

    send_snapshot(s, session, request, &m, (struct event){.call = call->id});
    return GED188_E_NO_ERROR;
}

struct ged188_watcher *ged188_query_watcher(struct ged188_server *s,
                                            const struct ged188_session *session)
{
    for (uint32_t i = 0; i < s->watchers_n; i++) {
        if (s->watchers[i].session == session) {
            return &s->watchers[i];
        }
    }
    return NULL;
}

/* Fill in the device or the call that a request wants to monitor. */
static enum ged188_status aim(struct ged188_server *s, const struct ged188_message *request,
                              struct ged188_monitor *ret)
{
    const char *number = ged188_text(request, GED188_TAG_MONITORED_DEVICE_ID);
    const bool names_device = number != NULL && number[0] != '\0';
    if (names_device && ged188_calls_is_named(request->connection_call_id)) {
        return GED188_E_MUTUALLY_EXCLUS_DEVICEID_TYPES;
    }

    if (names_device) {
        ret->device = topology_number(s->topology, number);
        return is_monitored(s, ret->device) ? GED188_E_NO_ERROR : GED188_E_INVALID_DEVICE;
    }

    const struct ged188_call *call = ged188_calls_find(s, request->connection_call_id);
    if (call == NULL) {
        return GED188_E_INVALID_CALLID;
    }
    ret->call = call->id;
    return GED188_E_NO_ERROR;
}

static enum ged188_status start_monitor(struct ged188_server *s, struct ged188_session *session,
                                        const struct ged188_message *request)
{
    if ((session->services & GED188_SERVICE_PERIPHERAL_MONITOR) == 0) {
        return GED188_E_FUNCTION_NOT_AVAILABLE;
    }

    struct ged188_watcher *w = ged188_query_watcher(s, session);
    struct ged188_monitor monitor = {.call_mask = request->call_msg_mask,
                                     .agent_mask = request->agent_state_mask};
    const enum ged188_status status = aim(s, request, &monitor);
    if (status != GED188_E_NO_ERROR) {
        return status;
    }

    for (uint32_t i = 0; i < w->monitors_n; i++) {
        if (device_id_eq(w->monitors[i].device, monitor.device) &&
            call_id_eq(w->monitors[i].call, monitor.call)) {
            return GED188_E_MONITOR_ALREADY_EXISTS;
        }
    }
    if (w->monitors_n == GED188_MONITORS_MAX) {
        return GED188_E_TOO_MUCH_DATA;
    }

    monitor.id = ++s->monitors_made;
    w->monitors[w->monitors_n++] = monitor;

    struct ged188_message m;
    ged188_init(&m, GED188_MONITOR_START_CONF);
    m.invoke_id = request->invoke_id;
    m.monitor_id = monitor.id;
    ged188_tell_one(s, session, &m);
    return GED188_E_NO_ERROR;
}

static enum ged188_status change_monitor(struct ged188_server *s, struct ged188_session *session,
                                         const struct ged188_message *request)
{
    struct ged188_watcher *w = ged188_query_watcher(s, session);
    for (uint32_t i = 0; w != NULL && i < w->monitors_n; i++) {
        if (w->monitors[i].id != request->monitor_id) {
            continue;
        }

        if (request->type == GED188_MONITOR_STOP_REQ) {
            w->monitors[i] = w->monitors[--w->monitors_n];
        } else {
            w->monitors[i].call_mask = request->call_msg_mask;
            w->monitors[i].agent_mask = request->agent_state_mask;
        }
        ged188_tell_done(s, session, request);
        return GED188_E_NO_ERROR;
    }
    return GED188_E_INVALID_MONITORID;
}

enum ged188_status ged188_query_answer(struct ged188_server *s, struct ged188_session *session,
                                       const struct ged188_message *request)
{
    switch (request->type) {
    case GED188_QUERY_AGENT_STATE_REQ:
        return query_agent(s, session, request);
    case GED188_SNAPSHOT_DEVICE_REQ:
        return snapshot_device(s, session, request);
    case GED188_SNAPSHOT_CALL_REQ:
        return snapshot_call(s, session, request);
    case GED188_MONITOR_START_REQ:
        return start_monitor(s, session, request);
    case GED188_MONITOR_STOP_REQ:
    case GED188_CHANGE_MONITOR_MASK_REQ:
        return change_monitor(s, session, request);
    default:
        return GED188_E_FUNCTION_NOT_AVAILABLE;
    }
}
