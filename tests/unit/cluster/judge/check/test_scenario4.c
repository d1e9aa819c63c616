#include "tests/unit/cluster/judge/check/good_switch.h"
#include "tests/unit/unit.h"

#define SCENARIO "ctimanager-fails"

TEST(test_scenario4__a_good_run_passes)
{
    good_switch_passes(SCENARIO);
}

TEST(test_scenario4__a_side_that_turns_to_another_cti_manager_is_caught)
{
    good_switch_make(SCENARIO);
    good_run_event(EVENT_PROVIDER_UP, GOOD_PGA, GOOD_FAULT + 1000 * GOOD_MS)->peer = GOOD_SUB2;
    good_run_caught("S4-PG-A");
}

TEST(test_scenario4__a_side_that_is_active_too_early_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_too_few_monitors();
    good_run_caught("S4-PG-B");
}

TEST(test_scenario4__a_phone_that_moves_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_phone_moves();
    good_run_caught("S4-PHONES");
}

TEST(test_scenario4__a_media_gap_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_media_pauses();
    good_run_caught("S4-MEDIA");
}

TEST(test_scenario4__a_call_that_loses_its_callmanager_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_call_is_preserved();
    good_run_caught("S4-MEDIA");
}

TEST(test_scenario4__a_refused_feature_key_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_key_is_refused();
    good_run_caught("S4-FEATURES");
}

TEST(test_scenario4__a_record_that_comes_late_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_record_is_late();
    good_run_caught("S4-TCD-AT-FAULT");
}

TEST(test_scenario4__a_third_record_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_third_record();
    good_run_caught("S4-SECOND-ROW");
}

TEST(test_scenario4__an_amended_record_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_record_is_amended();
    good_run_caught("S4-UNCHANGED");
}

TEST(test_scenario4__wrapup_in_a_cut_record_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_data_is_kept();
    good_run_caught("S4-DATA-LOST");
}

TEST(test_scenario4__a_wrapup_that_outlives_the_switch_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_wrapup_is_kept();
    good_run_caught("S4-DATA-LOST");
}

TEST(test_scenario4__a_side_that_gets_no_routes_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_no_route();
    good_run_caught("S4-ROUTED-AGAIN");
}

TEST(test_scenario4__a_logout_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_logout();
    good_run_caught("S4-AGENTS-IN");
}

TEST(test_scenario4__a_ready_agent_who_becomes_not_ready_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_ready_becomes_not_ready();
    good_run_caught("S4-AGENTS-KEPT");
}

TEST(test_scenario4__a_not_ready_agent_who_becomes_ready_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_not_ready_becomes_ready();
    good_run_caught("S4-AGENTS-KEPT");
}

TEST(test_scenario4__a_call_routed_to_a_not_ready_agent_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_call_for_not_ready_agent();
    good_run_caught("S4-AGENTS-KEPT");
}

TEST(test_scenario4__a_wrong_agent_state_after_the_call_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_wrong_after_call();
    good_run_caught("S4-AGENTS-KEPT");
}

TEST(test_scenario4__a_side_that_returns_without_the_state_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_no_state();
    good_run_caught("S4-STANDBY");
}

TEST(test_scenario4__a_side_that_returns_and_takes_over_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_fails_back();
    good_run_caught("S4-STANDBY");
}

TEST(test_scenario4__a_pg_that_fails_back_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_fails_back();
    good_run_caught("S4-PG-STAYS");
}

TEST(test_scenario4__a_lost_record_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_record_is_lost();
    good_run_caught("S4-LEDGER");
}

TEST(test_scenario4__a_side_that_returns_without_a_provider_is_caught)
{
    good_switch_make(SCENARIO);
    good_switch_no_provider();
    good_run_caught("S4-STANDBY");
}
