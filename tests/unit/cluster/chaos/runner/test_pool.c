#include "cluster/chaos/runner/pool.h"

#include "cluster/terminal/outcome.h"
#include "tests/unit/unit.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct seen {
    bool finished;
    uint64_t result;
    char message[POOL_MESSAGE_LEN];
};

enum { WORKS, SLEEPS, SPINS, ABORTS, PIECES };

static volatile bool for_ever = true;

static void on_run(void *, uint64_t piece, void *ret_result)
{
    switch (piece) {
    case SLEEPS:
        usleep(1500000);
        break;
    case SPINS:
        while (for_ever) {
        }
        break;
    case ABORTS:
        fprintf(stderr, "once\nlast words\n");
        abort();
    default:
        break;
    }
    *(uint64_t *)ret_result = 100 + piece;
}

static void on_done(void *context, uint64_t piece, const void *result, const char *message)
{
    struct seen *s = (struct seen *)context + piece;
    s->finished = result != NULL;
    if (s->finished) {
        memcpy(&s->result, result, sizeof s->result);
    }
    snprintf(s->message, sizeof s->message, "%s", message);
}

TEST(test_pool__a_crash_or_timeout_of_one_piece_does_not_affect_the_others)
{
    struct seen seen[PIECES] = {0};
    assert_true(pool_run(&(struct pool_work){.context = seen,
                                             .n = PIECES,
                                             .jobs = 2,
                                             .limit_s = 1,
                                             .result_size = sizeof(uint64_t),
                                             .run = on_run,
                                             .done = on_done}));

    assert_true(seen[WORKS].finished);
    assert_int_equal(seen[WORKS].result, 100 + WORKS);

    /* The sleeper outlived its limit of 1 s, but the limit is on CPU time. */
    assert_true(seen[SLEEPS].finished);
    assert_int_equal(seen[SLEEPS].result, 100 + SLEEPS);

    assert_false(seen[SPINS].finished);
    assert_string_equal(seen[SPINS].message, "it took too long");
    assert_false(seen[ABORTS].finished);
    assert_string_equal(seen[ABORTS].message, "last words");
}

static bool on_stop(void *)
{
    return true;
}

TEST(test_pool__a_stop_request_kills_the_children_and_returns)
{
    struct seen seen[PIECES] = {0};
    assert_false(pool_run(&(struct pool_work){.context = seen,
                                              .n = PIECES,
                                              .jobs = 2,
                                              .limit_s = 60,
                                              .result_size = sizeof(uint64_t),
                                              .run = on_run,
                                              .done = on_done,
                                              .stop = on_stop}));
    assert_false(seen[SPINS].finished);
}

/* Counts to 6, and crashes at each odd number. */
static void count_on(void *, uint64_t, void *result)
{
    uint64_t *count = result;
    for (; *count < 6; ++*count) {
        if (*count % 2 == 1) {
            fprintf(stderr, "at %d\n", (int)*count);
            abort();
        }
    }
}

static void pass_over(void *context, uint64_t piece, void *result, const char *message)
{
    char *messages = (char *)context + piece * POOL_MESSAGE_LEN;
    const size_t used = strlen(messages);
    snprintf(messages + used, POOL_MESSAGE_LEN - used, "%s; ", message);
    ++*(uint64_t *)result;
}

static void expect_six(void *context, uint64_t piece, const void *result, const char *)
{
    char *messages = (char *)context + piece * POOL_MESSAGE_LEN;
    const size_t used = strlen(messages);
    snprintf(messages + used, POOL_MESSAGE_LEN - used, "%d", (int)*(const uint64_t *)result);
}

TEST(test_pool__a_piece_can_go_on_after_a_crash)
{
    char messages[3][POOL_MESSAGE_LEN] = {""};
    assert_true(pool_run(&(struct pool_work){.context = messages,
                                             .n = 3,
                                             .jobs = 2,
                                             .limit_s = 10,
                                             .result_size = sizeof(uint64_t),
                                             .run = count_on,
                                             .crashed = pass_over,
                                             .done = expect_six}));

    for (size_t i = 0; i < 3; i++) {
        assert_string_equal(messages[i], "at 1; at 3; at 5; 6");
    }
}

/* The piece is killed in its first tries, each time after it has changed its result. */
struct victim {
    int tries[2]; /* a pipe with one byte for each kill */
    uint32_t results, result;
};

static void die_or_count(void *context, uint64_t, void *result)
{
    const struct victim *v = context;
    char byte = 0;
    ++*(uint32_t *)result;
    if (read(v->tries[0], &byte, 1) == 1) {
        (void)raise(SIGKILL);
    }
}

static void take_count(void *context, uint64_t, const void *result, const char *)
{
    struct victim *v = context;
    assert_non_null(result);
    v->results++;
    v->result = *(const uint32_t *)result;
}

static bool run_victim(struct victim *v, size_t kills, bool repeats)
{
    assert_int_equal(pipe(v->tries), 0);
    assert_int_equal(write(v->tries[1], "xxxxxxxx", kills), kills);
    close(v->tries[1]);

    const bool whole = pool_run(&(struct pool_work){.context = v,
                                                    .n = 1,
                                                    .jobs = 1,
                                                    .limit_s = 60,
                                                    .result_size = sizeof(uint32_t),
                                                    .run = die_or_count,
                                                    .done = take_count,
                                                    .repeats = repeats});
    close(v->tries[0]);
    return whole;
}

TEST(test_pool__a_piece_that_is_killed_from_outside_begins_anew)
{
    struct victim v = {0};
    assert_true(run_victim(&v, 2, true));
    assert_int_equal(v.results, 1);
    assert_int_equal(v.result, 1);
}

TEST(test_pool__a_piece_that_is_killed_too_often_or_cannot_be_repeated_ends_the_work_unjudged)
{
    struct victim v = {0};
    assert_false(run_victim(&v, 8, true));
    assert_int_equal(pool_error(), OUTCOME_TIMEOUT);
    assert_false(run_victim(&v, 1, false));
    assert_int_equal(v.results, 0);
}
