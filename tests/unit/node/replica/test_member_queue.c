/* Batching, pipelining and overload: three members in virtual time, whose links and disks are so
 * slow that they alone bound the throughput. */
#include "cluster/sim/sim_raft.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/replica/member.h"
#include "tests/unit/support/cluster_fixture.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

#define NODES        FIXTURE_NODES
#define DELAY_US     9000
#define SYNC_US      2000
#define ROUND_US     (2 * DELAY_US + SYNC_US)
#define ROUNDS_PER_S (1000000 / ROUND_US)

enum tag { WRITE, REGISTRATION };

/* All mail takes the same time, so it is one queue. */
struct mail {
    struct mail *next;
    struct instant at;
    struct proc_id from, to;
    struct msg *msg; /* NULL: `bytes` are for libraft */
    size_t len;
    uint8_t bytes[];
};

static struct node {
    struct proc_id id;
    struct sim_disk *disk;
    struct sim_raft *raft;
    struct member *member;
    struct registry *registry;
    struct world world;
    uint32_t clients, waiting;
    uint32_t results[REASON_COUNT]; /* of writes */
    uint32_t registered;
} nodes[NODES];

static struct topology topology;
static struct instant now;
static struct mail *first, **last;
static uint32_t events[EVENT_COUNT];
static struct node *leader, *follower;

static struct mail *post(const struct node *from, struct proc_id to, size_t len)
{
    struct mail *mail = memory_new(1, sizeof *mail + len);
    *mail = (struct mail){.at = {now.us + DELAY_US}, .from = from->id, .to = to, .len = len};
    *last = mail;
    last = &mail->next;
    return mail;
}

static void send_raft(void *context, struct proc_id to, const uint8_t *bytes, size_t len)
{
    memcpy(post(context, to, len)->bytes, bytes, len);
}

static void send_member(void *context, enum link, struct proc_id to, const struct msg *msg)
{
    struct mail *mail = post(context, to, 0);
    mail->msg = memory_new(1, sizeof *msg);
    *mail->msg = *msg;
}

static struct instant on_now(void *)
{
    return now;
}

static void on_listen(void *, enum link, bool)
{
}

static void on_connect(void *, enum link, struct proc_id, bool)
{
}

static void on_changed(void *, struct instant, const struct registry_change *)
{
}

static void on_trace(void *, const struct event *event)
{
    events[event->kind]++;
}

static void on_result(void *context, struct instant, uint64_t tag,
                      const struct msg_command_result *result, uint64_t)
{
    struct node *n = context;
    if (tag == WRITE) {
        n->waiting--;
        n->results[result->reason]++;
    } else {
        n->registered += result->reason == REASON_NONE;
    }
}

static enum err write_at(struct node *n)
{
    const struct msg_command c = {.kind = COMMAND_FORWARD, .number = "1001", .text = "1002"};
    TRY(member_propose(n->member, now, &c, WRITE));
    n->waiting++;
    return ERR_OK;
}

static void take_turn(struct node *n)
{
    if (instant_reached(now, sim_raft_deadline(n->raft))) {
        sim_raft_tick(n->raft, now);
    }
    member_tick(n->member, now);

    while (n->waiting < n->clients) {
        assert_int_equal(write_at(n), ERR_OK);
    }
    member_poll(n->member, now);
}

static struct mail *take_mail(void)
{
    struct mail *mail = first;
    first = mail->next;
    if (first == NULL) {
        last = &first;
    }
    return mail;
}

static void run(int64_t ms)
{
    const struct instant end = instant_add(now, duration_ms(ms));
    while (now.us < end.us) {
        if (first != NULL && instant_reached(now, first->at)) {
            struct mail *mail = take_mail();
            struct node *to = &nodes[mail->to.v - 1];
            if (mail->msg != NULL) {
                member_message(to->member, now, mail->from, mail->msg);
            } else {
                sim_raft_receive(to->raft, now, mail->from, mail->bytes, mail->len);
            }
            free(mail->msg);
            free(mail);
        }

        struct instant next = end;
        for (struct node *n = nodes; n < nodes + NODES; n++) {
            take_turn(n);
            next = instant_min(next,
                               instant_min(sim_raft_deadline(n->raft), member_deadline(n->member)));
        }
        now.us = max(now.us, (first != NULL ? instant_min(next, first->at) : next).us);
    }
}

static void start(struct node *n, uint16_t id)
{
    *n = (struct node){.id = {id},
                       .disk = sim_disk_new(id),
                       .member = memory_new(1, sizeof *n->member),
                       .registry = memory_new(1, sizeof *n->registry),
                       .world = {.context = n,
                                 .send = send_member,
                                 .listen = on_listen,
                                 .connect = on_connect,
                                 .trace = on_trace}};
    sim_disk_set(n->disk,
                 &(struct sim_disk_faults){.write_min = {SYNC_US}, .write_max = {SYNC_US}});
    sim_raft_new(&(struct sim_raft_config){.self = n->id,
                                           .disk = n->disk,
                                           .seed = id,
                                           .context = n,
                                           .now = on_now,
                                           .send = send_raft},
                 &n->raft);

    const struct member_config config = {
        .self = n->id,
        .incarnation = {1},
        .topology = &topology,
        .world = &n->world,
        .registry = n->registry,
        .io = sim_raft_io(n->raft),
        .peers_n = NODES,
        .peers = {{{1}, "1"}, {{2}, "2"}, {{3}, "3"}},
        .hooks = {.context = n, .result = on_result, .changed = on_changed}};
    assert_int_equal(member_init(n->member, &config), ERR_OK);
    assert_int_equal(member_start(n->member, now), ERR_OK);
    member_service(n->member, now, SERVICE_CALLMANAGER, config.incarnation, true);

    for (uint16_t v = 1; v <= NODES; v++) {
        if (v != id) {
            sim_raft_connected(n->raft, (struct proc_id){v}, true);
            member_link_up(n->member, now, (struct proc_id){v});
        }
    }
}

static void begin(uint32_t commands_per_entry, uint32_t entries_in_flight)
{
    fixture_topology(&topology, 10);
    topology.raft.commands_per_entry = commands_per_entry;
    topology.raft.entries_in_flight = entries_in_flight;
    now.us = 1000000;
    last = &first;
    for (uint16_t i = 0; i < NODES; i++) {
        start(&nodes[i], (uint16_t)(i + 1));
    }

    run(2000);
    const struct proc_id id = replica_leader(member_replica(nodes[0].member));
    assert_true(proc_id_some(id));
    leader = &nodes[id.v - 1];
    follower = &nodes[id.v % NODES];
    memset(events, 0, sizeof events);
}

static void end(void)
{
    for (struct node *n = nodes; n < nodes + NODES; n++) {
        member_close(n->member);
        sim_raft_free(&n->raft);
        sim_disk_free(&n->disk);
        free(n->member);
        free(n->registry);
    }
    while (first != NULL) {
        struct mail *mail = take_mail();
        free(mail->msg);
        free(mail);
    }
    topology_deinit(&topology);
}

static uint32_t count_results(enum reason reason)
{
    uint32_t count = 0;
    for (const struct node *n = nodes; n < nodes + NODES; n++) {
        count += n->results[reason];
    }
    return count;
}

TEST(test_member_queue__a_round_trip_and_sync_commits_the_product_of_both_limits)
{
    static const uint32_t limits[][2] = {{1, 1}, {10, 1}, {1, 4}, {10, 4}, {1, 32}};
    enum { AT_LEADER, AT_FOLLOWER, AT_ALL, PLACES };

    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++) {
        for (int place = 0; place < PLACES; place++) {
            begin(limits[i][0], limits[i][1]);
            for (struct node *n = nodes; n < nodes + NODES; n++) {
                n->clients =
                    place == AT_ALL || n == (place == AT_LEADER ? leader : follower) ? 100 : 0;
            }

            run(200);
            const uint32_t before = count_results(REASON_NONE);
            const uint64_t index = replica_applied(member_replica(leader->member));
            run(1000);
            const uint32_t writes = count_results(REASON_NONE) - before;
            const uint64_t entries = replica_applied(member_replica(leader->member)) - index;
            print_message("%u by %u, place %d: %u writes\n", limits[i][0], limits[i][1], place,
                          writes);

            const uint32_t bound = limits[i][0] * limits[i][1] * ROUNDS_PER_S;
            assert_in_range(writes, bound * 9 / 10, bound * 102 / 100);
            assert_in_range(entries, limits[i][1] * ROUNDS_PER_S * 9 / 10,
                            limits[i][1] * (ROUNDS_PER_S + 1));
            end();
        }
    }
}

TEST(test_member_queue__without_a_limit_all_that_waits_forms_one_entry)
{
    begin(0, 0);
    leader->clients = 200;
    const uint64_t index = replica_applied(member_replica(leader->member));
    run(1000);

    assert_in_range(replica_applied(member_replica(leader->member)) - index, ROUNDS_PER_S - 2,
                    ROUNDS_PER_S);
    assert_in_range(count_results(REASON_NONE), 200 * (ROUNDS_PER_S - 2), 200 * ROUNDS_PER_S);
    end();
}

static void flood(void)
{
    for (struct node *n = nodes; n < nodes + NODES; n++) {
        while (n->waiting < MEMBER_QUEUE_MAX) {
            assert_int_equal(write_at(n), ERR_OK);
        }
        assert_int_equal(write_at(n), ERR_FULL);
    }
}

TEST(test_member_queue__overload_refuses_writes_and_keeps_the_rate_and_the_leases)
{
    begin(1, 1);
    for (int second = 0; second < 10; second++) {
        flood();
        run(1000);
    }
    assert_in_range(count_results(REASON_NONE), 10 * ROUNDS_PER_S * 9 / 10, 10 * ROUNDS_PER_S);

    run(4000);
    for (const struct node *n = nodes; n < nodes + NODES; n++) {
        assert_int_equal(n->waiting, 0);
        assert_true(n->results[REASON_NONE] > 0 && n->results[REASON_FULL] > 0);
    }
    assert_int_equal(count_results(REASON_ROLLED_BACK) + count_results(REASON_NO_QUORUM), 0);
    assert_int_equal(events[EVENT_CONFIG_WRITTEN], NODES * count_results(REASON_NONE));
    assert_int_equal(events[EVENT_LEASE_LOST] + events[EVENT_NODE_DOWN] + events[EVENT_RAFT_STATE],
                     0);
    end();
}

TEST(test_member_queue__a_registration_and_a_service_overtake_waiting_writes)
{
    begin(1, 1);
    flood();
    run(100);
    flood();

    const struct msg_command c = {.kind = COMMAND_REGISTER,
                                  .node = follower->id,
                                  .incarnation = {1},
                                  .device = {1},
                                  .counter = 1};
    assert_int_equal(member_propose(follower->member, now, &c, REGISTRATION), ERR_OK);
    member_service(leader->member, now, SERVICE_CALLMANAGER, (struct incarnation){1}, false);
    run(500);

    assert_int_equal(follower->registered, 1);
    assert_false(registry_node(follower->registry, leader->id)->service_up[SERVICE_CALLMANAGER]);
    end();
}
