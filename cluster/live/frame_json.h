/* frame_json: a site, and a board of it, as the API tells them (docs/live.md). */
#ifndef CLUSTER_LIVE_FRAME_JSON_H
#define CLUSTER_LIVE_FRAME_JSON_H

#include "cluster/live/board.h"

#include <jansson.h>

/* The constant data: processes, ranges of phones, the picture of the wiring. */
json_t *frame_json_site(const struct topology *t);
json_t *frame_json_board(const struct board *b, int64_t at_us);
json_t *frame_json_fault(const struct topology *t, const struct board_fault *fault);

#endif
