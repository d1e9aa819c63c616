/* A promise excuses a case only by what happened to that case. */
#include "cluster/judge/check/promise/promise.h"
#include "node/base/directory.h"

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

/* pub dies while phone 1 of sub1 talks to a SIP phone of `node`. Returns the leg of phone 1. */
static struct history_leg *talk_to_sip_phone_of(struct proc_id node)
{
    const struct device_id sip = {GOOD_PHONES};
    good_run_begin(NULL);
    directory_make_sip(&good_topology, sip, "desk");
    good_run_registers(1, GOOD_SUB1, 1, 1000 * GOOD_MS, 1);
    good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", GOOD_FAULT);
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;

    struct history_leg *leg =
        good_run_talk(5001, (uint64_t)GOOD_SUB1.v << 56 | 1, 5000 * GOOD_MS, GOOD_RETURN);
    good.legs_n--;

    struct event *e = good_run_event(EVENT_CALL_BEGIN, node, leg->begin_us);
    e->device = sip;
    e->call = leg->call;
    return leg;
}

TEST(test_promise_excuses__a_call_is_preserved_only_if_the_node_of_its_sip_phone_failed)
{
    talk_to_sip_phone_of(GOOD_PUB)->preserved = true;
    assert_int_not_equal(judged(promise_calls_go_on).verdict, VERDICT_FAIL);

    talk_to_sip_phone_of(GOOD_SUB2)->preserved = true;
    assert_int_equal(judged(promise_calls_go_on).verdict, VERDICT_FAIL);

    good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", LATER);
    assert_int_not_equal(judged(promise_calls_go_on).verdict, VERDICT_FAIL);
}

TEST(test_promise_excuses__a_sip_phone_may_vanish_from_its_call)
{
    talk_to_sip_phone_of(GOOD_SUB2)->reason = REASON_UNREGISTERED;
    assert_int_not_equal(judged(promise_calls_go_on).verdict, VERDICT_FAIL);

    good_run_find(EVENT_CALL_BEGIN, GOOD_SUB2, 0)->call.v++;
    assert_int_equal(judged(promise_calls_go_on).verdict, VERDICT_FAIL);
}

enum director { OPERATOR, CLIENT, OWN_CLIENT, EARLIER_ORDER, DIRECTORS };

static void direct(uint32_t agent, enum director who)
{
    if (who == CLIENT || who == OWN_CLIENT) {
        good_topology.cti.drives[good_topology.cti.drives_n++] =
            (struct topology_drive){.first = agent, .count = 1};
        good_topology.cti.own_clients.desktops = who == OWN_CLIENT;
        return;
    }

    const int64_t at = who == OPERATOR ? LATER : GOOD_FAULT - GOOD_MS;
    good_run_event(EVENT_AGENT_INTENT, GOOD_FLEET, at)->device.v = agent - 5000;
}

TEST(test_promise_excuses__an_operator_or_a_real_client_may_keep_an_agent_logged_out)
{
    for (enum director who = OPERATOR; who < DIRECTORS; who++) {
        good_run_make();
        struct event *login = good_run_find(EVENT_AGENT_STATE, GOOD_PGB, GOOD_FAULT);
        login->kind = EVENT_LINK_UP;
        direct((uint32_t)login->value, who);

        assert_int_equal(judged(promise_agents_back).verdict == VERDICT_FAIL, who > CLIENT);
    }
}

TEST(test_promise_excuses__an_operator_or_a_real_client_may_change_the_state_of_an_agent)
{
    for (enum director who = OPERATOR; who < DIRECTORS; who++) {
        good_run_begin(NULL);
        good_run_fault(EVENT_FAULT, GOOD_PGB, "crash", GOOD_FAULT);
        good_run_agents(GOOD_PGA, AGENT_STATE_NOT_READY, 5002, 5002, LATER + GOOD_MS);
        direct(5002, who);

        assert_int_equal(judged(promise_agents_states).verdict == VERDICT_FAIL, who > CLIENT);
    }
}
