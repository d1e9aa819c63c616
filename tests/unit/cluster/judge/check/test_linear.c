#include "cluster/judge/check/invariant/linear.h"

#include "node/base/minmax.h"
#include "node/base/rand.h"
#include "tests/unit/unit.h"

#define SUB1  ((struct proc_id){2})
#define SUB2  ((struct proc_id){3})
#define NOONE ((struct proc_id){0})

static struct linear_op ops[256];
static size_t ops_n;
static size_t where;

static void begin(void)
{
    ops_n = 0;
}

static struct linear_op *add(enum linear_kind kind, struct proc_id node, uint32_t epoch,
                             int64_t call, int64_t answer)
{
    struct linear_op *op = &ops[ops_n++];
    *op = (struct linear_op){
        .kind = kind, .node = node, .epoch = epoch, .call = call, .answer = answer};
    op->counter = kind == LINEAR_REGISTER ? ops_n : 0;
    bool owned = proc_id_some(node);
    op->state = owned ? DEVICE_STATE_REGISTERED : DEVICE_STATE_UNREGISTERED;
    return op;
}

static struct linear_op *registers(struct proc_id node, uint32_t epoch, int64_t call,
                                   int64_t answer)
{
    return add(LINEAR_REGISTER, node, epoch, call, answer);
}

static struct linear_op *finds(struct proc_id node, uint32_t epoch, int64_t call, int64_t answer)
{
    return add(LINEAR_LOOKUP, node, epoch, call, answer);
}

static enum linear_verdict judged(bool route_point)
{
    struct linear *l = linear_new();
    assert_non_null(l);
    enum linear_verdict verdict = linear_check(l, ops, ops_n, route_point, &where);
    linear_free(&l);
    return verdict;
}

TEST(test_linear__a_sequential_history_is_linearizable)
{
    begin();
    registers(SUB1, 1, 0, 10);
    finds(SUB1, 1, 20, 30);
    registers(SUB2, 3, 40, 50);
    finds(SUB2, 3, 60, 70);

    assert_int_equal(judged(false), LINEAR_YES);
}

TEST(test_linear__an_empty_history_is_linearizable)
{
    begin();
    assert_int_equal(judged(false), LINEAR_YES);
}

TEST(test_linear__a_stale_lookup_is_caught)
{
    begin();
    registers(SUB1, 1, 0, 10);
    registers(SUB2, 2, 20, 30);
    finds(SUB1, 1, 31, 40);

    assert_int_equal(judged(false), LINEAR_NO);
    assert_int_equal(where, 2);
}

TEST(test_linear__lookups_during_a_registration_may_see_the_old_or_new_row)
{
    begin();
    registers(SUB1, 1, 0, 10);
    registers(SUB2, 2, 20, 60);
    finds(SUB1, 1, 25, 30);
    finds(SUB2, 2, 35, 40);

    assert_int_equal(judged(false), LINEAR_YES);
}

TEST(test_linear__a_lookup_may_not_see_an_older_row_than_an_earlier_lookup)
{
    begin();
    registers(SUB1, 1, 0, 10);
    registers(SUB2, 2, 20, 60);
    finds(SUB2, 2, 25, 30);
    finds(SUB1, 1, 35, 40);

    assert_int_equal(judged(false), LINEAR_NO);
}

TEST(test_linear__an_acknowledged_registration_that_is_undone_is_caught)
{
    begin();
    registers(SUB1, 1, 0, 10);
    registers(SUB2, 2, 20, 30);
    finds(SUB1, 2, 40, 50);

    assert_int_equal(judged(false), LINEAR_NO);
}

TEST(test_linear__an_owner_without_a_registration_is_caught)
{
    begin();
    registers(SUB1, 1, 0, 10);
    finds(SUB2, 3, 20, 30);
    assert_int_equal(judged(false), LINEAR_NO);
}

TEST(test_linear__an_epoch_given_twice_is_caught)
{
    begin();
    registers(SUB1, 4, 0, 10);
    registers(SUB2, 4, 20, 30);
    assert_int_equal(judged(false), LINEAR_NO);
}

TEST(test_linear__an_unanswered_registration_may_have_happened_late)
{
    begin();
    registers(SUB1, 1, 0, 10);
    registers(SUB2, 0, 20, LINEAR_NEVER);
    finds(SUB1, 1, 30, 40);
    finds(SUB2, 2, 50, 60);

    assert_int_equal(judged(false), LINEAR_YES);
}

TEST(test_linear__an_unanswered_registration_may_never_have_happened)
{
    begin();
    registers(SUB1, 1, 0, 10);
    registers(SUB2, 0, 20, LINEAR_NEVER);
    registers(SUB1, 3, 30, 40);
    finds(SUB1, 3, 50, 60);

    assert_int_equal(judged(false), LINEAR_YES);
}

TEST(test_linear__an_unanswered_registration_happens_once)
{
    begin();
    registers(SUB1, 1, 0, 10);
    registers(SUB2, 0, 20, LINEAR_NEVER);
    finds(SUB2, 2, 30, 40);
    finds(SUB2, 4, 50, 60);

    assert_int_equal(judged(false), LINEAR_NO);
}

TEST(test_linear__an_older_counter_has_no_effect)
{
    begin();
    registers(SUB1, 1, 0, 10);
    registers(SUB2, 0, 20, LINEAR_NEVER);
    registers(SUB1, 2, 30, 40);
    finds(SUB2, 3, 50, 60);

    assert_int_equal(judged(false), LINEAR_NO);
}

TEST(test_linear__a_release_and_a_preserved_call_need_no_operation)
{
    begin();
    registers(SUB1, 1, 0, 10);
    finds(NOONE, 2, 20, 30);
    finds(NOONE, 2, 40, 50)->state = DEVICE_STATE_IN_CALL;
    registers(SUB2, 3, 60, 70);

    assert_int_equal(judged(false), LINEAR_YES);
}

TEST(test_linear__a_preserved_call_does_not_end_without_a_registration)
{
    begin();
    registers(SUB1, 1, 0, 10);
    finds(NOONE, 2, 20, 30)->state = DEVICE_STATE_IN_CALL;
    finds(NOONE, 2, 40, 50);

    assert_int_equal(judged(false), LINEAR_NO);
}

TEST(test_linear__only_a_route_point_moves_without_a_registration)
{
    begin();
    finds(SUB1, 1, 0, 10);
    finds(SUB2, 3, 20, 30);
    assert_int_equal(judged(false), LINEAR_NO);
    assert_int_equal(judged(true), LINEAR_YES);
}

TEST(test_linear__a_route_point_may_be_opened_and_lost_between_lookups)
{
    begin();
    finds(SUB1, 1, 0, 10);
    finds(NOONE, 4, 20, 30);
    finds(NOONE, 2, 40, 50); /* the epoch must not fall */
    assert_int_equal(judged(true), LINEAR_NO);
    assert_int_equal(where, 2);
    ops_n--;

    assert_int_equal(judged(true), LINEAR_YES);
    assert_int_equal(judged(false), LINEAR_NO);
}

TEST(test_linear__a_slow_lookup_may_reveal_one_owner_of_a_route_point)
{
    begin();
    finds(SUB1, 1, 0, 10);
    finds(SUB2, 3, 20, 50);
    finds(NOONE, 4, 30, 40);
    assert_int_equal(judged(true), LINEAR_YES);

    finds(SUB1, 3, 25, 60);
    assert_int_equal(judged(true), LINEAR_NO);
}

TEST(test_linear__too_many_pending_operations_exceed_the_search)
{
    begin();
    registers(SUB1, 1, 0, 10);
    for (int64_t i = 0; i <= LINEAR_PENDING_MAX; i++) {
        registers(SUB2, 0, 20 + i, LINEAR_NEVER);
    }
    finds(SUB1, 1, 200, 210);

    assert_int_equal(judged(false), LINEAR_BEYOND);
}

TEST(test_linear__unanswered_retries_are_dropped_once_a_later_one_succeeds)
{
    begin();
    for (int64_t round = 0; round < 6; round++) {
        for (int64_t i = 0; i < 30; i++) {
            registers(SUB2, 0, round * 100 + i, LINEAR_NEVER);
        }
        registers(SUB1, (uint32_t)round + 1, round * 100 + 40, round * 100 + 50);
        finds(SUB1, (uint32_t)round + 1, round * 100 + 60, round * 100 + 70);
    }

    assert_int_equal(judged(false), LINEAR_YES);
}

/* -- Comparison with a brute-force search. -- */

struct truth {
    bool known;
    uint32_t epoch;
    uint16_t owner;
    int state;
    uint64_t counter;
};

/* Whether the operations in the bit set `left` have a valid order from row `t`. Up to `by_itself`
 * spontaneous changes of the row may come first. */
static bool any_order(uint32_t left, struct truth t, int by_itself)
{
    bool all = true;
    int64_t first_answer = LINEAR_NEVER;
    for (size_t i = 0; i < ops_n; i++) {
        if ((left & (1u << i)) != 0) {
            all = all && ops[i].answer == LINEAR_NEVER;
            first_answer = min(first_answer, ops[i].answer);
        }
    }

    if (all) {
        return true;
    }

    for (size_t i = 0; i < ops_n; i++) {
        const struct linear_op *op = &ops[i];
        if ((left & (1u << i)) == 0 || op->call > first_answer) {
            continue;
        }

        struct truth to;
        if (op->kind == LINEAR_LOOKUP) {
            to = (struct truth){true, op->epoch, op->node.v, (int)op->state, t.counter};
            if (t.known && (to.epoch != t.epoch || to.owner != t.owner || to.state != t.state)) {
                continue;
            }
        } else {
            bool done = op->answer != LINEAR_NEVER;
            if (t.known ? op->counter <= t.counter : !done) {
                continue;
            }
            to = (struct truth){true, t.known ? t.epoch + 1 : op->epoch, op->node.v,
                                DEVICE_STATE_REGISTERED, op->counter};
            if (done && to.epoch != op->epoch) {
                continue;
            }
        }

        if (any_order(left & ~(1u << i), to, 3)) {
            return true;
        }
    }

    struct truth alone = t;
    if (by_itself > 0 && t.known && t.owner != 0) {
        alone.owner = 0;
        alone.state = DEVICE_STATE_UNREGISTERED;
        alone.epoch++;
        return any_order(left, alone, by_itself - 1);
    }
    if (by_itself > 0 && t.known && t.state == DEVICE_STATE_UNREGISTERED && t.epoch > 0) {
        alone.state = DEVICE_STATE_IN_CALL;
        return any_order(left, alone, by_itself - 1);
    }
    return false;
}

/* Random small histories, most of them nearly valid, judged by linear_check and by brute force. */
TEST(test_linear__agrees_with_trying_every_order)
{
    struct rand_state r = {20250101};
    uint32_t yes = 0;
    uint32_t no = 0;
    struct linear *search = linear_new(); /* reused for all histories, as in a run */
    assert_non_null(search);

    for (int round = 0; round < 30000; round++) {
        uint32_t epoch = 1;
        uint16_t owner = 2;
        begin();
        size_t n = 2 + rand_below(&r, 5);

        for (size_t i = 0; i < n; i++) {
            int64_t at = (int64_t)i * 10;
            int64_t call = at - rand_between(&r, 0, 25);
            int64_t answer = at + rand_between(&r, 0, 25);
            if (rand_below(&r, 4) == 0) {
                epoch += owner != 0;
                owner = 0;
            }

            if (rand_below(&r, 2) == 0) {
                bool silent = rand_below(&r, 4) == 0;
                owner = (uint16_t)(2 + rand_below(&r, 2));
                epoch++;
                registers((struct proc_id){owner}, silent ? 0 : epoch, call,
                          silent ? LINEAR_NEVER : answer);
                if (silent && rand_below(&r, 2) == 0) {
                    epoch--; /* the request had no effect, but `owner` is not restored */
                }
            } else {
                finds((struct proc_id){owner}, epoch, call, answer);
            }

            if (rand_below(&r, 8) == 0) {
                ops[ops_n - 1].epoch += 1;
            }
        }

        bool expected = any_order((1u << ops_n) - 1, (struct truth){0}, 0);
        bool found = linear_check(search, ops, ops_n, false, &where) == LINEAR_YES;
        if (expected != found) {
            fail_msg("round %d: tried out %d, searched %d", round, expected, found);
        }
        yes += expected;
        no += !expected;
    }

    linear_free(&search);
    assert_true(yes > 2000);
    assert_true(no > 2000);
}

TEST(test_linear__an_epoch_may_leap_at_a_recovery_and_only_there)
{
    begin();
    registers(SUB1, 1, 0, 10);
    registers(SUB2, 200001, 40, 50);
    assert_int_equal(judged(false), LINEAR_NO);

    add(LINEAR_ERA, NOONE, 200000, 20, 20);
    assert_int_equal(judged(false), LINEAR_YES);

    finds(SUB1, 1, 60, 70);
    assert_int_equal(judged(false), LINEAR_NO);
}

/* -- A plain register. -- */

static bool may_be_next(uint32_t left, size_t i)
{
    for (size_t k = 0; k < ops_n; k++) {
        if ((left >> k & 1) != 0 && ops[k].answer < ops[i].call) {
            return false;
        }
    }
    return (left >> i & 1) != 0;
}

/* A write that never took effect is the same as one that comes last. */
static bool any_order_of_register(uint32_t left, uint64_t content)
{
    for (size_t i = 0; i < ops_n; i++) {
        const bool fits = ops[i].kind == LINEAR_WRITE || ops[i].counter == content;
        if (fits && may_be_next(left, i) &&
            any_order_of_register(left & ~(1u << i), ops[i].counter)) {
            return true;
        }
    }
    return left == 0;
}

static void add_random_request(struct rand_state *r, int64_t at)
{
    const int64_t call = at - rand_between(r, 0, 15);
    struct linear_op *op = add(LINEAR_READ, NOONE, 0, call, at + rand_between(r, 0, 25));
    op->counter = rand_below(r, 2);
    if (rand_below(r, 2) == 0) {
        op->kind = LINEAR_WRITE;
    }
    if (op->kind == LINEAR_WRITE && op->counter == 0 && rand_below(r, 4) != 0) {
        op->answer = LINEAR_NEVER;
    }
}

/* Returns how many of 20,000 histories were linearizable. */
static uint32_t compare_with_every_order(struct rand_state r,
                                         void (*add_request)(struct rand_state *, int64_t))
{
    struct linear *search = linear_new();
    uint32_t yes = 0;

    for (int round = 0; round < 20000; round++) {
        begin();
        add(LINEAR_WRITE, NOONE, 0, -100, -100)->counter = 1;
        for (int64_t at = 0; at < 100; at += 10) {
            add_request(&r, at);
        }

        const bool expected = any_order_of_register((1u << ops_n) - 1, 1);
        const enum linear_verdict found = linear_check(search, ops, ops_n, false, &where);
        assert_int_equal(found, expected ? LINEAR_YES : LINEAR_NO);
        yes += expected;
    }

    linear_free(&search);
    return yes;
}

TEST(test_linear__counting_unanswered_deletions_agrees_with_trying_every_order)
{
    const uint32_t yes =
        compare_with_every_order((struct rand_state){20270102}, add_random_request);
    assert_in_range(yes, 2000, 18000);
}

/* Each write has a content of its own, or is a deletion. A read returns that of some recent one. */
static void add_distinct_request(struct rand_state *r, int64_t at)
{
    add_random_request(r, at);
    struct linear_op *op = &ops[ops_n - 1];
    if (op->kind == LINEAR_WRITE && op->counter != 0) {
        op->counter = ops_n;
    } else if (op->kind == LINEAR_READ) {
        op->counter = ops[ops_n - 2 - rand_below(r, min(ops_n - 1, (size_t)3))].counter;
    }
}

TEST(test_linear__hiding_spent_writes_agrees_with_trying_every_order)
{
    const uint32_t yes =
        compare_with_every_order((struct rand_state){20270104}, add_distinct_request);
    assert_in_range(yes, 1000, 19000);
}

/* As after an outage, when the writes and the reads that have waited are all answered together. */
TEST(test_linear__many_overlapping_writes_that_are_each_read_stay_within_the_search)
{
    begin();
    for (uint64_t content = 1; content <= 25; content++) {
        add(LINEAR_WRITE, NOONE, 0, 0, 100)->counter = content;
        add(LINEAR_READ, NOONE, 0, 10, 110)->counter = content;
    }
    add(LINEAR_READ, NOONE, 0, 200, 210)->counter = 7;

    struct linear *search = linear_new();
    assert_int_equal(linear_check(search, ops, ops_n, false, &where), LINEAR_YES);

    add(LINEAR_READ, NOONE, 0, 300, 310)->counter = 8;
    assert_int_equal(linear_check(search, ops, ops_n, false, &where), LINEAR_NO);
    linear_free(&search);
}
