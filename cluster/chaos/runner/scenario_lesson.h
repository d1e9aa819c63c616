/* scenario_lesson: the steps of a lesson: its texts, its claim, and waiting for a sentence of the
 * Raft view. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_LESSON_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_LESSON_H

#include "cluster/chaos/scenario/scenario.h"
#include "cluster/web/live/raft_words.h"

#include <jansson.h>

struct sim_world;

/* All zero at first. */
struct scenario_lesson {
    json_t *steps; /* {step, at_us, text, show, choices, answer} for each text so far */
    json_t *claim; /* as step_checks.h has it; NULL: none yet */
    size_t first;  /* the first event after the first text */
    int64_t setup; /* the last entry that a node had stored at the first text */
    struct raft_words words;
    size_t read; /* the events that `words` has taken */
};

/* Add the text of a caption at the world's present time. Later UNTIL steps look only at
 * what happens after it. */
void scenario_lesson_say(struct scenario_lesson *l, const struct sim_world *world,
                         const struct scenario_step *step);
/* Read the new events, up to the first whose sentence contains `text`. Returns whether there is
 * one. */
bool scenario_lesson_saw(struct scenario_lesson *l, const struct sim_world *world,
                         const char *text);
/* Judge the evidence of a step `claim`, after it was said. */
void scenario_lesson_claim(struct scenario_lesson *l, const struct sim_world *world,
                           const struct scenario_step *step);
/* Whether the whole run so far has this evidence of a claim. */
bool scenario_lesson_shows(const struct sim_world *world, const char *evidence);
void scenario_lesson_deinit(struct scenario_lesson *l);

#endif
