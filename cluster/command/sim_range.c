#include "cluster/command/sim_range.h"

#include "cluster/chaos/random/chaos_draw.h"
#include "cluster/chaos/random/sim_result.h"
#include "cluster/chaos/random/sim_verdict.h"
#include "cluster/chaos/runner/policies.h"
#include "cluster/chaos/runner/pool.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/workdir/run_folder.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/tick.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define SHOWN_MAX 10 /* failures that are printed in full */
#define BAR_WIDTH 30
#define VOID_FROM 100 /* a range of fewer seeds is not checked for coverage */
#define CALLS_PER 10  /* a range with fewer call legs per seed is void: it proves nothing */

struct failure {
    uint64_t seed;
    char check[CHECK_ID_LEN];
    char observed[CHECK_OBSERVED_LEN];
};

/* The totals of a range of seeds. */
struct range {
    uint64_t first, n, done;
    struct sim_seed ask;
    struct seed_range seeds;
    struct judge_print_form form;
    bool bar;
    uint64_t *digests; /* by seed */
    int64_t virtual_us;
    uint64_t events, legs, rows, sip_talks;
    uint64_t memory_kib; /* the highest peak of any seed */
    uint64_t fired[FAULT_COUNT];
    uint64_t counts[EVENT_COUNT];
    struct tradeoff tradeoffs[PARTITION_COUNT];
    struct failure *failures;
    size_t failures_n, failures_cap;
    struct sim_verdict verdict;
    bool crashed;
};

/* Play one seed. Runs in a child process. */
static void run_seed(void *context, uint64_t piece, void *ret_result)
{
    const struct range *r = context;
    sim_result_play(&r->ask, r->seeds.log.missing[piece], ret_result);
}

/* -- The range. -- */

/* A drawn seed is a search for a failed check, and a saved classroom is a recording. Both often
 * leave some check without a case. Any other scenario is a test that must pass. */
static bool must_pass(const struct range *r)
{
    const struct scenario *s = r->ask.scenario;
    const bool is_seed = s != NULL && s->drawn && s->exact;
    return s != NULL && !is_seed && (s->actions_count == 0 || r->verdict.unplayed);
}

static size_t count_failed(const struct range *r)
{
    return must_pass(r) ? (size_t)r->verdict.seeds[VERDICT_FAIL] : r->failures_n;
}

static void clear_bar(const struct range *r)
{
    if (r->bar) {
        fputs("\r\033[K", stderr);
    }
}

static void draw_bar(const struct range *r)
{
    if (!r->bar) {
        return;
    }

    int full = (int)(r->done * BAR_WIDTH / r->n);
    fprintf(stderr, "\r\033[K%.*s%.*s %" PRIu64 " of %" PRIu64 " seeds, %zu failed", full,
            "##############################", BAR_WIDTH - full, "..............................",
            r->done, r->n, count_failed(r));
    fflush(stderr);
}

/* A scenario that is played alone has an ending, which proposes `rehome shrink`. */
static bool proposes_shrinking(const struct range *r, const struct sim_result *result)
{
    const struct scenario *s = r->ask.scenario;
    return result->outcome.verdict == VERDICT_FAIL &&
           (s == NULL || (s->faults_count > 0 && !r->ask.alone));
}

static void print_failure(const struct range *r, const struct failure *f, bool proposes)
{
    char line[SIM_SEED_LINE_LEN];
    clear_bar(r);
    sim_seed_line(&r->ask, f->seed, line);
    char typed[ADVICE_MAX];
    fprintf(stderr, "seed %" PRIu64 ": %s: %s\n  again:  %s\n", f->seed, f->check, f->observed,
            advice_typed(line, typed));

    if (proposes) {
        sim_seed_shrink_line(&r->ask, f->seed, line);
        fprintf(stderr, "  shrink it:  %s\n", advice_typed(line, typed));
    }
}

static void add_outcome(struct range *r, const struct sim_outcome *o)
{
    r->virtual_us += o->virtual_us;
    r->events += o->events;
    r->legs += o->legs;
    r->sip_talks += o->sip_talks;
    r->rows += o->rows;
    for (size_t i = 0; i < FAULT_COUNT; i++) {
        r->fired[i] += o->fired[i];
    }
    for (size_t i = 0; i < EVENT_COUNT; i++) {
        r->counts[i] += o->counts[i];
    }

    for (enum partition p = 0; p < PARTITION_COUNT; p++) {
        for (enum tradeoff_figure f = 0; f < TRADEOFF_FIGURES; f++) {
            r->tradeoffs[p].count[f] += o->tradeoffs[p].count[f];
        }
    }
}

static bool compares_policies(const struct range *r)
{
    return r->ask.scenario != NULL && policies_are_compared(r->ask.scenario);
}

static void add_result(struct range *r, uint64_t seed, const struct sim_result *result)
{
    r->done++;
    r->crashed = r->crashed || result->crashed;
    r->digests[seed - r->first] = result->outcome.digest;
    r->memory_kib = max(r->memory_kib, result->memory_kib);
    add_outcome(r, &result->outcome);
    sim_verdict_add(&r->verdict, seed, &result->outcome);
    if (result->check[0] == '\0') {
        return;
    }

    r->failures = memory_grow(r->failures, r->failures_n, &r->failures_cap, sizeof r->failures[0]);
    struct failure *f = &r->failures[r->failures_n++];
    f->seed = seed;
    memcpy(f->check, result->check, sizeof f->check);
    memcpy(f->observed, result->observed, sizeof f->observed);
    if (r->failures_n <= SHOWN_MAX) {
        print_failure(r, f, proposes_shrinking(r, result));
    }
}

static bool take_seed(void *range, uint64_t seed, json_t *stored)
{
    static struct sim_result result;
    if (!sim_result_read(stored, &result)) {
        return false;
    }

    add_result(range, seed, &result);
    return true;
}

static void seed_done(void *context, uint64_t piece, const void *result, const char *why)
{
    static struct sim_result crash;
    struct range *r = context;
    const uint64_t seed = r->seeds.log.missing[piece];
    if (result == NULL) {
        sim_result_crash(why, &crash);
        result = &crash;
    }

    seed_log_add(&r->seeds.log, seed, sim_result_json(result));
    add_result(r, seed, result);
    draw_bar(r);
}

static int by_seed(const void *a, const void *b)
{
    const struct failure *x = a;
    const struct failure *y = b;
    return compare(x->seed, y->seed);
}

static bool interrupted(void *)
{
    return tick_interrupted();
}

/* -- Coverage: a range with too few calls, elections or faults is void. -- */

struct minimum {
    const char *what;
    uint64_t seen, wanted;
};

static size_t find_missing(const struct range *r, struct minimum *ret, size_t cap)
{
    const struct minimum all[] = {
        {"legs of calls", r->legs, CALLS_PER * r->done},
        {"call records", r->rows, r->done},
        {"elections", r->counts[EVENT_RAFT_SERVING], r->done},
        {"devices lost", r->counts[EVENT_DEVICE_LOST], r->done},
        {"registrations", r->counts[EVENT_REGISTERED], CALLS_PER * r->done},
        {"PG switches", r->counts[EVENT_PG_ACTIVE], r->done + r->done / 10},
        {"calls preserved", r->counts[EVENT_CALL_PRESERVED], r->done / 10},
        {"snapshots of the registry", r->counts[EVENT_RAFT_SNAPSHOT], r->done / 10},
        {"restored registrations", r->counts[EVENT_RESTORE_SENT], r->ask.islands ? r->done : 0},
        {"talks of SIP phones", r->sip_talks, r->ask.sip ? r->done : 0},
        {"checkpoints of CTI clients", r->counts[EVENT_OWN_CLIENT_SYNCED],
         r->ask.cti ? r->done : 0},
    };
    if (r->done < VOID_FROM || r->ask.scenario != NULL) {
        return 0;
    }

    size_t n = 0;
    for (size_t i = 0; i < sizeof all / sizeof all[0] && n < cap; i++) {
        if (all[i].seen < all[i].wanted) {
            ret[n++] = all[i];
        }
    }
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT && n < cap; k++) {
        if ((r->ask.kinds & CHAOS_DRAW_KIND(k)) != 0 && r->fired[k] < r->done / VOID_FROM) {
            ret[n++] = (struct minimum){fault_word(k), r->fired[k], r->done / VOID_FROM};
        }
    }
    return n;
}

/* -- Output. -- */

static json_t *failures_json(const struct range *r)
{
    json_t *list = json_array();
    for (size_t i = 0; i < r->failures_n; i++) {
        char line[SIM_SEED_LINE_LEN];
        sim_seed_line(&r->ask, r->failures[i].seed, line);
        json_array_append_new(
            list, json_pack("{s:I, s:o, s:o, s:o}", "seed", (json_int_t)r->failures[i].seed,
                            "check", json_text_of(r->failures[i].check), "observed",
                            json_text_of(r->failures[i].observed), "rerun", json_text_of(line)));
    }
    return list;
}

static bool is_kept(const struct range *r)
{
    return r->ask.alone && r->ask.report != NULL && !r->crashed && r->seeds.log.missing_n == 1;
}

static json_t *range_json(const struct range *r, double wall_s, const struct minimum *missing,
                          size_t n)
{
    char digest[20];
    json_t *faults = json_object();
    json_t *failed = json_array();
    json_t *voids = json_array();

    snprintf(digest, sizeof digest, "%016" PRIx64, scenario_sim_digest(r->first, r->digests, r->n));
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        json_object_set_new(faults, fault_word(k), json_integer((json_int_t)r->fired[k]));
    }
    for (size_t i = 0; i < r->failures_n; i++) {
        json_array_append_new(failed, json_integer((json_int_t)r->failures[i].seed));
    }
    for (size_t i = 0; i < n; i++) {
        json_array_append_new(voids, json_pack("{s:s, s:I, s:I}", "what", missing[i].what, "seen",
                                               (json_int_t)missing[i].seen, "wanted",
                                               (json_int_t)missing[i].wanted));
    }

    json_t *all = json_pack(
        "{s:i, s:I, s:I, s:o, s:f, s:f, s:o, s:I, s:I, s:I, s:I, s:I, s:I, s:I, "
        "s:I, s:s, s:o, s:o, s:o*}",
        "schema", 1, "seeds", (json_int_t)r->n, "first", (json_int_t)r->first, "failed", failed,
        "virtual_s", (double)r->virtual_us / 1e6, "wall_s", wall_s, "faults", faults, "events",
        (json_int_t)r->events, "legs", (json_int_t)r->legs, "records", (json_int_t)r->rows,
        "elections", (json_int_t)r->counts[EVENT_RAFT_SERVING], "pg_active",
        (json_int_t)r->counts[EVENT_PG_ACTIVE], "devices_lost",
        (json_int_t)r->counts[EVENT_DEVICE_LOST], "snapshots",
        (json_int_t)r->counts[EVENT_RAFT_SNAPSHOT], "memory_mib",
        (json_int_t)(r->memory_kib / 1024), "digest", digest, "failures", failures_json(r), "void",
        voids, "policies", compares_policies(r) ? policies_json(r->tradeoffs) : NULL);

    if (r->ask.scenario != NULL) {
        json_object_set_new(all, "verdict",
                            json_string(check_verdict_text(sim_verdict_of(&r->verdict))));
        json_object_set_new(all, "inconclusive",
                            json_integer((json_int_t)r->verdict.seeds[VERDICT_INCONCLUSIVE]));
    }
    if (is_kept(r)) {
        sim_verdict_add_answer(&r->ask, all);
    }
    return all;
}

static void print_text(const struct range *r, double wall_s, const struct minimum *missing,
                       size_t n)
{
    double virtual_s = (double)r->virtual_us / 1e6;
    uint64_t faults = 0;
    for (size_t i = 0; i < FAULT_COUNT; i++) {
        faults += r->fired[i];
    }

    /* A seed that could not be played as written has a line of failure, but is inconclusive. */
    printf("%" PRIu64 " %s, %zu failed", r->done, plural_of(r->done, "seed", "seeds"),
           count_failed(r));
    if (r->failures_n > count_failed(r)) {
        printf(", %zu inconclusive with a failed step", r->failures_n - count_failed(r));
    }

    /* The largest sites play more slowly than real time, which a whole number cannot show. */
    const double speed = wall_s > 0 ? virtual_s / wall_s : 0;
    const int decimals = speed < 2 ? 2 : 0;
    printf(": %.0f virtual seconds in %.1f s, %.*f times real time, %" PRIu64 " MiB at most\n",
           virtual_s, wall_s, decimals, speed, r->memory_kib / 1024);

    const uint64_t elections = r->counts[EVENT_RAFT_SERVING];
    printf("%" PRIu64 " %s, %" PRIu64 " %s, %" PRIu64 " %s, %" PRIu64 " call %s, %" PRIu64
           " events, digest %016" PRIx64 "\n",
           faults, plural_of(faults, "fault", "faults"), elections,
           plural_of(elections, "election", "elections"), r->legs,
           plural_of(r->legs, "leg", "legs"), r->rows, plural_of(r->rows, "record", "records"),
           r->events, scenario_sim_digest(r->first, r->digests, r->n));
    if (r->sip_talks > 0) {
        printf("%" PRIu64 " %s of SIP phones\n", r->sip_talks,
               plural_of(r->sip_talks, "talk", "talks"));
    }
    if (compares_policies(r)) {
        policies_print(r->tradeoffs);
    }

    for (size_t i = 0; i < n; i++) {
        printf("void: too few %s: %" PRIu64 ", wanted %" PRIu64 "\n", missing[i].what,
               missing[i].seen, missing[i].wanted);
    }
    if (r->ask.scenario != NULL) {
        sim_verdict_print(&r->verdict, &r->ask, is_kept(r), r->form);
    }
}

/* -- Playing. -- */

static int play_range(struct range *r, uint32_t jobs)
{
    struct minimum missing[FAULT_COUNT + 8];
    ASSERT(r->n > 0);
    r->digests = memory_new(r->n, sizeof r->digests[0]);
    r->bar = isatty(STDERR_FILENO) != 0 && !r->seeds.quiet;

    TRY(seed_range_open(&r->seeds));
    draw_bar(r);
    bool whole = pool_run(&(struct pool_work){.context = r,
                                              .n = r->seeds.log.missing_n,
                                              .jobs = jobs,
                                              .until_us = r->seeds.until_us,
                                              .limit_s = SIM_SEED_LIMIT_S,
                                              .result_size = sizeof(struct sim_result),
                                              .run = run_seed,
                                              .done = seed_done,
                                              .repeats = true,
                                              .stop = interrupted});
    clear_bar(r);
    if (!whole) {
        return seed_range_cut_short();
    }
    if (r->failures_n > 0) {
        qsort(r->failures, r->failures_n, sizeof *r->failures, by_seed);
    }

    const double wall_s = seed_range_wall_s(&r->seeds);
    size_t n = find_missing(r, missing, sizeof missing / sizeof missing[0]);
    if (r->failures_n > SHOWN_MAX) {
        outcome_progress("and %zu more %s", r->failures_n - SHOWN_MAX,
                         r->failures_n > count_failed(r) ? "had a failed check or step" : "failed");
    }
    if (!r->seeds.json) {
        print_text(r, wall_s, missing, n);
    }

    int code = r->failures_n > 0 || n > 0 ? OUTCOME_NO : OUTCOME_DONE;
    if (must_pass(r) && sim_verdict_of(&r->verdict) == VERDICT_INCONCLUSIVE) {
        code = OUTCOME_INCONCLUSIVE;
    }
    return seed_range_end(&r->seeds, r->done, range_json(r, wall_s, missing, n), code);
}

static int run_range(struct range *r, uint32_t jobs)
{
    struct seed_log *log = &r->seeds.log;
    r->seeds.name = r->ask.scenario != NULL ? r->ask.scenario->name : "sim";
    log->context = r;
    log->take = take_seed;
    if (log->report != NULL || log->from[0] != NULL) {
        outcome_need(sim_result_options(&r->ask, &log->options));
    }
    return seed_range_close(&r->seeds, play_range(r, jobs));
}

/* An ending and the answer of an exercise are made from a recorded run. So the run is kept without
 * --report, too, if the state folder can be written. It does not become the latest one. */
static int run_with_ending(struct range *r)
{
    static char folder[WORKDIR_PATH_MAX];
    char ignored[WORKDIR_PATH_MAX];
    struct workdir workdir;

    outcome_capture(ignored, sizeof ignored);
    if (workdir_find(&workdir) == OUTCOME_DONE &&
        run_folder_make(&workdir, r->ask.scenario->name, folder) == OUTCOME_DONE) {
        r->ask.report = folder;
    }
    outcome_capture(NULL, 0);

    const int code = run_range(r, 1);
    if (r->ask.report != NULL && (r->crashed || r->done == 0)) {
        workdir_remove(folder);
    }
    return code;
}

int sim_range_run(const struct sim_seed *ask, const struct seed_range *seeds, uint32_t jobs,
                  struct judge_print_form form)
{
    struct range r = {
        .first = seeds->log.first, .n = seeds->log.n, .ask = *ask, .seeds = *seeds, .form = form};
    const bool has_folders = ask->report != NULL || seeds->log.from[0] != NULL;
    const bool has_ending = ask->scenario != NULL && ask->alone && !has_folders &&
                            (!seeds->json || scenario_is_exercise(ask->scenario));

    const int code = has_ending ? run_with_ending(&r) : run_range(&r, jobs);
    free(r.digests);
    free(r.failures);
    return code;
}
