/* downtime: a stopwatch for the outages of one phone, gateway, agent or dialled number. */
#ifndef CLUSTER_JUDGE_FIGURES_DOWNTIME_H
#define CLUSTER_JUDGE_FIGURES_DOWNTIME_H

#include "node/base/minmax.h"

#include <stdint.h>

/* All zero at first. */
struct downtime {
    bool running;
    int64_t since_us; /* the start of the present or the last outage */
};

/* Start or stop the watch. Returns the length of the outage that ends now; 0 if none does. */
static inline int64_t downtime_set(struct downtime *d, bool out, int64_t at_us)
{
    if (out == d->running) {
        return 0;
    }

    d->running = out;
    if (out) {
        d->since_us = at_us;
        return 0;
    }
    return max(at_us - d->since_us, 0); /* the event that ends it may be from another clock */
}

#endif
