#include "cluster/lab/host/machine/clocks.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* 2026-11-23T20:15:00Z */
#define WALL INT64_C(1795464900000000)

static struct clocks two_boots(void)
{
    return (struct clocks){
        .n = 3,
        .at = {{.name = "sub1", .boot_us = WALL - 50000000, .shift_us = 1000},
               {.name = "sub1", .boot_us = WALL, .shift_us = 70000000, .wall_shift_us = -2000000},
               {.name = "sub2", .boot_us = WALL, .shift_us = 3}}};
}

TEST(test_clocks__the_offset_is_taken_at_the_middle_of_the_round_trip)
{
    /* The machine read 5,000 at our 1,000,100, give or take half of the 200 us round trip. */
    struct clocks_one one = clocks_sample(1000000, 1000200, 5000, WALL + 5000, WALL - 995000);
    assert_int_equal(one.shift_us, 1000100 - 5000);
    assert_int_equal(one.boot_us, WALL);
    assert_int_equal(one.known_to_us, 100);
    /* The wall clocks agree within the uncertainty, so there is no offset. */
    assert_int_equal(one.wall_shift_us, 0);
}

TEST(test_clocks__an_offset_within_the_uncertainty_counts_as_zero)
{
    assert_int_equal(clocks_sample(1000, 1200, 1000, 0, 0).shift_us, 0);
    assert_int_equal(clocks_sample(1000, 1200, 1200, 0, 0).shift_us, 0);
    assert_int_equal(clocks_sample(1000, 1200, 999, 0, 0).shift_us, 101);
}

TEST(test_clocks__the_sample_with_the_fastest_round_trip_is_kept)
{
    struct clocks_one best = {.samples = 0};
    const struct clocks_one slow = clocks_sample(0, 1000, 100000, 0, 0);
    const struct clocks_one quick = clocks_sample(2000, 2010, 101800, 0, 0);
    clocks_better(&best, &slow);
    clocks_better(&best, &quick);
    clocks_better(&best, &slow);
    assert_int_equal(best.shift_us, 2005 - 101800);
    assert_int_equal(best.known_to_us, 5);
    assert_int_equal(best.samples, 3);
}

TEST(test_clocks__each_boot_of_a_machine_has_its_own_offset)
{
    const struct clocks c = two_boots();
    assert_int_equal(clocks_of(&c, "sub1", WALL - 50000100)->shift_us, 1000);
    assert_int_equal(clocks_of(&c, "sub1", WALL + 100)->shift_us, 70000000);
    assert_null(clocks_of(&c, "pga", WALL));
}

TEST(test_clocks__an_entry_is_replaced_only_after_our_own_reboot)
{
    struct clocks c = two_boots();
    struct clocks_one again = c.at[1];
    again.boot_us += 1000;
    again.shift_us += 30;

    clocks_add(&c, &again);
    assert_int_equal(c.n, 3);
    assert_int_equal(c.at[1].shift_us, 70000000);

    /* This machine has rebooted: its monotonic clock restarted, while sub1's kept running. */
    again.here_us += 3600000000;
    again.shift_us = -5;
    clocks_add(&c, &again);
    assert_int_equal(c.n, 3);
    assert_int_equal(c.at[1].shift_us, -5);

    /* A new boot of sub1 has an entry of its own. */
    again.boot_us += 60000000;
    clocks_add(&c, &again);
    assert_int_equal(c.n, 4);
    assert_int_equal(c.at[0].shift_us, 1000);
}

TEST(test_clocks__converting_a_line_changes_only_its_timestamps)
{
    const struct clocks c = two_boots();
    const char *line = "{\"at\":\"2026-11-23T20:15:09.000001Z\",\"at_us\":9000001,\"seq\":7}";

    char *text = clocks_line(&c, "sub1", line, strlen(line), &(struct clocks_life){0});
    assert_non_null(text);
    assert_string_equal(text,
                        "{\"at\":\"2026-11-23T20:15:07.000001Z\",\"at_us\":79000001,\"seq\":7}");
    free(text);

    const char *leg = "{\"call\":\"1f\",\"begin\":\"2026-11-23T20:15:09.000000Z\",\"answer\":null,"
                      "\"end\":\"2026-11-23T20:15:10.000000Z\",\"begin_us\":9000000,"
                      "\"answer_us\":0,\"end_us\":10000000,\"held_us\":5}";
    text = clocks_line(&c, "sub1", leg, strlen(leg), &(struct clocks_life){0});
    assert_non_null(text);
    assert_string_equal(
        text, "{\"call\":\"1f\",\"begin\":\"2026-11-23T20:15:07.000000Z\",\"answer\":null,"
              "\"end\":\"2026-11-23T20:15:08.000000Z\",\"begin_us\":79000000,"
              "\"answer_us\":0,\"end_us\":80000000,\"held_us\":5}");
    free(text);
}

TEST(test_clocks__a_line_that_needs_no_conversion_is_left_alone)
{
    struct clocks c = two_boots();
    const char *line = "{\"at\":\"2026-11-23T20:15:09.000001Z\",\"at_us\":9000001,\"seq\":7}";
    assert_null(
        clocks_line(&c, "pga", line, strlen(line), &(struct clocks_life){0})); /* never measured */
    assert_null(clocks_line(&c, "sub1", line, 20, &(struct clocks_life){0}));  /* half a line */

    c.at[2].shift_us = 0;
    assert_null(clocks_line(&c, "sub2", line, strlen(line), &(struct clocks_life){0}));
}

TEST(test_clocks__a_start_after_a_container_restart_is_marked_as_a_boot)
{
    struct clocks c = {.n = 1, .at = {{.name = "pga", .restarted_us = 9000002}}};
    const char *line =
        "{\"at\":\"2026-11-23T20:15:09.000001Z\",\"at_us\":9000001,\"kind\":\"process_start\"}";
    assert_null(clocks_line(&c, "pga", line, strlen(line), &(struct clocks_life){0}));

    c.at[0].restarted_us = 9000000;
    char *text = clocks_line(&c, "pga", line, strlen(line), &(struct clocks_life){0});
    assert_non_null(text);
    assert_non_null(strstr(text, "\"text\":\"boot\""));
    free(text);
}

/* Whether a start at second `at_s` of the boot at second `boot_s` is marked as a boot. */
static bool is_marked(const struct clocks *c, int boot_s, int at_s, struct clocks_life *life)
{
    char line[128];
    snprintf(
        line, sizeof line,
        "{\"at\":\"1970-01-01T00:00:%02d.000000Z\",\"at_us\":%d000000,\"kind\":\"process_start\"}",
        boot_s + at_s, at_s);
    char *text = clocks_line(c, "pga", line, strlen(line), life);
    const bool marked = text != NULL && strstr(text, "\"text\":\"boot\"") != NULL;
    free(text);
    return marked;
}

TEST(test_clocks__only_the_first_start_after_each_reboot_is_marked)
{
    static const struct clocks c = {.n = 3,
                                    .at = {{.name = "pga", .boot_us = 1000000},
                                           {.name = "pga", .boot_us = 20000000},
                                           {.name = "pga", .boot_us = 40000000}}};
    struct clocks_life life = {0};
    assert_false(is_marked(&c, 1, 2, &life));
    assert_true(is_marked(&c, 20, 2, &life));
    assert_false(is_marked(&c, 20, 9, &life));
    assert_true(is_marked(&c, 40, 2, &life));
}

TEST(test_clocks__only_the_first_start_after_each_container_restart_is_marked)
{
    struct clocks c = {.n = 1,
                       .at = {{.name = "pga", .boot_us = 1000000, .restarted_us = 5000000}}};
    struct clocks_life life = {0};
    assert_false(is_marked(&c, 1, 2, &life));
    assert_true(is_marked(&c, 1, 6, &life));
    assert_false(is_marked(&c, 1, 9, &life));

    c.at[0].restarted_us = 12000000;
    assert_true(is_marked(&c, 1, 13, &life));
}

TEST(test_clocks__a_remote_uptime_converts_to_a_time_within_the_bounds)
{
    const struct clocks c = two_boots();
    /* The conversion uses the boot whose result lies within the bounds. */
    assert_int_equal(clocks_from_uptime(&c, "sub1", "81.25", 81000000, 82000000), 81251000);
    assert_int_equal(clocks_from_uptime(&c, "sub1", "11.25", 81000000, 82000000), 81250000);
    assert_int_equal(clocks_from_uptime(&c, "sub2", "81.00", 81000000, 82000000), 81000003);
    /* A time out of bounds, an unknown machine or an empty answer gives the lower bound. */
    assert_int_equal(clocks_from_uptime(&c, "sub1", "80.99", 81000000, 82000000), 81000000);
    assert_int_equal(clocks_from_uptime(&c, "pga", "81.25", 81000000, 82000000), 81000000);
    assert_int_equal(clocks_from_uptime(&c, "sub1", "", 81000000, 82000000), 81000000);
}

TEST(test_clocks__a_full_table_refuses_a_new_boot)
{
    struct clocks c = {.n = 0};
    struct clocks_one one = {.name = "sub1"};
    for (uint32_t i = 0; i < CLOCKS_MAX; i++) {
        one.boot_us += 60000000;
        assert_true(clocks_add(&c, &one));
    }

    assert_true(clocks_add(&c, &one)); /* a known boot needs no new entry */
    one.boot_us += 60000000;
    assert_false(clocks_add(&c, &one));
}

TEST(test_clocks__a_wall_clock_set_back_does_not_select_an_earlier_boot)
{
    static const struct clocks two = {.n = 2,
                                      .at = {{.name = "pga", .boot_us = 1000000, .shift_us = 1},
                                             {.name = "pga", .boot_us = 60000000, .shift_us = 2}}};
    static const char start[] =
        "{\"at\":\"1970-01-01T00:01:01.000000Z\",\"at_us\":1000000,\"kind\":\"process_start\"}";
    static const char later[] = "{\"at\":\"1970-01-01T00:00:03.000000Z\",\"at_us\":2000000}";

    struct clocks_life life = {0};
    free(clocks_line(&two, "pga", start, strlen(start), &life));
    char *line = clocks_line(&two, "pga", later, strlen(later), &life);
    assert_non_null(strstr(line, "\"at_us\":2000002"));
    free(line);
}

TEST(test_clocks__later_measurements_correct_the_times_of_their_boot)
{
    struct clocks c = two_boots();
    c.drift = (struct clock_drift){
        .n = 2, .points = {{WALL, 8000000, 70000000}, {WALL, 10000000, 70000400}}};
    const char *line = "{\"at\":\"2026-11-23T20:15:09.000000Z\",\"at_us\":9000000}";

    char *text = clocks_line(&c, "sub1", line, strlen(line), &(struct clocks_life){0});
    assert_non_null(strstr(text, "\"at_us\":79000200"));
    free(text);

    assert_int_equal(clocks_from_uptime(&c, "sub1", "9.00", 79000000, 80000000), 79000200);
    assert_int_equal(clocks_from_uptime(&c, "sub1", "9.00", 9000000, 10000000), 9001000);
}
