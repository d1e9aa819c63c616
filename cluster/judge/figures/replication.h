/* replication: commit latency and the lag of each follower, over time. docs/reference/raft.md
 * defines both. */
#ifndef CLUSTER_JUDGE_FIGURES_REPLICATION_H
#define CLUSTER_JUDGE_FIGURES_REPLICATION_H

#include "cluster/judge/figures/site_state.h"
#include "cluster/judge/figures/timings.h"

#define REPLICATION_SAMPLES_MAX 32768 /* beyond that, neighbouring samples are merged */
#define REPLICATION_UNKNOWN     (-1)

/* A stretch of time: at first a millisecond in which something changed. */
struct replication_sample {
    int64_t at_us;
    uint64_t commits;
    int64_t sum_us, longest_us;
    int64_t first_us; /* the latency of the first commit, which stands for all in percentiles */
    /* By node.v: the largest lag, and the lag at the end, which holds until the next sample. */
    int32_t peak[NODES_MAX + 1], last[NODES_MAX + 1];
};

struct replication {
    struct replication_sample *samples;
    size_t n, room;
    int64_t grain_us;
};

struct replication_sum {
    uint64_t commits;
    int64_t commit_mean, commit_p50, commit_p99, commit_max; /* us; TIMINGS_NONE without commits */
    int64_t lag_max, lag[NODES_MAX + 1]; /* the largest; may be REPLICATION_UNKNOWN */
};

/* How many committed entries the node has not confirmed to be on its disk; 0 for the leader.
 * REPLICATION_UNKNOWN for a spare, before the first leader, and if the logs were not recorded. */
int64_t replication_lag(const struct site_state *s, struct proc_id node);

void replication_init(struct replication *r);
/* All zero is fine. */
void replication_deinit(struct replication *r);
/* Call it after the site has taken each event. */
void replication_take(struct replication *r, const struct site_state *s, const struct event *e);
/* Forget what happened after a moment. */
void replication_rewind(struct replication *r, int64_t at_us);

/* The time from `from_us` until just before `until_us`, as one sample or as figures. */
struct replication_sample replication_slice(const struct replication *r, int64_t from_us,
                                            int64_t until_us);
struct replication_sum replication_sum(const struct replication *r, int64_t from_us,
                                       int64_t until_us);
/* The lag of the slowest follower that half of that time does not exceed; may be
 * REPLICATION_UNKNOWN. */
int64_t replication_median_lag(const struct replication *r, int64_t from_us, int64_t until_us);
/* TIMINGS_NONE without commits. */
int64_t replication_mean_us(const struct replication_sample *sample);

#endif
