#include "cluster/judge/check/check.h"
#include "node/base/wiped.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <string.h>

TEST(test_check_registry__reg_1_catches_an_acknowledgement_without_a_commit)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, 60000 * GOOD_MS);
    e->device.v = 3;
    e->peer = GOOD_SUB1;
    e->epoch = 4;

    good_run_caught("REG-1");
}

TEST(test_check_registry__reg_1_catches_an_acknowledgement_before_the_commit)
{
    good_run_make();
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].kind == EVENT_OWNER_CHANGED && good_events[i].device.v == 3 &&
            good_events[i].epoch == 2) {
            good_events[i].at.us += 3 * GOOD_MS;
        }
    }

    good_run_caught("REG-1");
}

/* sub1's events about its first registrations are lost, and the other nodes applied them a
 * heartbeat later. `how` is sub1's fault. */
static void late_without_sub1(const char *how)
{
    good_run_make();
    for (size_t i = 0; i < good.events_n; i++) {
        struct event *e = &good_events[i];
        if (e->at.us < GOOD_FAULT && proc_id_eq(e->proc, GOOD_SUB1) &&
            (e->kind == EVENT_OWNER_CHANGED || e->kind == EVENT_REGISTER_ACKED)) {
            e->kind = EVENT_MONITORS;
        } else if (e->at.us < GOOD_FAULT && e->kind == EVENT_OWNER_CHANGED) {
            e->at.us += 50 * GOOD_MS;
        } else if (e->kind == EVENT_FAULT) {
            strcpy(e->text, how);
        }
    }
}

TEST(test_check_registry__reg_1_allows_for_events_lost_in_a_power_failure)
{
    late_without_sub1("power");
    good_run_finish();
    assert_int_equal(good_run_judged("REG-1")->verdict, VERDICT_PASS);
    history_free(&good);

    late_without_sub1("crash");
    good_run_caught("REG-1");
}

TEST(test_check_registry__reg_1_catches_an_epoch_that_falls_in_the_registry)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB2, 60000 * GOOD_MS);
    e->device.v = 3;
    e->peer = GOOD_SUB2;
    e->epoch = 2;
    e->value = 100000;

    good_run_caught("S1-ACKNOWLEDGED");
}

TEST(test_check_registry__reg_1_allows_two_changes_in_one_entry)
{
    good_run_make();
    good_run_event(EVENT_REGISTER_SENT, GOOD_FLEET, 59999 * GOOD_MS)->device.v = 3;
    for (uint16_t v = 1; v <= 3; v++) {
        for (uint32_t epoch = 4; epoch <= 5; epoch++) {
            struct event *e =
                good_run_event(EVENT_OWNER_CHANGED, (struct proc_id){v}, 60000 * GOOD_MS + epoch);
            e->device.v = 3;
            e->peer = epoch == 5 ? GOOD_SUB1 : (struct proc_id){0};
            e->epoch = epoch;
            e->value = 100000;
        }
    }

    good_run_finish();
    assert_int_equal(good_run_judged("REG-1")->verdict, VERDICT_PASS);
    history_free(&good);
}

TEST(test_check_registry__reg_2_catches_an_old_epoch)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_REGISTER_ACKED, GOOD_SUB2, 60000 * GOOD_MS);
    e->device.v = 3;
    e->epoch = 2;

    good_run_caught("REG-2");
}

TEST(test_check_registry__reg_2_catches_new_work_without_a_lease)
{
    good_run_make();
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB1, 700 * GOOD_MS);
    good_run_caught("REG-2");
}

TEST(test_check_registry__reg_2_allows_finishing_work_begun_under_a_lease)
{
    good_run_make();
    const struct event *sent = good_run_find(EVENT_REGISTER_SENT, GOOD_FLEET, GOOD_FAULT);
    const struct event *acked = good_run_find(EVENT_REGISTER_ACKED, GOOD_SUB2, GOOD_FAULT);
    assert_int_equal(sent->device.v, acked->device.v);
    assert_true(sent->at.us + 1 < acked->at.us);
    int64_t at = sent->at.us + 1;

    /* Remove the later acknowledgements, which would be new work without a lease. */
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].kind == EVENT_REGISTER_ACKED && good_events[i].at.us > at &&
            good_events[i].device.v != acked->device.v) {
            good_events[i].kind = EVENT_LINK_UP;
        }
    }
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB2, at);

    good_run_finish();
    assert_int_equal(good_run_judged("REG-2")->verdict, VERDICT_PASS);
    history_free(&good);
}

/* The node acknowledges a request from before it lost its lease, although the device has retried
 * since. */
TEST(test_check_registry__reg_2_matches_an_ack_to_its_request_by_counter)
{
    good_run_make();
    const struct event *acked = good_run_find(EVENT_REGISTER_ACKED, GOOD_SUB2, GOOD_FAULT);
    struct event first = *acked;
    int64_t at = first.at.us;
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].kind == EVENT_REGISTER_ACKED && good_events[i].at.us > at) {
            good_events[i].kind = EVENT_LINK_UP;
        }
    }
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB2, at - 20);
    struct event *again = good_run_event(EVENT_REGISTER_SENT, GOOD_FLEET, at - 10);
    again->device = first.device;
    again->peer = GOOD_SUB2;
    again->value = first.value + 1;

    good_run_finish();
    assert_int_equal(good_run_judged("REG-2")->verdict, VERDICT_PASS);
    history_free(&good);
}

static struct event *takes_key(struct proc_id node, uint32_t device, uint32_t epoch, enum key key,
                               int64_t at)
{
    struct event *e = good_run_event(EVENT_KEY_TAKEN, node, at);
    e->device.v = device;
    e->epoch = epoch;
    e->value = key;
    return e;
}

TEST(test_check_registry__reg_2_catches_a_key_under_an_old_epoch)
{
    good_run_make();
    takes_key(GOOD_SUB2, 3, 2, KEY_HOLD, 60000 * GOOD_MS);
    good_run_caught("REG-2");
}

TEST(test_check_registry__reg_2_catches_a_new_call_without_a_lease)
{
    good_run_make();
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB1, 60000 * GOOD_MS);
    takes_key(GOOD_SUB1, 3, 3, KEY_DIAL, 60500 * GOOD_MS);
    good_run_caught("REG-2");
}

TEST(test_check_registry__reg_2_lets_calls_end_without_a_lease)
{
    good_run_make();
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB1, 60000 * GOOD_MS);
    takes_key(GOOD_SUB1, 3, 3, KEY_HANGUP, 60500 * GOOD_MS);
    good_run_finish();
    assert_int_equal(good_run_judged("REG-2")->verdict, VERDICT_PASS);
    history_free(&good);
}

/* The command logs a kill before its signal. */
TEST(test_check_registry__reg_2_lets_an_island_work_until_its_kill_arrives)
{
    enum { DYING, RESTARTED, GAVE_UP, NEVER_DIES, CASES };
    for (int c = 0; c < CASES; c++) {
        good_run_begin("subscriber-fails");
        good_topology.policies.partition = PARTITION_ISLANDS;
        struct event *claim = good_run_event(EVENT_CLAIMED, GOOD_SUB1, GOOD_FAULT / 2);
        claim->device.v = 3;
        claim->epoch = 3;

        if (c == GAVE_UP) {
            good_run_event(EVENT_CLAIM_ENDED, GOOD_SUB1, GOOD_FAULT - GOOD_MS)->device.v = 3;
        }
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash", GOOD_FAULT);
        if (c == RESTARTED) {
            good_run_event(EVENT_SERVICE_START, GOOD_SUB1, GOOD_FAULT + GOOD_MS);
        }
        const int64_t after_ms = c == NEVER_DIES ? 2001 : 2;
        takes_key(GOOD_SUB1, 3, 3, KEY_DIAL, GOOD_FAULT + after_ms * GOOD_MS);

        good_run_finish();
        assert_int_equal(good_run_judged("REG-2")->verdict,
                         c == DYING ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_check_registry__reg_3_catches_a_stale_lookup)
{
    good_run_make();
    struct event *e = good_run_find(EVENT_LOOKED_UP, GOOD_RECORDER, GOOD_FAULT);
    e->peer = GOOD_SUB1;
    e->epoch = 1;

    good_run_caught("REG-3");
}

TEST(test_check_registry__reg_3_catches_a_lookup_of_an_owner_never_written)
{
    good_run_make();
    good_run_find(EVENT_LOOKED_UP, GOOD_RECORDER, 60000 * GOOD_MS)->peer = GOOD_PUB;
    good_run_caught("REG-3");
}

TEST(test_check_registry__reg_3_allows_an_old_owner_in_a_concurrent_lookup)
{
    good_run_make();
    struct event *e = good_run_find(EVENT_LOOKED_UP, GOOD_RECORDER, GOOD_FAULT);
    e->peer = GOOD_SUB1;
    e->epoch = 1;
    good_run_find(EVENT_LOOKUP_ASKED, GOOD_RECORDER, GOOD_FAULT)->at.us = GOOD_FAULT;

    good_run_finish();
    assert_int_equal(good_run_judged("REG-3")->verdict, VERDICT_PASS);
    history_free(&good);
}

/* The registration that lies between the two lookups is trimmed too. */
TEST(test_check_registry__reg_3_skips_a_lookup_whose_question_was_trimmed)
{
    good_run_make();
    struct event *e = good_run_find(EVENT_LOOKED_UP, GOOD_RECORDER, GOOD_FAULT);
    e->peer = GOOD_SUB1;
    e->epoch = 1;
    good_run_find(EVENT_LOOKUP_ASKED, GOOD_RECORDER, GOOD_FAULT)->kind = EVENT_LOOP_LATE;
    const uint32_t device = e->device.v;
    const int64_t cut_us = e->at.us;

    good_run_event(EVENT_LOOKUP_ASKED, GOOD_RECORDER, cut_us + GOOD_MS)->value = 9000;
    e = good_run_event(EVENT_LOOKED_UP, GOOD_RECORDER, cut_us + 2 * GOOD_MS);
    e->device.v = device;
    e->peer = GOOD_SUB2;
    e->epoch = 2;
    e->value = 9000;
    e->value2 = DEVICE_STATE_REGISTERED;

    good.part.cut_us = cut_us;
    good_run_finish();
    assert_int_equal(good_run_judged("REG-3")->verdict, VERDICT_PASS);
    history_free(&good);
}

/* The verdict on a stale lookup by a recorder whose clock is known only to within `error_us`. */
static enum verdict stale_lookup_with_clock_error(int64_t error_us)
{
    good_run_make();
    struct event *e = good_run_find(EVENT_LOOKED_UP, GOOD_RECORDER, GOOD_FAULT);
    e->peer = GOOD_SUB1;
    e->epoch = 1;
    good.clock_error_us[e->proc.v] = error_us;

    good_run_finish();

    const enum verdict verdict = good_run_judged("REG-3")->verdict;
    history_free(&good);
    return verdict;
}

TEST(test_check_registry__reg_3_orders_operations_only_beyond_the_clock_error)
{
    good_run_make();
    const int64_t asked_us = good_run_find(EVENT_LOOKUP_ASKED, GOOD_RECORDER, GOOD_FAULT)->at.us;

    assert_int_equal(stale_lookup_with_clock_error(asked_us - GOOD_FAULT), VERDICT_PASS);
    assert_int_equal(stale_lookup_with_clock_error(GOOD_MS), VERDICT_FAIL);
}

/* A phone retries 70 times. Case 0: each request is refused for lack of a quorum, so it had no
 * effect. A request that was rolled back (1) or sent twice (2) may have had one, and 70 of those
 * exceed the search's limit. */
TEST(test_check_registry__reg_3_ignores_requests_refused_without_a_quorum)
{
    for (unsigned c = 0; c < 3; c++) {
        good_run_make();
        uint32_t device = good_run_find(EVENT_LOOKED_UP, GOOD_RECORDER, GOOD_FAULT)->device.v;
        for (int64_t i = 0; i < 70; i++) {
            int64_t at = GOOD_FAULT + (200 + i) * GOOD_MS;
            /* The refusal, and the request once or twice. */
            for (unsigned nth = 0; nth < (c == 2 ? 3 : 2); nth++) {
                bool answer = nth == 0;
                struct event *e =
                    good_run_event(answer ? EVENT_REGISTER_REFUSED : EVENT_REGISTER_SENT,
                                   GOOD_FLEET, answer ? at + GOOD_MS / 2 : at);
                e->device.v = device;
                e->peer = GOOD_PUB;
                e->value = 5000 + i;
                if (answer) {
                    e->reason = c == 1 ? REASON_ROLLED_BACK : REASON_NO_QUORUM;
                }
            }
        }

        good_run_finish();
        assert_int_equal(good_run_judged("REG-3")->verdict,
                         c == 0 ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
        history_free(&good);
    }
}

TEST(test_check_registry__reg_3_is_inconclusive_without_lookups)
{
    good_run_make();
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].kind == EVENT_LOOKED_UP) {
            good_events[i].kind = EVENT_LINK_UP;
        }
    }

    good_run_finish();
    const struct check_result *r = good_run_judged("REG-3");
    assert_int_equal(r->verdict, VERDICT_INCONCLUSIVE);
    assert_non_null(strstr(r->observed, "no linearizable lookups"));
    assert_non_null(strstr(r->observed, "the recorder makes them in scenarios"));

    good_topology.procs_n--;
    assert_non_null(strstr(good_run_judged("REG-3")->observed, "the topology has none"));
    history_free(&good);
}

TEST(test_check_registry__reg_4_catches_replicas_with_different_hashes)
{
    good_run_make();
    good_run_find(EVENT_STATE_HASH, GOOD_SUB2, 0)->value2++;
    good_run_caught("REG-4");
}

/* What REG-4 says if `n` indexes have two hashes each, and those of the first `wrong` differ. */
static const char *reg_4_of(int64_t n, int64_t wrong)
{
    good_run_begin("subscriber-fails");
    for (int64_t index = 1; index <= n; index++) {
        good_run_hashes(GOOD_FAULT + index, index, false);
        good_events[good.events_n - 1].value2 += index <= wrong;
    }

    good_run_finish();
    const char *observed = good_run_judged("REG-4")->observed;
    history_free(&good);
    return observed;
}

TEST(test_check_registry__the_words_of_reg_4_agree_with_its_counts)
{
    assert_string_equal(reg_4_of(1, 0), "1 hash compared between replicas, all equal");
    assert_string_equal(reg_4_of(11, 0), "11 hashes compared between replicas, all equal");
    assert_non_null(strstr(reg_4_of(1, 1), "1 of 1 hash differs, first at index 1"));
    assert_non_null(strstr(reg_4_of(3, 1), "1 of 3 hashes differs, first at index 1"));
    assert_non_null(strstr(reg_4_of(3, 2), "2 of 3 hashes differ, first at index 1"));
}

TEST(test_check_registry__reg_4_catches_a_hash_that_differs_after_a_restart)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_STATE_HASH, GOOD_SUB1, GOOD_RETURN + 200 * GOOD_MS);
    const struct event *before = good_run_find(EVENT_STATE_HASH, GOOD_SUB1, 0);
    e->value = before->value;
    e->value2 = before->value2 + 1;
    e->incarnation.v = 2;

    good_run_caught("REG-4");
}

TEST(test_check_registry__reg_1_allows_for_the_events_of_a_killed_nodes_last_turn)
{
    const int64_t at = 60000 * GOOD_MS;
    enum { COMMITTED, NEVER_COMMITTED, LOGGED_ON, CASES };

    for (int c = 0; c < CASES; c++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash", at + 5 * GOOD_MS);

        struct event *e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, at);
        e->device.v = 3;
        e->peer = GOOD_SUB1;
        e->epoch = 9;

        if (c != NEVER_COMMITTED) {
            e = good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB2, at + 100 * GOOD_MS);
            e->device.v = 3;
            e->peer = GOOD_SUB1;
            e->epoch = 9;
            e->value = 9000;
        }
        if (c == LOGGED_ON) {
            good_run_event(EVENT_LEASE_GOT, GOOD_SUB1, at + GOOD_MS);
        }

        good_run_finish();
        assert_int_equal(good_run_judged("REG-1")->verdict,
                         c == COMMITTED ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_check_registry__reg_1_orders_two_machines_only_beyond_the_clock_error)
{
    static const struct {
        enum event_kind early;
        int64_t by_ms, error_us;
        enum verdict verdict;
    } cases[] = {
        {EVENT_REGISTERED, 5, 0, VERDICT_FAIL},
        {EVENT_REGISTERED, 5, 100, VERDICT_PASS}, /* by the drift since the start */
        {EVENT_REGISTERED, 50, 100, VERDICT_FAIL},
        {EVENT_REGISTERED, 50, 25000, VERDICT_PASS},
        {EVENT_REGISTER_ACKED, 5, 25000, VERDICT_FAIL}, /* a node agrees with its own clock */
    };

    for (size_t c = 0; c < sizeof cases / sizeof cases[0]; c++) {
        good_run_make();
        good.clock_error_us[GOOD_FLEET.v] = cases[c].error_us;
        good.clock_error_us[GOOD_SUB2.v] = cases[c].error_us;
        for (size_t i = 0; i < good.events_n; i++) {
            struct event *e = &good_events[i];
            if (e->kind == cases[c].early && e->device.v == 3 && e->epoch == 2) {
                e->at.us -= cases[c].by_ms * GOOD_MS;
            }
        }

        good_run_finish();
        assert_int_equal(good_run_judged("REG-1")->verdict, cases[c].verdict);
        history_free(&good);
    }
}

/* pub comes back without its disk, and gets no log until the end. */
static void empty_pub(void)
{
    const int64_t at = 50000 * GOOD_MS;
    good_run_make();

    size_t kept = 0;
    for (size_t i = 0; i < good.events_n; i++) {
        if (!proc_id_eq(good_events[i].proc, GOOD_PUB) || good_events[i].at.us < at) {
            good_events[kept++] = good_events[i];
        }
    }
    good.events_n = kept;

    good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", at);
    strcpy(good_run_event(EVENT_PROCESS_START, GOOD_PUB, at + GOOD_MS)->text, WIPED_START_TEXT);
    good_run_fault(EVENT_HEAL, GOOD_PUB, "crash", at + 2 * GOOD_MS);
}

TEST(test_check_registry__reg_1_lets_an_empty_node_wait_only_for_a_majority_of_the_others)
{
    empty_pub();
    good_run_caught("REG-1");

    empty_pub();
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", 49000 * GOOD_MS);
    good_run_finish();
    assert_int_equal(good_run_judged("REG-1")->verdict, VERDICT_PASS);
    history_free(&good);
}
