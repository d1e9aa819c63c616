#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <string.h>

#define EVERY (6000 * GOOD_MS) /* from one restart to the next */
#define AWAY  (1000 * GOOD_MS)

static const struct proc_id order[] = {{1}, {3}, {2}, {4}, {5}, {6}};
#define ORDER_N (sizeof order / sizeof order[0])

static int64_t goes_at(size_t i)
{
    return GOOD_FAULT + (int64_t)i * EVERY;
}

static void make(void)
{
    good_run_begin("rolling-restart");
    for (size_t i = 0; i < ORDER_N; i++) {
        good_run_fault(EVENT_FAULT, order[i], "stop", goes_at(i));
        good_run_event(EVENT_PROCESS_STOP, order[i], goes_at(i) + GOOD_MS);
        good_run_event(EVENT_PROCESS_START, order[i], goes_at(i) + AWAY);
        good_run_routed(5001, GOOD_PGB, 0x101, goes_at(i) + 4000 * GOOD_MS);
    }

    /* Side A loses its CTI Manager with sub1's restart; side B stands down at its own. */
    good_run_event(EVENT_PG_STANDBY, GOOD_PGA, goes_at(2) + 10 * GOOD_MS);
    good_run_activates(GOOD_PGB, GOOD_SUB2, 2, goes_at(2) + 1500 * GOOD_MS);
    good_run_event(EVENT_PG_STANDBY, GOOD_PGB, goes_at(4) + 10 * GOOD_MS);
    good_run_activates(GOOD_PGA, GOOD_SUB1, 3, goes_at(4) + 1500 * GOOD_MS);
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;
}

TEST(test_promise_rolling__a_good_run_passes)
{
    static const char *const ids[] = {"S12-ALL", "S12-CONTROL", "S12-ROUTED"};
    make();
    good_run_finish();
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        const struct check_result *r = good_run_judged(ids[i]);
        if (r->verdict != VERDICT_PASS) {
            fail_msg("%s: %s: %s", ids[i], check_verdict_text(r->verdict), r->observed);
        }
    }
    history_free(&good);
}

TEST(test_promise_rolling__a_process_that_is_not_restarted_is_caught)
{
    make();
    good_run_find(EVENT_FAULT, GOOD_GUEST, goes_at(5))->kind = EVENT_LINK_UP;
    good_run_find(EVENT_PROCESS_STOP, GOOD_ICMA, goes_at(5))->kind = EVENT_LINK_UP;
    good_run_caught("S12-ALL");
}

TEST(test_promise_rolling__overlapping_restarts_are_caught)
{
    make();
    good_run_find(EVENT_PROCESS_START, order[1], goes_at(1))->at.us = goes_at(2) + 500 * GOOD_MS;
    good_run_caught("S12-ALL");
}

TEST(test_promise_rolling__a_restart_without_calls_after_it_is_caught)
{
    make();
    good_run_find(EVENT_ROUTED, GOOD_ICMA, goes_at(3))->value2 = ROUTE_NONE;
    good_run_caught("S12-ROUTED");
}

TEST(test_promise_rolling__a_pair_that_stays_passive_is_caught)
{
    make();
    good_run_find(EVENT_PG_ACTIVE, GOOD_PGB, goes_at(2))->at.us = goes_at(2) + 10500 * GOOD_MS;
    good_run_caught("S12-CONTROL");
}

TEST(test_promise_rolling__a_gap_that_never_ends_is_measured_to_the_end)
{
    make();
    good_run_find(EVENT_PG_ACTIVE, GOOD_PGA, goes_at(4))->kind = EVENT_LINK_UP;

    good_run_finish();
    const struct check_result *r = good_run_judged("S12-CONTROL");
    assert_int_equal(r->verdict, VERDICT_FAIL);
    assert_non_null(strstr(r->observed, "the longest 26000 ms"));
    assert_non_null(strstr(r->observed, "no side was active at the end"));
    history_free(&good);
}

TEST(test_promise_rolling__a_standstill_of_the_recorder_is_no_restart)
{
    make();
    good_run_fault(EVENT_FAULT, GOOD_RECORDER, "hang", goes_at(1) + 500 * GOOD_MS);
    good_events[good.events_n - 1].value = FAULT_PART_OUTSIDE;
    good_run_fault(EVENT_HEAL, GOOD_RECORDER, "hang", goes_at(1) + 1700 * GOOD_MS);
    good_run_finish();

    assert_int_equal(good_run_judged("S12-ALL")->verdict, VERDICT_PASS);
    assert_int_equal(good_run_judged("S12-ROUTED")->verdict, VERDICT_PASS);
    history_free(&good);
}

TEST(test_promise_rolling__an_ordered_hang_during_a_restart_is_caught)
{
    make();
    good_run_fault(EVENT_FAULT, GOOD_ICMA, "hang", goes_at(1) + 500 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_ICMA, "hang", goes_at(1) + 1700 * GOOD_MS);
    good_run_caught("S12-ALL");
}

TEST(test_promise_rolling__two_restarts_that_begin_at_the_same_instant_count_once)
{
    make();
    good_run_find(EVENT_FAULT, GOOD_GUEST, goes_at(1))->at.us = goes_at(0);

    good_run_finish();
    const struct check_result *r = good_run_judged("S12-ALL");
    assert_int_equal(r->verdict, VERDICT_FAIL);
    assert_non_null(strstr(r->observed, "1 time two processes were down at once"));
    history_free(&good);
}
