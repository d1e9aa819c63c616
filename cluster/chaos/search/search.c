#include "cluster/chaos/search/search.h"

#include "cluster/chaos/runner/pool.h"
#include "cluster/sim/sim_pages.h"
#include "cluster/terminal/tick.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/rand.h"

#include <sys/resource.h>

/* One child plays so many trials, because its first one touches all pages anew and takes ten times
 * as long as the others. */
#define BATCH_MAX 250
#define LIMIT_S   600
#define ROUND     300  /* trials between two decisions whether to go on */
#define PATIENCE  1500 /* trials, after which one find is enough */

/* It is in memory that outlives the child, which a trial may crash. */
struct batch {
    uint32_t played;
    struct search_finds finds;
    uint64_t memory_kib;
    struct search_trial trials[BATCH_MAX];
};

static uint64_t batch_size(const struct search *s)
{
    return min((s->n - 1) / s->jobs + 1, (uint64_t)BATCH_MAX);
}

static uint64_t seed_of(const struct search *s, uint64_t piece, uint32_t nth)
{
    const uint64_t index = piece * batch_size(s) + nth;
    return s->seeds != NULL ? s->seeds[index] : s->first + index;
}

static void add_counts(struct trial_counts *sum, const struct trial_counts *more)
{
    sum->digest += more->digest; /* a sum, so that the order of the batches does not matter */
    sum->events += more->events;
    sum->elections += more->elections;
    sum->snapshots += more->snapshots;
    sum->truncations += more->truncations;
    sum->changes += more->changes;
    sum->virtual_us += more->virtual_us;
    for (size_t k = 0; k < FAULT_COUNT; k++) {
        sum->fired[k] += more->fired[k];
    }
}

static bool is_shorter(struct search_find a, struct search_find b)
{
    return a.steps_n != b.steps_n ? a.steps_n < b.steps_n : a.seed < b.seed;
}

static void keep_if_short(struct search_finds *finds, struct search_find find)
{
    for (uint32_t i = 0; i < finds->n; i++) {
        if (is_shorter(find, finds->shortest[i])) {
            const struct search_find longer = finds->shortest[i];
            finds->shortest[i] = find;
            find = longer;
        }
    }
    if (finds->n < SEARCH_FINDS_MAX) {
        finds->shortest[finds->n++] = find;
    }
}

/* This runs in the child, and again from where it was after each crash. */
static void run_batch(void *context, uint64_t piece, void *state)
{
    static struct trial trial;
    const struct search *s = context;
    struct batch *b = state;
    const uint64_t skipped = piece * batch_size(s);
    sim_pages_recycle();

    while (b->played < min(batch_size(s), s->n - skipped)) {
        struct trial_result result;
        const uint64_t seed = seed_of(s, piece, b->played);
        if (s->quest != NULL) {
            trial_play_quest_seed(s->quest, seed, &trial, &result);
        } else {
            trial_play_seed(seed, &trial, &result);
        }

        if (result.find.is_met) {
            b->finds.met++;
            keep_if_short(&b->finds, (struct search_find){seed, trial.steps_n});
            result.failure.check[0] = '\0';
        }
        b->trials[b->played++] =
            (struct search_trial){.counts = result.counts, .failure = result.failure};
    }

    struct rusage used;
    b->memory_kib = getrusage(RUSAGE_SELF, &used) == 0 ? (uint64_t)used.ru_maxrss : 0;
}

static void on_crash(void *, uint64_t, void *state, const char *message)
{
    struct batch *b = state;
    b->trials[b->played++] = (struct search_trial){.failure = trial_play_crash(message)};
}

void search_add(struct search *s, uint64_t seed, const struct search_trial *trial)
{
    s->done++;
    s->memory_kib = max(s->memory_kib, trial->memory_kib);
    add_counts(&s->counts, &trial->counts);

    if (trial->failure.check[0] != '\0') {
        s->failures =
            memory_grow(s->failures, s->failures_n, &s->failures_cap, sizeof *s->failures);
        s->failures[s->failures_n++] = (struct search_failure){seed, trial->failure};
    }
}

static void on_done(void *context, uint64_t piece, const void *state, const char *)
{
    struct search *s = context;
    const struct batch *b = state;
    const size_t failed_before = s->failures_n;

    s->finds.met += b->finds.met;
    for (uint32_t i = 0; i < b->finds.n; i++) {
        keep_if_short(&s->finds, b->finds.shortest[i]);
    }

    for (uint32_t i = 0; i < b->played; i++) {
        struct search_trial trial = b->trials[i];
        trial.memory_kib = b->memory_kib;
        search_add(s, seed_of(s, piece, i), &trial);
        if (s->each != NULL) {
            s->each(s, seed_of(s, piece, i), &trial);
        }
    }

    if (s->progress != NULL) {
        s->progress(s, s->failures_n - failed_before);
    }
}

static bool interrupted(void *)
{
    return tick_interrupted();
}

static int by_seed(const void *a, const void *b)
{
    const struct search_failure *x = a;
    const struct search_failure *y = b;
    return compare(x->seed, y->seed);
}

bool search_run(struct search *s)
{
    const bool whole =
        pool_run(&(struct pool_work){.context = s,
                                     .n = s->n > 0 ? (s->n - 1) / batch_size(s) + 1 : 0,
                                     .jobs = s->jobs,
                                     .limit_s = LIMIT_S,
                                     .result_size = sizeof(struct batch),
                                     .run = run_batch,
                                     .crashed = on_crash,
                                     .done = on_done,
                                     .repeats = true,
                                     .until_us = s->until_us,
                                     .stop = interrupted});
    if (s->failures_n > 0) {
        qsort(s->failures, s->failures_n, sizeof *s->failures, by_seed);
    }
    return whole;
}

bool search_until_found(struct search *s)
{
    const uint64_t first = s->first;
    const uint64_t n = s->n;
    bool whole = true;

    while (whole && s->done < n && s->finds.n < (s->done < PATIENCE ? SEARCH_FINDS_MAX : 1)) {
        s->first = first + s->done;
        s->n = min(n - s->done, (uint64_t)ROUND);
        whole = search_run(s);
    }

    s->first = first;
    s->n = n;
    return whole;
}
