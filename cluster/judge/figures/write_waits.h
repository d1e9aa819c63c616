/* write_waits: what a client waited for the writes of the workload's even schedule.
 *
 * A write counts from when it was due, so a slow time weighs as much as it lasts. A write that was
 * refused, lost or never sent counts until a later one is acknowledged, or else until the end. */
#ifndef CLUSTER_JUDGE_FIGURES_WRITE_WAITS_H
#define CLUSTER_JUDGE_FIGURES_WRITE_WAITS_H

#include "node/base/event.h"

#include <stddef.h>

struct write_wait {
    int64_t request; /* ascending */
    int64_t due_us, done_us;
};

/* Begins as all zero, apart from `from_us`. */
struct write_waits {
    int64_t from_us; /* earlier writes are not counted */

    /* The remaining fields are private. */
    struct write_wait *at;
    size_t n, room;
    size_t done; /* the writes before this one have a `done_us` */
};

struct write_waits_sum {
    uint64_t writes;
    int64_t p50, p99, max; /* us; TIMINGS_NONE without writes */
};

void write_waits_take(struct write_waits *w, const struct event *e);
struct write_waits_sum write_waits_sum(const struct write_waits *w, int64_t end_us);
void write_waits_deinit(struct write_waits *w);

#endif
