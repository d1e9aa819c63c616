/* raft_steps: the steps of an exercise as its run has stored them.
 *
 * `steps` is the object of runfile_steps, or NULL. Its list "played" has the "phase", the "number"
 * under `when`, the "text" and the time "at_us" of each step. A step lasts until the next begins.
 *
 * These are optional, as a run up to release 2.0.0 lacks most of them:
 *   step, node   its word, and the server that it was aimed at
 *   result       a sentence, if the runner itself knows the outcome
 *   result_first it is the cause of what the servers did during the step
 *   wipes        it has emptied the disk of that server
 *   after        by node, the [incarnation, seq] of the last event that preceded the step at its
 *                very instant; several steps may begin at one instant
 *   requests     how long the list "requests" was when the step ended */
#ifndef CLUSTER_JUDGE_JUDGEMENT_RAFT_STEPS_H
#define CLUSTER_JUDGE_JUDGEMENT_RAFT_STEPS_H

#include "cluster/judge/judgement/run_figures.h"

#include <jansson.h>

/* These are borrowed. NULL: the run has stored no such list, or no step had begun. */
const json_t *raft_steps_played(const json_t *steps);
/* The step during which an event was logged, or a request was made. */
const json_t *raft_steps_of(const json_t *steps, const struct topology *t,
                            struct raft_story_moment moment);
const json_t *raft_steps_of_request(const json_t *steps, const struct request *r);

int64_t raft_steps_began_us(const json_t *step);
/* Its number under `when`, from 1; 0 for a step of another phase, or for NULL. */
json_int_t raft_steps_number(const json_t *step_or_null);
/* Give the story a request for each step `write` and `read`, also if no node has logged it. And
 * empty the log of each server that has not started since a step wiped its disk. */
void raft_steps_take(struct run_figures *f, const json_t *steps);

#endif
