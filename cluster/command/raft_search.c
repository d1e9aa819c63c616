#include "cluster/command/raft_search.h"

#include "cluster/chaos/random/scenario_shrink.h"
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/search/search.h"
#include "cluster/chaos/search/trial_shrink.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/host/workdir/run_folder.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"
#include "node/base/plural.h"

#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#define SHOWN_MAX 10 /* failures that are printed */
#define LINE_LEN  128

/* "rehome sim --raft --shrink 42" */
static const char *line_of(const struct raft_search_ask *ask, const char *option, uint64_t seed,
                           char ret[LINE_LEN])
{
    snprintf(ret, LINE_LEN, "rehome sim --raft --%s %" PRIu64 "%s%.40s", option, seed,
             ask->plant != NULL ? " --plant " : "", ask->plant != NULL ? ask->plant : "");
    return ret;
}

/* -- A range of seeds. -- */

struct playing {
    const struct raft_search_ask *ask;
    struct seed_log *log;
};

enum total {
    DIGEST,
    EVENTS,
    ELECTIONS,
    SNAPSHOTS,
    TRUNCATIONS,
    CHANGES,
    VIRTUAL_US,
    MEMORY_KIB,
    TOTALS
};

static void store_trial(const struct search *s, uint64_t seed, const struct search_trial *t)
{
    const struct playing *p = s->context;
    const struct trial_counts *c = &t->counts;
    const uint64_t totals[TOTALS] = {[DIGEST] = c->digest,
                                     [EVENTS] = c->events,
                                     [ELECTIONS] = c->elections,
                                     [SNAPSHOTS] = c->snapshots,
                                     [TRUNCATIONS] = c->truncations,
                                     [CHANGES] = c->changes,
                                     [VIRTUAL_US] = (uint64_t)c->virtual_us,
                                     [MEMORY_KIB] = t->memory_kib};
    const char *observed = t->failure.check[0] != '\0' ? t->failure.observed : "";

    seed_log_add(p->log, seed,
                 json_pack("{s:s, s:o, s:o, s:o}", "check", t->failure.check, "observed",
                           json_text_of(observed), "totals", seed_log_list(totals, TOTALS), "fired",
                           seed_log_list(c->fired, FAULT_COUNT)));
}

static bool take_trial(void *search, uint64_t seed, json_t *stored)
{
    struct search *s = search;
    struct search_trial t = {0};
    uint64_t totals[TOTALS];
    if (!json_is_string(json_object_get(stored, "check")) ||
        !seed_log_numbers(json_object_get(stored, "totals"), TOTALS, totals) ||
        !seed_log_numbers(json_object_get(stored, "fired"), FAULT_COUNT, t.counts.fired)) {
        return false;
    }

    t.counts.digest = totals[DIGEST];
    t.counts.events = totals[EVENTS];
    t.counts.elections = totals[ELECTIONS];
    t.counts.snapshots = totals[SNAPSHOTS];
    t.counts.truncations = totals[TRUNCATIONS];
    t.counts.changes = totals[CHANGES];
    t.counts.virtual_us = (int64_t)totals[VIRTUAL_US];
    t.memory_kib = totals[MEMORY_KIB];
    json_text_bytes(json_object_get(stored, "check"), t.failure.check, sizeof t.failure.check);
    json_text_bytes(json_object_get(stored, "observed"), t.failure.observed,
                    sizeof t.failure.observed);

    search_add(s, seed, &t);
    if (t.failure.check[0] != '\0') {
        s->progress(s, 1);
    }
    return true;
}

static bool has_bar(const struct raft_search_ask *ask)
{
    return !ask->quiet && isatty(STDERR_FILENO) != 0;
}

static void on_progress(const struct search *s, size_t new_failures)
{
    const struct playing *p = s->context;
    const struct raft_search_ask *ask = p->ask;
    fputs(has_bar(ask) ? "\r\033[K" : "", stderr);

    for (size_t i = s->failures_n - new_failures; i < s->failures_n && i < SHOWN_MAX; i++) {
        const struct search_failure *f = &s->failures[i];
        char line[LINE_LEN], typed[ADVICE_MAX];
        fprintf(stderr, "seed %" PRIu64 ": %s: %s\n  shrink it:  %s\n", f->seed, f->failure.check,
                f->failure.observed, advice_typed(line_of(ask, "shrink", f->seed, line), typed));
    }

    if (has_bar(ask) && s->done < ask->n) {
        fprintf(stderr, "%" PRIu64 " of %" PRIu64 " trials, %zu failed", s->done, ask->n,
                s->failures_n);
    }
}

static json_t *range_json(const struct raft_search_ask *ask, const struct search *s, double wall_s)
{
    const struct trial_counts *c = &s->counts;
    json_t *faults = json_object();
    json_t *failed = json_array();
    json_t *failures = json_array();
    char digest[20], line[LINE_LEN];
    snprintf(digest, sizeof digest, "%016" PRIx64, c->digest);

    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        json_object_set_new(faults, fault_word(k), json_integer((json_int_t)c->fired[k]));
    }
    for (const struct search_failure *f = s->failures; f < s->failures + s->failures_n; f++) {
        json_array_append_new(failed, json_integer((json_int_t)f->seed));
        json_array_append_new(failures,
                              json_pack("{s:I, s:o, s:o, s:s}", "seed", (json_int_t)f->seed,
                                        "check", json_text_of(f->failure.check), "observed",
                                        json_text_of(f->failure.observed), "rerun",
                                        line_of(ask, "seeds", f->seed, line)));
    }

    /* The keys are those of any `sim`, so those about phones are there too. */
    return json_pack(
        "{s:i, s:I, s:I, s:o, s:f, s:f, s:o, s:I, s:i, s:i, s:I, s:i, s:i, s:I, s:I, s:s, s:o, "
        "s:[]}",
        "schema", 1, "seeds", (json_int_t)ask->n, "first", (json_int_t)ask->first, "failed", failed,
        "virtual_s", (double)c->virtual_us / 1e6, "wall_s", wall_s, "faults", faults, "events",
        (json_int_t)c->events, "legs", 0, "records", 0, "elections", (json_int_t)c->elections,
        "pg_active", 0, "devices_lost", 0, "snapshots", (json_int_t)c->snapshots, "memory_mib",
        (json_int_t)(s->memory_kib / 1024), "digest", digest, "failures", failures, "void");
}

static void print_text(const struct search *s, double wall_s)
{
    const struct trial_counts *c = &s->counts;
    uint64_t faults = 0;
    for (size_t k = 0; k < FAULT_COUNT; k++) {
        faults += c->fired[k];
    }

    printf("%" PRIu64 " %s, %zu failed: %.0f virtual seconds in %.1f s, %" PRIu64 " MiB at most\n",
           s->done, plural_of(s->done, "trial", "trials"), s->failures_n,
           (double)c->virtual_us / 1e6, wall_s, s->memory_kib / 1024);
    printf("%" PRIu64 " %s, %" PRIu64 " %s, %" PRIu64 " %s, %" PRIu64 " %s, digest %016" PRIx64
           "\n",
           faults, plural_of(faults, "fault", "faults"), c->elections,
           plural_of(c->elections, "election", "elections"), c->truncations,
           plural_of(c->truncations, "overwritten log", "overwritten logs"), c->snapshots,
           plural_of(c->snapshots, "snapshot", "snapshots"), c->digest);
}

static int play_range(const struct raft_search_ask *ask, struct seed_range *range, struct search *s)
{
    TRY(seed_range_open(range));
    s->seeds = range->log.missing;
    s->n = range->log.missing_n;

    const bool whole = search_run(s);
    const double wall_s = seed_range_wall_s(range);
    fputs(has_bar(ask) ? "\r\033[K" : "", stderr);
    if (s->failures_n > SHOWN_MAX) {
        outcome_progress("and %zu more failed", s->failures_n - SHOWN_MAX);
    }
    if (!whole) {
        return seed_range_cut_short();
    }

    if (!ask->json) {
        print_text(s, wall_s);
    }
    return seed_range_end(range, s->done, range_json(ask, s, wall_s),
                          s->failures_n > 0 ? OUTCOME_NO : OUTCOME_DONE);
}

int raft_search_range(const struct raft_search_ask *ask, struct seed_range *range)
{
    const struct playing playing = {ask, &range->log};
    struct search s = {.jobs = ask->jobs,
                       .until_us = range->until_us,
                       .context = &playing,
                       .progress = on_progress,
                       .each = range->log.report != NULL ? store_trial : NULL};
    range->name = "raft";
    range->log.options = json_pack("{s:b, s:o}", "--raft", 1, "--plant", json_text_of(ask->plant));
    range->log.context = &s;
    range->log.take = take_trial;

    const int code = play_range(ask, range, &s);
    free(s.failures);
    return seed_range_close(range, code);
}

/* -- One seed. -- */

static int find_trial(const struct raft_search_ask *ask, bool shrinks, struct trial_shrunk *ret)
{
    tick_catch_interrupts();
    if (trial_shrink(ask->first, shrinks, ask->jobs, ret)) {
        return OUTCOME_DONE;
    }
    return seed_range_cut_short();
}

static bool has_failed(const struct trial_shrunk *found)
{
    return found->failure.check[0] != '\0';
}

void raft_search_put_file(const struct trial *t)
{
    puts("# `rehome scenario run FILE --backend sim` plays it, and `rehome open --sim --scenario "
         "FILE` shows it.");
    trial_print(stdout, t);
}

int raft_search_print(const struct raft_search_ask *ask, bool shrinks)
{
    static struct trial_shrunk found;
    TRY(find_trial(ask, shrinks, &found));
    if (shrinks && !has_failed(&found)) {
        return scenario_shrink_passes(ask->first, ask->json);
    }

    raft_search_put_file(&found.trial);
    return shrinks ? OUTCOME_NO : OUTCOME_DONE;
}

/* The file is read like any other, so the answer is the one that its reader will get. */
static int play_file(const char *folder, const char *path, json_t **ret_verdict)
{
    static struct sim_outcome outcome;
    struct scenario_all all = {0};
    const struct scenario *s = NULL;

    int code = scenario_open(path, &all, &s);
    if (code == OUTCOME_DONE) {
        const struct scenario_sim_options options = {.scenario = s,
                                                     .trigger = &s->triggers[0],
                                                     .seed = strtoull(scenario_seed(s), NULL, 10),
                                                     .folder = folder,
                                                     .quiet = true};
        code = scenario_sim_run(&options, &outcome, ret_verdict);
    }

    scenario_free(&all);
    return code;
}

int raft_search_keep(const char *name, const struct trial *t, char ret_path[SCENARIO_PATH_LEN],
                     json_t **ret_verdict_or_null)
{
    struct workdir workdir;
    struct out_file file;
    char folder[WORKDIR_PATH_MAX];
    TRY(workdir_find(&workdir));
    TRY(run_folder_make(&workdir, name, folder));

    snprintf(ret_path, SCENARIO_PATH_LEN, "%.*s/%.*s.yaml", SCENARIO_PATH_LEN - 2 * NAME_LEN,
             folder, NAME_LEN, name);
    trial_print(out_file_begin(&file), t);
    TRY(out_file_end(&file, ret_path));
    if (ret_verdict_or_null == NULL) {
        return OUTCOME_DONE;
    }

    TRY(play_file(folder, ret_path, ret_verdict_or_null));
    run_folder_point(&workdir, folder);
    return OUTCOME_DONE;
}

void raft_search_put_watch(const char *path)
{
    char line[ADVICE_MAX] = "rehome open --sim --scenario";
    char typed[ADVICE_MAX];
    (void)advice_add(line, sizeof line, path);
    printf("watch it:  %s\n", advice_typed(line, typed));
}

static void print_steps(const struct raft_search_ask *ask, const struct trial_shrunk *found)
{
    printf("seed %" PRIu64 ": %u of %u steps %s enough:\n\n", ask->first, found->trial.steps_n,
           found->drawn, plural_of(found->trial.steps_n, "is", "are"));
    trial_print(stdout, &found->trial);
    putchar('\n');
}

static void print_answer(const struct raft_search_ask *ask, const struct trial_shrunk *found,
                         const char *path, const json_t *verdict)
{
    if (verdict != NULL) {
        judge_print(verdict, (struct judge_print_form){.all_checks = ask->form.all_checks,
                                                       .is_shrunk = true});
        raft_search_put_watch(path);
    } else {
        printf("The last of these steps leads to a crash: %s\nthe file:  %s\n",
               found->failure.observed, path);
    }
}

int raft_search_shrink(const struct raft_search_ask *ask)
{
    static struct trial_shrunk found;
    TRY(find_trial(ask, true, &found));
    if (!has_failed(&found)) {
        return scenario_shrink_passes(ask->first, ask->json);
    }

    if (!ask->json) {
        print_steps(ask, &found);
    }

    char name[NAME_LEN], path[SCENARIO_PATH_LEN];
    json_t *verdict = NULL;
    const bool crashes = strcmp(found.failure.check, SAME_FAILURE_CRASH) == 0;
    snprintf(name, sizeof name, "trial-%" PRIu64, ask->first);
    TRY(raft_search_keep(name, &found.trial, path, crashes ? NULL : &verdict));

    if (ask->json) {
        char line[ADVICE_MAX] = "rehome sim --scenario";
        (void)advice_add(line, sizeof line, path);
        table_json(json_pack("{s:i, s:I, s:s, s:o, s:i, s:i, s:i, s:o, s:o, s:O*}", "schema", 1,
                             "seed", (json_int_t)ask->first, "check", found.failure.check,
                             "observed", json_text_of(found.failure.observed), "drawn",
                             (int)found.drawn, "left", (int)found.trial.steps_n, "played",
                             (int)found.played, "file", json_text_of(path), "rerun",
                             json_text_of(line), "raft", json_object_get(verdict, "raft")));
    } else {
        print_answer(ask, &found, path, verdict);
    }

    json_decref(verdict);
    return OUTCOME_NO;
}
