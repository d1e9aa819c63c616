#include "cluster/judge/figures/client_figures.h"

#include "cluster/judge/figures/timings.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define MS         INT64_C(1000)
#define KEY        "rehome-trial-0"
#define TIMEOUT_MS 500

static struct client_figures client;

static int tear_down(void **)
{
    client_figures_deinit(&client);
    return 0;
}

static void logs(enum event_kind kind, int64_t at_ms, struct event e)
{
    e.kind = kind;
    e.at.us = at_ms * MS;
    e.peer.v = 1;
    if (e.text[0] == '\0') {
        snprintf(e.text, sizeof e.text, KEY);
    }
    client_figures_take(&client, &e);
}

static void due(int64_t number, int64_t at_ms, int64_t late_ms)
{
    logs(EVENT_WRITE_DUE, at_ms,
         (struct event){.value = number, .value2 = late_ms * MS, .epoch = TIMEOUT_MS});
}

static void done(int64_t number, int64_t at_ms)
{
    logs(EVENT_OPERATION_DONE, at_ms, (struct event){.value = number});
}

static void writes(int64_t number, int64_t at_ms, uint32_t index)
{
    logs(EVENT_WRITE_ASKED, at_ms - 1, (struct event){.value = number, .value2 = number});
    logs(EVENT_WRITE_ANSWERED, at_ms, (struct event){.value = number, .epoch = index});
}

static void reads(int64_t number, int64_t at_ms, uint32_t index)
{
    logs(EVENT_READ_DUE, at_ms, (struct event){.value = number, .epoch = TIMEOUT_MS});
    logs(EVENT_LOCAL_READ_ASKED, at_ms, (struct event){.value = number});
    logs(EVENT_LOCAL_READ_ANSWERED, at_ms + 1, (struct event){.value = number, .epoch = index});
    done(number, at_ms + 1);
}

static struct waits_sum sum_of(const struct waits *w, int64_t end_ms)
{
    return waits_sum(w, 0, INT64_MAX, end_ms * MS);
}

TEST_WITH(test_client_figures__writes_off_the_schedule_give_no_figure, NULL, tear_down)
{
    writes(1, 10, 5);
    assert_int_equal(sum_of(&client.writes, 100).p50, TIMINGS_NONE);
}

TEST_WITH(test_client_figures__a_write_counts_from_when_it_was_due, NULL, tear_down)
{
    due(1, 130, 30);
    done(1, 135);
    assert_int_equal(sum_of(&client.writes, 999).max, 35 * MS);
}

TEST_WITH(test_client_figures__a_write_counts_until_its_retry_and_no_other, NULL, tear_down)
{
    due(1, 100, 0);
    due(2, 200, 0);
    writes(2, 201, 5);
    done(2, 201);
    writes(3, 601, 6);
    done(1, 601);
    logs(EVENT_WRITE_ANSWERED, 3000, (struct event){.value = 1});

    assert_int_equal(sum_of(&client.writes, 5000).max, 501 * MS);
}

TEST_WITH(test_client_figures__a_write_that_never_succeeds_counts_until_the_end, NULL, tear_down)
{
    due(1, 100, 0);
    assert_int_equal(sum_of(&client.writes, 2000).max, 1900 * MS);
}

TEST_WITH(test_client_figures__a_span_has_the_operations_that_wait_in_it, NULL, tear_down)
{
    for (int64_t i = 1; i <= 9; i++) {
        due(i, i * 100, 0);
        done(i, i * 100 + i);
    }

    const struct waits_sum sum = waits_sum(&client.writes, 302 * MS, 600 * MS, 1000 * MS);
    assert_int_equal(sum.operations, 3);
    assert_int_equal(sum.max, 5 * MS);

    assert_int_equal(waits_sum(&client.writes, 750 * MS, 760 * MS, 1000 * MS).max, 8 * MS);
}

TEST_WITH(test_client_figures__staleness_counts_from_the_first_write_that_was_missed, NULL,
          tear_down)
{
    writes(1, 100, 5);
    reads(2, 150, 5);
    writes(3, 200, 7);
    writes(4, 300, 9);
    reads(5, 350, 6);
    reads(6, 360, 8);
    reads(7, 370, 9);

    const struct waits_sum sum = sum_of(&client.reads, 1000);
    assert_int_equal(sum.succeeded, 4);
    assert_int_equal(sum.stale, 2);
    assert_int_equal(sum.stale_max, 150 * MS);
    assert_int_equal(client.wrong.number, 5);
    assert_int_equal(client.missed.number, 3);

    /* Two reads began 50 ms after the newest write, and one of them saw it. */
    assert_int_equal(waits_age_us(6), 50 * MS);
    assert_int_equal(sum.ages[6].reads, 2);
    assert_int_equal(sum.ages[6].fresh, 1);
}

TEST_WITH(test_client_figures__a_read_may_miss_a_write_that_it_overlaps_or_of_another_key, NULL,
          tear_down)
{
    logs(EVENT_WRITE_ASKED, 10, (struct event){.value = 1, .text = "rehome-trial-1"});
    logs(EVENT_WRITE_ANSWERED, 11, (struct event){.value = 1, .epoch = 4});
    logs(EVENT_LOCAL_READ_ASKED, 100, (struct event){.value = 2});
    writes(3, 102, 5);
    logs(EVENT_LOCAL_READ_ANSWERED, 103, (struct event){.value = 2, .epoch = 3});

    assert_int_equal(client.stale_reads, 0);
    assert_null(client.at_wrong.at);
}

TEST_WITH(test_client_figures__an_illegal_read_is_shown_even_if_its_index_is_new, NULL, tear_down)
{
    client.illegal = 2;
    writes(1, 100, 5);
    logs(EVENT_READ_ASKED, 200, (struct event){.value = 2});
    logs(EVENT_READ_ANSWERED, 201, (struct event){.value = 2, .epoch = 9});

    assert_int_equal(client.wrong.number, 2);
    assert_int_equal(client.missed.number, 1);
}

TEST_WITH(test_client_figures__a_long_run_keeps_only_the_requests_around_the_stale_read, NULL,
          tear_down)
{
    for (uint32_t i = 1; i <= 100000; i++) {
        writes(2 * (int64_t)i, 10 * (int64_t)i, i);
        if (i == 60000) {
            reads(2 * (int64_t)i + 1, 10 * (int64_t)i + 2, 0);
        }
    }

    assert_int_equal(client.wrong.stale_us, (10 * 59999 + 2) * MS);
    assert_int_equal(client.at_wrong.n, 2 * CLIENT_FIGURES_AROUND);
    assert_int_equal(client.at_wrong.at[CLIENT_FIGURES_AROUND].nth, client.wrong.nth);
    assert_int_equal(request_outcome(&client.at_wrong.at[client.at_wrong.n - 1]),
                     REQUEST_SUCCEEDED);
    assert_true(client.log.n <= 2 * REQUEST_LOG_RECENT);
    assert_true(client.staleness.keys[0].n <= STALENESS_WRITES_MAX);
}

static void is_refused(enum event_kind asked, enum event_kind answered, int64_t number)
{
    logs(asked, 10 * number, (struct event){.proc.v = 1, .value = number});
    logs(answered, 10 * number + 1,
         (struct event){.proc.v = 1, .value = number, .reason = REASON_NO_QUORUM});
}

TEST_WITH(test_client_figures__the_first_refused_read_by_hand_goes_before_those_of_the_workload,
          NULL, tear_down)
{
    is_refused(EVENT_WRITE_ASKED, EVENT_WRITE_ANSWERED, 1);
    assert_null(client.at_refused.at);

    is_refused(EVENT_READ_ASKED, EVENT_READ_ANSWERED, 2);
    is_refused(EVENT_READ_ASKED, EVENT_READ_ANSWERED, 3);
    assert_int_equal(client.refused.number, 2);

    is_refused(EVENT_FORWARD_READ_ASKED, EVENT_FORWARD_READ_ANSWERED, 4);
    is_refused(EVENT_FORWARD_READ_ASKED, EVENT_FORWARD_READ_ANSWERED, 5);
    assert_int_equal(client.refused.number, 4);
    assert_int_equal(client.at_refused.n, 5);
}

static void load_waited(int64_t at_ms, int64_t n, int64_t mean_ms)
{
    logs(EVENT_LOAD_WAITED, at_ms,
         (struct event){.value = n, .value2 = mean_ms * MS, .epoch = 7, .text = EVENT_LOAD_WRITES});
}

TEST_WITH(test_client_figures__a_group_of_a_load_weighs_as_much_as_its_writes, NULL, tear_down)
{
    load_waited(1000, 9899, 1);
    load_waited(1050, 100, 20);
    load_waited(1100, 1, 300);

    const struct waits_sum sum = sum_of(&client.writes, 2000);
    assert_int_equal(sum.operations, 10000);
    assert_int_equal(sum.p50, 1 * MS);
    assert_int_equal(sum.p99, 20 * MS);
    assert_int_equal(sum.max, 300 * MS + 7);
}

TEST_WITH(test_client_figures__a_span_has_the_groups_that_waited_during_it, NULL, tear_down)
{
    load_waited(900, 1, 1);
    load_waited(1500, 10, 1);
    load_waited(2500, 100, 900);
    load_waited(2500, 1000, 1);

    assert_int_equal(waits_sum(&client.writes, 1000 * MS, 2000 * MS, 3000 * MS).operations, 110);
}

TEST_WITH(test_client_figures__writes_that_share_a_retry_are_one_write, NULL, tear_down)
{
    for (int64_t nth = 0; nth <= 10; nth++) {
        due(nth + 1, 1000 + nth * 100, 0);
    }
    writes(20, 2000, 5);
    for (int64_t nth = 0; nth <= 10; nth++) {
        logs(EVENT_OPERATION_DONE, 2000, (struct event){.value = nth + 1, .value2 = 20});
    }

    const struct throughput_sample all = throughput_slice(&client.write_rate, 0, INT64_MAX);
    assert_int_equal((int64_t)throughput_per_s(&all), 1);
}
