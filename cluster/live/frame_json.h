/* frame_json: a site and its dashboard as the JSON of the API (docs/live.md). */
#ifndef CLUSTER_LIVE_FRAME_JSON_H
#define CLUSTER_LIVE_FRAME_JSON_H

#include "cluster/live/dashboard.h"

#include <jansson.h>

/* The constant data: processes, ranges of phones, the picture of the wiring. */
json_t *frame_json_site(const struct topology *t);
json_t *frame_json_dashboard(const struct dashboard *d, int64_t at_us);
json_t *frame_json_fault(const struct topology *t, const struct site_fault *fault);

#endif
