#include "cluster/lab/fault/delay_line.h"

#include "tests/unit/unit.h"

#include <stdlib.h>

static const uint8_t frame[125];

static uint32_t drain(struct delay_line *l, int64_t now_us)
{
    uint32_t n = 0;
    int64_t last_us = 0;
    for (struct delay_frame *f; (f = delay_line_take(l, now_us)) != NULL; free(f), n++) {
        assert_true(f->due_us >= last_us);
        last_us = f->due_us;
    }
    return n;
}

static uint32_t fill(struct delay_line *l, uint32_t n)
{
    uint32_t taken = 0;
    while (n-- > 0) {
        taken += delay_line_put(l, 0, frame, sizeof frame);
    }
    return taken;
}

TEST(test_delay_line__jitter_is_spread_around_the_latency)
{
    struct delay_line l = {.latency_us = 80000, .jitter_us = 20000};
    assert_int_equal(fill(&l, 1000), 1000);
    assert_int_equal(drain(&l, 59999), 0);
    uint32_t early = drain(&l, 80000);
    assert_in_range(early, 440, 560);
    assert_int_equal(drain(&l, 100000), 1000 - early);
}

TEST(test_delay_line__frames_leave_at_the_rate)
{
    struct delay_line l = {.rate = 1000000};
    assert_int_equal(fill(&l, 100), 100);
    assert_int_equal(drain(&l, 30000), 30);
    assert_int_equal(drain(&l, 100000), 70);
}

TEST(test_delay_line__with_a_rate_jitter_keeps_the_order)
{
    struct delay_line l = {.latency_us = 80000, .jitter_us = 20000, .rate = 1000000};
    for (uint8_t i = 0; i < 100; i++) {
        assert_true(delay_line_put(&l, 0, &i, 1));
    }

    for (uint8_t i = 0; i < 100; i++) {
        struct delay_frame *f = delay_line_take(&l, INT64_MAX);
        assert_int_equal(f->bytes[0], i);
        free(f);
    }
}

TEST(test_delay_line__jitter_is_capped_at_the_limit_of_netem)
{
    struct delay_line l = {.latency_us = 10000000, .jitter_us = 60000000};
    assert_int_equal(fill(&l, 1000), 1000);
    assert_int_equal(drain(&l, 10000000 - 2147484), 0);
    assert_int_equal(drain(&l, 10000000 + 2147483), 1000);
}

TEST(test_delay_line__frames_are_lost_at_the_loss_rate_and_when_it_is_full)
{
    struct delay_line l = {.loss = 10000};
    assert_in_range(fill(&l, 5000), 4400, 4600);
    assert_in_range(fill(&l, DELAY_LINE_FRAMES), 5400, 5600);
    assert_int_equal(drain(&l, 0), DELAY_LINE_FRAMES);
}
