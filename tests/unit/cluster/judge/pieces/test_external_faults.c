#include "cluster/judge/pieces/external_faults.h"

#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

#define S INT64_C(1000000)

static struct event events[32];
static size_t n;
static uint64_t away;
static struct event *found;
static size_t found_n;

static struct event *add(enum event_kind kind, struct proc_id proc, int64_t at_s)
{
    struct event *e = &events[n++];
    *e = (struct event){
        .kind = kind, .proc = proc, .incarnation = {1}, .at = {at_s * S}, .wall_us = GOOD_WALL};
    return e;
}

static void ordered(enum event_kind kind, struct proc_id at_whom, const char *what, int64_t at_s)
{
    struct event *e = add(kind, GOOD_GUEST, at_s);
    e->peer = at_whom;
    e->value = 1;
    strcpy(e->text, what);
    event_complete(e);
}

/* icma has a session with pga from second 1. The last event of pga is at second 10. */
static int set_up(void **)
{
    good_run_make();
    n = 0;
    away = 0;
    found_n = 0;
    add(EVENT_PROCESS_START, GOOD_ICMA, 0);
    add(EVENT_PROCESS_START, GOOD_PGA, 0);
    add(EVENT_LINK_UP, GOOD_ICMA, 1)->peer = GOOD_PGA;
    add(EVENT_MONITORS, GOOD_PGA, 10);
    return 0;
}

static int tear_down(void **)
{
    free(found);
    found = NULL;
    return 0;
}

static void look(void)
{
    struct external_faults *scan = external_faults_new(&good_topology, 0);
    for (size_t i = 0; i < n; i++) {
        external_faults_take(scan, &events[i]);
    }
    external_faults_finish(&scan, away, &found, &found_n);
}

static void is(size_t nth, enum event_kind kind, const char *what, int64_t at_us)
{
    assert_true(nth < found_n);
    assert_int_equal(found[nth].kind, kind);
    assert_int_equal(found[nth].peer.v, GOOD_PGA.v);
    assert_int_equal(found[nth].value, FAULT_PART_OUTSIDE);
    assert_string_equal(found[nth].text, what);
    assert_int_equal(found[nth].at.us, at_us);
}

TEST_WITH(test_external_faults__an_unordered_restart_is_a_crash_dated_at_the_link_loss, set_up,
          tear_down)
{
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    add(EVENT_PROCESS_START, GOOD_PGA, 30)->incarnation.v = 2;
    add(EVENT_LINK_UP, GOOD_ICMA, 31)->peer = GOOD_PGA;
    look();
    assert_int_equal(found_n, 1);
    is(0, EVENT_FAULT, "crash", 20 * S - 1);
}

TEST_WITH(test_external_faults__a_process_that_loses_its_links_for_good_has_crashed, set_up,
          tear_down)
{
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    add(EVENT_MONITORS, GOOD_ICMA, 40);
    look();
    assert_int_equal(found_n, 1);
    is(0, EVENT_FAULT, "crash", 20 * S - 1);
}

TEST_WITH(test_external_faults__a_rebooted_or_unreachable_machine_counts_as_a_power_cut, set_up,
          tear_down)
{
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    struct event *again = add(EVENT_PROCESS_START, GOOD_PGA, 30);
    again->incarnation.v = 2;
    strcpy(again->text, EXTERNAL_FAULTS_BOOT);
    add(EVENT_LINK_UP, GOOD_ICMA, 31)->peer = GOOD_PGA;
    add(EVENT_LINK_DOWN, GOOD_ICMA, 40)->peer = GOOD_PGA;
    add(EVENT_MONITORS, GOOD_ICMA, 50);
    away = UINT64_C(1) << GOOD_PGA.v;
    look();
    assert_int_equal(found_n, 2);
    is(0, EVENT_FAULT, "power", 20 * S - 1);
    is(1, EVENT_FAULT, "power", 40 * S - 1);
}

static void lost(struct proc_id by, enum reason reason, int64_t at_s, int64_t silent_s)
{
    struct event *e = add(EVENT_LINK_DOWN, by, at_s);
    e->peer = GOOD_PGA;
    e->reason = reason;
    e->value = silent_s * S;
}

static void cut(struct proc_id whom, int64_t part)
{
    ordered(EVENT_FAULT, whom, "partition", 15);
    events[n - 1].epoch = 1;
    events[n - 1].value = part;
}

TEST_WITH(test_external_faults__a_cut_explains_no_loss_on_one_side_of_it, set_up, tear_down)
{
    cut(GOOD_ICMA, 1);
    cut(GOOD_PGA, FAULT_PART_OTHER);
    cut(GOOD_PGB, FAULT_PART_OTHER);
    lost(GOOD_ICMA, REASON_TIMEOUT, 16, 0);
    look();
    assert_int_equal(found_n, 0);

    free(found);
    lost(GOOD_PGB, REASON_TIMEOUT, 30, 0);
    look();
    assert_int_equal(found_n, 1);
    assert_int_equal(event_fault(&found[0]), FAULT_CRASH);
}

static void back(const char *how, int64_t at_s)
{
    struct event *e = add(EVENT_PROCESS_START, GOOD_PGA, at_s);
    e->incarnation.v = 2;
    strcpy(e->text, how);
}

/* A machine that loses power closes no connections, so its peers time out one by one, much
 * later. */
TEST_WITH(test_external_faults__a_power_cut_is_dated_at_the_last_message_to_any_peer, set_up,
          tear_down)
{
    lost(GOOD_ICMA, REASON_TIMEOUT, 30, 18);
    lost(GOOD_SUB1, REASON_TIMEOUT, 40, 27);
    lost(GOOD_PGB, REASON_TIMEOUT, 41, 30);
    back(EXTERNAL_FAULTS_BOOT, 60);
    lost(GOOD_ICMA, REASON_STALE_LINK, 70, 2); /* concerns the restarted pga */
    look();
    assert_int_equal(found_n, 1);
    is(0, EVENT_FAULT, "power", 13 * S);
}

TEST_WITH(test_external_faults__a_restart_before_any_timeout_is_dated_at_the_last_message, set_up,
          tear_down)
{
    static const char *const ends[][2] = {{EXTERNAL_FAULTS_BOOT, "power"}, {"", "crash"}};
    for (size_t i = 0; i < 2; i++) {
        free(found);
        n = 4;
        back(ends[i][0], 20);
        lost(GOOD_ICMA, REASON_STALE_LINK, 21, 7);
        lost(GOOD_SUB1, REASON_STALE_LINK, 22, 9);
        lost(GOOD_ICMA, REASON_STALE_LINK, 50, 4);
        look();
        assert_int_equal(found_n, 1);
        is(0, EVENT_FAULT, ends[i][1], 14 * S);
        assert_int_equal(found[0].wall_us, GOOD_WALL + 4 * S); /* pga's last event: second 10 */
    }
}

TEST_WITH(test_external_faults__an_injected_fault_is_not_inferred_a_second_time, set_up, tear_down)
{
    ordered(EVENT_FAULT, GOOD_PGA, "stop", 12); /* pga stops 7 s later */
    add(EVENT_PROCESS_STOP, GOOD_PGA, 19);
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    add(EVENT_PROCESS_START, GOOD_PGA, 30)->incarnation.v = 2;
    ordered(EVENT_FAULT, GOOD_PGA, "hang", 40);
    ordered(EVENT_HEAL, GOOD_PGA, "hang", 45);
    add(EVENT_LOOP_LATE, GOOD_PGA, 45)->value = 5 * S;
    look();
    assert_int_equal(found_n, 0);
}

TEST_WITH(test_external_faults__an_injected_crash_explains_only_one_restart, set_up, tear_down)
{
    ordered(EVENT_FAULT, GOOD_PGA, "crash", 12);
    add(EVENT_PROCESS_START, GOOD_PGA, 15)->incarnation.v = 2;
    add(EVENT_PROCESS_START, GOOD_PGA, 30)->incarnation.v = 3;
    look();
    assert_int_equal(found_n, 1);
    is(0, EVENT_FAULT, "crash", 15 * S);
}

TEST_WITH(test_external_faults__an_event_loop_that_is_seconds_late_counts_as_a_hang, set_up,
          tear_down)
{
    add(EVENT_LOOP_LATE, GOOD_PGA, 20)->value = 4 * S;
    add(EVENT_LOOP_LATE, GOOD_PGA, 30)->value = S / 10; /* a busy machine */
    look();
    assert_int_equal(found_n, 2);
    is(0, EVENT_FAULT, "hang", 16 * S);
    is(1, EVENT_HEAL, "hang", 20 * S);
}

TEST_WITH(test_external_faults__an_idle_or_partitioned_process_has_not_crashed, set_up, tear_down)
{
    add(EVENT_LINK_UP, GOOD_SUB1, 11)->peer = GOOD_PGA;
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    add(EVENT_MONITORS, GOOD_SUB1, 40); /* sub1 still has its session with pga */
    look();
    assert_int_equal(found_n, 0);
    free(found);
    ordered(EVENT_FAULT, GOOD_PGA, "partition 1", 41);
    add(EVENT_LINK_DOWN, GOOD_SUB1, 42)->peer = GOOD_PGA;
    add(EVENT_MONITORS, GOOD_SUB1, 50);
    look();
    assert_int_equal(found_n, 0);
}

static int64_t power_cut_us(void)
{
    struct external_faults_cuts cuts = {0};
    for (size_t i = 0; i < n; i++) {
        external_faults_cuts_take(&cuts, &events[i]);
    }
    assert_int_equal(cuts.n, 1);

    const int64_t at_us = cuts.at[0].at.us;
    free(cuts.at);
    return at_us;
}

TEST_WITH(test_external_faults__an_injected_power_cut_is_moved_to_the_last_event_or_message, set_up,
          tear_down)
{
    ordered(EVENT_FAULT, GOOD_PGA, "power", 11);
    assert_int_equal(power_cut_us(), 11 * S);

    add(EVENT_MONITORS, GOOD_PGA, 12);
    assert_int_equal(power_cut_us(), 12 * S);

    struct event *lost = add(EVENT_LINK_DOWN, GOOD_ICMA, 16);
    lost->peer = GOOD_PGA;
    lost->value = 3 * S;
    add(EVENT_PROCESS_START, GOOD_PGA, 30);
    add(EVENT_MONITORS, GOOD_PGA, 31);
    assert_int_equal(power_cut_us(), 13 * S);
}

/* STALE_LINK is an orderly close: the peer is alive. */
TEST_WITH(test_external_faults__a_process_that_closes_a_link_in_order_has_not_crashed, set_up,
          tear_down)
{
    struct event *e = add(EVENT_LINK_DOWN, GOOD_ICMA, 20);
    e->peer = GOOD_PGA;
    e->reason = REASON_STALE_LINK;
    add(EVENT_MONITORS, GOOD_ICMA, 40);
    look();
    assert_int_equal(found_n, 0);
}

TEST_WITH(test_external_faults__a_stop_is_no_crash_although_the_services_end_after_it, set_up,
          tear_down)
{
    add(EVENT_PROCESS_STOP, GOOD_PGA, 20);
    add(EVENT_SERVICE_STOP, GOOD_PGA, 20);
    add(EVENT_PROCESS_START, GOOD_PGA, 30)->incarnation.v = 2;
    look();

    assert_int_equal(found_n, 1);
    is(0, EVENT_FAULT, "stop", 20 * S);
}

TEST_WITH(test_external_faults__an_orderly_shutdown_of_the_cluster_is_no_fault, set_up, tear_down)
{
    add(EVENT_PROCESS_STOP, GOOD_PGA, 20);
    add(EVENT_LINK_DOWN, GOOD_ICMA, 20)->peer = GOOD_PGA;
    add(EVENT_PROCESS_STOP, GOOD_ICMA, 21);
    look();
    assert_int_equal(found_n, 0);
}

TEST_WITH(test_external_faults__a_stop_is_a_fault_if_its_machine_was_shut_down, set_up, tear_down)
{
    add(EVENT_PROCESS_STOP, GOOD_PGA, 20);
    add(EVENT_PROCESS_STOP, GOOD_ICMA, 40);
    away = UINT64_C(1) << GOOD_PGA.v;
    look();

    assert_int_equal(found_n, 1);
    is(0, EVENT_FAULT, "stop", 20 * S);
}

TEST_WITH(test_external_faults__machines_that_lose_power_together_need_no_witness, set_up,
          tear_down)
{
    away = UINT64_C(1) << GOOD_PGA.v;
    look();
    assert_int_equal(found_n, 0); /* icma still has its session */

    away |= UINT64_C(1) << GOOD_ICMA.v;
    look();
    assert_int_equal(found_n, 2);
    is(0, EVENT_FAULT, "power", 10 * S);
}
