#include "cluster/control/terminal/outcome.h"
#include "tests/unit/unit.h"

#include <string.h>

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
