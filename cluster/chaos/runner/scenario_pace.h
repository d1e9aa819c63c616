/* scenario_pace: a step gets what it needs before it begins, and has had its effect when it ends.
 * SCENARIO_STEP_MAP names both for each step.
 *
 * On any site, a step that needs a leader waits for one, and a change of the members lasts until it
 * is committed. A cluster that has only Raft plays its steps as a textbook tells them: each waits
 * for the ballot or the replication that it has begun. There are two exceptions.
 *
 *   - Two faults in a row happen together, and so do two `time_out`, or two steps on messages.
 *   - A step that keeps its own time, such as `look_on`, or that acts on messages in flight,
 *     such as `drop`, begins at once.
 *
 * A step without an effect, such as a local read, does not count as the next one.
 *
 * The simulation holds the election timers of such a cluster, except while a step needs time or a
 * leader. So the steps alone decide who stands. A lesson or an action sets its own pace. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_PACE_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_PACE_H

#include "cluster/chaos/runner/scenario_step.h"

/* Call these before the first step of the phases, and after the last. */
void scenario_pace_init(struct scenario_step_state *st);
void scenario_pace_end(struct scenario_step_state *st);

/* Give the step what it needs. If no leader comes, the step itself finds that out. */
void scenario_pace_begin(struct scenario_step_state *st, const struct scenario_step *step);
/* Wait for the effect of a step that was done. OUTCOME_NO, printed: it cannot come. */
MUST_CHECK int scenario_pace_finish(struct scenario_step_state *st,
                                    const struct scenario_step *step);
/* The effect of the next step; NONE at the end of a phase, or if the steps are not paced. */
enum scenario_effect scenario_pace_next_effect(const struct scenario_step_state *st);

/* The current step has dropped the messages from the nodes `from` to the nodes `to`. */
void scenario_pace_dropped(struct scenario_step_state *st, uint64_t from, uint64_t to);
/* It has made messages, or copies of them, arrive that much later. */
void scenario_pace_delayed(struct scenario_step_state *st, int64_t by_us);

#endif
