#include "cluster/chaos/search/trial_shrink.h"

#include "cluster/chaos/runner/pool.h"
#include "cluster/chaos/search/trial_aim.h"
#include "cluster/chaos/shrink/halving.h"
#include "cluster/sim/sim_pages.h"
#include "cluster/terminal/tick.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/rand.h"

#include <string.h>

#define WALKS            8   /* in a round */
#define DESCENT_PATIENCE 200 /* tries that make the trial no shorter, after which a walk ends */
#define ROUND_PATIENCE   100
#define POLISH_PATIENCE  400
#define ROUNDS_IN_VAIN   3 /* after which the rounds end; with a quest, one does */
#define TRIES_MAX        20000
#define WIPE_STEPS       3 /* it makes a server read and abstain, which no step shows */
#define LIMIT_S          600
#define TIMER_US         150000 /* the shortest election timeout */
#define TIMERS_COUNTED   3
#define GRAIN_US         100

#define COUNT(a) (sizeof(a) / sizeof(a)[0])

/* It is in memory that outlives the child, which a try may crash. */
struct walk {
    struct trial_shrunk least; /* `played` counts the tries of this walk alone */
    struct trial next;         /* that is being played */
    struct rand_state rand;
    uint32_t length;  /* of the least, as length_of gives it */
    uint32_t in_vain; /* tries since the last gain */
    bool has_begun, has_least, polishes;
    struct halving halving; /* of the steps of the least, before the polish */
    bool is_cut;            /* `next` is the least without the first cut of `halving` */
};

struct job {
    const struct trial_quest *quest; /* NULL: a try must fail as the seed does */
    uint32_t jobs;
    uint32_t patience;
    uint32_t played; /* by the walks that have ended */
    struct walk starts[WALKS], ends[WALKS];
};
static_assert(SEARCH_FINDS_MAX <= WALKS, "each find has a walk");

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
    halving_remove((struct halving_cut){first, n}, t->steps, sizeof t->steps[0], &t->steps_n);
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

/* A step begins the last election that a timer began, then or earlier. Later steps follow it as
 * they followed the timer. */
static void replace_timer(struct walk *w, struct trial *t)
{
    const struct trial_watch_timers *timer = &w->least.find.timers;
    const int64_t at_us = (timer->at_us - 1) / GRAIN_US * GRAIN_US;
    uint32_t i = 0;
    while (i < t->steps_n && t->steps[i].at_us < at_us) {
        i++;
    }

    memmove(&t->steps[i + 1], &t->steps[i], (t->steps_n++ - i) * sizeof t->steps[0]);
    t->steps[i] = (struct trial_step){
        .at_us = at_us, .step = SCENARIO_TIME_OUT, .target = proc_set_of(timer->server)};
    shift(t, i, begin_of_gap(t, i) + below(w, (uint64_t)(at_us - begin_of_gap(t, i))));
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

static void renumber_values(struct trial *t)
{
    uint32_t value = TRIAL_FIRST_VALUE;
    for (struct trial_step *step = t->steps; step < t->steps + t->steps_n; step++) {
        if (step->value != 0) {
            step->value = value++;
        }
    }
}

static void simplify_settings(struct walk *w, struct trial *t)
{
    const struct trial_settings *plain = &trial_plain_settings;
    struct trial_settings *s = &t->settings;
    switch (below(w, 12)) {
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
    case 10:
        s->drift_percent = plain->drift_percent;
        break;
    case 9:
        renumber_values(t);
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

    if (w->least.find.timers.n > 0 && t->steps_n < TRIAL_STEPS_MAX && below(w, 8) == 0) {
        replace_timer(w, t);
        return t->steps_n;
    }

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
                             (s->seed != plain->seed) + (s->drift_percent != plain->drift_percent);

    int64_t details = 0;
    uint32_t value = TRIAL_FIRST_VALUE;
    for (const struct trial_step *step = t->steps; step < t->steps + t->steps_n; step++) {
        details += (step->at_us % 1000 != 0) + (step->at_us % 10000 != 0) + step->one_way +
                   step->wipe + (step->step == SCENARIO_BREAK && step->how != FAULT_CRASH) +
                   (step->step == SCENARIO_HEAL && (step->target | step->from) != 0);
        if (step->value != 0) {
            details += step->value != value++;
        }
    }

    /* A setting weighs as much as ten details, and a detail as much as 20 ms of the run. */
    return (10 * settings + details) * 20000 + begin_of_gap(t, t->steps_n);
}

/* Elections by a timer are steps too for a reader, who does not find them in the file. A
 * quest knows them exactly, and they weigh a little more than the `time_out` that could replace
 * them. In half steps. */
static uint32_t length_of(const struct trial *t, const struct trial_result *result)
{
    const int64_t timers =
        result->find.is_met ? result->find.timers.n : result->counts.virtual_us / TIMER_US;
    uint32_t length = (uint32_t)min(timers, TIMERS_COUNTED) * (result->find.is_met ? 3 : 2);
    for (const struct trial_step *step = t->steps; step < t->steps + t->steps_n; step++) {
        length += step->wipe ? 2u * WIPE_STEPS : 2u;
    }
    return length;
}

static bool still_shows(const struct job *job, const struct walk *w,
                        const struct trial_result *result)
{
    return job->quest != NULL ? result->find.is_met
                              : trial_play_fails_alike(&w->least.failure, &result->failure);
}

static void consider(const struct job *job, struct walk *w, const struct trial_result *result)
{
    struct trial_shrunk *least = &w->least;
    const bool is_first = !w->has_least;
    if (is_first) {
        least->drawn = w->next.steps_n;
    }

    least->played++;
    w->in_vain++;
    if (!is_first && !still_shows(job, w, result)) {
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

    w->has_least = true;
    w->length = length;
    least->trial = w->next;
    least->failure = result->failure;
    least->find = result->find;
}

static bool has_something(const struct walk *w)
{
    return w->least.failure.check[0] != '\0' || w->least.find.is_met;
}

static void play_seed(const struct job *job, struct walk *w, struct trial_result *ret)
{
    if (job->quest != NULL) {
        trial_play_quest_seed(job->quest, w->least.seed, &w->next, ret);
    } else {
        trial_play_seed(w->least.seed, &w->next, ret);
    }
}

/* Play `next`, and let `chance` draw further steps until there are `steps_n`. */
static void play_next(const struct job *job, struct walk *w, uint64_t chance, uint32_t steps_n,
                      struct trial_result *ret)
{
    if (job->quest != NULL) {
        trial_play_quest(job->quest, &w->next, trial_aim_sibling(w->least.seed, chance), steps_n,
                         ret);
    } else {
        trial_play(&w->next, chance, steps_n, ret);
    }
}

static void play_change(const struct job *job, struct walk *w, struct trial_result *ret)
{
    w->next = w->least.trial;
    const uint32_t steps_n = change(w, &w->next);
    play_next(job, w, rand_next(&w->rand), steps_n, ret);
}

static void play_cut(const struct job *job, struct walk *w, struct trial_result *ret)
{
    const struct halving_cut cut = halving_cut(&w->halving, 0);
    w->next = w->least.trial;
    w->is_cut = true;
    remove_steps(&w->next, cut.first, cut.n);
    play_next(job, w, 0, w->next.steps_n, ret);
}

/* A trial ends at its failure, so a cut may take later steps with it. The halving then begins
 * again. */
static void take_result(const struct job *job, struct walk *w, const struct trial_result *result)
{
    const uint32_t steps_n = w->least.trial.steps_n;
    consider(job, w, result);
    if (!w->is_cut) {
        return;
    }

    w->is_cut = false;
    w->in_vain = 0;
    if (w->least.trial.steps_n < steps_n) {
        w->halving = halving_of(w->least.trial.steps_n);
    } else {
        halving_refuse(&w->halving, 1);
    }
}

/* This runs in the child, and again from where it was after each crash. */
static void run_walk(void *context, uint64_t piece, void *state)
{
    const struct job *job = context;
    struct walk *w = state;
    struct trial_result result;
    sim_pages_recycle();

    if (!w->has_begun) {
        *w = job->starts[piece];
        w->has_begun = true;
    }
    if (!w->has_least) {
        play_seed(job, w, &result);
        consider(job, w, &result);
    }

    while (has_something(w) && halving_offers(&w->halving) > 0) {
        play_cut(job, w, &result);
        take_result(job, w, &result);
    }
    while (has_something(w) && w->in_vain < job->patience && w->least.played < TRIES_MAX) {
        play_change(job, w, &result);
        consider(job, w, &result);
    }
}

static void on_crash(void *context, uint64_t, void *state, const char *message)
{
    const struct trial_result crash = {.failure = trial_play_crash(message)};
    take_result(context, state, &crash);
}

static void on_done(void *context, uint64_t piece, const void *state, const char *)
{
    struct job *job = context;
    const struct walk *w = state;
    job->ends[piece] = *w;
    job->played += w->least.played;
}

static bool interrupted(void *)
{
    return tick_interrupted();
}

/* -- The rounds. -- */

static bool is_better(const struct walk *a, const struct walk *b)
{
    if (a->length != b->length) {
        return a->length < b->length;
    }
    return clutter_of(&a->least.trial) < clutter_of(&b->least.trial);
}

/* Walk from the first `n` starts. Then all starts are the best end, each with chance of its own. */
static bool walk_all(struct job *job, uint32_t n, uint32_t patience)
{
    job->patience = patience;
    if (!pool_run(&(struct pool_work){.context = job,
                                      .n = n,
                                      .jobs = min(job->jobs, n),
                                      .limit_s = LIMIT_S,
                                      .result_size = sizeof(struct walk),
                                      .run = run_walk,
                                      .crashed = on_crash,
                                      .done = on_done,
                                      .stop = interrupted})) {
        return false;
    }

    struct walk *best = &job->ends[0];
    for (struct walk *w = job->ends; w < job->ends + n; w++) {
        if (is_better(w, best)) {
            best = w;
        }
    }

    for (struct walk *w = job->starts; w < job->starts + WALKS; w++) {
        *w = *best;
        w->rand.v = rand_next(&best->rand);
        w->least.played = w->in_vain = 0;
    }
    return true;
}

static bool shrink_starts(struct job *job, uint32_t n)
{
    struct walk *best = &job->starts[0];
    bool whole = walk_all(job, n, DESCENT_PATIENCE);

    const uint32_t in_vain_max = job->quest != NULL ? 1 : ROUNDS_IN_VAIN;
    for (uint32_t in_vain = 0; whole && has_something(best) && in_vain < in_vain_max;) {
        const uint32_t length = best->length;
        whole = walk_all(job, WALKS, ROUND_PATIENCE);
        in_vain = best->length < length ? 0 : in_vain + 1;
    }

    best->polishes = true;
    best->halving = halving_of(best->least.trial.steps_n);
    return whole && walk_all(job, 1, POLISH_PATIENCE);
}

static struct walk start_of(uint64_t seed)
{
    return (struct walk){.least.seed = seed, .rand = {seed}, .halving = halving_of(0)};
}

static void end_job(struct job *job, struct trial_shrunk *ret)
{
    *ret = job->starts[0].least;
    ret->played = job->played;
    free(job);
}

bool trial_shrink(uint64_t seed, bool shrinks, uint32_t jobs, struct trial_shrunk *ret)
{
    struct job *job = memory_new(1, sizeof *job);
    job->jobs = jobs;
    job->starts[0] = start_of(seed);

    const bool whole = shrinks ? shrink_starts(job, 1) : walk_all(job, 1, 0);
    end_job(job, ret);
    return whole;
}

bool trial_shrink_finds(const struct search *s, struct trial_shrunk *ret)
{
    struct job *job = memory_new(1, sizeof *job);
    job->quest = s->quest;
    job->jobs = s->jobs;
    ASSERT(s->finds.n > 0);
    for (uint32_t i = 0; i < s->finds.n; i++) {
        job->starts[i] = start_of(s->finds.shortest[i].seed);
    }

    const bool whole = shrink_starts(job, s->finds.n);
    end_job(job, ret);
    return whole;
}
