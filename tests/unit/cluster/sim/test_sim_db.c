#include "cluster/sim/sim_db.h"

#include "proto/record.h"
#include "tests/unit/unit.h"

#include <string.h>

#define SEEN_MAX 32

static struct topology topology; /* without devices */

struct fixture {
    struct sim_heap heap;
    struct sim_db *db;
    uint32_t done; /* commits that ended */
    size_t events_n, restored_n;
    struct event events[SEEN_MAX];
    struct msg restored[SEEN_MAX];
};

static const struct proc_id PG = {3};

static void on_done(void *context, struct proc_id)
{
    struct fixture *b = context;
    b->done++;
}

static void on_trace(void *context, const struct event *e)
{
    struct fixture *b = context;
    assert_true(b->events_n < SEEN_MAX);
    b->events[b->events_n++] = *e;
}

static void on_restored(void *context, const struct msg *msg)
{
    struct fixture *b = context;
    assert_true(b->restored_n < SEEN_MAX);
    b->restored[b->restored_n++] = *msg;
}

static void begin(struct fixture *b, bool rows)
{
    memset(b, 0, sizeof *b);
    sim_heap_init(&b->heap);
    b->db = sim_db_new(&(struct sim_db_config){.topology = &topology,
                                               .heap = &b->heap,
                                               .self = {9},
                                               .rows = rows,
                                               .keep = true,
                                               .seed = 11,
                                               .context = b,
                                               .done = on_done});
}

static void end(struct fixture *b)
{
    sim_db_free(&b->db);
    sim_heap_deinit(&b->heap);
}

static void run(struct fixture *b, int64_t us)
{
    int64_t until = b->heap.now_us + us;
    while (sim_heap_run(&b->heap, until)) {
    }
}

static struct msg record(uint64_t outbox, uint32_t key)
{
    struct msg m = {.kind = MSG_RECORD_TCD};
    m.record_tcd.outbox = outbox;
    m.record_tcd.peripheral = 5000;
    m.record_tcd.icr_call_key = key;
    m.record_tcd.wall_us = (int64_t)key * 1000;
    return m;
}

static uint64_t put(struct fixture *b, const struct msg *m)
{
    return sim_db_put(b->db, PG, m);
}

/* Write a record, and wait until it is durable. */
static void put_durably(struct fixture *b, uint64_t outbox, uint32_t key)
{
    struct msg m = record(outbox, key);
    uint64_t ticket = put(b, &m);
    sim_db_commit(b->db);
    run(b, 10000);
    assert_true(sim_db_settle(b->db, on_trace, b) == ticket);
}

TEST(test_sim_db__a_write_is_acknowledged_only_when_its_commit_ends)
{
    struct fixture b;
    begin(&b, false);

    struct msg m = record(1, 1);
    uint64_t ticket = put(&b, &m);
    sim_db_commit(b.db);
    assert_true(sim_db_settle(b.db, on_trace, &b) < ticket);

    run(&b, 10000);
    assert_int_equal(b.done, 1);
    assert_true(sim_db_settle(b.db, on_trace, &b) == ticket);

    end(&b);
}

TEST(test_sim_db__a_crash_loses_what_was_never_committed)
{
    struct fixture b;
    begin(&b, false);
    put_durably(&b, 1, 1);

    struct msg m = record(2, 2);
    put(&b, &m);
    sim_db_crash(b.db); /* no commit had begun */

    sim_db_restore(b.db, on_restored, &b);
    assert_int_equal(b.restored_n, 1);
    assert_true(b.restored[0].record_tcd.outbox == 1);
    end(&b);
}

TEST(test_sim_db__a_crash_in_a_commit_keeps_all_of_it_or_nothing)
{
    struct fixture b;
    begin(&b, false);

    uint32_t all = 0;
    uint32_t none = 0;
    for (uint64_t i = 0; i < 40; i++) {
        struct msg first = record(2 * i + 1, 1);
        struct msg second = record(2 * i + 2, 2);
        put(&b, &first);
        put(&b, &second);
        sim_db_commit(b.db);

        uint32_t done = b.done;
        sim_db_crash(b.db);
        run(&b, 10000);
        assert_int_equal(b.done, done); /* the commit is never acknowledged */

        b.restored_n = 0;
        sim_db_restore(b.db, on_restored, &b);
        assert_true(b.restored_n == 0 || b.restored_n == 2);
        all += b.restored_n == 2;
        none += b.restored_n == 0;

        sim_db_trim(b.db, UINT64_MAX >> 1);
        sim_db_commit(b.db);
        run(&b, 10000);
        sim_db_settle(b.db, on_trace, &b);
    }

    assert_true(all > 0);
    assert_true(none > 0);
    end(&b);
}

TEST(test_sim_db__what_was_trimmed_is_not_restored)
{
    struct fixture b;
    begin(&b, false);

    put_durably(&b, 1, 1);
    put_durably(&b, 2, 2);
    sim_db_trim(b.db, 1);
    put_durably(&b, 3, 3);

    sim_db_restore(b.db, on_restored, &b);
    assert_int_equal(b.restored_n, 2);
    assert_true(b.restored[0].record_tcd.outbox == 2);
    assert_true(b.restored[1].record_tcd.outbox == 3);
    end(&b);
}

TEST(test_sim_db__the_first_row_of_a_key_wins)
{
    struct fixture b;
    size_t n = 0;
    begin(&b, true);

    put_durably(&b, 1, 7);
    put_durably(&b, 2, 7);
    put_durably(&b, 3, 8);

    const struct sim_db_row *rows = sim_db_rows(b.db, &n);
    assert_int_equal(n, 2);
    assert_true(rows[0].outbox == 1);
    assert_true(rows[0].row.recovery_key == 1);
    assert_true(rows[1].row.recovery_key == 2);

    assert_int_equal(b.events_n, 3);
    assert_int_equal(b.events[0].kind, EVENT_TCD_STORED);
    assert_int_equal(b.events[1].kind, EVENT_TCD_DUPLICATE);
    assert_string_equal(b.events[2].text, rows[1].row.hash);
    end(&b);
}

/* The rows arrive out of key order. Side A's keys are even, and side B's are odd. */
TEST(test_sim_db__rows_are_read_in_key_order_skipping_those_the_peer_holds)
{
    static const int64_t keys[] = {22, 11, 14, 33};
    static const int64_t all[] = {11, 14, 22, 33};
    static const struct {
        int64_t after, held[2], next;
    } cases[] = {{0, {0, 0}, 11},   {11, {0, 0}, 14}, {0, {0, 11}, 14},
                 {0, {14, 11}, 22}, {22, {0, 0}, 33}, {0, {22, 11}, 33},
                 {33, {0, 0}, 0},   {0, {22, 33}, 0}, {14, {22, 0}, 33}};

    struct fixture b;
    int64_t last[2];
    struct msg m;

    begin(&b, true);
    sim_db_last(b.db, last);
    assert_true(last[0] == 0 && last[1] == 0);

    for (uint32_t i = 0; i < 4; i++) {
        m = record(i + 1, i + 1);
        record_order(&m, PG, keys[i]);
        put(&b, &m);
    }
    assert_false(sim_db_row_after(b.db, 0, (const int64_t[2]){0}, &m)); /* not committed */

    sim_db_commit(b.db);
    run(&b, 10000);
    sim_db_settle(b.db, on_trace, &b);
    sim_db_last(b.db, last);
    assert_true(last[0] == 22 && last[1] == 33);

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        bool found = sim_db_row_after(b.db, cases[i].after, cases[i].held, &m);
        assert_int_equal(found, cases[i].next != 0);
        assert_true(!found || record_recovery_key(&m) == cases[i].next);
    }

    int64_t after = 0;
    for (size_t i = 0; i < 4; i++) {
        assert_true(sim_db_row_after(b.db, after, (const int64_t[2]){0}, &m));
        after = record_recovery_key(&m);
        assert_true(after == all[i]);
    }
    end(&b);
}

TEST(test_sim_db__only_the_last_grant_of_each_pg_pair_is_kept)
{
    struct fixture b;
    begin(&b, true);

    for (uint32_t epoch = 1; epoch <= 3; epoch++) {
        struct msg m = {.kind = MSG_PG_GRANT};
        m.pg_grant.pair = 5000 + epoch % 2;
        m.pg_grant.epoch = epoch;
        put(&b, &m);
    }
    sim_db_commit(b.db);
    run(&b, 10000);
    sim_db_settle(b.db, on_trace, &b);

    sim_db_restore(b.db, on_restored, &b);
    assert_int_equal(b.restored_n, 2);
    assert_int_equal(b.restored[0].pg_grant.epoch, 2);
    assert_int_equal(b.restored[1].pg_grant.epoch, 3);
    end(&b);
}

TEST(test_sim_db__a_commit_on_a_full_disk_is_retried_until_it_succeeds)
{
    struct fixture b;
    begin(&b, false);

    const struct sim_db_faults full = {.fails = true};
    const struct sim_db_faults none = {0};
    sim_db_set(b.db, &full);

    struct msg m = record(1, 1);
    uint64_t ticket = put(&b, &m);
    sim_db_commit(b.db);
    run(&b, 10000);
    assert_true(sim_db_settle(b.db, on_trace, &b) < ticket);

    sim_db_set(b.db, &none);
    run(&b, 2000000);
    assert_true(sim_db_settle(b.db, on_trace, &b) == ticket);
    end(&b);
}

TEST(test_sim_db__a_graceful_stop_retries_a_failed_commit_at_once)
{
    for (unsigned fails = 0; fails < 2; fails++) {
        struct fixture b;
        begin(&b, false);
        sim_db_stop(b.db, on_trace, &b); /* with nothing to do */

        const struct sim_db_faults full = {.fails = true};
        const struct sim_db_faults none = {0};
        sim_db_set(b.db, &full);
        struct msg m = record(1, 1);
        put(&b, &m);
        sim_db_commit(b.db);
        run(&b, 10000);
        sim_db_settle(b.db, on_trace, &b);

        sim_db_set(b.db, fails == 1 ? &full : &none);
        sim_db_stop(b.db, on_trace, &b);
        sim_db_restore(b.db, on_restored, &b);
        assert_int_equal(b.restored_n, 1 - fails);
        end(&b);
    }
}

TEST(test_sim_db__a_heal_ends_the_wait_of_a_slow_commit)
{
    struct fixture b;
    begin(&b, false);
    sim_db_set(b.db, &(struct sim_db_faults){.slow_us = 2000000});

    const struct msg m = record(1, 1);
    const uint64_t ticket = put(&b, &m);
    sim_db_commit(b.db);
    run(&b, 500000);
    assert_int_equal(b.done, 0);

    sim_db_set(b.db, &(struct sim_db_faults){0});
    run(&b, 10000);
    assert_true(sim_db_settle(b.db, on_trace, &b) == ticket);

    run(&b, 3000000);
    assert_int_equal(b.done, 1);
    end(&b);
}
