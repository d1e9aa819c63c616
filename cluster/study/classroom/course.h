/* course: the lessons in their order. A file has one part for each of its policies
 * ("split-brain/islands") or choices ("figure-8", "figure-8/2"), and each part is one run. */
#ifndef CLUSTER_STUDY_CLASSROOM_COURSE_H
#define CLUSTER_STUDY_CLASSROOM_COURSE_H

#include "cluster/chaos/runner/scenario_sim.h"

#define COURSE_NAME_LEN (2 * NAME_LEN)

struct course_part {
    char name[COURSE_NAME_LEN];
    json_t *comparison; /* only of the last of several policies; the owner frees it */
};

/* {name, title, scenario, number, part, branch, policy} for each part, as a new array. Prints the
 * complaints about files that were refused. */
json_t *course_list(void);
/* Make `s`, which `options` plays, its `nth` part. Prints any error. */
MUST_CHECK int course_narrow(struct scenario *s, const struct scenario_sim_options *options,
                             uint32_t nth, struct course_part *ret);
/* Play a part of the list into a run's folder, and add its `comparison` to it. Prints any error. */
MUST_CHECK int course_play(json_t *listed, const char *folder, json_t **ret_verdict);

#endif
