#include "cluster/chaos/runner/scenario_spill.h"

#include "cluster/chaos/verdict/judge.h"
#include "cluster/chaos/verdict/sim_run.h"
#include "cluster/sim/sim_world.h"
#include "cluster/web/page/recording_judge.h"

#include <string.h>

/* Judged in memory, an event takes about 300 bytes. */
#define LONG_EVENTS  600000
#define BATCH_EVENTS 100000

/* The captions of a lesson, and the steps that wait for a sentence, read the run from its start. */
static bool looks_back(const struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        if (scenario_is_caption(&steps[i]) || steps[i].step == SCENARIO_UNTIL) {
            return true;
        }
    }
    return false;
}

struct scenario_spill scenario_spill_for(const struct scenario_sim_options *o)
{
    const struct scenario *s = o->scenario;
    const bool needs_all = o->failed_only || o->figures != NULL || s->actions_count > 0 ||
                           looks_back(s->when, s->when_count) ||
                           looks_back(s->then, s->then_count) ||
                           looks_back(s->finally, s->finally_count);
    return (struct scenario_spill){.folder = needs_all ? NULL : o->folder};
}

static int write_past(struct scenario_spill *s, struct sim_world *world, size_t n)
{
    const struct topology *t = sim_world_topology(world);
    if (!s->has_begun) {
        s->has_begun = true;
        TRY(sim_run_begin(s->folder, t));
    }

    TRY(sim_run_add(s->folder, t, sim_world_recording(world)->events, n));
    sim_world_drop_events(world, n);
    return OUTCOME_DONE;
}

void scenario_spill_step(struct scenario_spill *s, const struct scenario_step_state *st,
                         size_t read)
{
    /* Before its first fault, a list of faults may not have begun to read. */
    if (s->folder == NULL || s->code != OUTCOME_DONE || st->played_n == 0) {
        return;
    }

    struct sim_world *world = st->ops->world;
    const struct sim_history *h = sim_world_recording(world);
    const size_t free_n = read > 0 ? read - h->events_forgotten : h->events_n;
    if (free_n < (s->has_begun ? BATCH_EVENTS : LONG_EVENTS)) {
        return;
    }

    /* The step that is playing would take the error for its own. */
    outcome_capture(s->why, sizeof s->why);
    s->code = write_past(s, world, sim_world_past(world, free_n));
    outcome_capture(NULL, 0);
}

int scenario_spill_outcome(const struct scenario_spill *s)
{
    if (s->code != OUTCOME_DONE) {
        return outcome_error((enum outcome)s->code, OUTCOME_MAKE_ROOM, "%s", s->why);
    }
    return OUTCOME_DONE;
}

int scenario_spill_judge(const struct scenario_spill *s, const struct scenario *scenario,
                         struct sim_outcome *ret_outcome, json_t **ret_verdict)
{
    static struct topology t;
    static struct judged judged;
    TRY(judge_open(s->folder, &t, &judged));

    ret_outcome->verdict = judged.verdict;
    ret_outcome->results_n = judged.results_n;
    memcpy(ret_outcome->results, judged.results, sizeof judged.results);
    if (scenario->partition != NULL) {
        ret_outcome->tradeoffs[t.policies.partition] = judged.figures.tradeoff;
    }

    const enum err err = recording_judge_write(&judged, s->folder, NULL, ret_verdict);
    judged_free(&judged);
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_IO, OUTCOME_MAKE_ROOM, "cannot write the report in %s: %s",
                             s->folder, err_text(err));
    }
    return OUTCOME_DONE;
}
