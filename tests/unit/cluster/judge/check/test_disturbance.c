#include "cluster/judge/check/history/disturbance.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#define S (1000 * GOOD_MS)

static enum excuse of_sub2(uint32_t kinds, int64_t from, int64_t until)
{
    return disturbance_in(&good, proc_set_of(GOOD_SUB2), kinds, from, until);
}

TEST(test_disturbance__a_fault_is_of_one_kind_and_gives_the_reason_of_that_kind)
{
    static const struct {
        const char *fault;
        uint32_t kind;
        enum excuse excuse;
    } rows[] = {{"crash", DISTURBANCE_EXITED, EXCUSE_DOWN},
                {"power", DISTURBANCE_POWER, EXCUSE_DOWN},
                {"crash callmanager", DISTURBANCE_NO_CALLMANAGER, EXCUSE_DOWN},
                {"stop ctimanager", DISTURBANCE_NO_CTIMANAGER, EXCUSE_DOWN},
                {"remove", DISTURBANCE_REMOVED, EXCUSE_DOWN},
                {"hang", DISTURBANCE_HANG, EXCUSE_HUNG},
                {"unplug", DISTURBANCE_UNPLUGGED, EXCUSE_CUT},
                {"partition", DISTURBANCE_CUT, EXCUSE_CUT},
                {"disk_full", DISTURBANCE_DISK, EXCUSE_DEGRADED},
                {"starve_memory", DISTURBANCE_MEMORY, EXCUSE_DEGRADED}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        good_run_begin(NULL);
        good_run_fault(EVENT_FAULT, GOOD_SUB2, rows[i].fault, 10 * S);
        good_run_finish();

        assert_int_equal(of_sub2(rows[i].kind, 9 * S, 11 * S), rows[i].excuse);
        assert_int_equal(of_sub2(DISTURBANCE_ANY & ~rows[i].kind, 9 * S, 11 * S), EXCUSE_NONE);
        assert_int_equal(disturbance_in(&good, ~proc_set_of(GOOD_SUB2), DISTURBANCE_ANY, 0, 11 * S),
                         EXCUSE_NONE);
        history_free(&good);
    }
}

TEST(test_disturbance__an_outage_excuses_only_its_own_span)
{
    good_run_begin(NULL);
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", 10 * S);
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", 20 * S);
    good_run_finish();

    assert_int_equal(of_sub2(DISTURBANCE_ANY, 0, 10 * S - 1), EXCUSE_NONE);
    assert_int_equal(of_sub2(DISTURBANCE_ANY, 0, 10 * S), EXCUSE_HUNG);
    assert_int_equal(of_sub2(DISTURBANCE_ANY, 20 * S - 1, 30 * S), EXCUSE_HUNG);
    assert_int_equal(of_sub2(DISTURBANCE_ANY, 20 * S, 30 * S), EXCUSE_NONE);

    assert_int_equal(of_sub2(DISTURBANCE_ANY | DISTURBANCE_IF_FAULT, 0, 30 * S), EXCUSE_HUNG);
    assert_int_equal(of_sub2(DISTURBANCE_ANY | DISTURBANCE_IF_NO_FAULT, 0, 30 * S), EXCUSE_NONE);
    assert_int_equal(of_sub2(DISTURBANCE_ANY | DISTURBANCE_IF_LASTING, 0, 30 * S), EXCUSE_NONE);

    assert_null(disturbance_next(&good, DISTURBANCE_ALL_PROCS, DISTURBANCE_ANY, 11 * S, 30 * S));
    assert_int_equal(disturbance_over_us(&good, DISTURBANCE_ALL_PROCS, DISTURBANCE_ANY, 0, 11 * S),
                     20 * S);
    history_free(&good);
}
