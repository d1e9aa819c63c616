/* scenario: list, show and run the scenarios. */
#include "cluster/chaos/runner/policies.h"
#include "cluster/chaos/runner/scenario_run.h"
#include "cluster/chaos/runner/scenario_virtual.h"
#include "cluster/chaos/scenario/scenario_show.h"
#include "cluster/chaos/verdict/judge_print.h"
#include "cluster/chaos/verdict/junit.h"
#include "cluster/chaos/verdict/overview.h"
#include "cluster/command/command.h"
#include "cluster/command/own_programs.h"
#include "cluster/command/verdict_output.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/bundled_files.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/operator/membership.h"
#include "cluster/lab/query/label.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "node/base/minmax.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define BACKENDS "local|netns|ssh|vagrant|sim"

static const char *trigger_word, *target, *topology, *backend_word, *profile, *seed, *report;
static const char *junit, *at_most;
static json_t *bounds;
static struct backend_place place;
static struct companions_options companions;
static struct judge_print_form form;
static bool here;

static int refuse_simulated(const struct scenario *s)
{
    if (s->backends_count != 1 || strcmp(s->backends[0], "sim") != 0) {
        return OUTCOME_DONE;
    }

    char next[ADVICE_MAX] = "rehome sim --scenario";
    (void)advice_add(next, sizeof next, s->lesson > 0 ? s->name : s->file);
    return outcome_error(OUTCOME_USAGE, next, "%s is played only in the simulation", s->name);
}

/* Choose the backend: that of --backend, or else the first real one that the scenario lists. It is
 * an error if the scenario cannot run there. */
static int find_backend(const struct scenario *s, const struct scenario_trigger *trigger,
                        const struct backend **ret)
{
    bool cuts = fault_row(trigger->how)->place == FAULT_PLACE_CUTS;
    const char *first = s->backends[scenario_virtual_is(s->backends[0]) ? 1 : 0];
    const char *usual = cuts && strcmp(first, "local") == 0 ? "netns" : first;
    TRY(backend_named(label_or(backend_word, usual), ret));

    /* A backend of separate machines supports every fault that netns does. */
    const char *word = (*ret)->away ? "netns" : (*ret)->word;
    for (uint32_t i = 0; i < s->backends_count; i++) {
        if (here || (strcmp(s->backends[i], word) == 0 && (!cuts || strcmp(word, "local") != 0))) {
            return OUTCOME_DONE;
        }
    }

    return outcome_error(OUTCOME_USAGE, "rehome scenario list --json",
                         "%s is not played on the backend %s, but on %s", s->name, (*ret)->word,
                         usual);
}

/* Run one scenario. Its report is also copied to `folder`, unless that is NULL. */
static int play(const struct workdir *h, const struct scenario *s, const char *word,
                const char *folder, const struct options *o, json_t **ret_verdict)
{
    struct scenario_run_options r = {.scenario = s,
                                     .word = word,
                                     .place = place,
                                     .profile = profile,
                                     .report_folder = folder,
                                     .cluster = o->cluster,
                                     .here = here,
                                     .at_most = bounds,
                                     .companions = companions,
                                     .quiet = o->quiet};

    TRY(scenario_trigger(s, trigger_word, &r.trigger));
    if (seed != NULL) {
        r.seed = options_number("--seed", seed, 0, UINT32_MAX);
        r.seed_set = true;
    }
    if (scenario_virtual_is(backend_word)) {
        r.topology = topology;
        return scenario_virtual_run(h, &r, ret_verdict);
    }

    const struct backend *backend = NULL;
    TRY(refuse_simulated(s));
    TRY(find_backend(s, r.trigger, &backend));

    r.backend = backend->word;
    r.topology = backend_topology(backend, topology); /* the scenario's, if NULL */
    return scenario_run(h, &r, ret_verdict);
}

static int run_one(const struct workdir *h, const struct scenario *s, const char *word,
                   const struct options *o)
{
    json_t *verdict = NULL;
    int code = play(h, s, word, report, o, &verdict);
    return verdict_output_print(o, form, verdict, junit, code);
}

/* The worse of two exit codes. From best to worst: pass, inconclusive, fail, an error. */
static int worse(int a, int b)
{
    if (a == OUTCOME_DONE) {
        return b;
    }
    if (b == OUTCOME_DONE || b == OUTCOME_INCONCLUSIVE) {
        return a;
    }
    if (a == OUTCOME_INCONCLUSIVE) {
        return b;
    }
    return max(a, b);
}

/* The result of one scenario in `scenario run all`. */
struct played {
    json_t *verdict; /* NULL: no verdict; `code` has the reason */
    int code;
    bool begun;
    char why_not[SCENARIO_TEXT_LEN]; /* why it does not apply to the site; "" if it applies */
};

static const char *verdict_cell(const struct played *p)
{
    if (p->verdict != NULL) {
        return json_string_value(json_object_get(p->verdict, "verdict"));
    }
    return p->why_not[0] != '\0' ? check_verdict_text(VERDICT_DOES_NOT_APPLY) : "-";
}

static const char *why_no_verdict(const struct played *p)
{
    if (!p->begun) {
        return "not run";
    }
    return p->code == OUTCOME_INTERRUPTED ? "interrupted" : "it could not be run";
}

/* Add a scenario's row to the summary: how many checks passed, or why it did not. */
static void add_row(struct table *table, const struct scenario *s, const struct played *p)
{
    const json_t *verdict = p->verdict;
    const char *run = json_string_value(json_object_get(verdict, "run"));
    const json_t *reason = judge_print_first_reason(verdict);
    char tally[JUDGE_PRINT_TALLY_LEN];

    table_row(table);
    table_cell(table, "%u", s->number);
    table_cell(table, "%s", s->name);
    table_cell(table, "%s", verdict_cell(p));
    if (p->why_not[0] != '\0') {
        table_cell(table, "%s", p->why_not);
    } else if (reason != NULL) {
        table_cell(table, "%s: %s", json_text_at(reason, "check"), json_text_at(reason, "text"));
    } else if (verdict != NULL) {
        table_cell(table, "%s", judge_print_tally(verdict, tally));
    } else {
        table_cell(table, "%s", why_no_verdict(p));
    }

    const char *id = run != NULL ? strrchr(run, '/') : NULL;
    table_cell(table, "%s", id != NULL ? id + 1 : "-");
}

static void print_summary(const struct scenario_all *all, const struct played played[SCENARIO_MAX])
{
    static const enum column columns[] = {COLUMN_NUMBER,   COLUMN_NAME, COLUMN_VERDICT,
                                          COLUMN_OBSERVED, COLUMN_RUN,  COLUMN_END};
    struct table *table = table_new(columns);
    for (uint32_t i = 0; i < all->n; i++) {
        add_row(table, all->at[i], &played[i]);
    }
    table_end(&table);

    for (uint32_t i = 0; i < all->n; i++) {
        judge_print_shrink(stdout, played[i].verdict);
    }
}

static const char *verdict_word(int code)
{
    if (code == OUTCOME_DONE) {
        return "pass";
    }
    return code == OUTCOME_NO ? "fail" : "inconclusive";
}

static void print_summary_json(const struct scenario_all *all,
                               const struct played played[SCENARIO_MAX], int code)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < all->n; i++) {
        if (played[i].verdict != NULL) {
            json_array_append(list, played[i].verdict);
        } else if (played[i].why_not[0] != '\0') {
            json_array_append_new(list, json_pack("{s:i, s:s, s:s, s:o}", "schema", 1, "scenario",
                                                  all->at[i]->name, "verdict",
                                                  check_verdict_text(VERDICT_DOES_NOT_APPLY),
                                                  "summary", json_text_of(played[i].why_not)));
        }
    }

    table_json(json_pack("{s:i, s:s, s:o}", "schema", 1, "verdict", verdict_word(code), "scenarios",
                         list));
}

/* The path of a scenario's report, relative to the overview page; "" if it has none. */
static void place_report(const struct scenario *s, const struct played *p,
                         char ret[WORKDIR_PATH_MAX])
{
    const char *id = strrchr(json_text_at(p->verdict, "run"), '/');

    ret[0] = '\0';
    if (report != NULL && p->verdict != NULL) {
        snprintf(ret, WORKDIR_PATH_MAX, "%s/report.html", s->name);
    } else if (id != NULL) {
        snprintf(ret, WORKDIR_PATH_MAX, "../runs%.*s/report.html", WORKDIR_PATH_MAX - 32, id);
    }
}

static const char *overview_verdict(const struct played *p)
{
    if (p->verdict != NULL) {
        return json_text_at(p->verdict, "verdict");
    }
    return p->why_not[0] == '\0' ? "not run" : check_verdict_text(VERDICT_DOES_NOT_APPLY);
}

/* Write the overview page, which links to each report. */
static int write_overview(const struct workdir *h, const struct scenario_all *all,
                          const struct played played[SCENARIO_MAX])
{
    static struct overview_row rows[SCENARIO_MAX];
    char folder[WORKDIR_PATH_MAX], path[WORKDIR_PATH_MAX + 16];
    const char *site = "Each on a site of its own";

    if (report != NULL) {
        snprintf(folder, sizeof folder, "%.*s", WORKDIR_PATH_MAX - 16, report);
        snprintf(path, sizeof path, "%s/index.html", folder);
    } else {
        snprintf(folder, sizeof folder, "%.*s/reports", WORKDIR_PATH_MAX - 16, h->root);
        snprintf(path, sizeof path, "%s/all.html", folder);
    }
    TRY(workdir_make_folder(folder));

    for (uint32_t i = 0; i < all->n; i++) {
        const struct played *p = &played[i];
        bool applies = p->why_not[0] == '\0';
        rows[i] = (struct overview_row){
            .name = all->at[i]->name,
            .title = all->at[i]->title,
            .verdict = overview_verdict(p),
            .reason = json_text_at(judge_print_first_reason(p->verdict), "text"),
            .text = applies ? json_text_at(p->verdict, "summary") : p->why_not};
        place_report(all->at[i], p, rows[i].report);
        if (topology != NULL && p->verdict != NULL) {
            site = json_text_at(p->verdict, "site");
        }
    }

    TRY(overview_write(path, site, rows, all->n));
    fprintf(stderr, "report %s\n", path);
    return OUTCOME_DONE;
}

static int write_junit(const struct scenario_all *all, const struct played *played)
{
    char missing[SCENARIO_MAX * (NAME_LEN + 1) + 32] = "";
    json_t *verdicts = json_array();
    for (uint32_t i = 0; i < all->n; i++) {
        if (played[i].verdict != NULL) {
            json_array_append_new(verdicts, played[i].verdict);
        } else if (played[i].why_not[0] == '\0') {
            text_add(missing, sizeof missing, "%s %s",
                     missing[0] == '\0' ? "There is no verdict for:" : "", all->at[i]->name);
        }
    }

    const int code =
        junit_write(junit, &(struct junit){.verdicts = verdicts,
                                           .unfinished = missing[0] != '\0' ? missing : NULL});
    json_decref(verdicts);
    return code;
}

/* Run the scenarios one after the other, each in a cluster of its own, then print a summary. An
 * invalid scenario file is reported before anything runs. */
static int run_all(const struct workdir *h, const struct scenario_all *all, const struct options *o)
{
    struct played played[SCENARIO_MAX] = {0};
    int code = scenario_refused(all);
    if (code != OUTCOME_DONE) {
        return outcome_error((enum outcome)code, "mend the file, or run one scenario by its name",
                             "a scenario file is invalid, so no scenario was run");
    }

    for (uint32_t i = 0; i < all->n && code != OUTCOME_INTERRUPTED; i++) {
        if (topology != NULL && !scenario_applies(all->at[i], topology, played[i].why_not)) {
            continue;
        }
        if (!o->quiet) {
            outcome_progress("%s", all->at[i]->name);
        }

        char folder[WORKDIR_PATH_MAX];
        snprintf(folder, sizeof folder, "%s/%s", label_or(report, ""), all->at[i]->name);
        played[i].begun = true;
        played[i].code = play(h, all->at[i], all->at[i]->name, report != NULL ? folder : NULL, o,
                              &played[i].verdict);
        code = worse(code, played[i].code);
    }

    if (o->json) {
        print_summary_json(all, played, code);
    } else {
        print_summary(all, played);
    }

    int written = write_overview(h, all, played);
    if (written == OUTCOME_DONE) {
        written = write_junit(all, played);
    }
    return code == OUTCOME_DONE ? written : code;
}

/* Print the figures of the verdicts side by side, and write the page that compares their runs. */
static int compare_policies(const struct scenario *s, json_t *verdicts, const struct options *o,
                            int code)
{
    struct tradeoff tradeoffs[PARTITION_COUNT] = {{{0}}};
    const char *folders[PARTITION_COUNT];
    for (uint32_t i = 0; i < PARTITION_COUNT; i++) {
        const json_t *verdict = json_array_get(verdicts, i);
        const json_t *figures = json_object_get(verdict, "partition");
        folders[i] = json_text_at(verdict, "run");
        for (enum tradeoff_figure f = 0; f < TRADEOFF_FIGURES; f++) {
            tradeoffs[s->partition[i]].count[f] =
                (uint64_t)json_integer_value(json_object_get(figures, tradeoff_key(f)));
        }
    }

    if (o->json) {
        table_json(json_pack("{s:i, s:s, s:O, s:o}", "schema", 1, "verdict", verdict_word(code),
                             "scenarios", verdicts, "policies", policies_json(tradeoffs)));
    } else {
        policies_print(tradeoffs);
    }

    char page[PATH_MAX];
    snprintf(page, sizeof page, "%s/" POLICIES_PAGE, label_or(report, folders[1]));
    TRY(policies_write_page(folders, page));
    if (access(page, F_OK) == 0) {
        fprintf(stderr, "report %s\n", page);
    }
    return junit_write(junit, &(struct junit){.verdicts = verdicts});
}

/* Run a scenario under each of its policies, each time in a cluster of its own. */
static int run_policies(const struct workdir *h, const struct scenario *s, const char *word,
                        const struct options *o)
{
    json_t *verdicts = json_array();
    int code = OUTCOME_DONE;

    for (uint32_t i = 0; i < s->partition_count && json_array_size(verdicts) == i; i++) {
        const struct scenario one = policies_narrow(s, i);
        char folder[WORKDIR_PATH_MAX];
        json_t *verdict = NULL;
        if (!o->quiet) {
            outcome_progress("partition: %s", partition_text(s->partition[i]));
        }

        snprintf(folder, sizeof folder, "%s/%s", label_or(report, ""),
                 partition_text(s->partition[i]));
        code = worse(code, play(h, &one, word, report != NULL ? folder : NULL, o, &verdict));
        if (verdict != NULL && !o->json) {
            judge_print(verdict, form);
            putchar('\n');
        }
        if (verdict != NULL) {
            json_array_append_new(verdicts, verdict);
        }
    }

    if (json_array_size(verdicts) == s->partition_count) {
        code = worse(code, compare_policies(s, verdicts, o, code));
    }
    json_decref(verdicts);
    return code;
}

/* Remove the results that an earlier comparison of policies left in the --report folder. */
static void withdraw_policies(void)
{
    char path[PATH_MAX];
    for (enum partition p = 0; p < PARTITION_COUNT; p++) {
        snprintf(path, sizeof path, "%s/%s", report, partition_text(p));
        scenario_run_withdraw(path);
    }

    snprintf(path, sizeof path, "%s/" POLICIES_PAGE, report);
    (void)unlink(path);
}

/* Point the scenario's fault at --target, which must exist in the topology that it will run on. */
static int apply_target(const struct options *o, const struct scenario_all *all,
                        const struct scenario *s)
{
    static struct cluster cluster;
    char path[WORKDIR_PATH_MAX];
    if (!here) {
        return scenario_aim(all, s, target, topology);
    }

    outcome_need(context_cluster(o->cluster, &cluster));
    workdir_path(&cluster, path, sizeof path, "topology.yaml");
    return scenario_aim(all, s, target, path);
}

/* Remove the results that an earlier `run all` left in the --report folder. */
static void withdraw_all(const struct scenario_all *all)
{
    char path[PATH_MAX];
    struct bundled_files files;

    /* A file that has become invalid is not in `all`, and only its file name is known. */
    bundled_files_list("scenarios", &files);
    for (uint32_t i = 0; all->complaints != NULL && i < files.n; i++) {
        snprintf(path, sizeof path, "%s/%s", report, files.names[i]);
        scenario_run_withdraw(path);
    }

    for (uint32_t i = 0; i < all->n; i++) {
        snprintf(path, sizeof path, "%s/%s", report, all->at[i]->name);
        scenario_run_withdraw(path);
    }

    snprintf(path, sizeof path, "%s/index.html", report);
    (void)unlink(path);
}

static int run_scenarios(const char *word, const struct options *o, struct scenario_all *all)
{
    struct workdir h;
    const struct scenario *s = NULL;
    const bool simulated = scenario_virtual_is(backend_word);
    bool every = strcmp(word, "all") == 0;

    if (every && trigger_word != NULL) {
        return outcome_error(OUTCOME_USAGE, "rehome scenario list",
                             "--trigger is for one scenario; 'all' begin with their first");
    }
    if (every && target != NULL) {
        return outcome_error(OUTCOME_USAGE, "rehome scenario list", "--target is for one scenario");
    }
    if (here && simulated) {
        return outcome_error(OUTCOME_USAGE, "rehome scenario --help",
                             "--here or --backend sim, not both");
    }

    bounds = verdict_output_bounds(at_most);
    own_programs_prepare(&companions, backend_word);
    verdict_output_withdraw(report, junit);
    if (every) {
        outcome_need(scenario_load(all));
    } else {
        outcome_need(scenario_open(word, all, &s));
    }

    /* Before the other checks, so that a refused run leaves no old pass. */
    const bool compares = !every && !here && policies_are_compared(s);
    const bool reports = report != NULL && report[0] != '\0';
    if (reports && every) {
        withdraw_all(all);
    } else if (reports && compares) {
        withdraw_policies();
    }

    if (target != NULL) {
        outcome_need(apply_target(o, all, s));
    }

    (void)options_choice("backend", backend_word, BACKENDS);
    (void)options_choice("profile", profile, COMMAND_PROFILES);
    outcome_need(workdir_find(&h));
    if (!here && !simulated) {
        outcome_need(context_none_up(&h, "rehome down      or run it --here, in that cluster"));
    }

    verdict_output_prepare(report, junit);
    if (every) {
        return run_all(&h, all, o);
    }
    return compares ? run_policies(&h, s, word, o) : run_one(&h, s, word, o);
}

/* The site of the running cluster, with the members that it has now. */
static const struct topology *site_here(const struct options *o)
{
    static struct cluster cluster;
    static struct topology site;
    struct operator_client *client = NULL;
    outcome_need(context_cluster(o->cluster, &cluster));
    outcome_need(operator_open(&cluster, &client));

    membership_topology(client, &cluster, &site);
    operator_close(&client);
    return &site;
}

const struct options_spec command_scenario_spec = {
    .examples = "rehome scenario list\nrehome scenario show 1\nrehome scenario run "
                "subscriber-fails --trigger callmanager\nrehome scenario run ./mine.yaml\n"
                "rehome scenario run all",
    .lacks = OPTIONS_NO_WAIT,
    .args_doc = "list | show NAME | run NAME|all",
    .doc = "Rehearsed failures with a verdict; choose one by name or number. A NAME with a slash, "
           "or that ends in .yaml, is the path of a scenario file of your own.",
    .rows = {{"trigger", 0, "T", "which of its faults (default: the first)", NULL, &trigger_word},
             {"all-checks", 0, NULL, JUDGE_PRINT_ALL_CHECKS, &form.all_checks, NULL},
             {"brief", 0, NULL, "end with the verdict in one line", &form.last_line, NULL},
             {"target", 0, "NAME", "the process, or role, for `break` steps that name none", NULL,
              &target},
             {"topology", 't', "FILE", "another topology", NULL, &topology},
             {"backend", 0, BACKENDS,
              "where its cluster runs; sim is virtual time (default: the first that it names)",
              NULL, &backend_word},
             BACKEND_PLACE_ROWS(place),
             {"profile", 0, COMMAND_PROFILES, "the timer profile", NULL, &profile},
             {"seed", 0, "N", "of the traffic", NULL, &seed},
             {"report", 0, "DIR", "put the report there, too", NULL, &report},
             {"junit", 0, "FILE", VERDICT_OUTPUT_JUNIT, NULL, &junit},
             {"at-most", 0, "FIELD=MS,...", VERDICT_OUTPUT_AT_MOST, NULL, &at_most},
             {"with", 0, "COMMAND...", OWN_PROGRAMS_WITH, NULL, companions.with},
             {"judge", 0, "COMMAND...", OWN_PROGRAMS_JUDGE, NULL, companions.judge},
             {"here", 0, NULL, "in the cluster that is up", &here, NULL}},
    .args_min = 1,
    .args_max = 2};

int command_scenario(const struct options *o, struct view *)
{
    enum { LIST, SHOW, RUN } action = options_choice("action", o->args[0], "list|show|run");
    struct scenario_all all = {0};
    const struct scenario *s = NULL;
    int code = OUTCOME_DONE;

    if ((action == LIST) != (o->args_n == 1)) {
        return outcome_error(OUTCOME_USAGE, "rehome scenario list", "%s takes %s", o->args[0],
                             o->args_n == 1 ? "the name of a scenario" : "no name");
    }

    if (action == LIST) {
        outcome_need(scenario_load(&all));
        code = scenario_show_list(&all, here ? site_here(o) : NULL, o->json);
    } else if (action == SHOW) {
        outcome_need(scenario_open(o->args[1], &all, &s));
        code = scenario_show(s, o->json);
    } else {
        code = run_scenarios(o->args[1], o, &all);
    }

    scenario_free(&all);
    return code;
}
