/* api: what each address of the live page answers. */
#ifndef CLUSTER_LIVE_API_H
#define CLUSTER_LIVE_API_H

#include "cluster/live/jobs.h"
#include "cluster/live/run_list.h"

struct api {
    const struct settings *settings;
    struct playback *playback; /* of the cluster; NULL: there is none */
    enum err trouble;          /* of the last try to follow it */
    struct run_list run_list;
    struct jobs jobs;
};

/* With the api as its context. */
http_handler api_answer;

/* live.js, which the build turns into an array. */
extern const unsigned char api_script[];
extern const size_t api_script_size;

#endif
