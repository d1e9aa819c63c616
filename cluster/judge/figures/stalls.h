/* stalls: the times in which the machine held a process up, although no fault asked for that. */
#ifndef CLUSTER_JUDGE_FIGURES_STALLS_H
#define CLUSTER_JUDGE_FIGURES_STALLS_H

#include <stddef.h>
#include <stdint.h>

struct stalls_one {
    int64_t from_us, until_us;
};

/* All zero at first. */
struct stalls {
    struct stalls_one *at; /* disjoint, in the order of time */
    size_t n, room;
};

struct stalls_sum {
    uint32_t n;
    int64_t longest_us, total_us;
};

/* In any order. Stalls that overlap become one. */
void stalls_add(struct stalls *all, int64_t from_us, int64_t until_us);
void stalls_deinit(struct stalls *all);

/* The index of the first stall that ends after `at_us`; `n` if none does. */
size_t stalls_after(const struct stalls *all, int64_t at_us);
/* Of the parts of all stalls that lie within from..until. */
struct stalls_sum stalls_within(const struct stalls *all, int64_t from_us, int64_t until_us);

#endif
