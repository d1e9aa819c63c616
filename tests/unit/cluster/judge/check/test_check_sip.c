#include "cluster/judge/check/check.h"

#include "cluster/judge/check/history/sip_history.h"
#include "node/base/directory.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <string.h>

#define IDLE_PHONE  20
#define AGENT_PHONE 10

static void expect(const char *id, enum verdict verdict, const char *part)
{
    const struct check_result *r = good_run_judged(id);
    if (r->verdict != verdict || strstr(r->observed, part) == NULL) {
        fail_msg("%s: %s: %s", id, check_verdict_text(r->verdict), r->observed);
    }
}

static void make_sip(uint32_t phone)
{
    directory_make_sip(&good_topology, (struct device_id){phone}, "desk");
}

/* Remove the events that a fleet logged for the device, or all of them. */
static void silence(uint32_t device, bool all)
{
    size_t n = 0;
    for (size_t i = 0; i < good.events_n; i++) {
        const struct event *e = &good_events[i];
        if (e->device.v != device || (!all && !proc_id_eq(e->proc, GOOD_FLEET))) {
            good_events[n++] = *e;
        }
    }
    good.events_n = n;
}

TEST(test_check_sip__only_a_sip_phone_may_never_register)
{
    for (int sip = 0; sip < 2; sip++) {
        good_run_make();
        silence(IDLE_PHONE, true);
        if (sip) {
            make_sip(IDLE_PHONE);
        }

        good_run_finish();
        expect("HOME-1", sip ? VERDICT_PASS : VERDICT_FAIL, "");
        expect("LIVE-1", sip ? VERDICT_PASS : VERDICT_FAIL, "");
        history_free(&good);
    }
}

TEST(test_check_sip__home_1_reports_when_sip_phones_came_back)
{
    good_run_make();
    silence(IDLE_PHONE, false);
    make_sip(IDLE_PHONE);

    good_run_finish();
    expect("HOME-1", VERDICT_PASS, "1 of 1 SIP phone came back within");
    history_free(&good);
}

TEST(test_check_sip__reg_1_wants_an_owner_for_every_200)
{
    for (uint32_t epoch = 1; epoch <= 2; epoch++) {
        good_run_make();
        make_sip(IDLE_PHONE);
        struct event *e = good_run_event(EVENT_SIP_SENT, GOOD_SUB2, GOOD_FAULT - GOOD_MS);
        e->device.v = IDLE_PHONE;
        e->peer = GOOD_SUB1;
        e->epoch = epoch;

        good_run_finish();
        expect("REG-1", epoch == 1 ? VERDICT_PASS : VERDICT_FAIL, "");
        history_free(&good);
    }
}

TEST(test_check_sip__only_a_sip_agent_may_have_a_record_without_a_leg)
{
    for (int sip = 0; sip < 2; sip++) {
        good_run_make();
        const struct history_leg unseen = {.device = {AGENT_PHONE},
                                           .agent = {5000 + AGENT_PHONE},
                                           .call = {9999},
                                           .number = "1010"};
        (void)good_run_row(&unseen, 9999, 10000 * GOOD_MS);
        if (sip) {
            make_sip(AGENT_PHONE);
        }

        good_run_finish();
        expect("TCD-1", sip ? VERDICT_PASS : VERDICT_FAIL,
               sip ? "0 unexplained" : "1 record is wrong");
        history_free(&good);
    }
}

TEST(test_check_sip__only_a_sip_peer_may_fall_silent)
{
    for (int sip = 0; sip < 2; sip++) {
        good_run_make();
        struct history_leg *leg = &good_legs[GOOD_LEG_DONE];
        struct event *e = good_run_event(EVENT_MEDIA_BEGIN, GOOD_FLEET, leg->answer_us);
        e->device = leg->device;
        e->call = leg->call;
        e->value = IDLE_PHONE;
        leg->gap_us = 2000 * GOOD_MS;
        if (sip) {
            make_sip(IDLE_PHONE);
        }

        good_run_finish();
        expect("CALL-1", sip ? VERDICT_PASS : VERDICT_FAIL, "");
        history_free(&good);
    }
}

static struct event *leg_event(enum event_kind kind, struct proc_id node, uint32_t phone,
                               int64_t at_us)
{
    struct event *e = good_run_event(kind, node, at_us);
    e->device.v = phone;
    e->call.v = 9999;
    return e;
}

static void talk(struct proc_id node, uint32_t phone)
{
    make_sip(phone);
    leg_event(EVENT_CALL_BEGIN, node, phone, GOOD_FAULT - 9 * GOOD_MS)->value = CALL_RANG;
    leg_event(EVENT_CALL_STATE, node, phone, GOOD_FAULT - 8 * GOOD_MS)->value = LEG_CONNECTED;
}

TEST(test_check_sip__a_talk_that_outlives_its_node_is_preserved)
{
    good_run_make();
    talk(GOOD_SUB1, IDLE_PHONE);
    talk(GOOD_SUB1, IDLE_PHONE - 1);
    leg_event(EVENT_CALL_END, GOOD_SUB1, IDLE_PHONE - 1, GOOD_FAULT - GOOD_MS);
    make_sip(IDLE_PHONE - 2);
    leg_event(EVENT_CALL_BEGIN, GOOD_SUB1, IDLE_PHONE - 2, GOOD_FAULT - GOOD_MS);

    good_run_finish();
    const struct sip_history_legs legs = sip_history_legs(&good, 0);
    assert_int_equal(legs.talks, 2);
    assert_int_equal(legs.preserved, 1);
    history_free(&good);
}

TEST(test_check_sip__a_talk_whose_other_party_was_dropped_is_not_preserved)
{
    good_run_make();
    talk(GOOD_SUB1, IDLE_PHONE);
    talk(GOOD_SUB2, IDLE_PHONE - 1);
    struct event *end = leg_event(EVENT_CALL_END, GOOD_SUB2, IDLE_PHONE - 1, GOOD_FAULT + GOOD_MS);
    end->reason = REASON_DROPPED_IN_SETUP;
    end->value = 9 * GOOD_MS;

    good_run_finish();
    const struct sip_history_legs legs = sip_history_legs(&good, 0);
    assert_int_equal(legs.preserved, 0);
    history_free(&good);
}

TEST(test_check_sip__call_2_catches_a_hold_in_a_preserved_call)
{
    good_run_make();
    talk(GOOD_SUB2, IDLE_PHONE);
    leg_event(EVENT_CALL_PRESERVED, GOOD_SUB2, IDLE_PHONE, GOOD_FAULT + GOOD_MS);
    leg_event(EVENT_KEY_TAKEN, GOOD_SUB2, IDLE_PHONE, GOOD_FAULT + 2 * GOOD_MS)->value = KEY_HOLD;
    good_run_caught("CALL-2");
}

/* The good run, in which the agent's phone is a SIP phone. Its logout then needs an epoch. */
static void make_sip_agent(void)
{
    good_run_make();
    silence(AGENT_PHONE, false);
    make_sip(AGENT_PHONE);

    for (struct event *e = good_events; e < good_events + good.events_n; e++) {
        if (e->kind == EVENT_AGENT_LOGOUT) {
            e->epoch = 1;
        }
    }
}

TEST(test_check_sip__agt_1_catches_a_logout_without_cause)
{
    make_sip_agent();
    struct event *e = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGA, GOOD_FAULT - 3000 * GOOD_MS);
    e->value = 5000 + AGENT_PHONE;
    e->value2 = LOGOUT_PHONE_LOST;
    e->epoch = 1;
    good_run_caught("AGT-1");
}

TEST(test_check_sip__a_preserved_call_explains_a_logout_only_until_it_is_over)
{
    for (int over = 0; over < 2; over++) {
        make_sip_agent();
        good_topology.timers.cti_misses = 0;
        for (int i = 0; i <= over; i++) {
            struct event *talk = good_run_event(i == 0 ? EVENT_TALK_AWAITED : EVENT_TALK_OVER,
                                                GOOD_SUB1, (3000 + i) * GOOD_MS);
            talk->device.v = AGENT_PHONE;
            talk->epoch = 1;
        }

        struct event *e = good_run_event(EVENT_AGENT_LOGOUT, GOOD_PGA, GOOD_FAULT - 1600 * GOOD_MS);
        e->value = 5000 + AGENT_PHONE;
        e->value2 = LOGOUT_PHONE_LOST;
        e->epoch = 1;
        good_run_finish();
        expect("AGT-1", over ? VERDICT_FAIL : VERDICT_PASS, "");
        history_free(&good);
    }
}

TEST(test_check_sip__agt_2_excuses_a_lost_caller_only_at_a_node_of_an_older_release)
{
    const struct call_id call = {(uint64_t)GOOD_PUB.v << CALL_ID_NODE_SHIFT | 9999};
    for (int revision = 0; revision < 2; revision++) {
        good_run_make();
        struct event *e = good_run_event(EVENT_SERVICE_START, GOOD_PUB, 4000 * GOOD_MS);
        strcpy(e->text, "callmanager");
        e->value2 = revision;

        good_run_routed(5000 + AGENT_PHONE, GOOD_PGA, call.v, 5000 * GOOD_MS);
        e = good_run_event(EVENT_CALL_BEGIN, GOOD_FLEET, 5100 * GOOD_MS);
        e->device.v = AGENT_PHONE;
        e->call = call;
        e->value = CALL_RANG;

        e = good_run_event(EVENT_CALL_END, GOOD_FLEET, 17100 * GOOD_MS);
        e->device.v = GOOD_GATEWAY;
        e->call = call;
        e->reason = REASON_NO_ANSWER;
        good_run_finish();
        expect("AGT-2", revision == 0 ? VERDICT_DOES_NOT_APPLY : VERDICT_FAIL,
               revision == 0 ? "release 1.1.0" : "1 caller was lost");
        history_free(&good);
    }
}

static struct event *call_event(enum event_kind kind, struct proc_id proc, uint32_t device,
                                struct call_id call, int64_t at_ms)
{
    struct event *e = good_run_event(kind, proc, at_ms * GOOD_MS);
    e->device.v = device;
    e->call = call;
    return e;
}

TEST(test_check_sip__agt_2_does_not_take_the_late_end_of_an_earlier_ring_for_a_lost_caller)
{
    const struct call_id call = {(uint64_t)GOOD_PUB.v << CALL_ID_NODE_SHIFT | 9999};
    for (int lost = 0; lost < 2; lost++) {
        good_run_make();
        struct event *e = good_run_event(EVENT_SERVICE_START, GOOD_PUB, 4000 * GOOD_MS);
        strcpy(e->text, "callmanager");
        e->value2 = 1;

        call_event(EVENT_CALL_RETURNED, GOOD_PUB, IDLE_PHONE, call, 4999);
        good_run_routed(5000 + AGENT_PHONE, GOOD_PGA, call.v, 5000 * GOOD_MS);
        call_event(EVENT_CALL_BEGIN, GOOD_FLEET, AGENT_PHONE, call, 5001)->value = CALL_RANG;
        call_event(EVENT_CALL_END, GOOD_FLEET, IDLE_PHONE, call, 5020)->reason = REASON_NO_ANSWER;
        if (lost) {
            e = call_event(EVENT_CALL_END, GOOD_FLEET, GOOD_GATEWAY, call, 17100);
            e->reason = REASON_NO_ANSWER;
        }

        good_run_finish();
        expect("AGT-2", lost ? VERDICT_FAIL : VERDICT_PASS, lost ? "1 caller was lost" : "");
        history_free(&good);
    }
}

TEST(test_check_sip__agt_1_catches_a_call_for_a_phone_that_is_not_registered)
{
    good_run_make();
    silence(AGENT_PHONE, true);
    make_sip(AGENT_PHONE);
    good_run_routed(5000 + AGENT_PHONE, GOOD_PGA, 9999, GOOD_END - GOOD_MS);
    good_run_caught("AGT-1");
}

TEST(test_check_sip__the_ledger_counts_the_leg_of_a_sip_agent)
{
    good_run_begin("subscriber-fails");
    talk(GOOD_SUB1, AGENT_PHONE);
    const struct history_leg leg = {
        .device = {AGENT_PHONE}, .agent = {5000 + AGENT_PHONE}, .call = {9999}, .number = "1010"};
    (void)good_run_row(&leg, 9999, GOOD_FAULT);

    good_run_finish();
    expect("TCD-1", VERDICT_PASS, "1 leg: 1 ok");
    history_free(&good);
}

TEST(test_check_sip__only_a_call_without_an_agent_needs_no_record)
{
    for (int agent = 0; agent < 2; agent++) {
        good_run_begin("subscriber-fails");
        good_topology.traffic.agent_calls_mps = 0;
        talk(GOOD_SUB1, agent ? AGENT_PHONE : IDLE_PHONE);

        good_run_finish();
        expect("TCD-1", agent ? VERDICT_INCONCLUSIVE : VERDICT_DOES_NOT_APPLY, "");
        history_free(&good);
    }
}
