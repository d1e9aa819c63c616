#include "cluster/chaos/search/trial_shrink.h"

#include "cluster/chaos/runner/pool.h"
#include "cluster/sim/sim_pages.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/rand.h"

#include <string.h>

#define WALK_PATIENCE   2500 /* tries that make the trial no shorter, after which the walk ends */
#define POLISH_PATIENCE 400
#define TRIES_MAX       20000
#define LIMIT_S         600
#define TIMER_US        150000 /* the shortest election timeout */
#define TIMERS_COUNTED  3
#define GRAIN_US        100

#define COUNT(a) (sizeof(a) / sizeof(a)[0])

/* It is in memory that outlives the child, which a try may crash. */
struct walk {
    struct trial_shrunk least;
    struct trial next; /* that is being played */
    struct rand_state rand;
    uint32_t length;  /* of the least, as length_of gives it */
    uint32_t in_vain; /* tries since the last gain */
    bool polishes;
};

struct job {
    uint64_t seed;
    bool shrinks;
    struct trial_shrunk *ret;
};

static uint32_t below(struct walk *w, uint64_t n)
{
    return (uint32_t)rand_below(&w->rand, max(n, UINT64_C(1)));
}

static int64_t begin_of_gap(const struct trial *t, uint32_t i)
{
    return i > 0 ? t->steps[i - 1].at_us : TRIAL_FIRST_US - GRAIN_US;
}

/* Move step `first` to another time, and all later ones with it. */
static void shift(struct trial *t, uint32_t first, int64_t to_us)
{
    const int64_t at_us = max(to_us / GRAIN_US * GRAIN_US, begin_of_gap(t, first) + GRAIN_US);
    const int64_t by_us = first < t->steps_n ? at_us - t->steps[first].at_us : 0;
    for (uint32_t i = first; i < t->steps_n; i++) {
        t->steps[i].at_us += by_us;
    }
}

static void remove_steps(struct trial *t, uint32_t first, uint32_t n)
{
    t->steps_n -= n;
    memmove(&t->steps[first], &t->steps[first + n], (t->steps_n - first) * sizeof t->steps[0]);
}

/* -- The changes. -- */

static void leave_out(struct walk *w, struct trial *t)
{
    const uint32_t first = below(w, t->steps_n);
    const uint32_t most = below(w, 2) == 0 ? 1 : 1 + below(w, t->steps_n - first);
    const uint32_t n = min(1 + below(w, most), t->steps_n);
    const int64_t at_us = t->steps[first].at_us;

    remove_steps(t, first, n);
    if (below(w, 3) == 0) {
        shift(t, first, at_us);
    }
}

static void leave_out_kind(struct walk *w, struct trial *t)
{
    const enum scenario_step_kind kind = t->steps[below(w, t->steps_n)].step;
    for (uint32_t i = t->steps_n; i-- > 0;) {
        if (t->steps[i].step == kind) {
            remove_steps(t, i, 1);
        }
    }
}

static void retime(struct walk *w, struct trial *t)
{
    static const int64_t units_us[] = {GRAIN_US, 1000, 5000, 10000};
    const uint32_t i = below(w, t->steps_n);
    const int64_t from_us = begin_of_gap(t, i);
    const int64_t gap_us = t->steps[i].at_us - from_us;
    const int64_t trip_us = 2000 * (int64_t)t->settings.latency_ms;
    const int64_t unit_us = units_us[below(w, COUNT(units_us))];

    const int64_t at_us = from_us + below(w, (uint64_t)(gap_us + gap_us / 2 + trip_us));
    shift(t, i, (at_us + unit_us - 1) / unit_us * unit_us);
}

/* One step moves to a round time, and the others stay where they are. */
static void round_time(struct walk *w, struct trial *t)
{
    const uint32_t i = below(w, t->steps_n);
    const int64_t unit_us = below(w, 2) == 0 ? 1000 : 10000;
    const int64_t at_us = (t->steps[i].at_us / unit_us + below(w, 2)) * unit_us;
    if (at_us > begin_of_gap(t, i) && (i + 1 >= t->steps_n || at_us < t->steps[i + 1].at_us)) {
        t->steps[i].at_us = at_us;
    }
}

static void simplify_step(struct walk *w, struct trial *t)
{
    struct trial_step *step = &t->steps[below(w, t->steps_n)];
    const uint64_t other =
        proc_set_of((struct proc_id){(uint16_t)(1 + below(w, t->settings.servers))});
    if (step->step == SCENARIO_HEAL) {
        step->target = step->from = step->to = 0;
    } else if (step->target != 0 && below(w, 2) == 0) {
        step->target = other;
    } else if (step->step == SCENARIO_BREAK) {
        *step = (struct trial_step){.at_us = step->at_us,
                                    .step = SCENARIO_BREAK,
                                    .how = FAULT_CRASH,
                                    .target = step->target};
    } else if (step->step == SCENARIO_LEAD) {
        step->step = SCENARIO_TIME_OUT;
    } else if (step->by_us != 0) {
        step->by_us = 1000 * (1 + (int64_t)below(w, (uint64_t)step->by_us / 500));
    } else {
        step->one_way = false;
    }
}

/* The servers after the one that goes move up by one. */
static uint64_t without(uint64_t servers, uint64_t gone)
{
    return (servers & (gone - 1)) | (servers >> 1 & ~(gone - 1));
}

static void remove_server(struct walk *w, struct trial *t)
{
    const uint64_t gone =
        proc_set_of((struct proc_id){(uint16_t)(1 + below(w, t->settings.servers))});
    if (t->settings.servers == TRIAL_SERVERS_MIN) {
        return;
    }

    t->settings.servers--;
    t->settings.voters = min(t->settings.voters, t->settings.servers);
    for (uint32_t i = t->steps_n; i-- > 0;) {
        struct trial_step *step = &t->steps[i];
        if (step->target == gone || step->from == gone || step->to == gone) {
            remove_steps(t, i, 1);
            continue;
        }

        step->target = without(step->target, gone);
        step->from = without(step->from, gone);
        step->to = without(step->to, gone);
    }
}

/* The steps keep their places among the messages if their times stretch with the latency. */
static void take_plain_latency(struct trial *t)
{
    const int64_t factor = trial_plain_settings.latency_ms / t->settings.latency_ms;
    t->settings.latency_ms = trial_plain_settings.latency_ms;
    for (struct trial_step *step = t->steps; step < t->steps + t->steps_n; step++) {
        step->at_us = TRIAL_FIRST_US + (step->at_us - TRIAL_FIRST_US) * factor;
        step->by_us *= factor;
    }
}

static void simplify_settings(struct walk *w, struct trial *t)
{
    const struct trial_settings *plain = &trial_plain_settings;
    struct trial_settings *s = &t->settings;
    switch (below(w, 10)) {
    case 0:
        s->voters = s->servers;
        break;
    case 1:
        s->pre_vote = plain->pre_vote;
        break;
    case 2:
        s->fast_failover = plain->fast_failover;
        break;
    case 3:
        s->reads_by_entry = plain->reads_by_entry;
        break;
    case 4:
        s->snapshot_every = s->snapshot_keeps = 0;
        break;
    case 5:
        s->batch = plain->batch;
        break;
    case 6:
        take_plain_latency(t);
        break;
    case 7:
        s->seed = plain->seed;
        break;
    case 8:
        s->jitter_ms = plain->jitter_ms;
        break;
    default:
        remove_server(w, t);
    }
}

/* Returns how many steps the try has, with those that are still to be drawn. */
static uint32_t change(struct walk *w, struct trial *t)
{
    static void (*const changes[])(struct walk *, struct trial *) = {
        leave_out, leave_out, leave_out,  leave_out,     leave_out_kind,
        retime,    retime,    round_time, simplify_step, simplify_settings};

    /* Another ending after the same beginning may be a shorter way to the bug. */
    if (!w->polishes && below(w, 4) == 0) {
        const uint32_t steps_n = min(t->steps_n + below(w, 2), (uint32_t)TRIAL_STEPS_MAX);
        t->steps_n = below(w, 2) == 0 ? 0 : below(w, t->steps_n);
        return steps_n;
    }

    for (uint32_t n = 1 + below(w, 2); n > 0; n--) {
        changes[below(w, COUNT(changes))](w, t);
    }
    return t->steps_n;
}

/* -- The walk. -- */

/* What a reader has to take in, apart from the number of steps; lower is better. */
static int64_t clutter_of(const struct trial *t)
{
    const struct trial_settings *s = &t->settings;
    const struct trial_settings *plain = &trial_plain_settings;
    const int64_t settings = 2 * (s->servers - plain->servers) + (s->voters != s->servers) +
                             s->pre_vote + s->fast_failover + s->reads_by_entry +
                             (s->snapshot_every != 0) + (s->jitter_ms != 0) +
                             (s->batch != plain->batch) + (s->latency_ms != plain->latency_ms) +
                             (s->seed != plain->seed);

    int64_t details = 0;
    for (const struct trial_step *step = t->steps; step < t->steps + t->steps_n; step++) {
        details += (step->at_us % 1000 != 0) + (step->at_us % 10000 != 0) + step->one_way +
                   step->wipe + (step->step == SCENARIO_BREAK && step->how != FAULT_CRASH) +
                   (step->step == SCENARIO_HEAL && (step->target | step->from) != 0);
    }

    /* A setting weighs as much as ten details, and a detail as much as 20 ms of the run. */
    return (10 * settings + details) * 20000 + begin_of_gap(t, t->steps_n);
}

/* Elections by a timer are steps too for a reader, who does not find them in the file. */
static uint32_t length_of(const struct trial *t, const struct trial_result *result)
{
    return t->steps_n + (uint32_t)min(result->counts.virtual_us / TIMER_US, TIMERS_COUNTED);
}

static void consider(struct walk *w, const struct trial_result *result)
{
    const struct trial_failure *failure = &result->failure;
    struct trial_shrunk *least = &w->least;
    const bool is_first = least->played++ == 0;
    if (is_first) {
        least->drawn = w->next.steps_n;
    }

    w->in_vain++;
    if (!is_first && !trial_play_fails_alike(&least->failure, failure)) {
        return;
    }

    const uint32_t length = length_of(&w->next, result);
    if (!is_first && length > w->length) {
        return;
    }

    const bool is_shorter = length < w->length;
    const bool is_plainer = clutter_of(&w->next) < clutter_of(&least->trial);
    if (is_first || is_shorter || (w->polishes && is_plainer)) {
        w->in_vain = 0;
    } else if (w->polishes || (!is_plainer && below(w, 2) == 0)) {
        return;
    }

    w->length = length;
    least->trial = w->next;
    least->failure = *failure;
}

static bool goes_on(struct walk *w, const struct job *job)
{
    const bool walk_is_over = w->in_vain >= WALK_PATIENCE || w->least.played >= TRIES_MAX;
    if (!w->polishes && walk_is_over) {
        w->polishes = true;
        w->in_vain = 0;
    }

    return job->shrinks && w->least.failure.check[0] != '\0' &&
           !(w->polishes && w->in_vain >= POLISH_PATIENCE);
}

/* This runs in the child, and again from where it was after each crash. */
static void run_walk(void *context, uint64_t, void *state)
{
    const struct job *job = context;
    struct walk *w = state;
    struct trial_result result;
    sim_pages_recycle();

    if (w->least.played == 0) {
        w->rand.v = job->seed;
        trial_play_seed(job->seed, &w->next, &result);
        consider(w, &result);
    }

    while (goes_on(w, job)) {
        w->next = w->least.trial;
        const uint32_t steps_n = change(w, &w->next);
        trial_play(&w->next, rand_next(&w->rand), steps_n, &result);
        consider(w, &result);
    }
}

static void on_crash(void *, uint64_t, void *state, const char *message)
{
    const struct trial_result crash = {.failure = trial_play_crash(message)};
    consider(state, &crash);
}

static void on_done(void *context, uint64_t, const void *state, const char *)
{
    const struct job *job = context;
    const struct walk *w = state;
    *job->ret = w->least;
}

static bool interrupted(void *)
{
    return tick_interrupted();
}

bool trial_shrink(uint64_t seed, bool shrinks, struct trial_shrunk *ret)
{
    struct job job = {seed, shrinks, ret};
    return pool_run(&(struct pool_work){.context = &job,
                                        .n = 1,
                                        .jobs = 1,
                                        .limit_s = LIMIT_S,
                                        .result_size = sizeof(struct walk),
                                        .run = run_walk,
                                        .crashed = on_crash,
                                        .done = on_done,
                                        .stop = interrupted});
}
