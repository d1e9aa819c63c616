#include "cluster/control/scenario/scenario_shrink.h"

#include "cluster/control/scenario/pool.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/control/terminal/table.h"
#include "cluster/control/terminal/tick.h"
#include "cluster/recording/json_text.h"

#include <inttypes.h>
#include <string.h>

#define NONE UINT32_MAX

/* Each try lacks one piece of the least that fails so far. */
struct shrink {
    struct sim_seed ask;
    uint64_t seed, played;
    struct scenario least;
    uint32_t from, piece; /* of the first try; its length */
    uint32_t failed;      /* the first try that did, whatever the number of jobs */
    struct check_result judge;
};

static void leave_out(struct scenario *s, uint32_t from, uint32_t n)
{
    n = from + n < s->faults_count ? n : s->faults_count - from;
    s->faults_count -= n;
    memmove(s->faults + from, s->faults + from + n, (s->faults_count - from) * sizeof s->faults[0]);
}

static void run_try(void *context, uint64_t nth, void *ret_result)
{
    struct shrink *s = context;
    leave_out(&s->least, s->from + (uint32_t)nth * s->piece, s->piece);
    sim_seed_play(&s->ask, s->seed, ret_result);
}

static void try_done(void *context, uint64_t nth, const void *result, const char *words)
{
    struct shrink *s = context;
    const struct sim_outcome *o = result;
    struct check_result crash = {.id = "crash", .verdict = VERDICT_FAIL};
    snprintf(crash.observed, sizeof crash.observed, "%s", o == NULL ? words : "");
    s->played++;
    for (size_t i = 0; i < (o != NULL ? o->results_n : 1) && nth < s->failed; i++) {
        const struct check_result *r = o != NULL ? &o->results[i] : &crash;
        if (r->verdict == VERDICT_FAIL &&
            (s->judge.id[0] == '\0' || strcmp(r->id, s->judge.id) == 0)) {
            s->judge = *r;
            s->failed = (uint32_t)nth;
        }
    }
}

static bool interrupted(void *context)
{
    (void)context;
    return tick_interrupted();
}

static bool any_fails(struct shrink *s, uint32_t tries)
{
    s->failed = NONE;
    return pool_run(&(struct pool_work){.context = s,
                                        .n = tries,
                                        .jobs = tries,
                                        .limit_s = SIM_SEED_LIMIT_S,
                                        .result_size = sizeof(struct sim_outcome),
                                        .run = run_try,
                                        .done = try_done,
                                        .stop = interrupted}) &&
           s->failed != NONE;
}

/* Once through the list; whether it became shorter. */
static bool sweep(struct shrink *s, uint32_t jobs, bool quiet)
{
    const uint32_t before = s->least.faults_count;
    for (s->from = 0; s->from < s->least.faults_count && !tick_interrupted();) {
        const uint32_t pieces = (s->least.faults_count - s->from + s->piece - 1) / s->piece;
        const bool fails = any_fails(s, pieces < jobs ? pieces : jobs);
        s->from += (fails ? s->failed : jobs) * s->piece;
        if (fails) {
            leave_out(&s->least, s->from, s->piece);
        }
    }
    if (!quiet && s->least.faults_count < before) {
        outcome_progress("%u of the faults are enough", s->least.faults_count);
    }
    return s->least.faults_count < before;
}

static int say(struct shrink *s, uint32_t drawn, bool json)
{
    char path[SCENARIO_PATH_LEN + 16], line[SIM_SEED_LINE_LEN], typed[ADVICE_MAX];
    const char *file = s->least.file, *dot = strrchr(file, '.');
    snprintf(path, sizeof path, "%.*s.least.yaml",
             (int)(dot != NULL && strchr(dot, '/') == NULL ? (size_t)(dot - file) : strlen(file)),
             file);
    int code = scenario_save(&s->least, path);
    if (code != OUTCOME_DONE) {
        return code;
    }
    struct sim_seed again = s->ask;
    again.scenario_word = path;
    sim_seed_line(&again, s->seed, line);
    if (json) {
        table_json(json_pack("{s:i, s:I, s:s, s:o, s:i, s:i, s:I, s:o, s:o}", "schema", 1, "seed",
                             (json_int_t)s->seed, "check", s->judge.id, "observed",
                             json_text_of(s->judge.observed), "drawn", (int)drawn, "left",
                             (int)s->least.faults_count, "played", (json_int_t)s->played, "file",
                             json_text_of(path), "rerun", json_text_of(line)));
        return OUTCOME_NO;
    }
    printf("%s: %s\n%u of %u faults, after %" PRIu64 " runs:\n", s->judge.id, s->judge.observed,
           s->least.faults_count, drawn, s->played);
    for (uint32_t i = 0; i < s->least.faults_count; i++) {
        const struct scenario_entry *e = &s->least.faults[i];
        printf("  at %s for %s: %s of %s%s\n", e->at, e->lasts, fault_word(e->fault), e->target,
               e->sides);
    }
    printf("again:  %s\n", advice_typed(line, typed));
    return OUTCOME_NO;
}

int scenario_shrink(const struct sim_seed *ask, uint64_t seed, uint32_t jobs, bool json, bool quiet)
{
    static struct shrink s;
    const uint32_t drawn = ask->scenario->faults_count;
    if (drawn == 0) {
        return outcome_error(OUTCOME_USAGE, "rehome chaos --print >chaos.yaml",
                             "%s has no list of faults that could be shrunk", ask->scenario->name);
    }
    s = (struct shrink){.ask = *ask, .seed = seed, .least = *ask->scenario};
    s.least.faults = memcpy(memory_new(drawn, sizeof s.least.faults[0]), s.least.faults,
                            drawn * sizeof s.least.faults[0]);
    s.ask.scenario = &s.least;
    s.ask.alone = false;
    tick_catch_interrupts();
    if (!any_fails(&s, 1) && !tick_interrupted()) {
        outcome_progress("it does not fail with seed %" PRIu64, seed);
        return OUTCOME_DONE;
    }
    /* Halves, then quarters, at last single faults until every one of them is needed. */
    for (s.piece = (drawn + 1) / 2; sweep(&s, jobs, quiet) || s.piece > 1;) {
        s.piece = (s.piece + 1) / 2;
    }
    return tick_interrupted() ? OUTCOME_INTERRUPTED : say(&s, drawn, json);
}
