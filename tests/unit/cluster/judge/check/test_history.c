#include "cluster/judge/check/history/history.h"

#include "cluster/judge/check/history/awake.h"
#include "cluster/judge/check/history/tolerance.h"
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

static void grants(struct proc_id side, int64_t epoch, int64_t at_us)
{
    struct event *e = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, at_us);
    e->peer = side;
    e->value = epoch;
}

/* pgb dies and pga is granted. pga has not noticed that its CTI Manager, on sub1, fails next. */
TEST(test_history__a_granted_side_that_loses_its_cti_manager_has_a_period_of_its_own)
{
    enum { SERVICE_DIES, NODE_DIES, NODE_HANGS, OTHER_NODE_DIES, CASES };
    const int64_t s = 1000 * GOOD_MS;

    for (unsigned c = 0; c < CASES; c++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_PGB, "crash", 50 * s);
        grants(GOOD_PGA, 3, 51 * s);
        if (c == SERVICE_DIES) {
            good_run_event(EVENT_SERVICE_CRASH, GOOD_SUB1, 52 * s)->value = SERVICE_CTIMANAGER;
        } else {
            good_run_fault(EVENT_FAULT, c == OTHER_NODE_DIES ? GOOD_PUB : GOOD_SUB1,
                           c == NODE_HANGS ? "hang" : "crash", 52 * s);
        }
        good_run_finish();

        const bool blinded = c == SERVICE_DIES || c == NODE_DIES;
        const struct history_window *last = &good.windows[good.windows_n - 1];
        assert_int_equal(last->before.v, blinded ? GOOD_PGA.v : GOOD_PGB.v);
        assert_int_equal(last->from, blinded ? 52 * s : 50 * s);
        history_free(&good);
    }
}

/* The controller confirms pgb after its hang. Only a loss soon after that dates from the hang. */
TEST(test_history__a_side_that_wakes_without_its_provider_saw_nothing_since_its_hang_began)
{
    const int64_t s = 1000 * GOOD_MS;

    for (unsigned soon = 0; soon < 2; soon++) {
        const int64_t lost_us = 54 * s + TOLERANCE_PG_AWAKE_US + (soon == 1 ? 0 : 1);
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_PGB, "hang", 50 * s);
        good_run_fault(EVENT_HEAL, GOOD_PGB, "hang", 53 * s);
        grants(GOOD_PGB, 2, 54 * s);
        good_run_event(EVENT_PROVIDER_DOWN, GOOD_PGB, lost_us);
        good_run_finish();

        assert_int_equal(good.windows[good.windows_n - 1].from, soon == 1 ? 50 * s : lost_us);
        history_free(&good);
    }
}
