#include "node/process/load_meter.h"

#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/rand.h"
#include "tests/unit/unit.h"

#define EVENTS_MAX 1024

static struct load_meter meter;
static struct event events[EVENTS_MAX];
static uint32_t events_n;
static struct duration used;

static void seen_trace(void *, const struct event *e)
{
    assert_true(events_n < EVENTS_MAX);
    events[events_n++] = *e;
}

static struct duration busy(void)
{
    return used;
}

static void begin(void)
{
    static const struct world world = {.trace = seen_trace};
    events_n = 0;
    load_meter_begin(&meter, &(struct load_meter_config){.world = &world, .busy = busy});
}

static void end_stretch(struct duration late)
{
    events_n = 0;
    load_meter_tick(&meter, load_meter_deadline(&meter), late);
}

TEST(test_load_meter__a_million_waits_are_all_counted_in_few_events_and_within_a_sixteenth)
{
    struct rand_state rand = {7};
    int64_t longest_us = 0;
    begin();
    for (int i = 0; i < 1000000; i++) {
        const int64_t us = rand_between(&rand, 0, INT64_C(1) << rand_below(&rand, 30));
        longest_us = max(longest_us, us);
        load_meter_succeed(&meter, (struct duration){us}, 1);
    }
    end_stretch((struct duration){0});

    int64_t counted = 0;
    for (const struct event *e = events + 1; e < events + events_n; e++) {
        counted += event_load_waited_count(e);
        assert_true(e->epoch <= event_load_waited_mean(e) / 16);
    }
    assert_int_equal(event_load_answered_times(&events[0]), 1000000);
    assert_int_equal(counted, 1000000);
    assert_int_equal(event_load_waited_longest(&events[events_n - 1]), longest_us);
}

TEST(test_load_meter__an_entry_counts_once_also_if_its_answers_come_apart)
{
    begin();
    load_meter_succeed(&meter, duration_ms(1), 7);
    load_meter_succeed(&meter, duration_ms(1), 8);
    load_meter_succeed(&meter, duration_ms(1), 7);
    end_stretch((struct duration){0});
    assert_int_equal(events[0].epoch, 2);

    load_meter_succeed(&meter, duration_ms(1), 8);
    end_stretch((struct duration){0});
    assert_int_equal(events[0].epoch, 0);
}

TEST(test_load_meter__a_generator_that_is_always_busy_or_late_is_the_limit)
{
    begin();
    used.us += EVENT_LOAD_STRETCH_US / 2;
    end_stretch(duration_ms(10));
    assert_int_equal(events[0].reason, REASON_NONE);

    used.us += EVENT_LOAD_STRETCH_US - 1000;
    end_stretch((struct duration){0});
    assert_int_equal(events[0].reason, REASON_FULL);

    end_stretch((struct duration){EVENT_LOAD_STRETCH_US});
    assert_int_equal(events[0].reason, REASON_FULL);
}

TEST(test_load_meter__answers_after_the_stop_have_a_wait_but_do_not_count_for_the_rate)
{
    begin();
    load_meter_stop(&meter, (struct instant){1000});
    load_meter_succeed(&meter, duration_ms(3), 7);
    load_meter_give_up(&meter, duration_ms(9), 5);
    end_stretch((struct duration){0});

    assert_int_equal(events_n, 2);
    assert_int_equal(event_load_waited_mean(&events[0]), 3000);
    assert_int_equal(events[1].reason, REASON_TIMEOUT);
    assert_int_equal(event_load_waited_count(&events[1]), 5);
}
