#include "tests/unit/cluster/judge/check/good_switch.h"
#include "tests/unit/unit.h"

#include <string.h>

#define SCENARIO "pg-side-fails"

TEST(test_scenario2__a_good_run_passes)
{
    good_switch_passes(SCENARIO);
}

TEST(test_scenario2__a_side_failure_that_is_detected_late_is_caught)
{
    good_switch_make(SCENARIO);
    good_run_find(EVENT_LINK_DOWN, GOOD_PGB, 0)->at.us = GOOD_FAULT + 1400 * GOOD_MS;
    good_run_caught("S2-NOTICED");
}

TEST(test_scenario2__a_side_failure_that_is_never_detected_is_caught)
{
    good_switch_make(SCENARIO);
    good_run_find(EVENT_LINK_DOWN, GOOD_PGB, 0)->kind = EVENT_LINK_UP;
    good_run_caught("S2-NOTICED");
}

TEST(test_scenario2__a_gateway_that_was_already_falling_back_does_not_count_as_moved)
{
    good_switch_make(SCENARIO);

    for (size_t i = 0; i < good.events_n; i++) {
        struct event *e = &good_events[i];
        if (e->device.v == GOOD_GATEWAY && e->kind == EVENT_REGISTERED) {
            e->peer = GOOD_SUB2;
        }
    }
    good_run_registers(GOOD_GATEWAY, GOOD_SUB1, 2, GOOD_FAULT + 400 * GOOD_MS, 50);

    good_run_finish();
    assert_int_equal(good_run_judged("S2-PHONES")->verdict, VERDICT_PASS);
    history_free(&good);
}

TEST(test_scenario2__a_side_that_is_active_too_early_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_too_few_monitors();
    good_run_caught("S2-PG-B");
}

TEST(test_scenario2__a_phone_that_moves_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_phone_moves();
    good_run_caught("S2-PHONES");
}

TEST(test_scenario2__a_media_gap_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_media_pauses();
    good_run_caught("S2-MEDIA");
}

TEST(test_scenario2__a_call_that_loses_its_callmanager_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_call_is_preserved();
    good_run_caught("S2-MEDIA");
}

TEST(test_scenario2__calls_that_are_hung_up_sooner_than_people_would_are_caught)
{
    good_switch_make(SCENARIO);
    good_topology.traffic.talk_mean = duration_ms(20000);
    good_topology.traffic.agent_calls_mps = 1000;
    for (uint32_t agent = 5005; agent <= 5007; agent++) {
        good_run_talk(agent, agent, GOOD_FAULT - 2000 * GOOD_MS, GOOD_TAKEN);
    }

    good_run_caught("S2-MEDIA");
}

TEST(test_scenario2__the_code_for_a_missed_call_excuses_only_an_agent_who_missed_one)
{
    for (int missed = 0; missed < 2; missed++) {
        good_switch_make(SCENARIO);
        good_run_routed(5001, GOOD_PGA, 0x101, 14900 * GOOD_MS);
        if (missed) {
            good_run_routed(5001, GOOD_PGB, 0x108, 28500 * GOOD_MS);
        }
        struct event *idle = good_run_find(EVENT_AGENT_STATE, GOOD_PGB, 29000 * GOOD_MS);
        idle->value2 = AGENT_STATE_NOT_READY;
        strcpy(idle->text, "32767");

        good_run_finish();
        assert_int_equal(good_run_judged("S2-AGENTS-KEPT")->verdict,
                         missed ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_scenario2__without_entered_data_its_check_is_inconclusive)
{
    good_switch_make(SCENARIO);
    good_legs[0].wrapup[0] = '\0';

    good_run_finish();
    assert_int_equal(good_run_judged("S2-DATA-LOST")->verdict, VERDICT_INCONCLUSIVE);
    history_free(&good);
}

TEST(test_scenario2__a_refused_feature_key_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_key_is_refused();
    good_run_caught("S2-FEATURES");
}

TEST(test_scenario2__a_record_that_comes_late_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_record_is_late();
    good_run_caught("S2-TCD-AT-FAULT");
}

TEST(test_scenario2__a_third_record_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_third_record();
    good_run_caught("S2-SECOND-ROW");
}

TEST(test_scenario2__an_amended_record_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_record_is_amended();
    good_run_caught("S2-UNCHANGED");
}

TEST(test_scenario2__wrapup_in_a_cut_record_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_data_is_kept();
    good_run_caught("S2-DATA-LOST");
}

TEST(test_scenario2__a_wrapup_that_outlives_the_switch_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_wrapup_is_kept();
    good_run_caught("S2-DATA-LOST");
}

TEST(test_scenario2__a_side_that_gets_no_routes_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_no_route();
    good_run_caught("S2-ROUTED-AGAIN");
}

TEST(test_scenario2__a_logout_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_logout();
    good_run_caught("S2-AGENTS-IN");
}

TEST(test_scenario2__a_ready_agent_who_becomes_not_ready_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_ready_becomes_not_ready();
    good_run_caught("S2-AGENTS-KEPT");
}

TEST(test_scenario2__a_not_ready_agent_who_becomes_ready_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_not_ready_becomes_ready();
    good_run_caught("S2-AGENTS-KEPT");
}

TEST(test_scenario2__a_call_routed_to_a_not_ready_agent_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_call_for_not_ready_agent();
    good_run_caught("S2-AGENTS-KEPT");
}

TEST(test_scenario2__without_not_ready_agents_the_agent_check_is_inconclusive)
{
    good_switch_make(SCENARIO);
    good_switch_all_agents_ready();
    good_run_finish();
    assert_int_equal(good_run_judged("S2-AGENTS-KEPT")->verdict, VERDICT_INCONCLUSIVE);
    history_free(&good);
}

TEST(test_scenario2__a_wrong_agent_state_after_the_call_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_wrong_after_call();
    good_run_caught("S2-AGENTS-KEPT");
}

/* The agent asks either before the fault or after the switch. */
TEST(test_scenario2__not_ready_requested_during_a_call_must_apply_after_it)
{
    const int64_t asked[] = {GOOD_FAULT - 500 * GOOD_MS, GOOD_TAKEN + 500 * GOOD_MS};
    for (size_t i = 0; i < 2; i++) {
        good_switch_make(SCENARIO);
        good_switch_requests_not_ready(asked[i], true);
        good_run_finish();
        assert_int_equal(good_run_judged("S2-AGENTS-KEPT")->verdict, VERDICT_PASS);
        history_free(&good);

        good_switch_make(SCENARIO);
        good_switch_requests_not_ready(asked[i], false);
        good_run_caught("S2-AGENTS-KEPT");
    }
}

TEST(test_scenario2__a_side_that_returns_without_the_state_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_no_state();
    good_run_caught("S2-STANDBY");
}

TEST(test_scenario2__a_side_that_returns_and_takes_over_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_fails_back();
    good_run_caught("S2-STANDBY");
}

TEST(test_scenario2__a_pg_that_fails_back_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_fails_back();
    good_run_caught("S2-PG-STAYS");
}

TEST(test_scenario2__a_lost_record_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_record_is_lost();
    good_run_caught("S2-LEDGER");
}

TEST(test_scenario2__a_side_that_returns_without_a_provider_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_no_provider();
    good_run_caught("S2-STANDBY");
}

TEST(test_scenario2__a_logout_by_the_shutdown_is_not_blamed_on_the_fault)
{
    good_switch_make(SCENARIO);
    good_run_event(EVENT_PROCESS_STOP, GOOD_FLEET, GOOD_END);
    struct event *logout = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGB, GOOD_END + 5000 * GOOD_MS);
    logout->value = 5001;
    logout->value2 = LOGOUT_PHONE_LOST;
    good_run_finish();

    assert_int_equal(good_run_judged("S2-AGENTS-IN")->verdict, VERDICT_PASS);
    history_free(&good);
}
