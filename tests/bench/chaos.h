/* chaos: a fault every 20 seconds, for half of that: nodes and PG sides take turns in crashing and
 * hanging. */
#ifndef TESTS_BENCH_CHAOS_H
#define TESTS_BENCH_CHAOS_H

#include "cluster/sim/sim_world.h"

#include <time.h>

#define S             INT64_C(1000000)
#define CHAOS_WARM_US (10 * S)
#define CHAOS_EVERY_S 20

static inline double chaos_cpu_s(void)
{
    struct timespec t;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
    return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

/* Start the world, let it warm up, and run it under faults for so many virtual seconds. */
static inline void chaos_run(struct sim_world *w, int64_t seconds)
{
    sim_world_start(w);

    for (int64_t n = 0; (n + 1) * CHAOS_EVERY_S < seconds; n++) {
        const int64_t at_us = CHAOS_WARM_US + n * CHAOS_EVERY_S * S;
        const struct sim_fault fault = {.kind = n % 2 == 0 ? FAULT_CRASH : FAULT_HANG,
                                        .target = {(uint16_t)(1 + n % 5)}};
        sim_world_reach(w, at_us);
        const bool made = sim_world_inject(w, &fault);
        ASSERT(made);
        sim_world_reach(w, at_us + CHAOS_EVERY_S * S / 2);
        sim_world_heal(w, &fault);
    }

    sim_world_run(w, CHAOS_WARM_US + seconds * S);
}

#endif
