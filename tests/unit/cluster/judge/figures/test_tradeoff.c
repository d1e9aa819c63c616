#include "cluster/judge/figures/tradeoff.h"

#include "cluster/judge/check/promise/promise.h"
#include "node/base/directory.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#define CUT   (10000 * GOOD_MS)
#define ALONE (12000 * GOOD_MS)
#define HEAL  (14000 * GOOD_MS)

/* sub1 dies, and sub2 has no lease until the heal. */
static int set_up(void **)
{
    good_run_begin("subscriber-fails");
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash", CUT);
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB2, CUT + 400 * GOOD_MS);
    good_run_event(EVENT_LEASE_GOT, GOOD_SUB2, HEAL);
    return 0;
}

static int tear_down(void **)
{
    history_free(&good);
    return 0;
}

static struct event *add(enum event_kind kind, struct proc_id proc, uint32_t device,
                         enum reason reason, int64_t at)
{
    struct event *e = good_run_event(kind, proc, at);
    e->device.v = device;
    e->reason = reason;
    return e;
}

static void refuse_both(void)
{
    add(EVENT_KEY_REFUSED, GOOD_SUB2, 1, REASON_NO_QUORUM, ALONE)->value = KEY_DIAL;
    add(EVENT_REGISTER_REFUSED, GOOD_FLEET, 2, REASON_NO_QUORUM, ALONE)->peer = GOOD_SUB2;
}

static void take_both(int64_t at)
{
    add(EVENT_KEY_TAKEN, GOOD_SUB2, 1, REASON_NONE, at)->value = KEY_DIAL;
    add(EVENT_REGISTER_ACKED, GOOD_SUB2, 2, REASON_NONE, at)->peer = GOOD_FLEET;
}

static void duplicate(struct proc_id node, struct proc_id peer, int64_t own, int64_t theirs,
                      int64_t at)
{
    struct event *e = add(EVENT_DUPLICATE, node, 3, REASON_NONE, at);
    e->peer = peer;
    e->value = own;
    e->value2 = theirs;
}

static uint64_t counted(enum tradeoff_figure figure, int64_t from_us)
{
    return tradeoff_of(&good_topology, good_events, good.events_n, from_us).count[figure];
}

static enum verdict judged(const char *word)
{
    struct check_result result = {.verdict = VERDICT_INCONCLUSIVE};
    promise_judge(word)->judge(&good, &result);
    return result.verdict;
}

TEST_WITH(test_tradeoff__only_a_dial_without_a_quorum_is_a_refused_call, set_up, tear_down)
{
    refuse_both();
    add(EVENT_KEY_REFUSED, GOOD_SUB2, 1, REASON_NO_QUORUM, ALONE)->value = KEY_HOLD;
    add(EVENT_KEY_REFUSED, GOOD_SUB2, 1, REASON_BUSY, ALONE)->value = KEY_DIAL;
    good_run_finish();

    assert_int_equal(counted(TRADEOFF_CALLS_REFUSED, 0), 1);
    assert_int_equal(counted(TRADEOFF_CALLS_REFUSED, HEAL), 0);
}

TEST_WITH(test_tradeoff__a_route_point_or_a_committed_claim_is_not_provisional, set_up, tear_down)
{
    add(EVENT_CLAIMED, GOOD_SUB2, 1, REASON_NONE, ALONE)->value2 = 1;
    add(EVENT_CLAIMED, GOOD_SUB2, GOOD_GATEWAY, REASON_NONE, ALONE)->value2 = 1;
    add(EVENT_CLAIMED, GOOD_SUB2, GOOD_ROUTE_POINT, REASON_NONE, ALONE)->value2 = 1;
    add(EVENT_CLAIMED, GOOD_SUB2, 2, REASON_NONE, HEAL);
    good_run_finish();

    assert_int_equal(counted(TRADEOFF_PROVISIONAL, 0), 2);
}

TEST_WITH(test_tradeoff__a_duplicate_that_both_nodes_log_counts_once, set_up, tear_down)
{
    duplicate(GOOD_SUB1, GOOD_SUB2, 5, 6, HEAL);
    duplicate(GOOD_SUB2, GOOD_SUB1, 6, 5, HEAL + 1);
    duplicate(GOOD_SUB1, GOOD_SUB2, 7, 8, 2 * HEAL);
    add(EVENT_RESET_SENT, GOOD_SUB2, 3, REASON_DUPLICATE, HEAL + 1);
    good_run_finish();

    assert_int_equal(counted(TRADEOFF_DUPLICATES, 0), 2);
    assert_int_equal(counted(TRADEOFF_RESETS, 0), 1);
}

TEST_WITH(test_tradeoff__a_minority_that_refuses_does_not_serve, set_up, tear_down)
{
    refuse_both();
    take_both(HEAL + GOOD_MS);
    good_run_finish();

    assert_int_equal(judged("minority_refuses"), VERDICT_PASS);
    assert_int_equal(judged("minority_serves"), VERDICT_FAIL);
}

TEST_WITH(test_tradeoff__a_minority_that_serves_does_not_refuse, set_up, tear_down)
{
    take_both(ALONE);
    good_run_finish();

    assert_int_equal(judged("minority_refuses"), VERDICT_FAIL);
    assert_int_equal(judged("minority_serves"), VERDICT_PASS);
}

TEST_WITH(test_tradeoff__a_minority_that_nobody_asks_proves_nothing, set_up, tear_down)
{
    good_run_finish();

    assert_int_equal(judged("minority_refuses"), VERDICT_INCONCLUSIVE);
    assert_int_equal(judged("minority_serves"), VERDICT_INCONCLUSIVE);
    assert_int_equal(judged("duplicates_reset"), VERDICT_FAIL);
}

TEST_WITH(test_tradeoff__a_reset_device_may_finish_its_call_before_it_registers, set_up, tear_down)
{
    add(EVENT_RESET_SENT, GOOD_SUB2, 3, REASON_DUPLICATE, HEAL);
    add(EVENT_CALL_END, GOOD_FLEET, 3, REASON_NONE, 3 * HEAL);
    add(EVENT_REGISTER_ACKED, GOOD_SUB2, 3, REASON_NONE, 3 * HEAL + GOOD_MS);
    good_run_finish();

    assert_int_equal(judged("duplicates_reset"), VERDICT_PASS);
}

TEST_WITH(test_tradeoff__an_idle_device_that_stays_away_after_its_reset_is_caught, set_up,
          tear_down)
{
    add(EVENT_RESET_SENT, GOOD_SUB2, 3, REASON_DUPLICATE, HEAL);
    add(EVENT_REGISTER_ACKED, GOOD_SUB2, 3, REASON_NONE, 3 * HEAL);
    good_run_finish();

    assert_int_equal(judged("duplicates_reset"), VERDICT_FAIL);
}

TEST_WITH(test_tradeoff__a_sip_phone_may_take_its_time_after_a_reset, set_up, tear_down)
{
    directory_make_sip(&good_topology, (struct device_id){3}, "desk");
    add(EVENT_RESET_SENT, GOOD_SUB2, 3, REASON_DUPLICATE, HEAL);
    add(EVENT_REGISTER_ACKED, GOOD_SUB2, 3, REASON_NONE, 3 * HEAL);
    good_run_finish();

    assert_int_equal(judged("duplicates_reset"), VERDICT_PASS);
}
