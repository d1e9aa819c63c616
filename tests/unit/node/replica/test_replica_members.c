/* Membership changes, including the cases that libraft gets wrong without our workarounds. */
#include "node/replica/replica_members.h"

#include "node/base/proc_set.h"
#include "node/replica/replica_progress.h"
#include "tests/unit/support/sim_cluster.h"
#include "tests/unit/unit.h"

/* A cluster of `n` nodes, led by node 0. */
static struct sim_cluster *cluster(uint32_t n)
{
    struct sim_cluster *c = sim_cluster_serving(n, 1);
    sim_cluster_lead(c, 0);
    return c;
}

static enum reason step(struct sim_cluster *c, uint32_t i, enum membership wanted)
{
    const char *why = NULL;
    const uint32_t leader = sim_cluster_leader(c);
    if (leader == c->n) {
        return REASON_BUSY;
    }
    return replica_members_step(c->nodes[leader].replica, c->nodes[i].id, wanted, &why);
}

static enum reason change(struct sim_cluster *c, uint32_t i, enum membership wanted)
{
    enum reason reason = REASON_BUSY;
    for (int tries = 0; tries < 20 && reason == REASON_BUSY; tries++) {
        reason = step(c, i, wanted);
        sim_cluster_run(c, 100);
    }
    return reason;
}

static enum membership seen_by(const struct sim_cluster *c, uint32_t by, uint32_t i)
{
    return members_of(replica_members(c->nodes[by].replica), c->nodes[i].id);
}

/* From now on, the messages of node 0 reach only `to`. */
static void reach_only(struct sim_cluster *c, uint32_t to)
{
    for (uint32_t i = 1; i < c->n; i++) {
        sim_cluster_mute(c, 0, i, i != to);
    }
}

TEST(test_replica_members__a_leader_can_be_removed_and_rejoin_with_an_empty_disk)
{
    struct sim_cluster *c = cluster(3);
    sim_cluster_write(c, 5);

    assert_int_equal(change(c, 0, MEMBERSHIP_SPARE), REASON_NONE);
    const uint64_t term = replica_term(c->nodes[1].replica);

    sim_cluster_kill(c, 0, true, true);
    sim_disk_free(&c->nodes[0].disk);
    c->nodes[0].disk = sim_disk_new(1);
    assert_int_equal(sim_cluster_start(c, 0), ERR_OK);
    sim_cluster_write(c, 5);

    assert_int_equal(change(c, 0, MEMBERSHIP_VOTER), REASON_NONE);
    sim_cluster_settles(c);
    assert_int_equal(replica_term(c->nodes[0].replica), term);

    sim_cluster_free(c);
}

TEST(test_replica_members__a_change_that_would_stop_the_cluster_is_refused)
{
    struct sim_cluster *c = cluster(3);
    sim_cluster_kill(c, 2, true, true);
    sim_cluster_run(c, 500);

    assert_int_equal(change(c, 1, MEMBERSHIP_STANDBY), REASON_NO_QUORUM);
    assert_int_equal(change(c, 2, MEMBERSHIP_STANDBY), REASON_NONE);
    assert_int_equal(change(c, 1, MEMBERSHIP_STANDBY), REASON_BAD_REQUEST);
    assert_int_equal(change(c, 2, MEMBERSHIP_VOTER), REASON_BUSY);
    assert_int_equal(seen_by(c, 0, 2), MEMBERSHIP_STANDBY);

    sim_cluster_write(c, 1);
    sim_cluster_free(c);
}

TEST(test_replica_members__a_leader_that_hears_nobody_does_not_call_a_change_done)
{
    struct sim_cluster *c = cluster(3);
    struct replica *old = c->nodes[0].replica;
    const char *why = NULL;
    assert_int_equal(replica_members_step(old, c->nodes[2].id, MEMBERSHIP_VOTER, &why),
                     REASON_NONE);

    sim_cluster_cut(c, 0, 1, true);
    sim_cluster_cut(c, 0, 2, true);
    while (replica_progress_heard(old) != proc_set_of(c->nodes[0].id)) {
        sim_cluster_run(c, 1);
    }

    /* By now the others may have elected a leader, and that one may have removed the node. */
    assert_int_equal(old->raft.state, RAFT_LEADER);
    assert_int_equal(replica_members_step(old, c->nodes[2].id, MEMBERSHIP_VOTER, &why),
                     REASON_BUSY);
    sim_cluster_free(c);
}

TEST(test_replica_members__a_follower_that_catches_up_sees_a_change_as_committed)
{
    struct sim_cluster *c = cluster(5);
    sim_cluster_kill(c, 1, true, true);
    sim_cluster_write(c, 3);

    assert_int_equal(change(c, 4, MEMBERSHIP_STANDBY), REASON_NONE);
    assert_int_equal(sim_cluster_start(c, 1), ERR_OK);
    sim_cluster_settles(c);

    assert_int_equal(replica_members_committed(c->nodes[1].replica),
                     replica_members_committed(c->nodes[0].replica));
    sim_cluster_free(c);
}

TEST(test_replica_members__a_standby_that_missed_its_promotion_votes)
{
    struct sim_cluster *c = cluster(4);
    assert_int_equal(change(c, 3, MEMBERSHIP_STANDBY), REASON_NONE);

    sim_cluster_mute(c, 0, 3, true);
    assert_int_equal(change(c, 3, MEMBERSHIP_VOTER), REASON_NONE);
    assert_int_equal(seen_by(c, 3, 3), MEMBERSHIP_STANDBY);

    sim_cluster_kill(c, 0, true, false);
    assert_true(sim_cluster_until(c, sim_cluster_has_leader, 3000));
    sim_cluster_free(c);
}

TEST(test_replica_members__a_demotion_that_reaches_only_its_node_blocks_no_election)
{
    struct sim_cluster *c = cluster(4);

    reach_only(c, 3);
    assert_int_equal(step(c, 3, MEMBERSHIP_STANDBY), REASON_BUSY);
    sim_cluster_run(c, 50);

    sim_cluster_kill(c, 0, true, false);
    assert_true(sim_cluster_until(c, sim_cluster_has_leader, 3000));
    sim_cluster_free(c);
}

TEST(test_replica_members__a_second_change_commits_the_first_at_a_follower)
{
    struct sim_cluster *c = cluster(5);
    const struct replica *leader = c->nodes[0].replica;

    assert_int_equal(step(c, 4, MEMBERSHIP_STANDBY), REASON_BUSY);
    while (replica_members_committed(leader) == 0) {
        assert_true(sim_cluster_step(c, INSTANT_NEVER));
    }

    /* The leader knows that the first change is committed before its followers do. */
    const uint64_t first = replica_members_committed(leader);
    reach_only(c, 1);
    sim_cluster_mute(c, 1, 0, true);
    assert_int_equal(step(c, 4, MEMBERSHIP_SPARE), REASON_BUSY);
    sim_cluster_run(c, 50);

    assert_int_equal(seen_by(c, 1, 4), MEMBERSHIP_SPARE);
    assert_int_equal(c->nodes[1].replica->raft.configuration_committed_index, first);
    sim_cluster_free(c);
}

TEST(test_replica_members__a_false_dismissal_expires_while_the_leader_sends_entries)
{
    struct sim_cluster *c = cluster(3);

    replica_members_dismiss(c->nodes[1].replica, c->nodes[2].id, UINT64_MAX);
    assert_int_equal(replica_members_own(c->nodes[1].replica), MEMBERSHIP_VOTER);

    replica_members_dismiss(c->nodes[1].replica, c->nodes[0].id, UINT64_MAX);
    assert_int_equal(replica_members_own(c->nodes[1].replica), MEMBERSHIP_SPARE);

    sim_cluster_run(c, 500);
    assert_int_equal(replica_members_own(c->nodes[1].replica), MEMBERSHIP_VOTER);
    sim_cluster_free(c);
}

/* After a restart, a follower applies all its changes in one step, and a snapshot is due at
 * once. */
TEST(test_replica_members__a_snapshot_has_the_members_of_its_index)
{
    struct sim_cluster *c = cluster(4);
    assert_int_equal(change(c, 3, MEMBERSHIP_SPARE), REASON_NONE);
    sim_cluster_write(c, 10);

    c->topology.raft.snapshot_every = 8;
    c->topology.raft.snapshot_keeps = 1;
    sim_cluster_kill(c, 1, false, true);
    assert_int_equal(sim_cluster_start(c, 1), ERR_OK);
    sim_cluster_run(c, 1000);
    assert_true(replica_snapshot(c->nodes[1].replica) > 0);

    sim_cluster_kill(c, 1, false, true);
    assert_int_equal(sim_cluster_start(c, 1), ERR_OK);
    sim_cluster_run(c, 1000);
    assert_int_equal(seen_by(c, 1, 3), MEMBERSHIP_SPARE);
    assert_int_equal(replica_members_committed(c->nodes[1].replica),
                     replica_members_committed(c->nodes[0].replica));
    sim_cluster_free(c);
}

/* Release 1.0.0 could write a snapshot with which the log's last change counts as open. */
TEST(test_replica_members__an_open_change_below_the_snapshot_is_committed)
{
    struct sim_cluster *c = cluster(3);
    sim_cluster_write(c, 1100);

    c->nodes[1].replica->raft.configuration_uncommitted_index = 5;
    sim_cluster_run(c, 100);
    assert_int_equal(replica_members_committed(c->nodes[1].replica), 5);
    sim_cluster_free(c);
}

TEST(test_replica_members__a_promotion_that_had_to_wait_needs_no_free_space)
{
    struct sim_cluster *c = cluster(3);
    assert_int_equal(change(c, 2, MEMBERSHIP_STANDBY), REASON_NONE);

    sim_cluster_faults(c, 2, (struct sim_disk_faults){.stall_until = {c->now.us + 100000}});
    sim_cluster_write(c, 1);
    assert_int_equal(step(c, 2, MEMBERSHIP_VOTER), REASON_BUSY);
    assert_int_equal(c->nodes[0].replica->raft.leader_state.promotee_id, 3);

    sim_cluster_faults(c, 1, (struct sim_disk_faults){.capacity = 20000});
    sim_cluster_run(c, 200);
    assert_int_equal(seen_by(c, 0, 2), MEMBERSHIP_VOTER);
    sim_cluster_free(c);
}
