#include "cluster/judge/reader/life_clocks.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <string.h>

#define S    INT64_C(1000000)
#define WALL GOOD_WALL

static struct life_clocks lives;
static struct event events[8];
static size_t n;

/* Add the first event of an incarnation. Times are in seconds; `wall_s` counts from WALL. */
static void add(struct proc_id proc, uint64_t incarnation, int64_t clock, int64_t at_s,
                int64_t wall_s)
{
    struct event *e = &events[n++];
    *e = (struct event){.kind = proc.v > PROCS_MAX ? EVENT_FAULT : EVENT_PROCESS_START,
                        .proc = proc,
                        .incarnation = {incarnation},
                        .at = {at_s * S},
                        .wall_us = WALL + wall_s * S,
                        .value2 = clock};
}

static void align_clocks(int64_t clock, int64_t offset_us)
{
    const struct life_clocks_clock limit = {clock, offset_us};
    life_clocks_find(&lives, &good_topology, limit, events, n);
}

static int set_up(void **)
{
    good_run_make();
    n = 0;
    return 0;
}

static int tear_down(void **)
{
    life_clocks_free(&lives);
    return 0;
}

TEST_WITH(test_life_clocks__events_of_an_earlier_boot_predate_the_run, set_up, tear_down)
{
    add(GOOD_FLEET, 1, 11, 500000, 0);
    add(GOOD_FLEET, 2, 22, 60, 120); /* the machine booted a minute before */
    add(GOOD_GUEST, 11, 0, 500010, 10);
    add(GOOD_GUEST, 22, 0, 70, 130);

    align_clocks(22, WALL + 60 * S);

    assert_int_equal(events[0].at.us, LIFE_CLOCKS_BEFORE);
    assert_int_equal(events[1].at.us, 60 * S);
    assert_int_equal(events[2].at.us, LIFE_CLOCKS_BEFORE);
    assert_int_equal(events[3].at.us, 70 * S);
    assert_true(life_clocks_of(&lives, GOOD_FLEET, (struct incarnation){1})->before);
    assert_false(life_clocks_of(&lives, GOOD_FLEET, (struct incarnation){2})->before);
    assert_null(life_clocks_of(&lives, GOOD_FLEET, (struct incarnation){3}));
}

TEST_WITH(test_life_clocks__a_wall_clock_step_does_not_shift_event_times, set_up, tear_down)
{
    add(GOOD_FLEET, 1, 22, 60, 60);
    add(GOOD_PGA, 1, 22, 60, 60);
    add(GOOD_PGA, 2, 22, 90, 120);   /* the wall clock stepped 30 s forward */
    add(GOOD_PGA, 3, 22, 100, -500); /* and then backward */

    align_clocks(22, WALL);

    static const int64_t at_s[] = {60, 60, 90, 100};
    for (size_t i = 0; i < n; i++) {
        assert_int_equal(events[i].at.us, at_s[i] * S);
    }
}

TEST_WITH(test_life_clocks__an_unmeasured_machine_is_aligned_by_its_wall_clock, set_up, tear_down)
{
    add(GOOD_FLEET, 1, 22, 60, 60);
    add(GOOD_PUB, 1, 33, 7000, 61);

    align_clocks(22, WALL);

    assert_int_equal(events[1].at.us, 61 * S);
    const struct life *pub = life_clocks_of(&lives, GOOD_PUB, (struct incarnation){1});
    assert_int_equal(life_clocks_moment(&lives, pub, 0, 7010 * S), 71 * S);
    assert_int_equal(life_clocks_moment(&lives, NULL, WALL - 40 * S, 100 * S), 60 * S);
}

TEST_WITH(test_life_clocks__events_without_clock_numbers_are_aligned_by_wall_clock, set_up,
          tear_down)
{
    add(GOOD_FLEET, 1, 0, 60, 60);
    add(GOOD_PUB, 1, 0, 7000, 61);
    add(GOOD_SUB1, 1, 0, 63, 66); /* an offset of 3 s still counts as the same clock */

    align_clocks(0, 0);

    assert_int_equal(events[0].at.us, 60 * S);
    assert_int_equal(events[1].at.us, 61 * S);
    assert_int_equal(events[2].at.us, 63 * S);
}
