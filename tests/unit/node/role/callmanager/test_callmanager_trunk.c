#include "node/role/callmanager/device_trunk.h"
#include "tests/unit/support/callmanager_fixture.h"

static struct msg m;

/* The trunk talks with phones 1 and 2 through node 1. */
static struct cluster *two_talks(void)
{
    struct cluster *c = cluster_new();
    c->topology.gateways[0].trunk = true;
    device_trunk_open(&c->nodes[1].cm);
    c->owners[GATEWAY] = 1;

    for (uint32_t phone = 1; phone <= 2; phone++) {
        put(c, 1, phone);
        dial(c, GATEWAY, phone, phone == 1 ? "1001" : "1002", "5550001");
        assert_int_equal(press(c, phone, call_of(c, phone), KEY_ANSWER, ""), REASON_NONE);
    }
    return c;
}

static void says(struct cluster *c, enum msg_kind kind, struct call_id call)
{
    m.kind = kind;
    m.station_preserved = (struct msg_station_preserved){.device = {GATEWAY}};
    if (kind == MSG_STATION_PRESERVED) {
        m.station_preserved.call = call;
    }
    station(c, 1, &m);
    settle(c);
}

static uint32_t legs(const struct cluster *c)
{
    return c->nodes[1].cm.devices[GATEWAY].parties_n;
}

TEST(test_callmanager_trunk__a_trunk_leaves_one_call_or_all)
{
    struct cluster *c = two_talks();

    says(c, MSG_STATION_PRESERVED, call_of(c, 1));
    assert_int_equal(legs(c), 1);
    assert_int_equal(c->legs[1].reason, REASON_PRESERVED);
    assert_int_equal(c->legs[2].reason, REASON_NONE);

    says(c, MSG_STATION_UNREGISTER, (struct call_id){0});
    assert_int_equal(legs(c), 0);
    assert_int_equal(c->legs[2].reason, REASON_PRESERVED);
    cluster_free(c);
}

TEST(test_callmanager_trunk__a_silent_trunk_loses_its_legs_and_is_told)
{
    struct cluster *c = two_talks();
    struct callmanager *cm = &c->nodes[1].cm;
    const struct topology_timers *t = &c->topology.timers;

    cm->now.us += t->phone_keepalive.us * t->phone_misses;
    device_trunk_scan(cm, duration_ms(0));
    assert_int_equal(legs(c), 2);
    cm->now.us += t->phone_keepalive.us;
    device_trunk_scan(cm, duration_ms(0));
    assert_int_equal(legs(c), 0);

    says(c, MSG_STATION_KEEPALIVE, (struct call_id){0});
    says(c, MSG_STATION_KEEPALIVE, (struct call_id){0});
    assert_int_equal(count(c, MSG_STATION_RESET), 1);
    assert_int_equal(count(c, MSG_STATION_KEEPALIVE_ACK), 1);
    cluster_free(c);
}

TEST(test_callmanager_trunk__the_end_of_the_link_removes_the_legs)
{
    struct cluster *c = two_talks();

    callmanager_link_down(&c->nodes[1].cm, c->now, LINK_STATION, (struct proc_id){FLEET});
    assert_int_equal(legs(c), 0);
    cluster_free(c);
}
