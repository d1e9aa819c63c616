/* Fuzzes the sessions of the CTI Server. The input chooses what a few clients send, in any version
 * and cut at any point, and what happens at the phones and to the side. The server must write only
 * to streams that are open, and only what the table of layouts allows. */
#include "node/base/err.h"
#include "node/base/minmax.h"
#include "node/config/topology_file.h"
#include "node/edge/ged188/ged188_agents.h"
#include "node/edge/ged188/ged188_calls.h"
#include "node/edge/ged188/ged188_control.h"
#include "node/edge/ged188/ged188_devices.h"
#include "node/edge/ged188/ged188_precall.h"
#include "proto/codec.h"
#include "tests/fuzz/draw_ged188.h"

#include <stdio.h>
#include <string.h>

#define CLIENTS 4
#define CALLS   4
#define DEVICES 4 /* the first words */
#define CALL_0  UINT64_C(0x0100010000000001)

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

static const char *const words[] = {"1001", "1002", "1003", "800", "1001", "51", NULL};

static struct topology topology;
static struct ged188_server server;

/* The test plays the driver and the PG role. */
static struct {
    bool open[CLIENTS + 1];
    uint64_t ticket;
    struct call_data data[CALLS];
} around;

static void on_send(void *, const struct wire_path *path, const void *bytes, size_t length)
{
    static struct ged188_message m;
    ASSERT(around.open[path->stream]);

    const uint32_t version = server.sessions[path->stream].version;
    ASSERT(ged188_decode(bytes, length, version, &m) == GED188_E_NO_ERROR);
    ASSERT(!ged188_layout_is_request(m.type));
}

static void on_close(void *, uint32_t stream)
{
    ASSERT(around.open[stream]);
    around.open[stream] = false;
}

static void on_trace(void *, const struct event *event)
{
    ASSERT(codec_text_is_clean(event->text));
}

static enum reason on_request(void *context, struct agent_id agent, enum agent_request, uint32_t)
{
    ASSERT(topology_driven(&topology, agent));
    return tape_below(context, 4) == 0 ? REASON_BAD_STATE : REASON_NONE;
}

static enum reason on_press(void *context, const struct msg_desktop_control *key, uint64_t ticket)
{
    ASSERT(topology_driven(&topology, key->agent));
    around.ticket = ticket;
    return tape_below(context, 4) == 0 ? REASON_FULL : REASON_NONE;
}

static enum reason on_wrapup(void *, const struct msg_desktop_wrapup *data)
{
    ASSERT(topology_driven(&topology, data->agent) && codec_text_is_clean(data->text));
    return REASON_NONE;
}

static enum reason on_set(void *, struct call_id call, const struct call_variable *v)
{
    ASSERT(codec_text_is_clean(v->name) && codec_text_is_clean(v->value));

    const bool fits = call_data_set(&around.data[call.v % CALLS], v);
    ASSERT(fits);
    return REASON_NONE;
}

static const struct call_data *on_variables(void *, struct call_id call)
{
    return &around.data[call.v % CALLS];
}

static struct call_id draw_call(struct tape *t)
{
    return (struct call_id){CALL_0 + tape_below(t, CALLS)};
}

static void draw_open(struct tape *t, struct ged188_message *ret)
{
    ged188_init(ret, GED188_OPEN_REQ);
    ret->version_number =
        GED188_VERSION_MIN - 1 + tape_below(t, GED188_VERSION_MAX - GED188_VERSION_MIN + 3);
    ret->idle_timeout = tape_byte(t);
    ret->services_requested = ~(uint32_t)tape_byte(t) | GED188_SERVICE_CLIENT_CONTROL;
    ret->call_msg_mask = ret->agent_state_mask = ~(uint32_t)tape_byte(t);

    ged188_add_text(ret, GED188_TAG_CLIENT_ID, "\033fuzz");
    ged188_add_bytes(ret, GED188_TAG_CLIENT_PASSWORD, "s3cret", tape_below(t, 16) == 15 ? 1 : 6);
    ged188_add_text(ret, GED188_TAG_AGENT_EXTENSION, words[tape_below(t, DEVICES)]);
}

static void draw_request(struct tape *t, struct ged188_message *ret)
{
    draw_ged188(t, words, ret);
    ret->agent_state = tape_below(t, 12);
    ret->consult_type = ret->monitor_id = tape_below(t, 4);
    ret->connection_call_id = ret->active_connection_call_id = ged188_calls_number(draw_call(t));
    if (tape_below(t, 2) == 0) {
        ret->held_connection_call_id = ged188_calls_number(draw_call(t));
    }
}

static void client_sends(struct tape *t, const struct wire_path *path)
{
    static struct ged188_message m;
    static uint8_t bytes[GED188_MESSAGE_MAX];
    uint32_t version = server.sessions[path->stream].version;

    if (around.open[path->stream]) {
        draw_request(t, &m);
    } else {
        around.open[path->stream] = true;
        ged188_server_opened(&server, path);
        draw_open(t, &m);
        version =
            min(max(m.version_number, (uint32_t)GED188_VERSION_MIN), (uint32_t)GED188_VERSION_MAX);
    }

    const size_t length = ged188_encode(&m, version, bytes);
    if (length > 0 && tape_below(t, 32) == 31) {
        const size_t place = tape_byte(t) % length;
        bytes[place] = tape_byte(t);
    }

    const size_t cut = min((size_t)tape_byte(t), length);
    ged188_server_bytes(&server, path, bytes, cut);
    ged188_server_bytes(&server, path, bytes + cut, length - cut);
}

static void phone_reports(struct tape *t)
{
    struct msg_device_event e = {.from = "555", .to = "800"};
    e.device = topology_number(&topology, words[tape_below(t, DEVICES)]);
    e.call = draw_call(t);
    e.kind = tape_below(t, DEVICE_EVENT_COUNT);
    e.state = tape_below(t, LEG_COUNT);
    e.reason = tape_below(t, 2) == 0 ? REASON_REDIRECTED : REASON_HUNG_UP;
    if (tape_below(t, 4) == 3) {
        e.old_call = draw_call(t);
    }
    ged188_devices_event(&server, &e);
}

static void step(struct tape *t)
{
    const struct wire_path path = {.stream = 1 + tape_below(t, CLIENTS)};
    const uint32_t choice = tape_below(t, 64);

    if (choice < 44) {
        client_sends(t, &path);
    } else if (choice < 54) {
        phone_reports(t);
    } else if (choice < 58) {
        ged188_control_result(&server, around.ticket, choice == 54 ? REASON_BUSY : REASON_NONE);
    } else if (choice < 60) {
        const enum agent_state state = (enum agent_state)tape_below(t, AGENT_STATE_COUNT);
        ged188_agents_set(&server, path.stream % topology.agents_n, state, 0, choice == 58,
                          server.now);

        const struct ged188_route route = {.call = draw_call(t), .from = "555", .to = "800"};
        ged188_agents_wrap(&server, path.stream % topology.agents_n, route.call);
        ged188_precall_set(&server, path.stream % topology.agents_n, &route);
    } else if (choice < 62) {
        ged188_server_enter(&server,
                            instant_add(server.now, duration_ms(tape_byte(t) * INT64_C(50))), 0);
        ged188_server_tick(&server);
    } else if (choice == 62) {
        ged188_server_side(&server, tape_below(t, 4) != 0);
    } else if (around.open[path.stream]) {
        around.open[path.stream] = false;
        ged188_server_closed(&server, &path);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct world world = {.trace = on_trace,
                                       .wire = {.send = on_send, .close = on_close}};
    if (topology.procs_n == 0) {
        const enum err err = topology_file_parse("site.yaml", site, stderr, &topology);
        ASSERT(err == ERR_OK);
    }

    struct tape t = tape_of(data, size);
    memset(&around, 0, sizeof around);
    ged188_server_init(
        &server, &topology, topology_proc_named(&topology, "pga"), &world,
        (struct ged188_pg){&t, on_request, on_press, on_wrapup, on_set, on_variables});
    ged188_server_side(&server, true);

    while (!tape_ended(&t)) {
        step(&t);
    }
    return 0;
}
