#include "node/base/name.h"

#include "tests/unit/unit.h"

#include <stddef.h>

static void test_name__a_host_name_is_a_letter_then_letters_digits_or_dashes(void **state)
{
    (void)state;
    static const char *const good[] = {"sub1", "CUCM-SUB1", "pg_a", "Z"};
    static const char *const bad[] = {"",    "1sub", "-a",  "_a",       "a b",
                                      "a/b", "..",   "a.b", "s\xc3\xbc"};

    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_true(name_is_host(good[i]));
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_false(name_is_host(bad[i]));
    }
}

static void test_name__host_names_and_reserved_words_ignore_case(void **state)
{
    (void)state;
    assert_true(name_is_same_host("CUCM-Sub1", "cucm-sub1"));
    assert_false(name_is_same_host("sub1", "sub"));
    assert_false(name_is_same_host("sub", "sub1"));

    assert_true(name_is_reserved("leader"));
    assert_true(name_is_reserved("Leader"));
    assert_false(name_is_reserved("leaders"));
}

static void test_name__a_device_name_is_sep_or_rp_followed_by_digits(void **state)
{
    (void)state;
    assert_true(name_is_device("SEP000000000001"));
    assert_true(name_is_device("RP80001"));
    assert_false(name_is_device("SEPTEMBER"));
    assert_false(name_is_device("RP"));
    assert_false(name_is_device("rp1"));
}

static void test_name__a_folder_name_is_short_text_without_slash_or_leading_dot(void **state)
{
    (void)state;
    static const char *const good[] = {
        "my site", "B\xc3\xbcro", "\xe4\xb8\xad\xe6\x96\x87", "\xf0\x9f\x93\x9e", "a..b", "-x"};
    static const char *const bad[] = {"",
                                      "a/b",
                                      "..",
                                      ".",
                                      "../x",
                                      ".hidden",
                                      "a\nb",
                                      "\x1b[31m",
                                      "\xe9",
                                      "a\x7f",
                                      "\xc2\x85",
                                      "\xe4\xb8",
                                      "a name of thirty-two characters."};

    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_null(name_folder_problem(good[i]));
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_non_null(name_folder_problem(bad[i]));
    }
    assert_null(name_folder_problem("a name of thirty-one characters"));
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(test_name__a_host_name_is_a_letter_then_letters_digits_or_dashes),
    cmocka_unit_test(test_name__host_names_and_reserved_words_ignore_case),
    cmocka_unit_test(test_name__a_device_name_is_sep_or_rp_followed_by_digits),
    cmocka_unit_test(test_name__a_folder_name_is_short_text_without_slash_or_leading_dot),
};

UNIT_MAIN(tests);
