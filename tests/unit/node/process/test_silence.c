#include "node/station/silence.h"

#include "node/process/fleet.h"
#include "tests/unit/support/fake_world.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

#define PHONES   200
#define LOSS_S   300
#define LINK_S   90 /* then the session layer ends the silent link */
#define STEP_US  100000
#define MS_PER_S 1000

/* When the phones gave up sub1, in milliseconds after it fell silent. */
struct spread {
    uint32_t n;
    int64_t first, mean, last;
};

static struct topology topology;
static struct fake_world w;
static struct process process;
static struct instant now;
static bool silent, host_is_up;

static bool acknowledges(void *, enum link, struct proc_id peer)
{
    return !silent || host_is_up || !proc_id_eq(peer, FAKE_SUB1);
}

static void answer(const struct fake_sent *s)
{
    static struct msg m;
    if (silent && proc_id_eq(s->peer, FAKE_SUB1)) {
        return;
    }

    if (s->kind == MSG_STATION_REGISTER) {
        m.kind = MSG_STATION_REGISTERED;
        m.station_registered = (struct msg_station_registered){
            .device = s->reg.device, .counter = s->reg.counter, .epoch = s->peer.v};
    } else if (s->kind == MSG_STATION_KEEPALIVE) {
        m.kind = MSG_STATION_KEEPALIVE_ACK;
        m.station_keepalive_ack = (struct msg_station_keepalive_ack){.device = s->keepalive.device,
                                                                     .epoch = s->keepalive.epoch};
    } else {
        assert_int_not_equal(s->kind, MSG_STATION_FALLBACK); /* to the silent node */
        return;
    }
    process.message(process.self, now, LINK_STATION, s->peer, &m);
}

static void step(void)
{
    now.us += STEP_US;
    if (instant_reached(now, process.deadline(process.self))) {
        process.tick(process.self, now);
    }

    for (const struct fake_sent *s; (s = fake_world_next(&w)) != NULL;) {
        answer(s);
    }
    fake_world_forget(&w);
}

static void start(enum protocol protocol)
{
    fake_world_topology(&topology, PHONES, 0);
    assert_int_equal(topology_profile("srnd", &topology.timers), ERR_OK);
    topology.traffic.agent_calls_mps = topology.traffic.phone_calls_mps = 0;
    for (uint32_t i = 0; i < PHONES; i++) {
        topology.phones[i].protocol = protocol;
        topology.sip_timed_n += protocol == PROTOCOL_SIP;
    }

    fake_world_init(&w);
    w.world.acknowledges = acknowledges;
    process = fleet_entries(fleet_init(calloc(1, fleet_size(&topology, FAKE_FLEET)), &topology,
                                       FAKE_FLEET, (struct incarnation){1}, &w.world));
    now.us = 0;
    silent = false;
    process.start(process.self, now);
    process.link_up(process.self, now, LINK_STATION, FAKE_SUB1);
    process.link_up(process.self, now, LINK_STATION, FAKE_SUB2);

    while (now.us < duration_ms(LOSS_S * MS_PER_S).us) {
        step();
    }
    assert_int_equal(fake_world_events(&w, EVENT_DEVICE_LOST), 0);
    silent = true;
}

static struct spread watch(void)
{
    struct spread spread = {0};
    for (int64_t ms = 0; ms < 200 * MS_PER_S; ms += STEP_US / 1000) {
        w.events_n = 0;
        if (ms == LINK_S * MS_PER_S) {
            process.link_down(process.self, now, LINK_STATION, FAKE_SUB1, REASON_TIMEOUT);
        }
        step();

        for (const struct event *e = w.events; e < w.events + w.events_n; e++) {
            if (e->kind == EVENT_DEVICE_LOST && e->device.v <= PHONES) {
                if (spread.n++ == 0) {
                    spread.first = ms;
                }
                spread.last = ms;
                spread.mean += ms;
            }
        }
    }

    assert_int_equal(spread.n, PHONES);
    spread.mean /= PHONES;
    free(process.self);
    return spread;
}

/* The phones give up evenly between these two seconds. */
static void expect_spread(enum protocol protocol, bool hangs, int64_t from_s, int64_t until_s)
{
    host_is_up = hangs;
    start(protocol);
    const struct spread spread = watch();

    const int64_t slack_ms = (until_s - from_s) * MS_PER_S / 10 + 1500;
    assert_in_range(spread.first, from_s * MS_PER_S, from_s * MS_PER_S + slack_ms);
    assert_in_range(spread.last, until_s * MS_PER_S - slack_ms, until_s * MS_PER_S + 1500);
    assert_in_range(spread.mean, (from_s + until_s) * MS_PER_S / 2 - slack_ms,
                    (from_s + until_s) * MS_PER_S / 2 + slack_ms);
}

TEST(test_silence__a_host_that_is_gone_costs_the_next_keepalive_and_the_retries)
{
    expect_spread(PROTOCOL_SCCP, false, 25, 55);
}

TEST(test_silence__a_hung_process_costs_three_keepalives)
{
    expect_spread(PROTOCOL_SCCP, true, 60, 90);
}

TEST(test_silence__a_sip_phone_waits_for_its_own_keepalive_to_fail)
{
    expect_spread(PROTOCOL_SIP, false, 25, 145);
    expect_spread(PROTOCOL_SIP, true, 32, 152);
}

TEST(test_silence__a_phone_that_dials_notices_sooner)
{
    host_is_up = false;
    start(PROTOCOL_SIP);

    struct fleet *f = process.self;
    for (struct phone *p = f->phones; p < f->phones + PHONES; p++) {
        assert_int_equal(phone_dial(p, &f->env, now, "80001"), REASON_NONE);
        fleet_touch(f, p->station.device);
    }
    assert_in_range(watch().last, 23500, 26500);
}
