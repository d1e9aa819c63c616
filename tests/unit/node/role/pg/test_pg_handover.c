#include "tests/unit/node/role/pg/pg_world.h"
#include "tests/unit/unit.h"

#define A 0
#define B 1

/* Side A is active, and every agent is ready. */
static struct pg_world *working(void)
{
    struct pg_world *w = pg_world_new();
    pg_world_start(w, A);
    pg_world_run(w, 500);
    pg_world_start(w, B);
    pg_world_run(w, 500);

    for (uint32_t i = 0; i < PG_WORLD_AGENTS; i++) {
        pg_world_open(w, A, i);
        pg_world_ask(w, A, i, AGENT_REQUEST_LOGIN);
        pg_world_ask(w, A, i, AGENT_REQUEST_READY);
    }
    pg_world_run(w, 200);
    return w;
}

static enum reason hand_over(struct pg_world *w, int side)
{
    return pg_hand_over(&w->sides[side].pg, w->now);
}

/* Run until side B has its monitors, which side A hears with B's next status. */
static void prepare(struct pg_world *w)
{
    assert_int_equal(hand_over(w, A), REASON_NONE);
    for (int ms = 0; ms < 1000 && !pim_all_confirmed(&w->sides[B].pg.pim); ms++) {
        pg_world_run(w, 1);
        assert_true(pg_world_is_active(w, A));
    }
    assert_int_equal(w->sides[B].monitored_n, PG_WORLD_AGENTS + 1);
}

TEST(test_pg_handover__the_active_side_works_until_its_peer_has_all_monitors)
{
    struct pg_world *w = working();
    prepare(w);

    pg_world_run(w, 300);
    assert_true(pg_world_is_active(w, B));
    assert_false(pg_world_is_active(w, A));
    assert_int_equal(w->sides[A].pg.duplex.why, REASON_PLANNED);

    pg_world_run(w, 500);
    assert_int_equal(hand_over(w, B), REASON_NONE);
    pg_world_run(w, 500);
    assert_true(pg_world_is_active(w, A));
    pg_world_free(w);
}

TEST(test_pg_handover__agents_keep_their_state_and_no_logout_is_reported)
{
    struct pg_world *w = working();
    prepare(w);
    pg_world_run(w, 500);

    pg_world_open(w, B, 0);
    assert_int_equal(w->opened[0].state, AGENT_STATE_READY);
    assert_int_equal(w->sides[A].logouts_n + w->sides[B].logouts_n, 0);

    /* The next switch is a fail-over again. */
    pg_world_cti(w, B, false);
    pg_world_run(w, 1000);
    assert_int_equal(w->sides[A].logouts_n, PG_WORLD_AGENTS);
    assert_int_equal(w->sides[A].logouts[0].reason_code, LOGOUT_FAILOVER);
    assert_int_equal(w->agents[0].state, AGENT_STATE_READY);
    pg_world_free(w);
}

TEST(test_pg_handover__it_is_refused_without_a_partner_that_can_take_over)
{
    struct pg_world *w = working();
    assert_int_equal(hand_over(w, B), REASON_NOT_ACTIVE);

    pg_world_cti(w, B, false);
    pg_world_run(w, 1000);
    assert_int_equal(hand_over(w, A), REASON_PEER_LOST);
    pg_world_run(w, 1000);
    assert_true(pg_world_is_active(w, A));
    pg_world_free(w);
}

TEST(test_pg_handover__it_is_called_off_if_the_private_link_fails)
{
    struct pg_world *w = working();
    prepare(w);

    pg_world_private(w, false);
    pg_world_run(w, 300);
    pg_world_private(w, true);
    pg_world_run(w, 3000);
    assert_true(pg_world_is_active(w, A));
    assert_false(w->sides[B].pg.pim.monitoring);
    assert_int_equal(pg_world_count(&w->sides[A], EVENT_PG_HANDING_OVER), 2);
    pg_world_free(w);
}

static void send_nowhere(void *, enum link, struct proc_id, const struct msg *)
{
}

/* The gateways of Cisco's design for 2,000 agents have 3,000 channels. */
TEST(test_pg_handover__the_new_side_can_ask_for_3000_waiting_callers_at_once)
{
    struct pg_world *w = working();
    prepare(w);
    pg_world_run(w, 500);

    w->sides[B].world.send = send_nowhere;
    for (uint64_t call = 1; call <= 3000; call++) {
        const struct pim_request request = {.call = {call}, .key = KEY_ROUTE};
        assert_int_equal(pim_ask(&w->sides[B].pg.pim, &request, pg_world_point(w), ""), ERR_OK);
    }
    pg_world_free(w);
}
