#include "cluster/judge/check/check.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>

TEST(test_check_home__home_1_catches_a_phone_that_fails_over_too_late)
{
    good_run_make();
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].kind == EVENT_REGISTERED && good_events[i].device.v == 9 &&
            good_events[i].epoch == 2) {
            good_events[i].at.us = GOOD_FAULT + 9000 * GOOD_MS;
        }
    }

    good_run_caught("HOME-1");
}

TEST(test_check_home__home_1_lengthens_its_bound_only_by_the_hang_of_the_fleet)
{
    for (int64_t hang_ms = 3000; hang_ms <= 5000; hang_ms += 2000) {
        good_run_make();
        for (struct event *e = good_events; e < good_events + good.events_n; e++) {
            if (e->kind == EVENT_REGISTERED && e->device.v == 9 && e->epoch == 2) {
                e->at.us = GOOD_FAULT + 9000 * GOOD_MS;
            }
        }
        good_run_fault(EVENT_FAULT, GOOD_FLEET, "hang", GOOD_FAULT + 1000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_FLEET, "hang", GOOD_FAULT + (1000 + hang_ms) * GOOD_MS);

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-1")->verdict == VERDICT_FAIL, hang_ms == 3000);
        history_free(&good);
    }
}

/* Without a majority no node may accept the phone's registration. */
TEST(test_check_home__home_1_lets_a_phone_wait_for_a_majority)
{
    good_run_make();
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].kind == EVENT_REGISTERED && good_events[i].device.v == 9 &&
            good_events[i].epoch == 2) {
            good_events[i].at.us = GOOD_FAULT + 9000 * GOOD_MS;
        }
    }
    good_run_fault(EVENT_FAULT, GOOD_PUB, "unplug", GOOD_FAULT + 50 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_PUB, "unplug", GOOD_FAULT + 8900 * GOOD_MS);

    good_run_finish();
    const struct check_result *r = good_run_judged("HOME-1");
    if (r->verdict != VERDICT_PASS) {
        fail_msg("%s", r->observed);
    }
    history_free(&good);
}

/* sub1 hangs too briefly for its phones to notice, and dies a moment later. Each outage is judged
 * alone. */
TEST(test_check_home__home_1_keeps_two_outages_apart)
{
    good_run_make();
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", GOOD_FAULT - 1000 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_SUB1, "hang", GOOD_FAULT - 700 * GOOD_MS);
    good_run_finish();
    const struct check_result *r = good_run_judged("HOME-1");
    if (r->verdict != VERDICT_PASS) {
        fail_msg("%s", r->observed);
    }
    history_free(&good);
}

/* The bound of a brief hang of sub1 ends just after its death, while the phone has no node. The
 * death explains that, unless the phone had lost sub1 before. */
TEST(test_check_home__home_1_asks_whether_a_phone_stayed_only_until_the_next_outage)
{
    for (unsigned stayed = 0; stayed < 2; stayed++) {
        good_run_make();
        for (struct event *e = good_events; e < good_events + good.events_n; e++) {
            if (e->kind == EVENT_REGISTERED && e->device.v == 9 && e->epoch == 2) {
                e->at.us = GOOD_FAULT + 1000 * GOOD_MS;
            } else if (e->kind == EVENT_DEVICE_LOST && e->device.v == 9) {
                e->at.us = GOOD_FAULT + (stayed == 1 ? 100 : -100) * GOOD_MS;
            }
        }

        const int64_t hang_us = GOOD_FAULT + 500 * GOOD_MS - good_topology.timers.home_bound.us;
        good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", hang_us);
        good_run_fault(EVENT_HEAL, GOOD_SUB1, "hang", hang_us + 300 * GOOD_MS);

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-1")->verdict,
                         stayed == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* The phone detects the loss of its node late. If it is in a call by then, it may finish the call
 * first; if it is idle, it must move within the bound. */
TEST(test_check_home__home_1_lets_a_phone_finish_its_call_after_a_late_loss)
{
    for (unsigned busy = 0; busy <= 1; busy++) {
        good_run_make();
        for (size_t i = 0; i < good.events_n; i++) {
            struct event *e = &good_events[i];
            if (e->kind == EVENT_REGISTERED && e->device.v == 9 && e->epoch == 2) {
                e->at.us = GOOD_FAULT + 9000 * GOOD_MS;
            } else if (e->kind == EVENT_DEVICE_LOST && e->device.v == 9) {
                e->at.us = GOOD_FAULT + 2000 * GOOD_MS;
            }
        }
        int64_t begin = GOOD_FAULT + (busy == 1 ? 1000 : 3000) * GOOD_MS;
        good_run_talk(5009, 0x709, begin, GOOD_FAULT + 8900 * GOOD_MS)->preserved = true;

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-1")->verdict,
                         busy == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* Remove the device's fallback to sub1. */
static void stays_away(uint32_t device)
{
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].kind == EVENT_REGISTERED && good_events[i].device.v == device &&
            good_events[i].epoch == 3) {
            good_events[i].kind = EVENT_LINK_UP;
        }
    }
}

TEST(test_check_home__home_1_catches_a_phone_that_never_goes_home)
{
    good_run_make();
    stays_away(9);
    good_run_caught("HOME-1");
}

/* Its home, sub1, applies writes up to a given time. */
TEST(test_check_home__home_1_lets_a_phone_stay_away_only_from_a_home_that_is_applying_a_backlog)
{
    const int64_t second = 1000 * GOOD_MS;
    const struct {
        int64_t behind_s, until_us;
        bool fails;
    } homes[] = {{5, GOOD_END, false}, {0, GOOD_END, true}, {5, 25 * second, true}};

    for (size_t i = 0; i < sizeof homes / sizeof homes[0]; i++) {
        good_run_make();
        stays_away(9);
        for (int64_t at = 10 * second; at <= GOOD_END; at += second) {
            good_run_event(EVENT_CONFIG_WRITTEN, GOOD_SUB2, at)->value = at / second;
            if (at <= homes[i].until_us) {
                good_run_event(EVENT_CONFIG_WRITTEN, GOOD_SUB1, at)->value =
                    at / second - homes[i].behind_s;
            }
        }

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-1")->verdict == VERDICT_FAIL, homes[i].fails);
        history_free(&good);
    }
}

/* The phone has no node at the end. A node without a lease cannot take it, but that is an excuse
 * only if the faults have left no majority. */
TEST(test_check_home__home_1_leaves_a_phone_to_live_1_only_if_no_node_can_serve_it)
{
    static const struct {
        bool majority, lease, fails;
    } cases[] = {{false, false, false}, {false, true, true}, {true, false, true}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const int64_t at_us = GOOD_END - 20000 * GOOD_MS;
        good_run_make();
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, at_us)->device.v = 9;
        good_run_event(cases[i].lease ? EVENT_LEASE_GOT : EVENT_LEASE_LOST, GOOD_SUB1, at_us);
        good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", at_us);
        if (!cases[i].majority) {
            good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", at_us);
        }

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-1")->verdict == VERDICT_FAIL, cases[i].fails);
        history_free(&good);
    }
}

static struct event *configure(const char *text, int64_t at_us)
{
    struct event *e = good_run_event(EVENT_CONFIG_WRITTEN, GOOD_PUB, at_us);
    snprintf(e->text, sizeof e->text, "%s", text);
    return e;
}

TEST(test_check_home__home_1_takes_no_replayed_setting_for_a_new_one)
{
    for (int replayed = 0; replayed <= 1; replayed++) {
        good_run_make();
        stays_away(9);
        configure("fallback=auto", GOOD_FAULT - 2000 * GOOD_MS)->value = 30;
        configure("fallback=manual", GOOD_FAULT - 1000 * GOOD_MS)->value = 31;
        configure("fallback=auto", GOOD_RETURN)->value = replayed ? 30 : 32;

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-1")->verdict == VERDICT_FAIL, !replayed);
        history_free(&good);
    }
}

TEST(test_check_home__home_1_lets_a_phone_stay_while_fallback_is_configured_as_manual)
{
    static const struct {
        const char *later;
        int64_t at_us;
        bool fails;
    } cases[] = {{"note.a=b", GOOD_RETURN, false},
                 {"fallback=", GOOD_RETURN, true},
                 {"fallback=auto", GOOD_RETURN, true},
                 {"fallback=auto", GOOD_END - 100 * GOOD_MS, false}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        good_run_make();
        stays_away(9);
        configure("fallback=manual", GOOD_FAULT - 1000 * GOOD_MS);
        configure(cases[i].later, cases[i].at_us);

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-1")->verdict == VERDICT_FAIL, cases[i].fails);
        history_free(&good);
    }
}

TEST(test_check_home__home_1_knows_the_newest_setting_that_a_snapshot_held)
{
    static const struct {
        const char *loaded, *written;
        int64_t written_index;
        bool fails;
    } cases[] = {{"fallback=manual", "note.a=b", 31, false},
                 {"fallback=manual", "fallback=auto", 29, false},
                 {"fallback=manual", "fallback=", 31, true},
                 {"fallback=", "fallback=manual", 29, true}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        good_run_make();
        stays_away(9);
        struct event *loaded = configure(cases[i].loaded, GOOD_FAULT - 2000 * GOOD_MS);
        loaded->kind = EVENT_CONFIG_LOADED;
        loaded->value = 30;
        configure(cases[i].written, GOOD_FAULT - 1000 * GOOD_MS)->value = cases[i].written_index;

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-1")->verdict == VERDICT_FAIL, cases[i].fails);
        assert_int_equal(good_run_judged("HOME-1")->must, cases[i].fails);
        history_free(&good);
    }
}

/* The last fault is not a node's, and the run ends before the devices have to be at home. It passes
 * if all are at home, and is inconclusive if one is not. */
TEST(test_check_home__home_1_passes_before_the_bound_if_all_devices_are_home)
{
    for (unsigned away = 0; away < 2; away++) {
        good_run_make();
        if (away == 1) {
            stays_away(9);
        }
        good_run_find(EVENT_FAULT, GOOD_GUEST, 0)->kind = EVENT_LINK_UP;
        good_run_find(EVENT_HEAL, GOOD_GUEST, 0)->kind = EVENT_LINK_UP;
        good_run_fault(EVENT_FAULT, GOOD_ICMA, "partition", GOOD_END - 2000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_ICMA, "partition", GOOD_END - 1000 * GOOD_MS);

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-1")->verdict,
                         away == 1 ? VERDICT_INCONCLUSIVE : VERDICT_PASS);
        history_free(&good);
    }
}

/* Gateways go home one at a time, each after its calls have ended, whatever their group. */
TEST(test_check_home__home_1_lets_a_gateway_wait_while_another_drains)
{
    for (int busy = 0; busy < 3; busy++) {
        good_run_make();
        stays_away(GOOD_GATEWAY);
        if (busy == 2) {
            good_topology.groups[1] = good_topology.groups[0];
            good_topology.groups_n = 2;
            good_topology.gateways[1].group = 1;
        }
        if (busy != 0) {
            good_legs[good.legs_n++] = (struct history_leg){.device = {GOOD_GATEWAY + 1},
                                                            .call = {77},
                                                            .begin_us = GOOD_RETURN - GOOD_MS,
                                                            .answer_us = GOOD_RETURN - GOOD_MS,
                                                            .end_us = GOOD_END - GOOD_MS};
        }

        good_run_finish();
        const struct check_result *r = good_run_judged("HOME-1");
        if (r->verdict != (busy != 0 ? VERDICT_PASS : VERDICT_FAIL)) {
            fail_msg("%s", r->observed);
        }
        history_free(&good);
    }
}

/* A gateway accepts calls while it waits for its turn, and its drain then waits for them. */
TEST(test_check_home__home_1_lets_a_gateway_wait_for_a_call_at_another_gateway)
{
    for (int drains = 0; drains < 2; drains++) {
        good_run_make();
        stays_away(GOOD_GATEWAY);
        good_legs[good.legs_n++] = (struct history_leg){.device = {GOOD_GATEWAY + 1},
                                                        .call = {77},
                                                        .begin_us = GOOD_RETURN + 3000 * GOOD_MS,
                                                        .answer_us = GOOD_RETURN + 3100 * GOOD_MS,
                                                        .end_us = GOOD_END - GOOD_MS};
        for (size_t i = 0; i < good.events_n && drains == 0; i++) {
            if (good_events[i].kind == EVENT_DRAIN) {
                good_events[i].kind = EVENT_LINK_UP;
            }
        }

        good_run_finish();
        const struct check_result *r = good_run_judged("HOME-1");
        if (r->verdict != (drains == 1 ? VERDICT_PASS : VERDICT_FAIL)) {
            fail_msg("%s", r->observed);
        }
        history_free(&good);
    }
}

TEST(test_check_home__home_2_catches_a_move_without_cause)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, 65000 * GOOD_MS);
    e->device.v = 3;
    e->peer = GOOD_SUB2;
    e->epoch = 4;

    good_run_caught("HOME-2");
}

/* The side is unplugged too briefly for any peer to detect it. */
TEST(test_check_home__live_1_lets_a_briefly_unplugged_pg_side_stay_active)
{
    good_run_make();
    good_run_fault(EVENT_FAULT, GOOD_PGB, "unplug", 50000 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_PGB, "unplug", 50300 * GOOD_MS);
    good_run_finish();
    const struct check_result *r = good_run_judged("LIVE-1");
    if (r->verdict != VERDICT_PASS) {
        fail_msg("%s", r->observed);
    }
    history_free(&good);
}

TEST(test_check_home__live_1_catches_a_cluster_without_an_active_side)
{
    good_run_make();
    good_run_find(EVENT_PG_ACTIVE, GOOD_PGB, 0)->kind = EVENT_PG_STANDBY;
    good_run_caught("LIVE-1");
}

/* Both sides hang in turn, and a controller that missed the switch grants the first side its old
 * epoch again. That side is then active without logging PG_ACTIVE again. */
TEST(test_check_home__live_1_counts_a_side_regranted_its_old_epoch_as_active)
{
    const int64_t t = 50000 * GOOD_MS;
    for (unsigned granted = 0; granted < 2; granted++) {
        good_run_make();
        int64_t epoch = good_run_find(EVENT_PG_ACTIVE, GOOD_PGB, 0)->value;
        good_run_fault(EVENT_FAULT, GOOD_PGB, "hang", t);
        good_run_fault(EVENT_HEAL, GOOD_PGB, "hang", t + 3900 * GOOD_MS);
        good_run_activates(GOOD_PGA, GOOD_SUB1, epoch + 1, t + 1000 * GOOD_MS);
        good_run_fault(EVENT_FAULT, GOOD_PGA, "hang", t + 3000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_PGA, "hang", t + 5900 * GOOD_MS);
        if (granted == 1) {
            struct event *e = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, t + 4000 * GOOD_MS);
            e->peer = GOOD_PGB;
            e->value = epoch;
        }
        good_run_event(EVENT_PG_STANDBY, GOOD_PGA, t + 6000 * GOOD_MS);

        good_run_finish();
        assert_int_equal(good_run_judged("LIVE-1")->verdict,
                         granted == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

/* The side that was granted its old epoch again stands down a moment later. The pair still has an
 * active side only if the successor never stood down. */
TEST(test_check_home__live_1_counts_the_successor_of_a_stale_side_as_active)
{
    const int64_t t = 50000 * GOOD_MS;
    for (unsigned c = 0; c < 4; c++) {
        const unsigned acts = c & 1;
        const enum event_kind ends = (c & 2) != 0 ? EVENT_PROVIDER_DOWN : EVENT_PG_STANDBY;
        good_run_make();
        int64_t epoch = good_run_find(EVENT_PG_ACTIVE, GOOD_PGB, 0)->value;
        good_run_fault(EVENT_FAULT, GOOD_PGB, "unplug", t);
        good_run_fault(EVENT_HEAL, GOOD_PGB, "unplug", t + 2000 * GOOD_MS);
        good_run_activates(GOOD_PGA, GOOD_SUB1, epoch + 1, t + 1000 * GOOD_MS);
        struct event *e = good_run_event(EVENT_PG_GRANTED, GOOD_ICMA, t + 2100 * GOOD_MS);
        e->peer = GOOD_PGB;
        e->value = epoch;
        if (acts == 0) {
            good_run_event(EVENT_PG_STANDBY, GOOD_PGA, t + 2120 * GOOD_MS);
        }
        good_run_event(ends, GOOD_PGB, t + 2150 * GOOD_MS);

        good_run_finish();
        assert_int_equal(good_run_judged("LIVE-1")->verdict,
                         acts == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_check_home__healing_one_fault_does_not_end_an_overlapping_outage)
{
    good_run_make();
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "partition", 40000 * GOOD_MS);
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "partition", 41000 * GOOD_MS);
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "slow", 42000 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "partition", 43000 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "slow", 44000 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "partition", 45000 * GOOD_MS);

    /* A service is healed while its node's network is still cut. */
    good_run_fault(EVENT_FAULT, GOOD_PUB, "stop ctimanager", 39000 * GOOD_MS);
    good_run_fault(EVENT_FAULT, GOOD_PUB, "partition", 40000 * GOOD_MS);
    struct event *started = good_run_event(EVENT_SERVICE_START, GOOD_PUB, 40900 * GOOD_MS);
    snprintf(started->text, sizeof started->text, "ctimanager");
    good_run_fault(EVENT_HEAL, GOOD_PUB, "stop ctimanager", 41000 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_PUB, "partition", 45000 * GOOD_MS);

    good_run_finish();
    assert_int_equal(history_calm_since(&good), 45000 * GOOD_MS);
    assert_true(history_disturbed(&good, GOOD_SUB2, 44500 * GOOD_MS, 44600 * GOOD_MS));
    assert_false(history_disturbed(&good, GOOD_SUB2, 45500 * GOOD_MS, 45600 * GOOD_MS));
    assert_true(history_disturbed(&good, GOOD_PUB, 44500 * GOOD_MS, 44600 * GOOD_MS));
    assert_false(history_disturbed(&good, GOOD_PUB, 45500 * GOOD_MS, 45600 * GOOD_MS));
    history_free(&good);
}

TEST(test_check_home__live_1_catches_a_route_point_without_an_owner)
{
    good_run_make();
    for (size_t i = 0; i < good.events_n; i++) {
        struct event *e = &good_events[i];
        if (e->kind == EVENT_OWNER_CHANGED && e->device.v == GOOD_ROUTE_POINT && e->epoch == 3) {
            e->peer.v = 0;
        }
    }

    good_run_caught("LIVE-1");
}

TEST(test_check_home__live_1_catches_a_phone_that_is_unregistered_at_the_end)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 60000 * GOOD_MS);
    e->device.v = 3;
    e->peer = GOOD_SUB1;

    good_run_caught("LIVE-1");
}

/* sub1 learns late that it won an old term, and a moment later follows the leader of a newer
 * term. */
TEST(test_check_home__live_1_takes_the_leader_from_the_highest_term)
{
    good_run_make();
    for (unsigned i = 0; i < 2; i++) {
        struct event *e =
            good_run_event(EVENT_RAFT_STATE, GOOD_SUB1, GOOD_RETURN + (200 + 10 * i) * GOOD_MS);
        e->value = i == 0 ? RAFT_STATE_LEADER : RAFT_STATE_FOLLOWER;
        e->value2 = i == 0 ? 2 : 3;
    }

    good_run_finish();
    const struct check_result *r = good_run_judged("LIVE-1");
    if (r->verdict != VERDICT_PASS) {
        fail_msg("%s", r->observed);
    }
    history_free(&good);
}

TEST(test_check_home__live_1_catches_a_cluster_without_a_leader)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_RAFT_STATE, GOOD_SUB2, 44000 * GOOD_MS);
    e->value = RAFT_STATE_FOLLOWER;
    e->value2 = 3;

    good_run_caught("LIVE-1");
}

TEST(test_check_home__live_1_is_inconclusive_if_the_run_ends_before_the_bound)
{
    good_run_make();
    struct event *e = good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 60000 * GOOD_MS);
    e->device.v = 3;
    e->peer = GOOD_SUB1;
    struct event *fault = good_run_event(EVENT_FAULT, GOOD_GUEST, 66000 * GOOD_MS);
    fault->peer = GOOD_PUB;
    snprintf(fault->text, sizeof fault->text, "crash");

    good_run_finish();
    assert_int_equal(good_run_judged("LIVE-1")->verdict, VERDICT_INCONCLUSIVE);
    history_free(&good);
}

static enum verdict live_1_after_cut(struct proc_id other, int64_t from, int64_t until)
{
    good_run_make();
    good_run_cut(GOOD_SUB1, true, 1, from, until);
    good_run_cut(other, false, 1, from, until);

    good_run_finish();
    const enum verdict verdict = good_run_judged("LIVE-1")->verdict;
    history_free(&good);
    return verdict;
}

TEST(test_check_home__live_1_is_inconclusive_if_phones_have_yet_to_notice_a_cut)
{
    const int64_t late = GOOD_END - 500 * GOOD_MS;
    assert_int_equal(live_1_after_cut(GOOD_FLEET, late, HISTORY_FOREVER), VERDICT_INCONCLUSIVE);

    /* A cut that was healed, is old, or does not part the phones from their node. */
    assert_int_equal(live_1_after_cut(GOOD_FLEET, late, late + GOOD_MS), VERDICT_PASS);
    assert_int_equal(live_1_after_cut(GOOD_FLEET, 55000 * GOOD_MS, HISTORY_FOREVER), VERDICT_PASS);
    assert_int_equal(live_1_after_cut(GOOD_PUB, late, HISTORY_FOREVER), VERDICT_PASS);
}

TEST(test_check_home__live_1_waits_for_a_call_at_a_branch_router_that_began_in_time)
{
    for (int64_t begin_s = 52; begin_s <= 62; begin_s += 10) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_FLEET, "unplug", 48000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_FLEET, "unplug", 50000 * GOOD_MS);
        good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, 49000 * GOOD_MS)->device.v = 3;
        good_legs[good.legs_n++] = (struct history_leg){.device = {3},
                                                        .call = {(uint64_t)GOOD_FLEET.v << 56 | 1},
                                                        .begin_us = begin_s * 1000 * GOOD_MS,
                                                        .end_us = 64000 * GOOD_MS};
        good_run_registers(3, GOOD_SUB1, 90, 64001 * GOOD_MS, 900);

        good_run_finish();
        assert_int_equal(good_run_judged("LIVE-1")->verdict,
                         begin_s == 52 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_check_home__home_1_exempts_devices_whose_backup_node_is_cut_off)
{
    good_run_make();
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].kind == EVENT_REGISTERED && good_events[i].device.v == 9 &&
            good_events[i].epoch == 2) {
            good_events[i].at.us = GOOD_FAULT + 9000 * GOOD_MS;
        }
    }
    struct event *fault = good_run_event(EVENT_FAULT, GOOD_GUEST, GOOD_FAULT + 100 * GOOD_MS);
    fault->peer = GOOD_SUB2;
    snprintf(fault->text, sizeof fault->text, "partition sub2");
    struct event *heal = good_run_event(EVENT_HEAL, GOOD_GUEST, GOOD_FAULT + 8000 * GOOD_MS);
    heal->peer = GOOD_SUB2;
    snprintf(heal->text, sizeof heal->text, "partition sub2");

    good_run_finish();
    assert_int_equal(good_run_judged("HOME-1")->verdict, VERDICT_PASS);
    history_free(&good);
}

/* sub1 restarts with a new incarnation, and no event recorded its crash. */
TEST(test_check_home__home_2_infers_a_crash_from_a_new_incarnation)
{
    for (unsigned crashed = 0; crashed < 2; crashed++) {
        good_run_make();
        good_run_find(EVENT_FAULT, GOOD_GUEST, 0)->kind = EVENT_LINK_UP;
        good_run_find(EVENT_HEAL, GOOD_GUEST, 0)->kind = EVENT_LINK_UP;
        struct event *start = good_run_find(EVENT_PROCESS_START, GOOD_SUB1, GOOD_RETURN);
        start->incarnation.v = crashed == 1 ? 2 : 1;

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-2")->verdict,
                         crashed == 1 ? VERDICT_PASS : VERDICT_FAIL);
        history_free(&good);
    }
}

TEST(test_check_home__home_2_catches_a_move_long_after_the_fault_was_over)
{
    good_run_make();
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB1, 50000 * GOOD_MS);
    good_run_event(EVENT_LEASE_GOT, GOOD_SUB1, 50500 * GOOD_MS);
    struct event *e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, 65000 * GOOD_MS);
    e->device.v = 3;
    e->peer = GOOD_SUB2;
    e->epoch = 4;

    good_run_caught("HOME-2");
}

/* The registry took the phone from its node long before that node learned of it. */
TEST(test_check_home__home_2_accepts_a_release_by_the_registry_as_a_cause)
{
    for (unsigned before = 0; before <= 1; before++) { /* 1: before the phone registered there */
        good_run_make();
        struct event *taken = good_run_event(EVENT_OWNER_CHANGED, GOOD_PUB, 55000 * GOOD_MS);
        taken->device.v = 3;
        taken->epoch = before == 1 ? 1 : 8;
        struct event *e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, 65000 * GOOD_MS);
        e->device.v = 3;
        e->peer = GOOD_SUB2;
        e->epoch = 9;

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-2")->verdict,
                         before == 1 ? VERDICT_FAIL : VERDICT_PASS);
        history_free(&good);
    }
}

/* A node drops the phones of a fleet that hangs for longer than their keepalives allow. */
TEST(test_check_home__home_2_accepts_a_long_and_recent_hang_of_the_fleet_as_a_cause)
{
    static const struct {
        int64_t from_ms, until_ms;
        enum verdict verdict;
    } rows[] = {
        {58000, 64990, VERDICT_PASS},
        {64500, 64990, VERDICT_FAIL},
        {48000, 54990, VERDICT_FAIL},
    };

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_FLEET, "hang", rows[i].from_ms * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_FLEET, "hang", rows[i].until_ms * GOOD_MS);
        struct event *e = good_run_event(EVENT_REGISTERED, GOOD_FLEET, 65000 * GOOD_MS);
        e->device.v = 3;
        e->peer = GOOD_SUB2;
        e->epoch = 4;

        good_run_finish();
        assert_int_equal(good_run_judged("HOME-2")->verdict, rows[i].verdict);
        history_free(&good);
    }
}

static void go_home_early(void)
{
    good_run_make();
    for (size_t i = 0; i < good.events_n; i++) {
        if (good_events[i].kind == EVENT_REGISTERED && good_events[i].device.v == 9 &&
            good_events[i].epoch == 3) {
            good_events[i].at.us = GOOD_RETURN + 1000 * GOOD_MS;
        }
    }
}

TEST(test_check_home__home_2_catches_a_fallback_before_the_watch_time_is_over)
{
    go_home_early();
    good_run_caught("HOME-2");
}

TEST(test_check_home__home_2_lets_the_phones_of_a_restarted_fleet_begin_at_home)
{
    go_home_early();
    good_run_event(EVENT_PROCESS_START, GOOD_FLEET, GOOD_RETURN + 900 * GOOD_MS);
    good_run_finish();
    assert_int_equal(good_run_judged("HOME-2")->verdict, VERDICT_PASS);
    history_free(&good);

    /* The phone has registered with its backup since this start. */
    go_home_early();
    good_run_event(EVENT_PROCESS_START, GOOD_FLEET, GOOD_FAULT - 1000 * GOOD_MS);
    good_run_caught("HOME-2");
}
