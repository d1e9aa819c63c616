#include "node/process/generator.h"

#include "tests/unit/unit.h"

#define SLOTS    64
#define SENT_MAX 4096
#define A        ((struct proc_id){1})
#define B        ((struct proc_id){2})
#define ONLY_A   UINT64_C(2)
#define BOTH     UINT64_C(6)

static struct generator generator;
static struct generator_operation slots[SLOTS];
static struct instant now;
static struct {
    struct proc_id to;
    struct generator_request request;
} sent[SENT_MAX];
static uint32_t sent_n;
static uint64_t given_up;
static int64_t longest_given_up_us;

static void seen_send(void *, struct instant, struct proc_id node, struct generator_request r)
{
    assert_true(sent_n < SENT_MAX);
    sent[sent_n].to = node;
    sent[sent_n++].request = r;
}

static void seen_give_up(void *, struct duration waited, uint64_t n)
{
    given_up += n;
    if (waited.us > longest_given_up_us) {
        longest_given_up_us = waited.us;
    }
}

static void begin(uint32_t rate, uint32_t clients, uint32_t window)
{
    sent_n = 0;
    given_up = 0;
    longest_given_up_us = 0;
    generator_begin(&generator, &(struct generator_config){.slots = slots,
                                                           .slots_n = SLOTS,
                                                           .clients = clients,
                                                           .rate = rate,
                                                           .first = now,
                                                           .window = window,
                                                           .timeout = duration_ms(500),
                                                           .rest = duration_ms(20),
                                                           .seed = 1,
                                                           .send = seen_send,
                                                           .gave_up = seen_give_up});
}

/* Tick whenever the generator asks for it, as a driver does. */
static void pass_ms(int64_t ms, uint64_t nodes)
{
    const struct instant until = instant_add(now, duration_ms(ms));
    while (instant_reached(until, generator_deadline(&generator))) {
        if (!instant_reached(now, generator_deadline(&generator))) {
            now = generator_deadline(&generator);
        }
        (void)generator_tick(&generator, now, nodes);
        assert_false(instant_reached(now, generator_deadline(&generator)));
    }
    now = until;
}

/* Returns the wait of its operation in ms, or -1 if that had ended. */
static int64_t succeed(uint32_t nth)
{
    struct duration waited;
    const bool ended = generator_succeed(&generator, now, sent[nth].to, sent[nth].request, &waited);
    return ended ? duration_to_ms(waited) : -1;
}

TEST(test_generator__an_open_loop_keeps_its_rate_without_answers)
{
    begin(300, SLOTS, SLOTS);
    pass_ms(99, BOTH);

    assert_int_equal(sent_n, 30);
}

TEST(test_generator__a_wait_counts_from_when_the_operation_was_due)
{
    begin(1000, SLOTS, 1);
    pass_ms(100, ONLY_A);
    assert_int_equal(sent_n, 1);
    assert_int_equal(succeed(0), 100);

    pass_ms(10, ONLY_A);
    assert_int_equal(succeed(1), 109);
}

TEST(test_generator__a_client_waits_for_its_answer)
{
    begin(0, 3, SLOTS);
    pass_ms(100, BOTH);
    assert_int_equal(sent_n, 3);

    assert_int_equal(succeed(1), 100);
    pass_ms(7, BOTH);
    assert_int_equal(sent_n, 4);
    assert_int_equal(succeed(3), 7);
}

TEST(test_generator__a_silent_node_is_left_after_the_timeout_and_its_late_answer_counts_once)
{
    begin(0, 1, SLOTS);
    pass_ms(499, BOTH);
    assert_int_equal(sent_n, 1);

    pass_ms(1, BOTH);
    assert_int_equal(sent_n, 2);
    assert_false(proc_id_eq(sent[0].to, sent[1].to));
    assert_int_equal(succeed(0), 500);

    pass_ms(1, BOTH);
    assert_int_equal(succeed(1), -1);
}

TEST(test_generator__a_node_that_still_answers_is_only_busy)
{
    begin(0, 2, SLOTS);
    pass_ms(400, ONLY_A);
    generator_stop(&generator, now);
    (void)succeed(0);

    pass_ms(499, BOTH);
    assert_int_equal(sent_n, 2);
    pass_ms(1, BOTH);
    assert_int_equal(sent_n, 3);
}

TEST(test_generator__the_only_node_gets_no_second_request_until_it_reconnects)
{
    begin(0, 1, SLOTS);
    pass_ms(5000, ONLY_A);
    assert_int_equal(sent_n, 1);

    generator_disconnect(&generator, A);
    pass_ms(0, ONLY_A);
    assert_int_equal(succeed(1), 5000);
}

TEST(test_generator__a_node_that_refuses_gets_a_rest)
{
    begin(0, 1, SLOTS);
    pass_ms(0, ONLY_A);
    generator_fail(&generator, now, A, sent[0].request);
    pass_ms(19, ONLY_A);
    assert_int_equal(sent_n, 1);

    pass_ms(1, ONLY_A);
    generator_fail(&generator, now, A, sent[1].request);
    pass_ms(0, BOTH);
    assert_true(proc_id_eq(sent[2].to, B));
    assert_int_equal(succeed(2), 20);
}

TEST(test_generator__every_operation_of_an_overload_is_accounted_for)
{
    begin(100000, SLOTS, 4);
    pass_ms(60000, ONLY_A);
    (void)succeed(0);

    generator_stop(&generator, now);
    assert_false(generator_is_over(&generator));
    generator_abandon(&generator, now);

    assert_true(generator_is_over(&generator));
    assert_int_equal(sent_n, 4);
    assert_int_equal(given_up, 6000000 - 1);
    assert_in_range(longest_given_up_us, 59999000, 60000000);
}

TEST(test_generator__an_answer_from_before_the_last_begin_ends_nothing)
{
    begin(0, 1, 1);
    pass_ms(0, ONLY_A);
    const struct generator_request old = sent[0].request;

    begin(0, 2, 1);
    pass_ms(0, ONLY_A);
    struct duration waited;
    assert_false(generator_succeed(&generator, now, A, old, &waited));
    pass_ms(1, ONLY_A);
    assert_int_equal(sent_n, 1);
}

TEST(test_generator__it_tells_its_own_lateness_from_that_of_the_cluster)
{
    begin(1000, SLOTS, 20);
    pass_ms(0, ONLY_A);
    now.us += 11000;
    assert_int_equal(generator_tick(&generator, now, ONLY_A).us, 10000);

    pass_ms(100, ONLY_A);
    now.us += 11000;
    assert_int_equal(generator_tick(&generator, now, ONLY_A).us, 0);
}
