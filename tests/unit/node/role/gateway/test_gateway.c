#include "node/role/gateway/gateway.h"

#include "node/base/ingress.h"
#include "tests/unit/support/fake_world.h"
#include "tests/unit/unit.h"

#include <string.h>

#define GATEWAY ((struct device_id){11})
#define PEER    ((struct device_id){2})
#define N       4

static struct topology topology;
static struct fake_world w;
static struct station_env env;
static struct gateway g;
static struct gateway_channel channels[N];
static struct msg m;
static struct leg_entry last;
static uint32_t ended;

static void on_ended(void *, const struct leg_entry *record)
{
    last = *record;
    ended++;
}

static struct instant at(int64_t ms)
{
    return (struct instant){ms * 1000};
}

static void link(struct proc_id node, int64_t ms, bool up)
{
    station_env_link(&env, at(ms), node, up);
    if (up) {
        gateway_link_up(&g, &env, at(ms), node);
    } else {
        gateway_link_down(&g, &env, at(ms), node);
    }
}

static void deliver(struct proc_id from, int64_t ms, enum msg_kind kind)
{
    m.kind = kind;
    gateway_message(&g, &env, at(ms), from, &m);
}

static void accept(struct proc_id from, int64_t ms, uint32_t epoch)
{
    m.station_registered = (struct msg_station_registered){
        .device = GATEWAY, .counter = g.station.counter, .epoch = epoch};
    deliver(from, ms, MSG_STATION_REGISTERED);
}

static void call(struct proc_id from, int64_t ms, uint32_t line, enum leg state, enum reason reason)
{
    m.station_call = (struct msg_station_call){.device = GATEWAY,
                                               .epoch = g.station.epoch,
                                               .call = {100 + line},
                                               .line = line,
                                               .state = state,
                                               .reason = reason};
    if (state == LEG_CONNECTED) {
        m.station_call.peer = PEER;
    }
    deliver(from, ms, MSG_STATION_CALL);
}

static void setup(void)
{
    fake_world_topology(&topology, 10, 0);
    fake_world_init(&w);
    station_env_init(&env, &topology, &w.world, (struct incarnation){1});
    env.ended = on_ended;
    ended = 0;

    gateway_init(&g, &env, GATEWAY, channels, N);
    gateway_start(&g, &env, at(0));
    link(FAKE_SUB1, 1, true);
    link(FAKE_SUB2, 1, true);
    accept(FAKE_SUB1, 2, 1);
    fake_world_forget(&w);
}

static void talking(void)
{
    setup();
    assert_int_equal(gateway_call(&g, &env, at(10), "80001", "4911"), REASON_NONE);
    call(FAKE_SUB1, 11, 1, LEG_DIALING, REASON_NONE);
    call(FAKE_SUB1, 12, 1, LEG_QUEUED, REASON_NONE);
    call(FAKE_SUB1, 20, 1, LEG_CONNECTED, REASON_NONE);
    fake_world_forget(&w);
}

TEST(test_gateway__has_as_many_calls_as_channels)
{
    setup();

    for (int i = 0; i < N; i++) {
        assert_true(gateway_can_call(&g, &env));
        assert_int_equal(gateway_call(&g, &env, at(10), "80001", "4911"), REASON_NONE);
    }

    assert_false(gateway_can_call(&g, &env));
    assert_int_equal(gateway_call(&g, &env, at(10), "80001", "4911"), REASON_FULL);
}

TEST(test_gateway__a_caller_hangs_up_after_waiting_too_long)
{
    setup();
    assert_int_equal(gateway_call(&g, &env, at(10), "80001", "4911"), REASON_NONE);
    call(FAKE_SUB1, 11, 1, LEG_QUEUED, REASON_NONE);
    fake_world_forget(&w);

    gateway_tick(&g, &env, gateway_deadline(&g));
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->key.key, KEY_HANGUP);
    assert_int_equal(last.reason, REASON_ABANDONED);
    assert_int_equal(last.line, 1);
    assert_string_equal(last.from, "4911");
    assert_true(last.answer.us == INSTANT_NEVER.us);
}

/* conforms: 14 */
TEST(test_gateway__after_a_loss_it_registers_at_once_and_preserves_its_calls)
{
    talking();
    assert_int_equal(gateway_call(&g, &env, at(30), "80001", "4912"), REASON_NONE);
    fake_world_forget(&w);
    uint32_t orders = w.orders_n;

    link(FAKE_SUB1, 100, false);
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->kind, MSG_STATION_REGISTER);
    assert_int_equal(s->peer.v, FAKE_SUB2.v);
    assert_int_equal(w.orders_n, orders);
    assert_true(channels[0].leg.preserved);
    assert_int_equal(channels[1].leg.state, LEG_IDLE); /* the call in setup was dropped */

    accept(FAKE_SUB2, 101, 2);
    assert_true(gateway_can_call(&g, &env)); /* it takes new calls beside the preserved one */
    assert_int_equal(channels[0].leg.state, LEG_CONNECTED);
}

TEST(test_gateway__a_preserved_channel_ends_without_sending_hangup)
{
    talking();
    link(FAKE_SUB1, 100, false);
    accept(FAKE_SUB2, 101, 2);
    fake_world_forget(&w);

    assert_true(gateway_deadline(&g).us <= at(100).us + topology.traffic.talk_mean.us * 3 / 2);
    gateway_tick(&g, &env, gateway_deadline(&g));
    const struct fake_sent *s;
    while ((s = fake_world_next(&w)) != NULL) {
        assert_int_not_equal(s->kind, MSG_STATION_KEY);
    }

    struct media_report r = {.device = GATEWAY, .call = {101}, .peer = PEER, .silent = true};
    if (ended == 0) {
        assert_true(gateway_media(&g, &env, at(9000), &r));
    }
    assert_int_equal(ended, 1);
    assert_true(last.preserved);
}

TEST(test_gateway__it_hangs_up_a_call_that_its_own_callmanager_preserved)
{
    talking();
    call(FAKE_SUB1, 100, 1, LEG_CONNECTED, REASON_PRESERVED);
    assert_true(channels[0].leg.preserved);

    gateway_tick(&g, &env, channels[0].hangup_at);
    const struct fake_sent *s = fake_world_next_of(&w, MSG_STATION_KEY);
    assert_non_null(s);
    assert_int_equal(s->key.key, KEY_HANGUP);
    assert_int_equal(s->peer.v, FAKE_SUB1.v);
}

TEST(test_gateway__silence_ends_a_channel)
{
    talking();

    struct media_report r = {.device = GATEWAY, .call = {101}, .peer = PEER, .silent = true};
    assert_true(gateway_media(&g, &env, at(3000), &r));
    assert_int_equal(last.reason, REASON_MEDIA_LOST);
    assert_int_equal(fake_world_next(&w)->key.key, KEY_HANGUP);
}

static void at_sub2_talking(void)
{
    setup();
    link(FAKE_SUB1, 100, false);
    accept(FAKE_SUB2, 101, 2);
    assert_int_equal(gateway_call(&g, &env, at(110), "80001", "4911"), REASON_NONE);
    call(FAKE_SUB2, 111, 1, LEG_CONNECTED, REASON_NONE);
    link(FAKE_SUB1, 1000, true);
    fake_world_forget(&w);
}

TEST(test_gateway__drains_before_it_falls_back)
{
    at_sub2_talking();

    call(FAKE_SUB2, 3000, 1, LEG_ENDED, REASON_HUNG_UP);
    gateway_tick(&g, &env, at(4000));
    assert_int_equal(fake_world_next_of(&w, MSG_STATION_FALLBACK)->peer.v, FAKE_SUB2.v);

    assert_int_equal(gateway_call(&g, &env, at(4000), "80001", "4911"), REASON_NONE);
    call(FAKE_SUB2, 4001, 2, LEG_CONNECTED, REASON_NONE);
    m.station_fallback_answer = (struct msg_station_fallback_answer){.device = GATEWAY, .epoch = 2};
    deliver(FAKE_SUB2, 4002, MSG_STATION_FALLBACK_ANSWER);
    fake_world_forget(&w);
    gateway_tick(&g, &env, at(4002));
    assert_null(fake_world_next(&w)); /* one call is still up */
    assert_false(gateway_can_call(&g, &env));
    assert_int_equal(gateway_call(&g, &env, at(4003), "80001", "4911"), REASON_BUSY);

    call(FAKE_SUB2, 5000, 2, LEG_ENDED, REASON_HUNG_UP);
    gateway_tick(&g, &env, gateway_deadline(&g));
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->kind, MSG_STATION_REGISTER);
    assert_int_equal(s->peer.v, FAKE_SUB1.v);

    accept(FAKE_SUB1, 5001, 3);
    assert_true(gateway_can_call(&g, &env));
    assert_int_equal(fake_world_events(&w, EVENT_DRAIN), 1);
    assert_int_equal(fake_world_events(&w, EVENT_FALLBACK), 1);
    assert_int_equal(fake_world_events(&w, EVENT_FALLBACK_ENDED), 0);
}

TEST(test_gateway__has_drained_when_its_last_call_is_preserved)
{
    at_sub2_talking();
    gateway_tick(&g, &env, at(4000));
    m.station_fallback_answer = (struct msg_station_fallback_answer){.device = GATEWAY, .epoch = 2};
    deliver(FAKE_SUB2, 4002, MSG_STATION_FALLBACK_ANSWER);
    gateway_tick(&g, &env, at(4002));
    assert_int_equal(fake_world_events(&w, EVENT_FALLBACK), 0);

    call(FAKE_SUB2, 4003, 1, LEG_CONNECTED, REASON_PRESERVED);
    gateway_tick(&g, &env, at(4400));
    assert_int_equal(fake_world_events(&w, EVENT_FALLBACK), 1);
    assert_true(channels[0].leg.preserved);
}

TEST(test_gateway__losing_the_target_cancels_the_fall_back)
{
    at_sub2_talking();

    gateway_tick(&g, &env, at(4000));
    m.station_fallback_answer = (struct msg_station_fallback_answer){.device = GATEWAY, .epoch = 2};
    deliver(FAKE_SUB2, 4002, MSG_STATION_FALLBACK_ANSWER);
    assert_int_equal(fake_world_events(&w, EVENT_DRAIN), 1);

    env.up[FAKE_SUB1.v] = false;
    gateway_link_down(&g, &env, at(4003), FAKE_SUB1);
    assert_int_equal(fake_world_events(&w, EVENT_FALLBACK_ENDED), 1);
    assert_true(gateway_can_call(&g, &env));
}

TEST(test_gateway__asks_to_fall_back_while_it_has_calls)
{
    at_sub2_talking();

    gateway_tick(&g, &env, at(4000));
    assert_non_null(fake_world_next_of(&w, MSG_STATION_FALLBACK));
}

TEST(test_gateway__an_unknown_call_is_hung_up)
{
    setup();

    call(FAKE_SUB1, 50, 9, LEG_RINGBACK, REASON_NONE);
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->key.key, KEY_HANGUP);
}

TEST(test_gateway__a_lost_gateway_drops_its_calls_and_registers_when_it_is_back)
{
    talking();
    const uint64_t counter = g.station.counter;

    gateway_set_lost(&g, &env, at(30), INGRESS_GATEWAY);
    link(FAKE_SUB1, 31, false);
    link(FAKE_SUB1, 32, true);
    assert_int_equal(ended, 1);
    assert_int_equal(last.reason, REASON_OUT_OF_SERVICE);
    assert_null(fake_world_next(&w));
    assert_int_equal(gateway_deadline(&g).us, INSTANT_NEVER.us);

    gateway_set_lost(&g, &env, at(40), 0);
    const struct fake_sent *sent = fake_world_next_of(&w, MSG_STATION_REGISTER);
    assert_non_null(sent);
    assert_true(sent->reg.counter > counter);
    accept(FAKE_SUB1, 41, 2);
    assert_true(gateway_can_call(&g, &env));
}
