#include "node/base/stamp.h"

#include "tests/unit/unit.h"

TEST(test_stamp__each_form_cuts_off_the_digits_that_it_lacks)
{
    const int64_t wall_us = INT64_C(1795464900999876);
    char text[STAMP_LEN];

    assert_string_equal(stamp_text(wall_us, STAMP_US, text), "2026-11-23T20:15:00.999876Z");
    assert_string_equal(stamp_text(wall_us, STAMP_MS, text), "2026-11-23T20:15:00.999Z");
    assert_string_equal(stamp_text(wall_us, STAMP_SQL, text), "2026-11-23 20:15:00.999");
    assert_string_equal(stamp_text(wall_us, STAMP_NAME, text), "20261123T201500Z");
    assert_string_equal(stamp_text(wall_us, STAMP_DAY, text), "2026-11-23");
}

TEST(test_stamp__a_time_before_1970_has_a_positive_fraction)
{
    char text[STAMP_LEN];
    assert_string_equal(stamp_text(-1, STAMP_US, text), "1969-12-31T23:59:59.999999Z");
    assert_string_equal(stamp_text(-1000000, STAMP_MS, text), "1969-12-31T23:59:59.000Z");
}
