/* A promise excuses a case only by what happened to that case. */
#include "cluster/judge/check/promise/promise.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#define RINGING (GOOD_LEG_DONE + 2) /* the leg of phone 3, which rings at the fault */
#define LATER   (GOOD_FAULT + 5000 * GOOD_MS)

static struct check_result judged(check_judge *judge)
{
    struct check_result result = {.verdict = VERDICT_INCONCLUSIVE};
    good_run_finish();
    judge(&good, &result);
    history_free(&good);
    return result;
}

/* The ringing phone is answered at `answer_ms` after the logged fault, and notices it at 500 ms. */
static void answer_late(int64_t answer_ms)
{
    good_run_make();
    good_legs[RINGING].answer_us = GOOD_FAULT + answer_ms * GOOD_MS;
    good_legs[RINGING].end_us = LATER;
    good_legs[RINGING].reason = REASON_HUNG_UP;

    for (struct event *e = good_events; e < good_events + good.events_n; e++) {
        if (e->kind == EVENT_DEVICE_LOST && device_id_eq(e->device, good_legs[RINGING].device)) {
            e->at.us = GOOD_FAULT + 500 * GOOD_MS;
        }
    }
}

TEST(test_promise_excuses__a_call_may_connect_while_a_real_fault_is_on_its_way)
{
    answer_late(360);
    const struct check_result result = judged(promise_calls_setup);
    assert_int_equal(result.verdict, VERDICT_PASS);
    assert_int_equal(result.cases.judged, 1);
    assert_int_equal(cases_excused(&result.cases), 1);

    answer_late(501);
    assert_int_equal(judged(promise_calls_setup).verdict, VERDICT_FAIL);

    answer_late(200);
    good.exact = true;
    assert_int_equal(judged(promise_calls_setup).verdict, VERDICT_FAIL);
}

TEST(test_promise_excuses__a_call_that_began_just_before_the_fault_has_to_drop)
{
    good_run_make();
    good_legs[RINGING].begin_us = GOOD_FAULT - 100 * GOOD_MS;
    good_legs[RINGING].open = true;
    good_legs[RINGING].reason = REASON_NONE;
    assert_int_equal(judged(promise_calls_setup).verdict, VERDICT_FAIL);
}

TEST(test_promise_excuses__media_may_time_out_only_after_the_other_party_has_left)
{
    good_run_make();
    struct history_leg *legs = &good_legs[GOOD_LEG_KEPT];
    legs[0].reason = REASON_MEDIA_LOST;
    legs[0].gap_us = 3000 * GOOD_MS;
    legs[1].reason = REASON_HUNG_UP;
    legs[1].end_us = legs[0].end_us - legs[0].gap_us;
    assert_int_equal(judged(promise_calls_media).verdict, VERDICT_PASS);

    legs[1].reason = REASON_MEDIA_LOST;
    legs[1].end_us = legs[0].end_us;
    assert_int_equal(judged(promise_calls_media).verdict, VERDICT_FAIL);
}

/* pgb dies, and later a node. Then a phone of sub1 loses its CallManager in a call. */
static void lose_phone_after_death_of(struct proc_id node)
{
    good_run_begin(NULL);
    good_run_registers(1, GOOD_SUB1, 1, 1000 * GOOD_MS, 1);
    good_run_fault(EVENT_FAULT, GOOD_PGB, "crash", GOOD_FAULT);
    good_run_fault(EVENT_FAULT, node, "crash", LATER);

    good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, LATER + GOOD_MS)->device.v = 1;
    struct event *out = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGA, LATER + 2 * GOOD_MS);
    out->value = 5001;
    out->value2 = LOGOUT_PHONE_LOST;

    good_run_talk(5001, 0x101, 5000 * GOOD_MS, GOOD_RETURN)->preserved = true;
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;
}

TEST(test_promise_excuses__a_later_fault_excuses_only_what_its_own_node_served)
{
    lose_phone_after_death_of(GOOD_SUB1);
    assert_int_equal(judged(promise_home_unmoved).verdict, VERDICT_PASS);
    assert_int_equal(judged(promise_agents_none_out).verdict, VERDICT_PASS);
    assert_int_not_equal(judged(promise_calls_go_on).verdict, VERDICT_FAIL);

    lose_phone_after_death_of(GOOD_SUB2);
    assert_int_equal(judged(promise_home_unmoved).verdict, VERDICT_FAIL);
    assert_int_equal(judged(promise_agents_none_out).verdict, VERDICT_FAIL);
    assert_int_equal(judged(promise_calls_go_on).verdict, VERDICT_FAIL);
}
