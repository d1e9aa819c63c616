/* ged188_fixture: a CTI Server with three agents, and a record of what it sends and asks. */
#ifndef TESTS_UNIT_NODE_EDGE_GED188_GED188_FIXTURE_H
#define TESTS_UNIT_NODE_EDGE_GED188_GED188_FIXTURE_H

#include "node/config/topology_file.h"
#include "node/edge/ged188/ged188_agents.h"
#include "node/edge/ged188/ged188_calls.h"
#include "node/edge/ged188/ged188_control.h"
#include "node/edge/ged188/ged188_devices.h"
#include "node/edge/ged188/ged188_precall.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define STREAMS   (GED188_READERS_MAX + 2)
#define HEARD_MAX 128
#define BRIDGE \
    (GED188_SERVICE_ALL_EVENTS | GED188_SERVICE_CLIENT_CONTROL | GED188_SERVICE_CALL_DATA_UPDATE)
#define DESKTOP (GED188_SERVICE_CLIENT_EVENTS | GED188_SERVICE_CLIENT_CONTROL)

static const char site[] =
    "name: site\n"
    "nodes: [{name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}]\n"
    "peripheral_gateways: [{name: pga, side: A, host: 4, pair: 5000, ctimanager: pub}]\n"
    "controllers: [{name: icma, side: A, host: 5}]\n"
    "fleets: [{name: floor, host: 6}]\n"
    "groups: [{name: east, members: [pub]}]\n"
    "skills: [{name: sales, number: 1}]\n"
    "phones: [{first: 1001, count: 3, group: east}]\n"
    "dialled: [{number: '800', group: east, skill: sales, pair: 5000}]\n"
    "agents: [{first: 51, count: 3, phone: 1001, skill: sales, pair: 5000}]\n"
    "cti_server: {password: s3cret, drives: [{first: 51, count: 2}]}\n";

static struct topology topology;
static struct ged188_server server;
static struct ged188_message m, last; /* the next request; the last message to any client */
static struct ged188_message last_of[GED188_TYPE_MAX + 1];
static const struct call_id call = {UINT64_C(0x0100010000000007)};

static struct {
    struct {
        uint32_t heard_n, heard[HEARD_MAX];
        bool closed;
    } streams[STREAMS];
    struct msg_desktop_control key;
    struct msg_desktop_wrapup wrapup;
    uint64_t ticket;
    enum agent_request request;
    uint32_t code;
    struct call_data data;
    const char *client; /* the ClientID of the next OPEN_REQ */
} seen;

static inline void on_send(void *, const struct wire_path *path, const void *bytes, size_t length)
{
    assert_int_equal(ged188_decode(bytes, length, GED188_VERSION_MAX, &last), GED188_E_NO_ERROR);
    assert_true(seen.streams[path->stream].heard_n < HEARD_MAX);
    seen.streams[path->stream].heard[seen.streams[path->stream].heard_n++] = last.type;
    last_of[last.type] = last;
}

static inline void on_close(void *, uint32_t stream)
{
    seen.streams[stream].closed = true;
}

static inline void on_trace(void *, const struct event *)
{
}

static inline enum reason on_request(void *, struct agent_id, enum agent_request request,
                                     uint32_t code)
{
    seen.request = request;
    seen.code = code;
    return request == AGENT_REQUEST_LOGOUT ? REASON_BAD_STATE : REASON_NONE;
}

static inline enum reason on_press(void *, const struct msg_desktop_control *key, uint64_t ticket)
{
    seen.key = *key;
    seen.ticket = ticket;
    return REASON_NONE;
}

static inline enum reason on_wrapup(void *, const struct msg_desktop_wrapup *data)
{
    seen.wrapup = *data;
    return REASON_NONE;
}

static inline enum reason on_set(void *, struct call_id id, const struct call_variable *v)
{
    if (call_id_eq(id, call)) {
        assert_true(call_data_set(&seen.data, v));
    }
    return REASON_NONE;
}

static inline const struct call_data *on_variables(void *, struct call_id id)
{
    return call_id_eq(id, call) ? &seen.data : NULL;
}

static inline int set_up(void **)
{
    static const struct world world = {.trace = on_trace,
                                       .wire = {.send = on_send, .close = on_close}};
    memset(&seen, 0, sizeof seen);
    seen.client = "test";
    assert_int_equal(topology_file_parse("a.yaml", site, stderr, &topology), ERR_OK);

    ged188_server_init(
        &server, &topology, topology_proc_named(&topology, "pga"), &world,
        (struct ged188_pg){NULL, on_request, on_press, on_wrapup, on_set, on_variables});
    ged188_server_side(&server, true);
    return 0;
}

/* Check the types that a stream was sent since the last check. */
#define HEARD(stream, ...) heard(stream, (const uint32_t[]){__VA_ARGS__, 0})
static inline void heard(uint32_t stream, const uint32_t *types)
{
    uint32_t n = 0;
    for (; types[n] != 0; n++) {
        assert_true(n < seen.streams[stream].heard_n);
        assert_int_equal(seen.streams[stream].heard[n], types[n]);
    }
    assert_int_equal(seen.streams[stream].heard_n, n);
    seen.streams[stream].heard_n = 0;
}

static inline void send_bytes(uint32_t stream, const void *bytes, size_t length)
{
    ged188_server_bytes(&server, &(struct wire_path){.stream = stream}, bytes, length);
}

static inline void send_request(uint32_t stream)
{
    uint8_t bytes[GED188_MESSAGE_MAX];
    m.invoke_id = 77;
    const size_t length = ged188_encode(&m, GED188_VERSION_MAX, bytes);
    send_bytes(stream, bytes, length);
}

static inline void write_open(uint32_t stream, uint32_t services, const char *password)
{
    ged188_server_opened(&server, &(struct wire_path){.stream = stream});
    ged188_init(&m, GED188_OPEN_REQ);
    m.version_number = GED188_VERSION_MAX;
    m.idle_timeout = GED188_IDLE_TIMEOUT_MIN_S;
    m.services_requested = services;
    m.call_msg_mask = m.agent_state_mask = UINT32_MAX;
    ged188_add_text(&m, GED188_TAG_CLIENT_ID, seen.client);
    ged188_add_bytes(&m, GED188_TAG_CLIENT_PASSWORD, password, strlen(password));
}

static inline void open_as(uint32_t stream, uint32_t services, const char *extension)
{
    write_open(stream, services, "s3cret");
    ged188_add_text(&m, GED188_TAG_AGENT_EXTENSION, extension);
    send_request(stream);

    assert_int_equal(seen.streams[stream].heard[0], GED188_OPEN_CONF);
    seen.streams[stream].heard_n = 0;
}

static inline void refused(uint32_t stream, enum ged188_status status)
{
    HEARD(stream, GED188_FAILURE_CONF);
    assert_int_equal(last.status, status);
    assert_true(seen.streams[stream].closed);
}

static inline void happen(enum device_event kind, const char *number, enum reason reason)
{
    const struct msg_device_event e = {.device = topology_number(&topology, number),
                                       .call = call,
                                       .kind = kind,
                                       .reason = reason,
                                       .from = "555",
                                       .to = "800"};
    ged188_devices_event(&server, &e);
}

static inline void set_agent(uint32_t nth, enum agent_state state)
{
    ged188_agents_set(&server, nth, state, 0, false, server.now);
}

static inline void pass_ms(int64_t ms)
{
    ged188_server_enter(&server, instant_add(server.now, duration_ms(ms)), 0);
    if (instant_reached(server.now, ged188_server_deadline(&server))) {
        ged188_server_tick(&server);
    }
}

static inline void write_about_call(enum ged188_type type, const char *number)
{
    ged188_init(&m, type);
    m.connection_call_id = ged188_calls_number(call);
    ged188_add_text(&m, GED188_TAG_CONNECTION_DEVICE_ID, number);
}

static inline void ask_state(uint32_t stream, const char *number, enum ged188_agent_state state)
{
    ged188_init(&m, GED188_SET_AGENT_STATE_REQ);
    m.agent_state = state;
    m.event_reason_code = 17;
    ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT, number);
    send_request(stream);
}

#endif
