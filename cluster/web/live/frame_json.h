/* frame_json: a site and its dashboard as the JSON of the API (docs/reference/live.md). */
#ifndef CLUSTER_WEB_LIVE_FRAME_JSON_H
#define CLUSTER_WEB_LIVE_FRAME_JSON_H

#include "cluster/web/live/playback.h"

#include <jansson.h>

/* The constant data: processes, ranges of phones, the picture of the wiring, the lesson. */
json_t *frame_json_run(const struct playback *t);
/* The frame of one moment. */
json_t *frame_json_moment(const struct playback *t, const struct playback_cursor *at);
json_t *frame_json_fault(const struct topology *t, const struct site_fault *fault);

#endif
