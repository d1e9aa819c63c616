#include "cluster/judge/figures/replication.h"

#include "cluster/judge/figures/site_procs.h"
#include "node/base/memory.h"
#include "node/base/percentile.h"

#include <stdckdint.h>
#include <string.h>

#define GRAIN_US   1000
#define FIRST_ROOM 64
#define RECENT     (REPLICATION_SAMPLES_MAX / 4) /* samples that stay fine, for the live page */

int64_t replication_lag(const struct site_state *s, struct proc_id node)
{
    const struct proc_id leader = site_procs_leader(s);
    const int64_t committed = s->procs[leader.v].raft.committed;
    if (!proc_id_some(leader) || committed < 0 || !s->logs_followers ||
        members_of(s->members, node) == MEMBERSHIP_SPARE) {
        return REPLICATION_UNKNOWN;
    }

    if (proc_id_eq(node, leader)) {
        return 0;
    }
    return committed - min(s->procs[node.v].raft.confirmed, committed);
}

void replication_init(struct replication *r)
{
    *r = (struct replication){.grain_us = GRAIN_US};
}

void replication_deinit(struct replication *r)
{
    free(r->samples);
    replication_init(r);
}

/* -- Collecting. -- */

static void merge(struct replication_sample *into, const struct replication_sample *later)
{
    if (into->commits == 0) {
        into->first_us = later->first_us;
    }
    into->commits += later->commits;
    if (ckd_add(&into->sum_us, into->sum_us, later->sum_us)) {
        into->sum_us = INT64_MAX;
    }
    into->longest_us = max(into->longest_us, later->longest_us);

    for (size_t v = 1; v <= NODES_MAX; v++) {
        into->peak[v] = max(into->peak[v], later->peak[v]);
        into->last[v] = later->last[v];
    }
}

/* An event that comes late counts in the newest sample, which keeps the samples in order. */
static void append(struct replication *r, struct replication_sample sample, int64_t grain_us)
{
    if (r->n > 0 && sample.at_us / grain_us <= r->samples[r->n - 1].at_us / grain_us) {
        merge(&r->samples[r->n - 1], &sample);
    } else {
        r->samples[r->n++] = sample;
    }
}

/* Merge old samples until half of the room is free. */
static void coarsen(struct replication *r)
{
    for (;; r->grain_us *= 2) {
        const size_t n = r->n;
        r->n = 0;
        for (size_t i = 0; i < n; i++) {
            append(r, r->samples[i], i + RECENT < n ? r->grain_us : GRAIN_US);
        }

        if (r->n <= REPLICATION_SAMPLES_MAX / 2) {
            return;
        }
    }
}

static void make_room(struct replication *r)
{
    if (r->n == REPLICATION_SAMPLES_MAX) {
        coarsen(r);
    }
    if (r->n == r->room) {
        r->room = max(2 * r->room, (size_t)FIRST_ROOM);
        r->samples = memory_more(r->samples, r->room, sizeof r->samples[0]);
    }
}

void replication_take(struct replication *r, const struct site_state *s, const struct event *e)
{
    if (e->kind != EVENT_RAFT_COMMITS && e->kind != EVENT_RAFT_LOG &&
        e->kind != EVENT_RAFT_FOLLOWER && e->kind != EVENT_RAFT_MEMBERS) {
        return;
    }

    struct replication_sample sample = {.at_us = e->at.us, .commits = site_procs_commits(e)};
    if (sample.commits > 0) {
        sample.first_us = event_raft_commits_mean(e);
        sample.sum_us = sample.first_us * (int64_t)sample.commits;
        sample.longest_us = event_raft_commits_longest(e);
    }
    for (struct proc_id id = {1}; id.v <= NODES_MAX; id.v++) {
        const int64_t lag = replication_lag(s, id);
        sample.peak[id.v] = sample.last[id.v] = (int32_t)min(lag, (int64_t)INT32_MAX);
    }

    if (sample.commits == 0 && r->n > 0 &&
        memcmp(sample.last, r->samples[r->n - 1].last, sizeof sample.last) == 0) {
        return;
    }
    make_room(r);
    append(r, sample, GRAIN_US);
}

/* The index of the first sample at or after a moment. */
static size_t first_from(const struct replication *r, int64_t at_us)
{
    size_t low = 0;
    size_t high = r->n;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (r->samples[middle].at_us < at_us) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

void replication_rewind(struct replication *r, int64_t at_us)
{
    r->n = first_from(r, at_us + 1);
}

/* -- Figures. -- */

struct replication_sample replication_slice(const struct replication *r, int64_t from_us,
                                            int64_t until_us)
{
    const size_t first = first_from(r, from_us);
    struct replication_sample slice = {.at_us = from_us};
    for (size_t v = 1; v <= NODES_MAX; v++) {
        slice.last[v] = first > 0 ? r->samples[first - 1].last[v] : REPLICATION_UNKNOWN;
        slice.peak[v] = slice.last[v];
    }

    for (size_t i = first; i < r->n && r->samples[i].at_us < until_us; i++) {
        merge(&slice, &r->samples[i]);
    }
    return slice;
}

int64_t replication_mean_us(const struct replication_sample *sample)
{
    return sample->commits > 0 ? sample->sum_us / (int64_t)sample->commits : TIMINGS_NONE;
}

/* The percentiles are those of every nth commit, so that a long run takes no more memory. */
static void find_percentiles(const struct replication_sample *sample, struct replication_sum *sum)
{
    const uint64_t every = sum->commits / REPLICATION_SAMPLES_MAX + 1;
    const size_t n = (size_t)(sum->commits / every);
    int64_t *latencies = memory_new(n, sizeof *latencies);

    uint64_t passed = 0;
    for (size_t i = 0; i < n; i++) {
        for (; passed + sample->commits <= i * every; sample++) {
            passed += sample->commits;
        }
        latencies[i] = sample->first_us;
    }

    percentile_sort(latencies, n);
    sum->commit_p50 = percentile_of(latencies, n, 50);
    sum->commit_p99 = percentile_of(latencies, n, 99);
    free(latencies);
}

struct replication_sum replication_sum(const struct replication *r, int64_t from_us,
                                       int64_t until_us)
{
    const struct replication_sample all = replication_slice(r, from_us, until_us);
    struct replication_sum sum = {.commits = all.commits,
                                  .commit_mean = replication_mean_us(&all),
                                  .commit_p50 = TIMINGS_NONE,
                                  .commit_p99 = TIMINGS_NONE,
                                  .commit_max = TIMINGS_NONE,
                                  .lag_max = REPLICATION_UNKNOWN};
    if (all.commits > 0) {
        sum.commit_max = all.longest_us;
        find_percentiles(&r->samples[first_from(r, from_us)], &sum);
    }

    for (size_t v = 1; v <= NODES_MAX; v++) {
        sum.lag[v] = all.peak[v];
        sum.lag_max = max(sum.lag_max, sum.lag[v]);
    }
    return sum;
}

int64_t replication_median_lag(const struct replication *r, int64_t from_us, int64_t until_us)
{
    struct percentile_weighted *lags = memory_new(r->n + 1, sizeof *lags);
    size_t n = 0;
    uint64_t total_us = 0;

    for (size_t i = 0; i < r->n; i++) {
        const struct replication_sample *s = &r->samples[i];
        const int64_t begin_us = max(s->at_us, from_us);
        const int64_t end_us = i + 1 < r->n ? min(s[1].at_us, until_us) : until_us;
        int64_t lag = REPLICATION_UNKNOWN;
        for (size_t v = 1; v <= NODES_MAX; v++) {
            lag = max(lag, s->last[v]);
        }

        if (end_us > begin_us && lag != REPLICATION_UNKNOWN) {
            lags[n++] = (struct percentile_weighted){lag, (uint64_t)(end_us - begin_us)};
            total_us += (uint64_t)(end_us - begin_us);
        }
    }

    percentile_sort_weighted(lags, n);
    const int64_t median = n > 0 ? percentile_of_weighted(lags, total_us, 50) : REPLICATION_UNKNOWN;
    free(lags);
    return median;
}
