/* Reports of two nodes may overtake each other. tests/command/transcripts/cti has the order of one
 * real node, and these tests show that clients hear the same in the other order. */
#include "tests/unit/node/edge/ged188/ged188_fixture.h"

struct report {
    enum device_event kind;
    const char *number;
    enum reason reason;
};

static const struct report offered = {DEVICE_EVENT_OFFERED, "800", REASON_NONE};
static const struct report redirected = {DEVICE_EVENT_DISCONNECTED, "800", REASON_REDIRECTED};
static const struct report ringing = {DEVICE_EVENT_RINGING, "1001", REASON_NONE};
static const struct report unanswered = {DEVICE_EVENT_DISCONNECTED, "1001", REASON_NO_ANSWER};

static void report_both(struct report first, struct report second, bool swapped)
{
    const struct report both[] = {swapped ? second : first, swapped ? first : second};
    for (size_t i = 0; i < 2; i++) {
        happen(both[i].kind, both[i].number, both[i].reason);
    }
}

static void reserve(struct call_id id)
{
    ged188_precall_set(&server, 0, &(struct ged188_route){.call = id, .key = 9, .to = "800"});
}

static void open_all(void)
{
    open_as(1, BRIDGE, "");
    open_as(2, DESKTOP, "1001");
    open_as(3, DESKTOP, "1002");
}

TEST(test_ged188_devices__a_call_leaves_the_route_point_before_it_rings)
{
    for (int order = 0; order < 2; order++) {
        set_up(NULL);
        open_all();

        happen(DEVICE_EVENT_OFFERED, "800", REASON_NONE);
        reserve(call);
        report_both(ringing, redirected, order == 1);
        happen(DEVICE_EVENT_CONNECTED, "1001", REASON_NONE);
        reserve((struct call_id){0});
        happen(DEVICE_EVENT_OUT_OF_SERVICE, "1001", REASON_NODE_LOST);

        HEARD(1, GED188_BEGIN_CALL_EVENT, GED188_CALL_QUEUED_EVENT, GED188_CALL_DATA_UPDATE_EVENT,
              GED188_AGENT_PRE_CALL_EVENT, GED188_CALL_DEQUEUED_EVENT, GED188_CALL_DIVERTED_EVENT,
              GED188_CALL_DELIVERED_EVENT, GED188_CALL_ESTABLISHED_EVENT,
              GED188_CALL_CONNECTION_CLEARED_EVENT, GED188_CALL_CLEARED_EVENT,
              GED188_END_CALL_EVENT);
        HEARD(2, GED188_AGENT_PRE_CALL_EVENT, GED188_BEGIN_CALL_EVENT, GED188_CALL_DELIVERED_EVENT,
              GED188_CALL_ESTABLISHED_EVENT, GED188_CALL_CONNECTION_CLEARED_EVENT,
              GED188_CALL_CLEARED_EVENT, GED188_END_CALL_EVENT);
        HEARD(3, 0);
        assert_string_equal(
            ged188_text(&last_of[GED188_CALL_DIVERTED_EVENT], GED188_TAG_CALLED_DEVICE_ID), "1001");
    }
}

TEST(test_ged188_devices__an_unanswered_call_leaves_the_phone_before_it_waits_again)
{
    for (int order = 0; order < 2; order++) {
        set_up(NULL);
        happen(DEVICE_EVENT_OFFERED, "800", REASON_NONE);
        report_both(ringing, redirected, false);
        open_all();

        report_both(offered, unanswered, order == 1);

        HEARD(1, GED188_CALL_CONNECTION_CLEARED_EVENT, GED188_CALL_QUEUED_EVENT);
        HEARD(2, GED188_CALL_CONNECTION_CLEARED_EVENT, GED188_END_CALL_EVENT);
        assert_int_equal(last_of[GED188_CALL_CONNECTION_CLEARED_EVENT].event_cause,
                         GED188_CEC_CALL_NOT_ANSWERED);
    }
}

/* A SIP phone refuses at once, so both reports of one node may precede those of the other. */
TEST(test_ged188_devices__a_refused_call_waits_on_in_every_order_of_the_reports)
{
    static const char *const orders[] = {"ppRR", "pRpR", "pRRp", "RppR", "RpRp", "RRpp"};
    const struct report phone[] = {ringing, unanswered}, point[] = {redirected, offered};

    for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++) {
        set_up(NULL);
        happen(DEVICE_EVENT_OFFERED, "800", REASON_NONE);
        open_all();

        size_t phones = 0, points = 0;
        for (const char *node = orders[i]; *node != '\0'; node++) {
            const struct report r = *node == 'p' ? phone[phones++ % 2] : point[points++ % 2];
            happen(r.kind, r.number, r.reason);
        }

        assert_int_equal(last.type, GED188_CALL_QUEUED_EVENT);
        assert_int_equal(last.num_queued, 1);
        HEARD(2, GED188_BEGIN_CALL_EVENT, GED188_CALL_DELIVERED_EVENT,
              GED188_CALL_CONNECTION_CLEARED_EVENT, GED188_END_CALL_EVENT);
    }
}

TEST_WITH(test_ged188_devices__a_call_that_its_route_point_never_let_go_waits_on, set_up, NULL)
{
    report_both(offered, ringing, false);
    open_all();

    happen(DEVICE_EVENT_OUT_OF_SERVICE, "1001", REASON_NODE_LOST);

    HEARD(1, GED188_CALL_CONNECTION_CLEARED_EVENT, GED188_CALL_QUEUED_EVENT);
    HEARD(2, GED188_CALL_CONNECTION_CLEARED_EVENT, GED188_END_CALL_EVENT);
}

TEST_WITH(test_ged188_devices__a_call_of_another_pair_begins_with_its_route, set_up, NULL)
{
    open_all();

    reserve(call);
    happen(DEVICE_EVENT_RINGING, "1001", REASON_NONE);

    struct ged188_item key;
    HEARD(1, GED188_AGENT_PRE_CALL_EVENT, GED188_BEGIN_CALL_EVENT, GED188_CALL_DELIVERED_EVENT);
    assert_true(
        ged188_find(&last_of[GED188_BEGIN_CALL_EVENT], GED188_TAG_ROUTER_CALL_KEY_CALL_ID, &key) &&
        key.number == 9);
}

TEST_WITH(test_ged188_devices__a_call_is_confirmed_although_the_called_phone_reports_first, set_up,
          NULL)
{
    open_all();
    ged188_init(&m, GED188_MAKE_CALL_REQ);
    ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT, "1001");
    ged188_add_text(&m, GED188_TAG_DIALED_NUMBER, "1002");
    ged188_add_text(&m, GED188_TAG_CALL_VARIABLE_1, "one");
    send_request(2);

    happen(DEVICE_EVENT_RINGING, "1002", REASON_NONE);
    happen(DEVICE_EVENT_ORIGINATED, "1001", REASON_NONE);

    HEARD(2, GED188_MAKE_CALL_CONF, GED188_BEGIN_CALL_EVENT, GED188_CALL_SERVICE_INITIATED_EVENT,
          GED188_CALL_ORIGINATED_EVENT);
    assert_string_equal(
        ged188_text(&last_of[GED188_CALL_DATA_UPDATE_EVENT], GED188_TAG_CALL_VARIABLE_1), "one");
}

TEST_WITH(test_ged188_devices__a_call_that_is_transferred_out_of_sight_ends, set_up, NULL)
{
    happen(DEVICE_EVENT_CONNECTED, "1001", REASON_NONE);
    open_all();

    happen(DEVICE_EVENT_TRANSFERRED, "1001", REASON_TRANSFERRED);
    happen(DEVICE_EVENT_DISCONNECTED, "1001", REASON_TRANSFERRED);
    HEARD(1, GED188_CALL_TRANSFERRED_EVENT, GED188_CALL_CONNECTION_CLEARED_EVENT);
    pass_ms(GED188_TRANSFER_WAIT_MS);

    HEARD(1, GED188_CALL_CLEARED_EVENT, GED188_END_CALL_EVENT);
    HEARD(2, GED188_CALL_TRANSFERRED_EVENT, GED188_CALL_CONNECTION_CLEARED_EVENT,
          GED188_END_CALL_EVENT);
}

TEST_WITH(test_ged188_devices__two_calls_with_one_connection_call_id_stay_apart, set_up, NULL)
{
    const struct msg_device_event twin = {
        .device.v = 2, .call.v = call.v + (UINT64_C(7) << 40), .kind = DEVICE_EVENT_RINGING};
    assert_int_equal(ged188_calls_number(twin.call), ged188_calls_number(call));
    happen(DEVICE_EVENT_CONNECTED, "1001", REASON_NONE);
    open_all();

    ged188_devices_event(&server, &twin);

    HEARD(2, 0);
    HEARD(3, GED188_BEGIN_CALL_EVENT, GED188_CALL_DELIVERED_EVENT);
}

TEST_WITH(test_ged188_devices__a_consultation_in_a_snapshot_keeps_the_held_call, set_up, NULL)
{
    struct msg_device_event e = {.device = topology_number(&topology, "1001"),
                                 .call = call,
                                 .kind = DEVICE_EVENT_SNAPSHOT,
                                 .state = LEG_HOLDING};
    ged188_devices_event(&server, &e);
    e.call.v++;
    e.old_call = call;
    e.state = LEG_CONNECTED;
    ged188_devices_event(&server, &e);

    open_as(1, BRIDGE, "");
    ged188_init(&m, GED188_SNAPSHOT_DEVICE_REQ);
    ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT, "1001");
    send_request(1);
    assert_int_equal(last.num_calls, 2);
}
