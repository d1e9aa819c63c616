#include "cluster/lab/host/disk_quorum.h"

#include "node/base/proc_set.h"
#include "node/config/topology_file.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

/* The nodes of `classroom`, as sets. The first three are its first voters. */
enum { PUB = 2, SUB1 = 4, SUB2 = 8, SUB3 = 16, SUB4 = 32 };
enum { FIRST = PUB | SUB1 | SUB2, ALL = FIRST | SUB3 | SUB4 };

static struct topology topology;
static struct cluster_status status;

static int all_down(void **state)
{
    (void)state;
    memset(&status, 0, sizeof status);
    return topology_file_load("deploy/topologies/classroom.yaml", stderr, &topology) != ERR_OK;
}

static void answer(uint64_t nodes, struct msg_op_node_status n)
{
    PROC_SET_EACH (id, nodes) {
        status.procs[id.v - 1].state = CLUSTER_STATUS_UP;
        status.procs[id.v - 1].node = n;
    }
}

static void answer_kept(uint64_t nodes, uint64_t last, uint64_t voters, uint64_t standbys)
{
    answer(nodes,
           (struct msg_op_node_status){.last = last, .voters = voters, .standbys = standbys});
}

static void answer_lost(uint64_t nodes, uint64_t last)
{
    answer(nodes, (struct msg_op_node_status){.last = last, .voters = FIRST, .abstains = true});
}

static struct disk_quorum_plan plan(uint64_t lost, uint64_t old)
{
    cluster_status_total(&topology, &status);
    return disk_quorum_plan(&topology, &status, (struct disk_loss){.lost = lost, .old = old});
}

static void assert_awaits(struct disk_quorum_plan p, uint64_t nodes)
{
    assert_int_equal(p.awaited, nodes);
    assert_int_equal(p.released | p.trusting, 0);
    assert_false(proc_id_some(p.standby));
}

TEST_WITH(test_disk_quorum__two_lost_disks_of_five_voters_release_nobody, all_down, NULL)
{
    answer_lost(PUB | SUB1, 1);
    assert_awaits(plan(PUB | SUB1, 0), SUB2 | SUB3 | SUB4);

    /* sub2 was down while the others were added. */
    answer_kept(SUB2, 10, FIRST, 0);
    assert_awaits(plan(PUB | SUB1, 0), SUB3 | SUB4);

    answer_kept(SUB3 | SUB4, 20, ALL, 0);
    assert_awaits(plan(PUB | SUB1, 0), 0);
}

TEST_WITH(test_disk_quorum__a_standby_may_have_been_promoted, all_down, NULL)
{
    answer_lost(SUB1, 1);
    answer_kept(PUB, 10, PUB | SUB1, SUB2);
    assert_awaits(plan(SUB1, 0), SUB2);
}

TEST_WITH(test_disk_quorum__one_of_two_voters_trusts_the_other_and_awaits_no_spare, all_down, NULL)
{
    answer_lost(SUB1, 1);
    answer_kept(SUB2, 5, FIRST, 0); /* it has not heard of its removal */
    answer_kept(PUB, 10, PUB | SUB1, 0);

    const struct disk_quorum_plan p = plan(SUB1, 0);
    assert_int_equal(p.awaited | p.released, 0);
    assert_int_equal(p.trusting, SUB1);
    assert_int_equal(p.trusted, PUB);
}

TEST_WITH(test_disk_quorum__an_old_log_does_not_tell_the_members, all_down, NULL)
{
    answer_lost(SUB1, 30);
    answer_kept(PUB, 10, ALL, 0);
    cluster_status_total(&topology, &status);
    assert_int_equal(status.members.voters, ALL);
}

TEST_WITH(test_disk_quorum__just_enough_nodes_vote, all_down, NULL)
{
    answer_lost(FIRST, 1);
    answer_kept(SUB3 | SUB4, 10, ALL, 0);

    const struct disk_quorum_plan p = plan(FIRST, 0);
    assert_int_equal(p.released, 0);
    assert_int_equal(p.trusting, PUB);
    assert_int_equal(p.trusted, SUB3 | SUB4);
}

TEST_WITH(test_disk_quorum__an_old_log_is_better_than_none, all_down, NULL)
{
    answer_kept(SUB3 | SUB4, 1, FIRST, 0);
    answer_lost(PUB | SUB1, 1);
    assert_awaits(plan(FIRST, SUB2), SUB2);

    answer_lost(SUB2, 10);
    const struct disk_quorum_plan p = plan(FIRST, 0);
    assert_int_equal(p.released, SUB2);
    assert_int_equal(p.trusting, PUB);
    assert_int_equal(p.trusted, SUB2);
}

TEST_WITH(test_disk_quorum__no_new_log_begins_while_an_old_one_is_set_aside, all_down, NULL)
{
    const struct disk_loss loss = {.lost = ALL, .aside = SUB2};
    answer_lost(PUB | SUB1, 1);
    cluster_status_total(&topology, &status);
    assert_awaits(disk_quorum_plan(&topology, &status, loss), SUB2);

    answer_lost(SUB2, 1);
    const struct disk_quorum_plan p = disk_quorum_plan(&topology, &status, loss);
    assert_int_equal(proc_set_of(p.aside), SUB2);
    assert_int_equal(p.released | p.trusting, 0);

    /* The log in place is the better one, and the other is left from an earlier loss. */
    answer_lost(SUB2, 10);
    assert_int_equal(disk_quorum_plan(&topology, &status, loss).released, SUB2);
}

TEST_WITH(test_disk_quorum__a_recovery_is_advised_only_when_all_standbys_agree, all_down, NULL)
{
    answer_lost(SUB2, 1);
    answer_kept(SUB1, 10, SUB2, PUB | SUB1);
    assert_awaits(plan(SUB2, 0), PUB);

    answer_kept(PUB, 11, SUB2, PUB | SUB1);
    assert_int_equal(proc_set_of(plan(SUB2, 0).standby), PUB);
}
