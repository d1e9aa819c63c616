#include "node/base/directory.h"
#include "tests/unit/support/callmanager_fixture.h"

#define BLOCK 0x7f050600u

static const struct endpoint none = {0};
static const struct endpoint desk = {0x0a000001, 4000};
static const struct endpoint laptop = {0x0a000002, 5000};

static uint32_t own_address(void *context)
{
    return BLOCK | ((const struct fixture_node *)context)->node;
}

/* Phones 1 and 2 at node 1, 11 and 12 at node 2. The odd ones become SIP phones once they are
 * registered, so that the fixture's fleet can go on playing their edge. */
static int mixed_site(void **state)
{
    struct cluster *c = cluster_new();
    put(c, 1, 1);
    put(c, 1, 2);
    put(c, 2, 11);
    put(c, 2, 12);
    directory_make_sip(&c->topology, (struct device_id){1}, "desk");
    directory_make_sip(&c->topology, (struct device_id){11}, "laptop");

    for (uint16_t n = 1; n <= FIXTURE_NODES; n++) {
        c->nodes[n].world.wire.address = own_address;
    }
    *state = c;
    return 0;
}

static int free_site(void **state)
{
    cluster_free(*state);
    return 0;
}

static struct endpoint fleet_socket(const struct cluster *c)
{
    return (struct endpoint){BLOCK | c->topology.procs[FLEET - 1].host, MEDIA_PORT};
}

static void dial_from(struct cluster *c, uint32_t device, const char *number, struct endpoint at)
{
    static struct msg m = {.kind = MSG_STATION_DIAL};
    m.station_dial = (struct msg_station_dial){.device = {device},
                                               .epoch = c->epochs[device],
                                               .line = 1,
                                               .media_ip = at.ip,
                                               .media_port = at.port};
    snprintf(m.station_dial.number, NUMBER_LEN, "%s", number);
    station(c, c->owners[device], &m);
    settle(c);
}

static enum reason press_from(struct cluster *c, uint32_t device, enum key key, struct endpoint at)
{
    static struct msg m = {.kind = MSG_STATION_KEY};
    m.station_key = (struct msg_station_key){.device = {device},
                                             .epoch = c->epochs[device],
                                             .call = call_of(c, device),
                                             .key = key,
                                             .media_ip = at.ip,
                                             .media_port = at.port};
    station(c, c->owners[device], &m);
    settle(c);
    return last(c, MSG_STATION_KEY_RESULT)->station_key_result.reason;
}

static void check_told(const struct cluster *c, uint32_t device, enum leg state, struct endpoint at)
{
    assert_int_equal(c->legs[device].state, state);
    assert_int_equal(c->legs[device].media_ip, at.ip);
    assert_int_equal(c->legs[device].media_port, at.port);
}

TEST_WITH(test_callmanager_media__two_sip_phones_learn_each_others_address, mixed_site, free_site)
{
    struct cluster *c = *state;
    dial_from(c, 1, "1011", desk);
    check_told(c, 11, LEG_RINGING, desk);
    check_told(c, 1, LEG_RINGBACK, none);

    assert_int_equal(press_from(c, 11, KEY_ANSWER, laptop), REASON_NONE);
    check_told(c, 1, LEG_CONNECTED, laptop);
    check_told(c, 11, LEG_CONNECTED, desk);
}

TEST_WITH(test_callmanager_media__a_sip_phone_learns_the_socket_of_a_fleet, mixed_site, free_site)
{
    struct cluster *c = *state;
    dial(c, 2, 1, "1001", "");
    check_told(c, 1, LEG_RINGING, fleet_socket(c));

    assert_int_equal(press_from(c, 1, KEY_ANSWER, desk), REASON_NONE);
    check_told(c, 1, LEG_CONNECTED, fleet_socket(c));
    check_told(c, 2, LEG_CONNECTED, desk);
}

TEST_WITH(test_callmanager_media__phones_of_fleets_are_told_no_address, mixed_site, free_site)
{
    struct cluster *c = *state;
    dial_from(c, 2, "1012", desk);
    check_told(c, 12, LEG_RINGING, none);

    assert_int_equal(press_from(c, 12, KEY_ANSWER, laptop), REASON_NONE);
    check_told(c, 2, LEG_CONNECTED, none);
    check_told(c, 12, LEG_CONNECTED, none);
    assert_int_equal(press_from(c, 12, KEY_NONE, laptop), REASON_BAD_STATE);
}

TEST_WITH(test_callmanager_media__a_new_address_is_told_once_in_the_same_state, mixed_site,
          free_site)
{
    struct cluster *c = *state;
    watch(c, 3);
    dial_from(c, 1, "1011", none);
    assert_int_equal(press_from(c, 11, KEY_ANSWER, laptop), REASON_NONE);
    assert_int_equal(press_from(c, 11, KEY_HOLD, none), REASON_NONE);
    check_told(c, 1, LEG_HELD, laptop);
    const uint32_t calls = count(c, MSG_STATION_CALL);
    const uint32_t events = count(c, MSG_SDL_EVENT);

    assert_int_equal(press_from(c, 1, KEY_NONE, desk), REASON_NONE);
    assert_int_equal(press_from(c, 1, KEY_NONE, desk), REASON_NONE);
    check_told(c, 11, LEG_HOLDING, desk);
    assert_int_equal(count(c, MSG_STATION_CALL), calls + 1);
    assert_int_equal(count(c, MSG_SDL_EVENT), events);
}

TEST_WITH(test_callmanager_media__addresses_follow_a_transfer, mixed_site, free_site)
{
    struct cluster *c = *state;
    dial_from(c, 1, "1012", desk);
    assert_int_equal(press(c, 12, call_of(c, 12), KEY_ANSWER, ""), REASON_NONE);

    assert_int_equal(press(c, 12, call_of(c, 12), KEY_TRANSFER_BLIND, "1011"), REASON_NONE);
    check_told(c, 11, LEG_RINGING, desk);
    assert_int_equal(press_from(c, 11, KEY_ANSWER, laptop), REASON_NONE);
    check_told(c, 1, LEG_CONNECTED, laptop);
}

TEST_WITH(test_callmanager_media__a_conference_tells_both_peers, mixed_site, free_site)
{
    struct cluster *c = *state;
    dial_from(c, 1, "1012", desk);
    const struct call_id first = call_of(c, 12);
    assert_int_equal(press(c, 12, first, KEY_ANSWER, ""), REASON_NONE);
    assert_int_equal(press(c, 12, first, KEY_CONFERENCE, "1011"), REASON_NONE);
    assert_int_equal(press_from(c, 11, KEY_ANSWER, laptop), REASON_NONE);

    assert_int_equal(press(c, 12, first, KEY_CONFERENCE_COMPLETE, ""), REASON_NONE);
    check_told(c, 12, LEG_CONNECTED, laptop);
    assert_int_equal(c->legs[12].media2_ip, desk.ip);
    assert_int_equal(c->legs[12].media2_port, desk.port);
}

TEST_WITH(test_callmanager_media__a_preserved_call_keeps_its_addresses, mixed_site, free_site)
{
    struct cluster *c = *state;
    dial_from(c, 1, "1011", desk);
    assert_int_equal(press_from(c, 11, KEY_ANSWER, laptop), REASON_NONE);

    crash(c, 1);
    assert_int_equal(c->legs[11].reason, REASON_PRESERVED);
    check_told(c, 11, LEG_CONNECTED, desk);
    assert_int_equal(press_from(c, 11, KEY_NONE, desk), REASON_PRESERVED);
}

TEST(test_callmanager_media__parties_share_a_list_of_codecs_and_a_full_table_recovers)
{
    static struct party_codecs all;
    char text[CODECS_LEN];
    for (uint32_t row = 1; row <= PARTY_CODECS_MAX; row++) {
        snprintf(text, sizeof text, "list %u", row);
        assert_int_equal(party_codecs_take(&all, text), row);
    }
    assert_int_equal(party_codecs_take(&all, "list 7"), 7);

    party_codecs_release(&all, 7);
    assert_string_equal(party_codecs_text(&all, party_codecs_take(&all, "new")), "");
    party_codecs_release(&all, 7);
    assert_string_equal(party_codecs_text(&all, party_codecs_take(&all, "new")), "new");
}
