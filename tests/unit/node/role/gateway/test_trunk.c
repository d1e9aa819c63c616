#include "node/role/gateway/gateway.h"

#include "node/base/ingress.h"
#include "tests/unit/support/fake_world.h"
#include "tests/unit/unit.h"

#define TRUNK ((struct device_id){11})
#define N     4

static struct topology topology;
static struct fake_world w;
static struct station_env env;
static struct gateway g;
static struct gateway_channel channels[N];
static struct msg m;
static struct instant now;

static void on_ended(void *, const struct leg_entry *)
{
}

static void link(struct proc_id node, bool up)
{
    station_env_link(&env, now, node, up);
    if (up) {
        gateway_link_up(&g, &env, now, node);
    } else {
        gateway_link_down(&g, &env, now, node);
    }
}

static void setup(uint32_t servers)
{
    fake_world_topology(&topology, 10, 0);
    topology.gateways[0].trunk = true;
    topology.gateways[0].cvp_n = servers;
    topology.traffic.patience = duration_ms(60000);
    fake_world_init(&w);
    station_env_init(&env, &topology, &w.world, (struct incarnation){1});
    env.ended = on_ended;

    gateway_init(&g, &env, TRUNK, channels, N);
    gateway_start(&g, &env, now);
    link(FAKE_SUB1, true);
    link(FAKE_SUB2, true);
}

static void pass(int64_t ms)
{
    const struct instant until = instant_add(now, duration_ms(ms));
    while (instant_reached(until, gateway_deadline(&g))) {
        now = gateway_deadline(&g);
        gateway_tick(&g, &env, now);
    }
    now = until;
}

static void caller(void)
{
    assert_int_equal(gateway_call(&g, &env, now, "80001", "4911"), REASON_NONE);
}

/* Returns the line of the next call, which must have gone to `node`. */
static uint32_t dialled_at(struct proc_id node)
{
    pass(0);
    const struct fake_sent *sent = fake_world_next_of(&w, MSG_STATION_DIAL);
    assert_non_null(sent);
    assert_int_equal(sent->peer.v, node.v);
    assert_string_equal(sent->dial.number, "80001");
    assert_string_equal(sent->dial.ani, "4911");
    return sent->dial.line;
}

static void no_dial(void)
{
    pass(0);
    assert_null(fake_world_next_of(&w, MSG_STATION_DIAL));
}

static void tell(struct proc_id node, struct msg_station_call call)
{
    m.kind = MSG_STATION_CALL;
    m.station_call = call;
    gateway_message(&g, &env, now, node, &m);
}

static void show(struct proc_id node, uint32_t line, enum leg state, enum reason reason)
{
    tell(node, (struct msg_station_call){.call = {100 + line},
                                         .line = line,
                                         .state = state,
                                         .reason = reason,
                                         .peer = {state == LEG_CONNECTED ? 2 : 0}});
}

/* On sub1, channel 0 talks and channel 1 waits. */
static void talking_and_waiting(uint32_t servers)
{
    setup(servers);
    caller();
    show(FAKE_SUB1, dialled_at(FAKE_SUB1), LEG_CONNECTED, REASON_NONE);
    caller();
    show(FAKE_SUB1, dialled_at(FAKE_SUB1), LEG_QUEUED, REASON_NONE);
}

TEST(test_trunk__a_call_goes_to_the_first_member_that_answers)
{
    talking_and_waiting(0);
    assert_int_equal(fake_world_events(&w, EVENT_REGISTER_SENT), 0);

    link(FAKE_SUB1, false);
    no_dial();
    assert_true(channels[0].leg.preserved);
    assert_int_equal(channels[1].leg.state, LEG_IDLE);
    caller();
    show(FAKE_SUB2, dialled_at(FAKE_SUB2), LEG_QUEUED, REASON_NONE);

    link(FAKE_SUB1, true);
    caller();
    (void)dialled_at(FAKE_SUB1);
    assert_int_equal(channels[1].leg.state, LEG_QUEUED);

    link(FAKE_SUB1, false);
    link(FAKE_SUB2, false);
    assert_false(gateway_can_call(&g, &env));
}

TEST(test_trunk__a_refused_call_tries_each_member_once)
{
    setup(0);
    caller();

    struct msg_station_call refusal = {.state = LEG_ENDED, .reason = REASON_NO_QUORUM};
    refusal.line = dialled_at(FAKE_SUB1);
    tell(FAKE_SUB1, refusal);
    refusal.line = dialled_at(FAKE_SUB2);
    tell(FAKE_SUB2, refusal);

    no_dial();
    assert_int_equal(gateway_deadline(&g).us, INSTANT_NEVER.us);
}

TEST(test_trunk__a_silent_member_is_avoided_until_it_answers)
{
    talking_and_waiting(0);
    caller();
    const uint32_t unanswered = dialled_at(FAKE_SUB1);
    pass(999);
    no_dial();

    pass(1);
    show(FAKE_SUB2, dialled_at(FAKE_SUB2), LEG_QUEUED, REASON_NONE);
    assert_false(channels[0].leg.preserved);
    assert_int_equal(channels[1].leg.state, LEG_QUEUED);
    caller();
    show(FAKE_SUB2, dialled_at(FAKE_SUB2), LEG_ENDED, REASON_NO_AGENT);

    /* The node wakes, and takes the call that went elsewhere. */
    show(FAKE_SUB1, unanswered, LEG_DIALING, REASON_NONE);
    const struct fake_sent *key = fake_world_next_of(&w, MSG_STATION_KEY);
    assert_non_null(key);
    assert_int_equal(key->peer.v, FAKE_SUB1.v);
    assert_int_equal(key->key.key, KEY_HANGUP);

    m.kind = MSG_STATION_KEEPALIVE_ACK;
    gateway_message(&g, &env, now, FAKE_SUB1, &m);
    caller();
    (void)dialled_at(FAKE_SUB1);
}

TEST(test_trunk__missed_keepalives_give_up_the_calls_of_that_node)
{
    talking_and_waiting(0);
    for (uint32_t i = 0; i < topology.timers.phone_misses; i++) {
        gateway_keepalive(&g, &env, now, false, false);
    }
    assert_false(channels[0].leg.preserved);

    gateway_keepalive(&g, &env, now, false, false);
    assert_true(channels[0].leg.preserved);
    assert_non_null(fake_world_next_of(&w, MSG_STATION_UNREGISTER));
}

TEST(test_trunk__cvp_keeps_a_waiting_caller_when_the_node_is_lost)
{
    talking_and_waiting(1);
    const struct instant gives_up = channels[1].hangup_at;

    link(FAKE_SUB1, false);
    (void)dialled_at(FAKE_SUB2);
    no_dial();
    assert_true(channels[0].leg.preserved);
    assert_int_equal(channels[1].hangup_at.us, gives_up.us);
    assert_int_equal(fake_world_events(&w, EVENT_CALLER_KEPT), 1);
}

TEST(test_trunk__cvp_dials_again_after_a_pause_until_the_caller_gives_up)
{
    setup(1);
    caller();
    show(FAKE_SUB1, dialled_at(FAKE_SUB1), LEG_QUEUED, REASON_NONE);
    show(FAKE_SUB1, 1, LEG_ENDED, REASON_NO_CONTROLLER);
    pass(999);
    no_dial();
    pass(1);
    (void)dialled_at(FAKE_SUB2);

    link(FAKE_SUB1, false);
    link(FAKE_SUB2, false);
    pass(20000);
    assert_true(channels[0].kept);
    pass(90000);
    assert_false(channels[0].kept);
    assert_int_equal(gateway_deadline(&g).us, INSTANT_NEVER.us);
}

TEST(test_trunk__a_lost_cvp_server_leaves_talks_up_and_hands_over_waiting_callers)
{
    talking_and_waiting(2);

    gateway_set_lost(&g, &env, now, INGRESS_CVP(1));
    assert_non_null(fake_world_next_of(&w, MSG_STATION_PRESERVED));
    show(FAKE_SUB1, dialled_at(FAKE_SUB1), LEG_QUEUED, REASON_NONE);
    assert_false(channels[0].leg.preserved);

    gateway_set_lost(&g, &env, now, INGRESS_CVP(0) | INGRESS_CVP(1));
    no_dial();
    assert_true(channels[0].leg.preserved);
    assert_int_equal(channels[0].leg.state, LEG_CONNECTED);
    assert_int_equal(channels[1].leg.state, LEG_IDLE);
    assert_false(gateway_can_call(&g, &env));

    gateway_set_lost(&g, &env, now, INGRESS_CVP(0));
    assert_true(gateway_can_call(&g, &env));
}

TEST(test_trunk__a_lost_trunk_drops_its_calls_and_says_so_only_when_it_is_back)
{
    talking_and_waiting(1);

    gateway_set_lost(&g, &env, now, INGRESS_GATEWAY);
    gateway_keepalive(&g, &env, now, true, false);
    show(FAKE_SUB1, 2, LEG_RINGBACK, REASON_NONE);
    pass(5000);
    assert_int_equal(fake_world_events(&w, EVENT_CALL_END), 2);
    assert_null(fake_world_next(&w));
    assert_false(gateway_can_call(&g, &env));

    gateway_set_lost(&g, &env, now, 0);
    assert_non_null(fake_world_next_of(&w, MSG_STATION_UNREGISTER));
    assert_true(gateway_can_call(&g, &env));
}

TEST(test_trunk__a_slow_member_gets_more_time_until_it_is_quick_again)
{
    setup(0);
    caller();
    (void)dialled_at(FAKE_SUB1);
    pass(1000);
    show(FAKE_SUB2, dialled_at(FAKE_SUB2), LEG_QUEUED, REASON_NONE);
    m.kind = MSG_STATION_KEEPALIVE_ACK;
    gateway_message(&g, &env, now, FAKE_SUB1, &m);

    caller();
    const uint32_t slow = dialled_at(FAKE_SUB1);
    pass(1500);
    no_dial();
    show(FAKE_SUB1, slow, LEG_QUEUED, REASON_NONE);
    assert_int_equal(channels[1].leg.state, LEG_QUEUED);

    caller();
    show(FAKE_SUB1, dialled_at(FAKE_SUB1), LEG_QUEUED, REASON_NONE);
    caller();
    (void)dialled_at(FAKE_SUB1);
    pass(1000);
    (void)dialled_at(FAKE_SUB2);
}
