/* The subcommand `chaos`: draws random faults from a seed and plays them, once or as a campaign. */
#include "cluster/chaos/random/campaign_sum.h"
#include "cluster/chaos/random/chaos_hard.h"
#include "cluster/chaos/runner/parts.h"
#include "cluster/chaos/runner/scenario_run.h"
#include "cluster/chaos/runner/scenario_virtual.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/chaos/verdict/judge_print.h"
#include "cluster/chaos/verdict/junit.h"
#include "cluster/command/command.h"
#include "cluster/command/own_programs.h"
#include "cluster/command/verdict_output.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/fault/network.h"
#include "cluster/lab/host/backend/privileges.h"
#include "cluster/lab/host/process/build_id.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/lifecycle/cluster_run.h"
#include "cluster/lab/operator/membership.h"
#include "cluster/site/topology_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/checksum.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define BACKENDS     "local|netns|ssh|vagrant|sim"
#define DEFAULT_LAST FAULT_ROT /* later kinds need --faults, so that seeds keep their meaning */
#define WHY_LEN      256
#define RATE         12000 /* faults in 1,000 minutes, if phones detect a lost node in 3 s */

static struct {
    const char *duration, *seed, *seeds, *stop_after, *faults, *rate, *backend, *junit, *at_most,
        *report;
    bool print, hard, lose_quorum;
} words;

static struct workdir workdir;
static struct cluster site; /* with --here the running cluster; else only its topology is set */
static const struct backend *backend;   /* NULL: virtual time */
static struct scenario_run_options run; /* all but the scenario and the seed */
static struct chaos_options draw;
static struct judge_print_form form;

static void refuse_if(bool wrong, const char *why)
{
    if (wrong) {
        exit(outcome_error(OUTCOME_USAGE, "rehome chaos --help", "%s", why));
    }
}

static void check_words(const struct options *o)
{
    refuse_if(words.seed != NULL && words.seeds != NULL, "--seed or --seeds, not both");
    refuse_if(words.stop_after != NULL && words.seeds == NULL, "--stop-after is for --seeds");
    refuse_if(o->from[0] != NULL && words.seeds == NULL, "--from is for --seeds");
    refuse_if(words.print && (words.seeds != NULL || o->json),
              "--print prints one scenario, as YAML");
    refuse_if(run.here && (words.backend != NULL || run.topology != NULL || run.profile != NULL),
              "with --here the cluster has its backend, topology and profile already");

    own_programs_prepare(&run.companions, words.backend);
    (void)options_choice("backend", words.backend, BACKENDS);
    (void)options_choice("profile", run.profile, COMMAND_PROFILES);
    run.at_most = verdict_output_bounds(words.at_most);
    run.cluster = o->cluster;
    run.quiet = o->quiet;
    draw.lose_quorum = words.lose_quorum || words.hard;
    if (words.duration == NULL) {
        words.duration = words.hard ? "2m" : "1m";
    }
}

const struct options_spec command_chaos_spec = {
    .examples = "rehome chaos\nrehome chaos --duration 10m --seed 7 --faults crash,hang,partition\n"
                "rehome chaos --hard --topology small\n"
                "rehome chaos --seed 7 --print >chaos.yaml\nrehome chaos --seeds 1..20 --report "
                "out --junit chaos.xml",
    .lacks = OPTIONS_NO_WAIT,
    .doc = "Draws random faults from a seed, plays them under traffic in a cluster of its own, "
           "heals all, and judges the run. Exit 0: pass, 1: fail, 3: inconclusive.",
    .rows = {{"duration", 0, "TIME", "the period in which faults begin (default: 1m; --hard: 2m)",
              NULL, &words.duration},
             {"seed", 0, "N", "the seed for faults and traffic (default: a new one)", NULL,
              &words.seed},
             {"faults", 0, "KIND,...",
              "only these (default: all that can be made there, except remove, replace and entry)",
              NULL, &words.faults},
             {"rate", 0, "R", "faults a minute (default: 12, and fewer with slower timers)", NULL,
              &words.rate},
             {"lose-quorum", 0, NULL, "a majority of the nodes may have faults at once",
              &words.lose_quorum, NULL},
             {"hard", 0, NULL,
              "add long, severe and aimed faults, and many snapshots; implies --lose-quorum",
              &words.hard, NULL},
             {"topology", 't', "FILE", "a topology file, or the name of a delivered one", NULL,
              &run.topology},
             {"profile", 0, COMMAND_PROFILES, "the timer profile", NULL, &run.profile},
             {"backend", 0, BACKENDS,
              "the backend; sim is virtual time (default: netns for root, else local)", NULL,
              &words.backend},
             BACKEND_PLACE_ROWS(run.place),
             {"here", 0, NULL, "in the cluster that is up", &run.here, NULL},
             {"print", 0, NULL, "print the scenario file, and play nothing", &words.print, NULL},
             {"seeds", 0, "A..B", "a campaign: a run for each; the same command resumes it", NULL,
              &words.seeds},
             {"stop-after", 0, "TIME", VERDICT_OUTPUT_STOP_AFTER, NULL, &words.stop_after},
             OPTIONS_FROM,
             {"report", 0, "DIR", "put report and scenario there, too; keep a campaign there", NULL,
              &words.report},
             {"all-checks", 0, NULL, JUDGE_PRINT_ALL_CHECKS, &form.all_checks, NULL},
             {"junit", 0, "FILE", VERDICT_OUTPUT_JUNIT, NULL, &words.junit},
             {"at-most", 0, "FIELD=MS,...", VERDICT_OUTPUT_AT_MOST, NULL, &words.at_most},
             {"with", 0, "COMMAND...", OWN_PROGRAMS_WITH, NULL, run.companions.with},
             {"judge", 0, "COMMAND...", OWN_PROGRAMS_JUDGE, NULL, run.companions.judge}},
    .check = check_words};

/* -- What is drawn, and for which site. -- */

static const char *best_backend(void)
{
    /* An ordinary user's seed draws the same faults whether or not user namespaces are allowed. */
    if (network_is_rootless()) {
        return "local";
    }

    char why[WHY_LEN];
    outcome_capture(why, sizeof why);
    const int code = backend_netns.permitted("");
    outcome_capture(NULL, 0);
    if (code == OUTCOME_DONE) {
        return "netns";
    }

    /* Root would expect network faults, so explain why there are none. */
    if (geteuid() == 0 && !run.quiet) {
        outcome_progress("playing without network faults: %s", why);
    }
    return "local";
}

/* Draw the faults for the current voters, which may be fewer than the topology's nodes. */
static void follow_members(void)
{
    static struct topology now;
    struct operator_client *client = NULL;
    outcome_need(operator_open(&site, &client));
    membership_topology(client, &site, &now);
    operator_close(&client);
    draw.topology = &now;
}

static void find_site(void)
{
    static char path[WORKDIR_PATH_MAX];
    draw.topology = &site.topology;
    if (run.here) {
        outcome_need(context_cluster(run.cluster, &site));
        if (!workdir_running(&workdir, site.name)) {
            exit(outcome_error(OUTCOME_UNREACHABLE, site.again, "cluster '%s' is down", site.name));
        }
        backend = backend_of(&site);
        workdir_path(&site, path, sizeof path, "topology.yaml");
        draw.site = path;
        follow_members();
        return;
    }

    if (words.backend == NULL) {
        words.backend = best_backend();
    }
    if (!scenario_virtual_is(words.backend)) {
        outcome_need(backend_named(words.backend, &backend));
        run.topology = backend_topology(backend, run.topology);
        site.disks = backend->away || scenario_run_has_disks(backend);
    }
    run.backend = words.backend;

    draw.site = run.topology != NULL ? run.topology : "default";
    outcome_need(cluster_run_topology(draw.site, path, sizeof path));
    if (topology_file_prepare(path, &(struct topology_change){.profile = run.profile}, stderr,
                              &site.topology, NULL, NULL) != ERR_OK) {
        exit(OUTCOME_CONFIG);
    }
}

/* Whether we can create cgroups with limits. In a container the cgroup v2 root is really an inner
 * group (it has a cgroup.type) that holds processes, so its children cannot have limits. */
static bool has_control_groups(void)
{
    return geteuid() == 0 && access("/sys/fs/cgroup/cgroup.type", F_OK) != 0 &&
           (access("/sys/fs/cgroup/cgroup.subtree_control", W_OK) == 0 ||
            (access("/sys/fs/cgroup/cpu", W_OK) == 0 &&
             access("/sys/fs/cgroup/memory", W_OK) == 0));
}

/* What is missing to draw this kind of fault, or NULL. On remote machines `unplug` and `power` must
 * be named in --faults: the unplugged address may carry our ssh, and power may have to be restored
 * by hand. */
static const char *lack_of(enum fault_kind kind, bool named)
{
    const enum fault_place place = backend != NULL ? fault_row(kind)->place : FAULT_PLACE_ANY;
    const bool away = backend != NULL && backend->away;
    if ((chaos_draw_kinds(draw.topology, draw.lose_quorum) & CHAOS_DRAW_KIND(kind)) == 0) {
        return "a target that this site lacks, or needs for its quorum";
    }
    if (fault_row(kind)->target == FAULT_TARGET_MEMBERS && draw.lose_quorum) {
        return words.hard ? "a quorum that is kept, so not --hard" : "a quorum that is kept";
    }

    if (place == FAULT_PLACE_CUTS && backend->cut == NULL) {
        return "--backend netns";
    }
    if (kind == FAULT_SLOW && backend == &backend_netns &&
        privileges_obstacle(PRIVILEGES_SLOW) != NULL) {
        return "root, or user namespaces with netem or /dev/net/tun";
    }
    if (place == FAULT_PLACE_DISKS && !site.disks) {
        return run.here ? "a cluster that was started with --disks"
                        : "/dev/fuse, and root or --backend netns";
    }
    if (place == FAULT_PLACE_ROOT && !away && !has_control_groups()) {
        return "root, and the control groups of the machine";
    }
    if (away && !named && (kind == FAULT_POWER || kind == FAULT_UNPLUG)) {
        return "a word in --faults, on machines";
    }
    return NULL;
}

static void choose_kinds(void)
{
    uint32_t named = 0;
    if (words.faults != NULL) {
        named = verdict_output_kinds(words.faults, "rehome chaos --faults");
    }

    draw.any_kind = words.faults == NULL;

    char left_out[FAULT_COUNT * NAME_LEN] = "";
    char *end = left_out;
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        const bool asked = (named & CHAOS_DRAW_KIND(k)) != 0;
        if (!asked && k > DEFAULT_LAST) {
            continue;
        }
        const char *lack = lack_of(k, asked);
        if (lack != NULL && asked) {
            exit(outcome_error(OUTCOME_CONFIG, "rehome chaos --backend sim",
                               "the fault %s needs %s", fault_word(k), lack));
        }

        if (lack != NULL) {
            end = stpcpy(stpcpy(end, ", "), fault_word(k));
        } else if (asked || words.faults == NULL) {
            draw.kinds |= CHAOS_DRAW_KIND(k);
        }
    }

    refuse_if(chaos_draw_kinds(draw.topology, draw.lose_quorum) == 0,
              "every fault would cost this site its quorum; add --lose-quorum to allow that");
    refuse_if(draw.kinds == 0, "there is no kind of fault left to draw");
    if (end != left_out && words.faults == NULL && !run.quiet) {
        outcome_progress("not drawn here: %s; name one in --faults to see what it needs",
                         left_out + 2);
    }
}

static void count_faults(void)
{
    const struct topology_timers *t = &site.topology.timers;
    const int64_t ms = options_duration_ms("--duration", words.duration);
    int64_t rate = 0;
    if (words.rate != NULL) {
        rate = options_rate("--rate", words.rate);
    } else {
        rate = RATE * INT64_C(3000000) / (t->phone_keepalive.us * t->phone_misses);
    }

    const int64_t faults = (ms * rate + 60000000 - 1) / 60000000;
    if (faults < 1 || faults > SCENARIO_ENTRIES_MAX) {
        exit(outcome_error(OUTCOME_USAGE, "rehome chaos --duration 10m --seeds 1..100",
                           "that makes %" PRId64 " faults, and one run has 1 to %d", faults,
                           SCENARIO_ENTRIES_MAX));
    }
    draw.duration_us = ms * 1000;
    draw.faults = (uint32_t)faults;

    if (words.hard && !chaos_hard_fits(&draw)) {
        exit(outcome_error(OUTCOME_USAGE, "rehome chaos --hard --duration 10m --seeds 1..100",
                           "with --hard that may make more than the %d faults of one run",
                           SCENARIO_ENTRIES_MAX));
    }
}

static void print_left_out_of_hard(void)
{
    char names[CHAOS_HARD_NAMES_LEN];
    chaos_hard_left_out(&draw, names);
    if (names[0] != '\0') {
        outcome_progress("--hard lacks the kinds of fault or the processes for: %s", names);
    }
    if (run.here) {
        outcome_progress(
            "a running cluster keeps its raft.snapshot_every and its people, so --hard may "
            "see few snapshots and missed calls");
    }
}

static struct scenario *draw_scenario(uint64_t seed)
{
    struct scenario *s = chaos_draw(&draw, seed);
    if (words.hard) {
        chaos_hard_add(&draw, seed, s);
    }
    return s;
}

static void add_option(char command[ADVICE_MAX], const char *option, const char *value_or_null)
{
    refuse_if(!advice_add(command, ADVICE_MAX, option) ||
                  (value_or_null != NULL && !advice_add(command, ADVICE_MAX, value_or_null)),
              "the options are too long");
}

/* Write the command line that repeats this run, without the options for ranges and output. */
static void write_command(char ret[ADVICE_MAX])
{
    snprintf(ret, ADVICE_MAX, "rehome chaos");
    for (const struct option_row *row = command_chaos_spec.rows; row->name != NULL; row++) {
        char option[NAME_LEN];
        snprintf(option, sizeof option, "--%s", row->name);
        const bool given = row->text != NULL ? *row->text != NULL : row->flag != NULL && *row->flag;
        if (!given ||
            strstr("--seeds --stop-after --report --junit --print --all-checks", option) != NULL) {
            continue;
        }

        add_option(ret, option, row->text != NULL ? *row->text : NULL);
        for (uint32_t i = 1; row->text != NULL && options_is_list(row) && row->text[i] != NULL;
             i++) {
            add_option(ret, option, row->text[i]);
        }
    }
}

/* -- Playing. -- */

static int play_real(json_t **ret_verdict)
{
    if (!run.here) {
        TRY(context_none_up(&workdir, "rehome down      rehome chaos --here"));
    }
    return scenario_run(&workdir, &run, ret_verdict);
}

static int play(uint64_t seed, json_t **ret_verdict)
{
    struct scenario *s = draw_scenario(seed);
    run.scenario = s;
    run.trigger = &s->triggers[0];
    run.seed = seed;
    run.seed_set = true;

    if (!run.quiet && !words.hard && s->faults_count < draw.faults) {
        outcome_progress("this site has room for %u of %u faults in that time", s->faults_count,
                         draw.faults);
    }

    int code = OUTCOME_DONE;
    if (backend != NULL) {
        code = play_real(ret_verdict);
    } else {
        code = scenario_virtual_run(&workdir, &run, ret_verdict);
    }
    scenario_file_free(&s);
    return code;
}

static uint32_t choose_seed(void)
{
    if (words.seed != NULL) {
        return options_number("--seed", words.seed, 0, UINT32_MAX);
    }
    return (uint32_t)(tick_wall_us() % 1000000);
}

static int play_one(const struct options *o, const char *command)
{
    const uint32_t seed = choose_seed();
    char next[ADVICE_MAX];
    json_t *verdict = NULL;
    snprintf(next, sizeof next, "%.*s --seed %u", ADVICE_MAX - 32, command, seed);

    if (words.print) {
        struct scenario *s = draw_scenario(seed);
        printf(
            "# Drawn from seed %u for the profile %s; `rehome scenario run FILE%s%s` plays it.\n",
            seed, site.topology.timers.profile, run.profile != NULL ? " --profile " : "",
            run.profile != NULL ? run.profile : "");
        scenario_file_print(stdout, s);
        scenario_file_free(&s);
        return OUTCOME_DONE;
    }

    if (!o->quiet) {
        outcome_advice("again:", next);
    }
    run.report_folder = words.report;
    const int code = play(seed, &verdict);
    return verdict_output_print(o, form, verdict, words.junit, code);
}

static int write_campaign_junit(const struct campaign *c, const json_t *verdicts)
{
    char why[WHY_LEN];
    const uint64_t missing = c->n - json_array_size(verdicts);
    snprintf(why, sizeof why, "There is no verdict for %" PRIu64 " of the %" PRIu64 " seeds.",
             missing, c->n);
    return junit_write(words.junit, &(struct junit){.verdicts = verdicts,
                                                    .campaign = true,
                                                    .unfinished = missing > 0 ? why : NULL});
}

/* Print the command that plays the first failed seed alone. */
static void advise_repeat(const struct options *o, const char *command, const json_t *verdicts)
{
    char next[ADVICE_MAX];
    for (size_t i = 0; i < json_array_size(verdicts) && !o->quiet; i++) {
        const json_t *verdict = json_array_get(verdicts, i);
        if (judge_outcome(verdict) == OUTCOME_NO) {
            snprintf(next, sizeof next, "%.*s --seed %lld", ADVICE_MAX - 32, command,
                     (long long)json_integer_value(json_object_get(verdict, "seed")));
            fflush(stdout);
            outcome_advice("again:", next);
            judge_print_shrink(stderr, verdict);
            return;
        }
    }
}

static json_t *programs_json(const char *const *commands)
{
    json_t *list = commands[0] != NULL ? json_array() : json_null();
    for (; *commands != NULL; commands++) {
        json_array_append_new(list, json_text_of(*commands));
    }
    return list;
}

/* What decides the runs of a campaign, on whichever machine. */
static json_t *options_json(void)
{
    char *topology = topology_text_of(draw.topology);
    json_t *options = json_pack(
        "{s:s, s:b, s:b, s:b, s:o, s:i, s:o, s:b, s:s, s:O?, s:o, s:o, s:o}", "--backend",
        backend != NULL ? backend->word : SCENARIO_VIRTUAL_BACKEND, "--here", (int)run.here,
        "--hard", (int)words.hard, "--lose-quorum", (int)draw.lose_quorum, "--duration",
        json_sprintf("%.10gs", (double)draw.duration_us / 1e6), "the number of faults",
        (int)draw.faults, "the list of faults", parts_kinds(draw.kinds), "--faults",
        (int)!draw.any_kind, "--profile", site.topology.timers.profile, "--at-most", run.at_most,
        "--with", programs_json(run.companions.with), "--judge",
        programs_json(run.companions.judge), "the hash of the topology", parts_hash(topology));
    free(topology);
    return options;
}

static int play_range(const struct options *o, const char *command)
{
    char folder[WORKDIR_PATH_MAX + NAME_LEN], what[ADVICE_MAX + 2 * NAME_LEN], build[NAME_LEN];
    const uint64_t programs = build_id_sum();
    const uint64_t origin = run.here ? checksum_number(programs, site.wall_us) : programs;
    snprintf(build, sizeof build, "%016" PRIx64, origin);

    struct campaign c = {.workdir = &workdir,
                         .folder = words.report != NULL ? words.report : folder,
                         .what = what,
                         .build = build,
                         .options = options_json(),
                         .from = o->from,
                         .quiet = o->quiet,
                         .play = play};
    c.n = verdict_output_seeds(words.seeds, "rehome chaos --seeds 1..20", &c.first);
    refuse_if(c.first + c.n - 1 > UINT32_MAX, "a seed is 4294967295 at most");
    if (words.stop_after != NULL) {
        c.stop_after_us = options_duration_ms("--stop-after", words.stop_after) * INT64_C(1000);
    }

    snprintf(what, sizeof what, "%s # site %016" PRIx64 ", kinds %x", command, site.topology.hash,
             draw.kinds);
    snprintf(folder, sizeof folder, "%s/campaigns/%016" PRIx64, workdir.root,
             checksum_bytes(origin, what, strlen(what)));
    if (!o->quiet) {
        fprintf(stderr, "campaign %s\n", c.folder);
    }

    json_t *verdicts = json_array();
    int code = campaign_run(&c, verdicts);
    if (json_array_size(verdicts) > 0) {
        const int sum = campaign_sum_print(&c, verdicts, o->json);
        advise_repeat(o, command, verdicts);
        const int written = write_campaign_junit(&c, verdicts);
        if (code == OUTCOME_DONE) {
            code = written != OUTCOME_DONE ? written : sum;
        }
    }
    json_decref(verdicts);
    json_decref(c.options);
    return code;
}

int command_chaos(const struct options *o, struct view *)
{
    static char command[ADVICE_MAX];
    outcome_need(workdir_find(&workdir));

    if (!words.print) {
        verdict_output_withdraw(words.report, words.junit);
    }

    find_site();
    count_faults();
    choose_kinds();
    if (words.hard && !run.quiet) {
        print_left_out_of_hard();
    }
    write_command(command);
    if (!words.print) {
        verdict_output_prepare(words.report, words.junit);
    }

    if (words.seeds != NULL) {
        return play_range(o, command);
    }
    return play_one(o, command);
}
