#include "node/base/checksum.h"
#include "tests/unit/support/sim_cluster.h"
#include "tests/unit/unit.h"

#include <raft.h>
#include <stdlib.h>

#define SOAK_SEEDS 12
#define SOAK_MS    20000
#define KILLS      10000

#define RESTART_SEEDS 100
#define RESTARTS      20

TEST(test_sim_raft__nodes_elect_and_replicate)
{
    for (uint32_t n = 1; n <= SIM_CLUSTER_MAX; n += 2) {
        struct sim_cluster *c = sim_cluster_serving(n, n);
        sim_cluster_write(c, 100);
        sim_cluster_settles(c);

        assert_int_equal(c->applied_n, 100);
        for (uint32_t i = 0; i < n; i++) {
            assert_int_equal(c->nodes[i].at, 100);
            assert_int_equal(sim_cluster_disk(c, i).synced, replica_last(c->nodes[i].replica));
            assert_int_equal(sim_raft_stats(c->nodes[i].raft).dropped, 0);
        }
        sim_cluster_free(c);
    }
}

TEST(test_sim_raft__a_leader_crashes_and_loses_what_it_had_not_synced)
{
    uint64_t lost = 0;
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct sim_cluster *c = sim_cluster_serving(3, seed);
        uint32_t old = sim_cluster_leader(c);
        sim_cluster_write(c, 10);

        sim_cluster_faults(c, old, (struct sim_disk_faults){.stall_until = {c->now.us + 500000}});
        /* The followers are enough to commit; the leader's own disk has none of it. */
        sim_cluster_write(c, 10);
        uint64_t synced = sim_cluster_disk(c, old).synced;
        assert_true(synced + 10 <= replica_committed(c->nodes[old].replica));

        sim_cluster_kill(c, old, true, true);
        assert_true(sim_cluster_disk(c, old).synced == synced);
        lost += sim_cluster_disk(c, old).lost;
        sim_cluster_faults(c, old, (struct sim_disk_faults){0});

        assert_true(sim_cluster_until(c, sim_cluster_has_leader, 5000));
        assert_int_equal(c->applied_n, 20);
        sim_cluster_write(c, 10);

        assert_int_equal(sim_cluster_start(c, old), ERR_OK);
        sim_cluster_settles(c);
        assert_int_equal(c->nodes[old].at, 30);
        sim_cluster_free(c);
    }

    assert_true(lost > 0);
}

TEST(test_sim_raft__a_torn_log_tail_is_truncated_on_restart)
{
    uint64_t torn = 0;
    uint64_t kept = 0;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct sim_cluster *c = sim_cluster_serving(3, seed);
        uint32_t late = (sim_cluster_leader(c) + 1) % 3;
        sim_cluster_write(c, 5);
        sim_cluster_settles(c);

        uint64_t synced = sim_cluster_disk(c, late).synced;
        sim_cluster_faults(c, late, (struct sim_disk_faults){.stall_until = {c->now.us + 500000}});
        sim_cluster_write(c, 8);

        sim_cluster_kill(c, late, true, true);
        torn += sim_cluster_disk(c, late).torn;
        kept += sim_cluster_disk(c, late).last - sim_cluster_disk(c, late).torn - synced;

        sim_cluster_faults(c, late, (struct sim_disk_faults){0});
        assert_int_equal(sim_cluster_start(c, late), ERR_OK);
        sim_cluster_settles(c);
        sim_cluster_free(c);
    }

    assert_true(torn > 0);
    assert_true(kept > 0);
}

TEST(test_sim_raft__a_whole_cluster_restarts_from_its_disks)
{
    for (uint64_t machine = 0; machine < 2; machine++) {
        struct sim_cluster *c = sim_cluster_serving(3, 7);
        sim_cluster_write(c, 50);

        for (uint32_t i = 0; i < 3; i++) {
            sim_cluster_kill(c, i, machine != 0, true);
        }

        sim_cluster_start_all(c);
        assert_true(sim_cluster_until(c, sim_cluster_has_leader, 5000));
        sim_cluster_settles(c);
        assert_int_equal(c->applied_n, 50);

        sim_cluster_write(c, 1);
        sim_cluster_settles(c);
        sim_cluster_free(c);
    }
}

TEST(test_sim_raft__a_late_node_gets_a_snapshot)
{
    struct sim_cluster *c = sim_cluster_serving(3, 3);
    uint32_t leader = sim_cluster_leader(c);
    uint32_t late = (leader + 1) % 3;
    assert_int_equal(replica_snapshot(c->nodes[leader].replica), 0);

    sim_cluster_kill(c, late, true, true);
    sim_cluster_write(c, 1300);
    leader = sim_cluster_leader(c);
    assert_true(c->nodes[leader].taken > 0);
    assert_true(replica_snapshot(c->nodes[leader].replica) > 0);
    assert_int_equal(replica_snapshot(c->nodes[leader].replica),
                     sim_cluster_disk(c, leader).snapshot);
    assert_true(sim_cluster_disk(c, leader).first > 1); /* the log was trimmed */

    assert_int_equal(sim_cluster_start(c, late), ERR_OK);
    sim_cluster_settles(c);
    assert_int_equal(c->nodes[late].restored, 1);
    assert_int_equal(replica_snapshot(c->nodes[late].replica), sim_cluster_disk(c, late).snapshot);
    assert_int_equal(sim_cluster_disk(c, late).snapshot, sim_cluster_disk(c, leader).snapshot);

    /* After another crash, the node loads the snapshot from its own disk. */
    sim_cluster_kill(c, late, true, true);
    assert_int_equal(sim_cluster_start(c, late), ERR_OK);
    assert_int_equal(c->nodes[late].restored, 2);
    sim_cluster_settles(c);
    sim_cluster_free(c);
}

TEST(test_sim_raft__a_full_disk_ends_a_node_and_not_the_others)
{
    struct sim_cluster *c = sim_cluster_serving(3, 11);
    uint32_t late = (sim_cluster_leader(c) + 1) % 3;

    sim_cluster_faults(c, late, (struct sim_disk_faults){.full = true});
    sim_cluster_write(c, 10);
    sim_cluster_run(c, 100);
    assert_null(c->nodes[late].raft);
    assert_int_equal(c->nodes[late].failure, ERR_FULL);

    sim_cluster_faults(c, late, (struct sim_disk_faults){0});
    assert_int_equal(sim_cluster_start(c, late), ERR_OK);
    sim_cluster_settles(c);
    sim_cluster_free(c);
}

TEST(test_sim_raft__writes_wait_while_a_majority_is_low_on_disk_space)
{
    struct sim_cluster *c = sim_cluster_serving(3, 12);
    sim_cluster_write(c, 10);
    uint32_t leader = sim_cluster_leader(c);

    for (uint32_t i = 0; i < 3; i++) {
        /* Enough for these writes, but below libraft's threshold of free space. */
        sim_cluster_faults(c, i, (struct sim_disk_faults){.capacity = 2000000});
    }
    sim_cluster_run(c, 200);

    assert_true(sim_cluster_submit(c));
    sim_cluster_run(c, 500);
    assert_int_equal(c->applied_n, 10);
    assert_int_equal(sim_cluster_leader(c), leader);

    for (uint32_t i = 0; i < 3; i++) {
        sim_cluster_faults(c, i, (struct sim_disk_faults){0});
    }
    sim_cluster_settles(c);
    sim_cluster_run(c, 200);
    assert_int_equal(c->applied_n, 11);
    sim_cluster_free(c);
}

TEST(test_sim_raft__an_io_error_ends_a_node)
{
    struct sim_cluster *c = sim_cluster_serving(3, 13);
    uint32_t leader = sim_cluster_leader(c);

    sim_cluster_faults(c, leader, (struct sim_disk_faults){.io_error = true});
    assert_true(sim_cluster_submit(c));
    sim_cluster_run(c, 1000);
    assert_null(c->nodes[leader].raft);
    assert_int_equal(c->nodes[leader].failure, ERR_IO);

    /* The node cannot start while the disk still fails. */
    assert_int_equal(sim_cluster_start(c, leader), ERR_IO);

    sim_cluster_faults(c, leader, (struct sim_disk_faults){0});
    assert_int_equal(sim_cluster_start(c, leader), ERR_OK);
    sim_cluster_write(c, 5);
    sim_cluster_settles(c);
    sim_cluster_free(c);
}

TEST(test_sim_raft__a_node_with_damaged_synced_data_refuses_to_start)
{
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct sim_cluster *c = sim_cluster_serving(3, seed);
        sim_cluster_write(c, seed % 2 == 0 ? 1200 : 20);

        uint32_t victim = (uint32_t)seed % 3;
        sim_cluster_kill(c, victim, true, true);
        assert_true(sim_disk_damage(c->nodes[victim].disk));
        assert_int_equal(sim_cluster_start(c, victim), ERR_CORRUPT);
        sim_cluster_free(c);
    }
}

TEST(test_sim_raft__a_leader_cut_off_steps_down_and_its_tail_is_replaced)
{
    for (uint32_t silent = 0; silent < 2; silent++) {
        struct sim_cluster *c = sim_cluster_serving(5, 17 + silent);
        uint32_t old = sim_cluster_leader(c);
        uint32_t ally = (old + 1) % 5;
        sim_cluster_write(c, 10);

        for (uint32_t i = 0; i < 5; i++) {
            for (uint32_t k = 0; k < 5; k++) {
                bool apart = (i == old || i == ally) != (k == old || k == ally);
                if (apart && silent) {
                    sim_cluster_mute(c, i, k, true);
                } else if (apart) {
                    sim_cluster_cut(c, i, k, true);
                }
            }
        }

        /* The old leader's minority cannot commit these entries. */
        uint64_t last = replica_last(c->nodes[old].replica);
        for (uint32_t i = 0; i < 5; i++) {
            assert_true(sim_cluster_submit(c));
        }
        sim_cluster_run(c, 2000);

        assert_true(replica_last(c->nodes[ally].replica) > last);
        uint32_t leader = sim_cluster_leader(c);
        assert_true(leader != old && leader != ally && leader < 5);
        assert_int_equal(c->applied_n, 10);
        sim_cluster_write(c, 10);

        for (uint32_t i = 0; i < 5; i++) {
            for (uint32_t k = 0; k < 5; k++) {
                sim_cluster_mute(c, i, k, false);
                sim_cluster_cut(c, i, k, false);
            }
        }
        sim_cluster_settles(c);
        assert_int_equal(c->applied_n, 20);
        sim_cluster_free(c);
    }
}

/* libraft 0.22.1 reads a candidate's flag on a follower, where the union holds a byte of the
 * pointer to the leader's address (recvRequestVoteResult). This allocator always makes that byte
 * zero, the harmful value, which one in 256 heap addresses has by chance. */
static void *badly_placed(void *, size_t size)
{
    return size == sizeof "node1" ? aligned_alloc(1 << 16, 1 << 16) : malloc(size);
}

static void place_names_badly(void)
{
    static struct raft_heap heap;
    heap = *raft_heap_get();
    heap.malloc = badly_placed;
    raft_heap_set(&heap);
}

/* A follower restarts, with random network delays; the leader and the term must not change. */
TEST(test_sim_raft__a_restarted_follower_does_not_depose_the_leader)
{
    uint32_t taken = 0;
    place_names_badly();

    for (uint64_t seed = 1; seed <= RESTART_SEEDS; seed++) {
        struct sim_cluster *c = sim_cluster_serving(seed % 2 == 0 ? 5 : 3, seed);
        sim_cluster_settles(c);
        c->delay_min.us = rand_between(&c->rand, 50, 1000);
        c->delay_max.us = c->delay_min.us + rand_between(&c->rand, 0, 50000);
        c->start_takes.us = rand_between(&c->rand, 0, 500000);

        for (uint32_t round = 0; round < RESTARTS; round++) {
            uint32_t leader = sim_cluster_leader(c);
            uint32_t away = (leader + 1 + (uint32_t)rand_below(&c->rand, c->n - 1)) % c->n;
            uint64_t term = replica_term(c->nodes[leader].replica);

            sim_cluster_kill(c, away, rand_below(&c->rand, 2) == 0, true);
            sim_cluster_submit(c);
            sim_cluster_run(c, rand_between(&c->rand, 0, 1000));
            assert_int_equal(sim_cluster_start(c, away), ERR_OK);
            sim_cluster_run(c, 1000);

            taken +=
                sim_cluster_leader(c) != leader || replica_term(c->nodes[leader].replica) != term;
            assert_true(sim_cluster_until(c, sim_cluster_has_leader, 5000));
        }
        sim_cluster_free(c);
    }

    raft_heap_set_default();
    print_message("%u of %u restarts took the lead from a leader that was well\n", taken,
                  RESTART_SEEDS * RESTARTS);
    assert_int_equal(taken, 0);
}

TEST(test_sim_raft__a_slow_start_does_not_trigger_an_election)
{
    for (uint64_t seed = 1; seed <= RESTART_SEEDS; seed++) {
        struct sim_cluster *c = sim_cluster_serving(3, seed);
        uint32_t leader = sim_cluster_leader(c);
        uint32_t away = (leader + 1) % 3;
        sim_cluster_settles(c);

        sim_cluster_kill(c, away, true, true);
        c->start_takes.us = 1000000;
        assert_int_equal(sim_cluster_start(c, away), ERR_OK);

        struct instant end = instant_add(c->now, duration_ms(500));
        while (sim_cluster_step(c, end)) {
            assert_int_equal(replica_state(c->nodes[away].replica), RAFT_STATE_FOLLOWER);
        }
        sim_cluster_free(c);
    }
}

/* The connection between the leader and one follower breaks for up to a second. */
TEST(test_sim_raft__one_disconnected_follower_does_not_depose_the_leader)
{
    for (uint64_t seed = 1; seed <= RESTART_SEEDS; seed++) {
        struct sim_cluster *c = sim_cluster_serving(seed % 2 == 0 ? 5 : 3, seed);
        uint32_t leader = sim_cluster_leader(c);
        uint32_t one = (leader + 1) % c->n;
        sim_cluster_settles(c);
        uint64_t term = replica_term(c->nodes[leader].replica);

        sim_cluster_cut(c, leader, one, true);
        sim_cluster_run(c, rand_between(&c->rand, 0, 1000));
        sim_cluster_cut(c, leader, one, false);
        sim_cluster_run(c, 1000);

        assert_int_equal(sim_cluster_leader(c), leader);
        assert_int_equal(replica_term(c->nodes[leader].replica), term);
        sim_cluster_settles(c);
        sim_cluster_free(c);
    }
}

TEST(test_sim_raft__closing_cancels_pending_requests_without_calling_hooks)
{
    struct sim_cluster *c = sim_cluster_serving(3, 19);
    uint32_t leader = sim_cluster_leader(c);
    struct sim_node *node = &c->nodes[leader];

    assert_true(sim_cluster_submit(c));
    assert_int_equal(replica_confirm(node->replica), ERR_OK);
    replica_poll(node->replica, c->now);

    uint64_t sent = sim_raft_stats(node->raft).sent;
    replica_close(node->replica);
    assert_false(replica_closed(node->replica)); /* not from inside libraft's call */
    assert_true(instant_reached(c->now, sim_raft_deadline(node->raft)));

    sim_raft_tick(node->raft, c->now);
    assert_true(replica_closed(node->replica));
    assert_int_equal(sim_raft_deadline(node->raft).us, INSTANT_NEVER.us);
    assert_int_equal(sim_raft_stats(node->raft).sent, sent);
    assert_int_equal(node->confirmed + node->refused, 0);

    sim_raft_free(&node->raft);
    sim_cluster_free(c);
}

/* -- Random faults. -- */

static void disturb_disk(struct sim_cluster *c, uint32_t i)
{
    struct sim_disk_faults f = {0};
    switch (rand_below(&c->rand, 16)) {
    case 0:
        f.full = true;
        break;
    case 1:
        f.io_error = true;
        break;
    case 2:
    case 3:
    case 4:
    case 5:
        f.stall_until = c->now;
        f.stall_until.us += rand_between(&c->rand, 1000, 500000);
        break;
    case 6:
        break;
    default:
        f.write_min.us = 500;
        f.write_max.us = rand_between(&c->rand, 1000, 30000);
        break;
    }
    sim_disk_set(c->nodes[i].disk, &f);
}

static void kill_or_start(struct sim_cluster *c, uint32_t i)
{
    if (c->nodes[i].raft == NULL) {
        sim_cluster_faults(c, i, (struct sim_disk_faults){0});
        assert_int_equal(sim_cluster_start(c, i), ERR_OK);
        return;
    }

    if (rand_below(&c->rand, 2) == 0) { /* stall, so that unsynced writes can be lost */
        sim_cluster_faults(c, i, (struct sim_disk_faults){.stall_until = {c->now.us + 100000}});
    }

    for (uint64_t n = rand_below(&c->rand, 10); n > 0 && sim_cluster_submit(c); n--) {
        sim_cluster_run(c, rand_between(&c->rand, 0, 2));
    }

    if (c->nodes[i].raft != NULL) {
        sim_cluster_kill(c, i, rand_below(&c->rand, 4) != 0, rand_below(&c->rand, 2) == 0);
    }
}

static void disturb(struct sim_cluster *c)
{
    uint32_t a = (uint32_t)rand_below(&c->rand, c->n);
    uint32_t b = (uint32_t)rand_below(&c->rand, c->n);
    uint32_t leader = sim_cluster_leader(c);

    switch (rand_below(&c->rand, 10)) {
    case 8:
        if (leader < c->n) {
            replica_yield(c->nodes[leader].replica);
        }
        break;
    case 9:
        if (leader < c->n) {
            assert_int_equal(replica_confirm(c->nodes[leader].replica), ERR_OK);
        }
        break;
    case 0:
        sim_cluster_cut(c, a, b, !c->down[a][b]);
        break;
    case 1:
        sim_cluster_mute(c, a, b, !c->mute[a][b]);
        break;
    case 2:
        c->delay_min.us = rand_between(&c->rand, 50, 1000);
        c->delay_max.us = c->delay_min.us + rand_between(&c->rand, 0, 20000);
        break;
    case 3:
    case 4:
        disturb_disk(c, a);
        break;
    default:
        kill_or_start(c, a);
        break;
    }
}

static void heal(struct sim_cluster *c)
{
    for (uint32_t i = 0; i < c->n; i++) {
        sim_cluster_faults(c, i, (struct sim_disk_faults){0});
        for (uint32_t k = 0; k < c->n; k++) {
            sim_cluster_cut(c, i, k, false);
            sim_cluster_mute(c, i, k, false);
        }
    }

    c->delay_min.us = c->delay_max.us = 200;
    sim_cluster_start_all(c);
}

struct soak {
    uint64_t digest, applied, acknowledged, lost, torn, restored, taken, events;
};

/* Run random faults and writes; then heal everything, and check that all nodes agree. */
static struct soak soak(uint32_t n, uint64_t seed, int64_t ms)
{
    struct sim_cluster *c = sim_cluster_serving(n, seed);
    struct instant end = instant_add(c->now, duration_ms(ms));
    struct soak sum = {0};

    while (!instant_reached(c->now, end)) {
        uint64_t burst = rand_below(&c->rand, 40);
        for (uint64_t i = 0; i < burst; i++) {
            if (!sim_cluster_submit(c)) {
                break;
            }
            sim_cluster_run(c, rand_between(&c->rand, 0, 3));
        }

        if (rand_below(&c->rand, 4) == 0) {
            disturb(c);
        }
        if (rand_below(&c->rand, 30) == 0) {
            heal(c);
        }
        sim_cluster_run(c, rand_between(&c->rand, 1, 50));
    }

    heal(c);
    sim_cluster_settles(c);
    sim_cluster_write(c, 1);
    sim_cluster_settles(c);

    sum.digest = c->digest;
    for (uint32_t i = 0; i < n; i++) {
        sum.lost += sim_cluster_disk(c, i).lost;
        sum.torn += sim_cluster_disk(c, i).torn;
        sum.restored += c->nodes[i].restored;
        sum.taken += c->nodes[i].taken;
        sum.digest = checksum_number(sum.digest, (int64_t)sim_disk_digest(c->nodes[i].disk));
    }
    sum.applied = c->applied_n;
    sum.acknowledged = c->acknowledged;
    sum.events = c->events;

    sim_cluster_free(c);
    return sum;
}

TEST(test_sim_raft__no_applied_entry_is_lost_under_random_faults)
{
    struct soak all = {0};
    for (uint64_t seed = 1; seed <= SOAK_SEEDS; seed++) {
        struct soak one = soak(seed % 2 == 0 ? 5 : 3, seed, SOAK_MS);
        all.applied += one.applied;
        all.acknowledged += one.acknowledged;
        all.lost += one.lost;
        all.torn += one.torn;
        all.restored += one.restored;
        all.taken += one.taken;
        all.events += one.events;
    }

    print_message("%d events: %d applied, %d acknowledged, %d entries lost, %d torn, %d snapshots "
                  "taken, %d restored\n",
                  (int)all.events, (int)all.applied, (int)all.acknowledged, (int)all.lost,
                  (int)all.torn, (int)all.taken, (int)all.restored);

    assert_true(all.acknowledged > 1000);
    assert_true(all.lost > 10);
    assert_true(all.torn > 5);
    assert_true(all.taken > 5);
    assert_true(all.restored > 5);
}

TEST(test_sim_raft__the_same_seed_gives_the_same_run)
{
    struct soak first = soak(3, 4711, 5000);
    struct soak second = soak(3, 4711, 5000);
    assert_int_equal(first.digest, second.digest);
    assert_true(soak(3, 4712, 5000).digest != first.digest);
}

/* The sanitizer's leak check at exit is the assertion. */
TEST(test_sim_raft__repeated_kills_leak_no_memory)
{
    struct sim_cluster *c = sim_cluster_serving(3, 23);
    for (uint32_t kills = 0; kills < KILLS; kills++) {
        uint32_t i = (uint32_t)rand_below(&c->rand, 3);
        sim_cluster_submit(c);
        sim_cluster_run(c, rand_between(&c->rand, 0, 1));

        if (c->nodes[i].raft != NULL) {
            sim_cluster_kill(c, i, rand_below(&c->rand, 2) == 0, true);
        }
        if (rand_below(&c->rand, 3) == 0) {
            sim_cluster_run(c, rand_between(&c->rand, 0, 200));
        }
        sim_cluster_start_all(c);
    }

    sim_cluster_settles(c);
    sim_cluster_free(c);
}
