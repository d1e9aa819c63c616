#include "cluster/lab/shell/shell.h"

#include "tests/unit/unit.h"

#include <string.h>

static const char *const sh[] = {"sh", NULL};

/* Run a script, which must succeed, and compare its output. */
static void expect(struct shell *s, const char *script, const char *want)
{
    struct shell_output output;
    assert_int_equal(shell_send(s, script), ERR_OK);
    assert_int_equal(shell_wait(s, 10000, &output), ERR_OK);
    assert_string_equal(output.text, want);
    assert_int_equal(output.n, strlen(want));
    shell_output_free(&output);
}

TEST(test_shell__scripts_follow_each_other_in_one_shell)
{
    struct shell *s = shell_open(sh);
    assert_non_null(s);

    expect(s, "a=1; echo one", "one\n");
    expect(s, "echo $((a + 1))", "2\n");
    expect(s, "printf 'no end'", "no end");
    expect(s, "true", "");
    expect(s, "cat <<'END'\n$a\nEND\ncat", "$a\n"); /* the second cat reads an empty stdin */

    shell_close(&s);
    assert_null(s);
}

TEST(test_shell__a_command_that_fails_leaves_the_shell_alive)
{
    struct shell *s = shell_open(sh);
    struct shell_output output;

    assert_int_equal(shell_send(s, "echo why >&2; (exit 7)"), ERR_OK);
    assert_int_equal(shell_wait(s, 10000, &output), ERR_INVALID);
    assert_int_equal(output.code, 7);
    assert_string_equal(output.text, "why\n");

    shell_output_free(&output);
    expect(s, "echo on", "on\n");
    shell_close(&s);
}

TEST(test_shell__all_bytes_of_a_large_answer_arrive)
{
    struct shell *s = shell_open(sh);
    struct shell_output output;

    assert_int_equal(shell_send(s, "head -c 3000000 /dev/zero; printf x"), ERR_OK);
    assert_int_equal(shell_wait(s, 20000, &output), ERR_OK);
    assert_int_equal(output.n, 3000001);
    assert_int_equal(output.text[2999999], 0);
    assert_int_equal(output.text[3000000], 'x');

    shell_output_free(&output);
    shell_close(&s);
}

TEST(test_shell__a_shell_that_exits_returns_its_last_output)
{
    const char *const nowhere[] = {"sh", "-c", "echo no way there; exit 255", NULL};
    struct shell *s = shell_open(nowhere);
    struct shell_output output;
    char line[64];

    err_ignore(shell_send(s, "echo here"), "it may be gone already");
    assert_int_equal(shell_wait(s, 10000, &output), ERR_IO);
    assert_string_equal(shell_first_line(&output, line, sizeof line), "no way there");

    shell_output_free(&output);
    shell_close(&s);
}

TEST(test_shell__a_login_banner_is_not_part_of_the_output)
{
    const char *const greets[] = {"sh", "-c", "echo 7 updates; echo warning >&2; exec sh", NULL};
    struct shell *s = shell_open(greets);
    struct shell_output output;
    expect(s, "echo 5", "5\n");

    /* The banner is not in the output of a shell that exits, either. */
    assert_int_equal(shell_send(s, "echo last; exit 3"), ERR_OK);
    assert_int_equal(shell_wait(s, 10000, &output), ERR_IO);
    assert_string_equal(output.text, "last\n");

    shell_output_free(&output);
    shell_close(&s);
}

/* sshd forwards stdout and stderr in no fixed order, so a login warning may arrive mid-script. */
TEST(test_shell__its_own_stderr_is_returned_only_when_the_shell_exits)
{
    const char *const complains[] = {"sh", "-c", "exec 3>&2; exec sh", NULL};
    struct shell *s = shell_open(complains);
    struct shell_output output;
    expect(s, "echo no locale >&3; echo 5", "5\n");

    assert_int_equal(shell_send(s, "echo closed >&3; exit 3"), ERR_OK);
    assert_int_equal(shell_wait(s, 10000, &output), ERR_IO);
    assert_string_equal(output.text, "closed\n");

    shell_output_free(&output);
    shell_close(&s);
}

TEST(test_shell__a_script_that_takes_too_long_times_out)
{
    struct shell *s = shell_open(sh);
    struct shell_output output;

    assert_int_equal(shell_send(s, "echo begun; exec sleep 1000"), ERR_OK);
    assert_int_equal(shell_wait(s, 200, &output), ERR_TIMEOUT);

    shell_output_free(&output);
    shell_close(&s);
}

TEST(test_shell__a_program_answers_line_by_line)
{
    const char *const cat[] = {"cat", NULL};
    struct shell *s = shell_open(cat);
    char line[16];

    for (int i = 0; i < 3; i++) {
        assert_int_equal(shell_write(s, "ping\npong\n"), ERR_OK);
        assert_int_equal(shell_line(s, 10000, line, sizeof line), ERR_OK);
        assert_string_equal(line, "ping");
        assert_int_equal(shell_line(s, 10000, line, sizeof line), ERR_OK);
        assert_string_equal(line, "pong");
    }

    assert_int_equal(shell_line(s, 50, line, sizeof line), ERR_TIMEOUT);
    shell_close(&s);
}
