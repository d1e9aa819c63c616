/* up, down: start and stop a cluster. */
#include "cluster/chaos/verdict/judge.h"
#include "cluster/chaos/verdict/judge_print.h"
#include "cluster/command/command.h"
#include "cluster/command/recovery_wait.h"
#include "cluster/judge/store/budget.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/host/address/sip_address.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/backend/rootless.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/lifecycle/cluster_run.h"
#include "cluster/lab/lifecycle/stop_time.h"
#include "cluster/lab/query/label.h"
#include "cluster/lab/state/stored_undo.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"
#include "node/base/name.h"
#include "node/config/topology_raw.h"
#include "node/runtime/os/loop.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const char *topology, *backend_word, *phones, *agents, *calls, *profile, *lan, *budget;
static struct backend_place place;
static struct address_options page;
static bool disks, evict;

/* Parse the options; an invalid number exits with 64. */
static struct cluster_run_options read_options(const struct options *o)
{
    struct cluster_run_options r = {.topology = topology,
                                    .backend = backend_word,
                                    .place = place,
                                    .cluster = o->cluster,
                                    .starter = o->cluster != NULL ? CONTEXT_UP_BESIDE : CONTEXT_UP,
                                    .page = &page,
                                    .lan = lan,
                                    .disks = disks,
                                    .evict = evict,
                                    .wait = !o->no_wait,
                                    .quiet = o->quiet};
    r.change.profile = profile;

    if (phones != NULL) {
        r.change.phones_set = true;
        r.change.phones = options_number("--phones", phones, 1, PHONES_MAX);
    }
    if (agents != NULL) {
        r.change.agents_set = true;
        r.change.agents = options_number("--agents", agents, 0, AGENTS_MAX);
    }
    if (calls != NULL) {
        r.change.calls_set = true;
        r.change.calls_per_second_m = options_rate("--calls-per-second", calls);
    }
    if (budget != NULL && !budget_parse(budget, &r.budget_bytes)) {
        exit(outcome_error(OUTCOME_USAGE, "rehome up --budget 500MB",
                           "--budget takes whole MB or GB, from 16MB to 100GB, not '%s'", budget));
    }
    return r;
}

const struct options_spec command_up_spec = {
    .examples = "rehome up\nrehome up --phones 200 --calls-per-second "
                "4\nrehome up --topology balanced\nrehome up --backend netns",
    .doc = "Starts a cluster and returns when it is healthy. A cluster whose state was kept "
           "follows the changes in its topology.",
    .rows = {
        {"topology", 't', "FILE", "a topology file, or the name of a delivered one", NULL,
         &topology},
        {"backend", 0, "local|netns|ssh|vagrant",
         "on the loopback (the default), each process in a network namespace of its own, "
         "or each on a machine of its own",
         NULL, &backend_word},
        {"phones", 0, "N", "this many phones", NULL, &phones},
        {"agents", 0, "N", "this many agents", NULL, &agents},
        {"calls-per-second", 0, "R", "this many calls a second, both kinds together", NULL, &calls},
        {"profile", 0, COMMAND_PROFILES, "the timer profile", NULL, &profile},
        {"disks", 0, NULL,
         "give each server a disk of its own, for `rehome disk` and for power cuts that lose what "
         "was not synced; takes root or --backend netns",
         &disks, NULL},
        {"budget", 0, "SIZE",
         "the disk for events, logs, call logs and the run file, as 500MB (default: 2GB, or what "
         "the kept cluster had)",
         NULL, &budget},
        {"block", 0, "127.X.Y", "use these addresses, not any free ones", NULL, &place.block},
        {"lan", 0, "ADDRESS",
         "let phones on other machines in: take SIP and RTP at this address of this machine, not "
         "on the loopback",
         NULL, &lan},
        ADDRESS_ROWS(page),
        {"power-hints", 0, "FILE",
         "lines `PROCESS COMMAND`: what the live page says to type when that machine is off", NULL,
         &page.power_hints},
        {"evict", 0, NULL, "stop another cluster that has these machines, and move its state aside",
         &evict, NULL},
        BACKEND_PLACE_ROWS(place)}};

static bool add_option(char command[ADVICE_MAX], const char *name, const char *value)
{
    char option[NAME_LEN];
    snprintf(option, sizeof option, "--%s", name);
    return advice_add(command, ADVICE_MAX, option) && advice_add(command, ADVICE_MAX, value);
}

static bool shapes_topology(const struct option_row *row)
{
    return row->text == &topology || row->text == &phones || row->text == &agents ||
           row->text == &calls || row->text == &profile;
}

/* The `rehome up` command that repeats this one; if `bare`, without its topology. --block is left
 * out, because the addresses are kept with the cluster's state. */
static int again_text(const char *cluster, bool bare, char ret[ADVICE_MAX])
{
    snprintf(ret, ADVICE_MAX, "rehome up");
    bool fits = true;

    for (const struct option_row *row = command_up_spec.rows; row->name != NULL; row++) {
        const char *value = row->text != NULL ? *row->text : NULL;
        char path[PATH_MAX];
        struct stat st;
        if (value == NULL || strcmp(row->name, "block") == 0 || (bare && shapes_topology(row))) {
            continue;
        }

        /* Make paths absolute. A topology may also be the name of a delivered one, not a file. */
        bool file = strcmp(row->argument, "FILE") == 0 && stat(value, &st) == 0 &&
                    S_ISREG(st.st_mode) && realpath(value, path) != NULL;
        fits = fits && add_option(ret, row->name, file ? path : value);
    }

    fits = fits && (!disks || advice_add(ret, ADVICE_MAX, "--disks"));
    fits = fits && (!page.read_only || advice_add(ret, ADVICE_MAX, "--read-only"));
    fits = fits && (cluster == NULL || add_option(ret, "cluster", cluster));

    if (!fits) {
        return outcome_error(OUTCOME_USAGE, NULL, "the options are too long");
    }
    return OUTCOME_DONE;
}

/* The same cluster without privileges. */
static void instead_text(const char *cluster, char ret[ADVICE_MAX])
{
    snprintf(ret, ADVICE_MAX, "rehome up --backend local");
    for (const struct option_row *row = command_up_spec.rows; row->name != NULL; row++) {
        if (shapes_topology(row) && *row->text != NULL) {
            (void)add_option(ret, row->name, *row->text);
        }
    }
    if (cluster != NULL) {
        (void)add_option(ret, "cluster", cluster);
    }
}

/* The node to suggest for `rehome kill`: the first subscriber that phones register with. */
static const char *worth_killing(const struct topology *t)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct topology_proc *p = &t->procs[i];
        if (p->kind == PROC_NODE && p->callmanager && !p->publisher && !p->spare) {
            return p->name;
        }
    }
    return t->procs[0].name;
}

static void print_next(const struct cluster *c)
{
    char next[ADVICE_MAX];
    snprintf(next, sizeof next, "rehome status      rehome kill %s      rehome scenario list",
             worth_killing(&c->topology));
    outcome_advice("next:", next);
    outcome_advice("undo:", "rehome down");
}

int command_up(const struct options *o, struct view *s)
{
    static char again[ADVICE_MAX];
    static char bare[ADVICE_MAX];
    static char instead[ADVICE_MAX];
    struct cluster *c = &s->cluster;
    struct workdir workdir;
    const struct backend *backend = NULL;
    outcome_need(workdir_find(&workdir));
    if (o->cluster != NULL && name_folder_problem(o->cluster) == NULL) {
        outcome_need(context_name(&workdir, o->cluster)); /* before anything else can fail */
    }

    struct cluster_run_options r = read_options(o);
    r.again = again;
    r.bare = bare;
    r.instead = instead;

    outcome_need(again_text(o->cluster, false, again));
    outcome_need(again_text(NULL, true, bare));
    instead_text(o->cluster, instead);
    outcome_need(backend_named(backend_word, &backend));
    (void)options_choice("profile", profile, COMMAND_PROFILES);

    r.changes = json_array();
    const int code = cluster_run_up(&workdir, &r, c);
    context_settle(&workdir);
    outcome_need(code);

    struct settings settings;
    char room[ADDRESS_URL_LEN];
    const char *url = address_of(c, &settings) ? address_url(&settings, room) : NULL;
    if (url != NULL && !o->json && !o->quiet) {
        fprintf(stderr, "page:  %s\n", url);
    }
    if (url != NULL) {
        address_warn(&settings);
    }
    sip_address_warn(c);

    static char undo[ADVICE_MAX];
    const bool edited = stored_undo_find(c, undo);
    if (o->json) {
        table_json(json_pack("{s:i, s:o, s:s, s:s, s:o, s:b, s:s?, s:O, s:o}", "schema", 1,
                             "cluster", json_text_of(c->name), "backend", c->backend, "block",
                             c->block, "folder", json_text_of(c->folder), "healthy", r.wait, "page",
                             url, "changes", r.changes, "undo_edit",
                             json_text_of(edited ? undo : NULL)));
    } else if (!o->quiet) {
        print_next(c);
        if (edited) {
            outcome_advice("undo the edit:", undo);
        }
    }
    fflush(stdout);
    stored_undo_forget(c);

    json_decref(r.changes);
    return OUTCOME_DONE;
}

static bool destroy, unjudged, by_code;

static json_t *down_json(const struct cluster *c, bool ran, const json_t *verdict)
{
    json_t *o = json_pack("{s:i, s:o, s:b, s:b}", "schema", 1, "cluster", json_text_of(c->name),
                          "ran", ran, "destroyed", destroy);

    static const char *const keys[] = {"verdict", "run", "report", "ending"};
    for (size_t i = 0; verdict != NULL && i < sizeof keys / sizeof keys[0]; i++) {
        json_object_set(o, keys[i], json_object_get(verdict, keys[i]));
    }
    return o;
}

/* The exit code of `down --verdict`; inconclusive if nothing was judged. */
static int verdict_code(const struct cluster *c, const json_t *verdict_or_null)
{
    if (verdict_or_null == NULL) {
        return outcome_error(OUTCOME_INCONCLUSIVE, "rehome check",
                             "cluster '%s' was down already: nothing was judged", c->name);
    }
    return judge_outcome(verdict_or_null);
}

static void check_options(const struct options *)
{
    if (by_code && unjudged) {
        exit(outcome_error(OUTCOME_USAGE, "rehome down --verdict",
                           "--verdict or --no-report, not both"));
    }
}

const struct options_spec command_down_spec = {
    .examples = "rehome down\nrehome down --destroy\nrehome down --verdict --quiet || echo "
                "\"not a pass\"",
    .lacks = OPTIONS_NO_WAIT,
    .doc = "Stops the cluster, judges what it recorded and writes a report. On a terminal it "
           "first waits up to 15 s for a recovery that is under way; ^C ends that wait.",
    .rows = {{"destroy", 0, NULL, "remove its state, too", &destroy, NULL},
             {"verdict", 0, NULL, "exit with the verdict: 0 pass, 1 fail, 3 inconclusive", &by_code,
              NULL},
             {"no-report", 0, NULL, "do not judge what it recorded", &unjudged, NULL}},
    .check = check_options};

/* `blind`: no machine was reached. They may all run on, so the ending would tell of an outage that
 * nobody has seen. */
static void print_down(const struct options *o, const struct cluster *c, bool ran, bool blind,
                       const json_t *verdict)
{
    if (o->json) {
        table_json(down_json(c, ran, verdict));
        return;
    }
    if (verdict != NULL && blind && judge_outcome(verdict) == OUTCOME_INCONCLUSIVE) {
        outcome_progress("verdict: inconclusive. No machine was reached, so the end of the run is "
                         "unknown; the report assumes that they went off.\nreport %s",
                         label_or(json_string_value(json_object_get(verdict, "report")), "none"));
    } else if (verdict != NULL && o->quiet) {
        judge_print_line(stderr, verdict);
    } else if (verdict != NULL) {
        judge_print_ending(stderr, verdict);
    }
    if (o->quiet) {
        return;
    }

    outcome_progress("cluster '%s' is %s, its state is %s", c->name, ran ? "down" : "down already",
                     destroy ? "gone" : "kept");
    if (!ran && o->cluster == NULL) {
        context_mention_running(&c->workdir);
    }
    if (!context_is_temporary(c->name, c->again)) {
        outcome_advice(destroy ? "again:" : "undo:", label_filled_or(c->again, "rehome up"));
    } else if (!destroy) {
        char next[ADVICE_MAX];
        outcome_advice("next:", advice_aimed_at(c->name, "rehome down --destroy", next));
    }
}

/* The time on the run's clock. A run on other machines outlasts a reboot of this one, but that
 * clock does not. */
static int64_t run_now_us(const struct cluster *c)
{
    if (backend_of(c)->away && c->clock != 0 && c->clock != loop_clock()) {
        return c->began_us + tick_wall_us() - c->wall_us;
    }
    return tick_now_us();
}

static int stop_and_judge(const struct cluster *c, json_t **ret_verdict)
{
    int64_t until_us = stop_time_since(c);
    if (until_us == 0) {
        until_us = run_now_us(c);
    }

    const bool noted = stop_time_note(c, until_us);
    const int stopped = cluster_down(c, false);
    if (!noted) {
        (void)stop_time_note(c, until_us); /* the processes have freed some space */
    }
    TRY(stopped);

    const int code = judge_cluster(c, until_us, ret_verdict);
    if (code == OUTCOME_DATA) {
        stop_time_forget(c); /* another try would fail, too */
    } else if (code != OUTCOME_DONE) {
        outcome_progress("The cluster was still stopped, and its state is kept. The same command "
                         "judges it; --no-report does without a verdict.");
    }
    return code;
}

/* Load the cluster and lock it until the command ends, so that no `up` comes between its stop, its
 * verdict and its removal. Returns as workdir_load. */
static int choose_and_lock(const struct options *o, struct cluster *c)
{
    struct workdir workdir;
    TRY(workdir_find(&workdir));
    workdir_sweep(&workdir);

    char name[NAME_LEN];
    const bool clears = o->cluster == NULL && context_abandoned(&workdir, destroy, name);
    int code = context_choose(clears ? name : o->cluster, c);
    if (code != OUTCOME_DONE && code != OUTCOME_DATA && code != OUTCOME_CONFIG) {
        return code;
    }

    outcome_need(cluster_down_lock(c));
    if (code == OUTCOME_DONE && !workdir_is_as_loaded(c)) {
        snprintf(name, sizeof name, "%s", c->name);
        code = context_choose(name, c);
    }
    return code == OUTCOME_DONE ? rootless_join(c) : code;
}

int command_down(const struct options *o, struct view *s)
{
    struct cluster *c = &s->cluster;
    json_t *verdict = NULL;

    /* A cluster with damaged state files is stopped all the same; the error is returned last. */
    const int load_code = choose_and_lock(o, c);
    bool damaged = load_code == OUTCOME_DATA || load_code == OUTCOME_CONFIG;
    if (!damaged) {
        outcome_need(load_code);
        outcome_need(cluster_down_check(c, destroy)); /* a refusal must not end the run */
    }
    if (destroy && o->cluster == NULL) {
        outcome_need(context_check_destroy(c));
    }

    bool ran = workdir_running(&c->workdir, c->name);
    if (ran && !damaged) {
        break_verify(c); /* the verdict must know of a fault that is half done, or has lapsed */
    }
    if (!damaged && !destroy) {
        faults_print_lasting(c);
    }

    /* The next `down` gives the verdict, if the files can be read by then. */
    if (ran && damaged && !unjudged) {
        (void)stop_time_note(c, run_now_us(c));
    }

    const bool blind = ran && !damaged && proc_remote_reaches_none(c);
    const bool judges = !damaged && !unjudged && (ran || stop_time_since(c) != 0);
    if (judges && stop_time_since(c) == 0 && isatty(STDERR_FILENO)) {
        recovery_wait(s, o->quiet);
    }
    if (judges) {
        outcome_need(stop_and_judge(c, &verdict));
    }
    if (destroy || !judges) {
        outcome_need(cluster_down(c, destroy));
    }

    print_down(o, c, ran, blind, verdict);
    fflush(stdout);
    if (!destroy) {
        outcome_need(load_code); /* damaged state is no error once it is destroyed */
        stop_time_forget(c);
    }

    int code = OUTCOME_DONE;
    if (by_code) {
        code = verdict_code(c, verdict);
    }
    json_decref(verdict);
    return code;
}
