#include "cluster/terminal/frame.h"

#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

static struct frame f;

/* The frame's visible text: without escape sequences, and with '\n' as the line end. */
static const char *seen(void)
{
    static char plain[FRAME_BYTES];
    size_t n = 0;
    for (size_t i = 0; i < f.n; i++) {
        if (f.text[i] == '\033') {
            while (f.text[i] < '@' || f.text[i] == '[' || f.text[i] > '~') {
                i++;
            }
        } else if (f.text[i] != '\r') {
            plain[n++] = f.text[i];
        }
    }
    plain[n] = '\0';
    return plain;
}

static void begin(uint32_t columns, uint32_t rows, bool unicode)
{
    frame_begin(&f, columns, rows, false, unicode);
}

TEST(test_frame__a_line_is_cut_at_the_edge)
{
    begin(10, 5, true);

    frame_put(&f, FRAME_PLAIN, "%s", "0123456");
    frame_put(&f, FRAME_BOLD, "%s", "789abc");
    frame_put(&f, FRAME_PLAIN, "%s", "def");
    frame_line_end(&f);
    frame_put(&f, FRAME_PLAIN, "x");
    frame_line_end(&f);
    frame_end(&f);

    assert_string_equal(seen(), "0123456789\nx\n");
}

TEST(test_frame__it_never_has_more_lines_than_the_terminal)
{
    begin(10, 3, true);
    for (int i = 0; i < 9; i++) {
        frame_put(&f, FRAME_PLAIN, "%d", i);
        frame_line_end(&f);
    }

    frame_end(&f);
    /* No line end after the last line: the terminal would scroll. */
    assert_string_equal(seen(), "0\n1\n2");
    assert_int_equal(frame_left(&f), 0);
}

TEST(test_frame__characters_are_counted_not_bytes)
{
    begin(4, 2, true);
    frame_put(&f, FRAME_PLAIN, "%s", "müßig");
    frame_line_end(&f);
    assert_string_equal(seen(), "müßi\n");

    begin(4, 2, false);
    frame_put(&f, FRAME_PLAIN, "%s", "müßig");
    frame_line_end(&f);
    assert_string_equal(seen(), "m??i\n");
}

TEST(test_frame__control_characters_in_text_become_question_marks)
{
    begin(40, 2, true);
    frame_put(&f, FRAME_PLAIN, "%s", "a\033[2Jb\nc");
    frame_line_end(&f);
    assert_null(strstr(f.text, "\033[2J"));
    assert_string_equal(seen(), "a?[2Jb?c\n");
}

TEST(test_frame__bars_are_in_proportion)
{
    begin(40, 9, true);
    frame_bar(&f, FRAME_PLAIN, 4, 0, 100);
    frame_line_end(&f);
    frame_bar(&f, FRAME_PLAIN, 4, 1, 1000);
    frame_line_end(&f);
    frame_bar(&f, FRAME_PLAIN, 4, 50, 100);
    frame_line_end(&f);
    frame_bar(&f, FRAME_PLAIN, 4, 200, 100);
    frame_line_end(&f);
    frame_bar(&f, FRAME_PLAIN, 4, 7, 0);
    frame_line_end(&f);

    assert_string_equal(seen(), "\n▏\n██\n████\n▏\n");

    begin(40, 9, false);
    frame_bar(&f, FRAME_PLAIN, 4, 1, 1000);
    frame_line_end(&f);
    frame_bar(&f, FRAME_PLAIN, 4, 50, 100);
    frame_line_end(&f);
    assert_string_equal(seen(), "#\n##\n");
}

TEST(test_frame__output_beyond_the_buffer_is_dropped)
{
    begin(400, 1000, true);
    for (int i = 0; i < 1000; i++) {
        frame_bar(&f, FRAME_BAD, 400, 1, 1);
        frame_line_end(&f);
    }

    frame_end(&f);
    assert_true(f.n < sizeof f.text);
}

TEST(test_frame__a_terminal_of_size_zero_shows_nothing)
{
    begin(0, 0, true);
    frame_put(&f, FRAME_PLAIN, "x");
    frame_tab(&f, 5);
    frame_bar(&f, FRAME_PLAIN, 4, 1, 1);
    frame_line_end(&f);
    frame_end(&f);
    assert_string_equal(seen(), "");
}
