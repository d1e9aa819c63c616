#include "node/base/minmax.h"

#include "tests/unit/unit.h"

TEST(test_minmax__no_value_is_narrowed)
{
    assert_true(min(INT64_MIN, 0) == INT64_MIN);
    assert_true(max(UINT64_MAX, 1u) == UINT64_MAX);
    assert_true(max(0.25, 0) > 0.2);
    assert_int_equal(min((uint8_t)200, 300), 200);
}

TEST(test_minmax__each_argument_is_evaluated_once)
{
    int a = 1;
    int b = 5;

    assert_int_equal(max(a++, b++), 5); /* NOLINT(bugprone-inc-dec-in-conditions) */

    assert_int_equal(a, 2);
    assert_int_equal(b, 6);
}
