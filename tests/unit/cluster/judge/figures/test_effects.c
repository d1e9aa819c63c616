#include "cluster/judge/figures/effects.h"

#include "cluster/judge/figures/fault_words.h"
#include "node/base/directory.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>

#define LATER (50000 * GOOD_MS) /* everything is at home again */

static struct effects all;
static const struct effects_account *const any = &all.by[EFFECTS_ANY];
static const struct effects_account *const cost = &all.by[EFFECTS_FAULT];
static struct stalls_one held;

static int set_up(void **)
{
    held = (struct stalls_one){0};
    good_run_make();
    good_run_add_details();
    good_run_add_calls();
    return 0;
}

static int tear_down(void **)
{
    effects_deinit(&all);
    history_free(&good);
    return 0;
}

static void find(void)
{
    good_run_finish();
    effects_init(&all, &good_topology, 0);
    if (held.until_us != 0) {
        stalls_add(&all.stalls, held.from_us, held.until_us);
    }

    for (size_t i = 0; i < good.events_n; i++) {
        effects_take(&all, &good_events[i]);
    }
    effects_finish(&all, good.end_us);
}

static void cut_off(enum event_kind kind, struct proc_id who, int64_t at)
{
    for (uint16_t v = 1; v <= GOOD_RECORDER.v; v++) {
        good_run_fault(kind, (struct proc_id){v}, "partition", at);
        good_events[good.events_n - 1].value = v == who.v ? FAULT_PART_TARGET : FAULT_PART_OTHER;
    }
}

static void lose_idle_phone(uint32_t device, int64_t at)
{
    struct event *lost = good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, at);
    lost->device.v = device;
    lost->peer = GOOD_SUB1;
}

static void elect(struct proc_id node, int64_t at)
{
    good_run_event(EVENT_RAFT_STATE, node, at)->value = RAFT_STATE_LEADER;
}

TEST_WITH(test_effects__a_death_that_a_node_replays_detects_no_fault, set_up, tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_PUB, "hang", LATER);
    good_run_event(EVENT_NODE_DOWN, GOOD_SUB1, LATER + GOOD_MS)->peer = GOOD_PUB;
    good_run_event(EVENT_NODE_DOWN, GOOD_SUB2, LATER + 700 * GOOD_MS)->peer = GOOD_PUB; /* leads */
    find();

    assert_int_equal(all.at[1].timings.detect, 700 * GOOD_MS);
}

TEST(test_effects__a_node_that_has_started_and_not_served_only_repeats_a_death)
{
    struct node_deaths deaths = {0};
    const struct event start = {.kind = EVENT_PROCESS_START, .proc = GOOD_SUB1};
    const struct event down = {.kind = EVENT_NODE_DOWN, .proc = GOOD_SUB1, .peer = GOOD_PUB};
    const struct event serves = {.kind = EVENT_RAFT_SERVING, .proc = GOOD_SUB1};
    assert_false(node_deaths_is_echo(&deaths, &down));

    (void)node_deaths_is_echo(&deaths, &start);
    assert_true(node_deaths_is_echo(&deaths, &down));

    (void)node_deaths_is_echo(&deaths, &serves);
    assert_false(node_deaths_is_echo(&deaths, &down));
}

TEST_WITH(test_effects__timings_count_from_the_fault, set_up, tear_down)
{
    find();

    const struct timings t = effects_from_first(&all);
    assert_int_equal(t.fault_at, GOOD_FAULT);
    assert_int_equal(t.detect, 5 * GOOD_MS + 1);
    assert_int_equal(t.elect, 95 * GOOD_MS);
    assert_int_equal(t.first_rehome, 136 * GOOD_MS);
    assert_int_equal(t.p50, 206 * GOOD_MS);
    assert_int_equal(t.p99, 276 * GOOD_MS);
    assert_int_equal(t.last_rehome, 276 * GOOD_MS);
    assert_int_equal(t.pg_active, 1900 * GOOD_MS);
    assert_int_equal(t.steady, 1900 * GOOD_MS);
    assert_int_equal(t.moved, GOOD_PHONES + GOOD_GATEWAYS - 1);
    assert_int_equal(t.kept_in_call, 1);
    assert_int_equal(t.lost, 0);
}

TEST_WITH(test_effects__the_time_of_a_kept_call_is_no_outage, set_up, tear_down)
{
    find();

    /* Phone 1 talks for eight seconds after the fault, and registers 102 ms after its call. */
    assert_int_equal(any->devices.hit, GOOD_PHONES + GOOD_GATEWAYS);
    assert_int_equal(all.kept_calls, 1);
    assert_int_equal(any->devices.longest_us, 276 * GOOD_MS);
    assert_int_equal(any->logouts.hit, 10);

    /* Agents 5001 and 5005 count from the end of their calls. */
    assert_int_equal(any->logouts.total_us, (8 * 3000 + 1000 + 1400) * GOOD_MS);
}

TEST_WITH(test_effects__a_phone_that_registers_anew_at_the_fault_is_out_from_then_on, set_up,
          tear_down)
{
    find();
    const struct effects_outages usual = cost->devices;
    effects_deinit(&all);
    history_free(&good);

    lose_idle_phone(GOOD_PHONES, GOOD_FAULT - 500 * GOOD_MS);
    good_events[good.events_n - 1].reason = REASON_ORDERED;
    find();

    assert_int_equal(cost->devices.hit, usual.hit);
    assert_int_equal(cost->devices.total_us, usual.total_us);
}

TEST_WITH(test_effects__phones_are_out_while_their_server_hangs_unnoticed, set_up, tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", LATER);
    good_run_fault(EVENT_HEAL, GOOD_SUB1, "hang", LATER + 900 * GOOD_MS);
    find();

    assert_int_equal(all.at[1].timings.moved, 0);
    assert_int_equal(all.at[1].timings.phones_out, 900 * GOOD_MS);
    assert_int_equal(all.at[1].timings.steady, 900 * GOOD_MS);
    assert_int_equal(any->devices.cause, all.at[1].fault.number);
}

TEST_WITH(test_effects__a_later_fault_adds_only_to_the_lost_devices, set_up, tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "crash", LATER);
    lose_idle_phone(2, LATER + GOOD_MS);
    find();

    assert_true(all.at[1].timings.lost > 0);
    assert_int_equal(effects_from_first(&all).lost, all.at[1].timings.lost);
    assert_int_equal(effects_from_first(&all).idle, all.at[0].timings.idle);
}

TEST_WITH(test_effects__a_phone_that_hangs_up_during_a_second_fault_is_its_cost, set_up, tear_down)
{
    /* Phone 1 keeps its call for eight seconds after the first fault. */
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", GOOD_FAULT + 7000 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", GOOD_FAULT + 12000 * GOOD_MS);
    find();

    assert_int_equal(all.at[0].timings.phones_cost, 276 * GOOD_MS);
    assert_int_equal(all.at[1].timings.phones_cost, 5000 * GOOD_MS);
    assert_int_equal(all.at[1].logged_out, 0);
}

static void find_after_trim(int64_t cut_us)
{
    size_t i = 0;
    good_run_finish();
    effects_init(&all, &good_topology, cut_us);

    for (; good_events[i].at.us < cut_us; i++) {
        effects_take(&all, &good_events[i]);
    }
    effects_resume(&all);
    for (; i < good.events_n; i++) {
        effects_take(&all, &good_events[i]);
    }
    effects_finish(&all, good.end_us);
}

TEST_WITH(test_effects__an_outage_across_a_trim_counts_from_the_cut, set_up, tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", LATER);
    good_run_fault(EVENT_HEAL, GOOD_SUB1, "hang", LATER + 900 * GOOD_MS);
    find_after_trim(LATER + 200 * GOOD_MS);

    assert_int_equal(all.faults_n, 1);
    assert_int_equal(cost->devices.hit, GOOD_PHONES + GOOD_GATEWAYS);
    assert_int_equal(cost->devices.longest_us, 700 * GOOD_MS);
}

static void stall(struct proc_id proc, struct proc_id peer, int64_t from, int64_t until)
{
    good_run_event(EVENT_LINK_STALLED, proc, from)->peer = peer;
    good_run_event(EVENT_LINK_RESUMED, proc, until)->peer = peer;
}

TEST_WITH(test_effects__a_cut_lasts_until_both_ends_are_answered_again, set_up, tear_down)
{
    cut_off(EVENT_FAULT, GOOD_SUB1, LATER);
    cut_off(EVENT_HEAL, GOOD_SUB1, LATER + 800 * GOOD_MS);
    stall(GOOD_FLEET, GOOD_SUB1, LATER + 200 * GOOD_MS, LATER + 1400 * GOOD_MS);
    stall(GOOD_SUB1, GOOD_FLEET, LATER + 300 * GOOD_MS, LATER + 1500 * GOOD_MS);
    find();

    assert_int_equal(all.at[1].timings.phones_out, 1500 * GOOD_MS);
}

TEST_WITH(test_effects__a_slow_answer_is_no_outage, set_up, tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "slow 400ms", LATER);
    stall(GOOD_FLEET, GOOD_SUB1, LATER + 200 * GOOD_MS, LATER + 800 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_SUB1, "slow 400ms", LATER + 500 * GOOD_MS);
    find();

    assert_int_equal(all.at[1].timings.phones_out, 0);
}

TEST_WITH(test_effects__phones_and_callers_are_out_while_the_server_has_no_lease, set_up, tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", LATER);
    good_run_fault(EVENT_FAULT, GOOD_PGA, "disk_slow 10ms", LATER + 1);
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB1, LATER + 400 * GOOD_MS);
    good_run_event(EVENT_LEASE_GOT, GOOD_SUB1, LATER + 6400 * GOOD_MS);
    find();

    assert_int_equal(any->devices.longest_us, 6000 * GOOD_MS);
    assert_int_equal(any->devices.cause, all.at[1].fault.number);
    assert_int_equal(any->callers.longest_us, 6000 * GOOD_MS);
}

TEST_WITH(test_effects__a_newer_fault_elsewhere_gets_no_blame, set_up, tear_down)
{
    cut_off(EVENT_FAULT, GOOD_ICMA, GOOD_FAULT + 1);
    good_run_fault(EVENT_FAULT, GOOD_PGA, "disk_slow 10ms", GOOD_FAULT + 2);
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "clock +3s", GOOD_FAULT + 3);
    find();

    assert_int_equal(all.n, 4);
    assert_true(all.at[0].timings.moved > 0);
    assert_true(all.at[0].timings.pg_active > 0);
    for (uint32_t i = 1; i < all.n; i++) {
        assert_int_equal(all.at[i].timings.steady, 0);
    }
}

TEST_WITH(test_effects__an_earlier_harmless_fault_gets_no_blame, set_up, tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_PUB, "hang", GOOD_FAULT - 2000 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_PUB, "hang", GOOD_FAULT - 1000 * GOOD_MS);
    find();

    assert_int_equal(all.at[0].timings.phones_out, 0);
    assert_int_equal(any->devices.cause, all.at[1].fault.number);
    assert_int_equal(any->agents.cause, all.at[1].fault.number);
    assert_int_equal(any->callers.cause, all.at[1].fault.number);
}

TEST_WITH(test_effects__each_of_two_cuts_without_ids_has_its_own_end, set_up, tear_down)
{
    cut_off(EVENT_FAULT, GOOD_PUB, LATER);
    cut_off(EVENT_FAULT, GOOD_ICMA, LATER + 1000 * GOOD_MS);
    cut_off(EVENT_HEAL, GOOD_ICMA, LATER + 2000 * GOOD_MS);
    cut_off(EVENT_HEAL, GOOD_PUB, LATER + 3000 * GOOD_MS);
    find();

    char target[FAULT_WORDS_TARGET_LEN];
    assert_string_equal(fault_words_target(&good_topology, all.at[1].fault.parts, target),
                        "pub / rest");
    assert_int_equal(all.at[1].fault.until_us, LATER + 3000 * GOOD_MS);
    assert_int_equal(all.at[2].fault.until_us, LATER + 2000 * GOOD_MS);
}

TEST_WITH(test_effects__only_an_ordered_power_cut_is_called_one, set_up, tear_down)
{
    char clause[FAULT_WORDS_LEN];
    good_run_fault(EVENT_FAULT, GOOD_PUB, "power", LATER);
    find();

    struct site_fault *cut = &all.at[1].fault;
    assert_string_equal(fault_words_clause(&good_topology, cut, clause), "pub lost its power");

    cut->outside = true;
    assert_string_equal(fault_words_clause(&good_topology, cut, clause), "pub was turned off");
}

TEST_WITH(test_effects__steady_includes_a_phone_that_a_later_fault_moved, set_up, tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "slow 80ms", LATER);
    lose_idle_phone(3, LATER + 10 * GOOD_MS);
    good_run_registers(3, GOOD_SUB2, 9, LATER + 2000 * GOOD_MS, 900);
    find();

    assert_int_equal(effects_from_first(&all).steady, 2002 * GOOD_MS);
    assert_int_equal(effects_worst(&all).steady, 2002 * GOOD_MS);
}

TEST_WITH(test_effects__steady_includes_a_later_election_only_if_a_fault_caused_it, set_up,
          tear_down)
{
    elect(GOOD_PUB, LATER);
    good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", LATER + 1000 * GOOD_MS);
    elect(GOOD_SUB1, LATER + 1200 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_PUB, "crash", LATER + 2000 * GOOD_MS);
    elect(GOOD_SUB2, LATER + 9000 * GOOD_MS);
    find();

    assert_int_equal(effects_from_first(&all).steady, 1900 * GOOD_MS);
    assert_int_equal(all.at[1].timings.steady, 200 * GOOD_MS);
}

TEST_WITH(test_effects__a_phone_that_never_comes_back_leaves_the_run_unsteady, set_up, tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", GOOD_END - 2);
    lose_idle_phone(1, GOOD_END - 1);
    find();

    const struct timings worst = effects_worst(&all);
    assert_int_equal(worst.lost, 1);
    assert_true(worst.steady == TIMINGS_NONE);
    assert_true(effects_from_first(&all).steady == TIMINGS_NONE);
    assert_int_equal(worst.pg_active, all.at[0].timings.pg_active);
    assert_int_equal(any->devices.stranded, GOOD_PHONES + GOOD_GATEWAYS);
}

TEST_WITH(test_effects__a_leader_without_a_successor_leaves_the_run_unsteady, set_up, tear_down)
{
    elect(GOOD_PUB, LATER);
    good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", LATER + 1000 * GOOD_MS);
    find();

    assert_true(effects_from_first(&all).steady == TIMINGS_NONE);
}

TEST_WITH(test_effects__an_election_counts_if_the_old_leader_wins_it, set_up, tear_down)
{
    elect(GOOD_PUB, LATER);
    good_run_fault(EVENT_FAULT, GOOD_PUB, "hang", LATER + 1000 * GOOD_MS);
    good_run_fault(EVENT_HEAL, GOOD_PUB, "hang", LATER + 2000 * GOOD_MS);
    elect(GOOD_PUB, LATER + 2200 * GOOD_MS);
    find();

    assert_int_equal(all.at[1].timings.elect, 1200 * GOOD_MS);
}

TEST_WITH(test_effects__a_standstill_of_the_recorder_is_no_fault, set_up, tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_RECORDER, "hang", LATER);
    good_events[good.events_n - 1].value = FAULT_PART_OUTSIDE;
    good_run_fault(EVENT_FAULT, GOOD_PUB, "hang", GOOD_FAULT - 1000 * GOOD_MS);
    good_events[good.events_n - 1].value = FAULT_PART_OUTSIDE;
    find();

    assert_int_equal(all.n, 2);
    assert_int_equal(all.ordered_n, 1);
    assert_int_equal(effects_from_first(&all).fault_at, GOOD_FAULT);
}

TEST_WITH(test_effects__a_node_that_is_removed_by_hand_is_one_fault, set_up, tear_down)
{
    static const char *const services[] = {"ctimanager", "callmanager"};
    for (size_t i = 0; i < 2; i++) {
        struct event *stop = good_run_event(EVENT_SERVICE_STOP, GOOD_SUB1, LATER + (int64_t)i);
        stop->reason = REASON_NOT_MEMBER;
        snprintf(stop->text, sizeof stop->text, "%s", services[i]);
    }
    find();

    assert_int_equal(all.ordered_n, 2);
    assert_int_equal(all.at[1].fault.kind, FAULT_REMOVE);
    assert_int_equal(any->devices.cause, all.at[1].fault.number);
}

/* -- What is the cost of a fault, and what is not. -- */

#define SETTLED (GOOD_RETURN - 4000 * GOOD_MS) /* sub1 is still dead, and everybody has moved */

static struct event *about(enum event_kind kind, struct proc_id proc, uint32_t device, int64_t at)
{
    struct event *e = good_run_event(kind, proc, at);
    e->device.v = device;
    return e;
}

TEST(test_effects__stalls_that_overlap_are_one)
{
    struct stalls stalls = {0};
    stalls_add(&stalls, 50, 60);
    stalls_add(&stalls, 10, 20);
    stalls_add(&stalls, 30, 40);
    stalls_add(&stalls, 15, 30);

    const struct stalls_sum sum = stalls_within(&stalls, 12, 55);
    assert_int_equal(sum.n, 2);
    assert_int_equal(sum.longest_us, 28);
    assert_int_equal(sum.total_us, 33);
    stalls_deinit(&stalls);
}

TEST_WITH(test_effects__a_stall_in_a_failover_is_taken_off_its_cost, set_up, tear_down)
{
    held = (struct stalls_one){GOOD_FAULT - 500 * GOOD_MS, GOOD_FAULT + 100 * GOOD_MS};
    find();

    assert_int_equal(effects_from_first(&all).phones_out, 276 * GOOD_MS);
    assert_int_equal(effects_from_first(&all).phones_cost, 176 * GOOD_MS);
    assert_true(all.stalled);
}

TEST_WITH(test_effects__a_lease_that_a_stall_ends_is_no_cost_of_a_dead_node, set_up, tear_down)
{
    held = (struct stalls_one){SETTLED, SETTLED + 900 * GOOD_MS};
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB2, SETTLED + 400 * GOOD_MS);
    elect(GOOD_PUB, SETTLED + 1300 * GOOD_MS);
    good_run_event(EVENT_LEASE_GOT, GOOD_SUB2, SETTLED + 1400 * GOOD_MS);
    find();

    assert_int_equal(all.by[EFFECTS_STALL].devices.longest_us, 1000 * GOOD_MS);
    assert_int_equal(cost->devices.longest_us, 276 * GOOD_MS);
    assert_int_equal(cost->callers.hit, 1);
    assert_int_equal(effects_from_first(&all).steady, 1900 * GOOD_MS);
}

TEST_WITH(test_effects__a_stall_does_not_hide_a_long_outage, set_up, tear_down)
{
    held = (struct stalls_one){LATER + 900 * GOOD_MS, LATER + 1200 * GOOD_MS};
    good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", LATER);
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB1, LATER + 1000 * GOOD_MS);
    good_run_event(EVENT_LEASE_GOT, GOOD_SUB1, LATER + 7000 * GOOD_MS);
    find();

    assert_int_equal(cost->devices.longest_us, 5800 * GOOD_MS);
}

TEST_WITH(test_effects__a_crash_during_a_hang_of_the_machine_has_its_cost, set_up, tear_down)
{
    held = (struct stalls_one){GOOD_FAULT - 1500 * GOOD_MS, GOOD_FAULT + 2 * GOOD_MS};
    good_run_fault(EVENT_FAULT, GOOD_FLEET, "hang", held.from_us);
    good_events[good.events_n - 1].value = FAULT_PART_OUTSIDE;
    good_run_fault(EVENT_HEAL, GOOD_FLEET, "hang", held.until_us);
    good_events[good.events_n - 1].value = FAULT_PART_OUTSIDE;
    find();

    assert_int_equal(all.faults_n, 1);
    assert_int_equal(cost->devices.hit, GOOD_PHONES + GOOD_GATEWAYS);
    assert_int_equal(cost->devices.longest_us, 274 * GOOD_MS);
    assert_int_equal(cost->logouts.hit, 10);
    assert_int_equal(cost->callers.hit, 1);
}

TEST_WITH(test_effects__a_queue_while_all_agents_work_is_no_cost, set_up, tear_down)
{
    good_topology.traffic.talk_mean.us = 1000 * GOOD_MS;
    good_run_fault(EVENT_FAULT, GOOD_PUB, "hang", LATER);
    about(EVENT_CALL_BEGIN, GOOD_FLEET, GOOD_GATEWAY, LATER + 1)->value = CALL_DIALLED;
    good_run_event(EVENT_ROUTED, GOOD_ICMA, LATER + 2)->value2 = ROUTE_QUEUED;
    about(EVENT_CALL_END, GOOD_FLEET, GOOD_GATEWAY, GOOD_END - 1)->reason = REASON_ABANDONED;
    find();

    assert_int_equal(all.at[1].timings.callers_out, GOOD_END - LATER - 2);
    assert_int_equal(all.at[1].timings.callers_cost, 0);
    assert_int_equal(all.by[EFFECTS_UNEXPLAINED].callers.hit, 0);
}

/* The router queues a caller, who waits until the run ends. */
static void queue_caller(uint64_t call, int64_t dialled_at, int64_t queued_at)
{
    struct event *e = about(EVENT_CALL_BEGIN, GOOD_FLEET, GOOD_GATEWAY, dialled_at);
    e->call.v = call;
    e->value = CALL_DIALLED;

    e = good_run_event(EVENT_ROUTED, GOOD_ICMA, queued_at);
    e->call.v = call;
    e->value2 = ROUTE_QUEUED;

    e = about(EVENT_CALL_END, GOOD_FLEET, GOOD_GATEWAY, GOOD_END - 1);
    e->call.v = call;
    e->reason = REASON_ABANDONED;
}

static void hang_sub1(int64_t at, int64_t for_us)
{
    good_run_fault(EVENT_FAULT, GOOD_SUB1, "hang", at);
    good_run_fault(EVENT_HEAL, GOOD_SUB1, "hang", at + for_us);
}

TEST_WITH(test_effects__faults_during_a_wait_for_busy_agents_cost_only_their_own_time, set_up,
          tear_down)
{
    good_topology.traffic.agent_calls_mps = 1000;
    queue_caller(900, LATER + 2, LATER + 1);
    hang_sub1(LATER + 2000 * GOOD_MS, 700 * GOOD_MS);
    hang_sub1(LATER + 9000 * GOOD_MS, 900 * GOOD_MS);
    find();

    assert_int_equal(all.at[1].timings.callers_cost, 700 * GOOD_MS);
    assert_int_equal(all.at[2].timings.callers_cost, 900 * GOOD_MS);
    assert_int_equal(all.by[EFFECTS_UNEXPLAINED].callers.hit, 0);
    assert_int_equal(any->callers.longest_us, GOOD_END - LATER - 2);
}

TEST_WITH(test_effects__a_caller_whom_the_router_ignores_is_no_wait_for_busy_agents, set_up,
          tear_down)
{
    queue_caller(900, LATER + 1, LATER + 2);
    hang_sub1(LATER + 2000 * GOOD_MS, 700 * GOOD_MS);
    queue_caller(901, LATER + 2800 * GOOD_MS, LATER + 8000 * GOOD_MS);
    find();

    assert_int_equal(all.at[1].timings.callers_cost, 6000 * GOOD_MS);
}

TEST_WITH(test_effects__a_logout_long_after_the_phone_went_home_is_no_cost, set_up, tear_down)
{
    about(EVENT_FALLBACK, GOOD_FLEET, 3, LATER);
    struct event *out = about(EVENT_AGENT_STATE, GOOD_PGB, 3, LATER + 3000 * GOOD_MS);
    snprintf(out->text, sizeof out->text, "%u", LOGOUT_PHONE_LOST);
    about(EVENT_AGENT_STATE, GOOD_PGB, 3, LATER + 9000 * GOOD_MS)->value2 = AGENT_STATE_READY;
    find();

    assert_int_equal(all.by[EFFECTS_HOMING].agents.longest_us, 6000 * GOOD_MS);
    assert_int_equal(cost->agents.longest_us, 3000 * GOOD_MS);
}

TEST_WITH(test_effects__a_phone_that_goes_home_during_an_outage_is_what_logs_its_agent_out, set_up,
          tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "hang", LATER);
    about(EVENT_FALLBACK, GOOD_FLEET, 3, LATER + 100 * GOOD_MS);
    struct event *out = about(EVENT_AGENT_STATE, GOOD_PGB, 3, LATER + 200 * GOOD_MS);
    snprintf(out->text, sizeof out->text, "%u", LOGOUT_PHONE_LOST);
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", LATER + 300 * GOOD_MS);
    about(EVENT_AGENT_STATE, GOOD_PGB, 3, LATER + 400 * GOOD_MS)->value2 = AGENT_STATE_READY;
    find();

    assert_int_equal(all.by[EFFECTS_HOMING].agents.hit, 1);
    assert_int_equal(all.at[1].logged_out, 0);
    assert_int_equal(all.at[1].timings.agents_cost, 400 * GOOD_MS);
}

TEST_WITH(test_effects__a_device_that_two_faults_move_in_turn_counts_once_for_each, set_up,
          tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_PUB, "disk_full", LATER);
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "disk_full", LATER + 1);
    good_events[good.events_n - 1].epoch = 77;
    for (int64_t i = 1; i <= 4; i++) {
        lose_idle_phone(3, LATER + i * GOOD_MS);
        good_events[good.events_n - 1].peer = i % 2 == 0 ? GOOD_SUB2 : GOOD_PUB;
        about(EVENT_REGISTERED, GOOD_FLEET, 3, LATER + i * GOOD_MS + 1)->peer = GOOD_SUB1;
    }
    find();

    assert_int_equal(all.at[1].timings.moved, 1);
    assert_int_equal(all.at[2].timings.moved, 1);
}

TEST_WITH(test_effects__a_cut_record_counts_once_and_only_if_it_is_stored, set_up, tear_down)
{
    good_run_fault(EVENT_FAULT, GOOD_PGB, "hang", LATER);
    for (int64_t i = 0; i < 4; i++) {
        struct event *e = about(EVENT_TCD_WRITTEN, i < 2 ? GOOD_PGA : GOOD_PGB, 3, LATER + 1 + i);
        snprintf(e->text, sizeof e->text, "partial");
        e->value = 7000 + i % 2;

        e = about(i % 2 == 0 ? EVENT_TCD_STORED : EVENT_TCD_DUPLICATE, GOOD_ICMA, 3, LATER + 9 + i);
        e->reason = REASON_PEER_LOST;
        e->value = 7000 + i % 2;
    }
    find();

    assert_int_equal(all.at[1].records_cut, 1);
    assert_int_equal(all.at[1].records_awaited, 0);
}

TEST_WITH(test_effects__a_sip_phone_is_out_when_its_node_dies_but_not_when_it_leaves, set_up,
          tear_down)
{
    directory_make_sip(&good_topology, (struct device_id){GOOD_PHONES}, "desk");
    struct event *leaves = about(EVENT_OWNER_CHANGED, GOOD_SUB1, GOOD_PHONES, LATER);
    leaves->value2 = DEVICE_STATE_UNREGISTERED;
    leaves->epoch = 99;
    find();

    assert_int_equal(cost->devices.hit, GOOD_PHONES + GOOD_GATEWAYS);
    assert_int_equal(any->devices.stranded, 0);
}

TEST_WITH(test_effects__a_sip_phone_keeps_no_call_whose_other_party_was_dropped, set_up, tear_down)
{
    for (uint32_t phone = GOOD_PHONES - 1; phone <= GOOD_PHONES; phone++) {
        directory_make_sip(&good_topology, (struct device_id){phone}, phone % 2 ? "one" : "two");
        about(EVENT_CALL_BEGIN, GOOD_SUB1, phone, GOOD_FAULT - 2 * GOOD_MS)->call.v = 9000 + phone;
        struct event *talks = about(EVENT_CALL_STATE, GOOD_SUB1, phone, GOOD_FAULT - GOOD_MS);
        talks->call.v = 9000 + phone;
        talks->value = LEG_CONNECTED;
    }

    struct event *end = about(EVENT_CALL_END, GOOD_FLEET, 2, GOOD_FAULT + 500 * GOOD_MS);
    end->call.v = 9000 + GOOD_PHONES;
    end->reason = REASON_DROPPED_IN_SETUP;
    end->value = 501 * GOOD_MS;
    find();

    assert_int_equal(all.kept_calls, 2); /* phone 1, and the other SIP phone */
}
