/* classroom_script: the scenario of a classroom: what it was opened with, and the actions since. */
#ifndef CLUSTER_STUDY_CLASSROOM_CLASSROOM_SCRIPT_H
#define CLUSTER_STUDY_CLASSROOM_CLASSROOM_SCRIPT_H

#include "cluster/chaos/runner/scenario_sim.h"

#include <jansson.h>

struct classroom_script {
    struct scenario scenario; /* owns only its actions; the other lists are those of the source */
    uint64_t seed;
    /* The source: one of these. */
    struct scenario_all files;
    struct scenario *frame;
};

/* As classroom_open. */
MUST_CHECK int classroom_script_init(struct classroom_script *s, const char *topology,
                                     const char *scenario);
void classroom_script_deinit(struct classroom_script *s);
/* The options that play it quietly. They borrow from `s`. */
struct scenario_sim_options classroom_script_options(const struct classroom_script *s);

/* Read a step as the page sends it, with the keys of a scenario file. Prints any error. */
MUST_CHECK int classroom_script_read(const json_t *step, int64_t at_us, struct scenario_step *ret);
/* How many actions happen up to a moment. */
uint32_t classroom_script_count(const struct classroom_script *s, int64_t until_us);
/* Note that the person has acted: the source's name and promises no longer describe the run.
 * Raft's safety properties hold whatever a person does, so they take their place. */
void classroom_script_take_over(struct classroom_script *s);

#endif
