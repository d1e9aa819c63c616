#include "node/runtime/os/loop.h"

#include "tests/unit/unit.h"

#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

#define LONG_US 80000 /* the duration of the first turn */

static struct loop loop;
static struct duration late[2];
static uint32_t turns;
static int64_t asks_us;  /* the first turn's next deadline, relative to its start */
static int64_t works_us; /* the CPU time that the first turn uses; 0: it sleeps */

static int64_t worked_us(void)
{
    struct timespec t;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
    return (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000;
}

static struct instant turn(void *, struct instant now, struct duration by)
{
    late[turns++] = by;
    if (turns == 2) {
        loop_stop(&loop);
        return INSTANT_NEVER;
    }

    for (int64_t begin = worked_us(); worked_us() < begin + works_us;) {
    }
    if (works_us == 0) {
        usleep(LONG_US);
    }
    return (struct instant){.us = now.us + asks_us};
}

/* The cases: the long turn returns a deadline of now, one in the past, one that passes while it
 * runs, and one after its end. A turn that reads the clock after a stall returns the last kind. */
TEST(test_loop__the_turn_after_a_long_turn_is_reported_as_late)
{
    static const int64_t cases[] = {0, -5000000, 1000, 10 * LONG_US};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(loop_init(&loop), ERR_OK);
        loop.turn = turn;
        loop.deadline = loop_now();
        turns = 0;
        asks_us = cases[i];

        loop_run(&loop);
        loop_deinit(&loop);

        assert_int_equal(turns, 2);
        assert_true(late[1].us >= LONG_US);
        assert_true(late[1].us < LONG_US + 1000000);
        assert_true(loop.still.us > LONG_US / 2); /* the delay was sleep, not CPU time */
    }
}

TEST(test_loop__cpu_time_does_not_count_as_a_stall)
{
    assert_int_equal(loop_init(&loop), ERR_OK);
    loop.turn = turn;
    loop.deadline = loop_now();
    turns = 0;
    asks_us = 0;
    works_us = LONG_US;

    loop_run(&loop);
    loop_deinit(&loop);
    works_us = 0;

    assert_true(late[1].us >= LONG_US);
    assert_true(loop.still.us <= late[1].us - LONG_US);
}

static struct instant far_turn(void *context, struct instant, struct duration)
{
    return *(struct instant *)context;
}

TEST(test_loop__a_punctual_loop_sets_its_alarm_to_the_microsecond_of_each_deadline)
{
    struct instant deadline = instant_add(loop_now(), duration_ms(3600000));
    assert_int_equal(loop_init(&loop), ERR_OK);
    assert_int_equal(loop_be_punctual(&loop), ERR_OK);
    loop.turn = far_turn;
    loop.context = &deadline;

    for (int i = 0; i < 3; i++) {
        deadline.us -= 333;
        uv_run(&loop.uv, UV_RUN_NOWAIT);

        struct itimerspec left;
        const struct instant before = loop_now();
        assert_int_equal(timerfd_gettime(loop.alarm_fd, &left), 0);
        const struct instant after = loop_now();

        const int64_t left_us =
            left.it_value.tv_sec * INT64_C(1000000) + left.it_value.tv_nsec / 1000;
        assert_in_range(deadline.us, before.us + left_us, after.us + left_us + 2);
    }
    loop_deinit(&loop);
}
