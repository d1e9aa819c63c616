#include "cluster/study/classroom/classroom_review.h"

#include "cluster/chaos/runner/scenario_phases.h"
#include "cluster/chaos/runner/scenario_record.h"
#include "cluster/chaos/scenario/scenario_frame.h"
#include "cluster/judge/judgement/raft_steps.h"
#include "cluster/judge/judgement/words/breaches.h"
#include "cluster/judge/judgement/words/ending_raft.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/sim/audit/audit.h"
#include "cluster/sim/sim_world.h"
#include "node/base/memory.h"

#include <string.h>

struct review {
    struct history history; /* up to the moment */
    struct check_result results[CHECK_RESULTS_MAX];
    size_t results_n; /* only breaches */
};

static struct history read_history(struct sim_world *world, int64_t at_us)
{
    const struct sim_history *all = sim_world_recording(world);
    struct history h = {.topology = sim_world_topology(world),
                        .events = all->events,
                        .events_n = all->events_n,
                        .exact = true};
    h.events_n = history_from(&h, at_us + 1);
    return h;
}

/* The other checks need a run that has ended, or the call records. */
static void find_breaches(struct review *r, struct sim_world *world, int64_t at_us)
{
    size_t promises_n = 0;
    const struct promise *promises = scenario_frame_safety(&promises_n);
    enum verdict verdict = VERDICT_PASS;
    size_t n = check_run(&r->history, promises, promises_n, r->results, &verdict);

    if (audit_is_broken(sim_world_audit(world))) {
        audit_judge(sim_world_audit(world), &r->results[n++]);
    }

    for (size_t i = 0; i < n; i++) {
        if (breaches_includes(&r->results[i]) && r->results[i].example.at_us <= at_us) {
            r->results[r->results_n++] = r->results[i];
        }
    }
}

static void truncate_list(json_t *list, size_t n)
{
    while (json_array_size(list) > n) {
        json_array_remove(list, json_array_size(list) - 1);
    }
}

/* Leave in `steps` only what was known at a moment. The step that is under way has no result yet,
 * and without its word the telling does not say that it had no effect. */
static void forget_future(json_t *steps, int64_t at_us, bool is_over)
{
    json_t *played = json_object_get(steps, "played");
    size_t n = 0;
    while (n < json_array_size(played) && raft_steps_began_us(json_array_get(played, n)) <= at_us) {
        n++;
    }
    truncate_list(played, n);

    json_t *last = n > 0 ? json_array_get(played, n - 1) : NULL;
    truncate_list(json_object_get(steps, "requests"),
                  (size_t)json_integer_value(json_object_get(last, "requests")));
    if (last != NULL && !is_over) {
        json_object_del(last, "result");
        json_object_del(last, "step");
    }
}

static json_t *tell_steps(const struct review *r, const json_t *steps)
{
    struct run_figures *f = memory_new(1, sizeof *f);
    run_figures_init(f, &r->history);
    run_figures_take(f, &r->history);
    run_figures_finish(f);
    raft_steps_take(f, steps);

    json_t *told = ending_raft_by_step(f, steps, r->results, r->results_n);
    run_figures_free(f);
    free(f);
    return told;
}

static json_t *label_of(const json_t *step)
{
    const char *phase = json_text_at(step, "phase");
    if (raft_steps_number(step) > 0) {
        return json_sprintf("%lld", (long long)raft_steps_number(step));
    }
    return json_string(strcmp(phase, "actions") == 0 ? "by hand" : phase);
}

/* The row of the step itself and the mark of a breach have labels. The page shows both in its own
 * way. */
static json_t *lines_of(const json_t *rows_or_null)
{
    json_t *lines = json_array();
    for (size_t i = 0; i < json_array_size(rows_or_null); i++) {
        const json_t *row = json_array_get(rows_or_null, i);
        if (json_text_at(row, "label")[0] == '\0') {
            json_array_append(lines, json_object_get(row, "text"));
        }
    }
    return lines;
}

static json_t *steps_json(const struct review *r, struct scenario_sim *sim, int64_t at_us)
{
    json_t *whole = scenario_record_json(scenario_sim_phases(sim), NULL);
    json_t *known = json_deep_copy(whole);
    forget_future(known, at_us, at_us >= sim_world_now(scenario_sim_world(sim)));
    json_t *told = tell_steps(r, known);

    const json_t *played = raft_steps_played(whole);
    json_t *steps = json_array();
    for (size_t i = 0; i < json_array_size(played); i++) {
        const json_t *step = json_array_get(played, i);
        if (strcmp(json_text_at(step, "step"), "end") != 0) {
            json_array_append_new(steps, json_pack("{s:o, s:O, s:O, s:o}", "label", label_of(step),
                                                   "text", json_object_get(step, "text"), "at_us",
                                                   json_object_get(step, "at_us"), "outcome",
                                                   lines_of(json_array_get(told, i + 1))));
        }
    }

    json_decref(told);
    json_decref(known);
    json_decref(whole);
    return steps;
}

json_t *classroom_review(struct scenario_sim *sim, int64_t at_us)
{
    struct sim_world *world = scenario_sim_world(sim);
    const struct scenario_phases *phases = scenario_sim_phases(sim);
    const struct history h = read_history(world, at_us);
    const bool has_steps = phases->played != NULL;
    if (h.events_n > CLASSROOM_REVIEW_EVENTS_MAX && !has_steps &&
        phases->state.scenario->raft_bug == SIM_BUG_NONE) {
        return json_pack("{s:[], s:[]}", "breaches", "steps");
    }

    struct review *r = memory_new(1, sizeof *r);
    r->history = h;
    history_prepare(&r->history);
    find_breaches(r, world, at_us);

    json_t *review =
        json_pack("{s:o, s:o}", "breaches", breaches_json(&r->history, r->results, r->results_n),
                  "steps", has_steps ? steps_json(r, sim, at_us) : json_array());
    history_free(&r->history);
    free(r);
    return review;
}
