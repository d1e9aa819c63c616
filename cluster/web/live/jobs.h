/* jobs: the page acts by running `rehome`, so it can do nothing that the command cannot, and its
 * faults are recorded for the judges. The response contains the exit code, the JSON output and
 * stderr. */
#ifndef CLUSTER_WEB_LIVE_JOBS_H
#define CLUSTER_WEB_LIVE_JOBS_H

#include "cluster/web/live/access.h"
#include "cluster/web/live/http.h"

/* Concurrent jobs, of which read-only jobs may take half; further requests get 503. */
#define JOBS_MAX        12
#define JOBS_OUTPUT_MAX (8 << 20) /* more gets 502 */

struct jobs {
    uv_loop_t *loop;
    const struct settings *settings;
    struct job *at[JOBS_MAX];
};

void jobs_run(struct jobs *all, struct http_request *r, const struct access_command *command,
              const json_t *words);
/* Interrupt all jobs, and answer their requests. */
void jobs_end(struct jobs *all);

#endif
