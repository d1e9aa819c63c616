/* The causes and outcomes that nodes log. tests/command/answer.bats has those that an exercise can
 * bring about. */
#include "node/replica/replica_campaign.h"

#include "node/base/proc_set.h"
#include "node/replica/replica_members.h"
#include "tests/unit/support/sim_cluster.h"
#include "tests/unit/unit.h"

/* Led by node 0. */
static struct sim_cluster *cluster(void)
{
    struct sim_cluster *c = sim_cluster_serving(3, 1);
    sim_cluster_lead(c, 0);
    return c;
}

static const char *last_text(const struct sim_cluster *c, uint32_t i, enum event_kind kind)
{
    return c->nodes[i].last[kind].text;
}

TEST(test_replica_campaign__a_closed_connection_is_the_cause_of_the_vote_too)
{
    struct sim_cluster *c = cluster();

    sim_cluster_kill(c, 0, false, true);
    replica_peer_lost(c->nodes[1].replica, c->now, c->nodes[0].id);
    replica_peer_lost(c->nodes[2].replica, c->now, c->nodes[0].id);
    assert_true(sim_cluster_until(c, sim_cluster_has_leader, 1000));

    const uint32_t leader = sim_cluster_leader(c);
    assert_string_equal(last_text(c, leader, EVENT_RAFT_STANDS), "lost_leader");
    assert_int_equal(c->nodes[leader].last[EVENT_RAFT_STANDS].epoch, 0);
    assert_string_equal(last_text(c, leader, EVENT_RAFT_STOOD), "won");
    assert_int_equal(c->nodes[leader].last[EVENT_RAFT_STOOD].value,
                     proc_set_of(c->nodes[1].id) | proc_set_of(c->nodes[2].id));
    sim_cluster_free(c);
}

TEST(test_replica_campaign__a_repeated_pre_vote_is_logged_once_and_ends_with_the_leader)
{
    struct sim_cluster *c = cluster();
    const uint32_t before = c->nodes[2].traced[EVENT_RAFT_STANDS];

    sim_cluster_mute(c, 0, 2, true);
    sim_cluster_run(c, 5000);
    sim_cluster_mute(c, 0, 2, false);
    sim_cluster_run(c, 1000);

    assert_int_equal(c->nodes[2].traced[EVENT_RAFT_STANDS], before + 1);
    assert_string_equal(last_text(c, 2, EVENT_RAFT_STANDS), "timer");
    assert_string_equal(last_text(c, 2, EVENT_RAFT_STOOD), "follows");
    sim_cluster_free(c);
}

TEST(test_replica_campaign__an_order_that_comes_during_a_write_is_declined)
{
    struct sim_cluster *c = cluster();
    struct replica *follower = c->nodes[1].replica;
    assert_true(sim_cluster_submit(c));
    while (replica_stored(follower) == replica_last(follower)) {
        assert_true(sim_cluster_step(c, instant_add(c->now, duration_ms(1000))));
    }

    assert_int_equal(replica_time_out(follower), ERR_OK);

    assert_int_equal(replica_state(follower), RAFT_STATE_FOLLOWER);
    assert_string_equal(last_text(c, 1, EVENT_RAFT_DECLINED),
                        "does not stand: it is still writing to its disk");
    sim_cluster_free(c);
}

TEST(test_replica_campaign__a_second_snapshot_of_the_same_state_is_declined)
{
    struct sim_cluster *c = cluster();
    sim_cluster_write(c, 3);

    replica_compact(c->nodes[0].replica);
    sim_cluster_run(c, 500);
    assert_int_equal(c->nodes[0].last[EVENT_RAFT_SNAPSHOT].reason, REASON_ORDERED);
    assert_int_equal(c->nodes[0].traced[EVENT_RAFT_DECLINED], 0);

    replica_compact(c->nodes[0].replica);
    assert_int_equal(c->nodes[0].traced[EVENT_RAFT_DECLINED], 1);
    sim_cluster_free(c);
}

TEST(test_replica_campaign__a_promotion_whose_standby_falls_silent_is_given_up)
{
    struct sim_cluster *c = cluster();
    struct replica *leader = c->nodes[0].replica;
    const char *why = NULL;
    assert_int_equal(replica_members_step(leader, c->nodes[2].id, MEMBERSHIP_STANDBY, &why),
                     REASON_BUSY);
    sim_cluster_run(c, 500);
    assert_string_equal(last_text(c, 0, EVENT_RAFT_CHANGE), "committed");

    sim_cluster_mute(c, 0, 2, true);
    sim_cluster_write(c, 1);
    assert_int_equal(replica_members_step(leader, c->nodes[2].id, MEMBERSHIP_VOTER, &why),
                     REASON_BUSY);
    assert_string_equal(last_text(c, 0, EVENT_RAFT_CHANGE), "catching_up");

    sim_cluster_run(c, 5000);
    assert_string_equal(last_text(c, 0, EVENT_RAFT_CHANGE), "given_up");
    sim_cluster_free(c);
}
