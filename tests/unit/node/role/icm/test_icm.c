#include "node/role/icm/icm.h"

#include "node/role/icm/icm_state.h"
#include "tests/unit/support/icm_world.h"
#include "tests/unit/unit.h"

#define WALL_US INT64_C(1700000000000000)

static struct icm icm;
static struct instant now;

static void started(void)
{
    cluster_make();
    now = (struct instant){.us = 1000000};
    icm_init(&icm, &cluster, &world);
    icm_start(&icm, now, WALL_US);
    icm_stored(&icm, now, seen.stored_n);
    icm_link_up(&icm, now, PGA);
    icm_link_up(&icm, now, PGB);
}

static void send_hello(struct proc_id peer, uint32_t epoch, bool wants)
{
    struct msg msg = {.kind = MSG_PG_HELLO};
    msg.pg_hello.side = peer.v == PGA.v ? SIDE_A : SIDE_B;
    msg.pg_hello.pair = 5000;
    msg.pg_hello.epoch = epoch;
    msg.pg_hello.wants_active = wants;
    icm_message(&icm, now, peer, &msg);
}

static void activated(struct proc_id peer, uint32_t epoch)
{
    send_hello(peer, epoch, true);
    icm_stored(&icm, now, seen.stored_n);
}

static void send_agent_state(struct proc_id pg, uint32_t epoch, uint32_t agent,
                             enum agent_state state)
{
    struct msg msg = {.kind = MSG_AGENT_UPDATE};
    msg.agent_update.epoch = epoch;
    msg.agent_update.agent.v = agent;
    msg.agent_update.state = state;
    icm_message(&icm, now, pg, &msg);
}

static void request_route(struct proc_id pg, uint32_t epoch, uint64_t call)
{
    struct msg msg = {.kind = MSG_ROUTE_REQUEST};
    msg.route_request.epoch = epoch;
    msg.route_request.request = call;
    msg.route_request.call.v = call;
    snprintf(msg.route_request.dialled, sizeof msg.route_request.dialled, "80001");
    icm_message(&icm, now, pg, &msg);
}

/* conforms: 29 */
TEST(test_icm__the_first_side_that_asks_is_granted_once_the_grant_is_durable)
{
    started();

    send_hello(PGA, 0, true);
    assert_null(last_sent(MSG_PG_GRANT));

    icm_stored(&icm, now, seen.stored_n);
    const struct sent *grant = last_sent(MSG_PG_GRANT);
    assert_non_null(grant);
    assert_int_equal(grant->peer.v, PGA.v);
    assert_true(grant->msg.pg_grant.active);
    assert_int_equal(grant->msg.pg_grant.epoch, 1);
    assert_int_equal(traced(EVENT_PG_GRANTED), 1);
}

static void send_weight(struct proc_id peer, uint32_t devices, bool apart)
{
    struct msg msg = {.kind = MSG_PG_WEIGHT};
    msg.pg_weight = (struct msg_pg_weight){.side = peer.v == PGA.v ? SIDE_A : SIDE_B,
                                           .pair = 5000,
                                           .devices = devices,
                                           .apart = apart};
    icm_message(&icm, now, peer, &msg);
}

TEST(test_icm__the_heavier_side_is_granted_when_both_sides_are_apart)
{
    static const struct {
        uint32_t a, b;
        bool apart_a, apart_b, granted;
    } cases[] = {
        {3, 4, true, true, true},   {4, 4, true, true, false},  {4, 3, true, true, false},
        {3, 4, false, true, false}, {3, 4, true, false, false}, {3, 4, false, false, false},
    };

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        started();

        activated(PGA, 0);
        send_weight(PGA, cases[i].a, cases[i].apart_a);
        send_weight(PGB, cases[i].b, cases[i].apart_b);
        activated(PGB, 0);
        assert_int_equal(grants_valid(&icm.grants, PGB, 2), cases[i].granted);
        assert_int_equal(grants_valid(&icm.grants, PGA, 1), !cases[i].granted);

        uint32_t outweighed = 0; /* grants traced with the reason, which the judges need */
        for (uint32_t k = 0; k < seen.events_n; k++) {
            outweighed += seen.events[k].kind == EVENT_PG_GRANTED &&
                          seen.events[k].reason == REASON_OUTWEIGHED;
        }

        assert_int_equal(outweighed, cases[i].granted);
    }
}

TEST(test_icm__a_reported_weight_is_forgotten_when_the_link_goes_down)
{
    started();

    activated(PGA, 0);
    send_weight(PGA, 3, true);
    send_weight(PGB, 4, true);
    icm_link_down(&icm, now, PGA);
    icm_link_up(&icm, now, PGA);
    activated(PGB, 0); /* refused: A's current weight is unknown */
    assert_true(grants_valid(&icm.grants, PGA, 1));

    uint64_t rejected = icm.rejected;
    struct msg msg = {.kind = MSG_PG_WEIGHT};
    msg.pg_weight = (struct msg_pg_weight){.side = SIDE_B, .pair = 5000, .devices = 9};
    icm_message(&icm, now, PGA, &msg);
    assert_true(icm.rejected == rejected + 1);
}

TEST(test_icm__the_other_side_is_refused_while_one_is_active_and_linked)
{
    started();

    activated(PGA, 0);
    activated(PGB, 0);
    const struct sent *grant = last_sent(MSG_PG_GRANT);
    assert_int_equal(grant->peer.v, PGB.v);
    assert_false(grant->msg.pg_grant.active);
    assert_int_equal(traced(EVENT_PG_REFUSED), 1);
}

TEST(test_icm__an_agreed_epoch_is_granted_and_the_former_side_is_notified)
{
    started();

    activated(PGA, 0);
    activated(PGB, 2);
    const struct sent *grant = last_sent(MSG_PG_GRANT);
    assert_int_equal(grant->peer.v, PGA.v);
    assert_false(grant->msg.pg_grant.active);
    assert_int_equal(grant->msg.pg_grant.epoch, 2);
    assert_true(grants_valid(&icm.grants, PGB, 2));
}

TEST(test_icm__an_old_epoch_is_refused)
{
    started();

    activated(PGA, 0);
    activated(PGB, 2);
    activated(PGA, 1);
    assert_false(grants_valid(&icm.grants, PGA, 1));
    assert_true(grants_valid(&icm.grants, PGB, 2));
    assert_int_equal(traced(EVENT_PG_REFUSED), 1);
}

TEST(test_icm__a_side_whose_peer_lost_its_link_is_granted)
{
    started();
    activated(PGA, 0);
    icm_link_down(&icm, now, PGA);
    activated(PGB, 1);
    assert_true(grants_valid(&icm.grants, PGB, 2));
}

/* Side A reconnects while the grant to side B is being stored. */
TEST(test_icm__an_active_side_gets_no_answer_while_its_replacement_is_being_stored)
{
    started();

    activated(PGA, 0);
    icm_link_down(&icm, now, PGA);
    send_hello(PGB, 1, true);
    icm_link_up(&icm, now, PGA);
    uint32_t sent = seen.sent_n;
    send_hello(PGA, 1, true);
    assert_int_equal(seen.sent_n, sent);
    assert_int_equal(traced(EVENT_PG_GRANTED), 1);

    now = instant_add(now, duration_ms(7));
    icm_stored(&icm, now, seen.stored_n);
    const struct sent *grant = last_sent(MSG_PG_GRANT);
    assert_int_equal(grant->peer.v, PGA.v);
    assert_false(grant->msg.pg_grant.active);
    assert_int_equal(grant->msg.pg_grant.epoch, 2);
    assert_int_equal(traced(EVENT_PG_GRANTED), 2);
    const struct event *granted = &seen.events[seen.events_n - 1];
    assert_int_equal(granted->kind, EVENT_PG_GRANTED);
    assert_int_equal(granted->value2, 7000);
}

static void import_into(void *context, const struct msg *msg)
{
    assert_int_equal(icm_state_import(context, msg), ERR_OK);
}

/* The other controller side imports the state while a grant is being stored, and completes it. */
TEST(test_icm__a_transferred_pending_grant_is_timed_from_the_transfer)
{
    static struct icm other;
    started();

    send_hello(PGB, 0, true);
    icm_init(&other, &cluster, &world);
    icm_state_clear(&other);
    struct msg_mds_end end = {.at_us = now.us + 4000};
    icm_state_export(&icm, &other, import_into, &end);
    assert_int_equal(icm_state_import_end(&other, &end), ERR_OK);

    icm_stored(&other, instant_add(now, duration_ms(9)), seen.stored_n);
    const struct event *granted = &seen.events[seen.events_n - 1];
    assert_int_equal(granted->kind, EVENT_PG_GRANTED);
    assert_int_equal(granted->peer.v, PGB.v);
    assert_int_equal(granted->value2, 5000);
}

/* The controller was cut off or restarted, and the standby reconnects before the active side. */
TEST(test_icm__a_standby_that_reconnects_first_must_wait_for_the_active_side)
{
    for (int back = 0; back <= 1; back++) {
        started();

        activated(PGA, 0);
        icm_link_down(&icm, now, PGA);
        icm_link_down(&icm, now, PGB);
        icm_link_up(&icm, now, PGB);
        activated(PGB, 1);
        assert_true(grants_valid(&icm.grants, PGA, 1));

        struct instant before = now;
        now = instant_add(now, duration_ms(back == 1 ? 900 : 1100));
        if (back == 1) {
            icm_link_up(&icm, now, PGA);
            send_hello(PGA, 1, true);
        }

        activated(PGB, 1);
        assert_true(grants_valid(&icm.grants, back == 1 ? PGA : PGB, back == 1 ? 1 : 2));

        now = before;
    }
}

TEST(test_icm__the_highest_epoch_survives_a_restart)
{
    started();

    activated(PGA, 0);
    activated(PGB, 2);

    struct msg stored[8];
    uint32_t n = seen.stored_n;
    memcpy(stored, seen.stored, n * sizeof stored[0]);
    icm_init(&icm, &cluster, &world);
    for (uint32_t i = 0; i < n; i++) {
        icm_restore(&icm, &stored[i]);
    }

    icm_start(&icm, now, WALL_US);
    icm_stored(&icm, now, seen.stored_n);
    icm_link_up(&icm, now, PGA);
    icm_link_up(&icm, now, PGB);

    activated(PGA, 2);
    assert_false(grants_valid(&icm.grants, PGA, 2));

    activated(PGB, 2);
    assert_true(grants_valid(&icm.grants, PGB, 2));
}

TEST(test_icm__a_route_request_under_an_old_epoch_is_ignored)
{
    started();

    activated(PGA, 0);
    send_agent_state(PGA, 1, 5001, AGENT_STATE_READY);
    activated(PGB, 2);
    uint32_t sent = seen.sent_n;
    request_route(PGA, 1, 77);
    assert_int_equal(seen.sent_n, sent);
    assert_int_equal(icm.rejected, 1);
}

TEST(test_icm__agents_of_the_former_side_are_forgotten)
{
    started();

    activated(PGA, 0);
    send_agent_state(PGA, 1, 5001, AGENT_STATE_READY);
    activated(PGB, 2);
    request_route(PGB, 2, 77);
    assert_int_equal(last_sent(MSG_ROUTE_ANSWER)->msg.route_answer.kind, ROUTE_QUEUED);

    send_agent_state(PGB, 2, 5001, AGENT_STATE_READY);
    assert_int_equal(last_sent(MSG_ROUTE_ANSWER)->msg.route_answer.kind, ROUTE_LABEL);
}

/* A valid call record of the pair. */
static struct msg a_row(void)
{
    struct msg msg = {.kind = MSG_RECORD_TCD};
    msg.record_tcd = (struct msg_record_tcd){.outbox = 1,
                                             .peripheral = 5000,
                                             .icr_call_key = 7,
                                             .leg = 1,
                                             .wall_us = WALL_US,
                                             .call = {UINT64_C(4) << 56 | 9},
                                             .disposition = 13,
                                             .agent = {5001},
                                             .device = {1}};
    return msg;
}

static struct msg a_state(void)
{
    struct msg msg = {.kind = MSG_RECORD_STATE};
    msg.record_state = (struct msg_record_state){
        .outbox = 1, .peripheral = 5000, .agent = {5001}, .wall_us = WALL_US};
    return msg;
}

TEST(test_icm__implausible_records_are_rejected)
{
    started();

    struct msg bad[14];
    uint32_t n = 0;

    for (; n < 10; n++) {
        bad[n] = a_row();
    }
    for (; n < 13; n++) {
        bad[n] = a_state();
    }

    bad[0].record_tcd.peripheral = 5001;
    bad[1].record_tcd.icr_call_key = 0;
    bad[2].record_tcd.leg = 0;
    bad[3].record_tcd.wall_us = INT64_MAX;
    bad[4].record_tcd.wall_us = -1;
    bad[5].record_tcd.call.v = 9;
    bad[6].record_tcd.disposition = 0;
    bad[7].record_tcd.agent.v = 4711;
    bad[8].record_tcd.device.v = UINT32_MAX;
    bad[9].record_tcd.device.v = 0;
    bad[10].record_state.agent.v = 0;
    bad[11].record_state.peripheral = 0;
    bad[12].record_state.wall_us = 0;
    bad[n] = a_row();
    bad[n++].record_tcd.icr_call_key = UINT64_C(1) << 47;

    uint32_t before = seen.stored_n;
    for (uint32_t i = 0; i < n; i++) {
        icm_message(&icm, now, PGA, &bad[i]);
    }
    assert_int_equal(seen.stored_n, before);
    assert_int_equal(icm.rejected, n);

    struct msg good = a_row();
    icm_message(&icm, now, PGA, &good);
    assert_int_equal(seen.stored_n, before + 1);
}

TEST(test_icm__a_record_under_an_old_epoch_is_stored_and_acknowledged)
{
    started();

    activated(PGB, 5);
    struct msg msg = a_row();
    msg.record_tcd.outbox = 41;
    icm_message(&icm, now, PGA, &msg);
    msg.record_tcd.outbox = 42;
    icm_message(&icm, now, PGA, &msg);
    assert_null(last_sent(MSG_RECORD_ACK));

    icm_stored(&icm, now, seen.stored_n - 1);
    assert_int_equal(last_sent(MSG_RECORD_ACK)->msg.record_ack.outbox, 41);

    icm_stored(&icm, now, seen.stored_n);
    assert_int_equal(last_sent(MSG_RECORD_ACK)->msg.record_ack.outbox, 42);
    assert_int_equal(last_sent(MSG_RECORD_ACK)->peer.v, PGA.v);
}

TEST(test_icm__a_pinned_record_is_stored_whatever_its_ids)
{
    started();
    struct msg msg = a_row();
    msg.record_tcd.agent.v = 999999;
    msg.record_tcd.device.v = 0;
    msg.record_tcd.call.v = UINT64_MAX;
    const uint64_t before = seen.stored_n;

    icm_message(&icm, now, PGA, &msg);
    assert_int_equal(seen.stored_n, before);

    msg.record_tcd.pinned = true;
    icm_message(&icm, now, PGA, &msg);
    assert_int_equal(seen.stored_n, before + 1);
}

TEST(test_icm__more_records_than_the_ring_holds_are_all_acknowledged)
{
    started();

    struct msg msg = a_state();
    for (uint64_t i = 1; i <= ACKS_WAITING_MAX + 100; i++) {
        msg.record_state.outbox = i;
        icm_message(&icm, now, PGA, &msg);
    }

    icm_stored(&icm, now, seen.stored_n);
    assert_int_equal(last_sent(MSG_RECORD_ACK)->msg.record_ack.outbox, ACKS_WAITING_MAX + 100);
}

TEST(test_icm__a_hello_in_the_name_of_the_other_side_is_rejected)
{
    started();

    struct msg msg = {.kind = MSG_PG_HELLO};
    msg.pg_hello.side = SIDE_B;
    msg.pg_hello.pair = 5000;
    msg.pg_hello.wants_active = true;
    icm_message(&icm, now, PGA, &msg);
    assert_int_equal(icm.rejected, 1);
}

TEST(test_icm__a_message_of_another_link_is_rejected)
{
    started();
    struct msg msg = {.kind = MSG_STATION_DIAL};
    icm_message(&icm, now, PGA, &msg);
    assert_int_equal(traced(EVENT_MESSAGE_REJECTED), 1);
}

TEST(test_icm__an_implausibly_high_epoch_is_rejected)
{
    started();

    activated(PGA, UINT32_MAX); /* rejected even before any epoch is known */
    assert_null(last_sent(MSG_PG_GRANT));

    activated(PGA, 0);
    assert_int_equal(last_sent(MSG_PG_GRANT)->msg.pg_grant.epoch, 1);

    activated(PGB, 1 + EPOCH_AHEAD_MAX + 1);
    assert_int_equal(last_sent(MSG_PG_GRANT)->peer.v, PGA.v);
    assert_int_equal(traced(EVENT_MESSAGE_REJECTED), 2);

    activated(PGB, 2); /* the next epoch, as after a give-up, is accepted */
    assert_true(last_sent(MSG_PG_GRANT)->msg.pg_grant.epoch == 2);
}
