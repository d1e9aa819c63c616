#include "cluster/judge/check/ledger/duplicates.h"
#include "cluster/judge/check/ledger/missed_legs.h"
#include "cluster/judge/check/ledger/tracked_legs.h"
#include "cluster/judge/check/ledger/truncated.h"

#include "tests/unit/cluster/judge/check/ledger_fixture.h"

#include <stdlib.h>
#include <string.h>

/* The side logs that it tracks a leg at the phone of leg_at; the time is in ms from T. */
static void tracks(struct proc_id side, uint64_t call, int64_t at_ms)
{
    struct event *e = good_run_event(EVENT_LEG_TRACKED, side, T + at_ms * GOOD_MS);
    e->call = (struct call_id){call};
    e->device = (struct device_id){7};
    e->value = (int64_t)call << 36;
}

static bool missed(uint32_t leg)
{
    good_run_finish();
    const bool result = missed_legs_by_pair(&good, &good_legs[leg], 5000);
    history_free(&good);
    return result;
}

TEST(test_tracked_legs__a_leg_is_unseen_only_if_no_surviving_side_tracked_it)
{
    switched();
    tracks(GOOD_PGB, 0x700, -1);
    assert_int_equal(found_at(leg_at(-2, 600)), LEDGER_UNSEEN);

    switched();
    tracks(GOOD_PGA, 0x700, 500);
    good_run_event(EVENT_PG_STANDBY, GOOD_PGA, T + 15000 * GOOD_MS);
    assert_int_equal(found_at(leg_at(-2, 600)), LEDGER_LOST);
}

TEST(test_tracked_legs__a_standby_owes_the_records_of_its_dead_peer_unless_it_slept)
{
    for (int sleeps = 0; sleeps < 2; sleeps++) {
        struct tracked_legs tracked;
        switched();
        tracks(GOOD_PGB, 0x700, -3000);
        good_run_fault(EVENT_FAULT, GOOD_PGA, sleeps ? "hang" : "disk_slow", T + 100 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_PGA, sleeps ? "hang" : "disk_slow", T + 700 * GOOD_MS);
        good_run_finish();

        tracked_legs_find(&good, &tracked);
        assert_int_equal(tracked.unwritten_n, sleeps ? 0 : 1);
        tracked_legs_free(&tracked);
        history_free(&good);
    }
}

TEST(test_tracked_legs__a_side_that_dies_after_it_gave_up_has_written_its_records)
{
    for (int gives_up = 0; gives_up < 2; gives_up++) {
        struct tracked_legs tracked;
        switched();
        tracks(GOOD_PGA, 0x700, 500);
        good_run_event(gives_up ? EVENT_PG_STANDBY : EVENT_PROVIDER_DOWN, GOOD_PGA,
                       T + GOOD_MS * 900);
        good_run_fault(EVENT_FAULT, GOOD_PGA, "power", T + 950 * GOOD_MS);
        good_run_finish();

        tracked_legs_find(&good, &tracked);
        assert_int_equal(tracked.unwritten_n, gives_up ? 1 : 0);
        tracked_legs_free(&tracked);
        history_free(&good);
    }
}

static void private_cut(enum event_kind kind, int64_t at_ms)
{
    good_run_fault(kind, GOOD_PGA, "partition private", T + at_ms * GOOD_MS);
}

TEST(test_tracked_legs__a_cut_excuses_the_standby_only_if_it_outlasted_the_copy)
{
    for (int outlasts = 0; outlasts < 2; outlasts++) {
        struct tracked_legs tracked;
        switched();
        private_cut(EVENT_FAULT, -2500);
        private_cut(EVENT_HEAL, outlasts ? -1050 : -1200);
        good_run_event(EVENT_PG_SYNCED, GOOD_PGA, T - 1100 * GOOD_MS)->peer = GOOD_PGB;
        tracks(GOOD_PGB, 0x700, -1000);
        good_run_finish();

        tracked_legs_find(&good, &tracked);
        assert_int_equal(tracked.unwritten_n, outlasts ? 0 : 1);
        tracked_legs_free(&tracked);
        history_free(&good);
    }
}

TEST(test_tracked_legs__a_side_that_takes_over_must_track_a_leg_that_is_up)
{
    switched();
    tracks(GOOD_PGA, 0x701, 9000);
    assert_true(missed(leg_at(200, 3000)));

    switched();
    tracks(GOOD_PGA, 0x700, 990);
    assert_false(missed(leg_at(200, 3000)));
}

/* Its line in the call log waits for the wrap-up data, so only its events show that it is over. */
TEST(test_tracked_legs__an_open_leg_is_up_until_it_ends_or_moves_to_another_call)
{
    static const struct {
        enum event_kind kind;
        uint64_t call;
        bool is_missed;
    } rows[] = {
        {EVENT_CALL_STATE, 0x700, true},
        {EVENT_CALL_END, 0x700, false},
        {EVENT_CALL_STATE, 0x702, false},
    };

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        switched();
        tracks(GOOD_PGA, 0x701, 9000);
        const uint32_t leg = leg_at(200, 200);
        good_legs[leg].open = true;

        struct event *e = good_run_event(rows[i].kind, GOOD_FLEET, T + 500 * GOOD_MS);
        e->device = good_legs[leg].device;
        e->call.v = rows[i].call;
        assert_int_equal(missed(leg), rows[i].is_missed);
    }
}

TEST(test_tracked_legs__only_a_fault_on_the_way_of_a_leg_excuses_the_side)
{
    switched();
    tracks(GOOD_PGA, 0x701, 9000);
    good_run_fault(EVENT_FAULT, GOOD_PUB, "hang", T);
    assert_true(missed(leg_at(200, 3000)));

    switched();
    tracks(GOOD_PGA, 0x701, 9000);
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", T + 1500 * GOOD_MS);
    assert_false(missed(leg_at(200, 3000)));
}

static void controller_link(enum event_kind kind, int64_t at_ms)
{
    struct event *e = good_run_event(kind, GOOD_PGA, T + at_ms * GOOD_MS);
    e->peer = GOOD_ICMA;
    strcpy(e->text, "controller");
}

TEST(test_tracked_legs__a_side_that_woke_is_excused_only_until_it_reaches_the_controller)
{
    for (int late = 0; late < 2; late++) {
        switched();
        tracks(GOOD_PGA, 0x701, 9000);
        good_run_fault(EVENT_FAULT, GOOD_ICMA, "hang", T + 2000 * GOOD_MS);
        good_run_fault(EVENT_FAULT, GOOD_PGA, "hang", T + 2000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_PGA, "hang", T + 3000 * GOOD_MS);
        good_run_fault(EVENT_HEAL, GOOD_ICMA, "hang", T + 3500 * GOOD_MS);

        controller_link(EVENT_LINK_DOWN, 3400);
        controller_link(EVENT_LINK_UP, late ? 7000 : 3600);
        assert_int_equal(missed(leg_at(4000, 7000)), !late);
    }
}

TEST(test_tracked_legs__a_side_of_release_1_0_is_not_blamed_for_its_missing_events)
{
    switched();
    assert_false(missed(leg_at(200, 3000)));
}

/* An event about the phone of leg_at. */
static struct event *logs(struct proc_id proc, enum event_kind kind, int64_t at_ms)
{
    struct event *e = good_run_event(kind, proc, T + at_ms * GOOD_MS);
    e->device = (struct device_id){7};
    return e;
}

/* The side writes a truncated record of the leg of `tracks`, and a logger stores it. */
static void cuts(struct proc_id side, int64_t at_ms)
{
    struct event *e = logs(side, EVENT_TCD_WRITTEN, at_ms);
    e->call = (struct call_id){0x700};
    e->reason = REASON_PROVIDER_LOST;
    e->value = INT64_C(0x700) << 36;
    e->value2 = 27;
    strcpy(e->text, "partial");

    row_at(false, true, at_ms);
    good_rows[good.rows_n - 1].key = e->value;
}

static void dials(void)
{
    struct event *e = logs(GOOD_FLEET, EVENT_CALL_BEGIN, 0);
    e->call = (struct call_id){0x700};
    e->value = CALL_DIALLED;
}

/* pgb tracks a leg from T on, and `writer` cuts it after 3 s. */
static void cut_by(struct proc_id writer)
{
    good_run_make();
    leg_at(0, 5000);
    dials();
    tracks(GOOD_PGB, 0x700, 0);
    cuts(writer, 3000);
}

static bool has_cause(void)
{
    good_run_finish();
    const bool result = !truncated_without_cause(&good, &good_rows[good.rows_n - 1]);
    history_free(&good);
    return result;
}

TEST(test_tracked_legs__a_truncated_record_needs_a_loss_between_its_call_and_itself)
{
    for (int64_t lost_ms = -1; lost_ms <= 3001; lost_ms += 1501) {
        cut_by(GOOD_PGB);
        logs(GOOD_FLEET, EVENT_DEVICE_LOST, lost_ms);
        assert_int_equal(has_cause(), lost_ms == 1500);
    }
}

/* A caller who waits in a queue may reach the agent in the next part of a run. */
TEST(test_tracked_legs__a_truncated_record_needs_a_cause_unless_its_call_began_before_a_trim)
{
    for (int64_t trim_ms = -500; trim_ms <= 500; trim_ms += 1000) {
        cut_by(GOOD_PGB);
        good.part.cut_us = T + trim_ms * GOOD_MS;
        good.part.from_us = T + 1000 * GOOD_MS;
        assert_int_equal(has_cause(), trim_ms > 0);
    }
}

TEST(test_tracked_legs__only_a_node_of_the_call_explains_a_truncated_record)
{
    for (int own = 0; own < 2; own++) {
        cut_by(GOOD_PGB);
        good_run_fault(EVENT_FAULT, own ? GOOD_SUB2 : GOOD_PUB, "crash", T + 2000 * GOOD_MS);
        assert_int_equal(has_cause(), own);
    }
}

TEST(test_tracked_legs__a_lost_fleet_explains_a_truncated_record_only_at_a_node_of_the_call)
{
    for (int own = 0; own < 2; own++) {
        cut_by(GOOD_PGB);
        struct event *e =
            good_run_event(EVENT_LINK_DOWN, own ? GOOD_SUB2 : GOOD_PUB, T + 2000 * GOOD_MS);
        e->peer = GOOD_FLEET;
        strcpy(e->text, "station");
        assert_int_equal(has_cause(), own);
    }
}

TEST(test_tracked_legs__a_hang_of_a_side_backdates_only_the_records_of_its_waking)
{
    for (int later = 0; later < 2; later++) {
        good_run_make();
        good_run_fault(EVENT_FAULT, GOOD_PGB, "hang", T);
        good_run_fault(EVENT_HEAL, GOOD_PGB, "hang", T + 60000 * GOOD_MS);
        good_run_finish();

        const struct history_row row = {.at_us = T + (later ? 80000 : 60001) * GOOD_MS};
        assert_int_equal(tracked_legs_earliest_us(&good, &row) < T, !later);
        history_free(&good);
    }
}

TEST(test_tracked_legs__a_side_may_cut_a_leg_as_it_gives_up_but_not_earlier)
{
    for (int goes_on = 0; goes_on < 2; goes_on++) {
        cut_by(GOOD_PGB);
        if (goes_on) {
            tracks(GOOD_PGB, 0x701, 3001);
        }
        good_run_event(EVENT_PG_STANDBY, GOOD_PGB, T + 3002 * GOOD_MS);
        assert_int_equal(has_cause(), !goes_on);
    }
}

TEST(test_tracked_legs__a_standby_may_cut_a_leg_only_after_it_lost_its_peer)
{
    for (int lost = 0; lost < 2; lost++) {
        cut_by(GOOD_PGA);
        struct event *e = good_run_event(EVENT_LINK_DOWN, GOOD_PGA, T + 2000 * GOOD_MS);
        e->peer = lost ? GOOD_PGB : GOOD_ICMA;
        strcpy(e->text, lost ? "private" : "controller");
        assert_int_equal(has_cause(), lost);
    }
}

TEST(test_tracked_legs__a_second_claim_to_the_device_explains_a_truncated_record)
{
    for (int rival = 0; rival < 2; rival++) {
        cut_by(GOOD_PGB);
        good_topology.policies.partition = PARTITION_ISLANDS;
        logs(GOOD_SUB2, EVENT_CLAIMED, -2000);
        logs(GOOD_PUB, EVENT_CLAIMED, -2000);
        logs(GOOD_PUB, EVENT_CLAIM_ENDED, rival ? 4000 : -1000);
        assert_int_equal(has_cause(), rival);
    }
}

TEST(test_tracked_legs__a_call_that_its_caller_never_heard_of_may_be_cut)
{
    for (int heard = 0; heard < 2; heard++) {
        good_run_make();
        leg_at(0, 5000);
        if (heard) {
            dials();
        }
        tracks(GOOD_PGB, 0x700, 0);
        cuts(GOOD_PGB, 3000);
        assert_int_equal(has_cause(), !heard);
    }
}

TEST(test_tracked_legs__no_loss_cuts_a_leg_in_wrapup)
{
    cut_by(GOOD_PGB);
    logs(GOOD_PGB, EVENT_AGENT_STATE, 1000)->value2 = AGENT_STATE_WORK_READY;
    logs(GOOD_FLEET, EVENT_DEVICE_LOST, 2000);
    assert_false(has_cause());
}

/* As when a SIP phone calls, and its node dies with the route point. */
TEST(test_tracked_legs__a_lost_route_point_ends_the_leg_of_a_caller_that_logs_no_end)
{
    for (int lost = 0; lost < 2; lost++) {
        struct tracked_legs tracked;
        good_run_make();
        const struct device_id point = topology_route_point(&good_topology, 0);
        struct event *e = good_run_event(EVENT_LEG_TRACKED, GOOD_PGB, T);
        e->call = (struct call_id){0x700};
        e->device = point;
        e->value = INT64_C(0x700) << 36;
        good_run_event(EVENT_OWNER_CHANGED, GOOD_SUB2, lost ? T + 1 : T - 1)->device = point;
        good_run_finish();

        tracked_legs_find(&good, &tracked);
        assert_int_equal(tracked.unwritten_n, lost);
        tracked_legs_free(&tracked);
        history_free(&good);
    }
}

TEST(test_tracked_legs__equal_records_are_duplicates_unless_the_call_rang_as_often)
{
    for (int returns = 0; returns <= 2; returns++) {
        good_run_make();
        good_rows[1] = good_rows[0];
        good_rows[1].key += 1 << 8;
        for (int i = 0; i < returns; i++) {
            struct event *e = good_run_event(EVENT_CALL_RETURNED, GOOD_SUB1, (5000 + i) * GOOD_MS);
            e->call = good_rows[0].call;
            e->device = topology_number(good.topology, good_rows[0].instrument);
        }
        good_run_finish();

        bool *repeats = duplicates_find(&good);
        unsigned found = 0;
        for (size_t i = 0; i < good.rows_n; i++) {
            found += repeats[i];
        }
        assert_int_equal(found, returns < 2);
        free(repeats);
        history_free(&good);
    }
}
