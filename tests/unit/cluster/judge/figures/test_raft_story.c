#include "cluster/judge/figures/raft_story.h"

#include "node/base/memory.h"
#include "node/base/proc_set.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

enum { PUB = 1, SUB1, SUB2 };

static struct topology topology;
static struct site_state site;
static struct raft_story *story;

static int set_up(void **)
{
    small_topology(&topology);
    site_state_init(&site, &topology);
    story = memory_new(1, sizeof *story);
    for (uint16_t node = PUB; node <= (uint16_t)SUB2; node++) {
        site.procs[node].life.runs = true;
    }
    return 0;
}

static int tear_down(void **)
{
    free(story);
    site_state_deinit(&site);
    return 0;
}

static void take(struct event e)
{
    raft_story_take(story, &site, &e);
}

static void take_cause(enum event_kind kind, enum raft_cause cause, bool pre_vote, uint64_t nodes)
{
    take(raft_cause_put(
        cause,
        (struct event){
            .kind = kind, .proc.v = PUB, .epoch = pre_vote, .value = (int64_t)nodes, .value2 = 3}));
}

/* PUB asks for pre-votes in term 3, and both others answer alike. */
static void hold_pre_vote(enum ballot ballot)
{
    for (uint16_t node = SUB1; node <= (uint16_t)SUB2; node++) {
        take((struct event){.kind = EVENT_RAFT_ASK,
                            .proc.v = PUB,
                            .peer.v = node,
                            .value2 = 3,
                            .text = "pre-vote"});
        take((struct event){.kind = EVENT_RAFT_VOTE,
                            .proc.v = node,
                            .peer.v = PUB,
                            .value = ballot,
                            .value2 = 3,
                            .text = "pre-vote"});
    }
}

static void ask_for_vote(void)
{
    take((struct event){
        .kind = EVENT_RAFT_ASK, .proc.v = PUB, .peer.v = SUB1, .value2 = 3, .text = "vote"});
}

static enum raft_story_outcome outcome_of(uint32_t i)
{
    return raft_story_outcome(&story->elections[i], &topology, INT64_MAX);
}

TEST_WITH(test_raft_story__a_pre_vote_is_won_only_if_its_candidate_says_so, set_up, tear_down)
{
    const uint64_t own = proc_set_of((struct proc_id){PUB});
    take_cause(EVENT_RAFT_STANDS, RAFT_CAUSE_TIMER, true, 0);
    hold_pre_vote(BALLOT_HEARS_LEADER);
    take_cause(EVENT_RAFT_STOOD, RAFT_CAUSE_STOOD_AGAIN, true, own);
    take_cause(EVENT_RAFT_STANDS, RAFT_CAUSE_ORDER, true, 0);
    hold_pre_vote(BALLOT_GRANTED);
    take_cause(EVENT_RAFT_STOOD, RAFT_CAUSE_WON, true, own);

    assert_int_equal(story->elections_n, 2);
    assert_int_equal(outcome_of(0), RAFT_STORY_LOST);
    assert_false(story->elections[0].by_step);
    assert_int_equal(outcome_of(1), RAFT_STORY_WON);
    assert_true(story->elections[1].by_step);
}

TEST_WITH(test_raft_story__an_old_run_has_no_cause_and_no_winner_of_a_pre_vote, set_up, tear_down)
{
    take((struct event){.kind = EVENT_RAFT_TIMEOUT, .proc.v = PUB});
    hold_pre_vote(BALLOT_GRANTED);
    ask_for_vote();
    take((struct event){
        .kind = EVENT_RAFT_STATE, .proc.v = PUB, .value = RAFT_STATE_LEADER, .value2 = 3});

    assert_int_equal(story->elections_n, 2);
    assert_int_equal(outcome_of(0), RAFT_STORY_UNRECORDED);
    assert_int_equal(outcome_of(1), RAFT_STORY_WON);
    assert_int_equal(story->elections[1].cause, RAFT_CAUSE_NONE);
}

TEST_WITH(test_raft_story__in_an_old_run_a_refused_pre_vote_stays_lost, set_up, tear_down)
{
    hold_pre_vote(BALLOT_HEARS_LEADER);
    ask_for_vote();

    assert_int_equal(outcome_of(0), RAFT_STORY_LOST);
}

TEST_WITH(test_raft_story__a_handover_without_a_lease_is_no_step, set_up, tear_down)
{
    const struct event handover = {.kind = EVENT_RAFT_HANDOVER, .proc.v = SUB1, .peer.v = PUB};
    take(raft_cause_put(RAFT_CAUSE_ORDER, handover));
    take_cause(EVENT_RAFT_STANDS, RAFT_CAUSE_HANDOVER, false, 0);
    take(raft_cause_put(RAFT_CAUSE_NO_LEASE, handover));
    take_cause(EVENT_RAFT_STANDS, RAFT_CAUSE_HANDOVER, false, 0);

    assert_true(story->elections[0].by_step);
    assert_false(story->elections[1].by_step);
}
