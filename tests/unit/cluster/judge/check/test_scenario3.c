#include "tests/unit/cluster/judge/check/spoil.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

static void make(void)
{
    good_run_make();
    good_scenario = "callmanager-fails";
}

TEST(test_scenario3__an_idle_phone_on_the_wrong_node_is_caught)
{
    make();
    spoil_an_idle_phone_on_the_wrong_node();
    good_run_caught("S3-PHONES");
}

TEST(test_scenario3__a_slow_gateway_is_caught)
{
    make();
    spoil_a_slow_gateway();
    good_run_caught("S3-GATEWAYS");
}

TEST(test_scenario3__a_lost_phone_is_caught)
{
    make();
    spoil_a_lost_phone();
    good_run_caught("S3-NONE-LOST");
}

TEST(test_scenario3__a_phone_that_leaves_its_call_is_caught)
{
    make();
    spoil_a_phone_that_leaves_its_call();
    good_run_caught("S3-IN-CALL");
}

TEST(test_scenario3__a_media_gap_is_caught)
{
    make();
    spoil_a_media_gap();
    good_run_caught("S3-MEDIA");
}

TEST(test_scenario3__a_feature_that_works_on_a_preserved_call_is_caught)
{
    make();
    spoil_a_feature_that_worked();
    good_run_caught("S3-FEATURES");
}

TEST(test_scenario3__a_phone_that_does_not_rehome_after_its_call_is_caught)
{
    make();
    spoil_a_phone_that_does_not_follow_after_its_call();
    good_run_caught("S3-AFTER-HANGUP");
}

TEST(test_scenario3__a_call_in_setup_that_survives_the_fault_is_caught)
{
    make();
    spoil_a_call_in_setup_that_lives_on();
    good_run_caught("S3-SETUP");
}

TEST(test_scenario3__a_record_that_comes_late_is_caught)
{
    make();
    spoil_a_record_that_comes_late();
    good_run_caught("S3-TCD-AT-FAULT");
}

TEST(test_scenario3__a_cut_record_with_the_full_talk_time_is_caught)
{
    make();
    spoil_a_record_that_knows_the_whole_call();
    good_run_caught("S3-TCD-AT-FAULT");
}

TEST(test_scenario3__wrapup_in_a_cut_record_is_caught)
{
    make();
    spoil_wrapup_in_a_cut_record();
    good_run_caught("S3-WRAPUP");
}

TEST(test_scenario3__an_amended_record_is_caught)
{
    make();
    spoil_an_amended_record();
    good_run_caught("S3-UNCHANGED");
}

TEST(test_scenario3__a_linked_second_record_is_caught)
{
    make();
    spoil_a_linked_second_record();
    good_run_caught("S3-SECOND-ROW");
}

TEST(test_scenario3__a_side_that_is_active_too_early_is_caught)
{
    make();
    spoil_a_side_that_is_active_too_early();
    good_run_caught("S3-PG");
}

TEST(test_scenario3__calls_that_are_not_routed_are_caught)
{
    make();
    spoil_calls_that_are_not_routed();
    good_run_caught("S3-ROUTED");
}

TEST(test_scenario3__an_agent_who_stays_logged_in_is_caught)
{
    make();
    spoil_an_agent_who_stays_logged_in();
    good_run_caught("S3-AGENTS-OUT");
}

/* The phone changed its owner just before the fault, and learns of it only afterwards. The check
 * passes if its agent was logged out for that change, and fails if the agent was never logged
 * out. */
TEST(test_scenario3__a_logout_for_a_fallback_just_before_the_fault_counts)
{
    for (unsigned out = 0; out < 2; out++) {
        make();
        spoil_an_agent_who_stays_logged_in();

        struct event *home =
            good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB2, GOOD_FAULT - 20 * GOOD_MS);
        home->device.v = 1;
        home->peer = GOOD_SUB2;
        home->epoch = 2;
        if (out == 1) {
            struct event *e =
                good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGA, GOOD_FAULT - 15 * GOOD_MS);
            e->value = 5001;
            e->value2 = LOGOUT_PHONE_LOST;
            good_run_agents(GOOD_PGA, AGENT_STATE_NOT_READY, 5001, 5001, GOOD_FAULT - 10 * GOOD_MS);
        }

        good_run_finish();
        assert_int_equal(good_run_judged("S3-AGENTS-OUT")->verdict,
                         out == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_scenario3__an_agent_who_cannot_log_in_again_is_caught)
{
    make();
    spoil_an_agent_who_cannot_come_back();
    good_run_caught("S3-AGENTS-BACK");
}

TEST(test_scenario3__an_idle_phone_that_does_not_fall_back_is_caught)
{
    make();
    spoil_an_idle_phone_that_stays_away();
    good_run_caught("S3-HOME-IDLE");
}

TEST(test_scenario3__a_busy_phone_that_does_not_fall_back_is_caught)
{
    make();
    spoil_a_busy_phone_that_stays_away();
    good_run_caught("S3-HOME-BUSY");
}

TEST(test_scenario3__a_gateway_that_falls_back_during_a_call_is_caught)
{
    make();
    spoil_a_gateway_that_falls_back_during_a_call();
    good_run_caught("S3-HOME-GATEWAYS");
}

TEST(test_scenario3__two_gateways_that_drain_at_once_are_caught)
{
    make();
    spoil_two_gateways_that_drain_at_once();
    good_run_caught("S3-HOME-GATEWAYS");
}

TEST(test_scenario3__a_gateway_that_falls_back_without_draining_is_caught)
{
    make();
    spoil_a_gateway_that_does_not_drain();
    good_run_caught("S3-HOME-GATEWAYS");
}

TEST(test_scenario3__a_pg_that_fails_back_is_caught)
{
    make();
    spoil_a_pg_that_fails_back();
    good_run_caught("S3-PG-STAYS");
}

TEST(test_scenario3__a_node_with_a_different_registry_hash_is_caught)
{
    make();
    spoil_a_node_with_another_registry();
    good_run_caught("S3-SAME-HASH");
}

TEST(test_scenario3__a_lost_acknowledgement_is_caught)
{
    make();
    spoil_a_lost_acknowledgement();
    good_run_caught("S3-ACKNOWLEDGED");
}

TEST(test_scenario3__a_lost_record_is_caught)
{
    make();
    spoil_a_lost_record();
    good_run_caught("S3-LEDGER");
}

/* A run in which side A's CTI Manager is on a node that survives, so the PG does not switch. */
static void make_split(void)
{
    make();
    good_topology.procs[GOOD_PGA.v - 1].ctimanager_node = GOOD_PUB;

    for (size_t i = 0; i < good.events_n; i++) {
        struct event *e = &good_events[i];
        bool of_switch = e->kind == EVENT_PROVIDER_DOWN ||
                         ((e->kind == EVENT_PG_ACTIVE || e->kind == EVENT_PROVIDER_UP) &&
                          proc_id_eq(e->proc, GOOD_PGB)) ||
                         (e->kind == EVENT_PG_GRANTED && proc_id_eq(e->peer, GOOD_PGB));
        if (of_switch) {
            e->kind = EVENT_LINK_UP;
        }
        if (e->kind == EVENT_ROUTE_REQUESTED || e->kind == EVENT_AGENT_LOGOUT ||
            e->kind == EVENT_AGENT_STATE) {
            e->proc = GOOD_PGA;
        }
        if (e->kind == EVENT_PROVIDER_UP && proc_id_eq(e->proc, GOOD_PGA)) {
            e->peer = GOOD_PUB;
        }
    }
}

TEST(test_scenario3__a_good_run_passes)
{
    static const char *const ids[] = {"S3-PHONES",    "S3-GATEWAYS",   "S3-PG",
                                      "S3-ROUTED",    "S3-AGENTS-OUT", "S3-TCD-AT-FAULT",
                                      "S3-SECOND-ROW"};
    void (*const makes[])(void) = {make, make_split};
    for (size_t m = 0; m < 2; m++) {
        makes[m]();
        good_run_finish();
        for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
            const struct check_result *r = good_run_judged(ids[i]);
            if (r->verdict != VERDICT_PASS) {
                fail_msg("%s: %s", ids[i], r->observed);
            }
        }
        history_free(&good);
    }
}

TEST(test_scenario3__a_pg_that_switches_without_cause_is_caught)
{
    make_split();
    good_run_event(EVENT_PG_ACTIVE, GOOD_PGB, GOOD_FAULT + 2000 * GOOD_MS)->value = 2;
    good_run_caught("S3-PG");
}

TEST(test_scenario3__a_pg_that_loses_its_provider_without_cause_is_caught)
{
    make_split();
    good_run_event(EVENT_PROVIDER_DOWN, GOOD_PGA, GOOD_FAULT + 100 * GOOD_MS)->peer = GOOD_PUB;
    good_run_caught("S3-PG");
}

TEST(test_scenario3__a_second_record_without_a_switch_is_caught)
{
    make_split();

    struct history_row *row = &good_rows[good.rows_n++];
    *row = good_rows[GOOD_ROW_KEPT];
    row->key |= 1;
    row->partial = false;
    row->router_key = 0;
    row->at_us = 28500 * GOOD_MS;

    good_run_caught("S3-SECOND-ROW");
}

/* Phone 7 was registered with the surviving subscriber, and yet its agent is logged out. */
static void spoil_a_phone_of_another_subscriber(void)
{
    make();
    for (size_t i = 0; i < good.events_n; i++) {
        struct event *e = &good_events[i];
        if (e->kind == EVENT_REGISTERED && e->device.v == 7 && e->epoch == 1) {
            e->peer = GOOD_SUB2;
        }
    }
}

TEST(test_scenario3__an_agent_of_another_subscriber_who_is_logged_out_is_caught)
{
    spoil_a_phone_of_another_subscriber();
    good_run_caught("S3-AGENTS-OTHERS");
}

/* A logout is allowed if the phone falls back to its home node at that moment, but not if the phone
 * registers again because it lost its node. */
TEST(test_scenario3__an_agent_whose_phone_falls_back_at_the_fault_may_be_logged_out)
{
    for (unsigned lost = 0; lost < 2; lost++) {
        spoil_a_phone_of_another_subscriber();

        if (lost == 1) {
            struct event *e = good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, GOOD_FAULT + 50);
            e->device.v = 7;
            e->peer = GOOD_SUB2;
        }
        struct event *home =
            good_run_event(EVENT_REGISTERED, GOOD_FLEET, GOOD_FAULT + GOOD_MS / 10);
        home->device.v = 7;
        home->peer = GOOD_SUB1;
        home->epoch = 2;

        good_run_finish();
        const struct check_result *r = good_run_judged("S3-AGENTS-OTHERS");
        assert_int_equal(r->verdict, lost == 1 ? VERDICT_FAIL : VERDICT_INCONCLUSIVE);
        assert_int_equal(cases_excused(&r->cases), 1 - lost);
        history_free(&good);
    }
}
