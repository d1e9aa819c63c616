/* live: the server of the live page (docs/live.md).
 *
 *     event files --> run file --> playback --> board --> api --> http --> web/
 *          ^                                               |
 *          +---------------- processes <-- rehome <-- jobs + */
#ifndef CLUSTER_LIVE_LIVE_H
#define CLUSTER_LIVE_LIVE_H

#include "cluster/live/settings.h"
#include "cluster/recording/runfile.h"

#include <uv.h>

struct live_config {
    uv_loop_t *loop;
    int socket; /* listens; taken */
    struct settings settings;
    /* Of the cluster, all borrowed; NULL: there are only recorded runs. The file has not been
     * followed in this life yet, except by a server. */
    const struct topology *topology;
    struct runfile *file;
    const char *folder; /* of its processes */
};

struct live;

/* NULL: the HTTP library failed. */
struct live *live_new(const struct live_config *config);
/* NULL is fine. The memory is freed in the next turn of the loop. */
void live_free(struct live **live);

#endif
