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

/* conforms: 24 */
TEST(test_pg_duplex__first_side_is_active_and_the_other_has_no_monitors)
{
    struct pg_world *w = pair();
    assert_true(pg_world_is_active(w, A));
    assert_false(pg_world_is_active(w, B));
    assert_int_equal(w->sides[A].monitored_n, PG_WORLD_AGENTS + 1);
    assert_int_equal(w->sides[B].monitored_n, 0);
    assert_true(w->sides[B].pg.pim.in_service);
    assert_false(w->sides[A].active_before_monitors);
    pg_world_free(w);
}

/* conforms: 29 */
TEST(test_pg_duplex__side_b_alone_waits_and_then_goes_active)
{
    struct pg_world *w = pg_world_new();

    pg_world_start(w, B);
    pg_world_run(w, 2500);
    assert_false(pg_world_is_active(w, B));

    pg_world_run(w, 1000);
    assert_true(pg_world_is_active(w, B));
    pg_world_free(w);
}

/* conforms: 20, 25 */
TEST(test_pg_duplex__lost_provider_causes_a_switch_that_waits_for_monitors)
{
    struct pg_world *w = pair();

    pg_world_cti(w, A, false);
    pg_world_run(w, 1000);
    assert_false(pg_world_is_active(w, A));
    assert_true(pg_world_is_active(w, B));
    assert_false(w->sides[B].active_before_monitors);
    assert_int_equal(w->sides[B].monitored_n, PG_WORLD_AGENTS + 1);
    assert_int_equal(w->highest, 2);
    pg_world_free(w);
}

/* conforms: 28 */
TEST(test_pg_duplex__the_pair_does_not_fail_back)
{
    struct pg_world *w = pair();

    pg_world_cti(w, A, false);
    pg_world_run(w, 1000);
    pg_world_cti(w, A, true);
    pg_world_run(w, 60000);
    assert_true(pg_world_is_active(w, B));
    assert_false(pg_world_is_active(w, A));
    assert_true(w->sides[A].pg.pim.in_service);
    assert_int_equal(w->sides[A].monitored_n, 0);
    assert_int_equal(w->highest, 2);
    pg_world_free(w);
}

/* conforms: 30 */
TEST(test_pg_duplex__no_side_is_active_until_one_has_a_provider)
{
    for (int which = A; which <= B; which++) {
        struct pg_world *w = pair();

        pg_world_cti(w, A, false);
        pg_world_kill(w, B);
        pg_world_run(w, 10000);
        assert_false(pg_world_is_active(w, A));
        assert_false(pg_world_is_active(w, B));

        if (which == A) {
            pg_world_cti(w, A, true);
        } else {
            pg_world_start(w, B);
        }

        pg_world_run(w, 10000);
        assert_true(pg_world_is_active(w, which));
        assert_false(pg_world_is_active(w, 1 - which));
        pg_world_free(w);
    }
}

/* conforms: 22 */
TEST(test_pg_duplex__killed_process_is_replaced)
{
    struct pg_world *w = pair();

    pg_world_kill(w, A);
    pg_world_run(w, 2000);
    assert_true(pg_world_is_active(w, B));

    pg_world_start(w, A);
    pg_world_run(w, 10000);
    assert_true(pg_world_is_active(w, B));
    assert_false(pg_world_is_active(w, A));
    pg_world_free(w);
}

TEST(test_pg_duplex__cut_private_link_leaves_one_active_side_and_no_rows)
{
    struct pg_world *w = pair();
    log_in_agents(w, A);

    pg_world_routed_call(w, A, 0, 0x0100010000000001);
    pg_world_private(w, false);
    pg_world_run(w, 5000);
    assert_true(pg_world_is_active(w, A));
    assert_false(pg_world_is_active(w, B));
    assert_true(w->refused > 0);
    assert_int_equal(w->sides[A].rows_n, 0);
    assert_int_equal(w->sides[B].rows_n, 0);

    pg_world_private(w, true);
    pg_world_run(w, 1000);
    assert_int_equal(w->sides[B].rows_n, 0);
    assert_true(opc_state_digest(&w->sides[A].pg.opc) == opc_state_digest(&w->sides[B].pg.opc));
    pg_world_free(w);
}

TEST(test_pg_duplex__standby_resyncs_after_a_cut_private_link)
{
    struct pg_world *w = pair();
    log_in_agents(w, A);

    pg_world_private(w, false);
    pg_world_routed_call(w, A, 0, 0x0100010000000001);
    pg_world_private(w, true);
    pg_world_run(w, 1000);
    assert_true(pg_world_is_active(w, A));
    assert_true(opc_state_digest(&w->sides[A].pg.opc) == opc_state_digest(&w->sides[B].pg.opc));

    pg_world_kill(w, A);
    pg_world_run(w, 2000);
    assert_true(pg_world_is_active(w, B));
    assert_int_equal(w->sides[B].rows_n, 1);
    assert_true(w->sides[B].rows[0].partial);
    pg_world_free(w);
}

/* The side closed its provider when it gave up. It must not ask for a grant until the new provider
 * is in service. */
TEST(test_pg_duplex__side_that_gave_up_waits_for_a_provider_in_service)
{
    struct pg_world *w = pair();

    pg_world_cti(w, B, false);
    pg_world_run(w, 1000);
    w->sides[A].cti_out = true;
    struct msg msg = {.kind = MSG_PG_GRANT};
    msg.pg_grant.side = SIDE_A;
    msg.pg_grant.pair = 5000;
    msg.pg_grant.epoch = 9;
    w->highest = 9;
    pg_message(&w->sides[A].pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM, &msg);
    pg_world_run(w, 5000);
    assert_false(pg_world_is_active(w, A));
    assert_int_equal(w->highest, 9);

    pg_world_service(w, A);
    pg_world_run(w, 100);
    assert_true(pg_world_is_active(w, A));
    assert_int_equal(w->highest, 10);
    pg_world_free(w);
}

TEST(test_pg_duplex__side_with_an_older_epoch_steps_down)
{
    struct pg_world *w = pair();

    struct msg msg = {.kind = MSG_PG_GRANT};
    msg.pg_grant.side = SIDE_A;
    msg.pg_grant.pair = 5000;
    msg.pg_grant.epoch = 9;
    msg.pg_grant.active = false;
    w->highest = 9;
    w->active = PG_WORLD_B;
    pg_message(&w->sides[A].pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM, &msg);
    assert_false(pg_world_is_active(w, A));
    assert_int_equal(pg_world_count(&w->sides[A], EVENT_PG_STANDBY), 1);
    pg_world_free(w);
}

TEST(test_pg_duplex__failure_rows_of_both_sides_have_the_same_keys)
{
    struct pg_world *w = pair();
    log_in_agents(w, A);

    pg_world_routed_call(w, A, 0, 0x0100010000000001);
    pg_world_routed_call(w, A, 1, 0x0100010000000002);
    pg_world_event(w, A, DEVICE_EVENT_OFFERED, pg_world_point(w), 0x0100010000000003, REASON_NONE);
    pg_world_run(w, 100);
    pg_world_cti(w, A, false);
    pg_world_run(w, 1000);
    assert_int_equal(w->sides[A].rows_n, 3);
    assert_int_equal(w->sides[B].rows_n, 3);
    for (uint32_t i = 0; i < 3; i++) {
        const struct msg_record_tcd *row = &w->sides[A].rows[i];
        assert_true(row->partial);
        assert_int_equal(row->disposition, 27);
        assert_int_not_equal(row->fail_cause, REASON_NONE);
        uint32_t same = 0;
        for (uint32_t j = 0; j < 3; j++) {
            const struct msg_record_tcd *other = &w->sides[B].rows[j];
            same += other->icr_call_key == row->icr_call_key && other->leg == row->leg &&
                    other->segment == row->segment && call_id_eq(other->call, row->call) &&
                    other->talk_ms == row->talk_ms;
        }
        assert_int_equal(same, 1);
    }
    pg_world_free(w);
}

/* conforms: 43 */
TEST(test_pg_duplex__call_that_outlives_the_switch_gets_a_second_row)
{
    struct pg_world *w = pair();
    log_in_agents(w, A);

    pg_world_routed_call(w, A, 0, 0x0100010000000001);
    pg_world_run(w, 100);
    pg_world_kill(w, A);
    pg_world_run(w, 2000);
    assert_true(pg_world_is_active(w, B));
    assert_int_equal(w->sides[B].rows_n, 1);
    assert_true(w->sides[B].rows[0].partial);
    assert_int_equal(w->sides[B].rows[0].fail_cause, REASON_PEER_LOST);

    pg_world_open(w, B, 0);
    pg_world_event(w, B, DEVICE_EVENT_DISCONNECTED, (struct device_id){1}, 0x0100010000000001,
                   REASON_HUNG_UP);
    pg_world_ask(w, B, 0, AGENT_REQUEST_WRAPUP_DONE);
    assert_int_equal(w->sides[B].rows_n, 2);
    const struct msg_record_tcd *second = &w->sides[B].rows[1];
    assert_false(second->partial);
    assert_int_equal(second->segment, 1);
    assert_int_equal(second->key, 0);
    assert_int_not_equal(second->icr_call_key, w->sides[B].rows[0].icr_call_key);
    pg_world_free(w);
}

/* Side A dies either just after it wrote a row, or long after. B writes the row only in the first
 * case. */
TEST(test_pg_duplex__a_row_that_the_dead_side_may_not_have_stored_is_written_again)
{
    for (unsigned late = 0; late <= 1; late++) {
        struct pg_world *w = pair();
        log_in_agents(w, A);

        pg_world_routed_call(w, A, 0, 0x0100010000000001);
        pg_world_run(w, 100);
        pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, (struct device_id){1}, 0x0100010000000001,
                       REASON_HUNG_UP);
        pg_world_wrapup(w, A, 0, 0x0100010000000001, "sold");
        pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
        pg_world_run(w, late == 1 ? 2000 : 10);
        assert_int_equal(w->sides[A].rows_n, 1);
        assert_int_equal(w->sides[B].rows_n, 0);

        pg_world_kill(w, A);
        pg_world_run(w, 2000);
        assert_true(pg_world_is_active(w, B));
        assert_int_equal(w->sides[B].rows_n, late == 1 ? 0 : 1);
        if (late == 0) {
            struct msg_record_tcd same = w->sides[B].rows[0];
            same.outbox = w->sides[A].rows[0].outbox;   /* each side numbers its own outbox */
            same.wall_us = w->sides[A].rows[0].wall_us; /* and has its own clock */
            assert_memory_equal(&same, &w->sides[A].rows[0], sizeof same);
        }
        pg_world_free(w);
    }
}

/* A call that agent 1 dials, and that is refused. It leaves one row. */
static void write_a_row(struct pg_world *w, uint64_t call)
{
    pg_world_event(w, A, DEVICE_EVENT_ORIGINATED, (struct device_id){1}, call, REASON_NONE);
    pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, (struct device_id){1}, call, REASON_BUSY);
}

TEST(test_pg_duplex__a_row_that_waits_for_a_slow_disk_survives_its_side)
{
    for (unsigned gives_up = 0; gives_up <= 1; gives_up++) {
        struct pg_world *w = pair();
        w->sides[A].holds_disk = true;
        write_a_row(w, 0x0100010000000001);
        pg_world_run(w, 5000);
        assert_int_equal(w->sides[A].rows_n, 1);

        if (gives_up) {
            pg_world_cti(w, A, false);
            pg_world_run(w, 5000);
            assert_true(pg_world_is_active(w, B));
        }
        assert_int_equal(w->sides[B].rows_n, 0);

        pg_world_kill(w, A);
        pg_world_run(w, 2000);
        assert_int_equal(w->sides[B].rows_n, 1);
        assert_int_equal(w->sides[B].rows[0].icr_call_key, w->sides[A].rows[0].icr_call_key);
        pg_world_free(w);
    }
}

TEST(test_pg_duplex__the_standby_drops_a_row_once_the_slow_disk_has_it)
{
    struct pg_world *w = pair();
    w->sides[A].holds_disk = true;
    write_a_row(w, 0x0100010000000001);
    pg_world_run(w, 5000);

    w->sides[A].holds_disk = false;
    pg_world_run(w, 500);
    pg_world_kill(w, A);
    pg_world_run(w, 2000);
    assert_int_equal(w->sides[B].rows_n, 0);
    pg_world_free(w);
}

TEST(test_pg_duplex__a_standby_without_room_writes_the_oldest_row_itself)
{
    struct pg_world *w = pair();
    w->sides[A].holds_disk = true;
    for (uint64_t i = 1; i <= STANDBY_ROWS_ROWS + 1; i++) {
        w->sides[A].rows_n = 0;
        w->sides[A].events_n = 0;
        write_a_row(w, 0x0100010000000000 + i);
        pg_world_run(w, 10);
    }

    assert_int_equal(w->sides[B].rows_n, 1);
    assert_true(w->sides[B].rows[0].call.v == 0x0100010000000001);
    pg_world_free(w);
}

/* After a switch, an agent regains call control either at once, or only when the call from before
 * the switch has ended. */
TEST(test_pg_duplex__a_policy_sets_when_call_control_returns_after_a_switch)
{
    for (unsigned wait = 0; wait <= 1; wait++) {
        struct pg_world *w = pair();
        w->topology.policies.control = wait == 1 ? CONTROL_UNTIL_CLEAR : CONTROL_SNAPSHOT;
        log_in_agents(w, A);

        pg_world_routed_call(w, A, 0, 0x0100010000000001);
        pg_world_run(w, 100);
        pg_world_kill(w, A);
        pg_world_run(w, 2000);
        pg_world_open(w, B, 0);
        uint32_t before = w->sides[B].requests_n;
        pg_world_key(w, B, 0, 0x0100010000000001, KEY_HOLD);
        pg_world_run(w, 100);
        assert_int_equal(w->sides[B].requests_n, before + (wait == 1 ? 0 : 1));
        assert_int_equal(w->control, wait == 1 ? REASON_UNTIL_CLEAR : REASON_NONE);

        pg_world_event(w, B, DEVICE_EVENT_DISCONNECTED, (struct device_id){1}, 0x0100010000000001,
                       REASON_HUNG_UP);
        pg_world_ask(w, B, 0, AGENT_REQUEST_WRAPUP_DONE);
        pg_world_routed_call(w, B, 0, 0x0100010000000002);
        before = w->sides[B].requests_n;
        pg_world_key(w, B, 0, 0x0100010000000002, KEY_HOLD);
        pg_world_run(w, 100);
        assert_int_equal(w->sides[B].requests_n, before + 1);
        pg_world_free(w);
    }
}

/* conforms: 37 */
TEST(test_pg_duplex__restarted_side_fetches_the_state_of_its_peer)
{
    struct pg_world *w = pair();
    log_in_agents(w, A);

    pg_world_kill(w, B);
    pg_world_routed_call(w, A, 0, 0x0100010000000001);
    assert_int_equal(pg_world_count(&w->sides[B], EVENT_PG_SYNCED), 1);

    pg_world_start(w, B);
    pg_world_run(w, 500);
    assert_int_equal(pg_world_count(&w->sides[B], EVENT_PG_SYNCED), 2);
    assert_true(opc_state_digest(&w->sides[A].pg.opc) == opc_state_digest(&w->sides[B].pg.opc));

    pg_world_routed_call(w, A, 1, 0x0100010000000002);
    pg_world_run(w, 500);
    assert_true(opc_state_digest(&w->sides[A].pg.opc) == opc_state_digest(&w->sides[B].pg.opc));
    pg_world_free(w);
}

/* Both sides lose their providers, and A is granted again. B's copy of the state is then stale. */
TEST(test_pg_duplex__a_reactivated_side_transfers_its_state_again)
{
    struct pg_world *w = pair();

    pg_world_cti(w, B, false);
    pg_world_cti(w, A, false);
    pg_world_run(w, 1000);
    assert_false(pg_world_is_active(w, A));

    pg_world_cti(w, A, true);
    pg_world_run(w, 5000);
    assert_true(pg_world_is_active(w, A));

    log_in_agents(w, A);
    pg_world_routed_call(w, A, 0, 0x0100010000000001);
    pg_world_run(w, 1000);
    assert_true(opc_state_digest(&w->sides[A].pg.opc) == opc_state_digest(&w->sides[B].pg.opc));

    pg_world_cti(w, B, true);
    pg_world_run(w, 1000);
    pg_world_kill(w, A);
    pg_world_run(w, 5000);
    assert_true(pg_world_is_active(w, B));
    assert_int_equal(w->sides[B].rows_n, 1);
    assert_true(w->sides[B].rows[0].partial);
    pg_world_free(w);
}

/* conforms: 48 */
TEST(test_pg_duplex__agents_keep_their_state_unless_their_phone_moved)
{
    struct pg_world *w = pair();
    log_in_agents(w, A);

    pg_world_cti(w, A, false);
    pg_world_device(w, true, (struct device_id){1}, 2);  /* registered elsewhere meanwhile */
    pg_world_device(w, false, (struct device_id){2}, 1); /* still unregistered */
    pg_world_run(w, 1000);
    assert_true(pg_world_is_active(w, B));

    /* The fail-over itself is reported for every agent, and then the two lost phones. */
    assert_int_equal(w->sides[B].logouts_n, PG_WORLD_AGENTS + 2);
    for (uint32_t i = 0; i < w->sides[B].logouts_n; i++) {
        assert_int_equal(w->sides[B].logouts[i].reason_code, i < PG_WORLD_AGENTS ? 50002 : 50003);
    }

    pg_world_open(w, B, 2);
    assert_int_equal(w->opened[2].reason, REASON_NONE);
    assert_int_equal(w->opened[2].state, AGENT_STATE_READY);
    assert_int_equal(w->agents[0].state, AGENT_STATE_LOGGED_OFF);
    assert_int_equal(w->agents[2].state, AGENT_STATE_READY);
    pg_world_free(w);
}

/* conforms: 49, 52 */
TEST(test_pg_duplex__desktops_are_closed_and_find_the_other_side)
{
    struct pg_world *w = pair();
    log_in_agents(w, A);

    pg_world_open(w, B, 0);
    assert_int_equal(w->opened[0].reason, REASON_NOT_ACTIVE);

    pg_world_cti(w, A, false);
    pg_world_run(w, 1000);
    assert_int_equal(w->closed, PG_WORLD_AGENTS);

    pg_world_open(w, B, 0);
    assert_int_equal(w->opened[0].reason, REASON_NONE);
    pg_world_free(w);
}

/* The test plays an active side A, and side B has requested its state. */
static struct pg_world *awaiting_state(void)
{
    struct pg_world *w = pg_world_new();
    struct msg msg = {.kind = MSG_PRIVATE_STATUS};
    pg_world_start(w, B);
    pg_link_up(&w->sides[B].pg, w->now, LINK_PRIVATE, PG_WORLD_A);
    msg.private_status.active = true;
    msg.private_status.epoch = 1;
    pg_message(&w->sides[B].pg, w->now, LINK_PRIVATE, PG_WORLD_A, &msg);
    assert_int_equal(w->sides[B].pg.sync, PG_SYNC_ASKED);
    return w;
}

/* Send one call of the state transfer, without its legs. */
static void transfer_call(struct pg_world *w, uint64_t call)
{
    struct msg msg = {.kind = MSG_PRIVATE_LEG};
    msg.private_leg.call.v = call;
    msg.private_leg.icr_call_key = 7;
    pg_message(&w->sides[B].pg, w->now, LINK_PRIVATE, PG_WORLD_A, &msg);
}

TEST(test_pg_duplex__an_incomplete_state_transfer_is_discarded)
{
    struct pg_world *w = awaiting_state();

    transfer_call(w, 0x0100010000000001);
    pg_link_down(&w->sides[B].pg, w->now, LINK_PRIVATE, PG_WORLD_A, REASON_TIMEOUT);
    pg_world_run(w, 4000);
    assert_true(pg_world_is_active(w, B));
    assert_int_equal(w->sides[B].pg.opc.calls_n, 0);

    pg_world_cti(w, B, false);
    pg_world_run(w, 1000);
    assert_false(pg_world_is_active(w, B));
    assert_int_equal(w->sides[B].rows_n, 0);
    pg_world_free(w);
}

TEST(test_pg_duplex__an_incoherent_state_is_rejected)
{
    struct pg_world *w = awaiting_state();

    struct msg last = {.kind = MSG_PRIVATE_LEG};
    last.private_leg.last = true;
    transfer_call(w, 0x0100010000000001); /* invalid: no leg, and not being redirected */
    pg_message(&w->sides[B].pg, w->now, LINK_PRIVATE, PG_WORLD_A, &last);
    assert_int_equal(w->sides[B].pg.sync, PG_SYNC_NONE);
    assert_int_equal(pg_world_count(&w->sides[B], EVENT_MESSAGE_REJECTED), 1);
    pg_world_free(w);
}

TEST(test_pg_duplex__an_implausible_epoch_from_the_peer_is_ignored)
{
    struct pg_world *w = pair();

    struct msg msg = {.kind = MSG_PRIVATE_STATUS};
    msg.private_status.active = true;
    msg.private_status.epoch = UINT32_MAX;
    pg_message(&w->sides[A].pg, w->now, LINK_PRIVATE, PG_WORLD_B, &msg);
    pg_world_run(w, 1000);
    assert_true(pg_world_is_active(w, A));
    assert_int_equal(w->sides[A].pg.duplex.highest, 1);
    pg_world_free(w);
}

TEST(test_pg_duplex__side_stays_active_if_the_controller_reconnects_to_its_peer_first)
{
    struct pg_world *w = pair();

    pg_world_controller(w, false);
    pg_world_run(w, 5000);
    w->controller_up = true;
    w->controller_linked[B] = true;
    pg_link_up(&w->sides[B].pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM);
    pg_world_run(w, 300);
    w->controller_linked[A] = true;
    pg_link_up(&w->sides[A].pg, w->now, LINK_CONTROLLER, PG_WORLD_ICM);
    pg_world_run(w, 5000);
    assert_true(pg_world_is_active(w, A));
    assert_false(pg_world_is_active(w, B));
    pg_world_free(w);
}

/* The JTAPI link breaks just before the grant arrives, and comes back afterwards. */
TEST(test_pg_duplex__side_granted_while_its_provider_resumes_waits_for_the_provider)
{
    struct pg_world *w = pg_world_new();

    pg_world_start(w, B);
    pg_world_run(w, 2950);
    assert_false(pg_world_is_active(w, B));

    pg_world_cti(w, B, false);
    pg_world_run(w, 100);
    assert_int_equal(w->sides[B].monitored_n, 0);

    pg_world_cti(w, B, true);
    pg_world_run(w, 6000);
    assert_true(pg_world_is_active(w, B));
    assert_false(w->sides[B].active_before_monitors);
    pg_world_free(w);
}

/* The standby asks for the state while the granted side still waits for its JTAPI link. */
TEST(test_pg_duplex__a_standby_that_asks_before_its_peer_has_begun_follows_it)
{
    struct pg_world *w = pg_world_new();
    struct pg_world_side *granted = &w->sides[B];

    pg_world_start(w, B);
    pg_world_run(w, 2950);
    pg_link_down(&granted->pg, w->now, LINK_JTAPI, granted->cti, REASON_TIMEOUT);
    pg_world_run(w, 60);

    pg_world_start(w, A);
    pg_world_run(w, 40);
    assert_int_not_equal(w->sides[A].pg.sync, PG_SYNC_NONE);
    assert_int_equal(granted->monitored_n, 0);

    pg_link_up(&granted->pg, w->now, LINK_JTAPI, granted->cti);
    pg_world_run(w, 3000);
    assert_true(pg_world_is_active(w, B));

    log_in_agents(w, B);
    pg_world_run(w, 500);
    assert_true(opc_state_digest(&w->sides[A].pg.opc) == opc_state_digest(&granted->pg.opc));
    pg_world_free(w);
}

/* B is granted while its JTAPI link is down, and loses its provider before it can begin. If it
 * slept, its copy still has a call that A has ended since. */
TEST(test_pg_duplex__a_side_that_gives_up_before_it_begins_cuts_only_a_current_copy)
{
    const uint64_t call = 0x0100010000000001;

    for (unsigned stale = 0; stale <= 1; stale++) {
        struct pg_world *w = pair();
        const struct pg_world_side *granted = &w->sides[B];
        log_in_agents(w, A);
        pg_world_routed_call(w, A, 0, call);

        if (stale == 1) {
            pg_world_sleep(w, B);
            pg_world_missed(w, B, LINK_PRIVATE);
            pg_world_event(w, A, DEVICE_EVENT_DISCONNECTED, (struct device_id){1}, call,
                           REASON_HUNG_UP);
            pg_world_ask(w, A, 0, AGENT_REQUEST_WRAPUP_DONE);
            pg_world_run(w, 2000);
        }
        assert_int_equal(w->sides[A].rows_n, stale);

        pg_world_cti(w, B, false);
        pg_world_kill(w, A);
        if (stale == 1) {
            pg_world_wake(w, B);
        }
        assert_int_equal(granted->pg.duplex.state, DUPLEX_MONITORING);
        assert_int_equal(granted->pg.opc.calls_n, 1);

        pg_world_run(w, 2000);
        assert_int_equal(pg_world_count(granted, EVENT_PG_ACTIVE), 0);
        assert_int_equal(pg_world_count(granted, EVENT_PG_STANDBY), 1);
        assert_int_equal(granted->rows_n, stale == 1 ? 0 : 1);
        pg_world_free(w);
    }
}
