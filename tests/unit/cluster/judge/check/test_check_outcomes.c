/* What the checks of calls excuse, and what they still catch. See also test_damage.c. */
#include "cluster/judge/check/history/calm.h"
#include "cluster/judge/check/history/dial.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/ledger/ledger.h"

#include "tests/unit/cluster/judge/check/good_icm.h"
#include "tests/unit/cluster/judge/check/outcomes_fixture.h"

/* -- Calm periods. -- */

TEST(test_check_outcomes__calm_returns_soon_after_a_crash_and_late_after_silence)
{
    static const struct {
        const char *fault;
        int64_t calm_from;
    } rows[] = {{"crash", 21500 * GOOD_MS}, {"hang", 30 * S}, {"disk_stall", 50 * S}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        begin();
        good_run_fault(EVENT_FAULT, GOOD_PUB, rows[i].fault, 20 * S);
        good_run_fault(EVENT_HEAL, GOOD_PUB, rows[i].fault, 40 * S);
        good_run_finish();

        struct calm calm;
        calm_find(&good, &calm);
        assert_non_null(calm_during(&calm, 5 * S, 19 * S));
        assert_null(calm_during(&calm, rows[i].calm_from - 1, rows[i].calm_from));
        assert_non_null(calm_during(&calm, rows[i].calm_from, rows[i].calm_from + S));
        calm_free(&calm);
        history_free(&good);
    }
}

TEST(test_check_outcomes__a_controller_side_that_restarts_routes_only_once_it_says_so)
{
    for (int enabled = 0; enabled <= 1; enabled++) {
        good_icm_begin(NULL);
        good_run_event(EVENT_SERVICE_START, GOOD_SUB1, 1)->value2 = EVENT_SERVICE_REVISION;
        good_run_event(EVENT_LOOKUP_ASKED, GOOD_RECORDER, GOOD_END);

        good_run_fault(EVENT_FAULT, GOOD_ICMA, "crash", 20 * S);
        good_run_fault(EVENT_FAULT, GOOD_ICMB, "crash", 20 * S);
        good_run_fault(EVENT_HEAL, GOOD_ICMB, "crash", 25 * S);
        good_run_event(EVENT_PROCESS_START, GOOD_ICMB, 25 * S);
        if (enabled) {
            good_icm_becomes(GOOD_ICMB, MDS_STATE_ISOLATED_ENABLED, 26 * S);
        }
        good_run_finish();

        struct calm calm;
        calm_find(&good, &calm);
        const struct calm_period *period = calm_during(&calm, 40 * S, 41 * S);
        assert_non_null(period);
        assert_int_equal(calm_has_pair(&calm, period, 5000), enabled);
        calm_free(&calm);
        history_free(&good);
    }
}

/* -- CALL-1. -- */

/* Phone 1 consults phone 2, which a conference moves into the first call at 20 s. */
TEST(test_check_outcomes__silence_after_a_conference_needs_a_fault_that_held_the_news_up)
{
    for (int cut = 0; cut <= 1; cut++) {
        begin();
        struct history_leg *legs = good_run_talk(5001, CALL + 1, 15 * S, 22 * S);
        legs[0].gap_us = 2 * S;
        legs[1].device.v = 2;
        legs[1].call.v = CALL;
        legs[1].moved_from.v = CALL + 1;
        legs[1].end_us = 30 * S;

        struct event *moves = at_phone(EVENT_CALL_STATE, 2, CALL, 20 * S);
        moves->value = LEG_CONNECTED;
        moves->value2 = CALL + 1;
        if (cut) {
            good_run_cut(GOOD_SUB1, true, 1, 19 * S, 23 * S);
            good_run_cut(GOOD_FLEET, false, 1, 19 * S, 23 * S);
        }

        assert_int_equal(judged_by(check_call_1), cut ? VERDICT_PASS : VERDICT_FAIL);
    }
}

/* -- CALL-3. -- */

/* The phone of an agent loses its node at 20 s, and its leg ends at once. */
static struct history_leg *talk_ends(uint32_t phone, enum reason reason)
{
    struct history_leg *leg = good_run_talk(5000 + phone, CALL + phone, 15 * S, 22 * S);
    leg->end_us = 20 * S;
    leg->reason = reason;
    at_phone(EVENT_DEVICE_LOST, phone, 0, 20 * S);
    return leg;
}

TEST(test_check_outcomes__a_talk_may_drop_only_in_set_up_or_a_consultation)
{
    begin();
    (void)talk_ends(1, REASON_DROPPED_IN_SETUP);
    assert_int_equal(judged_by(check_survival_call_3), VERDICT_FAIL);

    begin();
    talk_ends(1, REASON_DROPPED_IN_SETUP)[1].answer_us = 0;
    assert_int_not_equal(judged_by(check_survival_call_3), VERDICT_FAIL);

    begin();
    (void)talk_ends(1, REASON_DROPPED_IN_SETUP);
    good_run_talk(5001, CALL + 9, 19 * S, 20 * S)->answer_us = 0;
    assert_int_not_equal(judged_by(check_survival_call_3), VERDICT_FAIL);
}

TEST(test_check_outcomes__not_everybody_hangs_up_just_as_the_node_is_lost)
{
    for (uint32_t people = 2; people <= 3; people++) {
        begin();
        for (uint32_t phone = 1; phone <= people; phone++) {
            (void)talk_ends(phone, REASON_HUNG_UP);
        }
        assert_int_equal(judged_by(check_survival_call_3) == VERDICT_FAIL, people == 3);
    }
}

TEST(test_check_outcomes__a_talk_may_drop_if_a_desktop_that_logs_no_keys_is_in_it)
{
    enum { OLD_RELEASE, CLIENT, OTHER_CLIENT, OWN_CLIENT, OTHER_REASON, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        (void)talk_ends(1, c == OTHER_REASON ? REASON_NODE_LOST : REASON_DROPPED_IN_SETUP);
        if (c == OLD_RELEASE) {
            make_old();
        } else {
            good_topology.cti.drives[good_topology.cti.drives_n++] =
                (struct topology_drive){.first = c == OTHER_CLIENT ? 5002 : 5001, .count = 1};
            good_topology.cti.own_clients.desktops = c == OWN_CLIENT;
        }

        assert_int_equal(judged_by(check_survival_call_3) == VERDICT_FAIL, c >= OTHER_CLIENT);
    }
}

/* -- CALL-4. -- */

static void forwards(const char *text, int64_t at)
{
    struct event *e = good_run_event(EVENT_CONFIG_WRITTEN, GOOD_SUB1, at);
    e->value = at;
    snprintf(e->text, sizeof e->text, "%s", text);
}

TEST(test_check_outcomes__a_call_rings_at_its_number_or_its_forward)
{
    static const struct {
        const char *write; /* NULL: none in this run */
        int64_t hops;      /* by the node's own account */
        uint32_t rings;
        enum verdict verdict;
    } rows[] = {
        {NULL, 0, 12, VERDICT_PASS},         {NULL, 0, 13, VERDICT_FAIL},
        {NULL, 1, 13, VERDICT_INCONCLUSIVE}, /* a forward from an earlier run */
        {"1012=1013", 1, 13, VERDICT_PASS},  {"1012=1013", 0, 12, VERDICT_FAIL},
        {"1012=1013", 1, 14, VERDICT_FAIL},  {"1012=", 0, 12, VERDICT_PASS},
    };

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        begin();
        if (rows[i].write != NULL) {
            forwards("1012=1020", 5 * S);
            forwards(rows[i].write, 10 * S);
        }

        struct event *e = good_run_event(EVENT_CALL_FORWARDED, GOOD_SUB1, 20 * S - 1);
        e->call.v = CALL;
        e->value = rows[i].hops;
        dials(11, "1012", CALL, 20 * S);
        rings(rows[i].rings, CALL, 20 * S + 1);

        assert_int_equal(judged_by(check_service_call_4), rows[i].verdict);
    }
}

TEST(test_check_outcomes__only_a_phone_that_has_a_call_may_be_called_busy)
{
    for (int talks = 0; talks <= 1; talks++) {
        begin();
        dials(11, "1001", CALL, 20 * S);
        at_phone(EVENT_CALL_END, 11, CALL, 20 * S + 1)->reason = REASON_BUSY;
        if (talks) {
            (void)good_run_talk(5001, CALL + 1, 15 * S, 25 * S);
        }

        assert_int_equal(judged_by(check_service_call_4) == VERDICT_FAIL, !talks);
    }
}

TEST(test_check_outcomes__a_node_must_not_refuse_the_call_of_an_idle_phone)
{
    const enum reason reasons[] = {REASON_BUSY, REASON_BAD_REQUEST, REASON_NO_QUORUM};
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
        begin();
        struct event *e = good_run_event(EVENT_KEY_REFUSED, GOOD_SUB1, 20 * S);
        e->device.v = 11;
        e->value = KEY_DIAL;
        e->reason = reasons[i];

        assert_int_equal(judged_by(check_service_call_4), VERDICT_FAIL);
    }
}

TEST(test_check_outcomes__a_node_may_refuse_a_trunk_until_it_serves_if_another_takes_the_call)
{
    enum { CATCHES_UP, HAS_SERVED, CALL_IS_LOST, NO_TRUNK, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        good_topology.gateways[0].trunk = c != NO_TRUNK;
        good_run_event(EVENT_LEASE_GOT, GOOD_SUB2, 15 * S);
        if (c == HAS_SERVED) {
            good_run_event(EVENT_REGISTER_ACKED, GOOD_SUB2, 16 * S)->device.v = 11;
        }

        struct event *e = good_run_event(EVENT_KEY_REFUSED, GOOD_SUB2, 20 * S);
        e->device.v = GOOD_GATEWAY;
        e->value = KEY_DIAL;
        e->reason = REASON_NO_QUORUM;
        if (c != CALL_IS_LOST) {
            dials(GOOD_GATEWAY, "1012", CALL, 20 * S + 1);
            rings(12, CALL, 20 * S + 2);
        }

        assert_int_equal(judged_by(check_service_call_4) == VERDICT_FAIL, c != CATCHES_UP);
    }
}

TEST(test_check_outcomes__only_an_order_to_register_ends_the_calm_when_a_phone_leaves)
{
    for (int ordered = 0; ordered <= 1; ordered++) {
        begin();
        struct event *lost = good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 20 * S - 1);
        lost->device.v = 12;
        lost->reason = ordered ? REASON_ORDERED : REASON_TIMEOUT;
        dials(11, "1013", CALL, 20 * S);
        at_phone(EVENT_CALL_END, 11, CALL, 20 * S + 1)->reason = REASON_UNREGISTERED;

        assert_int_equal(judged_by(check_service_call_4) == VERDICT_FAIL, !ordered);
    }
}

/* The caller's earlier call ends while the phone rings, or just before it dials. */
TEST(test_check_outcomes__a_key_is_judged_unless_the_other_party_has_two_calls)
{
    for (int overlaps = 0; overlaps <= 1; overlaps++) {
        begin();
        good_run_talk(5002, CALL + 1, 10 * S, 20 * S + (overlaps ? 200 : -200) * GOOD_MS);
        good_run_talk(5001, CALL, 20 * S, 30 * S)[1].device.v = 2;
        rings(1, CALL, 20 * S);
        at_phone(EVENT_KEY_PRESSED, 1, CALL, 20500 * GOOD_MS)->value = KEY_ANSWER;

        assert_int_equal(judged_by(check_service_call_4),
                         overlaps ? VERDICT_INCONCLUSIVE : VERDICT_FAIL);
    }
}

TEST(test_check_outcomes__a_party_that_was_transferred_cannot_hold_until_it_is_answered)
{
    for (int transferred = 0; transferred <= 1; transferred++) {
        begin();
        (void)good_run_talk(5001, CALL, 15 * S, 30 * S);
        at_phone(EVENT_MEDIA_BEGIN, 1, CALL, 16 * S - 1)->value = GOOD_GATEWAY;
        at_phone(EVENT_CALL_STATE, 1, CALL, 16 * S)->value = LEG_CONNECTED;
        if (transferred) {
            at_phone(EVENT_KEY_PRESSED, 2, CALL, 18 * S)->value = KEY_TRANSFER_BLIND;
        }
        at_phone(EVENT_KEY_PRESSED, 1, CALL, 20 * S)->value = KEY_HOLD;

        assert_int_equal(judged_by(check_service_call_4) == VERDICT_FAIL, !transferred);
    }
}

TEST(test_check_outcomes__a_leg_counts_no_audio_only_if_its_stream_was_stopped_or_handed_on)
{
    enum { HELD_AT_ONCE, TO_ITSELF, HELD_LATER, SILENT, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        struct history_leg *leg = good_run_talk(5001, CALL, 15 * S, 20 * S);
        leg->received = 0;
        at_phone(EVENT_MEDIA_BEGIN, 1, CALL, leg->answer_us - 1)->value = GOOD_GATEWAY;
        at_phone(EVENT_CALL_STATE, 1, CALL, leg->answer_us)->value = LEG_CONNECTED;

        if (c == TO_ITSELF) {
            leg->transferred = true;
            (void)good_run_talk(5001, CALL, 20 * S + 1, 25 * S);
        } else if (c != SILENT) {
            at_phone(EVENT_MEDIA_END, 1, CALL, leg->answer_us + (c == HELD_LATER ? 2 * S : 1));
        }
        assert_int_equal(judged_by(check_service_call_4) == VERDICT_FAIL, c >= HELD_LATER);
    }
}

TEST(test_check_outcomes__the_callers_of_a_sip_trunk_may_fill_the_queue)
{
    enum { WAITING, GONE, DIED, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        for (uint64_t i = 1; i <= 512; i++) {
            trunk_logs(EVENT_CALL_BEGIN, CALL + i, 5 * S);
            if (c == GONE) {
                trunk_logs(EVENT_CALL_END, CALL + i, 6 * S);
            }
        }
        if (c == DIED) {
            good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash", 7 * S);
            good_run_fault(EVENT_HEAL, GOOD_SUB1, "crash", 8 * S);
        }
        good_run_finish();
        assert_int_equal(sip_history_trunk_calls(&good, 20 * S), c == WAITING ? 512 : 0);
        history_free(&good);

        dials(11, "80001", CALL, 20 * S);
        at_phone(EVENT_CALL_END, 11, CALL, 20 * S + 1)->reason = REASON_BUSY;
        if (c != DIED) {
            assert_int_equal(judged_by(check_service_call_4) == VERDICT_FAIL, c == GONE);
        }
    }
}

static void acts(uint32_t device, enum key key, uint64_t call, int64_t at)
{
    at_phone(EVENT_PERSON_ACTED, device, call, at)->value = key;
}

/* Phone 11 dials phone 12 at 20 s. */
static void call_rings(void)
{
    acts(11, KEY_DIAL, 0, 20 * S - 1);
    snprintf(good_run_find(EVENT_PERSON_ACTED, GOOD_FLEET, 0)->text, EVENT_TEXT_LEN, "1012");
    dials(11, "1012", CALL, 20 * S);
    rings(12, CALL, 20 * S + 1);
}

TEST(test_check_outcomes__an_end_without_an_act_is_judged_only_among_our_own_people)
{
    enum { OLD_FLEET, BY_HAND, WITH_SIP, DRIVEN, GAVE_UP, UNCAUSED, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        if (c != OLD_FLEET) {
            good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
        }
        call_rings();
        at_phone(EVENT_CALL_END, 12, CALL, 23 * S)->reason = REASON_ABANDONED;

        if (c == BY_HAND) {
            at_phone(EVENT_PHONE_TAKEN, 11, 0, 20 * S - 1);
        } else if (c == WITH_SIP) {
            trunk_logs(EVENT_CALL_BEGIN, CALL, 21 * S);
        } else if (c == DRIVEN) {
            at_phone(EVENT_MEDIA_END, 1, CALL, 22 * S);
            good_topology.cti.drives[good_topology.cti.drives_n++] =
                (struct topology_drive){.first = 5001, .count = 1};
        } else if (c == GAVE_UP) {
            acts(11, KEY_HANGUP, CALL, 23 * S - 1);
        }
        assert_int_equal(judged_by(check_service_call_4),
                         c == UNCAUSED ? VERDICT_FAIL : VERDICT_PASS);
    }
}

TEST(test_check_outcomes__a_gateway_dials_without_an_act_only_for_a_kept_caller_who_waits)
{
    enum { KEPT, KEPT_ELSEWHERE, GAVE_UP, NOT_KEPT, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
        if (c != NOT_KEPT) {
            const uint32_t gateway = c == KEPT_ELSEWHERE ? GOOD_GATEWAY + 1 : GOOD_GATEWAY;
            at_phone(EVENT_CALLER_KEPT, gateway, CALL + 1, 17 * S)->value =
                c == GAVE_UP ? S : 5 * S;
        }
        dials(GOOD_GATEWAY, "1012", CALL, 20 * S);
        rings(12, CALL, 20 * S + 1);

        assert_int_equal(judged_by(check_service_call_4), c == KEPT ? VERDICT_PASS : VERDICT_FAIL);
    }
}

TEST(test_check_outcomes__a_kept_caller_explains_one_dial)
{
    for (uint64_t callers = 1; callers <= 2; callers++) {
        begin();
        good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);

        /* The second caller gives up before the second dial, so it must take the first. */
        at_phone(EVENT_CALLER_KEPT, GOOD_GATEWAY, CALL + 2, 17 * S)->value = 9 * S;
        if (callers == 2) {
            at_phone(EVENT_CALLER_KEPT, GOOD_GATEWAY, CALL + 3, 18 * S)->value = 2 * S;
        }
        dials(GOOD_GATEWAY, "1012", CALL, 20 * S);
        rings(12, CALL, 20 * S + 1);
        dials(GOOD_GATEWAY, "1013", CALL + 1, 23 * S);
        rings(13, CALL + 1, 23 * S + 1);

        assert_int_equal(judged_by(check_service_call_4),
                         callers == 2 ? VERDICT_PASS : VERDICT_FAIL);
    }
}

static uint64_t excused_as(enum excuse why)
{
    for (uint32_t i = 0; i < result.cases.reasons_n; i++) {
        if (strcmp(result.cases.excused[i].why, cases_reason(why)) == 0) {
            return result.cases.excused[i].n;
        }
    }
    return 0;
}

TEST(test_check_outcomes__a_dropped_datagram_excuses_only_the_calls_that_were_up)
{
    static const struct {
        int64_t dropped_s;
        bool excuses;
    } drops[] = {{19, false}, {22, true}, {25, false}};

    for (size_t i = 0; i < sizeof drops / sizeof drops[0]; i++) {
        begin();
        good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
        call_rings();
        at_phone(EVENT_CALL_END, 12, CALL, 23 * S)->reason = REASON_ABANDONED;
        good_run_event(EVENT_MEDIA_DROPPED, GOOD_FLEET, drops[i].dropped_s * S)->value = 1;

        assert_int_equal(judged_by(check_service_call_4) != VERDICT_FAIL, drops[i].excuses);
        assert_int_equal(excused_as(EXCUSE_MEDIA_DROPPED), drops[i].excuses);
    }
}

TEST(test_check_outcomes__a_case_outside_the_calm_is_counted_under_what_disturbed_it)
{
    static const struct {
        const char *fault;
        enum excuse why;
    } rows[] = {
        {"partition", EXCUSE_CUT}, {"disk_stall", EXCUSE_DEGRADED}, {"crash", EXCUSE_RECOVERING}};

    begin();
    good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
    call_rings();
    assert_int_equal(judged_by(check_service_call_4), VERDICT_PASS);
    assert_int_equal(cases_excused(&result.cases), 0);
    const uint64_t all = result.cases.judged;

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        begin();
        good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
        call_rings();
        good_run_fault(EVENT_FAULT, GOOD_PUB, rows[i].fault, 19 * S);

        assert_int_equal(judged_by(check_service_call_4), VERDICT_INCONCLUSIVE);
        assert_int_equal(excused_as(rows[i].why), all);
    }
}

TEST(test_check_outcomes__a_retrieve_ends_only_the_consultation)
{
    for (uint64_t held = CALL; held <= CALL + 1; held++) {
        begin();
        good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
        call_rings();
        at_phone(EVENT_KEY_PRESSED, 11, held, 23 * S - 1)->value = KEY_RETRIEVE;
        at_phone(EVENT_CALL_END, 12, CALL, 23 * S)->reason = REASON_HUNG_UP;

        assert_int_equal(judged_by(check_service_call_4),
                         held == CALL ? VERDICT_FAIL : VERDICT_PASS);
    }
}

/* Agent 5001 takes a call from the gateway, and talks from 16 s to 30 s. */
static const struct history_leg *agent_answers(void)
{
    const struct history_leg *first = good_run_talk(5001, CALL, 15 * S, 30 * S);
    acts(GOOD_GATEWAY, KEY_DIAL, 0, 15 * S - 101 * GOOD_MS);
    snprintf(good_run_find(EVENT_PERSON_ACTED, GOOD_FLEET, 0)->text, EVENT_TEXT_LEN, "80001");
    dials(GOOD_GATEWAY, "80001", CALL, 15 * S - 100 * GOOD_MS);

    struct event *ring = at_phone(EVENT_CALL_BEGIN, 1, CALL, 15 * S);
    ring->value = CALL_RANG;
    snprintf(ring->text, sizeof ring->text, "%s", first->from);

    at_phone(EVENT_KEY_PRESSED, 1, CALL, 16 * S - 2)->value = KEY_ANSWER;
    at_phone(EVENT_CALL_STATE, GOOD_GATEWAY, CALL, 16 * S)->value = LEG_CONNECTED;
    at_phone(EVENT_MEDIA_BEGIN, GOOD_GATEWAY, CALL, 16 * S - 1)->value = 1;
    at_phone(EVENT_MEDIA_BEGIN, 1, CALL, 16 * S - 1)->value = GOOD_GATEWAY;
    at_phone(EVENT_CALL_STATE, 1, CALL, 16 * S)->value = LEG_CONNECTED;
    return first;
}

TEST(test_check_outcomes__a_consultation_goes_to_the_number_that_was_asked_for)
{
    for (int right = 0; right <= 1; right++) {
        begin();
        good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
        const struct history_leg *first = agent_answers();

        struct event *key = at_phone(EVENT_KEY_PRESSED, 1, CALL, 20 * S);
        key->value = KEY_TRANSFER;
        snprintf(key->text, sizeof key->text, "%s", right ? "1002" : "1003");
        good_legs[good.legs_n++] = (struct history_leg){.device = first->device,
                                                        .call = {CALL + 1},
                                                        .to = "1002",
                                                        .begin_us = 20 * S + 1,
                                                        .end_us = 25 * S};

        result = (struct check_result){0};
        good_run_finish();
        check_service_call_4(&good, &result);
        history_free(&good);
        assert_int_equal(strstr(result.observed, "should go to 1003, but went to 1002") == NULL,
                         right);
    }
}

TEST(test_check_outcomes__a_call_from_before_the_calm_is_judged_if_the_fault_was_elsewhere)
{
    for (int elsewhere = 0; elsewhere <= 1; elsewhere++) {
        begin();
        good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
        call_rings();

        const struct proc_id whom = elsewhere ? GOOD_PUB : GOOD_SUB1;
        good_run_fault(EVENT_FAULT, whom, "hang", 21 * S);
        good_run_fault(EVENT_HEAL, whom, "hang", 22 * S);
        at_phone(EVENT_CALL_END, 12, CALL, 40 * S)->reason = REASON_HUNG_UP;
        assert_int_equal(judged_by(check_service_call_4) == VERDICT_FAIL, elsewhere);
    }
}

TEST(test_check_outcomes__a_ring_ends_unanswered_only_after_its_time_limit)
{
    for (int early = 0; early <= 1; early++) {
        begin();
        good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
        call_rings();

        const int64_t rang_us = good_topology.timers.ring_timeout.us / (early ? 2 : 1);
        at_phone(EVENT_CALL_END, 12, CALL, 20 * S + rang_us)->reason = REASON_NO_ANSWER;
        at_phone(EVENT_CALL_END, 11, CALL, 20 * S + rang_us)->reason = REASON_NO_ANSWER;
        assert_int_equal(judged_by(check_service_call_4), early ? VERDICT_FAIL : VERDICT_PASS);
    }
}

TEST(test_check_outcomes__a_caller_goes_on_waiting_if_an_agent_declines_the_ring)
{
    for (int caller_left = 0; caller_left <= 1; caller_left++) {
        begin();
        good_run_event(EVENT_ACTS_LOGGED, GOOD_FLEET, 1);
        at_phone(EVENT_PERSON_ACTED, GOOD_GATEWAY, 0, 20 * S)->value = KEY_DIAL;
        dials(GOOD_GATEWAY, "80001", CALL, 20 * S);
        rings(1, CALL, 21 * S);

        const uint32_t party = caller_left ? GOOD_GATEWAY : 1;
        at_phone(EVENT_PERSON_ACTED, party, CALL, 22 * S)->value = KEY_HANGUP;
        at_phone(EVENT_CALL_END, party, CALL, 22 * S)->reason = REASON_HUNG_UP;
        if (caller_left) {
            at_phone(EVENT_CALL_END, 1, CALL, 22 * S)->reason = REASON_HUNG_UP;
        }

        rings(2, CALL, 26 * S);
        (void)judged_by(check_service_call_4);
        assert_int_equal(strstr(result.observed, "had no cause") != NULL, caller_left);
    }
}

TEST(test_check_outcomes__a_call_lacks_its_leg_only_if_its_caller_has_just_hung_up)
{
    enum { JUST, LONG_AGO, ANOTHER_DEVICE, ANOTHER_CALL, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        const uint32_t device = c == ANOTHER_DEVICE ? 12 : 11;
        const uint64_t call = c == ANOTHER_CALL ? CALL + 1 : 0;
        acts(device, KEY_HANGUP, call, c == LONG_AGO ? 15 * S : 20 * S - 1);

        struct event *taken = good_run_event(EVENT_KEY_TAKEN, GOOD_SUB1, 20 * S);
        taken->device.v = 11;
        taken->call.v = CALL;
        taken->value = KEY_HANGUP;

        good_run_finish();
        assert_int_equal(dial_was_left_unnamed(&good, (struct call_id){CALL}), c == JUST);
        history_free(&good);
    }
}

TEST(test_check_outcomes__the_sentence_has_the_earliest_violation_and_what_was_due)
{
    begin();
    dials(11, "1012", CALL, 20 * S);
    rings(13, CALL, 20 * S + 1);
    dials(14, "1015", CALL + 1, 30 * S);
    rings(16, CALL + 1, 30 * S + 1);

    result = (struct check_result){0};
    good_run_finish();
    check_service_call_4(&good, &result);
    history_free(&good);

    assert_int_equal(result.example.call.v, CALL);
    assert_non_null(strstr(result.observed, "should ring at phone 1012, but rang at phone 1013"));
}
