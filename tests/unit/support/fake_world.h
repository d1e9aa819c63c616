/* fake_world: a world that records the messages, events and media orders of a role, for tests. */
#ifndef TESTS_UNIT_SUPPORT_FAKE_WORLD_H
#define TESTS_UNIT_SUPPORT_FAKE_WORLD_H

#include "node/base/topology.h"
#include "proto/world.h"

#define FAKE_SENT_MAX   4096
#define FAKE_EVENTS_MAX 8192

struct fake_sent {
    enum link link;
    struct proc_id peer;
    enum msg_kind kind;
    /* Only the small messages of a fleet are kept, because a whole struct msg is large. */
    union {
        struct msg_station_register reg;
        struct msg_station_keepalive keepalive;
        struct msg_station_preserved preserved;
        struct msg_station_fallback fallback;
        struct msg_station_dial dial;
        struct msg_station_key key;
        struct msg_desktop_open open;
        struct msg_desktop_opened opened;
        struct msg_desktop_agent agent;
        struct msg_desktop_request request;
        struct msg_desktop_wrapup wrapup;
        struct msg_desktop_control control;
        struct msg_op_done done;
        struct msg_op_fleet_status status;
        char bytes[256];
    };
};

struct fake_world {
    struct world world;
    struct fake_sent sent[FAKE_SENT_MAX];
    uint32_t sent_n, sent_seen; /* the test has read the messages before `sent_seen` */
    struct event events[FAKE_EVENTS_MAX];
    uint32_t events_n;
    struct media_order orders[FAKE_SENT_MAX];
    uint32_t orders_n;
    uint64_t digest; /* a hash of every effect, in order */
    uint32_t connects, listens;
};

void fake_world_init(struct fake_world *w);
/* The next sent message that the test has not read; NULL if there is none. */
const struct fake_sent *fake_world_next(struct fake_world *w);
/* The next unread message of this kind; messages of other kinds before it are skipped. */
const struct fake_sent *fake_world_next_of(struct fake_world *w, enum msg_kind kind);
uint32_t fake_world_events(const struct fake_world *w, enum event_kind kind);
/* Discard the recorded messages; the digest is kept. */
void fake_world_forget(struct fake_world *w);

/* Nodes pub (1), sub1 (2), sub2 (3); pga (4), pgb (5); fleet (6). One group: sub1, sub2. */
#define FAKE_SUB1  ((struct proc_id){2})
#define FAKE_SUB2  ((struct proc_id){3})
#define FAKE_PGA   ((struct proc_id){4})
#define FAKE_PGB   ((struct proc_id){5})
#define FAKE_FLEET ((struct proc_id){6})
/* Build a topology with `phones` phones from 1001, of which the first `agents` have agents (5001
 * ..), two gateways with four channels each, and the dialled number 80001. */
void fake_world_topology(struct topology *t, uint32_t phones, uint32_t agents);

#endif
