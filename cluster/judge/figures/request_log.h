/* request_log: the requests of a run in the order of their calls, each with its answer. */
#ifndef CLUSTER_JUDGE_FIGURES_REQUEST_LOG_H
#define CLUSTER_JUDGE_FIGURES_REQUEST_LOG_H

#include "cluster/judge/figures/request.h"

#include <stddef.h>

#define REQUEST_LOG_RECENT ((size_t)8192) /* an answer to an older request is ignored */

/* Begins as all zero, apart from `whole`. */
struct request_log {
    bool whole; /* otherwise it may forget all but the recent requests */
    struct request *at;
    size_t n;

    /* The remaining fields are private. */
    size_t room;
    uint64_t asked, events;
};

/* Returns the request that the event asks or answers, valid until the next call; NULL if none. */
struct request *request_log_take(struct request_log *l, const struct event *e);
void request_log_deinit(struct request_log *l);

#endif
