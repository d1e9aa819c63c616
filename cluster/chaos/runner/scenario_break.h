/* scenario_break: the steps of a scenario that break processes, cut networks, and undo these
 * faults. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_BREAK_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_BREAK_H

#include "cluster/chaos/runner/scenario_step.h"

/* Run a SCENARIO_BREAK or SCENARIO_CUT step. Roles are resolved by a fresh survey. */
MUST_CHECK int scenario_break_make(struct scenario_step_state *state,
                                   const struct scenario_step *step);
/* Run a SCENARIO_FLAP step: make and heal the same cut repeatedly, each for an equal part of
 * `within`. A role is resolved once, so the same process is cut every time. After
 * OUTCOME_INTERRUPTED no cut remains. */
MUST_CHECK int scenario_break_flap(struct scenario_step_state *state,
                                   const struct scenario_step *step, struct duration within);
/* Undo the faults of the step's target, or all faults, oldest first. */
MUST_CHECK int scenario_break_undo(struct scenario_step_state *state,
                                   const struct scenario_step *step);
/* Call before a fault is made, so that later steps know which PG side it found active. */
void scenario_break_note_active(struct scenario_step_state *state, const struct scenario_fault *f);
/* Voters avoid a split vote after a crash. If the scenario promises one, tell them not to. Call
 * before a fault is made. */
void scenario_break_allow_split(struct scenario_step_state *state);
/* Whether a process, or a service of it, is broken now. */
bool scenario_break_met(const struct scenario_step_state *state, struct proc_id proc);

#endif
