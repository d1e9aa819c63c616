/* A scenario has four phases: `given` prepares the cluster, `when` breaks it, `then` waits for its
 * reaction, and `finally` repairs it. This file plays their steps in order, and decides what a
 * failed step means for the rest of the run. It reads from the bottom up: the run, a phase, a list
 * of steps, and one step. */
#include "cluster/chaos/runner/scenario_phases.h"

#include "cluster/chaos/runner/fault_aim.h"
#include "cluster/chaos/runner/scenario_advice.h"
#include "cluster/chaos/runner/scenario_break.h"
#include "cluster/chaos/runner/scenario_members.h"
#include "cluster/chaos/runner/scenario_pace.h"
#include "cluster/chaos/runner/scenario_record.h"
#include "cluster/chaos/runner/scenario_restart.h"
#include "cluster/chaos/runner/scenario_timed.h"
#include "cluster/chaos/runner/scenario_workload.h"
#include "cluster/chaos/scenario/scenario_compile.h"
#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "node/config/topology_file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* -- One step. -- */

/* Do a step. A change of the members is done when it is committed, unless the step must return at
 * once, as in a lesson. */
static int do_step(struct scenario_step_state *st, const struct scenario_step *step)
{
    TRY(scenario_step_run(st, step));
    if (step->effect == SCENARIO_EFFECT_MEMBERS && !scenario_step_is_watched(st, step)) {
        return scenario_members_await(st);
    }
    return OUTCOME_DONE;
}

/* Whether a step that has failed is an outcome that an exercise reports, before it goes on.
 *
 * A step with a time always is: whether a `drop` finds a message at 12 ms depends on the code, and
 * the file must still play after that has changed. Without times, only an order that Raft may
 * refuse is, such as a `remove` without a majority. Under `given` none is, because the later steps
 * count on it. */
static bool is_answer(const struct scenario_phases *p, const struct scenario_step *step)
{
    const struct scenario_step_state *st = &p->state;
    if (st->setup.is_timed) {
        return p->number != 0;
    }
    return st->setup.takes_refusals && !st->is_preparing && !p->has_actions &&
           scenario_step_has(step, SCENARIO_STEP_REFUSABLE) && !scenario_step_is_interrupted(st);
}

/* Make the reason of a failure the step's result. */
static void take_as_answer(struct scenario_step_state *st, int code)
{
    const char *kind = code == OUTCOME_TIMEOUT ? "given up: " : "left out: ";
    scenario_step_result(st, "%s%.300s", st->order != 0 ? "" : kind, st->why);
    memcpy(st->detail, st->result, sizeof st->detail);
    st->why[0] = '\0';
    st->mark = SCENARIO_STEP_WARN;
}

/* An error that `act` would print becomes the reason for the step's failure instead. */
static int attempt(struct scenario_step_state *st, const struct scenario_step *step,
                   int (*act)(struct scenario_step_state *st, const struct scenario_step *step))
{
    char error[CLUSTER_STATUS_WHY_LEN] = "";
    outcome_capture(error, sizeof error);
    const int code = act(st, step);
    outcome_capture(NULL, 0);

    if (code != OUTCOME_DONE && st->why[0] == '\0') {
        snprintf(st->why, sizeof st->why, "%s", error);
    }
    return code;
}

/* Give a step what it needs, do it, and wait for its effect. */
static int play_step(struct scenario_phases *p, const struct scenario_step *step)
{
    struct scenario_step_state *st = &p->state;
    const int64_t at_us = scenario_step_now_us(st);
    json_t *after = scenario_record_instant(p);
    scenario_pace_begin(st, step);

    int code = attempt(st, step, do_step);
    if (code != OUTCOME_DONE && is_answer(p, step)) {
        take_as_answer(st, code);
        code = OUTCOME_DONE;
    }
    if (code == OUTCOME_DONE) {
        code = attempt(st, step, scenario_pace_finish);
    }
    scenario_step_wait_end(st);

    /* A step such as `routed` has waited although the site has no callers, because a real phone or
     * a program of the user might have called. That none did is no fault of the cluster. */
    const char *lack = scenario_steps_lack(step, &st->cluster->topology);
    if (code == OUTCOME_TIMEOUT && lack != NULL) {
        snprintf(st->why, sizeof st->why, "%s", lack);
        code = OUTCOME_NO;
    }

    if (code != OUTCOME_DONE) {
        scenario_step_result(st, "%s", st->why);
    }
    if (p->played != NULL) {
        scenario_record_played(p, step, at_us, after);
    }
    st->step = NULL;
    return code;
}

/* -- A list of steps. -- */

/* How long a step waits for its effect depends on the steps after it: a `write` does not wait if a
 * `drop` follows. So tell the pace which steps come from `first` on. */
static void look_ahead(struct scenario_pace *pace, const struct scenario_step *first,
                       const struct scenario_step *end)
{
    pace->following = pace->next = NULL;
    for (const struct scenario_step *step = first; step < end && pace->next == NULL; step++) {
        if (step->is_skipped) {
            continue;
        }
        if (pace->following == NULL) {
            pace->following = step;
        }
        if (step->effect != SCENARIO_EFFECT_NONE) {
            pace->next = step;
        }
    }
}

/* End the run without a verdict. Its faults are undone, except in a simulated exercise, where the
 * state that the steps have left is the answer. */
static int give_up(struct scenario_phases *p)
{
    p->unjudged = true;
    return p->state.pace.may_hold ? OUTCOME_DONE : scenario_break_undo_all(&p->state);
}

/* Play a step of the list that ends at `end`. If it times out, the run goes on, so that later steps
 * show how serious that is. If it is impossible, the run is given up. */
static int play_in_list(struct scenario_phases *p, const struct scenario_step *step,
                        const struct scenario_step *end)
{
    struct scenario_step_state *st = &p->state;
    if (scenario_step_is_interrupted(st)) {
        return OUTCOME_INTERRUPTED;
    }

    scenario_step_prepare(st, step);
    look_ahead(&st->pace, step + 1, end);
    const int code = play_step(p, step);
    if (code != OUTCOME_DONE && scenario_step_is_interrupted(st)) {
        return OUTCOME_INTERRUPTED;
    }

    scenario_record_step(p, step, code);
    if (code != OUTCOME_DONE && code != OUTCOME_TIMEOUT) {
        return give_up(p);
    }
    if (st->is_delivered) {
        p->delivered_us = scenario_step_now_us(st);
    }
    return OUTCOME_DONE;
}

/* A step `restart` stands for several steps for each process, and each has a line of its own. */
static int play_restart(struct scenario_phases *p, const struct scenario_step *restart)
{
    const struct topology *t = &p->state.cluster->topology;
    for (struct proc_id proc = {1}; proc.v <= t->procs_n; proc.v++) {
        struct scenario_step parts[SCENARIO_RESTART_PARTS];
        const uint32_t n = scenario_restart_parts(&p->state, restart, proc, parts);

        for (uint32_t i = 0; i < n && !p->unjudged; i++) {
            TRY(play_in_list(p, &parts[i], &parts[n]));
        }
    }
    return OUTCOME_DONE;
}

static int play_when_due(struct scenario_phases *p, const struct scenario_step *step,
                         const struct scenario_step *end)
{
    if (scenario_time_is_set(&step->at)) {
        scenario_timed_reach(&p->state, step->at.us);
    }
    if (step->is_skipped) {
        return OUTCOME_DONE;
    }
    return step->step == SCENARIO_RESTART ? play_restart(p, step) : play_in_list(p, step, end);
}

/* -- The phases. -- */

/* Only the steps of `when` have numbers, by which the answer of an exercise names them. */
static int play_phase(struct scenario_phases *p, const char *phase,
                      const struct scenario_step *steps, uint32_t n)
{
    p->phase = phase;
    p->number = 0;
    for (uint32_t i = 0; i < n && !p->unjudged; i++) {
        if (steps == p->state.scenario->when) {
            p->number = i + 1;
        }
        TRY(play_when_due(p, &steps[i], &steps[n]));
    }
    return OUTCOME_DONE;
}

/* The phase `when` of the search of Raft, which draws each step after it has seen the last one. */
static int play_source(struct scenario_phases *p)
{
    struct scenario_step_state *st = &p->state;
    struct scenario_step *step = NULL;
    p->phase = "when";
    for (p->number = 1; (step = p->source->next(p->source->context, st)) != NULL; p->number++) {
        scenario_compile_step(st->scenario, &st->cluster->topology, step);
        TRY(play_when_due(p, step, step + 1));
    }
    return OUTCOME_DONE;
}

/* The phases `when` and `then`, during which the workload writes and reads. */
static int play_trial(struct scenario_phases *p, const struct scenario *s)
{
    struct scenario_step_state *st = &p->state;
    scenario_workload_lead_in(st);

    int code = p->source != NULL ? play_source(p) : play_phase(p, "when", s->when, s->when_count);

    /* The answer finds an event's step by its time, so the next step must not begin in the same
     * microsecond as the last one that had a time. */
    if (st->setup.is_timed) {
        scenario_timed_reach(st, scenario_step_now_us(st) + 1);
    }
    if (code == OUTCOME_DONE) {
        code = play_phase(p, "then", s->then, s->then_count);
    }

    /* The workload ends by deleting its keys. After an error, real faults would prevent that. */
    if (code == OUTCOME_DONE || st->ops->world != NULL) {
        scenario_workload_end(st);
    }
    return code;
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

int scenario_phases_run(struct scenario_phases *p, const struct scenario *written,
                        const struct scenario_trigger *trigger)
{
    struct scenario_step_state *st = &p->state;
    p->compiled = scenario_compile(written, &st->cluster->topology);
    const struct scenario *s = p->compiled;

    p->failed = json_array();
    st->trigger = trigger;
    st->scenario = s;
    st->setup = scenario_setup_of(s, &st->cluster->topology);
    scenario_pace_init(st);
    if (st->pace.is_on && p->source == NULL) {
        p->played = json_array();
        p->pending = json_array();
        st->requests = json_array();
    }
    if (!p->quiet) {
        announce(st);
    }

    /* A cluster that never became ready proves nothing, even if a step only timed out. */
    p->unjudged = false;
    st->is_preparing = true;
    int code = play_phase(p, "given", s->given, s->given_count);
    st->is_preparing = false;
    p->unready = json_array_size(p->failed) > 0;
    p->unjudged = p->unready;

    if (code == OUTCOME_DONE && !p->unjudged) {
        code = play_trial(p, s);
    }
    if (code == OUTCOME_DONE) {
        code = play_phase(p, "finally", s->finally, s->finally_count);
    }
    if (code == OUTCOME_DONE && st->setup.has_load) {
        scenario_workload_await(st); /* a load logs its last waits when it gives them up */
    }

    scenario_pace_end(st);
    return code;
}

int scenario_phases_act(struct scenario_phases *p, const struct scenario_step *action)
{
    struct scenario_step_state *st = &p->state;
    struct scenario_step step = *action;
    scenario_compile_step(st->scenario, &st->cluster->topology, &step);

    st->ops->pass_step(st->ops->context, step.at.us); /* also what the last action made due */
    scenario_timed_reach(st, step.at.us);
    if (scenario_step_is_interrupted(st)) {
        return OUTCOME_INTERRUPTED;
    }

    p->phase = "actions";
    p->number = 0;
    p->has_actions = true;
    p->has_acted = p->has_acted || step.step != SCENARIO_END;

    const int code = play_step(p, &step);
    scenario_record_step(p, &step, code);
    p->unjudged = p->unjudged || code != OUTCOME_DONE;
    return code;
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
    json_decref(p->pending);
    p->pending = NULL;
    scenario_compile_free(&p->compiled);
    scenario_lesson_deinit(&p->state.lesson);
}
