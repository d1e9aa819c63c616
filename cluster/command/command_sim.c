/* The subcommand `sim`: plays ranges of seeds in virtual time, and prints or shrinks one seed. */
#include "cluster/chaos/random/chaos_draw.h"
#include "cluster/chaos/random/scenario_shrink.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/command/command.h"
#include "cluster/command/raft_quest.h"
#include "cluster/command/sim_range.h"
#include "cluster/command/verdict_output.h"
#include "cluster/terminal/tick.h"
#include "node/base/nearest.h"
#include "node/base/plant.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct {
    const char *seeds, *shrink, *jobs, *profile, *faults, *faults_max, *only, *traffic, *report,
        *scenario, *trigger, *target, *topology, *plant, *bug, *find, *stop_after, *junit;
    bool raft, print, sip, cti, islands;
} words;
static struct judge_print_form form;

/* What the command line asks for. */
struct range {
    uint64_t first, n;
    struct sim_seed ask;
    struct seed_range seeds;
};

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
static int search_raft(struct range *r, uint32_t jobs, const struct options *o)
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
    return words.shrink != NULL ? raft_search_shrink(&ask) : raft_search_range(&ask, &r->seeds);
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
    refuse_with_raft("--sip", words.sip);
    refuse_with_raft("--cti", words.cti);
    refuse_with_raft("--islands", words.islands);
}

static void refuse_without_range(const char *option, bool is_given)
{
    if (is_given &&
        (words.print || words.shrink != NULL || words.bug != NULL || words.find != NULL)) {
        exit(outcome_error(OUTCOME_USAGE, "rehome sim --help",
                           "%s does not go with --print, --shrink, --bug or --find", option));
    }
}

static void prepare_range(const struct options *o, struct seed_range *ret)
{
    refuse_without_range("--from", o->from[0] != NULL);
    refuse_without_range("--stop-after", words.stop_after != NULL);
    refuse_without_range("--junit", words.junit != NULL);
    refuse_without_range("--raft --report", words.raft && words.report != NULL);
    verdict_output_withdraw(NULL, words.junit);

    *ret = (struct seed_range){.log = {.from = o->from, .report = words.report},
                               .junit = words.junit,
                               .began_us = tick_now_us(),
                               .json = o->json,
                               .quiet = o->quiet};
    if (words.stop_after != NULL) {
        ret->until_us =
            ret->began_us + options_duration_ms("--stop-after", words.stop_after) * INT64_C(1000);
    }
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
        {"report", 'r', "DIR",
         "keep the results in DIR, with the run of one seed, or those that fail in DIR/seed-N",
         NULL, &words.report},
        OPTIONS_FROM,
        {"stop-after", 0, "TIME", VERDICT_OUTPUT_STOP_AFTER, NULL, &words.stop_after},
        {"junit", 0, "FILE", "write the result there, as JUnit XML", NULL, &words.junit},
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
    prepare_range(o, &r.seeds);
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
    r.seeds.log.first = r.first;
    r.seeds.log.n = r.n;
    if (words.junit != NULL) {
        verdict_output_prepare(words.report, words.junit);
    }

    int code = OUTCOME_DONE;
    if (words.raft) {
        code = search_raft(&r, jobs, o);
    } else if (words.print) {
        code = print_scenario(&r.ask, r.first);
    } else if (words.shrink != NULL) {
        code = scenario_shrink(&r.ask, r.first, jobs, o->json);
    } else {
        code = sim_range_run(&r.ask, &r.seeds, jobs, form);
    }

    scenario_free(&all);
    return code;
}
