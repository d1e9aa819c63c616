/* Bugs of libraft 0.22.1 that replica_seam.c works around. */
#include "cluster/sim/sim_message.h"
#include "tests/unit/support/sim_cluster.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

/* Fill the stack with junk, to expose fields that libraft leaves uninitialised. */
static void scribble(void)
{
    volatile uint8_t junk[16384];
    for (size_t i = 0; i < sizeof junk; i++) {
        junk[i] = 0xa5;
    }
}

/* Deliver a message from the leader to the next node, and return that follower's answer. */
static struct raft_append_entries_result answer_to(struct sim_cluster *c,
                                                   const struct raft_message *m)
{
    struct sim_bytes bytes = {0};
    char address[SIM_MESSAGE_ADDRESS_LEN];
    struct raft_message answer;
    uint32_t leader = sim_cluster_leader(c);
    uint32_t at = (leader + 1) % c->n;

    struct sim_mail *mail = c->mail;
    while (mail != NULL) { /* void all other messages in flight */
        mail->to_life = 0;
        mail = mail->next;
    }

    sim_message_encode(&bytes, "node", m);
    uint64_t sent = sim_raft_stats(c->nodes[at].raft).sent;
    scribble();
    sim_raft_receive(c->nodes[at].raft, c->now, c->nodes[leader].id, bytes.base, bytes.len);
    assert_int_equal(sim_raft_stats(c->nodes[at].raft).sent, sent + 1);
    sim_bytes_free(&bytes);

    for (mail = c->mail; mail != NULL && mail->to_life == 0; mail = mail->next) {
    }
    assert_non_null(mail);
    assert_int_equal(sim_message_decode(mail->bytes, mail->len, address, &answer), ERR_OK);
    assert_int_equal(answer.type, RAFT_APPEND_ENTRIES_RESULT);
    return answer.append_entries_result;
}

/* The answer to a message of an older term. */
static struct raft_append_entries_result refusal(struct sim_cluster *c,
                                                 const struct raft_message *m)
{
    struct raft_append_entries_result answer = answer_to(c, m);
    assert_true(answer.term > 1);
    return answer;
}

TEST(test_replica_seam__a_refusal_of_a_stale_term_reports_log_index_zero)
{
    struct sim_cluster *c = sim_cluster_serving(3, 29);
    sim_cluster_write(c, 10);

    struct raft_message append = {.type = RAFT_APPEND_ENTRIES, .append_entries = {.term = 1}};
    assert_int_equal(refusal(c, &append).last_log_index, 0);

    uint8_t data[8] = {0};
    struct raft_message install = {
        .type = RAFT_INSTALL_SNAPSHOT,
        .install_snapshot = {
            .term = 1, .last_index = 5, .last_term = 1, .data = {data, sizeof data}}};
    assert_int_equal(refusal(c, &install).last_log_index, 0);

    sim_cluster_free(c);
}

/* libraft takes the second byte of the pointer to the leader's address for a flag. */
TEST(test_replica_seam__a_follower_learns_a_term_from_a_late_vote_wherever_the_heap_lies)
{
    for (int round = 0; round < 4; round++) {
        struct sim_cluster *c = sim_cluster_serving(3, 29);
        sim_cluster_write(c, 1);
        const uint32_t at = (sim_cluster_leader(c) + 1) % c->n;
        const uint32_t voter = (at + 1) % c->n;
        struct replica *r = c->nodes[at].replica;
        assert_true(proc_id_some(replica_leader(r)));

        const uint64_t later = replica_term(r) + 2;
        const struct raft_message refused = {.type = RAFT_REQUEST_VOTE_RESULT,
                                             .request_vote_result = {.version = 2, .term = later}};
        struct sim_bytes bytes = {0};
        sim_message_encode(&bytes, "node", &refused);
        sim_raft_receive(c->nodes[at].raft, c->now, c->nodes[voter].id, bytes.base, bytes.len);
        sim_bytes_free(&bytes);

        assert_int_equal(replica_term(r), later);
        assert_false(proc_id_some(replica_leader(r)));
        sim_cluster_free(c);
    }
}

/* A leader that does not know a follower's position backs up, in the end to the first entry. Its
 * messages may also arrive late or twice. */
TEST(test_replica_seam__entries_from_before_a_snapshot_are_skipped)
{
    static uint8_t data[8];
    struct raft_entry entries[3000];
    struct sim_cluster *c = sim_cluster_serving(3, 43);
    c->topology.raft.snapshot_every = TOPOLOGY_SNAPSHOT_EVERY; /* no rest between two */
    uint32_t leader = sim_cluster_leader(c);
    uint32_t at = (leader + 1) % 3;
    sim_cluster_write(c, 2100);
    sim_cluster_settles(c);

    struct replica *follower = c->nodes[at].replica;
    const struct raft_trail *trail = &follower->raft.trail;
    uint64_t snapshot = trail->snapshot.index;
    uint64_t last = raft_last_index(&follower->raft);
    assert_true(trail->offset > 1 && last > snapshot);

    struct raft_append_entries m = {.term = replica_term(c->nodes[leader].replica),
                                    .prev_log_index = 0,
                                    .leader_commit = 1,
                                    .entries = entries};
    for (m.n_entries = 0; m.n_entries < last; m.n_entries++) {
        entries[m.n_entries] = (struct raft_entry){
            .term = m.term, .type = RAFT_COMMAND, .buf = {.base = data, .len = sizeof data}};
    }

    const struct {
        uint64_t prev, n, has;
    } cases[] = {{0, 5, snapshot},       {0, last, last},  {0, snapshot, snapshot},
                 {3, 5, snapshot},       {3, 0, snapshot}, {trail->offset - 1, 1, snapshot},
                 {0, last - 1, last - 1}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        m.prev_log_index = cases[i].prev;
        m.prev_log_term = cases[i].prev > 0 ? m.term : 0;
        m.n_entries = (unsigned)cases[i].n;
        struct raft_message append = {.type = RAFT_APPEND_ENTRIES, .append_entries = m};
        struct raft_append_entries_result answer = answer_to(c, &append);
        assert_int_equal(answer.rejected, 0);
        assert_int_equal(answer.last_log_index, cases[i].has);
        assert_int_equal(raft_last_index(&follower->raft), last);
    }

    sim_cluster_settles(c);
    sim_cluster_free(c);
}

/* A node must take no notice of the message, but for one event. */
static void expect_ignored(uint32_t after_leader, struct raft_message m, uint64_t terms_ahead)
{
    struct sim_cluster *c = sim_cluster_serving(3, 29);
    sim_cluster_write(c, 10);
    sim_cluster_settles(c);

    const uint32_t leader = sim_cluster_leader(c);
    struct sim_node *to = &c->nodes[(leader + after_leader) % 3];
    const struct proc_id from = c->nodes[(leader + 2) % 3].id;
    const uint64_t term = replica_term(to->replica), last = replica_last(to->replica);
    if (m.type == RAFT_APPEND_ENTRIES) {
        m.append_entries.term = term + terms_ahead;
    } else {
        m.install_snapshot.term = term + terms_ahead;
    }

    struct sim_bytes bytes = {0};
    sim_message_encode(&bytes, "node", &m);
    sim_raft_receive(to->raft, c->now, from, bytes.base, bytes.len);
    sim_raft_receive(to->raft, c->now, from, bytes.base, bytes.len);
    sim_bytes_free(&bytes);

    assert_int_equal(replica_term(to->replica), term);
    assert_int_equal(replica_last(to->replica), last);
    assert_int_equal(to->traced[EVENT_MESSAGE_REJECTED], 1);
    assert_int_equal(to->last[EVENT_MESSAGE_REJECTED].peer.v, from.v);

    sim_cluster_write(c, 1);
    sim_cluster_settles(c);
    sim_cluster_free(c);
}

TEST(test_replica_seam__a_leader_with_another_log_harms_no_node)
{
    static uint8_t data[8];
    struct raft_entry entry = {.term = 50, .type = RAFT_COMMAND, .buf = {data, sizeof data}};
    const struct raft_append_entries others[] = {
        {.prev_log_index = 5, .prev_log_term = 50},
        {.prev_log_index = 5, .prev_log_term = 50, .entries = &entry, .n_entries = 1},
        {.prev_log_index = 1, .prev_log_term = 1, .entries = &entry, .n_entries = 1}};
    const struct raft_message snapshot = {
        .type = RAFT_INSTALL_SNAPSHOT,
        .install_snapshot = {.last_index = 5, .last_term = 50, .data = {data, sizeof data}}};

    for (uint32_t after_leader = 0; after_leader <= 1; after_leader++) {
        for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
            const struct raft_message m = {.type = RAFT_APPEND_ENTRIES,
                                           .append_entries = others[i]};
            expect_ignored(after_leader, m, 100);
        }
        expect_ignored(after_leader, snapshot, 100);
    }
}

TEST(test_replica_seam__a_leader_ignores_a_second_leader_of_its_term)
{
    expect_ignored(0, (struct raft_message){.type = RAFT_APPEND_ENTRIES}, 0);
}

TEST(test_replica_seam__a_snapshot_waits_for_the_entries_that_it_would_compact)
{
    struct sim_cluster *c = sim_cluster_new(3, 5);
    c->topology.raft.snapshot_every = 16;
    c->topology.raft.snapshot_keeps = 2;
    sim_cluster_start_all(c);
    sim_cluster_lead(c, 0);

    sim_cluster_faults(c, 1, (struct sim_disk_faults){.stall_until = {c->now.us + 2000000}});
    sim_cluster_write(c, 20);
    assert_true(replica_applied(c->nodes[1].replica) > 16);
    assert_int_equal(c->nodes[1].taken, 0);

    sim_cluster_run(c, 3000);
    const struct replica *follower = c->nodes[1].replica;
    assert_int_equal(follower->raft.last_stored, replica_last(c->nodes[0].replica));
    assert_true(replica_snapshot(follower) > 0);
    sim_cluster_free(c);
}

TEST(test_replica_seam__by_default_only_an_order_causes_a_snapshot_soon_after_another)
{
    struct sim_cluster *c = sim_cluster_serving(3, 5);
    const struct sim_node *node = &c->nodes[sim_cluster_leader(c)];
    sim_cluster_write(c, 3 * TOPOLOGY_SNAPSHOT_EVERY);
    assert_int_equal(node->taken, 1);

    sim_cluster_run(c, 10000);
    assert_int_equal(node->taken, 2);

    sim_cluster_write(c, 1);
    replica_compact(node->replica);
    sim_cluster_run(c, 100);
    assert_int_equal(node->taken, 3);
    sim_cluster_free(c);
}

TEST(test_replica_seam__a_site_that_sets_snapshot_every_gets_each_snapshot)
{
    struct sim_cluster *c = sim_cluster_new(3, 5);
    c->topology.raft.snapshot_every = TOPOLOGY_SNAPSHOT_EVERY;
    sim_cluster_start_all(c);
    sim_cluster_lead(c, 0);

    sim_cluster_write(c, 3 * TOPOLOGY_SNAPSHOT_EVERY + 10);
    assert_int_equal(c->nodes[0].taken, 3);
    sim_cluster_free(c);
}

TEST(test_replica_seam__a_snapshot_that_changes_while_it_is_read_keeps_its_term)
{
    struct sim_cluster *c = sim_cluster_serving(3, 31);
    c->topology.raft.snapshot_every = TOPOLOGY_SNAPSHOT_EVERY; /* no rest between two */
    uint32_t old = sim_cluster_leader(c);
    uint32_t leader = (old + 1) % 3;
    uint32_t late = (old + 2) % 3;
    sim_cluster_kill(c, late, true, true);
    sim_cluster_write(c, 1100);

    uint64_t term = replica_term(c->nodes[old].replica);
    replica_yield(c->nodes[old].replica);
    sim_cluster_run(c, 1000);
    assert_int_equal(sim_cluster_leader(c), leader);
    assert_true(replica_term(c->nodes[leader].replica) > term);
    sim_cluster_write(c, 900);

    /* The leader takes a second snapshot, in a later term than the first. While the write is
     * stalled, the late node returns and needs the first. */
    uint64_t taken = c->nodes[leader].taken;
    uint64_t first = replica_snapshot(c->nodes[leader].replica);
    while (c->nodes[leader].taken == taken) {
        assert_true(sim_cluster_submit(c));
        assert_true(sim_cluster_step(c, INSTANT_NEVER));
    }

    sim_cluster_faults(c, leader, (struct sim_disk_faults){.stall_until = {c->now.us + 500000}});
    assert_int_equal(replica_snapshot(c->nodes[leader].replica), first);
    assert_int_equal(sim_cluster_start(c, late), ERR_OK);
    sim_cluster_settles(c);
    assert_true(sim_cluster_disk(c, late).snapshot > first);

    sim_cluster_free(c);
}

TEST(test_replica_seam__nodes_with_different_logs_and_terms_elect_a_leader)
{
    struct sim_cluster *c = sim_cluster_serving(3, 41);
    sim_cluster_write(c, 10);
    sim_cluster_settles(c);
    uint32_t leader = sim_cluster_leader(c);
    uint32_t one = (leader + 1) % 3;
    uint32_t other = (leader + 2) % 3;
    uint64_t term = replica_term(c->nodes[leader].replica);

    /* Make one entry that `other` lacks, and one that only the leader has. Then give the followers
     * higher terms, as after failed elections. */
    sim_cluster_mute(c, leader, other, true);
    sim_cluster_write(c, 1);
    sim_cluster_mute(c, leader, one, true);
    assert_true(sim_cluster_submit(c));
    sim_cluster_run(c, 20);

    for (uint32_t i = 0; i < 3; i++) {
        sim_cluster_kill(c, i, true, true);
        sim_cluster_mute(c, leader, i, false);
    }
    assert_int_equal(sim_disk_set_term(c->nodes[one].disk, term + 2), 0);
    assert_int_equal(sim_disk_set_term(c->nodes[other].disk, term + 4), 0);

    sim_cluster_start_all(c);
    assert_true(sim_cluster_until(c, sim_cluster_has_leader, 5000));
    sim_cluster_settles(c);
    assert_true(c->applied_n >= 11);

    sim_cluster_free(c);
}

/* Of five nodes, the leader and one follower die. A majority needs all three survivors, and only
 * the last of them has the whole log. The first asks for pre-votes as soon as it detects the loss.
 * It must fail without raising the term, so that the last is elected. */
TEST(test_replica_seam__a_failed_pre_vote_does_not_delay_the_election)
{
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct sim_cluster *c = sim_cluster_serving(5, seed);
        sim_cluster_write(c, 10);
        sim_cluster_settles(c);

        uint32_t leader = sim_cluster_leader(c);
        uint32_t rest[4] = {0};
        uint32_t n = 0;
        for (uint32_t i = 0; i < 5; i++) {
            if (i != leader) {
                rest[n++] = i;
            }
        }

        sim_cluster_mute(c, leader, rest[0], true);
        sim_cluster_mute(c, leader, rest[1], true);
        sim_cluster_write(c, 1);
        uint64_t term = replica_term(c->nodes[leader].replica);

        sim_cluster_kill(c, rest[3], true, true);
        sim_cluster_kill(c, leader, true, true);
        sim_cluster_run(c, 20);

        assert_int_equal(replica_term(c->nodes[rest[1]].replica), term);
        assert_false(proc_id_some(replica_leader(c->nodes[rest[1]].replica)));

        assert_true(sim_cluster_until(c, sim_cluster_has_leader, 400));
        assert_int_equal(sim_cluster_leader(c), rest[2]);

        sim_cluster_free(c);
    }
}

/* Entries of a newer term reach a node whose disk has just failed, so storing the term fails. By
 * then libraft has either rejected the entries (`fits` 0), or is about to store them. */
TEST(test_replica_seam__a_disk_error_during_append_entries_stops_the_node_cleanly)
{
    for (uint32_t fits = 0; fits < 2; fits++) {
        struct sim_cluster *c = sim_cluster_serving(3, 43);
        uint32_t leader = sim_cluster_leader(c);
        uint32_t at = (leader + 1) % 3;
        struct sim_node *node = &c->nodes[at];
        sim_cluster_write(c, 10);
        sim_cluster_settles(c);

        uint8_t data[8] = {0};
        uint64_t term = replica_term(node->replica);
        uint64_t last = replica_last(node->replica);
        struct raft_entry entries[2];
        for (size_t i = 0; i < 2; i++) {
            entries[i] = (struct raft_entry){
                .term = term + 1, .type = RAFT_BARRIER, .buf = {data, sizeof data}};
        }
        struct raft_message append = {.type = RAFT_APPEND_ENTRIES,
                                      .append_entries = {.term = term + 1,
                                                         .prev_log_index = last + (fits == 0),
                                                         .prev_log_term = term,
                                                         .entries = entries,
                                                         .n_entries = 2}};

        struct sim_bytes bytes = {0};
        sim_message_encode(&bytes, "node", &append);
        sim_cluster_faults(c, at, (struct sim_disk_faults){.io_error = true});
        uint64_t sent = sim_raft_stats(node->raft).sent;
        /* The failed node must drop the repeats. */
        for (uint32_t i = 0; i < 3; i++) {
            sim_raft_receive(node->raft, c->now, c->nodes[leader].id, bytes.base, bytes.len);
        }
        sim_bytes_free(&bytes);

        replica_poll(node->replica, c->now);
        assert_int_equal(replica_failure(node->replica), ERR_IO);
        assert_int_equal(node->replica->term, term); /* the unstored term was not reported */
        assert_int_equal(sim_raft_stats(node->raft).sent, sent);

        sim_cluster_run(c, 100);
        assert_null(node->raft);

        sim_cluster_faults(c, at, (struct sim_disk_faults){0});
        assert_int_equal(sim_cluster_start(c, at), ERR_OK);
        sim_cluster_settles(c);

        sim_cluster_free(c);
    }
}

static void all_disks(struct sim_cluster *c, struct sim_disk_faults faults)
{
    for (uint32_t i = 0; i < c->n; i++) {
        sim_cluster_faults(c, i, faults);
    }
}

TEST(test_replica_seam__a_leader_elected_on_full_disks_drops_requests_on_step_down)
{
    struct sim_cluster *c = sim_cluster_serving(3, 37);
    uint32_t old = sim_cluster_leader(c);
    uint32_t one = (old + 1) % 3;
    uint32_t other = (old + 2) % 3;
    sim_cluster_write(c, 10);

    /* The followers do not know yet that the last entry is committed, so the new leader needs to
     * append one of its own, and has no room for it. */
    all_disks(c, (struct sim_disk_faults){.capacity = 2000000});
    sim_cluster_kill(c, old, true, true);
    sim_cluster_run(c, 500);

    uint32_t leader = replica_state(c->nodes[one].replica) == RAFT_STATE_LEADER ? one : other;
    struct sim_node *node = &c->nodes[leader];
    assert_int_equal(replica_state(node->replica), RAFT_STATE_LEADER);
    assert_false(replica_serving(node->replica));

    /* Space returns, but the leader's barrier reaches no follower, so it steps down. */
    uint64_t last = replica_last(node->replica);
    all_disks(c, (struct sim_disk_faults){0});
    while (replica_last(node->replica) == last) {
        assert_true(sim_cluster_step(c, INSTANT_NEVER));
    }

    sim_cluster_mute(c, leader, leader == one ? other : one, true);
    while (replica_state(node->replica) == RAFT_STATE_LEADER) {
        assert_true(sim_cluster_step(c, INSTANT_NEVER));
    }
    sim_cluster_mute(c, leader, leader == one ? other : one, false);

    /* libraft has dropped the barrier from its pending queue, so the request can be reused. */
    const struct raft *raft = &node->replica->raft;
    assert_ptr_equal(raft->legacy.pending[0], raft->legacy.pending);

    assert_true(sim_cluster_until(c, sim_cluster_has_leader, 5000));
    assert_int_equal(sim_cluster_leader(c), leader);
    sim_cluster_write(c, 10);

    sim_cluster_free(c);
}
