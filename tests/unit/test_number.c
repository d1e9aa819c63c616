#include "node/base/number.h"

#include "tests/unit/unit.h"

static void test_number__leading_zeros_are_ignored(void **state)
{
    (void)state;
    uint64_t v = 0;
    struct duration d = {0};
    uint32_t mps = 0;

    assert_true(number_read("010", 254, &v));
    assert_int_equal(v, 10);
    assert_true(number_read("0000000000000000000000000099", 99, &v));
    assert_int_equal(v, 99);
    assert_true(number_read_duration("010s", &d));
    assert_int_equal(d.us, 10000000);
    assert_true(number_read_rate("08.5", &mps));
    assert_int_equal(mps, 8500);
}

static void test_number__malformed_or_too_large_whole_numbers_are_refused(void **state)
{
    (void)state;
    static const char *const bad[] = {"", "-1", "+1", " 1", "1 ", "0x10", "1e3", "1.0", "1,000"};
    uint64_t v = 7;

    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_false(number_read(bad[i], UINT64_MAX, &v));
    }

    assert_false(number_read("255", 254, &v));
    assert_false(number_read("3", 2, &v));
    assert_false(number_read("18446744073709551616", UINT64_MAX, &v));
    assert_int_equal(v, 7);

    assert_true(number_read("18446744073709551615", UINT64_MAX, &v));
    assert_true(v == UINT64_MAX);
}

static void test_number__a_duration_is_at_most_one_year(void **state)
{
    (void)state;
    struct duration d = {0};
    assert_true(number_read_duration("31536000s", &d));
    assert_false(number_read_duration("31536001s", &d));
    assert_false(number_read_duration("9999999999m", &d));
    assert_false(number_read_duration("5 s", &d));
}

static void test_number__a_phone_number_must_not_have_a_leading_zero(void **state)
{
    (void)state;
    assert_true(number_is_counted("1001"));
    assert_false(number_is_counted("01001"));
    assert_false(number_is_counted("0"));
    assert_false(number_is_counted(""));
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(test_number__leading_zeros_are_ignored),
    cmocka_unit_test(test_number__malformed_or_too_large_whole_numbers_are_refused),
    cmocka_unit_test(test_number__a_duration_is_at_most_one_year),
    cmocka_unit_test(test_number__a_phone_number_must_not_have_a_leading_zero),
};

UNIT_MAIN(tests);
