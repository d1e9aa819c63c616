/* What ISL-1 and ISL-3 excuse, and what they still catch. See also test_damage.c. */
#include "cluster/judge/check/invariant/judges.h"
#include "proto/msg.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define S (1000 * GOOD_MS)

static void connects(struct proc_id node, struct proc_id peer, int64_t at)
{
    struct event *e = good_run_event(EVENT_LINK_UP, node, at);
    e->peer = peer;
    snprintf(e->text, sizeof e->text, "%s", msg_link_name(LINK_SDL));
}

static void claim(enum event_kind kind, struct proc_id node, int64_t at)
{
    struct event *e = good_run_event(kind, node, at);
    e->device.v = 1;
    e->epoch = node.v;
    e->value = node.v;
}

/* Both subscribers serve phone 1 for `overlap_us`, while the links of `slowed` lose packets. */
static enum verdict verdict_on(int64_t overlap_us, struct proc_id slowed)
{
    good_run_begin(NULL);
    good_topology.policies.partition = PARTITION_ISLANDS;
    connects(GOOD_SUB1, GOOD_SUB2, S);
    connects(GOOD_SUB2, GOOD_SUB1, S);
    good_run_fault(EVENT_FAULT, slowed, "slow", 10 * S);

    claim(EVENT_CLAIMED, GOOD_SUB1, 2 * S);
    claim(EVENT_CLAIMED, GOOD_SUB2, 20 * S);
    claim(EVENT_CLAIM_ENDED, GOOD_SUB1, 20 * S + overlap_us);
    good_run_event(EVENT_LOOKUP_ASKED, GOOD_RECORDER, GOOD_END);
    good_run_finish();

    struct check_result result = {0};
    check_island_1(&good, &result);
    history_free(&good);
    return result.verdict;
}

TEST(test_check_island__a_slow_link_between_two_nodes_extends_their_overlap_to_the_live_bound)
{
    assert_int_equal(verdict_on(3 * S, GOOD_PUB), VERDICT_FAIL);
    assert_int_equal(verdict_on(3 * S, GOOD_SUB1), VERDICT_PASS);
    assert_int_equal(verdict_on(3 * S, GOOD_SUB2), VERDICT_PASS);
    assert_int_equal(verdict_on(11 * S, GOOD_SUB1), VERDICT_FAIL);
}

/* The subscribers meet anew at 20 s. sub2 claims phone 1 `after_us` later, and resets it. */
static enum verdict verdict_on_duplicate(int64_t after_us)
{
    good_run_begin(NULL);
    good_topology.policies.partition = PARTITION_ISLANDS;
    claim(EVENT_CLAIMED, GOOD_SUB1, 2 * S);
    connects(GOOD_SUB1, GOOD_SUB2, 20 * S);
    connects(GOOD_SUB2, GOOD_SUB1, 20 * S);

    const int64_t at = 20 * S + after_us;
    claim(EVENT_CLAIMED, GOOD_SUB2, at);
    struct event *duplicate = good_run_event(EVENT_DUPLICATE, GOOD_SUB2, at);
    duplicate->device.v = 1;
    duplicate->peer = GOOD_SUB1;
    duplicate->value = GOOD_SUB2.v;
    duplicate->value2 = GOOD_SUB1.v;
    claim(EVENT_CLAIM_ENDED, GOOD_SUB2, at);
    claim(EVENT_CLAIM_ENDED, GOOD_SUB1, at);
    good_run_event(EVENT_LOOKUP_ASKED, GOOD_RECORDER, GOOD_END);
    good_run_finish();

    struct check_result result = {0};
    check_island_3(&good, &result);
    history_free(&good);
    return result.verdict;
}

TEST(test_check_island__a_claim_in_the_instant_of_a_meeting_explains_a_duplicate)
{
    assert_int_equal(verdict_on_duplicate(0), VERDICT_PASS);
    assert_int_equal(verdict_on_duplicate(1), VERDICT_FAIL);
}
