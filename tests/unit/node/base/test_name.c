#include "node/base/name.h"

#include "tests/unit/unit.h"

#include <stddef.h>

TEST(test_name__a_host_name_is_a_word_a_full_name_or_an_address)
{
    static const char *const good[] = {"sub1", "CUCM-SUB1",        "pg_a",
                                       "Z",    "cm-1.example.com", "10.1.2.3"};
    static const char *const bad[] = {"",   "1sub", "-a", "_a", "a b",  "a/b",
                                      "..", "a..b", "a.", ".a", "-a.b", "s\xc3\xbc"};

    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_true(name_is_host(good[i]));
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_false(name_is_host(bad[i]));
    }
}

TEST(test_name__host_names_and_reserved_words_ignore_case)
{
    assert_true(name_is_same_host("CUCM-Sub1", "cucm-sub1"));
    assert_false(name_is_same_host("sub1", "sub"));
    assert_false(name_is_same_host("sub", "sub1"));

    assert_true(name_is_reserved("leader"));
    assert_true(name_is_reserved("Leader"));
    assert_false(name_is_reserved("leaders"));
}

TEST(test_name__a_device_name_is_plain_text_that_begins_with_a_letter_or_digit)
{
    assert_true(name_is_device("SEP000000000001"));
    assert_true(name_is_device("S0/SU0/DS1-0@gw1.example.com"));
    assert_true(name_is_device("10.1.2.3"));
    assert_true(name_is_device("trunk 1"));

    assert_false(name_is_device(""));
    assert_false(name_is_device("trunk "));
    assert_false(name_is_device("=1+1"));
    assert_false(name_is_device("a\"b"));
}

TEST(test_name__a_folder_name_is_short_text_without_slash_or_leading_dot)
{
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
