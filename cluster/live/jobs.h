/* jobs: the page acts by running `rehome`, so it can do nothing that the command could not, and the
 * judges hear of its faults. The answer has the exit code, the JSON and the complaint. */
#ifndef CLUSTER_LIVE_JOBS_H
#define CLUSTER_LIVE_JOBS_H

#include "cluster/live/access.h"
#include "cluster/live/http.h"

/* At a time, of which those that only read get half; further ones get 503. */
#define JOBS_MAX        12
#define JOBS_OUTPUT_MAX (8 << 20) /* more gets 502 */

struct jobs {
    uv_loop_t *loop;
    const struct settings *settings;
    struct job *at[JOBS_MAX];
};

void jobs_run(struct jobs *all, struct http_request *r, const struct access_command *command,
              const json_t *words);
/* Interrupt them, and answer their requests. */
void jobs_end(struct jobs *all);

#endif
