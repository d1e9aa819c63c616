#include "cluster/judge/check/history/connectivity.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define S (1000 * GOOD_MS)

static void cut_at(enum event_kind kind, uint32_t id, struct proc_id alone, int64_t at)
{
    for (struct proc_id p = {1}; p.v <= GOOD_FLEET.v; p.v++) {
        good_run_fault(kind, p, "partition", at);
        good_events[good.events_n - 1].epoch = id;
        good_events[good.events_n - 1].value =
            proc_id_eq(p, alone) ? FAULT_PART_TARGET : FAULT_PART_OTHER;
    }
}

static void cut_off(uint32_t id, struct proc_id alone, int64_t from, int64_t until)
{
    cut_at(EVENT_FAULT, id, alone, from);
    cut_at(EVENT_HEAL, id, alone, until);
}

static void station_link(enum event_kind kind, int64_t at)
{
    struct event *e = good_run_event(kind, GOOD_FLEET, at);
    e->peer = GOOD_SUB1;
    snprintf(e->text, sizeof e->text, "station");
}

static bool watched(int64_t at)
{
    const struct event *active = history_last(&good, EVENT_PG_ACTIVE, GOOD_PGB, good.events_n);
    return connectivity_watched(&good, active, (struct device_id){7}, at, at + S);
}

TEST(test_connectivity__a_cut_parts_only_processes_on_different_sides)
{
    good_run_make();
    cut_off(7, GOOD_PUB, 50 * S, 55 * S);
    good_run_finish();

    assert_true(connectivity_hindered(&good, GOOD_SUB1, GOOD_PUB, 51 * S, 52 * S));
    assert_true(connectivity_hindered(&good, GOOD_PUB, GOOD_FLEET, 51 * S, 52 * S));
    assert_false(connectivity_hindered(&good, GOOD_SUB1, GOOD_FLEET, 51 * S, 52 * S));
    assert_true(watched(51 * S));
    history_free(&good);
}

TEST(test_connectivity__a_cut_without_known_sides_parts_all)
{
    good_run_make();
    cut_off(0, GOOD_PUB, 50 * S, 55 * S);
    good_run_finish();

    assert_true(connectivity_hindered(&good, GOOD_SUB1, GOOD_FLEET, 51 * S, 52 * S));
    history_free(&good);
}

TEST(test_connectivity__the_heal_of_one_cut_does_not_end_another)
{
    good_run_make();
    cut_off(7, GOOD_PUB, 50 * S, 60 * S);
    cut_off(8, GOOD_SUB2, 51 * S, 52 * S);
    good_run_finish();

    assert_true(connectivity_hindered(&good, GOOD_SUB1, GOOD_PUB, 55 * S, 56 * S));
    assert_false(connectivity_hindered(&good, GOOD_SUB1, GOOD_SUB2, 55 * S, 56 * S));
    history_free(&good);
}

TEST(test_connectivity__after_a_heal_a_way_is_closed_only_while_its_link_is_stalled)
{
    good_run_make();
    station_link(EVENT_LINK_UP, 40 * S);
    cut_off(7, GOOD_FLEET, 50 * S, 52 * S);
    station_link(EVENT_LINK_STALLED, 51 * S);
    station_link(EVENT_LINK_RESUMED, 53 * S);
    good_run_finish();

    assert_false(watched(50 * S));
    assert_false(watched(53 * S - 1));
    assert_true(watched(53 * S));
    history_free(&good);
}
