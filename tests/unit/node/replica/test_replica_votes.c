/* The events that nodes trace about elections and about their followers. */
#include "node/replica/replica_progress.h"
#include "tests/unit/support/sim_cluster.h"
#include "tests/unit/unit.h"

static struct sim_cluster *cluster(void)
{
    struct sim_cluster *c = sim_cluster_serving(3, 1);
    sim_cluster_lead(c, 0);
    return c;
}

static enum progress progress_of(const struct sim_cluster *c, uint32_t i)
{
    struct msg_op_follower all[MAX_op_follower];
    assert_int_equal(replica_progress_list(c->nodes[0].replica, all), 2);
    return (enum progress)all[i - 1].progress;
}

TEST(test_replica_votes__a_repeated_pre_vote_refusal_is_traced_once)
{
    struct sim_cluster *c = cluster();
    const uint32_t before = c->nodes[1].traced[EVENT_RAFT_VOTE];

    sim_cluster_mute(c, 0, 2, true);
    sim_cluster_run(c, 5000);

    assert_string_equal(c->nodes[0].last[EVENT_RAFT_VOTE].text, "pre-vote no: I lead");
    assert_string_equal(c->nodes[1].last[EVENT_RAFT_VOTE].text, "pre-vote no: I hear a leader");
    assert_int_equal(c->nodes[1].traced[EVENT_RAFT_VOTE], before + 1);
    sim_cluster_free(c);
}

TEST(test_replica_votes__a_leader_that_hands_over_still_refuses_as_the_leader)
{
    struct sim_cluster *c = cluster();
    const uint32_t before = c->nodes[0].traced[EVENT_RAFT_VOTE];

    sim_cluster_mute(c, 0, 2, true);
    for (int ms = 0; ms < 5000 && c->nodes[0].traced[EVENT_RAFT_VOTE] == before; ms++) {
        if (proc_id_some(replica_leader(c->nodes[0].replica))) {
            assert_int_equal(
                raft_transfer(&c->nodes[0].replica->raft, &c->nodes[0].replica->transfer, 3, NULL),
                0);
        }
        sim_cluster_run(c, 1);
    }

    assert_string_equal(c->nodes[0].last[EVENT_RAFT_VOTE].text, "pre-vote no: I lead");
    sim_cluster_free(c);
}

TEST(test_replica_votes__a_candidate_with_a_shorter_log_is_refused)
{
    struct sim_cluster *c = cluster();

    sim_cluster_mute(c, 0, 2, true);
    sim_cluster_write(c, 3);
    sim_cluster_mute(c, 1, 2, true);
    sim_cluster_kill(c, 0, true, true);
    sim_cluster_run(c, 1000);

    assert_string_equal(c->nodes[1].last[EVENT_RAFT_VOTE].text, "pre-vote no: my log is longer");
    sim_cluster_free(c);
}

TEST(test_replica_votes__a_deposed_leader_gets_no_vote_and_its_tail_is_truncated)
{
    struct sim_cluster *c = cluster();

    sim_cluster_cut(c, 0, 1, true);
    sim_cluster_cut(c, 0, 2, true);
    assert_true(sim_cluster_submit(c));
    sim_cluster_run(c, 1000);

    const uint64_t index = replica_last(c->nodes[0].replica);
    const uint32_t other = 3 - sim_cluster_leader(c);
    sim_cluster_kill(c, 3 - other, true, true);
    sim_cluster_mute(c, other, 0, true);
    sim_cluster_cut(c, 0, other, false);
    sim_cluster_run(c, 1000);
    assert_int_equal(c->nodes[other].last[EVENT_RAFT_VOTE].value, BALLOT_LOG_NEWER);

    sim_cluster_mute(c, other, 0, false);
    sim_cluster_run(c, 2000);
    assert_int_equal(c->nodes[0].last[EVENT_RAFT_TRUNCATED].value, index);
    assert_int_equal(c->nodes[0].last[EVENT_RAFT_TRUNCATED].value2, 1);
    sim_cluster_free(c);
}

TEST(test_replica_votes__a_slow_follower_stays_in_the_pipeline_and_a_dead_one_is_probed)
{
    struct sim_cluster *c = cluster();
    c->delay_max = duration_ms(40);

    sim_cluster_kill(c, 2, true, true);
    sim_cluster_write(c, 10);
    sim_cluster_run(c, 3000);

    assert_int_equal(progress_of(c, 1), PROGRESS_PIPELINE);
    assert_int_equal(progress_of(c, 2), PROGRESS_PROBE);

    assert_int_equal(sim_cluster_start(c, 2), ERR_OK);
    sim_cluster_run(c, 1000);
    assert_int_equal(progress_of(c, 2), PROGRESS_PIPELINE);
    assert_int_equal(c->nodes[0].last[EVENT_RAFT_CAUGHT_UP].value, 10);
    sim_cluster_free(c);
}
