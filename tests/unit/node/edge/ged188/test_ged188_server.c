/* The CTI Server alone: the tests play its clients, its driver and the PG role. */
#include "node/base/rand.h"
#include "node/process/node.h"
#include "tests/unit/node/edge/ged188/ged188_fixture.h"

TEST_WITH(test_ged188_server__a_wrong_open_request_is_refused_and_closed, set_up, NULL)
{
    static const char *const passwords[] = {"", "s3cre", "s3crets", "S3cret"};
    for (uint32_t i = 0; i < 4; i++) {
        write_open(10 + i, BRIDGE, passwords[i]);
        send_request(10 + i);
        refused(10 + i, GED188_E_INVALID_PASSWORD);
    }

    write_open(1, BRIDGE, "s3cret");
    m.version_number = GED188_VERSION_MAX + 1;
    send_request(1);
    refused(1, GED188_E_INVALID_VERSION);

    write_open(2, BRIDGE, "s3cret");
    m.idle_timeout--;
    send_request(2);
    refused(2, GED188_E_INVALID_TIMEOUT);

    write_open(3, DESKTOP, "s3cret");
    send_request(3);
    refused(3, GED188_E_REQUIRED_DATA_MISSING);

    for (uint32_t stream = 5; stream <= 6; stream++) {
        write_open(stream, DESKTOP, "s3cret");
        ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT, "1001");
        ged188_add_text(&m, GED188_TAG_AGENT_ID, stream == 5 ? "99" : "52");
        send_request(stream);
        refused(stream,
                stream == 5 ? GED188_E_INVALID_AGENT_DATA : GED188_E_INCONSISTENT_AGENT_DATA);
    }

    write_open(4, BRIDGE, "s3cret");
    ged188_init(&m, GED188_HEARTBEAT_REQ);
    send_request(4);
    refused(4, GED188_E_SESSION_NOT_OPEN);
}

TEST_WITH(test_ged188_server__an_oversized_message_ends_the_session, set_up, NULL)
{
    open_as(1, BRIDGE, "");

    send_bytes(1, "\x7f\0\0\0\0\0\0\5", GED188_HEADER_LEN);

    refused(1, GED188_E_INVALID_MESSAGE_LENGTH);
}

TEST_WITH(test_ged188_server__only_a_silent_session_times_out, set_up, NULL)
{
    open_as(1, BRIDGE, "");
    open_as(2, BRIDGE, "");
    write_open(3, BRIDGE, "");

    pass_ms(15000);
    assert_true(seen.streams[3].closed);
    ged188_init(&m, GED188_HEARTBEAT_REQ);
    send_request(1);
    pass_ms(6000);

    HEARD(1, GED188_HEARTBEAT_CONF);
    HEARD(2, GED188_FAILURE_EVENT);
    assert_true(seen.streams[2].closed && !seen.streams[1].closed);
}

TEST_WITH(test_ged188_server__the_standby_keeps_only_active_standby_clients, set_up, NULL)
{
    open_as(1, BRIDGE, "");
    ged188_server_side(&server, false);
    HEARD(1, GED188_FAILURE_EVENT);
    assert_true(last.status == GED188_E_CTI_SERVER_OFFLINE && seen.streams[1].closed);

    write_open(2, BRIDGE, "s3cret");
    m.version_number = GED188_VERSION_STANDBY - 1;
    send_request(2);
    refused(2, GED188_E_CTI_SERVER_OFFLINE);
    write_open(4, BRIDGE, "s3cret");
    m.version_number = GED188_VERSION_STANDBY;
    send_request(4);
    refused(4, GED188_E_INVALID_CLIENT_FOR_STANDBY);

    open_as(3, BRIDGE | GED188_SERVICE_ACTIVE_STANDBY, "");
    assert_int_equal(last.session_type, GED188_SESSION_STANDBY);
    write_about_call(GED188_RELEASE_CALL_REQ, "1001");
    send_request(3);
    HEARD(3, GED188_FAILURE_CONF);

    happen(DEVICE_EVENT_SNAPSHOT, "1001", REASON_NONE);
    ged188_server_side(&server, true);
    HEARD(3, GED188_STANDBY_ACTIVE_EVENT, GED188_SYSTEM_EVENT, GED188_AGENT_STATE_EVENT,
          GED188_AGENT_STATE_EVENT, GED188_AGENT_STATE_EVENT, GED188_BEGIN_CALL_EVENT);
}

TEST_WITH(test_ged188_server__a_diverted_call_that_never_arrives_ends, set_up, NULL)
{
    happen(DEVICE_EVENT_OFFERED, "800", REASON_NONE);
    happen(DEVICE_EVENT_DISCONNECTED, "800", REASON_REDIRECTED);
    open_as(1, BRIDGE, "");

    pass_ms(duration_to_ms(topology.timers.reserve_timeout) + GED188_SWEEP_MS);

    HEARD(1, GED188_CALL_CLEARED_EVENT, GED188_END_CALL_EVENT);
}

TEST_WITH(test_ged188_server__a_monitor_hears_its_device_within_its_masks, set_up, NULL)
{
    open_as(1, GED188_SERVICE_PERIPHERAL_MONITOR, "");
    ged188_init(&m, GED188_MONITOR_START_REQ);
    m.connection_call_id = 0; /* as the guide demands for a device */
    m.agent_state_mask = ged188_agent_mask(GED188_AGENT_AVAILABLE);
    ged188_add_text(&m, GED188_TAG_MONITORED_DEVICE_ID, "1002");
    send_request(1);
    const uint32_t id = last.monitor_id;

    set_agent(0, AGENT_STATE_READY);
    set_agent(1, AGENT_STATE_NOT_READY);
    set_agent(1, AGENT_STATE_READY);
    HEARD(1, GED188_MONITOR_START_CONF, GED188_AGENT_STATE_EVENT);
    assert_true(id != 0 && last.monitor_id == id);

    ged188_init(&m, GED188_MONITOR_STOP_REQ);
    m.monitor_id = id;
    send_request(1);
    set_agent(1, AGENT_STATE_NOT_READY);
    set_agent(1, AGENT_STATE_READY);
    HEARD(1, GED188_MONITOR_STOP_CONF);
}

TEST_WITH(test_ged188_server__only_the_same_client_replaces_a_desktop, set_up, NULL)
{
    open_as(1, DESKTOP, "1001");
    open_as(2, DESKTOP, "1001");
    seen.client = "other";
    write_open(3, DESKTOP, "s3cret");
    ged188_add_text(&m, GED188_TAG_AGENT_ID_LONG, "51");
    send_request(3);
    refused(3, GED188_E_DEVICE_IN_USE);

    set_agent(0, AGENT_STATE_READY);

    HEARD(1, GED188_FAILURE_EVENT);
    HEARD(2, GED188_AGENT_STATE_EVENT);
}

TEST_WITH(test_ged188_server__a_client_drives_only_the_agents_that_it_may, set_up, NULL)
{
    open_as(1, BRIDGE, "");
    open_as(2, DESKTOP, "1001");
    open_as(3, GED188_SERVICE_ALL_EVENTS, "");

    ask_state(1, "1003", GED188_AGENT_AVAILABLE);
    ask_state(2, "1002", GED188_AGENT_AVAILABLE);
    ask_state(3, "1001", GED188_AGENT_AVAILABLE);
    assert_int_equal(seen.request, AGENT_REQUEST_NONE);

    ask_state(1, "1002", GED188_AGENT_NOT_READY);
    assert_true(seen.request == AGENT_REQUEST_NOT_READY && seen.code == 17);
    ask_state(1, "1002", GED188_AGENT_LOGOUT);
    HEARD(1, GED188_CONTROL_FAILURE_CONF, GED188_SET_AGENT_STATE_CONF, GED188_CONTROL_FAILURE_CONF);
    HEARD(2, GED188_CONTROL_FAILURE_CONF);
    HEARD(3, GED188_FAILURE_CONF);
}

TEST_WITH(test_ged188_server__a_key_is_answered_by_its_result_or_a_timeout, set_up, NULL)
{
    happen(DEVICE_EVENT_RINGING, "1001", REASON_NONE);
    open_as(1, DESKTOP, "1001");

    write_about_call(GED188_ANSWER_CALL_REQ, "1001");
    send_request(1);
    HEARD(1, 0);
    assert_true(seen.key.key == KEY_ANSWER && call_id_eq(seen.key.call, call));
    ged188_control_result(&server, seen.ticket, REASON_NONE);
    HEARD(1, GED188_ANSWER_CALL_CONF);
    assert_int_equal(last.invoke_id, 77);

    send_request(1);
    pass_ms(GED188_ORDER_WAIT_MS);
    ged188_control_result(&server, seen.ticket, REASON_NONE);
    HEARD(1, GED188_CONTROL_FAILURE_CONF);
}

TEST_WITH(test_ged188_server__variables_stay_with_the_call_that_a_client_made, set_up, NULL)
{
    open_as(1, BRIDGE, "");
    ged188_init(&m, GED188_MAKE_CALL_REQ);
    ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT, "1001");
    ged188_add_text(&m, GED188_TAG_DIALED_NUMBER, "1002");
    ged188_add_text(&m, GED188_TAG_CALL_VARIABLE_1, "one");
    send_request(1);
    ged188_control_result(&server, seen.ticket, REASON_NONE);
    happen(DEVICE_EVENT_ORIGINATED, "1001", REASON_NONE);

    write_about_call(GED188_SET_CALL_DATA_REQ, "1001");
    ged188_add_text(&m, GED188_TAG_CALL_VARIABLE_10, "ten");
    send_request(1);
    write_about_call(GED188_SNAPSHOT_CALL_REQ, "1001");
    send_request(1);

    HEARD(1, GED188_MAKE_CALL_CONF, GED188_BEGIN_CALL_EVENT, GED188_CALL_SERVICE_INITIATED_EVENT,
          GED188_CALL_ORIGINATED_EVENT, GED188_SET_CALL_DATA_CONF, GED188_CALL_DATA_UPDATE_EVENT,
          GED188_SNAPSHOT_CALL_CONF);
    assert_string_equal(ged188_text(&last, GED188_TAG_CALL_VARIABLE_1), "one");
    assert_string_equal(ged188_text(&last, GED188_TAG_CALL_VARIABLE_10), "ten");
}

TEST_WITH(test_ged188_server__wrapup_data_are_taken_after_the_call, set_up, NULL)
{
    happen(DEVICE_EVENT_CONNECTED, "1001", REASON_NONE);
    happen(DEVICE_EVENT_DISCONNECTED, "1001", REASON_HUNG_UP);
    ged188_agents_wrap(&server, 0, call);
    set_agent(0, AGENT_STATE_WORK_READY);
    open_as(1, BRIDGE, "");

    write_about_call(GED188_SET_CALL_DATA_REQ, "1001");
    ged188_add_text(&m, GED188_TAG_WRAPUP_DATA, "sold");
    send_request(1);

    HEARD(1, GED188_SET_CALL_DATA_CONF);
    assert_true(call_id_eq(seen.wrapup.call, call));
    assert_string_equal(seen.wrapup.text, "sold");
}

TEST_WITH(test_ged188_server__wrapup_data_are_taken_only_for_the_call_in_wrapup, set_up, NULL)
{
    happen(DEVICE_EVENT_CONNECTED, "1001", REASON_NONE);
    happen(DEVICE_EVENT_DISCONNECTED, "1001", REASON_HUNG_UP);
    ged188_agents_wrap(&server, 0, call);
    set_agent(0, AGENT_STATE_WORK_READY);
    struct msg_device_event other = {.device = topology_number(&topology, "1001"),
                                     .call = {call.v + 1},
                                     .kind = DEVICE_EVENT_RINGING};
    ged188_devices_event(&server, &other);
    other.kind = DEVICE_EVENT_DISCONNECTED;
    ged188_devices_event(&server, &other);
    open_as(1, BRIDGE, "");

    write_about_call(GED188_SET_CALL_DATA_REQ, "1001");
    ged188_add_text(&m, GED188_TAG_WRAPUP_DATA, "sold");
    send_request(1);
    HEARD(1, GED188_SET_CALL_DATA_CONF);
    assert_true(call_id_eq(seen.wrapup.call, call));

    m.connection_call_id = ged188_calls_number(other.call);
    send_request(1);
    assert_int_equal(last.status, GED188_E_INVALID_CALLID);
    assert_true(call_id_eq(seen.wrapup.call, call));
}

TEST_WITH(test_ged188_server__a_message_of_a_server_is_not_available, set_up, NULL)
{
    open_as(1, BRIDGE, "");

    ged188_init(&m, GED188_HEARTBEAT_CONF);
    send_request(1);

    assert_int_equal(last.status, GED188_E_FUNCTION_NOT_AVAILABLE);
}

TEST_WITH(test_ged188_server__full_tables_refuse_only_the_newcomer, set_up, NULL)
{
    for (uint32_t i = 1; i <= GED188_WATCHERS_MAX; i++) {
        open_as(i, BRIDGE, "");
    }
    write_open(STREAMS - 1, BRIDGE, "s3cret");
    send_request(STREAMS - 1);
    refused(STREAMS - 1, GED188_E_UNSPECIFIED_FAILURE);

    for (uint32_t i = 2; i <= GED188_READERS_MAX + 1; i++) {
        if (i > GED188_WATCHERS_MAX) {
            write_open(i, BRIDGE, "");
        }
        send_bytes(i, "\0\0\0\4", 4);
    }
    assert_int_equal(last.status, GED188_E_TOO_MUCH_DATA);
    seen.streams[1].heard_n = 0;

    ged188_init(&m, GED188_HEARTBEAT_REQ);
    send_request(1);
    send_bytes(2, "\0\0\0\5\0\0\0\1", 8);
    HEARD(1, GED188_HEARTBEAT_CONF);
    HEARD(2, GED188_HEARTBEAT_CONF);
}

/* A request of any type, with any of its floating fields, and values that often mean something. */
static void write_random(struct rand_state *rand, const struct ged188_layout *layout, uint32_t type)
{
    static const char *const texts[] = {
        "1001", "1002", "1003", "800", "51", "", "\xff+99999999999"};
    ged188_init(&m, (enum ged188_type)type);
    m.agent_state = (uint32_t)rand_below(rand, 12);
    m.monitor_id = (uint32_t)rand_below(rand, 4);
    m.call_msg_mask = UINT32_MAX;
    if (rand_below(rand, 4) != 0) {
        m.connection_call_id = m.active_connection_call_id = m.held_connection_call_id =
            ged188_calls_number(call);
    }

    for (const uint16_t *f = layout->floating; *f != 0; f++) {
        const uint32_t tag = *f & ~GED188_REQUIRED;
        if (ged188_layout_tag(tag)->kind == GED188_KIND_TEXT &&
            (tag != *f || rand_below(rand, 3) == 0)) {
            ged188_add_text(&m, (enum ged188_tag)tag, texts[rand_below(rand, 7)]);
        }
    }
}

TEST_WITH(test_ged188_server__any_requests_and_events_yield_readable_messages, set_up, NULL)
{
    static const char *const devices[] = {"1001", "1002", "1003", "800"};
    struct rand_state rand = {1};
    uint32_t messages = 0;
    open_as(1, BRIDGE | GED188_SERVICE_PERIPHERAL_MONITOR, "");

    for (int i = 0; i < 50000; i++) {
        const uint32_t type = (uint32_t)rand_below(&rand, GED188_CHANGE_MONITOR_MASK_CONF);
        const struct ged188_layout *layout = ged188_layout_of(type);
        if (layout != NULL && ged188_layout_is_request(type) && type > GED188_CLOSE_CONF) {
            write_random(&rand, layout, type);
            send_request(1);
        } else {
            const struct msg_device_event e = {
                .device = topology_number(&topology, devices[rand_below(&rand, 4)]),
                .call = {call.v + (uint64_t)rand_below(&rand, 6)},
                .old_call = {call.v + (uint64_t)rand_below(&rand, 12)},
                .kind = (uint32_t)rand_below(&rand, DEVICE_EVENT_COUNT),
                .reason = rand_below(&rand, 2) == 0 ? REASON_REDIRECTED : REASON_HUNG_UP};
            ged188_devices_event(&server, &e);
            ged188_control_result(&server, seen.ticket, REASON_NONE);
        }

        pass_ms(10);
        messages += seen.streams[1].heard_n; /* on_send has decoded each */
        seen.streams[1].heard_n = 0;
    }

    assert_true(messages > 50000 && !seen.streams[1].closed);
}

TEST_WITH(test_ged188_server__an_address_that_guesses_gets_one_try_in_each_pause, set_up, NULL)
{
    uint32_t stream = 1;
    for (; stream <= GED188_GUESSES_FREE; stream++) {
        write_open(stream, BRIDGE, "guess");
        send_request(stream);
        refused(stream, GED188_E_INVALID_PASSWORD);
    }

    write_open(stream, BRIDGE, "s3cret");
    send_request(stream);
    refused(stream, GED188_E_UNSPECIFIED_FAILURE);

    ged188_server_opened(&server, &(struct wire_path){.stream = ++stream, .peer.ip = 1});
    send_request(stream);
    assert_int_equal(seen.streams[stream].heard[0], GED188_OPEN_CONF);

    pass_ms(GED188_GUESS_PAUSE_MS);
    open_as(++stream, BRIDGE, "");
    for (int i = 0; i < 2; i++) {
        write_open(++stream, BRIDGE, "guess");
        send_request(stream);
        refused(stream, i == 0 ? GED188_E_INVALID_PASSWORD : GED188_E_UNSPECIFIED_FAILURE);
    }
}

static void set_named(enum ged188_tag tag, const char *bytes, size_t length)
{
    write_about_call(GED188_SET_CALL_DATA_REQ, "1001");
    ged188_add_bytes(&m, tag, bytes, length);
    send_request(1);
}

TEST_WITH(test_ged188_server__named_variables_come_back_as_they_were_set, set_up, NULL)
{
    static const char variable[] = "user.name\0J\xc3\xb6rg", element[] = "\0user.list\0first";
    happen(DEVICE_EVENT_CONNECTED, "1001", REASON_NONE);
    open_as(1, BRIDGE, "");

    set_named(GED188_TAG_NAMED_VARIABLE, variable, sizeof variable);
    set_named(GED188_TAG_NAMED_ARRAY, element, sizeof element);

    struct ged188_item item;
    assert_true(last.num_named_variables == 1 && last.num_named_arrays == 1);
    assert_true(ged188_find(&last, GED188_TAG_NAMED_VARIABLE, &item) &&
                item.length == sizeof variable);
    assert_memory_equal(item.bytes, variable, sizeof variable);
    assert_true(ged188_find(&last, GED188_TAG_NAMED_ARRAY, &item) && item.length == sizeof element);
    assert_memory_equal(item.bytes, element, sizeof element);
}

TEST_WITH(test_ged188_server__bad_or_too_many_variables_change_nothing, set_up, NULL)
{
    happen(DEVICE_EVENT_CONNECTED, "1001", REASON_NONE);
    open_as(1, BRIDGE, "");

    set_named(GED188_TAG_NAMED_VARIABLE, "no value", sizeof "no value");
    assert_int_equal(last.status, GED188_E_INVALID_FIELD_LENGTH);
    set_named(GED188_TAG_NAMED_VARIABLE, "a\0\033", sizeof "a\0\033");
    assert_int_equal(last.status, GED188_E_BAD_MESSAGE_FORMAT);
    assert_string_equal(seen.data.text, "");

    char big[200] = "a";
    memset(big + 2, 'x', sizeof big - 3);
    for (size_t i = 0; i < GED188_NAMED_BYTES_MAX / sizeof big; i++, big[0]++) {
        set_named(GED188_TAG_NAMED_VARIABLE, big, sizeof big);
        assert_int_equal(last.num_named_variables, i + 1);
    }

    const struct call_data before = seen.data;
    set_named(GED188_TAG_NAMED_VARIABLE, "z\0", sizeof "z\0");
    assert_int_equal(last.status, GED188_E_TOO_MUCH_DATA);
    assert_string_equal(seen.data.text, before.text);
    assert_false(seen.streams[1].closed);
}

TEST_WITH(test_ged188_server__reconnect_ends_the_consultation_and_then_retrieves, set_up, NULL)
{
    const struct msg_device_event consult = {
        .device.v = 1, .call.v = call.v + 1, .kind = DEVICE_EVENT_CONNECTED};
    happen(DEVICE_EVENT_CONNECTED, "1001", REASON_NONE);
    ged188_devices_event(&server, &consult);
    open_as(1, DESKTOP, "1001");

    ged188_init(&m, GED188_RECONNECT_CALL_REQ);
    m.active_connection_call_id = ged188_calls_number(consult.call);
    m.held_connection_call_id = ged188_calls_number(call);
    ged188_add_text(&m, GED188_TAG_ACTIVE_CONNECTION_DEVICE_ID, "1001");
    ged188_add_text(&m, GED188_TAG_HELD_CONNECTION_DEVICE_ID, "1001");
    send_request(1);
    assert_int_equal(last.failure_code, GED188_CF_NO_HELD_CALL);

    happen(DEVICE_EVENT_HELD, "1001", REASON_NONE);
    send_request(1);
    assert_true(seen.key.key == KEY_HANGUP && call_id_eq(seen.key.call, consult.call));
    ged188_control_result(&server, seen.ticket, REASON_NONE);
    assert_true(seen.key.key == KEY_RETRIEVE && call_id_eq(seen.key.call, call));
    HEARD(1, GED188_CONTROL_FAILURE_CONF, GED188_CALL_HELD_EVENT);

    ged188_control_result(&server, seen.ticket, REASON_NONE);
    HEARD(1, GED188_RECONNECT_CALL_CONF);
}

TEST_WITH(test_ged188_server__an_answer_needs_no_call_id, set_up, NULL)
{
    open_as(1, DESKTOP, "1001");
    ged188_init(&m, GED188_ANSWER_CALL_REQ);
    ged188_add_text(&m, GED188_TAG_CONNECTION_DEVICE_ID, "");
    ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT, "1001");
    send_request(1);
    assert_int_equal(last.failure_code, GED188_CF_NO_CALL_TO_ANSWER);

    happen(DEVICE_EVENT_RINGING, "1001", REASON_NONE);
    send_request(1);

    assert_true(seen.key.key == KEY_ANSWER && call_id_eq(seen.key.call, call));
}

TEST_WITH(test_ged188_server__an_agent_is_found_by_its_icm_agent_id, set_up, NULL)
{
    open_as(1, BRIDGE, "");
    ged188_init(&m, GED188_QUERY_AGENT_STATE_REQ);
    m.icm_agent_id = 52;
    send_request(1);
    assert_string_equal(ged188_text(&last, GED188_TAG_AGENT_EXTENSION), "1002");

    m.icm_agent_id = 0;
    send_request(1);
    assert_int_equal(last.status, GED188_E_INVALID_AGENT_DATA);

    ged188_add_text(&m, GED188_TAG_AGENT_EXTENSION, "1003");
    send_request(1);
    assert_int_equal(last.icm_agent_id, 53);
}

TEST_WITH(test_ged188_server__the_snapshot_of_a_route_point_lists_its_calls, set_up, NULL)
{
    open_as(1, BRIDGE, "");
    ged188_init(&m, GED188_SNAPSHOT_DEVICE_REQ);
    ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT, "800");

    for (uint32_t n = 1; n <= GED188_SNAPSHOT_MAX + 1; n++) {
        const struct msg_device_event e = {.device = topology_number(&topology, "800"),
                                           .call.v = call.v + n,
                                           .kind = DEVICE_EVENT_OFFERED};
        ged188_devices_event(&server, &e);
        assert_int_equal(last.num_queued, n);

        send_request(1);
        assert_int_equal(last.num_calls, n <= GED188_SNAPSHOT_MAX ? n : GED188_SNAPSHOT_MAX);
    }
}

TEST_WITH(test_ged188_server__a_request_that_lacks_its_call_or_number_gets_its_status, set_up, NULL)
{
    happen(DEVICE_EVENT_CONNECTED, "1001", REASON_NONE);
    open_as(1, BRIDGE, "");

    write_about_call(GED188_SET_CALL_DATA_REQ, "1002");
    send_request(1);
    assert_int_equal(last.status, GED188_E_NOT_CALL_PARTY);

    ged188_init(&m, GED188_CONFERENCE_CALL_REQ);
    m.active_connection_call_id = ged188_calls_number(call);
    ged188_add_text(&m, GED188_TAG_ACTIVE_CONNECTION_DEVICE_ID, "1001");
    send_request(1);
    assert_int_equal(last.status, GED188_E_REQUIRED_DATA_MISSING);
}

static uint32_t first_call_of(uint64_t process, uint64_t start)
{
    const struct incarnation life = {process * NODE_STARTS_MAX + start};
    return ged188_calls_number((struct call_id){UINT64_C(2) << 56 | (life.v & 0xffff) << 40 |
                                                (node_calls_before(life) + 1)});
}

/* A preserved call of an earlier life may still be on a client's screen. */
TEST(test_ged188_server__a_restart_does_not_repeat_connection_call_ids)
{
    for (uint64_t process = 1; process < 200; process++) {
        for (uint64_t start = 1; start <= 16; start++) {
            for (uint64_t later = start; later < 256; later++) {
                assert_int_not_equal(first_call_of(process, start),
                                     first_call_of(process + later / 16, later % 16 + 1));
            }
        }
    }
}

TEST_WITH(test_ged188_server__the_route_point_of_another_pair_is_unknown, set_up, NULL)
{
    open_as(1, BRIDGE, "");
    topology.dialled[0].pair++;

    ged188_init(&m, GED188_SNAPSHOT_DEVICE_REQ);
    ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT, "800");
    send_request(1);
    assert_int_equal(last.status, GED188_E_INVALID_DEVICE);
}

TEST_WITH(test_ged188_server__a_client_dials_what_a_phone_can, set_up, NULL)
{
    open_as(1, BRIDGE, "");
    ged188_init(&m, GED188_MAKE_CALL_REQ);
    ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT, "1001");
    ged188_add_text(&m, GED188_TAG_DIALED_NUMBER, "*12#");
    send_request(1);
    assert_int_not_equal(seen.ticket, 0);

    ged188_init(&m, GED188_MAKE_CALL_REQ);
    ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT, "1002");
    ged188_add_text(&m, GED188_TAG_DIALED_NUMBER, "12X");
    send_request(1);
    assert_int_equal(last.status, GED188_E_INVALID_DIGITS);
}
