/* api: the HTTP routes of the live page. */
#ifndef CLUSTER_WEB_LIVE_API_H
#define CLUSTER_WEB_LIVE_API_H

#include "cluster/web/live/jobs.h"
#include "cluster/web/live/run_list.h"
#include "cluster/web/live/simulator.h"

struct api {
    const struct settings *settings;
    struct playback *playback; /* of the cluster; NULL: there is none */
    enum err trouble;          /* the result of the last attempt to read its events */
    struct run_list run_list;
    struct jobs jobs;
    struct simulator *simulator; /* NULL: the cluster is real, or there is none */
    /* A simulation's time stands still and goes back, so these count its frames and its starts. */
    int64_t revision, starts;
};

/* The context is a `struct api`. */
http_handler api_answer;
/* A frame of a playback, as a new object. */
json_t *api_frame(const struct api *api, const struct playback *t,
                  const struct playback_cursor *at);

/* live.js, index.html and icon.svg, embedded by the build. */
extern const char api_script[], api_page[], api_icon[];
extern const size_t api_script_size;

#endif
