#include "cluster/lab/query/run_time.h"

#include "tests/unit/unit.h"

static struct run_time moment;
static const char *likely;

static void expect_time(const char *text, enum run_time_origin origin, int64_t us)
{
    assert_int_equal(run_time_parse(text, &moment, &likely), ERR_OK);
    assert_int_equal(moment.origin, origin);
    assert_int_equal(moment.us, us);
}

TEST(test_run_time__offsets_count_from_begin_fault_or_end)
{
    expect_time("12.5s", RUN_TIME_BEGIN, 12500000);
    expect_time("+12.5s", RUN_TIME_BEGIN, 12500000);
    expect_time("300ms", RUN_TIME_BEGIN, 300000);
    expect_time("95.5ms", RUN_TIME_BEGIN, 95500);
    expect_time("fault+0.095503s", RUN_TIME_FAULT, 95503);
    expect_time("2", RUN_TIME_BEGIN, 2000000);
    expect_time("1.5m", RUN_TIME_BEGIN, 90000000);
    expect_time("begin+2s", RUN_TIME_BEGIN, 2000000);
    expect_time("begin", RUN_TIME_BEGIN, 0);
    expect_time("fault", RUN_TIME_FAULT, 0);
    expect_time("fault+0.3s", RUN_TIME_FAULT, 300000);
    expect_time("fault-1s", RUN_TIME_FAULT, -1000000);
    expect_time("end", RUN_TIME_END, 0);
    expect_time("end-1m", RUN_TIME_END, -60000000);
}

TEST(test_run_time__wall_clock_times_honour_their_zone_and_default_to_utc)
{
    expect_time("1970-01-01T00:00:10Z", RUN_TIME_WALL, 10000000);
    expect_time("1970-01-01T00:00:10.25Z", RUN_TIME_WALL, 10250000);
    expect_time("1970-01-01T00:00:10", RUN_TIME_WALL, 10000000);
    expect_time("1970-01-01 02:00:10+02:00", RUN_TIME_WALL, 10000000);
    expect_time("1969-12-31T23:30:10.5-00:30", RUN_TIME_WALL, 10500000);
}

TEST(test_run_time__malformed_times_are_refused)
{
    static const char *const bad[] = {"",
                                      "+",
                                      "s",
                                      "12.5.5s",
                                      "fault+",
                                      "fault 3s",
                                      "fault3s",
                                      "1h",
                                      "--3s",
                                      "fault+-3s",
                                      "2026-11-23",
                                      "2026-11-23T20:15:00 yesterday",
                                      "2026-11-23T20:15:00+2",
                                      "12s later",
                                      "1.s",
                                      ".5s",
                                      "1234567s",
                                      "0.1234567s"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_not_equal(run_time_parse(bad[i], &moment, &likely), ERR_OK);
    }
}

TEST(test_run_time__a_misspelt_origin_suggests_the_nearest_one)
{
    assert_int_equal(run_time_parse("falt+3s", &moment, &likely), ERR_UNKNOWN);
    assert_string_equal(likely, "fault");

    assert_int_equal(run_time_parse("yesterday", &moment, &likely), ERR_UNKNOWN);
    assert_null(likely);
}
