/* api_sim: the HTTP routes that drive a simulated cluster. */
#ifndef CLUSTER_WEB_LIVE_API_SIM_H
#define CLUSTER_WEB_LIVE_API_SIM_H

#include "cluster/web/live/api.h"

#define API_SIM_SEARCH_US 10000000 /* how far one step runs to find its stop */

/* Make the api's playback show a simulator that has just started or been opened again. */
void api_sim_begin(struct api *api);
/* Answer a request for /api/v1/sim, or for a path below it. */
void api_sim_answer(struct api *api, struct http_request *r, const char *path);

#endif
