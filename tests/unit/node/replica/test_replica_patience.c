/* Elections and followers with slow disks. */
#include "tests/unit/support/sim_cluster.h"
#include "tests/unit/unit.h"

#define SEEDS 10

static struct sim_disk_faults slow_by(int64_t ms)
{
    return (struct sim_disk_faults){.slow = duration_ms(ms)};
}

/* Nodes 1 to `slow` have slow disks. The leader and all nodes above a bare majority die. Returns
 * the time until another leader serves, or INT64_MAX. */
static int64_t elect_ms(struct sim_cluster *c, uint32_t slow, int64_t sync_ms)
{
    sim_cluster_start_all(c);
    sim_cluster_lead(c, 0);
    for (uint32_t i = 1; i <= slow; i++) {
        sim_cluster_faults(c, i, slow_by(sync_ms));
    }

    const struct instant began = c->now;
    for (uint32_t i = c->n / 2 + 2; i < c->n; i++) {
        sim_cluster_kill(c, i, false, true);
    }
    sim_cluster_kill(c, 0, false, true);

    int64_t ms = INT64_MAX;
    if (sim_cluster_until(c, sim_cluster_has_leader, 60000)) {
        ms = duration_to_ms(instant_since(c->now, began));
        sim_cluster_write(c, 2);
    }
    sim_cluster_free(c);
    return ms;
}

/* A candidate and a voter sync twice each, and the new leader's first entry takes one more. */
TEST(test_replica_patience__a_slow_majority_elects_in_the_time_of_its_syncs)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        for (int64_t ms = 200; ms <= 1000; ms += 400) {
            assert_in_range(elect_ms(sim_cluster_new(3, seed), 1, ms), 3 * ms, 3 * ms + 500);
            assert_in_range(elect_ms(sim_cluster_new(3, seed), 2, ms), 5 * ms, 12 * ms + 500);
            assert_in_range(elect_ms(sim_cluster_new(5, seed), 1, ms), 3 * ms, 12 * ms + 500);
        }
    }
}

TEST(test_replica_patience__a_slow_majority_elects_without_pre_votes)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        for (uint32_t slow = 1; slow <= 2; slow++) {
            struct sim_cluster *c = sim_cluster_new(3, seed);
            c->topology.raft.no_pre_vote = true;
            assert_in_range(elect_ms(c, slow, 1000), 3000, 45000);
        }
    }
}

TEST(test_replica_patience__without_fast_failover_the_timers_stay_plain)
{
    struct sim_cluster *c = sim_cluster_new(3, 1);
    c->topology.raft.no_fast_failover = true;
    assert_true(elect_ms(c, 1, 200) == INT64_MAX);
}

TEST(test_replica_patience__a_slow_install_of_a_snapshot_deposes_no_leader)
{
    struct sim_cluster *c = sim_cluster_new(3, 1);
    c->topology.raft.snapshot_every = 8;
    sim_cluster_start_all(c);
    sim_cluster_lead(c, 0);
    const uint64_t term = replica_term(c->nodes[0].replica);

    sim_cluster_cut(c, 0, 2, true);
    sim_cluster_write(c, 40);
    sim_cluster_run(c, 500);
    sim_cluster_faults(c, 2, slow_by(1000));
    sim_cluster_cut(c, 0, 2, false);
    sim_cluster_settles(c);

    assert_true(c->nodes[2].restored > 0);
    assert_int_equal(replica_term(c->nodes[0].replica), term);
    sim_cluster_free(c);
}
