#include "cluster/chaos/verdict/process_logs.h"

#include "tests/unit/unit.h"

#define LINE(level, rest) "time=2026-01-01T00:00:00Z level=" level " process=sub1 event=" rest "\n"
#define START             LINE("info", "start incarnation=1")
#define REFUSAL           LINE("error", "raft_unusable reason=\"/home/lab/proc/sub1/raft: lost\"")

static const char *last_error(const char *text)
{
    static char error[PROCESS_LOGS_ERROR_LEN];
    FILE *log = tmpfile();
    assert_non_null(log);
    fputs(text, log);
    assert_int_equal(fseek(log, 0, SEEK_SET), 0);

    process_logs_last_error(log, "/home/lab", error);
    fclose(log);
    return error;
}

TEST(test_process_logs__a_refusal_is_quoted_without_the_folder_or_the_advice)
{
    assert_string_equal(last_error(START REFUSAL LINE("error", "raft_alone") "  next:  mv a b\n"),
                        "proc/sub1/raft: lost");
    assert_string_equal(last_error(REFUSAL "sub1 cannot start\n"), "proc/sub1/raft: lost");
}

TEST(test_process_logs__a_failed_assertion_is_quoted)
{
    assert_string_equal(last_error(START "a.c:1: assertion failed\n#0 abort\n"),
                        "a.c:1: assertion failed");
}

TEST(test_process_logs__an_error_that_the_process_got_over_is_not_quoted)
{
    assert_string_equal(last_error(REFUSAL START), "");
    assert_string_equal(last_error(REFUSAL LINE("info", "stop signal=15")), "");
    assert_string_equal(last_error(LINE("warn", "raft_waits what=\"room\"")), "");
    assert_string_equal(last_error(LINE("error", "x reason=\"full\" carry_on=\"again\"")), "");
}

TEST(test_process_logs__the_lines_of_systemd_are_not_quoted)
{
    assert_string_equal(last_error("Started.\nevent=x reason=\"lost\"\nevent=y\nFailed.\n"),
                        "lost");
}
