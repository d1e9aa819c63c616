/* replay_file: the live page with a part of one run, or with the runs of all lessons, as a single
 * HTML file that needs no server.
 *
 * The server's reducer computes every frame beforehand. The file holds them as differences from the
 * frame before, in compressed parts that the page unpacks when it needs them
 * (web/src/replay.ts). */
#ifndef CLUSTER_WEB_LIVE_REPLAY_FILE_H
#define CLUSTER_WEB_LIVE_REPLAY_FILE_H

#include "cluster/web/live/playback.h"

#include <stdio.h>

struct replay_file {
    const char *name;          /* in the list of lessons; "": the only run of the file */
    struct playback *playback; /* its head has read at least until `until_us` */
    int64_t from_us, until_us;
    json_t *verdict, *calls; /* borrowed; the page gets them as they are */
};

void replay_file_begin(FILE *out);
/* Returns the errors of the database. */
MUST_CHECK enum err replay_file_add(FILE *out, const struct replay_file *r);
/* The lessons are borrowed, and become the table of contents. */
void replay_file_end(FILE *out, json_t *lessons_or_null);

#endif
