#include "cluster/sim/sim_world.h"

#include "cluster/judge/check/check.h"
#include "cluster/sim/sim_topology.h"
#include "node/base/minmax.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

#define S INT64_C(1000000)

static struct topology topology;
static struct msg_op_done done; /* the last answer to an operator's command */

static void on_answer(void *, struct proc_id, const struct msg *msg)
{
    if (msg->kind == MSG_OP_DONE) {
        done = msg->op_done;
    }
}

/* Start a cluster of three nodes, one PG pair and `phones` phones, and run it until `us`. */
static struct sim_world *started_with_lookups(uint32_t phones, uint64_t seed, int64_t us,
                                              uint32_t lookups)
{
    struct sim_topology_size size;
    sim_topology_default(phones, "lab", &size);
    assert_int_equal(sim_topology_make(&size, &topology), ERR_OK);

    struct sim_world *w = sim_world_new(&(struct sim_world_config){.topology = &topology,
                                                                   .seed = seed,
                                                                   .keep = true,
                                                                   .lookups = lookups,
                                                                   .delay_min = {60},
                                                                   .delay_max = {300},
                                                                   .answer = on_answer});
    sim_world_start(w);
    sim_world_run(w, us);
    return w;
}

static struct sim_world *started(uint32_t phones, uint64_t seed, int64_t us)
{
    return started_with_lookups(phones, seed, us, 0);
}

static struct proc_id named(const char *name)
{
    struct proc_id id = topology_proc_named(&topology, name);
    assert_true(proc_id_some(id));
    return id;
}

static uint64_t count(struct sim_world *w, enum event_kind kind)
{
    return sim_world_recording(w)->counts[kind];
}

static struct proc_id home_of(struct sim_world *w, uint32_t device)
{
    const struct sim_history *r = sim_world_recording(w);
    struct proc_id at = {0};
    for (size_t i = 0; i < r->events_n; i++) {
        const struct event *e = &r->events[i];
        if (e->device.v == device && e->kind == EVENT_REGISTERED) {
            at = e->peer;
        } else if (e->device.v == device && e->kind == EVENT_DEVICE_LOST) {
            at.v = 0;
        }
    }
    return at;
}

TEST(test_sim_world__a_cluster_starts_and_completes_calls)
{
    struct sim_world *w = started(40, 1, 12 * S);

    assert_true(proc_id_some(sim_world_leader(w)));
    assert_true(proc_id_eq(sim_world_active(w, 5000), named("pga")));
    for (uint32_t device = 1; device <= 40; device++) {
        assert_true(proc_id_eq(home_of(w, device), named("sub1")));
    }
    assert_true(count(w, EVENT_CALL_END) > 0);
    assert_true(count(w, EVENT_TCD_STORED) > 0);
    sim_world_free(&w);
}

TEST(test_sim_world__phones_of_a_crashed_node_fail_over_and_fall_back)
{
    struct sim_world *w = started(40, 2, 12 * S);

    const struct sim_fault crash = {.kind = FAULT_CRASH, .target = named("sub1")};
    assert_true(sim_world_inject(w, &crash));
    assert_false(sim_proc_alive(sim_world_proc(w, named("sub1"))));
    sim_world_traffic(w, 0, 0);
    sim_world_run(w, 30 * S);

    for (uint32_t device = 1; device <= 40; device++) {
        assert_true(proc_id_eq(home_of(w, device), named("sub2")));
    }
    assert_true(proc_id_eq(sim_world_active(w, 5000), named("pgb")));

    sim_world_heal(w, &crash);
    sim_world_run(w, 50 * S);
    for (uint32_t device = 1; device <= 40; device++) {
        assert_true(proc_id_eq(home_of(w, device), named("sub1")));
    }
    sim_world_free(&w);
}

TEST(test_sim_world__a_hung_node_loses_its_phones_and_traces_the_stall_on_resume)
{
    struct sim_world *w = started(20, 3, 12 * S);

    const struct sim_fault hang = {.kind = FAULT_HANG, .target = named("sub1")};
    assert_true(sim_world_inject(w, &hang));
    assert_false(sim_world_inject(w, &hang)); /* it hangs already */
    sim_world_run(w, 20 * S);
    for (uint32_t device = 1; device <= 20; device++) {
        assert_false(proc_id_eq(home_of(w, device), named("sub1")));
    }

    uint64_t late = count(w, EVENT_LOOP_LATE);
    sim_world_heal(w, &hang);
    sim_world_run(w, 21 * S);
    assert_true(count(w, EVENT_LOOP_LATE) > late);
    sim_world_free(&w);
}

TEST(test_sim_world__a_one_way_cut_of_the_private_network_leaves_the_way_back_open)
{
    struct sim_world *w = started(10, 3, S);
    const struct proc_id a = named("pga");
    const struct proc_id b = named("pgb");
    const struct sim_fault cut = {
        .kind = FAULT_PRIVATE, .target = a, .others = UINT64_C(1) << b.v, .one_way = true};

    assert_true(sim_world_inject(w, &cut));
    assert_false(sim_net_open(sim_world_net(w), SIM_WIRE_PRIVATE, a, b));
    assert_true(sim_net_open(sim_world_net(w), SIM_WIRE_PRIVATE, b, a));

    sim_world_heal(w, &cut);
    assert_true(sim_net_open(sim_world_net(w), SIM_WIRE_PRIVATE, a, b));
    sim_world_free(&w);
}

TEST(test_sim_world__every_node_is_asked_for_registrations)
{
    struct sim_world *w = started_with_lookups(20, 5, 12 * S, 10);

    const struct sim_history *r = sim_world_recording(w);
    uint64_t through[PROCS_MAX + 1] = {0};
    for (size_t i = 0; i < r->events_n; i++) {
        through[r->events[i].peer.v] += r->events[i].kind == EVENT_LOOKUP_ASKED;
    }

    assert_true(through[named("pub").v] > 30);
    assert_true(through[named("sub1").v] > 30);
    assert_true(through[named("sub2").v] > 30);
    assert_true(count(w, EVENT_LOOKED_UP) > 1000);
    sim_world_free(&w);
}

/* A lookup that got no answer once made the probe spin, so that simulated time stopped. */
TEST(test_sim_world__an_unanswered_lookup_does_not_stall_the_simulation)
{
    struct sim_world *w = started_with_lookups(20, 4, 12 * S, 10);

    const struct sim_fault unplug = {.kind = FAULT_UNPLUG, .target = named("sub1")};
    assert_true(sim_world_inject(w, &unplug));
    sim_world_run(w, 16 * S);
    uint64_t answered = count(w, EVENT_LOOKED_UP);

    sim_world_heal(w, &unplug);
    sim_world_run(w, 20 * S);
    assert_true(count(w, EVENT_LOOKED_UP) > answered);
    sim_world_free(&w);
}

TEST(test_sim_world__a_leadership_transfer_to_a_hung_node_times_out)
{
    struct sim_world *w = started(20, 3, 3 * S);
    const struct proc_id leader = sim_world_leader(w);
    const struct proc_id to = named(proc_id_eq(leader, named("pub")) ? "sub2" : "pub");

    assert_true(sim_world_inject(w, &(struct sim_fault){.kind = FAULT_HANG, .target = to}));
    const struct msg transfer = {.kind = MSG_OP_TRANSFER, .op_transfer = {.id = 4711, .to = to}};
    sim_proc_ask(sim_world_proc(w, leader), &transfer);

    const int64_t limit_us = sim_world_now(w) + 4 * topology.timers.raft_election.us;
    sim_world_run(w, limit_us - S / 100);
    assert_int_not_equal(done.id, 4711);

    sim_world_run(w, limit_us + S / 100);
    assert_int_equal(done.id, 4711);
    assert_int_equal(done.reason, REASON_TIMEOUT);
    sim_world_free(&w);
}

TEST(test_sim_world__a_service_crash_leaves_its_process_alive)
{
    struct sim_world *w = started(20, 4, 12 * S);
    const struct sim_fault crash = {
        .kind = FAULT_SERVICE_CRASH, .target = named("sub1"), .service = SERVICE_CALLMANAGER};

    uint64_t starts = count(w, EVENT_SERVICE_START);
    assert_true(sim_world_inject(w, &crash));
    sim_world_run(w, 14 * S);
    assert_int_equal(count(w, EVENT_SERVICE_CRASH), 1);
    assert_true(sim_proc_alive(sim_world_proc(w, named("sub1"))));

    sim_world_heal(w, &crash);
    sim_world_run(w, 15 * S);
    assert_true(count(w, EVENT_SERVICE_START) == starts + 1);
    sim_world_free(&w);
}

TEST(test_sim_world__phones_detect_a_kill_at_once_and_a_power_cut_by_timeout)
{
    for (int silent = 0; silent < 2; silent++) {
        struct sim_world *w = started(20, 5, 12 * S);
        const struct sim_fault fault = {.kind = silent ? FAULT_POWER : FAULT_CRASH,
                                        .target = named("sub1")};

        uint64_t lost = count(w, EVENT_DEVICE_LOST);
        assert_true(sim_world_inject(w, &fault));
        sim_world_run(w, 12 * S + S / 10);
        assert_int_equal(count(w, EVENT_DEVICE_LOST) > lost, !silent);

        sim_world_run(w, 18 * S);
        assert_true(count(w, EVENT_DEVICE_LOST) > lost);
        sim_world_free(&w);
    }
}

TEST(test_sim_world__a_cut_between_two_fleets_causes_a_media_gap_of_equal_length)
{
    struct sim_topology_size size;
    sim_topology_default(40, "lab", &size);
    size.fleets = 2;
    size.groups = 2;
    assert_int_equal(sim_topology_make(&size, &topology), ERR_OK);

    struct sim_world *w = sim_world_new(&(struct sim_world_config){
        .topology = &topology, .seed = 6, .keep = true, .delay_min = {60}, .delay_max = {300}});
    sim_world_start(w);
    sim_world_run(w, 12 * S);

    const struct proc_id one = named("fleet");
    const struct proc_id two = named("fleet2");
    sim_net_cut(sim_world_net(w), SIM_WIRE_VISIBLE, one, two, true);
    sim_net_cut(sim_world_net(w), SIM_WIRE_VISIBLE, two, one, true);
    sim_world_run(w, 13 * S);
    sim_net_cut(sim_world_net(w), SIM_WIRE_VISIBLE, one, two, false);
    sim_net_cut(sim_world_net(w), SIM_WIRE_VISIBLE, two, one, false);

    sim_world_traffic(w, 0, 0);
    sim_world_run(w, 40 * S);
    sim_world_finish(w);

    const struct sim_history *r = sim_world_recording(w);
    int64_t longest = 0;
    for (size_t i = 0; i < r->legs_n; i++) {
        longest = max(longest, r->legs[i].gap_us);
    }
    assert_true(longest >= S);
    assert_true(longest < S + S / 5);
    sim_world_free(&w);
}

/* conforms: 58 */
TEST(test_sim_world__the_same_seed_gives_the_same_digest)
{
    uint64_t digests[3];
    for (int i = 0; i < 3; i++) {
        struct sim_world *w = started(20, i < 2 ? 8 : 9, 12 * S);
        const struct sim_fault crash = {.kind = FAULT_CRASH, .target = named("sub1")};
        assert_true(sim_world_inject(w, &crash));
        sim_world_run(w, 20 * S);
        digests[i] = sim_world_recording(w)->digest;
        sim_world_free(&w);
    }

    assert_true(digests[0] == digests[1]);
    assert_true(digests[0] != digests[2]);
}

TEST(test_sim_world__the_digest_does_not_depend_on_keeping_the_history)
{
    struct sim_topology_size size;
    uint64_t digests[2];
    sim_topology_default(20, "lab", &size);
    assert_int_equal(sim_topology_make(&size, &topology), ERR_OK);

    for (int i = 0; i < 2; i++) {
        struct sim_world *w = sim_world_new(&(struct sim_world_config){
            .topology = &topology, .seed = 3, .keep = i == 0, .delay_max = {300}});
        sim_world_start(w);
        sim_world_run(w, 15 * S);
        assert_int_equal(sim_world_recording(w)->events_n > 0, i == 0);
        digests[i] = sim_world_recording(w)->digest;
        sim_world_free(&w);
    }

    assert_true(digests[0] == digests[1]);
}
