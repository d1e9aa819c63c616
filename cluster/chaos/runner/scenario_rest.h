/* scenario_rest: waits until the servers of an exercise have a leader, or are at rest.
 *
 * They are at rest when each leader's log has reached every server that this leader can reach.
 * Nothing more will then happen, until a step or an election timer begins it. Who reaches whom
 * follows from the faults of the steps (scenario_reach.h). */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_REST_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_REST_H

#include "cluster/chaos/runner/scenario_step.h"

/* For how long a message of Raft is under way, at most. */
int64_t scenario_rest_latency_us(const struct scenario_step_state *st);
/* Let time pass: at least a microsecond, so that the recording has the steps in their order. */
void scenario_rest_pass(const struct scenario_step_state *st, int64_t us);
/* By when a replication that begins now must have ended. */
int64_t scenario_rest_deadline_us(const struct scenario_step_state *st);

/* Wait for the end of a ballot that is under way, and then for rest. If the candidate loses, this
 * waits for no other, so that the next step can choose one. Returns whether they are at rest. */
bool scenario_rest_await(struct scenario_step_state *st);
/* The same. OUTCOME_NO, printed, if a server does not catch up. */
MUST_CHECK int scenario_rest_demand(struct scenario_step_state *st);
/* By the last survey: whether a majority has a leader, or no majority is left to elect one. */
bool scenario_rest_is_led(const struct scenario_step_state *st);
/* Let the election timers run until that is so. */
void scenario_rest_await_leader(struct scenario_step_state *st);
/* End the loss of messages that a step `drop` has begun (scenario_pace_dropped). */
void scenario_rest_end_loss(struct scenario_step_state *st);

/* The step `settled`: until the servers are led and at rest, and have stayed so. It never times
 * out; `detail` says how it ended. */
MUST_CHECK int scenario_rest_settle(struct scenario_step_state *st);

#endif
