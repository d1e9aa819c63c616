/* The call records of consultations, transfers and conferences. */
#include "tests/unit/node/role/pg/pg_tcd_fixture.h"

#define CONSULT (CALL + 1)

/* Agent 0 has the caller on hold and talks to agent 1. */
static struct pg_world *consulting(void)
{
    struct pg_world *w = ready();
    pg_world_routed_call(w, A, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_HELD, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_ORIGINATED, 0, CONSULT, .from = "1001", .to = "1002");
    SEND_EVENT(w, DEVICE_EVENT_RINGING, 1, CONSULT, .from = "1001", .to = "1002");
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 1, CONSULT, .from = "1001", .to = "1002");
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 0, CONSULT, .from = "1001", .to = "1002");
    pg_world_run(w, 500);
    return w;
}

/* The two phones may have different nodes, whose events arrive in any order. */
TEST(test_pg_transfer__a_consulted_phone_may_ring_before_the_consultation_is_heard_of)
{
    struct pg_world *w = ready();
    pg_world_routed_call(w, A, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_HELD, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_RINGING, 1, CONSULT, .from = "1001", .to = "1002");
    SEND_EVENT(w, DEVICE_EVENT_ORIGINATED, 0, CONSULT, .from = "1001", .to = "1002");

    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 1, CONSULT, .reason = REASON_HUNG_UP);

    assert_int_equal(only_row(w)->call_type, 13);
    assert_int_not_equal(only_row(w)->icr_call_key_parent, 0);
    pg_world_free(w);
}

TEST(test_pg_transfer__announced_transfer_is_a_row_for_each_leg)
{
    struct pg_world *w = consulting();

    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CONSULT, .reason = REASON_TRANSFERRED);
    SEND_EVENT(w, DEVICE_EVENT_TRANSFERRED, 0, CALL, .old_call = CONSULT);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL, .reason = REASON_TRANSFERRED);
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 1, CALL, .old_call = CONSULT);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 1, CALL, .reason = REASON_HUNG_UP);
    pg_world_ask(w, A, 1, AGENT_REQUEST_WRAPUP_DONE);

    const struct msg_record_tcd *rows = w->sides[A].rows;
    assert_int_equal(w->sides[A].rows_n, 3);
    assert_int_equal(rows[0].call_type, 12);
    assert_int_equal(rows[0].disposition, 29);
    assert_int_equal(rows[0].key, 0); /* the consultation was not routed */
    assert_int_equal(rows[1].call_type, 2);
    assert_int_equal(rows[1].disposition, 29);
    assert_int_equal(rows[2].call_type, 4);
    assert_int_equal(rows[2].disposition, 14);
    assert_true(rows[2].call.v == CALL);

    /* The consultation is the child of the caller's call. */
    assert_int_equal(rows[1].icr_call_key_child, rows[0].icr_call_key);
    assert_int_equal(rows[0].icr_call_key_parent, rows[1].icr_call_key);
    assert_int_equal(rows[2].icr_call_key, rows[0].icr_call_key);
    assert_int_equal(rows[2].icr_call_key_parent, rows[1].icr_call_key);

    /* Both agents' legs have the same RouterCallKey, with consecutive sequence numbers. */
    assert_int_not_equal(rows[1].key, 0);
    assert_int_equal(rows[2].day, rows[1].day);
    assert_int_equal(rows[2].key, rows[1].key);
    assert_int_equal(rows[2].key_seq, rows[1].key_seq + 1);
    assert_int_equal(w->sides[A].pg.opc.legs_n, 0);
    assert_int_equal(w->sides[A].pg.opc.calls_n, 0);
    pg_world_free(w);
}

TEST(test_pg_transfer__leg_with_a_router_key_keeps_it_in_a_transfer)
{
    struct pg_world *w = ready();

    pg_world_routed_call(w, A, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_HELD, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_ORIGINATED, 0, CONSULT, .from = "1001", .to = "80001");
    pg_world_routed_call(w, A, 1, CONSULT);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CONSULT, .reason = REASON_TRANSFERRED);
    SEND_EVENT(w, DEVICE_EVENT_TRANSFERRED, 0, CALL, .old_call = CONSULT);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL, .reason = REASON_TRANSFERRED);
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 1, CALL, .old_call = CONSULT);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 1, CALL, .reason = REASON_HUNG_UP);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
    pg_world_ask(w, A, 1, AGENT_REQUEST_WRAPUP_DONE);

    const struct msg_record_tcd *rows = w->sides[A].rows;
    assert_int_equal(w->sides[A].rows_n, 3);
    assert_int_equal(rows[1].agent.v, 5001);
    assert_int_equal(rows[2].agent.v, 5002);
    /* the RouterCallKey of the routed consultation */
    assert_int_equal(rows[2].key, rows[1].key + 1);
    pg_world_free(w);
}

TEST(test_pg_transfer__blind_transfer_is_a_row_for_each_leg)
{
    struct pg_world *w = ready();

    pg_world_routed_call(w, A, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_TRANSFERRED, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL, .reason = REASON_TRANSFERRED);
    SEND_EVENT(w, DEVICE_EVENT_RINGING, 1, CALL, .to = "1002");
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 1, CALL, .to = "1002");
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 1, CALL, .reason = REASON_HUNG_UP);
    pg_world_ask(w, A, 1, AGENT_REQUEST_WRAPUP_DONE);

    const struct msg_record_tcd *rows = w->sides[A].rows;
    assert_int_equal(w->sides[A].rows_n, 2);
    assert_int_equal(rows[0].disposition, 28);
    assert_int_equal(rows[0].call_type, 2);
    assert_int_equal(rows[1].disposition, 14);
    assert_int_equal(rows[1].call_type, 4);
    assert_int_equal(rows[1].icr_call_key, rows[0].icr_call_key);
    assert_int_not_equal(rows[1].leg, rows[0].leg);
    assert_int_not_equal(rows[0].key, 0);
    assert_int_equal(rows[1].key, rows[0].key);
    assert_int_equal(rows[1].key_seq, rows[0].key_seq + 1);
    pg_world_free(w);
}

TEST(test_pg_transfer__a_phone_may_ring_before_the_blind_transfer_is_heard_of)
{
    struct pg_world *w = ready();

    pg_world_routed_call(w, A, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_RINGING, 1, CALL, .to = "1002");
    SEND_EVENT(w, DEVICE_EVENT_TRANSFERRED, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL, .reason = REASON_TRANSFERRED);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 1, CALL, .reason = REASON_HUNG_UP);

    const struct msg_record_tcd *rows = w->sides[A].rows;
    assert_int_equal(w->sides[A].rows_n, 2);
    assert_int_equal(rows[1].call_type, 4);
    assert_int_equal(rows[1].key, rows[0].key);
    assert_int_equal(rows[1].key_seq, rows[0].key_seq + 1);
    pg_world_free(w);
}

TEST(test_pg_transfer__the_party_that_is_transferred_keeps_its_call_type)
{
    struct pg_world *w = ready();
    SEND_EVENT(w, DEVICE_EVENT_ORIGINATED, 0, CALL, .from = "1001", .to = "1002");
    SEND_EVENT(w, DEVICE_EVENT_RINGING, 1, CALL, .from = "1001", .to = "1002");
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 1, CALL, .from = "1001", .to = "1002");
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 0, CALL, .from = "1001", .to = "1002");

    SEND_EVENT(w, DEVICE_EVENT_TRANSFERRED, 0, CALL, .other = {2});
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 1, CALL, .reason = REASON_HUNG_UP);
    pg_world_ask(w, A, 1, AGENT_REQUEST_WRAPUP_DONE);

    assert_int_equal(only_row(w)->call_type, 10);
    pg_world_free(w);
}

TEST(test_pg_transfer__conference_is_a_row_for_each_leg)
{
    struct pg_world *w = consulting();

    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CONSULT, .reason = REASON_CONFERENCED);
    SEND_EVENT(w, DEVICE_EVENT_CONFERENCED, 0, CALL, .old_call = CONSULT);
    SEND_EVENT(w, DEVICE_EVENT_CONFERENCED, 1, CALL, .old_call = CONSULT);
    pg_world_run(w, 300);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL, .reason = REASON_HUNG_UP);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 1, CALL, .reason = REASON_HUNG_UP);
    pg_world_ask(w, A, 1, AGENT_REQUEST_WRAPUP_DONE);

    const struct msg_record_tcd *rows = w->sides[A].rows;
    assert_int_equal(w->sides[A].rows_n, 3);
    assert_int_equal(rows[0].call_type, 14);
    assert_int_equal(rows[0].disposition, 30);
    assert_int_equal(rows[1].call_type, 2);
    assert_int_equal(rows[1].disposition, 30);
    assert_int_equal(rows[1].hold_ms, 500);
    assert_int_equal(rows[2].call_type, 15);
    assert_int_equal(rows[2].disposition, 30);
    assert_int_equal(rows[2].key, rows[1].key);
    pg_world_free(w);
}

TEST(test_pg_transfer__a_call_transferred_in_keeps_its_type_if_its_agent_makes_a_conference)
{
    struct pg_world *w = ready();
    pg_world_routed_call(w, A, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_TRANSFERRED, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL, .reason = REASON_TRANSFERRED);
    SEND_EVENT(w, DEVICE_EVENT_RINGING, 1, CALL, .to = "1002");
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 1, CALL, .to = "1002");
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);

    SEND_EVENT(w, DEVICE_EVENT_HELD, 1, CALL);
    SEND_EVENT(w, DEVICE_EVENT_ORIGINATED, 1, CONSULT, .from = "1002", .to = "1001");
    SEND_EVENT(w, DEVICE_EVENT_RINGING, 0, CONSULT, .from = "1002", .to = "1001");
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 0, CONSULT, .from = "1002", .to = "1001");
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 1, CONSULT, .from = "1002", .to = "1001");
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 1, CONSULT, .reason = REASON_CONFERENCED);
    SEND_EVENT(w, DEVICE_EVENT_CONFERENCED, 1, CALL, .old_call = CONSULT);
    SEND_EVENT(w, DEVICE_EVENT_CONFERENCED, 0, CALL, .old_call = CONSULT);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 1, CALL, .reason = REASON_HUNG_UP);
    pg_world_ask(w, A, 1, AGENT_REQUEST_WRAPUP_DONE);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL, .reason = REASON_HUNG_UP);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);

    const struct msg_record_tcd *rows = w->sides[A].rows;
    assert_int_equal(w->sides[A].rows_n, 4);
    assert_int_equal(rows[1].call_type, 14);
    assert_int_equal(rows[2].agent.v, 5002);
    assert_int_equal(rows[2].call_type, 4);
    assert_int_equal(rows[2].disposition, 30);
    assert_int_equal(rows[3].agent.v, 5001);
    assert_int_equal(rows[3].call_type, 15);
    pg_world_free(w);
}

TEST(test_pg_transfer__consultation_without_a_transfer_gives_two_rows)
{
    struct pg_world *w = consulting();

    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 1, CONSULT, .reason = REASON_HUNG_UP);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CONSULT, .reason = REASON_HUNG_UP);
    pg_world_ask(w, A, 1, AGENT_REQUEST_WRAPUP_DONE);
    const struct msg_record_tcd *rows = w->sides[A].rows;
    assert_int_equal(w->sides[A].rows_n, 2);
    assert_int_equal(rows[0].call_type, 12);
    assert_int_equal(rows[1].call_type, 13);
    for (int i = 0; i < 2; i++) {
        assert_int_equal(rows[i].disposition, 14);
        assert_int_equal(rows[i].key, 0);
        assert_int_equal(rows[i].icr_call_key_parent, rows[0].icr_call_key - 1);
    }
    pg_world_free(w);
}

/* The caller hangs up while the agent consults, and then a failure cuts the consultation. */
TEST(test_pg_transfer__ended_call_is_wrapped_up_after_its_consultation_is_cut)
{
    struct pg_world *w = consulting();

    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL, .reason = REASON_HUNG_UP);
    assert_int_equal(w->sides[A].rows_n, 0);

    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CONSULT, .reason = REASON_DROPPED_IN_SETUP);
    const struct msg_record_tcd *rows = w->sides[A].rows;
    assert_int_equal(w->sides[A].rows_n, 1);
    assert_int_equal(rows[0].disposition, 27);
    assert_int_equal(w->agents[0].state, AGENT_STATE_WORK_READY);

    pg_world_wrapup(w, A, 0, CALL, "sold");
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
    assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
    assert_int_equal(w->sides[A].rows_n, 2);
    assert_int_equal(rows[1].disposition, 13);
    assert_string_equal(rows[1].wrapup, "sold");
    pg_world_free(w);
}
