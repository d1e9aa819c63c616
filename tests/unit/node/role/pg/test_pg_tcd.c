#include "node/base/directory.h"
#include "tests/unit/node/role/pg/pg_tcd_fixture.h"

static const struct device_id phone = {1};

TEST(test_pg_tcd__routed_call_is_one_row_with_its_times_and_wrapup)
{
    struct pg_world *w = ready();

    pg_world_routed_call(w, A, 0, CALL);
    pg_world_run(w, 1000);
    pg_world_event(w, A, DEVICE_EVENT_HELD, phone, CALL, REASON_NONE);
    pg_world_run(w, 500);
    pg_world_event(w, A, DEVICE_EVENT_RETRIEVED, phone, CALL, REASON_NONE);
    pg_world_run(w, 1000);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
    assert_int_equal(w->sides[A].rows_n, 0);
    assert_int_equal(w->agents[0].state, AGENT_STATE_WORK_READY);

    pg_world_wrapup(w, A, 0, CALL, "sold");
    pg_world_run(w, 700);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
    const struct msg_record_tcd *row = only_row(w);
    assert_int_equal(row->disposition, 13);
    assert_int_equal(row->call_type, 2);
    assert_int_equal(row->agent.v, 5001);
    assert_int_equal(row->skill, 42);
    assert_int_equal(row->day, 7);
    assert_int_not_equal(row->key, 0);
    assert_int_equal(row->ring_ms, 300);
    assert_int_equal(row->talk_ms, 2000);
    assert_int_equal(row->hold_ms, 500);
    assert_int_equal(row->work_ms, 700);
    assert_int_equal(row->duration_ms, row->ring_ms + row->talk_ms + row->hold_ms + row->work_ms +
                                           row->queue_ms + row->delay_ms);
    assert_string_equal(row->wrapup, "sold");
    assert_false(row->partial);
    assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
    pg_world_free(w);
}

TEST(test_pg_tcd__a_policy_gives_cut_rows_the_partial_disposition)
{
    struct pg_world *w = ready();
    w->topology.policies.cut_row = CUT_ROW_PARTIAL;

    pg_world_routed_call(w, A, 0, CALL);
    pg_world_cti(w, A, false);
    pg_world_run(w, 1000);
    assert_int_equal(only_row(w)->disposition, 53);
    assert_true(only_row(w)->partial);
    pg_world_free(w);
}

/* conforms: 42 */
TEST(test_pg_tcd__wrapup_data_of_a_cut_call_is_in_no_row)
{
    struct pg_world *w = ready();

    pg_world_routed_call(w, A, 0, CALL);
    pg_world_wrapup(w, A, 0, CALL, "before");
    pg_world_run(w, 1000);
    pg_world_cti(w, A, false);
    pg_world_run(w, 1000);

    const struct msg_record_tcd first = *only_row(w);
    assert_true(first.partial);
    assert_int_equal(first.disposition, 27);
    assert_int_equal(first.talk_ms / 100, 12); /* until the provider counted as lost */
    assert_string_equal(first.wrapup, "");

    pg_world_cti(w, A, true);
    pg_world_run(w, 3000);
    pg_world_open(w, A, 0);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
    pg_world_wrapup(w, A, 0, CALL, "too late");

    assert_int_equal(w->sides[A].rows_n, 2);
    assert_memory_equal(&w->sides[A].rows[0], &first, sizeof first);
    assert_int_equal(w->sides[A].rows[1].segment, 1);
    assert_string_equal(w->sides[A].rows[1].wrapup, "");
    assert_int_equal(pg_world_count(&w->sides[A], EVENT_WRAPUP_ENTERED), 2);
    pg_world_free(w);
}

/* conforms: 53 */
TEST(test_pg_tcd__leg_in_wrapup_at_a_failure_gets_a_row_without_wrapup_data)
{
    struct pg_world *w = ready();

    pg_world_routed_call(w, A, 0, CALL);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
    pg_world_wrapup(w, A, 0, CALL, "half");
    pg_world_cti(w, A, false);
    pg_world_run(w, 1000);

    const struct msg_record_tcd *row = only_row(w);
    assert_int_equal(row->disposition, 13);
    assert_false(row->partial);
    assert_string_equal(row->wrapup, "");

    pg_world_cti(w, A, true);
    pg_world_run(w, 3000);
    assert_int_equal(w->sides[A].rows_n, 1);
    assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
    pg_world_free(w);
}

TEST(test_pg_tcd__call_abandoned_in_the_queue_gets_a_row)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_run(w, 800);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_ABANDONED);
    const struct msg_record_tcd *row = only_row(w);
    assert_int_equal(row->disposition, 2);
    assert_int_equal(row->queue_ms, 800);
    assert_int_equal(row->abandon_ms, 800);
    assert_int_equal(row->work_ms, 0);
    assert_int_equal(w->sides[A].pg.opc.calls_n, 0);
    pg_world_free(w);
}

/* The call is routed after 800 ms in the queue. Its node has not yet heard that the phone rings. */
static struct pg_world *just_routed(void)
{
    struct pg_world *w = ready();
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_run(w, 800);
    pg_world_label(w, A, 0);
    return w;
}

static void caller_leaves_the_queue(struct pg_world *w)
{
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_ABANDONED);
}

/* The news of the hang-up may come before the ring, during it, or after it. */
TEST(test_pg_tcd__a_caller_who_leaves_as_the_phone_rings_has_only_the_row_of_the_phone)
{
    for (int turn = 0; turn < 3; turn++) {
        struct pg_world *w = just_routed();
        const enum device_event at_phone[] = {DEVICE_EVENT_RINGING, DEVICE_EVENT_DISCONNECTED};
        for (int i = 0; i < 3; i++) {
            if (i == turn) {
                caller_leaves_the_queue(w);
            } else {
                pg_world_event(w, A, at_phone[i - (i > turn)], phone, CALL, REASON_ABANDONED);
            }
        }
        pg_world_run(w, 8000);

        assert_int_equal(only_row(w)->disposition, 3);
        assert_int_equal(only_row(w)->call_type, 2);
        assert_int_not_equal(only_row(w)->key, 0);
        assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
        assert_int_equal(w->sides[A].pg.opc.calls_n, 0);
        pg_world_free(w);
    }
}

TEST(test_pg_tcd__a_routed_caller_who_leaves_before_any_ring_has_the_row_of_the_queue)
{
    struct pg_world *w = just_routed();
    struct msg_op_pg_status status;

    caller_leaves_the_queue(w);
    pg_world_run(w, 100);
    pg_status(&w->sides[A].pg, &status);
    assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
    assert_int_equal(status.outbox, outbox_waiting(&w->sides[A].pg.outbox) + 1);

    pg_world_run(w, 8000);
    assert_int_equal(only_row(w)->disposition, 2);
    assert_int_equal(only_row(w)->abandon_ms, 800);
    assert_int_equal(w->sides[A].pg.opc.calls_n, 0);
    pg_world_free(w);
}

TEST(test_pg_tcd__a_failure_does_not_cut_the_row_of_a_caller_who_has_left)
{
    struct pg_world *w = just_routed();

    caller_leaves_the_queue(w);
    pg_world_cti(w, A, false);
    pg_world_run(w, 900); /* less than the side would wait for a ring */

    assert_int_equal(only_row(w)->disposition, 2);
    assert_false(only_row(w)->partial);
    pg_world_free(w);
}

TEST(test_pg_tcd__a_refusal_that_overtakes_the_redirection_leaves_one_row)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_label(w, A, 0);
    pg_world_event(w, A, DEVICE_EVENT_RINGING, phone, CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_REDIRECTED);
    pg_world_event(w, A, DEVICE_EVENT_FAILED, pg_world_point(w), CALL, REASON_HUNG_UP);

    assert_int_equal(only_row(w)->disposition, 3);
    assert_int_equal(w->sides[A].pg.opc.calls_n, 0);
    pg_world_free(w);
}

TEST(test_pg_tcd__the_failure_may_overtake_the_refusal_of_a_sip_phone)
{
    struct pg_world *w = ready();
    directory_make_sip(&w->topology, phone, "desk");

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_label(w, A, 0);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_REDIRECTED);
    pg_world_event(w, A, DEVICE_EVENT_FAILED, pg_world_point(w), CALL, REASON_HUNG_UP);
    pg_world_event(w, A, DEVICE_EVENT_RINGING, phone, CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);

    assert_int_equal(only_row(w)->disposition, 3);
    assert_int_equal(w->sides[A].pg.opc.calls_n, 0);
    pg_world_free(w);
}

TEST(test_pg_tcd__ring_no_answer_sets_the_agent_not_ready)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_label(w, A, 0);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_REDIRECTED);
    pg_world_event(w, A, DEVICE_EVENT_RINGING, phone, CALL, REASON_NONE);
    pg_world_run(w, 12000);
    pg_world_event(w, A, DEVICE_EVENT_FAILED, pg_world_point(w), CALL, REASON_NO_ANSWER);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_NO_ANSWER);
    assert_int_equal(only_row(w)->disposition, 19);
    assert_int_equal(w->agents[0].state, AGENT_STATE_NOT_READY);
    assert_int_equal(w->sides[A].pg.opc.agents[0].reason_code, 32767);
    pg_world_free(w);
}

/* The agent is sent the waiting call and refuses it. The route point's events come first. */
static void refuse_call(struct pg_world *w)
{
    pg_world_label(w, A, 0);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_REDIRECTED);
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_RINGING, phone, CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_NO_ANSWER);
}

TEST(test_pg_tcd__a_return_that_overtakes_the_ring_leaves_the_same_row)
{
    struct pg_world *w = ready();
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);

    refuse_call(w);
    assert_int_equal(only_row(w)->disposition, 19);
    assert_int_equal(only_row(w)->call_type, 2);
    assert_int_equal(w->agents[0].state, AGENT_STATE_NOT_READY);
    assert_true(w->sides[A].pg.opc.calls[1].waiting);
    pg_world_free(w);
}

TEST(test_pg_tcd__a_caller_who_keeps_returning_gets_a_new_key_before_the_legs_run_out)
{
    struct pg_world *w = ready();
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    struct opc_call *call = &w->sides[A].pg.opc.calls[1];
    const uint64_t key = call->icr_call_key;
    call->legs_made = 250;

    refuse_call(w);
    assert_true(only_row(w)->icr_call_key > key);
    assert_int_equal(only_row(w)->leg, 2);
    pg_world_free(w);
}

TEST(test_pg_tcd__not_ready_requested_during_a_call_is_traced_and_applied_after_it)
{
    struct pg_world *w = ready();
    const struct pg_world_side *s = &w->sides[A];

    pg_world_ask(w, A, 1, AGENT_REQUEST_NOT_READY);
    assert_int_equal(pg_world_count(s, EVENT_AGENT_AFTER), 0);

    pg_world_routed_call(w, A, 0, CALL);
    pg_world_ask(w, A, 0, AGENT_REQUEST_NOT_READY);
    pg_world_ask(w, A, 0, AGENT_REQUEST_NOT_READY);
    assert_int_equal(pg_world_count(s, EVENT_AGENT_AFTER), 1);
    const struct event *e = &s->events[s->events_n - 1];
    assert_int_equal(e->kind, EVENT_AGENT_AFTER);
    assert_int_equal(e->device.v, phone.v);
    assert_int_equal(e->value, s->pg.opc.agents[0].info.id.v);
    assert_int_equal(e->value2, AGENT_STATE_NOT_READY);

    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
    assert_int_equal(w->agents[0].state, AGENT_STATE_WORK_NOT_READY);
    pg_world_free(w);
}

/* conforms: 41, 47 */
TEST(test_pg_tcd__phone_out_of_service_cuts_its_call_and_logs_out)
{
    struct pg_world *w = ready();

    pg_world_routed_call(w, A, 0, CALL);
    pg_world_run(w, 400);
    pg_world_device(w, false, phone, 1);
    assert_true(only_row(w)->partial);
    assert_int_equal(only_row(w)->fail_cause, REASON_NODE_LOST);
    assert_int_equal(w->sides[A].logouts_n, 1);
    assert_int_equal(w->sides[A].logouts[0].reason_code, 50003);

    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
    assert_int_equal(w->sides[A].rows_n, 1);
    pg_world_free(w);
}

TEST(test_pg_tcd__leg_from_before_the_login_has_no_wrapup)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_label(w, A, 0);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_REDIRECTED);
    pg_world_device(w, true, phone, 2); /* a new epoch: the phone re-registered */
    assert_int_equal(w->agents[0].state, AGENT_STATE_LOGGED_OFF);

    pg_world_event(w, A, DEVICE_EVENT_RINGING, phone, CALL, REASON_NONE);
    pg_world_ask(w, A, 0, AGENT_REQUEST_LOGIN);
    pg_world_event(w, A, DEVICE_EVENT_CONNECTED, phone, CALL, REASON_NONE);
    assert_int_equal(w->agents[0].state, AGENT_STATE_TALKING);

    pg_world_run(w, 1000);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
    assert_int_equal(only_row(w)->disposition, 13);
    assert_int_equal(w->agents[0].state, AGENT_STATE_NOT_READY);
    pg_world_free(w);
}

TEST(test_pg_tcd__leg_of_an_agent_who_logged_in_again_during_it_is_written_at_its_end)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_RINGING, phone, CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_CONNECTED, phone, CALL, REASON_NONE);
    pg_world_device(w, true, phone, 2); /* the PG hears late that the phone had re-registered */
    assert_int_equal(w->agents[0].state, AGENT_STATE_LOGGED_OFF);
    pg_world_ask(w, A, 0, AGENT_REQUEST_LOGIN);

    pg_world_run(w, 1000);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
    assert_int_equal(only_row(w)->disposition, 14);
    assert_int_equal(w->agents[0].state, AGENT_STATE_NOT_READY);
    pg_world_free(w);
}

TEST(test_pg_tcd__call_type_depends_on_direction_and_other_party)
{
    static const struct {
        bool inbound;
        const char *from, *to;
        uint32_t call_type;
    } cases[] = {
        {false, "1001", "1002", 10}, {false, "1001", "80001", 10}, {false, "1001", "4711", 9},
        {true, "1002", "1001", 10},  {true, "5551234", "1001", 6},
    };
    struct pg_world *w = ready();

    for (uint32_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const enum device_event begin =
            cases[i].inbound ? DEVICE_EVENT_RINGING : DEVICE_EVENT_ORIGINATED;

        SEND_EVENT(w, begin, 0, CALL + i, .from = cases[i].from, .to = cases[i].to);
        pg_world_run(w, 100);
        SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL + i, .reason = REASON_HUNG_UP);
        assert_int_equal(w->sides[A].rows_n, i + 1);
        const struct msg_record_tcd *row = &w->sides[A].rows[i];
        assert_int_equal(row->call_type, cases[i].call_type);
        assert_int_equal(row->disposition, cases[i].inbound ? 3 : 10);
        assert_int_equal(row->abandon_ms, cases[i].inbound ? 100 : 0);
        assert_int_equal(row->key, 0);
    }
    pg_world_free(w);
}

TEST(test_pg_tcd__answered_call_that_was_not_routed_has_disposition_14)
{
    struct pg_world *w = ready();

    SEND_EVENT(w, DEVICE_EVENT_RINGING, 0, CALL, .to = "1001");
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 0, CALL, .to = "1001");
    pg_world_run(w, 100);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL, .reason = REASON_HUNG_UP);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
    assert_int_equal(only_row(w)->disposition, 14);
    assert_int_equal(only_row(w)->talk_ms, 100);
    pg_world_free(w);
}

TEST(test_pg_tcd__call_ended_by_the_system_at_the_route_point_has_disposition_26)
{
    struct pg_world *w = ready();
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_NO_AGENT);
    assert_int_equal(only_row(w)->disposition, 26);
    assert_false(only_row(w)->partial);
    pg_world_free(w);
}

TEST(test_pg_tcd__two_calls_in_a_row_that_do_not_arrive_set_the_agent_not_ready)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_label(w, A, 0);
    pg_world_run(w, 7100);
    assert_int_equal(w->agents[0].state, AGENT_STATE_READY);

    pg_world_label(w, A, 0);
    pg_world_run(w, 7100);
    assert_int_equal(w->agents[0].state, AGENT_STATE_NOT_READY);
    assert_int_equal(w->sides[A].pg.opc.agents[0].reason_code, 50010);
    pg_world_free(w);
}

TEST(test_pg_tcd__call_that_arrives_resets_the_count_of_missed_calls)
{
    struct pg_world *w = ready();

    for (uint64_t call = CALL; call < CALL + 2; call++) {
        pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), call, REASON_NONE);

        pg_world_label(w, A, 0);
        pg_world_run(w, 7100);
        assert_int_equal(w->agents[0].state, AGENT_STATE_READY);

        pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), call, REASON_ABANDONED);
        SEND_EVENT(w, DEVICE_EVENT_RINGING, 0, call + 10);
        SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, call + 10, .reason = REASON_HUNG_UP);
        assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
    }
    pg_world_free(w);
}

TEST(test_pg_tcd__caller_who_is_cut_in_the_queue_keeps_the_router_call_key)
{
    for (int by_switch = 0; by_switch <= 1; by_switch++) {
        struct pg_world *w = ready();
        pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
        pg_world_queue(w, A);

        if (by_switch) {
            pg_world_cti(w, A, false);
            pg_world_run(w, 1000);
        } else {
            pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL,
                           REASON_NODE_LOST);
        }

        const struct msg_record_tcd *row = only_row(w);
        assert_true(row->partial);
        assert_int_equal(row->day, 7);
        assert_int_equal(row->key, 201);
        assert_int_equal(row->skill, 42);
        pg_world_free(w);
    }
}

/* The route point's node restarted before it was declared down, and no longer has the call. */
TEST(test_pg_tcd__call_that_vanished_at_the_route_point_is_cut)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_NO_CALL);
    assert_true(only_row(w)->partial);
    assert_int_equal(only_row(w)->fail_cause, REASON_NO_CALL);
    assert_int_equal(w->sides[A].pg.opc.calls_n, 0);
    pg_world_free(w);
}

/* The CTI Manager could not reach the phone's node while the ring ended. */
TEST(test_pg_tcd__call_that_vanished_while_it_rang_is_cut)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_RINGING, phone, CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_NO_CALL);
    assert_true(only_row(w)->partial);
    assert_int_equal(only_row(w)->fail_cause, REASON_NO_CALL);
    assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
    pg_world_free(w);
}

TEST(test_pg_tcd__call_that_never_arrives_is_a_row_and_frees_the_agent)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_label(w, A, 0);
    assert_int_equal(w->agents[0].state, AGENT_STATE_RESERVED);

    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_REDIRECTED);
    pg_world_run(w, 7100);
    assert_int_equal(only_row(w)->disposition, 1);
    assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
    pg_world_free(w);
}

TEST(test_pg_tcd__expired_reservation_frees_the_agent_and_requests_a_new_route)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    uint64_t first = w->last_route.request;
    pg_world_label(w, A, 0);
    assert_int_equal(w->agents[0].state, AGENT_STATE_RESERVED);

    pg_world_run(w, 6900);
    assert_int_equal(w->agents[0].state, AGENT_STATE_RESERVED);

    pg_world_run(w, 200);
    assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
    assert_int_equal(w->routes, 2);
    assert_true(w->last_route.call.v == CALL);
    assert_true(w->last_route.request != first);
    assert_int_equal(w->sides[A].rows_n, 0);
    pg_world_free(w);
}

/* The side loses its provider, and is active again a little later. */
static void interrupt(struct pg_world *w)
{
    pg_world_cti(w, A, false);
    pg_world_run(w, 1000);
    pg_world_cti(w, A, true);
    pg_world_run(w, 3000);
    assert_true(pg_world_is_active(w, A));
}

TEST(test_pg_tcd__leg_found_in_a_snapshot_is_cut_again_by_the_next_failure)
{
    struct pg_world *w = ready();

    pg_world_routed_call(w, A, 0, CALL);
    interrupt(w);
    interrupt(w);
    const struct msg_record_tcd *rows = w->sides[A].rows;
    assert_int_equal(w->sides[A].rows_n, 2);
    assert_true(rows[1].call.v == CALL);
    assert_true(rows[1].partial);
    assert_int_equal(rows[1].disposition, 27);
    assert_int_equal(rows[1].segment, 1);
    assert_int_not_equal(rows[1].icr_call_key, rows[0].icr_call_key);
    pg_world_free(w);
}

TEST(test_pg_tcd__call_cut_at_the_route_point_is_routed_again)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    interrupt(w);
    assert_true(only_row(w)->partial);
    assert_int_equal(w->routes, 2);

    pg_world_open(w, A, 0);
    pg_world_label(w, A, 0);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_REDIRECTED);
    SEND_EVENT(w, DEVICE_EVENT_RINGING, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_CONNECTED, 0, CALL);
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL, .reason = REASON_HUNG_UP);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);

    assert_int_equal(w->sides[A].rows_n, 2);
    const struct msg_record_tcd *second = &w->sides[A].rows[1];
    assert_false(second->partial);
    assert_int_equal(second->agent.v, 5001);
    assert_int_equal(second->segment, 1);
    assert_int_equal(second->key, 202); /* of the second request */
    pg_world_free(w);
}

TEST(test_pg_tcd__reason_code_of_an_agent_is_kept)
{
    struct pg_world *w = ready();
    struct pg_world_side *s = &w->sides[A];

    struct msg msg = {.kind = MSG_DESKTOP_REQUEST};
    msg.desktop_request = (struct msg_desktop_request){
        .agent = {5001}, .request = AGENT_REQUEST_NOT_READY, .reason_code = 17};
    pg_message(&s->pg, w->now, LINK_DESKTOP, PG_WORLD_FLEET, &msg);
    assert_int_equal(s->pg.opc.agents[0].reason_code, 17);

    msg.desktop_request.request = AGENT_REQUEST_LOGOUT;
    msg.desktop_request.reason_code = 18;
    pg_message(&s->pg, w->now, LINK_DESKTOP, PG_WORLD_FLEET, &msg);
    assert_int_equal(s->logouts_n, 1);
    assert_int_equal(s->logouts[0].reason_code, 18);
    pg_world_free(w);
}

TEST(test_pg_tcd__reason_code_outlasts_a_direct_call)
{
    struct pg_world *w = ready();
    struct pg *pg = &w->sides[A].pg;
    assert_int_equal(
        pg_client_request(pg, w->now, (struct agent_id){5001}, AGENT_REQUEST_NOT_READY, 17),
        REASON_NONE);

    pg_world_event(w, A, DEVICE_EVENT_ORIGINATED, phone, CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
    assert_int_equal(pg->opc.agents[0].reason_code, 17);

    pg_world_event(w, A, DEVICE_EVENT_RINGING, phone, CALL + 1, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_CONNECTED, phone, CALL + 1, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL + 1, REASON_HUNG_UP);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
    assert_int_equal(pg->opc.agents[0].state, AGENT_STATE_NOT_READY);
    assert_int_equal(pg->opc.agents[0].reason_code, 17);
    pg_world_free(w);
}

TEST(test_pg_tcd__reason_code_given_during_a_call_applies_after_it)
{
    struct pg_world *w = ready();
    struct pg *pg = &w->sides[A].pg;
    pg_world_routed_call(w, A, 0, CALL);

    assert_int_equal(
        pg_client_request(pg, w->now, (struct agent_id){5001}, AGENT_REQUEST_NOT_READY, 17),
        REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);

    assert_int_equal(pg->opc.agents[0].state, AGENT_STATE_NOT_READY);
    assert_int_equal(pg->opc.agents[0].reason_code, 17);
    pg_world_free(w);
}

TEST(test_pg_tcd__agent_whose_phone_rings_is_reserved_after_the_wrapup)
{
    const enum agent_request ends[] = {AGENT_REQUEST_WRAPUP_DONE, AGENT_REQUEST_READY};
    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++) {
        struct pg_world *w = ready();
        pg_world_routed_call(w, A, 0, CALL);
        pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
        pg_world_event(w, A, DEVICE_EVENT_RINGING, phone, CALL + 1, REASON_NONE);
        assert_int_equal(w->agents[0].state, AGENT_STATE_WORK_READY);

        pg_world_ask(w, A, 0, ends[i]);
        assert_int_equal(w->agents[0].state, AGENT_STATE_RESERVED);
        assert_int_equal(w->sides[A].rows_n, 1);

        pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL + 1, REASON_HUNG_UP);
        assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
        pg_world_free(w);
    }
}

TEST(test_pg_tcd__a_routed_call_has_the_number_that_the_caller_dialled)
{
    struct pg_world *w = ready();

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_label(w, A, 0);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_REDIRECTED);
    SEND_EVENT(w, DEVICE_EVENT_RINGING, 0, CALL, .to = "1001");
    SEND_EVENT(w, DEVICE_EVENT_DISCONNECTED, 0, CALL, .to = "1001", .reason = REASON_ABANDONED);

    assert_string_equal(only_row(w)->digits, "80001");
    pg_world_free(w);
}

TEST(test_pg_tcd__caller_whose_routes_all_fail_is_turned_away_until_gone)
{
    struct pg_world *w = ready();
    struct pg_world_side *s = &w->sides[A];
    pg_world_ask(w, A, 0, AGENT_REQUEST_NOT_READY);
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    for (int i = 0; i < OPC_ROUTE_TRIES_MAX; i++) {
        pg_world_label(w, A, 0);
    }
    const uint32_t asked = s->requests_n;

    pg_world_run(w, 1000);
    assert_int_equal(s->requests_n, asked + 1);
    assert_int_equal(s->requests[asked].key, KEY_HANGUP);

    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_HUNG_UP);
    pg_world_run(w, 5000);
    assert_int_equal(s->requests_n, asked + 1);
    pg_world_free(w);
}
