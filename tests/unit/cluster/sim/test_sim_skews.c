#include "cluster/sim/sim_skews.h"

#include "tests/unit/unit.h"

#define WALL 1000000

static void set_clock(struct sim_skews *s, int64_t at_us, int64_t skew_us)
{
    sim_skews_step(s, (struct sim_skews_step){{at_us}, WALL + skew_us, skew_us});
}

TEST(test_sim_skews__two_records_with_one_date_keep_their_own_skews)
{
    struct sim_skews s = {0};
    set_clock(&s, 0, 0);
    sim_skews_record(&s, (struct instant){80}, 1, WALL + 80);
    set_clock(&s, 100, -30);
    sim_skews_record(&s, (struct instant){110}, 2, WALL + 80);

    assert_int_equal(sim_skews_of(&s, 1), 0);
    assert_int_equal(sim_skews_of(&s, 2), -30);
    sim_skews_deinit(&s);
}

TEST(test_sim_skews__a_record_that_is_stored_after_a_jump_has_the_skew_of_its_date)
{
    for (int64_t skew_us = -500; skew_us <= 500; skew_us += 1000) {
        struct sim_skews s = {0};
        set_clock(&s, 0, skew_us);
        set_clock(&s, 100, 0);
        sim_skews_record(&s, (struct instant){110}, 1, WALL + skew_us + 90);
        sim_skews_record(&s, (struct instant){110}, 2, WALL + 110);

        assert_int_equal(sim_skews_of(&s, 1), skew_us);
        assert_int_equal(sim_skews_of(&s, 2), 0);
        sim_skews_deinit(&s);
    }
}
