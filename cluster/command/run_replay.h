/* run_replay: `rehome report --replay`: chooses the part of a run, and collects its verdict and
 * calls. */
#ifndef CLUSTER_COMMAND_RUN_REPLAY_H
#define CLUSTER_COMMAND_RUN_REPLAY_H

#include "node/base/err.h"

#include <jansson.h>

/* The values of the options; NULL: not given. */
struct run_replay_window {
    const char *from, *until, *fault;
};

/* Write the replay of the run in `folder` to `path`. Prints any error. */
MUST_CHECK int run_replay_write(const char *folder, const json_t *verdict,
                                const struct run_replay_window *window, const char *path);
/* Add the run of a part of the course (course.h) to a replay file, and its `steps` to the part. */
MUST_CHECK int run_replay_add_lesson(FILE *out, const char *folder, const json_t *verdict,
                                     json_t *listed);

#endif
