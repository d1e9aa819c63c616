#include "cluster/judge/figures/exercised.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

static struct site_state site;
static struct exercised x;

static void take(struct event e)
{
    e.at.us = GOOD_MS;
    site_state_take(&site, &e);
    exercised_take(&x, &site, &e);
}

static void start(struct proc_id proc)
{
    take((struct event){.kind = EVENT_PROCESS_START, .proc = proc});
}

static void become(struct proc_id node, enum raft_role role, int64_t term)
{
    take((struct event){.kind = EVENT_RAFT_STATE, .proc = node, .value = role, .value2 = term});
}

static int set_up(void **)
{
    good_run_begin("subscriber-fails");
    site_state_init(&site, &good_topology);
    x = (struct exercised){.from_us = 0};

    start(GOOD_SUB1);
    start(GOOD_SUB2);
    become(GOOD_SUB1, RAFT_STATE_LEADER, 2);
    become(GOOD_SUB2, RAFT_STATE_FOLLOWER, 2);
    return 0;
}

static int tear_down(void **)
{
    site_state_deinit(&site);
    history_free(&good);
    return 0;
}

TEST_WITH(test_exercised__a_split_vote_is_a_term_but_no_election, set_up, tear_down)
{
    become(GOOD_SUB1, RAFT_STATE_CANDIDATE, 3);
    become(GOOD_SUB2, RAFT_STATE_CANDIDATE, 3);
    become(GOOD_SUB2, RAFT_STATE_CANDIDATE, 4);
    become(GOOD_SUB2, RAFT_STATE_LEADER, 4);

    assert_int_equal(x.count[EXERCISED_TERMS], 2);
    assert_int_equal(x.count[EXERCISED_ELECTIONS], 1);
}

TEST_WITH(test_exercised__a_failed_or_empty_start_is_no_restart_from_disk, set_up, tear_down)
{
    start(GOOD_SUB2);
    start(GOOD_SUB2);
    take((struct event){.kind = EVENT_RAFT_EMPTY, .proc = GOOD_SUB2});
    become(GOOD_SUB2, RAFT_STATE_FOLLOWER, 2);
    assert_int_equal(x.count[EXERCISED_NODE_RESTARTS], 0);

    start(GOOD_SUB2);
    become(GOOD_SUB2, RAFT_STATE_FOLLOWER, 2);
    become(GOOD_SUB2, RAFT_STATE_FOLLOWER, 3);
    assert_int_equal(x.count[EXERCISED_NODE_RESTARTS], 1);
}

TEST_WITH(test_exercised__what_came_before_the_scenario_is_not_counted, set_up, tear_down)
{
    x.from_us = 2 * GOOD_MS;
    become(GOOD_SUB2, RAFT_STATE_LEADER, 3);

    assert_int_equal(x.count[EXERCISED_ELECTIONS], 0);
}
