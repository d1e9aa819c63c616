#include "cluster/judge/check/check.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

static struct check_result results[CHECK_RESULTS_MAX];
static size_t results_n;
static enum verdict whole;

/* The site of the good run has one controller side and one logger.
 * test_check_mds.c has runs with two. Its nodes are of an older revision than LIVE-2 and REG-5
 * need, which test_check_live.c and test_check_writes.c cover. So are they for the checks of
 * outcomes and AGT-2, which test_damage.c covers. It logs neither marks of the log nor writes,
 * which test_check_replication.c has. */
static enum verdict due(const struct check_result *result, enum verdict usual)
{
    const char *const left_out = "MDS-1 TCD-3 REG-5 LIVE-2 CALL-3 CALL-4 TCD-4 AGT-2 AGT-3";
    if (strstr("RAFT-4 LIVE-3", result->id) != NULL) {
        return VERDICT_INCONCLUSIVE;
    }
    return strstr(left_out, result->id) != NULL ? VERDICT_DOES_NOT_APPLY : usual;
}

TEST(test_check__a_good_run_passes_every_check)
{
    good_run_make();
    good_run_finish();
    results_n = good_run_results(results, &whole);
    assert_true(results_n > 16);
    bool all = true;
    for (size_t i = 0; i < results_n; i++) {
        if (results[i].verdict != due(&results[i], VERDICT_PASS)) {
            print_message("%s: %s: %s\n", results[i].id, check_verdict_text(results[i].verdict),
                          results[i].observed);
            all = false;
        }
    }
    assert_true(all);
    assert_int_equal(whole, VERDICT_PASS);
    history_free(&good);
}

TEST(test_check__an_empty_run_is_inconclusive_in_every_check)
{
    good_run_make();
    good.events_n = 0;
    good.legs_n = 0;
    good.rows_n = 0;

    good_run_finish();
    results_n = good_run_results(results, &whole);
    for (size_t i = 0; i < results_n; i++) {
        if (results[i].verdict != due(&results[i], VERDICT_INCONCLUSIVE)) {
            fail_msg("%s says %s of nothing: %s", results[i].id,
                     check_verdict_text(results[i].verdict), results[i].observed);
        }
        assert_true(results[i].observed[0] != '\0');
    }
    assert_int_equal(whole, VERDICT_INCONCLUSIVE);
    history_free(&good);
}

TEST(test_check__an_incomplete_recording_is_inconclusive)
{
    good_run_make();
    good.gaps = 1;
    good_run_finish();
    results_n = good_run_results(results, &whole);
    assert_int_equal(whole, VERDICT_INCONCLUSIVE);
    assert_string_equal(results[0].id, "RECORD");
    history_free(&good);
}

TEST(test_check__missing_call_log_lines_make_tcd_1_inconclusive)
{
    good_run_make();
    good.lines_gone = 1;
    good_legs[GOOD_LEG_DONE] = good_legs[--good.legs_n];
    good_run_finish();
    results_n = good_run_results(results, &whole);
    assert_int_equal(whole, VERDICT_INCONCLUSIVE);
    assert_int_equal(good_run_judged("TCD-1")->verdict, VERDICT_INCONCLUSIVE);
    history_free(&good);
}

TEST(test_check__call_1_catches_a_gap)
{
    good_run_make();
    good_legs[GOOD_LEG_KEPT].gap_us = 900 * GOOD_MS;
    good_run_caught("CALL-1");
}

/* The next piece judges that time, and knows more of it. */
TEST(test_check__call_1_is_not_blinded_by_a_fault_after_its_piece)
{
    for (int after = 0; after <= 1; after++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_FLEET, "hang", 10000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_FLEET, "hang", 11000 * GOOD_MS);
        good.part.until_us = 10000 * GOOD_MS + !after;

        good_run_finish();
        assert_int_equal(good_run_judged("CALL-1")->blind, !after);
        history_free(&good);
    }
}

TEST(test_check__call_1_forgives_silence_after_the_other_party_hung_up)
{
    good_run_make();
    good_legs[GOOD_LEG_KEPT + 1].gap_us = 2050 * GOOD_MS;
    good_legs[GOOD_LEG_KEPT + 1].end_us += 2000 * GOOD_MS;
    good_legs[GOOD_LEG_KEPT + 1].reason = REASON_MEDIA_LOST;

    good_run_finish();
    assert_int_equal(good_run_judged("CALL-1")->verdict, VERDICT_PASS);
    history_free(&good);
}

/* In a conference, a leg outlives the party whose media it has given up. */
TEST(test_check__call_1_forgives_a_leg_that_is_still_up_only_if_a_party_has_left)
{
    for (int left = 0; left <= 1; left++) {
        good_run_make();
        good_legs[GOOD_LEG_KEPT + 1].open = true;
        good_legs[GOOD_LEG_KEPT + 1].gap_us = 2000 * GOOD_MS;
        good_legs[GOOD_LEG_KEPT + 1].end_us += left ? 5000 * GOOD_MS : 0;

        good_run_finish();
        assert_int_equal(good_run_judged("CALL-1")->verdict, left ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* The caller's CallManager died before it learned of the answer, so the caller never sent media. */
TEST(test_check__call_1_forgives_a_caller_who_was_never_connected)
{
    for (unsigned answered = 0; answered <= 1; answered++) {
        good_run_make();
        struct history_leg *kept = &good_legs[GOOD_LEG_KEPT];
        struct history_leg *other = &good_legs[GOOD_LEG_KEPT + 1];
        kept->gap_us = 2000 * GOOD_MS;
        kept->received = 0;
        kept->end_us = other->end_us;
        if (answered == 0) {
            other->answer_us = 0;
        }

        good_run_finish();
        assert_int_equal(good_run_judged("CALL-1")->verdict,
                         answered == 1 ? VERDICT_FAIL : VERDICT_PASS);
        history_free(&good);
    }
}

/* A node reads a dial request after a cut, and rings. The caller, phone 3, has no leg. */
TEST(test_check__call_1_forgives_a_caller_who_had_left_the_node_of_the_call)
{
    enum { LEFT, STAYED, SENT_MEDIA, WAS_HEARD, CASES };
    const int64_t at = 55000 * GOOD_MS;
    const struct call_id call = {(uint64_t)GOOD_SUB2.v << 56 | 0x700};

    for (unsigned c = 0; c < CASES; c++) {
        good_run_make();
        good_legs[good.legs_n++] = (struct history_leg){.device = {7},
                                                        .call = call,
                                                        .incoming = true,
                                                        .begin_us = at,
                                                        .answer_us = at,
                                                        .end_us = at + 2000 * GOOD_MS,
                                                        .gap_us = 2000 * GOOD_MS,
                                                        .received = c == WAS_HEARD};

        struct event *e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, at - 2000 * GOOD_MS);
        e->device.v = 3;
        e->peer = GOOD_SUB2;
        if (c != STAYED) {
            good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, at - 1000 * GOOD_MS)->device.v = 3;
        }

        const unsigned streams = c == SENT_MEDIA ? 2 : 1;
        for (unsigned back = 0; back < streams; back++) {
            e = good_run_event(EVENT_MEDIA_BEGIN, GOOD_FLEET, at);
            e->call = call;
            e->device.v = back ? 3 : 7;
            e->value = back ? 7 : 3;
        }

        good_run_finish();
        assert_int_equal(good_run_judged("CALL-1")->verdict,
                         c == LEFT ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* pub connects phone 7 to phone 3, which starts no media. */
TEST(test_check__call_1_forgives_a_phone_that_had_left_a_faulty_node)
{
    enum { LEFT, STAYED, NO_FAULT, WRONG_CLOCK, NO_REFUSAL, CASES };
    const int64_t at = 55000 * GOOD_MS;
    const struct call_id call = {(uint64_t)GOOD_PUB.v << 56 | 0x700};

    for (unsigned c = 0; c < CASES; c++) {
        good_run_make();
        good_legs[good.legs_n++] = (struct history_leg){.device = {7},
                                                        .call = call,
                                                        .begin_us = at,
                                                        .answer_us = at,
                                                        .end_us = at + 2000 * GOOD_MS,
                                                        .gap_us = 2000 * GOOD_MS};
        if (c != NO_FAULT) {
            good_run_fault(EVENT_FAULT, GOOD_PUB, c == WRONG_CLOCK ? "clock" : "disk_stall",
                           at - 5000 * GOOD_MS);
        }

        struct event *e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, at - 2000 * GOOD_MS);
        e->device.v = 3;
        e->peer = c == STAYED ? GOOD_PUB : GOOD_SUB2;

        e = good_run_event(EVENT_MEDIA_BEGIN, GOOD_FLEET, at);
        e->call = call;
        e->device.v = 7;
        e->value = 3;

        if (c != NO_REFUSAL) {
            e = good_run_event(EVENT_MESSAGE_REJECTED, GOOD_FLEET, at);
            e->device.v = 3;
            e->peer = GOOD_PUB;
        }

        good_run_finish();
        assert_int_equal(good_run_judged("CALL-1")->verdict,
                         c == LEFT ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* Phone 3 gave up pub during a hang, and has no server yet. pub has not noticed, lets a desktop
 * answer for it, and connects phone 7. */
TEST(test_check__call_1_forgives_a_phone_that_gave_up_a_silent_node_and_has_no_other)
{
    enum { GAVE_UP, NO_FAULT, FOUND_ANOTHER, CASES };
    const int64_t at = 55000 * GOOD_MS;
    const struct call_id call = {(uint64_t)GOOD_PUB.v << 56 | 0x700};

    for (unsigned c = 0; c < CASES; c++) {
        good_run_make();
        good_legs[good.legs_n++] = (struct history_leg){.device = {7},
                                                        .call = call,
                                                        .begin_us = at,
                                                        .answer_us = at,
                                                        .end_us = at + 2000 * GOOD_MS,
                                                        .gap_us = 2000 * GOOD_MS};

        struct event *e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, at - 6000 * GOOD_MS);
        e->device.v = 3;
        e->peer = GOOD_PUB;
        if (c != NO_FAULT) {
            good_run_fault(EVENT_FAULT, GOOD_PUB, "hang", at - 5000 * GOOD_MS);
            good_run_fault(EVENT_HEAL, GOOD_PUB, "hang", at - 3000 * GOOD_MS);
        }
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, at - 4000 * GOOD_MS)->device.v = 3;
        if (c == FOUND_ANOTHER) {
            e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, at - 1000 * GOOD_MS);
            e->device.v = 3;
            e->peer = GOOD_SUB2;
        }

        e = good_run_event(EVENT_MEDIA_BEGIN, GOOD_FLEET, at);
        e->call = call;
        e->device.v = 7;
        e->value = 3;

        good_run_finish();
        assert_int_equal(good_run_judged("CALL-1")->verdict,
                         c == GAVE_UP ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* The CallManager died in the middle of a conference, so the third party never joined the call. */
TEST(test_check__call_1_allows_silence_after_an_unfinished_conference)
{
    for (unsigned came = 0; came <= 1; came++) {
        good_run_make();
        struct history_leg *talk = &good_legs[GOOD_LEG_DONE];
        talk->gap_us = 900 * GOOD_MS;

        struct history_leg *back = &good_legs[good.legs_n++];
        *back = *talk;
        back->call.v = 0x777;
        back->reason = REASON_CONFERENCED;
        back->gap_us = 0;
        back->end_us = talk->end_us - 1000 * GOOD_MS;

        struct history_leg *third = &good_legs[good.legs_n++];
        *third = *back;
        third->device.v = 18;
        third->call = came == 1 ? talk->call : back->call;
        third->moved_from = came == 1 ? back->call : (struct call_id){0};
        third->reason = REASON_HUNG_UP;
        third->end_us = talk->end_us;

        good_run_finish();
        assert_int_equal(good_run_judged("CALL-1")->verdict,
                         came == 1 ? VERDICT_FAIL : VERDICT_PASS);
        history_free(&good);
    }
}

/* The leg transferred the caller away, and its CallManager died before it could stop the leg's
 * media. Only the case SENT has all of that. */
TEST(test_check__call_1_allows_silence_after_an_unfinished_transfer)
{
    enum { NO_KEY, OTHER_KEY, KEY_LATER, BACK, RETRIEVED, SENT, CASES };
    for (unsigned c = 0; c < CASES; c++) {
        good_run_make();
        struct history_leg *talk = &good_legs[GOOD_LEG_DONE];
        struct history_leg *other = &good_legs[GOOD_LEG_DONE + 1];
        assert_true(call_id_eq(talk->call, other->call));
        int64_t stopped = talk->end_us - 2000 * GOOD_MS;
        talk->gap_us = 2000 * GOOD_MS;

        struct event *key = good_run_event(EVENT_KEY_TAKEN, GOOD_SUB1,
                                           stopped + (c == KEY_LATER ? 100 : -100) * GOOD_MS);
        key->device = talk->device;
        key->call = talk->call;
        key->call.v += c == NO_KEY;
        key->value = c == OTHER_KEY ? KEY_ANSWER : KEY_TRANSFER_BLIND;

        struct event *end = good_run_event(EVENT_MEDIA_END, GOOD_FLEET, stopped);
        end->device = other->device;
        end->call = talk->call;

        if (c == RETRIEVED) {
            struct event *again =
                good_run_event(EVENT_KEY_TAKEN, GOOD_SUB1, stopped + 200 * GOOD_MS);
            again->device = talk->device;
            again->call = talk->call;
            again->value = KEY_RETRIEVE;
        }
        if (c == BACK) {
            struct event *begin = good_run_event(EVENT_MEDIA_BEGIN, GOOD_FLEET, stopped + 1);
            begin->device = other->device;
            begin->call = talk->call;
            begin->value = talk->device.v;
        }

        good_run_finish();
        assert_int_equal(good_run_judged("CALL-1")->verdict,
                         c == SENT ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* Phone 7 transfers its caller to phone 3, which answers while phone 7 is still listening. */
TEST(test_check__call_1_allows_silence_at_a_phone_that_was_not_told_of_its_transfer)
{
    enum { CUT_OFF, NO_FAULT, BACK, LONGER_GAP, CASES };
    const int64_t at = 55000 * GOOD_MS;

    for (unsigned c = 0; c < CASES; c++) {
        good_run_make();
        struct history_leg *talk =
            good_run_talk(5007, 0x700, at - 5000 * GOOD_MS, at + 2000 * GOOD_MS);
        struct history_leg *caller = &talk[1];
        talk->gap_us = (c == LONGER_GAP ? 3000 : 2000) * GOOD_MS;
        caller->end_us += 5000 * GOOD_MS;

        struct event *e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, at - 6000 * GOOD_MS);
        e->device = talk->device;
        e->peer = GOOD_SUB2;
        if (c != NO_FAULT) {
            good_run_cut(GOOD_SUB2, true, 1, at - 500 * GOOD_MS, HISTORY_FOREVER);
        }

        e = good_run_event(EVENT_KEY_TAKEN, GOOD_SUB2, at - 1);
        e->device = talk->device;
        e->call = talk->call;
        e->value = KEY_TRANSFER_BLIND;

        e = good_run_event(EVENT_MEDIA_END, GOOD_FLEET, at);
        e->device = caller->device;
        e->call = talk->call;

        e = good_run_event(EVENT_MEDIA_BEGIN, GOOD_FLEET, at + 1000 * GOOD_MS);
        e->device = caller->device;
        e->call = talk->call;
        e->value = c == BACK ? talk->device.v : 3;

        good_run_finish();
        assert_int_equal(good_run_judged("CALL-1")->verdict,
                         c == CUT_OFF ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_check__call_1_sees_a_hang_up_that_is_not_in_the_call_log_yet)
{
    good_run_make();
    struct history_leg *kept = &good_legs[GOOD_LEG_KEPT];
    struct history_leg *other = &good_legs[GOOD_LEG_KEPT + 1];
    other->gap_us = 2050 * GOOD_MS;
    other->end_us += 2000 * GOOD_MS;
    struct event *e = good_run_event(EVENT_CALL_END, GOOD_FLEET, kept->end_us);
    e->device = kept->device;
    e->call = kept->call;
    kept->open = true; /* it hung up, and its line is not in the log yet */
    good_run_finish();
    assert_int_equal(good_run_judged("CALL-1")->verdict, VERDICT_PASS);
    history_free(&good);
}

TEST(test_check__call_2_catches_a_hold_in_a_preserved_call)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_CALL_STATE, GOOD_FLEET, GOOD_FAULT + 2001 * GOOD_MS);
    e->device = good_legs[GOOD_LEG_KEPT].device;
    e->call = good_legs[GOOD_LEG_KEPT].call;
    e->value = LEG_HOLDING;

    good_run_caught("CALL-2");
}

TEST(test_check__cti_1_catches_an_event_that_is_applied_twice)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_CTI_APPLIED, GOOD_PGB, 60000 * GOOD_MS);
    e->value = 40;
    e->value2 = 102;

    good_run_caught("CTI-1");
}

TEST(test_check__cti_1_catches_events_applied_past_a_sequence_gap)
{
    good_run_make();
    struct event *gap = good_run_event(EVENT_CTI_GAP, GOOD_PGB, 60000 * GOOD_MS);
    gap->value = 41;
    gap->value2 = 43;
    struct event *e = good_run_event(EVENT_CTI_APPLIED, GOOD_PGB, 60001 * GOOD_MS);
    e->value = 43;
    e->value2 = 102;

    good_run_caught("CTI-1");
}

TEST(test_check__cti_2_catches_a_foreign_cti_manager)
{
    good_run_make();
    good_run_event(EVENT_PROVIDER_UP, GOOD_PGA, GOOD_FAULT + 1000 * GOOD_MS)->peer = GOOD_SUB2;
    good_run_caught("CTI-2");
}

TEST(test_check__tcd_1_catches_a_lost_row)
{
    good_run_make();
    good_rows[GOOD_ROW_DONE] = good_rows[--good.rows_n];
    good_run_caught("TCD-1");
}

TEST(test_check__tcd_2_catches_an_amended_row)
{
    good_run_make();
    snprintf(good_rows[GOOD_ROW_KEPT].hash, sizeof good_rows[0].hash, "amended");
    good_run_caught("TCD-2");
}

TEST(test_check__raft_1_catches_two_leaders_in_a_term)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_RAFT_STATE, GOOD_PUB, 60000 * GOOD_MS);
    e->value = RAFT_STATE_LEADER;
    e->value2 = 3;

    good_run_caught("RAFT-1");
}

TEST(test_check__raft_1_catches_a_node_that_serves_without_leading)
{
    good_run_make();
    good_run_find(EVENT_RAFT_SERVING, GOOD_SUB2, 0)->value2 = 4;
    good_run_caught("RAFT-1");
}

TEST(test_check__raft_2_catches_a_term_that_goes_back_over_a_restart)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_RAFT_STATE, GOOD_SUB1, GOOD_RETURN + 60 * GOOD_MS);
    e->value = RAFT_STATE_FOLLOWER;
    e->value2 = 1;

    good_run_caught("RAFT-2");
}

TEST(test_check__raft_2_catches_an_applied_index_that_decreases)
{
    good_run_make();
    good_run_find(EVENT_STATE_HASH, GOOD_PUB, 60000 * GOOD_MS)->value = 12;
    good_run_caught("RAFT-2");
}

TEST(test_check__raft_2_allows_replaying_the_log_after_a_restart)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_STATE_HASH, GOOD_SUB1, GOOD_RETURN + 60 * GOOD_MS);
    e->value = 8;
    e->value2 = 8 * 7919;

    good_run_finish();
    assert_int_equal(good_run_judged("RAFT-2")->verdict, VERDICT_PASS);
    history_free(&good);
}

TEST(test_check__raft_3_catches_a_leader_that_lacks_an_entry)
{
    good_run_make();
    good_run_find(EVENT_RAFT_SERVING, GOOD_SUB2, 0)->value = 30;
    good_run_caught("RAFT-3");
}

static void holds_entry(struct proc_id node, int64_t at_us, int64_t term, bool commits)
{
    struct event *e = good_run_event(EVENT_RAFT_ENTRY, node, at_us);
    e->value = 7;
    e->value2 = term;
    good_run_event(EVENT_RAFT_LOG, node, at_us + 1)->value2 = commits ? 7 : 6;
}

TEST(test_check__raft_3_names_an_overwritten_entry_only_if_it_was_committed)
{
    for (int committed = 0; committed <= 1; committed++) {
        good_run_make();
        holds_entry(GOOD_PUB, GOOD_END - 30 * GOOD_MS, 2, committed);
        holds_entry(GOOD_SUB2, GOOD_END - 20 * GOOD_MS, 3, true);
        holds_entry(GOOD_PUB, GOOD_END - 10 * GOOD_MS, 3, true);
        good_run_finish();

        const struct check_result *result = good_run_judged("RAFT-3");
        assert_int_equal(result->verdict, committed ? VERDICT_FAIL : VERDICT_PASS);
        assert_int_equal(strstr(result->observed, "entry 7 of term 2 is lost: pub") != NULL,
                         committed);
        history_free(&good);
    }
}

/* A paused leader resumes and serves in its own term after the next leader has committed more. It
 * lacks `lacks` entries from before the next term. */
static void leader_wakes(int64_t lacks)
{
    good_run_make();
    int64_t applied = good_run_find(EVENT_RAFT_SERVING, GOOD_SUB2, GOOD_FAULT)->value - lacks;
    const struct event *leads = good_run_find(EVENT_RAFT_STATE, GOOD_SUB2, GOOD_FAULT);
    struct event *e = good_run_event(EVENT_RAFT_STATE, GOOD_PUB, leads->at.us - 1 * GOOD_MS);
    e->value = RAFT_STATE_LEADER;
    e->value2 = leads->value2;
    good_run_find(EVENT_RAFT_STATE, GOOD_SUB2, GOOD_FAULT)->value2++;
    good_run_find(EVENT_RAFT_SERVING, GOOD_SUB2, GOOD_FAULT)->value2++;
    e = good_run_event(EVENT_RAFT_SERVING, GOOD_PUB, GOOD_END - 1 * GOOD_MS);
    e->value = applied;
    e->value2 = leads->value2 - 1;
}

TEST(test_check__raft_3_allows_a_paused_leader_to_miss_later_terms)
{
    leader_wakes(0);
    good_run_finish();
    assert_int_equal(good_run_judged("RAFT-3")->verdict, VERDICT_PASS);
    history_free(&good);

    leader_wakes(10);
    good_run_caught("RAFT-3");
}

TEST(test_check__raft_3_is_inconclusive_without_a_change_of_leader)
{
    good_run_make();
    good_run_find(EVENT_RAFT_SERVING, GOOD_SUB2, 0)->kind = EVENT_LINK_UP;
    good_run_finish();
    assert_int_equal(good_run_judged("RAFT-3")->verdict, VERDICT_INCONCLUSIVE);
    history_free(&good);
}

/* A leg is connected to phone 1010, whose CallManager dies before 1010 starts its media (UNTOLD).
 * The gap counts if 1010 did start (TOLD), if the leg ended before any fault (ALL_WELL), or if it
 * was connected seconds before the fault (TOO_EARLY). */
TEST(test_check__call_1_allows_silence_from_a_peer_whose_callmanager_died)
{
    enum { UNTOLD, TOLD, ALL_WELL, TOO_EARLY };
    for (unsigned what = UNTOLD; what <= TOO_EARLY; what++) {
        good_run_make();
        struct history_leg *leg = &good_legs[what == ALL_WELL ? GOOD_LEG_DONE : GOOD_LEG_KEPT];
        int64_t at =
            what == ALL_WELL || what == TOO_EARLY ? leg->answer_us + 1 : GOOD_FAULT + GOOD_MS;
        for (unsigned end = 0; end <= (what == TOLD ? 1 : 0); end++) {
            struct event *begin = good_run_event(EVENT_MEDIA_BEGIN, GOOD_FLEET, at + end);
            begin->device.v = end == 0 ? leg->device.v : 10;
            begin->call.v = end == 0 ? leg->call.v : 0x777;
            begin->value = end == 0 ? 10 : leg->device.v;
        }
        leg->gap_us = what == UNTOLD || what == TOLD ? 2000 * GOOD_MS : leg->end_us - at;

        good_run_finish();
        assert_int_equal(good_run_judged("CALL-1")->verdict,
                         what == UNTOLD ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_check__a_failure_names_only_the_counts_that_are_not_zero)
{
    struct check_result r = {.verdict = VERDICT_PASS, .observed = "all is well"};
    check_if_failed(&r, "%d calls were lost", 1);
    assert_string_equal(r.observed, "all is well");

    check_fail(&r, "%d of 9 phones left; %d calls were lost; %s; %d rows differ; %s", 0, 2, "", 10,
               "");
    assert_int_equal(r.verdict, VERDICT_FAIL);
    assert_string_equal(r.observed, "2 calls were lost; 10 rows differ");
}

TEST(test_check__a_failure_begins_with_the_finding_of_its_earliest_violation)
{
    struct check_result r = {0};
    for (int at = 3; at <= 5; at++) {
        check_expect(&r.example, (struct check_example){.at_us = at % 4 + 1}, "case %d", at);
    }

    check_fail(&r, "%d calls were lost", 3);
    assert_string_equal(r.observed, "case 4; 3 calls were lost");
}

/* A sentence may quote a program of the user. */
TEST(test_check__a_sentence_is_reported_as_it_was_written)
{
    struct check_result r = {.id = "X"};
    check_report(&r, VERDICT_FAIL, "exit 1: %s", "1 analysis of 1 series");
    assert_string_equal(r.observed, "exit 1: 1 analysis of 1 series");
}

/* A good run with a recovery near its end, and one more registration under this epoch. */
static void recover_and_register(uint32_t epoch)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_RAFT_ERA, GOOD_SUB2, 65000 * GOOD_MS);
    e->value = 2000000;
    e->value2 = 2000;
    e->epoch = 200000;

    /* The nodes restart, so all devices lose theirs. */
    for (uint32_t device = 1; device <= GOOD_PHONES + GOOD_GATEWAYS; device++) {
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 65000 * GOOD_MS)->device.v = device;
    }
    good_run_registers(GOOD_PHONES, GOOD_SUB2, epoch, 66000 * GOOD_MS, 2000002);
}

TEST(test_check__raft_2_excuses_only_the_first_term_of_a_node_that_starts_empty)
{
    for (int reports = 1; reports <= 2; reports++) {
        good_run_make();
        (void)good_run_event(EVENT_RAFT_EMPTY, GOOD_SUB1, GOOD_RETURN + 59 * GOOD_MS);
        for (int i = 0; i < reports; i++) {
            struct event *e =
                good_run_event(EVENT_RAFT_STATE, GOOD_SUB1, GOOD_RETURN + 60 * GOOD_MS + i);
            e->value = RAFT_STATE_FOLLOWER;
            e->value2 = 2 - i;
        }

        good_run_finish();
        assert_int_equal(good_run_judged("RAFT-2")->verdict,
                         reports == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_check__raft_2_lets_the_term_fall_only_when_a_node_begins_to_abstain)
{
    for (int starts = 1; starts <= 2; starts++) {
        good_run_make();
        for (int i = 0; i < starts; i++) {
            const int64_t at = GOOD_RETURN + (60 + i) * GOOD_MS;
            good_run_event(EVENT_ABSTAINS, GOOD_SUB1, at)->value = 1;

            struct event *e = good_run_event(EVENT_RAFT_STATE, GOOD_SUB1, at + 1);
            e->value = RAFT_STATE_FOLLOWER;
            e->value2 = 2 - i;
        }

        good_run_finish();
        assert_int_equal(good_run_judged("RAFT-2")->verdict,
                         starts == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_check__reg_1_catches_a_registration_of_an_era_that_is_over)
{
    recover_and_register(200001);
    good_run_finish();
    assert_int_equal(good_run_judged("REG-1")->verdict, VERDICT_PASS);
    history_free(&good);

    recover_and_register(50);
    good_run_caught("REG-1");
}

TEST(test_check__reg_1_catches_an_uncommitted_registration_after_a_recovery)
{
    recover_and_register(200001);
    good_run_find(EVENT_REGISTER_ACKED, GOOD_SUB2, 65000 * GOOD_MS)->epoch++;
    good_run_caught("REG-1");
}
