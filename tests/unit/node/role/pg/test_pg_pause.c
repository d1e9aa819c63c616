/* A PG side whose process was stopped for a while, and which may have been replaced meanwhile. */
#include "tests/unit/node/role/pg/pg_world.h"
#include "tests/unit/unit.h"

#define A 0
#define B 1

static struct pg_world *pair(void)
{
    struct pg_world *w = pg_world_new();
    pg_world_start(w, A);
    pg_world_run(w, 500);
    pg_world_start(w, B);
    pg_world_run(w, 500);
    return w;
}

/* Log in every agent at the side, and set them READY. */
static void log_in_agents(struct pg_world *w, int side)
{
    for (uint32_t i = 0; i < PG_WORLD_AGENTS; i++) {
        pg_world_open(w, side, i);
        pg_world_ask(w, side, i, AGENT_REQUEST_LOGIN);
        pg_world_ask(w, side, i, AGENT_REQUEST_READY);
    }
    pg_world_run(w, 200);
}

/* Side A hangs during a call, for long enough that side B takes over. */
static struct pg_world *hung_and_replaced(void)
{
    struct pg_world *w = pair();
    log_in_agents(w, A);
    pg_world_routed_call(w, A, 0, 0x0100010000000001);
    pg_world_run(w, 100);
    pg_world_sleep(w, A);
    pg_world_run(w, 500);
    pg_world_missed(w, A, LINK_PRIVATE);
    pg_world_run(w, 500);
    pg_world_missed(w, A, LINK_CONTROLLER);
    pg_world_run(w, 1000);
    assert_true(pg_world_is_active(w, B));
    return w;
}

TEST(test_pg_pause__paused_side_writes_no_rows_for_calls_that_its_peer_handled)
{
    struct pg_world *w = hung_and_replaced();

    for (int side = A; side <= B; side++) {
        pg_world_event(w, side, DEVICE_EVENT_DISCONNECTED, (struct device_id){1},
                       0x0100010000000001, REASON_HUNG_UP);

        pg_world_event(w, side, DEVICE_EVENT_ORIGINATED, (struct device_id){2}, 0x0100010000000002,
                       REASON_NONE);
        pg_world_event(w, side, DEVICE_EVENT_DISCONNECTED, (struct device_id){2},
                       0x0100010000000002, REASON_BUSY);
        pg_world_event(w, side, DEVICE_EVENT_OFFERED, pg_world_point(w), 0x0100010000000003,
                       REASON_NONE);
    }

    pg_world_wake(w, A);
    pg_world_run(w, 1000);
    assert_true(pg_world_is_active(w, B));
    assert_false(pg_world_is_active(w, A));

    /* A writes only the call from before its pause: with B's key, and no longer than B's row. */
    assert_int_equal(w->sides[A].rows_n, 1);
    const struct msg_record_tcd *row = &w->sides[A].rows[0];
    const struct msg_record_tcd *first = &w->sides[B].rows[0];
    assert_true(row->partial);
    assert_true(call_id_eq(row->call, (struct call_id){0x0100010000000001}));
    assert_int_equal(row->icr_call_key, first->icr_call_key);
    assert_int_equal(row->leg, first->leg);
    assert_int_equal(row->segment, first->segment);
    assert_true(row->duration_ms <= first->duration_ms);
    pg_world_free(w);
}

/* Side B was active for a while and gave up again. Side A gets the grant, but must not continue
 * with the calls that it tracked before its pause. */
TEST(test_pg_pause__paused_side_reactivates_if_it_was_replaced_meanwhile)
{
    struct pg_world *w = hung_and_replaced();

    pg_world_cti(w, B, false);
    pg_world_run(w, 1000);
    assert_false(pg_world_is_active(w, B));

    uint32_t activations = pg_world_count(&w->sides[A], EVENT_PG_ACTIVE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, (struct device_id){1}, 0x0100010000000001,
                   REASON_HUNG_UP);
    pg_world_event(w, A, DEVICE_EVENT_ORIGINATED, (struct device_id){2}, 0x0100010000000002,
                   REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, (struct device_id){2}, 0x0100010000000002,
                   REASON_BUSY);
    pg_world_wake(w, A);
    pg_world_run(w, 1000);

    assert_true(pg_world_is_active(w, A));
    assert_int_equal(pg_world_count(&w->sides[A], EVENT_PG_STANDBY), 1);
    assert_int_equal(pg_world_count(&w->sides[A], EVENT_PG_ACTIVE), activations + 1);
    assert_int_equal(w->sides[A].pg.duplex.epoch, w->highest);

    /* The only row is that of the call from before the pause. */
    assert_int_equal(w->sides[A].rows_n, 1);
    assert_true(w->sides[A].rows[0].partial);
    pg_world_free(w);
}

TEST(test_pg_pause__briefly_paused_side_continues_with_its_calls)
{
    struct pg_world *w = pair();
    log_in_agents(w, A);

    pg_world_routed_call(w, A, 0, 0x0100010000000001);
    pg_world_sleep(w, A);
    pg_world_run(w, 500);
    pg_world_missed(w, A, LINK_PRIVATE);
    pg_world_run(w, 200);
    pg_world_event(w, A, DEVICE_EVENT_ORIGINATED, (struct device_id){2}, 0x0100010000000002,
                   REASON_NONE);
    assert_int_equal(w->sides[A].missed_n > 0, true);

    pg_world_wake(w, A);
    pg_world_run(w, 1000);
    assert_true(pg_world_is_active(w, A));
    assert_false(pg_world_is_active(w, B));
    assert_int_equal(w->sides[A].rows_n, 0);
    assert_int_equal(w->sides[A].pg.opc.legs_n, 2);
    assert_int_equal(w->highest, 1);
    assert_true(opc_state_digest(&w->sides[A].pg.opc) == opc_state_digest(&w->sides[B].pg.opc));
    pg_world_free(w);
}

TEST(test_pg_pause__a_grant_from_before_the_pause_does_not_confirm_the_epoch)
{
    struct pg_world *w = hung_and_replaced();

    /* The controller confirmed A's epoch, A was stopped before it read that, and then B was
     * granted. */
    struct msg yes = {.kind = MSG_PG_GRANT};
    yes.pg_grant.side = SIDE_A;
    yes.pg_grant.pair = 5000;
    yes.pg_grant.epoch = 1;
    yes.pg_grant.active = true;
    yes.pg_grant.hello = w->hello[A];
    w->sides[A].asleep = false;
    pg_message(&w->sides[A].pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM, &yes);
    w->sides[A].asleep = true;
    pg_world_event(w, A, DEVICE_EVENT_ORIGINATED, (struct device_id){2}, 0x0100010000000002,
                   REASON_NONE);
    pg_world_wake(w, A);
    pg_world_run(w, 1000);
    assert_false(pg_world_is_active(w, A));
    assert_int_equal(w->sides[A].rows_n, 1);
    pg_world_free(w);
}

/* Side B took over, wrote the row of A's call, and lost its provider. No side is active when A
 * resumes. */
TEST(test_pg_pause__replaced_side_cuts_its_calls_and_finds_them_again)
{
    struct pg_world *w = hung_and_replaced();

    pg_world_cti(w, B, false);
    pg_world_run(w, 1000);
    assert_false(pg_world_is_active(w, B));

    pg_world_wake(w, A);
    pg_world_run(w, 3000);
    assert_true(pg_world_is_active(w, A));
    assert_int_equal(pg_world_count(&w->sides[A], EVENT_PG_STANDBY), 1);
    assert_int_equal(pg_world_count(&w->sides[A], EVENT_PG_ACTIVE), 2);
    assert_int_equal(w->sides[A].rows_n, 1);
    assert_true(w->sides[A].rows[0].partial);
    assert_int_equal(w->sides[A].rows[0].icr_call_key, w->sides[B].rows[0].icr_call_key);

    /* The call is still up, and A found it again in a snapshot. */
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, (struct device_id){1}, 0x0100010000000001,
                   REASON_HUNG_UP);
    pg_world_run(w, 10000);
    assert_int_equal(w->sides[A].rows_n, 2);
    assert_false(w->sides[A].rows[1].partial);
    assert_int_equal(w->sides[A].rows[1].segment, 1);
    assert_int_not_equal(w->sides[A].rows[1].icr_call_key, w->sides[A].rows[0].icr_call_key);
    pg_world_free(w);
}

/* Side B hangs while a call is queued. The call ends at A, and then A gives up. B's copy of the
 * call is stale, so B must write no row for it. */
TEST(test_pg_pause__paused_standby_writes_no_rows_for_stale_calls)
{
    struct pg_world *w = pair();
    log_in_agents(w, A);

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), 0x0100010000000001, REASON_NONE);
    pg_world_run(w, 100);
    assert_int_equal(w->sides[B].pg.opc.legs_n, 1);

    pg_world_sleep(w, B);
    pg_world_run(w, 500);
    pg_world_missed(w, B, LINK_PRIVATE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, pg_world_point(w), 0x0100010000000001,
                   REASON_ABANDONED);
    pg_world_run(w, 500);
    assert_int_equal(w->sides[A].rows_n, 1);

    pg_world_missed(w, B, LINK_CONTROLLER);
    pg_world_cti(w, A, false);
    pg_world_run(w, 5000);
    assert_false(pg_world_is_active(w, A));

    pg_world_wake(w, B);
    pg_world_run(w, 5000);
    assert_true(pg_world_is_active(w, B));
    assert_int_equal(w->sides[B].rows_n, 0);
    assert_int_equal(w->sides[B].pg.opc.legs_n, 0);
    assert_int_equal(w->sides[B].pg.opc.calls_n, 0);
    pg_world_free(w);
}

TEST(test_pg_pause__resumed_side_waits_for_the_controller_to_confirm_its_epoch)
{
    struct pg_world *w = pair();
    log_in_agents(w, A);

    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), 0x0100010000000001, REASON_NONE);
    pg_world_label(w, A, 0); /* the reservation expires while A waits */
    pg_world_sleep(w, A);
    pg_world_run(w, 450);
    pg_world_controller(w, false);
    pg_world_wake(w, A);
    pg_world_run(w, 10000);
    assert_true(w->sides[A].pg.duplex.unsure);
    assert_int_equal(w->sides[A].pg.held_n, 0);

    pg_world_controller(w, true);
    pg_world_run(w, 10000);
    assert_true(pg_world_is_active(w, A));
    assert_false(w->sides[A].pg.duplex.unsure);
    assert_int_equal(w->sides[A].pg.opc.agents[0].state, AGENT_STATE_READY);
    assert_int_equal(w->highest, 1);
    pg_world_free(w);
}

TEST(test_pg_pause__unsure_side_without_a_controller_yields_to_its_peer)
{
    struct pg_world *w = pair();
    struct pg *pg = &w->sides[A].pg;
    pg_link_down(pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM, REASON_TIMEOUT);
    pg_world_sleep(w, A);
    pg_world_run(w, 450);
    pg_world_wake(w, A);
    w->controller_linked[A] = false;
    pg_world_run(w, 100);
    assert_true(pg->duplex.unsure);

    pg_world_run(w, 2000);

    assert_false(pg_world_is_active(w, A));
    assert_true(pg_world_is_active(w, B));
    pg_world_free(w);
}
