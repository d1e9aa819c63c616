#include "cluster/chaos/random/scenario_shrink.h"

#include "cluster/chaos/runner/pool.h"
#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"

#include <inttypes.h>
#include <string.h>

#define NONE UINT32_MAX

/* Of the scenario's whole traffic, in the order in which they are tried. */
static const uint32_t percents[] = {0, 5, 10, 25, 50};

struct shrink {
    struct sim_seed ask;
    uint64_t seed, played;
    uint32_t jobs;
    uint32_t drawn;             /* faults at the start */
    struct sim_seed_case least; /* that fails so far, but with the whole traffic */
    uint32_t traffic;           /* percent of it that `least` needs */
    uint32_t *numbers;          /* of its faults in the original list, from 0 */
    struct check_result judge;  /* that must fail; no id before the first run */

    /* The tries that are being played: the nth has percents[n] of the traffic if `thinning`, else
     * it lacks `piece` faults, from `from + n * piece` on. */
    bool thinning;
    uint32_t from, piece;
    uint32_t failed; /* the lowest try that failed */
};

/* -- Playing tries. -- */

static void leave_out(struct shrink *s, uint32_t from)
{
    struct scenario *least = &s->least.scenario;
    const uint32_t n = min(s->piece, least->faults_count - from);
    least->faults_count -= n;

    const uint32_t later = least->faults_count - from;
    memmove(least->faults + from, least->faults + from + n, later * sizeof least->faults[0]);
    memmove(s->numbers + from, s->numbers + from + n, later * sizeof s->numbers[0]);
}

/* This runs in a child process, so it changes a copy. */
static void run_try(void *context, uint64_t nth, void *ret_result)
{
    struct shrink *s = context;
    if (s->thinning) {
        s->traffic = percents[nth];
    } else {
        leave_out(s, s->from + (uint32_t)nth * s->piece);
    }

    sim_seed_thin(&s->least.scenario, s->traffic);
    sim_seed_play(&s->ask, &s->least.scenario, s->seed, ret_result);
}

static void note_result(struct shrink *s, uint32_t nth, const struct check_result *r)
{
    const bool same = s->judge.id[0] == '\0' || strcmp(r->id, s->judge.id) == 0;
    if (r->verdict == VERDICT_FAIL && same && nth < s->failed) {
        s->judge = *r;
        s->failed = nth;
    }
}

static void try_done(void *context, uint64_t nth, const void *result, const char *words)
{
    struct shrink *s = context;
    const struct sim_outcome *outcome = result;
    s->played++;

    if (outcome == NULL) {
        struct check_result crash = {.id = "crash", .verdict = VERDICT_FAIL};
        snprintf(crash.observed, sizeof crash.observed, "%s", words);
        note_result(s, (uint32_t)nth, &crash);
        return;
    }

    /* The first run chooses the check that must go on failing. */
    const struct check_result *first = check_first_failure(outcome->results, outcome->results_n);
    if (first != NULL) {
        note_result(s, (uint32_t)nth, first);
    }
    for (size_t i = 0; i < outcome->results_n; i++) {
        note_result(s, (uint32_t)nth, &outcome->results[i]);
    }
}

static bool interrupted(void *)
{
    return tick_interrupted();
}

static bool any_fails(struct shrink *s, uint32_t tries)
{
    s->failed = NONE;
    const bool whole = pool_run(&(struct pool_work){.context = s,
                                                    .n = tries,
                                                    .jobs = s->jobs,
                                                    .limit_s = SIM_SEED_LIMIT_S,
                                                    .result_size = sizeof(struct sim_outcome),
                                                    .run = run_try,
                                                    .done = try_done,
                                                    .stop = interrupted});
    return whole && s->failed != NONE;
}

/* -- Shrinking. -- */

/* Try to leave out each piece of the list once. Returns whether the list became shorter. */
static bool sweep(struct shrink *s)
{
    const struct scenario *least = &s->least.scenario;
    const uint32_t before = least->faults_count;

    for (s->from = 0; s->from < least->faults_count && !tick_interrupted();) {
        const uint32_t pieces = (least->faults_count - s->from + s->piece - 1) / s->piece;
        if (any_fails(s, min(pieces, s->jobs))) {
            s->from += s->failed * s->piece;
            leave_out(s, s->from);
        } else {
            s->from += s->jobs * s->piece;
        }
    }

    if (!s->ask.quiet && least->faults_count < before) {
        outcome_progress("%u of %u faults are enough", least->faults_count, s->drawn);
    }
    return least->faults_count < before;
}

/* Leave out halves, then quarters, at last single faults until every one of them is needed. */
static void shrink_faults(struct shrink *s)
{
    s->piece = max((s->least.scenario.faults_count + 1) / 2, 1u);
    while (sweep(s) || s->piece > 1) {
        s->piece = (s->piece + 1) / 2;
    }
}

/* Returns whether less traffic is enough. */
static bool shrink_traffic(struct shrink *s)
{
    uint32_t tries = 0;
    while (tries < sizeof percents / sizeof percents[0] && percents[tries] < s->traffic) {
        tries++;
    }

    s->thinning = true;
    const bool fails = tries > 0 && any_fails(s, tries);
    s->thinning = false;
    if (!fails) {
        return false;
    }

    s->traffic = percents[s->failed];
    if (!s->ask.quiet) {
        outcome_progress("%u %% of the traffic is enough", s->traffic);
    }
    return true;
}

/* -- The result. -- */

/* A seed has no scenario file, so the shrunk case is given as the options --only and --traffic. */
static void select_least(const struct shrink *s, struct sim_seed *ret_again)
{
    ret_again->only = 0;
    for (uint32_t i = 0; i < s->least.scenario.faults_count; i++) {
        ret_again->only |= 1u << s->numbers[i];
    }
    ret_again->traffic = s->traffic;
}

static int save_least(const struct shrink *s, char *ret_path, size_t size)
{
    struct scenario least = s->least.scenario;
    sim_seed_thin(&least, s->traffic);
    snprintf(least.seed, sizeof least.seed, "%" PRIu64, s->seed);

    size_t stem = strlen(least.file);
    const char *dot = strrchr(least.file, '.');
    if (dot != NULL && strchr(dot, '/') == NULL) {
        stem = (size_t)(dot - least.file);
    }
    snprintf(ret_path, size, "%.*s.least.yaml", (int)stem, least.file);
    return scenario_save(&least, ret_path);
}

/* The time of the run at which the list begins. It is known only in an exact scenario. */
static int64_t list_begins_us(const struct scenario *scenario)
{
    int64_t us = 0;
    for (uint32_t i = 0; scenario->exact && i < scenario->given_count; i++) {
        if (scenario->given[i].step == SCENARIO_LOOK_ON) {
            us += scenario->given[i].within.us;
        }
    }
    return us;
}

static json_t *faults_json(const struct scenario *least)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < least->faults_count; i++) {
        const struct scenario_entry *e = &least->faults[i];
        const int64_t at_us = list_begins_us(least) + e->at.us;
        const int64_t until_us = at_us + e->lasts.us;
        const char *service = e->service != SERVICE_NONE ? service_text(e->service) : "";

        json_array_append_new(
            list, json_pack("{s:s, s:o, s:s, s:f, s:f}", "kind", fault_word(e->fault), "target",
                            json_text_of(scenario_entries_whom(e)), "service", service, "at_s",
                            (double)at_us / 1e6, "until_s", (double)until_us / 1e6));
    }
    return list;
}

static void print_json(const struct shrink *s, const char *path, const char *line)
{
    const struct scenario *least = &s->least.scenario;
    json_t *result =
        json_pack("{s:i, s:I, s:s, s:o, s:i, s:i, s:i, s:I, s:o, s:o}", "schema", 1, "seed",
                  (json_int_t)s->seed, "check", s->judge.id, "observed",
                  json_text_of(s->judge.observed), "drawn", (int)s->drawn, "left",
                  (int)least->faults_count, "traffic_percent", (int)s->traffic, "played",
                  (json_int_t)s->played, "faults", faults_json(least), "rerun", json_text_of(line));
    if (path[0] != '\0') {
        json_object_set_new(result, "file", json_text_of(path));
    }
    table_json(result);
}

static void print_text(const struct shrink *s, const char *line)
{
    const struct scenario *least = &s->least.scenario;
    printf("seed %" PRIu64 ": %s: %s\n", s->seed, s->judge.id, s->judge.observed);
    printf("%u of %u faults, %u %% of the traffic, after %" PRIu64 " runs:\n", least->faults_count,
           s->drawn, s->traffic, s->played);

    for (uint32_t i = 0; i < least->faults_count; i++) {
        const struct scenario_entry *e = &least->faults[i];
        const int64_t at_us = list_begins_us(least) + e->at.us;
        printf("  at %.12gs for %s: %s of %s", (double)at_us / 1e6, e->lasts.text,
               fault_word(e->fault), scenario_entries_whom(e));
        if (e->upon != SCENARIO_MOMENT_NONE) {
            printf(" (upon the next %s)", scenario_entries_moment(e));
        }
        if (e->service != SERVICE_NONE) {
            printf(" (%s)", service_text(e->service));
        }
        putchar('\n');
    }

    char typed[ADVICE_MAX];
    printf("again:  %s\n", advice_typed(line, typed));
}

static int print_least(const struct shrink *s, bool json)
{
    char path[SCENARIO_PATH_LEN + 16] = "";
    struct sim_seed again = s->ask;
    if (s->least.drawn != NULL) {
        select_least(s, &again);
    } else {
        TRY(save_least(s, path, sizeof path));
        again.scenario_word = path;
        again.only = SIM_SEED_ALL;
        again.faults_max = SIM_SEED_ALL;
    }

    char line[SIM_SEED_LINE_LEN];
    sim_seed_line(&again, s->seed, line);
    if (json) {
        print_json(s, path, line);
    } else {
        print_text(s, line);
    }
    return OUTCOME_NO;
}

int scenario_shrink_passes(uint64_t seed, bool json)
{
    outcome_progress("it does not fail with seed %" PRIu64, seed);
    if (json) {
        table_json(json_pack("{s:i, s:I, s:n}", "schema", 1, "seed", (json_int_t)seed, "check"));
    }
    return OUTCOME_DONE;
}

/* -- The whole. -- */

static void number_faults(struct shrink *s)
{
    s->numbers = memory_new(s->drawn + 1, sizeof s->numbers[0]);

    uint32_t number = 0;
    for (uint32_t i = 0; i < s->drawn; i++) {
        while (s->ask.only != SIM_SEED_ALL && (s->ask.only >> number & 1) == 0) {
            number++;
        }
        s->numbers[i] = number++;
    }
}

static int shrink(struct shrink *s, bool json)
{
    const struct scenario *least = &s->least.scenario;
    if (s->drawn == 0 && !scenario_has_site(least)) {
        return outcome_error(OUTCOME_USAGE, "rehome chaos --print >chaos.yaml",
                             "%s has no list of faults that could be shrunk", least->name);
    }

    /* With a piece of no faults, the first try is the whole scenario. */
    tick_catch_interrupts();
    if (!any_fails(s, 1) && !tick_interrupted()) {
        return scenario_shrink_passes(s->seed, json);
    }

    shrink_faults(s);
    if (scenario_has_site(least) && shrink_traffic(s)) {
        shrink_faults(s);
    }
    return tick_interrupted() ? OUTCOME_INTERRUPTED : print_least(s, json);
}

int scenario_shrink(const struct sim_seed *ask, uint64_t seed, uint32_t jobs, bool json)
{
    struct shrink *s = memory_new(1, sizeof *s);
    *s = (struct shrink){.ask = *ask, .seed = seed, .jobs = jobs, .traffic = 100};
    s->ask.report = NULL;
    s->ask.alone = false;
    s->ask.traffic = 100;

    sim_seed_case_init(&s->ask, seed, &s->least);
    s->drawn = s->least.scenario.faults_count;
    if (scenario_has_site(&s->least.scenario)) {
        s->traffic = ask->traffic;
    }
    number_faults(s);

    const int code = shrink(s, json);
    sim_seed_case_deinit(&s->least);
    free(s->numbers);
    free(s);
    return code;
}
