#include "cluster/check/effects.h"
#include "tests/unit/good_run.h"

#include "tests/unit/unit.h"

static struct effects all;

static void find(void)
{
    good_run_finish();
    assert_int_equal(effects_find(&good, &all), ERR_OK);
}

static void cut_off(enum event_kind kind, struct proc_id who, int64_t at)
{
    for (uint16_t v = 1; v <= GOOD_RECORDER.v; v++) {
        good_run_fault(kind, (struct proc_id){v}, "partition", at);
        good_events[good.events_n - 1].value = v == who.v ? FAULT_TOLD_TARGET : FAULT_TOLD_OTHER;
    }
}

static void test_effects__one_fault_did_what_the_timings_of_its_run_say(void **state)
{
    (void)state;
    struct timings run;
    good_run_make();
    find();
    assert_int_equal(timings_find(&good, &run), ERR_OK);
    assert_int_equal(all.n, 1);
    const struct timings *t = &all.at[0].timings;
    assert_true(run.moved > 0);
    assert_int_equal(t->moved, run.moved);
    assert_int_equal(t->detect, run.detect);
    assert_int_equal(t->p50, run.p50);
    assert_int_equal(t->last_rehome, run.last_rehome);
    assert_int_equal(t->pg_active, run.pg_active);
}

static void test_effects__a_newer_fault_beside_it_gets_no_blame(void **state)
{
    (void)state;
    good_run_make();
    cut_off(EVENT_FAULT, GOOD_ICMA, GOOD_FAULT + 1);
    good_run_fault(EVENT_FAULT, GOOD_PGA, "disk_slow 10ms", GOOD_FAULT + 2);
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "clock +3s", GOOD_FAULT + 3);
    find();
    assert_int_equal(all.n, 4);
    assert_true(all.at[0].timings.moved > 0);
    assert_true(all.at[0].timings.pg_active > 0);
    for (uint32_t i = 1; i < all.n; i++) {
        assert_int_equal(all.at[i].timings.steady, 0);
    }
}

static void test_effects__of_two_cuts_each_has_its_own_end(void **state)
{
    (void)state;
    char whom[EFFECTS_WHOM_LEN];
    good_run_make();
    cut_off(EVENT_FAULT, GOOD_PUB, 50000 * GOOD_MS);
    cut_off(EVENT_FAULT, GOOD_ICMA, 51000 * GOOD_MS);
    cut_off(EVENT_HEAL, GOOD_ICMA, 52000 * GOOD_MS);
    cut_off(EVENT_HEAL, GOOD_PUB, 53000 * GOOD_MS);
    find();
    assert_string_equal(effects_whom(&good_topology, all.at[1].parts, whom), "pub / rest");
    assert_int_equal(all.at[1].until, 53000 * GOOD_MS);
    assert_int_equal(all.at[2].until, 52000 * GOOD_MS);
}

static void test_effects__a_phone_that_never_comes_back_leaves_the_run_unsteady(void **state)
{
    (void)state;
    struct timings worst = timings_none();
    good_run_make();
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", GOOD_END - 2);
    struct event *lost = good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, GOOD_END - 1);
    lost->device.v = 1;
    lost->peer = GOOD_SUB1;
    find();
    effects_worst(&all, &worst);
    assert_int_equal(worst.lost, 1);
    assert_true(worst.steady == TIMINGS_NONE);
    assert_int_equal(worst.pg_active, all.at[0].timings.pg_active);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(test_effects__one_fault_did_what_the_timings_of_its_run_say),
    cmocka_unit_test(test_effects__a_newer_fault_beside_it_gets_no_blame),
    cmocka_unit_test(test_effects__of_two_cuts_each_has_its_own_end),
    cmocka_unit_test(test_effects__a_phone_that_never_comes_back_leaves_the_run_unsteady),
};

UNIT_MAIN(tests);
