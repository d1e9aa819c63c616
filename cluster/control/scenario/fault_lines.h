/* fault_lines: one line for each fault with what it did, as soon as that is known. */
#ifndef CLUSTER_CONTROL_SCENARIO_FAULT_LINES_H
#define CLUSTER_CONTROL_SCENARIO_FAULT_LINES_H

#include "cluster/control/scenario/scenario_step.h"
#include "cluster/figures/effects.h"

struct fault_lines {
    const struct scenario_step_stage *stage;
    struct effects effects;
    uint32_t told;
};

/* Reads the events since the cluster's start. On a quiet stage it does nothing. */
void fault_lines_init(struct fault_lines *t, const struct scenario_step_stage *stage);
void fault_lines_tell(struct fault_lines *t, int64_t now_us);
/* Print the remaining lines as far as they are known, and free the state. */
void fault_lines_end(struct fault_lines *t);

#endif
