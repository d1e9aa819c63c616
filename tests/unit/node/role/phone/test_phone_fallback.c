/* phone: the fall-back to an earlier member of its CallManager group. */
#include "tests/unit/node/role/phone/phone_fixture.h"

#include "node/base/directory.h"

static void at_sub2(void)
{
    registered_at_sub1();
    down(FAKE_SUB1, 100);
    accept(FAKE_SUB2, 101, 2);
    fake_world_forget(&w);
}

TEST(test_phone_fallback__begins_only_after_fallback_watch)
{
    at_sub2();
    up(FAKE_SUB1, 1000);

    assert_true(phone_deadline(&p).us == at(4000).us);
    phone_tick(&p, &env, at(3999));
    assert_null(fake_world_next(&w));

    phone_tick(&p, &env, at(4000));
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->kind, MSG_STATION_FALLBACK);
    assert_int_equal(s->peer.v, FAKE_SUB2.v);

    m.station_fallback_answer = (struct msg_station_fallback_answer){.device = {1}, .epoch = 2};
    deliver(FAKE_SUB2, 4001, MSG_STATION_FALLBACK_ANSWER);
    phone_tick(&p, &env, at(4001));
    s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->kind, MSG_STATION_REGISTER);
    assert_int_equal(s->peer.v, FAKE_SUB1.v);
    assert_true(s->reg.fallback);
    assert_int_equal(p.station.state, STATION_REGISTERED); /* sub2 serves it until sub1 accepts */

    accept(FAKE_SUB1, 4002, 3);
    assert_int_equal(p.station.owner.v, FAKE_SUB1.v);
    assert_true(phone_deadline(&p).us == INSTANT_NEVER.us);
}

TEST(test_phone_fallback__its_registration_timeout_does_not_grow_with_the_site)
{
    registered_at_sub1();
    directory_add_phones(&topology, "10001", 4000, topology.phones[0]);

    down(FAKE_SUB1, 100);
    assert_true(phone_deadline(&p).us == at(100 + 1000 + 2 * 200).us);

    accept(FAKE_SUB2, 101, 2);
    up(FAKE_SUB1, 1000);
    phone_tick(&p, &env, at(4000));
    m.station_fallback_answer = (struct msg_station_fallback_answer){.device = {1}, .epoch = 2};
    deliver(FAKE_SUB2, 4001, MSG_STATION_FALLBACK_ANSWER);
    phone_tick(&p, &env, at(4001));
    assert_true(phone_deadline(&p).us == at(4001 + 1000).us);
}

TEST(test_phone_fallback__under_the_manual_policy_a_phone_asks_to_go_home_once_per_period)
{
    at_sub2();
    up(FAKE_SUB1, 1000);
    phone_tick(&p, &env, at(4000));

    m.station_fallback_answer =
        (struct msg_station_fallback_answer){.device = {1}, .epoch = 2, .reason = REASON_BY_HAND};
    deliver(FAKE_SUB2, 4001, MSG_STATION_FALLBACK_ANSWER);
    assert_true(phone_deadline(&p).us == at(7001).us);
}

TEST(test_phone_fallback__a_busy_refusal_is_retried_after_500_ms)
{
    at_sub2();
    topology.timers.fallback_watch = duration_ms(120000);
    up(FAKE_SUB1, 1000);
    phone_tick(&p, &env, at(121000));

    m.station_fallback_answer =
        (struct msg_station_fallback_answer){.device = {1}, .epoch = 2, .reason = REASON_BUSY};
    deliver(FAKE_SUB2, 121001, MSG_STATION_FALLBACK_ANSWER);
    assert_true(phone_deadline(&p).us == at(121501).us);
}

/* A phone at the third member skips the second one if the first is ready only a moment later. */
TEST(test_phone_fallback__skips_the_second_member_if_the_first_is_ready_soon)
{
    static const struct proc_id third = {1};
    for (unsigned late = 0; late <= 1; late++) {
        registered_at_sub1();
        topology.groups[0].members[topology.groups[0].members_n++] = third;
        down(FAKE_SUB1, 100);
        down(FAKE_SUB2, 100);
        up(third, 100);
        accept(third, 500, 2);
        up(FAKE_SUB2, 1000);
        up(FAKE_SUB1, late == 1 ? 2000 : 1100);

        fake_world_forget(&w);
        phone_tick(&p, &env, phone_deadline(&p));
        assert_int_equal(fake_world_next(&w)->kind, MSG_STATION_FALLBACK);
        assert_int_equal(p.station.target.v, late == 1 ? FAKE_SUB2.v : FAKE_SUB1.v);
    }
}

TEST(test_phone_fallback__a_throttled_request_is_retried)
{
    at_sub2();
    up(FAKE_SUB1, 1000);
    phone_tick(&p, &env, at(4000));
    fake_world_forget(&w);

    m.station_fallback_answer =
        (struct msg_station_fallback_answer){.device = {1}, .epoch = 2, .reason = REASON_THROTTLED};
    deliver(FAKE_SUB2, 4001, MSG_STATION_FALLBACK_ANSWER);
    /* The delay is one to two twelfths of fallback_watch, which is 3 s. */
    assert_true(phone_deadline(&p).us >= at(4251).us);
    assert_true(phone_deadline(&p).us <= at(4501).us);

    phone_tick(&p, &env, phone_deadline(&p));
    assert_int_equal(fake_world_next(&w)->kind, MSG_STATION_FALLBACK);
}

TEST(test_phone_fallback__a_reset_by_the_old_owner_is_ignored_during_the_move)
{
    at_sub2();
    up(FAKE_SUB1, 1000);
    phone_tick(&p, &env, at(4000));

    m.station_fallback_answer =
        (struct msg_station_fallback_answer){.device = {1}, .epoch = 2, .reason = REASON_NONE};
    deliver(FAKE_SUB2, 4001, MSG_STATION_FALLBACK_ANSWER);
    phone_tick(&p, &env, at(4001));

    m.station_reset = (struct msg_station_reset){.device = {1}, .epoch = 2};
    deliver(FAKE_SUB2, 4002, MSG_STATION_RESET);
    assert_int_equal(p.station.state, STATION_REGISTERED);

    accept(FAKE_SUB1, 4003, 3);
    assert_int_equal(p.station.owner.v, FAKE_SUB1.v);
}

TEST(test_phone_fallback__after_an_unanswered_move_the_old_owner_is_asked_at_once)
{
    at_sub2();
    up(FAKE_SUB1, 1000);
    phone_tick(&p, &env, at(4000));
    m.station_fallback_answer = (struct msg_station_fallback_answer){.device = {1}, .epoch = 2};
    deliver(FAKE_SUB2, 4001, MSG_STATION_FALLBACK_ANSWER);
    phone_tick(&p, &env, at(4001));
    fake_world_forget(&w);

    phone_tick(&p, &env, p.station.deadline);

    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->kind, MSG_STATION_KEEPALIVE);
    assert_int_equal(s->peer.v, FAKE_SUB2.v);
}

/* The phone has a call at sub2 long after sub1 has returned, and hangs up at 9 s. */
static void hung_up_away_from_home(void)
{
    at_sub2();
    call(FAKE_SUB2, 500,
         (struct msg_station_call){.call = CALL, .state = LEG_RINGING, .number = "1002"});
    p.person.by_hand = true;
    up(FAKE_SUB1, 1000);
    phone_tick(&p, &env, at(4000));
    assert_null(fake_world_next(&w));
    assert_int_equal(phone_key(&p, &env, at(9000), KEY_HANGUP, ""), REASON_NONE);
    fake_world_forget(&w);
}

TEST(test_phone_fallback__moves_300_ms_after_its_call_ends)
{
    hung_up_away_from_home();

    /* The phone asks for permission at once, so that it is no longer rung. */
    phone_tick(&p, &env, at(9000));
    assert_int_equal(fake_world_next(&w)->kind, MSG_STATION_FALLBACK);
    m.station_fallback_answer = (struct msg_station_fallback_answer){.device = {1}, .epoch = 2};
    deliver(FAKE_SUB2, 9001, MSG_STATION_FALLBACK_ANSWER);

    /* It moves later, so that observers get the call's end from sub2 before sub1 owns the phone. */
    phone_tick(&p, &env, at(9299));
    assert_null(fake_world_next(&w));
    phone_tick(&p, &env, at(9300));
    assert_int_equal(fake_world_next(&w)->kind, MSG_STATION_REGISTER);
}

TEST(test_phone_fallback__a_phone_that_dials_after_the_permission_asks_again)
{
    hung_up_away_from_home();
    phone_tick(&p, &env, at(9000));
    m.station_fallback_answer = (struct msg_station_fallback_answer){.device = {1}, .epoch = 2};
    deliver(FAKE_SUB2, 9001, MSG_STATION_FALLBACK_ANSWER);

    assert_int_equal(phone_dial(&p, &env, at(9100), "1002"), REASON_NONE);
    phone_tick(&p, &env, at(12000));

    assert_int_equal(phone_key(&p, &env, at(14000), KEY_HANGUP, ""), REASON_NONE);
    fake_world_forget(&w);
    phone_tick(&p, &env, at(14000));
    assert_int_equal(fake_world_next(&w)->kind, MSG_STATION_FALLBACK);
}

TEST(test_phone_fallback__is_cancelled_when_the_target_is_lost)
{
    at_sub2();
    up(FAKE_SUB1, 1000);
    phone_tick(&p, &env, at(4000));
    fake_world_forget(&w);

    down(FAKE_SUB1, 4001);
    assert_int_equal(p.station.state, STATION_REGISTERED);

    m.station_fallback_answer = (struct msg_station_fallback_answer){.device = {1}, .epoch = 2};
    deliver(FAKE_SUB2, 4002, MSG_STATION_FALLBACK_ANSWER);
    phone_tick(&p, &env, at(9000));
    assert_null(fake_world_next(&w));
}
