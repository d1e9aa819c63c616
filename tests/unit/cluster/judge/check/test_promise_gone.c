#include "tests/unit/cluster/judge/check/good_icm.h"
#include "tests/unit/unit.h"

#include <stdio.h>

/* Two callers come while the controller is down. One is refused after the route timeout, and the
 * other still waits when the controller returns. */
#define CALL_REFUSED  0x111
#define CALL_WAITS    0x112
#define REFUSED_BEGIN (GOOD_FAULT + 1000 * GOOD_MS)
#define SERVES        (GOOD_RETURN + 300 * GOOD_MS)

static void requests_route(uint64_t call, int64_t at)
{
    good_run_event(EVENT_ROUTE_REQUESTED, GOOD_PGA, at)->call.v = call;
}

/* Add the gateway leg of a caller who was never routed. */
static struct history_leg *caller(uint64_t call, int64_t begin, int64_t end)
{
    struct history_leg *leg = &good_legs[good.legs_n++];
    *leg = (struct history_leg){.device = {GOOD_GATEWAY},
                                .call = {call},
                                .begin_us = begin,
                                .end_us = end,
                                .reason = REASON_NO_CONTROLLER};
    snprintf(leg->to, sizeof leg->to, "80001");
    good_run_event(EVENT_CALL_END, GOOD_FLEET, end)->call.v = call;
    return leg;
}

/* Add a record that is written while the controller is down, and stored after its return. */
static void record(void)
{
    struct history_leg *leg = good_run_talk(5001, 0x101, 15000 * GOOD_MS, 22000 * GOOD_MS);
    good_icm_row(leg, 1, SERVES + 100 * GOOD_MS);
    good_run_event(EVENT_TCD_WRITTEN, GOOD_PGA, 22000 * GOOD_MS)->value = good_rows[0].key;
}

static struct history_leg *make(void)
{
    good_icm_begin("controller-gone");
    good_run_fault(EVENT_FAULT, GOOD_ICMA, "crash", GOOD_FAULT);
    good_run_fault(EVENT_FAULT, GOOD_ICMB, "crash", GOOD_FAULT + 20 * GOOD_MS);

    record();
    requests_route(CALL_REFUSED, REFUSED_BEGIN);
    struct history_leg *refused =
        caller(CALL_REFUSED, REFUSED_BEGIN, REFUSED_BEGIN + 5000 * GOOD_MS);
    requests_route(CALL_WAITS, GOOD_RETURN - 1000 * GOOD_MS);

    good_run_event(EVENT_PROCESS_START, GOOD_ICMA, GOOD_RETURN);
    good_run_event(EVENT_PROCESS_START, GOOD_ICMB, GOOD_RETURN + 100 * GOOD_MS);
    good_icm_becomes(GOOD_ICMA, MDS_STATE_PAIRED_ENABLED, SERVES);
    good_icm_becomes(GOOD_ICMB, MDS_STATE_PAIRED_DISABLED, SERVES + 10 * GOOD_MS);
    good_icm_recovers(GOOD_ICMA, GOOD_ICMB, 0, SERVES + 20 * GOOD_MS);
    good_icm_recovers(GOOD_ICMB, GOOD_ICMA, 0, SERVES + 20 * GOOD_MS);
    good_run_routed(5002, GOOD_PGA, CALL_WAITS, SERVES + 50 * GOOD_MS);
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;
    return refused;
}

TEST(test_promise_gone__a_good_run_passes)
{
    static const char *const ids[] = {"S14-NO-ROUTE", "S14-WAIT", "S14-PG",
                                      "S14-OUTBOX",   "S14-PAIR", "S14-ROUTED"};
    make();
    good_icm_all_pass(ids, sizeof ids / sizeof ids[0]);
}

TEST(test_promise_gone__a_call_routed_without_a_controller_is_caught)
{
    make();
    good_run_routed(5003, GOOD_PGA, 0x113, GOOD_FAULT + 3000 * GOOD_MS);
    good_run_caught("S14-NO-ROUTE");
}

TEST(test_promise_gone__a_controller_that_never_serves_again_is_caught)
{
    make();
    good_run_find(EVENT_MDS_STATE, GOOD_ICMA, GOOD_RETURN)->value = MDS_STATE_ISOLATED_DISABLED;
    good_run_caught("S14-NO-ROUTE");
}

TEST(test_promise_gone__a_run_with_a_surviving_side_is_inconclusive)
{
    make();
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].kind == EVENT_FAULT && good_events[i].peer.v == GOOD_ICMB.v) {
            good_events[i].kind = EVENT_LINK_UP;
        }
    }

    good_run_finish();
    assert_int_equal(good_run_judged("S14-NO-ROUTE")->verdict, VERDICT_INCONCLUSIVE);
    history_free(&good);
}

TEST(test_promise_gone__a_controller_with_one_side_is_not_judged)
{
    make();
    good_topology.procs[GOOD_ICMB.v - 1].kind = PROC_RECORDER;
    good_run_find(EVENT_MDS_STATE, GOOD_ICMA, GOOD_RETURN)->kind = EVENT_LINK_UP;

    good_run_finish();
    assert_int_equal(good_run_judged("S14-NO-ROUTE")->verdict, VERDICT_INCONCLUSIVE);
    history_free(&good);
}

TEST(test_promise_gone__a_caller_who_is_turned_away_early_is_caught)
{
    make()->end_us = REFUSED_BEGIN + 2000 * GOOD_MS;
    good_run_caught("S14-WAIT");
}

TEST(test_promise_gone__a_caller_who_is_dropped_is_caught)
{
    make()->reason = REASON_UNREGISTERED;
    good_run_caught("S14-WAIT");
}

static void forward_caller(const struct history_leg *leg)
{
    good_run_event(EVENT_CALL_FORWARDED, GOOD_SUB1, leg->begin_us)->call = leg->call;
}

TEST(test_promise_gone__a_forwarded_caller_may_get_a_busy_tone)
{
    static const char *const ids[] = {"S14-WAIT"};
    struct history_leg *leg = make();
    good_legs[good.legs_n++] = *leg; /* this one waits as long as is due */

    leg->call.v++;
    leg->reason = REASON_BUSY;
    forward_caller(leg);
    good_icm_all_pass(ids, 1);
}

TEST(test_promise_gone__a_forwarded_caller_whom_a_route_point_turns_away_early_is_caught)
{
    struct history_leg *leg = make();
    leg->end_us = REFUSED_BEGIN + 2000 * GOOD_MS;
    forward_caller(leg);
    good_run_caught("S14-WAIT");
}

TEST(test_promise_gone__a_record_that_is_not_delivered_is_caught)
{
    make();
    good_run_find(EVENT_TCD_STORED, GOOD_ICMA, SERVES)->value++;
    good_run_find(EVENT_TCD_STORED, GOOD_ICMB, SERVES)->value++;
    good_run_caught("S14-OUTBOX");
}

TEST(test_promise_gone__a_side_that_does_not_pair_again_is_caught)
{
    make();
    good_run_find(EVENT_MDS_STATE, GOOD_ICMB, SERVES)->value = MDS_STATE_ISOLATED_DISABLED;
    good_run_caught("S14-PAIR");
}

TEST(test_promise_gone__a_logger_that_does_not_recover_rows_is_caught)
{
    make();
    good_run_find(EVENT_RECOVERED, GOOD_ICMB, SERVES)->kind = EVENT_LINK_UP;
    good_run_caught("S14-PAIR");
}

TEST(test_promise_gone__a_waiting_caller_who_is_routed_too_late_is_caught)
{
    make();
    good_run_find(EVENT_ROUTED, GOOD_ICMA, SERVES)->at.us += 11000 * GOOD_MS;
    good_run_caught("S14-ROUTED");
}
