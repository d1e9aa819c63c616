#include "node/base/raft_timers.h"
#include "tests/unit/cluster/judge/check/spoil.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <string.h>

TEST(test_scenario1__an_idle_phone_on_the_wrong_node_is_caught)
{
    good_run_make();
    spoil_an_idle_phone_on_the_wrong_node();
    good_run_caught("S1-PHONES");
}

TEST(test_scenario1__a_slow_gateway_is_caught)
{
    good_run_make();
    spoil_a_slow_gateway();
    good_run_caught("S1-GATEWAYS");
}

TEST(test_scenario1__longer_elections_excuse_only_the_time_that_they_can_take)
{
    for (int in_time = 0; in_time < 2; in_time++) {
        const struct duration election = duration_ms(in_time ? 300 : 200);
        const enum verdict expected = in_time ? VERDICT_PASS : VERDICT_FAIL;
        good_run_make();
        spoil_a_slow_gateway();
        spoil_a_record_that_comes_late();
        raft_timers_set(&good_topology.timers, election, election);

        good_run_finish();
        assert_int_equal(good_run_judged("S1-GATEWAYS")->verdict, expected);
        assert_int_equal(good_run_judged("S1-TCD-AT-FAULT")->verdict, expected);
        history_free(&good);
    }
}

/* A power cut closes no connection, so a gateway must miss its keepalives first. */
TEST(test_scenario1__after_a_power_cut_a_gateway_has_the_bound_of_the_phones)
{
    for (int in_time = 0; in_time < 2; in_time++) {
        good_run_make();
        spoil_a_slow_gateway();
        struct event *fault = good_run_find(EVENT_FAULT, (struct proc_id){0}, GOOD_FAULT);
        strcpy(fault->text, "power");
        fault->value2 = FAULT_POWER;
        good_topology.timers.home_bound = duration_ms(in_time ? 10000 : 3000);

        good_run_finish();
        assert_int_equal(good_run_judged("S1-GATEWAYS")->verdict,
                         in_time ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_scenario1__a_lost_phone_is_caught)
{
    good_run_make();
    spoil_a_lost_phone();
    good_run_caught("S1-NONE-LOST");
}

TEST(test_scenario1__a_registration_with_the_publisher_is_caught)
{
    good_run_make();
    spoil_a_registration_with_the_publisher();
    good_run_caught("S1-PUBLISHER");
}

TEST(test_scenario1__a_phone_that_leaves_its_call_is_caught)
{
    good_run_make();
    spoil_a_phone_that_leaves_its_call();
    good_run_caught("S1-IN-CALL");
}

TEST(test_scenario1__a_media_gap_is_caught)
{
    good_run_make();
    spoil_a_media_gap();
    good_run_caught("S1-MEDIA");
}

TEST(test_scenario1__a_feature_that_works_on_a_preserved_call_is_caught)
{
    good_run_make();
    spoil_a_feature_that_worked();
    good_run_caught("S1-FEATURES");
}

TEST(test_scenario1__a_phone_that_does_not_rehome_after_its_call_is_caught)
{
    good_run_make();
    spoil_a_phone_that_does_not_follow_after_its_call();
    good_run_caught("S1-AFTER-HANGUP");
}

TEST(test_scenario1__a_call_in_setup_that_survives_the_fault_is_caught)
{
    good_run_make();
    spoil_a_call_in_setup_that_lives_on();
    good_run_caught("S1-SETUP");
}

static enum verdict verdict_of(const char *id)
{
    good_run_finish();
    const enum verdict verdict = good_run_judged(id)->verdict;
    history_free(&good);
    return verdict;
}

static struct event *leg_event(enum event_kind kind, const struct history_leg *leg, int64_t at)
{
    struct event *e = good_run_event(kind, GOOD_FLEET, at);
    e->device = leg->device;
    e->call = leg->call;
    return e;
}

/* Returns the agent's leg; the gateway's follows it. */
static struct history_leg *talk_that_ends_at_the_fault(uint32_t agent, int64_t talked_ms)
{
    const int64_t begin = GOOD_FAULT - (talked_ms + 900) * GOOD_MS;
    return good_run_talk(agent, 0x200 + agent, begin, GOOD_FAULT + 10 * GOOD_MS);
}

TEST(test_scenario1__an_answered_leg_that_calls_itself_dropped_in_setup_is_caught)
{
    for (int gateway = 0; gateway < 2; gateway++) {
        good_run_make();
        talk_that_ends_at_the_fault(5007, 3000)[gateway].reason = REASON_DROPPED_IN_SETUP;
        good_run_caught("S1-SETUP");
    }
}

TEST(test_scenario1__a_phone_in_a_consultation_may_drop_its_answered_leg)
{
    good_run_make();
    talk_that_ends_at_the_fault(5007, 3000)->reason = REASON_DROPPED_IN_SETUP;
    struct history_leg *consult = talk_that_ends_at_the_fault(5007, 500);
    consult->call.v++;
    consult->reason = REASON_DROPPED_IN_SETUP;
    good.legs_n--;

    assert_int_equal(verdict_of("S1-SETUP"), VERDICT_PASS);
}

TEST(test_scenario1__a_transferred_caller_may_drop_only_until_it_is_connected_again)
{
    for (int connected = 0; connected < 2; connected++) {
        good_run_make();
        struct history_leg *agent = talk_that_ends_at_the_fault(5007, 3000);
        agent->end_us = GOOD_FAULT - 900 * GOOD_MS;
        leg_event(EVENT_CALL_END, agent, agent->end_us)->reason = REASON_TRANSFERRED;
        agent[1].reason = REASON_DROPPED_IN_SETUP;
        if (connected) {
            leg_event(EVENT_CALL_STATE, &agent[1], GOOD_FAULT - GOOD_MS)->value = LEG_CONNECTED;
        }

        assert_int_equal(verdict_of("S1-SETUP"), connected ? VERDICT_FAIL : VERDICT_PASS);
    }
}

/* People talk for 2.5 s at least. An operator may hang up sooner, but hardly in three calls. */
TEST(test_scenario1__calls_that_are_hung_up_sooner_than_people_would_are_caught)
{
    static const struct {
        uint32_t calls, traffic_mps;
        int64_t talked_ms;
        enum verdict verdict;
    } cases[] = {{3, 1000, 2000, VERDICT_FAIL},
                 {3, 1000, 2500, VERDICT_PASS},
                 {2, 1000, 2000, VERDICT_PASS},
                 {3, 0, 2000, VERDICT_PASS}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        good_run_make();
        good_topology.traffic.talk_mean = duration_ms(5000);
        good_topology.traffic.agent_calls_mps = cases[i].traffic_mps;
        for (uint32_t k = 0; k < cases[i].calls; k++) {
            talk_that_ends_at_the_fault(5007 + k, cases[i].talked_ms);
        }

        assert_int_equal(verdict_of("S1-MEDIA"), cases[i].verdict);
    }
}

TEST(test_scenario1__only_a_fickle_caller_who_hangs_up_may_end_a_call_early)
{
    static const struct {
        uint32_t fickle_percent;
        bool caller_first;
        enum reason reason;
        enum verdict verdict;
    } cases[] = {{20, true, REASON_HUNG_UP, VERDICT_PASS},
                 {20, false, REASON_HUNG_UP, VERDICT_FAIL},
                 {20, true, REASON_TIMEOUT, VERDICT_FAIL},
                 {0, true, REASON_HUNG_UP, VERDICT_FAIL}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        good_run_make();
        good_topology.traffic.talk_mean = duration_ms(5000);
        good_topology.traffic.agent_calls_mps = 1000;
        good_topology.traffic.fickle_percent = cases[i].fickle_percent;
        for (uint32_t k = 0; k < 3; k++) {
            struct history_leg *agent = talk_that_ends_at_the_fault(5007 + k, 2000);
            struct history_leg *last = cases[i].caller_first ? agent : &agent[1];
            last->end_us += GOOD_MS;
            agent[1].reason = cases[i].reason;
        }

        assert_int_equal(verdict_of("S1-MEDIA"), cases[i].verdict);
    }
}

TEST(test_scenario1__a_preserved_leg_that_stops_its_media_is_caught_without_a_gap)
{
    for (int early = 0; early < 2; early++) {
        good_run_make();
        const struct history_leg *kept = &good_legs[GOOD_LEG_KEPT];
        leg_event(EVENT_MEDIA_BEGIN, kept, kept->answer_us);
        leg_event(EVENT_MEDIA_END, kept, early ? GOOD_FAULT + 6 * GOOD_MS : kept->end_us);

        assert_int_equal(verdict_of("S1-MEDIA"), early ? VERDICT_FAIL : VERDICT_PASS);
    }
}

TEST(test_scenario1__a_phone_that_registers_in_a_call_is_caught_if_it_denies_the_preservation)
{
    good_run_make();
    good_legs[GOOD_LEG_KEPT].preserved = false;
    spoil_a_phone_that_leaves_its_call();
    good_run_caught("S1-IN-CALL");
}

TEST(test_scenario1__a_button_that_a_preserved_call_ignores_is_caught)
{
    for (int ignored = 0; ignored < 2; ignored++) {
        good_run_make();
        const struct event *refusal = good_run_find(EVENT_KEY_REFUSED, GOOD_FLEET, GOOD_FAULT);
        const int64_t at = refusal->at.us + (ignored ? GOOD_MS : -1);
        leg_event(EVENT_KEY_PRESSED, &good_legs[GOOD_LEG_KEPT], at)->value = KEY_HOLD;

        assert_int_equal(verdict_of("S1-FEATURES"), ignored ? VERDICT_FAIL : VERDICT_PASS);
    }
}

TEST(test_scenario1__a_phone_that_goes_home_in_a_call_is_caught)
{
    good_run_make();
    good_run_registers(6, GOOD_SUB1, 3, 40000 * GOOD_MS, 80);
    good_run_caught("S1-HOME-BUSY");
}

TEST(test_scenario1__a_route_to_a_phone_that_never_rings_does_not_count)
{
    good_run_make();
    for (struct history_leg *leg = good_legs; leg < good_legs + good.legs_n; leg++) {
        if (leg->call.v == 0x104 && leg->incoming) {
            leg->call.v = 0x204;
        } else if (leg->call.v == 0x104) {
            leg->answer_us = 0;
        }
    }

    good_run_caught("S1-ROUTED-AGAIN");
}

TEST(test_scenario1__a_cut_record_that_says_handled_is_caught)
{
    good_run_make();
    good_rows[GOOD_ROW_KEPT].disposition = 13;
    good_run_caught("S1-TCD-AT-FAULT");
}

TEST(test_scenario1__a_cut_record_of_a_routed_call_without_its_key_is_caught)
{
    good_run_make();
    good_rows[GOOD_ROW_KEPT].router_key = 0;
    good_run_caught("S1-TCD-AT-FAULT");
}

TEST(test_scenario1__without_a_late_wrapup_its_check_is_inconclusive)
{
    good_run_make();
    good_legs[GOOD_LEG_KEPT].wrapup[0] = '\0';
    assert_int_equal(verdict_of("S1-WRAPUP"), VERDICT_INCONCLUSIVE);
}

TEST(test_scenario1__late_wrapup_in_the_record_of_a_later_call_is_caught)
{
    for (int entered_again = 0; entered_again < 2; entered_again++) {
        good_run_make();
        struct history_leg *next = good_run_talk(5001, 0x107, 50000 * GOOD_MS, 55000 * GOOD_MS);
        strcpy(next->wrapup, entered_again ? "sale" : "complaint");
        strcpy(good_run_row(next, 7, 56000 * GOOD_MS)->wrapup, "sale");

        assert_int_equal(verdict_of("S1-WRAPUP"), entered_again ? VERDICT_PASS : VERDICT_FAIL);
    }
}

TEST(test_scenario1__a_record_that_comes_late_is_caught)
{
    good_run_make();
    spoil_a_record_that_comes_late();
    good_run_caught("S1-TCD-AT-FAULT");
}

TEST(test_scenario1__a_cut_record_with_the_full_talk_time_is_caught)
{
    good_run_make();
    spoil_a_record_that_knows_the_whole_call();
    good_run_caught("S1-TCD-AT-FAULT");
}

TEST(test_scenario1__wrapup_in_a_cut_record_is_caught)
{
    good_run_make();
    spoil_wrapup_in_a_cut_record();
    good_run_caught("S1-WRAPUP");
}

TEST(test_scenario1__an_amended_record_is_caught)
{
    good_run_make();
    spoil_an_amended_record();
    good_run_caught("S1-UNCHANGED");
}

TEST(test_scenario1__a_linked_second_record_is_caught)
{
    good_run_make();
    spoil_a_linked_second_record();
    good_run_caught("S1-SECOND-ROW");
}

TEST(test_scenario1__a_side_that_turns_to_the_other_cti_manager_is_caught)
{
    good_run_make();
    spoil_a_side_that_turns_to_the_other_cti_manager();
    good_run_caught("S1-PG-A");
}

TEST(test_scenario1__a_side_that_is_active_too_early_is_caught)
{
    good_run_make();
    spoil_a_side_that_is_active_too_early();
    good_run_caught("S1-PG-B");
}

TEST(test_scenario1__calls_that_are_not_routed_are_caught)
{
    good_run_make();
    spoil_calls_that_are_not_routed();
    good_run_caught("S1-ROUTED-AGAIN");
}

TEST(test_scenario1__calls_that_another_side_routes_do_not_count)
{
    good_run_make();
    for (struct event *e = good_events; e < good_events + good.events_n; e++) {
        if (e->kind == EVENT_ROUTED) {
            e->peer = GOOD_PGA;
        }
    }

    good_run_caught("S1-ROUTED-AGAIN");
}

TEST(test_scenario1__an_agent_who_stays_logged_in_is_caught)
{
    good_run_make();
    spoil_an_agent_who_stays_logged_in();
    good_run_caught("S1-AGENTS-OUT");
}

TEST(test_scenario1__an_agent_who_cannot_log_in_again_is_caught)
{
    good_run_make();
    spoil_an_agent_who_cannot_come_back();
    good_run_caught("S1-AGENTS-BACK");
}

TEST(test_scenario1__an_agent_who_wants_calls_and_never_becomes_ready_is_caught)
{
    enum { STUCK, ON_A_BREAK, READY, CASES };
    for (int which = 0; which < CASES; which++) {
        good_run_make();
        struct event *intent = good_run_event(EVENT_AGENT_INTENT, GOOD_FLEET, 0);
        intent->device.v = 2;
        intent->value = 5002;
        intent->value2 = which != ON_A_BREAK;

        struct event *shown = good_run_event(EVENT_DESKTOP_STATE, GOOD_FLEET, GOOD_RETURN);
        shown->device.v = 2;
        shown->value = 5002;
        shown->value2 = which == READY ? AGENT_STATE_READY : AGENT_STATE_NOT_READY;

        assert_int_equal(verdict_of("S1-AGENTS-BACK"),
                         which == STUCK ? VERDICT_FAIL : VERDICT_PASS);
    }
}

TEST(test_scenario1__an_idle_phone_that_does_not_fall_back_is_caught)
{
    good_run_make();
    spoil_an_idle_phone_that_stays_away();
    good_run_caught("S1-HOME-IDLE");
}

TEST(test_scenario1__a_busy_phone_that_does_not_fall_back_is_caught)
{
    good_run_make();
    spoil_a_busy_phone_that_stays_away();
    good_run_caught("S1-HOME-BUSY");
}

/* The recording ends before the deadline for going home. Phones that are home by then count; if
 * most are still away, the verdict is inconclusive. */
TEST(test_scenario1__phones_that_are_home_before_the_recording_ends_are_counted)
{
    for (unsigned away = 0; away < 2; away++) {
        int64_t end = GOOD_RETURN + (away == 0 ? 8000 : 3260) * GOOD_MS;
        good_run_make();

        for (size_t i = 0; i < good.events_n; i++) {
            if (good_events[i].at.us > end) {
                good_events[i--] = good_events[--good.events_n];
            }
        }

        good_run_finish();
        enum verdict known = away == 0 ? VERDICT_PASS : VERDICT_INCONCLUSIVE;
        assert_int_equal(good_run_judged("S1-HOME-IDLE")->verdict, known);
        assert_int_equal(good_run_judged("S1-HOME-BUSY")->verdict, known);
        history_free(&good);
    }
}

/* The recording ends when one agent has logged in again, and nine still have time to. */
TEST(test_scenario1__one_of_ten_agents_logged_in_again_is_inconclusive)
{
    good_run_make();

    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].at.us > GOOD_FAULT + 3500 * GOOD_MS ||
            (good_events[i].kind == EVENT_AGENT_STATE && good_events[i].value > 5002 &&
             good_events[i].at.us > GOOD_FAULT)) {
            good_events[i--] = good_events[--good.events_n];
        }
    }

    good_run_finish();
    assert_int_equal(good_run_judged("S1-AGENTS-BACK")->verdict, VERDICT_INCONCLUSIVE);
    history_free(&good);
}

TEST(test_scenario1__a_gateway_that_falls_back_during_a_call_is_caught)
{
    good_run_make();
    spoil_a_gateway_that_falls_back_during_a_call();
    good_run_caught("S1-HOME-GATEWAYS");
}

/* The gateway goes home in stages, and began to drain for the first stage before its own node was
 * back. */
TEST(test_scenario1__a_gateway_may_start_to_drain_before_the_node_returns)
{
    for (unsigned stayed = 0; stayed < 2; stayed++) { /* 1: it abandons the fall-back */
        good_run_make();

        struct event *drain = good_run_find(EVENT_DRAIN, GOOD_FLEET, GOOD_RETURN);
        assert_non_null(drain);
        drain->at.us = GOOD_RETURN - 1000 * GOOD_MS;
        struct device_id gateway = drain->device;
        if (stayed == 1) {
            good_run_event(EVENT_FALLBACK_ENDED, GOOD_FLEET, GOOD_RETURN)->device = gateway;
        }

        good_run_finish();
        assert_int_equal(good_run_judged("S1-HOME-GATEWAYS")->verdict,
                         stayed == 1 ? VERDICT_FAIL : VERDICT_PASS);
        history_free(&good);
    }
}

TEST(test_scenario1__two_gateways_that_drain_at_once_are_caught)
{
    good_run_make();
    spoil_two_gateways_that_drain_at_once();
    good_run_caught("S1-HOME-GATEWAYS");
}

TEST(test_scenario1__an_owner_that_a_node_replays_ends_no_drain)
{
    good_run_make();
    spoil_two_gateways_that_drain_at_once();

    const size_t n = good.events_n;
    for (const struct event *drain = good_events; drain < good_events + n; drain++) {
        if (drain->kind == EVENT_DRAIN) {
            struct event *e = good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB1, drain->at.us + 1);
            e->device = drain->device;
            e->peer = GOOD_SUB1;
            e->epoch = 1;
        }
    }
    good_run_caught("S1-HOME-GATEWAYS");
}

TEST(test_scenario1__a_gateway_that_falls_back_without_draining_is_caught)
{
    good_run_make();
    spoil_a_gateway_that_does_not_drain();
    good_run_caught("S1-HOME-GATEWAYS");
}

TEST(test_scenario1__a_pg_that_fails_back_is_caught)
{
    good_run_make();
    spoil_a_pg_that_fails_back();
    good_run_caught("S1-PG-STAYS");
}

TEST(test_scenario1__a_node_with_a_different_registry_hash_is_caught)
{
    good_run_make();
    spoil_a_node_with_another_registry();
    good_run_caught("S1-SAME-HASH");
}

TEST(test_scenario1__a_lost_acknowledgement_is_caught)
{
    good_run_make();
    spoil_a_lost_acknowledgement();
    good_run_caught("S1-ACKNOWLEDGED");
}

TEST(test_scenario1__a_lost_record_is_caught)
{
    good_run_make();
    spoil_a_lost_record();
    good_run_caught("S1-LEDGER");
}

TEST(test_scenario1__silence_after_the_other_party_hung_up_is_no_media_gap)
{
    good_run_make();

    struct history_leg *kept = &good_legs[GOOD_LEG_KEPT];
    kept->gap_us = good_topology.timers.media_lost_after.us;
    kept[1].end_us = kept->end_us - kept->gap_us + 100 * GOOD_MS;

    good_run_finish();
    assert_int_equal(good_run_judged("S1-MEDIA")->verdict, VERDICT_PASS);
    history_free(&good);
}

/* A phone counts the silence at the end only when it gives its media up. */
TEST(test_scenario1__a_hangup_excuses_no_gap_that_came_before_it)
{
    good_run_make();

    struct history_leg *kept = &good_legs[GOOD_LEG_KEPT];
    kept->gap_us = 1500 * GOOD_MS;
    kept[1].end_us = kept->end_us - 1400 * GOOD_MS;
    good_run_caught("S1-MEDIA");
}

/* The cluster had a fault before the scenario began. With `rehearsed_us` set, only later faults
 * count as the scenario's. */
TEST(test_scenario1__faults_from_before_the_scenario_began_are_ignored)
{
    static const char *const known[] = {"S1-PHONES", "S1-GATEWAYS", "S1-NONE-LOST", "S1-PG-B",
                                        "S1-ROUTED-AGAIN"};
    for (unsigned start_known = 0; start_known < 2; start_known++) {
        unsigned passed = 0;
        unsigned n = sizeof known / sizeof known[0];

        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", 10000 * GOOD_MS);
        good_run_event(EVENT_PROCESS_START, GOOD_SUB2, 11000 * GOOD_MS);
        good.rehearsed_us = start_known == 1 ? 15000 * GOOD_MS : 0;
        good_run_finish();

        for (unsigned i = 0; i < n; i++) {
            passed += good_run_judged(known[i])->verdict == VERDICT_PASS;
        }
        assert_true(start_known == 1 ? passed == n : passed < n);
        history_free(&good);
    }
}

/* A fleet that hung before the scenario began is a reliable witness of the media afterwards. */
TEST(test_scenario1__a_fleet_that_hung_before_the_scenario_began_is_still_trusted)
{
    static const enum verdict expected[] = {VERDICT_INCONCLUSIVE, VERDICT_PASS, VERDICT_FAIL};
    /* The cases: the scenario's start is unknown; it is known; it is known and the media pause. */
    for (unsigned i = 0; i < 3; i++) {

        good_run_make();
        if (i == 2) {
            spoil_a_media_gap();
        }
        good_run_fault(EVENT_FAULT, GOOD_FLEET, "hang", 10000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_FLEET, "hang", 11000 * GOOD_MS);
        good.rehearsed_us = i > 0 ? 15000 * GOOD_MS : 0;

        good_run_finish();
        assert_int_equal(good_run_judged("CALL-1")->verdict, expected[i]);
        history_free(&good);
    }
}

/* pgb becomes active again under a new epoch, which is no change of side. */
TEST(test_scenario1__the_active_side_of_each_pg_pair_is_tracked_separately)
{
    good_run_make();
    good_topology.procs[good_topology.procs_n++] =
        (struct topology_proc){.name = "pg2a",
                               .kind = PROC_PG,
                               .side = SIDE_A,
                               .pair = 5001,
                               .ctimanager_node = GOOD_SUB2};
    const struct proc_id pg2a = {(uint16_t)good_topology.procs_n};
    good_run_event(EVENT_PG_ACTIVE, pg2a, GOOD_RETURN - 1000 * GOOD_MS)->value = 1;
    good_run_event(EVENT_PG_ACTIVE, GOOD_PGB, 60000 * GOOD_MS)->value = 3;

    good_run_finish();
    assert_int_equal(good_run_judged("S1-PG-STAYS")->verdict, VERDICT_PASS);
    history_free(&good);
}
