#include "cluster/judge/figures/write_waits.h"

#include "cluster/judge/figures/timings.h"
#include "tests/unit/unit.h"

#define MS INT64_C(1000)

static struct write_waits waits;

static void due(int64_t request, int64_t at_ms, int64_t late_ms)
{
    write_waits_take(&waits, &(struct event){.kind = EVENT_WRITE_DUE,
                                             .at = {at_ms * MS},
                                             .value = request,
                                             .value2 = late_ms * MS});
}

static void answered(int64_t request, int64_t at_ms, enum reason reason)
{
    write_waits_take(&waits, &(struct event){.kind = EVENT_WRITE_ANSWERED,
                                             .at = {at_ms * MS},
                                             .value = request,
                                             .reason = reason});
}

static struct write_waits_sum finish(int64_t end_ms)
{
    const struct write_waits_sum sum = write_waits_sum(&waits, end_ms * MS);
    write_waits_deinit(&waits);
    return sum;
}

TEST(test_write_waits__writes_off_the_schedule_give_no_figure)
{
    answered(1, 10, REASON_NONE);
    assert_int_equal(finish(100).p50, TIMINGS_NONE);
}

TEST(test_write_waits__a_write_counts_from_when_it_was_due)
{
    due(1, 130, 30);
    answered(1, 135, REASON_NONE);
    assert_int_equal(finish(999).max, 35 * MS);
}

TEST(test_write_waits__a_refused_or_lost_write_counts_until_a_later_one_is_acknowledged)
{
    due(1, 100, 0);
    due(3, 200, 0);
    due(5, 300, 0);
    answered(3, 201, REASON_NO_QUORUM);
    answered(1, 350, REASON_NONE);
    answered(6, 900, REASON_NONE);

    const struct write_waits_sum sum = finish(2000);
    assert_int_equal(sum.p50, 600 * MS);
    assert_int_equal(sum.max, 700 * MS);
}

TEST(test_write_waits__an_overtaken_write_counts_until_its_own_answer)
{
    due(1, 100, 0);
    due(2, 200, 0);
    answered(2, 201, REASON_NONE);
    answered(1, 800, REASON_NONE);
    assert_int_equal(finish(2000).max, 700 * MS);
}

TEST(test_write_waits__without_a_later_acknowledgement_a_write_counts_until_the_end)
{
    due(1, 100, 0);
    assert_int_equal(finish(2000).max, 1900 * MS);
}
