/* throughput: how many of the workload's writes, or of its reads, succeeded over time.
 *
 * A load logs that for each stretch. The writes of a schedule are counted one by one; if several
 * share a retry, that is one write. Bursts have no rate, and are left out. */
#ifndef CLUSTER_JUDGE_FIGURES_THROUGHPUT_H
#define CLUSTER_JUDGE_FIGURES_THROUGHPUT_H

#include "node/base/event.h"

/* A stretch of time that ends at `at_us`, or several of them. */
struct throughput_sample {
    int64_t at_us;
    int64_t offered_us; /* for so long, requests fell due */
    int64_t bound_us;   /* of that, the generator itself was the limit */
    uint64_t succeeded;
    uint64_t entries; /* that hold those writes */

    /* Only of a load. Requests also succeed after the last has fallen due. */
    uint64_t timed, given_up;
    int64_t waited_us, longest_us; /* the sum and the longest of those timed */
};

/* Begins as all zero. */
struct throughput {
    bool is_load; /* some of its samples are of a load */
    struct throughput_sample *at;
    size_t n, room;

    /* The remaining fields are private, and about the schedule. */
    int64_t due_us;                /* of the last write */
    int64_t request;               /* the write that was acknowledged last, until it is counted */
    uint32_t index, counted_index; /* its entry, and that of the last one counted */
};

void throughput_take(struct throughput *writes, struct throughput *reads, const struct event *e);
/* Forget what happened after a moment. */
void throughput_rewind(struct throughput *t, int64_t at_us);
void throughput_deinit(struct throughput *t);

/* The stretches that end from `from_us` until just before `until_us`, as one. */
struct throughput_sample throughput_slice(const struct throughput *t, int64_t from_us,
                                          int64_t until_us);
/* These are negative if the sample does not tell. */
double throughput_per_s(const struct throughput_sample *s);
double throughput_per_entry(const struct throughput_sample *s);
int64_t throughput_mean_us(const struct throughput_sample *s);
/* Whether the generator was the limit for most of the time. */
bool throughput_is_generator_bound(const struct throughput_sample *s);

#endif
