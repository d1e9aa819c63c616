#include "cluster/chaos/runner/scenario_phases.h"
#include "cluster/chaos/runner/fault_aim.h"
#include "cluster/chaos/runner/scenario_advice.h"
#include "cluster/chaos/runner/scenario_break.h"
#include "cluster/chaos/runner/scenario_pace.h"
#include "cluster/chaos/runner/scenario_timed.h"
#include "cluster/chaos/runner/scenario_workload.h"
#include "cluster/chaos/scenario/all_nodes.h"
#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/minmax.h"
#include "node/config/topology_file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STARVED_MIN_US 1000000 /* shorter waits for a processor are normal */

static int64_t now_us(const struct scenario_phases *p)
{
    return p->state.ops->now_us(p->state.ops->context);
}

static void note_step(struct scenario_phases *p, const struct scenario_step *step, int code)
{
    static const char *const marks[] = {
        [SCENARIO_STEP_OK] = "ok", [SCENARIO_STEP_SENT] = "sent", [SCENARIO_STEP_WARN] = "WARN"};

    bool succeeded = code == OUTCOME_DONE;
    double at = (double)(now_us(p) - p->began_us) / 1e6;
    if (!p->quiet) {
        const char *more = succeeded ? p->state.detail : p->state.why;
        outcome_progress("%6.1f s  %-4s  %s%s%s", at, succeeded ? marks[p->state.mark] : "FAIL",
                         scenario_steps_text(step), more[0] != '\0' ? ": " : "", more);
    }

    if (!succeeded) {
        char observed[SCENARIO_TEXT_LEN + CLUSTER_STATUS_WHY_LEN];
        int64_t ms = duration_to_ms(scenario_step_within(step, &p->state.cluster->topology)) +
                     duration_to_ms(p->state.overtime);
        if (code == OUTCOME_TIMEOUT && (step->step == SCENARIO_READ || ms == 0)) {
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

/* Keep a step for the answer of an exercise (raft_steps.h). */
static void note_played(struct scenario_phases *p, const struct scenario_step *step, int64_t at_us,
                        int code)
{
    char line[SCENARIO_STEPS_LINE_LEN];
    json_t *one = json_pack(
        "{s:s, s:I, s:o, s:I}", "phase", p->phase, "number", (json_int_t)p->number, "text",
        json_text_of(scenario_steps_line(step, line)), "at_us", (json_int_t)at_us);

    const bool changes_members =
        scenario_steps_effect(p->state.scenario, step) == SCENARIO_EFFECT_MEMBERS;
    const bool is_idle = step->step == SCENARIO_TIME_OUT && p->state.mark == SCENARIO_STEP_WARN;
    if (code != OUTCOME_DONE) {
        json_object_set_new(one, "result", json_text_of(p->state.why));
    } else if ((changes_members && p->state.mark == SCENARIO_STEP_OK) || is_idle) {
        json_object_set_new(one, "result", json_text_of(p->state.detail));
    }

    /* A leader that is to be removed hands over first. */
    if (step->step == SCENARIO_LEAD || step->step == SCENARIO_REMOVE ||
        step->step == SCENARIO_RECOVER) {
        json_object_set_new(one, "hands_over_us", json_integer(max(p->state.pace.led_us, at_us)));
    }
    json_array_append_new(p->played, one);
}

/* Run a step until its effect is there. An error that it would print becomes the reason for its
 * failure instead. */
static int run_step(struct scenario_phases *p, const struct scenario_step *step)
{
    char error[CLUSTER_STATUS_WHY_LEN] = "";
    const int64_t at_us = now_us(p);
    scenario_pace_begin(&p->state, step);

    outcome_capture(error, sizeof error);
    int code = scenario_step_run(&p->state, step);
    if (code == OUTCOME_DONE) {
        code = scenario_pace_finish(&p->state, step);
    }

    /* A real phone or a program of the user may supply what the site lacks, so the step had its
     * chance. That nothing came is no fault of the cluster. */
    const char *lack = scenario_steps_lack(step, &p->state.cluster->topology);
    if (code == OUTCOME_TIMEOUT && lack != NULL) {
        snprintf(p->state.why, sizeof p->state.why, "%s", lack);
        code = OUTCOME_NO;
    }
    outcome_capture(NULL, 0);
    scenario_step_wait_end(&p->state);

    if (code != OUTCOME_DONE && p->state.why[0] == '\0') {
        snprintf(p->state.why, sizeof p->state.why, "%s", error);
    }

    const bool is_left_out = code != OUTCOME_DONE && p->number != 0 && p->state.setup.is_timed;
    if (is_left_out) {
        snprintf(p->state.why, sizeof p->state.why, "left out: %.300s", error);
        memcpy(p->state.detail, p->state.why, sizeof p->state.detail);
        p->state.mark = SCENARIO_STEP_WARN;
    }

    if (p->played != NULL) {
        note_played(p, step, at_us, code);
    }
    return is_left_out ? OUTCOME_DONE : code;
}

static int run_steps(struct scenario_phases *p, const struct scenario_step *steps, uint32_t n);

/* Whether a part of the step `restart` can succeed on this site, and after the steps so far. */
static bool can_come(const struct scenario_step_state *st, const struct scenario_step *part)
{
    const struct topology *t = &st->cluster->topology;
    if (scenario_steps_lack(part, t) != NULL) {
        return false;
    }
    if (part->step == SCENARIO_PHONES_HOME) {
        return st->cluster_status->fallback != FALLBACK_MANUAL;
    }
    if (part->step == SCENARIO_ROUTED) {
        return !st->traffic_off && t->policies.login != LOGIN_MANUAL &&
               st->rested < topology_agents_total(t);
    }
    return true;
}

/* Break one process, heal it, and wait until all that the site has is back. */
static int restart_one(struct scenario_phases *p, const struct scenario_step *all, const char *name)
{
    static const struct scenario_step parts[] = {
        {.step = SCENARIO_BREAK, .text = "one goes"},
        {.step = SCENARIO_HEAL, .text = "it is back"},
        {.step = SCENARIO_QUORUM, .text = "all nodes have a lease"},
        {.step = SCENARIO_PHONES_HOME, .text = "all phones are at home"},
        {.step = SCENARIO_PAIRED, .text = "both PG sides are whole"},
        {.step = SCENARIO_PG_BACK, .text = "one of them is active"},
        {.step = SCENARIO_ROUTED, .text = "calls are routed"},
    };
    struct scenario_step steps[sizeof parts / sizeof parts[0]];
    uint32_t n = 0;

    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (can_come(&p->state, &parts[i])) {
            steps[n] = parts[i];
            memcpy(steps[n++].within, all->within, sizeof all->within);
        }
    }

    snprintf(steps[0].target, sizeof steps[0].target, "%s", name);
    return run_steps(p, steps, n);
}

static int restart_all(struct scenario_phases *p, const struct scenario_step *step)
{
    const struct topology *t = &p->state.cluster->topology;
    int code = OUTCOME_DONE;
    for (uint32_t i = 0; i < t->procs_n && code == OUTCOME_DONE && !p->unjudged; i++) {
        enum proc_kind kind = t->procs[i].kind;
        if (kind == PROC_NODE || kind == PROC_PG || kind == PROC_ICM) {
            code = restart_one(p, step, t->procs[i].name);
        }
    }
    return code;
}

static bool is_played(const struct scenario_phases *p, const struct scenario_step *step)
{
    if (step->branch != 0 && step->branch != max(p->state.scenario->branch, 1u)) {
        return false;
    }

    const char *policy = partition_text(p->state.cluster->topology.policies.partition);
    return step->under[0] == '\0' || strcmp(step->under, policy) == 0;
}

/* Tell the pace which of the steps from `first` on come next. */
static void look_ahead(struct scenario_phases *p, const struct scenario_step *first,
                       const struct scenario_step *end)
{
    struct scenario_pace *pace = &p->state.pace;
    pace->following = pace->next = NULL;

    for (const struct scenario_step *step = first; step < end && pace->next == NULL; step++) {
        if (!is_played(p, step)) {
            continue;
        }
        if (pace->following == NULL) {
            pace->following = step;
        }
        if (scenario_steps_effect(p->state.scenario, step) != SCENARIO_EFFECT_NONE) {
            pace->next = step;
        }
    }
}

/* The steps `quiet` and `settled` wait for a cluster at rest. */
static void end_workload(struct scenario_phases *p, const struct scenario_step *step)
{
    if (step->step == SCENARIO_QUIET || step->step == SCENARIO_SETTLED) {
        scenario_workload_end(&p->state);
    }

    /* The client's last writes change the registry, so their time is not the step's. They may need
     * an election. */
    if (step->step == SCENARIO_SETTLED && !p->state.setup.is_random) {
        p->state.pace.timers_held = false;
        scenario_workload_await(&p->state);
    }
}

/* The faults are undone, unless the state that the steps have left is the answer. */
static int give_up(struct scenario_phases *p)
{
    p->unjudged = true;
    if (p->state.pace.may_hold) {
        return OUTCOME_DONE;
    }
    return scenario_break_undo(&p->state, &(struct scenario_step){.step = SCENARIO_HEAL});
}

/* Run steps in their order. A step that times out is noted and the run continues, so that later
 * steps show how serious it is. A step that is impossible ends the run unjudged. */
static int run_steps(struct scenario_phases *p, const struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (steps[i].at[0] != '\0') {
            scenario_timed_reach(&p->state, scenario_entries_us(steps[i].at));
        }
        if (p->state.ops->interrupted(p->state.ops->context)) {
            return OUTCOME_INTERRUPTED;
        }

        if (steps == p->state.scenario->when) {
            p->number = i + 1;
        }
        if (!is_played(p, &steps[i])) {
            continue;
        }
        if (steps[i].step == SCENARIO_RESTART) {
            int code = restart_all(p, &steps[i]);
            if (code != OUTCOME_DONE || p->unjudged) {
                return code;
            }
            continue;
        }

        end_workload(p, &steps[i]);
        look_ahead(p, &steps[i + 1], &steps[n]);
        int code = run_step(p, &steps[i]);
        if (code != OUTCOME_DONE && p->state.ops->interrupted(p->state.ops->context)) {
            return OUTCOME_INTERRUPTED;
        }

        note_step(p, &steps[i], code);
        if (code != OUTCOME_DONE && code != OUTCOME_TIMEOUT) {
            return give_up(p);
        }

        /* With a detail, the step gave up waiting for SIP phones. */
        if (steps[i].step == SCENARIO_QUIET && code == OUTCOME_DONE && p->state.detail[0] == '\0') {
            p->delivered_us = now_us(p);
        }
    }
    return OUTCOME_DONE;
}

static int run_phase(struct scenario_phases *p, const char *phase,
                     const struct scenario_step *steps, uint32_t n)
{
    p->phase = phase;
    p->state.is_preparing = strcmp(phase, "given") == 0;
    p->number = 0;
    return run_steps(p, steps, n);
}

/* Tell the user where the run will differ from the files. */
static void announce(const struct scenario_step_state *st)
{
    const struct proc_id witness =
        topology_proc_named(&st->cluster->topology, TOPOLOGY_FILE_WITNESS);
    if (scenario_needs_witness(st->scenario) && proc_id_some(witness)) {
        outcome_progress("two voters are too few for this run, so the node '%s' votes too",
                         TOPOLOGY_FILE_WITNESS);
    }

    if (!st->setup.is_random) {
        scenario_advice_foresee(st);
        fault_aim_foresee(st);
    }
}

static int run_source(struct scenario_phases *p)
{
    const struct scenario_step *step = NULL;
    p->phase = "when";
    for (p->number = 1; (step = p->source->next(p->source->context, &p->state)) != NULL;
         p->number++) {
        TRY(run_steps(p, step, 1));
    }
    return OUTCOME_DONE;
}

/* The phases `when` and `then`, under the workload. */
static int run_trial(struct scenario_phases *p, const struct scenario *s)
{
    scenario_workload_lead_in(&p->state);

    int code = p->source != NULL ? run_source(p) : run_phase(p, "when", s->when, s->when_count);
    if (p->state.setup.is_timed) {
        scenario_timed_reach(&p->state, now_us(p) + 1); /* so the answer tells the phases apart */
    }
    if (code == OUTCOME_DONE && !p->unjudged) {
        code = run_phase(p, "then", s->then, s->then_count);
    }

    /* After an error some faults are still on, and would keep the keys from being deleted. */
    if (code == OUTCOME_DONE || p->state.ops->world != NULL) {
        scenario_workload_end(&p->state);
    }
    return code;
}

int scenario_phases_run(struct scenario_phases *p, const struct scenario *written,
                        const struct scenario_trigger *trigger)
{
    p->expanded = all_nodes_expand(written, &p->state.cluster->topology);
    const struct scenario *s = p->expanded != NULL ? p->expanded : written;

    p->failed = json_array();
    p->state.trigger = trigger;
    p->state.scenario = s;
    p->state.setup = scenario_setup_of(s, &p->state.cluster->topology);
    scenario_pace_init(&p->state);
    if (p->state.pace.is_on && p->source == NULL) {
        p->played = json_array();
        p->state.requests = json_array();
    }
    if (!p->quiet) {
        announce(&p->state);
    }

    int code = run_phase(p, "given", s->given, s->given_count);
    p->unready = json_array_size(p->failed) > 0;
    p->unjudged = p->unready;

    if (code == OUTCOME_DONE && !p->unjudged) {
        code = run_trial(p, s);
    }
    if (code == OUTCOME_DONE && !p->unjudged) {
        code = run_phase(p, "finally", s->finally, s->finally_count);
    }

    scenario_pace_end(&p->state);
    return code;
}

int scenario_phases_act(struct scenario_phases *p, const struct scenario_step *action)
{
    const struct scenario_step_ops *ops = p->state.ops;
    const int64_t at_us = scenario_entries_us(action->at);
    ops->pass_step(ops->context, at_us); /* also what the last action has made due at once */
    scenario_timed_reach(&p->state, at_us);
    if (ops->interrupted(ops->context)) {
        return OUTCOME_INTERRUPTED;
    }

    p->phase = "actions";
    p->number = 0;
    const int code = run_step(p, action);
    note_step(p, action, code);
    p->unjudged = p->unjudged || code != OUTCOME_DONE;
    return code;
}

json_t *scenario_phases_lesson(const struct scenario_phases *p)
{
    if (p->state.lesson.steps == NULL) {
        return NULL;
    }
    return json_pack("{s:o, s:O, s:I, s:I}", "title", json_text_of(p->state.scenario->title),
                     "steps", p->state.lesson.steps, "branch",
                     (json_int_t)max(p->state.scenario->branch, 1u), "setup",
                     (json_int_t)p->state.lesson.setup);
}

/* Borrowed. NULL if a person has acted, because the run is then no longer the lesson. */
static json_t *claim_of(const struct scenario_step_state *st)
{
    for (uint32_t i = 0; i < st->scenario->actions_count; i++) {
        if (st->scenario->actions[i].step != SCENARIO_END) {
            return NULL;
        }
    }
    return st->lesson.claim;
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

json_t *scenario_phases_json(const struct scenario_phases *p, json_t *at_most_or_null)
{
    const struct scenario_step_state *st = &p->state;
    json_t *steps = json_pack(
        "{s:b, s:O*, s:b, s:o*, s:b, s:b, s:O, s:o*, s:O*, s:o*}", "safety_first", 1, "claim",
        claim_of(st), "is_lesson", st->scenario->lesson > 0, "skipped", skipped_json(st),
        "unjudged", (int)p->unjudged, "leftover", (int)p->leftover, "missed", p->failed, "lesson",
        scenario_phases_lesson(p), "at_most", at_most_or_null, "left_out",
        st->played != NULL ? json_integer(st->scenario->faults_count - st->played_n) : NULL);

    json_t *put_off = put_off_json(st);
    if (put_off != NULL) {
        json_object_set_new(steps, "put_off", put_off);
    }

    if (p->played != NULL) {
        json_object_set(steps, "played", p->played);
        json_object_set(steps, "requests", st->requests);
    }
    if (p->unready) {
        json_object_set_new(steps, "unready", json_true());
    }
    if (st->scenario->breaks_nothing) {
        json_object_set_new(steps, "breaks_nothing", json_true());
    }
    if (st->scenario->raft_bug != SCENARIO_BUG_NONE) {
        json_object_set_new(steps, "raft_bug", json_true());
    }

    json_object_set_new(steps, "link_latency", json_text_of(st->scenario->link_latency));
    json_object_set_new(steps, "link_jitter", json_text_of(st->scenario->link_jitter));
    return steps;
}

int scenario_phases_keep(const struct scenario_phases *p, const char *run_folder)
{
    char path[SCENARIO_PATH_LEN];
    struct scenario played = *p->state.scenario;
    const bool has_list = p->state.played != NULL && played.actions_count == 0;
    char *whole = has_list ? realpath(run_folder, NULL) : NULL;
    if (whole == NULL) {
        return OUTCOME_DONE;
    }

    played.site = (struct scenario_site){.nodes = 0};
    played.faults = p->state.played;
    played.faults_count = p->state.played_n;
    snprintf(played.topology, sizeof played.topology, "%s/" SCENARIO_PLAYED_ON, whole);

    snprintf(path, sizeof path, "%s/topology.yaml", run_folder);
    int code = judge_copy(path, played.topology); /* its name cannot clash with a user's file */
    snprintf(path, sizeof path, "%s/" SCENARIO_PLAYED, run_folder);
    free(whole);

    TRY(code);
    return scenario_save(&played, path);
}

void scenario_phases_free(struct scenario_phases *p)
{
    json_decref(p->failed);
    p->failed = NULL;
    json_decref(p->played);
    p->played = NULL;
    json_decref(p->state.requests);
    p->state.requests = NULL;
    free(p->state.played);
    p->state.played = NULL;
    all_nodes_free(&p->expanded);
    scenario_lesson_deinit(&p->state.lesson);
}
