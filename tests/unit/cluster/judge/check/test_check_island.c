/* What ISL-1 excuses, and what it still catches. See also test_damage.c. */
#include "cluster/judge/check/invariant/judges.h"
#include "proto/msg.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define S (1000 * GOOD_MS)

static void connects(struct proc_id node, struct proc_id peer)
{
    struct event *e = good_run_event(EVENT_LINK_UP, node, S);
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
    connects(GOOD_SUB1, GOOD_SUB2);
    connects(GOOD_SUB2, GOOD_SUB1);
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
