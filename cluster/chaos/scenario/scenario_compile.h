/* scenario_compile: turns a valid scenario into what the runner plays on one topology.
 *
 * The file's reader has made numbers of the times. This adds what depends on the topology: whom
 * each step and fault is about, and each time limit. After it, nothing reads a name again. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_COMPILE_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_COMPILE_H

#include "cluster/chaos/scenario/scenario.h"

/* A copy with compiled phases and faults, in which `all:nodes` is spelt out. It borrows all else
 * from `written`, and leaves the `actions` as they are. */
struct scenario *scenario_compile(const struct scenario *written, const struct topology *t);
/* Accepts NULL. */
void scenario_compile_free(struct scenario **compiled);
/* Compile a step that is in no phase of `s`, such as an action. If its `whom` is set already, as
 * by the search of Raft, that stays. */
void scenario_compile_step(const struct scenario *s, const struct topology *t,
                           struct scenario_step *step);

#endif
