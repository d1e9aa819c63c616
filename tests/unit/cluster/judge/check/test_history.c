#include "cluster/judge/check/history/history.h"

#include "cluster/judge/check/history/awake.h"
#include "tests/unit/cluster/judge/check/switches.h"
#include "tests/unit/unit.h"

#define SWITCHES 200

TEST(test_history__each_of_200_pg_switches_has_a_period_without_an_active_side)
{
    switches_make(SWITCHES);
    good_run_finish();
    assert_int_equal(good.windows_n, SWITCHES + 1);
    for (uint32_t i = 0; i < SWITCHES; i++) {
        const struct history_window *w = &good.windows[i + 1];
        assert_int_equal(w->before.v, switches_side(i).v);
        assert_int_equal(w->after.v, switches_side(i + 1).v);
        assert_int_equal(w->from, SWITCHES_AT(i));
        assert_int_equal(w->until, SWITCHES_AT(i) + 1000 * GOOD_MS);
    }
    history_free(&good);
}

TEST(test_history__each_of_1800_faults_has_its_outage)
{
    const uint32_t faults = 1800;
    good_run_begin(NULL);
    for (uint32_t i = 0; i < faults; i++) {
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "disk_full", SWITCHES_AT(i));
        good_run_fault(EVENT_HEAL, GOOD_SUB1, "disk_full", SWITCHES_AT(i) + 1000 * GOOD_MS);
    }

    good_run_finish();
    assert_int_equal(good.outages_n, faults);
    assert_int_equal(good.outages[faults - 1].from, SWITCHES_AT(faults - 1));
    assert_int_equal(good.outages[faults - 1].until, SWITCHES_AT(faults - 1) + 1000 * GOOD_MS);
    history_free(&good);
}

TEST(test_history__a_timeout_grows_by_the_hangs_within_it_and_by_no_other)
{
    const int64_t s = 1000 * GOOD_MS;
    good_run_make();
    for (int64_t at = 40 * s; at <= 60 * s; at += 10 * s) {
        good_run_fault(EVENT_FAULT, GOOD_PGB, "hang", at);
        good_run_fault(EVENT_HEAL, GOOD_PGB, "hang", at + 4 * s);
    }
    good_run_finish();

    assert_int_equal(awake_timeout_us(&good, GOOD_PGB, 42 * s, 7 * s), 13 * s);
    assert_int_equal(awake_timeout_us(&good, GOOD_PGB, 44 * s, 5 * s), 5 * s);
    assert_int_equal(awake_timeout_us(&good, GOOD_PGA, 42 * s, 7 * s), 7 * s);
    assert_int_equal(awake_start(&good, GOOD_PGB, 62 * s, 7 * s), 49 * s);
    assert_int_equal(awake_start(&good, GOOD_PGB, 55 * s, 8 * s), 39 * s);
    assert_int_equal(awake_start(&good, GOOD_PGA, 55 * s, 8 * s), 47 * s);
    history_free(&good);
}
