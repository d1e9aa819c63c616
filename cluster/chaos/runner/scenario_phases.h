/* scenario_phases: runs the steps of a scenario's phases (given, when, then, finally) in order, on
 * a real or a simulated cluster, and collects what they add to the verdict. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_PHASES_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_PHASES_H

#include "cluster/chaos/runner/scenario_step.h"

#include <jansson.h>

/* Gives the steps of `when` one at a time, and NULL after the last. It may let time pass. A step
 * must stay valid until the next call, and is compiled in its place. */
struct scenario_source {
    void *context;
    struct scenario_step *(*next)(void *context, struct scenario_step_state *st);
};

struct scenario_phases {
    struct scenario_step_state state; /* filled by the caller, except for target and trigger */
    struct scenario *compiled;
    const struct scenario_source *source; /* may be NULL; with one, the run keeps no answer */
    int64_t began_us;
    int64_t delivered_us; /* when all calls were over and all records delivered; 0: not seen */
    bool quiet;           /* print nothing about steps that succeed */
    json_t *failed;       /* failed steps, as checks of the verdict */
    json_t *played;       /* in a cluster that has only Raft: each step, for the answer */
    json_t *pending;      /* those whose results come later, as [step, order, trap] */
    const char *phase;    /* of the current step */
    uint32_t number;      /* of that step under `when`, from 1; 0 in another phase */
    bool unjudged; /* a `given` step failed, or a step was impossible: the run proves nothing */
    bool unready;  /* the former: the cluster never got as far as the trial */
    bool has_actions, has_acted; /* an action was played; one other than `end` */
    bool leftover;               /* a fault from before the run was in place when it began */
};

/* Play a scenario that suits the topology (scenario.h). A step that times out is noted, and the run
 * continues, so that later steps show how serious it is. A step that cannot be done is noted too,
 * but then all faults are undone, and the run ends. In an exercise, an order that Raft refuses is
 * no such step, but part of the answer. OUTCOME_DONE: played to the end;
 * OUTCOME_INTERRUPTED; any other error has been printed. */
MUST_CHECK int scenario_phases_run(struct scenario_phases *p, const struct scenario *written,
                                   const struct scenario_trigger *trigger);
/* Let a simulation run until the time of one of the `actions`, and play it. If it cannot be done,
 * state.why says why, and the run is unjudged. */
MUST_CHECK int scenario_phases_act(struct scenario_phases *p, const struct scenario_step *action);
void scenario_phases_free(struct scenario_phases *p);

#endif
