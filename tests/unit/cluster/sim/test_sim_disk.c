#include "cluster/sim/sim_disk.h"
#include "tests/unit/unit.h"

#include <raft.h>
#include <string.h>

#define SNAPSHOT_TERM 1 /* of the entries that most tests write */

/* One disk, and the completions that it reported. */
struct fixture {
    struct sim_disk *disk;
    struct instant now;
    int tags[16]; /* the result of operation i, whose tag is &tags[i]; -1: pending */
    uint32_t ends;
    uint32_t order[16];
};

static struct fixture fixture_make(uint64_t seed)
{
    struct fixture b = {.disk = sim_disk_new(seed), .now = {1000}};
    struct raft_configuration c;
    raft_configuration_init(&c);
    assert_int_equal(raft_configuration_add(&c, 1, "one", RAFT_VOTER), 0);
    assert_int_equal(raft_configuration_add(&c, 2, "two", RAFT_STANDBY), 0);
    assert_int_equal(sim_disk_bootstrap(b.disk, &c), 0);
    assert_int_equal(sim_disk_bootstrap(b.disk, &c), RAFT_CANTBOOTSTRAP);
    raft_configuration_close(&c);

    for (uint32_t i = 0; i < 16; i++) {
        b.tags[i] = -1;
    }
    return b;
}

/* Append `n` entries, each of which has its own index as its data. */
static void append(struct fixture *b, uint32_t tag, uint64_t term, uint64_t index, unsigned n)
{
    struct raft_entry entries[64] = {0};
    uint64_t data[64];
    assert_true(n <= 64);
    for (unsigned i = 0; i < n; i++) {
        data[i] = index + i;
        entries[i] = (struct raft_entry){
            .term = term, .type = RAFT_COMMAND, .buf = {&data[i], sizeof data[i]}};
    }

    sim_disk_append(b->disk, b->now, &b->tags[tag], entries, n);
}

static void put(struct fixture *b, uint32_t tag, uint64_t index, unsigned trailing)
{
    char text[2][9] = {"snap", "shot1234"};
    struct raft_buffer bufs[2] = {{text[0], 4}, {text[1], 8}};
    struct raft_snapshot s = {
        .index = index, .term = SNAPSHOT_TERM, .configuration_index = 1, .bufs = bufs, .n_bufs = 2};
    raft_configuration_init(&s.configuration);
    assert_int_equal(raft_configuration_add(&s.configuration, 1, "one", RAFT_VOTER), 0);
    sim_disk_put(b->disk, b->now, &b->tags[tag], trailing, &s);
    raft_configuration_close(&s.configuration);
}

static void close_snapshot(struct raft_snapshot *s)
{
    if (s != NULL) {
        raft_configuration_close(&s->configuration);
        raft_free(s->bufs[0].base);
        raft_free(s->bufs);
        raft_free(s);
    }
}

/* Advance by `us`, and record the completions. Returns the snapshot of the last read, if any; the
 * caller closes it. */
static struct raft_snapshot *run(struct fixture *b, int64_t us)
{
    struct sim_disk_end end;
    struct raft_snapshot *got = NULL;
    b->now.us += us;
    while (sim_disk_pop(b->disk, b->now, &end)) {
        if (end.tag != NULL) {
            uint32_t tag = (uint32_t)((int *)end.tag - b->tags);
            assert_int_equal(b->tags[tag], -1);
            b->tags[tag] = end.code;
            b->order[b->ends++] = tag;
        }
        if (end.snapshot != NULL) {
            close_snapshot(got);
            got = end.snapshot;
        }
    }
    return got;
}

struct loaded {
    int code;
    uint64_t term, vote, first, last, snapshot;
    uint64_t last_term;
    bool good; /* every entry has the data that append() gave it */
};

static struct loaded load(struct fixture *b)
{
    struct loaded l = {.good = true};
    struct raft_snapshot *snapshot = NULL;
    struct raft_entry *entries = NULL;
    size_t n = 0;
    l.code = sim_disk_load(b->disk, &l.term, &l.vote, &snapshot, &l.first, &entries, &n);
    if (l.code != 0) {
        return l;
    }

    l.last = l.first + n - 1;
    l.snapshot = snapshot != NULL ? snapshot->index : 0;
    for (size_t i = 0; i < n; i++) {
        uint64_t value = 0;
        l.last_term = entries[i].term;
        assert_ptr_equal(entries[i].batch, entries[0].batch);
        assert_int_equal((uintptr_t)entries[i].buf.base % 8, 0);
        if (entries[i].type == RAFT_COMMAND) {
            assert_int_equal(entries[i].buf.len, sizeof value);
            memcpy(&value, entries[i].buf.base, sizeof value);
            l.good = l.good && value == l.first + i;
        }
    }

    if (n > 0) {
        raft_free(entries[0].batch);
        raft_free(entries);
    }
    close_snapshot(snapshot);
    return l;
}

static void fixture_end(struct fixture *b)
{
    sim_disk_free(&b->disk);
    assert_null(b->disk);
}

TEST(test_sim_disk__term_and_vote_are_durable_at_once)
{
    struct fixture b = fixture_make(1);

    assert_int_equal(sim_disk_set_term(b.disk, 5), 0);
    assert_int_equal(sim_disk_set_vote(b.disk, 2), 0);
    sim_disk_crash(b.disk);

    struct loaded l = load(&b);
    assert_int_equal(l.term, 5);
    assert_int_equal(l.vote, 2);

    assert_int_equal(sim_disk_set_term(b.disk, 6), 0);
    assert_int_equal(load(&b).vote, 0); /* a new term has no vote */
    fixture_end(&b);
}

TEST(test_sim_disk__a_write_is_durable_after_its_latency)
{
    struct fixture b = fixture_make(2);
    struct sim_disk_faults slow = {.write_min = {1000}, .write_max = {1000}};
    sim_disk_set(b.disk, &slow);

    append(&b, 0, 1, 2, 3);
    assert_int_equal(sim_disk_deadline(b.disk).us, 2000);
    run(&b, 999);
    assert_int_equal(b.ends, 0);
    assert_int_equal(sim_disk_stats(b.disk).synced, 1);

    run(&b, 1);
    assert_int_equal(b.tags[0], 0);
    assert_int_equal(sim_disk_deadline(b.disk).us, INSTANT_NEVER.us);

    sim_disk_crash(b.disk);
    struct loaded l = load(&b);
    assert_int_equal(l.last, 4);
    assert_true(l.good);
    fixture_end(&b);
}

TEST(test_sim_disk__writes_that_arrive_during_a_write_share_the_next_batch)
{
    struct fixture b = fixture_make(3);
    struct sim_disk_faults slow = {.write_min = {1000}, .write_max = {1000}};
    sim_disk_set(b.disk, &slow);

    append(&b, 0, 1, 2, 1); /* ends at 2000 */
    run(&b, 500);
    append(&b, 1, 1, 3, 1);
    append(&b, 2, 1, 4, 1); /* both end at 3000 */

    run(&b, 1499);
    assert_int_equal(b.ends, 1);
    run(&b, 1);
    assert_int_equal(b.ends, 3);
    for (uint32_t i = 0; i < 3; i++) {
        assert_int_equal(b.order[i], i);
    }
    fixture_end(&b);
}

TEST(test_sim_disk__a_slow_disk_adds_its_delay_to_each_sync)
{
    struct fixture b = fixture_make(4);
    struct sim_disk_faults slow = {.write_min = {100}, .write_max = {100}, .slow = {50000}};
    sim_disk_set(b.disk, &slow);

    append(&b, 0, 1, 2, 1);
    assert_int_equal(sim_disk_deadline(b.disk).us - b.now.us, 50100);
    run(&b, 50100);

    put(&b, 1, 2, 1);
    assert_int_equal(sim_disk_deadline(b.disk).us - b.now.us, 100100);
    fixture_end(&b);
}

TEST(test_sim_disk__term_and_vote_block_until_their_syncs_end_or_the_disk_is_healed)
{
    struct fixture b = fixture_make(4);
    assert_false(sim_disk_block(b.disk, b.now));

    sim_disk_set(b.disk, &(struct sim_disk_faults){.slow = {50000}});
    assert_true(sim_disk_block(b.disk, b.now));
    assert_true(sim_disk_block(b.disk, b.now));
    assert_int_equal(sim_disk_block_end(b.disk).us - b.now.us, 100000);

    sim_disk_hurry(b.disk, b.now);
    assert_int_equal(sim_disk_block_end(b.disk).us - b.now.us, SIM_DISK_MAX_US);

    sim_disk_set(b.disk, &(struct sim_disk_faults){.stall_until = {9000000}});
    assert_true(sim_disk_block(b.disk, b.now));
    assert_int_equal(sim_disk_block_end(b.disk).us, 9000000);
    fixture_end(&b);
}

TEST(test_sim_disk__a_crash_leaves_a_prefix_of_what_was_not_synced)
{
    uint32_t none = 0;
    uint32_t some = 0;
    uint32_t all = 0;
    uint32_t torn = 0;
    for (uint64_t seed = 1; seed <= 300; seed++) {
        struct fixture b = fixture_make(seed);
        append(&b, 0, 1, 2, 4);
        run(&b, 10000);
        append(&b, 1, 1, 6, 2);
        append(&b, 2, 1, 8, 2);
        sim_disk_crash(b.disk);

        struct sim_disk_stats stats = sim_disk_stats(b.disk);
        assert_int_equal(stats.synced, 5);
        struct loaded l = load(&b);
        assert_int_equal(l.code, 0);
        assert_true(l.good);
        assert_in_range(l.last, 5, 9);
        assert_int_equal(l.last + stats.torn + stats.lost, 9);

        none += l.last == 5;
        all += l.last == 9;
        some += l.last > 5 && l.last < 9;
        torn += stats.torn > 0;

        /* Entries that were loaded once count as synced, and survive the next crash. */
        sim_disk_crash(b.disk);
        assert_int_equal(load(&b).last, l.last);
        fixture_end(&b);
    }

    assert_true(none > 20 && some > 60 && all > 20 && torn > 60);
}

TEST(test_sim_disk__pending_writes_survive_an_exit_without_a_machine_crash)
{
    struct fixture b = fixture_make(5);

    append(&b, 0, 1, 2, 4);
    put(&b, 1, 3, 1);
    sim_disk_leave(b.disk);

    struct loaded l = load(&b);
    assert_int_equal(l.last, 5);
    assert_int_equal(l.snapshot, 3);
    assert_true(l.good);

    run(&b, 10000);
    assert_int_equal(b.ends, 0);
    fixture_end(&b);
}

TEST(test_sim_disk__damage_to_what_was_synced_is_found)
{
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct fixture b = fixture_make(seed);
        append(&b, 0, 1, 2, 10);
        if (seed % 2 == 0) {
            put(&b, 1, 11, 3);
        }
        run(&b, 10000);

        assert_int_equal(load(&b).code, 0);
        assert_true(sim_disk_damage(b.disk));
        assert_int_equal(load(&b).code, RAFT_CORRUPT);
        fixture_end(&b);
    }

    struct sim_disk *empty = sim_disk_new(1);
    assert_false(sim_disk_damage(empty));
    sim_disk_free(&empty);
}

TEST(test_sim_disk__a_truncation_is_applied_in_order_with_appends)
{
    struct fixture b = fixture_make(6);
    append(&b, 0, 1, 2, 9); /* 2..10 */
    run(&b, 10000);

    sim_disk_truncate(b.disk, b.now, 11); /* nothing to cut */
    append(&b, 1, 1, 11, 2);              /* 11, 12 */
    sim_disk_truncate(b.disk, b.now, 6);
    append(&b, 2, 2, 6, 2); /* 6, 7 of term 2 */
    run(&b, 10000);

    assert_int_equal(b.ends, 3); /* a truncation reports no completion */
    struct loaded l = load(&b);
    assert_int_equal(l.last, 7);
    assert_int_equal(l.last_term, 2);
    assert_true(l.good);
    fixture_end(&b);
}

TEST(test_sim_disk__a_crash_during_a_truncation_leaves_a_consistent_log)
{
    uint32_t old = 0;
    uint32_t cut = 0;
    uint32_t new = 0;
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct fixture b = fixture_make(seed);
        append(&b, 0, 1, 2, 9);
        run(&b, 10000);

        sim_disk_truncate(b.disk, b.now, 6);
        append(&b, 1, 2, 6, 1);
        sim_disk_crash(b.disk);

        struct loaded l = load(&b);
        assert_int_equal(l.code, 0);
        assert_true(l.good);
        old += l.last == 10 && l.last_term == 1;
        cut += l.last == 5 && l.last_term == 1;
        new += l.last == 6 && l.last_term == 2;
        fixture_end(&b);
    }

    assert_int_equal(old + cut + new, 100);
    assert_true(old > 10 && cut > 10 && new > 10);
}

TEST(test_sim_disk__a_snapshot_keeps_the_trailing_entries)
{
    struct fixture b = fixture_make(7);
    append(&b, 0, 1, 2, 19);
    run(&b, 10000);

    put(&b, 1, 15, 4);
    append(&b, 2, 1, 21, 1); /* runs in parallel with the snapshot */
    run(&b, 10000);

    struct sim_disk_stats s = sim_disk_stats(b.disk);
    assert_int_equal(s.snapshot, 15);
    assert_int_equal(s.first, 12);
    assert_int_equal(s.last, 21);

    struct loaded l = load(&b);
    assert_int_equal(l.first, 12);
    assert_int_equal(l.last, 21);
    assert_true(l.good);

    /* A read returns the whole snapshot. */
    sim_disk_get(b.disk, b.now, &b.tags[3]);
    struct raft_snapshot *got = run(&b, 10000);
    assert_non_null(got);
    assert_int_equal(got->index, 15);
    assert_int_equal(got->term, SNAPSHOT_TERM);
    assert_int_equal(got->configuration_index, 1);
    assert_int_equal(got->configuration.n, 1);
    assert_string_equal(got->configuration.servers[0].address, "one");
    assert_int_equal(got->bufs[0].len, 12);
    assert_memory_equal(got->bufs[0].base, "snapshot1234", 12);

    close_snapshot(got);
    fixture_end(&b);
}

TEST(test_sim_disk__a_snapshot_ahead_of_the_log_replaces_it_at_the_load)
{
    struct fixture b = fixture_make(8);
    append(&b, 0, 1, 2, 4); /* to 5 */
    run(&b, 10000);

    put(&b, 1, 30, 64); /* committed by the other nodes; this log lags */
    run(&b, 10000);
    sim_disk_crash(b.disk);

    struct loaded l = load(&b);
    assert_int_equal(l.snapshot, 30);
    assert_int_equal(l.first, 31);
    assert_int_equal(l.last, 30);
    fixture_end(&b);
}

/* A libraft follower may snapshot committed entries before its own disk has them. */
TEST(test_sim_disk__a_snapshot_that_overtakes_a_truncation_survives_a_crash)
{
    uint32_t old = 0;
    uint32_t between = 0;
    uint32_t new = 0;
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct fixture b = fixture_make(seed);
        append(&b, 0, 2, 2, 29); /* up to 30, from a leader without a majority */
        run(&b, 10000);

        put(&b, 1, 28, 2);
        sim_disk_truncate(b.disk, b.now, 10);
        append(&b, 2, SNAPSHOT_TERM, 10, 20); /* to 29 */
        for (struct sim_disk_end e; b.tags[1] < 0;) {
            b.now = sim_disk_deadline(b.disk);
            while (sim_disk_pop(b.disk, b.now, &e)) {
                *(int *)e.tag = e.code;
            }
        }
        assert_int_equal(b.tags[1], 0);

        sim_disk_crash(b.disk);
        struct loaded l = load(&b);
        assert_int_equal(l.code, 0);
        assert_true(l.good);
        assert_int_equal(l.snapshot, 28);

        old += l.last == 28 && l.first == 29;
        between += l.last == 28 && l.first < 29 && l.last_term == SNAPSHOT_TERM;
        new += l.last == 29 && l.last_term == SNAPSHOT_TERM;
        fixture_end(&b);
    }

    assert_int_equal(old + between + new, 100);
    assert_true(old > 10 && new > 10);
}

TEST(test_sim_disk__an_installed_snapshot_replaces_the_log)
{
    struct fixture b = fixture_make(9);
    append(&b, 0, 1, 2, 4);
    run(&b, 10000);

    put(&b, 1, 100, 0);
    append(&b, 2, 7, 101, 2);
    run(&b, 10000);

    assert_int_equal(b.order[1], 1);
    assert_int_equal(b.order[2], 2);
    struct loaded l = load(&b);
    assert_int_equal(l.snapshot, 100);
    assert_int_equal(l.first, 101);
    assert_int_equal(l.last, 102);
    assert_true(l.good);
    fixture_end(&b);
}

TEST(test_sim_disk__a_crash_leaves_the_old_snapshot_or_the_new)
{
    uint32_t old = 0;
    uint32_t new = 0;
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct fixture b = fixture_make(seed);
        append(&b, 0, 1, 2, 19);
        run(&b, 10000);
        put(&b, 1, 10, 4);
        run(&b, 10000);

        put(&b, 2, 18, 4);
        sim_disk_crash(b.disk);

        struct loaded l = load(&b);
        assert_int_equal(l.code, 0);
        assert_int_equal(l.last, 20);
        assert_true(l.good);
        old += l.snapshot == 10 && l.first == 7;
        new += l.snapshot == 18 && l.first == 15;
        fixture_end(&b);
    }

    assert_int_equal(old + new, 100);
    assert_true(old > 20 && new > 20);
}

TEST(test_sim_disk__no_append_completes_during_a_stall)
{
    struct fixture b = fixture_make(10);

    append(&b, 0, 1, 2, 1);
    struct sim_disk_faults stall = {.stall_until = {500000}};
    sim_disk_set(b.disk, &stall);
    append(&b, 1, 1, 3, 1);
    assert_int_equal(sim_disk_deadline(b.disk).us, 500000);

    run(&b, 400000);
    assert_int_equal(b.ends, 0);
    assert_int_equal(sim_disk_set_term(b.disk, 9), 0);

    run(&b, 99000);
    assert_int_equal(b.ends, 2);
    fixture_end(&b);
}

TEST(test_sim_disk__a_heal_ends_the_wait_of_slow_appends)
{
    struct fixture b = fixture_make(10);
    sim_disk_set(b.disk, &(struct sim_disk_faults){.write_min = {2000000}, .write_max = {2000000}});
    append(&b, 0, 1, 2, 1);
    run(&b, 1000);
    append(&b, 1, 1, 3, 1);
    run(&b, 499000);
    assert_int_equal(b.ends, 0);

    sim_disk_set(b.disk, &(struct sim_disk_faults){0});
    sim_disk_hurry(b.disk, b.now);
    append(&b, 2, 1, 4, 1);
    run(&b, 10000);
    assert_int_equal(b.ends, 3);
    fixture_end(&b);
}

TEST(test_sim_disk__a_full_disk_fails_all_writes_until_the_process_restarts)
{
    struct fixture b = fixture_make(11);
    uint64_t used = sim_disk_stats(b.disk).bytes;
    struct sim_disk_faults small = {.capacity = used + 100};
    sim_disk_set(b.disk, &small);

    append(&b, 0, 1, 2, 2);
    run(&b, 10000);
    assert_int_equal(b.tags[0], 0);

    append(&b, 1, 1, 4, 1);
    append(&b, 2, 1, 5, 1);
    run(&b, 10000);
    assert_int_equal(b.tags[1], RAFT_NOSPACE);
    assert_int_equal(b.tags[2], RAFT_NOSPACE);
    assert_int_equal(sim_disk_room(b.disk), 0);

    /* After one error all writes fail, even with space again, until the process restarts. */
    sim_disk_set(b.disk, &(struct sim_disk_faults){0});
    append(&b, 3, 1, 6, 1);
    run(&b, 10000);
    assert_int_equal(b.tags[3], RAFT_NOSPACE);
    assert_int_equal(sim_disk_set_vote(b.disk, 2), RAFT_NOSPACE);

    sim_disk_leave(b.disk);
    assert_int_equal(load(&b).last, 3);
    append(&b, 4, 1, 4, 1);
    run(&b, 10000);
    assert_int_equal(b.tags[4], 0);
    fixture_end(&b);
}

TEST(test_sim_disk__an_io_error_fails_everything)
{
    struct fixture b = fixture_make(12);

    append(&b, 0, 1, 2, 1);
    put(&b, 1, 2, 1);
    sim_disk_set(b.disk, &(struct sim_disk_faults){.io_error = true});
    run(&b, 10000);

    assert_int_equal(b.tags[0], RAFT_IOERR);
    assert_int_equal(b.tags[1], RAFT_IOERR);
    assert_int_equal(sim_disk_set_term(b.disk, 3), RAFT_IOERR);
    assert_int_equal(sim_disk_set_vote(b.disk, 3), RAFT_IOERR);

    sim_disk_leave(b.disk);
    assert_int_equal(load(&b).code, RAFT_IOERR);

    sim_disk_leave(b.disk);
    sim_disk_set(b.disk, &(struct sim_disk_faults){0});
    struct loaded l = load(&b);
    assert_int_equal(l.code, 0);
    assert_int_equal(l.last, 1);
    assert_int_equal(l.term, 1);
    fixture_end(&b);
}

TEST(test_sim_disk__equal_histories_make_equal_disks)
{
    uint64_t sums[3];
    for (uint32_t i = 0; i < 3; i++) {
        struct fixture b = fixture_make(i == 2 ? 14 : 13);
        append(&b, 0, 1, 2, 40);
        sim_disk_crash(b.disk);
        assert_int_equal(load(&b).code, 0);
        append(&b, 1, 1, sim_disk_stats(b.disk).last + 1, 1);
        run(&b, 10000);
        sums[i] = sim_disk_digest(b.disk);
        fixture_end(&b);
    }

    assert_int_equal(sums[0], sums[1]);
    assert_int_not_equal(sums[0], sums[2]);
}
