#include "cluster/chaos/shrink/run_shrink.h"

#include "cluster/chaos/runner/scenario_virtual.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/shrink/fault_subset.h"
#include "cluster/chaos/shrink/halving.h"
#include "cluster/chaos/shrink/same_failure.h"
#include "cluster/chaos/shrink/sim_tries.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/terminal/tick.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#define TRY_FOLDER    "least.try"
#define GUESSES       4 /* of the last 1, 2, 4 and 8 faults */
#define STARTS_MAX    (GUESSES + 2)
#define CUTS_AT_ONCE  32
#define CONFIRMATIONS 3 /* further tries of the result on real processes */
#define PROGRESS_US   5000000
#define NONE          UINT32_MAX

/* Halve with so many tries for each cut, if more than so many faults are left. */
struct pass {
    uint32_t tries, above;
};

/* A real try takes a minute, and a simulated one a second. */
struct effort {
    uint32_t start_tries;
    struct pass passes[4]; /* ends with one without tries */
};
static const struct effort simulated_effort = {8, {{1, 0}, {4, 1}, {12, 3}}};
static const struct effort real_effort = {3, {{1, 0}, {2, 3}}};

struct shrink {
    const struct run_shrink_options *options;
    const struct red_run *run;
    struct run_shrink_result *result;
    const char *backend;
    struct fault_subset least; /* that has failed so far, with `result->seed` */
    struct sim_tries sim;

    /* The nth try plays the candidate n % candidates_n, so each has one before any has two. */
    struct fault_subset candidates[CUTS_AT_ONCE];
    uint32_t candidates_n;

    /* For the time that is left. */
    int64_t began_us, told_us;
    uint32_t tries_left, confirmations;
};
static_assert(STARTS_MAX <= CUTS_AT_ONCE, "the starts are candidates");

static bool is_real(const struct shrink *s)
{
    return !scenario_virtual_is(s->backend);
}

static const struct effort *effort_of(const struct shrink *s)
{
    return is_real(s) ? &real_effort : &simulated_effort;
}

static const char *path_of(const struct shrink *s, const char *name, char ret[PATH_MAX])
{
    snprintf(ret, PATH_MAX, "%s/%s", s->run->folder, name);
    return ret;
}

/* -- Progress. -- */

static uint32_t tries_so_far(const struct shrink *s)
{
    return is_real(s) ? s->result->real_tries : (uint32_t)s->sim.played;
}

/* "; about 4 min left", by the mean time of the tries so far. */
static const char *time_left(const struct shrink *s, char ret[NAME_LEN])
{
    const int64_t tries = max(s->tries_left, 1u) + s->confirmations;
    const long long seconds =
        tries * (tick_now_us() - s->began_us) / max(tries_so_far(s), 1u) / 1000000 + 1;

    if (tries_so_far(s) == 0) {
        ret[0] = '\0';
    } else if (seconds < 90) {
        snprintf(ret, NAME_LEN, "; about %d s left", (int)seconds);
    } else {
        snprintf(ret, NAME_LEN, "; about %d min left", (int)((seconds + 30) / 60));
    }
    return ret;
}

static void tell_now_and_then(void *context)
{
    struct shrink *s = context;
    char left[NAME_LEN];
    if (!s->options->quiet && tick_now_us() - s->told_us >= PROGRESS_US) {
        s->told_us = tick_now_us();
        outcome_progress("%u tries so far%s", tries_so_far(s), time_left(s, left));
    }
    s->tries_left -= min(s->tries_left, s->sim.jobs);
}

/* -- Tries. -- */

/* The simulation takes the next seeds. Real processes differ by themselves. */
static uint64_t seed_of(const struct shrink *s, uint32_t nth)
{
    const uint64_t seed = s->result->seed + (is_real(s) ? 0 : nth / s->candidates_n);
    return seed <= SCENARIO_SEED_MAX ? seed : seed - SCENARIO_SEED_MAX;
}

/* A try plays the very text that would be saved. NULL if that is no scenario to try. */
static struct scenario *scenario_of(const struct shrink *s, const struct fault_subset *subset,
                                    uint64_t seed)
{
    /* Without any fault, a step that waits for a failover times out too, which proves nothing. */
    const char *id = s->run->failure.id;
    const bool needs_fault = strcmp(id, CHECK_STEP) == 0 || strcmp(id, CHECK_AT_MOST) == 0;
    if (subset->n == 0 && needs_fault && s->run->faults_n > 0) {
        return NULL;
    }

    struct scenario *scenario = NULL;
    char *text = fault_subset_text(subset, seed);
    err_ignore(scenario_file_parse(RUN_SHRINK_FILE, text, NULL, &scenario),
               "then there is no scenario");
    free(text);
    return scenario;
}

static int simulate(const struct scenario *scenario, uint64_t seed, const char *folder_or_null,
                    struct sim_outcome *ret)
{
    const struct scenario_sim_options o = {.scenario = scenario,
                                           .trigger = &scenario->triggers[0],
                                           .seed = seed,
                                           .folder = folder_or_null,
                                           .audit = scenario_virtual_audit(scenario),
                                           .quiet = true};
    return scenario_sim_run(&o, ret, NULL);
}

static void play_simulated(void *context, uint32_t nth, struct sim_outcome *ret)
{
    const struct shrink *s = context;
    struct scenario *scenario =
        scenario_of(s, &s->candidates[nth % s->candidates_n], seed_of(s, nth));
    if (scenario != NULL && simulate(scenario, seed_of(s, nth), NULL, ret) != OUTCOME_DONE) {
        ret->results_n = 0;
    }
    scenario_file_free(&scenario);
}

static bool has_failure(const struct shrink *s, const json_t *verdict)
{
    const json_t *checks = json_object_get(verdict, "checks");
    for (size_t i = 0; judge_outcome(verdict) == OUTCOME_NO && i < json_array_size(checks); i++) {
        const json_t *check = json_array_get(checks, i);
        struct check_result r = {.verdict = VERDICT_FAIL};
        snprintf(r.id, sizeof r.id, "%s", json_text_at(check, "id"));
        json_text_bytes(json_object_get(check, "title"), r.title, sizeof r.title);
        json_text_bytes(json_object_get(check, "observed"), r.observed, sizeof r.observed);

        if (judge_outcome(check) == OUTCOME_NO &&
            same_failure_find(&s->run->failure, &r, 1) != NULL) {
            return true;
        }
    }
    return false;
}

/* Run a scenario in a cluster of its own. The run is kept as RUN_SHRINK_RUN if it fails. */
static int run_real(struct shrink *s, const struct scenario *scenario, bool *ret_fails)
{
    char folder[PATH_MAX], kept[PATH_MAX];
    const struct scenario_run_options o = {.scenario = scenario,
                                           .trigger = &scenario->triggers[0],
                                           .backend = s->backend,
                                           .seed = s->result->seed,
                                           .seed_set = true,
                                           .folder = path_of(s, TRY_FOLDER, folder),
                                           .companions = s->options->companions,
                                           .quiet = true};
    json_t *verdict = NULL;
    workdir_remove(folder);

    int code = scenario_run(s->options->workdir, &o, &verdict);
    *ret_fails = has_failure(s, verdict);
    if (verdict != NULL && code == judge_outcome(verdict)) {
        code = OUTCOME_DONE;
    }
    json_decref(verdict);

    if (code == OUTCOME_DONE && *ret_fails) {
        workdir_remove(path_of(s, RUN_SHRINK_RUN, kept));
        if (rename(folder, kept) != 0) {
            code = outcome_errno(OUTCOME_IO, errno, "cannot make %s", kept);
        }
    }
    workdir_remove(folder);
    return code;
}

static int play_real(struct shrink *s, const struct fault_subset *subset, bool *ret_fails)
{
    char left[NAME_LEN];
    *ret_fails = false;
    if (tick_interrupted()) {
        return OUTCOME_INTERRUPTED;
    }

    struct scenario *scenario = scenario_of(s, subset, s->result->seed);
    if (scenario == NULL) {
        return OUTCOME_DONE;
    }
    if (!s->options->quiet) {
        outcome_progress("try %u, with %u %s%s", s->result->real_tries + 1, subset->n,
                         plural_of(subset->n, "fault", "faults"), time_left(s, left));
    }

    const int code = run_real(s, scenario, ret_fails);
    scenario_file_free(&scenario);
    s->result->real_tries++;
    s->tries_left -= min(s->tries_left, 1u);
    return code;
}

/* `*ret_nth` is the first of `n` tries that fails, or `n`. */
static int find_failing_try(struct shrink *s, uint32_t n, uint32_t *ret_nth)
{
    if (!is_real(s)) {
        return sim_tries_find(&s->sim, n, ret_nth);
    }

    for (*ret_nth = 0; *ret_nth < n; (*ret_nth)++) {
        bool fails = false;
        TRY(play_real(s, &s->candidates[*ret_nth % s->candidates_n], &fails));
        if (fails) {
            break;
        }
    }
    return OUTCOME_DONE;
}

static int save_least(const struct shrink *s)
{
    char path[PATH_MAX];
    struct out_file file;
    char *text = fault_subset_text(&s->least, s->result->seed);
    fputs(text, out_file_begin(&file));
    free(text);
    return out_file_end(&file, path_of(s, RUN_SHRINK_FILE, path));
}

/* Give each candidate so many tries. The first that fails becomes the least, and is saved.
 * `*ret_nth` is that candidate, or NONE. */
static int take_failing(struct shrink *s, uint32_t tries, uint32_t *ret_nth)
{
    uint32_t nth = 0;
    *ret_nth = NONE;
    TRY(find_failing_try(s, tries * s->candidates_n, &nth));
    if (nth == tries * s->candidates_n) {
        return OUTCOME_DONE;
    }

    *ret_nth = nth % s->candidates_n;
    const uint32_t n = s->candidates[*ret_nth].n;
    if (!s->options->quiet && (s->result->backend == NULL || n < s->least.n)) {
        outcome_progress("%s fails with %u %s", s->run->failure.id, n,
                         plural_of(n, "fault", "faults"));
    }

    s->least = s->candidates[*ret_nth];
    s->result->seed = seed_of(s, nth);
    TRY(save_least(s));
    s->result->backend = s->backend;
    s->result->faults_n = n;
    return OUTCOME_DONE;
}

/* -- Seeing the failure again. -- */

/* The largest guess also has the faults just after the failure, because a check may date that
 * before its cause: a lost record has the time of its call, and the power failed later. */
static int64_t guess_until_us(const struct red_run *r, uint32_t nth)
{
    const bool looks_on = nth == GUESSES - 1 && r->failed_us != INT64_MAX;
    return looks_on ? r->failed_us + r->recovery_us : r->failed_us;
}

static void add_guesses(struct shrink *s)
{
    const struct scenario *listed = s->run->listed;
    uint32_t before = 0;
    for (uint32_t i = 0; listed != NULL && i < GUESSES; i++) {
        struct fault_subset *guess = &s->candidates[s->candidates_n];
        fault_subset_init_before(guess, listed, guess_until_us(s->run, i), 1u << i);
        guess->pause_us = s->run->recovery_us;

        s->candidates_n += guess->n > before && guess->n < listed->faults_count;
        before = guess->n;
    }
}

static void add_whole(struct shrink *s, const struct scenario *whole_or_null, bool is_packed)
{
    if (whole_or_null != NULL) {
        struct fault_subset *all = &s->candidates[s->candidates_n++];
        fault_subset_init(all, whole_or_null);
        all->pause_us = is_packed ? s->run->recovery_us : 0;
    }
}

static int find_start(struct shrink *s, bool *ret_found)
{
    const struct red_run *r = s->run;
    const bool repeats = scenario_virtual_is(r->backend) && r->asked != NULL && !r->is_by_hand;
    s->candidates_n = 0;

    /* The pauses of a person may last for hours, and real processes would sit through all. */
    if (r->is_by_hand) {
        add_whole(s, r->asked, true);
    }
    add_guesses(s);
    add_whole(s, repeats ? NULL : r->listed, r->is_by_hand || is_real(s));
    add_whole(s, r->is_by_hand ? NULL : r->asked, false);

    uint32_t nth = NONE;
    s->tries_left = effort_of(s)->start_tries * s->candidates_n;
    TRY(take_failing(s, effort_of(s)->start_tries, &nth));
    *ret_found = nth != NONE;
    return OUTCOME_DONE;
}

/* -- Leaving out faults. -- */

static int halve(struct shrink *s, uint32_t tries)
{
    for (struct halving h = halving_of(s->least.n); halving_offers(&h) > 0;) {
        s->candidates_n = min(halving_offers(&h), (uint32_t)CUTS_AT_ONCE);
        for (uint32_t i = 0; i < s->candidates_n; i++) {
            struct fault_subset *c = &s->candidates[i];
            *c = s->least;
            halving_remove(halving_cut(&h, i), c->kept, sizeof c->kept[0], &c->n);
        }

        uint32_t nth = NONE;
        s->tries_left = tries * halving_tries_left(&h);
        TRY(take_failing(s, tries, &nth));
        if (nth == NONE) {
            halving_refuse(&h, s->candidates_n);
        } else {
            (void)halving_accept(&h, nth);
        }
    }
    return OUTCOME_DONE;
}

static int shorten_pauses(struct shrink *s, uint32_t tries)
{
    if (!fault_subset_has_longer_pause(&s->least, s->run->recovery_us)) {
        return OUTCOME_DONE;
    }

    uint32_t nth = NONE;
    s->candidates[0] = s->least;
    s->candidates[0].pause_us = s->run->recovery_us;
    s->candidates_n = 1;
    s->tries_left = tries;
    return take_failing(s, tries, &nth);
}

static int reduce(struct shrink *s)
{
    uint32_t shortened_n = NONE; /* the faults whose pauses were tried last */
    for (const struct pass *p = effort_of(s)->passes; p->tries > 0; p++) {
        if (s->least.n > p->above) {
            TRY(halve(s, p->tries));
        }
        if (s->least.n != shortened_n) {
            shortened_n = s->least.n;
            TRY(shorten_pauses(s, is_real(s) ? 1 : effort_of(s)->start_tries));
        }
    }
    return OUTCOME_DONE;
}

/* -- The result. -- */

/* The try that found the result counts too. */
static int count_failures(struct shrink *s)
{
    s->result->tries = s->result->failed = 1;
    s->confirmations = 0;
    s->tries_left = CONFIRMATIONS;

    for (uint32_t i = 0; i < CONFIRMATIONS; i++) {
        bool fails = false;
        TRY(play_real(s, &s->least, &fails));
        s->result->tries++;
        s->result->failed += fails;
    }
    return OUTCOME_DONE;
}

static int keep_simulated(const struct shrink *s)
{
    char folder[PATH_MAX];
    struct sim_outcome *outcome = memory_new(1, sizeof *outcome);
    struct scenario *scenario = scenario_of(s, &s->least, s->result->seed);
    ASSERT(scenario != NULL);

    workdir_remove(path_of(s, RUN_SHRINK_RUN, folder));
    const int code = simulate(scenario, s->result->seed, folder, outcome);
    scenario_file_free(&scenario);
    free(outcome);
    return code;
}

static int shrink_on(struct shrink *s, const char *backend)
{
    bool found = false;
    s->backend = backend;
    s->began_us = s->told_us = tick_now_us();
    s->confirmations = is_real(s) ? CONFIRMATIONS : 0;

    /* `scenario run --seed` takes 32 bits. */
    s->result->seed =
        s->run->seed % (is_real(s) ? UINT32_MAX + UINT64_C(1) : SCENARIO_SEED_MAX + UINT64_C(1));

    if (!s->options->quiet) {
        outcome_progress("looking for %s %s%s", s->run->failure.id,
                         is_real(s) ? "on real processes, with the backend " : "in the simulation",
                         is_real(s) ? backend : "");
    }
    TRY(find_start(s, &found));
    if (!found) {
        return OUTCOME_INCONCLUSIVE;
    }

    TRY(reduce(s));
    return is_real(s) ? count_failures(s) : keep_simulated(s);
}

/* A run on other machines is repeated in namespaces, which can make the same faults. */
static const char *real_backend(const struct red_run *r)
{
    const bool cuts = scenario_needs_netns(r->listed != NULL ? r->listed : r->asked);
    return cuts || strcmp(r->backend, backend_netns.word) == 0 ? backend_netns.word : "local";
}

static int shrink(struct shrink *s)
{
    const struct run_shrink_options *o = s->options;
    if (o->backend != NULL) {
        return shrink_on(s, o->backend);
    }

    /* The simulation cannot run the user's programs. */
    const int code = companions_any(&o->companions) ? OUTCOME_INCONCLUSIVE
                                                    : shrink_on(s, SCENARIO_VIRTUAL_BACKEND);
    const bool was_real = !scenario_virtual_is(s->run->backend);
    if (code == OUTCOME_INCONCLUSIVE && (was_real || companions_any(&o->companions))) {
        return shrink_on(s, real_backend(s->run));
    }
    return code;
}

/* A try that cannot be played counts as one that passes, so say beforehand what all would lack. */
static int check_playable(const struct scenario *whole_or_null)
{
    if (whole_or_null == NULL) {
        return OUTCOME_DONE;
    }

    struct scenario *read = NULL;
    char *text = scenario_file_text(whole_or_null);
    const enum err err = scenario_file_parse("the run's scenario", text, stderr, &read);
    free(text);
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_DATA, NULL, "the faults of this run make no valid scenario");
    }

    const int code =
        scenario_sim_warn(&(struct scenario_sim_options){.scenario = read, .quiet = true});
    scenario_file_free(&read);
    return code;
}

int run_shrink(const struct run_shrink_options *options, struct run_shrink_result *ret)
{
    *ret = (struct run_shrink_result){.backend = NULL};
    TRY(check_playable(options->run->listed));
    TRY(check_playable(options->run->asked));

    struct shrink *s = memory_new(1, sizeof *s);
    s->options = options;
    s->run = options->run;
    s->result = ret;
    s->sim = (struct sim_tries){.context = s,
                                .play = play_simulated,
                                .progress = tell_now_and_then,
                                .jobs = options->jobs,
                                .needs_verdict = true,
                                .failure = options->run->failure};

    tick_catch_interrupts();
    const int code = shrink(s);
    ret->simulated_tries = (uint32_t)s->sim.played;
    free(s);
    return code;
}
