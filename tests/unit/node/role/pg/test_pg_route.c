#include "tests/unit/node/role/pg/pg_world.h"
#include "tests/unit/unit.h"

#define A    0
#define CALL UINT64_C(0x0100010000000001)

static const struct device_id phone = {1};

static struct pg_world *ready(void)
{
    struct pg_world *w = pg_world_new();
    pg_world_start(w, A);
    pg_world_run(w, 500);
    for (uint32_t i = 0; i < PG_WORLD_AGENTS; i++) {
        pg_world_open(w, A, i);
        pg_world_ask(w, A, i, AGENT_REQUEST_LOGIN);
        pg_world_ask(w, A, i, AGENT_REQUEST_READY);
    }
    return w;
}

static const struct msg_record_tcd *only_row(const struct pg_world *w)
{
    assert_int_equal(w->sides[A].rows_n, 1);
    return &w->sides[A].rows[0];
}

static void announce(struct pg_world *w)
{
    w->last_route = (struct msg_route_request){.call = {CALL}};
    pg_world_label(w, A, 0);
}

TEST(test_pg_route__a_call_that_another_pair_announced_is_a_routed_call)
{
    struct pg_world *w = ready();

    announce(w);
    assert_int_equal(w->agents[0].state, AGENT_STATE_RESERVED);
    pg_world_event(w, A, DEVICE_EVENT_RINGING, phone, CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_CONNECTED, phone, CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, phone, CALL, REASON_HUNG_UP);
    pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);

    assert_int_equal(only_row(w)->call_type, 2);
    assert_int_equal(only_row(w)->disposition, 13);
    assert_int_equal(only_row(w)->key, 200);
    pg_world_free(w);
}

TEST(test_pg_route__an_announced_call_that_never_rings_frees_the_agent_and_has_no_row)
{
    struct pg_world *w = ready();

    announce(w);
    pg_world_run(w, 8000);

    assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
    assert_int_equal(w->sides[A].rows_n, 0);
    assert_int_equal(w->sides[A].pg.opc.calls_n, 0);
    pg_world_free(w);
}

TEST(test_pg_route__a_call_for_an_agent_of_another_pair_is_sent_on_and_has_no_row)
{
    struct pg_world *w = ready();
    w->topology.agents[2].pair++;

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_label(w, A, 2);
    assert_string_equal(w->sides[A].requests[w->sides[A].requests_n - 1].number, "1003");
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), CALL, REASON_REDIRECTED);
    pg_world_run(w, 8000);

    assert_int_equal(w->routes, 1);
    assert_int_equal(w->sides[A].rows_n, 0);
    assert_int_equal(w->sides[A].pg.opc.calls_n, 0);
    pg_world_free(w);
}

TEST(test_pg_route__a_route_to_another_pair_without_a_result_is_asked_for_again)
{
    struct pg_world *w = ready();
    w->topology.agents[2].pair++;

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);
    pg_world_run(w, 10);
    pg_world_label(w, A, 2);
    pg_world_run(w, (uint32_t)(w->topology.timers.reserve_timeout.us / 1000) + 100);

    assert_int_equal(w->routes, 2);
    pg_world_free(w);
}

TEST(test_pg_route__a_caller_who_is_queued_during_a_link_outage_keeps_waiting)
{
    struct pg_world *w = ready();
    struct pg_world_side *s = &w->sides[A];
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL + 1, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), CALL, REASON_NONE);

    /* The router answers only for one of the two. */
    pg_link_down(&s->pg, w->now, LINK_JTAPI, s->cti, REASON_TIMEOUT);
    struct msg msg = {.kind = MSG_ROUTE_ANSWER};
    msg.route_answer = (struct msg_route_answer){
        .request = w->last_route.request, .call = {CALL}, .kind = ROUTE_QUEUED};
    pg_message(&s->pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM, &msg);
    pg_world_cti(w, A, true);

    assert_int_equal(s->requests_n, 1);
    assert_true(s->requests[0].call.v == CALL);
    assert_int_equal(s->requests[0].key, KEY_ROUTE);
    assert_string_equal(s->requests[0].number, "");
    pg_world_free(w);
}

TEST(test_pg_route__waiting_requests_are_repeated_in_the_order_of_arrival)
{
    struct pg_world *w = ready();
    const struct device_id point = pg_world_point(w);
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, point, CALL, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, point, CALL + 1, REASON_NONE);

    /* The last caller gets the slot of the first. */
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, point, CALL, REASON_ABANDONED);
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, point, CALL + 2, REASON_NONE);
    pg_world_controller(w, false);
    pg_world_controller(w, true);

    assert_int_equal(w->routes, 5);
    assert_true(w->last_route.call.v == CALL + 2);
    pg_world_free(w);
}
