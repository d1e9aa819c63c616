/* scenario_break: the steps of a scenario that break processes, cut networks, and undo these
 * faults. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_BREAK_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_BREAK_H

#include "cluster/chaos/runner/scenario_step.h"

/* The steps `break` and `cut`. Roles are resolved by a fresh survey. */
MUST_CHECK int scenario_break_process(struct scenario_step_state *st);
MUST_CHECK int scenario_break_cut(struct scenario_step_state *st);
/* The step `flap`: make and heal the same cut repeatedly, each for an equal part of its time. A
 * role is resolved once, so the same process is cut every time. After OUTCOME_INTERRUPTED no cut
 * remains. */
MUST_CHECK int scenario_break_flap(struct scenario_step_state *st);
/* The step `heal`: undo the faults that it names, or all faults, oldest first. */
MUST_CHECK int scenario_break_heal(struct scenario_step_state *st);
/* Undo all faults, outside any step. */
MUST_CHECK int scenario_break_undo_all(struct scenario_step_state *st);
/* Call before a fault is made, so that later steps know which PG side it found active. */
void scenario_break_note_active(struct scenario_step_state *state, const struct scenario_fault *f);
/* Voters avoid a split vote after a crash. If the scenario promises one, tell them not to. Call
 * before a fault is made. */
void scenario_break_allow_split(struct scenario_step_state *state);
/* Whether a process, or a service of it, is broken now. */
bool scenario_break_met(const struct scenario_step_state *state, struct proc_id proc);

#endif
