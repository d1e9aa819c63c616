/* The subcommand `shrink`: from a failed run to the few faults that cause its failure. */
#include "cluster/chaos/runner/scenario_virtual.h"
#include "cluster/chaos/shrink/run_shrink.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/chaos/verdict/judge_print.h"
#include "cluster/command/command.h"
#include "cluster/command/own_programs.h"
#include "cluster/judge/figures/fault_words.h"
#include "cluster/judge/judgement/bounds.h"
#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/judge/text/page_time.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/table.h"
#include "node/base/plural.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#define BACKENDS "sim|local|netns"

static const char *check, *jobs;
static struct run_shrink_options ask;

static void check_words(const struct options *o)
{
    (void)options_choice("backend", ask.backend, BACKENDS);
    own_programs_prepare(&ask.companions, ask.backend);
    ask.jobs = options_jobs(jobs);
    ask.quiet = o->quiet;
}

const struct options_spec command_shrink_spec = {
    .examples = "rehome shrink latest\nrehome shrink latest --check AT-MOST",
    .lacks = OPTIONS_CLUSTER | OPTIONS_NO_WAIT,
    .args_doc = "RUN",
    .doc = "Finds the fewest faults of a failed run (an id or a folder) that still fail the same "
           "check, and writes them to " RUN_SHRINK_FILE " in its folder. Exit 0: written, 3: the "
           "failure did not come again, 64: the run did not fail that check.",
    .rows = {{"check", 0, "ID",
              "keep to this check, or to the bound on this timing (default: the run's first "
              "reason)",
              NULL, &check},
             {"backend", 0, BACKENDS,
              "try only there (default: in the simulation, and then as the run was played)", NULL,
              &ask.backend},
             {"jobs", 'j', "N", "simulated tries at a time " OPTIONS_JOBS_DEFAULT, NULL, &jobs},
             {"with", 0, "COMMAND...", OWN_PROGRAMS_WITH, NULL, ask.companions.with},
             {"judge", 0, "COMMAND...", OWN_PROGRAMS_JUDGE, NULL, ask.companions.judge}},
    .args_min = 1,
    .args_max = 1,
    .check = check_words};

/* -- The user's programs. -- */

/* A run may come from anyone, so the commands that it has stored are never run. */
static int check_programs(const struct red_run *r)
{
    const size_t prefix = strlen(RUN_PROGRAMS_CHECK);
    const bool is_users = strncmp(r->failure.id, RUN_PROGRAMS_CHECK, prefix) == 0;
    const unsigned long nth = is_users ? strtoul(r->failure.id + prefix, NULL, 10) : 0;
    const bool lacks_judge =
        nth > OPTIONS_LIST_MAX || (nth > 0 && ask.companions.judge[nth - 1] == NULL);
    const bool lacks_with = r->programs_n > 0 && ask.companions.with[0] == NULL;

    if (lacks_judge || (lacks_with && (is_users || bounds_is_on(&r->failure, "client_back_ms")))) {
        return outcome_error(OUTCOME_USAGE, "add each --with and --judge that the run had",
                             "%s depends on your own programs, and rehome runs only those that "
                             "are on the command line",
                             r->failure.id);
    }
    if (lacks_with && !ask.quiet) {
        outcome_progress("note: the tries run without the programs of the run; --with adds them");
    }
    return OUTCOME_DONE;
}

/* -- The ending. -- */

static void add_programs(char command[ADVICE_MAX], const char *option, const char *const *all)
{
    for (; *all != NULL; all++) {
        (void)advice_add(command, ADVICE_MAX, option);
        (void)advice_add(command, ADVICE_MAX, *all);
    }
}

/* The simulation takes its seed from the file. */
static const char *command_of(const struct run_shrink_result *least, const char *file,
                              char ret[ADVICE_MAX])
{
    char seed[NAME_LEN];
    snprintf(seed, sizeof seed, "%" PRIu64, least->seed);
    snprintf(ret, ADVICE_MAX, "rehome scenario run");
    (void)advice_add(ret, ADVICE_MAX, file);
    (void)advice_add(ret, ADVICE_MAX, "--backend");
    (void)advice_add(ret, ADVICE_MAX, least->backend);

    if (!scenario_virtual_is(least->backend)) {
        add_programs(ret, "--seed", (const char *const[]){seed, NULL});
        add_programs(ret, "--with", ask.companions.with);
        add_programs(ret, "--judge", ask.companions.judge);
    }
    return ret;
}

static void print_json(const struct run_shrink_result *least, const char *file, uint32_t faults_n)
{
    json_t *result = json_pack("{s:i, s:o, s:s, s:i, s:i, s:o, s:I}", "schema", 1, "check",
                               json_text_of(ask.run->failure.id), "backend", least->backend,
                               "faults_before", (int)ask.run->faults_n, "faults", (int)faults_n,
                               "file", json_text_of(file), "seed", (json_int_t)least->seed);
    if (least->tries > 0) {
        json_object_set_new(result, "tries", json_integer(least->tries));
        json_object_set_new(result, "tries_failed", json_integer(least->failed));
    }
    table_json(result);
}

static void print_headline(const struct run_shrink_result *least, uint32_t faults_n)
{
    const struct red_run *r = ask.run;
    if (faults_n == 0) {
        printf("%s fails without any fault", r->failure.id);
    } else {
        printf("%s fails with %u of the run's %u %s", r->failure.id, faults_n, r->faults_n,
               plural_of(r->faults_n, "fault", "faults"));
    }

    if (least->tries == 0) {
        puts(", in the simulation.");
    } else {
        printf(", in %u of %u tries on real processes.\n", least->failed, least->tries);
    }
}

static void print_faults(const struct effects *all)
{
    for (const struct effect *e = all->at; e < all->at + all->ordered_n; e++) {
        const struct site_fault *f = &e->fault;
        char time[PAGE_TIME_LEN], clause[FAULT_WORDS_LEN];
        printf("  at %.1f s, %s%s: %s\n", (double)(f->from_us - all->at[0].fault.from_us) / 1e6,
               f->until_us == SITE_NEVER ? "until the end" : "for ",
               f->until_us == SITE_NEVER ? "" : page_time(f->until_us - f->from_us, time),
               fault_words_clause(all->state.topology, f, clause));
    }
}

static int print_least(const struct run_shrink_result *least, const char *file, bool json)
{
    static struct topology topology;
    static struct judged judged;
    char folder[WORKDIR_PATH_MAX + NAME_LEN], command[ADVICE_MAX], typed[ADVICE_MAX];
    json_t *verdict = NULL;

    /* A real try was judged under another name, so its verdict is written again. */
    snprintf(folder, sizeof folder, "%s/" RUN_SHRINK_RUN, ask.run->folder);
    TRY(judge_open(folder, &topology, &judged));
    const int code = judge_again(folder, NULL, &verdict);

    if (code == OUTCOME_DONE && json) {
        print_json(least, file, judged.figures.effects.ordered_n);
    } else if (code == OUTCOME_DONE) {
        print_headline(least, judged.figures.effects.ordered_n);
        print_faults(&judged.figures.effects);
        putchar('\n');

        /* So few faults are not meant to exercise everything. */
        json_object_del(json_object_get(verdict, "ending"), "never");
        judge_print_sentences(stdout, verdict);
        printf("report %s/" RECORDING_REPORT "\n", folder);
        printf("again:  %s\n", advice_typed(command_of(least, file, command), typed));
    }

    json_decref(verdict);
    judged_free(&judged);
    return code;
}

static int print_not_again(const struct run_shrink_result *least)
{
    const char *id = ask.run->failure.id;
    const uint32_t tries = least->simulated_tries + least->real_tries;
    char next[ADVICE_MAX] = "rehome shrink";
    (void)advice_add(next, sizeof next, ask.run->folder);

    if (least->real_tries > 0) {
        return outcome_error(OUTCOME_INCONCLUSIVE, "unless you have mended it, repeat the command",
                             "%s did not fail again in %u tries, of which %u were on real "
                             "processes",
                             id, tries, least->real_tries);
    }
    if (!scenario_virtual_is(ask.run->backend)) {
        return outcome_error(OUTCOME_INCONCLUSIVE, next,
                             "%s did not fail in %u simulated tries; it may need real processes",
                             id, tries);
    }
    return outcome_error(OUTCOME_INCONCLUSIVE,
                         "unless you have mended it, use the build that made the run",
                         "%s did not fail again in %u simulated tries", id, tries);
}

static int shrink(const struct options *o)
{
    char file[PATH_MAX], command[ADVICE_MAX];
    struct run_shrink_result least;
    snprintf(file, sizeof file, "%s/" RUN_SHRINK_FILE, ask.run->folder);
    TRY(check_programs(ask.run));

    const int code = run_shrink(&ask, &least);
    if (code == OUTCOME_DONE) {
        return print_least(&least, file, o->json);
    }
    if (least.backend != NULL) {
        return outcome_error((enum outcome)code, command_of(&least, file, command),
                             "stopped early; the smallest file so far has %u %s, and fails %s",
                             least.faults_n, plural_of(least.faults_n, "fault", "faults"),
                             ask.run->failure.id);
    }
    if (code == OUTCOME_INTERRUPTED) {
        return outcome_error(OUTCOME_INTERRUPTED, NULL,
                             "stopped before the failure came again, so no file was written");
    }
    return code == OUTCOME_INCONCLUSIVE ? print_not_again(&least) : code;
}

/* A seed of `rehome sim` leaves no run, so whoever types its number needs another command. */
static int find_run(const char *word, char ret_folder[WORKDIR_PATH_MAX])
{
    char why[2 * WORKDIR_PATH_MAX];
    outcome_capture(why, sizeof why);
    const int code = recorded_run_folder(word, ret_folder, WORKDIR_PATH_MAX);
    outcome_capture(NULL, 0);

    if (code != OUTCOME_DONE) {
        return outcome_error((enum outcome)code, "rehome runs      rehome sim --shrink SEED", "%s",
                             why);
    }
    return OUTCOME_DONE;
}

int command_shrink(const struct options *o, struct view *)
{
    static struct workdir workdir;
    static struct red_run run;
    char folder[WORKDIR_PATH_MAX];
    TRY(workdir_find(&workdir));
    TRY(find_run(o->args[0], folder));
    ask.workdir = &workdir;
    ask.run = &run;

    int code = red_run_open(folder, check, &run);
    if (code == OUTCOME_DONE) {
        code = shrink(o);
    }
    red_run_close(&run);
    return code;
}
