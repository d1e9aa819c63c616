#include "cluster/judge/check/history/history.h"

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
