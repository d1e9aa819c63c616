#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/check/invariant/judges.h"
#include "cluster/judge/check/invariant/unhealed_outage.h"

#include "node/base/directory.h"
#include "node/base/wiped.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define S       (1000 * GOOD_MS)
#define CUT     (10 * S)
#define HEAL    (40 * S)
#define DEVICES (GOOD_PHONES + GOOD_GATEWAYS)
#define AGENTS  10

static struct check_result result;

static void register_all(struct proc_id node, uint32_t first, uint32_t last, int64_t at)
{
    for (uint32_t d = first; d <= last; d++) {
        good_run_registers(d, node, (uint32_t)(at / S), at, at + d);
    }
}

static void open_desktops(struct proc_id side, int64_t at)
{
    for (uint32_t d = 1; d <= AGENTS; d++) {
        struct event *e = good_run_event(EVENT_DESKTOP_OPEN, GOOD_FLEET, at);
        e->device.v = d;
        e->peer = side;
    }
}

/* pub leads, sub1 has all devices, and pga is active. */
static void begin_with(int64_t revision)
{
    good_run_begin(NULL);
    good_run_find(EVENT_RAFT_STATE, GOOD_SUB1, 0)->proc = GOOD_PUB;
    good_run_find(EVENT_RAFT_SERVING, GOOD_SUB1, 0)->proc = GOOD_PUB;

    struct event *start = good_run_event(EVENT_SERVICE_START, GOOD_SUB1, 1);
    snprintf(start->text, sizeof start->text, "callmanager");
    start->value2 = revision;

    register_all(GOOD_SUB1, 1, GOOD_ROUTE_POINT, S);
    open_desktops(GOOD_PGA, 2 * S);
    for (int64_t at = S; at <= GOOD_END; at += S) {
        good_run_event(EVENT_LOOKUP_ASKED, GOOD_RECORDER, at);
    }
}

static void begin(void)
{
    begin_with(EVENT_SERVICE_REVISION);
}

static void cut(struct proc_id a, struct proc_id b, int64_t until)
{
    const uint32_t id = (uint32_t)good.events_n;
    good_run_cut(a, true, id, CUT, until);
    good_run_cut(b, false, id, CUT, until);
}

static void cut_from_leader(struct proc_id node, int64_t until, int64_t back_after)
{
    cut(GOOD_PUB, node, until);
    good_run_event(EVENT_LEASE_LOST, node, CUT + S);
    if (until != HISTORY_FOREVER) {
        good_run_event(EVENT_LEASE_GOT, node, until + back_after);
    }
}

static struct proc_id add_proc(enum proc_kind kind, enum side side)
{
    good_topology.procs[good_topology.procs_n++] =
        (struct topology_proc){.name = "more", .kind = kind, .side = side, .pair = 5000};
    return (struct proc_id){(uint16_t)good_topology.procs_n};
}

static struct event *call_event(enum event_kind kind, uint32_t device, uint64_t call, int64_t at)
{
    struct event *e = good_run_event(kind, GOOD_FLEET, at);
    e->device.v = device;
    e->call.v = call;
    return e;
}

static void call_in_vain(uint32_t callers, enum reason reason)
{
    for (uint32_t i = 0; i < callers; i++) {
        struct event *e = call_event(EVENT_CALL_BEGIN, GOOD_GATEWAY, 0x200 + i, (21 + i) * S);
        e->value = CALL_DIALLED;
        snprintf(e->text, sizeof e->text, "80001");
        call_event(EVENT_CALL_END, GOOD_GATEWAY, 0x200 + i, (26 + i) * S)->reason = reason;
    }
}

static void turn_away(uint32_t callers)
{
    call_in_vain(callers, REASON_NO_CONTROLLER);
}

/* The router queues three callers, who give up. Agent 1 is at work. */
static void queue_in_vain(void)
{
    call_event(EVENT_AGENT_INTENT, 1, 0, 2 * S)->value2 = true;
    call_in_vain(3, REASON_ABANDONED);
    for (uint32_t i = 0; i < 3; i++) {
        struct event *e = good_run_event(EVENT_ROUTED, GOOD_ICMA, (21 + i) * S + 1);
        e->call.v = 0x200 + i;
        e->value2 = ROUTE_QUEUED;
    }
}

static enum verdict judged_by(check_judge *judge)
{
    result = (struct check_result){0};
    good_run_finish();
    judge(&good, &result);
    history_free(&good);
    return result.verdict;
}

static void expect_by_design(enum expected_service_obstacle obstacle)
{
    assert_int_not_equal(judged_by(check_live_2), VERDICT_FAIL);
    assert_int_equal(result.cases.reasons_n, 1);
    assert_string_equal(result.cases.excused[0].why, expected_service_text(obstacle));
}

/* -- LIVE-2. -- */

TEST(test_check_live__devices_must_leave_a_node_without_a_lease_within_the_bound)
{
    for (int64_t after = 9; after <= 11; after += 2) {
        begin();
        cut_from_leader(GOOD_SUB1, HEAL, S);
        register_all(GOOD_SUB2, 1, DEVICES - 1, CUT + 2 * S);
        register_all(GOOD_SUB2, DEVICES, DEVICES, CUT + after * S);

        assert_int_equal(judged_by(check_live_2), after == 9 ? VERDICT_PASS : VERDICT_FAIL);
    }
    assert_int_equal(result.example.device.v, DEVICES);
}

TEST(test_check_live__a_phone_in_a_call_may_stay)
{
    begin();
    cut_from_leader(GOOD_SUB1, HEAL, S);
    register_all(GOOD_SUB2, 2, DEVICES, CUT + 2 * S);
    good_run_talk(5001, 0x101, 5 * S, HEAL);

    assert_int_equal(judged_by(check_live_2), VERDICT_PASS);
    assert_int_equal(cases_excused(&result.cases), 2);
}

TEST(test_check_live__a_short_fault_leaves_nothing_to_judge)
{
    begin();
    cut_from_leader(GOOD_SUB1, CUT + 9 * S, S);

    assert_int_equal(judged_by(check_live_2), VERDICT_INCONCLUSIVE);
}

TEST(test_check_live__an_island_needs_no_lease_but_a_link)
{
    for (int parted = 0; parted <= 1; parted++) {
        begin();
        good_topology.policies.partition = PARTITION_ISLANDS;
        cut_from_leader(GOOD_SUB1, HEAL, S);
        cut_from_leader(GOOD_SUB2, HEAL, S);
        cut(GOOD_SUB1, parted ? GOOD_FLEET : GOOD_SUB2, HEAL);

        assert_int_equal(judged_by(check_live_2), parted ? VERDICT_FAIL : VERDICT_PASS);
    }
}

TEST(test_check_live__a_fleet_that_reaches_no_node_is_out_by_design)
{
    begin();
    cut(GOOD_FLEET, GOOD_SUB1, HEAL);
    cut(GOOD_FLEET, GOOD_SUB2, HEAL);

    expect_by_design(EXPECTED_SERVICE_NO_NODE);
}

TEST(test_check_live__an_outage_by_design_names_the_server_that_is_missing)
{
    const struct {
        struct proc_id dead[2];
        enum expected_service_obstacle obstacle;
    } rows[] = {{{GOOD_PGB, GOOD_SUB1}, EXPECTED_SERVICE_NO_MANAGER},
                {{GOOD_PGB, GOOD_PGA}, EXPECTED_SERVICE_NO_SIDE},
                {{GOOD_PGB, GOOD_ICMA}, EXPECTED_SERVICE_NO_CONTROLLER}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        begin();
        good_run_fault(EVENT_FAULT, rows[i].dead[0], "crash", CUT);
        good_run_fault(EVENT_FAULT, rows[i].dead[1], "crash", CUT);
        register_all(GOOD_SUB2, 1, GOOD_ROUTE_POINT, CUT + 2 * S);
        turn_away(3);

        expect_by_design(rows[i].obstacle);
    }
}

TEST(test_check_live__nodes_without_a_majority_are_out_by_design)
{
    begin();
    cut_from_leader(GOOD_SUB1, HEAL, S);
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", CUT);

    expect_by_design(EXPECTED_SERVICE_NO_MAJORITY);
}

/* sub1 and sub2 run, and sub2 refuses its vote. Only a lost disk is a reason for that. */
TEST(test_check_live__a_node_without_its_log_makes_no_majority)
{
    for (int wiped = 0; wiped <= 1; wiped++) {
        begin();
        good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", CUT);
        good_run_event(EVENT_LEASE_LOST, GOOD_SUB1, CUT + S);
        good_run_event(EVENT_LEASE_LOST, GOOD_SUB2, CUT + S);
        good_run_event(EVENT_RAFT_VOTE, GOOD_SUB2, CUT + S)->value = BALLOT_NOT_VOTING;

        if (wiped) {
            struct event *start = good_run_find(EVENT_PROCESS_START, GOOD_SUB2, 0);
            snprintf(start->text, sizeof start->text, WIPED_START_TEXT);
            expect_by_design(EXPECTED_SERVICE_NO_MAJORITY);
        } else {
            assert_int_equal(judged_by(check_live_2), VERDICT_FAIL);
        }
    }
}

/* As above, but sub2 says for itself that it abstains. */
static void abstain_without_pub(void)
{
    begin();
    good_run_fault(EVENT_FAULT, GOOD_PUB, "crash", CUT);
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB1, CUT + S);
    good_run_event(EVENT_LEASE_LOST, GOOD_SUB2, CUT + S);
    good_run_event(EVENT_ABSTAINS, GOOD_SUB2, CUT - S)->value = 1;
}

TEST(test_check_live__a_node_is_excused_only_while_it_says_that_it_abstains)
{
    abstain_without_pub();
    expect_by_design(EXPECTED_SERVICE_NO_MAJORITY);

    abstain_without_pub();
    good_run_event(EVENT_ABSTAINS, GOOD_SUB2, CUT - S / 2)->value = 0;
    good_run_event(EVENT_RAFT_VOTE, GOOD_SUB2, CUT + S)->value = BALLOT_NOT_VOTING;
    assert_int_equal(judged_by(check_live_2), VERDICT_FAIL);
}

TEST(test_check_live__a_leader_with_a_majority_need_not_give_way)
{
    begin();
    cut_from_leader(GOOD_SUB1, HEAL, S);
    cut(GOOD_FLEET, GOOD_SUB2, HEAL);

    expect_by_design(EXPECTED_SERVICE_LEADER_STAYS);
}

TEST(test_check_live__a_number_must_not_turn_all_callers_away)
{
    static const struct {
        uint32_t turned_away;
        bool one_served;
        enum verdict verdict;
    } rows[] = {{3, false, VERDICT_FAIL}, {2, false, VERDICT_PASS}, {4, true, VERDICT_PASS}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        begin();
        cut(GOOD_PGA, GOOD_ICMA, HEAL);
        turn_away(rows[i].turned_away);
        if (rows[i].one_served) {
            call_event(EVENT_CALL_BEGIN, 1, 0x200, 22 * S)->value = CALL_RANG;
        }

        assert_int_equal(judged_by(check_live_2), rows[i].verdict);
    }
}

TEST(test_check_live__a_place_in_the_queue_is_no_service_unless_all_agents_are_busy)
{
    for (int busy = 0; busy <= 1; busy++) {
        begin();
        cut(GOOD_PUB, GOOD_PGB, HEAL);
        queue_in_vain();
        if (busy) {
            call_event(EVENT_CALL_BEGIN, 1, 0x100, 5 * S)->value = CALL_RANG;
        }

        assert_int_equal(judged_by(check_live_2), busy ? VERDICT_PASS : VERDICT_FAIL);
    }
}

TEST(test_check_live__callers_queue_by_design_for_agents_beyond_a_cut)
{
    begin();
    register_all(GOOD_SUB2, 1, AGENTS, 5 * S);
    cut(GOOD_SUB1, GOOD_SUB2, HEAL);
    queue_in_vain();

    expect_by_design(EXPECTED_SERVICE_NODES_APART);
}

TEST(test_check_live__a_stalled_cti_manager_excuses_only_a_route_point_that_moved_since)
{
    enum { MOVED_SINCE, MOVED_BEFORE, OTHER_NODE, SLOW_DISK, CASES };
    for (int c = 0; c < CASES; c++) {
        begin();
        good_run_fault(EVENT_FAULT, c == OTHER_NODE ? GOOD_SUB2 : GOOD_SUB1,
                       c == SLOW_DISK ? "disk_slow" : "disk_stall", CUT);
        good_run_registers(GOOD_ROUTE_POINT, GOOD_PUB, 9, c == MOVED_BEFORE ? CUT - S : CUT + S,
                           999);
        turn_away(3);

        if (c == MOVED_SINCE) {
            expect_by_design(EXPECTED_SERVICE_MANAGER_LAGS);
        } else {
            assert_int_equal(judged_by(check_live_2), VERDICT_FAIL);
        }
    }
}

TEST(test_check_live__a_gateway_whose_calls_are_all_refused_is_not_served)
{
    begin();
    cut(GOOD_PUB, GOOD_SUB2, HEAL);
    for (int64_t at = 21 * S; at <= 23 * S; at += S) {
        struct event *e = good_run_event(EVENT_KEY_REFUSED, GOOD_SUB1, at);
        e->device.v = GOOD_GATEWAY;
        e->reason = REASON_NO_QUORUM;
        e->value = KEY_DIAL;
    }

    assert_int_equal(judged_by(check_live_2), VERDICT_FAIL);
}

TEST(test_check_live__a_call_cannot_cross_a_cut_between_serving_nodes)
{
    begin();
    register_all(GOOD_SUB2, GOOD_GATEWAY, GOOD_GATEWAY, 5 * S);
    cut(GOOD_SUB1, GOOD_SUB2, HEAL);
    turn_away(3);

    expect_by_design(EXPECTED_SERVICE_NODES_APART);
}

TEST(test_check_live__controller_side_b_needs_more_than_half_of_the_pg_sides)
{
    begin();
    (void)add_proc(PROC_ICM, SIDE_B);
    good_run_fault(EVENT_FAULT, GOOD_ICMA, "crash", CUT);
    good_run_fault(EVENT_FAULT, GOOD_PGB, "crash", CUT);
    turn_away(3);

    expect_by_design(EXPECTED_SERVICE_NO_ROUTER);
}

TEST(test_check_live__a_lone_controller_side_with_a_bad_disk_keeps_its_partner_out)
{
    for (int hangs = 0; hangs <= 1; hangs++) {
        begin();
        (void)add_proc(PROC_ICM, SIDE_B);
        good_run_fault(EVENT_FAULT, GOOD_ICMA, "partition private", CUT);
        good_run_fault(EVENT_FAULT, GOOD_ICMA, hangs ? "hang" : "disk_full", CUT);
        good_run_event(EVENT_MDS_STATE, GOOD_ICMA, CUT)->value = MDS_STATE_ISOLATED_ENABLED;
        turn_away(3);

        assert_int_equal(judged_by(check_live_2) == VERDICT_FAIL, hangs);
    }
}

TEST(test_check_live__a_controller_side_without_its_disk_waits_for_its_partner_by_design)
{
    begin();
    const struct proc_id icmb = add_proc(PROC_ICM, SIDE_B);
    good_run_fault(EVENT_FAULT, icmb, "crash", CUT);
    turn_away(3);
    assert_int_equal(judged_by(check_live_2), VERDICT_FAIL);

    struct event *wait = good_run_event(EVENT_MDS_STATE, GOOD_ICMA, CUT);
    wait->value = MDS_STATE_ISOLATED_DISABLED;
    snprintf(wait->text, sizeof wait->text, WIPED_WAIT_TEXT);
    expect_by_design(EXPECTED_SERVICE_ROUTER_WAITS);
}

TEST(test_check_live__a_controller_side_without_its_disk_does_not_excuse_its_partner)
{
    begin();
    (void)add_proc(PROC_ICM, SIDE_B);
    good_run_fault(EVENT_FAULT, GOOD_ICMA, "crash", CUT);
    turn_away(3);

    struct event *wait = good_run_event(EVENT_MDS_STATE, GOOD_ICMA, CUT - S);
    wait->value = MDS_STATE_ISOLATED_DISABLED;
    snprintf(wait->text, sizeof wait->text, WIPED_WAIT_TEXT);
    assert_int_equal(judged_by(check_live_2), VERDICT_FAIL);
}

TEST(test_check_live__a_side_that_lost_all_desktops_must_hand_over)
{
    begin();
    cut(GOOD_FLEET, GOOD_PGA, HEAL);
    assert_int_equal(judged_by(check_live_2), VERDICT_FAIL);

    good_run_activates(GOOD_PGB, GOOD_SUB2, 2, CUT + 5 * S);
    open_desktops(GOOD_PGB, CUT + 6 * S);
    assert_int_equal(judged_by(check_live_2), VERDICT_PASS);
}

TEST(test_check_live__a_side_with_other_clients_stays_by_design)
{
    begin();
    (void)add_proc(PROC_FLEET, SIDE_NONE);
    cut(GOOD_FLEET, GOOD_PGA, HEAL);

    expect_by_design(EXPECTED_SERVICE_SIDE_STAYS);
}

/* -- LIVE-1. -- */

TEST(test_check_live__a_healed_member_must_get_its_lease_within_the_bound)
{
    for (int64_t after = 9; after <= 11; after += 2) {
        begin();
        cut_from_leader(GOOD_SUB2, HEAL, after * S);

        assert_int_equal(judged_by(check_live_1), after == 9 ? VERDICT_PASS : VERDICT_FAIL);
    }
    assert_non_null(strstr(result.observed, "sub2 could reach a majority, and got no lease"));
}

TEST(test_check_live__a_slow_recovery_names_what_it_waited_for)
{
    begin();
    cut_from_leader(GOOD_SUB2, HEAL, S);
    good_run_event(EVENT_RAFT_SERVING, GOOD_PUB, HEAL + 15 * S);
    assert_int_equal(judged_by(check_live_1), VERDICT_FAIL);
    assert_non_null(strstr(result.observed, "waited for the last election"));
    assert_int_equal(result.example.kind, EVENT_RAFT_SERVING);

    good_run_event(EVENT_DEVICE_LOST, GOOD_FLEET, HEAL)->device.v = 4;
    register_all(GOOD_SUB1, 4, 4, HEAL + 16 * S);
    assert_int_equal(judged_by(check_live_1), VERDICT_FAIL);
    assert_non_null(strstr(result.observed, "waited for a device to register"));
    assert_int_equal(result.example.device.v, 4);
}

TEST(test_check_live__an_outage_at_the_end_is_found_in_the_events_and_fails_after_the_bound)
{
    for (int64_t lasted = 9 * S; lasted <= 11 * S; lasted += 2 * S) {
        begin();
        good_run_fault(EVENT_FAULT, GOOD_ICMA, "crash", GOOD_END - lasted);

        assert_int_equal(judged_by(check_live_1),
                         lasted < 10 * S ? VERDICT_INCONCLUSIVE : VERDICT_FAIL);
        assert_non_null(strstr(result.observed, "no caller could reach an agent at the end"));
    }
}

static void log_all_out(struct proc_id side, uint32_t code, int64_t at)
{
    const size_t first = good.events_n;
    good_run_agents(side, AGENT_STATE_LOGGED_OFF, 5001, 5000 + AGENTS, at);
    for (struct event *e = &good_events[first]; e < good_events + good.events_n; e++) {
        snprintf(e->text, sizeof e->text, "%u", code);
    }
}

/* The site survives the loss of one gateway, so that fault is not why no caller gets through. */
TEST(test_check_live__a_number_whose_agents_left_before_the_faults_has_no_outage)
{
    for (int64_t at = CUT - S; at <= CUT + S; at += 2 * S) {
        begin();
        log_all_out(GOOD_PGA, LOGOUT_PHONE_LOST, at);
        good_run_fault(EVENT_FAULT, GOOD_FLEET, "entry gw1", CUT);
        struct event *off = good_run_event(EVENT_GATEWAY_OPEN, GOOD_FLEET, CUT);
        off->device.v = GOOD_GATEWAY;

        assert_int_equal(judged_by(check_live_1), at < CUT ? VERDICT_PASS : VERDICT_FAIL);
    }
    assert_non_null(strstr(result.observed, "no caller could reach an agent at the end"));
}

TEST(test_check_live__a_number_whose_agents_logged_out_themselves_has_no_outage)
{
    begin();
    good_run_fault(EVENT_FAULT, GOOD_FLEET, "entry gw1", CUT);
    good_run_event(EVENT_GATEWAY_OPEN, GOOD_FLEET, CUT)->device.v = GOOD_GATEWAY;
    log_all_out(GOOD_PGA, 0, CUT + S);

    assert_int_equal(judged_by(check_live_1), VERDICT_PASS);
}

/* A CTI client would drive the only agent of a second pair, but has never connected. */
TEST(test_check_live__a_number_whose_agents_never_logged_in_has_no_outage)
{
    for (int logs_in = 0; logs_in <= 1; logs_in++) {
        begin();
        const struct proc_id side = add_proc(PROC_PG, SIDE_A);
        good_topology.procs[side.v - 1].pair = 5001;
        good_topology.procs[side.v - 1].ctimanager_node = GOOD_SUB2;
        directory_add_skill(&good_topology, (struct topology_skill){.name = "night", .number = 2});
        directory_add_dialled(&good_topology,
                              (struct topology_dialled){.number = "2", .skill = 1, .pair = 5001});
        directory_add_agents(
            &good_topology,
            (struct topology_agent){.id = {6001}, .phone = {11}, .skill = 1, .pair = 5001}, 1,
            false);

        if (logs_in) {
            good_run_agents(side, AGENT_STATE_READY, 6001, 6001, 2 * S);
        }
        good_run_fault(EVENT_FAULT, side, "crash", CUT);

        good_run_finish();
        const struct unhealed_outage outage = unhealed_outage_find(&good);
        history_free(&good);
        assert_string_equal(outage.clause, logs_in ? "1 dialled number had no service" : "");
    }
}

/* The pair has no numbers, and a cut keeps the fleet from both of its sides. */
TEST(test_check_live__agents_who_logged_out_themselves_miss_no_service)
{
    for (int forced = 0; forced <= 1; forced++) {
        begin();
        good_topology.dialled[0].pair = 5001;
        cut(GOOD_FLEET, GOOD_PGA, HISTORY_FOREVER);
        cut(GOOD_FLEET, GOOD_PGB, HISTORY_FOREVER);
        log_all_out(GOOD_PGA, forced ? LOGOUT_PHONE_LOST : 0, CUT + S);

        assert_int_equal(judged_by(check_live_1), forced ? VERDICT_FAIL : VERDICT_PASS);
    }
}

/* pga keeps only its CTI Manager, and never hears that pgb has taken over. The loss of a gateway
 * would be blamed if no caller got through. */
static void begin_with_two_active_sides(void)
{
    begin();
    cut(GOOD_PGA, GOOD_ICMA, HISTORY_FOREVER);
    cut(GOOD_PGA, GOOD_FLEET, HISTORY_FOREVER);
    good_run_activates(GOOD_PGB, GOOD_SUB2, 2, CUT + S);
    open_desktops(GOOD_PGB, CUT + 2 * S);

    good_run_fault(EVENT_FAULT, GOOD_FLEET, "entry gw1", CUT);
    good_run_event(EVENT_GATEWAY_OPEN, GOOD_FLEET, CUT)->device.v = GOOD_GATEWAY;
}

TEST(test_check_live__the_later_of_two_active_sides_serves_the_callers)
{
    begin_with_two_active_sides();
    assert_int_equal(judged_by(check_live_1), VERDICT_PASS);

    cut(GOOD_PGB, GOOD_ICMA, HISTORY_FOREVER);
    assert_int_equal(judged_by(check_live_1), VERDICT_FAIL);
}

TEST(test_check_live__a_replaced_side_logs_out_only_the_agents_that_it_has_kept)
{
    begin_with_two_active_sides();
    log_all_out(GOOD_PGA, LOGOUT_PHONE_LOST, CUT + 5 * S);
    assert_int_equal(judged_by(check_live_1), VERDICT_PASS);

    open_desktops(GOOD_PGA, CUT + 3 * S);
    assert_int_equal(judged_by(check_live_1), VERDICT_FAIL);

    begin_with_two_active_sides();
    log_all_out(GOOD_PGB, LOGOUT_PHONE_LOST, CUT + 5 * S);
    assert_int_equal(judged_by(check_live_1), VERDICT_FAIL);
}

TEST(test_check_live__a_member_that_is_still_cut_off_is_not_late)
{
    begin();
    cut_from_leader(GOOD_SUB2, HISTORY_FOREVER, 0);

    assert_int_equal(judged_by(check_live_1), VERDICT_PASS);
}

TEST(test_check_live__a_healed_member_must_start)
{
    begin();
    good_run_fault(EVENT_FAULT, GOOD_SUB2, "crash", CUT);
    assert_int_equal(judged_by(check_live_1), VERDICT_PASS);

    good_run_fault(EVENT_HEAL, GOOD_SUB2, "crash", HEAL);
    assert_int_equal(judged_by(check_live_1), VERDICT_FAIL);
    assert_non_null(strstr(result.observed, "sub2 was healed, and did not start"));
}

TEST(test_check_live__a_run_of_an_earlier_release_keeps_its_verdict)
{
    begin_with(1);
    cut_from_leader(GOOD_SUB1, HEAL, 20 * S);

    assert_int_equal(judged_by(check_live_1), VERDICT_PASS);
}

/* -- HOME-1, in a run that ends during a fault. -- */

TEST(test_check_live__devices_may_end_at_their_backup_only_while_their_home_cannot_have_them)
{
    enum { NO_LEASE, APART, HEALED, HARMLESS, CASES };

    for (int i = 0; i < CASES; i++) {
        begin();
        if (i == NO_LEASE || i == HEALED) {
            cut_from_leader(GOOD_SUB1, i == HEALED ? HEAL : HISTORY_FOREVER, S);
        } else {
            cut(GOOD_SUB1, i == APART ? GOOD_SUB2 : GOOD_PUB, HISTORY_FOREVER);
        }
        register_all(GOOD_SUB2, 1, DEVICES, CUT + 2 * S);

        assert_int_equal(judged_by(check_home_1), i <= APART ? VERDICT_PASS : VERDICT_FAIL);
    }
}

/* Both PG sides are stopped from outside, and so is `third`. */
static enum verdict live_1_without(struct proc_id third)
{
    const struct proc_id stopped[] = {GOOD_PGA, GOOD_PGB, third};
    begin();
    for (size_t i = 0; i < sizeof stopped / sizeof stopped[0]; i++) {
        good_run_fault(EVENT_FAULT, stopped[i], "stop", CUT);
        good_events[good.events_n - 1].value = FAULT_PART_OUTSIDE;
    }

    return judged_by(check_live_1);
}

TEST(test_check_live__no_recovery_is_due_once_the_machine_of_the_phones_is_turned_off)
{
    assert_int_equal(live_1_without(GOOD_SUB2), VERDICT_FAIL);
    assert_int_equal(live_1_without(GOOD_FLEET), VERDICT_INCONCLUSIVE);
}
