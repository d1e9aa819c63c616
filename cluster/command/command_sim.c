/* The subcommand `sim`: plays ranges of seeds in virtual time, and prints or shrinks one seed. */
#include "cluster/chaos/random/chaos_draw.h"
#include "cluster/chaos/random/scenario_shrink.h"
#include "cluster/chaos/random/sim_seed.h"
#include "cluster/chaos/random/sim_verdict.h"
#include "cluster/chaos/runner/policies.h"
#include "cluster/chaos/runner/pool.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/command/command.h"
#include "cluster/command/raft_quest.h"
#include "cluster/command/verdict_output.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/workdir/run_folder.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/nearest.h"
#include "node/base/plant.h"
#include "node/base/plural.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#define SHOWN_MAX 10 /* failures that are printed in full */
#define BAR_WIDTH 30
#define VOID_FROM 100 /* a range of fewer seeds is not checked for coverage */
#define CALLS_PER 10  /* a range with fewer call legs per seed is void: it proves nothing */

static struct {
    const char *seeds, *shrink, *jobs, *profile, *faults, *faults_max, *only, *traffic, *report,
        *scenario, *trigger, *target, *topology, *plant, *bug, *find;
    bool raft, print, sip, cti, islands;
} words;
static struct judge_print_form form;

struct failure {
    uint64_t seed;
    char check[CHECK_ID_LEN];
    char observed[CHECK_OBSERVED_LEN];
};

/* The result that a seed's child process returns to the parent. */
struct played {
    struct sim_outcome outcome;
    uint64_t memory_kib; /* peak resident memory */
};

/* The totals of a range of seeds. */
struct range {
    uint64_t first, n, done;
    struct sim_seed ask;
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
    struct played *p = ret_result;
    struct sim_seed_case c;
    sim_seed_case_init(&r->ask, r->first + piece, &c);
    sim_seed_play(&r->ask, &c.scenario, r->first + piece, &p->outcome);
    sim_seed_case_deinit(&c);

    struct rusage used;
    p->memory_kib = getrusage(RUSAGE_SELF, &used) == 0 ? (uint64_t)used.ru_maxrss : 0;
}

/* -- The range. -- */

static struct failure *add_failure(struct range *r, uint64_t seed)
{
    r->failures = memory_grow(r->failures, r->failures_n, &r->failures_cap, sizeof r->failures[0]);
    struct failure *f = &r->failures[r->failures_n++];
    *f = (struct failure){.seed = seed};
    return f;
}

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

static void print_failure(const struct range *r, const struct failure *f)
{
    char line[SIM_SEED_LINE_LEN];
    clear_bar(r);
    sim_seed_line(&r->ask, f->seed, line);
    char typed[ADVICE_MAX];
    fprintf(stderr, "seed %" PRIu64 ": %s: %s\n  again:  %s\n", f->seed, f->check, f->observed,
            advice_typed(line, typed));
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

/* Record the likeliest cause of a seed's failure in full, and the other failed checks by id. NULL
 * if none failed. */
static struct failure *add_failed(struct range *r, uint64_t seed, const struct sim_outcome *o)
{
    const struct check_result *first = check_first_failure(o->results, o->results_n);
    if (first == NULL) {
        return NULL;
    }

    struct failure *f = add_failure(r, seed);
    snprintf(f->check, sizeof f->check, "%s", first->id);
    snprintf(f->observed, sizeof f->observed, "%s", first->observed);
    for (const struct check_result *c = o->results; c < o->results + o->results_n; c++) {
        if (c->verdict == VERDICT_FAIL && c != first) {
            size_t used = strlen(f->observed);
            snprintf(f->observed + used, sizeof f->observed - used, "; %s, too", c->id);
        }
    }
    return f;
}

static void seed_done(void *context, uint64_t piece, const void *result, const char *why)
{
    struct range *r = context;
    const struct played *p = result;
    struct failure *f = NULL;
    r->done++;
    sim_verdict_add(&r->verdict, r->first + piece, p != NULL ? &p->outcome : NULL);
    if (p == NULL) {
        r->crashed = true;
        f = add_failure(r, r->first + piece);
        snprintf(f->check, sizeof f->check, "crash");
        snprintf(f->observed, sizeof f->observed, "%s", why);
    } else {
        r->digests[piece] = p->outcome.digest;
        add_outcome(r, &p->outcome);
        r->memory_kib = max(r->memory_kib, p->memory_kib);
        f = add_failed(r, r->first + piece, &p->outcome);
    }

    if (f != NULL && r->failures_n <= SHOWN_MAX) {
        print_failure(r, f);
    }
    draw_bar(r);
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
        {"legs of calls", r->legs, CALLS_PER * r->n},
        {"call records", r->rows, r->n},
        {"elections", r->counts[EVENT_RAFT_SERVING], r->n},
        {"devices lost", r->counts[EVENT_DEVICE_LOST], r->n},
        {"registrations", r->counts[EVENT_REGISTERED], CALLS_PER * r->n},
        {"PG switches", r->counts[EVENT_PG_ACTIVE], r->n + r->n / 10},
        {"calls preserved", r->counts[EVENT_CALL_PRESERVED], r->n / 10},
        {"snapshots of the registry", r->counts[EVENT_RAFT_SNAPSHOT], r->n / 10},
        {"restored registrations", r->counts[EVENT_RESTORE_SENT], r->ask.islands ? r->n : 0},
        {"talks of SIP phones", r->sip_talks, r->ask.sip ? r->n : 0},
        {"checkpoints of CTI clients", r->counts[EVENT_OWN_CLIENT_SYNCED], r->ask.cti ? r->n : 0},
    };
    if (r->n < VOID_FROM || r->ask.scenario != NULL) {
        return 0;
    }

    size_t n = 0;
    for (size_t i = 0; i < sizeof all / sizeof all[0] && n < cap; i++) {
        if (all[i].seen < all[i].wanted) {
            ret[n++] = all[i];
        }
    }
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT && n < cap; k++) {
        if ((r->ask.kinds & CHAOS_DRAW_KIND(k)) != 0 && r->fired[k] < r->n / VOID_FROM) {
            ret[n++] = (struct minimum){fault_word(k), r->fired[k], r->n / VOID_FROM};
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
            list, json_pack("{s:I, s:s, s:o, s:o}", "seed", (json_int_t)r->failures[i].seed,
                            "check", r->failures[i].check, "observed",
                            json_text_of(r->failures[i].observed), "rerun", json_text_of(line)));
    }
    return list;
}

static bool is_kept(const struct range *r)
{
    return r->ask.alone && r->ask.report != NULL && !r->crashed;
}

static void print_json(const struct range *r, double wall_s, const struct minimum *missing,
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
    table_json(all);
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
    printf("%" PRIu64 " %s, %zu failed", r->n, plural_of(r->n, "seed", "seeds"), count_failed(r));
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
        sim_verdict_print(&r->verdict, &r->ask, is_kept(r), form);
    }
}

/* -- The command line. -- */

static void read_seeds(struct range *r, bool json)
{
    const char *text = words.shrink != NULL ? words.shrink : words.seeds;
    if (text == NULL && r->ask.scenario != NULL) {
        text = scenario_seed(r->ask.scenario);
    }

    const char *example =
        words.raft ? "rehome sim --raft --seeds 1..10000" : "rehome sim --seeds 1..100";
    if (text == NULL) {
        exit(outcome_error(OUTCOME_USAGE, example,
                           "sim needs --seeds A..B: which clusters to draw"));
    }

    r->n = verdict_output_seeds(text, example, &r->first);
    if (words.shrink != NULL && (r->n != 1 || words.seeds != NULL)) {
        exit(outcome_error(OUTCOME_USAGE, "rehome sim --shrink 42",
                           "--shrink takes one seed, instead of --seeds"));
    }
    if (words.print && (r->n != 1 || (words.shrink != NULL && !words.raft) || json)) {
        exit(outcome_error(OUTCOME_USAGE, "rehome sim --seeds 42 --print",
                           "--print prints the scenario of one seed, as YAML"));
    }
}

/* Parse a list such as "2,5" into a bit for each number. Exits with an error if it is invalid. */
static uint32_t read_only(const char *text)
{
    uint32_t only = 0;
    char word[16];
    while (*text != '\0') {
        size_t len = strcspn(text, ",");
        if (len >= sizeof word) {
            exit(outcome_error(OUTCOME_USAGE, NULL, "--only: '%.*s' is too long for a number",
                               (int)len, text));
        }

        snprintf(word, sizeof word, "%.*s", (int)len, text);
        only |= 1u << (options_number("--only", word, 1, CHAOS_DRAW_SEED_FAULTS_MAX) - 1);
        text += len;
        if (*text == ',') {
            text++;
        }
    }
    return only;
}

/* The options that choose among a seed's faults and traffic. */
static void read_selection(struct sim_seed *s)
{
    s->kinds = CHAOS_DRAW_SEED_KINDS;
    s->faults_max = SIM_SEED_ALL;
    s->only = SIM_SEED_ALL;
    s->traffic = 100;

    if (words.faults != NULL) {
        s->kinds = verdict_output_kinds(words.faults, "rehome sim --seeds 1..100 --faults");
    }
    if (words.faults_max != NULL) {
        s->faults_max =
            options_number("--faults-max", words.faults_max, 0, CHAOS_DRAW_SEED_FAULTS_MAX);
    }
    if (words.only != NULL) {
        s->only = read_only(words.only);
    }
    if (words.traffic != NULL) {
        s->traffic = options_number("--traffic", words.traffic, 0, 100);
    }
}

/* Apply --plant. Only a build with REHOME_PLANTS has that option. */
static void read_plant(const char *text)
{
#ifdef REHOME_PLANTS
    struct nearest near = nearest_to(text != NULL ? text : "");
    for (enum plant p = PLANT_NONE; p < PLANT_COUNT; p++) {
        nearest_offer(&near, plant_text(p));
        if (near.distance == 0) {
            plant_set(p);
            return;
        }
    }
    exit(outcome_no_such("planted bug", &near));
#else
    (void)text;
#endif
}

static int run_range(struct range *r, uint32_t jobs, const struct options *o)
{
    struct minimum missing[FAULT_COUNT + 8];
    int64_t began = tick_now_us();
    ASSERT(r->n > 0);
    r->digests = memory_new(r->n, sizeof r->digests[0]);
    r->bar = isatty(STDERR_FILENO) != 0 && !o->quiet;

    tick_catch_interrupts();
    draw_bar(r);
    bool whole = pool_run(&(struct pool_work){.context = r,
                                              .n = r->n,
                                              .jobs = jobs,
                                              .limit_s = SIM_SEED_LIMIT_S,
                                              .result_size = sizeof(struct played),
                                              .run = run_seed,
                                              .done = seed_done,
                                              .repeats = true,
                                              .stop = interrupted});
    clear_bar(r);
    if (!whole && tick_interrupted()) {
        return OUTCOME_INTERRUPTED;
    }
    if (!whole) {
        return pool_error();
    }

    double wall_s = (double)(tick_now_us() - began) / 1e6;
    size_t n = find_missing(r, missing, sizeof missing / sizeof missing[0]);
    if (r->failures_n > SHOWN_MAX) {
        outcome_progress("and %zu more %s", r->failures_n - SHOWN_MAX,
                         r->failures_n > count_failed(r) ? "had a failed check or step" : "failed");
    }
    if (o->json) {
        print_json(r, wall_s, missing, n);
    } else {
        print_text(r, wall_s, missing, n);
    }

    if (must_pass(r) && sim_verdict_of(&r->verdict) == VERDICT_INCONCLUSIVE) {
        return OUTCOME_INCONCLUSIVE;
    }
    return r->failures_n > 0 || n > 0 ? OUTCOME_NO : OUTCOME_DONE;
}

/* An ending and the answer of an exercise are made from a recorded run. So the run is kept without
 * --report, too, if the state folder can be written. It does not become the latest one. */
static int run_with_ending(struct range *r, const struct options *o)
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

    const int code = run_range(r, 1, o);
    if (r->ask.report != NULL && (r->crashed || r->done == 0)) {
        workdir_remove(folder);
    }
    return code;
}

/* Print the scenario that the seed plays, with the options applied. */
static int print_scenario(const struct sim_seed *ask, uint64_t seed)
{
    if (ask->topology != NULL || words.trigger != NULL ||
        (ask->scenario != NULL && ask->profile != NULL)) {
        return outcome_error(OUTCOME_USAGE, "rehome sim --help",
                             "--print cannot put --topology, --trigger or --profile into the file "
                             "of a scenario");
    }

    struct sim_seed_case c;
    sim_seed_case_init(ask, seed, &c);
    snprintf(c.scenario.seed, sizeof c.scenario.seed, "%" PRIu64, seed);
    puts("# `rehome sim --scenario FILE` plays it.");
    scenario_file_print(stdout, &c.scenario);
    sim_seed_case_deinit(&c);
    return OUTCOME_DONE;
}

/* Open the scenario of --scenario, if that option is given. */
static void read_scenario(struct scenario_all *all, struct range *r)
{
    r->ask.topology = words.topology;
    r->ask.target = words.target;
    r->ask.scenario_word = words.scenario;
    if (words.scenario == NULL) {
        if (words.trigger != NULL || words.topology != NULL || words.target != NULL) {
            exit(outcome_error(OUTCOME_USAGE, "rehome sim --help",
                               "--trigger, --target and --topology are for --scenario"));
        }
        return;
    }

    if (words.sip) {
        exit(outcome_error(
            OUTCOME_USAGE, "rehome sim --help",
            "--sip is for drawn clusters; a scenario has the SIP phones of its topology"));
    }

    if (words.cti) {
        exit(outcome_error(
            OUTCOME_USAGE, "rehome sim --help",
            "--cti is for drawn clusters; a scenario has the CTI clients of its topology"));
    }

    if (words.islands) {
        exit(outcome_error(
            OUTCOME_USAGE, "rehome sim --help",
            "--islands is for drawn clusters; a scenario has the policies of its topology"));
    }

    outcome_need(scenario_open(words.scenario, all, &r->ask.scenario));
    if (words.topology != NULL) {
        outcome_need(scenario_suits_file(r->ask.scenario, words.topology));
    }
    if (words.target != NULL) {
        outcome_need(scenario_aim(all, r->ask.scenario, words.target, words.topology));
    }
    outcome_need(scenario_trigger(r->ask.scenario, words.trigger, &r->ask.trigger));
    outcome_need(scenario_sim_warn(&(struct scenario_sim_options){.scenario = r->ask.scenario,
                                                                  .trigger = r->ask.trigger,
                                                                  .topology = words.topology,
                                                                  .profile = r->ask.profile,
                                                                  .quiet = r->ask.quiet}));
}

/* A trial draws its servers and faults itself, and its file is what can be changed or kept. */
static int search_raft(const struct range *r, uint32_t jobs, const struct options *o)
{
    const struct raft_search_ask ask = {.first = r->first,
                                        .n = r->n,
                                        .jobs = jobs,
                                        .plant = words.plant,
                                        .form = form,
                                        .json = o->json,
                                        .quiet = o->quiet};
    if (words.print) {
        return raft_search_print(&ask, words.shrink != NULL);
    }
    return words.shrink != NULL ? raft_search_shrink(&ask) : raft_search_range(&ask);
}

static int run_quest(uint32_t jobs, const struct options *o)
{
    const char *example = words.bug != NULL ? "rehome sim --raft --bug votes-twice"
                                            : "rehome sim --raft --find split-vote";
    if (!words.raft) {
        return outcome_error(OUTCOME_USAGE, example, "--bug and --find need --raft");
    }
    if (words.shrink != NULL) {
        return outcome_error(OUTCOME_USAGE, example,
                             "--bug and --find shrink what they find, so they take no --shrink");
    }
    if (words.print && o->json) {
        return outcome_error(OUTCOME_USAGE, example,
                             "--print prints the exercise as YAML, so it does not go with --json");
    }

    struct raft_quest_ask ask = {
        .search = {.first = 1, .jobs = jobs, .form = form, .json = o->json, .quiet = o->quiet},
        .bug = words.bug,
        .goal = words.find,
        .prints = words.print};
    if (words.seeds != NULL) {
        ask.search.n = verdict_output_seeds(words.seeds, example, &ask.search.first);
    }
    return raft_quest(&ask);
}

static void refuse_with_raft(const char *option, bool is_given)
{
    if (words.raft && is_given) {
        exit(outcome_error(OUTCOME_USAGE, "rehome sim --raft --seeds 7 --print >trial.yaml",
                           "%s does not go with --raft, whose trials draw their own servers and "
                           "faults; print a trial, and change or play that file",
                           option));
    }
}

static void refuse_others_with_raft(void)
{
    refuse_with_raft("--scenario", words.scenario != NULL);
    refuse_with_raft("--profile", words.profile != NULL);
    refuse_with_raft("--faults", words.faults != NULL);
    refuse_with_raft("--faults-max", words.faults_max != NULL);
    refuse_with_raft("--only", words.only != NULL);
    refuse_with_raft("--traffic", words.traffic != NULL);
    refuse_with_raft("--report", words.report != NULL);
    refuse_with_raft("--sip", words.sip);
    refuse_with_raft("--cti", words.cti);
    refuse_with_raft("--islands", words.islands);
}

const struct options_spec command_sim_spec = {
    .examples =
        "rehome sim --seeds 1..100\nrehome sim --seeds 7 --faults crash,hang --report "
        ".\nrehome sim --shrink 7\nrehome sim --seeds 7 --print >seed.yaml\n"
        "rehome sim --scenario subscriber-fails --seeds 1..10\nrehome sim --raft --seeds 1..10000\n"
        "rehome sim --raft --bug votes-twice\nrehome sim --raft --find split-vote",
    .lacks = OPTIONS_CLUSTER | OPTIONS_NO_WAIT,
    .doc = "Whole clusters in virtual time: the same code, no root, no network.",
    .rows = {
        {"seeds", 's', "A..B", "which seeds; each draws a cluster, its traffic and its faults",
         NULL, &words.seeds},
        {"raft", 0, NULL,
         "search Raft itself: each seed is a short trial of three to five servers, dense with "
         "faults",
         &words.raft, NULL},
        {"bug", 0, "NAME",
         "with --raft: switch one rule of Raft off, and find the shortest exercise in which that "
         "does harm; `list` prints the names",
         NULL, &words.bug},
        {"find", 0, "GOAL",
         "with --raft: find the shortest exercise that reaches a named goal, or whose trace has "
         "these words; `list` prints the names",
         NULL, &words.find},
        {"jobs", 'j', "N", "seeds at a time " OPTIONS_JOBS_DEFAULT, NULL, &words.jobs},
        {"profile", 0, "NAME", "lab or srnd; default: drawn from the seed", NULL, &words.profile},
        {"sip", 0, NULL, "make some phones of each drawn cluster simulated SIP phones", &words.sip,
         NULL},
        {"cti", 0, NULL, "give each drawn cluster a CTI Server, and clients of it", &words.cti,
         NULL},
        {"islands", 0, NULL, "give each drawn cluster the policy `partition: islands`",
         &words.islands, NULL},
        {"faults", 0, "LIST", "only these, as crash,hang,partition; none: no faults", NULL,
         &words.faults},
        {"faults-max", 0, "N", "only the first N faults of each seed", NULL, &words.faults_max},
        {"only", 0, "LIST", "only these faults of the seed by number, as 2,5", NULL, &words.only},
        {"traffic", 0, "PERCENT", "only this share of the seed's traffic", NULL, &words.traffic},
        {"shrink", 0, "SEED",
         "find the fewest faults and the least traffic that make it fail; with --scenario, the "
         "fewest of its list; with --raft, the shortest exercise",
         NULL, &words.shrink},
        {"print", 0, NULL, "print the seed's scenario file, and play nothing", &words.print, NULL},
        {"scenario", 0, "NAME",
         "play this scenario, or a file of your own (./mine.yaml), instead of drawn faults", NULL,
         &words.scenario},
        {"trigger", 0, "T", "which of its faults (default: the first)", NULL, &words.trigger},
        {"target", 0, "NAME", "the process, or role, for `break` steps that name none", NULL,
         &words.target},
        {"topology", 't', "FILE", "of the scenario, another one", NULL, &words.topology},
        {"all-checks", 0, NULL, "for one seed of a scenario: " JUDGE_PRINT_ALL_CHECKS,
         &form.all_checks, NULL},
        {"report", 'r', "DIR", "keep the run of one seed in DIR, or those that fail in DIR/seed-N",
         NULL, &words.report},
#ifdef REHOME_PLANTS
        {"plant", 0, "NAME", "with this bug planted (docs/development/testing.md)", NULL,
         &words.plant},
#endif
    }};

int command_sim(const struct options *o, struct view *)
{
    static struct range r;
    struct scenario_all all = {0};
    const uint32_t jobs = options_jobs(words.jobs);

    r.ask = (struct sim_seed){.profile = words.profile,
                              .kinds_text = words.faults,
                              .report = words.report,
                              .plant = words.plant,
                              .sip = words.sip,
                              .cti = words.cti,
                              .islands = words.islands,
                              .quiet = o->quiet};
    refuse_others_with_raft();
    (void)options_choice("profile", words.profile, "lab|srnd");
    read_selection(&r.ask);
    read_plant(words.plant);
    read_scenario(&all, &r);
    if (words.bug != NULL || words.find != NULL) {
        scenario_free(&all);
        return run_quest(jobs, o);
    }

    read_seeds(&r, o->json);
    r.ask.alone = r.n == 1;

    int code = OUTCOME_DONE;
    if (words.raft) {
        code = search_raft(&r, jobs, o);
    } else if (words.print) {
        code = print_scenario(&r.ask, r.first);
    } else if (words.shrink != NULL) {
        code = scenario_shrink(&r.ask, r.first, jobs, o->json);
    } else if (r.ask.scenario != NULL && r.ask.alone && words.report == NULL &&
               (!o->json || scenario_is_exercise(r.ask.scenario))) {
        code = run_with_ending(&r, o);
    } else {
        code = run_range(&r, jobs, o);
    }

    scenario_free(&all);
    free(r.digests);
    free(r.failures);
    return code;
}
