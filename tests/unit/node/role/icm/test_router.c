#include "node/role/icm/router.h"

#include "tests/unit/support/icm_world.h"
#include "tests/unit/unit.h"

#define WALL_US INT64_C(1700000000000000)
#define PAIR    5000

static struct router router;
static struct grants grants;
static struct instant now;

static void started(void)
{
    cluster_make();
    now = (struct instant){.us = 1000000};
    router_init(&router, &cluster, &world, &grants);
    call_keys_start(&router.call_keys, now, WALL_US);
    call_keys_stored(&router.call_keys, seen.stored_n);
}

static void agent_is(uint32_t agent, enum agent_state state)
{
    struct msg_agent_update update = {.agent = {agent}, .state = state};
    router_agent(&router, now, PAIR, &update);
}

static void request_route(uint64_t call)
{
    struct msg_route_request request = {.request = call, .call = {call}};
    snprintf(request.dialled, sizeof request.dialled, "80001");
    router_request(&router, now, PGA, PAIR, &request);
}

static void cancel_route(uint64_t call)
{
    struct msg_route_cancel cancel = {.request = call, .call = {call}};
    router_cancel(&router, now, PAIR, &cancel);
}

static const struct msg_route_answer *answer(void)
{
    return &last_sent(MSG_ROUTE_ANSWER)->msg.route_answer;
}

static void pass(int64_t ms)
{
    now = instant_add(now, duration_ms(ms));
}

TEST(test_router__the_agent_who_is_ready_longest_gets_the_call)
{
    started();

    agent_is(5002, AGENT_STATE_READY);
    pass(10);
    agent_is(5001, AGENT_STATE_READY);
    request_route(1);
    assert_int_equal(answer()->kind, ROUTE_LABEL);
    assert_int_equal(answer()->agent.v, 5002);
    assert_string_equal(answer()->label, "2002");
    assert_int_equal(answer()->skill, 7001);

    request_route(2);
    assert_int_equal(answer()->agent.v, 5001);
}

TEST(test_router__an_agent_gets_one_call_at_a_time)
{
    started();
    agent_is(5001, AGENT_STATE_READY);
    request_route(1);
    request_route(2);
    assert_int_equal(answer()->kind, ROUTE_QUEUED);
    assert_int_equal(router_queued(&router), 1);
}

TEST(test_router__callers_are_served_in_the_order_of_arrival)
{
    started();

    request_route(1);
    request_route(2);
    agent_is(5001, AGENT_STATE_READY);
    assert_int_equal(answer()->call.v, 1);

    agent_is(5002, AGENT_STATE_READY);
    assert_int_equal(answer()->call.v, 2);
}

TEST(test_router__a_cancelled_request_is_not_routed)
{
    started();
    request_route(1);
    request_route(2);
    cancel_route(1);
    agent_is(5001, AGENT_STATE_READY);
    assert_int_equal(answer()->call.v, 2);
}

TEST(test_router__cancelling_a_routed_call_frees_the_agent)
{
    started();

    agent_is(5001, AGENT_STATE_READY);
    request_route(1);
    cancel_route(1);
    request_route(2);
    assert_int_equal(answer()->kind, ROUTE_LABEL);
    assert_int_equal(answer()->call.v, 2);
}

TEST(test_router__a_stale_ready_update_does_not_end_a_reservation)
{
    started();

    agent_is(5001, AGENT_STATE_READY);
    request_route(1);
    agent_is(5001, AGENT_STATE_READY);
    request_route(2);
    assert_int_equal(answer()->kind, ROUTE_QUEUED);

    agent_is(5001, AGENT_STATE_RESERVED);
    agent_is(5001, AGENT_STATE_READY);
    assert_int_equal(answer()->kind, ROUTE_LABEL);
    assert_int_equal(answer()->call.v, 2);
}

TEST(test_router__a_reservation_ends_after_the_reserve_timeout)
{
    started();

    agent_is(5001, AGENT_STATE_READY);
    request_route(1);
    request_route(2);
    now = router_deadline(&router);
    router_tick(&router, now);
    assert_int_equal(answer()->call.v, 2);
    assert_int_equal(answer()->kind, ROUTE_LABEL);
}

TEST(test_router__a_repeated_request_keeps_its_queue_position_and_its_key)
{
    started();

    request_route(1);
    uint32_t key = answer()->key;
    request_route(2);
    request_route(1);
    assert_int_equal(router_queued(&router), 2);

    agent_is(5001, AGENT_STATE_READY);
    assert_int_equal(answer()->call.v, 1);
    assert_int_equal(answer()->key, key);
}

TEST(test_router__an_unknown_dialled_number_gets_no_route)
{
    started();
    struct msg_route_request request = {.request = 1, .call = {1}};
    snprintf(request.dialled, sizeof request.dialled, "99999");
    router_request(&router, now, PGA, PAIR, &request);
    assert_int_equal(answer()->kind, ROUTE_NONE);
}

TEST(test_router__a_request_to_a_full_queue_gets_no_route)
{
    started();

    for (uint64_t call = 1; call <= ROUTER_QUEUE_MAX; call++) {
        request_route(call);
        call_keys_stored(&router.call_keys, seen.stored_n);
        router_serve(&router, now);
    }

    request_route(100000);
    assert_int_equal(answer()->kind, ROUTE_NONE);
    assert_int_equal(router_queued(&router), ROUTER_QUEUE_MAX);
}

/* conforms: 45 */
TEST(test_router__call_keys_begin_at_200_and_rise)
{
    started();
    request_route(1);
    assert_int_equal(answer()->key, CALL_KEYS_FIRST);
    assert_int_equal(answer()->day, WALL_US / INT64_C(86400000000));
    request_route(2);
    assert_int_equal(answer()->key, CALL_KEYS_FIRST + 1);
}

TEST(test_router__no_answer_before_a_range_of_keys_is_durable)
{
    cluster_make();
    router_init(&router, &cluster, &world, &grants);
    call_keys_start(&router.call_keys, now, WALL_US);
    request_route(1);
    assert_null(last_sent(MSG_ROUTE_ANSWER));

    call_keys_stored(&router.call_keys, seen.stored_n);
    router_serve(&router, now);
    assert_int_equal(answer()->kind, ROUTE_QUEUED);
}

TEST(test_router__a_key_never_repeats_after_a_restart)
{
    started();
    struct msg_route_answer range = seen.stored[0].route_answer;
    uint32_t day = 0;
    uint32_t key = 0;
    uint32_t last = 0;

    while (call_keys_take(&router.call_keys, now, &day, &last)) {
    }

    call_keys_init(&router.call_keys, &world);
    call_keys_restore(&router.call_keys, range.day, range.key);
    call_keys_start(&router.call_keys, now, WALL_US);
    call_keys_stored(&router.call_keys, seen.stored_n);
    assert_true(call_keys_take(&router.call_keys, now, &day, &key));
    assert_true(key > last);
}

/* conforms: 45 */
TEST(test_router__call_keys_restart_at_200_on_a_new_day)
{
    started();
    uint32_t day = 0;
    uint32_t key = 0;
    uint32_t next_day = 0;
    assert_true(call_keys_take(&router.call_keys, now, &day, &key));

    now.us += INT64_C(86400000000);
    err_ignore(call_keys_take(&router.call_keys, now, &next_day, &key) ? ERR_OK : ERR_STATE,
               "the range of the new day is only asked for here");
    call_keys_stored(&router.call_keys, seen.stored_n);
    assert_true(call_keys_take(&router.call_keys, now, &next_day, &key));
    assert_int_equal(next_day, day + 1);
    assert_int_equal(key, CALL_KEYS_FIRST);
}

TEST(test_router__the_key_day_follows_a_step_of_the_wall_clock)
{
    started();
    uint32_t day = 0;
    uint32_t key = 0;
    uint32_t next_day = 0;
    assert_true(call_keys_take(&router.call_keys, now, &day, &key));

    call_keys_wall(&router.call_keys, WALL_US - now.us + 2 * INT64_C(86400000000));
    err_ignore(call_keys_take(&router.call_keys, now, &next_day, &key) ? ERR_OK : ERR_STATE,
               "the range of the new day is only asked for here");
    call_keys_stored(&router.call_keys, seen.stored_n);
    assert_true(call_keys_take(&router.call_keys, now, &next_day, &key));
    assert_int_equal(next_day, day + 2);
}

TEST(test_router__each_skill_group_has_its_own_queue_and_limit)
{
    static struct topology site;
    directory_copy(&cluster, &site);
    while (site.skills_n < SKILLS_MAX) {
        directory_add_skill(&site, (struct topology_skill){.number = site.skills_n});
    }
    router_init(&router, &site, &world, &grants);

    /* Callers arrive for the last and the first skill group in turn. */
    for (uint64_t call = 1; call <= 2 * (uint64_t)ROUTER_QUEUE_MAX; call++) {
        const struct router_call c = {.call = {call}, .skill = call % 2 == 1 ? SKILLS_MAX - 1 : 0};
        assert_true(router_enqueue(&router, &c));
    }

    assert_false(router_enqueue(&router, &(struct router_call){.skill = 0}));
    assert_true(router_enqueue(&router, &(struct router_call){.call = {9999}, .skill = 1}));
    assert_int_equal(router_call_at(&router, 0)->call.v, 2);
    assert_int_equal(router_call_at(&router, ROUTER_QUEUE_MAX)->call.v, 9999);
    assert_int_equal(router_call_at(&router, ROUTER_QUEUE_MAX + 1)->call.v, 1);
}

/* Only the agent's own pair can say that the phone refused, and its news may be slow. */
TEST(test_router__a_caller_who_returns_is_not_sent_to_the_same_agent_of_another_pair)
{
    const struct msg_agent_update ready = {.agent = {5002}, .state = AGENT_STATE_READY};
    const struct msg_agent_update not_ready = {.agent = {5002}, .state = AGENT_STATE_NOT_READY};
    const struct msg_route_request again = {.request = 2, .call = {1}, .dialled = "80001"};
    started();
    router.agents[1].info.pair = PAIR + 1;
    router_agent(&router, now, PAIR + 1, &ready);
    request_route(1);
    assert_int_equal(answer()->agent.v, 5002);

    router_request(&router, now, PGA, PAIR, &again);
    assert_int_equal(answer()->kind, ROUTE_QUEUED);

    router_agent(&router, now, PAIR + 1, &not_ready);
    router_agent(&router, now, PAIR + 1, &ready);
    assert_int_equal(answer()->kind, ROUTE_LABEL);
    assert_int_equal(answer()->request, 2);
}

TEST(test_router__an_agent_of_another_pair_gets_the_call_and_its_pair_is_told)
{
    const struct proc_id other_side = {9};
    started();
    router.agents[1].info.pair = PAIR + 1;
    grants = (struct grants){
        .pairs_n = 2,
        .pairs = {{.pair = PAIR, .active = PGA}, {.pair = PAIR + 1, .active = other_side}}};

    request_route(1);
    assert_int_equal(answer()->kind, ROUTE_QUEUED);
    seen.sent_n = 0;
    router_agent(&router, now, PAIR + 1,
                 &(struct msg_agent_update){.agent = {5002}, .state = AGENT_STATE_READY});

    assert_int_equal(seen.sent_n, 2);
    assert_int_equal(seen.sent[0].peer.v, other_side.v);
    assert_int_equal(seen.sent[0].msg.route_answer.request, 0);
    assert_string_equal(seen.sent[0].msg.route_answer.label, "80001");
    assert_string_equal(answer()->label, "2002");
    assert_int_equal(seen.sent[0].msg.route_answer.key, answer()->key);
    assert_int_equal(seen.sent[1].peer.v, PGA.v);
    assert_int_equal(answer()->request, 1);
    assert_int_equal(answer()->agent.v, 5002);
}
