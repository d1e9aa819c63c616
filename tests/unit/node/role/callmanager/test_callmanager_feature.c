/* feature: hold in calls of two and three parties, combined with hang-ups, transfers and
 * conferences. Most tests run both on one node and across three. */
#include "tests/unit/support/callmanager_fixture.h"

/* Phones 1, 2, 3; node i serves phone i if `spread`, else node 1 serves all. */
static struct cluster *phones(bool spread)
{
    struct cluster *c = cluster_new();
    for (uint16_t n = 1; n <= 3; n++) {
        put(c, spread ? n : 1, n);
    }
    watch(c, 1);
    return c;
}

static struct call_id conference(struct cluster *c)
{
    struct call_id first = talk(c, 1, 2);
    assert_int_equal(press(c, 2, first, KEY_CONFERENCE, "1003"), REASON_NONE);
    struct call_id second = call_of(c, 3);
    assert_int_equal(press(c, 3, second, KEY_ANSWER, ""), REASON_NONE);
    assert_int_equal(press(c, 2, second, KEY_CONFERENCE_COMPLETE, ""), REASON_NONE);
    return first;
}

/* How many CTI events of this kind were published for the device. */
static uint32_t count_events(const struct cluster *c, uint32_t device, enum device_event kind)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->log_n; i++) {
        const struct msg *m = &c->log[i].msg;
        n += m->kind == MSG_SDL_EVENT && m->sdl_event.event.device.v == device &&
             m->sdl_event.event.kind == (uint32_t)kind;
    }
    return n;
}

TEST(test_callmanager_feature__a_holder_stays_holding_when_another_party_leaves)
{
    for (int spread = 0; spread <= 1; spread++) {
        /* Try every combination of one party that holds and another that hangs up. */
        for (uint32_t holder = 1; holder <= 3; holder++) {
            for (uint32_t leaver = 1; leaver <= 3; leaver++) {
                if (leaver == holder) {
                    continue;
                }
                uint32_t other = 6 - holder - leaver;
                struct cluster *c = phones(spread != 0);
                struct call_id call = conference(c);

                assert_int_equal(press(c, holder, call, KEY_HOLD, ""), REASON_NONE);
                assert_int_equal(c->legs[other].state, LEG_CONNECTED);

                assert_int_equal(press(c, leaver, call, KEY_HANGUP, ""), REASON_NONE);
                check_leg(c, leaver, LEG_ENDED, REASON_HUNG_UP, 0);
                check_leg(c, holder, LEG_HOLDING, REASON_NONE, other);
                check_leg(c, other, LEG_HELD, REASON_NONE, holder);
                assert_int_equal(c->legs[holder].peer2.v + c->legs[other].peer2.v, 0);
                assert_int_equal(count_events(c, holder, DEVICE_EVENT_RETRIEVED), 0);

                assert_int_equal(press(c, holder, call, KEY_RETRIEVE, ""), REASON_NONE);
                check_leg(c, holder, LEG_CONNECTED, REASON_NONE, other);
                check_leg(c, other, LEG_CONNECTED, REASON_NONE, holder);
                assert_int_equal(count_events(c, holder, DEVICE_EVENT_RETRIEVED), 1);
                cluster_free(c);
            }
        }
    }
}

TEST(test_callmanager_feature__a_holder_who_hangs_up_leaves_the_others_talking)
{
    for (int spread = 0; spread <= 1; spread++) {
        struct cluster *c = phones(spread != 0);
        struct call_id call = conference(c);

        assert_int_equal(press(c, 1, call, KEY_HOLD, ""), REASON_NONE);
        assert_int_equal(press(c, 1, call, KEY_HANGUP, ""), REASON_NONE);
        check_leg(c, 2, LEG_CONNECTED, REASON_NONE, 3);
        check_leg(c, 3, LEG_CONNECTED, REASON_NONE, 2);
        cluster_free(c);
    }
}

TEST(test_callmanager_feature__two_holders_retrieve_independently)
{
    for (int spread = 0; spread <= 1; spread++) {
        struct cluster *c = phones(spread != 0);
        struct call_id call = conference(c);

        assert_int_equal(press(c, 1, call, KEY_HOLD, ""), REASON_NONE);
        assert_int_equal(press(c, 2, call, KEY_HOLD, ""), REASON_NONE);
        assert_int_equal(c->legs[3].state, LEG_HELD); /* both other parties hold */

        assert_int_equal(press(c, 3, call, KEY_HANGUP, ""), REASON_NONE);
        check_leg(c, 1, LEG_HOLDING, REASON_NONE, 2);
        check_leg(c, 2, LEG_HOLDING, REASON_NONE, 1);

        assert_int_equal(press(c, 1, call, KEY_RETRIEVE, ""), REASON_NONE);
        check_leg(c, 1, LEG_HELD, REASON_NONE, 2);
        check_leg(c, 2, LEG_HOLDING, REASON_NONE, 1);
        assert_int_equal(count_events(c, 1, DEVICE_EVENT_RETRIEVED), 1);

        assert_int_equal(press(c, 2, call, KEY_RETRIEVE, ""), REASON_NONE);
        check_leg(c, 1, LEG_CONNECTED, REASON_NONE, 2);
        check_leg(c, 2, LEG_CONNECTED, REASON_NONE, 1);
        cluster_free(c);
    }
}

TEST(test_callmanager_feature__a_retrieve_leaves_the_other_holder_holding)
{
    struct cluster *c = phones(false);
    struct call_id call = conference(c);
    assert_int_equal(press(c, 1, call, KEY_HOLD, ""), REASON_NONE);
    assert_int_equal(press(c, 2, call, KEY_HOLD, ""), REASON_NONE);

    assert_int_equal(press(c, 1, call, KEY_RETRIEVE, ""), REASON_NONE);
    assert_int_equal(c->legs[1].state, LEG_CONNECTED);
    assert_int_equal(c->legs[2].state, LEG_HOLDING);
    assert_int_equal(c->legs[3].state, LEG_CONNECTED);
    cluster_free(c);
}

/* Phone 2 consults phone 3, which answers and puts the consultation on hold. */
static struct call_id hold_the_consultation(struct cluster *c, enum key key)
{
    struct call_id first = talk(c, 1, 2);
    assert_int_equal(press(c, 2, first, key, "1003"), REASON_NONE);
    struct call_id second = call_of(c, 3);
    assert_int_equal(press(c, 3, second, KEY_ANSWER, ""), REASON_NONE);
    assert_int_equal(press(c, 3, second, KEY_HOLD, ""), REASON_NONE);
    check_leg(c, 2, LEG_HELD, REASON_NONE, 3);
    return first;
}

/* Whether the device's leg was HOLDING when it was moved out of the call `from`, or was never
 * moved. A phone would mistake the move of a HOLDING leg for a new consultation. */
static bool moved_while_holding(const struct cluster *c, uint32_t device, struct call_id from)
{
    uint32_t was = LEG_IDLE;
    for (uint32_t i = 0; i < c->log_n; i++) {
        const struct msg *m = &c->log[i].msg;
        if (m->kind != MSG_STATION_CALL || m->station_call.device.v != device) {
            continue;
        }
        if (call_id_eq(m->station_call.consult_of, from)) {
            return was == LEG_HOLDING;
        }
        was = m->station_call.state;
    }
    return true;
}

TEST(test_callmanager_feature__a_transfer_target_that_holds_stays_holding)
{
    for (int spread = 0; spread <= 1; spread++) {
        struct cluster *c = phones(spread != 0);
        struct call_id first = hold_the_consultation(c, KEY_TRANSFER);
        struct call_id second = call_of(c, 3);

        assert_int_equal(press(c, 2, first, KEY_TRANSFER_COMPLETE, ""), REASON_NONE);
        check_leg(c, 3, LEG_HOLDING, REASON_NONE, 1);
        check_leg(c, 1, LEG_HELD, REASON_NONE, 3);
        assert_true(call_id_eq(call_of(c, 3), first));
        assert_false(moved_while_holding(c, 3, second));
        assert_true(call_id_eq(heard(c, 3, DEVICE_EVENT_CONNECTED)->old_call, second));
        assert_int_equal(count_events(c, 3, DEVICE_EVENT_HELD), 2);

        assert_int_equal(press(c, 3, first, KEY_RETRIEVE, ""), REASON_NONE);
        check_leg(c, 1, LEG_CONNECTED, REASON_NONE, 3);
        check_leg(c, 3, LEG_CONNECTED, REASON_NONE, 1);
        cluster_free(c);
    }
}

TEST(test_callmanager_feature__a_conference_target_that_holds_stays_holding)
{
    for (int spread = 0; spread <= 1; spread++) {
        struct cluster *c = phones(spread != 0);
        struct call_id first = hold_the_consultation(c, KEY_CONFERENCE);
        struct call_id second = call_of(c, 3);

        assert_int_equal(press(c, 2, first, KEY_CONFERENCE_COMPLETE, ""), REASON_NONE);
        assert_int_equal(c->legs[1].state, LEG_CONNECTED);
        assert_int_equal(c->legs[2].state, LEG_CONNECTED);
        assert_int_equal(c->legs[3].state, LEG_HOLDING);
        assert_false(moved_while_holding(c, 3, second));
        for (uint32_t d = 1; d <= 3; d++) {
            assert_int_equal(count_events(c, d, DEVICE_EVENT_CONFERENCED), 1);
        }
        cluster_free(c);
    }
}

TEST(test_callmanager_feature__a_transferred_caller_that_holds_stays_holding)
{
    struct cluster *c = phones(false);
    put(c, 1, 4);
    struct call_id call = conference(c);
    assert_int_equal(press(c, 1, call, KEY_HOLD, ""), REASON_NONE);
    assert_int_equal(press(c, 2, call, KEY_HOLD, ""), REASON_NONE);
    assert_int_equal(press(c, 3, call, KEY_HANGUP, ""), REASON_NONE);

    assert_int_equal(press(c, 2, call, KEY_TRANSFER, "1004"), REASON_NONE);
    assert_int_equal(press(c, 4, call_of(c, 4), KEY_ANSWER, ""), REASON_NONE);
    const struct call_id second = call_of(c, 4);
    assert_int_equal(press(c, 2, call, KEY_TRANSFER_COMPLETE, ""), REASON_NONE);

    check_leg(c, 1, LEG_HOLDING, REASON_NONE, 4);
    check_leg(c, 4, LEG_HELD, REASON_NONE, 1);
    assert_true(call_id_eq(heard(c, 4, DEVICE_EVENT_CONNECTED)->call, call));
    assert_true(call_id_eq(heard(c, 4, DEVICE_EVENT_CONNECTED)->old_call, second));
    cluster_free(c);
}
