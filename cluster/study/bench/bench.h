/* bench: the measurements. tests/bench/README.md says what each figure counts, from when
 * to when. */
#ifndef CLUSTER_STUDY_BENCH_BENCH_H
#define CLUSTER_STUDY_BENCH_BENCH_H

#include <jansson.h>
#include <stdint.h>

#define BENCH_ROUNDS_MAX 200
#define BENCH_WORDS_LEN  512

struct bench_options {
    uint32_t clients, per_s, duration_ms, count;
    uint32_t rounds;
    uint32_t nodes, phones, agents;
    bool at_follower, hang;
    bool local, by_entry; /* how it reads */
};

/* Start a cluster and measure. Returns the figures as JSON, and a sentence with them in
 * ret_words. */
typedef json_t *bench_run(const struct bench_options *o, char ret_words[BENCH_WORDS_LEN]);
bench_run bench_registrations, bench_reads, bench_failover, bench_rehome, bench_events,
    bench_restart, bench_clients;

#endif
