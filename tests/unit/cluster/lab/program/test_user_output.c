#include "cluster/lab/program/user_output.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

static void take(struct user_output *o, const char *text, int64_t at_us)
{
    user_output_take(o, text, strlen(text), at_us);
}

TEST(test_user_output__lines_are_plain_text_with_their_times)
{
    char *got = NULL;
    size_t size = 0;
    struct user_output o = {.out = open_memstream(&got, &size)};

    take(&o, "on", 1);
    take(&o, "e\r\n\n\033[1;31mtwo\033[0m\a\n", 2);
    take(&o, "gr\303\274n \377\033[", 3);
    user_output_end(&o);

    assert_int_equal(fclose(o.out), 0);
    assert_string_equal(got, "2 one\n2 two\n3 gr\303\274n ?\n");
    free(got);
}

TEST(test_user_output__a_flood_is_cut_but_keeps_its_last_line)
{
    char *got = NULL;
    size_t size = 0;
    struct user_output o = {.out = open_memstream(&got, &size)};

    for (int i = 0; i < 2 * USER_OUTPUT_LINES_MAX; i++) {
        take(&o, "y\n", 1);
    }
    for (int i = 0; i < 2 * USER_OUTPUT_LINE_LEN; i++) {
        take(&o, "z", 2);
    }
    user_output_end(&o);

    assert_int_equal(fclose(o.out), 0);
    assert_int_equal(o.lines_n, 2 * USER_OUTPUT_LINES_MAX + 1);
    assert_int_equal(size, USER_OUTPUT_LINES_MAX * strlen("1 y\n") + 2 + USER_OUTPUT_LINE_LEN);
    assert_string_equal(got + size - 3, "zz\n");
    free(got);
}
