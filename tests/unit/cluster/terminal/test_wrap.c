#include "cluster/terminal/wrap.h"
#include "tests/unit/unit.h"

#include <locale.h>
#include <stdlib.h>
#include <string.h>

static void check_filled(const char *text, int columns, int at, const char *wanted)
{
    char *got = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&got, &size);
    assert_non_null(out);
    wrap_put_within(out, text, columns, at, at);

    assert_int_equal(fclose(out), 0);
    assert_string_equal(got, wanted);
    free(got);
}

static int utf8(void **)
{
    return setlocale(LC_CTYPE, "C.UTF-8") != NULL ? 0 : -1;
}

TEST(test_wrap__lines_end_at_blanks_and_keep_their_indent)
{
    check_filled("one two three", 8, 0, "one two\nthree\n");
    check_filled("one two three", 10, 2, "one two\n  three\n");
    check_filled("one\ntwo", 80, 4, "one\n    two\n");
}

TEST(test_wrap__a_phrase_after_several_blanks_stays_on_one_line)
{
    check_filled("one   p50 1 ms   p99 2 ms", 18, 2, "one   p50 1 ms\n  p99 2 ms\n");
    /* A phrase that is too long for any line is wrapped word by word. */
    check_filled("one  two three four", 10, 0, "one  two\nthree four\n");
}

TEST_WITH(test_wrap__a_text_can_be_cut_at_a_column, utf8, NULL)
{
    assert_int_equal(wrap_bytes("St\xc3\xb6rung", 3), 4);
    /* A double-width character is not split. */
    assert_int_equal(wrap_bytes("\xe5\xae\xa2\xe6\x9c\x8d", 3), 3);
    assert_int_equal(wrap_bytes("one", 9), 3);
}

TEST(test_wrap__a_word_is_never_broken)
{
    check_filled("a /path/that/is/long b", 8, 0, "a\n/path/that/is/long\nb\n");
}

TEST_WITH(test_wrap__width_is_counted_in_columns_not_bytes, utf8, NULL)
{
    check_filled("\xc3\xa4\xc3\xb6\xc3\xbc \xc3\x9f", 5, 0, "\xc3\xa4\xc3\xb6\xc3\xbc \xc3\x9f\n");
    assert_int_equal(wrap_width("St\xc3\xb6rung"), 7);
    assert_int_equal(wrap_width("\xe5\xae\xa2\xe6\x9c\x8d"), 4); /* two double-width characters */
    assert_int_equal(wrap_longest_word("zu \xc3\x9c"
                                       "bung 1"),
                     5);
}

TEST(test_wrap__a_stream_that_is_no_terminal_has_unlimited_width)
{
    FILE *out = tmpfile();
    assert_non_null(out);
    assert_int_equal(wrap_room(out), WRAP_ENDLESS);
    fclose(out);
}
