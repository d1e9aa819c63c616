/* phone_fixture: one phone in a fake world, with sub1 and sub2 as its CallManager group. The tests
 * play the CallManagers; times are in milliseconds. */
#ifndef TESTS_UNIT_NODE_ROLE_PHONE_PHONE_FIXTURE_H
#define TESTS_UNIT_NODE_ROLE_PHONE_PHONE_FIXTURE_H

#include "node/role/phone/phone.h"
#include "tests/unit/support/fake_world.h"
#include "tests/unit/unit.h"

#include <string.h>

#define CALL  ((struct call_id){0x0200010000000007u})
#define CALL2 ((struct call_id){0x0200010000000008u})
#define PEER  ((struct device_id){2})

static struct topology topology;
static struct fake_world w;
static struct station_env env;
static struct phone p;
static struct msg m;
static struct leg_entry last;
static uint32_t ended;

static inline void on_ended(void *, const struct leg_entry *record)
{
    last = *record;
    ended++;
}

static inline struct instant at(int64_t ms)
{
    return (struct instant){ms * 1000};
}

static inline void setup_at(struct instant now)
{
    fake_world_topology(&topology, 10, 0);
    fake_world_init(&w);
    station_env_init(&env, &topology, &w.world, (struct incarnation){3});
    env.ended = on_ended;
    ended = 0;
    memset(&last, 0, sizeof last);
    phone_init(&p, &env, (struct device_id){1});
    phone_start(&p, &env, now);
}

static inline void up(struct proc_id node, int64_t ms)
{
    station_env_link(&env, at(ms), node, true);
    phone_link_up(&p, &env, at(ms), node);
}

static inline void down(struct proc_id node, int64_t ms)
{
    station_env_link(&env, at(ms), node, false);
    phone_link_down(&p, &env, at(ms), node);
}

static inline void deliver(struct proc_id from, int64_t ms, enum msg_kind kind)
{
    m.kind = kind;
    phone_message(&p, &env, at(ms), from, &m);
}

static inline void accept(struct proc_id from, int64_t ms, uint32_t epoch)
{
    m.station_registered = (struct msg_station_registered){
        .device = {1}, .counter = p.station.counter, .epoch = epoch};
    deliver(from, ms, MSG_STATION_REGISTERED);
}

static inline void refuse(struct proc_id from, int64_t ms, enum reason reason, uint32_t retry_ms)
{
    m.station_refused = (struct msg_station_refused){
        .device = {1}, .counter = p.station.counter, .reason = reason, .retry_ms = retry_ms};
    deliver(from, ms, MSG_STATION_REFUSED);
}

static inline void call(struct proc_id from, int64_t ms, struct msg_station_call c)
{
    c.device.v = 1;
    if (c.epoch == 0) {
        c.epoch = p.station.epoch;
    }

    m.station_call = c;
    deliver(from, ms, MSG_STATION_CALL);
}

static inline void asking_sub1(void)
{
    setup_at(at(0));
    up(FAKE_SUB1, 1);
    up(FAKE_SUB2, 1);
}

static inline void registered_at_sub1(void)
{
    asking_sub1();
    accept(FAKE_SUB1, 2, 1);
    fake_world_forget(&w);
}

static inline void in_call_at_sub1(void)
{
    registered_at_sub1();
    call(FAKE_SUB1, 10,
         (struct msg_station_call){.call = CALL, .state = LEG_RINGING, .number = "1002"});
    call(FAKE_SUB1, 20,
         (struct msg_station_call){.call = CALL, .state = LEG_CONNECTED, .peer = PEER});
    fake_world_forget(&w);
}

#endif
