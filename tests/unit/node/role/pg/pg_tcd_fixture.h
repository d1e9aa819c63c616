/* pg_tcd_fixture: an active PG side with ready agents, for the tests of its call records. */
#ifndef TESTS_UNIT_NODE_ROLE_PG_PG_TCD_FIXTURE_H
#define TESTS_UNIT_NODE_ROLE_PG_PG_TCD_FIXTURE_H

#include "tests/unit/node/role/pg/pg_world.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define A    0
#define CALL UINT64_C(0x0100010000000001)

/* A device event at the phone of agent `nth`. `old_call` is the call that the leg belonged to until
 * now; 0: the same call. */
struct phone_event {
    enum device_event kind;
    uint32_t nth;
    uint64_t call, old_call;
    enum reason reason;
    struct device_id other;
    const char *from, *to;
};

static inline void send_event(struct pg_world *w, const struct phone_event *h)
{
    struct msg msg = {.kind = MSG_CTI_EVENT};
    msg.cti_event.provider = w->sides[A].provider;
    msg.cti_event.seq = ++w->sides[A].seq;

    struct msg_device_event *e = &msg.cti_event.event;
    *e = (struct msg_device_event){.device = {1 + h->nth},
                                   .epoch = 1,
                                   .call = {h->call},
                                   .kind = h->kind,
                                   .reason = h->reason,
                                   .other = h->other,
                                   .old_call = {h->old_call}};
    snprintf(e->from, sizeof e->from, "%s", h->from != NULL ? h->from : "5551234");
    snprintf(e->to, sizeof e->to, "%s", h->to != NULL ? h->to : "80001");

    pg_message(&w->sides[A].pg, w->now, LINK_JTAPI, w->sides[A].cti, &msg);
    pg_world_run(w, 0);
}

/* The variable arguments are the call id, then designated initializers for further fields. */
#define SEND_EVENT(w, event_kind, agent_index, ...) \
    send_event((w), &(struct phone_event){          \
                        .kind = (event_kind), .nth = (agent_index), .call = __VA_ARGS__})

static inline struct pg_world *ready(void)
{
    struct pg_world *w = pg_world_new();
    pg_world_start(w, A);
    pg_world_run(w, 500);
    for (uint32_t i = 0; i < PG_WORLD_AGENTS; i++) {
        pg_world_open(w, A, i);
        pg_world_ask(w, A, i, AGENT_REQUEST_LOGIN);
        pg_world_ask(w, A, i, AGENT_REQUEST_READY);
    }
    return w;
}

static inline const struct msg_record_tcd *only_row(const struct pg_world *w)
{
    assert_int_equal(w->sides[A].rows_n, 1);
    return &w->sides[A].rows[0];
}

#endif
