#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

/* sub1 and sub2 die 30 ms apart; the third member of the group is the publisher. */
#define MADE (GOOD_FAULT + 30 * GOOD_MS)

static void move(uint32_t device, struct proc_id node, int64_t at, int64_t index)
{
    good_run_registers(device, node, 2, at + device * GOOD_MS, index + device);
}

static void make(void)
{
    const uint32_t last = GOOD_PHONES + GOOD_GATEWAYS;
    good_run_begin("backup-fails");
    good_topology.groups[0].members[2] = GOOD_PUB;
    good_topology.groups[0].members_n = 3;

    for (uint32_t d = 1; d <= last; d++) {
        good_run_registers(d, d % 2 == 0 ? GOOD_SUB2 : GOOD_SUB1, 1, (1000 + d) * GOOD_MS, d);
    }

    good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash", GOOD_FAULT);
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", MADE);

    good_run_event(EVENT_PROCESS_START, GOOD_SUB1, GOOD_RETURN);
    good_run_event(EVENT_PROCESS_START, GOOD_SUB2, GOOD_RETURN + 1000 * GOOD_MS);
    for (uint32_t d = 1; d <= last; d++) {
        good_run_registers(d, GOOD_SUB1, 3, GOOD_RETURN + (5000 + d) * GOOD_MS, 200 + d);
    }
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;
}

static void make_moves(uint32_t except)
{
    for (uint32_t d = 1; d <= GOOD_PHONES + GOOD_GATEWAYS; d++) {
        if (d != except) {
            move(d, GOOD_PUB, MADE + 100 * GOOD_MS, 100);
        }
    }
}

TEST(test_scenario6__the_tertiary_takes_the_phones_of_both_failed_nodes)
{
    static const char *const ids[] = {"S6-PHONES", "S6-GATEWAYS", "S6-HOME-IDLE"};
    make();
    make_moves(0);
    good_run_finish();
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        const struct check_result *r = good_run_judged(ids[i]);
        if (r->verdict != VERDICT_PASS) {
            fail_msg("%s: %s: %s", ids[i], check_verdict_text(r->verdict), r->observed);
        }
    }
    history_free(&good);
}

TEST(test_scenario6__a_phone_that_moved_only_to_the_dying_backup_is_caught)
{
    make();
    make_moves(7);
    move(7, GOOD_SUB2, MADE - 20 * GOOD_MS, 50);
    good_run_caught("S6-PHONES");
}

TEST(test_scenario6__a_phone_that_stays_on_the_failed_backup_is_caught)
{
    make();
    make_moves(8);
    good_run_caught("S6-PHONES");
}

/* Phone 2 rings when sub1 dies. Its own node dies a second later, and it is answered at `answer_ms`
 * after the first death. */
static enum verdict verdict_on_setup(int64_t answer_ms)
{
    make();
    good_run_find(EVENT_FAULT, GOOD_GUEST, MADE)->at.us = GOOD_FAULT + 1000 * GOOD_MS;
    struct history_leg *leg = good_run_talk(5002, 0x102, GOOD_FAULT - 1000 * GOOD_MS, GOOD_RETURN);
    leg[0].answer_us = GOOD_FAULT + answer_ms * GOOD_MS;
    leg[1].answer_us = 0;
    leg[1].end_us = GOOD_FAULT + 10 * GOOD_MS;
    leg[1].reason = REASON_DROPPED_IN_SETUP;

    good_run_finish();
    const enum verdict verdict = good_run_judged("S6-SETUP")->verdict;
    history_free(&good);
    return verdict;
}

TEST(test_scenario6__a_call_may_connect_until_its_own_node_dies)
{
    assert_int_equal(verdict_on_setup(800), VERDICT_PASS);
    assert_int_equal(verdict_on_setup(1800), VERDICT_FAIL);
}
