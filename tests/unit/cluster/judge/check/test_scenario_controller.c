#include "tests/unit/cluster/judge/check/good_icm.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define SCENARIO "controller-fails"

static void make_calls(void)
{
    struct history_leg *kept = good_run_talk(5001, 0x101, 15000 * GOOD_MS, 28000 * GOOD_MS);
    good_run_routed(5001, GOOD_PGA, 0x101, 14900 * GOOD_MS);
    good_run_agents(GOOD_PGA, AGENT_STATE_TALKING, 5001, 5001, 15900 * GOOD_MS);
    good_icm_row(kept, 1, 29000 * GOOD_MS);

    struct history_leg *later = good_run_talk(5004, 0x104, 20700 * GOOD_MS, 31000 * GOOD_MS);
    good_run_routed(5004, GOOD_PGA, 0x104, 20600 * GOOD_MS);
    good_icm_row(later, 2, 32000 * GOOD_MS);
}

static void make(void)
{
    good_icm_begin(SCENARIO);
    make_calls();

    good_run_fault(EVENT_FAULT, GOOD_ICMA, "crash", GOOD_FAULT);
    good_icm_becomes(GOOD_ICMB, MDS_STATE_ISOLATED_ENABLED, GOOD_FAULT + 510 * GOOD_MS);

    good_run_fault(EVENT_HEAL, GOOD_ICMA, "crash", GOOD_RETURN);
    good_run_event(EVENT_PROCESS_START, GOOD_ICMA, GOOD_RETURN + 50 * GOOD_MS);
    good_icm_becomes(GOOD_ICMB, MDS_STATE_PAIRED_ENABLED, GOOD_RETURN + 90 * GOOD_MS);
    good_icm_becomes(GOOD_ICMA, MDS_STATE_PAIRED_DISABLED, GOOD_RETURN + 100 * GOOD_MS);
    good_icm_recovers(GOOD_ICMA, GOOD_ICMB, 1, GOOD_RETURN + 200 * GOOD_MS);
    good_icm_recovers(GOOD_ICMB, GOOD_ICMA, 0, GOOD_RETURN + 200 * GOOD_MS);
    good_run_event(EVENT_LINK_UP, GOOD_FLEET, GOOD_END)->peer = GOOD_SUB1;
}

TEST(test_scenario_controller__a_good_run_passes)
{
    make();
    history_row_mark_copies(good_rows, good.rows_n);
    good_run_keeps_promises();
}

TEST(test_scenario_controller__a_side_that_takes_over_late_is_caught)
{
    make();
    good_run_find(EVENT_MDS_STATE, GOOD_ICMB, GOOD_FAULT)->at.us = GOOD_FAULT + 1100 * GOOD_MS;
    good_run_caught("CC-ALONE");
}

/* Side A fails in this way, and side B serves alone so much later. The mesh timeout is 2 s. */
static void make_slow(const char *how, int64_t alone_us)
{
    make();
    good_topology.timers.mesh_heartbeat = duration_ms(400);
    good_topology.timers.mesh_misses = 5;

    snprintf(good_run_find(EVENT_FAULT, GOOD_GUEST, GOOD_FAULT)->text, EVENT_TEXT_LEN, "%s", how);
    snprintf(good_run_find(EVENT_HEAL, GOOD_GUEST, GOOD_FAULT)->text, EVENT_TEXT_LEN, "%s", how);
    good_run_find(EVENT_MDS_STATE, GOOD_ICMB, GOOD_FAULT)->at.us = GOOD_FAULT + alone_us;
}

TEST(test_scenario_controller__side_b_waits_for_the_visible_network_only_if_side_a_is_silent)
{
    make_slow("hang", 2400 * GOOD_MS);
    good_run_finish();
    assert_int_equal(good_run_judged("CC-ALONE")->verdict, VERDICT_PASS);
    history_free(&good);

    make_slow("hang", 2600 * GOOD_MS);
    good_run_caught("CC-ALONE");

    make_slow("crash", 1100 * GOOD_MS);
    good_run_caught("CC-ALONE");
}

TEST(test_scenario_controller__a_side_that_never_serves_is_caught)
{
    make();
    good_run_find(EVENT_MDS_STATE, GOOD_ICMB, GOOD_FAULT)->value = MDS_STATE_ISOLATED_DISABLED;
    good_run_caught("CC-ALONE");
}

TEST(test_scenario_controller__a_pg_side_that_gives_up_is_caught)
{
    make();
    good_run_event(EVENT_PG_STANDBY, GOOD_PGA, GOOD_FAULT + 100 * GOOD_MS);
    good_run_caught("CC-PG");
}

TEST(test_scenario_controller__a_request_may_wait_longer_only_if_side_a_is_silent)
{
    make_slow("hang", 2400 * GOOD_MS);
    good_run_find(EVENT_ROUTED, GOOD_ICMA, GOOD_FAULT)->at.us += 2000 * GOOD_MS;
    good_run_finish();
    assert_int_equal(good_run_judged("CC-ROUTED")->verdict, VERDICT_PASS);
    history_free(&good);

    make_slow("hang", 2400 * GOOD_MS);
    good_run_find(EVENT_ROUTED, GOOD_ICMA, GOOD_FAULT)->at.us += 3100 * GOOD_MS;
    good_run_caught("CC-ROUTED");

    make_slow("crash", 510 * GOOD_MS);
    good_run_find(EVENT_ROUTED, GOOD_ICMA, GOOD_FAULT)->at.us += 2000 * GOOD_MS;
    good_run_caught("CC-ROUTED");
}

TEST(test_scenario_controller__a_request_without_an_answer_is_caught)
{
    make();
    good_run_find(EVENT_ROUTED, GOOD_ICMA, GOOD_FAULT)->at.us += 2000 * GOOD_MS;
    good_run_caught("CC-ROUTED");
}

TEST(test_scenario_controller__a_media_gap_is_caught)
{
    make();
    good_legs[0].gap_us = 800 * GOOD_MS;
    good_run_caught("CC-MEDIA");
}

TEST(test_scenario_controller__a_phone_that_moves_is_caught)
{
    make();
    good_run_registers(7, GOOD_SUB2, 2, GOOD_FAULT + 500 * GOOD_MS, 100);
    good_run_caught("CC-PHONES");
}

TEST(test_scenario_controller__a_logout_is_caught)
{
    make();
    struct event *e = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGA, GOOD_FAULT + 100 * GOOD_MS);
    e->value = 5003;
    e->value2 = 50003;
    good_run_caught("CC-AGENTS");
}

TEST(test_scenario_controller__a_cut_record_is_caught)
{
    make();
    good_rows[0].partial = true;
    good_run_caught("CC-WHOLE");
}

TEST(test_scenario_controller__a_side_that_returns_without_the_state_is_caught)
{
    make();
    good_run_find(EVENT_MDS_STATE, GOOD_ICMA, GOOD_RETURN)->value = MDS_STATE_ISOLATED_ENABLED;
    good_run_caught("CC-RETURN");
}

TEST(test_scenario_controller__only_a_stall_lets_a_side_that_returned_become_the_enabled_one)
{
    static const char *const id = "CC-RETURN";

    make();
    good_icm_pairs_anew(GOOD_RETURN + 3000 * GOOD_MS, 640 * GOOD_MS);
    good_icm_all_pass(&id, 1);

    make();
    good_icm_pairs_anew(GOOD_RETURN + 3000 * GOOD_MS, 100 * GOOD_MS);
    good_run_caught(id);
}

TEST(test_scenario_controller__a_record_that_one_database_lacks_is_caught)
{
    make();
    good_rows[1] = good_rows[--good.rows_n];
    good_run_caught("CC-LOGGERS");

    make();
    good_rows[1] = good_rows[--good.rows_n];
    good_run_caught("TCD-3");
}

TEST(test_scenario_controller__a_record_that_differs_is_caught)
{
    make();
    good_rows[1].talk_s++;
    good_run_caught("CC-LOGGERS");
}

TEST(test_scenario_controller__an_amended_record_is_caught)
{
    make();
    snprintf(good_rows[1].hash, sizeof good_rows[1].hash, "amended");
    good_run_caught("CC-UNCHANGED");
}

TEST(test_scenario_controller__a_lost_record_is_caught)
{
    make();
    good.rows_n -= 2;
    good_run_caught("CC-LEDGER");
}
