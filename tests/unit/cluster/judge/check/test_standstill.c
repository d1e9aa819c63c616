#include "cluster/judge/check/history/standstill.h"

#include "cluster/judge/check/check.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

static void late(struct proc_id proc, int64_t at_us, int64_t late_us, int64_t still_us)
{
    struct event *e = good_run_event(EVENT_LOOP_LATE, proc, at_us);
    e->value = late_us;
    e->value2 = still_us;
}

TEST(test_standstill__overlapping_stalls_of_several_processes_count_once)
{
    good_run_make();
    late(GOOD_FLEET, 10000 * GOOD_MS, 700 * GOOD_MS, 700 * GOOD_MS);
    late(GOOD_PGA, 10100 * GOOD_MS, 700 * GOOD_MS, 700 * GOOD_MS);
    late(GOOD_ICMA, 12000 * GOOD_MS, 200 * GOOD_MS, 100 * GOOD_MS);
    late(GOOD_PGB, 13000 * GOOD_MS, 200 * GOOD_MS, 0); /* late from work, not stalled */
    good_run_finish();
    assert_int_equal(standstill_us(&good, 0, GOOD_END), 900 * GOOD_MS);
    assert_int_equal(standstill_us(&good, 10000 * GOOD_MS, 11950 * GOOD_MS), 150 * GOOD_MS);
    assert_int_equal(standstill_us(&good, 10100 * GOOD_MS, 11900 * GOOD_MS), 0);
    assert_int_equal(standstill_longest_us(&good, 0, GOOD_END), 800 * GOOD_MS);
    assert_int_equal(standstill_longest_us(&good, 10050 * GOOD_MS, GOOD_END), 100 * GOOD_MS);
    history_free(&good);
}

/* A process that an injected hang stopped logs LOOP_LATE when it resumes. That is no standstill of
 * the machine. */
TEST(test_standstill__an_injected_hang_is_not_a_machine_stall)
{
    good_run_make();
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", 10000 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", 12000 * GOOD_MS);
    late(GOOD_SUB2, 12001 * GOOD_MS, 1990 * GOOD_MS, 1990 * GOOD_MS);
    good_run_finish();
    assert_int_equal(standstill_us(&good, 0, GOOD_END), 0);
    history_free(&good);
}

/* Make a run in which one phone registers at its backup only nine seconds after its CallManager
 * died. */
static void slow_phone(void)
{
    good_run_make();
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].kind == EVENT_REGISTERED && good_events[i].device.v == 9 &&
            good_events[i].epoch == 2) {
            good_events[i].at.us = GOOD_FAULT + 9000 * GOOD_MS;
        }
    }
}

TEST(test_standstill__a_deadline_that_a_stall_explains_is_inconclusive)
{
    slow_phone();
    late(GOOD_PUB, GOOD_FAULT + 8500 * GOOD_MS, 8200 * GOOD_MS, 8200 * GOOD_MS);
    good_run_finish();
    const struct check_result *r = good_run_judged("HOME-1");
    if (r->verdict != VERDICT_INCONCLUSIVE) {
        fail_msg("%s", r->observed);
    }
    assert_non_null(strstr(r->observed, "this machine stood still for 8.2 s"));
    assert_true(r->stood_still);

    r = good_run_judged("S1-PHONES");
    assert_int_equal(r->verdict, VERDICT_INCONCLUSIVE);
    assert_non_null(strstr(r->observed, "9000 ms passed until the last arrival; this machine"));
    assert_int_equal(r->cases.judged, GOOD_PHONES - 2);
    history_free(&good);
}

TEST(test_standstill__a_short_stall_does_not_excuse_a_longer_delay)
{
    slow_phone();
    late(GOOD_PUB, GOOD_FAULT + 1000 * GOOD_MS, 700 * GOOD_MS, 700 * GOOD_MS);
    good_run_finish();
    assert_int_equal(good_run_judged("HOME-1")->verdict, VERDICT_FAIL);
    history_free(&good);
}

static struct history_leg *with_gap(int64_t gap_us)
{
    good_run_make();
    good_legs[GOOD_LEG_DONE].gap_us = gap_us;
    return &good_legs[GOOD_LEG_DONE];
}

TEST(test_standstill__a_machine_stall_is_subtracted_from_a_media_gap)
{
    for (unsigned still = 0; still <= 1; still++) {
        const struct history_leg *leg = with_gap(759 * GOOD_MS);
        late(GOOD_FLEET, (leg->answer_us + leg->end_us) / 2, 700 * GOOD_MS * still,
             700 * GOOD_MS * still);
        good_run_finish();
        const struct check_result *r = good_run_judged("CALL-1");
        assert_int_equal(r->verdict, still == 1 ? VERDICT_PASS : VERDICT_FAIL);
        assert_true((strstr(r->observed, "this machine stood still for 0.7 s") != NULL) ==
                    (still == 1));
        history_free(&good);
    }
}

/* The kernel reports how many datagrams it dropped, but not of which calls. */
TEST(test_standstill__datagrams_dropped_by_the_kernel_make_a_gap_inconclusive)
{
    static const int64_t gaps[] = {759 * GOOD_MS, 60 * GOOD_MS};
    for (size_t i = 0; i < 2; i++) {
        const struct history_leg *leg = with_gap(gaps[i]);
        struct event *e = good_run_event(EVENT_MEDIA_DROPPED, GOOD_FLEET, leg->end_us);
        e->value = 28664;
        good_run_finish();
        const struct check_result *r = good_run_judged("CALL-1");
        assert_int_equal(r->verdict, i == 0 ? VERDICT_INCONCLUSIVE : VERDICT_PASS);
        assert_true((strstr(r->observed, "28664 datagrams") != NULL) == (i == 0));
        history_free(&good);
    }
}

TEST(test_standstill__datagrams_dropped_at_another_time_excuse_no_gap)
{
    for (int after = 0; after <= 1; after++) {
        const struct history_leg *leg = with_gap(759 * GOOD_MS);
        const int64_t at = after ? leg->end_us + 1100 * GOOD_MS : leg->begin_us - 1;
        good_run_event(EVENT_MEDIA_DROPPED, GOOD_FLEET, at)->value = 1;
        good_run_caught("CALL-1");
    }
}

/* A standstill may cause a Raft election. That must not count as a slow recovery from a much
 * earlier fault. */
TEST(test_standstill__recovery_time_counts_from_a_stall_after_the_fault)
{
    for (unsigned still = 0; still <= 1; still++) {
        int64_t at = GOOD_RETURN + 20000 * GOOD_MS;
        good_run_make();
        late(GOOD_PUB, at, 700 * GOOD_MS * still, 700 * GOOD_MS * still);
        good_run_finish();
        assert_true(history_calm_since(&good) == at || still == 0);
        assert_true(history_calm_since(&good) < at - 10000 * GOOD_MS || still == 1);
        history_free(&good);
    }
}

/* The other processes run on while one is stalled, so events within a standstill have an order. */
TEST(test_standstill__a_stale_read_during_a_stall_fails)
{
    good_run_make();
    struct event *e = good_run_find(EVENT_LOOKED_UP, GOOD_RECORDER, GOOD_FAULT);
    e->peer = GOOD_SUB1;
    e->epoch = 1;

    const int64_t still_us = e->at.us + GOOD_MS - GOOD_FAULT;
    late(GOOD_ICMA, GOOD_FAULT + still_us, still_us, still_us);
    good_run_caught("REG-3");
}

TEST(test_standstill__a_phone_that_leaves_its_call_during_a_stall_fails)
{
    good_run_make();
    const int64_t end_us = good_legs[GOOD_LEG_KEPT].end_us;
    good_run_registers(1, GOOD_SUB2, 2, end_us - 300 * GOOD_MS, 900);
    late(GOOD_ICMA, end_us + GOOD_MS, 900 * GOOD_MS, 900 * GOOD_MS);
    good_run_caught("S1-IN-CALL");
}

TEST(test_standstill__a_record_that_is_lost_during_a_stall_fails)
{
    good_run_make();
    good_rows[GOOD_ROW_DONE] = good_rows[--good.rows_n];
    late(GOOD_PUB, GOOD_END, GOOD_END - GOOD_MS, GOOD_END - GOOD_MS);
    good_run_caught("TCD-1");
}

/* A stall of 3 s, with the hang that the loader infers from it. */
static void long_stall(struct proc_id proc)
{
    good_run_fault(EVENT_FAULT, proc, "hang", 50000 * GOOD_MS);
    good_events[good.events_n - 1].value = FAULT_PART_OUTSIDE;
    good_run_fault(EVENT_HEAL, proc, "hang", 53000 * GOOD_MS);
    late(proc, 53000 * GOOD_MS, 3000 * GOOD_MS, 3000 * GOOD_MS);
}

TEST(test_standstill__a_long_stall_is_one_of_the_machine_if_processes_share_it)
{
    good_run_make();
    long_stall(GOOD_PUB);
    good_run_finish();
    assert_int_equal(standstill_us(&good, 0, GOOD_END), 0);
    history_free(&good);

    long_stall(GOOD_FLEET);
    good_run_finish();
    assert_int_equal(standstill_us(&good, 0, GOOD_END), 3000 * GOOD_MS);
    history_free(&good);
}
