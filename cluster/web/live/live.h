/* live: the server of the live page (docs/reference/live.md).
 *
 *     event files --> run file --> playback --> dashboard --> api --> http --> web/
 *          ^                                               |
 *          +---------------- processes <-- rehome <-- jobs + */
#ifndef CLUSTER_WEB_LIVE_LIVE_H
#define CLUSTER_WEB_LIVE_LIVE_H

#include "cluster/web/live/settings.h"
#include "cluster/web/live/simulator.h"

#include <uv.h>

struct live_config {
    uv_loop_t *loop;
    int socket; /* a listening socket; live_new takes ownership */
    struct settings settings;
    /* These three describe the running cluster and are borrowed; NULL: there are only recorded
     * runs. Since the cluster's last start, only a page server may have added events to `file`. */
    const struct topology *topology;
    struct runfile *file;
    const char *folder; /* holds the files of the cluster's processes */
    /* For files that are fetched from other machines: the time up to which they are complete.
     * `watched`: a page is open. NULL: the processes write the files themselves. */
    int64_t (*fetched_until_us)(bool watched);
    const char *run_folder;      /* a run outside $REHOME_HOME to show, too; may be NULL */
    struct simulator *simulator; /* borrowed; it takes the place of the running cluster */
};

struct live;

/* Read the files in `folder` into the run file at `path`, and mark all their events as older than
 * the cluster start at `began_us`. Call it before that start writes its first event. Errors as
 * runfile_open and runfile_follow. */
MUST_CHECK enum err live_begin_life(const char *path, const struct topology *topology,
                                    const char *folder, int64_t began_us);

/* NULL: the HTTP library failed. */
struct live *live_new(const struct live_config *config);
/* NULL is fine. The memory is freed in the next turn of the loop. */
void live_free(struct live **live);

#endif
