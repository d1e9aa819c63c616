#include "node/base/memory.h"
#include "tests/unit/support/raft_cluster.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

#define PHONES        10000
#define DOWN_AFTER_MS INT64_C(600)
#define PATIENCE_MS   50000 /* for an event that must come, however slow the machine is */

static struct cluster *serving(void)
{
    struct cluster *c = cluster_new(3, PHONES);
    cluster_start_all(c);
    assert_true(cluster_until(c, cluster_services_up, 5000));
    return c;
}

/* A cluster in which no node is declared down and no command times out, even on a starved machine.
 * Only a stall of several seconds ends a lease or changes the leader. */
static struct cluster *serving_patiently(void)
{
    struct cluster *c = cluster_new(3, PHONES);
    c->topology.timers.node_down_after = duration_ms(PATIENCE_MS);
    c->topology.timers.raft_election = duration_ms(3000);
    c->topology.timers.raft_spread = duration_ms(3000);
    c->topology.timers.lease_grant = duration_ms(3000);
    cluster_start_all(c);
    assert_true(cluster_until(c, cluster_services_up, PATIENCE_MS));
    return c;
}

static uint32_t wanted, at_node;

static bool answered(struct cluster *c)
{
    return c->nodes[at_node].results_n >= wanted;
}

static bool has_read(struct cluster *c)
{
    return c->nodes[at_node].reads_n > 0;
}

static void register_all(struct cluster *c, uint32_t node, uint64_t counter)
{
    struct instant begin = cluster_now();
    at_node = node;
    wanted = c->nodes[node].results_n + PHONES;
    for (uint32_t d = 1; d <= PHONES; d++) {
        cluster_register(c, node, d, counter, d);
    }

    assert_true(cluster_until(c, answered, PATIENCE_MS));
    print_message("%d registrations at a %s: %d ms\n", PHONES,
                  node == cluster_leader(c) ? "leader" : "follower",
                  (int)duration_to_ms(instant_since(cluster_now(), begin)));
}

TEST(test_member__a_flood_of_registrations_is_answered_once_each)
{
    struct cluster *c = serving_patiently();
    uint32_t leader = cluster_leader(c);
    uint32_t other = (leader + 1) % 3;

    register_all(c, leader, 1);
    register_all(c, other, 2);

    for (uint32_t d = 1; d <= PHONES; d++) {
        assert_int_equal(c->nodes[leader].told[d], 1);
        assert_int_equal(c->nodes[leader].results[d].epoch, 1);
        assert_int_equal(c->nodes[other].told[d], 1);
        assert_int_equal(c->nodes[other].results[d].reason, REASON_NONE);
        assert_int_equal(c->nodes[other].results[d].epoch, 2);
    }

    assert_false(c->nodes[leader].early);
    assert_false(c->nodes[other].early);
    assert_true(cluster_until(c, cluster_agrees, PATIENCE_MS));
    cluster_free(c);
}

TEST(test_member__a_flood_survives_the_death_of_the_leader)
{
    struct cluster *c = serving();
    uint32_t leader = cluster_leader(c);
    uint32_t other = (leader + 1) % 3;

    at_node = other;
    wanted = PHONES / 3;
    for (uint32_t d = 1; d <= PHONES; d++) {
        cluster_register(c, other, d, 1, d);
    }
    assert_true(cluster_until(c, answered, 5000));

    cluster_kill(c, leader);
    wanted = PHONES;
    assert_true(cluster_until(c, answered, 5000));

    for (uint32_t d = 1; d <= PHONES; d++) {
        assert_int_equal(c->nodes[other].told[d], 1);
        assert_int_equal(c->nodes[other].results[d].reason, REASON_NONE);
        assert_int_equal(c->nodes[other].results[d].epoch, 1);
    }

    assert_true(cluster_until(c, cluster_agrees, 1000));
    cluster_free(c);
}

static bool takes_snapshot(struct cluster *c)
{
    return c->nodes[at_node].member->replica.taking.copy != NULL;
}

static bool has_snapshot(struct cluster *c)
{
    return replica_snapshot(&c->nodes[at_node].member->replica) > 0;
}

TEST(test_member__a_large_snapshot_is_consistent_despite_concurrent_writes)
{
    struct cluster *c = serving();
    const uint32_t node = (cluster_leader(c) + 1) % 3;

    register_all(c, node, 1);
    replica_compact(&c->nodes[node].member->replica);
    assert_true(cluster_until(c, takes_snapshot, 5000));
    register_all(c, node, 2);
    assert_true(cluster_until(c, has_snapshot, 5000));

    /* Kill the node during its next snapshot. The restart verifies the loaded rows against the
     * hash. */
    replica_compact(&c->nodes[node].member->replica);
    assert_true(cluster_until(c, takes_snapshot, 5000));
    cluster_kill(c, node);
    cluster_start(c, node);
    assert_true(has_snapshot(c));
    assert_true(cluster_until(c, cluster_agrees, 10000));
    cluster_free(c);
}

static bool all_leased(struct cluster *c)
{
    for (uint32_t i = 0; i < c->n; i++) {
        if (c->nodes[i].running && !member_has_lease(c->nodes[i].member, cluster_now())) {
            return false;
        }
    }
    return true;
}

static bool none_leased(struct cluster *c)
{
    for (uint32_t i = 0; i < c->n; i++) {
        if (c->nodes[i].running && member_has_lease(c->nodes[i].member, cluster_now())) {
            return false;
        }
    }
    return true;
}

TEST(test_member__without_a_majority_no_node_has_a_lease)
{
    struct cluster *c = serving();
    assert_true(cluster_until(c, all_leased, 1000));
    assert_false(cluster_until(c, none_leased, 1000));

    cluster_kill(c, 0);
    cluster_kill(c, 1);
    assert_true(cluster_until(c, none_leased, 1000));
    assert_true(c->nodes[2].events[EVENT_LEASE_LOST] > 0);

    at_node = 2;
    wanted = c->nodes[2].results_n + 1;
    cluster_register(c, 2, 5, 1, 1);
    assert_true(cluster_until(c, answered, 5000));
    assert_true(c->nodes[2].results[1].reason == REASON_NO_QUORUM ||
                c->nodes[2].results[1].reason == REASON_ROLLED_BACK);

    cluster_start(c, 0);
    assert_true(cluster_until(c, all_leased, 2000));
    cluster_free(c);
}

static struct proc_id down_node;

static bool node_is_down(struct cluster *c)
{
    uint32_t leader = cluster_leader(c);
    return leader < c->n && !registry_node(c->nodes[leader].registry, down_node)->up;
}

/* How long the leader has hesitated to propose NODE_DOWN. It is counted in the leader's ticks, so
 * a stall of the machine adds nothing. A new term or a new lease restarts the count. */
static struct {
    uint64_t term;
    uint32_t leases;
    struct instant next_tick;
    int64_t ms;
} hesitation;

static bool node_is_down_without_hesitation(struct cluster *c)
{
    if (!cluster_has_leader(c)) {
        return false;
    }

    const struct cluster_node *leader = &c->nodes[cluster_leader(c)];
    const struct member *m = leader->member;
    uint64_t term = replica_term(&m->replica);
    uint32_t leases = leader->events[EVENT_LEASE_GOT];
    bool ticked = m->renew_at.us != hesitation.next_tick.us;

    if (term != hesitation.term || leases != hesitation.leases || !m->leased) {
        hesitation.ms = 0;
    } else if (ticked && !m->peers[down_node.v - 1].down_proposed) {
        hesitation.ms += duration_to_ms(c->topology.timers.lease_renew);
    }
    hesitation.term = term;
    hesitation.leases = leases;
    hesitation.next_tick = m->renew_at;

    assert_true(hesitation.ms < 2 * DOWN_AFTER_MS);
    return node_is_down(c);
}

TEST(test_member__a_silent_node_is_declared_down)
{
    struct cluster *c = serving_patiently();
    uint32_t victim = (cluster_leader(c) + 1) % 3;

    /* The registration is a sign of life, so the silence begins after `alive`. */
    struct instant alive = cluster_now();
    at_node = victim;
    wanted = c->nodes[victim].results_n + 1;
    cluster_register(c, victim, 5, 1, 1);
    assert_true(cluster_until(c, answered, PATIENCE_MS));

    cluster_kill(c, victim);
    c->topology.timers.node_down_after = duration_ms(DOWN_AFTER_MS);
    down_node = c->nodes[victim].id;
    assert_true(cluster_until(c, node_is_down_without_hesitation, PATIENCE_MS));
    assert_true(duration_to_ms(instant_since(cluster_now(), alive)) >= DOWN_AFTER_MS);

    const struct registry *r = c->nodes[cluster_leader(c)].registry;
    assert_int_equal(registry_owner(r, (struct device_id){5}).v, 0);
    assert_int_equal(registry_device(r, (struct device_id){5})->epoch, 2);
    cluster_free(c);
}

/* After a stall, the messages that waited may be handled before the late tick. */
TEST(test_member__a_stall_does_not_date_a_sign_of_life_in_the_future)
{
    struct cluster *c = serving_patiently();
    struct member *m = c->nodes[cluster_leader(c)].member;
    struct proc_id peer = c->nodes[(cluster_leader(c) + 1) % 3].id;
    struct instant resumed = instant_add(cluster_now(), duration_ms(10000));

    member_link_up(m, resumed, peer);
    member_tick(m, resumed);

    assert_int_equal(m->peers[peer.v - 1].counted.us, resumed.us);
    cluster_free(c);
}

static void cut_off(struct cluster *c, uint32_t victim, bool cut)
{
    for (uint32_t i = 0; i < c->n; i++) {
        if (i != victim) {
            cluster_cut(c, victim, i, cut);
        }
    }
}

static bool another_leads(struct cluster *c)
{
    return cluster_has_leader(c) && !proc_id_eq(c->nodes[cluster_leader(c)].id, down_node);
}

TEST(test_member__an_unreachable_leader_hands_over)
{
    struct cluster *c = serving();
    uint32_t leader = cluster_leader(c);

    cut_off(c, leader, true);
    down_node = c->nodes[leader].id;
    assert_true(cluster_until(c, another_leads, 3000));
    assert_true(cluster_until(c, node_is_down, 3000));

    for (uint32_t i = 0; i < 3; i++) {
        assert_int_equal(registry_node(c->nodes[cluster_leader(c)].registry, c->nodes[i].id)->up,
                         i != leader);
    }
    cluster_free(c);
}

TEST(test_member__a_grant_for_an_earlier_life_gives_no_lease)
{
    struct cluster *c = serving_patiently();
    assert_true(cluster_until(c, all_leased, PATIENCE_MS));
    const uint32_t leader = cluster_leader(c);
    const uint32_t follower = (leader + 1) % c->n;

    /* The answer to the first renewal of this life, which the network keeps. */
    struct msg *msg = memory_new(1, sizeof *msg);
    msg->kind = MSG_LEASE_GRANTED;
    msg->lease_granted =
        (struct msg_lease_granted){.term = replica_term(member_replica(c->nodes[leader].member)),
                                   .seq = (c->nodes[follower].member->renew_seq >> 32 << 32) + 1,
                                   .granted_ms = 2 * PATIENCE_MS};

    cluster_kill(c, follower);
    cluster_start(c, follower);
    assert_true(cluster_until(c, all_leased, PATIENCE_MS));

    struct member *m = c->nodes[follower].member;
    member_message(m, cluster_now(), c->nodes[leader].id, msg);
    assert_false(member_has_lease(m, instant_add(cluster_now(), duration_ms(PATIENCE_MS))));
    free(msg);
    cluster_free(c);
}

/* Old renewals can arrive late: after a stopped process resumes, or after a network cut heals. */
TEST(test_member__stale_renewals_do_not_extend_the_leaders_lease)
{
    struct cluster *c = serving();
    assert_true(cluster_until(c, all_leased, 1000));

    uint32_t leader = cluster_leader(c);
    struct member *m = c->nodes[leader].member;
    struct msg *msg = memory_new(1, sizeof *msg);
    struct instant late = instant_add(cluster_now(), m->config.topology->timers.lease_grant);

    for (uint32_t i = 0; i < c->n; i++) {
        if (i != leader) {
            msg->kind = MSG_LEASE_RENEW;
            msg->lease_renew.seq = c->nodes[i].member->renew_seq;
            msg->lease_renew.stamp_us = (uint64_t)c->nodes[i].member->stamp.us;
            assert_true(msg->lease_renew.stamp_us > 0);
            member_message(m, late, c->nodes[i].id, msg);
        }
    }
    member_poll(m, late);

    assert_true(replica_serving(&m->replica));
    assert_false(member_has_lease(m, late));

    assert_true(cluster_until(c, all_leased, 1000));
    free(msg);
    cluster_free(c);
}

TEST(test_member__a_node_that_was_cut_off_announces_itself_again)
{
    struct cluster *c = serving();
    uint32_t leader = cluster_leader(c), victim = (leader + 1) % 3;

    cut_off(c, victim, true);
    down_node = c->nodes[victim].id;
    assert_true(cluster_until(c, node_is_down, 3000));
    assert_false(member_has_lease(c->nodes[victim].member, cluster_now()));

    cut_off(c, victim, false);
    assert_true(cluster_until(c, cluster_services_up, 3000));
    assert_true(cluster_until(c, all_leased, 1000));
    cluster_free(c);
}

static bool service_is_down(struct cluster *c)
{
    const struct registry *r = c->nodes[at_node].registry;
    return !registry_service_up(r, c->nodes[at_node].id, SERVICE_CALLMANAGER) &&
           registry_owner(r, (struct device_id){5}).v == 0;
}

TEST(test_member__a_crashed_service_is_marked_down_in_the_registry)
{
    struct cluster *c = serving();
    uint32_t node = (cluster_leader(c) + 1) % 3;

    at_node = node;
    wanted = c->nodes[node].results_n + 1;
    cluster_register(c, node, 5, 1, 1);
    assert_true(cluster_until(c, answered, 2000));

    member_service(c->nodes[node].member, cluster_now(), SERVICE_CALLMANAGER,
                   cluster_callmanager(c, node), false);
    assert_true(cluster_until(c, service_is_down, 2000));
    cluster_free(c);
}

TEST(test_member__a_linearizable_read_sees_every_acknowledged_write)
{
    struct cluster *c = serving();
    uint32_t writer = cluster_leader(c);
    for (uint32_t reader = 0; reader < 3; reader++) {
        at_node = writer;
        wanted = c->nodes[writer].results_n + 1;
        cluster_register(c, writer, 5, 1 + reader, 1);
        assert_true(cluster_until(c, answered, 2000));

        at_node = reader;
        c->nodes[reader].reads_n = 0;
        assert_int_equal(member_read(c->nodes[reader].member, cluster_now(), 9), ERR_OK);
        assert_true(cluster_until(c, has_read, 2000));

        assert_int_equal(c->nodes[reader].read_reason, REASON_NONE);
        assert_true(c->nodes[reader].read_index > 0);
        const struct registry_device *d =
            registry_device(c->nodes[reader].registry, (struct device_id){5});
        assert_int_equal(d->counter, 1 + reader);
    }
    cluster_free(c);
}

/* Answer a request for the read index in place of the leader. */
static void answer_read(struct cluster *c, struct member *m, uint64_t seq)
{
    struct msg *msg = memory_new(1, sizeof *msg);
    msg->kind = MSG_READ_INDEX_ANSWER;
    msg->read_index_answer = (struct msg_read_index_answer){.seq = seq, .index = 1};
    member_message(m, cluster_now(), c->nodes[cluster_leader(c)].id, msg);
    member_poll(m, cluster_now());
    free(msg);
}

TEST(test_member__a_late_answer_counts_for_the_reads_from_before_its_request)
{
    struct cluster *c = serving_patiently();
    const struct cluster_node *reader = &c->nodes[(cluster_leader(c) + 1) % 3];
    struct member *m = reader->member;

    assert_int_equal(member_read(m, cluster_now(), 1), ERR_OK);
    member_poll(m, cluster_now());
    const uint64_t first = m->read_seq;
    assert_int_equal(member_read(m, cluster_now(), 2), ERR_OK);
    member_poll(m, m->read_retry_at);
    assert_int_equal(m->read_seq, first + 1);

    answer_read(c, m, first - 1);
    answer_read(c, m, first + 2);
    assert_int_equal(reader->reads_n, 0);

    answer_read(c, m, first);
    assert_int_equal(reader->reads_n, 1);
    assert_int_equal(reader->read_reason, REASON_NONE);

    answer_read(c, m, first + 1);
    assert_int_equal(reader->reads_n, 2);
    cluster_free(c);
}

TEST(test_member__invalid_messages_are_dropped_and_counted)
{
    struct cluster *c = serving();
    struct member *m = c->nodes[0].member;
    struct msg *msg = memory_new(1, sizeof *msg);
    uint64_t before = m->dropped;

    struct proc_id non_members[] = {{0}, {1}, {4}, {48}, {999}};
    for (size_t i = 0; i < sizeof non_members / sizeof non_members[0]; i++) {
        msg->kind = MSG_LEASE_RENEW;
        member_message(m, cluster_now(), non_members[i], msg);
    }
    assert_int_equal(m->dropped, before + 5);

    msg->kind = MSG_PROPOSE; /* its origin is not its sender */
    msg->propose.origin.v = 3;
    member_message(m, cluster_now(), (struct proc_id){2}, msg);
    msg->kind = MSG_STATION_DIAL;
    member_message(m, cluster_now(), (struct proc_id){2}, msg);
    msg->kind = MSG_LEASE_GRANTED;
    msg->lease_granted.seq = UINT64_MAX;
    member_message(m, cluster_now(), (struct proc_id){2}, msg);
    assert_int_equal(m->dropped, before + 8);

    free(msg);
    cluster_free(c);
}
