/* phone: registration, failover and calls. Fall-back is in test_phone_fallback.c. */
#include "node/base/directory.h"
#include "tests/unit/node/role/phone/phone_fixture.h"

TEST(test_phone__registers_with_the_first_member_of_its_group)
{
    setup_at(at(0));

    up(FAKE_SUB2, 1);
    assert_int_equal(w.sent_n, 0); /* the phone waits briefly for the first member */

    up(FAKE_SUB1, 5);
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->kind, MSG_STATION_REGISTER);
    assert_int_equal(s->peer.v, FAKE_SUB1.v);
    assert_true(s->reg.counter == (3u << 20) + 1);

    accept(FAKE_SUB1, 6, 1);
    assert_int_equal(p.station.state, STATION_REGISTERED);
    assert_int_equal(fake_world_events(&w, EVENT_REGISTERED), 1);
}

TEST(test_phone__its_lines_skip_zero_when_they_wrap)
{
    registered_at_sub1();

    p.lines = UINT32_MAX;

    assert_int_equal(phone_dial(&p, &env, at(10), "1002"), REASON_NONE);
    assert_int_equal(p.legs[0].line, 1);
}

TEST(test_phone__does_not_wait_for_the_first_member_for_ever)
{
    setup_at(at(0));
    up(FAKE_SUB2, 1);

    phone_tick(&p, &env, phone_deadline(&p));
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->peer.v, FAKE_SUB2.v);
}

TEST(test_phone__at_its_start_it_gives_the_first_member_a_second_to_get_a_lease)
{
    asking_sub1();

    refuse(FAKE_SUB1, 2, REASON_NO_QUORUM, 0);
    phone_tick(&p, &env, phone_deadline(&p));
    assert_int_equal(p.station.state, STATION_REGISTERING);
    assert_int_equal(p.station.asked.v, FAKE_SUB1.v);

    refuse(FAKE_SUB1, 1002, REASON_NO_QUORUM, 0);
    assert_int_equal(p.station.asked.v, FAKE_SUB2.v);
}

TEST(test_phone__at_a_late_start_it_prefers_the_first_member_to_the_first_link)
{
    setup_at(at(0));
    phone_tick(&p, &env, phone_deadline(&p));

    up(FAKE_SUB2, 550);
    up(FAKE_SUB1, 580);

    assert_int_equal(fake_world_next(&w)->peer.v, FAKE_SUB1.v);
}

TEST(test_phone__after_no_quorum_it_tries_the_next_member_then_pauses)
{
    asking_sub1();
    p.station.epoch = 1; /* it has been registered before */

    refuse(FAKE_SUB1, 2, REASON_NO_QUORUM, 0);
    (void)fake_world_next(&w);
    assert_int_equal(fake_world_next(&w)->peer.v, FAKE_SUB2.v);

    refuse(FAKE_SUB2, 3, REASON_NO_QUORUM, 0);
    assert_null(fake_world_next(&w));
    assert_int_equal(p.station.state, STATION_UNREGISTERED);
    int64_t pause = phone_deadline(&p).us - at(3).us;
    assert_true(pause >= 50000);
    assert_true(pause <= 250000);

    phone_tick(&p, &env, phone_deadline(&p));
    assert_int_equal(fake_world_next(&w)->peer.v, FAKE_SUB1.v);
}

TEST(test_phone__when_throttled_it_retries_the_same_member_after_retry_ms)
{
    asking_sub1();

    refuse(FAKE_SUB1, 2, REASON_THROTTLED, 700);
    assert_true(phone_deadline(&p).us > at(702).us);

    fake_world_forget(&w);
    phone_tick(&p, &env, phone_deadline(&p));
    assert_int_equal(fake_world_next(&w)->peer.v, FAKE_SUB1.v);
}

TEST(test_phone__when_throttled_it_tries_the_next_member_if_the_link_fails)
{
    asking_sub1();
    refuse(FAKE_SUB1, 2, REASON_THROTTLED, 9000);
    fake_world_forget(&w);

    down(FAKE_SUB1, 10);
    assert_int_equal(fake_world_next(&w)->peer.v, FAKE_SUB2.v);
}

TEST(test_phone__an_unanswered_registration_goes_to_the_next_member)
{
    asking_sub1();
    fake_world_forget(&w);

    phone_tick(&p, &env, phone_deadline(&p));
    assert_int_equal(fake_world_next(&w)->peer.v, FAKE_SUB2.v);

    /* The first member's late answer has an old counter and is ignored. */
    m.station_registered = (struct msg_station_registered){
        .device = {1}, .counter = p.station.counter - 1, .epoch = 9};
    deliver(FAKE_SUB1, 1100, MSG_STATION_REGISTERED);
    assert_int_equal(p.station.state, STATION_REGISTERING);
}

TEST(test_phone__a_registration_of_unknown_outcome_goes_to_the_next_member)
{
    for (unsigned answered = 0; answered <= 1; answered++) {
        asking_sub1();
        fake_world_forget(&w);

        if (answered == 1) {
            refuse(FAKE_SUB1, 2, REASON_ROLLED_BACK, 0);
        } else {
            down(FAKE_SUB1, 2);
        }
        assert_int_equal(fake_world_next_of(&w, MSG_STATION_REGISTER)->peer.v, FAKE_SUB2.v);
    }
}

TEST(test_phone__an_old_counter_is_advanced_by_a_large_step)
{
    asking_sub1();
    uint64_t counter = fake_world_next(&w)->reg.counter;

    refuse(FAKE_SUB1, 2, REASON_OLD_COUNTER, 0);
    assert_int_equal(fake_world_next(&w)->reg.counter, counter + 65536 + 1);
}

/* conforms: 5, 10 */
TEST(test_phone__an_idle_phone_fails_over_at_once_on_link_down)
{
    registered_at_sub1();

    down(FAKE_SUB1, 100);
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->kind, MSG_STATION_REGISTER);
    assert_int_equal(s->peer.v, FAKE_SUB2.v);
    assert_int_equal(fake_world_events(&w, EVENT_DEVICE_LOST), 1);

    accept(FAKE_SUB2, 101, 2);
    assert_int_equal(p.station.epoch, 2);
}

TEST(test_phone__an_older_epoch_is_not_accepted)
{
    registered_at_sub1();
    down(FAKE_SUB1, 100);

    p.station.epoch = 5;
    accept(FAKE_SUB2, 101, 4);
    assert_int_equal(p.station.state, STATION_REGISTERING);
    assert_int_equal(env.rejected, 1);
}

TEST(test_phone__a_call_under_an_older_epoch_is_rejected)
{
    registered_at_sub1();
    down(FAKE_SUB1, 100);
    accept(FAKE_SUB2, 101, 2);

    call(FAKE_SUB2, 102, (struct msg_station_call){.call = CALL, .state = LEG_RINGING, .epoch = 1});
    call(FAKE_SUB1, 103, (struct msg_station_call){.call = CALL, .state = LEG_RINGING, .epoch = 2});
    assert_true(phone_idle(&p));
    assert_int_equal(env.rejected, 2);
}

/* conforms: 6, 7 */
TEST(test_phone__a_phone_in_a_call_keeps_its_media_and_does_not_register)
{
    in_call_at_sub1();
    uint32_t orders = w.orders_n;

    down(FAKE_SUB1, 100);
    assert_int_equal(p.station.state, STATION_PRESERVED);
    assert_int_equal(w.orders_n, orders);

    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->kind, MSG_STATION_PRESERVED);
    assert_int_equal(s->peer.v, FAKE_SUB2.v);
    assert_true(call_id_eq(s->preserved.call, CALL));
    assert_null(fake_world_next(&w));
    assert_int_equal(fake_world_events(&w, EVENT_CALL_PRESERVED), 1);
}

/* conforms: 8 */
TEST(test_phone__a_preserved_call_refuses_every_key_but_hangup)
{
    in_call_at_sub1();
    down(FAKE_SUB1, 100);

    static const enum key keys[] = {
        KEY_HOLD,       KEY_RETRIEVE,       KEY_TRANSFER,          KEY_ANSWER,
        KEY_CONFERENCE, KEY_TRANSFER_BLIND, KEY_TRANSFER_COMPLETE, KEY_CONFERENCE_COMPLETE};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        assert_int_equal(phone_key(&p, &env, at(101), keys[i], "1003"), REASON_PRESERVED);
    }
    assert_int_equal(fake_world_events(&w, EVENT_KEY_REFUSED), sizeof keys / sizeof keys[0]);

    assert_int_equal(phone_key(&p, &env, at(102), KEY_HANGUP, ""), REASON_NONE);
    assert_true(last.preserved);
    assert_int_equal(last.reason, REASON_HUNG_UP);
}

/* conforms: 6 */
TEST(test_phone__after_the_preserved_call_it_registers)
{
    in_call_at_sub1();
    down(FAKE_SUB1, 100);
    fake_world_forget(&w);

    assert_int_equal(phone_key(&p, &env, at(200), KEY_HANGUP, ""), REASON_NONE);
    /* The phone stops its media, which is the only way the far end can detect the hang-up. */
    assert_int_equal(w.orders[w.orders_n - 1].peer.v, 0);
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->kind, MSG_STATION_REGISTER);
    assert_int_equal(s->peer.v, FAKE_SUB2.v);
    assert_int_equal(ended, 1);
}

TEST(test_phone__silence_ends_a_preserved_call)
{
    in_call_at_sub1();
    down(FAKE_SUB1, 100);

    struct media_report r = {
        .device = {1}, .call = CALL, .peer = PEER, .silent = true, .gap = duration_ms(2000)};
    assert_true(phone_media(&p, &env, at(3000), &r));
    assert_true(phone_idle(&p));
    assert_int_equal(last.reason, REASON_MEDIA_LOST);
    assert_true(last.gap_us == 2000000);
    assert_int_equal(p.station.state, STATION_REGISTERING);
}

static void in_call_with_sip_phone(void)
{
    registered_at_sub1();
    directory_make_sip(&topology, PEER, "desk");
    call(FAKE_SUB1, 10,
         (struct msg_station_call){.call = CALL, .state = LEG_RINGING, .number = "1002"});
    call(
        FAKE_SUB1, 20,
        (struct msg_station_call){
            .call = CALL, .state = LEG_CONNECTED, .peer = PEER, .media_ip = 1, .media_port = 4000});
}

TEST(test_phone__silence_of_a_sip_phone_ends_only_a_preserved_call)
{
    in_call_with_sip_phone();
    const struct media_report silent = {.device = {1}, .call = CALL, .peer = PEER, .silent = true};
    const struct media_report resumed = {
        .device = {1}, .call = CALL, .peer = PEER, .resumed = true};

    assert_true(phone_media(&p, &env, at(3000), &silent));
    assert_true(p.legs[0].silent);
    assert_true(phone_media(&p, &env, at(3100), &resumed));
    assert_false(p.legs[0].silent);
    assert_true(phone_media(&p, &env, at(5100), &silent));
    assert_false(phone_idle(&p));

    down(FAKE_SUB1, 5200);
    assert_true(phone_media(&p, &env, at(7100), &silent));
    assert_true(phone_idle(&p));
    assert_int_equal(last.reason, REASON_MEDIA_LOST);
}

TEST(test_phone__a_new_address_redirects_the_media)
{
    in_call_with_sip_phone();
    assert_int_equal(w.orders_n, 1);
    assert_int_equal(w.orders[0].at.port, 4000);

    call(
        FAKE_SUB1, 30,
        (struct msg_station_call){
            .call = CALL, .state = LEG_CONNECTED, .peer = PEER, .media_ip = 1, .media_port = 4002});
    assert_int_equal(w.orders_n, 2);
    assert_int_equal(w.orders[1].at.port, 4002);
    assert_int_equal(p.legs[0].media_open, 1);
}

TEST(test_phone__the_user_hangs_up_a_preserved_call_within_the_talk_time)
{
    in_call_at_sub1();
    down(FAKE_SUB1, 100);

    for (int i = 0; i < 3 && !phone_idle(&p); i++) {
        struct instant next = phone_deadline(&p);
        assert_true(next.us <= at(100).us + topology.traffic.talk_mean.us * 3 / 2);
        phone_tick(&p, &env, next);
    }
    assert_true(phone_idle(&p));
}

/* conforms: 9 */
TEST(test_phone__a_call_in_setup_is_dropped_on_link_down)
{
    registered_at_sub1();
    call(FAKE_SUB1, 10,
         (struct msg_station_call){.call = CALL, .state = LEG_RINGING, .number = "1002"});
    fake_world_forget(&w);

    down(FAKE_SUB1, 100);
    assert_true(phone_idle(&p));
    assert_int_equal(last.reason, REASON_DROPPED_IN_SETUP);
    assert_int_equal(fake_world_next(&w)->kind, MSG_STATION_REGISTER);
}

/* conforms: 9 */
TEST(test_phone__a_call_with_an_open_consultation_is_dropped_on_link_down)
{
    in_call_at_sub1();
    assert_int_equal(phone_key(&p, &env, at(30), KEY_TRANSFER, "1003"), REASON_NONE);

    call(FAKE_SUB1, 31,
         (struct msg_station_call){.call = CALL, .state = LEG_HOLDING, .peer = PEER});
    call(FAKE_SUB1, 32,
         (struct msg_station_call){
             .call = CALL2, .state = LEG_CONNECTED, .consult_of = CALL, .peer = {3}});
    assert_int_equal(p.legs[1].state, LEG_IDLE); /* a consultation must begin with DIALING */

    call(FAKE_SUB1, 33,
         (struct msg_station_call){.call = CALL2, .state = LEG_DIALING, .consult_of = CALL});
    call(FAKE_SUB1, 34,
         (struct msg_station_call){
             .call = CALL2, .state = LEG_CONNECTED, .consult_of = CALL, .peer = {3}});
    assert_int_equal(p.legs[1].state, LEG_CONNECTED);

    down(FAKE_SUB1, 100);
    assert_true(phone_idle(&p));
    assert_int_equal(ended, 2);
    assert_int_equal(p.station.state, STATION_REGISTERING);
}

TEST(test_phone__a_consultation_that_outlives_its_first_call_is_preserved)
{
    in_call_at_sub1();
    call(FAKE_SUB1, 31,
         (struct msg_station_call){.call = CALL, .state = LEG_HOLDING, .peer = PEER});
    call(FAKE_SUB1, 33,
         (struct msg_station_call){.call = CALL2, .state = LEG_DIALING, .consult_of = CALL});
    call(FAKE_SUB1, 34, (struct msg_station_call){.call = CALL, .state = LEG_ENDED});
    call(FAKE_SUB1, 35,
         (struct msg_station_call){.call = CALL2, .state = LEG_CONNECTED, .peer = {3}});

    down(FAKE_SUB1, 100);
    assert_true(p.legs[1].preserved);
    assert_int_equal(ended, 1);
}

TEST(test_phone__a_transfer_moves_the_leg_to_the_new_call)
{
    in_call_at_sub1();

    call(FAKE_SUB1, 40,
         (struct msg_station_call){
             .call = CALL2, .state = LEG_CONNECTED, .consult_of = CALL, .peer = {5}});

    assert_true(call_id_eq(p.legs[0].call, CALL2));
    assert_int_equal(p.legs[0].peer.v, 5);
    assert_int_equal(p.legs[1].state, LEG_IDLE);
    assert_true(p.legs[0].transferred);
    assert_int_equal(ended, 0);

    /* The event names the old call too, so that a replay can follow the leg. */
    const struct event *traced = &w.events[w.events_n - 1];
    assert_int_equal(traced->kind, EVENT_CALL_STATE);
    assert_int_equal(traced->call.v, CALL2.v);
    assert_int_equal(traced->value2, CALL.v);
}

/* conforms: 3 */
TEST(test_phone__fails_over_through_a_group_of_three_in_order)
{
    const struct proc_id third = {1};
    setup_at(at(0));
    topology.groups[0] =
        (struct topology_group){.members_n = 3, .members = {FAKE_SUB1, FAKE_SUB2, third}};

    up(third, 1);
    up(FAKE_SUB2, 1);
    up(FAKE_SUB1, 1);
    assert_int_equal(fake_world_next_of(&w, MSG_STATION_REGISTER)->peer.v, FAKE_SUB1.v);
    accept(FAKE_SUB1, 2, 1);

    down(FAKE_SUB1, 100);
    assert_int_equal(fake_world_next_of(&w, MSG_STATION_REGISTER)->peer.v, FAKE_SUB2.v);
    accept(FAKE_SUB2, 101, 2);

    down(FAKE_SUB2, 200);
    assert_int_equal(fake_world_next_of(&w, MSG_STATION_REGISTER)->peer.v, third.v);
    accept(third, 201, 3);
    assert_int_equal(p.station.state, STATION_REGISTERED);
}

/* conforms: 10 */
TEST(test_phone__unanswered_keepalives_cause_a_failover)
{
    registered_at_sub1();

    for (int i = 0; i < 3; i++) {
        phone_keepalive(&p, &env, at(1000 * (i + 1)), false, false);
        assert_int_equal(p.station.state, STATION_REGISTERED);
    }

    phone_keepalive(&p, &env, at(4000), false, false);
    assert_int_equal(p.station.state, STATION_REGISTERING);
    /* The silent owner's link is still up, but the phone registers with the next member. */
    assert_int_equal(fake_world_next_of(&w, MSG_STATION_REGISTER)->peer.v, FAKE_SUB2.v);
}

TEST(test_phone__a_standby_keepalive_goes_to_the_first_other_live_member)
{
    const struct proc_id third = {1};
    registered_at_sub1();
    topology.groups[0].members[topology.groups[0].members_n++] = third;
    up(third, 10);

    phone_keepalive(&p, &env, at(1000), true, false);
    assert_int_equal(fake_world_next(&w)->peer.v, FAKE_SUB2.v);

    down(FAKE_SUB2, 1500);
    fake_world_forget(&w);
    phone_keepalive(&p, &env, at(2000), true, false);
    assert_int_equal(fake_world_next(&w)->peer.v, third.v);
}

TEST(test_phone__a_stalled_process_counts_no_missed_keepalives)
{
    registered_at_sub1();

    for (int i = 0; i < 10; i++) {
        phone_keepalive(&p, &env, at(1000 * (i + 1)), false, true);
    }
    assert_int_equal(p.station.state, STATION_REGISTERED);
}

TEST(test_phone__a_reset_takes_effect_only_under_the_current_epoch)
{
    registered_at_sub1();

    m.station_reset = (struct msg_station_reset){.device = {1}, .epoch = 7};
    deliver(FAKE_SUB1, 50, MSG_STATION_RESET);
    assert_int_equal(p.station.state, STATION_REGISTERED);

    m.station_reset.epoch = 1;
    deliver(FAKE_SUB1, 51, MSG_STATION_RESET);
    assert_int_equal(p.station.state, STATION_REGISTERING);
}

TEST(test_phone__a_user_who_dials_forgets_a_call_that_stopped_ringing)
{
    registered_at_sub1();
    assert_int_equal(phone_dial(&p, &env, at(10), "1002"), REASON_NONE);

    call(FAKE_SUB1, 11, (struct msg_station_call){.call = CALL, .state = LEG_RINGING});
    assert_int_not_equal(p.person.answer_at.us, INSTANT_NEVER.us);

    call(FAKE_SUB1, 12, (struct msg_station_call){.call = CALL, .state = LEG_ENDED});
    assert_int_equal(p.person.answer_at.us, INSTANT_NEVER.us);
}

TEST(test_phone__the_user_dials_talks_and_hangs_up_unprompted)
{
    registered_at_sub1();

    assert_int_equal(phone_dial(&p, &env, at(10), "1002"), REASON_NONE);
    assert_int_equal(phone_dial(&p, &env, at(10), "1003"), REASON_BUSY);
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->kind, MSG_STATION_DIAL);

    uint32_t line = s->dial.line;
    call(FAKE_SUB1, 11,
         (struct msg_station_call){.call = CALL, .line = line, .state = LEG_DIALING});
    call(FAKE_SUB1, 12,
         (struct msg_station_call){.call = CALL, .line = line, .state = LEG_RINGBACK});
    call(FAKE_SUB1, 900,
         (struct msg_station_call){
             .call = CALL, .line = line, .state = LEG_CONNECTED, .peer = PEER});

    phone_tick(&p, &env, phone_deadline(&p));
    assert_true(phone_idle(&p));
    assert_int_equal(fake_world_next_of(&w, MSG_STATION_KEY)->key.key, KEY_HANGUP);

    assert_false(last.incoming);
    assert_string_equal(last.to, "1002");
    assert_string_equal(last.from, "1001");
    assert_true(last.answer.us == at(900).us);
}

TEST(test_phone__a_user_hangs_up_after_a_sip_caller_has_transferred_the_call)
{
    registered_at_sub1();
    struct msg_station_call c = {.call = CALL, .state = LEG_RINGING};
    call(FAKE_SUB1, 10, c);

    c.state = LEG_CONNECTED;
    c.peer = PEER;
    call(FAKE_SUB1, 11, c);
    p.legs[0].sip_peer = true;
    c.state = LEG_HELD;
    call(FAKE_SUB1, 11, c);
    assert_true(person_deadline(&p.person).us == INT64_MAX);

    call(FAKE_SUB1, 12, (struct msg_station_call){.call = CALL, .state = LEG_RINGBACK});
    assert_int_equal(p.legs[0].state, LEG_RINGBACK);

    /* The new party was called too, and waits for the other one to hang up. */
    call(FAKE_SUB1, 12,
         (struct msg_station_call){.call = CALL, .state = LEG_CONNECTED, .peer = {PEER.v + 1}});
    assert_true(person_deadline(&p.person).us != INT64_MAX);
    phone_tick(&p, &env, person_deadline(&p.person));
    assert_int_equal(fake_world_next_of(&w, MSG_STATION_KEY)->key.key, KEY_HANGUP);
}

TEST(test_phone__a_hang_up_before_the_call_id_is_sent_when_the_id_arrives)
{
    registered_at_sub1();
    assert_int_equal(phone_dial(&p, &env, at(10), "1002"), REASON_NONE);
    assert_int_equal(phone_key(&p, &env, at(11), KEY_HANGUP, ""), REASON_NONE);
    fake_world_forget(&w);

    call(FAKE_SUB1, 12, (struct msg_station_call){.call = CALL, .line = 1, .state = LEG_DIALING});
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->key.key, KEY_HANGUP);
    assert_true(call_id_eq(s->key.call, CALL));
    assert_int_equal(ended, 0);
}

TEST(test_phone__an_unknown_call_is_hung_up)
{
    /* The phone hangs up, but its HANGUP is lost with the CallManager that owned the call. */
    in_call_at_sub1();
    assert_int_equal(phone_key(&p, &env, at(30), KEY_HANGUP, ""), REASON_NONE);
    fake_world_forget(&w);

    call(FAKE_SUB1, 40,
         (struct msg_station_call){
             .call = CALL, .state = LEG_CONNECTED, .reason = REASON_PRESERVED, .peer = PEER});
    const struct fake_sent *s = fake_world_next(&w);
    assert_non_null(s);
    assert_int_equal(s->key.key, KEY_HANGUP);
    assert_true(call_id_eq(s->key.call, CALL));
    assert_true(phone_idle(&p));

    fake_world_forget(&w);
    call(FAKE_SUB1, 50,
         (struct msg_station_call){.call = CALL, .state = LEG_ENDED, .reason = REASON_HUNG_UP});
    assert_null(fake_world_next(&w));
    assert_int_equal(ended, 1);
}

TEST(test_phone__a_transfer_that_crosses_the_hang_up_begins_no_leg)
{
    in_call_at_sub1();
    assert_int_equal(phone_key(&p, &env, at(30), KEY_HANGUP, ""), REASON_NONE);

    /* The other party has made a blind transfer before the HANGUP arrived. */
    call(FAKE_SUB1, 31, (struct msg_station_call){.call = CALL, .state = LEG_RINGBACK});
    assert_true(phone_idle(&p));

    call(FAKE_SUB1, 32,
         (struct msg_station_call){.call = CALL, .state = LEG_ENDED, .reason = REASON_HUNG_UP});
    assert_int_equal(ended, 1);
}

TEST(test_phone__time_on_hold_is_counted)
{
    in_call_at_sub1();

    call(FAKE_SUB1, 100,
         (struct msg_station_call){.call = CALL, .state = LEG_HOLDING, .peer = PEER});
    call(FAKE_SUB1, 350,
         (struct msg_station_call){.call = CALL, .state = LEG_CONNECTED, .peer = PEER});
    call(FAKE_SUB1, 400,
         (struct msg_station_call){.call = CALL, .state = LEG_ENDED, .reason = REASON_HUNG_UP});

    assert_true(last.held_us == 250000);
    assert_int_equal(last.reason, REASON_HUNG_UP);
    assert_int_equal(w.orders_n, 2); /* one start and one stop: hold does not change the media */
}

TEST(test_phone__each_unanswered_round_doubles_the_timeout_up_to_a_limit)
{
    static const int64_t waits_ms[] = {2000, 4000, 8000, 8000};
    asking_sub1();

    for (size_t i = 0; i < sizeof waits_ms / sizeof waits_ms[0]; i++) {
        phone_tick(&p, &env, phone_deadline(&p)); /* sub1 is silent */
        phone_tick(&p, &env, phone_deadline(&p)); /* so is sub2 */

        const struct instant asked = phone_deadline(&p);
        phone_tick(&p, &env, asked);
        assert_int_equal(p.station.asked.v, FAKE_SUB1.v);
        assert_int_equal(duration_to_ms(instant_since(phone_deadline(&p), asked)), waits_ms[i]);
    }

    /* The next loss begins with the short timeout again. */
    accept(FAKE_SUB1, 35000, 1);
    down(FAKE_SUB1, 40000);
    assert_int_equal(phone_deadline(&p).us, at(41000).us);
}
