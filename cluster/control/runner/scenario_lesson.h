/* scenario_lesson: the steps of a lesson: its texts, and waiting for a sentence of the Raft
 * view. */
#ifndef CLUSTER_CONTROL_RUNNER_SCENARIO_LESSON_H
#define CLUSTER_CONTROL_RUNNER_SCENARIO_LESSON_H

#include "cluster/control/scenario/scenario.h"
#include "cluster/live/raft_words.h"

#include <jansson.h>

struct sim_world;

/* All zero at first. */
struct scenario_lesson {
    json_t
        *steps; /* {at_us, text, choices, answer} for each SAY and ASK so far; the owner frees it */
    struct raft_words words;
    size_t read; /* the events that `words` has taken */
};

/* Add the text of a SAY or ASK step at the world's present time. Later UNTIL steps look only at
 * what happens after it. */
void scenario_lesson_say(struct scenario_lesson *l, const struct sim_world *world,
                         const struct scenario_step *step);
/* Read the new events, up to the first whose sentence contains `text`. Returns whether there is
 * one. */
bool scenario_lesson_saw(struct scenario_lesson *l, const struct sim_world *world,
                         const char *text);

#endif
