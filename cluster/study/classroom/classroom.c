#include "cluster/study/classroom/classroom.h"

#include "cluster/chaos/runner/scenario_phases.h"
#include "cluster/chaos/runner/scenario_record.h"
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/judge/store/save.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/workdir/run_folder.h"
#include "cluster/sim/sim_world.h"
#include "cluster/study/classroom/classroom_review.h"
#include "cluster/study/classroom/classroom_script.h"
#include "cluster/study/classroom/course.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/directory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <inttypes.h>
#include <string.h>

#define RUN_WALL_US    50000   /* one request runs for at most this long, in real time */
#define SEARCH_WALL_US 1000000 /* or this long, if it looks for an event */
#define LAST_US        (SCENARIO_STEPS_RUN_US - 1) /* the saved file needs a microsecond to end */
#define SAVED_FILE     "scenario.yaml"

/* One scenario, from its opening until another one is opened. */
struct session {
    struct classroom_script script;
    struct course_part part;
    struct scenario_sim_options options;
    struct scenario_sim *sim; /* NULL: it must be played again */
    struct topology topology;
    struct runfile *file;
    size_t written; /* the events that are in the file */
    bool has_acted; /* the person has, and not only the file that was opened */
    bool is_free;   /* nothing was named: neither a topology nor a scenario */
};

/* What a session plays, as for classroom_open. */
struct subject {
    const char *topology, *scenario;
    const uint32_t *seed;
    enum sim_bug bug; /* NONE: that of the scenario */
};

struct classroom {
    struct simulator simulator; /* first, so that its functions find the classroom */
    const struct workdir *workdir;
    struct subject first;
    struct session *session;
    json_t *lessons;
    uint32_t saves;
};

static struct classroom *classroom_of(struct simulator *s)
{
    return (struct classroom *)s;
}

/* -- The simulation and its file. -- */

static const struct sim_history *history_of(const struct session *s)
{
    return sim_world_recording(scenario_sim_world(s->sim));
}

/* Play the scenario from its start, until its steps and actions are over and `until_us` has
 * come. */
static int replay(struct session *s, int64_t until_us)
{
    scenario_sim_close(&s->sim);
    const int code = scenario_sim_open(&s->options, &s->sim);
    if (code != OUTCOME_DONE) {
        scenario_sim_close(&s->sim);
        return code;
    }

    struct sim_world *world = scenario_sim_world(s->sim);
    sim_world_run(world, max(until_us, sim_world_now(world)));
    return OUTCOME_DONE;
}

static int need_simulation(struct classroom *c)
{
    return c->session->sim != NULL ? OUTCOME_DONE : replay(c->session, c->simulator.now_us);
}

/* Make the file equal to the simulation's events, given that it is so up to `after_us`. */
static int write_events(struct session *s, int64_t after_us)
{
    const struct sim_history *history = history_of(s);
    size_t first = min(s->written, history->events_n);
    while (first > 0 && history->events[first - 1].at.us > after_us) {
        first--;
    }

    const enum err err = save_events(s->file, after_us, history->events + first,
                                     history->events_n - first, SIM_CLOCK_WALL_US);
    if (err != ERR_OK) {
        scenario_sim_close(&s->sim);
        return outcome_error(OUTCOME_IO, "set TMPDIR to a folder with room",
                             "cannot write the events to a temporary file: %s", err_text(err));
    }

    s->written = history->events_n;
    return OUTCOME_DONE;
}

/* The page reads the lesson from the file, as it does for a recorded run. */
static void write_lesson(struct session *s)
{
    json_t *steps = scenario_record_json(scenario_sim_phases(s->sim), NULL);
    err_ignore(runfile_rehearsal_keep(s->file, &(struct runfile_scenario){.steps = steps}),
               "the page then shows no lesson, and the next write reports the error");
    json_decref(steps);
}

static int publish(struct classroom *c, int64_t after_us)
{
    TRY(write_events(c->session, after_us));
    c->simulator.now_us = sim_world_now(scenario_sim_world(c->session->sim));
    return OUTCOME_DONE;
}

/* -- Time. -- */

static int check_room(const struct classroom *c, int64_t after_us)
{
    const bool at_end = after_us == c->simulator.now_us;
    if (after_us >= LAST_US || (at_end && c->session->written >= CLASSROOM_EVENTS_MAX)) {
        return outcome_error(OUTCOME_NO, NULL,
                             "a simulation ends after an hour or %d events; save it, wind back, or "
                             "start again",
                             CLASSROOM_EVENTS_MAX);
    }
    return OUTCOME_DONE;
}

static int run(struct classroom *c, int64_t until_us, simulator_watch *watch, void *context)
{
    TRY(check_room(c, c->simulator.now_us));
    TRY(need_simulation(c));

    struct sim_world *world = scenario_sim_world(c->session->sim);
    const struct sim_history *history = history_of(c->session);
    const int64_t late_us = tick_now_us() + (watch != NULL ? SEARCH_WALL_US : RUN_WALL_US);
    size_t seen = history->events_n;
    bool found = false;

    until_us = min(until_us, LAST_US);
    while (!found && sim_world_now(world) < until_us && tick_now_us() < late_us) {
        sim_world_step(world, until_us);
        for (; watch != NULL && seen < history->events_n; seen++) {
            found = watch(context, &history->events[seen]) || found;
        }
    }
    return publish(c, c->simulator.now_us);
}

/* -- Actions. -- */

/* Bring the simulation to just before an action at `after_us` + 1, which will be action `kept`. */
static int wind_to(struct classroom *c, uint32_t kept, int64_t after_us)
{
    struct session *s = c->session;
    struct scenario *scenario = &s->script.scenario;
    if (after_us == c->simulator.now_us) {
        return need_simulation(c);
    }

    scenario->actions[kept] = (struct scenario_step){.step = SCENARIO_END};
    scenario->actions[kept].at = scenario_time_exact(after_us + 1);
    scenario->actions_count = kept + 1;
    return replay(s, 0);
}

static int try_action(struct classroom *c, uint32_t kept, int64_t after_us,
                      const struct scenario_step *action)
{
    struct scenario *scenario = &c->session->script.scenario;
    TRY(wind_to(c, kept, after_us));

    struct scenario_phases *phases = scenario_sim_phases(c->session->sim);
    scenario->actions[kept] = *action;
    scenario->actions_count = kept + 1;
    if (scenario_phases_act(phases, &scenario->actions[kept]) != OUTCOME_DONE) {
        snprintf(c->simulator.why, sizeof c->simulator.why, "%s", phases->state.why);
        return OUTCOME_NO;
    }

    /* What the action has made due at once belongs to its moment. */
    sim_world_run(scenario_sim_world(c->session->sim), after_us + 1);
    return publish(c, after_us);
}

/* When the servers had connected at their start, before any election or fault. */
static int64_t connected_us(const struct session *s)
{
    const struct sim_history *history = history_of(s);
    const uint64_t nodes = design_kind(&s->topology, PROC_NODE);
    int64_t at_us = 0;

    for (const struct event *e = history->events; e < history->events + history->events_n; e++) {
        if (e->kind == EVENT_RAFT_ASK || e->kind == EVENT_FAULT) {
            break;
        }
        if (e->kind == EVENT_LINK_UP && proc_set_has(nodes, e->proc) &&
            proc_set_has(nodes, e->peer)) {
            at_us = e->at.us;
        }
    }
    return at_us;
}

static int act(struct classroom *c, int64_t after_us, const json_t *step)
{
    struct session *s = c->session;
    struct scenario *scenario = &s->script.scenario;
    struct scenario_step action;
    TRY(check_room(c, after_us));

    /* Before that, a candidate's requests would be lost, and the page would not show why. */
    if (strcmp(json_text_at(step, "step"), "time_out") == 0) {
        TRY(need_simulation(c));
        after_us = max(after_us, connected_us(s));
    }
    TRY(classroom_script_read(step, after_us + 1, &action));

    const uint32_t count = scenario->actions_count;
    const uint32_t kept = classroom_script_count(&s->script, after_us);
    if (kept + 1 >= SCENARIO_ACTIONS_MAX) {
        return outcome_error(
            OUTCOME_NO, NULL,
            "a scenario holds at most %d actions; save it, wind back, or start again",
            SCENARIO_ACTIONS_MAX);
    }

    const struct scenario_step replaced = scenario->actions[kept];
    const int code = try_action(c, kept, after_us, &action);
    if (code != OUTCOME_DONE) {
        /* Even a refused action has sent queries, which a replay of the scenario would not. */
        scenario_sim_close(&s->sim);
        scenario->actions[kept] = replaced;
        scenario->actions_count = count;
        return code;
    }

    s->has_acted = true;
    classroom_script_take_over(&s->script);
    write_lesson(s);
    return OUTCOME_DONE;
}

/* -- Saving. -- */

static json_t *text_of(const struct scenario *scenario, const char *digest)
{
    char *text = NULL;
    size_t length = 0;
    FILE *out = memory_text(&text, &length);
    fprintf(
        out,
        "# `rehome open --sim --scenario FILE` shows it, and `rehome sim --scenario FILE` plays "
        "it.\n# The build that saved it plays it to the digest %s.\n",
        digest);
    scenario_file_print(out, scenario);
    memory_text_end(out);

    json_t *json = json_text_of(text);
    free(text);
    return json;
}

/* Judge the simulation that the person has watched, and not a replay of it, so that the digest
 * shows whether a replay is the same. */
static int judge(struct classroom *c, const char *folder, json_t **ret)
{
    struct session *s = c->session;
    const struct scenario *scenario = &s->script.scenario;
    const struct scenario_step *end = &scenario->actions[scenario->actions_count - 1];
    TRY(scenario_phases_act(scenario_sim_phases(s->sim), end));

    static struct sim_outcome outcome;
    json_t *verdict = NULL;
    s->options.folder = folder;
    TRY(scenario_sim_judge(s->sim, &outcome, &verdict));

    char digest[24];
    snprintf(digest, sizeof digest, "%016" PRIx64,
             scenario_sim_digest(s->script.seed, &outcome.digest, 1));
    *ret = json_pack(
        "{s:o, s:s, s:o, s:O, s:O, s:O, s:O}", "run", json_text_of(strrchr(folder, '/') + 1),
        "digest", digest, "scenario", text_of(scenario, digest), "verdict",
        json_object_get(verdict, "verdict"), "summary", json_object_get(verdict, "summary"),
        "ending", json_object_get(verdict, "ending"), "checks", json_object_get(verdict, "checks"));
    json_decref(verdict);

    char path[WORKDIR_PATH_MAX];
    snprintf(path, sizeof path, "%.*s/" SAVED_FILE, WORKDIR_PATH_MAX - 32, folder);
    return scenario_save(scenario, path);
}

static int save(struct classroom *c, json_t **ret)
{
    struct session *s = c->session;
    struct scenario *scenario = &s->script.scenario;
    char what[NAME_LEN], folder[WORKDIR_PATH_MAX];
    if (scenario->actions_count == SCENARIO_ACTIONS_MAX) {
        return outcome_error(OUTCOME_NO, NULL, "the scenario has no room for its last action");
    }

    snprintf(what, sizeof what, "classroom%u", ++c->saves);
    TRY(run_folder_make(c->workdir, what, folder));
    TRY(need_simulation(c));

    struct scenario_step *end = &scenario->actions[scenario->actions_count++];
    *end = (struct scenario_step){.step = SCENARIO_END};
    end->at = scenario_time_exact(min(c->simulator.now_us, LAST_US) + 1);
    const int code = judge(c, folder, ret);

    scenario->actions_count--;
    s->options.folder = NULL;
    scenario_sim_close(&s->sim);
    if (code == OUTCOME_DONE) {
        run_folder_point(c->workdir, folder);
    }
    return code;
}

/* -- Opening. -- */

static void session_free(struct session **session)
{
    struct session *s = *session;
    if (s != NULL) {
        scenario_sim_close(&s->sim);
        runfile_free(&s->file);
        json_decref(s->part.comparison);
        classroom_script_deinit(&s->script);
        topology_deinit(&s->topology);
        free(s);
        *session = NULL;
    }
}

static int session_begin(struct session *s, const struct subject *subject, uint32_t part)
{
    TRY(classroom_script_init(&s->script, subject->topology, subject->scenario));
    if (subject->seed != NULL) {
        s->script.seed = *subject->seed;
        snprintf(s->script.scenario.seed, sizeof s->script.scenario.seed, "%u", *subject->seed);
    }
    if (subject->bug != SIM_BUG_NONE) {
        s->script.scenario.raft_bug = subject->bug;
    }

    s->is_free = subject->topology == NULL && subject->scenario == NULL;
    if (s->is_free) {
        s->script.scenario.start_together = true; /* or the first would waste terms on its own */
    }

    s->options = classroom_script_options(&s->script);
    TRY(course_narrow(&s->script.scenario, &s->options, part, &s->part));
    TRY(replay(s, 0));

    directory_copy(sim_world_topology(scenario_sim_world(s->sim)), &s->topology);
    if (runfile_open("", &s->topology, &s->file) != ERR_OK) {
        return outcome_error(OUTCOME_IO, "set TMPDIR to a folder with room",
                             "cannot make a temporary file for the events");
    }

    write_lesson(s);
    return write_events(s, -1);
}

static int open_session(struct classroom *c, const struct subject *subject, uint32_t part)
{
    struct session *s = memory_new(1, sizeof *s);
    const int code = session_begin(s, subject, part);
    if (code != OUTCOME_DONE) {
        session_free(&s);
        return code;
    }

    session_free(&c->session);
    c->session = s;
    c->simulator.topology = &s->topology;
    c->simulator.file = s->file;
    c->simulator.now_us = sim_world_now(scenario_sim_world(s->sim));
    return OUTCOME_DONE;
}

static int open_first(struct classroom *c, const char *bug)
{
    struct subject subject = c->first;
    for (enum sim_bug one = SIM_BUG_NONE + 1; one < SIM_BUG_COUNT; one++) {
        if (strcmp(bug, sim_bug_row(one)->word) == 0) {
            subject.bug = one;
        }
    }

    if (bug[0] != '\0' && subject.bug == SIM_BUG_NONE) {
        return outcome_error(OUTCOME_USAGE, NULL,
                             "there is no such bug; `rehome sim --raft --bug list` names them");
    }
    return open_session(c, &subject, 0);
}

/* The page names a lesson of the list, and never a file. */
static int open_lesson(struct classroom *c, const char *name, const char *bug)
{
    if (name[0] == '\0') {
        return open_first(c, bug);
    }
    if (bug[0] != '\0') {
        return outcome_error(OUTCOME_USAGE, NULL, "give a lesson or a bug, and not both");
    }

    for (size_t i = 0; i < json_array_size(c->lessons); i++) {
        const json_t *lesson = json_array_get(c->lessons, i);
        if (strcmp(name, json_string_value(json_object_get(lesson, "name"))) == 0) {
            return open_session(c, &(struct subject){.scenario = json_text_at(lesson, "scenario")},
                                (uint32_t)json_integer_value(json_object_get(lesson, "part")));
        }
    }
    return outcome_error(OUTCOME_USAGE, NULL, "there is no such lesson");
}

/* -- The simulator's functions. Errors go to the page, and not to the terminal. -- */

static struct classroom *begin_request(struct simulator *s)
{
    s->why[0] = '\0';
    outcome_capture(s->why, sizeof s->why);
    return classroom_of(s);
}

static bool end_request(struct simulator *s, int code)
{
    outcome_capture(NULL, 0);
    if (code != OUTCOME_DONE && s->why[0] == '\0') {
        snprintf(s->why, sizeof s->why, "%s", outcome_meaning(code));
    }
    return code == OUTCOME_DONE;
}

static bool on_run(struct simulator *s, int64_t until_us, simulator_watch *watch, void *context)
{
    return end_request(s, run(begin_request(s), until_us, watch, context));
}

static bool on_act(struct simulator *s, int64_t after_us, const json_t *step)
{
    return end_request(s, act(begin_request(s), after_us, step));
}

static bool on_open(struct simulator *s, const char *lesson, const char *bug)
{
    return end_request(s, open_lesson(begin_request(s), lesson, bug));
}

static json_t *on_save(struct simulator *s)
{
    json_t *saved = NULL;
    if (!end_request(s, save(begin_request(s), &saved))) {
        json_decref(saved);
        return NULL;
    }
    return saved;
}

static json_t *on_review(struct simulator *s, int64_t at_us)
{
    struct classroom *c = begin_request(s);
    if (!end_request(s, need_simulation(c))) {
        return NULL;
    }
    return classroom_review(c->session->sim, at_us);
}

static json_t *bugs_json(void)
{
    static const char *const harms[] = {[SIM_BUG_HARM_TWO_LEADERS] = "two leaders in one term",
                                        [SIM_BUG_HARM_LOST_WRITE] = "the loss of a committed entry",
                                        [SIM_BUG_HARM_DOUBLED_WRITE] =
                                            "a write that is applied twice",
                                        [SIM_BUG_HARM_STALE_READ] = "a stale linearizable read"};

    json_t *all = json_array();
    for (enum sim_bug bug = SIM_BUG_NONE + 1; bug < SIM_BUG_COUNT; bug++) {
        const struct sim_bug_row *row = sim_bug_row(bug);
        json_array_append_new(all, json_pack("{s:s, s:s, s:s}", "name", row->word, "rule",
                                             row->rule, "harm", harms[row->harm]));
    }
    return all;
}

static json_t *on_describe(struct simulator *s)
{
    const struct classroom *c = classroom_of(s);
    const struct session *session = c->session;
    const struct scenario *scenario = &session->script.scenario;
    const char *bug =
        scenario->raft_bug != SIM_BUG_NONE ? sim_bug_row(scenario->raft_bug)->word : NULL;

    return json_pack("{s:s, s:o, s:O, s:i, s:O*, s:b, s:b, s:b, s:s*, s:o}", "scenario",
                     session->part.name, "title", json_text_of(scenario->title), "lessons",
                     c->lessons, "actions", (int)scenario->actions_count, "comparison",
                     session->part.comparison, "acted", (int)session->has_acted, "free",
                     (int)session->is_free, "exercise", (int)scenario_is_exercise(scenario), "bug",
                     bug, "bugs", bugs_json());
}

int classroom_open(const struct workdir *workdir, const char *topology, const char *scenario,
                   const uint32_t *seed, struct classroom **ret)
{
    struct classroom *c = memory_new(1, sizeof *c);
    *c = (struct classroom){.simulator = {.run = on_run,
                                          .act = on_act,
                                          .open = on_open,
                                          .save = on_save,
                                          .review = on_review,
                                          .describe = on_describe},
                            .workdir = workdir,
                            .first = {topology, scenario, seed, SIM_BUG_NONE},
                            .lessons = course_list()};
    *ret = c;
    TRY(open_session(c, &c->first, 0));
    if (c->session->is_free) {
        return OUTCOME_DONE; /* its unwise settings are meant, and are not the user's */
    }

    struct scenario_sim_options aloud = c->session->options;
    aloud.quiet = false;
    return scenario_sim_warn(&aloud);
}

struct simulator *classroom_simulator(struct classroom *c)
{
    return &c->simulator;
}

void classroom_close(struct classroom **classroom)
{
    struct classroom *c = *classroom;
    session_free(&c->session);
    json_decref(c->lessons);
    free(c);
    *classroom = NULL;
}
