#include "cluster/chaos/scenario/scenario_limits.h"

#include "cluster/terminal/wrap.h"

struct limit {
    enum fault_kind kind;
    enum fault_params_part part;
    int64_t above; /* the limit applies if that part is greater; -1: always */
    const char *text;
};

static const struct limit limits[] = {
    {FAULT_POWER, 0, -1,
     "makes `power` silent, as on a real machine; with --backend netns, connections close at once"},
    {FAULT_SLOW, FAULT_PARAMS_RATE, 0, "ignores the `rate` of a slow link"},
    {FAULT_SLOW, FAULT_PARAMS_LOSS, FAULT_PARAMS_ALL / 20,
     "copes with a `loss` above 5% better than TCP does; real leaders fall more often"},
    {FAULT_STARVE_CPU, 0, -1,
     "computes in no time, so `starve_cpu` only pauses a process; a real one also falls behind"},
    {FAULT_STARVE_MEMORY, 0, -1,
     "ends a process at `starve_memory`; a real one lives until it needs more memory"},
};

static bool has_step(const struct scenario_step *steps, uint32_t n, enum fault_kind kind)
{
    for (uint32_t i = 0; i < n; i++) {
        if (steps[i].step == SCENARIO_BREAK && steps[i].how == kind) {
            return true;
        }
    }
    return false;
}

static bool is_met(const struct limit *l, const struct scenario *s,
                   const struct scenario_trigger *trigger)
{
    for (const struct scenario_entry *e = s->faults; e < s->faults + s->faults_count; e++) {
        if (e->fault == l->kind && fault_params_value(&e->params, l->part) > l->above) {
            return true;
        }
    }

    return trigger->how == l->kind || has_step(s->when, s->when_count, l->kind) ||
           has_step(s->then, s->then_count, l->kind);
}

void scenario_limits_note(const struct scenario *s, const struct scenario_trigger *trigger,
                          FILE *out)
{
    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++) {
        if (is_met(&limits[i], s, trigger != NULL ? trigger : &s->triggers[0])) {
            char line[2 * SCENARIO_TEXT_LEN];
            snprintf(line, sizeof line, "note: the simulation %s", limits[i].text);
            wrap_line(out, line);
        }
    }
}
