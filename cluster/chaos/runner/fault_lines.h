/* fault_lines: prints one line for each fault with its effects, as soon as they are known. */
#ifndef CLUSTER_CHAOS_RUNNER_FAULT_LINES_H
#define CLUSTER_CHAOS_RUNNER_FAULT_LINES_H

#include "cluster/chaos/runner/scenario_step.h"
#include "cluster/judge/figures/effects.h"

struct fault_lines {
    const struct scenario_step_state *state;
    struct effects effects;
    uint32_t printed; /* the number of faults whose line is printed */
};

/* Nothing is printed if `state->quiet` is set. */
void fault_lines_init(struct fault_lines *t, const struct scenario_step_state *state);
/* Call for each event since the cluster's start. */
void fault_lines_take(struct fault_lines *t, const struct event *e);
void fault_lines_print(struct fault_lines *t, int64_t now_us);
/* Print the remaining lines as far as they are known, and free the state. */
void fault_lines_end(struct fault_lines *t);

#endif
