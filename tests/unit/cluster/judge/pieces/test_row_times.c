#include "cluster/judge/pieces/row_times.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#define S INT64_C(1000000)

/* The clock of pgb steps at 100 s, and at 102 s it writes a row that it dated at `dated_us`. */
static int64_t moment_of(int64_t dated_us, int64_t step_us)
{
    static struct run_outline whole;
    good_run_make();
    whole.blank.topology = &good_topology;
    whole.outline.clocks.here.offset_us = GOOD_WALL;

    struct row_times *times = row_times_new(&whole);
    for (int64_t at_us = 98 * S; at_us <= 102 * S; at_us += 2 * S) {
        const struct event e = {.kind = at_us == 102 * S ? EVENT_TCD_WRITTEN : EVENT_LEG_TRACKED,
                                .proc = GOOD_PGB,
                                .at.us = at_us,
                                .wall_us = GOOD_WALL + at_us + (at_us >= 100 * S ? step_us : 0),
                                .value = 7};
        row_times_take(times, &e);
    }
    row_times_sort(times);

    const struct history_row row = {.key = 7,
                                    .pair = 5000,
                                    .at_us =
                                        GOOD_WALL + dated_us + (dated_us >= 100 * S ? step_us : 0)};
    const int64_t moment_us = row_times_moment(times, &row);
    row_times_free(&times);
    return moment_us;
}

TEST(test_row_times__a_row_of_the_standby_keeps_its_time_when_the_clock_steps)
{
    static const int64_t steps_us[] = {0, 3 * S, -5 * S, 3600 * S, -3600 * S};
    for (size_t i = 0; i < sizeof steps_us / sizeof steps_us[0]; i++) {
        assert_int_equal(moment_of(99 * S, steps_us[i]), 99 * S);
        assert_int_equal(moment_of(101 * S, steps_us[i]), 101 * S);
    }
}
