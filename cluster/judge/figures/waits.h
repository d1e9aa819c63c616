/* waits: what the workload's client waited for the operations of a schedule or a load, and how
 * stale its reads were (docs/reference/sweep.md).
 *
 * An operation waits from when it was due until it succeeds, or else until the end of the run. So a
 * slow time weighs as much as it lasts. */
#ifndef CLUSTER_JUDGE_FIGURES_WAITS_H
#define CLUSTER_JUDGE_FIGURES_WAITS_H

#include "node/base/event.h"

#define WAITS_AGES 18

struct waits_operation {
    int64_t number; /* ascending */
    int64_t due_us;
    int64_t done_us; /* INT64_MAX: it has not succeeded */

    bool is_sample; /* of a load: it tells of staleness, and a group has its wait */

    /* Of a read that has succeeded; otherwise -1. */
    int64_t stale_us; /* also -1 if it was not stale */
    int64_t age_us;   /* of the newest acknowledged write when it began; -1 without one */
};

/* Operations of a load that ended at about the same time, after about the same wait. */
struct waits_group {
    int64_t done_us, longest_us;
    uint32_t spread_us; /* the longest wait, less the mean */
    uint32_t n;
};

/* Begins as all zero. */
struct waits {
    struct waits_operation *at;
    size_t n, room;
    struct waits_group *groups;
    size_t groups_n, groups_room;
};

/* The reads that began at about the same time after the acknowledgement of a write. */
struct waits_age {
    uint32_t reads, fresh;
};

struct waits_sum {
    uint64_t operations;
    uint64_t succeeded;    /* of a load, only those of its sample */
    int64_t p50, p99, max; /* us; TIMINGS_NONE without operations */

    /* Of reads. */
    uint64_t stale;
    int64_t stale_max; /* us; 0 if none was stale */
    struct waits_age ages[WAITS_AGES];
};

/* The nth of `ages` begins at this age, and ends where the next begins. `nth` may be WAITS_AGES. */
int64_t waits_age_us(size_t nth);

void waits_add(struct waits *w, int64_t number, int64_t due_us);
/* `e` is a load_waited. */
void waits_add_group(struct waits *w, const struct event *e);
/* NULL if there is no such operation. */
struct waits_operation *waits_find(const struct waits *w, int64_t number);
/* Of the operations that wait at any moment from `from_us` until just before `until_us`. If that
 * time is too short for any, the next one counts. */
struct waits_sum waits_sum(const struct waits *w, int64_t from_us, int64_t until_us,
                           int64_t end_us);
void waits_deinit(struct waits *w);

#endif
