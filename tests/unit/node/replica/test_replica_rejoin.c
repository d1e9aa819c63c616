/* A node that has lost its disk. */
#include "node/replica/replica_rejoin.h"

#include "node/base/proc_set.h"
#include "node/replica/replica_members.h"
#include "tests/unit/support/sim_cluster.h"
#include "tests/unit/unit.h"

enum { FIRST, WIPED, OTHER };

static struct sim_cluster *cluster(void)
{
    struct sim_cluster *c = sim_cluster_serving(3, 1);
    sim_cluster_lead(c, FIRST);
    return c;
}

static struct replica *wipe(struct sim_cluster *c)
{
    sim_cluster_kill(c, WIPED, true, true);
    sim_disk_free(&c->nodes[WIPED].disk);
    c->nodes[WIPED].disk = sim_disk_new(1);

    assert_int_equal(sim_cluster_start(c, WIPED), ERR_OK);
    replica_rejoin_begin(c->nodes[WIPED].replica, "a test took its disk");
    return c->nodes[WIPED].replica;
}

/* What the answer to the member's read says. */
static void commit_without_it(struct sim_cluster *c)
{
    sim_cluster_write(c, 1);
    const struct replica *leader = c->nodes[sim_cluster_leader(c)].replica;
    replica_rejoin_committed(c->nodes[WIPED].replica, replica_committed(leader));
}

TEST(test_replica_rejoin__it_elects_no_log_that_lacks_what_it_acknowledged)
{
    struct sim_cluster *c = cluster();
    sim_cluster_kill(c, OTHER, false, true);
    sim_cluster_write(c, 5);
    sim_cluster_kill(c, FIRST, false, true);
    struct replica *wiped = wipe(c);
    assert_int_equal(sim_cluster_start(c, OTHER), ERR_OK);

    assert_false(sim_cluster_until(c, sim_cluster_has_leader, 5000));
    assert_int_equal(replica_state(wiped), RAFT_STATE_FOLLOWER);
    assert_int_equal(replica_time_out(wiped), ERR_STATE);

    assert_int_equal(sim_cluster_start(c, FIRST), ERR_OK);
    assert_true(sim_cluster_until(c, sim_cluster_has_leader, 5000));
    assert_int_equal(sim_cluster_leader(c), FIRST);

    commit_without_it(c);
    sim_cluster_settles(c);
    sim_cluster_run(c, 200);
    assert_false(replica_rejoin_abstains(wiped));
    assert_int_equal(c->nodes[WIPED].traced[EVENT_ABSTAINS], 1);
    assert_string_equal(c->nodes[WIPED].last[EVENT_ABSTAINS].text, "it has the log again");
    sim_cluster_kill(c, FIRST, false, true);
    assert_true(sim_cluster_until(c, sim_cluster_has_leader, 5000));
    sim_cluster_free(c);
}

/* From the node alone, such a leader cannot be told from one that has been replaced. */
TEST(test_replica_rejoin__it_gives_no_leader_a_majority)
{
    struct sim_cluster *c = sim_cluster_serving(3, 1);
    sim_cluster_lead(c, OTHER);
    sim_cluster_mute(c, WIPED, FIRST, true); /* so the next leader expects nothing of its log */
    assert_int_equal(replica_transfer(c->nodes[OTHER].replica, c->nodes[FIRST].id), ERR_OK);
    sim_cluster_run(c, 100);
    assert_int_equal(sim_cluster_leader(c), FIRST);

    const struct replica *wiped = wipe(c);
    sim_cluster_mute(c, WIPED, FIRST, false);
    sim_cluster_kill(c, OTHER, false, true);
    const uint64_t committed = replica_committed(c->nodes[FIRST].replica);
    assert_true(sim_cluster_submit(c));
    sim_cluster_run(c, 2000);

    assert_int_equal(replica_committed(c->nodes[FIRST].replica), committed);
    assert_int_equal(replica_last(wiped), 1);
    sim_cluster_free(c);
}

TEST(test_replica_rejoin__it_follows_no_leader_that_lacks_the_new_commit)
{
    struct sim_cluster *c = cluster();
    struct replica *wiped = wipe(c);
    replica_rejoin_committed(wiped, replica_last(c->nodes[FIRST].replica) + 1);
    sim_cluster_run(c, 2000);
    assert_false(proc_id_some(replica_leader(wiped)));

    sim_cluster_write(c, 1);
    sim_cluster_settles(c);
    sim_cluster_free(c);
}

TEST(test_replica_rejoin__it_gets_a_log_that_the_leader_believes_it_has)
{
    for (uint32_t written = 1; written <= 301; written += 100) {
        struct sim_cluster *c = sim_cluster_new(3, 1);
        c->topology.raft.snapshot_every = 64;
        sim_cluster_start_all(c);
        sim_cluster_lead(c, FIRST);
        sim_cluster_write(c, written);

        wipe(c);
        commit_without_it(c);
        sim_cluster_settles(c);
        sim_cluster_free(c);
    }
}

TEST(test_replica_rejoin__it_votes_again_under_steady_writes_with_a_slow_disk)
{
    struct sim_cluster *c = cluster();
    const struct replica *wiped = wipe(c);
    sim_cluster_faults(c, WIPED, (struct sim_disk_faults){.slow = duration_ms(300)});
    commit_without_it(c);
    const uint64_t barrier = wiped->rejoin.committed;

    for (int i = 0; i < 200 && replica_rejoin_abstains(wiped); i++) {
        (void)sim_cluster_submit(c);
        sim_cluster_run(c, 50);
    }

    assert_false(replica_rejoin_abstains(wiped));
    assert_true(replica_stored(wiped) >= barrier);
    sim_cluster_free(c);
}
