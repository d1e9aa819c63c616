/* How long it takes to replace a leader. */
#include "node/base/minmax.h"
#include "tests/unit/support/sim_cluster.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

#define SEEDS 100

struct elections {
    int64_t median_us;
    uint32_t splits;
};

static int by_value(const void *a, const void *b)
{
    return compare(*(const int64_t *)a, *(const int64_t *)b);
}

/* The leader fails while it replicates an entry, so the logs may differ. After a crash, each
 * follower sees the connection close one delay later. Returns the time until a leader serves. */
static int64_t replace_leader(struct sim_cluster *c, bool crash)
{
    const uint32_t leader = sim_cluster_leader(c);
    assert_true(sim_cluster_submit(c));
    sim_cluster_run(c, rand_between(&c->rand, 0, 60));
    sim_cluster_kill(c, leader, false, false);

    const int64_t failed_us = c->now.us;
    sim_cluster_run(c, duration_to_ms(c->delay_max) + 1);
    for (uint32_t i = 0; i < c->n && crash; i++) {
        if (i != leader) {
            replica_peer_lost(c->nodes[i].replica, c->now, c->nodes[leader].id);
        }
    }

    assert_true(sim_cluster_until(c, sim_cluster_has_leader, 10000));
    return c->now.us - failed_us;
}

static struct elections elections(uint32_t voters, int64_t delay_ms, bool crash)
{
    struct elections all = {0};
    int64_t took_us[SEEDS];

    for (uint32_t seed = 0; seed < SEEDS; seed++) {
        struct sim_cluster *c = sim_cluster_serving(voters, seed + 1);
        c->delay_min.us = 900 * delay_ms + 50;
        c->delay_max.us = 1000 * delay_ms + 300;
        sim_cluster_run(c, 300);
        const uint64_t term = replica_term(c->nodes[sim_cluster_leader(c)].replica);

        took_us[seed] = replace_leader(c, crash);
        all.splits += replica_term(c->nodes[sim_cluster_leader(c)].replica) > term + 1;
        sim_cluster_free(c);
    }

    qsort(took_us, SEEDS, sizeof took_us[0], by_value);
    all.median_us = took_us[SEEDS / 2];
    print_message("%u voters, %d ms, %s: median %d us, %u split votes\n", voters, (int)delay_ms,
                  crash ? "crash" : "hang", (int)all.median_us, all.splits);
    return all;
}

static void compare_crash_and_hang(uint32_t voters)
{
    for (int64_t delay_ms = 20; delay_ms <= 40; delay_ms += 20) {
        const struct elections crash = elections(voters, delay_ms, true);
        const struct elections hang = elections(voters, delay_ms, false);
        assert_true(crash.median_us <= hang.median_us);
        assert_true(crash.splits <= SEEDS / 20);
    }
}

TEST(test_replica_election__three_distant_voters_replace_a_crashed_leader_before_a_hung_one)
{
    compare_crash_and_hang(3);
}

TEST(test_replica_election__five_distant_voters_replace_a_crashed_leader_before_a_hung_one)
{
    compare_crash_and_hang(5);
}

TEST(test_replica_election__near_voters_replace_a_crashed_leader_within_milliseconds)
{
    assert_true(elections(3, 0, true).median_us < 10000);
}

TEST(test_replica_election__a_voter_that_gave_way_campaigns_if_the_other_cannot_win)
{
    struct sim_cluster *c = sim_cluster_serving(5, 1);
    sim_cluster_lead(c, 0);
    c->delay_min = c->delay_max = duration_ms(40);
    sim_cluster_run(c, 300);

    for (uint32_t i = 2; i < 5; i++) {
        sim_cluster_mute(c, i, 1, true);
    }
    sim_cluster_kill(c, 0, false, true);

    assert_true(sim_cluster_until(c, sim_cluster_has_leader, 2000));
    sim_cluster_free(c);
}

static bool second_campaigns(struct sim_cluster *c)
{
    return replica_state(c->nodes[1].replica) == RAFT_STATE_CANDIDATE;
}

TEST(test_replica_election__the_timer_fires_at_its_deadline)
{
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct sim_cluster *c = sim_cluster_serving(3, seed);
        sim_cluster_lead(c, 0);
        sim_cluster_mute(c, 0, 1, true);
        sim_cluster_run(c, 50);
        const uint64_t deadline_ms = raft_timeout(&c->nodes[1].replica->raft);

        assert_true(sim_cluster_until(c, second_campaigns, 1000));

        assert_int_equal(c->now.us / 1000, deadline_ms);
        sim_cluster_free(c);
    }
}
