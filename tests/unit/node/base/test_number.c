#include "node/base/number.h"

#include "tests/unit/unit.h"

TEST(test_number__leading_zeros_are_ignored)
{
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

TEST(test_number__malformed_or_too_large_whole_numbers_are_refused)
{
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

TEST(test_number__a_duration_is_at_most_one_year)
{
    struct duration d = {0};
    assert_true(number_read_duration("31536000s", &d));
    assert_false(number_read_duration("31536001s", &d));
    assert_false(number_read_duration("9999999999m", &d));
}

TEST(test_number__a_unit_may_follow_a_blank_and_be_in_capitals)
{
    static const char *const good[] = {"150ms", "150 ms", "150MS", "0.15 S"};
    static const char *const bad[] = {"150 ", " 150ms", "150 m s", "1 50ms", "150us", "150ms "};

    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        struct duration d = {0};
        assert_true(number_read_duration(good[i], &d));
        assert_int_equal(d.us, 150000);
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_false(number_read_duration(bad[i], &(struct duration){0}));
    }
}

TEST(test_number__a_phone_number_must_not_have_a_leading_zero)
{
    assert_true(number_is_counted("1001"));
    assert_false(number_is_counted("01001"));
    assert_false(number_is_counted("0"));
    assert_false(number_is_counted(""));
}

TEST(test_number__counting_on_keeps_a_plus_and_leading_zeros)
{
    static const struct {
        const char *first;
        uint32_t steps;
        const char *last;
    } cases[] = {{"1001", 0, "1001"},
                 {"999", 1, "1000"},
                 {"0099", 1, "0100"},
                 {"9", 99991, "100000"},
                 {"+442079460999", 2, "+442079461001"},
                 {"desk9", 1, "desk10"},
                 {"12#", 0, "12#"},
                 {"99999999999999999999", 1, "100000000000000000000"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char last[24];
        uint32_t steps = 0;
        assert_true(number_count_on(cases[i].first, cases[i].steps, last, sizeof last));
        assert_string_equal(last, cases[i].last);
        assert_true(number_steps(cases[i].first, cases[i].last, &steps));
        assert_int_equal(steps, cases[i].steps);
    }
}

TEST(test_number__counting_on_needs_digits_and_room)
{
    char last[4];
    uint32_t steps = 0;
    assert_false(number_count_on("12#", 1, last, sizeof last));
    assert_false(number_count_on("999", 1, last, sizeof last));
    assert_false(number_count_on("1000", 0, last, sizeof last));

    assert_false(number_steps("1001", "1000", &steps));
    assert_false(number_steps("1001", "01002", &steps));
    assert_false(number_steps("+1001", "1002", &steps));
}

TEST(test_number__only_a_pattern_may_have_an_x)
{
    assert_true(number_is_dialable("+442079460000", false));
    assert_true(number_is_dialable("*55#", false));
    assert_true(number_is_dialable("8XXX", true));

    assert_false(number_is_dialable("8XXX", false));
    assert_false(number_is_dialable("+", true));
    assert_false(number_is_dialable("44+1", true));
    assert_false(number_is_dialable("", true));
}
