#include "cluster/judge/status/replay.h"

#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/judgement/run_figures.h"
#include "tests/unit/support/good_run.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct replay *replay;
static struct cluster_status cluster_status;
static struct cluster_status_homes homes;
static struct msg_op_device *devices;
static struct msg_op_call *calls;
static struct msg_op_agent *agents;
static uint32_t n;
static uint64_t at_index;

static void text(struct event *e, const char *word)
{
    snprintf(e->text, sizeof e->text, "%s", word);
}

/* The good run, plus the events that only a cluster status needs. */
static int set_up(void **)
{
    good_run_make();
    good_run_add_details();
    good_run_event(EVENT_PROCESS_START, (struct proc_id){8}, 0)->value = 4711;
    return 0;
}

static int tear_down(void **)
{
    replay_free(&replay);
    history_free(&good);
    free(devices);
    free(calls);
    free(agents);
    devices = NULL;
    calls = NULL;
    agents = NULL;
    return 0;
}

static void seek(int64_t at)
{
    static struct wall wall;
    if (replay == NULL) {
        good_run_finish();
        (void)wall_note(&wall, 0, GOOD_WALL);
    }

    struct history until = good;
    until.events_n = history_from(&good, at + 1);
    replay_free(&replay);
    replay_new(&good, &wall, &replay);
    replay_take(replay, &until);
    replay_show(replay, at, &cluster_status);
    assert_int_equal(replay_homes(replay, &cluster_status, &homes), ERR_OK);
}

static const struct cluster_status_proc *proc(struct proc_id id)
{
    return &cluster_status.procs[id.v - 1];
}

static void list_calls(void)
{
    free(calls);
    replay_calls(replay, &calls, &n);
}

static struct event *leg(enum event_kind kind, uint32_t device, uint64_t call, int64_t at)
{
    struct event *e = good_run_event(kind, GOOD_FLEET, at);
    e->device.v = device;
    e->call.v = call;
    return e;
}

static void dials(uint32_t device, uint64_t call, const char *number, int64_t at)
{
    struct event *e = leg(EVENT_CALL_BEGIN, device, call, at);
    e->value = CALL_DIALLED;
    text(e, number);
}

static void rings(uint32_t device, uint64_t call, const char *number, int64_t at)
{
    struct event *e = leg(EVENT_CALL_BEGIN, device, call, at);
    e->value = CALL_RANG;
    text(e, number);
}

static void becomes(uint32_t device, uint64_t call, enum leg state, int64_t at)
{
    leg(EVENT_CALL_STATE, device, call, at)->value = state;
}

TEST_WITH(test_replay__before_the_fault_all_devices_are_on_their_primary_node, set_up, tear_down)
{
    seek(GOOD_FAULT - 1);
    char why[CLUSTER_STATUS_WHY_LEN];

    assert_true(cluster_status.recorded);
    assert_int_equal(cluster_status.wall_us, GOOD_WALL + GOOD_FAULT - 1);
    assert_int_equal(cluster_status.leader.v, GOOD_SUB1.v);
    assert_int_equal(cluster_status.term, 2);

    assert_int_equal(homes.registered, GOOD_PHONES + GOOD_GATEWAYS);
    assert_int_equal(homes.by_node[GOOD_SUB1.v - 1], GOOD_PHONES + GOOD_GATEWAYS);
    assert_int_equal(proc(GOOD_SUB1)->node.phones, GOOD_PHONES);
    assert_int_equal(proc(GOOD_SUB1)->node.gateways, GOOD_GATEWAYS);
    assert_int_equal(cluster_status.phones_registered, GOOD_PHONES);

    assert_true(proc(GOOD_PGA)->pg.active);
    assert_int_equal(proc(GOOD_PGA)->pg.monitors, 11);
    assert_int_equal(proc(GOOD_PGA)->pg.monitors_wanted, 11);
    assert_false(proc(GOOD_PGB)->pg.active);
    assert_true(proc(GOOD_PGB)->pg.provider_up);

    assert_int_equal(proc((struct proc_id){8})->pid, 4711);
    assert_int_equal(cluster_status.agents_logged_in, 10);

    bool healthy = cluster_status_healthy(&cluster_status, &good_topology, &homes, why);
    assert_string_equal(why, "");
    assert_true(healthy);
}

TEST_WITH(test_replay__a_killed_node_is_down_and_has_no_status, set_up, tear_down)
{
    char why[CLUSTER_STATUS_WHY_LEN];
    seek(GOOD_FAULT + 1);

    assert_int_equal(proc(GOOD_SUB1)->state, CLUSTER_STATUS_DOWN);
    assert_int_equal(proc(GOOD_SUB1)->pid, 0);
    assert_int_equal(proc(GOOD_SUB1)->node.term, 0);
    assert_int_equal(cluster_status.leader.v, 0);
    assert_int_equal(cluster_status.nodes_up, 2);

    assert_false(cluster_status_healthy(&cluster_status, &good_topology, &homes, why));
    assert_string_equal(why, "sub1 is down");
    assert_int_equal(replay_devices(replay, GOOD_SUB1, &devices, &n, &at_index), ERR_STATE);
}

/* conforms: 57 */
TEST_WITH(test_replay__during_a_failover_only_some_phones_have_moved, set_up, tear_down)
{
    /* Device d registers 120 + 7 d ms after the fault; the first one is in a call. */
    seek(GOOD_FAULT + 120 * GOOD_MS + 7 * 12 * GOOD_MS + 2 * GOOD_MS);

    assert_int_equal(homes.by_node[GOOD_SUB2.v - 1], 11);

    /* The others know that they have no server, although the registry still names sub1. */
    assert_int_equal(homes.by_node[GOOD_SUB1.v - 1], 0);
    assert_int_equal(homes.in_call, 1);
    assert_int_equal(homes.unregistered, GOOD_PHONES + GOOD_GATEWAYS - 12);

    assert_int_equal(replay_devices(replay, GOOD_SUB2, &devices, &n, &at_index), ERR_OK);
    assert_int_equal(n, GOOD_PHONES + GOOD_GATEWAYS + 1);
    assert_int_equal(devices[11].node.v, GOOD_SUB2.v);
    assert_int_equal(devices[11].epoch, 2);
    assert_int_equal(devices[12].node.v, GOOD_SUB1.v);
    assert_int_equal(devices[12].epoch, 1);
    assert_int_equal(devices[12].since_us, 1013 * GOOD_MS);
}

TEST_WITH(test_replay__a_node_shows_the_registry_at_its_applied_index, set_up, tear_down)
{
    /* sub1 has restarted and applies the log again; no other node logs these entries a second
     * time. */
    const int64_t shown = 10 + GOOD_PHONES + GOOD_GATEWAYS + 5; /* up to the fifth move */
    good_run_event(EVENT_RAFT_SNAPSHOT, GOOD_SUB1, GOOD_RETURN + 70 * GOOD_MS)->value = shown;
    seek(GOOD_RETURN + 71 * GOOD_MS);

    assert_int_equal(proc(GOOD_SUB1)->node.applied, shown);
    assert_int_equal(proc(GOOD_SUB1)->node.snapshot, shown);
    assert_int_equal(replay_devices(replay, GOOD_SUB1, &devices, &n, &at_index), ERR_OK);
    assert_int_equal(at_index, shown);
    assert_int_equal(devices[4].node.v, GOOD_SUB2.v);
    assert_int_equal(devices[6].node.v, GOOD_SUB1.v);
    assert_true(cluster_status_lag(&cluster_status, GOOD_SUB1) > 0);
}

TEST_WITH(test_replay__the_state_hash_is_shown_only_for_the_applied_index, set_up, tear_down)
{
    seek(2000 * GOOD_MS);
    assert_int_equal(proc(GOOD_PUB)->node.hash, proc(GOOD_PUB)->node.applied * 7919);

    seek(GOOD_FAULT + 500 * GOOD_MS);
    assert_int_equal(proc(GOOD_PUB)->node.hash, 0);
}

TEST_WITH(test_replay__a_process_without_links_or_further_events_is_down, set_up, tear_down)
{
    good_run_event(EVENT_LINK_DOWN, GOOD_PGA, 50000 * GOOD_MS)->peer = GOOD_PGB;
    good_run_event(EVENT_LINK_DOWN, GOOD_ICMA, 50000 * GOOD_MS)->peer = GOOD_PGB;
    struct event *again = good_run_event(EVENT_PROCESS_START, GOOD_PGB, 55000 * GOOD_MS);
    again->incarnation.v = 2;

    seek(49000 * GOOD_MS);
    assert_int_equal(proc(GOOD_PGB)->state, CLUSTER_STATUS_UP);

    seek(50000 * GOOD_MS);
    assert_int_equal(proc(GOOD_PGB)->state, CLUSTER_STATUS_DOWN);

    seek(55000 * GOOD_MS);
    assert_int_equal(proc(GOOD_PGB)->state, CLUSTER_STATUS_UP);
    assert_false(proc(GOOD_PGB)->pg.active);
}

TEST_WITH(test_replay__a_process_that_loses_a_link_but_logs_on_is_up, set_up, tear_down)
{
    good_run_event(EVENT_LINK_DOWN, GOOD_FLEET, 15000 * GOOD_MS)->peer = GOOD_PGA;

    seek(15000 * GOOD_MS);
    assert_int_equal(proc(GOOD_PGA)->state, CLUSTER_STATUS_UP);
}

TEST_WITH(test_replay__a_hung_process_is_hung_until_it_is_healed, set_up, tear_down)
{
    struct event *hang = good_run_event(EVENT_FAULT, GOOD_GUEST, 50000 * GOOD_MS);
    hang->peer = GOOD_SUB2;
    text(hang, "hang");
    good_run_fault(EVENT_HEAL, GOOD_SUB2, "hang", 52000 * GOOD_MS);

    seek(51000 * GOOD_MS);
    assert_int_equal(proc(GOOD_SUB2)->state, CLUSTER_STATUS_HUNG);
    assert_int_equal(cluster_status.nodes_up, 2);

    seek(52000 * GOOD_MS);
    assert_int_equal(proc(GOOD_SUB2)->state, CLUSTER_STATUS_UP);
}

TEST_WITH(test_replay__a_service_crash_leaves_its_process_up, set_up, tear_down)
{
    text(good_run_event(EVENT_SERVICE_CRASH, GOOD_SUB1, 15000 * GOOD_MS), "callmanager");

    seek(15000 * GOOD_MS);
    assert_int_equal(proc(GOOD_SUB1)->state, CLUSTER_STATUS_UP);
    assert_false(proc(GOOD_SUB1)->node.callmanager);
    assert_true(proc(GOOD_SUB1)->node.ctimanager);
    assert_int_equal(proc(GOOD_SUB1)->node.phones, 0);
}

TEST_WITH(test_replay__agents_are_logged_out_and_in_again, set_up, tear_down)
{
    seek(GOOD_FAULT - 1);
    replay_agents(replay, &agents, &n);
    assert_int_equal(n, 10);
    assert_int_equal(agents[0].agent.v, 5001);
    assert_int_equal(agents[0].state, AGENT_STATE_READY);
    assert_int_equal(agents[0].for_us, GOOD_FAULT - 1 - 2000 * GOOD_MS);
    assert_true(agents[0].in_service);
    free(agents);

    /* A PG pair without an active side lists no agents. */
    seek(GOOD_FAULT + 100 * GOOD_MS);
    assert_int_equal(cluster_status.agents_logged_in, 0);
    replay_agents(replay, &agents, &n);
    assert_int_equal(n, 0);
    free(agents);

    seek(GOOD_END);
    assert_true(proc(GOOD_PGB)->pg.active);
    assert_int_equal(proc(GOOD_PGB)->pg.epoch, 2);
    assert_int_equal(cluster_status.agents_ready, 10);
    replay_agents(replay, &agents, &n);
    assert_int_equal(n, 10);
}

TEST_WITH(test_replay__a_call_goes_from_dialling_to_its_end, set_up, tear_down)
{
    dials(2, 0x900, "1003", 50000 * GOOD_MS);
    rings(3, 0x900, "1002", 50010 * GOOD_MS);
    becomes(2, 0x900, LEG_CONNECTED, 51000 * GOOD_MS);
    becomes(3, 0x900, LEG_CONNECTED, 51000 * GOOD_MS);
    leg(EVENT_MEDIA_BEGIN, 2, 0x900, 50999 * GOOD_MS)->value = 3;
    leg(EVENT_MEDIA_BEGIN, 3, 0x900, 50999 * GOOD_MS)->value = 2;
    becomes(2, 0x900, LEG_HOLDING, 52000 * GOOD_MS);
    leg(EVENT_CALL_PRESERVED, 3, 0x900, 53000 * GOOD_MS);
    leg(EVENT_CALL_END, 2, 0x900, 54000 * GOOD_MS);

    seek(50005 * GOOD_MS);
    list_calls();
    assert_int_equal(n, 1);
    assert_int_equal(calls[0].state, LEG_DIALING);
    assert_string_equal(calls[0].from, "1002");
    assert_string_equal(calls[0].to, "1003");

    seek(50020 * GOOD_MS);
    list_calls();
    assert_int_equal(n, 2);
    assert_int_equal(calls[0].state, LEG_RINGBACK);
    assert_int_equal(calls[1].state, LEG_RINGING);
    assert_int_equal(calls[1].for_us, 10 * GOOD_MS);
    assert_int_equal(cluster_status.calls, 1);
    assert_int_equal(cluster_status.media_flowing, 0);

    seek(52500 * GOOD_MS);
    list_calls();
    assert_int_equal(calls[0].state, LEG_HOLDING);
    assert_int_equal(calls[0].other.v, 3);
    assert_int_equal(cluster_status.media_flowing, 1);
    assert_int_equal(cluster_status.preserved, 0);

    seek(53500 * GOOD_MS);
    assert_int_equal(cluster_status.preserved, 1);

    seek(54500 * GOOD_MS);
    list_calls();
    assert_int_equal(n, 1);
}

TEST_WITH(test_replay__a_caller_waits_in_the_queue, set_up, tear_down)
{
    dials(GOOD_GATEWAY, 0x901, "80001", 50000 * GOOD_MS);
    good_run_event(EVENT_ROUTE_REQUESTED, GOOD_PGB, 50001 * GOOD_MS)->call.v = 0x901;

    struct event *wait = good_run_event(EVENT_ROUTED, GOOD_ICMA, 50002 * GOOD_MS);
    wait->call.v = 0x901;
    wait->value2 = ROUTE_QUEUED;
    struct event *go = good_run_event(EVENT_ROUTED, GOOD_ICMA, 53000 * GOOD_MS);
    go->call.v = 0x901;
    go->value2 = ROUTE_LABEL;
    leg(EVENT_CALL_END, GOOD_GATEWAY, 0x901, 54000 * GOOD_MS);

    /* A routing answer after the caller has hung up must not count as queued. */
    struct event *late = good_run_event(EVENT_ROUTED, GOOD_ICMA, 54001 * GOOD_MS);
    late->call.v = 0x901;
    late->value2 = ROUTE_QUEUED;

    seek(50100 * GOOD_MS);
    list_calls();
    assert_int_equal(calls[0].state, LEG_QUEUED);
    assert_int_equal(proc(GOOD_ICMA)->icm.queued, 1);

    seek(53100 * GOOD_MS);
    list_calls();
    assert_int_equal(calls[0].state, LEG_RINGBACK);
    assert_int_equal(proc(GOOD_ICMA)->icm.queued, 0);

    seek(54100 * GOOD_MS);
    assert_int_equal(proc(GOOD_ICMA)->icm.queued, 0);
}

TEST_WITH(test_replay__a_transferred_leg_is_one_leg, set_up, tear_down)
{
    rings(5, 0x902, "1002", 50000 * GOOD_MS);
    becomes(5, 0x902, LEG_CONNECTED, 50100 * GOOD_MS);
    leg(EVENT_MEDIA_BEGIN, 5, 0x903, 51000 * GOOD_MS)->value = 7;
    struct event *move = leg(EVENT_CALL_STATE, 5, 0x903, 51001 * GOOD_MS);
    move->value = LEG_CONNECTED;
    move->value2 = 0x902;
    leg(EVENT_CALL_END, 5, 0x903, 52000 * GOOD_MS);

    seek(51500 * GOOD_MS);
    list_calls();
    assert_int_equal(n, 1);
    assert_int_equal(calls[0].call.v, 0x903);
    assert_int_equal(calls[0].other.v, 7);
    assert_string_equal(calls[0].from, "1002");

    seek(52500 * GOOD_MS);
    list_calls();
    assert_int_equal(n, 0);
}

TEST_WITH(test_replay__the_calls_of_a_killed_fleet_disappear, set_up, tear_down)
{
    dials(2, 0x904, "1003", 50000 * GOOD_MS);
    struct event *kill = good_run_event(EVENT_FAULT, GOOD_GUEST, 51000 * GOOD_MS);
    kill->peer = GOOD_FLEET;
    text(kill, "crash");
    struct event *again = good_run_event(EVENT_PROCESS_START, GOOD_FLEET, 55000 * GOOD_MS);
    again->incarnation.v = 2;

    seek(50500 * GOOD_MS);
    list_calls();
    assert_int_equal(n, 1);

    seek(51500 * GOOD_MS);
    list_calls();
    assert_int_equal(n, 0);

    seek(55500 * GOOD_MS);
    list_calls();
    assert_int_equal(n, 0);
}

TEST_WITH(test_replay__a_run_ends_before_its_processes_are_stopped, set_up, tear_down)
{
    good_run_event(EVENT_PROCESS_STOP, GOOD_FLEET, GOOD_END - 1000 * GOOD_MS);
    good_run_finish();

    assert_int_equal(outages_run_end_us(&good), GOOD_END - 1000 * GOOD_MS - 1);
}

TEST_WITH(test_replay__a_stop_that_is_a_fault_does_not_end_the_run, set_up, tear_down)
{
    struct event *stop = good_run_event(EVENT_FAULT, GOOD_GUEST, 60000 * GOOD_MS);
    stop->peer = GOOD_PUB;
    text(stop, "stop");
    good_run_event(EVENT_PROCESS_STOP, GOOD_PUB, 60001 * GOOD_MS);

    /* A stop that is followed by a restart does not end the run either. */
    good_run_event(EVENT_PROCESS_STOP, GOOD_ICMA, 61000 * GOOD_MS);
    good_run_event(EVENT_PROCESS_START, GOOD_ICMA, 62000 * GOOD_MS);

    good_run_finish();
    assert_int_equal(outages_run_end_us(&good), GOOD_END);
}
