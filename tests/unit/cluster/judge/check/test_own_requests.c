/* REG-3 on the writes and reads of an exercise. Times are milliseconds. */
#include "cluster/judge/check/invariant/own_requests.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

static int64_t requests;

static struct event *logs(enum event_kind kind, int64_t ms, const char *text)
{
    struct event *e = good_run_event(kind, GOOD_SUB2, ms * GOOD_MS);
    e->value = requests;
    snprintf(e->text, sizeof e->text, "%s", text);
    return e;
}

static void writes(int64_t ms, const char *text, enum reason reason)
{
    requests++;
    logs(EVENT_FORWARD_ASKED, ms, text);
    logs(EVENT_FORWARD_ANSWERED, ms + 10, text)->reason = reason;
}

static void reads(int64_t ms, const char *found, bool local)
{
    requests++;
    logs(EVENT_FORWARD_READ_ASKED, ms, "7")->value2 = local;
    logs(EVENT_FORWARD_READ_ANSWERED, ms + 10, found)->value2 = local;
}

static struct writes_findings judge(void)
{
    struct writes_findings found = {0};
    struct linear *search = linear_new();
    good_run_finish();
    own_requests_judge(&good, search, &found);

    history_free(&good);
    linear_free(&search);
    return found;
}

TEST(test_own_requests__a_stale_read_fails_only_if_it_is_linearizable)
{
    good_run_begin(NULL);
    writes(5000, "7=a", REASON_NONE);
    writes(5100, "7=b", REASON_NONE);
    writes(5200, "70=c", REASON_NONE);
    reads(5300, "7=a", true);
    reads(5400, "7=b", false);
    assert_null(judge().wrong);
    assert_int_equal(judge().reads, 1);

    reads(5500, "7=a", false);
    assert_non_null(strstr(judge().violation, "a linearizable read at sub2 found a"));
}

TEST(test_own_requests__a_value_may_be_written_twice)
{
    good_run_begin(NULL);
    writes(5000, "7=a", REASON_NONE);
    writes(5100, "7=", REASON_NONE);
    reads(5200, "7=", false);
    writes(5300, "7=a", REASON_NONE);
    reads(5400, "7=a", false);
    assert_null(judge().wrong);
}

TEST(test_own_requests__an_unconfirmed_write_may_happen_but_a_refused_one_may_not)
{
    good_run_begin(NULL);
    writes(5000, "7=a", REASON_NONE);
    writes(5100, "7=b", REASON_ROLLED_BACK);
    reads(5200, "7=a", false);
    reads(5300, "7=b", false);
    assert_null(judge().wrong);

    writes(5400, "7=c", REASON_NO_QUORUM);
    reads(5500, "7=c", false);
    assert_non_null(judge().wrong);
}

static struct event *applies(int64_t ms, const char *text, int64_t index)
{
    struct event *e = logs(EVENT_CONFIG_WRITTEN, ms, text);
    e->value = index;
    return e;
}

static struct writes_findings judge_as_exercise(void)
{
    static struct topology servers_alone;
    struct writes_findings found = {0};
    struct linear *search = linear_new();
    good_run_finish();

    struct history exercise = good;
    servers_alone.procs_n = good.topology->procs_n;
    exercise.topology = &servers_alone;
    exercise.exact = true;
    own_requests_judge(&exercise, search, &found);

    history_free(&good);
    linear_free(&search);
    return found;
}

TEST(test_own_requests__a_server_applies_a_write_only_as_often_as_it_was_asked)
{
    good_run_begin(NULL);
    writes(5000, "7=a", REASON_NONE);
    applies(5005, "7=a", 3);
    writes(5100, "7=a", REASON_NONE);
    applies(5105, "7=a", 4);
    applies(5200, "7=a", 3)->incarnation.v = 9; /* after a restart */
    applies(5201, "7=a", 4)->incarnation.v = 9;
    assert_null(judge_as_exercise().wrong);

    applies(5300, "7=a", 6)->incarnation.v = 9;
    assert_string_equal(judge_as_exercise().violation,
                        "the write 7=a was applied twice: as entry 4 of the log, and as entry 6");
}
