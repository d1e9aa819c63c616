#include "cluster/chaos/runner/scenario_record.h"

#include "cluster/chaos/runner/scenario_advice.h"
#include "cluster/chaos/runner/scenario_members.h"
#include "cluster/chaos/runner/scenario_tamper.h"
#include "cluster/chaos/scenario/scenario_bounds.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/sim/sim_world.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STARVED_MIN_US 1000000 /* shorter waits for a processor are normal */

void scenario_record_step(struct scenario_phases *p, const struct scenario_step *step, int code)
{
    static const char *const marks[] = {
        [SCENARIO_STEP_OK] = "ok", [SCENARIO_STEP_SENT] = "sent", [SCENARIO_STEP_WARN] = "WARN"};

    bool succeeded = code == OUTCOME_DONE;
    double at = (double)(scenario_step_now_us(&p->state) - p->began_us) / 1e6;
    if (!p->quiet) {
        const char *more = succeeded ? p->state.detail : p->state.why;
        outcome_progress("%6.1f s  %-4s  %s%s%s", at, succeeded ? marks[p->state.mark] : "FAIL",
                         scenario_steps_text(step), more[0] != '\0' ? ": " : "", more);
    }

    if (!succeeded) {
        char observed[SCENARIO_TEXT_LEN + CLUSTER_STATUS_WHY_LEN];
        int64_t ms = duration_to_ms(step->limit) + duration_to_ms(p->state.overtime);
        if (code == OUTCOME_TIMEOUT && (p->state.got_other_answer || ms == 0)) {
            snprintf(observed, sizeof observed, "%s", p->state.why);
        } else if (code == OUTCOME_TIMEOUT) {
            snprintf(observed, sizeof observed, "not within %g s: %s", (double)ms / 1000,
                     p->state.why);
        } else {
            snprintf(observed, sizeof observed, "it cannot be done: %s", p->state.why);
        }

        json_t *missed =
            json_pack("{s:o, s:o, s:s}", "title", json_text_of(scenario_steps_text(step)),
                      "observed", json_text_of(observed), "advice",
                      scenario_advice_for(&p->state, step, code == OUTCOME_TIMEOUT));
        const struct scenario_step_wait *wait = &p->state.wait;
        if (code == OUTCOME_TIMEOUT) {
            json_object_set_new(missed, "from_us", json_integer(wait->from_us));
            json_object_set_new(missed, "until_us", json_integer(wait->until_us));
        }
        if (code == OUTCOME_TIMEOUT && wait->starved_us >= STARVED_MIN_US) {
            json_object_set_new(missed, "starved_us", json_integer(wait->starved_us));
        }
        json_array_append_new(p->failed, missed);
    }
}

json_t *scenario_record_instant(const struct scenario_phases *p)
{
    const struct sim_world *world = p->state.ops->world;
    if (p->played == NULL || world == NULL) {
        return NULL;
    }

    const struct sim_history *h = sim_world_recording(world);
    json_t *last = NULL;
    for (size_t n = h->events_n; n > 0 && h->events[n - 1].at.us == sim_world_now(world); n--) {
        const struct event *e = &h->events[n - 1];
        const char *name = topology_name(&p->state.cluster->topology, e->proc);
        if (last == NULL) {
            last = json_object();
        }
        if (json_object_get(last, name) == NULL) {
            json_object_set_new(
                last, name, json_pack("[I, I]", (json_int_t)e->incarnation.v, (json_int_t)e->seq));
        }
    }
    return last;
}

void scenario_record_played(struct scenario_phases *p, const struct scenario_step *step,
                            int64_t at_us, json_t *after)
{
    const struct scenario_step_state *st = &p->state;
    char line[SCENARIO_STEPS_LINE_LEN];
    json_t *one =
        json_pack("{s:s, s:I, s:s, s:o, s:I}", "phase", p->phase, "number", (json_int_t)p->number,
                  "step", scenario_steps_word(step), "text",
                  json_text_of(scenario_steps_line(step, line)), "at_us", (json_int_t)at_us);

    json_object_set_new(one, "requests", json_integer((json_int_t)json_array_size(st->requests)));
    if (after != NULL) {
        json_object_set_new(one, "after", after);
    }
    for (uint32_t i = 0; i < st->faults_n && step->wipe; i++) {
        if (st->faults[i].wipe && proc_id_eq(st->faults[i].target, st->subject)) {
            json_object_set_new(one, "wipes", json_true());
        }
    }
    if (proc_id_some(st->subject)) {
        json_object_set_new(one, "node",
                            json_text_of(topology_name(&st->cluster->topology, st->subject)));
    }
    if (st->result[0] != '\0') {
        json_object_set_new(one, "result", json_text_of(st->result));
    }
    if (st->is_result_first) {
        json_object_set_new(one, "result_first", json_true());
    }

    json_array_append_new(p->played, one);
    if (st->order != 0 || st->trap != 0) {
        json_array_append_new(p->pending,
                              json_pack("[O, i, i]", one, (int)st->order, (int)st->trap));
    }
}

/* A change of the members may end long after its step, and a trap catches its message later. So
 * their results are taken last. */
static void add_pending_results(const struct scenario_phases *p)
{
    for (size_t i = 0; i < json_array_size(p->pending); i++) {
        const json_t *item = json_array_get(p->pending, i);
        const uint32_t order = (uint32_t)json_integer_value(json_array_get(item, 1));
        const uint32_t trap = (uint32_t)json_integer_value(json_array_get(item, 2));

        char room[CLUSTER_STATUS_WHY_LEN];
        const char *result = order != 0 ? scenario_members_result(&p->state, order, room)
                                        : scenario_tamper_result(&p->state, trap, room);
        json_object_set_new(json_array_get(item, 0), "result", json_text_of(result));
    }
}

json_t *scenario_record_lesson(const struct scenario_phases *p)
{
    if (p->state.lesson.steps == NULL) {
        return NULL;
    }
    return json_pack("{s:o, s:O, s:I, s:I}", "title", json_text_of(p->state.scenario->title),
                     "steps", p->state.lesson.steps, "branch",
                     (json_int_t)max(p->state.scenario->branch, 1u), "setup",
                     (json_int_t)p->state.lesson.setup);
}

/* NULL if no fault was skipped that the run needs. */
static json_t *skipped_json(const struct scenario_step_state *st)
{
    if (st->skipped[0] == '\0' || st->setup.is_random) {
        return NULL;
    }

    const uint32_t n = st->scenario->faults_count - st->played_n;
    json_t *observed = json_text_of(st->skipped);
    if (n > 1) {
        json_text_add(observed, "; %u of %u faults were not made", n, st->scenario->faults_count);
    }
    return json_pack("{s:o, s:s}", "observed", observed, "advice", st->skipped_advice);
}

/* NULL if every fault that a person has written came on time, or not at all. */
static json_t *put_off_json(const struct scenario_step_state *st)
{
    if (st->put_off_n == 0 || st->setup.is_random) {
        return NULL;
    }

    json_t *text = json_text_of(st->put_off);
    if (st->put_off_n > 1) {
        json_text_add(text, " In all, %u of %u faults were put off.", st->put_off_n,
                      st->scenario->faults_count);
    }
    return text;
}

json_t *scenario_record_json(const struct scenario_phases *p, json_t *at_most_or_null)
{
    const struct scenario_step_state *st = &p->state;

    /* Once a person has acted, the run is no longer the lesson. */
    json_t *claim = p->has_acted ? NULL : st->lesson.claim;
    json_t *steps = json_pack(
        "{s:b, s:O*, s:b, s:o*, s:b, s:b, s:O, s:o*, s:o*, s:o*}", "safety_first", 1, "claim",
        claim, "is_lesson", st->scenario->lesson > 0, "skipped", skipped_json(st), "unjudged",
        (int)p->unjudged, "leftover", (int)p->leftover, "missed", p->failed, "lesson",
        scenario_record_lesson(p), "at_most",
        scenario_bounds_json(&st->scenario->at_most, at_most_or_null), "left_out",
        st->played != NULL ? json_integer(st->scenario->faults_count - st->played_n) : NULL);

    json_t *put_off = put_off_json(st);
    if (put_off != NULL) {
        json_object_set_new(steps, "put_off", put_off);
    }

    if (p->played != NULL) {
        add_pending_results(p);
        json_object_set(steps, "played", p->played);
        json_object_set(steps, "requests", st->requests);
    }
    if (p->unready) {
        json_object_set_new(steps, "unready", json_true());
    }
    if (st->scenario->breaks_nothing) {
        json_object_set_new(steps, "breaks_nothing", json_true());
    }
    if (st->scenario->raft_bug != SIM_BUG_NONE) {
        json_object_set_new(steps, "raft_bug", json_true());
    }

    json_object_set_new(steps, "link_latency", json_text_of(st->scenario->link_latency.text));
    json_object_set_new(steps, "link_jitter", json_text_of(st->scenario->link_jitter.text));
    if (st->ops->world != NULL) {
        json_object_set_new(steps, "raft_latency", json_text_of(st->scenario->raft_latency.text));
    }
    if (scenario_has_site(st->scenario)) {
        json_object_set_new(steps, "has_site", json_true());
    }
    return steps;
}

/* -- The scenario of a run. -- */

/* A shallow copy that plays alike without the options --trigger and --at-most. */
static struct scenario with_options(const struct scenario_phases *p, const json_t *steps)
{
    struct scenario s = *p->state.scenario;
    s.at_most = scenario_bounds_of(json_object_get(steps, "at_most"));

    /* With --here, the cluster's policy was played. */
    if (s.partition_count > 1) {
        s.partition_count = 0;
    }

    for (uint32_t i = 0; i < s.triggers_count; i++) {
        if (strcmp(s.triggers[i].name, p->state.trigger->name) == 0) {
            s.triggers += i;
            s.triggers_count = 1;
        }
    }
    return s;
}

void scenario_record_request(const struct scenario_phases *p, const char *backend,
                             bool is_on_own_cluster, json_t *steps)
{
    struct scenario asked = with_options(p, steps);
    if (!is_on_own_cluster || !scenario_has_own_cluster(&asked)) {
        asked.site = (struct scenario_site){.nodes = 0};
        snprintf(asked.topology, sizeof asked.topology, SCENARIO_PLAYED_ON);
    }

    char *text = scenario_file_text(&asked);
    json_object_set_new(steps, "scenario_file", json_text_of(text));
    json_object_set_new(steps, "backend", json_string(backend));
    free(text);
}

/* The table of faults, the report and the ending count time from the first fault. So let the list
 * begin with it, and make the time before it a step. `when` has room for one more. */
static void begin_at_first_fault(struct scenario *s)
{
    uint32_t nth = 0;
    while (nth < s->when_count && s->when[nth].step != SCENARIO_FAULTS) {
        nth++;
    }

    const int64_t lead_us = s->faults_count > 0 ? s->faults[0].at.us : 0;
    if (lead_us == 0 || nth == s->when_count || scenario_time_is_set(&s->when[nth].at)) {
        return;
    }

    for (struct scenario_entry *e = s->faults; e < s->faults + s->faults_count; e++) {
        const int64_t us = e->at.us - lead_us;
        e->at = s->exact ? scenario_time_of(us) : scenario_time_hundredths(us);
    }

    struct scenario_step *list = &s->when[nth];
    if (s->exact) {
        list->within = scenario_time_of(max(list->within.us - lead_us, INT64_C(1000)));
    }
    memmove(list + 1, list, (s->when_count++ - nth) * sizeof *list);
    *list = (struct scenario_step){.step = SCENARIO_LOOK_ON,
                                   .within = scenario_time_of(lead_us),
                                   .text = "the first fault is due"};
}

static int save_played(const struct scenario_phases *p, struct scenario *played, const char *path)
{
    const struct scenario_step_state *st = &p->state;
    played->faults_count = st->played_n;
    played->faults = memory_new(st->played_n + 1, sizeof played->faults[0]);
    memcpy(played->faults, st->played, st->played_n * sizeof played->faults[0]);
    played->when = memory_new(played->when_count + 1, sizeof played->when[0]);
    memcpy(played->when, st->scenario->when, played->when_count * sizeof played->when[0]);

    begin_at_first_fault(played);
    const int code = scenario_save(played, path);
    free(played->faults);
    free(played->when);
    return code;
}

int scenario_record_keep(const struct scenario_phases *p, const json_t *steps,
                         const char *run_folder)
{
    char path[SCENARIO_PATH_LEN];
    struct scenario played = with_options(p, steps);
    const bool has_list = p->state.played != NULL && !p->has_actions;
    char *whole = has_list ? realpath(run_folder, NULL) : NULL;
    if (whole == NULL) {
        return OUTCOME_DONE;
    }

    played.site = (struct scenario_site){.nodes = 0};
    snprintf(played.topology, sizeof played.topology, "%s/" SCENARIO_PLAYED_ON, whole);

    snprintf(path, sizeof path, "%s/topology.yaml", run_folder);
    int code = judge_copy(path, played.topology); /* its name cannot clash with a user's file */
    snprintf(path, sizeof path, "%s/" SCENARIO_PLAYED, run_folder);
    free(whole);

    TRY(code);
    return save_played(p, &played, path);
}
