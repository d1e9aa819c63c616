#include "cluster/control/scenario/scenario_phases.h"
#include "cluster/control/scenario/judge.h"
#include "cluster/control/scenario/scenario_break.h"
#include "cluster/recording/json_text.h"

#include <stdio.h>
#include <stdlib.h>

static int64_t now_us(const struct scenario_phases *p)
{
    return p->stage.ways->now_us(p->stage.ways->context);
}

static void note_step(struct scenario_phases *p, const struct scenario_step *step, int code)
{
    bool came = code == OUTCOME_DONE;
    double at = (double)(now_us(p) - p->began_us) / 1e6;
    if (!p->quiet) {
        const char *more = came ? p->stage.said : p->stage.why;
        outcome_progress("%6.1f s  %-4s  %s%s%s", at, came ? "ok" : "FAIL", step->text,
                         more[0] != '\0' ? ": " : "", more);
    }
    if (!came) {
        char observed[SCENARIO_TEXT_LEN + SCENE_WHY_LEN];
        int64_t ms = duration_to_ms(scenario_step_within(step, &p->stage.cluster->topology));
        if (code == OUTCOME_TIMEOUT) {
            snprintf(observed, sizeof observed, "not within %.3g s: %s", (double)ms / 1000,
                     p->stage.why);
        } else {
            snprintf(observed, sizeof observed, "it cannot be done: %s", p->stage.why);
        }
        json_array_append_new(p->failed, json_pack("{s:o, s:o}", "title", json_text_of(step->text),
                                                   "observed", json_text_of(observed)));
    }
}

/* A step, and why it did not come. */
static int run_step(struct scenario_phases *p, const struct scenario_step *step)
{
    char said[SCENE_WHY_LEN] = "";
    outcome_keep(said, sizeof said);
    int code = scenario_step_run(&p->stage, step);
    outcome_keep(NULL, 0);
    if (p->stage.why[0] == '\0') {
        snprintf(p->stage.why, sizeof p->stage.why, "%s", said);
    }
    return code;
}

static int run_steps(struct scenario_phases *p, const struct scenario_step *steps, uint32_t n);

/* One process goes and is back, and all is as before. */
static int restart_one(struct scenario_phases *p, const struct scenario_step *all, const char *name)
{
    struct scenario_step steps[] = {
        {.step = SCENARIO_BREAK, .text = "one goes"},
        {.step = SCENARIO_HEAL, .text = "it is back"},
        {.step = SCENARIO_QUORUM, .text = "all nodes have a lease"},
        {.step = SCENARIO_PHONES_HOME, .text = "all phones are at home"},
        {.step = SCENARIO_PAIRED, .text = "both PG sides are whole"},
        {.step = SCENARIO_PG_BACK, .text = "one of them is active"},
        {.step = SCENARIO_ROUTED, .text = "calls are routed"},
    };
    const uint32_t n = sizeof steps / sizeof steps[0];
    for (uint32_t i = 0; i < n; i++) {
        snprintf(steps[i].within, sizeof steps[i].within, "%s", all->within);
    }
    snprintf(steps[0].target, sizeof steps[0].target, "%s", name);
    return run_steps(p, steps, n);
}

static int restart_all(struct scenario_phases *p, const struct scenario_step *step)
{
    const struct topology *t = &p->stage.cluster->topology;
    int code = OUTCOME_DONE;
    for (uint32_t i = 0; i < t->procs_n && code == OUTCOME_DONE && !p->unjudged; i++) {
        enum proc_kind kind = t->procs[i].kind;
        if (kind == PROC_NODE || kind == PROC_PG || kind == PROC_ICM) {
            code = restart_one(p, step, t->procs[i].name);
        }
    }
    return code;
}

/* One phase. Steps that do not come in time are noted, and the run goes on: what follows tells how
 * bad it is. Behind one that cannot be done there is nothing to be judged. */
static int run_steps(struct scenario_phases *p, const struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (p->stage.ways->interrupted(p->stage.ways->context)) {
            return OUTCOME_INTERRUPTED;
        }
        if (steps[i].step == SCENARIO_RESTART) {
            int code = restart_all(p, &steps[i]);
            if (code != OUTCOME_DONE || p->unjudged) {
                return code;
            }
            continue;
        }
        int code = run_step(p, &steps[i]);
        if (code != OUTCOME_DONE && p->stage.ways->interrupted(p->stage.ways->context)) {
            return OUTCOME_INTERRUPTED;
        }
        note_step(p, &steps[i], code);
        if (code != OUTCOME_DONE && code != OUTCOME_TIMEOUT) {
            p->unjudged = true;
            return scenario_break_undo(&p->stage, &(struct scenario_step){.step = SCENARIO_HEAL});
        }
        if (steps[i].step == SCENARIO_QUIET && code == OUTCOME_DONE) {
            p->delivered_us = now_us(p);
        }
    }
    return OUTCOME_DONE;
}

int scenario_phases_run(struct scenario_phases *p, const struct scenario *s,
                        const struct scenario_trigger *trigger)
{
    p->failed = json_array();
    p->stage.trigger = trigger;
    p->stage.scenario = s;
    int code = run_steps(p, s->given, s->given_count);
    p->unjudged = json_array_size(p->failed) > 0;
    const struct {
        const struct scenario_step *steps;
        uint32_t n;
    } rest[] = {{s->when, s->when_count}, {s->then, s->then_count}, {s->finally, s->finally_count}};
    for (size_t i = 0; i < sizeof rest / sizeof rest[0] && code == OUTCOME_DONE && !p->unjudged;
         i++) {
        code = run_steps(p, rest[i].steps, rest[i].n);
    }
    return code;
}

json_t *scenario_phases_told(const struct scenario_phases *p, json_t *at_most_or_null)
{
    const struct scenario_step_stage *st = &p->stage;
    return json_pack("{s:b, s:O, s:O*, s:o*}", "unjudged", p->unjudged ? 1 : 0, "missed", p->failed,
                     "at_most", at_most_or_null, "left_out",
                     st->played != NULL ? json_integer(st->scenario->faults_count - st->played_n)
                                        : NULL);
}

int scenario_phases_keep(const struct scenario_phases *p, const char *run_folder)
{
    char path[SCENARIO_PATH_LEN];
    struct scenario played = *p->stage.scenario;
    char *whole = p->stage.played != NULL ? realpath(run_folder, NULL) : NULL;
    if (whole == NULL) {
        return OUTCOME_DONE;
    }
    played.site = (struct scenario_site){.nodes = 0};
    played.faults = p->stage.played;
    played.faults_count = p->stage.played_n;
    snprintf(played.topology, sizeof played.topology, "%s/" SCENARIO_PLAYED_ON, whole);
    snprintf(path, sizeof path, "%s/topology.yaml", run_folder);
    int code = judge_copy(path, played.topology); /* a name that no file of the user's has */
    snprintf(path, sizeof path, "%s/" SCENARIO_PLAYED, run_folder);
    free(whole);
    return code == OUTCOME_DONE ? scenario_save(&played, path) : code;
}

void scenario_phases_free(struct scenario_phases *p)
{
    json_decref(p->failed);
    p->failed = NULL;
    free(p->stage.played);
    p->stage.played = NULL;
}
