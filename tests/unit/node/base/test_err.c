#include "node/base/err.h"

#include "tests/unit/unit.h"

#include <signal.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

TEST(test_err__every_error_has_a_text_of_its_own)
{
    for (int a = 0; a < ERR_COUNT; a++) {
        assert_non_null(err_text((enum err)a));
        for (int b = 0; b < a; b++) {
            assert_string_not_equal(err_text((enum err)a), err_text((enum err)b));
        }
    }
}

TEST(test_err__a_text_is_lower_case_and_has_no_full_stop)
{
    for (int e = 0; e < ERR_COUNT; e++) {
        const char *text = err_text((enum err)e);
        size_t length = strlen(text);
        assert_true(length > 0);
        assert_true(text[0] >= 'a' && text[0] <= 'z');
        assert_true(text[length - 1] != '.');
    }
}

TEST(test_err__ok_is_zero)
{
    assert_int_equal(ERR_OK, 0);
    assert_string_equal(err_text(ERR_OK), "ok");
}

TEST(test_err__a_number_outside_the_list_is_unknown)
{
    assert_string_equal(err_text(ERR_COUNT), "an unknown error");
    assert_string_equal(err_text((enum err)4711), "an unknown error");
}

/* Run `body` in a child process. Returns its wait status, and its stderr in `ret_output`. */
static int in_a_child(void (*body)(void), char *ret_output, size_t size)
{
    int ends[2];
    assert_int_equal(pipe(ends), 0);

    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        const struct rlimit no_core = {0};
        (void)signal(SIGABRT, SIG_DFL);
        (void)setrlimit(RLIMIT_CORE, &no_core);
        (void)dup2(ends[1], STDERR_FILENO);
        body();
        _exit(0);
    }

    (void)close(ends[1]);
    size_t length = 0;
    ssize_t got = 0;
    while (length + 1 < size && (got = read(ends[0], ret_output + length, size - 1 - length)) > 0) {
        length += (size_t)got;
    }
    ret_output[length] = '\0';
    (void)close(ends[0]);

    int status = 0;
    assert_int_equal(waitpid(child, &status, 0), child);
    return status;
}

static void fail_an_assertion(void)
{
    ASSERT(1 + 1 == 3);
}

static void reach_the_unreachable(void)
{
    UNREACHABLE("all kinds are above");
}

static void pass_assertions(void)
{
    ASSERT(1 + 1 == 2);
    ASSERT_SLOW(2 + 2 == 4);
}

TEST(test_err__a_failed_assertion_prints_its_location_and_aborts)
{
    char output[512];
    int status = in_a_child(fail_an_assertion, output, sizeof output);

    assert_true(WIFSIGNALED(status));
    assert_int_equal(WTERMSIG(status), SIGABRT);
    assert_non_null(strstr(output, "test_err.c:"));
    assert_non_null(strstr(output, "assertion failed: 1 + 1 == 3"));
}

TEST(test_err__unreachable_prints_its_reason_and_aborts)
{
    char output[512];
    int status = in_a_child(reach_the_unreachable, output, sizeof output);

    assert_true(WIFSIGNALED(status));
    assert_non_null(strstr(output, "unreachable: all kinds are above"));
}

TEST(test_err__an_assertion_that_holds_is_silent)
{
    char output[512];
    int status = in_a_child(pass_assertions, output, sizeof output);

    assert_true(WIFEXITED(status));
    assert_int_equal(WEXITSTATUS(status), 0);
    assert_string_equal(output, "");
}

static enum err step(int *steps, enum err result)
{
    ++*steps;
    return result;
}

static enum err three_steps(int *steps, enum err second)
{
    TRY(step(steps, ERR_OK));
    TRY(step(steps, second));
    return step(steps, ERR_OK);
}

TEST(test_err__try_returns_the_first_error_and_skips_the_rest)
{
    int steps = 0;
    assert_int_equal(three_steps(&steps, ERR_IO), ERR_IO);
    assert_int_equal(steps, 2);

    steps = 0;
    assert_int_equal(three_steps(&steps, ERR_OK), ERR_OK);
    assert_int_equal(steps, 3);
}
