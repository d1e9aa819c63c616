/* bench_load: phones that register again and again. They take the place of the fleet, with its key
 * and on its link, so a request goes the whole way: CURVE, CallManager, the disks of a majority,
 * and back. */
#ifndef CLUSTER_STUDY_BENCH_BENCH_LOAD_H
#define CLUSTER_STUDY_BENCH_BENCH_LOAD_H

#include "cluster/study/bench/bench_site.h"

#define BENCH_LOAD_MAX 1000000 /* registrations in one run; their events take 1 GB */

struct bench_load_plan {
    struct proc_id node;
    uint32_t clients; /* requests that may be outstanding */
    uint32_t per_s;   /* 0: each client asks again as soon as it has its answer */
    uint32_t count;   /* the run ends after this many registrations */
    int64_t for_us;   /* if not 0, the run also ends after this time */
};

/* At a fixed rate, latency counts from when a request was due, so a stall is charged to every
 * request that it delayed. */
struct bench_load_result {
    uint32_t done, refused; /* a refused request is retried; its latency includes the retry */
    int64_t began_us, ended_us;
    int64_t p50_us, p99_us, max_us;
};

struct bench_load;

/* Stop the site's fleet and take its place. */
struct bench_load *bench_load_new(const struct bench_site *site);
void bench_load_free(struct bench_load **load);
struct bench_load_result bench_load_run(struct bench_load *load,
                                        const struct bench_load_plan *plan);

#endif
