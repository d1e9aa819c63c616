#include "node/base/directory.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

/* Two periods without control: pgb's return ends the first, that of sub2's CTI Manager the
 * second. */
#define FIRST_END  (GOOD_FAULT + 5000 * GOOD_MS)
#define SECOND     (GOOD_FAULT + 15000 * GOOD_MS)
#define SECOND_END (GOOD_FAULT + 20000 * GOOD_MS)
#define ACTIVE_US  (3000 * GOOD_MS) /* from each return until a side is active */

static void ctimanager(enum event_kind kind, struct proc_id node, int64_t at)
{
    struct event *e = good_run_event(kind, node, at);
    snprintf(e->text, sizeof e->text, "ctimanager");
}

static void lose(struct proc_id side, struct proc_id node, int64_t at)
{
    good_run_fault(EVENT_FAULT, side, "crash", at);
    good_run_fault(EVENT_FAULT, node, "crash ctimanager", at + 10 * GOOD_MS);
    ctimanager(EVENT_SERVICE_CRASH, node, at + 11 * GOOD_MS);
}

static void make(void)
{
    good_run_begin("no-control");
    lose(GOOD_PGB, GOOD_SUB1, GOOD_FAULT);
    good_run_event(EVENT_PROCESS_START, GOOD_PGB, FIRST_END);
    good_run_activates(GOOD_PGB, GOOD_SUB2, 2, FIRST_END + ACTIVE_US);
    good_run_routed(5001, GOOD_PGB, 0x101, FIRST_END + ACTIVE_US + 500 * GOOD_MS);
    ctimanager(EVENT_SERVICE_START, GOOD_SUB1, FIRST_END + 5000 * GOOD_MS);

    lose(GOOD_PGA, GOOD_SUB2, SECOND);
    ctimanager(EVENT_SERVICE_START, GOOD_SUB2, SECOND_END);
    good_run_activates(GOOD_PGB, GOOD_SUB2, 3, SECOND_END + ACTIVE_US);
    good_run_routed(5002, GOOD_PGB, 0x102, SECOND_END + ACTIVE_US + 500 * GOOD_MS);
    good_run_event(EVENT_PROCESS_START, GOOD_PGA, SECOND_END + 6000 * GOOD_MS);
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;
}

TEST(test_promise_control__a_good_run_passes)
{
    static const char *const ids[] = {"S5-NO-CONTROL", "S5-BACK", "S5-ROUTED"};
    make();
    good_run_finish();
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        const struct check_result *r = good_run_judged(ids[i]);
        if (r->verdict != VERDICT_PASS) {
            fail_msg("%s: %s: %s", ids[i], check_verdict_text(r->verdict), r->observed);
        }
    }
    history_free(&good);
}

TEST(test_promise_control__an_active_side_during_the_gap_is_caught)
{
    make();
    good_run_event(EVENT_PG_ACTIVE, GOOD_PGA, GOOD_FAULT + 2000 * GOOD_MS)->value = 2;
    good_run_caught("S5-NO-CONTROL");
}

TEST(test_promise_control__a_call_routed_during_the_gap_is_caught)
{
    make();
    good_run_routed(5003, GOOD_PGA, 0x103, SECOND + 2000 * GOOD_MS);
    good_run_caught("S5-NO-CONTROL");
}

TEST(test_promise_control__a_late_activation_after_the_gap_is_caught)
{
    make();
    good_run_find(EVENT_PG_ACTIVE, GOOD_PGB, SECOND_END)->at.us = SECOND_END + 11000 * GOOD_MS;
    good_run_caught("S5-BACK");
}

TEST(test_promise_control__a_pass_needs_the_return_of_a_pg_and_of_a_cti_manager)
{
    make();
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].at.us >= SECOND && good_events[i].kind == EVENT_FAULT) {
            good_events[i].kind = EVENT_LINK_UP;
        }
    }
    good_run_find(EVENT_SERVICE_CRASH, GOOD_SUB2, SECOND)->kind = EVENT_LINK_UP;

    good_run_finish();
    assert_int_equal(good_run_judged("S5-BACK")->verdict, VERDICT_INCONCLUSIVE);
    history_free(&good);
}

TEST(test_promise_control__no_routed_call_after_a_gap_is_caught)
{
    make();
    good_run_find(EVENT_ROUTED, GOOD_ICMA, SECOND_END)->value2 = ROUTE_NONE;
    good_run_caught("S5-ROUTED");
}

TEST(test_promise_control__more_than_16_gaps_are_inconclusive)
{
    good_run_begin("no-control");
    for (int64_t i = 0; i < 17; i++) {
        int64_t at = GOOD_FAULT + i * 2000 * GOOD_MS;
        good_run_fault(EVENT_FAULT, GOOD_PGA, "crash", at);
        good_run_fault(EVENT_FAULT, GOOD_PGB, "crash", at + 10 * GOOD_MS);
        good_run_event(EVENT_PROCESS_START, GOOD_PGA, at + 1000 * GOOD_MS);
        good_run_event(EVENT_PROCESS_START, GOOD_PGB, at + 1010 * GOOD_MS);
    }

    good_run_finish();
    const struct check_result *r = good_run_judged("S5-NO-CONTROL");
    assert_int_equal(r->verdict, VERDICT_INCONCLUSIVE);
    assert_non_null(strstr(r->observed, "more than 16 times"));
    history_free(&good);
}

TEST(test_promise_control__a_call_routed_by_another_pg_pair_does_not_count)
{
    make();
    directory_add_agents(&good_topology,
                         (struct topology_agent){.id = {5011}, .phone = {11}, .pair = 5001}, 1,
                         false);
    good_run_find(EVENT_ROUTED, GOOD_ICMA, SECOND_END)->value = 5011;
    good_run_caught("S5-ROUTED");
}
