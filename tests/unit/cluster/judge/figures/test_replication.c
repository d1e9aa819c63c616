#include "cluster/judge/figures/replication.h"

#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#define MS INT64_C(1000)

enum { PUB = 1, SUB1, SUB2 };

static struct topology topology;
static struct site_state site;
static struct replication series;
static int64_t now_us;

static void happens(uint16_t node, struct event e)
{
    now_us += MS;
    e.at.us = now_us;
    e.proc.v = node;
    site_state_take(&site, &e);
    replication_take(&series, &site, &e);
}

static void leads(uint16_t node, int64_t term)
{
    happens(node,
            (struct event){.kind = EVENT_RAFT_STATE, .value = RAFT_STATE_LEADER, .value2 = term});
}

static void commits(uint16_t node, int64_t index)
{
    happens(node, (struct event){.kind = EVENT_RAFT_LOG, .value = index, .value2 = index});
}

static void hears(uint16_t leader, uint16_t follower, int64_t match)
{
    happens(leader,
            (struct event){.kind = EVENT_RAFT_FOLLOWER, .peer.v = follower, .value = match});
}

static void took(uint32_t n, int64_t mean_us, int64_t longest_us)
{
    happens(PUB,
            (struct event){
                .kind = EVENT_RAFT_COMMITS, .epoch = n, .value = mean_us, .value2 = longest_us});
}

static int64_t lag_of(uint16_t node)
{
    return replication_lag(&site, (struct proc_id){node});
}

static int set_up(void **)
{
    small_topology(&topology);
    site_state_init(&site, &topology);
    replication_init(&series);
    leads(PUB, 2);
    return 0;
}

static int tear_down(void **)
{
    replication_deinit(&series);
    site_state_deinit(&site);
    return 0;
}

TEST_WITH(test_replication__a_run_without_logs_has_no_figures, set_up, tear_down)
{
    const struct replication_sum sum = replication_sum(&series, 0, INT64_MAX);
    assert_int_equal(sum.commit_p50, TIMINGS_NONE);
    assert_int_equal(sum.lag_max, REPLICATION_UNKNOWN);
    assert_int_equal(lag_of(SUB1), REPLICATION_UNKNOWN);
}

TEST_WITH(test_replication__what_was_confirmed_outlasts_the_leader_but_not_the_disk, set_up,
          tear_down)
{
    hears(PUB, SUB2, 70);
    commits(PUB, 100);
    assert_int_equal(lag_of(SUB2), 30);

    leads(SUB1, 3);
    hears(SUB1, PUB, 0);
    hears(SUB1, SUB2, 0);
    commits(SUB1, 110);
    hears(PUB, SUB2, 105); /* from a deposed leader */
    happens(SUB2, (struct event){.kind = EVENT_PROCESS_START});
    assert_int_equal(lag_of(PUB), 10);
    assert_int_equal(lag_of(SUB1), 0);
    assert_int_equal(lag_of(SUB2), 40);

    happens(SUB2, (struct event){.kind = EVENT_RAFT_EMPTY});
    assert_int_equal(lag_of(SUB2), 110);
}

TEST_WITH(test_replication__a_lag_holds_until_it_changes, set_up, tear_down)
{
    hears(PUB, SUB2, 70);
    commits(PUB, 100);
    now_us += 100 * MS;
    hears(PUB, SUB2, 100);

    assert_int_equal(replication_sum(&series, now_us - 2 * MS, now_us - MS).lag[SUB2], 30);
    assert_int_equal(replication_sum(&series, now_us + 1, INT64_MAX).lag[SUB2], 0);

    replication_rewind(&series, now_us - 1);
    assert_int_equal(replication_sum(&series, now_us + 1, INT64_MAX).lag[SUB2], 30);
}

TEST_WITH(test_replication__latencies_are_weighted_by_their_entries, set_up, tear_down)
{
    took(1, 900 * MS, 900 * MS);
    const int64_t from_us = now_us + 1;
    took(98, MS, 2 * MS);
    took(2, 51 * MS, 60 * MS);
    took(3, INT64_MAX, 1); /* from a damaged file */

    const struct replication_sum sum = replication_sum(&series, from_us, INT64_MAX);
    assert_int_equal(sum.commits, 100);
    assert_int_equal(sum.commit_mean, 2 * MS);
    assert_int_equal(sum.commit_p50, MS);
    assert_int_equal(sum.commit_p99, 51 * MS);
    assert_int_equal(sum.commit_max, 60 * MS);

    assert_int_equal(site.commits.n, 101);
    assert_int_equal(site.commits.within[1], 0);
    assert_int_equal(site.commits.within[2], 98);
}

TEST_WITH(test_replication__a_long_run_keeps_its_figures_in_bounded_memory, set_up, tear_down)
{
    enum { COMMITS = 99000 };
    for (int i = 0; i < COMMITS; i++) {
        const int64_t us = i % 11 == 0 ? 12 * MS : MS;
        took(1, us, i == 5 ? 500 * MS : us);
    }

    const struct replication_sum sum = replication_sum(&series, 0, INT64_MAX);
    assert_int_equal(series.room, REPLICATION_SAMPLES_MAX);
    assert_int_equal(sum.commits, COMMITS);
    assert_int_equal(sum.commit_mean, 2 * MS);
    assert_int_equal(sum.commit_p50, MS);
    assert_int_equal(sum.commit_p99, 12 * MS);
    assert_int_equal(sum.commit_max, 500 * MS);
    assert_int_equal(replication_slice(&series, now_us - MS, now_us).commits, 1);
}

TEST_WITH(test_replication__the_median_lag_is_by_time_and_not_by_events, set_up, tear_down)
{
    commits(PUB, 100);
    hears(PUB, SUB1, 100);
    hears(PUB, SUB2, 60);
    const int64_t from_us = now_us;

    now_us += 1000 * MS;
    for (int64_t match = 91; match <= 100; match++) {
        hears(PUB, SUB2, match);
    }

    assert_int_equal(replication_median_lag(&series, from_us, now_us + 500 * MS), 40);
    assert_int_equal(replication_median_lag(&series, from_us, now_us + 1500 * MS), 0);
}
