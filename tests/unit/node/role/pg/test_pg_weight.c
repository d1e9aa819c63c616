/* Side weight: which side of a PG pair is active when they do not reach the same. */
#include "tests/unit/node/role/pg/pg_world.h"
#include "tests/unit/unit.h"

#define A    0
#define B    1
#define FULL 4 /* all devices of the pair */

/* Side A is active, and both sides reach all devices. */
static struct pg_world *pair(void)
{
    struct pg_world *w = pg_world_new();
    pg_world_start(w, A);
    pg_world_run(w, 500);
    pg_world_start(w, B);
    pg_world_run(w, 500);
    pg_world_reach(w, A, FULL);
    pg_world_reach(w, B, FULL);
    pg_world_run(w, 500);
    assert_true(pg_world_is_active(w, A));
    return w;
}

/* conforms: 32 */
TEST(test_pg_weight__with_equal_weights_the_active_side_stays)
{
    for (int gone = 0; gone <= 1; gone++) {
        struct pg_world *w = pair();

        pg_world_private(w, false);
        if (gone) {
            pg_world_controller(w, false);
        }
        pg_world_run(w, 60000);
        assert_true(pg_world_is_active(w, A));
        assert_false(pg_world_is_active(w, B));
        assert_int_equal(w->highest, 1);
        pg_world_free(w);
    }
}

/* conforms: 32 */
TEST(test_pg_weight__the_heavier_side_takes_over_through_the_controller)
{
    struct pg_world *w = pair();

    pg_world_routed_call(w, A, 0, 0x0100010000000001);
    pg_world_private(w, false);
    pg_world_reach(w, A, FULL - 1);
    pg_world_run(w, 500);
    assert_true(pg_world_is_active(w, A)); /* too early: the outage may be short */

    pg_world_run(w, 10000);
    assert_false(pg_world_is_active(w, A));
    assert_true(pg_world_is_active(w, B));
    assert_int_equal(w->highest, 2);
    assert_int_equal(w->sides[A].monitored_n, 0);

    /* Both sides cut the live call, under the same key. */
    assert_int_equal(w->sides[A].rows_n, 1);
    assert_int_equal(w->sides[B].rows_n, 1);
    assert_int_equal(w->sides[A].rows[0].icr_call_key, w->sides[B].rows[0].icr_call_key);
    assert_true(w->sides[A].rows[0].partial && w->sides[B].rows[0].partial);

    /* The pair does not fail back when the private link returns. */
    pg_world_reach(w, A, FULL);
    pg_world_private(w, true);
    pg_world_run(w, 60000);
    assert_true(pg_world_is_active(w, B));
    assert_int_equal(w->highest, 2);
    pg_world_free(w);
}

TEST(test_pg_weight__a_lighter_side_is_refused)
{
    struct pg_world *w = pair();

    pg_world_private(w, false);
    pg_world_reach(w, B, FULL - 1);
    pg_world_run(w, 60000);
    assert_true(pg_world_is_active(w, A));
    assert_true(w->refused > 0);
    pg_world_free(w);
}

TEST(test_pg_weight__a_lighter_side_stays_while_the_private_link_is_up)
{
    struct pg_world *w = pair();
    pg_world_reach(w, A, 1);
    pg_world_run(w, 60000);
    assert_true(pg_world_is_active(w, A));
    assert_int_equal(w->highest, 1);
    pg_world_free(w);
}

TEST(test_pg_weight__without_peer_and_controller_the_lighter_side_gives_up)
{
    struct pg_world *w = pair();

    pg_world_routed_call(w, A, 0, 0x0100010000000001);
    pg_world_private(w, false);
    pg_world_controller(w, false);
    pg_world_run(w, 100);
    pg_world_reach(w, A, FULL - 1);
    pg_world_run(w, 700);
    assert_true(pg_world_is_active(w, A));

    pg_world_run(w, 500);
    assert_false(pg_world_is_active(w, A));
    assert_false(pg_world_is_active(w, B)); /* there is no controller to grant it */
    assert_int_equal(w->sides[A].rows_n, 1);
    assert_int_equal(w->sides[A].rows[0].fail_cause, REASON_NO_CONTROLLER);

    /* When the controller returns, it grants the heavier side. */
    pg_world_controller(w, true);
    pg_world_run(w, 20000);
    assert_false(pg_world_is_active(w, A));
    assert_true(pg_world_is_active(w, B));
    pg_world_free(w);
}

TEST(test_pg_weight__without_peer_and_controller_the_heavier_side_stays_active)
{
    struct pg_world *w = pair();

    pg_world_reach(w, B, FULL - 1);
    pg_world_run(w, 500);
    pg_world_private(w, false);
    pg_world_controller(w, false);
    pg_world_run(w, 60000);
    assert_true(pg_world_is_active(w, A));

    pg_world_controller(w, true);
    pg_world_run(w, 10000);
    assert_true(pg_world_is_active(w, A));
    assert_int_equal(w->highest, 1);
    pg_world_free(w);
}

TEST(test_pg_weight__short_outages_cause_no_switch)
{
    struct pg_world *w = pair();

    for (int i = 0; i < 20; i++) {
        pg_world_private(w, false);

        pg_world_controller(w, i % 2 == 0);
        pg_world_reach(w, A, FULL - 1);
        pg_world_run(w, 800);
        pg_world_private(w, true);
        pg_world_controller(w, true);
        pg_world_reach(w, A, FULL);
        pg_world_run(w, 800);
        assert_true(pg_world_is_active(w, A));
    }

    assert_int_equal(w->highest, 1);
    pg_world_free(w);
}

TEST(test_pg_weight__a_side_that_comes_back_does_not_take_over_by_weight)
{
    struct pg_world *w = pair();

    pg_world_kill(w, A);
    pg_world_run(w, 10000);
    assert_true(pg_world_is_active(w, B));

    pg_world_reach(w, B, FULL - 1);
    pg_world_start(w, A);
    pg_world_reach(w, A, FULL);
    pg_world_private(w, false); /* the private link comes up later than the others */
    pg_world_run(w, 700);
    pg_world_private(w, true);
    pg_world_run(w, 60000);
    assert_true(pg_world_is_active(w, B)); /* PG-2 */
    assert_int_equal(w->highest, 2);
    pg_world_free(w);
}

/* conforms: 56 */
TEST(test_pg_weight__weights_that_flap_do_not_make_the_pair_bounce)
{
    struct pg_world *w = pair();

    pg_world_private(w, false);
    for (int i = 0; i < 60; i++) {
        pg_world_reach(w, i % 2 == 0 ? A : B, FULL - 1);
        pg_world_reach(w, i % 2 == 0 ? B : A, FULL);
        pg_world_run(w, 1000);
    }

    assert_in_range(w->highest, 2, 12);
    pg_world_free(w);
}

TEST(test_pg_weight__a_simplex_side_never_gives_up_because_of_its_weight)
{
    struct pg_world *w = pg_world_new();
    w->topology.procs[PG_WORLD_B.v - 1].kind = PROC_FLEET; /* simplex */

    pg_world_start(w, A);
    pg_world_run(w, 500);
    pg_world_reach(w, A, FULL);
    assert_true(pg_world_is_active(w, A));

    pg_world_controller(w, false);
    pg_world_reach(w, A, 0);
    pg_world_run(w, 60000);
    assert_true(pg_world_is_active(w, A));
    pg_world_free(w);
}

TEST(test_pg_weight__a_side_that_reaches_nothing_hands_over_for_good)
{
    struct pg_world *w = pair();

    pg_world_reach(w, A, 0);
    pg_world_run(w, 1900);
    assert_true(pg_world_is_active(w, A));
    pg_world_run(w, 500);
    assert_true(pg_world_is_active(w, B));

    pg_world_reach(w, A, FULL);
    pg_world_run(w, 60000);
    assert_true(pg_world_is_active(w, B));
    assert_int_equal(w->highest, 2);
    pg_world_free(w);
}

TEST(test_pg_weight__the_active_side_stays_if_neither_reaches_anything)
{
    struct pg_world *w = pair();

    pg_world_reach(w, A, 0);
    pg_world_run(w, 500);
    pg_world_reach(w, B, 0);
    pg_world_run(w, 10000);

    /* The quorum returns, and side B hears of it first. */
    pg_world_reach(w, B, FULL);
    pg_world_run(w, 1500);
    pg_world_reach(w, A, FULL);
    pg_world_run(w, 10000);
    assert_true(pg_world_is_active(w, A));
    assert_int_equal(w->highest, 1);
    pg_world_free(w);
}

/* A duplexed controller keeps the last report of a side that changes its path. */
TEST(test_pg_weight__a_weight_that_falls_to_zero_between_two_paths_is_reported)
{
    struct pg_world *w = pair();
    assert_int_equal(w->weight[B].devices, FULL);

    pg_world_controller(w, false);
    pg_world_cti(w, B, false);
    pg_world_run(w, 500);
    assert_int_equal(w->sides[B].pg.duplex.weight, 0);

    pg_world_controller(w, true);
    pg_world_run(w, 500);
    assert_int_equal(w->weight[B].devices, 0);
    pg_world_free(w);
}

static void desktop_tries_b(struct pg_world *w, int64_t ms)
{
    for (int64_t passed = 0; passed < ms; passed += 100) {
        pg_world_open(w, B, 0);
        pg_world_run(w, 100);
    }
}

TEST(test_pg_weight__a_side_hands_over_if_the_desktops_reach_only_its_peer)
{
    struct pg_world *w = pair();

    pg_link_up(&w->sides[A].pg, w->now, LINK_DESKTOP, PG_WORLD_FLEET);
    desktop_tries_b(w, 5000);
    assert_true(pg_world_is_active(w, A));

    /* No desktop reaches either side. */
    pg_link_down(&w->sides[A].pg, w->now, LINK_DESKTOP, PG_WORLD_FLEET, REASON_TIMEOUT);
    pg_world_run(w, 10000);
    desktop_tries_b(w, 1900);
    assert_true(pg_world_is_active(w, A));

    desktop_tries_b(w, 500);
    assert_true(pg_world_is_active(w, B));
    pg_world_free(w);
}
