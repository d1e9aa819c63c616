#include "cluster/lab/host/machine/clock_drift.h"

#include "cluster/judge/check/invariant/judges.h"
#include "node/base/minmax.h"
#include "node/base/rand.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SECOND INT64_C(1000000)
#define DAY    (86400 * SECOND)
#define WEEK   (7 * DAY)
#define EVERY  (10 * SECOND)
#define AHEAD  (15 * SECOND)
#define BOUND  INT64_C(6000) /* of the margin, with round trips of up to 1 ms */

/* Another machine, whose clock gains `ppm` on ours. */
struct machine {
    int64_t boot_us, now_us, there_us, ppm;
    struct rand_state rand;
    struct clock_drift drift;
};

static void pass(struct machine *m, int64_t us)
{
    m->now_us += us;
    m->there_us += us + us * m->ppm / SECOND;
}

static void measure(struct machine *m, int64_t error_us)
{
    const int64_t shift_us = m->now_us - m->there_us + rand_between(&m->rand, -error_us, error_us);
    const struct clock_drift_point at = {m->boot_us, m->there_us, shift_us};
    clock_drift_add(&m->drift,
                    (struct clock_drift_measurement){at, error_us, m->now_us, m->boot_us + 1},
                    AHEAD);
}

static void run_until(struct machine *m, int64_t until_us)
{
    while (m->now_us < until_us) {
        measure(m, 500);
        pass(m, min(EVERY, until_us - m->now_us));
    }
}

static int64_t converted(const struct machine *m, int64_t there_us)
{
    return there_us + clock_drift_shift_us(&m->drift, m->boot_us, there_us, 0);
}

/* The margin of a moment, which must cover the true error. */
static int64_t checked_margin(const struct machine *m, int64_t there_us, int64_t true_us)
{
    const int64_t at = converted(m, there_us);
    const int64_t margin_us = margin_at(&m->drift.margin, at);
    assert_in_range(llabs(at - true_us), 0, margin_us);
    return margin_us;
}

TEST(test_clock_drift__times_keep_their_order_and_their_value_and_lie_within_the_margin)
{
    struct machine m = {.rand = {1}, .there_us = DAY};
    measure(&m, 500);

    for (int i = 0; i < 20000; i++) {
        const int64_t settled_us = m.there_us + AHEAD - SECOND;
        const int64_t before_us = converted(&m, settled_us);
        const int64_t half_us = rand_below(&m.rand, 50) == 0 ? 600 * SECOND : EVERY / 2;

        m.ppm = rand_between(&m.rand, -1, 1) * 199;
        pass(&m, half_us);
        const int64_t there_us = m.there_us, true_us = m.now_us;
        m.ppm = rand_between(&m.rand, -1, 1) * 199;
        pass(&m, half_us);

        if (rand_below(&m.rand, 10) == 0) {
            clock_drift_hold(&m.drift, m.now_us, m.now_us, AHEAD);
        } else {
            measure(&m, rand_below(&m.rand, 10) == 0 ? SECOND : 500);
        }

        assert_int_equal(converted(&m, settled_us), before_us);
        assert_true(converted(&m, there_us) <= converted(&m, there_us + 1));
        (void)checked_margin(&m, there_us, true_us);
        (void)checked_margin(&m, m.there_us, m.now_us);
    }
    assert_int_equal(m.drift.jump.lost_us, 0);
}

TEST(test_clock_drift__the_margin_is_small_again_after_each_reboot)
{
    struct machine m = {.rand = {2}, .ppm = -199};
    for (int boot = 0; boot < 100; boot++) {
        run_until(&m, m.now_us + 600 * SECOND);
        assert_in_range(checked_margin(&m, m.there_us, m.now_us), 1, BOUND);

        pass(&m, rand_between(&m.rand, 0, 1) * DAY + SECOND);
        m.boot_us = m.now_us;
        m.there_us = 0;
    }
    assert_int_equal(m.drift.jump.lost_us, 0);
}

TEST(test_clock_drift__a_clock_that_stopped_has_a_wide_margin_only_around_that_time)
{
    for (int ours = 0; ours < 2; ours++) {
        struct machine m = {.rand = {3}};
        run_until(&m, 1000 * SECOND);
        *(ours ? &m.there_us : &m.now_us) += 60 * SECOND;
        const int64_t there_us = m.there_us, true_us = m.now_us;

        run_until(&m, 2000 * SECOND);

        assert_true(checked_margin(&m, there_us, true_us) >= 60 * SECOND);
        assert_true(converted(&m, 1000 * SECOND) <= converted(&m, there_us));
        assert_in_range(checked_margin(&m, 900 * SECOND, 900 * SECOND), 1, BOUND);
        assert_in_range(checked_margin(&m, m.there_us, m.now_us), 1, BOUND);
    }
}

TEST(test_clock_drift__a_pause_of_either_machine_is_a_jump_that_spans_every_wrong_time)
{
    for (int ours = 0; ours < 2; ours++) {
        struct machine m = {.rand = {5}};
        const struct run_clock_jump *jump = &m.drift.jump;
        run_until(&m, 1000 * SECOND);
        *(ours ? &m.there_us : &m.now_us) += 60 * SECOND;

        for (int i = 0; i < 30; i++) {
            measure(&m, 500);
            const int64_t at = converted(&m, m.there_us);
            const bool is_spanned = jump->from_us <= at && at <= jump->until_us;
            assert_true(is_spanned || llabs(at - m.now_us) <= BOUND);
            pass(&m, EVERY);
        }

        assert_true(llabs(jump->lost_us - (ours ? -60 : 60) * SECOND) <= BOUND);
        assert_true(jump->until_us - jump->from_us <= 60 * SECOND + EVERY + AHEAD + BOUND);
        assert_false(jump->went_back);
    }
}

TEST(test_clock_drift__a_clock_that_shows_less_than_before_went_back)
{
    struct machine m = {.rand = {6}};
    run_until(&m, 1000 * SECOND);
    clock_drift_hold(&m.drift, m.now_us, m.now_us, AHEAD);

    m.there_us -= 60 * SECOND;
    run_until(&m, 2000 * SECOND);

    assert_true(m.drift.jump.went_back);
}

TEST(test_clock_drift__a_full_table_comes_back_from_its_file)
{
    struct machine m = {.rand = {4}, .boot_us = 7, .ppm = 50};
    struct clock_drift read;
    char path[] = "/tmp/rehome-drift.XXXXXX";
    close(mkstemp(path));
    run_until(&m, DAY);
    m.there_us -= 60 * SECOND;
    measure(&m, 500);

    clock_drift_read(path, &read);
    assert_int_equal(read.n, 0);
    assert_int_equal(clock_drift_write(path, &m.drift), ERR_OK);
    clock_drift_read(path, &read);
    unlink(path);

    assert_int_equal(read.n, CLOCK_DRIFT_POINTS_MAX);
    assert_memory_equal(read.points, m.drift.points, sizeof read.points);
    assert_memory_equal(&read.last, &m.drift.last, sizeof read.last);
    assert_memory_equal(&read.answered, &m.drift.answered, sizeof read.answered);
    assert_int_equal(read.jump.until_us, m.drift.jump.until_us);
    assert_true(read.jump.went_back);
    assert_memory_equal(read.margin.steps, m.drift.margin.steps, sizeof read.margin.steps);
}

/* Move the events of `proc` to a machine that has run for a week, and convert them. Its clock is
 * measured all the time, or only at the start. */
static void run_elsewhere(struct proc_id proc, int64_t ppm, bool again)
{
    struct machine m = {.rand = {proc.v}, .ppm = ppm};
    run_until(&m, again ? WEEK + GOOD_END : 1);

    for (struct event *e = good_events; e < good_events + good.events_n; e++) {
        if (proc_id_eq(e->proc, proc)) {
            e->at.us = converted(&m, e->at.us + e->at.us * ppm / SECOND);
        }
    }
    good.clock_error_us[proc.v] = 1000;
    good.margins[proc.v] = m.drift.margin;
}

static struct check_result judged_after_a_week(check_judge *judge, int64_t ppm, bool again)
{
    struct check_result result = {.verdict = VERDICT_INCONCLUSIVE};
    for (size_t i = 0; i < good.events_n; i++) {
        good_events[i].at.us += WEEK;
    }
    run_elsewhere(GOOD_RECORDER, ppm, again);
    run_elsewhere(GOOD_FLEET, -ppm, again);
    run_elsewhere(GOOD_SUB2, ppm, again);
    good.part = (struct history_part){.cut_us = WEEK - SECOND, .began_us = 1};

    good_run_finish();
    judge(&good, &result);
    history_free(&good);
    return result;
}

static void make_stale_read(void)
{
    good_run_make();
    struct event *e = good_run_find(EVENT_LOOKED_UP, GOOD_RECORDER, GOOD_FAULT);
    e->peer = GOOD_SUB1;
    e->epoch = 1;
}

TEST(test_clock_drift__a_stale_read_is_caught_after_a_week)
{
    make_stale_read();
    assert_int_equal(judged_after_a_week(check_reg_3, -199, true).verdict, VERDICT_FAIL);
}

TEST(test_clock_drift__after_a_week_without_measurements_no_lookup_counts_as_judged)
{
    make_stale_read();
    const struct check_result result = judged_after_a_week(check_reg_3, 0, false);
    assert_int_equal(result.cases.judged, 0);
    assert_true(cases_mostly_excused(&result.cases));
}

TEST(test_clock_drift__a_week_of_drift_raises_no_false_alarm)
{
    good_run_make();
    assert_int_equal(judged_after_a_week(check_reg_1, 199, true).verdict, VERDICT_PASS);

    good_run_make();
    const struct check_result result = judged_after_a_week(check_reg_3, 199, true);
    assert_int_equal(result.verdict, VERDICT_PASS);
    assert_non_null(strstr(result.observed, "a margin of up to 5 ms"));
}
