#include "node/base/wall.h"

#include "tests/unit/unit.h"

#include <string.h>

#define S   INT64_C(1000000)
#define DAY (20000 * 86400 * S)

static struct wall w;

TEST(test_wall__without_a_step_there_is_one_offset)
{
    memset(&w, 0, sizeof w);
    assert_int_equal(wall_offset(&w, 5 * S), 0);
    assert_false(wall_note(&w, 10 * S, DAY + 10 * S));
    assert_false(wall_note(&w, 20 * S, DAY + 20 * S + WALL_STEP_US - 1)); /* jitter, not a step */

    assert_int_equal(wall_offset(&w, 5 * S), DAY);
    assert_int_equal(wall_offset(&w, 500 * S), DAY);
    assert_int_equal(wall_to_monotonic(&w, DAY + 7 * S), 7 * S);
}

TEST(test_wall__each_moment_has_the_offset_that_was_in_force_then)
{
    memset(&w, 0, sizeof w);
    assert_false(wall_note(&w, 10 * S, DAY + 10 * S));
    assert_true(wall_note(&w, 20 * S, DAY + 50 * S)); /* forward by 30 s */
    assert_true(wall_note(&w, 40 * S, DAY + 10 * S)); /* and back by 60 s */

    assert_int_equal(wall_offset(&w, 19 * S), DAY);
    assert_int_equal(wall_offset(&w, 20 * S), DAY + 30 * S);
    assert_int_equal(wall_offset(&w, 40 * S), DAY - 30 * S);
    assert_int_equal(wall_to_monotonic(&w, DAY + 55 * S),
                     85 * S); /* this wall time occurred twice */
    assert_int_equal(wall_to_monotonic(&w, DAY + 5 * S), 5 * S);
}

TEST(test_wall__a_skipped_wall_time_maps_to_its_step)
{
    memset(&w, 0, sizeof w);
    assert_false(wall_note(&w, 10 * S, DAY + 10 * S));
    assert_true(wall_note(&w, 20 * S, DAY + 50 * S));

    assert_int_equal(wall_to_monotonic(&w, DAY + 30 * S), 20 * S);
    assert_int_equal(wall_to_monotonic(&w, DAY + 51 * S), 21 * S);
    assert_int_equal(wall_to_monotonic(&w, DAY + 19 * S), 19 * S);
}

TEST(test_wall__the_oldest_steps_are_dropped_when_the_table_is_full)
{
    memset(&w, 0, sizeof w);
    for (int64_t i = 0; i < WALL_STEPS_MAX + 3; i++) {
        assert_int_equal(wall_note(&w, i * S, DAY + 2 * i * S), i > 0);
    }

    assert_int_equal(w.n, WALL_STEPS_MAX);
    assert_int_equal(wall_offset(&w, 0), DAY + 3 * S);
    assert_int_equal(wall_offset(&w, 100 * S), DAY + 100 * S);
}
