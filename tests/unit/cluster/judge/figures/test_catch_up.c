#include "cluster/judge/figures/catch_up.h"

#include "cluster/judge/figures/timings.h"
#include "node/base/fault_event.h"
#include "node/base/proc_set.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define MS INT64_C(1000)

enum { PUB = 1, SUB1, SUB2 };

static struct topology topology;
static struct catch_up returns;

static int set_up(void **)
{
    small_topology(&topology);
    returns = (struct catch_up){0};
    return 0;
}

static int tear_down(void **)
{
    topology_deinit(&topology);
    return 0;
}

static void happens(int64_t at_ms, struct event e)
{
    e.at.us = at_ms * MS;
    catch_up_take(&returns, &topology, &e);
}

static void applies(int64_t at_ms, uint16_t node, int index)
{
    struct event e = {.kind = EVENT_RAFT_LOG, .proc.v = node, .value = index, .value2 = index};
    snprintf(e.text, sizeof e.text, "%d", index);
    happens(at_ms, e);
}

static void starts(int64_t at_ms, uint16_t node)
{
    happens(at_ms, (struct event){.kind = EVENT_PROCESS_START, .proc.v = node});
}

static void hits(int64_t at_ms, enum event_kind what, enum fault_kind kind, uint16_t node)
{
    const struct proc_id id = {node};
    struct event e = {.kind = what};
    fault_event_write(&(struct fault_event){.id = 1, .kind = kind, .parts = {proc_set_of(id)}}, id,
                      &e);
    happens(at_ms, e);
}

TEST_WITH(test_catch_up__counts_from_the_start_to_what_was_committed_then, set_up, tear_down)
{
    applies(0, SUB2, 10);
    hits(100, EVENT_FAULT, FAULT_CRASH, SUB2);
    applies(900, PUB, 500);
    hits(1000, EVENT_HEAL, FAULT_CRASH, SUB2);
    starts(1030, SUB2);

    applies(1100, PUB, 600);
    applies(1110, SUB2, 499);
    assert_int_equal(catch_up_us(&returns), TIMINGS_NONE);

    applies(1200, SUB2, 500);
    applies(1300, SUB2, 600);
    assert_int_equal(catch_up_us(&returns), 170 * MS);
}

TEST_WITH(test_catch_up__a_node_that_starts_behind_a_cut_returns_at_the_heal, set_up, tear_down)
{
    applies(0, PUB, 500);
    hits(100, EVENT_FAULT, FAULT_UNPLUG, SUB2);
    hits(200, EVENT_FAULT, FAULT_CRASH, SUB2);
    starts(300, SUB2);

    hits(1000, EVENT_HEAL, FAULT_UNPLUG, SUB2);
    applies(1040, SUB2, 500);
    assert_int_equal(catch_up_us(&returns), 40 * MS);
}

TEST_WITH(test_catch_up__a_hung_node_returns_when_it_wakes_and_not_at_the_later_heal, set_up,
          tear_down)
{
    hits(100, EVENT_FAULT, FAULT_HANG, SUB2);
    applies(900, PUB, 500);
    happens(1000, (struct event){.kind = EVENT_LOOP_LATE, .proc.v = SUB2, .value = 900 * MS});
    applies(1080, SUB2, 500);
    hits(1100, EVENT_HEAL, FAULT_HANG, SUB2);

    assert_int_equal(catch_up_us(&returns), 80 * MS);
}

TEST_WITH(test_catch_up__neither_a_first_start_nor_a_slow_disk_is_a_return, set_up, tear_down)
{
    applies(0, PUB, 5);
    starts(10, SUB2);
    applies(50, SUB2, 5);
    hits(100, EVENT_FAULT, FAULT_DISK_SLOW, SUB2);
    hits(200, EVENT_HEAL, FAULT_DISK_SLOW, SUB2);

    assert_int_equal(catch_up_us(&returns), TIMINGS_NONE);
}

TEST_WITH(test_catch_up__one_that_never_ends_is_not_hidden_by_one_that_did, set_up, tear_down)
{
    applies(0, PUB, 5);
    for (uint16_t node = SUB1; node <= SUB2; node++) {
        hits(100, EVENT_FAULT, FAULT_HANG, node);
        hits(200, EVENT_HEAL, FAULT_HANG, node);
    }
    applies(230, SUB1, 5);

    assert_int_equal(catch_up_us(&returns), TIMINGS_NONE);
}
