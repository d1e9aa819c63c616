/* replay_file: the live page with a part of one run, as a single HTML file that needs no server.
 *
 * The server's reducer computes every frame beforehand. The file holds them as differences from the
 * frame before, in compressed parts that the page unpacks when it needs them
 * (web/src/replay.ts). */
#ifndef CLUSTER_LIVE_REPLAY_FILE_H
#define CLUSTER_LIVE_REPLAY_FILE_H

#include "cluster/live/playback.h"

#include <stdio.h>

struct replay_file {
    struct playback *playback; /* its head has read at least until `until_us` */
    int64_t from_us, until_us;
    json_t *verdict, *calls; /* borrowed; the page gets them as they are */
};

/* Returns the errors of the database. */
MUST_CHECK enum err replay_file_write(FILE *out, const struct replay_file *replay);

#endif
