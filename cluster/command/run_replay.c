#include "cluster/command/run_replay.h"

#include "cluster/command/call_records.h"
#include "cluster/command/explain.h"
#include "cluster/judge/store/run_programs.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/web/live/raft_traffic.h"
#include "cluster/web/live/replay_file.h"
#include "cluster/web/live/run_list.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"

#include <string.h>

#define LONGEST_US      INT64_C(300000000) /* that one file holds */
#define BEFORE_FAULT_US 2000000
#define BEYOND_US       (5000000 + RAFT_TRAFFIC_FLIGHT_US) /* as far as the last messages reach */
#define RECORDS_MAX     3000 /* the newest, with the stories of their calls */
#define RECORDS_LISTED  100  /* the page lists so many until its moment */

static int check_reading(const char *path, enum err err)
{
    if (err != ERR_OK) {
        return outcome_error(outcome_of_file(err), NULL, "cannot read %s: %s", path, err_text(err));
    }
    return OUTCOME_DONE;
}

/* -- The window. -- */

/* A skim spoils the states of a playback, so it gets one of its own. */
static int read_timeline(const char *path, json_t **ret_timeline)
{
    struct run_list_run *run = NULL;
    TRY(check_reading(path, run_list_open(path, &run)));

    const int code = check_reading(path, playback_skim(&run->playback));
    if (code == OUTCOME_DONE) {
        *ret_timeline = timeline_json(run->playback.timeline, &run->topology,
                                      run->playback.config.shown_us, 0, 0, 1);
    }
    run_list_close(&run);
    return code;
}

/* From just before a fault until the cluster has had its time to recover from the heal. */
static int around_fault(const char *path, const char *text, struct replay_file *r)
{
    const struct topology *t = r->playback->config.topology;
    json_t *timeline = NULL;
    TRY(read_timeline(path, &timeline));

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
    r->from_us = playback_begin_us(r->playback);
    r->until_us = r->playback->end_us;

    if (window->fault != NULL) {
        TRY(around_fault(run->path, window->fault, r));
    }
    if (window->from != NULL) {
        TRY(recorded_run_moment(run, window->from, &at_us));
        r->from_us = max(at_us, r->playback->config.from_us);
        r->playback->config.shown_us = min(r->playback->config.shown_us, r->from_us);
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
    static const char *const keys[] = {"scenario", "site",   "verdict",
                                       "summary",  "checks", "ending"};
    json_t *part = json_object();
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        json_object_set_new(part, keys[i], json_deep_copy(json_object_get(verdict, keys[i])));
    }

    hide_programs(part);
    return part;
}

/* Drop the records that the page lists at no moment of the window. */
static void drop_unlisted(json_t *rows, int64_t from_wall_us)
{
    while (json_array_size(rows) > RECORDS_LISTED &&
           call_records_number(json_array_get(rows, RECORDS_LISTED), "WallUs") <= from_wall_us) {
        json_array_remove(rows, 0);
    }
}

static int add_calls(const struct view *s, const json_t *verdict, const struct replay_file *r)
{
    const int64_t offset_us = r->playback->head.dashboard->site.wall_offset_us;
    const struct call_records_range range = {r->until_us + offset_us, RECORDS_MAX + 1};
    json_t *rows = json_array();
    json_object_set_new(r->calls, "rows", rows);
    if (s->past->outline->history.rows_known) {
        TRY(call_records_of_run(s, range, rows, NULL));
    }

    const bool is_cut = json_array_size(rows) > RECORDS_MAX;
    json_object_set_new(r->calls, "cut", json_boolean(is_cut));
    if (is_cut) {
        json_array_remove(rows, 0);
    }
    drop_unlisted(rows, r->from_us + offset_us);

    json_object_set_new(r->calls, "stories", call_records_stories_json(s, rows));
    json_object_set_new(r->calls, "words",
                        json_array_size(rows) > 0 ? explain_all_json() : json_array());
    json_object_set(r->calls, "ledger", json_object_get(verdict, "ledger"));
    return OUTCOME_DONE;
}

/* -- The file. -- */

/* Read the run as far as the file shows it. Of the rest, the page lists only the faults. */
static enum err read_window(const struct replay_file *r)
{
    struct playback *p = r->playback;
    while (p->head.at_us < min(r->until_us + BEYOND_US, p->end_us)) {
        TRY(playback_read(p, p->end_us));
    }
    return playback_skim(p);
}

static int add_opened(const struct view *s, const struct run_replay_window *window,
                      const json_t *verdict, struct replay_file *r, FILE *out)
{
    TRY(choose_window(s->past, window, r));
    TRY(check_reading(s->past->path, read_window(r)));
    TRY(add_calls(s, verdict, r));
    return check_reading(s->past->path, replay_file_add(out, r));
}

static int add_run(FILE *out, const char *folder, const json_t *verdict,
                   const struct run_replay_window *window, json_t *listed_or_null)
{
    static struct view view;
    outcome_need(
        cluster_view_open(NULL, &(struct options){.run = folder}, CLUSTER_VIEW_NOTHING, &view));

    struct run_list_run *run = NULL;
    TRY(check_reading(view.past->path, run_list_open(view.past->path, &run)));

    struct replay_file replay = {.name = json_text_at(listed_or_null, "name"),
                                 .playback = &run->playback,
                                 .verdict = verdict_of(verdict),
                                 .calls = json_object()};
    if (listed_or_null == NULL) {
        const char *name = strrchr(json_text_at(verdict, "run"), '/');
        json_object_set_new(replay.verdict, "run", json_text_of(name != NULL ? name + 1 : NULL));
    }
    const int code = add_opened(&view, window, verdict, &replay, out);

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
