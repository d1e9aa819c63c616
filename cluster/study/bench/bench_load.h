/* bench_load: clients that ask again and again. Phones take the place of the fleet, with its key
 * and on its link, so a registration goes the whole way: CURVE, CallManager, the disks of a
 * majority, and back. Readers take the place of the recorder, and ask as an operator does. */
#ifndef CLUSTER_STUDY_BENCH_BENCH_LOAD_H
#define CLUSTER_STUDY_BENCH_BENCH_LOAD_H

#include "cluster/study/bench/bench_site.h"

#define BENCH_LOAD_MAX 1000000 /* requests in one run; the events of registrations take 1 GB */

/* Phones register. Readers write or read one forward. */
enum bench_request { BENCH_REGISTER, BENCH_WRITE, BENCH_READ, BENCH_READ_LOCAL };

struct bench_load_plan {
    enum bench_request request;
    struct proc_id node;
    uint32_t clients; /* requests that may be outstanding */
    uint32_t per_s;   /* 0: each client asks again as soon as it has its answer */
    uint32_t count;   /* the run ends after this many requests */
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
/* The same with its recorder, for up to MEMBER_READS_MAX clients. */
struct bench_load *bench_load_new_readers(const struct bench_site *site);
void bench_load_free(struct bench_load **load);
struct bench_load_result bench_load_run(struct bench_load *load,
                                        const struct bench_load_plan *plan);

#endif
