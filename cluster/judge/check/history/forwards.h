/* forwards: the number at which a call must arrive, by the forwards written in the run. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_FORWARDS_H
#define CLUSTER_JUDGE_CHECK_HISTORY_FORWARDS_H

#include "cluster/judge/check/history/history.h"

struct forwards {
    const struct history *h;
    const struct event **writes; /* the first config_written of each entry; by name, then time */
    size_t n;
    const struct event **eras; /* a restore replaces all forwards */
    size_t eras_n;
};

struct forwards_target {
    struct device_id device; /* none: no such number, a loop, or a forward that is just changing */
    int64_t hops;
};

/* Free with forwards_free. */
void forwards_find(const struct history *h, struct forwards *ret_forwards);
void forwards_free(struct forwards *forwards);
/* Where a call to `number` at `at` must arrive. */
struct forwards_target forwards_follow(const struct forwards *forwards, const char *number,
                                       int64_t at);
/* Whether a node may have had a forward of `number` at `at`. */
bool forwards_may_apply(const struct forwards *forwards, const char *number, int64_t at);

#endif
