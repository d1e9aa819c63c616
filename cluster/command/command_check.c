/* check, report: judge a recorded run, or the running cluster so far. */
#include "cluster/chaos/verdict/judge.h"
#include "cluster/chaos/verdict/judge_print.h"
#include "cluster/command/command.h"
#include "cluster/command/course_file.h"
#include "cluster/command/run_replay.h"
#include "cluster/command/sweep_report.h"
#include "cluster/command/verdict_output.h"
#include "cluster/judge/export/jepsen.h"
#include "cluster/judge/export/jepsen_forwards.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/terminal/table.h"
#include "cluster/web/page/comparison.h"
#include "cluster/web/page/recording_judge.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *output; /* NULL: beside the run */
static const char *junit, *against;
static struct judge_print_form form;
static bool export_history, replay, lessons;
static struct jepsen_forwards_keys keys;
static struct run_replay_window window;

/* If no run is named, judge what the running cluster has recorded so far. NULL if a run is named
 * or the cluster is not running. */
static json_t *judge_running(const struct options *o)
{
    static struct cluster cluster;
    struct workdir workdir;
    json_t *verdict = NULL;

    outcome_need(workdir_find(&workdir));
    if (o->args_n == 0 && context_runs(&workdir, o->cluster)) {
        outcome_need(context_cluster(o->cluster, &cluster));
        outcome_need(judge_cluster(&cluster, judge_until(&cluster), &verdict));
    }
    return verdict;
}

/* The named run; else the newest of the named cluster; else the latest of all. */
static void find_run(const struct options *o, char ret_folder[WORKDIR_PATH_MAX])
{
    if (o->args_n == 0 && o->cluster != NULL) {
        outcome_need(recorded_run_newest_of(o->cluster, ret_folder, WORKDIR_PATH_MAX));
    } else {
        outcome_need(recorded_run_folder(o->args[0], ret_folder, WORKDIR_PATH_MAX));
    }
}

/* The verdict of the named run; without a name, of the running cluster, or else the latest run. */
static json_t *judge_run(const struct options *o)
{
    char folder[WORKDIR_PATH_MAX];
    json_t *verdict = judge_running(o);
    if (verdict == NULL) {
        find_run(o, folder);
        outcome_need(judge_again(folder, output, &verdict));
    }
    return verdict;
}

struct opened {
    char folder[WORKDIR_PATH_MAX];
    struct topology topology;
    struct judged judged;
};

static void open_run(const char *word_or_null, struct opened *ret)
{
    outcome_need(recorded_run_folder(word_or_null, ret->folder, sizeof ret->folder));
    outcome_need(judge_open(ret->folder, &ret->topology, &ret->judged));
}

static void print_forwards(const struct history *h)
{
    const struct jepsen_forwards_counts counts = jepsen_forwards_write(stdout, h, keys);
    if (counts.left_out > 0 && !keys.settings) {
        outcome_progress("note: %zu operations on settings are left out; --settings adds them",
                         counts.left_out);
    }

    if (counts.operations == 0) {
        outcome_progress("note: %s in this run", keys.forwards
                                                     ? "nobody wrote or read a forward"
                                                     : "no workload wrote or read a setting");
    } else if (counts.local_reads > 0) {
        outcome_progress("note: %zu of the %zu operations are local reads. These may be stale, and "
                         "a checker then rejects the history.",
                         counts.local_reads, counts.operations);
    }
}

static int print_history(const struct options *o)
{
    static struct topology topology;
    static struct load run;
    char folder[WORKDIR_PATH_MAX];
    if (o->json || junit != NULL) {
        return outcome_error(
            OUTCOME_USAGE, "rehome check latest --export-history >history.edn",
            "--export-history prints no verdict, so it excludes --json and --junit");
    }

    json_decref(judge_running(o)); /* this makes a running cluster the latest run */
    find_run(o, folder);
    if (keys.forwards || keys.settings) {
        const struct event_choice requests = {.kinds = jepsen_forwards_kinds};
        outcome_need(judge_load(folder, &requests, &topology, &run));
        print_forwards(&run.history);
    } else {
        const struct event_choice registry = {.kinds = jepsen_kinds};
        outcome_need(judge_load(folder, &registry, &topology, &run));
        jepsen_write(stdout, &run.history);
    }
    return OUTCOME_DONE;
}

const struct options_spec command_check_spec = {
    .examples = "rehome check\nrehome check latest --junit checks.xml\nrehome check latest "
                "--export-history >history.edn",
    .lacks = OPTIONS_NO_WAIT,
    .args_doc = "[RUN]",
    .doc = "Judges a recorded run again (an id or a folder); without one, the cluster if it "
           "runs, or else the newest run.",
    .rows = {{"all-checks", 0, NULL, JUDGE_PRINT_ALL_CHECKS, &form.all_checks, NULL},
             {"junit", 0, "FILE", VERDICT_OUTPUT_JUNIT, NULL, &junit},
             {"export-history", 0, NULL,
              "print its registrations and lookups instead, for Porcupine or Knossos",
              &export_history, NULL},
             {"forwards", 0, NULL, "with --export-history: the writes and reads of forwards",
              &keys.forwards, NULL},
             {"settings", 0, NULL, "the same for the workload's settings; give both for all keys",
              &keys.settings, NULL}},
    .args_max = 1};

int command_check(const struct options *o, struct view *)
{
    if (export_history) {
        return print_history(o);
    }
    if (keys.forwards || keys.settings) {
        return outcome_error(OUTCOME_USAGE, "rehome check latest --export-history --forwards",
                             "%s goes with --export-history",
                             keys.forwards ? "--forwards" : "--settings");
    }

    verdict_output_withdraw(NULL, junit);
    json_t *verdict = judge_run(o);
    return verdict_output_print(o, form, verdict, junit, judge_outcome(verdict));
}

static void check_report_options(const struct options *o)
{
    if (lessons && (replay || against != NULL || o->args_n > 0)) {
        exit(outcome_error(
            OUTCOME_USAGE, "rehome report --lessons -o classroom.html",
            "--lessons plays runs of its own, so it excludes a run, --replay and --against"));
    }
    if (replay && against != NULL) {
        exit(outcome_error(OUTCOME_USAGE, NULL, "--replay shows one run, and --against two"));
    }
    if (!replay && (window.from != NULL || window.until != NULL || window.fault != NULL)) {
        exit(outcome_error(OUTCOME_USAGE, "rehome report --replay --fault 1",
                           "--from, --until and --fault choose the part of a run for --replay"));
    }
    if (output != NULL && strlen(output) >= WORKDIR_PATH_MAX) {
        exit(outcome_error(OUTCOME_EXISTS, "take a shorter path",
                           "cannot write a file whose path has more than %d bytes",
                           WORKDIR_PATH_MAX - 1));
    }
}

const struct options_spec command_report_spec = {
    .examples = "rehome report\nrehome report latest -o failover.html\n"
                "rehome report latest --replay -o replay.html",
    .lacks = OPTIONS_NO_WAIT,
    .args_doc = "[RUN|SWEEP]",
    .doc =
        "Writes a recorded run as one HTML file; without a name, that of the cluster if it runs, "
        "or else the newest. With --against, it compares two runs, or the folders of two sweeps.",
    .rows = {{"output", 'o', "FILE", "write it there", NULL, &output},
             {"against", 0, "OTHER", "compare it with that run or sweep", NULL, &against},
             {"replay", 0, NULL,
              "write the live page with this run instead, to wind through offline", &replay, NULL},
             {"fault", 0, "N", "with --replay: only the time around the Nth fault", NULL,
              &window.fault},
             {"from", 0, "T", "with --replay: begin at this moment, such as 10s or fault-2s", NULL,
              &window.from},
             {"until", 0, "T", "with --replay: end at this moment", NULL, &window.until},
             {"lessons", 0, NULL, "write the course on Raft instead, with all its lessons",
              &lessons, NULL}},
    .args_max = 1,
    .check = check_report_options};

static void report_one(const struct options *o, char ret_path[WORKDIR_PATH_MAX])
{
    json_t *verdict = judge_run(o);
    json_text_bytes(json_object_get(verdict, "report"), ret_path, WORKDIR_PATH_MAX);
    json_decref(verdict);
    if (ret_path[0] == '\0') {
        exit(outcome_error(OUTCOME_EXISTS, "rehome report -o FILE",
                           "neither the run's folder nor the state folder can be written"));
    }

    if (output != NULL && strcmp(ret_path, output) != 0) {
        outcome_need(judge_copy(ret_path, output));
        snprintf(ret_path, WORKDIR_PATH_MAX, "%s", output);
    }
}

/* Say whether the builds or the settings differ. Stdout has only the path, or the JSON. */
static void tell_differences(const struct options *o, const struct judged *const runs[2],
                             json_t *json)
{
    const char *const builds[] = {judged_build(runs[0]), judged_build(runs[1])};
    json_t *settings = comparison_settings(runs);
    json_t *notes = comparison_notes(builds, settings);
    for (size_t i = 0; i < json_array_size(notes) && !o->quiet && !o->json; i++) {
        outcome_progress("%s", json_string_value(json_array_get(notes, i)));
    }

    json_object_update_new(json, json_pack("{s:[o, o], s:o, s:o}", "builds",
                                           json_text_of(builds[0]), json_text_of(builds[1]),
                                           "settings_that_differ", settings, "notes", notes));
}

/* Adds what it has found to `json`. */
static void report_two(const struct options *o, json_t *json, char ret_path[WORKDIR_PATH_MAX])
{
    static struct opened runs[2];
    const char *names[2];
    char folder[WORKDIR_PATH_MAX];
    struct out_file page;

    open_run(against, &runs[1]); /* first, because judging a running cluster changes `latest` */
    json_decref(judge_running(o));
    find_run(o, folder);
    open_run(folder, &runs[0]);

    for (int i = 0; i < 2; i++) {
        const char *slash = strrchr(runs[i].folder, '/');
        names[i] = slash != NULL && slash[1] != '\0' ? slash + 1 : runs[i].folder;
        if (runs[i].judged.timings.fault_at == TIMINGS_NONE) {
            exit(
                outcome_error(OUTCOME_DATA, "rehome scenario run subscriber-fails",
                              "nothing was broken in %s, so there is no fault to align the runs on",
                              runs[i].folder));
        }
    }

    const struct judged *const both[] = {&runs[0].judged, &runs[1].judged};
    comparison_write(out_file_begin(&page), both, names);
    if (output != NULL) {
        snprintf(ret_path, WORKDIR_PATH_MAX, "%s", output);
    } else {
        snprintf(ret_path, WORKDIR_PATH_MAX, "%.*s/against.html", WORKDIR_PATH_MAX - 16,
                 runs[0].folder);
    }
    outcome_need(out_file_end(&page, ret_path));
    tell_differences(o, both, json);
}

static void report_replay(const struct options *o, char ret_path[WORKDIR_PATH_MAX])
{
    char folder[WORKDIR_PATH_MAX];
    json_t *verdict = judge_running(o); /* this makes a running cluster the latest run */
    find_run(o, folder);
    if (verdict == NULL) {
        verdict = recording_judge_kept(folder);
    }
    if (verdict == NULL) {
        outcome_need(judge_again(folder, NULL, &verdict));
    }

    if (output != NULL) {
        snprintf(ret_path, WORKDIR_PATH_MAX, "%s", output);
    } else {
        snprintf(ret_path, WORKDIR_PATH_MAX, "%.*s/replay.html", WORKDIR_PATH_MAX - 16, folder);
    }
    outcome_need(run_replay_write(folder, verdict, &window, ret_path));
    json_decref(verdict);
}

int command_report(const struct options *o, struct view *)
{
    if (sweep_report_is_meant(o->args[0], against)) {
        return sweep_report_compare(o, against, output);
    }

    char path[WORKDIR_PATH_MAX] = "";
    json_t *json = json_pack("{s:i}", "schema", 1);
    if (lessons) {
        snprintf(path, sizeof path, "%s", output != NULL ? output : "classroom.html");
        outcome_need(course_file_write(path));
    } else if (replay) {
        report_replay(o, path);
    } else if (against != NULL) {
        report_two(o, json, path);
    } else {
        report_one(o, path);
    }

    json_object_set_new(json, "report", json_text_of(path));
    if (o->json) {
        table_json(json);
    } else {
        puts(path);
        json_decref(json);
    }
    return OUTCOME_DONE;
}
