#include "cluster/command/run_replay.h"

#include "cluster/command/call_records.h"
#include "cluster/command/explain.h"
#include "cluster/judge/recording/json_text.h"
#include "cluster/judge/recording/run_programs.h"
#include "cluster/lab/host/out_file.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/web/live/replay_file.h"
#include "cluster/web/live/run_list.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <string.h>

#define LONGEST_US      INT64_C(300000000) /* that one file holds */
#define BEFORE_FAULT_US 2000000
#define RECORDS_MAX     300 /* the newest, with the stories of their calls */

/* -- The window. -- */

/* From just before a fault until the cluster has had its time to recover from the heal. */
static int around_fault(const char *text, struct replay_file *r)
{
    const struct topology *t = r->playback->config.topology;
    json_t *timeline = timeline_json(r->playback->timeline, t, 0, 0, 1);
    const json_t *faults = json_object_get(timeline, "faults");
    const uint32_t nth = options_number("--fault", text, 1, UINT32_MAX);
    const size_t n = json_array_size(faults);

    const json_t *fault = json_array_get(faults, nth - 1);
    const int64_t from_us = json_integer_value(json_object_get(fault, "from_us"));
    const int64_t until_us = json_integer_value(json_object_get(fault, "until_us"));
    json_decref(timeline);
    if (nth > n) {
        return outcome_error(OUTCOME_USAGE, "rehome report RUN", "--fault %u: the run has %zu %s",
                             nth, n, plural_of(n, "fault", "faults"));
    }

    r->from_us = max(r->from_us, from_us - BEFORE_FAULT_US);
    r->until_us = min(r->until_us, max(from_us, until_us) + t->timers.live_bound.us);
    r->until_us = min(r->until_us, r->from_us + LONGEST_US);
    return OUTCOME_DONE;
}

static int choose_window(const struct recorded_run *run, const struct run_replay_window *window,
                         struct replay_file *r)
{
    int64_t at_us = 0;
    r->from_us = r->playback->config.from_us;
    r->until_us = r->playback->end_us;

    if (window->fault != NULL) {
        TRY(around_fault(window->fault, r));
    }
    if (window->from != NULL) {
        TRY(recorded_run_moment(run, window->from, &at_us));
        r->from_us = max(at_us, r->playback->config.from_us);
    }
    if (window->until != NULL) {
        TRY(recorded_run_moment(run, window->until, &at_us));
        r->until_us = min(at_us, r->playback->end_us);
    }

    const char *next = "rehome report RUN --replay --fault 1      "
                       "rehome report RUN --replay --from 10s --until 70s";
    if (r->until_us <= r->from_us) {
        return outcome_error(OUTCOME_USAGE, next, "the window ends before it begins");
    }
    if (r->until_us - r->from_us > LONGEST_US) {
        return outcome_error(OUTCOME_USAGE, next,
                             "a replay holds at most %d minutes, and this would be %.1f; pick a "
                             "fault or a window",
                             (int)(LONGEST_US / 60000000),
                             (double)(r->until_us - r->from_us) / 6e7);
    }
    return OUTCOME_DONE;
}

/* -- What the other views show. -- */

static bool is_users(const json_t *object, const char *key)
{
    return strncmp(json_text_at(object, key), RUN_PROGRAMS_CHECK, strlen(RUN_PROGRAMS_CHECK)) == 0;
}

/* The commands of --with and --judge, and their output, may hold a path or even a password. */
static void hide_programs(json_t *verdict)
{
    json_t *ending = json_object_get(verdict, "ending");
    json_array_clear(json_object_get(ending, "programs"));

    size_t i = 0;
    json_t *one = NULL;
    json_array_foreach(json_object_get(verdict, "checks"), i, one)
    {
        if (is_users(one, "id")) {
            json_object_set_new(one, "title", json_string("A check of the user's own"));
            json_object_set_new(one, "observed", json_string("a replay leaves out its output"));
        }
    }
    json_array_foreach(json_object_get(ending, "reasons"), i, one)
    {
        if (is_users(one, "check")) {
            json_object_set_new(one, "text", json_string("A check of the user's own failed."));
        }
    }
}

/* Only these keys are copied, because others hold paths of this machine. */
static json_t *verdict_of(const json_t *verdict)
{
    static const char *const keys[] = {"scenario", "verdict", "summary", "checks", "ending"};
    json_t *part = json_object();
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        json_object_set_new(part, keys[i], json_deep_copy(json_object_get(verdict, keys[i])));
    }

    hide_programs(part);
    return part;
}

static json_t *stories_of(const struct view *s, json_t *rows)
{
    json_t *stories = json_object();
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        const char *call = call_records_word(row, "CallReferenceID");
        if (json_object_get(stories, call) != NULL) {
            continue;
        }

        json_t *own_rows = json_copy(rows);
        struct story *story = call_records_story(s, call_records_call(row), own_rows);
        json_object_set_new(stories, call, call_records_story_json(&s->cluster.topology, story));
        story_free(&story);
        json_decref(own_rows);
    }
    return stories;
}

static int add_calls(const struct view *s, const struct replay_file *r)
{
    const int64_t offset_us = r->playback->head.dashboard->site.wall_offset_us;
    const struct call_records_range range = {r->until_us + offset_us, RECORDS_MAX};
    json_t *rows = json_array();
    json_object_set_new(r->calls, "rows", rows);
    json_object_set_new(r->calls, "most", json_integer(RECORDS_MAX));
    if (s->past->load.history.rows_known) {
        TRY(call_records_of_run(s, range, rows, NULL));
    }

    json_object_set_new(r->calls, "stories", stories_of(s, rows));
    json_object_set_new(r->calls, "words",
                        json_array_size(rows) > 0 ? explain_all_json() : json_array());

    json_t *ledger = NULL;
    TRY(call_records_ledger(s, &ledger));
    json_object_set_new(r->calls, "ledger", ledger);
    return OUTCOME_DONE;
}

/* -- The file. -- */

static int unreadable(const char *path, enum err err)
{
    return outcome_error(outcome_of_file(err), NULL, "cannot read %s: %s", path, err_text(err));
}

static int add_opened(const struct view *s, const struct run_replay_window *window,
                      struct replay_file *r, FILE *out)
{
    enum err err = ERR_OK;
    while (err == ERR_OK && r->playback->head.at_us < r->playback->end_us) {
        err = playback_read(r->playback, r->playback->end_us);
    }
    if (err != ERR_OK) {
        return unreadable(s->past->path, err);
    }

    TRY(choose_window(s->past, window, r));
    TRY(add_calls(s, r));

    err = replay_file_add(out, r);
    return err == ERR_OK ? OUTCOME_DONE : unreadable(s->past->path, err);
}

static int add_run(FILE *out, const char *folder, const json_t *verdict,
                   const struct run_replay_window *window, json_t *listed_or_null)
{
    static struct view view;
    outcome_need(
        cluster_view_open(NULL, &(struct options){.run = folder}, CLUSTER_VIEW_NOTHING, &view));

    struct run_list_run *run = NULL;
    const enum err err = run_list_open(view.past->path, &run);
    if (err != ERR_OK) {
        return unreadable(view.past->path, err);
    }

    struct replay_file replay = {.name = json_text_at(listed_or_null, "name"),
                                 .playback = &run->playback,
                                 .verdict = verdict_of(verdict),
                                 .calls = json_object()};
    const int code = add_opened(&view, window, &replay, out);

    if (listed_or_null != NULL) {
        json_t *steps = runfile_steps(run->playback.config.file);
        json_object_set(listed_or_null, "steps",
                        json_object_get(json_object_get(steps, "lesson"), "steps"));
        json_decref(steps);
    }

    json_decref(replay.verdict);
    json_decref(replay.calls);
    run_list_close(&run);
    cluster_view_close(&view);
    return code;
}

int run_replay_add_lesson(FILE *out, const char *folder, const json_t *verdict, json_t *listed)
{
    return add_run(out, folder, verdict, &(struct run_replay_window){0}, listed);
}

int run_replay_write(const char *folder, const json_t *verdict,
                     const struct run_replay_window *window, const char *path)
{
    struct out_file file;
    FILE *out = out_file_begin(&file);

    replay_file_begin(out);
    outcome_need(add_run(out, folder, verdict, window, NULL));
    replay_file_end(out, NULL);
    return out_file_end(&file, path);
}
