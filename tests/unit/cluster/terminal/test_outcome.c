#include "cluster/terminal/outcome.h"
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

TEST(test_outcome__each_reason_maps_to_its_exit_code)
{
    static const struct {
        enum reason reason;
        enum outcome outcome;
    } cases[] = {
        {REASON_NONE, OUTCOME_DONE},
        {REASON_BAD_STATE, OUTCOME_NO},
        {REASON_NO_CALL, OUTCOME_NO},
        {REASON_BUSY, OUTCOME_NO},
        {REASON_PRESERVED, OUTCOME_NO},
        {REASON_OUT_OF_SERVICE, OUTCOME_NO},
        {REASON_UNKNOWN_NUMBER, OUTCOME_NO},
        {REASON_NOT_PUBLISHER, OUTCOME_NO},
        {REASON_TIMEOUT, OUTCOME_TIMEOUT},
        {REASON_FULL, OUTCOME_TIMEOUT},
        {REASON_THROTTLED, OUTCOME_TIMEOUT},
        {REASON_NO_QUORUM, OUTCOME_UNREACHABLE},
        {REASON_ROLLED_BACK, OUTCOME_UNREACHABLE},
        {REASON_NOT_ACTIVE, OUTCOME_UNREACHABLE},
        {REASON_PROVIDER_LOST, OUTCOME_UNREACHABLE},
    };

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(outcome_of(cases[i].reason), cases[i].outcome);
    }
}

TEST(test_outcome__the_exit_code_of_every_reason_has_a_description)
{
    for (int reason = 0; reason < REASON_COUNT; reason++) {
        int code = (int)outcome_of((enum reason)reason);
        assert_non_null(outcome_meaning(code));
        assert_true((code == 0) == (reason == REASON_NONE));
    }

    assert_null(outcome_meaning(2));
}

static bool advises_room(int error, const char *path)
{
    char text[256] = "";
    FILE *caught = tmpfile();
    const int saved = dup(STDERR_FILENO);
    assert_true(caught != NULL && saved >= 0);

    dup2(fileno(caught), STDERR_FILENO);
    (void)outcome_errno(OUTCOME_IO, error, "cannot write %s", path);
    dup2(saved, STDERR_FILENO);
    close(saved);

    assert_true(pread(fileno(caught), text, sizeof text - 1, 0) > 0);
    fclose(caught);
    assert_non_null(strstr(text, strerror(error)));
    return strstr(text, OUTCOME_MAKE_ROOM) != NULL;
}

TEST(test_outcome__a_capture_goes_on_after_one_within_it)
{
    char outer[16] = "", inner[16] = "";
    outcome_capture(outer, sizeof outer);
    outcome_capture(inner, sizeof inner);
    assert_int_equal(outcome_error(OUTCOME_NO, NULL, "first"), OUTCOME_NO);
    outcome_capture(NULL, 0);
    assert_int_equal(outcome_error(OUTCOME_NO, NULL, "second"), OUTCOME_NO);
    outcome_capture(NULL, 0);

    assert_string_equal(inner, "first");
    assert_string_equal(outer, "second");
}

TEST(test_outcome__a_full_disk_is_known_by_its_errno_and_not_by_its_words)
{
    assert_true(advises_room(ENOSPC, "file"));
    assert_false(advises_room(EACCES, strerror(ENOSPC)));
}
