#include "cluster/chaos/shrink/fault_subset.h"

#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/shrink/halving.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

#define SECOND INT64_C(1000000)

static const char listed[] = "topology: small\n"
                             "faults:\n"
                             "  - {at: 5s, for: 1s, fault: crash, target: pub}\n"
                             "  - {at: 60s, for: 30s, fault: crash, target: sub1}\n"
                             "  - {at: 61s, for: 1s, fault: hang, target: pga}\n"
                             "  - {at: 85s, for: 1s, fault: hang, target: pgb}\n"
                             "  - {at: 200s, for: 1s, fault: crash, target: icma}\n";

static struct scenario *parsed(const char *text)
{
    struct scenario *s = NULL;
    assert_int_equal(scenario_file_parse("mine.yaml", text, stderr, &s), ERR_OK);
    return s;
}

static struct scenario *scenario_of(const struct fault_subset *subset)
{
    char *text = fault_subset_text(subset, 7);
    struct scenario *s = parsed(text);
    free(text);
    return s;
}

TEST(test_fault_subset__pauses_become_short_and_faults_that_overlap_move_together)
{
    static const int64_t expected_s[] = {0, 11, 12, 36, 51};
    struct scenario *whole = parsed(listed);
    struct fault_subset all;
    fault_subset_init(&all, whole);
    assert_true(fault_subset_has_longer_pause(&all, 10 * SECOND));

    all.pause_us = 10 * SECOND;
    struct scenario *s = scenario_of(&all);

    assert_string_equal(s->seed, "7");
    assert_int_equal(s->faults_count, 5);
    for (uint32_t i = 0; i < s->faults_count; i++) {
        assert_int_equal(s->faults[i].at.us, expected_s[i] * SECOND);
    }
    scenario_file_free(&s);
    scenario_file_free(&whole);
}

TEST(test_fault_subset__the_faults_before_a_moment_are_counted_from_the_first_one)
{
    struct scenario *whole = parsed(listed);
    struct fault_subset last;

    fault_subset_init_before(&last, whole, 56 * SECOND, 2);
    struct scenario *s = scenario_of(&last);

    assert_int_equal(s->faults_count, 2);
    assert_string_equal(s->faults[0].target, "sub1");
    assert_string_equal(s->faults[1].target, "pga");
    scenario_file_free(&s);
    scenario_file_free(&whole);
}

TEST(test_fault_subset__only_steps_that_break_are_left_out)
{
    struct scenario *whole = parsed("topology: small\n"
                                    "when:\n"
                                    "  - {step: break, target: pub}\n"
                                    "  - {step: heal}\n"
                                    "  - {step: cut, sides: sub1 / rest}\n");
    struct fault_subset some;
    fault_subset_init(&some, whole);
    assert_int_equal(some.n, 2);

    halving_remove((struct halving_cut){0, 1}, some.kept, sizeof some.kept[0], &some.n);
    struct scenario *s = scenario_of(&some);

    assert_int_equal(s->when_count, 2);
    assert_int_equal(s->when[0].step, SCENARIO_HEAL);
    assert_int_equal(s->when[1].step, SCENARIO_CUT);
    scenario_file_free(&s);
    scenario_file_free(&whole);
}
